// SPDX-License-Identifier: MIT
#include "keys/pagerv3.h"

#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"

namespace EtcdRegistry {

namespace V3 = ApiV3;
using GatewayJson::bytesOf;

constexpr int childrenPerPage = 500;
constexpr int keysPerScanPage = 2000;
constexpr int minValuesPerPage = 4; // each can have 1.5 MB

PagerV3::PagerV3(KeyspaceV3 &keyspace, const QString &prefix, Mode mode)
    : m_keyspace(keyspace)
    , m_prefix(prefix)
    , m_mode(mode)
    , m_unread{rangeOf(prefix)}
    , m_limit(mode == Mode::Children ? childrenPerPage
              : mode == Mode::Keys   ? keysPerScanPage
                                     : minValuesPerPage)
{}

QFuture<Result<KeyPage>> PagerV3::next()
{
    if (m_mode != Mode::Children && !m_total) {
        return m_keyspace.count(m_prefix) | then(this, [this](const Result<qint64> &count) {
                   if (!count)
                       return ready(Result<KeyPage>(count.error()));
                   m_total = *count;
                   return next();
               });
    }
    if (m_unread.isEmpty() && m_wasAnyReadable)
        return ready(Result<KeyPage>(take({})));
    if (m_unread.isEmpty()) {
        m_unread = {rangeOf(m_prefix)}; // for another try
        return ready(Result<KeyPage>(std::exchange(m_denial, std::nullopt).value_or(Error())));
    }
    return m_keyspace.range(m_unread.first(), {{V3::Range::limit, m_limit},
                                               {V3::Range::revision, m_revision},
                                               {V3::Range::keysOnly, m_mode != Mode::Values}})
           | then(this, [this](const Result<Listing> &listing) {
                 return listing ? ready(Result<KeyPage>(take(*listing))) : recover(listing.error());
             });
}

QFuture<Result<KeyPage>> PagerV3::recover(const Error &error)
{
    if (error.code == Error::Code::PermissionDenied && !m_denial) {
        return m_keyspace.readableIn(rangeOf(m_prefix))
               | then(this, [this, error](const QList<KeyRange> &readable) {
                     m_denial = error;
                     m_unread =
                         intersected(readable, {m_unread.first().begin, m_unread.last().end});
                     return next();
                 });
    }
    if (error.code == Error::Code::PermissionDenied)
        m_unread.removeFirst();
    else if ((isCompacted(error) || isFutureRevision(error)) && m_revision != 0)
        m_revision = 0;
    else if (error.code == Error::Code::Protocol && m_mode == Mode::Values
             && m_limit > minValuesPerPage)
        m_limit = minValuesPerPage; // the response may have been too large
    else
        return ready(Result<KeyPage>(error));
    return next();
}

KeyPage PagerV3::take(const Listing &listing)
{
    m_wasAnyReadable = true;
    if (m_revision == 0)
        m_revision = listing.revision;
    if (m_firstRevision == 0)
        m_firstRevision = listing.revision;
    KeyPage page{.total = m_total.value_or(0),
                 .revision = m_firstRevision,
                 .isRestricted = m_denial.has_value(),
                 .isStale = listing.noLeader.has_value()};
    for (const Entry &entry : listing.entries) {
        const QString directory =
            m_mode == Mode::Children ? childDirectory(m_prefix, entry.key) : QString();
        if (directory.isEmpty())
            page.items.append({.entry = entry});
        else if (!page.items.isEmpty() && page.items.last().entry.key == directory)
            ++page.items.last().count;
        else
            page.items.append({.entry = {.key = directory}, .isDirectory = true, .count = 1});
    }

    const bool hasMore = !listing.entries.isEmpty() && listing.count > listing.entries.size();
    if (hasMore)
        m_unread.first().begin = bytesOf(listing.entries.last().key) + '\0';
    else if (!m_unread.isEmpty())
        m_unread.removeFirst();
    const bool skips = !page.items.isEmpty() && page.items.last().isDirectory;
    if (skips) {
        const KeyRange directory = rangeOf(page.items.last().entry.key);
        if (!intersected(m_unread, directory).isEmpty()) {
            page.items.last().count = -1;
            m_unread = intersected(m_unread, {directory.end, rangeOf({}).end});
        }
    }
    if (hasMore && !m_unread.isEmpty())
        narrow(listing, skips);
    if (m_mode == Mode::Values)
        adaptLimit(listing.entries);
    page.isLast = m_unread.isEmpty();
    return page;
}

/// etcd counts the whole range for each page, which takes 0.1 s or more for a million keys. So the
/// keys that resemble the last ones get a range of their own.
void PagerV3::narrow(const Listing &listing, bool hasSkipped)
{
    const QByteArray last = bytesOf(listing.entries.last().key);
    QByteArray before = std::exchange(m_lastKey, last);
    if (before.isEmpty())
        before = bytesOf(listing.entries.first().key);
    if (constexpr qint64 cheapToCount = 50'000; listing.count < cheapToCount)
        return;
    const qsizetype common = std::ranges::mismatch(last, before).in1 - last.begin();
    const QByteArray end =
        GatewayJson::prefixEnd(last.first(std::max<qsizetype>(common - (hasSkipped ? 0 : 1), 0)));
    const KeyRange range = m_unread.first();
    const bool isOpen = range.end == rangeOf({}).end;
    if (end > range.begin && (isOpen || end < range.end)) {
        m_unread.first().begin = end;
        m_unread.prepend({range.begin, end});
    }
}

void PagerV3::adaptLimit(const QList<Entry> &entries)
{
    constexpr qsizetype bytesPerPage = 1 << 20;
    qsizetype bytes = 1;
    for (const Entry &entry : entries)
        bytes += entry.key.size() + entry.value.size();
    if (!entries.isEmpty()) {
        m_limit = int(std::clamp<qsizetype>(bytesPerPage * entries.size() / bytes, minValuesPerPage,
                                            std::min(4 * m_limit, keysPerScanPage / 2)));
    }
}

} // namespace EtcdRegistry
