// SPDX-License-Identifier: MIT
#include "live/leaseschedule.h"

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <tuple>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto onScreenInterval = 2s;
constexpr auto minQueryInterval = 400ms;
/// Listing takes the leader about 2 microseconds per lease, so this limits it to 4 % of a core.
constexpr auto listPausePerLease = 50us;
/// A round takes about this many queries, so fewer leases are cheaper to query one by one.
constexpr int leasesWorthAList = 32;
constexpr auto maxBackgroundPeriod = 5s;
constexpr auto timeForARound = 1s;

void LeaseSchedule::add(qint64 id, size_t service, bool hasJoined)
{
    if (State *known = find(id)) { // a further instance on a known lease needs a reading too
        known->hasJoined |= hasJoined || !known->isUnchecked;
        return;
    }
    m_indexes.insert(id, m_leases.size());
    m_listedIndexes.clear();
    ServiceState &usual = m_services[service];
    ++usual.leases;
    ++m_unchecked;
    m_leases.push_back({.id = id, .service = service, .usual = &usual, .hasJoined = hasJoined});
}

void LeaseSchedule::remove(qint64 id)
{
    State *lease = find(id);
    if (!lease)
        return;
    m_unchecked -= lease->isUnchecked;
    if (--lease->usual->leases == 0)
        m_services.erase(lease->service);
    *lease = m_leases.back();
    m_indexes.insert(lease->id, m_indexes.value(id));
    m_indexes.remove(id);
    m_leases.pop_back();
    m_listedIndexes.clear();
}

LeaseSchedule::State *LeaseSchedule::find(qint64 id)
{
    const auto index = m_indexes.constFind(id);
    return index == m_indexes.cend() ? nullptr : &m_leases[*index];
}

std::vector<int> LeaseSchedule::indexesOf(const QList<qint64> &ids) const
{
    std::vector<int> indexes;
    indexes.reserve(size_t(ids.size()));
    for (const qint64 id : ids) {
        const auto index = m_indexes.constFind(id);
        indexes.push_back(index == m_indexes.cend() ? -1 : int(*index));
    }
    return indexes;
}

std::optional<LeaseSchedule::Duration> LeaseSchedule::thresholdOf(const State &lease) const
{
    if (lease.ttl > 0s)
        return lease.threshold;
    return m_presumesTtls ? lease.usual->threshold : std::nullopt;
}

void LeaseSchedule::postpone(qint64 id, TimePoint until)
{
    if (State *lease = find(id))
        lease->notBefore = until;
}

bool LeaseSchedule::read(qint64 id, const Reading &reading, Duration threshold, bool isLate)
{
    State *lease = find(id);
    if (!lease)
        return false;
    m_unchecked -= lease->isUnchecked;
    *lease = {.id = id,
              .service = lease->service,
              .usual = lease->usual,
              .ttl = reading.time.granted,
              .threshold = threshold,
              .minExpiry = reading.minExpiry(),
              .lastRead = reading.time.observed,
              .notBefore =
                  reading.time.observed + minQueryInterval / (reading.time.left == 0s ? 2 : 1),
              .isLate = isLate,
              .isUnchecked = false};
    std::optional<Duration> &usual = lease->usual->threshold;
    const bool isFirstOfService = !usual;
    usual = std::max(usual.value_or(threshold), threshold);
    return isFirstOfService && m_presumesTtls && lease->usual->leases > 1;
}

std::pair<LeaseSchedule::Priority, LeaseSchedule::TimePoint>
LeaseSchedule::nextQuery(const State &lease, std::optional<Duration> threshold)
{
    if (lease.isLate)
        return {Priority::Due, lease.lastRead + std::clamp<Duration>(lease.ttl / 20, 1s, 10s)};
    // Keeping leases checked comes first, so that under overload the checked set is stable.
    if (!threshold || (lease.isUnchecked && !lease.suspectedExpiry))
        return {Priority::Unchecked, lease.lastRead};
    // Instances are judged by the middle of the second that etcd reports.
    return {Priority::Due, lease.checkDue(std::max<Duration>(*threshold - 500ms, 300ms))};
}

bool LeaseSchedule::isUnchecked(const State &lease, std::optional<Duration> threshold,
                                TimePoint now) const
{
    if (!threshold)
        return true;
    const TimePoint safeUntil = lease.checkDue(*threshold);
    if (lease.isUnchecked) // lists that are too rare for its TTL would flip it in each round
        return lease.isLate || safeUntil <= now || m_period > *threshold;
    const Duration timeToQuery = std::clamp<Duration>(*threshold / 2, 2s, 5s);
    return now > (lease.isLate ? nextQuery(lease, threshold).second : safeUntil) + timeToQuery;
}

