// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/files.h"

#include <QDir>
#include <QSaveFile>

#include <cstring>
#include <string>

#include <windows.h>

#include <aclapi.h>
#include <io.h>

namespace EtcdRegistry::Platform {
namespace {

std::wstring nativePath(const QString &path)
{
    return QDir::toNativeSeparators(path).toStdWString();
}

HANDLE handleOf(const QFileDevice &file)
{
    return reinterpret_cast<HANDLE>(_get_osfhandle(file.handle()));
}

/// Replaces the access list by one entry for the current user, and stops inheriting others.
bool allowOnlyUser(std::wstring path, DWORD inheritance)
{
    HANDLE token = nullptr;
    if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token))
        return false;
    struct
    {
        TOKEN_USER user;
        BYTE sid[SECURITY_MAX_SID_SIZE];
    } owner{};
    DWORD size = 0;
    const bool isKnown = GetTokenInformation(token, TokenUser, &owner, sizeof owner, &size);
    CloseHandle(token);
    if (!isKnown)
        return false;
    EXPLICIT_ACCESS_W access{FILE_ALL_ACCESS, SET_ACCESS, inheritance};
    BuildTrusteeWithSidW(&access.Trustee, owner.user.User.Sid);
    ACL *list = nullptr;
    const bool isSet =
        SetEntriesInAclW(1, &access, nullptr, &list) == ERROR_SUCCESS
        && SetNamedSecurityInfoW(path.data(), SE_FILE_OBJECT,
                                 DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION,
                                 nullptr, nullptr, list, nullptr)
               == ERROR_SUCCESS;
    LocalFree(list);
    return isSet;
}

bool copyAccessList(const std::wstring &from, std::wstring to)
{
    ACL *list = nullptr;
    PSECURITY_DESCRIPTOR descriptor = nullptr;
    if (GetNamedSecurityInfoW(from.c_str(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, nullptr,
                              nullptr, &list, nullptr, &descriptor)
        != ERROR_SUCCESS)
        return false;
    SECURITY_DESCRIPTOR_CONTROL control = 0;
    DWORD revision = 0;
    GetSecurityDescriptorControl(descriptor, &control, &revision);
    const SECURITY_INFORMATION protection = control & SE_DACL_PROTECTED
                                                ? PROTECTED_DACL_SECURITY_INFORMATION
                                                : UNPROTECTED_DACL_SECURITY_INFORMATION;
    const DWORD result =
        SetNamedSecurityInfoW(to.data(), SE_FILE_OBJECT, DACL_SECURITY_INFORMATION | protection,
                              nullptr, nullptr, list, nullptr);
    LocalFree(descriptor);
    return result == ERROR_SUCCESS;
}

} // namespace

bool restrictToOwner(const QString &path)
{
    return allowOnlyUser(nativePath(path), QFileInfo(path).isDir()
                                               ? SUB_CONTAINERS_AND_OBJECTS_INHERIT
                                               : NO_INHERITANCE);
}

void preparePermissions(QSaveFile &file)
{
    constexpr DWORD longestPath = 32768;
    std::wstring temporary(longestPath, L'\0'); // QSaveFile does not tell its name
    temporary.resize(GetFinalPathNameByHandleW(handleOf(file), temporary.data(), longestPath, 0));
    if (!copyAccessList(nativePath(file.fileName()), temporary))
        allowOnlyUser(temporary, NO_INHERITANCE);
}

QString syncToDisk(QFileDevice &file)
{
    return FlushFileBuffers(handleOf(file)) ? QString() : qt_error_string();
}

bool isOnNetwork(const QString &path)
{
    std::wstring root(32768, L'\0');
    return GetVolumePathNameW(nativePath(path).c_str(), root.data(), DWORD(root.size()))
           && GetDriveTypeW(root.c_str()) == DRIVE_REMOTE;
}

QString errnoText(int error)
{
    return QString::fromLocal8Bit(std::strerror(error));
}

} // namespace EtcdRegistry::Platform

#endif
