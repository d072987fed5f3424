// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/segments.h"

namespace EtcdRegistry {

/// Changes to a shared history, which are made in this order.
struct SharedWrite
{
    QList<KeyRange> deletions{};
    QList<Entry> puts{}; ///< none is within a deletion

    bool isEmpty() const { return deletions.isEmpty() && puts.isEmpty(); }
    qint64 bytes() const; ///< that it adds to etcd's database until the next compaction
};

/// A writer's record of the batches that etcd has of one registry. Each function that changes it
/// adds the same change to a SharedWrite. A value; any thread.
class SegmentChain
{
public:
    /// `segmentBytes`: the size of its largest keys, a quarter of what one request may have.
    SegmentChain(RegistryId registry, qsizetype segmentBytes)
        : m_registry(registry)
        , m_segmentBytes(segmentBytes)
    {}

    /// Takes the batches up to the first that can't be used, and deletes the rest in the first of
    /// the `writes`. It appends those that replace outdated batches. They can stop at any point.
    void resume(QList<DecodedBatch> batches, QList<SharedWrite> &writes);
    void append(const SharedBatch &batch, const BatchPlace &place, SharedWrite &write);
    /// Replaces one run of small batches by one. `last` supplies the writer's counters.
    void merge(const SharedBatch &last, const BatchPlace &place, SharedWrite &write);
    /// The time of the second baseline, before which all can be deleted; 0: there is none.
    EpochMs secondBaselineTime() const;
    void deleteOldest(SharedWrite &write); ///< up to the second baseline
    void clear(SharedWrite &write);

    bool isEmpty() const { return m_links.isEmpty(); }
    const SharedBatch &last() const { return m_last; } ///< without its lists
    qint64 lease() const { return m_lease; }           ///< of the last batch's writer
    const RecorderMarks &marks() const
    {
        return m_marks;
    } ///< of the batches that resume() replaces
    QStringList keys() const;

    struct Size
    {
        qint64 bytes = 0;
        qint64 cost = 0; ///< see DecodedBatch
    };
    Size size() const;
    /// Of the batches after the last baseline, less the size of that.
    Size growth() const;

private:
    struct Link
    {
        QStringList keys{};
        BatchPlace place{};
        Size size{};
        EpochMs baselineTime = 0;           ///< 0: it is no baseline
        std::optional<SharedBatch> small{}; ///< if it may be merged
    };

    Link linkOf(const SharedBatch &batch, const BatchPlace &place,
                const EncodedBatch &encoded) const;
    EncodedBatch encode(const SharedBatch &batch, BatchPlace place) const;
    void add(const SharedBatch &batch, const BatchPlace &place, const EncodedBatch &encoded);
    void remove(qsizetype first, qsizetype count, SharedWrite &write);
    std::pair<qsizetype, qsizetype> mergeableRun() const;
    qsizetype secondBaseline() const;

    RegistryId m_registry;
    qsizetype m_segmentBytes;
    QList<Link> m_links;
    SharedBatch m_last;
    RecorderMarks m_marks;
    qint64 m_lease = 0;
    qint64 m_sequence = 0;
};

} // namespace EtcdRegistry
