// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/endpointcheck.h"

#include <QObject>

namespace EtcdRegistry {

struct ProbeResult : CheckResult
{
    InstancePtr instance;
    std::chrono::milliseconds duration{0};

    QString verdict() const; ///< such as "Reachable" or "Not serving", in the user's language
};

/// Checks each of some instances once, at its address for the protocol, through the proxy or tunnel
/// of a connection. Begins from the event loop; deleting it cancels it.
class Probe : public QObject
{
    Q_OBJECT
public:
    static constexpr int maxInFlight = 20;
    static constexpr std::chrono::seconds timeLimit{3}; ///< for each instance

    /// `path`: of an HTTP GET, which must get a status below 400; empty: a TCP connect only.
    Probe(const ConnectionString &connection, QList<InstancePtr> instances, QString path,
          QObject *parent = nullptr);

    /// Checks gRPC health instead: only a server that is serving counts as reachable.
    void setGrpc(bool isGrpc) { m_method.isGrpc = isGrpc; }

    /// Built from host and port alone, so that nothing else in a registered URL has an effect.
    /// Invalid: the instance has no TCP address.
    static QUrl targetOf(const Instance &instance, EndpointKind kind);

Q_SIGNALS:
    void checked(qsizetype index, const EtcdRegistry::ProbeResult &result);
    void finished();

private:
    void startNext();

    EndpointChecker m_checker;
    QObject m_checks; ///< the context of those in flight
    const QList<InstancePtr> m_instances;
    CheckMethod m_method;
    QString m_routeError;
    const bool m_isOutsideCluster; ///< etcd is reached through kubectl, but the instances are not
    qsizetype m_next = 0;
    qsizetype m_done = 0;
};

QString reachText(Reach reach); ///< "Registered but not reachable", in the user's language

} // namespace EtcdRegistry
