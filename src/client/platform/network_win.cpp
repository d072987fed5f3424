// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/network.h"

#include <winsock2.h>
#include <ws2tcpip.h>

namespace EtcdRegistry::Platform {

HostLookup lookUpHost(const QByteArray &name)
{
    // Qt starts Winsock only for its first socket.
    [[maybe_unused]] static const int started = [] {
        WSADATA data;
        return WSAStartup(MAKEWORD(2, 2), &data);
    }();
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *first = nullptr;
    if (const int error = getaddrinfo(name.constData(), nullptr, &hints, &first); error != 0) {
        return {.error = qt_error_string(error),
                .isUnknown = error == WSAHOST_NOT_FOUND || error == WSANO_DATA};
    }
    HostLookup lookup;
    for (const addrinfo *each = first; each; each = each->ai_next)
        lookup.addresses.append(QHostAddress(each->ai_addr));
    freeaddrinfo(first);
    return lookup;
}

NewSocket connectToUnixSocket(const QString &)
{
    return {.error = QAbstractSocket::ConnectionRefusedError,
            .reason = qt_error_string(WSAEAFNOSUPPORT)};
}

NewSocket duplicateSocket(qintptr descriptor)
{
    WSAPROTOCOL_INFOW info;
    if (WSADuplicateSocketW(SOCKET(descriptor), GetCurrentProcessId(), &info) == 0) {
        const SOCKET copy = WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO,
                                       &info, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
        if (copy != INVALID_SOCKET) {
            SetHandleInformation(HANDLE(copy), HANDLE_FLAG_INHERIT, 0);
            return {.descriptor = qintptr(copy)};
        }
    }
    return {.error = QAbstractSocket::SocketResourceError,
            .reason = qt_error_string(WSAGetLastError())};
}

QString connectionRefusedText()
{
    return qt_error_string(WSAECONNREFUSED);
}

QString cryptoLibraryName()
{
    return QStringLiteral("libcrypto-3-x64");
}

/// Windows ends all other threads before it runs the exit handlers of a DLL.
void disableCryptoCleanup() {}

} // namespace EtcdRegistry::Platform

#endif
