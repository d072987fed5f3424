// SPDX-License-Identifier: MIT
#include "model/health/processes.h"

#include "layout/semantics.h"
#include "model/health/outages.h"

#include <set>
#include <unordered_map>

namespace EtcdRegistry {

namespace {

bool isInPlace(const Process &a, const Process &b)
{
    return isSameAddress(*a.instance, *b.instance);
}

bool isShortLife(const Process &process, std::chrono::minutes limit)
{
    return process.began.isExact() && process.ended.isExact() && process.exit != Exit::Running
           && process.ended.latest - process.began.latest <= inMs(limit);
}

bool isUnordered(const Process &process)
{
    return process.lastSeen != 0 && process.instance->api == Api::V3 && !process.ended.isExact();
}

/// Whether the registry was observed at any time from one event to a later one.
bool wasObservedBetween(const Stamp &first, const Stamp &second)
{
    return first.isExact() || second.isExact() || second.earliest > first.earliest;
}

qsizetype countBetween(const QList<qint64> &samples, qint64 after, qint64 before)
{
    return std::max<qsizetype>(
        std::ranges::lower_bound(samples, before) - std::ranges::upper_bound(samples, after), 0);
}

/// Replays the arrivals and departures of a service in etcd's order.
class ProcessTracer
{
public:
    ProcessTracer(Processes &all, const ClusterPast &cluster)
        : m_all(all)
        , m_cluster(all.empty() || all.front().instance->api == Api::V3
                        ? cluster
                        : ClusterPast{.outages = cluster.outages}) // samples are v3 revisions
        , m_emptiesService(all.size())
        , m_versions(all.size())
    {}

    ProcessTrace run(HealthClock *clock)
    {
        markTakeovers();
        findOwnMoves();
        std::vector<std::tuple<qint64, bool, int>> events; // revision, arrives, index
        for (int i = 0; i < std::ssize(m_all); ++i) {
            const Process &each = m_all[i];
            events.emplace_back(each.began.revision, true, i);
            if (!each.isOurs && !each.wasRegistered) {
                m_firstEvent = std::min(m_firstEvent, each.began.revision);
                m_lastEvent = std::max({m_lastEvent, each.began.revision, each.ended.revision});
            }
            if (each.exit == Exit::Running)
                continue;
            // Between two listings only the counts are known, so it may have gone before any start.
            const qint64 end = isUnordered(each) ? each.lastSeen + 1 : each.ended.revision;
            events.emplace_back(std::max(end, each.began.revision + 1), false, i);
            m_completeFrom = std::max(m_completeFrom, each.checkpoint);
            m_wasSeen |= each.began.latest != 0 && each.began.latest <= each.ended.earliest;
            m_wasSeen |= each.ended.isExact();
        }
        std::ranges::sort(events);
        // A long past may have been cut off, which must not look like an absence.
        bool mayBeCut = std::ssize(events) - std::ssize(m_all) >= HealthRules::minKeptDepartures;
        for (const auto &[revision, arrives, index] : events) {
            if (mayBeCut) {
                m_revision = revision;
                mayBeCut = arrives;
            }
            countAbsences(revision);
            countSamples(revision);
            arrives ? arrive(index) : depart(index);
        }
        if (!m_wasSeen)
            countSamples(std::numeric_limits<qint64>::max());
        m_trace.isUsual = m_trace.running > 0 ? isUsualCount() : isRecurring() || isNumbered();
        markMoves();
        markJobs();
        markLoops(clock);
        markRollbacks();
        return m_trace;
    }

private:
    struct Address
    {
        int keys = 0;
        int last = -1;
    };
    using Ordered = std::set<std::pair<qint64, int>>; ///< revision, index

    /// One process is compared with many, and its document is parsed only once.
    bool hasSameVersion(const Process &a, const Process &b) const
    {
        const auto version = [this](const Process &each) -> const QString & {
            std::optional<QString> &known = m_versions[&each - m_all.data()];
            return known ? *known : known.emplace(versionOf(*each.instance));
        };
        return version(a) == version(b);
    }

    /// A deploy asks the old process to stop. So a failure can be part of one only if the version
    /// changes, as when a sidecar outlives its service.
    bool mayMakeWayFor(const Process &old, const Process &arrival) const
    {
        return old.exit != Exit::Failed || !hasSameVersion(old, arrival);
    }

