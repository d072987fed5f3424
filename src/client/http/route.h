// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "http/sshtunnel.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QIODevice>
#include <QNetworkProxy>
#include <QSslConfiguration>

#include <optional>

class QNetworkAccessManager;
class QNetworkReply;
class QNetworkRequest;
class QTcpSocket;

namespace EtcdRegistry {

/// The way to the nodes: by which proxy, what we show to them with TLS, and whom we accept. Every
/// connection to a node is made by it, so that none takes another way. Where a file of certificates
/// is renewed, connections that are opened later use the new one. Lives in the thread that made it.
class Route
{
public:
    explicit Route(const ConnectionString &connection);

    /// Reads the files of certificates again, with the passphrase of the key.
    void unlock(const QString &passphrase);
    /// Why no connection can be made: a file of certificates is unusable.
    std::optional<Error> fault() const;
    bool hasCertificate() const; ///< one of the client's, which etcd may take for a login
    QString commonName() const;  ///< of that certificate: the user's name for etcd; may be empty

    QNetworkProxy proxyTo(const QUrl &endpoint) const;
    /// Waits until the tunnel, if there is one, is open: without it no node is reached.
    QFuture<Result<void>> open();

    /// Prepares a manager for requests to nodes: callers delete their replies, no redirect is
    /// followed, and answers are read through a buffer.
    void setUp(QNetworkAccessManager &network) const;
    void setUp(QNetworkRequest &request);
    /// How often the files of certificates were read. A manager goes on with those of its first
    /// request to a node.
    int readings() const { return m_readings; }
    void watch(QNetworkReply &reply) const; ///< to be called for each reply, at once

    /// A socket for the endpoint, with TLS for https; connect() is to follow.
    QTcpSocket *newSocket(const QUrl &endpoint, QObject *parent,
                          const QList<QByteArray> &protocols = {});
    void connect(QTcpSocket &socket, const QUrl &endpoint,
                 QIODevice::OpenMode mode = QIODevice::ReadWrite) const;

private:
    void readFilesIfChanged();
    bool isTrusted(const QSslCertificate &certificate, const QList<QSslError> &errors) const;

    ConnectionString m_connection;
    bool m_isSecure;                     ///< nodes may speak https: else OpenSSL need not be loaded
    std::shared_ptr<SshTunnel> m_tunnel; ///< null: none
    std::optional<Result<QSslConfiguration>> m_tls; ///< set if m_isSecure
    QList<QDateTime> m_written;                     ///< when the files of m_tls were
    int m_readings = 0;
    QDeadlineTimer m_nextLook{0}; ///< at the files
    QString m_passphrase;
};

} // namespace EtcdRegistry
