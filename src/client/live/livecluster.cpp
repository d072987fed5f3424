// SPDX-License-Identifier: MIT
#include "live/livecluster.h"

#include "cluster/nodes.h"
#include "cluster/v2availability.h"
#include "layout/layouts.h"
#include "live/leasechecker.h"
#include "live/livedetection.h"
#include "live/livesync.h"
#include "live/replay.h"

#include <algorithm>
#include <map>
#include <vector>

using namespace std::chrono_literals;

namespace EtcdRegistry {

class LiveCluster::Private
{
public:
    struct Running;

    ConnectionString text;
    std::chrono::milliseconds checkInterval{0};
    QString fallbackService;
    int leaseBudget = defaultLeaseBudget;
    QList<InstanceId> onScreen;
    bool isBackground = false;
    bool replaysAll = false;
    bool learnsSpares = false;
    StoreChoice::Need storeChoice = StoreChoice::Need::None;
    bool hasListed = false;
    std::unique_ptr<Running> running; ///< made by start(), in the thread that uses it
};

struct LiveCluster::Private::Running
{
    Running(LiveCluster *cluster, const ConnectionString &text)
        : q(cluster)
        , connection(withoutWrites(text))
    {}

    void open();
    void detectWhenListed();
    void stayConnected()
    {
        nodes.learnSpares();
        v2.watchForReturn();
    }

