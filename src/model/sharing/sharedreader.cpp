// SPDX-License-Identifier: MIT
#include "model/sharing/sharedreader.h"

#include "base/plaintext.h"
#include "etcd/keyranges.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "model/base/shellword.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr auto sharedPollInterval = 10s;
constexpr qsizetype maxRecalledRegistries = 32; ///< each takes a watch

/// One round of requests.
struct SharedReader::Reading
{
    Scope scope{};
    int attempt = 0;
    QList<Entry> segments{}; ///< without values
    QList<RegistryId> tooLarge{};
    QStringList notices{};
    QFuture<Result<QList<Entry>>> answers{}; ///< those that have changed
    QFuture<Result<QList<KeyRange>>> readable{};
};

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

void SharedReader::readNow()
{
    if (m_timer.isActive())
        m_timer.start(0ms);
    else
        m_wantedPause = 0ms;
}

/// A v2 test is marked a moment after its key appears, and must be known before it can be late.
void SharedReader::expectTestMark()
{
    constexpr auto minPause = 3s;
    if (!m_hasSegments)
        return;
    const auto pause = std::clamp<std::chrono::milliseconds>(
        minPause - 1ms * (QDateTime::currentMSecsSinceEpoch() - m_lastRead), 1s, minPause);
    if (!m_timer.isActive())
        m_wantedPause = std::min(m_wantedPause.value_or(pause), pause);
    else if (m_timer.remainingTimeAsDuration() > pause)
        m_timer.start(pause);
    else // the next reading may be too early for this mark
        m_wantedPause =
            std::min<std::chrono::milliseconds>(m_wantedPause.value_or(minPause), minPause);
}

void SharedReader::setWatching(bool isWatching)
{
    m_mayBeRestored |= !isWatching && m_watchedSince != HealthClock::never;
    m_watchedSince = isWatching ? std::min(m_watchedSince, QDateTime::currentMSecsSinceEpoch())
                                : HealthClock::never;
}

void SharedReader::read(int attempt)
{
    // The machine may have been suspended.
    if (const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        std::abs(now - std::exchange(m_lastRead, now)) > inMs(2 * sharedPollInterval))
        m_watchedSince = std::max(m_watchedSince, now);
    const auto reading = std::make_shared<Reading>(Reading{.scope = m_scope(), .attempt = attempt});
    m_clockAhead = clockAheadOf(reading->scope.nodes, m_clockAhead);
    m_keys.list(reading->scope.shown.keys())
        | then(this, [this, reading](const Result<SharedListing> &listed) {
              if (!listed && listed.error().retryable())
                  return fail(listed.error());
              const bool hadKeys = m_hasKeys;
              select(*reading, listed ? *listed : SharedListing());
              if (m_hasKeys || hadKeys)
                  return fetch(reading);
              finish({}, false, listed ? 1min : 10min); // each attempt may be a failed login
          });
}

/// Keeps what the session covers, and begins to fetch the answers.
void SharedReader::select(Reading &reading, SharedListing listed)
{
    const Scope &scope = reading.scope;
    m_history.store().run(
        [cache = m_cache, all = listed.segments, folder = scope.cacheFolder](HistoryStore &) {
            cache->setFolder(folder);
            cache->prune(all);
        });
    const auto isWanted = [&scope](RegistryId registry) {
        return !registry.isNull() && checkLayout({.layout = registry.layout()})
               && scope.covers(registry);
    };
    QList<RegistryId> withHistory = listed.segmentKeys().keys();
    withHistory.removeIf(std::not_fn(isWanted));
    for (const RegistryId registry : std::as_const(withHistory)) {
        if (listed.truncated.contains(sharedPrefixOf(registry)))
            reading.tooLarge += registry;
        if (const QString prefix = answersPrefixOf(registry);
            intersected(listed.ranges, rangeOf(prefix)).isEmpty())
            reading.notices +=
                tr("This user may not read the team's answers, so alarms that were accepted stay. "
                   "To allow it, run: %1")
                    .arg(plainLine(u"etcdctl role grant-permission ROLE read --prefix "_s
                                   + shellWord(prefix)));
    }
    if (listed.truncated.contains(answersPrefix))
        reading.notices += tr("Shared answers beyond 10,000 keys are ignored. Delete those below "
                              "%1 that are no longer needed.")
                               .arg(answersPrefix);
    listed.segments.removeIf([&](const Entry &each) {
        const RegistryId registry = registryOfSegment(each.key);
        return !withHistory.contains(registry) || reading.tooLarge.contains(registry);
    });
    QString prefix; // of the last key, as most have the same
    bool isPrefixWanted = false;
    listed.answers.removeIf([&](const Entry &each) {
        if (prefix.isEmpty() || !each.key.startsWith(prefix)) {
            const RegistryId registry = registryOfAnswer(each.key);
            prefix = registry.isNull() ? QString() : answersPrefixOf(registry);
            isPrefixWanted = isWanted(registry);
        }
        return !isPrefixWanted;
    });
    m_hasSegments = !withHistory.isEmpty();
    m_hasKeys = m_hasSegments || !listed.answers.isEmpty();

    // After its first readings, such a session has all that the history can add.
    const bool hasAllEvents = m_forgetsEvents && m_status.marks.empty()
                              && m_lastRead - m_watchedSince > inMs(3 * sharedPollInterval);
    reading.segments = hasAllEvents ? QList<Entry>() : listed.segments;
    if (std::exchange(m_mayBeRestored, false))
        m_answers = {};
    reading.answers = m_keys.fetchAnswers(listed.answers, m_answers.mirror(listed.answers));
    // A registry that is not shown yet may turn out to be readable only in part.
    const bool needsRanges =
        m_hasKeys
        && (std::ranges::count(scope.shown, true) > 0
            || (m_status.scopes.isEmpty() && m_records.answers.empty() && !hasAllEvents));
    reading.readable =
        needsRanges ? m_keys.store().readable() : ready(Result<QList<KeyRange>>(QList<KeyRange>()));
}

