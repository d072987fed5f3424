// SPDX-License-Identifier: MIT
#pragma once

#include <QAbstractSocket>
#include <QHostAddress>
#include <QList>

/// What the client needs of the system's sockets and TLS library beyond Qt. Any thread.
namespace EtcdRegistry::Platform {

struct HostLookup
{
    QList<QHostAddress> addresses;
    QString error;          ///< empty after success
    bool isUnknown = false; ///< the error is that there is no such host
};

/// Resolves an ASCII name, bypassing Qt's cache and thread pool. Blocks.
HostLookup lookUpHost(const QByteArray &name);

/// A connected socket that the caller owns and child processes do not inherit, or an error.
struct NewSocket
{
    qintptr descriptor = -1;
    QAbstractSocket::SocketError error = QAbstractSocket::UnknownSocketError;
    QString reason;

    bool isValid() const { return descriptor != -1; }
};

NewSocket connectToUnixSocket(const QString &path); ///< always fails on Windows
NewSocket duplicateSocket(qintptr descriptor);

QString connectionRefusedText();

/// For QLibrary: the name of the libcrypto that Qt's OpenSSL backend has loaded.
QString cryptoLibraryName();

/// Stops OpenSSL from freeing its state at exit, while a thread that is ending may still use it.
/// Has no effect once anything has initialized OpenSSL.
void disableCryptoCleanup();

} // namespace EtcdRegistry::Platform
