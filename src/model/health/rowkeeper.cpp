// SPDX-License-Identifier: MIT
#include "model/health/rowkeeper.h"

#include "layout/usability.h"
#include "live/changekinds.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto updateInterval = 100ms;
constexpr auto stateInterval = 250ms;

/// When the row's state changes next if nothing but time passes.
Instance::Clock::time_point nextState(const Row &row)
{
    const auto never = Instance::Clock::time_point::max();
    // v3: only a lease query makes an instance late, and that arrives as a change
    const auto due = row.instance->api == Api::V2 ? beatDue(row).value_or(never) : never;
    switch (row.state) {
    case InstanceState::Alive:
    case InstanceState::Drained:
    case InstanceState::Failed:
        if (selfReportOf(*row.instance) == SelfReport::Stopped)
            return never;
        return row.instance->cutShort > 0ms ? std::min(due, directoryEndsSoon(*row.instance)) : due;
    case InstanceState::Late:
        return *row.instance->expires - *row.instance->ttl / 5;
    default:
        return never;
    }
}

bool isLate(InstanceState state)
{
    return state == InstanceState::Late || state == InstanceState::Expiring;
}

bool rowLess(const Row &row, const PackedInstancePtr &instance)
{
    return clusterLess(*row.instance, *instance);
}

} // namespace

bool RowKeeper::Less::operator()(const PackedInstancePtr &a, const PackedInstancePtr &b) const
{
    return clusterLess(*a, *b);
}

RowKeeper::RowKeeper(QObject *parent)
    : QObject(parent)
    , m_timer(this)
    , m_stateTimer(this)
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(updateInterval);
    connect(&m_timer, &QTimer::timeout, this, &RowKeeper::deliver);
    m_stateTimer.setInterval(stateInterval);
    connect(&m_stateTimer, &QTimer::timeout, this, &RowKeeper::updateStates);
}

void RowKeeper::begin(const QList<PackedLiveInstance> &instances, RegistryId registry)
{
    const auto now = this->now();
    const auto place = std::partition_point(m_rows.cbegin(), m_rows.cend(), [=](const Row &row) {
        return row.instance->registry < registry;
    });
    Rows rows;
    rows.reserve(m_rows.size() + instances.size());
    std::copy(m_rows.cbegin(), place, std::back_inserter(rows));
    for (const PackedLiveInstance &live : instances)
        rows.append(Row{live, stateOf(live, now), ownOf(*live.instance) != nullptr});
    std::copy(place, m_rows.cend(), std::back_inserter(rows));
    m_rows = std::move(rows);
    m_services.setListed(registry, true);
    m_nextState = {};
    m_stateTimer.start();
    if (!m_paused)
        deliverNow();
}

void RowKeeper::hide(RegistryId registry)
{
    std::erase_if(m_pending, [=](const auto &each) { return each.first->registry == registry; });
    m_rows.removeIf([=](const Row &row) { return row.instance->registry == registry; });
    m_looked.remove(registry);
    m_statuses.remove(registry);
    m_services.setListed(registry, false);
    schedule();
}

void RowKeeper::setOverlay(const RowOverlay &overlay)
{
    m_overlay = overlay;
    m_services.invalidate();
    if (!m_paused)
        deliverNow();
}

void RowKeeper::changeHealth(const std::function<void(HealthMonitor &)> &change)
{
    change(m_services);
    if (m_services.takeHasNewPast())
        adoptStarts();
    if (const ServiceRecords changes = m_services.takeChanges(); !changes.isEmpty())
        Q_EMIT recordsChanged(changes);
    schedule();
}

/// A row that is older than this session has joined when the history says.
void RowKeeper::adoptStarts()
{
    const HealthClock clock;
    const auto joinedOf = [&](const Row &row) {
        const bool isWanted = row.older && row.joined == Clock::time_point();
        const Stamp start = isWanted ? m_services.startOf(*row.instance) : Stamp();
        return start.isExact() ? std::min(clock.bootTime(start.latest), row.firstSeen) : row.joined;
    };
    // NOLINTNEXTLINE(modernize-loop-convert): iterators would copy the shared rows each time
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        if (const auto joined = joinedOf(m_rows.at(i)); joined != m_rows.at(i).joined)
            m_rows[i].joined = joined;
    }
    for (auto &[instance, row] : m_pending) {
        if (row)
            row->joined = joinedOf(*row);
    }
}

