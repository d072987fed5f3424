// SPDX-License-Identifier: MIT
#include "model/health/processes.h"

#include "layout/semantics.h"

#include <set>
#include <unordered_map>

namespace EtcdRegistry {

namespace {

/// Replays the arrivals and departures of a service in etcd's order.
class ProcessTracer
{
public:
    ProcessTracer(Processes &all, qint64 firstRevision)
        : m_all(all)
        , m_revision(firstRevision)
        , m_newestAtEnd(all.size(), -1)
    {}

    ProcessTrace run(HealthClock *clock)
    {
        std::vector<std::tuple<qint64, bool, int>> events; // revision, arrives, index
        for (int i = 0; i < std::ssize(m_all); ++i) {
            const Process &each = m_all[i];
            events.emplace_back(each.began.revision, true, i);
            if (each.exit != Exit::Running)
                events.emplace_back(std::max(each.ended.revision, each.began.revision + 1), false,
                                    i);
        }
        std::ranges::sort(events);
        for (const auto &[revision, arrives, index] : events) {
            m_revisionsAtCount.resize(std::max<size_t>(m_revisionsAtCount.size(), m_running + 1));
            if (revision > m_revision && m_newest >= 0)
                m_revisionsAtCount[m_running] += revision - m_revision;
            m_revision = std::max(m_revision, revision);
            arrives ? arrive(index) : depart(index);
        }
        markSurplus();
        const bool isJob = m_running == 0 && m_isJob;
        return {m_running, isJob, isJob ? 0 : markLoops(clock)};
    }

private:
    struct Address
    {
        int keys = 0;
        int last = -1;
    };
    using Ordered = std::set<std::pair<qint64, int>>; ///< revision, index

    void link(int former, int replacement)
    {
        m_all[former].replacedAt = std::max<qint64>(m_all[replacement].began.revision, 1);
        m_all[replacement].predecessor = former;
        m_open.erase({m_all[former].ended.revision, former});
        m_spare.erase({m_all[replacement].began.revision, replacement});
    }

    void arrive(int index)
    {
        const Process &process = m_all[index];
        Address &address = m_addresses[addressHash(*process.instance)];
        const int previous = std::exchange(address.last, index);
        if (address.keys++ > 0) {
            m_all[previous].isSuperseded = true;
            return link(previous, index);
        }
        if (m_running++ == 0)
            beginRun(process.began);
        m_newest = index;
        if (previous >= 0 && m_all[previous].replacedAt == 0
            && (m_all[previous].isOpenLoss()
                || process.began.earliest - m_all[previous].ended.latest
                       < inMs(HealthRules::restartWindow)))
            return link(previous, index);
        if (!m_open.empty() && m_all[m_open.rbegin()->second].missingAt < process.began.revision)
            return link(m_open.rbegin()->second, index);
        m_spare.emplace(process.began.revision, index);
    }

    void depart(int index)
    {
        Process &process = m_all[index];
        m_spare.erase({process.began.revision, index});
        if (--m_addresses[addressHash(*process.instance)].keys == 0 && --m_running == 0)
            endRun(process);
        m_newestAtEnd[index] = m_newest;
        if (!process.isOpenLoss())
            return;
        auto first = m_spare.end();
        while (process.missingAt == 0 && first != m_spare.begin()
               && followsLastSign(m_all[std::prev(first)->second].began, process))
            --first;
        if (first != m_spare.end())
            link(index, first->second);
        else
            m_open.emplace(process.ended.revision, index);
    }

    static bool followsLastSign(const Stamp &start, const Process &lost)
    {
        if (!lost.ended.isExact())
            return lost.lastSeen != 0 && start.revision > lost.lastSeen;
        // If it may have left cleanly, its replacement may have overlapped with it.
        const EpochMs lastSign = lost.ended.latest - lost.ttl.count()
                                 - (lost.exit == Exit::Unknown ? inMs(HealthRules::together) : 0);
        return start.isExact() && start.latest >= lastSign && start.revision > lost.began.revision
               && start.latest - lost.began.earliest >= inMs(HealthRules::minLifetime);
    }