    LiveCluster *q;
    Connection connection;
    Nodes nodes{connection}; ///< follows the membership
    V2Availability v2{connection};
    PulseSource pulses;
    std::map<RegistryId, std::unique_ptr<LiveSync>> syncs;
    std::vector<std::unique_ptr<LiveSync>> unfollowed; ///< until their signals have returned
    LeaseChecker leases{connection};
    QList<Change> tracked; ///< the last changes, as the lease checks explain them
    std::unique_ptr<LiveDetection> detection;
    BackOffTimer retryTimer{250ms, 5s};
};

void LiveCluster::Private::Running::open()
{
    retryTimer.stop();
    connection.open() | then(&connection, [this](const Result<Cluster> &cluster) {
        if (cluster) {
            Q_EMIT q->opened(layoutOf(connection.text()).id(cluster->api), *cluster);
            return;
        }
        retryTimer.begin(cluster.error().code == Error::Code::NoLeader ? 1s : 5s);
        retryTimer.lengthen();
        Q_EMIT q->openFailed(cluster.error());
    });
}

/// The first search would compete with the first listings, for which the user is waiting.
void LiveCluster::Private::Running::detectWhenListed()
{
    const bool isListing = std::ranges::any_of(syncs, [](const auto &each) {
        const LiveReport &report = each.second->report();
        return !report.hasBegun() && !report.status().error;
    });
    if (detection && !isListing)
        detection->start();
}

LiveCluster::LiveCluster(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , d(new Private{.text = connection})
{}

LiveCluster::~LiveCluster() = default;

void LiveCluster::requireStoreChoice()
{
    d->storeChoice = StoreChoice::Need::Always;
}

void LiveCluster::start()
{
    if (d->running)
        return;
    d->running = std::make_unique<Private::Running>(this, d->text);
    d->running->connection.storeChoice().setNeed(d->storeChoice);
    d->running->leases.setBudget(d->leaseBudget);
    d->running->leases.setOnScreen(d->onScreen);
    d->running->leases.setBackground(d->isBackground);
    connect(&d->running->leases, &LeaseChecker::changed, this, &LiveCluster::changed);
    connect(&d->running->leases, &LeaseChecker::allChecked, this, &LiveCluster::leasesChecked);
    connect(&d->running->retryTimer, &QTimer::timeout, this, [this] { d->running->open(); });
    Connection &connection = d->running->connection;
    connect(&connection, &Connection::apiChanged, this, [this, &connection](Api api) {
        Q_EMIT apiChanged(layoutOf(connection.text()).id(api));
    });
    connect(&connection.storeChoice(), &StoreChoice::warned, this, &LiveCluster::warned);
    d->running->open();
}

void LiveCluster::follow(RegistryId registry)
{
    Private::Running *running = d->running.get();
    if (!running || running->syncs.contains(registry))
        return;
    auto &owner = running->syncs[registry];
    owner = std::make_unique<LiveSync>(connectionFor(registry, d->text), running->connection,
                                       running->pulses, d->checkInterval);
    LiveSync *sync = owner.get();
    connect(sync, &LiveSync::loading, this,
            [=, this](const LoadProgress &progress) { Q_EMIT loading(registry, progress); });
    connect(sync, &LiveSync::loadingEnded, this, [=, this] { Q_EMIT loadingEnded(registry); });
    connect(sync, &LiveSync::began, this, [=, this](const QList<PackedLiveInstance> &all) {
        d->hasListed = true;
        if (d->learnsSpares)
            running->stayConnected();
        Q_EMIT began(registry, all);
    });
    connect(sync, &LiveSync::changed, this, [=, this](const QList<Change> &changes) {
        const QList<Change> tracked = running->tracked = running->leases.track(changes);
        Q_EMIT changed(tracked);
    });
    connect(sync, &LiveSync::observed, this, [=, this](Observation observation) {
        // It directly follows the changed() that has its changes.
        observation.changes = std::exchange(running->tracked, {});
        Q_EMIT observed(registry, observation);
    });
    connect(sync, &LiveSync::othersAdded, this, [running](const QList<Entry> &entries) {
        if (running->detection)
            running->detection->addV2Samples(entries);
    });
    connect(sync, &LiveSync::leftoversChanged, this,
            [=, this](const QList<Instance> &all) { Q_EMIT leftoversChanged(registry, all); });
    connect(sync, &LiveSync::deadlinesRead, this,
            [=, this](Instance::Clock::time_point at) { Q_EMIT deadlinesRead(registry, at); });
    connect(&sync->report(), &LiveReport::statusChanged, this, [=, this](const LiveStatus &status) {
        running->detectWhenListed();
        Q_EMIT statusChanged(registry, status);
    });
    connect(&sync->report(), &LiveReport::happened, this, [=, this](const LiveEvent &event) {
        if (event.kind == LiveEvent::Kind::Connected && registry.api() == Api::V3)
            running->leases.add(registry, *sync);
        Q_EMIT happened(registry, event);
    });
    sync->setFallbackService(d->fallbackService);
    sync->setReplaysAll(d->replaysAll);
    sync->start();
}

void LiveCluster::unfollow(RegistryId registry)
{
    Private::Running *running = d->running.get();
    if (!running || !running->syncs.contains(registry))
        return;
    running->leases.remove(registry);
    const auto &sync = running->unfollowed.emplace_back(std::move(running->syncs.at(registry)));
    running->syncs.erase(registry);
    sync->disconnect(this);
    sync->report().disconnect(this);
    QTimer::singleShot(0, this, [running] { running->unfollowed.clear(); });
    running->detectWhenListed();
}

bool LiveCluster::isCurrent(RegistryId registry) const
{
    return d->running && d->running->syncs.contains(registry)
           && d->running->syncs.at(registry)->isCurrent();
}

std::optional<Baseline> LiveCluster::baseline(RegistryId registry) const
{
    if (!isCurrent(registry))
        return std::nullopt;
    LiveSync &sync = *d->running->syncs.at(registry);
    Baseline baseline{.revision = sync.revision(),
                      .prefix = sync.scope().prefix(),
                      .isPartial = sync.scope().isPartial()};
    baseline.instances.reserve(sync.table().size());
    for (const PackedLiveInstance &live : sync.table().instances())
        baseline.instances.append(live.instance);
    return baseline;
}

QList<PackedLiveInstance> LiveCluster::instances(RegistryId registry) const
{
    QList<PackedLiveInstance> all;
    if (d->running && d->running->syncs.contains(registry)) {
        for (const PackedLiveInstance &live : d->running->syncs.at(registry)->table().instances())
            all += live;
    }
    return all;
}

std::unique_ptr<Replay> LiveCluster::replay(RegistryId registry) const
{
    if (!d->running || !d->running->syncs.contains(registry) || registry.api() != Api::V3)
        return nullptr;
    return std::make_unique<Replay>(d->running->connection,
                                    d->running->syncs.at(registry)->scope());
}

void LiveCluster::detect()
{
    Private::Running *running = d->running.get();
    if (!running)
        return;
    if (running->detection)
        return running->detection->refresh();
    running->detection = std::make_unique<LiveDetection>(running->connection, d->text.api);
    connect(running->detection.get(), &LiveDetection::found, this, &LiveCluster::detected);
    connect(running->detection.get(), &LiveDetection::failed, this, &LiveCluster::detectionFailed);
    QTimer::singleShot(0, this, [running] { running->detectWhenListed(); });
}

void LiveCluster::refresh()
{
    if (!d->running)
        return;
    d->running->connection.transport().password().reset();
    if (d->running->retryTimer.isActive())
        d->running->open();
    for (const auto &[registry, sync] : d->running->syncs)
        sync->refresh();
    if (d->running->detection)
        d->running->detection->refresh();
}

void LiveCluster::learnSpares()
{
    d->learnsSpares = true;
    if (d->hasListed)
        d->running->stayConnected();
}

void LiveCluster::setCheckInterval(std::chrono::milliseconds interval)
{
    d->checkInterval = interval;
}

void LiveCluster::setFallbackService(const QString &name)
{
    d->fallbackService = name;
}

void LiveCluster::setReplaysAll(bool replaysAll)
{
    d->replaysAll = replaysAll;
}

void LiveCluster::setLeaseBudget(int queriesPerSecond)
{
    d->leaseBudget = std::max(queriesPerSecond, 1);
    if (d->running)
        d->running->leases.setBudget(d->leaseBudget);
}

void LiveCluster::setOnScreen(const QList<InstanceId> &instances)
{
    d->onScreen = instances;
    if (d->running)
        d->running->leases.setOnScreen(instances);
}

void LiveCluster::setBackground(bool isBackground)
{
    d->isBackground = isBackground;
    if (d->running)
        d->running->leases.setBackground(isBackground);
}

} // namespace EtcdRegistry