    /// A key that moved to a new lease keeps its createRevision, although a new process began.
    void markTakeovers()
    {
        std::map<std::tuple<qint64, QString, qint64>, Process *> byKey;
        for (Process &each : m_all) {
            const PackedInstance &instance = *each.instance;
            if (instance.api == Api::V3 && instance.modRevision > instance.createRevision)
                byKey[{instance.createRevision, instance.key(), instance.modRevision}] = &each;
        }
        for (Process &each : m_all) {
            if (each.exit != Exit::Unknown || byKey.empty())
                continue;
            const PackedInstance &instance = *each.instance;
            const auto next =
                byKey.upper_bound({instance.createRevision, instance.key(), instance.modRevision});
            each.isTakenOver = next != byKey.end()
                               && std::get<0>(next->first) == instance.createRevision
                               && std::get<1>(next->first) == instance.key()
                               && std::get<2>(next->first) >= each.ended.revision;
            if (each.isTakenOver)
                next->second->began = each.ended;
        }
    }

    /// A move's new key is the last of that name to be written before the old one was deleted.
    void findOwnMoves()
    {
        const auto wasMoved = [](const Process &each) { return !each.movedTo.isEmpty(); };
        if (std::ranges::none_of(m_all, wasMoved))
            return;
        QHash<QString, Ordered> startsByKey;
        for (int i = 0; i < std::ssize(m_all); ++i)
            startsByKey[m_all[i].instance->key()].emplace(m_all[i].began.revision, i);
        for (int i = 0; i < std::ssize(m_all); ++i) {
            const Ordered &starts = startsByKey[m_all[i].movedTo];
            const auto later = starts.lower_bound({m_all[i].ended.revision + 1, 0});
            if (later != starts.begin() && std::prev(later)->first > m_all[i].began.revision)
                m_movedFrom.emplace(std::prev(later)->second, i);
        }
    }

    /// A process replaces only one, so whichever it replaced before is open again.
    void link(int former, int replacement)
    {
        if (const int reopened = std::exchange(m_all[replacement].predecessor, former);
            reopened >= 0) {
            m_all[reopened].replacedAt = 0;
            m_all[reopened].isMoved = false;
            m_open.emplace(m_all[reopened].ended.revision, reopened);
        }
        m_all[former].replacedAt = std::max<qint64>(m_all[replacement].began.revision, 1);
        m_open.erase({m_all[former].ended.revision, former});
        m_spare.erase({m_all[replacement].began.revision, replacement});
    }

    void arrive(int index)
    {
        const Process &process = m_all[index];
        const qint64 revision = process.began.revision;
        const bool mayGrow = !std::exchange(m_isArriving, true)
                             || std::ranges::binary_search(m_cluster.samples, revision);
        const auto move = m_movedFrom.find(index);
        const bool isMove = move != m_movedFrom.end();
        if (mayGrow && !isMove && m_trace.running >= std::max(m_lastSampled, 1))
            m_grownFrom = std::min(m_grownFrom, m_trace.running);
        m_lastArrival = index;
        if (!process.wasRegistered && m_othersKeys++ == 0 && m_absentSince)
            m_wasSeenAbsent |= wasObservedBetween(*m_absentSince, process.began);
        m_alive.emplace(revision, index);
        Address &address = m_addresses[addressHash(*process.instance)];
        const int previous = std::exchange(address.last, index);
        if (address.keys++ > 0) {
            m_all[previous].isSuperseded = true;
            return link(previous, index);
        }
        if (previous >= 0 && !m_cluster.outages.isEmpty())
            m_all[previous].hasReturned = process.began.latest - m_all[previous].ended.latest
                                              <= inMs(HealthRules::shutdownWindow)
                                          && hasSameVersion(m_all[previous], process);
        ++m_trace.running;
        if (isMove) // so it makes up for no other departure
            return link(move->second, index);
        if (previous >= 0 && m_all[previous].isOpen()) {
            m_all[previous].isSuperseded = m_all[previous].isTakenOver;
            return link(previous, index);
        }
        const auto open = std::find_if(m_open.rbegin(), m_open.rend(), [&](const auto &each) {
            return m_all[each.second].checkpoint < revision;
        });
        if (open != m_open.rend())
            return link(open->second, index);
        m_spare.emplace(revision, index);
    }