void RowKeeper::observe(RegistryId registry, const Observation &observation)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    // After the changes that this observation reports, whichever signal comes first.
    QMetaObject::invokeMethod(
        this,
        [=, this] {
            if (observation.source == Observation::Source::Reset)
                m_services.rewind(registry, observation.revision, HealthClock::never);
            if (observation.isCurrent)
                m_lastCurrent.insert(registry, {observation.revision, now, now});
        },
        Qt::QueuedConnection);
}

void RowKeeper::apply(const QList<Change> &changes)
{
    const auto now = this->now();
    const EpochMs wallTime = QDateTime::currentMSecsSinceEpoch();
    QSet<InstanceId> ours;
    for (const Change &change : changes) {
        const Stamp seen = m_lastCurrent.value(change.live.instance->registry);
        const bool isMissed = seen.latest != 0 && wallTime - seen.latest >= Observation::maxPauseMs;
        if (!m_registrations.isEmpty() && ownOf(*PackedInstancePtr(change.live.instance)))
            ours.insert(change.live.instance->id());
        m_services.record(change, {change.revision, isMissed ? seen.latest : wallTime, wallTime},
                          isMissed ? seen.revision : 0);
        if (m_paused && isNews(change.kind)) {
            m_waiting.insert(change.live.instance->id());
            m_isAssessed = false;
        }
        if (isGone(change.kind)) {
            remove(change.live.instance);
            continue;
        }
        // An instance whose service has another name now has another place in the order.
        if (change.before
            && (clusterLess(*change.before, *change.live.instance)
                || clusterLess(*change.live.instance, *change.before)))
            remove(change.before);
        set(change.live, now);
    }
    Q_EMIT recorded(changes, ours);
    schedule();
}

/// An instance that came and went before anybody saw it leaves nothing behind.
void RowKeeper::remove(const PackedInstancePtr &instance)
{
    if (shown(instance)) {
        m_pending[instance] = std::nullopt;
    } else {
        m_pending.erase(instance);
        m_waiting.remove(instance->id());
    }
}

const Row *RowKeeper::shown(const PackedInstancePtr &instance) const
{
    const auto row = std::lower_bound(m_rows.cbegin(), m_rows.cend(), instance, rowLess);
    return row != m_rows.cend() && isSameRow(*row->instance, *instance) ? &*row : nullptr;
}

void RowKeeper::set(const PackedLiveInstance &live, Clock::time_point now)
{
    Row row{live, stateOf(live, now), ownOf(*live.instance) != nullptr};
    const auto pending = m_pending.find(live.instance);
    const Row *before = pending == m_pending.end() ? shown(live.instance)
                        : pending->second          ? &*pending->second
                                                   : nullptr;
    if (before)
        tellLate(*before, row, now);
    if (before && before->firstSeen == row.firstSeen)
        row.joined = before->joined;
    if (before && live.instance->isDrained && live.instance->hostname().isEmpty())
        row.instance = PackedInstancePtr(withAddressOf(*live.instance, *before->instance));
    m_nextState = std::min(m_nextState, nextState(row));
    // If the map has this key already, it keeps the former instance as key, which sorts the same.
    m_pending.insert_or_assign(live.instance, std::move(row));
}

void RowKeeper::tellLate(const Row &before, const Row &row, Clock::time_point now)
{
    if (isLate(row.state) && !isLate(before.state))
        Q_EMIT late(row, now, row.ours);
}

