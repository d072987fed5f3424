// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/history/store/changerater.h"
#include "model/history/store/feed.h"
#include "model/journal/journalentry.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

// What a history is read into. Values; any thread.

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
    ChangeWeight weight = ChangeWeight::Major; ///< less only for some changes
    qsizetype repeats = 0;  ///< earlier changes of the same fields; see HistoryQuery::foldsChanges
    bool isEarlier = false; ///< than the period, and only read to understand it
    bool isShared = false;  ///< only the shared history has it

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

    QString text() const;       ///< one sentence
    QString title() const;      ///< "Events of Kratos may be missing"
    QString reasonText() const; ///< "etcd has compacted them"
};

/// A service's part in a summary. A stamp that is null has not happened.
struct AffectedService
{
    ServiceId service;
    qint64 era = 0; ///< of the revisions
    int instances = 0;
    Stamp began{};
    Stamp restored{}; ///< when the last of those instances was replaced
    bool wasDown = false;
    Stamp wentDown{}; ///< null also if that is not known
    Stamp cameBack{};
    bool isOngoing = false; ///< the present verdict still has it in this incident
    QList<Stamp> failures{};
    /// Of an outage, or else of its first loss: one TTL before the expiry. 0: not known.
    EpochMs lastHeartbeat = 0;
    EpochMs firstSilent =
        0; ///< the last heartbeat of the instance that expired first; 0: not known
};

/// "68 s" as "1 min 8 s", by the seconds that the times show. Empty unless both are exact.
QString lengthText(const TimeBounds &from, const TimeBounds &to);

/// Events that belong together: an incident, or an ordinary change. Its texts are plain lines.
struct HistorySummary
{
    enum class Kind : quint8 {
        Losses,
        Condition, ///< an alarm about registered instances
        Version,   ///< one appeared where another had run
        Count,
        OwnAction,
        Cluster,
        Silence, ///< etcd could not be observed, which is a gap
    };

    Kind kind = Kind::Losses;
    bool isIncident = false;
    bool isTrouble = false; ///< an incident that is an alarm, and not a question
    bool isOutage = false;  ///< such an alarm took a service down
    bool isOngoing = false;
    bool isAccepted = false;     ///< a question that was answered with "Accept as normal"
    bool isCurrentCause = false; ///< `text` is that of the banner
    QString title{};
    QString effect{};
    QStringList background{}; ///< sentences that help to understand the cause
    QString text{};           ///< both in one sentence, as `history` prints it
    TimeBounds when{};
    TimeBounds ended{};                ///< invalid: no recovery is known
    TimeBounds lastRestart{};          ///< of an ongoing loop whose processes are running
    Moment before{};                   ///< just before its first event
    Moment last{};                     ///< of its last event; null if it has not ended
    Cause cause{};                     ///< of an incident, with all its members
    QList<AffectedService> services{}; ///< those that were down first

    std::optional<InstanceState> sign() const;
    QDateTime lastHeartbeat() const; ///< of the first loss; invalid: not known
    QStringList story() const;       ///< the background, and when the heartbeats stopped
    /// "26 min", "26 min so far" or "unknown"; empty for an ordinary change.
    QString lastedText(const QDateTime &now = QDateTime::currentDateTimeUtc()) const;
    QString periodText(
        QString (*format)(const QDateTime &) = recentTimeText) const; ///< "03:09:05 to 03:35:12"
    bool affects(const ServiceId &service) const;
    /// One service was absent while nobody watched, and is back. It may only have restarted.
    bool isUnobservedAbsence() const;
    /// One service lost instances, stayed up, and had them back within HealthRules::together.
    bool isBriefLoss() const;
};

/// What happened between two moments, the oldest first.
struct HistorySpan
{
    QList<HistoryEvent> events{};
    bool hasMore = false;         ///< older events were left out
    qsizetype omittedChanges = 0; ///< older changes of little weight were left out too
    QList<HistoryGap> gaps{};
    QList<JournalEntry> notes{}; ///< see JournalTable::notes()
    QList<HistorySummary> summaries{};
    std::optional<TimeBounds> cutAt{}; ///< the summaries lack what happened before
    QDateTime
        recordedSince{};  ///< valid if the first recording is later than the period's beginning
    QString recordedBy{}; ///< see SharedStatus::text()

    /// Whether joins or departures of the period may be missing, so that it cannot be called calm.
    bool isIncomplete() const;
    QString calmText() const; ///< for a span without an incident
    QString cutText() const;  ///< empty without `cutAt`
};

/// What to do where the size limit has deleted the changes of documents.
enum class PastDocuments : quint8 {
    Exact, ///< the registry's state is unknown
    /// An instance has the last earlier document that is left. It also uses the shared history.
    Nearest,
};

/// The instances at one moment.
struct PastState
{
    QList<Instance> instances{}; ///< sorted by clusterLess()
    /// A sentence for each registry whose instances are missing, as they are not known.
    QStringList unknown{};
    QList<RegistryId> known{};      ///< the other registries
    bool hasOlderDocuments = false; ///< see PastDocuments
    bool hasSharedDocuments = false;
};

/// For a change between two stripped documents that are alike, in place of their difference; else
/// empty.
QString unsharedChangeText(const Instance *before, const Instance &after);
QString strippedText(); ///< a sentence about a document that Instance::isStripped

QString eventText(const HistoryEvent &event); ///< "10.0.0.1:80 expired"; a plain line

} // namespace EtcdRegistry
