// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/usability.h"
#include "model/edit/grpchealth.h"
#include "model/rows/row.h"

#include <QObject>

#include <memory>

class QAbstractSocket;

namespace EtcdRegistry {

class Route;

struct ProbeResult
{
    InstancePtr instance;
    /// Unknown: it could not be checked, as when it has no TCP port or the proxy failed.
    Reach reach = Reach::Unknown;
    QString detail; ///< plain text in the user's language, such as "HTTP 503"
    int httpStatus = 0;
    std::chrono::milliseconds duration{0};
    GrpcHealth grpc = GrpcHealth::Unknown;

    QString verdict() const; ///< such as "Reachable" or "Not serving", in the user's language
};

/// Checks once whether instances accept connections at the address for the protocol, through the
/// proxy or tunnel of a connection. It follows no redirect, reads no body, and never uses etcd's
/// credentials or certificates. Begins from the event loop; deleting it cancels it.
class Probe : public QObject
{
    Q_OBJECT
public:
    static constexpr int maxInFlight = 20;
    static constexpr std::chrono::seconds timeLimit{3}; ///< for each instance

    /// `path`: of an HTTP GET, which must get a status below 400; empty: a TCP connect only.
    Probe(const ConnectionString &connection, QList<InstancePtr> instances, QString path,
          QObject *parent = nullptr);
    ~Probe() override;

    /// Checks gRPC health instead: only a server that is serving counts as reachable.
    void setGrpc(bool isGrpc) { m_isGrpc = isGrpc; }

    /// Built from host and port alone, so that nothing else in a registered URL has an effect.
    /// Invalid: the instance has no TCP address.
    static QUrl targetOf(const Instance &instance, EndpointKind kind);
    static bool isValidPath(const QString &path); ///< it can't change the host
    /// Whether the socket's error says nothing about the instance.
    static bool isLocalFailure(const QAbstractSocket &socket);

Q_SIGNALS:
    void checked(qsizetype index, const EtcdRegistry::ProbeResult &result);
    void finished();

private:
    using Report = std::function<void(Reach reach, const QString &detail, int httpStatus)>;

    void startNext();
    void connectTo(const QUrl &target, QObject *attempt, const Report &report) const;
    void get(const QUrl &target, QObject *attempt, const Report &report) const;

    std::unique_ptr<Route> m_route;
    const QList<InstancePtr> m_instances;
    const QString m_path;
    QString m_routeError;
    const bool m_isOutsideCluster; ///< etcd is reached through kubectl, but the instances are not
    bool m_isGrpc = false;
    qsizetype m_next = 0;
    qsizetype m_done = 0;
};

QString reachText(Reach reach); ///< "Registered but not reachable", in the user's language

} // namespace EtcdRegistry