LeaseSchedule::Plan LeaseSchedule::plan(TimePoint now, int budget)
{
    m_presumesTtls |= size() / 2 > budget;
    Plan plan;
    using Query = std::tuple<Priority, TimePoint, qint64>;
    std::vector<Query> visible;
    std::vector<Query> others;
    QSet<size_t> newServices;
    int dueSoon = 0;
    const TimePoint nextList =
        std::max(m_listed + m_period, m_isBackground ? m_nextBackgroundList : TimePoint());
    TimePoint nextDue = nextList > now ? nextList : now + m_period;
    for (State &lease : m_leases) {
        const qint64 id = lease.id;
        const std::optional<Duration> threshold = thresholdOf(lease);
        if (isUnchecked(lease, threshold, now) != lease.isUnchecked) {
            lease.isUnchecked = !lease.isUnchecked;
            m_unchecked += lease.isUnchecked ? 1 : -1;
            plan.flips.append({id, lease.isUnchecked});
        }
        dueSoon += threshold && !lease.isLate && lease.minExpiry - *threshold < now + 2 * m_period;
        const auto [priority, due] = nextQuery(lease, threshold);
        nextDue = std::min(nextDue, lease.hasJoined ? now : due);
        if (now < lease.notBefore)
            continue;
        if (m_onScreen.contains(id) && now >= lease.lastRead + onScreenInterval) {
            visible.emplace_back(Priority::Visible, lease.lastRead, id);
        } else if (lease.hasJoined && (priority != Priority::Due || due > now)) {
            visible.emplace_back(Priority::Joined, lease.lastRead, id);
        } else if (!threshold && !newServices.contains(lease.service)) {
            newServices.insert(lease.service);
            others.emplace_back(Priority::NewService, due, id);
        } else if (due <= now || (lease.ttl == 0s && !m_isBackground)) {
            others.emplace_back(due <= now ? priority : Priority::UnknownTtl, due, id);
        }
    }
    plan.wantsList = dueSoon > std::min(leasesWorthAList, budget) && now >= nextList;
    if (m_isBackground && !plan.wantsList && visible.empty() && others.empty())
        plan.idle = std::max(nextDue, now) - now;

    // The two queues take turns, so that neither can use up the budget.
    std::array queues{&visible, &others};
    if (std::exchange(m_othersFirst, !m_othersFirst))
        std::ranges::reverse(queues);
    for (std::vector<Query> *queue : queues) {
        const auto count = std::min<qsizetype>(std::ssize(*queue), budget);
        std::partial_sort(queue->begin(), queue->begin() + count, queue->end());
        queue->resize(size_t(count));
    }
    for (size_t i = 0; i < std::max(visible.size(), others.size()); ++i) {
        for (const std::vector<Query> *queue : queues) {
            if (i < queue->size())
                plan.queries.append(std::get<qint64>((*queue)[i]));
        }
    }
    return plan;
}

QList<qint64> LeaseSchedule::beginRound(const Round &round, int budget)
{
    // Visiting the states in the list's order would miss the cache for each of them.
    struct Candidate
    {
        std::optional<Duration> threshold;
        bool isOverdue = false;
    };
    std::vector<Candidate> candidates;
    candidates.reserve(m_leases.size());
    for (const State &lease : m_leases) {
        const auto threshold = lease.isLate ? std::nullopt : thresholdOf(lease);
        candidates.push_back({threshold, threshold && lease.checkDue(*threshold) < round.sent});
    }
    std::map<int, QList<qint64>> groups; // of similar thresholds
    QList<qint64> all;
    QList<qint64> overdue;
    std::vector<Duration> thresholds;
    all.reserve(size());
    thresholds.reserve(m_leases.size());
    m_listedIndexes = indexesOf(round.order);
    for (qsizetype i = 0; i < round.order.size(); ++i) {
        const qint64 id = round.order[i];
        const int index = m_listedIndexes[size_t(i)];
        const auto [threshold, isOverdue] = index < 0 ? Candidate() : candidates[size_t(index)];
        if (!threshold)
            continue;
        groups[int(std::bit_width(quint64(*threshold / 1s)))].append(id);
        all.append(id);
        thresholds.push_back(*threshold);
        if (isOverdue)
            overdue.append(id);
    }
    Duration shortest = 1min;
    if (!thresholds.empty()) { // a few leases with very short TTLs do not set the pace
        const auto nth = thresholds.begin() + std::min<qsizetype>(leasesWorthAList, all.size() / 4);
        std::ranges::nth_element(thresholds, nth);
        shortest = *nth;
    }
    m_listed = round.sent;
    m_period = std::max<Duration>(std::clamp<Duration>(shortest * 2 / 5, 500ms, 10s),
                                  round.order.size() * listPausePerLease);

    // Dense at the head of each group, where the late leases end; sparse over the whole list.
    QList<qint64> probes;
    const qsizetype limit = std::max<qsizetype>(budget / 2, 2);
    const auto probe = [&](const QList<qint64> &ids, qsizetype rank) {
        if (rank < ids.size() && probes.size() < limit && !probes.contains(ids[rank]))
            probes.append(ids[rank]);
    };
    // Wider gaps cost more single queries once leases are late, but less while none is.
    const auto ranks = m_isBackground ? std::vector<qsizetype>{4, 32, 0, 256}
                                      : std::vector<qsizetype>{4, 16, 64, 0, 256, 1024};
    for (const qsizetype rank : ranks) {
        for (const auto &[group, ids] : groups)
            probe(ids, rank);
    }
    for (const int eighth : {4, 2, 6, 1, 7, 3, 5}) {
        probe(all, all.size() * eighth / 8);
        probe(overdue, overdue.size() * eighth / 8);
    }
    return probes;
}

