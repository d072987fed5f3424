// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/segments.h"
#include "model/history/shared/sharedfeed.h"
#include "model/history/shared/sharedstatus.h"

namespace EtcdRegistry {

/// What one reading gets of a shared history.
struct SharedView
{
    QList<Feed> feeds{};
    QList<JournalEntry> notes{};          ///< about the cluster; the oldest first
    QList<JournalEntry> entries{};        ///< the same about instances
    QHash<RegistryId, Stamp> recording{}; ///< where a running recorder's last segment ends
    QSet<RegistryId> abandoned{};         ///< see abandonedAfter
    QHash<RegistryId, QList<Lifetime>> missed{};
};

/// The segments of a cluster as feeds in memory. They never enter the machine's own history, and
/// are joined with it only in read(). One thread.
class SharedHistory
{
public:
    struct Context
    {
        quint64 clusterId = 0;
        qint64 clockAhead = 0;                     ///< of etcd against this machine, in ms
        bool knowsClock = false;                   ///< that was measured
        qint64 liveLease = 0;                      ///< of the writer that is running; 0: none is
        QList<KeyRange> readable{};                ///< for sources with a viewer
        EpochMs watchedSince = HealthClock::never; ///< by this session, without a break
    };

    /// `segments`: all that etcd has now, sorted by key. Returns whether they tell something that
    /// this session has not seen.
    bool update(const QList<Entry> &segments, const Context &context);
    void setTests(const KeyClaims &tests) { m_tests = tests; } ///< see ClusterPast::sharedTests
    SharedStatus status() const;

    /// Call it in a transaction of `own`. `earlier`: the file that a scratch history continues.
    void read(Database &own, Database *earlier, const QList<HistorySource> &sources,
              const std::function<void(const SharedView &)> &work);

private:
    struct Chain
    {
        SharedFeed feed;
        QString firstKey{};
        QString lastKey{};
        qint64 lease = 0;
        bool hasInstances = false;
        RecorderMarks marks{};
    };
    using Batches = QMap<RegistryId, QList<DecodedBatch>>;

    Batches decodeNew(const QMap<RegistryId, QList<Entry>> &segments);
    qint64 correctedShift(const Batches &batches, qint64 shift) const;
    bool apply(Batches &batches);
    void addNotes(const QList<JournalEntry> &entries);
    bool isLive(const Chain &chain) const;
    SharedScope scopeOf(RegistryId registry, const Chain &chain) const;
    bool isOverBudget() const;

    Context m_context;
    KeyClaims m_tests;
    std::shared_ptr<Database> m_database;
    std::map<RegistryId, Chain> m_chains;
    QList<JournalEntry> m_notes;
    QList<JournalEntry> m_entries;
    QMap<RegistryId, qint64> m_costs;
    qint64 m_shift = 0;                          ///< from the times in segments to this machine's
    QMap<QString, DecodedBatch::Fault> m_faults; ///< by the first key
};

} // namespace EtcdRegistry
