// SPDX-License-Identifier: MIT
#include "model/health/rowkeeper.h"

#include "layout/usability.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto updateInterval = 100ms;
constexpr auto stateInterval = 250ms;
constexpr auto maxWatchDelay = 10s;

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
        rows.append(Row{live, stateOf(live, now), isOurs(*live.instance)});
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

void RowKeeper::restore(const ServiceRecords &records)
{
    if (records.isEmpty())
        return;
    m_services.restore(records);
    if (!m_paused)
        deliverNow();
}

void RowKeeper::setOverlay(const RowOverlay &overlay)
{
    m_overlay = overlay;
    m_services.invalidate();
    if (!m_paused)
        deliverNow();
}

void RowKeeper::merge(const RecentPast &past)
{
    m_services.merge(past, {});
    if (!m_paused)
        deliverNow();
}

ServiceRecords RowKeeper::answer(const QList<ServiceId> &services,
                                 const std::optional<Expectation> &expectation,
                                 const QList<Lifetime> &only, bool keepsMinimum)
{
    ServiceRecords before = m_services.recordsOf(services);
    for (const ServiceId &id : services)
        expectation ? m_services.expect(id, *expectation)
                    : m_services.dismiss(id, only, keepsMinimum);
    Q_EMIT recordsChanged(m_services.takeChanges());
    schedule();
    return before;
}

void RowKeeper::undo(const ServiceRecords &before)
{
    m_services.undo(before);
    Q_EMIT recordsChanged(m_services.takeChanges());
    schedule();
}

void RowKeeper::setPermanent(const KeysByService &keys, bool isAccepted)
{
    m_services.setPermanent(keys, isAccepted);
    Q_EMIT recordsChanged(m_services.takeChanges());
    schedule();
}

void RowKeeper::setDevelopment(std::optional<bool> isDevelopment)
{
    m_services.setDevelopment(isDevelopment);
    schedule();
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
        const bool isTest = isClaimed(change);
        if (isTest)
            ours.insert(change.live.instance->id());
        m_services.record(change, {change.revision, isMissed ? seen.latest : wallTime, wallTime},
                          isMissed ? seen.revision : 0, isTest);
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
    Row row{live, stateOf(live, now), isOurs(*live.instance)};
    const auto pending = m_pending.find(live.instance);
    const Row *before = pending == m_pending.end() ? shown(live.instance)
                        : pending->second          ? &*pending->second
                                                   : nullptr;
    if (before)
        tellLate(*before, row, now);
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
    const InstanceState state =
        EtcdRegistry::stateOf(live, now, lookedAt(instance, m_looked.value(instance.registry)),
                              !m_pausedKeys.isEmpty() && m_pausedKeys.contains(instance.id()));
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
    if (isAnyLive || !stale.isEmpty())
        m_services.setHeard(isAnyLive, QDateTime::currentMSecsSinceEpoch());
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

bool RowKeeper::isOurs(const PackedInstance &instance) const
{
    return (!m_ours.isEmpty() && m_ours.contains(instance.id()))
           || (!m_claims.isEmpty() && m_claims.value(instance.id()) == Clock::time_point::max());
}

void RowKeeper::claim(const QList<Registration> &registrations)
{
    for (const Registration &each : registrations) {
        // The key is another client's if it refused our join, or if we gave it up.
        const bool isTaken = (each.lastError && each.lastError->code == Error::Code::Taken)
                             || (each.state == Registration::State::Left && each.found);
        if (each.isHeld())
            m_claims.insert(idOf(each), Clock::time_point::max());
        else if (isTaken)
            m_claims.remove(idOf(each));
        else
            m_claims.insert(idOf(each), Clock::now() + maxWatchDelay);
    }
}

/// Whether the change is about one of our own registrations. Forgets a claim that is over.
bool RowKeeper::isClaimed(const Change &change)
{
    if (m_claims.isEmpty())
        return false;
    const auto claim = m_claims.constFind(change.live.instance->id());
    if (claim == m_claims.cend())
        return false;
    const bool isReused = isNews(change.kind) && !isGone(change.kind) && Clock::now() > *claim;
    if (isReused || (isGone(change.kind) && *claim != Clock::time_point::max()))
        m_claims.erase(claim);
    return !isReused;
}

void RowKeeper::setOurs(const QList<Registration> &registrations)
{
    m_ours.clear();
    m_pausedKeys.clear();
    const auto now = Clock::now();
    const QDateTime wallTime = QDateTime::currentDateTimeUtc();
    for (const Registration &each : registrations) {
        const std::chrono::milliseconds ago(each.lastBeat.msecsTo(wallTime));
        m_ours.insert(idOf(each), each.lastBeat.isValid() ? now - ago : Clock::time_point());
        if (each.state == Registration::State::Paused)
            m_pausedKeys.insert(idOf(each));
    }
    m_nextState = {};
    updateStates();
}

/// The instance after our last beat, of which v2 tells only when all deadlines are read again.
/// Null: that is known already.
PackedInstancePtr RowKeeper::renewed(const PackedInstance &instance) const
{
    const Clock::time_point beat = m_ours.value(instance.id());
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
    for (auto &[instance, row] : m_pending) {
        if (row) {
            const Row before = *row;
            row->state = stateOf(*row, now);
            row->ours = isOurs(*instance);
            tellLate(before, *row, now);
            m_nextState = std::min(m_nextState, nextState(*row));
        }
    }
    for (const Row &row : std::as_const(m_rows)) {
        const bool ours = isOurs(*row.instance);
        const PackedInstancePtr renewed = ours ? this->renewed(*row.instance) : PackedInstancePtr();
        if (!renewed && stateOf(row, now) == row.state && ours == row.ours) {
            m_nextState = std::min(m_nextState, nextState(row));
            continue;
        }
        if (m_pending.contains(row.instance))
            continue;
        Row changed{row, row.state, ours};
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
