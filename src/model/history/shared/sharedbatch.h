// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/feed.h"
#include "model/rows/sharedanswer.h"

namespace EtcdRegistry {

// What a recorder shares of one registry; see docs/internals/shared-history.md. Values; any thread.
// Times are in ms since the epoch, and 0 means unknown.

/// The beginning or the end of a key's version.
struct SharedEvent
{
    Beginning beginning = Beginning::Listed;
    Ending ending = Ending::Open; ///< Open: it is a beginning
    qint64 revision = 0;
    EpochMs time = 0;
    qint64 created = 0;
    qint64 lease = 0;
    qint64 ttl = 0; ///< in ms; only of an end
    QByteArray key{};
    QByteArray value{};      ///< an end has none
    bool isStripped = false; ///< see AllowList; format 1 has whole documents, which are masked
    // Of the whole document, if it is stripped
    Instance::Problem problem = Instance::Problem::None;
    bool isDrained = false;

    bool isEnd() const { return ending != Ending::Open; }
};

/// An instance of a service that is still down.
struct MissedInstance
{
    SharedEvent version{};
    Stamp began{};
    Stamp ended{};
    Exit exit = Exit::Unknown;
};

/// A journal entry about etcd, or about an instance.
struct SharedNote
{
    enum class Kind {
        Late,
        Leads,
        NoAnswer,
        CutOff,
        Recovered,
        NoLeader,
        Led,
        Connected,
        Replaced,
        Answers,
        TimedOut, ///< a NoAnswer of that kind
        LeaderLost,
        LeaderFound,
        SignOfLifeLost,
        SignOfLifeFound,
    };

    Kind kind = Kind::Late;
    EpochMs time = 0;
    qint64 duration = 0; ///< in ms; see JournalEntry
    qint64 count = 0;
    QByteArray subject{}; ///< a key or a node

    bool isAboutInstance() const { return kind == Kind::Late || kind >= Kind::LeaderLost; }
};

/// What the user of one recorder had answered about a service, which only format 1 has. An empty
/// one removes the last.
struct RecorderMark
{
    QString nameSpace{};
    QString name{};
    qint64 origin = 0; ///< identifies the recorder
    QString recorder{};
    bool isOptional = false;
    qint64 revision = 0; ///< see AcceptedDeparture::isApproximate
    QStringList fingerprints{};
    EpochMs time = 0; ///< when that recorder last shared it

    using Id = std::tuple<QString, QString, qint64>;
    Id id() const { return {nameSpace, name, origin}; }
    bool isEmpty() const { return !isOptional && fingerprints.isEmpty(); }
};
using RecorderMarks = std::map<RecorderMark::Id, RecorderMark>;

/// What happened after the revision `from`, up to `to`.
struct SharedBatch
{
    QString recorder{};      ///< the name of its machine
    QString prefix{};        ///< see HistorySource
    bool isPartial = false;  ///< the recorder may read only some of those keys
    bool isBaseline = false; ///< it has `state` and `missed`, and all marks
    qint64 from = 0;
    qint64 to = 0;
    EpochMs writtenAt = 0;

    // From where a writer continues
    EpochMs time = 0;         ///< when the registry was at `to`
    EpochMs baselineTime = 0; ///< of the latest baseline
    EpochMs notedUntil = 0;
    qint64 instances = 0;    ///< at `to`, including those that are not shared
    qint64 minorBytes = 0;   ///< of minor changes and late instances since that baseline
    qint64 thinned = 0;      ///< the last revision whose minor change was left out
    qint64 compaction = 0;   ///< etcd's compacted revision
    qint64 writtenBytes = 0; ///< of all registries since that compaction, before this batch

    QList<SharedEvent> state{}; ///< at `from`
    QList<MissedInstance> missed{};
    QList<SharedEvent> events{}; ///< in order
    QList<CoveredSpan> spans{};
    QList<SharedNote> notes{};
    QList<RecorderMark> marks{};
    bool lacksSecretKey = false; ///< a key was left out, because it has a secret; not stored

    SharedBatch header() const;    ///< without the lists
    void append(SharedBatch next); ///< which begins at `to`
    /// Adds `ms` to all times that are known, and limits them to `latest`.
    void shiftTimes(qint64 ms, EpochMs latest = HealthClock::never);
};

/// Appends the span, or extends the last one if it continues that.
void addContinuing(QList<CoveredSpan> &spans, const CoveredSpan &span);
void applyMarks(RecorderMarks &marks, const SharedBatch &batch); ///< of format 1
SharedAnswers answersOf(const RecorderMarks &marks, RegistryId registry);

} // namespace EtcdRegistry