    void depart(int index)
    {
        Process &process = m_all[index];
        const bool followsArrival = std::exchange(m_isArriving, false);
        if (!process.wasRegistered && --m_othersKeys == 0) {
            m_absence = process.isOurs ? Absence::Ours : Absence::New;
            m_absentSince = process.isOurs ? nullptr : &process.ended;
        }
        m_wasSeenRunning |=
            !process.wasRegistered && wasObservedBetween(process.began, process.ended);
        if (isUnordered(process))
            m_unknownUntil = std::max(m_unknownUntil, process.ended.revision);
        m_spare.erase({process.began.revision, index});
        m_alive.erase({process.began.revision, index});
        if (--m_addresses[addressHash(*process.instance)].keys > 0)
            process.isSuperseded = true;
        else
            m_emptiesService[index] = --m_trace.running == 0;
        if (!process.isOpen())
            return;
        m_open.emplace(process.ended.revision, index);
        if (process.checkpoint != 0)
            return;
        int first = -1;
        for (auto each = m_alive.rbegin();
             each != m_alive.rend() && overlaps(process, m_all[each->second]); ++each) {
            const Process &arrival = m_all[each->second];
            if (!mayMakeWayFor(process, arrival))
                continue;
            if (arrival.predecessor < 0
                || ((first < 0 || m_all[first].predecessor >= 0) && isDeployed(process, arrival)))
                first = each->second;
        }
        const bool mayHaveMoved =
            first < 0 && followsArrival && hasMoved(process, m_all[m_lastArrival]);
        if (mayHaveMoved)
            first = m_lastArrival;
        first >= 0 ? link(index, first) : closeGeneration(index);
        process.isMoved = mayHaveMoved && hasSameVersion(process, m_all[first]);
    }

    /// Whether an extra process started on another host just before `old` went unobserved.
    bool hasMoved(const Process &old, const Process &arrival) const
    {
        return !old.ended.isExact() && m_spare.contains({arrival.began.revision, m_lastArrival})
               && old.instance->hostname() != arrival.instance->hostname()
               && startedApart(old, arrival)
               && countBetween(m_cluster.deploys, arrival.began.revision, old.ended.revision) == 0;
    }

    /// Whether it was seen to start beside `old`, and nearer to its end than to its start.
    static bool overlaps(const Process &old, const Process &arrival)
    {
        const bool mayHaveExpired = old.hasFailed() && old.exit != Exit::Failed;
        const qint64 age = arrival.began.latest - old.began.earliest;
        const qint64 overlap =
            old.ended.latest - (mayHaveExpired ? old.ttl.count() : 0) - arrival.began.latest;
        return old.ended.isExact() && arrival.began.isExact()
               && arrival.began.revision > old.began.revision
               && age >= std::max(inMs(HealthRules::minLifetime), overlap)
               && overlap <= inMs(HealthRules::maxOverlap);
    }

    /// Whether an arrival that seemed to repay an earlier departure came to replace `old` instead.
    bool isDeployed(const Process &old, const Process &arrival) const
    {
        const Process &repaid = m_all[arrival.predecessor];
        if (repaid.isSuperseded || old.isOurs || repaid.ended.revision > arrival.began.revision)
            return false;
        // An instance that has returned must not excuse a crash with its dismissed departure.
        if (repaid.isDismissed && old.hasFailed() && isInPlace(repaid, arrival)
            && hasSameVersion(old, arrival))
            return false;
        if (arrival.began.earliest - repaid.ended.latest > inMs(HealthRules::maxOverlap))
            return repaid.hasFailed() || old.hasFailed();
        return repaid.hasFailed() && !isInPlace(repaid, arrival)
               && (!old.hasFailed() || !hasSameVersion(old, arrival));
    }

    /// Order alone shows a deploy once the last old process has gone and the count is back.
    void closeGeneration(int index)
    {
        const Process &last = m_all[index];
        if (m_alive.empty() || m_alive.begin()->first <= last.began.revision)
            return;
        const int oldest = m_alive.begin()->second;
        const Process &first = m_all[oldest];
        if (!startedApart(last, first))
            return;
        if (first.predecessor >= 0) {
            const Process &repaid = m_all[first.predecessor];
            if (!last.ended.isExact() && provesFailure(repaid.exit) && !repaid.isSuperseded
                && repaid.ended.revision < first.began.revision && !isInPlace(repaid, first))
                link(index, oldest);
            return;
        }
        auto open = m_open.rbegin();
        for (size_t i = 0; i < m_spare.size(); ++i, ++open) {
            if (open == m_open.rend() || open->first < first.began.revision
                || m_all[open->second].checkpoint != 0)
                return;
        }
        while (!m_spare.empty())
            link(m_open.rbegin()->second, m_spare.begin()->second);
    }