    /// A run lasts for as long as the service has a process, apart from quick restarts.
    void beginRun(const Stamp &start)
    {
        m_followsJob = m_isJob;
        if (!m_runEnd || m_isJob || m_runEnd->isDismissed || !start.isExact()
            || start.latest - m_runEnd->ended.latest > inMs(HealthRules::together))
            m_runStart = start;
        if (m_runEnd)
            m_longestPause = std::max(m_longestPause, start.revision - m_runEnd->ended.revision);
        ++m_runs;
    }

    void endRun(Process &last)
    {
        m_runEnd = &last;
        const bool isShort =
            last.ended.latest - m_runStart.earliest <= inMs(HealthRules::maxJobDuration);
        m_longestRun = std::max(m_longestRun, last.ended.revision - m_runStart.revision);
        const bool recurs =
            m_longestRun * (m_runs < HealthRules::minRestarts ? HealthRules::peakFactor : 1)
                <= m_longestPause
            && m_runs > 1;
        if (last.missingAt != 0 || last.exit == Exit::Expired)
            m_isJob = false;
        else if (last.ended.isExact())
            m_isJob = isShort && (last.exit == Exit::Clean || m_followsJob);
        else
            m_isJob = m_followsJob || recurs;
        last.endsJob = m_isJob;
    }

    /// Without times a scale-down looks like a crash, so only a fall below the usual count is a
    /// loss.
    void markSurplus()
    {
        std::vector<int> untimed;
        for (const auto &[revision, index] : m_open) {
            if (!m_all[index].ended.isExact() && m_all[index].missingAt == 0)
                untimed.push_back(index);
        }
        if (untimed.empty())
            return;
        const int peak = m_running + int(m_open.size());
        const int earlier = countObservedAt(m_all[untimed.front()].ended.earliest);
        int surplus = peak - (earlier > 0 ? earlier : usualCount(peak));
        const QString firstVersion =
            versionOf(*std::ranges::min(m_all, {}, [](const Process &each) {
                           return each.began.revision;
                       }).instance);
        auto surge = std::ranges::count_if(m_all, [&](const Process &each) {
            return each.predecessor < 0
                   && each.began.earliest >= m_all[untimed.front()].ended.earliest
                   && versionOf(*each.instance) != firstVersion;
        });
        for (const int index : untimed) {
            const bool isRolledOut =
                m_running > 0 && surge > 0
                && versionOf(*m_all[index].instance)
                       != versionOf(*m_all[m_newestAtEnd[index]].instance)
                && std::ranges::none_of(
                    m_all, [version = versionOf(*m_all[index].instance)](const Process &each) {
                        return each.exit == Exit::Running && versionOf(*each.instance) == version;
                    });
            surge -= isRolledOut ? 1 : 0;
            m_all[index].isSurplus = surplus-- > 0 || isRolledOut;
        }
    }

    /// Including the losses that were open then.
    int countObservedAt(EpochMs time) const
    {
        QSet<size_t> addresses;
        for (const Process &each : m_all) {
            const bool hadBegun = each.began.earliest < time || each.began.latest <= time;
            if (time != 0 && hadBegun
                && (each.exit == Exit::Running || each.ended.latest > time || each.isOpenLoss()))
                addresses.insert(addressHash(*each.instance));
        }
        return int(addresses.size());
    }

    int usualCount(int peak) const
    {
        int usual = peak;
        qint64 above = 0;
        for (int count = int(m_revisionsAtCount.size()) - 1;
             count >= m_running && count * HealthRules::peakFactor >= peak; --count) {
            if (m_revisionsAtCount[count] > HealthRules::peakFactor * above)
                usual = std::min(usual, count);
            above += m_revisionsAtCount[count];
        }
        return usual;
    }

