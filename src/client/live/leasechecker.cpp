// SPDX-License-Identifier: MIT
#include "live/leasechecker.h"

#include "etcd/gatewayjson.h"
#include "live/changekinds.h"
#include "live/livesync.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto planInterval = 200ms;
constexpr int leasesPerPlanMillisecond = 200; ///< many leases are planned less often

static bool wasReadLate(const PackedLiveInstance &live)
{
    const auto due = beatDue(live);
    return due && live.instance->observed >= *due;
}

/// The remaining time at which an off-screen instance is checked. A short learned cadence is
/// ignored, as it would multiply the queries.
static BootClock::duration lateThreshold(PackedLiveInstance live)
{
    live.beats = std::min(live.beats, 2);
    const auto due = beatDue(live);
    const auto &expires = live.instance->expires;
    return due && expires ? std::max<BootClock::duration>(*expires - *due, 0s) : 0s;
}

LeaseChecker::LeaseChecker(Connection &first)
    : m_source(first)
{
    m_planTimer.setSingleShot(true);
    m_planTimer.setTimerType(Qt::PreciseTimer); // a plan that comes early is wasted
    connect(&m_planTimer, &QTimer::timeout, this, &LeaseChecker::plan);
    m_sendTimer.setSingleShot(true);
    connect(&m_sendTimer, &QTimer::timeout, this, &LeaseChecker::send);
    connect(&m_source, &LeaseSource::leaderFound, this, &LeaseChecker::send);
}

void LeaseChecker::setBudget(int queriesPerSecond)
{
    m_budget.setLimit(queriesPerSecond);
    planSoon();
}

void LeaseChecker::setOnScreen(const QList<InstanceId> &instances)
{
    m_onScreen = {instances.cbegin(), instances.cend()};
    planSoon();
}

void LeaseChecker::setBackground(bool isBackground)
{
    m_schedule.setBackground(isBackground);
    if (isBackground)
        return planSoon();
    // Not at once: the burst of queries would compete with painting the tab.
    if (!m_planTimer.isActive() || m_planTimer.remainingTimeAsDuration() > planInterval)
        m_planTimer.start(planInterval);
    QList<Change> changes;
    const QSet<qint64> unreported = std::exchange(m_unreported, {});
    for (const qint64 lease : unreported) {
        for (const auto &[registry, bytes] : m_keys.at(lease)) {
            const LiveTable &table = m_syncs.value(registry)->table();
            if (const PackedLiveInstance *known = table.find(GatewayJson::keyFrom(bytes))) {
                const LiveInstance live = *known;
                changes.append({Change::Kind::DeadlineRead, live, live.instance, BootClock::now()});
            }
        }
    }
    report(changes);
}

void LeaseChecker::report(const QList<Change> &changes)
{
    if (changes.isEmpty())
        return;
    Q_EMIT changed(changes);
    if (m_schedule.isAllChecked())
        Q_EMIT allChecked();
}

void LeaseChecker::add(RegistryId registry, LiveSync &sync)
{
    m_syncs.insert(registry, &sync);
    // From the event loop, so that the first listing is published first.
    m_source.open() | then(this, [this, registry](const Result<Cluster> &) {
        if (LiveSync *added = m_syncs.value(registry)) {
            for (const PackedLiveInstance &live : added->table().instances())
                attach(*live.instance, false);
            planSoon();
        }
    });
}

void LeaseChecker::remove(RegistryId registry)
{
    // By the index, as the table may have changes that were not tracked yet.
    m_syncs.remove(registry);
    for (auto lease = m_keys.begin(); lease != m_keys.end();) {
        std::erase_if(lease->second, [&](const auto &key) { return key.first == registry; });
        if (lease->second.empty()) {
            m_schedule.remove(lease->first);
            m_unreported.remove(lease->first);
            lease = m_keys.erase(lease);
        } else {
            ++lease;
        }
    }
}

void LeaseChecker::attach(const PackedInstance &instance, bool hasJoined)
{
    if (instance.lease == 0 || !m_syncs.contains(instance.registry))
        return;
    QByteArray key = GatewayJson::bytesOf(instance.key());
    key.squeeze(); // encoding reserves three bytes for each character
    m_keys[instance.lease].emplace(instance.registry, std::move(key));
    m_schedule.add(instance.lease,
                   qHashMulti(0, instance.registry, instance.nameSpace, instance.service),
                   hasJoined);
}

void LeaseChecker::detach(const Instance &instance)
{
    const auto keys = m_keys.find(instance.lease);
    if (keys == m_keys.end())
        return;
    keys->second.erase({instance.registry, GatewayJson::bytesOf(instance.key)});
    if (keys->second.empty()) {
        m_keys.erase(keys);
        m_schedule.remove(instance.lease);
        m_unreported.remove(instance.lease);
    }
}

QList<Change> LeaseChecker::track(QList<Change> changes)
{
    bool hasNewLease = false;
    for (Change &change : changes) {
        const Instance &instance = *change.live.instance;
        if (isGone(change.kind)) {
            const Change::Kind outcome = m_schedule.outcome(instance.lease, change.at);
            if (change.kind == Change::Kind::Gone
                || (change.kind == Change::Kind::Expired && outcome == Change::Kind::Left))
                change.kind = outcome;
            detach(instance);
        } else if (!change.before || change.before->lease != instance.lease) {
            if (change.before)
                detach(*change.before);
            attach(*PackedInstancePtr(change.live.instance), true);
            hasNewLease |= instance.lease != 0;
        }
    }
    if (hasNewLease)
        planSoon();
    return changes;
}