InstanceState RowKeeper::stateOf(const PackedLiveInstance &live, Clock::time_point now) const
{
    const PackedInstance &instance = *live.instance;
    const Own *own = ownOf(instance);
    const InstanceState state = EtcdRegistry::stateOf(
        live, now, lookedAt(instance, m_looked.value(instance.registry)), own && own->isPaused);
    return state == InstanceState::Alive && m_stale.contains(instance.registry)
               ? InstanceState::Unchecked
               : state;
}

RowKeeper::Clock::time_point RowKeeper::now() const
{
    const auto now = Clock::now();
    std::optional<Clock::time_point> latest;
    for (const LiveStatus &status : m_statuses) {
        if (status.heard > Clock::time_point())
            latest = std::max(latest.value_or(Clock::time_point()), status.time(now));
    }
    return latest.value_or(now);
}

void RowKeeper::setStatus(const LiveStatus &status, RegistryId registry)
{
    m_statuses.insert(registry, status);
    QSet<RegistryId> stale;
    bool isAnyLive = false;
    for (auto each = m_statuses.cbegin(); each != m_statuses.cend(); ++each) {
        isAnyLive |= each->freshness == LiveStatus::Freshness::Live;
        if (each->freshness == LiveStatus::Freshness::Stale)
            stale.insert(each.key());
    }
    if (!isAnyLive) // the whole view is marked as stale then
        stale.clear();
    m_services.setStale(stale);
    if (std::exchange(m_stale, stale) != stale)
        m_nextState = {};
}

void RowKeeper::setDeadlinesRead(Clock::time_point at, RegistryId registry)
{
    m_looked.insert(registry, at);
    m_nextState = {};
}

const RowKeeper::Own *RowKeeper::ownOf(const PackedInstance &instance) const
{
    const auto own = m_registrations.isEmpty() ? m_registrations.cend()
                                               : m_registrations.constFind(instance.id());
    return own != m_registrations.cend()
                   && (instance.observed >= own->writingSince
                       || (own->key.kind != KeyClaim::Kind::Released
                           && own->key.covers(instance.lease, instance.createRevision)))
               ? &*own
               : nullptr;
}

void RowKeeper::setRegistrations(const QList<Registration> &changed)
{
    using enum Registration::State;
    using enum KeyClaim::Kind;
    const auto now = Clock::now();
    const QDateTime wallTime = QDateTime::currentDateTimeUtc();
    KeyClaims added;
    for (const Registration &each : changed) {
        Own &own = m_registrations[idOf(each)];
        const bool isWriting = each.state == Joining || each.state == Rejoining;
        own.writingSince = isWriting ? std::min(own.writingSince, now) : Clock::time_point::max();
        if (each.lastBeat.isValid())
            own.lastBeat = now - each.lastBeat.msecsTo(wallTime) * 1ms;
        own.isPaused = each.state == Paused;
        const bool isReleased =
            each.state == Left && each.cause == Registration::Cause::KeyGone && each.lease == 0;
        const bool isKnown = own.key.covers(each.lease, each.createRevision)
                             && (own.key.kind == Released) == isReleased;
        if (!each.lastBeat.isValid() || isKnown)
            continue;
        own.key = {each.lease, each.createRevision, wallTime.toMSecsSinceEpoch(),
                   isReleased                        ? Released
                   : each.found && each.rejoins == 0 ? TakeOver
                                                     : Test};
        added.insert(each.key, own.key);
    }
    m_nextState = {};
    changeHealth([&added](HealthMonitor &health) { health.addClaims(added); });
}

/// The instance after our last beat, of which v2 tells only when all deadlines are read again.
/// Null: that is known already.
PackedInstancePtr RowKeeper::renewed(const PackedInstance &instance) const
{
    const Clock::time_point beat = m_registrations.value(instance.id()).lastBeat;
    if (instance.api != Api::V2 || beat <= instance.observed || !instance.ttl
        || instance.cutShort > 0ms)
        return {};
    Instance renewed = instance;
    renewed.expires = beat + *instance.ttl;
    renewed.observed = beat;
    return PackedInstancePtr(renewed);
}

