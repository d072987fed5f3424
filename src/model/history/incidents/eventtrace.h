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
    bool isOurs = false;
    bool isTest = false;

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
    Rows first{}; ///< before the events
    std::optional<std::chrono::milliseconds> ttl{};
};

/// Refers to the events, which must outlive it. Any thread.
struct EventTrace
{
    std::vector<TracedEvent> events{};
    std::vector<TracedService> services{}; ///< by ID, then by era

    /// The least time between two events, in ms.
    EpochMs pause(qsizetype first, qsizetype second) const;
    /// A failure that left its service short for long enough to be seen.
    bool isLoss(qsizetype event) const;
    /// A failure whose replacement had started or came at once, as in the deploys of clients that
    /// never deregister. The start of a crash loop is no such replacement.
    bool isSoonReplaced(qsizetype event) const;
    /// Such a failure, unless the same version was seen to replace it: that is a crash.
    bool mayBeDeploy(qsizetype event) const;
};

EventTrace traceEvents(const QList<HistoryEvent> &events, const SummaryContext &context);

/// Applies an event to the rows of its service.
void applyEvent(Rows &rows, const TracedEvent &event);

} // namespace EtcdRegistry
