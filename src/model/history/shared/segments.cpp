// SPDX-License-Identifier: MIT
#include "model/history/shared/segments.h"

#include "base/percent.h"

#include <QCryptographicHash>
#include <QSet>
#include <QtEndian>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView segmentMagic{"\x89"
                                      "ERH"};
constexpr qsizetype segmentHeaderBytes = 44;
constexpr qsizetype segmentHashDigits = 16;
constexpr qint64 recordCost = 400;                 ///< about what its row and its indexes take
constexpr qint64 maxBatchNumber = qint64(1) << 53; ///< so that no sum overflows
// qUncompress() has no limit, so only a small input bounds its output: to about 33 MB.
constexpr qsizetype maxPackedChunk = 32 << 10;
constexpr qsizetype maxPlainChunk = 128 << 10;

/// A number that may have any 64 bits.
struct AnyBits
{
    qint64 &value;
};

struct SegmentHeader
{
    qint64 version = segmentFormatVersion;
    qint64 clusterId = 0;
    qint64 lease = 0;
    qint64 part = 0;
    qint64 parts = 0;
};

// The order of the stored fields

void transfer(auto &archive, SegmentHeader &header)
{
    archive(header.version, AnyBits{header.clusterId}, AnyBits{header.lease}, header.part,
            header.parts);
}

void transfer(auto &archive, SharedEvent &event)
{
    archive.choice(event.beginning, Beginning::ChangedUnseen);
    archive.choice(event.ending, Ending::CommandFailed);
    archive(event.revision, event.time, event.created, AnyBits{event.lease}, event.ttl, event.key,
            event.value);
    if (archive.format >= 2) {
        archive.choice(event.isStripped, true);
        archive.choice(event.problem, Instance::Problem::Unfit);
        archive.choice(event.isDrained, true);
    }
}

void transfer(auto &archive, Stamp &stamp)
{
    archive(stamp.revision, stamp.earliest, stamp.latest);
}

void transfer(auto &archive, MissedInstance &missed)
{
    archive(missed.version, missed.began, missed.ended);
    archive.choice(missed.exit, Exit::Failed);
}

void transfer(auto &archive, CoveredSpan &span)
{
    archive(span.first, span.last, span.began, span.ended);
    archive.choice(span.gap, GapReason::Unshared);
}

void transfer(auto &archive, SharedNote &note)
{
    archive.choice(note.kind, SharedNote::Kind::SignOfLifeFound);
    archive(note.time, note.duration, note.count, note.subject);
}

void transfer(auto &archive, RecorderMark &mark)
{
    archive(mark.nameSpace, mark.name, AnyBits{mark.origin}, mark.recorder);
    archive.choice(mark.isOptional, true);
    archive(mark.revision, mark.fingerprints, mark.time);
}

void transfer(auto &archive, SharedBatch &batch)
{
    archive(batch.recorder, batch.prefix);
    archive.choice(batch.isPartial, true);
    archive.choice(batch.isBaseline, true);
    archive(batch.from, batch.to, batch.writtenAt, batch.time, batch.baselineTime, batch.notedUntil,
            batch.instances, batch.minorBytes, batch.thinned, batch.compaction, batch.writtenBytes,
            batch.state, batch.missed, batch.events, batch.spans, batch.notes);
    if (archive.format == 1)
        archive(batch.marks);
}

class FieldWriter
{
public:
    void operator()(auto &&...fields) { (put(fields), ...); }
    template <typename Enum>
    void choice(Enum value, Enum)
    {
        putNumber(qint64(value));
    }

    QByteArray bytes;
    qint64 records = 0;
    qint64 format = segmentFormatVersion;

private:
    void putNumber(qint64 number)
    {
        bytes.resize(bytes.size() + qsizetype(sizeof number));
        qToBigEndian(number, bytes.data() + bytes.size() - sizeof number);
    }
    void put(qint64 &number) { putNumber(std::clamp<qint64>(number, -1, maxBatchNumber)); }
    void put(AnyBits &bits) { putNumber(bits.value); }
    void put(QByteArray &text)
    {
        putNumber(text.size());
        bytes += text;
    }
    void put(QString &text) { (*this)(text.toUtf8()); }
    template <typename Record>
    void put(QList<Record> &list)
    {
        putNumber(list.size());
        records += list.size();
        for (Record &each : list)
            put(each);
    }
    void put(auto &record) { transfer(*this, record); }
};

/// After the first fault it only reads zeros.
class FieldReader
{
public:
    FieldReader(QByteArrayView bytes, qint64 &budget)
        : m_rest(bytes)
        , m_budget(budget)
    {}

    void operator()(auto &&...fields) { (take(fields), ...); }
    template <typename Enum>
    void choice(Enum &value, Enum last)
    {
        value = Enum(number(0, qint64(last)));
    }
    bool isValid() const { return m_isValid; }
    bool isAtEnd() const { return m_rest.isEmpty(); }

