// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

namespace EtcdRegistry {

class LeaseKeeper;

/// A cluster like one in production: three nodes of newestEtcd(), v3 only, TLS with client
/// certificates, authentication, three registries with one lease per instance, and unrelated keys.
///
/// The layouts native, kratos and go-zero each have the services account, cart, catalog, mail,
/// orders and payment (in go-zero with the suffix ".rpc"). The user is not root: it may read all
/// keys, and write below services/, /microservices/ and the names of the go-zero services.
///
/// Leases stay alive while the test blocks and while a node is down. All calls block, as those of
/// EtcdCluster do, and belong to the thread that created the object.
class ReferenceCluster
{
public:
    static constexpr QLatin1StringView user{"operator"};
    static constexpr QLatin1StringView password{"reference-secret"};
    static constexpr int servicesPerLayout = 6;
    static constexpr int instancesPerService = 10;
    static constexpr int instancesPerLayout = servicesPerLayout * instancesPerService;
    static constexpr std::chrono::seconds defaultTtl{30};

    struct Instance
    {
        QString layout;
        QString service;
        int port = 0;  ///< unique; nothing listens there
        QString key{}; ///< go-zero: changes with the lease
        QByteArray value{};
        qint64 lease = 0;
        QString host = QStringLiteral("127.0.0.1");
        QString zone{}; ///< empty: one of two, by its port
    };

    explicit ReferenceCluster(const EtcdClusterOptions::PeerRoute &peerRoute = {});
    ~ReferenceCluster();

    /// False: see error(). Use: QVERIFY2(cluster.start(), qPrintable(cluster.error()))
    /// `place` can give each instance another host and zone.
    bool start(const std::function<void(Instance &)> &place = {});
    QString error() const { return m_error; }

    /// The nodes and their certificates, and access to the keys as root.
    EtcdCluster &etcd() { return m_etcd; }
    /// All nodes with user, password and certificates. suffix: such as "?layout=kratos".
    QString connectionString(const QString &suffix = {}) const;
    /// Kills the leader and waits for its successor. Returns the killed node's index; -1: failed.
    int killLeader();

    /// Native first, then Kratos, then go-zero. Stopped instances keep their place.
    const QList<Instance> &instances() const { return m_instances; }
    /// A crash: heartbeats stop, and the key stays until its lease expires.
    void crashInstance(qsizetype index);
    /// A graceful shutdown: the lease is revoked, which deletes the key.
    bool stopInstance(qsizetype index);
    /// Registers the instance on a new lease. A former lease is left to expire.
    bool restartInstance(qsizetype index, std::chrono::seconds ttl = defaultTtl);

private:
    bool createUser();
    bool populate(const std::function<void(Instance &)> &place);

    EtcdCluster m_etcd;
    std::unique_ptr<LeaseKeeper> m_keeper;
    QList<Instance> m_instances;
    QString m_error;
};

} // namespace EtcdRegistry
