// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

#include <QTimer>

#include <chrono>
#include <memory>

namespace EtcdRegistry {

class LeaseKeeper;
class Session;

/// A cluster with everything that makes a window hard to lay out: about 60 services in five
/// registries (native v2 and v3, Kratos, go-zero and an inferred one), namespaces three deep,
/// namesakes, long names and addresses, a long and a short document that change every second, and
/// one instance of shop/orders with another cache size. Nothing listens at its addresses.
///
/// Leases stay alive while the test blocks; v2 entries and the changing document need its event
/// loop. All calls block, and belong to the thread that created the object.
class CrowdedCluster
{
public:
    /// The host of killHost(). It has the only instance of one service, and one of two others.
    static constexpr QLatin1StringView doomedHost{"10.4.9.9"};

    static constexpr QLatin1StringView secret{"hunter2"}; ///< in the long document

    struct Instance
    {
        QString registry; ///< "v2", "v3", "kratos", "go-zero", "acme" or "patroni"
        QString path;     ///< "shop/eu/orders"
        QString host;
        int port = 0;
        QString version{};
        QString key{};
        QByteArray value{};
        qint64 lease = 0;
        bool isRunning = true;
        std::chrono::seconds ttl{}; ///< of its lease; 0: the default
    };
    using InstanceTest = std::function<bool(const Instance &)>;

    explicit CrowdedCluster(const EtcdClusterOptions &options = {});
    ~CrowdedCluster();
    Q_DISABLE_COPY_MOVE(CrowdedCluster)

    /// False: see error(). Use: QVERIFY2(cluster.start(), qPrintable(cluster.error()))
    bool start();
    QString error() const { return m_error; }
    EtcdCluster &etcd() { return m_etcd; }
    QString connectionString() const { return m_etcd.connectionString(); }
    const QList<Instance> &instances() const { return m_instances; }
    QString busiestHost() const; ///< of those with an instance of the inferred, read-only registry

    // For CrowdedPast, and only for instances with a lease.
    bool add(const Instance &instance);
    void crash(const InstanceTest &isMeant);
    bool restart(const InstanceTest &isMeant); ///< those that are not running
    bool stop(const InstanceTest &isMeant);    ///< cleanly

    // Alarms. The keys expire within five seconds, which a window must see.
    void crashService(); ///< both instances of shop/eu/orders
    void killHost();

    // Call these before a window connects, so that it cannot know how the instances went.
    bool causeQuestion(); ///< all instances of warehouse/returns go
    bool causeNote();     ///< one of the five instances of the Kratos service account goes

    /// Registers shop/orders at 10.9.0.5:8080 through the session, and pauses its heartbeat. It
    /// expires within a few seconds.
    static bool joinAndPause(Session &session);

private:
    bool registerInstance(Instance &instance);
    bool stop(const QString &registry, const QString &path, int count);
    void sendHeartbeats();

    EtcdCluster m_etcd;
    std::unique_ptr<LeaseKeeper> m_keeper;
    QList<Instance> m_instances;
    QNetworkAccessManager m_network;
    QTimer m_heartbeats;
    int m_seconds = 0;
    QString m_error;
};

} // namespace EtcdRegistry
