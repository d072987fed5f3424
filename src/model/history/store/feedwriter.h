// SPDX-License-Identifier: MIT
#pragma once

#include "live/observation.h"
#include "model/history/store/feed.h"
#include "model/rows/serviceid.h"

#include <map>
#include <memory>
#include <set>

namespace EtcdRegistry {

struct RecordedChange
{
    Change::Kind kind = Change::Kind::Joined;
    PackedInstancePtr instance; ///< if it has gone, only its key and TTL count
    qint64 revision = 0;
    qint64 time = 0; ///< ms since the epoch; 0: not known
};

/// What leads from one revision of a source to a later one.
struct HistoryStep
{
    qint64 from = 0;
    qint64 to = 0;
    bool isListing = false; ///< the changes are only the net difference
    qint64 began = 0;       ///< when the source was at `from`; 0: it was not observed until `ended`
    qint64 ended = 0;       ///< when it was at `to`; 0: not known
    QList<RecordedChange> changes{};
    qint64 storeRevision = 0; ///< see Observation
};

/// A key as it was stored at a revision, to be compared with etcd.
struct HistoryProbe
{
    qint64 revision = 0; ///< 0: nothing is stored
    qint64 era = 0;
    QString key{};
    qint64 modRevision = 0; ///< 0: the key did not exist
    QByteArray value{};
};

/// Adds to the history of one source, within one write transaction. Each version of a key is one
/// row, valid from its revision until the next. Writes are idempotent and may come in any order, so
/// several programs can record the same cluster while others replay its past.
class FeedWriter
{
public:
    FeedWriter(Database &database, const HistorySource &source);

    const Feed &feed() const { return m_feed; }
    HistoryProbe probe();
    /// Whether the baseline, seen at `time`, cannot follow from what is stored.
    bool contradicts(const Baseline &baseline, qint64 time);
    void beginEra(); ///< the store was restored or rebuilt: for all of its registries

    void write(const Baseline &baseline, qint64 time, GapReason gap);
    bool write(const HistoryStep &step); ///< false: its first revision is not covered
    /// Stores events without covering their revisions, as others may be missing between them.
    void writeChanges(const HistoryStep &step);
    /// Gives up on the gaps that end after `from`, up to `to`. Their net effect becomes events.
    void setGaps(qint64 from, qint64 to, GapReason reason);
    /// Whether the events after `from`, up to `to`, explain all that listings have shown.
    bool isExplained(qint64 from, qint64 to);
    qint64 lastEvent(qint64 upTo); ///< its revision; 0: none
    std::optional<Instance> lastVersion(const QString &key);

private:
    struct Version
    {
        qint64 id = 0;
        qint64 revision = 0;
        qint64 until = 0;
        qint64 created = 0;
        Beginning beginning = Beginning::Listed;
        qint64 began = 0;
        Ending ending = Ending::Open;
        QByteArray value{};
        qint64 lease = 0;
    };

    using SpanStarts = std::map<QByteArray, std::set<qint64>>; ///< first revisions, by key prefix

    void create();
    void loadSpansFrom(qint64 revision); ///< at first, only the latest ones are loaded
    bool isV2() const { return m_feed.source.registry.api() == Api::V2; }
    Version latest(const QByteArray &key, qint64 upTo);
    qint64 latestEnd(const QByteArray &key, qint64 revision, qint64 aliveAt);
    const SpanStarts &narrowerSpans(); ///< of sessions that follow only a namespace
    void put(const Instance &instance, Beginning beginning, qint64 time, qint64 aliveAt);
    void remove(const QByteArray &key, qint64 revision, Ending ending, qint64 time);
    void end(const Version &version, qint64 revision, Ending ending, qint64 time);
    void endUnlisted(const HistoryStep &step);
    void addSpan(const CoveredSpan &span);
    void cover(const HistoryStep &step);
    qint64 serviceOf(const Instance &instance, const QByteArray &key);

    Database &m_database;
    Feed m_feed;
    bool m_isEmpty = false; ///< the first baseline is being written, so no key has a version
    QHash<ServiceId, qint64> m_services;
    std::unique_ptr<SpanStarts> m_narrowerSpans;
};

} // namespace EtcdRegistry
