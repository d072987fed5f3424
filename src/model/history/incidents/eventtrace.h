// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/summaries.h"

namespace EtcdRegistry {

using EventIndexes = QList<qsizetype>; ///< into EventTrace::events, ascending

/// A major event, with what later events show about it.
struct TracedEvent
{
    const HistoryEvent *event = nullptr;
    PackedInstancePtr instance{};
    const Instance *before = nullptr;
    Change::Kind kind = Change::Kind::Joined; ///< this and `when` may be more precise than stored
    Stamp when{};
    qsizetype service = 0;
    Exit exit = Exit::Running;    ///< Running: it ended no process
    qsizetype replacedBy = -1;    ///< the arrival; this event itself if that came first
    qsizetype servedAgainBy = -1; ///< if it emptied its service
    bool emptiesService = false;  ///< it took the last key out of traffic
    bool isLooping = false;
    bool isRoutine = false; ///< it ended a run of a job, or a key that another had superseded
    bool isYoung = false;   ///< it may be a rollback, as its process had only just started
    bool isOurs = false;    ///< see ownershipOf(); or the edit log has it as a drain
    bool isTest = false;
    OwnChange action = OwnChange::None; ///< what this machine did to another program's instance

    bool hasFailed() const
    {
        return (provesFailure(exit) || exit == Exit::Unknown) && !isRoutine && !isOurs;
    }
};

/// A service in one era.
struct TracedService
{
    ServiceId id;
    qint64 era = 0;
    EventIndexes events{};
    Rows first{};                                   ///< before the events
    std::optional<std::chrono::milliseconds> ttl{}; ///< the longest of its instances
};

/// Refers to the events, which must outlive it. Any thread.
struct EventTrace
{
    std::vector<TracedEvent> events{};
    std::vector<TracedService> services{}; ///< by ID, then by era
    ClusterPast cluster{};           ///< the verdict's, with the revocations among these events
    bool mayHaveRevocations = false; ///< which only all services together show

    /// The least time between two events, in ms.
    EpochMs pause(qsizetype first, qsizetype second) const;
    /// A failure that left its service short for long enough to be seen.
    bool isLoss(qsizetype event) const;
};

EventTrace traceEvents(const QList<HistoryEvent> &events, const SummaryContext &context);

/// Applies an event to the rows of its service.
void applyEvent(Rows &rows, const TracedEvent &event);

} // namespace EtcdRegistry
