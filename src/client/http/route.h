// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "http/addresses.h"
#include "http/timeouts.h"
#include "http/tunnel.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QNetworkProxy>
#include <QSet>
#include <QSslConfiguration>

#include <optional>

class QTcpSocket;

namespace EtcdRegistry {

/// The way to the nodes: by which proxy or address, what we show to them with TLS, and whom we
/// accept. Every connection to a node is made by it, so that none takes another way. Where a file
/// of certificates is renewed, connections that are opened later use the new one. Lives in the
/// thread that made it.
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
    bool usesProxy(const QUrl &endpoint) const; ///< or a tunnel
    /// Qt 6.4 takes an interim response other than 100, such as 103 Early Hints, for the final one.
    void noteInterimResponse(const QUrl &endpoint) { m_interimSenders.insert(endpoint); }
    bool sendsInterimResponses(const QUrl &endpoint) const
    {
        return m_interimSenders.contains(endpoint);
    }
    /// Waits until the tunnel, if there is one, is open. Returns its local port, or 0.
    QFuture<Result<quint16>> open();

    Timeouts &timeouts() { return m_timeouts; } ///< which each handshake updates
    const Timeouts &timeouts() const { return m_timeouts; }

    /// What a QNetworkAccessManager needs to reach an endpoint.
    struct Destination
    {
        QUrl origin; ///< scheme, host or address, and port
        QNetworkProxy proxy;
        std::optional<QSslConfiguration> tls;
        QString serverName; ///< to expect in the certificate
        /// Whether each connection needs a manager of its own, because isTrusted() has to see each
        /// certificate. A manager reuses ignored errors for a handshake that no reply waits for.
        bool needsOwnManager = false;

        bool operator==(const Destination &) const = default;
    };
    /// `host` and `port`: the endpoint's own, one of addressesOf() it, or those of its forward.
    Destination destination(const QUrl &endpoint, const QString &host, quint16 port);
    /// Null unless the endpoint's host is a name that this machine resolves.
    std::shared_ptr<Addresses> addressesOf(const QUrl &endpoint);
    /// The port of 127.0.0.1 that leads to the endpoint; no value without a port-forward.
    std::optional<QFuture<Result<quint16>>> forwardTo(const QUrl &endpoint) const;
    /// For newSocket(), and only where no credentials are sent.
    void acceptAnyCertificate() { m_acceptsAnyCertificate = true; }
    /// Whether the options pin or ca accept a server certificate despite these errors.
    bool isTrusted(const QSslCertificate &certificate, const QList<QSslError> &errors) const;

    /// A socket for the endpoint, with TLS for https. connect() takes no other socket.
    QTcpSocket *newSocket(const QUrl &endpoint, QObject *parent,
                          const QList<QByteArray> &protocols = {});
    void connect(QTcpSocket &socket, const QUrl &endpoint);
    /// Whether the endpoint accepts a connection, which is closed before any TLS handshake.
    QFuture<Result<void>> tryToConnect(const QUrl &endpoint, std::chrono::milliseconds limit,
                                       QObject *context);
    /// New connections to the endpoint try the other addresses of its host first. A port-forward
    /// is checked, and restarted if it is dead.
    void useNextAddress(const QUrl &endpoint);
    /// A connection that worked has broken, or is given up. takeLostConnection() reports that once.
    void noteLostConnection(const QUrl &endpoint) { m_lostConnections += endpoint; }
    bool takeLostConnection(const QUrl &endpoint) { return m_lostConnections.remove(endpoint); }

private:
    void readFilesIfChanged();
    QString serverNameOf(const QUrl &endpoint) const;
    void measureHandshakes(QTcpSocket &socket, const QUrl &endpoint);

    ConnectionString m_connection;
    bool m_isSecure;                  ///< nodes may speak https: else OpenSSL need not be loaded
    std::shared_ptr<Tunnel> m_tunnel; ///< null: none
    std::optional<Result<QSslConfiguration>> m_tls; ///< set if m_isSecure
    QList<QDateTime> m_written;                     ///< when the files of m_tls were
    bool m_hasAnchor = false;                       ///< `ca` has a certificate that is not a root
    bool m_acceptsAnyCertificate = false;

    QDeadlineTimer m_nextLook{0}; ///< at the files
    QString m_passphrase;
    Timeouts m_timeouts;
    QSet<QUrl> m_interimSenders;
    QSet<QUrl> m_lostConnections;
    QHash<QString, std::shared_ptr<Addresses>> m_addresses; ///< by host and port
};

} // namespace EtcdRegistry
