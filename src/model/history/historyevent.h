// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/history/feed.h"
#include "model/journal/journalentry.h"

namespace EtcdRegistry {

// What a history is read into. Values; any thread.

/// What an event meant for its service, the most notable last.
enum class EventRole : quint8 { None, Departure, Deploy, Crash };

/// An instance joined, changed or went.
struct HistoryEvent
{
    Change::Kind kind = Change::Kind::Joined;
    InstancePtr instance; ///< after the event; if it has gone, as it was last
    InstancePtr before{}; ///< Changed: null if that version is not stored
    qint64 era = 0;
    qint64 revision = 0;
    bool isRevisionExact = true; ///< else it had happened by then
    TimeBounds when{};
    OwnChange ownChange = OwnChange::None;
    // Set by summarize():
    EventRole role = EventRole::None; ///< only deploys and crashes
    bool isOutage = false;            ///< it took its service down
    qint64 replacedAt = 0;            ///< see Process
    qint64 recoveredAt = 0;           ///< the revision that ended its outage; 0: none has

    JournalEntry entry() const; ///< the same facts, without the time
    Moment moment() const { return {when.latest, revision, era}; } ///< just after it
};

/// Events are missing here; only their net effect is known.
struct HistoryGap
{
    QList<RegistryId> registries;
    qint64 era = 0;
    RevisionGap revisions{};
    TimeBounds when{};

    QString text() const; ///< one sentence
};

/// Events that belong together, in one sentence.
struct HistorySummary
{
    enum class Kind { Loss, Rollout, Cause, OwnAction }; ///< Cause: of a current alarm

    Kind kind = Kind::Loss;
    bool isTrouble = false;
    QString text{};
    TimeBounds when{};
    qsizetype firstEvent = 0; ///< an index into HistorySpan::events
    bool isOutage = false;    ///< a service went down
    QString cause{};          ///< a label for the timeline; empty: the health rules found no cause
};

/// What happened between two moments, the oldest first.
struct HistorySpan
{
    QList<HistoryEvent> events{};
    bool hasMore = false; ///< older events were left out
    QList<HistoryGap> gaps{};
    QList<JournalEntry> notes{}; ///< see JournalTable::notes()
    QList<HistorySummary> summaries{};
};

/// The instances at one moment.
struct PastState
{
    QList<Instance> instances{}; ///< sorted by clusterLess()
    /// A sentence for each registry whose instances are missing, as they are not known.
    QStringList unknown{};
    QList<RegistryId> known{}; ///< the other registries
};

QString eventText(const HistoryEvent &event); ///< "10.0.0.1:80 expired"; a plain line

} // namespace EtcdRegistry
