// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/eventtrace.h"
#include "model/history/incidents/incidenttracker.h"

namespace EtcdRegistry {

/// An incident from its first loss to its last recovery.
struct PastIncident
{
    Cause cause{};         ///< with all its members, and without its services
    EventIndexes events{}; ///< that ended those members, or took them out of traffic
    QList<AffectedService> services{};
    EventIndexes recoveries{};      ///< that replaced the members, in no order
    Reasons conditions{};           ///< see conditionsOf(); none: it is about losses
    qsizetype end = -1;             ///< the last event of its recovery; -1: none is known
    int missing = 0;                ///< members that were not replaced
    std::optional<Cause> present{}; ///< it is ongoing, and the banner has it like this
};

/// Collects the incidents that are formed for one moment after another, and knows the events of
/// their members. The trace must outlive it. One thread.
class IncidentLog
{
public:
    explicit IncidentLog(const EventTrace &trace)
        : m_trace(trace)
    {}

    /// Numbers the members. `event` has ended the process; -1: none has, or it is not known.
    qsizetype memberOf(const Cause &cause, const Lifetime &life, qsizetype event, EpochMs now);
    /// Call it for each departure, as its process may have become a member while it ran.
    void noteDeparture(qsizetype event);
    /// `next`: the first event that has not happened yet.
    void note(const Cause &cause, const QList<qsizetype> &members, qsizetype next);
    /// The event has taken its service down.
    void noteOutage(qsizetype event, bool isConfirmed, qsizetype next);
    /// Call it last, with those of the present verdict.
    void notePresent(const QList<Cause> &incidents, EpochMs now);

    QList<PastIncident> incidents() const;

private:
    struct Member
    {
        Lifetime life{};
        qsizetype event = -1;
        EpochMs namedAt = 0;
        bool isLoopHead = false; ///< it was named as the running process of a loop, and not as late
        bool tookDown = false;
        qsizetype present = -1; ///< the present incident that still lacks it
    };

    EpochMs memoryOf(const Member &member) const; ///< of one that was running
    bool endsLateness(qsizetype late, const TracedEvent &departure) const;
    qsizetype recoveryOf(const Member &member) const;
    void addMember(PastIncident &incident, const Member &member,
                   QMap<ServiceId, AffectedService> &services, QSet<ServiceId> &incomplete) const;
    PastIncident finished(const IncidentTracker::Incident &tracked) const;

    const EventTrace &m_trace;
    IncidentTracker m_tracker;
    QList<Member> m_members;
    QHash<qsizetype, qsizetype> m_byEvent;
    QHash<InstanceId, qsizetype> m_running;
    QHash<qsizetype, qsizetype> m_loopHeads; ///< by the events that ended them
    QList<Cause> m_present;
    QList<Cause> m_withoutEvents; ///< present outages that no member or event explains
};

} // namespace EtcdRegistry
