// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "model/connections/keychain.h"

#include "base/ready.h"

#include <string>

#include <windows.h>

#include <wincred.h>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// The name in the Credential Manager. That ignores case, but the names of profiles do not, so a
/// caret marks each capital letter.
static std::wstring targetName(const QString &profile, Credentials::Secret secret)
{
    QString name = secret == Credentials::Secret::Password ? u"etcd-registry-browser/password/"_s
                                                           : u"etcd-registry-browser/passphrase/"_s;
    for (const QChar c : profile) {
        if (c == u'^' || c != c.toLower())
            name += u'^';
        name += c;
    }
    return name.toStdWString();
}

bool Keychain::isBuiltIn()
{
    return true;
}

QFuture<Result<QString>> Keychain::read(const QString &profile, Credentials::Secret secret)
{
    CREDENTIALW *found = nullptr;
    if (!CredReadW(targetName(profile, secret).c_str(), CRED_TYPE_GENERIC, 0, &found))
        return ready(Result<QString>(QString()));
    QString text = u""_s; // not null, even if the secret is empty
    text.append(reinterpret_cast<const QChar *>(found->CredentialBlob),
                qsizetype(found->CredentialBlobSize / sizeof(QChar)));
    CredFree(found);
    return ready(Result<QString>(text));
}

QFuture<QString> Keychain::write(const QString &profile, Credentials::Secret secret,
                                 const QString &text)
{
    std::wstring name = targetName(profile, secret), value = text.toStdWString();
    CREDENTIALW credential{.Type = CRED_TYPE_GENERIC,
                           .TargetName = name.data(),
                           .CredentialBlobSize = DWORD(value.size() * sizeof(wchar_t)),
                           .CredentialBlob = reinterpret_cast<BYTE *>(value.data()),
                           .Persist = CRED_PERSIST_LOCAL_MACHINE,
                           .UserName = name.data()};
    const bool isDone = text.isNull() ? CredDeleteW(name.c_str(), CRED_TYPE_GENERIC, 0)
                                            || GetLastError() == ERROR_NOT_FOUND
                                      : CredWriteW(&credential, 0);
    return ready(isDone ? QString() : qt_error_string());
}

} // namespace EtcdRegistry

#endif
