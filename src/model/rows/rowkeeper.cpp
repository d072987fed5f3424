// SPDX-License-Identifier: MIT
#include "model/rows/rowkeeper.h"

#include "layout/snapshot.h"
#include "layout/titledlayout.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto updateInterval = 100ms;
constexpr auto stateInterval = 250ms;

/// When the row's state changes next if nothing but time passes.
Instance::Clock::time_point nextState(const Row &row)
{
    const auto due = beatDue(row);
    const auto never = Instance::Clock::time_point::max();
    switch (row.state) {
    case InstanceState::Alive:
        return row.instance->cutShort > 0ms
                   ? std::min(due.value_or(never), directoryEndsSoon(*row.instance))
                   : due.value_or(never);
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

bool rowLess(const Row &row, const InstancePtr &instance)
{
    return instanceLess(*row.instance, *instance);
}

} // namespace

bool RowKeeper::Less::operator()(const InstancePtr &a, const InstancePtr &b) const
{
    return instanceLess(*a, *b);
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

void RowKeeper::begin(const QList<LiveInstance> &instances)
{
    const auto now = this->now();
    Rows rows;
    rows.reserve(instances.size());
    for (const LiveInstance &live : instances)
        rows.append(Row{live, stateOf(live, now), m_ours.contains(live.instance->key)});
    m_stateTimer.start();
    m_taken = false;
    const auto update = std::make_shared<const RowsUpdate>(updateOf({}, std::move(rows)));
    m_rows = update->rows;
    Q_EMIT updated(update);
}

void RowKeeper::add(const QList<LiveInstance> &instances)
{
    const auto now = this->now();
    for (const LiveInstance &live : instances)
        set(live, now);
    schedule();
}

void RowKeeper::hide(const QString &title)
{
    std::erase_if(m_pending,
                  [&](const auto &each) { return isBelow(each.first->nameSpace, title); });
    for (const Row &row : std::as_const(m_rows)) {
        if (isBelow(row.instance->nameSpace, title))
            m_pending[row.instance] = std::nullopt;
    }
    m_lookedAdded.remove(title);
    schedule();
}

void RowKeeper::apply(const QList<Change> &changes)
{
    const auto now = this->now();
    for (const Change &change : changes) {
        if (m_paused && isNews(change.kind))
            m_waiting.insert(change.live.instance->key);
        if (isGone(change.kind)) {
            remove(change.live.instance);
            continue;
        }
        // An instance whose service has another name now has another place in the order.
        if (change.before
            && (Less()(change.before, change.live.instance)
                || Less()(change.live.instance, change.before)))
            remove(change.before);
        set(change.live, now);
    }
    schedule();
}

/// An instance that came and went before anybody saw it leaves nothing behind.
void RowKeeper::remove(const InstancePtr &instance)
{
    if (shown(instance)) {
        m_pending[instance] = std::nullopt;
    } else {
        m_pending.erase(instance);
        m_waiting.remove(instance->key);
    }
}

const Row *RowKeeper::shown(const InstancePtr &instance) const
{
    const auto row = std::lower_bound(m_rows.cbegin(), m_rows.cend(), instance, rowLess);
    return row != m_rows.cend() && row->instance->key == instance->key ? &*row : nullptr;
}

void RowKeeper::set(const LiveInstance &live, Clock::time_point now)
{
    Row row{live, stateOf(live, now), m_ours.contains(live.instance->key)};
    const auto pending = m_pending.find(live.instance);
    const Row *before = pending == m_pending.end() ? shown(live.instance)
                        : pending->second          ? &*pending->second
                                                   : nullptr;
    if (before)
        tellLate(*before, row, now);
    m_nextState = std::min(m_nextState, nextState(row));
    // If the map has this key already, it keeps the former instance as key, which sorts the same.
    m_pending.insert_or_assign(live.instance, std::move(row));
}

void RowKeeper::tellLate(const Row &before, const Row &row, Clock::time_point now)
{
    if (isLate(row.state) && !isLate(before.state))
        Q_EMIT late(row, now);
}

InstanceState RowKeeper::stateOf(const LiveInstance &live, Clock::time_point now) const
{
    Clock::time_point looked = m_looked;
    for (auto added = m_lookedAdded.cbegin(); added != m_lookedAdded.cend(); ++added) {
        if (isBelow(live.instance->nameSpace, added.key()))
            looked = *added;
    }
    return EtcdRegistry::stateOf(live, now, lookedAt(*live.instance, looked),
                                 m_pausedKeys.contains(live.instance->key));
}

RowKeeper::Clock::time_point RowKeeper::now() const
{
    const bool heard = m_status.heard > Clock::time_point();
    return heard ? m_status.time(Clock::now()) : Clock::now();
}

void RowKeeper::setDeadlinesRead(Clock::time_point at, const QString &title)
{
    (title.isEmpty() ? m_looked : m_lookedAdded[title]) = at;
    m_nextState = {};
}

void RowKeeper::setOurs(const QList<Registration> &registrations)
{
    m_ours.clear();
    m_pausedKeys.clear();
    const auto now = Clock::now();
    const QDateTime wallTime = QDateTime::currentDateTimeUtc();
    for (const Registration &each : registrations) {
        const std::chrono::milliseconds ago(each.lastBeat.msecsTo(wallTime));
        m_ours.insert(each.key, each.lastBeat.isValid() ? now - ago : Clock::time_point());
        if (each.state == Registration::State::Paused)
            m_pausedKeys.insert(each.key);
    }
    m_nextState = {};
    updateStates();
}

/// The instance after our last beat, of which v2 tells only when all deadlines are read again.
/// Null: that is known already.
InstancePtr RowKeeper::renewed(const Instance &instance) const
{
    const Clock::time_point beat = m_ours.value(instance.key);
    if (instance.api != Api::V2 || beat <= instance.observed || !instance.ttl
        || instance.cutShort > 0ms)
        return nullptr;
    Instance renewed = instance;
    renewed.expires = beat + *instance.ttl;
    renewed.observed = beat;
    return std::make_shared<const Instance>(renewed);
}

void RowKeeper::updateStates()
{
    const auto now = this->now();
    if (now < m_nextState)
        return;
    m_nextState = Clock::time_point::max();
    for (auto &[instance, row] : m_pending) {
        if (row) {
            const Row before = *row;
            row->state = stateOf(*row, now);
            row->ours = m_ours.contains(instance->key);
            tellLate(before, *row, now);
            m_nextState = std::min(m_nextState, nextState(*row));
        }
    }
    for (const Row &row : std::as_const(m_rows)) {
        const bool ours = m_ours.contains(row.instance->key);
        const InstancePtr renewed = ours ? this->renewed(*row.instance) : nullptr;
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

void RowKeeper::taken()
{
    m_taken = true;
    if (!m_timer.isActive())
        deliver();
}

void RowKeeper::schedule()
{
    if (!m_pending.empty() && !m_timer.isActive())
        m_timer.start();
}

void RowKeeper::deliver()
{
    if (m_pending.empty())
        return;
    if (m_paused) {
        Q_EMIT waiting(int(m_waiting.size()));
        return;
    }
    if (!m_taken)
        return;
    m_taken = false;
    const auto update = std::make_shared<const RowsUpdate>(updateOf(m_rows, merged()));
    m_rows = update->rows;
    m_pending.clear();
    m_timer.start(); // the next update comes no earlier
    Q_EMIT updated(update);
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
        if (known != m_rows.cend() && known->instance->key == instance->key)
            ++known;
        if (row)
            rows.append(*row);
    }
    while (known != m_rows.cend())
        rows.append(*known++);
    return rows;
}

} // namespace EtcdRegistry
