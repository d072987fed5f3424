// SPDX-License-Identifier: MIT
#include "cluster/valuesampler.h"

#include "cluster/keysurvey.h"
#include "etcd/rangesv3.h"

namespace EtcdRegistry {

constexpr qsizetype sampleOverhead = 200; ///< bytes of a request and its response
constexpr qsizetype smallSample = 1024;
constexpr qsizetype maxBytesPerDirectory = 8 * 1024;
constexpr qsizetype maxBytesPerKind = 128 * 1024;

/// Equal for keys of the same depth and lifetime, in subtrees that differ only by a number.
static QString sampleKindOf(const Entry &entry)
{
    return subtreeOf(entry.key).removeIf([](QChar c) { return c.isDigit(); })
           + QString::number(2 * entry.key.count(u'/') + (entry.lease != 0));
}

ValueSampler::ValueSampler(Connection &connection, Test isRegistration)
    : m_connection(connection)
    , m_isRegistration(std::move(isRegistration))
{}

void ValueSampler::begin(const QMap<QString, Entry> &keys, qint64 revision)
{
    m_revision = revision;
    if (revision > 0)
        m_earlierDirectories += m_directories;
    m_directories.clear();
    m_bytesByDirectory.clear();
    m_bytesByKind.clear();
    const QMap<QString, Entry> earlier = std::exchange(m_values, {});
    for (const Entry &value : earlier) {
        // A large value is not downloaded again each time that its owner writes it.
        const auto listed = keys.constFind(value.key);
        if (listed != keys.cend()
            && (listed->modRevision == value.modRevision || value.value.size() > smallSample))
            charge(*listed, value);
    }
}

/// Keeps a value, and returns its cost if it is another program's.
qsizetype ValueSampler::charge(const Entry &listed, const Entry &value)
{
    m_values.insert(value.key, value);
    if (m_isRegistration(value)) {
        m_directories.insert(directoryOf(value.key));
        return 0;
    }
    const qsizetype bytes = value.value.size() + sampleOverhead;
    m_bytesByDirectory[directoryOf(value.key)] += bytes;
    m_bytesByKind[sampleKindOf(listed)] += bytes;
    return bytes;
}

QFuture<Result<void>> ValueSampler::read(const QList<Entry> &keys, Test isNeeded)
{
    m_waiting = keys;
    m_isNeeded = std::move(isNeeded);
    return readBatch(1);
}

/// A key that was deleted since the survey still shows what its directory is for.
QFuture<Result<Listing>> ValueSampler::readListed(const Entry &entry)
{
    return readValue(*m_connection.calls(), entry.key, m_revision)
           | then(this, [this, entry](const Result<Listing> &found) {
                 return found && found->entries.isEmpty()
                            ? readValue(*m_connection.calls(), entry.key, entry.modRevision)
                            : ready(found);
             });
}

/// Reads up to `size` keys of each kind at once, and those in directories that are known to have
/// registrations at another revision.
QFuture<Result<void>> ValueSampler::readBatch(qsizetype size)
{
    const qsizetype maxReads = m_connection.transport().readsAtOnce();
    QList<Entry> batch;
    QList<QFuture<Result<Listing>>> reads;
    QHash<QString, qsizetype> readsByKind;
    m_waiting.removeIf([&](const Entry &entry) {
        if (batch.size() >= maxReads)
            return false;
        const QString kind = sampleKindOf(entry);
        if (m_values.contains(entry.key) || m_bytesByKind.value(kind) > maxBytesPerKind
            || m_bytesByDirectory.value(directoryOf(entry.key)) > maxBytesPerDirectory
            || (m_isNeeded && !m_isNeeded(entry)))
            return true;
        if (!m_earlierDirectories.contains(directoryOf(entry.key)) && ++readsByKind[kind] > size)
            return false;
        batch += entry;
        reads += readListed(entry);
        return true;
    });
    if (batch.isEmpty())
        return ready(Result<void>());
    const auto take = [=, this](const QList<Result<Listing>> &found) {
        qsizetype largest = 1;
        for (qsizetype i = 0; i < found.size(); ++i) {
            if (!found[i] && found[i].error().retryable())
                return ready(Result<void>(found[i].error()));
            if (found[i] && !found[i]->entries.isEmpty())
                largest = std::max(largest, charge(batch[i], found[i]->entries.first()));
        }
        return readBatch(std::min({4 * size, 1 + maxBytesPerDirectory / largest, maxReads}));
    };
    return whenAll(reads, this) | then(this, take);
}

} // namespace EtcdRegistry