    /// Otherwise both may be the first processes of the service, of which one is now missing.
    bool startedApart(const Process &old, const Process &arrival) const
    {
        if (!mayMakeWayFor(old, arrival))
            return false;
        if (old.ended.isExact() && arrival.began.isExact())
            return arrival.began.latest - old.began.earliest >= inMs(HealthRules::minLifetime)
                   && old.ended.latest - arrival.began.latest
                          <= inMs(HealthRules::maxOverlap + old.ttl);
        if (old.ended.isExact()
            || (old.ended.earliest != 0 && arrival.began.latest <= old.ended.earliest))
            return false; // both were seen running
        const qint64 floor = m_cluster.firstRevisions.value(old.instance->registry);
        const auto sample = std::ranges::upper_bound(m_cluster.samples, old.began.revision);
        return (sample != m_cluster.samples.end() && *sample <= arrival.began.revision)
               || (old.began.revision <= floor && floor < arrival.began.revision)
               || (old.began.latest != 0 && old.began.latest <= arrival.began.earliest)
               || !hasSameVersion(old, arrival);
    }

    /// Counts the samples since the previous event, which are those of other services.
    void countSamples(qint64 revision)
    {
        const qint64 previous = std::max(std::exchange(m_revision, revision), m_unknownUntil);
        if (const qsizetype count = countBetween(m_cluster.samples, previous, revision);
            count > 0) {
            m_samplesByCount[m_trace.running] += count;
            m_lastSampled = m_trace.running;
        }
    }

    /// Only between its own events: neither the time before it existed nor that since its death.
    void countAbsences(qint64 revision)
    {
        const qsizetype count = countBetween(
            m_cluster.deploys, std::max({m_revision, m_firstEvent, m_unknownUntil, m_completeFrom}),
            std::min(revision, m_lastEvent));
        m_deploys += count;
        if (m_othersKeys > 0 || count == 0 || m_absence == Absence::Ours)
            return;
        m_absentSamples += count;
        m_absences += std::exchange(m_absence, Absence::Counted) == Absence::New ? 1 : 0;
    }

    bool wasOftenAbsent() const
    {
        return m_absences >= HealthRules::minAbsences
               && m_absentSamples * HealthRules::recurringShare >= m_deploys;
    }

    /// What we saw outranks this guess.
    bool isRecurring() const { return wasOftenAbsent() && (!m_wasSeenRunning || m_wasSeenAbsent); }

    bool isNumbered() const
    {
        return !m_all.empty()
               && m_cluster.numbered.contains(ServiceId::of(*m_all.front().instance));
    }

    bool isUsualCount() const
    {
        const int now = m_trace.running;
        qsizetype all = 0;
        qsizetype asLow = 0;
        for (const auto &[count, samples] : m_samplesByCount) {
            all += count > 0 ? samples : 0;
            asLow += count > 0 && count <= now ? samples : 0;
        }
        return m_grownFrom < 2 * now
               || (asLow >= HealthRules::minUsualSamples && asLow * HealthRules::usualShare >= all);
    }

    /// An expiry after a scale-up looks like a deploy whose client never deregisters. Either is
    /// news only while its result stands.
    void markMoves()
    {
        for (const Process &each : m_all) {
            Process *former = predecessorOf(each);
            if (!former)
                continue;
            former->isMoved = each.exit == Exit::Running
                              && (former->isMoved
                                  || (former->exit == Exit::Expired && !former->isSuperseded
                                      && former->replacedAt < former->ended.revision
                                      && hasSameVersion(*former, each)));
        }
    }

