// SPDX-License-Identifier: MIT
#include "cluster/keyscope.h"

#include "cluster/pastdetection.h"
#include "etcd/keyranges.h"
#include "etcd/rangesv3.h"
#include "etcd/storev3.h"
#include "layout/layouts.h"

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

    qsizetype pendingBytes() const override
    {
        qsizetype bytes = 0;
        for (const auto &part : m_parts)
            bytes += part->pendingBytes();
        return bytes;
    }

    /// A watch that was dropped may still receive events before it is deleted.
    bool isUsed() const { return isSignalConnected(QMetaMethod::fromSignal(&Watch::ended)); }

    void add(std::unique_ptr<Watch> part)
    {
        connect(part.get(), &Watch::opened, this, [this](qint64 revision) {
            if (++m_opened == m_parts.size())
                Q_EMIT opened(revision);
        });
        connect(part.get(), &Watch::events, this,
                [this, index = std::ssize(m_parts)](const QList<Event> &news, qint64 revision) {
                    if (!isUsed())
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

} // namespace

KeyScope::KeyScope(Connection &connection, const QString &prefix)
    : m_connection(connection)
    , m_prefix(prefix)
    , m_ownKeys(connection, layoutOf(connection.text()))
    , m_counts(connection)
{
    connect(&m_counts, &KeyCounts::surveyDue, this, &KeyScope::searchAgain);
    setRanges({rangeOf(prefix)});
    connect(&m_permissionsTimer, &QTimer::timeout, this, &KeyScope::checkPermissions);
}

bool KeyScope::narrowTo(const QString &prefix)
{
    if (prefix.size() <= m_prefix.size())
        return false;
    m_prefix = prefix;
    setRanges({rangeOf(prefix)});
    return true;
}

bool KeyScope::mayRead(const QString &key) const
{
    return !isPartial() || !intersected(m_permitted, rangeOfKey(key)).isEmpty();
}

bool KeyScope::mayReadAllBelow(const QString &prefix) const
{
    const KeyRange range = rangeOf(prefix);
    return !isPartial() || intersected(m_permitted, range) == intersected({range}, range);
}

bool KeyScope::needsSearch() const
{
    return isRootless(m_prefix) && m_connection.storeV3() && descriptionOf(m_connection.text());
}

bool KeyScope::isWatched() const
{
    return m_watch && static_cast<const MergedWatch *>(m_watch.data())->isUsed();
}

/// etcd refuses a read after a permission was revoked, but gives no sign of a new one.
void KeyScope::checkPermissions()
{
    if (!isPartial())
        return m_permissionsTimer.stop();
    m_connection.store().readable() | then(this, [this](const Result<QList<KeyRange>> &readable) {
        if (readable && isPartial() && intersected(*readable, rangeOf(m_prefix)) != m_permitted)
            Q_EMIT permissionsChanged();
    });
}

void KeyScope::setRanges(const QList<KeyRange> &ranges)
{
    if (m_watch && ranges == m_ranges)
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
                     if (ranges.isEmpty() || ranges.size() > m_maxPermittedRanges)
                         return ready(failure);
                     m_permitted = ranges;
                     m_permissionsTimer.start(permissionsInterval);
                     return excludeUnrelated(ranges);
                 });
    };
    return countKeys(*m_connection.calls(), all, 0) | then(this, narrow);
}

QFuture<Result<void>> KeyScope::excludeUnrelated(const QList<KeyRange> &readable)
{
    if (!needsSearch())
        setRanges(readable);
    if (!needsSearch() || (isWatched() && readable == m_searched))
        return ready(Result<void>());
    return search(readable) | then(this, [this](const Result<void> &searched) {
               if (searched) {
                   m_searched = m_ownKeys.overview().ranges;
                   setRanges(m_ownKeys.ranges(m_intrusions > 1));
                   countOutside(true);
               }
               return searched;
           });
}

QFuture<Result<void>> KeyScope::search(const QList<KeyRange> &readable)
{
    m_counts.stop();
    return m_searchWaiters.wait([&] {
        m_ownKeys.search(readable)
            | then(this, [this](const Result<void> &searched) { m_searchWaiters.tell(searched); });
    });
}

