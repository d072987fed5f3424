// SPDX-License-Identifier: MIT
#include "live/liveregistry.h"

#include "base/exithook.h"
#include "live/livecluster.h"

namespace EtcdRegistry {

LiveRegistry::LiveRegistry(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
{}

LiveRegistry::~LiveRegistry() = default;

void LiveRegistry::start()
{
    m_connection.isNativeOnly = true; // no key is left to another registry
    m_cluster = std::make_unique<LiveCluster>(m_connection);
    new ExitHook([this] { m_cluster.reset(); }, m_cluster.get());
    m_cluster->setCheckInterval(m_checkInterval);
    m_cluster->learnSpares();
    m_cluster->requireStoreChoice();
    const LiveCluster *cluster = m_cluster.get();
    connect(cluster, &LiveCluster::openFailed, this,
            [this](const Error &error) { Q_EMIT statusChanged({.error = error}); });
    connect(cluster, &LiveCluster::opened, this, &LiveRegistry::follow);
    connect(cluster, &LiveCluster::apiChanged, this, &LiveRegistry::follow);
    connect(cluster, &LiveCluster::began, this,
            [this](RegistryId, const QList<PackedLiveInstance> &all) {
                const RegistryId former = std::exchange(m_listed, m_registry);
                if (former.isNull())
                    return Q_EMIT began({all.cbegin(), all.cend()});
                QList<Change> changes;
                const auto now = Instance::Clock::now();
                for (const auto gone = m_cluster->instances(former); const auto &each : gone)
                    changes += Change{.kind = Change::Kind::Forgotten, .live = each, .at = now};
                for (const PackedLiveInstance &each : all)
                    changes += Change{.kind = Change::Kind::Joined, .live = each, .at = now};
                m_cluster->unfollow(former);
                if (!changes.isEmpty())
                    Q_EMIT changed(changes);
            });
    connect(cluster, &LiveCluster::changed, this, &LiveRegistry::changed);
    connect(cluster, &LiveCluster::deadlinesRead, this,
            [this](RegistryId, Instance::Clock::time_point at) { Q_EMIT deadlinesRead(at); });
    connect(cluster, &LiveCluster::statusChanged, this,
            [this](RegistryId registry, const LiveStatus &status) {
                if (registry == m_registry)
                    Q_EMIT statusChanged(status);
            });
    connect(cluster, &LiveCluster::happened, this,
            [this](RegistryId, const LiveEvent &event) { Q_EMIT happened(event); });
    m_cluster->start();
}

/// The registry that was listed stays until the next one has been.
void LiveRegistry::follow(RegistryId registry)
{
    if (const RegistryId former = std::exchange(m_registry, registry); former != m_listed)
        m_cluster->unfollow(former);
    m_cluster->follow(registry);
    setOnScreen(m_onScreen);
}

void LiveRegistry::refresh()
{
    if (m_cluster)
        m_cluster->refresh();
}

void LiveRegistry::setCheckInterval(std::chrono::milliseconds interval)
{
    m_checkInterval = interval;
}

void LiveRegistry::setOnScreen(const QStringList &keys)
{
    m_onScreen = keys;
    QList<InstanceId> instances;
    for (const QString &key : keys)
        instances.append({m_registry, key});
    if (m_cluster)
        m_cluster->setOnScreen(instances);
}

} // namespace EtcdRegistry
