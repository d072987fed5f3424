// SPDX-License-Identifier: MIT
#include "platform/network.h"

#include <QFile>
#include <QLibrary>

#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <netdb.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace EtcdRegistry::Platform {

HostLookup lookUpHost(const QByteArray &name)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *first = nullptr;
    if (const int error = getaddrinfo(name.constData(), nullptr, &hints, &first); error != 0) {
        return {.error = QString::fromUtf8(gai_strerror(error)),
                .isUnknown = error == EAI_NONAME || error == EAI_NODATA};
    }
    HostLookup lookup;
    for (const addrinfo *each = first; each; each = each->ai_next)
        lookup.addresses.append(QHostAddress(each->ai_addr));
    freeaddrinfo(first);
    return lookup;
}

static int openUnixSocket()
{
#ifdef SOCK_CLOEXEC
    return ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
#else // macOS
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM, 0);
    if (descriptor >= 0) {
        ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
        ::fcntl(descriptor, F_SETFL, O_NONBLOCK);
    }
    return descriptor;
#endif
}

NewSocket connectToUnixSocket(const QString &path)
{
    const QByteArray name = QFile::encodeName(path);
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (size_t(name.size()) >= sizeof address.sun_path) {
        return {.error = QAbstractSocket::HostNotFoundError,
                .reason = qt_error_string(ENAMETOOLONG)};
    }
    std::memcpy(address.sun_path, name.constData(), size_t(name.size()));
    const int descriptor = openUnixSocket();
    if (descriptor >= 0
        && ::connect(descriptor, reinterpret_cast<sockaddr *>(&address), sizeof address) == 0)
        return {.descriptor = descriptor};
    const QString reason = qt_error_string(errno);
    if (descriptor >= 0)
        ::close(descriptor);
    return {.error = QAbstractSocket::ConnectionRefusedError, .reason = reason};
}

NewSocket duplicateSocket(qintptr descriptor)
{
    if (const int copy = ::fcntl(int(descriptor), F_DUPFD_CLOEXEC, 0); copy >= 0)
        return {.descriptor = copy};
    return {.error = QAbstractSocket::SocketResourceError, .reason = qt_error_string(errno)};
}

QString connectionRefusedText()
{
    return qt_error_string(ECONNREFUSED);
}

QString cryptoLibraryName()
{
    return QStringLiteral("crypto");
}

void disableCryptoCleanup()
{
    constexpr quint64 noAtExit = 0x80000; // OPENSSL_INIT_NO_ATEXIT
    using Initialize = int (*)(quint64 options, const void *settings);
    for (const QString &version : {QStringLiteral("3"), QStringLiteral("1.1")}) {
        QLibrary library(cryptoLibraryName(), version);
        library.setLoadHints(QLibrary::PreventUnloadHint);
        if (const QFunctionPointer initialize = library.resolve("OPENSSL_init_crypto")) {
            reinterpret_cast<Initialize>(initialize)(noAtExit, nullptr);
            return;
        }
    }
}

} // namespace EtcdRegistry::Platform
