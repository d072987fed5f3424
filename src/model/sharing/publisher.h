// SPDX-License-Identifier: MIT
#pragma once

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
        qint64 origin = 0; ///< see SharedAnswer
        quint64 clusterId = 0;
        qint64 lease = 0;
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
        QStringList warnings{};    ///< a sentence for each registry that is left out
    };

    /// `segments`: all that etcd has, sorted by key.
    Publisher(Identity identity, const QList<Entry> &segments);

    /// Call it in a transaction of the machine's own history.
    Plan next(Database &database, const QList<HistorySource> &sources, const Round &round);
    QStringList keys() const; ///< that etcd should have, but for those of a newer format; sorted
    QSet<RegistryId> newer() const { return m_newer; } ///< whose segments are left alone

private:
    struct Shared
    {
        SegmentChain chain;
        std::optional<SharedBatch> pending{}; ///< read, but not worth a write; in etcd's time
        SharedAnswers inherited{};            ///< from other recorders
        EpochMs leftOutUntil = 0;
    };

    Shared &sharedOf(RegistryId registry);
    bool publish(const Feed &feed, const Round &round, bool isDue, SharedWrite &write);
    void addAnswers(SharedBatch &batch, RegistryId registry, const Round &round);
    void applyLimits(const Round &round, SharedWrite &write);
    SegmentChain::Size size() const;

    Identity m_identity;
    std::map<RegistryId, Shared> m_registries;
    QSet<RegistryId> m_newer;
    QList<SharedWrite> m_repairs{SharedWrite()}; ///< which precede all other writes
    ChangeRater m_rater;
    qint64 m_compaction = 0;
    qint64 m_writtenBytes = 0;
    EpochMs m_lastDue = 0;
    QString m_anchor;
};

} // namespace EtcdRegistry