void SharedReader::fetch(const ReadingPtr &reading)
{
    HistoryStore &store = m_history.store();
    const auto mirror = [cache = m_cache, listed = reading->segments](HistoryStore &) {
        return cache->mirror(listed);
    };
    store.run(mirror) | then(this, [=, this, &store](const QStringList &missing) {
        m_keys.fetch(missing) | then(this, [=, this, &store](const Result<QList<Entry>> &fetched) {
            if (!fetched)
                return fail(fetched.error());
            store.run([cache = m_cache, fetched](HistoryStore &) {
                cache->add(*fetched);
                return std::pair(cache->lastLease(), cache->oversized());
            }) | then(this, [=, this](const std::pair<qint64, QList<RegistryId>> &cached) {
                reading->tooLarge += cached.second;
                // The writer has merged some since they were listed.
                if (fetched->size() < missing.size() && reading->attempt < 2)
                    return read(reading->attempt + 1);
                update(reading, cached.first);
            });
        });
    });
}

void SharedReader::update(const ReadingPtr &reading, qint64 lease)
{
    const auto lock = lease == 0 ? ready(Result<LeaseTime>(Error{.code = Error::Code::NotFound}))
                                 : m_keys.store().timeToLive(lease);
    const auto apply = [=, this] {
        const Result<QList<KeyRange>> ranges = reading->readable.result();
        if (const Result<LeaseTime> time = lock.result(); time || !time.error().retryable())
            m_liveLease = time ? lease : 0;
        const SharedHistory::Context context{.clusterId = m_keys.clusterId(),
                                             .clockAhead = m_clockAhead,
                                             .knowsClock = hasClock(reading->scope.nodes),
                                             .liveLease = m_liveLease,
                                             .readable = ranges ? *ranges : QList<KeyRange>(),
                                             .watchedSince = m_watchedSince};
        return m_history.store().run([cache = m_cache, context](HistoryStore &store) {
            const bool hasNews = store.shared().update(cache->segments(), context);
            return std::pair(store.shared().status(), hasNews);
        });
    };
    const auto conclude = [this, reading](const std::pair<SharedStatus, bool> &result) {
        SharedStatus status = result.first;
        if (!reading->tooLarge.isEmpty())
            status.warning = tooLargeText(reading->tooLarge.constFirst());
        publishRecords(*reading, status);
        finish(status, result.second || status.isAbandoned != m_status.isAbandoned,
               sharedPollInterval);
    };
    whenAll(QList{QFuture<void>(reading->readable), QFuture<void>(lock)}, this) | then(this, apply)
        | then(this, [this, reading, conclude](const std::pair<SharedStatus, bool> &result) {
              reading->answers
                  | then(this, [=](const Result<QList<Entry>> &) { conclude(result); });
          });
}

/// After an error the former records stay.
void SharedReader::publishRecords(Reading &reading, SharedStatus &status)
{
    const Result<QList<Entry>> fetched = reading.answers.result();
    if (!fetched) {
        status.warning = (status.warnings() << tr("The shared answers could not be read. %1")
                                                   .arg(fetched.error().message()))
                             .join(u' ');
        return;
    }
    m_answers.add(*fetched);
    auto [records, notices] = m_answers.contents(m_clockAhead);
    status.notices = reading.notices + notices;
    for (const auto &[id, marks] : status.marks)
        records.answers[id].complete(marks);

    // A service that the session can't list would seem to be below its minimum.
    const Result<QList<KeyRange>> readable = reading.readable.result();
    std::erase_if(records.answers, [&](const auto &each) {
        const ServiceId &id = each.first;
        if (each.second.setting.value.isPattern)
            return false;
        const bool mayBeHidden =
            reading.scope.shown.value(id.registry, readable && !readable->isEmpty());
        return reading.scope.isOutside(id)
               || (mayBeHidden && readable && each.second.setting.value.minimum > 0
                   && intersected(*readable,
                                  rangeOf(layoutOf(id.registry).prefix(id.nameSpace, id.name)))
                          .isEmpty());
    });
    m_history.store().run(
        [tests = records.tests](HistoryStore &store) { store.shared().setTests(tests); });
    if (std::exchange(m_records, records) != records)
        Q_EMIT recordsChanged(records);
}

void SharedReader::finish(const SharedStatus &status, bool hasNews, std::chrono::seconds pause)
{
    m_status = status;
    QList<RegistryId> registries = status.registries;
    for (const auto &[id, answer] : m_records.answers) {
        if (answer.setting.value.minimum > 0 && !registries.contains(id.registry))
            registries += id.registry;
    }
    if (std::exchange(m_found, registries) != registries) {
        registries = registries.mid(0, maxRecalledRegistries);
        registries.removeIf([](RegistryId each) { return successorOf(each) != each; });
        Q_EMIT registriesFound(registries);
    }
    m_timer.start(std::exchange(m_wantedPause, {}).value_or(pause));
    m_history.setShared(status, hasNews);
}

/// What was read stays in use. An outage is only worth a word if it hides something shared.
void SharedReader::fail(const Error &error)
{
    SharedStatus status = m_status;
    if (m_hasKeys && status.scopes.isEmpty() && m_records.answers.empty())
        status.warning = tr("The shared history could not be read. %1").arg(error.message());
    finish(status, false, sharedPollInterval);
}

} // namespace EtcdRegistry