    void markRollbacks()
    {
        std::vector<Process *> extras;
        for (Process &each : m_all) {
            if (m_trace.running > 0 && each.isOpen() && each.predecessor < 0 && !each.isLooping
                && each.exit != Exit::Failed && each.began.earliest != 0
                && each.ended.latest - each.began.earliest <= inMs(HealthRules::maxRollback))
                extras.push_back(&each);
        }
        std::ranges::sort(extras, {}, [](const Process *each) { return each->began.revision; });
        for (Process *extra : extras) {
            const auto ranBefore = [extra](const Process &each) {
                return each.began.revision < extra->began.revision && !each.isRollback
                       && (each.exit == Exit::Running
                           || each.ended.revision > extra->began.revision)
                       && (!each.began.isExact()
                           || extra->began.latest - each.began.latest
                                  >= inMs(HealthRules::minLifetime));
            };
            extra->isRollback = std::ranges::any_of(m_all, ranBefore)
                                && std::ranges::none_of(m_all, [&](const Process &each) {
                                       return each.isOpen() && ranBefore(each);
                                   });
        }
    }

    void markJobs()
    {
        const bool isTransient = m_trace.running == 0 && isRecurring();
        bool hasFinished = false;
        for (Process &each : m_all) {
            each.isUsual =
                m_trace.isUsual && !each.ended.isExact() && !each.isStored && !each.isLate;
            each.isJobRun = isShortLife(each, HealthRules::maxJobDuration)
                            && (each.exit == Exit::Clean
                                || (each.exit == Exit::Unknown && (hasFinished || isTransient)
                                    && !each.isTakenOver));
            hasFinished |= each.isJobRun;
            const bool wasLong =
                each.began.latest != 0
                && each.ended.earliest - each.began.latest > inMs(HealthRules::maxJobDuration);
            const bool mayBeJob =
                each.isJobRun || isTransient || each.isDismissed
                || (provesFailure(each.exit) && isShortLife(each, HealthRules::maxJobDuration));
            m_trace.isStanding |= each.isRequired;
            // A process that we ended has still shown how long its service runs.
            m_trace.isStanding |= !(each.isOurs && each.wasRegistered) && each.exit != Exit::Running
                                  && (wasLong || (each.ended.isExact() && !mayBeJob));
        }
        for (Process &each : m_all)
            each.isJobRun &= !m_trace.isStanding;
    }

    void markLoops(HealthClock *clock)
    {
        for (Process &last : m_all) {
            if (last.replacedAt != 0 || last.predecessor < 0)
                continue;
            if (const int count = countUnobservedRestarts(last); count >= HealthRules::minRestarts
                                                                 && last.exit == Exit::Running
                                                                 && !wasOftenAbsent())
                m_trace.unobservedRestarts += count;
            // The history also wants the loops that have ended.
            for (Process *head = &last; head; head = clock ? nullptr : predecessorOf(*head))
                m_trace.restarts += head->isLooping ? 0 : markLoop(*head, clock);
        }
    }

    int countUnobservedRestarts(const Process &last) const
    {
        int count = 0;
        for (const Process *each = predecessorOf(last);
             each && (each->isTakenOver || (each->hasFailed() && isInPlace(*each, last)))
             && !each->ended.isExact() && !each->isDismissed && !each->isOurs
             && hasSameVersion(*each, last);
             each = predecessorOf(*each))
            ++count;
        return count;
    }

    Process *predecessorOf(const Process &process) const
    {
        return process.predecessor < 0 ? nullptr : &m_all[process.predecessor];
    }

    /// Whether the end of a process may be part of a restart loop.
    bool mayRestart(const Process &process) const
    {
        const EtcdOutage *outage = outageBefore(process, m_cluster.outages);
        return !process.isDismissed && !process.isOurs
               && !(process.isJobRun && m_emptiesService[&process - m_all.data()])
               && (!outage || outage->isElection());
    }

    /// Such an end is no restart, but does not end a loop either.
    bool followsElection(const Process &process) const
    {
        const EtcdOutage *outage = outageBefore(process, m_cluster.outages);
        return outage && outage->isElection();
    }