void LeaseChecker::planSoon()
{
    const auto pause = 10ms + 1ms * m_schedule.size() / leasesPerPlanMillisecond;
    const auto wait = std::max<std::chrono::milliseconds>(pause - since(m_planned), 0ms);
    if (!m_planTimer.isActive() || wait < m_planTimer.remainingTimeAsDuration())
        m_planTimer.start(wait);
}

void LeaseChecker::plan()
{
    // During an outage the views show what was last known, which must not decay to "not checked".
    const auto isCutOff = [](const LiveSync *sync) { return sync->report().isStale(); };
    if (m_schedule.size() > 0 && std::all_of(m_syncs.cbegin(), m_syncs.cend(), isCutOff))
        return m_planTimer.start(planInterval);
    QSet<qint64> visible;
    for (const InstanceId &id : std::as_const(m_onScreen)) {
        LiveSync *sync = m_syncs.value(id.registry);
        if (const PackedLiveInstance *live = sync ? sync->table().find(id.key) : nullptr)
            visible.insert(live->instance->lease);
    }
    m_schedule.setOnScreen(visible);
    m_planned = BootClock::now();
    m_plan = m_schedule.plan(m_planned, m_budget.limit());
    if (m_schedule.size() > 0) {
        m_planTimer.start(std::max<std::chrono::milliseconds>(
            planInterval + 1ms * m_schedule.size() / leasesPerPlanMillisecond,
            std::chrono::ceil<std::chrono::milliseconds>(m_plan.idle)));
    }
    send();

    QList<Change> changes;
    for (const auto &[lease, isUnchecked] : std::as_const(m_plan.flips)) {
        for (const auto &[registry, bytes] : m_keys.at(lease)) {
            const QString key = GatewayJson::keyFrom(bytes);
            if (const auto change =
                    m_syncs.value(registry)->table().setUnchecked(key, isUnchecked, m_planned))
                changes.append(*change);
        }
    }
    report(changes);
}

void LeaseChecker::send()
{
    using Urgency = QueryBudget::Urgency;
    if (std::ranges::none_of(std::as_const(m_syncs), &LiveSync::mayQuery))
        return;
    while (m_source.isReady()) {
        const bool isList = !m_round && m_plan.wantsList && m_source.prepareList();
        const bool isProbe = m_round && !m_round->unsent.isEmpty();
        if (!isList && !isProbe && m_plan.queries.isEmpty())
            return;
        if (!m_budget.take(BootClock::now(),
                           isList || isProbe ? Urgency::Urgent : Urgency::Ordinary))
            return m_sendTimer.start(50ms);
        if (isList)
            beginRound();
        else
            query((isProbe ? m_round->unsent : m_plan.queries).takeFirst(), isProbe);
    }
}

void LeaseChecker::beginRound()
{
    m_round = std::make_unique<Round>();
    m_round->evidence.sent = BootClock::now();
    m_source.list() | then(this, [this](const std::optional<LeaseList> &list) {
        m_plan.wantsList = false;
        if (list) {
            m_round->term = list->term;
            m_round->evidence.order = list->ids;
            m_round->unsent = m_schedule.beginRound(m_round->evidence, m_budget.limit());
            m_round->awaited = m_round->unsent.size();
        }
        if (m_round->awaited == 0)
            m_round.reset();
        send();
    });
}

void LeaseChecker::probed(qint64 lease, const std::optional<LeaseSchedule::Reading> &reading)
{
    if (reading && reading->time.term == m_round->term)
        m_round->evidence.readings.insert(lease, *reading);
    if (--m_round->awaited > 0)
        return;
    m_source.noteOrder(m_schedule.finishRound(m_round->evidence));
    m_round.reset();
    planSoon();
}

void LeaseChecker::query(qint64 lease, bool isProbe)
{
    const auto sent = BootClock::now();
    m_schedule.postpone(lease, BootClock::time_point::max());
    m_source.timeToLive(lease, [=, this](const Result<LeaseTime> &time) {
        const auto reading =
            time ? std::optional(LeaseSchedule::Reading{sent, *time}) : std::nullopt;
        m_schedule.postpone(lease, sent + 1s);
        const QList<Change> changes = reading ? apply(lease, *reading) : QList<Change>();
        if (isProbe)
            probed(lease, reading);
        send();
        report(changes);
    });
}

QList<Change> LeaseChecker::apply(qint64 lease, const LeaseSchedule::Reading &reading)
{
    const auto keys = m_keys.find(lease);
    if (keys == m_keys.end())
        return {};
    QList<Change> changes;
    BootClock::duration threshold{0};
    bool isLate = false;
    for (const auto &[registry, bytes] : keys->second) {
        const QString key = GatewayJson::keyFrom(bytes);
        LiveTable &table = m_syncs.value(registry)->table();
        const PackedLiveInstance *live = table.find(key);
        if (!live)
            continue;
        const bool isFirst = !live->instance->expires;
        const bool isWanted = live->isUnchecked || wasReadLate(*live)
                              || m_onScreen.contains({registry, key})
                              || (isFirst && !m_schedule.isBackground());
        if (isWanted || isFirst || reading.time.left <= lateThreshold(*live) + 500ms) {
            const QList<Change> read =
                table.look({key}, lease, reading.time, reading.time.observed);
            live = table.find(key);
            isLate |= wasReadLate(*live);
            if (isWanted || wasReadLate(*live))
                changes += read;
            else if (isFirst) // a change would have all rows copied, for a TTL that nobody sees
                m_unreported.insert(lease);
        }
        threshold = std::max(threshold, lateThreshold(*live));
    }
    if (m_schedule.read(lease, reading, threshold, isLate))
        planSoon();
    return changes;
}

} // namespace EtcdRegistry
