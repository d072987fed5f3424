// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/sharedstatus.h"
#include "model/history/store/changerater.h"
#include "model/rows/row.h"
#include "model/sharing/segmentchain.h"

namespace EtcdRegistry {

/// Decides what a writer changes in etcd, within the limits of a shared history. It assumes that
/// each of its writes is made: after a failure, start a new one. One thread at a time.
class Publisher
{
public:
    static constexpr qint64 maxBytes = 16 << 20;
    static constexpr qint64 maxWrittenBytes = 32 << 20; ///< since etcd's last compaction

    struct Identity
    {
        QString recorder{};
        quint64 clusterId = 0;
        qint64 lease = 0;
        qsizetype segmentBytes = maxSegmentBytes; ///< see SegmentChain
    };

    struct Round
    {
        RowsUpdatePtr verdict{};
        QSet<RegistryId> withheld{}; ///< what was shared of these is deleted
        qint64 compaction = 0;       ///< etcd's compacted revision
        qint64 clockAhead = 0;       ///< of etcd against this machine, in ms
        bool isLast = false;
        EpochMs now = QDateTime::currentMSecsSinceEpoch();
    };

    struct Plan
    {
        SharedWrite write{};
        QString anchor{};          ///< a key of the last write, which must still exist; empty: none
        bool hasMore = false;      ///< of a backlog
        bool isOverBudget = false; ///< see maxWrittenBytes; nothing may be written
        QStringList warnings{};    ///< sentences about what is left out
    };

    /// `segments`: all that etcd has, sorted by key, except for the `unread` registries.
    Publisher(Identity identity, const QList<Entry> &segments, const QSet<RegistryId> &unread = {});

    /// What is stored, in etcd's time. A source must not be narrower; see scopeConflict().
    QList<SharedScope> scopes() const;

    /// The marks in segments of format 1. The first writes delete them, so share them before.
    SharedAnswers formerMarks(EpochMs now) const;

    /// Call it in a transaction of the machine's own history.
    Plan next(Database &database, const QList<HistorySource> &sources, const Round &round);
    QStringList keys() const; ///< that etcd should have, but for those that are left alone; sorted
    /// Whether its segments are newer or too large, and so are not changed.
    bool leavesAlone(RegistryId registry) const { return m_leftAlone.contains(registry); }

private:
    struct Shared
    {
        SegmentChain chain;
        std::optional<SharedBatch> pending{}; ///< read, but not worth a write; in etcd's time
        EpochMs leftOutUntil = 0;
        qint64 era = 0;          ///< of the feed from which this writer has continued the chain
        bool isRecorded = false; ///< by this writer; else it is only deleted once it is abandoned
        int secretSearches = 0;  ///< that are due, one in each round
        QStringList secretServices{}; ///< which have a key that is left out
    };

    Shared &sharedOf(RegistryId registry);
    bool publish(const Feed &feed, const Round &round, bool isDue, SharedWrite &write);
    QStringList warnings(const Round &round);
    void applyLimits(const Round &round, SharedWrite &write);
    SegmentChain::Size size() const; ///< of the registries that it records

    Identity m_identity;
    std::map<RegistryId, Shared> m_registries;
    QMap<RegistryId, QString> m_leftAlone;       ///< with the warning
    QList<SharedWrite> m_repairs{SharedWrite()}; ///< which precede all other writes
    ChangeRater m_rater;
    qint64 m_compaction = 0;
    qint64 m_writtenBytes = 0;
    EpochMs m_lastDue = 0;
    qint64 m_lastSkippedEntry = 0; ///< see BatchRequest
    QString m_anchor;
};

} // namespace EtcdRegistry
