// SPDX-License-Identifier: MIT
#include "model/sharing/sharedreader.h"

#include "layout/layouts.h"
#include "layout/succession.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr auto sharedPollInterval = 10s;
constexpr qsizetype maxRecalledRegistries = 32; ///< each takes a watch

SharedReader::SharedReader(Connection &first, History &history, std::function<Scope()> scope)
    : m_history(history)
    , m_scope(std::move(scope))
    , m_keys(first, SharedKeys::Access::Read)
    , m_cache(std::make_shared<SegmentCache>())
{
    m_history.awaitShared();
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { read(); });
}

void SharedReader::start()
{
    if (std::exchange(m_isStarted, true))
        return;
    if (const QString folder = m_scope().cacheFolder; !folder.isEmpty())
        m_history.store().run([folder](HistoryStore &) { SegmentCache::pruneOutdated(folder); });
    read();
}

void SharedReader::setWatching(bool isWatching)
{
    m_watchedSince = isWatching ? std::min(m_watchedSince, QDateTime::currentMSecsSinceEpoch())
                                : HealthClock::never;
}

void SharedReader::read(int attempt)
{
    // The machine may have been suspended.
    if (const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        std::abs(now - std::exchange(m_lastRead, now)) > inMs(2 * sharedPollInterval))
        m_watchedSince = std::max(m_watchedSince, now);
    const Scope scope = m_scope();
    m_keys.list(scope.shown.keys()) | then(this, [=, this](const Result<QList<Entry>> &keys) {
        if (!keys && keys.error().retryable())
            return fail(keys.error());
        QList<Entry> listed = keys ? *keys : QList<Entry>();
        m_history.store().run(
            [cache = m_cache, listed, folder = scope.cacheFolder](HistoryStore &) {
                cache->setFolder(folder);
                cache->prune(listed);
            });
        listed.removeIf([&scope](const Entry &each) {
            const RegistryId registry = registryOfSegment(each.key);
            return registry.isNull() || !checkLayout({.layout = registry.layout()})
                   || !scope.covers(registry);
        });
        if (!keys && !m_hasSegments) // each attempt may be a failed login
            return finish({}, false, 10min);
        fetch(listed, scope, attempt);
    });
}

void SharedReader::fetch(const QList<Entry> &listed, const Scope &scope, int attempt)
{
    HistoryStore &store = m_history.store();
    const auto mirror = [cache = m_cache, listed](HistoryStore &) { return cache->mirror(listed); };
    if (listed.isEmpty() && !m_hasSegments)
        return finish({}, false, 1min);
    m_hasSegments = !listed.isEmpty();
    store.run(mirror) | then(this, [=, this, &store](const QStringList &missing) {
        m_keys.fetch(missing) | then(this, [=, this, &store](const Result<QList<Entry>> &fetched) {
            if (!fetched)
                return fail(fetched.error());
            store.run([cache = m_cache, fetched](HistoryStore &) {
                cache->add(*fetched);
                return cache->lastLease();
            }) | then(this, [=, this](qint64 lease) {
                // The writer has merged some since they were listed.
                fetched->size() < missing.size() && attempt < 2 ? read(attempt + 1)
                                                                : update(scope, lease);
            });
        });
    });
}

void SharedReader::update(const Scope &scope, qint64 lease)
{
    using Ranges = Result<QList<KeyRange>>;
    const auto readable =
        std::ranges::count(scope.shown, true) > 0 || m_history.shared().recorder.isEmpty()
            ? m_keys.store().readable()
            : ready(Ranges(QList<KeyRange>()));
    const auto lock = lease == 0 ? ready(Result<LeaseTime>(Error{.code = Error::Code::NotFound}))
                                 : m_keys.store().timeToLive(lease);
    m_clockAhead = clockAheadOf(scope.nodes, m_clockAhead);
    const auto apply = [=, this] {
        const Ranges ranges = readable.result();
        const SharedHistory::Context context{.clusterId = m_keys.clusterId(),
                                             .clockAhead = m_clockAhead,
                                             .liveLease = lock.result() ? lease : 0,
                                             .readable = ranges ? *ranges : QList<KeyRange>(),
                                             .watchedSince = m_watchedSince};
        return m_history.store().run([cache = m_cache, context](HistoryStore &store) {
            const bool hasNews = store.shared().update(cache->segments(), context);
            return std::pair(store.shared().status(), hasNews);
        });
    };
    whenAll(QList{QFuture<void>(readable), QFuture<void>(lock)}, this) | then(this, apply)
        | then(this, [this](const std::pair<SharedStatus, bool> &result) {
              finish(result.first, result.second, sharedPollInterval);
          });
}

void SharedReader::finish(const SharedStatus &status, bool hasNews, std::chrono::seconds pause)
{
    if (status.registries != m_history.shared().registries) {
        QList<RegistryId> registries = status.registries.mid(0, maxRecalledRegistries);
        registries.removeIf([](RegistryId each) { return successorOf(each) != each; });
        Q_EMIT registriesFound(registries);
    }
    m_history.setShared(status, hasNews);
    m_timer.start(pause);
}

/// What was read stays in use. An outage is only worth a word if it hides a shared history.
void SharedReader::fail(const Error &error)
{
    SharedStatus status = m_history.shared();
    if (m_hasSegments && status.recorder.isEmpty())
        status.warning = tr("The shared history could not be read. %1").arg(error.message());
    finish(status, false, sharedPollInterval);
}

} // namespace EtcdRegistry