    /// Follows the unbroken line of restarts that led to `head`. Returns their number if it is a
    /// loop.
    int markLoop(Process &head, HealthClock *clock) const
    {
        const auto isRecent = [&](EpochMs time) {
            return clock ? clock->isWithin(time, HealthRules::restartWindow)
                         : head.began.earliest - time < inMs(HealthRules::restartWindow);
        };
        const auto diedYoung = [&](const Process &each) {
            return isShortLife(each, HealthRules::shortLife) && isRecent(each.ended.latest)
                   && !followsElection(each);
        };
        const auto livedLong = [](const Process &each) {
            return each.ended.earliest - each.began.latest > inMs(HealthRules::restartWindow)
                   && each.began.latest != 0;
        };
        // One restart is no loop, and comparing versions parses documents.
        if (const Process *previous = predecessorOf(head); previous && livedLong(*previous))
            return 0;
        std::vector<Process *> line{&head};
        int inPlace = 0;
        int young = head.hasFailed() && diedYoung(head) && mayRestart(head) ? 1 : 0;
        bool hasStaleKey = !clock;
        bool hasEnded = false; // or they are only several keys with one address
        for (Process *each = predecessorOf(head); each && mayRestart(*each);
             each = predecessorOf(*each)) {
            const Process &next = *line.back();
            hasStaleKey |= each->exit == Exit::Running;
            const bool isPrompt =
                each->ended.earliest != 0
                && next.began.latest - each->ended.earliest < inMs(HealthRules::restartWindow);
            const bool isStale = !each->ended.isExact() && hasStaleKey && each->isSuperseded
                                 && !each->isTakenOver && each->exit != Exit::Clean;
            // A deploy starts the new process first and then stops the old one.
            const bool isDeploy =
                each->replacedAt < each->ended.revision
                && (each->exit == Exit::Clean
                    || (!isInPlace(*each, next) && !isShortLife(*each, HealthRules::shortLife)));
            if ((!isPrompt && !isStale) || isDeploy || !hasSameVersion(*each, head))
                break;
            hasEnded |= each->isLate || each->exit != Exit::Running;
            const bool hasCrashed = each->hasFailed() && !each->isJobRun
                                    && (each->ended.isExact() || each->isTakenOver)
                                    && isRecent(each->ended.earliest) && !followsElection(*each);
            inPlace += isInPlace(*each, next)
                       && (each->exit == Exit::Running || hasCrashed
                           || (isStale && isRecent(each->ended.latest)));
            young += diedYoung(*each) ? 1 : 0;
            line.push_back(each);
            if (livedLong(*each))
                break;
        }
        if (!hasEnded || std::max(inPlace, young) < HealthRules::minRestarts)
            return 0;
        for (Process *each : line)
            each->isLooping = true;
        return int(line.size()) - 1;
    }

    Processes &m_all;
    const ClusterPast m_cluster;
    ProcessTrace m_trace;
    std::unordered_map<size_t, Address> m_addresses;
    std::unordered_map<int, int> m_movedFrom; ///< by the index of the new key's process
    Ordered m_alive;                          ///< by their start
    Ordered m_spare;                          ///< those of them that replaced none
    Ordered m_open;                           ///< departures that none has replaced, by their end
    std::vector<bool> m_emptiesService;
    mutable std::vector<std::optional<QString>> m_versions;
    bool m_wasSeen = false;               ///< a departed process was observed while it ran
    bool m_wasSeenRunning = false;        ///< the same, of the processes that are not ours
    bool m_wasSeenAbsent = false;         ///< between two of those
    const Stamp *m_absentSince = nullptr; ///< the latest absence, unless we caused it
    qint64 m_revision = 0;
    qint64 m_firstEvent =
        std::numeric_limits<qint64>::max(); ///< of the processes that are not ours
    qint64 m_lastEvent = 0;
    qint64 m_unknownUntil = 0; ///< the count is not known up to this revision
    qint64 m_completeFrom = 0; ///< earlier lifetimes may have been forgotten
    std::map<int, qsizetype> m_samplesByCount;
    qsizetype m_deploys = 0;       ///< of other services, during its own life
    qsizetype m_absentSamples = 0; ///< of those
    int m_absences = 0;            ///< into which they fall
    int m_othersKeys = 0;          ///< our own registrations do not end an absence
    enum class Absence : quint8 { New, Counted, Ours } m_absence = Absence::New; ///< the latest
    int m_lastArrival = -1;
    bool m_isArriving = false; ///< the last event was an arrival
    int m_lastSampled = 0;
    int m_grownFrom = std::numeric_limits<int>::max(); ///< the lowest count
};

} // namespace

ProcessTrace traceProcesses(Processes &processes, const ClusterPast &cluster, HealthClock *clock)
{
    return ProcessTracer(processes, cluster).run(clock);
}

} // namespace EtcdRegistry