void LeaseSchedule::defer(State &lease, TimePoint listed) const
{
    const std::optional<Duration> threshold = thresholdOf(lease);
    const bool canWait = m_nextBackgroundList > listed + m_period && threshold
                         && lease.minExpiry >= std::max(listed + *threshold, m_nextBackgroundList);
    // A deferral that ends still leaves the usual time for a query.
    lease.deferredUntil =
        canWait ? m_nextBackgroundList + timeForARound : std::min(lease.deferredUntil, listed);
}

void LeaseSchedule::bound(State &lease, TimePoint listed, TimePoint floor, TimePoint ceiling) const
{
    // etcd sorts while renewals go on, so an earlier list may have misplaced the lease.
    if (lease.minExpiry > ceiling)
        lease.minExpiry = {};
    // A new leader extends leases beyond their TTL, and the next renewal shortens them again.
    lease.minExpiry =
        std::max(lease.minExpiry, lease.ttl > 0s ? std::min(floor, listed + lease.ttl) : floor);
    if (ceiling <= listed + thresholdOf(lease).value_or(0s) + 1s)
        lease.suspectedExpiry = ceiling;
    else if (lease.suspectedExpiry < lease.minExpiry)
        lease.suspectedExpiry.reset();
}

bool LeaseSchedule::finishRound(const Round &round)
{
    std::vector<std::pair<qsizetype, Reading>> marks; // by position
    TimePoint floor;
    for (qsizetype i = 0; i < round.order.size(); ++i) {
        const auto reading = round.readings.constFind(round.order[i]);
        // A lease that may have been renewed since the list says nothing about its place in it.
        if (reading == round.readings.cend()
            || reading->maxExpiry() >= round.sent + reading->time.granted)
            continue;
        if (reading->maxExpiry() < floor)
            return false;
        floor = std::max(floor, reading->minExpiry());
        marks.emplace_back(i, *reading);
    }
    if (marks.size() < 2) // the order is not confirmed
        return true;

    // About half the shortest TTL, which a healthy lease always has left.
    const auto backgroundPeriod = std::min<Duration>(m_period * 15 / 4, maxBackgroundPeriod);
    m_nextBackgroundList = m_isBackground ? round.sent + backgroundPeriod : TimePoint();
    // A lease between two marks expires between their readings.
    std::vector<std::pair<TimePoint, TimePoint>> gaps{{TimePoint(), TimePoint::max()}};
    for (const auto &[position, reading] : marks) {
        gaps.back().second = reading.maxExpiry();
        gaps.emplace_back(std::max(gaps.back().first, reading.minExpiry()), TimePoint::max());
    }
    std::vector<int> gapOf(m_leases.size(), -1); // so that the states are visited in their order
    if (m_listedIndexes.empty())
        m_listedIndexes = indexesOf(round.order);
    size_t gap = 0;
    for (qsizetype i = 0; i < round.order.size(); ++i) {
        if (gap < marks.size() && marks[gap].first == i)
            ++gap;
        if (const int index = m_listedIndexes[size_t(i)]; index >= 0)
            gapOf[size_t(index)] = int(gap);
    }
    for (size_t index = 0; index < m_leases.size(); ++index) {
        if (gapOf[index] < 0)
            continue;
        State &lease = m_leases[index];
        const auto [earliest, latest] = gaps[size_t(gapOf[index])];
        if (lease.lastRead < round.sent)
            bound(lease, round.sent, earliest, latest);
        defer(lease, round.sent);
    }
    return true;
}

Change::Kind LeaseSchedule::outcome(qint64 id, TimePoint deleted) const
{
    const auto index = m_indexes.constFind(id);
    if (index == m_indexes.cend())
        return Change::Kind::Gone;
    const State &lease = m_leases[*index];
    if (deleted < lease.minExpiry)
        return Change::Kind::Left;
    constexpr auto revocationDelay = 5s; // etcd revokes 1,000 leases a second
    return lease.suspectedExpiry > deleted - revocationDelay ? Change::Kind::Expired
                                                             : Change::Kind::Gone;
}

} // namespace EtcdRegistry