    int markLoops(HealthClock *clock)
    {
        int restarts = 0;
        for (Process &last : m_all) {
            if (last.replacedAt != 0 || last.predecessor < 0 || (clock && last.exit == Exit::Clean))
                continue;
            // The history also wants the loops that have ended.
            for (Process *head = &last; head; head = clock ? nullptr : predecessorOf(*head))
                restarts += head->isLooping ? 0 : markLoop(*head, clock);
        }
        return restarts;
    }

    Process *predecessorOf(const Process &process) const
    {
        return process.predecessor < 0 ? nullptr : &m_all[process.predecessor];
    }

    /// Follows the unbroken line of crashes that led to `head`. Returns its restarts if it is a
    /// loop.
    int markLoop(Process &head, HealthClock *clock) const
    {
        const auto isRecent = [&](const Process &each) {
            return clock
                       ? clock->isWithin(each.ended.latest, HealthRules::restartWindow)
                       : head.began.earliest - each.ended.latest < inMs(HealthRules::restartWindow);
        };
        const auto diedYoung = [&](const Process &each) {
            return each.exit == Exit::Expired && isRecent(each)
                   && each.ended.latest - each.began.earliest <= inMs(HealthRules::shortLife);
        };
        std::vector<Process *> line{&head};
        int inPlace = 0;
        int young = diedYoung(head) ? 1 : 0;
        bool hasStaleKey = !clock;
        bool hasDeadKey = false;
        for (Process *each = predecessorOf(head); each && !each->isDismissed;
             each = predecessorOf(*each)) {
            const bool isInPlace =
                addressHash(*each->instance) == addressHash(*line.back()->instance);
            hasStaleKey |= each->exit == Exit::Running;
            const bool hasCrashed =
                each->ended.isExact()
                    ? each->hasFailed() && (isInPlace || each->exit == Exit::Expired)
                          && line.back()->began.latest - each->ended.latest
                                 < inMs(HealthRules::restartWindow)
                    : each->isSuperseded && hasStaleKey && each->exit != Exit::Clean;
            // A short gap in the observation does not end a loop.
            const bool isInGap =
                !hasCrashed && !each->ended.isExact() && each->hasFailed()
                && each->ended.latest - each->ended.earliest < inMs(HealthRules::restartWindow);
            if ((!hasCrashed && !isInGap)
                || versionOf(*each->instance) != versionOf(*head.instance))
                break;
            hasDeadKey |= each->isLate || each->hasFailed();
            inPlace +=
                hasCrashed && isInPlace && (each->exit == Exit::Running || isRecent(*each)) ? 1 : 0;
            young += diedYoung(*each) ? 1 : 0;
            line.push_back(each);
            if (each->ended.earliest - each->began.latest > inMs(HealthRules::restartWindow)
                && each->began.latest != 0)
                break;
        }
        if (!hasDeadKey || std::max(inPlace, young) < HealthRules::minRestarts)
            return 0;
        for (Process *each : line)
            each->isLooping = true;
        return int(line.size()) - 1;
    }

    Processes &m_all;
    std::unordered_map<size_t, Address> m_addresses;
    Ordered m_open;  ///< losses
    Ordered m_spare; ///< running processes that replaced none
    int m_running = 0;
    int m_newest = -1;
    qint64 m_revision;
    std::vector<int> m_newestAtEnd;
    std::vector<qint64> m_revisionsAtCount;
    Stamp m_runStart;
    const Process *m_runEnd = nullptr;
    int m_runs = 0;
    qint64 m_longestRun = 0;   ///< in revisions
    qint64 m_longestPause = 0; ///< in revisions
    bool m_isJob = false;
    bool m_followsJob = false;
};

} // namespace

size_t addressHash(const PackedInstance &instance)
{
    const QAnyStringView url = instance.view(PackedInstance::Url);
    const QAnyStringView address = url.isEmpty() ? keyView(instance) : url;
    return qHashBits(address.data(), address.size_bytes());
}

ProcessTrace traceProcesses(Processes &processes, qint64 firstRevision, HealthClock *clock)
{
    return ProcessTracer(processes, firstRevision).run(clock);
}

} // namespace EtcdRegistry
