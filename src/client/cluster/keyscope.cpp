// SPDX-License-Identifier: MIT
#include "cluster/keyscope.h"

#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/storev3.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"

#include <QMetaMethod>

#include <algorithm>
#include <vector>

namespace EtcdRegistry {

constexpr std::chrono::seconds permissionsInterval{10};

namespace {

/// One watch for each range. It opens when all have opened, and ends with the first that ends.
class MergedWatch : public Watch
{
public:
    MergedWatch(std::shared_ptr<QList<qint64>> reached, qint64 known)
        : m_reached(std::move(reached))
        , m_known(known)
    {}

    QUrl endpoint() const override { return m_parts.front()->endpoint(); }
    bool detectsSilence() const override
    {
        return std::ranges::all_of(m_parts, &Watch::detectsSilence);
    }

    void add(std::unique_ptr<Watch> part)
    {
        connect(part.get(), &Watch::opened, this, [this](qint64 revision) {
            if (++m_opened == m_parts.size())
                Q_EMIT opened(revision);
        });
        connect(part.get(), &Watch::events, this,
                [this, index = std::ssize(m_parts)](const QList<Event> &news, qint64 revision) {
                    // A watch that was dropped may still receive events before it is deleted.
                    if (!isSignalConnected(QMetaMethod::fromSignal(&Watch::events)))
                        return;
                    (*m_reached)[index] = revision;
                    Q_EMIT events(news, std::max(m_known, std::ranges::min(*m_reached)));
                });
        connect(part.get(), &Watch::ended, this, [this](const WatchEnd &end) {
            for (const auto &each : m_parts)
                each->disconnect(this);
            Q_EMIT ended(end);
        });
        m_parts.push_back(std::move(part));
    }

private:
    std::vector<std::unique_ptr<Watch>> m_parts;
    std::shared_ptr<QList<qint64>> m_reached;
    qint64 m_known;
    size_t m_opened = 0;
};

/// Whether a subtree is large enough to be worth another watch, and its first entry is not ours.
bool isLargeAndUnrelated(const Listing &head, const Layout &layout)
{
    if (head.entries.isEmpty())
        return false;
    const Entry &first = head.entries.first();
    if (!first.key.startsWith(nativeLayout().prefix({})))
        return head.count >= 100 && (!descriptionOf(layout.id(Api::V3)) || !layout.owns(first));
    // Other frameworks are often configured to use the native root too.
    return head.count >= 1000
           && nativeLayout().decode(first, Api::V3, {}).problem == Instance::Problem::None;
}

bool areSameRanges(const QList<KeyRange> &some, const QList<KeyRange> &others)
{
    return std::ranges::equal(some, others, [](const KeyRange &a, const KeyRange &b) {
        return a.begin == b.begin && a.end == b.end;
    });
}

} // namespace

KeyScope::KeyScope(Connection &connection, const QString &prefix)
    : m_connection(connection)
    , m_prefix(prefix)
    , m_needsResolving(isRootless(prefix))
{
    setRanges({rangeOf(prefix)});
    connect(&m_permissionsTimer, &QTimer::timeout, this, &KeyScope::checkPermissions);
}

bool KeyScope::narrowTo(const QString &prefix)
{
    if (prefix.size() <= m_prefix.size())
        return false;
    m_prefix = prefix;
    m_needsResolving = false;
    setRanges({rangeOf(prefix)});
    return true;
}

bool KeyScope::covers(const QString &key) const
{
    const QByteArray bytes = GatewayJson::bytesOf(key);
    return !m_connection.storeV3() || !intersected(m_ranges, {bytes, bytes + '\0'}).isEmpty();
}

/// etcd refuses a read after a permission was revoked, but gives no sign of a new one.
void KeyScope::checkPermissions()
{
    if (!isPartial())
        return m_permissionsTimer.stop();
    m_connection.store().readable() | then(this, [this](const Result<QList<KeyRange>> &readable) {
        if (readable && isPartial()
            && !areSameRanges(intersected(*readable, rangeOf(m_prefix)), m_permitted))
            Q_EMIT permissionsChanged();
    });
}

void KeyScope::setRanges(const QList<KeyRange> &ranges)
{
    if (m_watch && areSameRanges(ranges, m_ranges))
        return;
    m_ranges = ranges;
    m_reached = std::make_shared<QList<qint64>>(ranges.size(), 0);
    if (m_watch) { // it has the former ranges
        Q_EMIT m_watch->ended(
            {WatchEnd::Reason::Refused,
             {.code = Error::Code::PermissionDenied, .endpoint = m_watch->endpoint().toString()}});
    }
}

QFuture<Result<void>> KeyScope::resolve()
{
    const KeyRange all = rangeOf(m_prefix);
    const auto narrow = [this, all](const Result<Listing> &probe) {
        if (probe) {
            m_permitted.clear();
            return excludeUnrelated({all});
        }
        const Result<void> failure = probe.error();
        if (probe.error().code != Error::Code::PermissionDenied)
            return ready(failure);
        return m_connection.store().readable()
               | then(this, [=, this](const Result<QList<KeyRange>> &readable) {
                     if (!readable && readable.error().retryable())
                         return ready(Result<void>(readable.error()));
                     const auto ranges = readable ? intersected(*readable, all) : QList<KeyRange>();
                     if (ranges.isEmpty())
                         return ready(failure);
                     m_permitted = ranges;
                     m_permissionsTimer.start(permissionsInterval);
                     return excludeUnrelated(ranges);
                 });
    };
    return m_connection.store().peek(all.begin, all.end, 1, false) | then(this, narrow);
}

QFuture<Result<void>> KeyScope::excludeUnrelated(const QList<KeyRange> &readable)
{
    QList<KeyRange> subtrees;
    if (isRootless(m_prefix)) {
        for (const QString &prefix : knownPrefixes())
            subtrees += intersected(readable, rangeOf(prefix));
        subtrees += intersected(readable, rangeOf(nativeLayout().prefix({})));
    }
    const auto exclude = [=, this](const QList<Result<Listing>> &heads) {
        QList<KeyRange> ranges = readable;
        for (qsizetype i = 0; i < heads.size(); ++i) {
            if (heads[i] && isLargeAndUnrelated(*heads[i], layoutOf(m_connection.text())))
                ranges = subtracted(ranges, subtrees[i]);
        }
        m_needsResolving = false;
        setRanges(ranges.isEmpty() ? readable : ranges);
        return Result<void>();
    };
    return firstEntries(m_connection, subtrees, this) | then(this, exclude);
}

QFuture<Result<Listing>> KeyScope::list(std::shared_ptr<PageReader> reader)
{
    if (!m_connection.storeV3())
        return m_connection.store().list(m_prefix);
    if (const LayoutDescription *about = descriptionOf(m_connection.text());
        about && !about->siblings.isEmpty())
        reader.reset();
    const auto resolveAndList = [this, reader] {
        return resolve() | then(this, [this, reader](const Result<void> &resolved) {
                   // Without a leader, one node can still list what it has.
                   return resolved || resolved.error().code == Error::Code::NoLeader
                              ? listRanges(reader)
                              : ready(Result<Listing>(resolved.error()));
               });
    };
    if ((m_needsResolving && !m_watch) || isPartial())
        return resolveAndList();
    return listRanges(reader) | then(this, [resolveAndList](const Result<Listing> &listing) {
               const bool isDenied =
                   !listing && listing.error().code == Error::Code::PermissionDenied;
               return isDenied ? resolveAndList() : ready(listing);
           });
}

QFuture<Result<Listing>> KeyScope::listRanges(const std::shared_ptr<PageReader> &reader)
{
    // The listing covers all earlier events, and may be of a rebuilt store with lower revisions.
    const auto forget = [reached = m_reached, before = *m_reached](const Result<Listing> &listing) {
        for (qsizetype i = 0; listing && !listing->noLeader && i < before.size(); ++i) {
            if (reached->at(i) == before[i])
                (*reached)[i] = 0;
        }
        return listing;
    };
    return m_connection.storeV3()->list(m_ranges, reader) | then(this, forget);
}

std::unique_ptr<Watch> KeyScope::watch(const QUrl &endpoint, qint64 revision)
{
    StoreV3 *store = m_connection.storeV3();
    if (!store)
        return m_connection.store().watch(endpoint, m_prefix, revision);
    auto merged = std::make_unique<MergedWatch>(m_reached, revision - 1);
    for (qsizetype i = 0; i < m_ranges.size(); ++i)
        merged->add(
            store->watch(endpoint, m_ranges.at(i), std::max(revision, m_reached->at(i) + 1)));
    m_watch = merged.get();
    return merged;
}

QFuture<Result<Fingerprint>> KeyScope::fingerprint(qint64 sinceRevision, bool withNewest)
{
    StoreV3 *store = m_connection.storeV3();
    if (!store)
        return m_connection.store().fingerprint(m_prefix, sinceRevision);
    QList<QFuture<Result<Fingerprint>>> parts;
    for (qsizetype i = 0; i < m_ranges.size(); ++i) {
        const qint64 known = std::max(sinceRevision, m_reached->at(i));
        parts +=
            store->fingerprint(m_ranges.at(i), withNewest ? std::optional(known) : std::nullopt);
    }
    const auto sum = [reached = m_reached](const QList<Result<Fingerprint>> &done) {
        qint64 count = 0;
        qint64 newest = 0;
        for (qsizetype i = 0; i < done.size(); ++i) {
            if (!done[i])
                return done[i];
            count += done[i]->count;
            if (done[i]->newest > reached->at(i))
                newest = std::max(newest, done[i]->newest);
        }
        // The ranges are read at different moments, and only the earliest holds for all.
        Fingerprint all = **std::ranges::min_element(
            done, {}, [](const Result<Fingerprint> &part) { return part->revision; });
        all.count = count;
        all.newest = newest;
        return Result<Fingerprint>(all);
    };
    return whenAll(parts, this) | then(this, sum);
}

QFuture<QList<Result<Listing>>> firstEntries(Connection &connection, const QList<KeyRange> &ranges,
                                             QObject *context)
{
    using Heads = QList<Result<Listing>>;
    const qsizetype count =
        std::min<qsizetype>(ranges.size(), connection.transport().readsAtOnce());
    QList<QFuture<Result<Listing>>> batch;
    for (qsizetype i = 0; i < count; ++i)
        batch += connection.store().peek(ranges[i].begin, ranges[i].end, 1, true);
    const auto goOn = [&connection, context, rest = ranges.sliced(count)](const Heads &heads) {
        const bool isCutOff = std::ranges::all_of(
            heads, [](const Result<Listing> &head) { return !head && head.error().retryable(); });
        if (rest.isEmpty() || isCutOff)
            return ready(heads);
        return firstEntries(connection, rest, context)
               | then(context, [heads](const Heads &more) { return heads + more; });
    };
    return whenAll(batch, context) | then(context, goOn);
}

} // namespace EtcdRegistry