    qint64 format = segmentFormatVersion;

private:
    qint64 number(qint64 min, qint64 max)
    {
        constexpr qsizetype size = sizeof(qint64);
        m_isValid &= m_rest.size() >= size;
        const qint64 value = m_isValid ? qFromBigEndian<qint64>(m_rest.data()) : 0;
        m_isValid &= min <= value && value <= max;
        m_rest = m_isValid ? m_rest.sliced(size) : QByteArrayView();
        return m_isValid ? value : 0;
    }
    void take(qint64 &value) { value = number(-1, maxBatchNumber); }
    void take(AnyBits &bits) { bits.value = number(std::numeric_limits<qint64>::min(), openEnd); }
    void take(QByteArray &text)
    {
        const qint64 size = number(0, m_rest.size() - qsizetype(sizeof(qint64)));
        text = size == 0 ? ""_ba : m_rest.first(size).toByteArray();
        m_rest = m_rest.sliced(size);
    }
    void take(QString &text)
    {
        QByteArray bytes;
        take(bytes);
        text = QString::fromUtf8(bytes);
    }
    template <typename Record>
    void take(QList<Record> &list)
    {
        for (qint64 count = number(0, maxBatchNumber); count > 0 && m_isValid; --count) {
            m_isValid &= (m_budget -= recordCost) >= 0;
            take(list.emplaceBack());
        }
    }
    void take(auto &record) { transfer(*this, record); }

    QByteArrayView m_rest;
    qint64 &m_budget;
    bool m_isValid = true;
};

QByteArray packedChunks(QByteArrayView plain)
{
    FieldWriter writer;
    for (qsizetype size = maxPlainChunk; !plain.isEmpty();) {
        size = std::min(size, plain.size());
        QByteArray chunk = qCompress(reinterpret_cast<const uchar *>(plain.data()), size);
        if (chunk.size() > maxPackedChunk) {
            size = size * 3 / 4;
            continue;
        }
        writer(chunk);
        plain = plain.sliced(size);
        size = std::min(size * 9 / 8, maxPlainChunk);
    }
    return writer.bytes;
}

DecodedBatch::Fault unpackChunks(QByteArrayView packed, QByteArray &plain, qint64 &budget)
{
    using enum DecodedBatch::Fault;
    for (FieldReader reader(packed, budget); !reader.isAtEnd();) {
        QByteArray chunk;
        reader(chunk);
        if (budget <= 0)
            return Unread;
        if (chunk.size() <= 4 || chunk.size() > maxPackedChunk
            || qFromBigEndian<quint32>(chunk.constData()) > maxPlainChunk)
            return Damaged;
        const QByteArray part = qUncompress(chunk);
        // What was inflated before an error is not known.
        budget -= part.isEmpty() ? 1000 * chunk.size() : part.size();
        if (part.isEmpty() || part.size() > maxPlainChunk)
            return Damaged;
        plain += part;
    }
    return None;
}

QString segmentHash(const QByteArray &value)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(value, QCryptographicHash::Sha1).toHex().left(segmentHashDigits));
}

/// A newer format only has to begin with the same magic and a version.
std::optional<SegmentHeader> segmentHeaderOf(const QByteArray &value)
{
    if (!value.startsWith(segmentMagic))
        return std::nullopt;
    qint64 budget = 0;
    SegmentHeader header;
    FieldReader reader(QByteArrayView(value).sliced(segmentMagic.size()), budget);
    reader(header);
    const bool isKnown = reader.isValid() && header.version >= 1;
    return isKnown || header.version > segmentFormatVersion ? std::optional(header) : std::nullopt;
}

/// Its sequence number and level, which the parts of a batch share.
QString batchNameOf(const QString &key)
{
    return key.section(u'/', -1).section(u'-', 0, 1);
}

bool isConsistent(const SharedBatch &batch)
{
    qint64 reached = batch.from + 1;
    const auto isInOrder = [&](const SharedEvent &each) {
        return std::exchange(reached, each.revision) <= each.revision && each.revision <= batch.to
               && each.ending != Ending::Replaced;
    };
    const auto isWithin = [&batch](const CoveredSpan &each) {
        return batch.from <= each.first && each.first <= each.last && each.last <= batch.to
               && 0 <= each.began && each.began <= each.ended;
    };
    const auto hasGone = [](const MissedInstance &each) { return each.exit != Exit::Running; };
    return 0 <= batch.from && batch.from <= batch.to && batch.recorder.size() <= 255
           && std::ranges::all_of(batch.events, isInOrder)
           && std::ranges::all_of(batch.spans, isWithin)
           && std::ranges::all_of(batch.missed, hasGone);
}