void RowKeeper::updateStates()
{
    const auto now = this->now();
    if (now < m_nextState)
        return schedule();
    m_nextState = Clock::time_point::max();
    for (auto &pending : m_pending) {
        if (std::optional<Row> &row = pending.second) { // the key may be a former instance
            const Row before = *row;
            row->state = stateOf(*row, now);
            row->ours = ownOf(*row->instance) != nullptr;
            tellLate(before, *row, now);
            m_nextState = std::min(m_nextState, nextState(*row));
        }
    }
    for (const Row &row : std::as_const(m_rows)) {
        const bool ours = ownOf(*row.instance) != nullptr;
        const PackedInstancePtr renewed = ours ? this->renewed(*row.instance) : PackedInstancePtr();
        if (!renewed && stateOf(row, now) == row.state && ours == row.ours) {
            m_nextState = std::min(m_nextState, nextState(row));
            continue;
        }
        if (m_pending.contains(row.instance))
            continue;
        Row changed{row, row.state, ours};
        changed.joined = row.joined;
        if (renewed)
            changed.instance = renewed;
        changed.state = stateOf(changed, now);
        tellLate(row, changed, now);
        m_nextState = std::min(m_nextState, nextState(changed));
        m_pending.insert_or_assign(row.instance, std::move(changed));
    }
    schedule();
}

void RowKeeper::setPaused(bool paused)
{
    m_paused = paused;
    m_waiting.clear();
    deliver();
}

void RowKeeper::setBackground(bool isBackground)
{
    const int factor = isBackground ? 4 : 1;
    m_timer.setInterval(factor * updateInterval);
    m_stateTimer.setInterval(factor * stateInterval);
}

void RowKeeper::flush()
{
    if (!m_paused && hasNews())
        deliverNow();
}

void RowKeeper::taken()
{
    m_taken = true;
    if (!m_timer.isActive())
        deliver();
}

bool RowKeeper::hasNews() const
{
    return !m_pending.empty() || m_isBehind
           || m_services.isUpdateDue(QDateTime::currentMSecsSinceEpoch());
}

void RowKeeper::schedule()
{
    if (!m_timer.isActive() && hasNews())
        m_timer.start();
}

void RowKeeper::deliver()
{
    if (!hasNews())
        return;
    if (m_paused) {
        Q_EMIT waiting(int(m_waiting.size()));
        return assess();
    }
    if (!m_taken)
        return;
    m_timer.start(); // the next update comes no earlier
    deliverNow();
}

void RowKeeper::deliverNow()
{
    m_taken = false;
    if (!m_pending.empty())
        m_rows = merged();
    m_pending.clear();
    m_isBehind = false;
    const RowsUpdatePtr update = updateTo(m_rows);
    m_delivered = update->rows;
    Q_EMIT updated(update);
}

/// Outages begin and end although the view is paused.
void RowKeeper::assess()
{
    if (std::exchange(m_isAssessed, true)
        && !m_services.isUpdateDue(QDateTime::currentMSecsSinceEpoch()))
        return;
    m_isBehind = true;
    Q_EMIT assessed(updateTo(merged()));
}

RowsUpdatePtr RowKeeper::updateTo(const Rows &registered)
{
    auto update = std::make_shared<const RowsUpdate>(
        m_services.update(m_delivered, m_overlay.over(registered, m_services.listed()), {}));
    if (const ServiceRecords changes = m_services.takeChanges(); !changes.isEmpty())
        Q_EMIT recordsChanged(changes);
    return update;
}

Rows RowKeeper::merged() const
{
    Rows rows;
    rows.reserve(m_rows.size() + qsizetype(m_pending.size()));
    auto known = m_rows.cbegin();
    for (const auto &[instance, row] : m_pending) {
        const auto place = std::lower_bound(known, m_rows.cend(), instance, rowLess);
        while (known != place)
            rows.append(*known++);
        if (known != m_rows.cend() && isSameRow(*known->instance, *instance))
            ++known;
        if (row)
            rows.append(*row);
    }
    while (known != m_rows.cend())
        rows.append(*known++);
    return rows;
}

} // namespace EtcdRegistry
