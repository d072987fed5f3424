// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "model/history/shared/sharedbatch.h"

namespace EtcdRegistry {

// The keys and values of a shared history; see docs/internals/shared-history.md. Pure; any thread.

constexpr int segmentFormatVersion = 2;
constexpr qsizetype maxSegmentBytes = 256 << 10;
/// What a reader spends on the batches of one registry; see DecodedBatch::cost.
constexpr qint64 maxSharedCost = 128 << 20;
constexpr int maxRegistryBudgets =
    4; ///< all registries together get so many times the budget of one
constexpr QLatin1StringView sharedHistoryPrefix{"/etcd-registry-browser/history/"};

QString sharedPrefixOf(RegistryId registry);
RegistryId registryOfSegment(const QString &key); ///< null: it is not below such a prefix
/// Whether the value is the one that its key was made for.
bool isIntactSegment(const Entry &segment);
qint64 leaseOfSegment(const QByteArray &value);  ///< its writer's lock; 0: not known
bool isOutdatedSegment(const QByteArray &value); ///< of format 1, whose documents are not stripped
/// Removes and returns the copies that a writer has made of outdated batches which still exist.
/// They may be unfinished. `segments`: of one registry.
QList<Entry> takePendingCopies(QList<Entry> &segments);

/// `keys`: of one registry, sorted.
QStringList lastBatchOf(const QStringList &keys);

/// Where a batch belongs.
struct BatchPlace
{
    qint64 sequence = 0;
    int level = 0;         ///< how often it was merged
    quint64 clusterId = 0; ///< 0: not known
    qint64 lease = 0;
    qint64 format = segmentFormatVersion;
    qsizetype segmentBytes = maxSegmentBytes; ///< at most, for encoding it
};

struct EncodedBatch
{
    QList<Entry> segments{};
    qint64 cost = 0; ///< see DecodedBatch
};
EncodedBatch encodeBatch(SharedBatch batch, RegistryId registry, const BatchPlace &place);

struct DecodedBatch
{
    enum class Fault : quint8 { None, Unfinished, Damaged, Newer, Foreign, Unread };

    QList<Entry> segments{};
    Fault fault = Fault::None;
    BatchPlace place{};
    SharedBatch batch{};
    qint64 cost = 0; ///< its size after decompression, and an allowance for each record
};

/// `segments`: of one registry, sorted by key, and from anybody. Subtracts the costs from `budget`.
/// What exceeds it is Fault::Unread.
QList<DecodedBatch> decodeBatches(const QList<Entry> &segments, quint64 clusterId, qint64 &budget);

} // namespace EtcdRegistry
