// SPDX-License-Identifier: MIT
#include "model/sharing/segmentchain.h"

#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "model/history/shared/sharedversion.h"

namespace EtcdRegistry {

constexpr qint64 mergedPerSegment = 16; ///< a batch is merged if so many of it fit a segment
constexpr qint64 maxMergedCost = 1 << 20;
constexpr qint64 maxCopiedBytes = 1 << 20; ///< before their originals are deleted
constexpr qsizetype mergedBatches = 24;
/// A reader whose last batch is still there only has to read those after it.
constexpr qsizetype unmergedBatches = 12;

static qint64 storedBytes(const QList<Entry> &segments)
{
    qint64 bytes = 0;
    for (const Entry &each : segments)
        bytes += each.key.size() + each.value.size();
    return bytes;
}

static void addDeletion(SharedWrite &write, const KeyRange &range)
{
    write.deletions += range;
    write.puts.removeIf([&range](const Entry &each) {
        return !intersected({range}, rangeOfKey(each.key)).isEmpty();
    });
}

qint64 SharedWrite::bytes() const
{
    constexpr qint64 bytesPerKey = 192; // its metadata, and its tombstone
    return storedBytes(puts) + bytesPerKey * puts.size();
}

SegmentChain::Link SegmentChain::linkOf(const SharedBatch &batch, const BatchPlace &place,
                                        const EncodedBatch &encoded) const
{
    Link link{.place = place,
              .size = {storedBytes(encoded.segments), encoded.cost},
              .baselineTime = batch.isBaseline ? std::max<EpochMs>(batch.baselineTime, 1) : 0};
    for (const Entry &each : encoded.segments)
        link.keys += each.key;
    if (constexpr int maxLevel = 9; !batch.isBaseline
                                    && link.size.bytes <= m_segmentBytes / mergedPerSegment
                                    && link.size.cost <= maxMergedCost && place.level < maxLevel)
        link.small = batch;
    return link;
}

EncodedBatch SegmentChain::encode(const SharedBatch &batch, BatchPlace place) const
{
    place.segmentBytes = m_segmentBytes;
    return encodeBatch(batch, m_registry, place);
}

void SegmentChain::add(const SharedBatch &batch, const BatchPlace &place,
                       const EncodedBatch &encoded)
{
    m_links += linkOf(batch, place, encoded);
    m_last = batch.header();
    m_lease = place.lease;
    m_sequence = place.sequence;
}

void SegmentChain::resume(QList<DecodedBatch> batches, QList<SharedWrite> &writes)
{
    BatchStripper stripper(m_registry);
    QString lastKey;
    for (const DecodedBatch &each : std::as_const(batches)) {
        const bool follows =
            each.place.sequence > m_sequence
            && (isEmpty() ? each.batch.isBaseline
                          : each.batch.from == m_last.to
                                || (each.batch.isBaseline && each.batch.from > m_last.to));
        if (each.fault != DecodedBatch::Fault::None || !follows) {
            const KeyRange all = rangeOf(sharedPrefixOf(m_registry));
            return addDeletion(writes.first(),
                               isEmpty() ? all
                                         : KeyRange{GatewayJson::bytesOf(lastKey) + '\0', all.end});
        }
        lastKey = each.segments.constLast().key;
        if (each.place.format == segmentFormatVersion) {
            add(each.batch, each.place, {each.segments, each.cost});
            continue;
        }
        // A batch can exceed a transaction. So its copy has other keys, and counts only once the
        // original is deleted, in one operation; see takePendingCopies().
        applyMarks(m_marks, each.batch);
        const SharedBatch batch = stripper.stripped(each.batch);
        BatchPlace place = each.place;
        place.format = segmentFormatVersion;
        ++place.level;
        const EncodedBatch copy = encode(batch, place);
        add(batch, place, copy);
        if (writes.size() == 1 || writes.at(writes.size() - 2).bytes() > maxCopiedBytes)
            writes.resize(writes.size() + 2);
        writes[writes.size() - 2].puts += copy.segments;
        writes.last().deletions.append({GatewayJson::bytesOf(each.segments.constFirst().key),
                                        GatewayJson::bytesOf(lastKey) + '\0'});
    }
}

void SegmentChain::append(const SharedBatch &batch, const BatchPlace &place, SharedWrite &write)
{
    BatchPlace next = place;
    next.sequence = m_sequence + 1;
    const EncodedBatch encoded = encode(batch, next);
    add(batch, next, encoded);
    write.puts += encoded.segments;
}

/// Its first link and its length. Before a later baseline no more will come, so any run is merged.
std::pair<qsizetype, qsizetype> SegmentChain::mergeableRun() const
{
    qsizetype lastBaseline = m_links.size() - 1;
    while (lastBaseline > 0 && m_links[lastBaseline].baselineTime == 0)
        --lastBaseline;
    const qsizetype end = m_links.size() - unmergedBatches;
    for (qsizetype first = 0, count = 0; first < end; first += std::max<qsizetype>(count, 1)) {
        const bool isClosed = first < lastBaseline;
        for (count = 0; count < mergedBatches && first + count < end; ++count) {
            const Link &link = m_links[first + count];
            if (!link.small || (!isClosed && link.place.level != m_links[first].place.level))
                break;
        }
        if (count >= (isClosed && first + count < end ? 2 : mergedBatches))
            return {first, count};
    }
    return {};
}

void SegmentChain::merge(const SharedBatch &last, const BatchPlace &place, SharedWrite &write)
{
    const auto [first, count] = mergeableRun();
    if (count == 0)
        return;
    SharedBatch merged = *m_links.at(first).small;
    BatchPlace own = place;
    for (qsizetype i = first; i < first + count; ++i) {
        if (i > first)
            merged.append(*m_links.at(i).small);
        own.sequence = m_links.at(i).place.sequence;
        own.level = std::max(own.level, m_links.at(i).place.level + 1);
    }
    merged.compaction = last.compaction;
    merged.writtenBytes = last.writtenBytes;
    const EncodedBatch encoded = encode(merged, own);
    remove(first, count, write);
    m_links.insert(first, linkOf(merged, own, encoded));
    write.puts += encoded.segments;
}

void SegmentChain::remove(qsizetype first, qsizetype count, SharedWrite &write)
{
    addDeletion(write,
                {GatewayJson::bytesOf(m_links.at(first).keys.constFirst()),
                 GatewayJson::bytesOf(m_links.at(first + count - 1).keys.constLast()) + '\0'});
    m_links.remove(first, count);
}

/// 0: there is none.
qsizetype SegmentChain::secondBaseline() const
{
    for (qsizetype i = 1; i < m_links.size(); ++i) {
        if (m_links[i].baselineTime != 0)
            return i;
    }
    return 0;
}

EpochMs SegmentChain::secondBaselineTime() const
{
    return secondBaseline() == 0 ? 0 : m_links[secondBaseline()].baselineTime;
}

void SegmentChain::deleteOldest(SharedWrite &write)
{
    if (secondBaseline() > 0)
        remove(0, secondBaseline(), write);
}

void SegmentChain::clear(SharedWrite &write)
{
    if (!isEmpty())
        remove(0, m_links.size(), write);
}

QStringList SegmentChain::keys() const
{
    QStringList keys;
    for (const Link &link : m_links)
        keys += link.keys;
    return keys;
}

SegmentChain::Size SegmentChain::size() const
{
    Size sum;
    for (const Link &link : m_links)
        sum = {sum.bytes + link.size.bytes, sum.cost + link.size.cost};
    return sum;
}

SegmentChain::Size SegmentChain::growth() const
{
    Size sum;
    for (const Link &link : m_links) {
        sum = link.baselineTime != 0 ? Size{-link.size.bytes, -link.size.cost}
                                     : Size{sum.bytes + link.size.bytes, sum.cost + link.size.cost};
    }
    return sum;
}

} // namespace EtcdRegistry
