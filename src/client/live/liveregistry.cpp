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
    connect(cluster, &LiveCluster::opened, this, [this](RegistryId own) {
        m_registry = own;
        m_cluster->follow(own);
        setOnScreen(m_onScreen);
    });
    connect(cluster, &LiveCluster::began, this,
            [this](RegistryId, const QList<PackedLiveInstance> &all) {
                Q_EMIT began({all.cbegin(), all.cend()});
            });
    connect(cluster, &LiveCluster::changed, this, &LiveRegistry::changed);
    connect(cluster, &LiveCluster::deadlinesRead, this,
            [this](RegistryId, Instance::Clock::time_point at) { Q_EMIT deadlinesRead(at); });
    connect(cluster, &LiveCluster::statusChanged, this,
            [this](RegistryId, const LiveStatus &status) { Q_EMIT statusChanged(status); });
    connect(cluster, &LiveCluster::happened, this,
            [this](RegistryId, const LiveEvent &event) { Q_EMIT happened(event); });
    m_cluster->start();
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
