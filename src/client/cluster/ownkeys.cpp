// SPDX-License-Identifier: MIT
#include "cluster/ownkeys.h"

#include "etcd/callsv3.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "layout/nativelayout.h"

namespace EtcdRegistry {

// Each range takes a watch, and a request in every listing and check.
constexpr qsizetype maxUnusedRanges = 8;
constexpr qsizetype maxOwnRanges = 48;

/// From etcd 3.7 on, a survey shows no leases. Returns the keys for which that matters: the newest
/// in each directory of a well-known program.
static QStringList keysWithUnknownLease(const QMap<QString, Entry> &keys, const Layout &layout)
{
    QMap<QString, QString> byDirectory;
    for (const Entry &entry : keys) {
        if (entry.lease != 0)
            return {};
        if (programOf(entry.key).isEmpty() || !layout.has(entry.key))
            continue;
        if (QString &newest = byDirectory[directoryOf(entry.key)];
            keys.value(newest).modRevision <= entry.modRevision)
            newest = entry.key;
    }
    return byDirectory.values();
}

OwnKeys::OwnKeys(Connection &connection, const Layout &layout)
    : m_connection(connection)
    , m_layout(layout)
    , m_sampler(connection, [&layout](const Entry &entry) { return layout.owns(entry); })
{}

QFuture<Result<void>> OwnKeys::search(const QList<KeyRange> &readable, qint64 revision)
{
    m_survey = std::make_unique<KeySurvey>(m_connection, readable, revision);
    const auto sample = [this, revision](const QStringList &leased) {
        // The first key of every directory comes before any second one.
        std::map<qsizetype, QList<Entry>> byRank;
        QHash<QString, qsizetype> ranks;
        for (const Entry &entry : overview().keys) {
            // A well-known program's permanent values may be secrets.
            if (m_layout.has(entry.key) && !NativeLayout::isInstanceKey(entry.key)
                && (entry.lease != 0 || programOf(entry.key).isEmpty()
                    || leased.contains(entry.key)))
                byRank[ranks[directoryOf(entry.key)]++] += entry;
        }
        QList<Entry> candidates;
        for (const auto &each : byRank)
            candidates += each.second;
        m_sampler.begin(overview().keys, revision);
        return m_sampler.read(candidates, [this](const Entry &entry) {
            const QString directory = directoryOf(entry.key);
            return directory.isEmpty()
                   || !(m_prefixes.contains(directory) || m_sampler.hasRegistration(directory));
        });
    };
    const auto note = [this](const Result<void> &sampled) {
        for (const Entry &entry : m_sampler.values()) {
            if (m_layout.owns(entry))
                add(entry.key);
        }
        // Unread keys are presumed to be like those that were read beside them.
        for (auto each = overview().skipped.keyBegin(); each != overview().skipped.keyEnd();
             ++each) {
            const QMap<QString, Entry> &keys = overview().keys;
            qsizetype seen = 0;
            qsizetype own = 0;
            for (auto key = keys.lowerBound(*each); key != keys.end() && key->key.startsWith(*each);
                 ++key, ++seen)
                own += isOwn(key->key);
            if (10 * own > seen)
                m_prefixes.insert(*each);
        }
        return sampled;
    };
    const auto read = [this, sample](const Result<void> &surveyed) {
        if (!surveyed)
            return ready(surveyed);
        return leasedAmong(*m_connection.calls(), keysWithUnknownLease(overview().keys, m_layout))
               | then(this, sample);
    };
    return m_survey->run() | then(this, read) | then(this, note);
}

bool OwnKeys::isOwn(const QString &key) const
{
    return (m_prefixes.contains(directoryOf(key)) || m_prefixes.contains(key)) && m_layout.has(key);
}

bool OwnKeys::isWithin(const QList<KeyRange> &ranges) const
{
    const QMap<QString, Entry> &keys = overview().keys;
    return std::none_of(keys.keyBegin(), keys.keyEnd(), [&](const QString &key) {
        return isOwn(key) && intersected(ranges, rangeOfKey(key)).isEmpty();
    });
}

bool OwnKeys::hasOwnBelow(const QString &prefix) const
{
    const auto next = m_prefixes.lower_bound(prefix);
    return next != m_prefixes.end() && next->startsWith(prefix);
}

QList<KeyRange> OwnKeys::directories() const
{
    QList<KeyRange> all;
    for (const QString &prefix : m_prefixes)
        all += intersected(overview().ranges, rangeOf(prefix));
    return intersected(all, rangeOf({}));
}

/// For each other key, its topmost directory without an instance, or else the key itself.
QList<KeyRange> OwnKeys::foreignRanges() const
{
    QList<KeyRange> foreign;
    // Most programs begin their keys with a slash, and may start writing at any time.
    if (m_layout.prefix({}).isEmpty() && (m_prefixes.empty() || *m_prefixes.begin() >= u'0'))
        foreign.append({rangeOf({}).begin, "0"});
    for (auto each = overview().skipped.keyBegin(); each != overview().skipped.keyEnd(); ++each) {
        if (m_prefixes.contains(*each))
            continue;
        QList<KeyRange> unread{rangeOf(*each)};
        for (auto own = m_prefixes.lower_bound(*each);
             own != m_prefixes.end() && own->startsWith(*each); ++own)
            unread = subtracted(unread, rangeOf(*own));
        foreign += unread;
    }
    for (const Entry &entry : overview().keys) {
        const QString &key = entry.key;
        if (isOwn(key))
            continue;
        qsizetype slash = key.indexOf(u'/', 1);
        while (slash >= 0 && hasOwnBelow(key.first(slash + 1)))
            slash = key.indexOf(u'/', slash + 1);
        foreign += slash >= 0 ? rangeOf(key.first(slash + 1)) : rangeOfKey(key);
    }
    return intersected(foreign, rangeOf({}));
}

QList<KeyRange> OwnKeys::ranges(bool isTight) const
{
    QList<KeyRange> own;
    QList<KeyRange> unused;
    const QList<KeyRange> known = directories();
    const auto classify = [&](const KeyRange &range) {
        const auto first = std::ranges::upper_bound(known, range.begin, {}, &KeyRange::end);
        const auto last = range.end == rangeOf({}).end
                              ? known.end()
                              : std::ranges::lower_bound(known, range.end, {}, &KeyRange::begin);
        if (first >= last)
            unused += range;
        else
            own += isTight ? intersected({range}, {first->begin, (last - 1)->end}) : QList{range};
    };
    QList<KeyRange> rest = overview().ranges;
    const QList<KeyRange> foreign = foreignRanges();
    for (const KeyRange &hole : foreign) {
        rest = subtracted(rest, hole);
        while (!rest.isEmpty() && rest.constFirst().begin < hole.begin)
            classify(rest.takeFirst());
    }
    std::ranges::for_each(std::as_const(rest), classify);

    // A new name is the most likely between two that have little in common.
    std::ranges::stable_sort(unused, {}, [](const KeyRange &range) {
        return std::ranges::mismatch(range.begin, range.end).in1 - range.begin.begin();
    });
    if (!isTight)
        own += unused.first(std::min(unused.size(), maxUnusedRanges));
    if (own.isEmpty()) // a listing still has to report the revision
        return {rangeOfKey(GatewayJson::keyFrom(overview().ranges.first().begin))};
    return joined(intersected(own, rangeOf({})));
}

/// Where services alternate with other keys too often, the gaps with the fewest keys are read too.
QList<KeyRange> OwnKeys::joined(QList<KeyRange> ranges) const
{
    if (ranges.size() <= maxOwnRanges)
        return ranges;
    const QMap<QString, Entry> &keys = overview().keys;
    std::multimap<qsizetype, KeyRange> gaps;
    for (qsizetype i = 1; i < ranges.size(); ++i) {
        const KeyRange gap{ranges.at(i - 1).end, ranges.at(i).begin};
        qsizetype count = 0;
        const QString end = GatewayJson::keyFrom(gap.end);
        for (auto key = keys.lowerBound(GatewayJson::keyFrom(gap.begin));
             key != keys.end() && key->key < end; ++key)
            ++count;
        gaps.emplace(count, gap);
    }
    for (; std::ssize(gaps) >= maxOwnRanges; gaps.erase(gaps.begin()))
        ranges += intersected(overview().ranges, gaps.begin()->second);
    return intersected(ranges, rangeOf({}));
}

} // namespace EtcdRegistry
