// SPDX-License-Identifier: MIT
#include "live/livecluster.h"

#include "layout/layouts.h"
#include "live/livesync.h"

#include <map>

using namespace std::chrono_literals;

namespace EtcdRegistry {

class LiveCluster::Private
{
public:
    ConnectionString text;
    std::unique_ptr<Connection> connection;
    std::map<RegistryId, std::unique_ptr<LiveSync>> syncs;
    int leaseBudget = defaultLeaseBudget;
};

LiveCluster::LiveCluster(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , d(new Private{.text = connection})
{}

LiveCluster::~LiveCluster()
{
    if (d->connection)
        d->connection->close();
}

void LiveCluster::start()
{
    if (!d->connection)
        d->connection = std::make_unique<Connection>(d->text);
    d->connection->open() | then(this, [this](const Result<Cluster> &cluster) {
        if (cluster) {
            Q_EMIT opened(layoutOf(d->text).id(cluster->api), *cluster);
        } else {
            QTimer::singleShot(1s, this, &LiveCluster::start);
            Q_EMIT openFailed(cluster.error());
        }
    });
}

void LiveCluster::follow(RegistryId registry)
{
    auto &sync = d->syncs[registry];
    if (sync)
        return;
    sync = std::make_unique<LiveSync>(connectionFor(registry, d->text), 0ms);
    connect(sync.get(), &LiveSync::began, this,
            [=, this](const QList<LiveInstance> &all) { Q_EMIT began(registry, all); });
    connect(sync.get(), &LiveSync::changed, this, &LiveCluster::changed);
    connect(sync.get(), &LiveSync::deadlinesRead, this,
            [=, this](Instance::Clock::time_point at) { Q_EMIT deadlinesRead(registry, at); });
    connect(&sync->report(), &LiveReport::statusChanged, this,
            [=, this](const LiveStatus &status) { Q_EMIT statusChanged(registry, status); });
    connect(&sync->report(), &LiveReport::happened, this,
            [=, this](const LiveEvent &event) { Q_EMIT happened(registry, event); });
    sync->start();
}

void LiveCluster::unfollow(RegistryId registry)
{
    d->syncs.erase(registry);
}

void LiveCluster::detect()
{
    auto *detection = new Detection(d->text, this);
    connect(detection, &Detection::found, this, &LiveCluster::detected);
    connect(detection, &Detection::failed, this, &LiveCluster::detectionFailed);
    detection->start();
    QTimer::singleShot(10s, this, &LiveCluster::detect);
}

void LiveCluster::refresh()
{
    for (const auto &[registry, sync] : d->syncs)
        sync->refresh();
}

void LiveCluster::setLeaseBudget(int queriesPerSecond)
{
    d->leaseBudget = queriesPerSecond;
}

void LiveCluster::setOnScreen(const QList<InstanceId> &instances)
{
    for (const auto &[registry, sync] : d->syncs) {
        QStringList keys;
        for (const InstanceId &id : instances) {
            if (id.registry == registry)
                keys.append(id.key);
        }
        sync->setOnScreen(keys);
    }
}

} // namespace EtcdRegistry