void KeyScope::countOutside(bool hadNews)
{
    KeySurvey::Overview outside = m_ownKeys.overview();
    for (const KeyRange &range : std::as_const(m_ranges))
        outside.ranges = subtracted(outside.ranges, range);
    if (!outside.ranges.isEmpty())
        m_counts.start(outside, hadNews);
}

void KeyScope::searchAgain()
{
    if (!needsSearch() || m_searched.isEmpty())
        return;
    const auto compare = [this](const Result<void> &) {
        if (m_ownKeys.isWithin(m_ranges))
            countOutside(false);
        else
            Q_EMIT outdated();
    };
    search(m_searched) | then(this, compare);
}

/// Another program may start writing to key space that was unused.
void KeyScope::noteWrites(const QList<Event> &events)
{
    constexpr qsizetype maxForeignBytes = 32 * 1024;
    for (const Event &event : events) {
        if (event.kind != Event::Kind::Put)
            continue;
        if (layoutOf(m_connection.text()).owns(event.entry))
            m_ownKeys.add(event.entry.key);
        else
            m_foreignBytes += event.entry.key.size() + event.entry.value.size();
    }
    // The limit grows, as keys in a service's own directory cannot be left out.
    if (m_foreignBytes > maxForeignBytes << m_intrusions) {
        m_foreignBytes = 0;
        ++m_intrusions;
        Q_EMIT outdated();
    }
}

QFuture<Result<QList<KeyRange>>> KeyScope::rangesAt(qint64 revision)
{
    using Ranges = Result<QList<KeyRange>>;
    if (!needsSearch() || m_searched == m_ranges)
        return ready(Ranges(m_ranges));
    if (m_searched.isEmpty())
        return ready(Ranges(Error{.code = Error::Code::Unavailable}));
    const auto past = std::make_shared<OwnKeys>(m_connection, layoutOf(m_connection.text()));
    past->add(m_ownKeys);
    return past->search(m_searched, revision)
           | then(this, [this, past](const Result<void> &searched) -> Ranges {
                 if (!searched)
                     return searched.error();
                 m_pastSurveyCost += surveyCost(past->overview());
                 // Unused key space counts only if it was unused both then and now.
                 QList<KeyRange> ranges;
                 const QList<KeyRange> earlier = past->ranges(false);
                 const QList<KeyRange> wanted = m_ranges + past->directories();
                 for (const KeyRange &range : earlier)
                     ranges += intersected(wanted, range);
                 return ranges.isEmpty() ? past->ranges(true) : ranges;
             });
}

QFuture<Result<Listing>> KeyScope::list(std::shared_ptr<PageReader> reader)
{
    if (!m_connection.storeV3())
        return m_connection.store().list(m_prefix);
    if (const LayoutDescription *about = descriptionOf(m_connection.text());
        about && about->readsOtherKeys())
        reader.reset();
    const auto resolveAndList = [this, reader] {
        return resolve() | then(this, [this, reader](const Result<void> &resolved) {
                   return resolved ? listRanges(reader) : ready(Result<Listing>(resolved.error()));
               });
    };
    if ((needsSearch() && !isWatched()) || isPartial())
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
        merged->add(store->watch(endpoint, m_ranges.at(i),
                                 revision == 0 ? 0 : std::max(revision, m_reached->at(i) + 1)));
    if (needsSearch())
        connect(merged.get(), &Watch::events, this, &KeyScope::noteWrites, Qt::QueuedConnection);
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

QFuture<Result<Listing>> KeyScope::listWhole()
{
    if (!needsSearch())
        return m_connection.store().list(m_prefix);
    return list() | then(this, [this](const Result<Listing> &listing) {
               return isPartial() ? m_connection.store().list(m_prefix) : ready(listing);
           });
}

QFuture<Result<Listing>> listOwnKeys(Connection &connection, const QString &prefix,
                                     QObject *context)
{
    const auto scope = std::make_shared<KeyScope>(connection, prefix);
    return scope->listWhole()
           | then(context, [scope](const Result<Listing> &listing) { return listing; });
}

} // namespace EtcdRegistry