DecodedBatch::Fault decodeInto(DecodedBatch &decoded, quint64 clusterId, qint64 &budget)
{
    using enum DecodedBatch::Fault;
    QByteArray packed;
    qint64 part = 0;
    qint64 parts = 0;
    for (const Entry &each : std::as_const(decoded.segments)) {
        const std::optional<SegmentHeader> header = segmentHeaderOf(each.value);
        if (header && header->version > segmentFormatVersion)
            return Newer;
        if (!header || !isIntactSegment(each) || header->part != part++)
            return Damaged;
        decoded.place.clusterId = quint64(header->clusterId);
        decoded.place.lease = header->lease;
        decoded.place.format = header->version;
        if (clusterId != 0 && header->clusterId != 0 && decoded.place.clusterId != clusterId)
            return Foreign;
        parts = header->parts;
        packed += QByteArrayView(each.value).sliced(segmentHeaderBytes);
    }
    if (part != parts)
        return part < parts ? Unfinished : Damaged;
    QByteArray plain;
    if (const DecodedBatch::Fault fault = unpackChunks(packed, plain, budget); fault != None)
        return fault;
    FieldReader reader(plain, budget);
    reader.format = decoded.place.format;
    reader(decoded.batch);
    if (budget < 0)
        return Unread;
    return reader.isValid() && reader.isAtEnd() && isConsistent(decoded.batch) ? None : Damaged;
}

} // namespace

QString sharedPrefixOf(RegistryId registry)
{
    return sharedHistoryPrefix + Percent::encoded(registry.toString(), u"/") + u'/';
}

RegistryId registryOfSegment(const QString &key)
{
    if (!key.startsWith(sharedHistoryPrefix))
        return {};
    const RegistryId registry = RegistryId::fromString(
        Percent::decoded(key.sliced(sharedHistoryPrefix.size()).section(u'/', 0, 0)));
    return !registry.isNull() && key.startsWith(sharedPrefixOf(registry)) ? registry : RegistryId();
}

bool isIntactSegment(const Entry &segment)
{
    return segment.value.size() <= maxSegmentBytes
           && segment.key.endsWith(segmentHash(segment.value));
}

qint64 leaseOfSegment(const QByteArray &value)
{
    const std::optional<SegmentHeader> header = segmentHeaderOf(value);
    return header && header->version <= segmentFormatVersion ? header->lease : 0;
}

bool isOutdatedSegment(const QByteArray &value)
{
    const std::optional<SegmentHeader> header = segmentHeaderOf(value);
    return header && header->version < segmentFormatVersion;
}

QList<Entry> takePendingCopies(QList<Entry> &segments)
{
    const auto sequenceOf = [](const Entry &each) {
        return batchNameOf(each.key).section(u'-', 0, 0);
    };
    QSet<QString> outdated;
    for (const Entry &each : std::as_const(segments)) {
        if (isOutdatedSegment(each.value))
            outdated += sequenceOf(each);
    }
    QList<Entry> copies;
    for (const QList<Entry> all = std::exchange(segments, {}); const Entry &each : all) {
        const std::optional<SegmentHeader> header = segmentHeaderOf(each.value);
        const bool isCopy = header && header->version == segmentFormatVersion
                            && outdated.contains(sequenceOf(each));
        (isCopy ? copies : segments) += each;
    }
    return copies;
}

EncodedBatch encodeBatch(SharedBatch batch, RegistryId registry, const BatchPlace &place)
{
    const qsizetype partBytes = place.segmentBytes - segmentHeaderBytes;
    FieldWriter plain;
    plain.format = place.format;
    plain(batch);
    EncodedBatch encoded{.cost = plain.bytes.size() + plain.records * recordCost};
    const QByteArray packed = packedChunks(plain.bytes);
    SegmentHeader header{.version = place.format,
                         .clusterId = qint64(place.clusterId),
                         .lease = place.lease,
                         .parts = (packed.size() + partBytes - 1) / partBytes};
    for (; header.part < header.parts; ++header.part) {
        FieldWriter segment;
        segment.bytes = segmentMagic.toByteArray();
        segment(header);
        segment.bytes += packed.mid(header.part * partBytes, partBytes);
        const QString name = u"%1-%2-%3-"_s.arg(place.sequence, 10, 10, QChar(u'0'))
                                 .arg(place.level)
                                 .arg(header.part, 3, 10, QChar(u'0'));
        encoded.segments.append(
            {.key = sharedPrefixOf(registry) + name + segmentHash(segment.bytes),
             .value = segment.bytes});
    }
    return encoded;
}

QStringList lastBatchOf(const QStringList &keys)
{
    QStringList last;
    std::ranges::copy_if(keys, std::back_inserter(last), [&keys](const QString &each) {
        return batchNameOf(each) == batchNameOf(keys.constLast());
    });
    return last;
}

QList<DecodedBatch> decodeBatches(const QList<Entry> &segments, quint64 clusterId, qint64 &budget)
{
    using enum DecodedBatch::Fault;
    QList<DecodedBatch> batches;
    for (const Entry &each : segments) {
        if (batches.isEmpty()
            || batchNameOf(batches.constLast().segments.constLast().key) != batchNameOf(each.key))
            batches.emplaceBack();
        batches.last().segments += each;
    }
    for (DecodedBatch &each : batches) {
        const QString name = batchNameOf(each.segments.constFirst().key);
        each.place.sequence = name.section(u'-', 0, 0).toUInt();
        each.place.level = name.section(u'-', 1).toUShort();
        const qint64 before = budget;
        each.fault = decodeInto(each, clusterId, budget);
        each.cost = before - budget;
        if (each.fault == Unfinished && &each != &batches.last())
            each.fault = Damaged;
        if (each.fault != None)
            each.batch = {};
    }
    return batches;
}

} // namespace EtcdRegistry
