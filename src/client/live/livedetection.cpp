// SPDX-License-Identifier: MIT
#include "live/livedetection.h"

#include "layout/layouts.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto searchPause = 4s;
constexpr auto searchPauseWithoutWatch = 60s;

LiveDetection::LiveDetection(Connection &first, PulseSource &pulses, std::optional<Api> only)
    : m_only(only)
    , m_connection(Api::V3, first)
    , m_scope(m_connection, {})
    , m_follower(m_connection, m_scope, m_position)
    , m_pulse(m_connection, pulses, m_follower)
{
    connect(&m_timer, &QTimer::timeout, this, &LiveDetection::tick);
    connect(&first.transport(), &Transport::clusterReplaced, this, &LiveDetection::refresh);
    connect(&m_follower, &Follower::events, this, &LiveDetection::collect);
    connect(&m_follower, &Follower::opened, this, [this](qint64 revision) {
        m_hasWatched = true;
        if (revision < m_position.revision()) // the store may have been rebuilt
            searchAgainAfter(searchPauseWithoutWatch);
        if (std::exchange(m_wasCutOff, false)) // or restored, with registries that no event shows
            searchAgainAfter(searchPause);
    });
    connect(&m_scope, &KeyScope::permissionsChanged, this,
            [this] { searchAgainAfter(searchPause); });
    connect(&m_follower, &Follower::stuck, this, [this](Follower::Obstacle obstacle) {
        const bool isOutdated = obstacle == Follower::Obstacle::Outdated;
        m_needsWatch = !isOutdated;
        m_wasCutOff |= !isOutdated && m_hasWatched;
        // After a compaction or with an expired token, one search is enough to watch again.
        if (obstacle != Follower::Obstacle::NoNode)
            searchAgainAfter(isOutdated && m_hasWatched ? searchPause : searchPauseWithoutWatch);
    });
}

void LiveDetection::start()
{
    if (!m_timer.isActive())
        refresh();
}

void LiveDetection::refresh()
{
    m_timer.start(1s);
    m_inV2.reset();
    m_inV3.reset();
    if (m_only == Api::V3) {
        m_inV2.emplace();
    } else {
        m_v2 = std::make_unique<DetectionV2>(m_connection);
        searchV2();
    }
    if (m_only == Api::V2)
        m_inV3 = Detection::Found();
    else
        searchV3();
}

void LiveDetection::tick()
{
    if (m_v3)
        return;
    examineWrites();
    if (BootClock::now() >= m_nextSearch
        || (m_awaitsToken && m_connection.transport().hasAuthorization(Api::V3)))
        searchV3();
    else if (std::exchange(m_needsWatch, false))
        m_follower.follow();
}

void LiveDetection::searchV2()
{
    const bool hadFailed = m_v2->error().has_value();
    m_v2->look() | then(m_v2.get(), [this, hadFailed](const QList<FoundRegistry> &more) {
        const std::optional<Error> &error = m_v2->error();
        // A cluster without v2 does not get it later, and a cancelled prompt must not come back.
        const bool isFinal = error && !error->retryable();
        if (!isFinal) {
            const auto pause = error ? 10s : searchPause + (m_inV2 ? m_v2->requests() * 50ms : 0ms);
            QTimer::singleShot(pause, m_v2.get(), [this] { searchV2(); });
        }
        const bool hasNews = !m_inV2 || !more.isEmpty() || (hadFailed && !error);
        m_inV2 = m_inV2.value_or(QList<FoundRegistry>()) + more;
        if (hasNews)
            report();
    });
}

void LiveDetection::searchV3()
{
    m_follower.drop();
    m_needsWatch = m_hasWatched = m_wasCutOff = m_awaitsToken = false;
    m_nextSearch = BootClock::time_point::max();
    m_v3 = std::make_unique<DetectionV3>(m_connection);
    m_v3->look(m_hints)
        | then(m_v3.get(), [this](const Result<Detection::Found> &result) { searchedV3(result); });
}

void LiveDetection::searchedV3(const Result<Detection::Found> &result)
{
    m_searched = BootClock::now();
    m_inV3 = result;
    if (result) {
        m_hints.clear();
        for (const FoundRegistry &each : result->registries)
            m_known.insert(each.id());
        watchFrom(m_v3->revision());
    } else {
        m_v3.reset();
        const bool mayPass = result.error().retryable();
        m_awaitsToken = !m_connection.transport().hasAuthorization(Api::V3);
        // Without a token, another attempt would prompt for the password or send a wrong one again.
        if (mayPass || !m_awaitsToken || m_connection.text().user.isEmpty())
            searchAgainAfter(mayPass ? searchPause : searchPauseWithoutWatch);
    }
    report();
}

void LiveDetection::searchAgainAfter(std::chrono::seconds pause)
{
    m_nextSearch = std::min(m_nextSearch, m_searched + pause);
}

void LiveDetection::watchFrom(qint64 revision)
{
    m_position.begin({.revision = revision}, Api::V3);
    m_connection.withStore<void>([this] {
        return m_scope.resolve();
    }) | then(m_v3.get(), [this](const Result<void> &resolved) {
        m_v3.reset();
        if (resolved)
            m_follower.follow();
        else
            searchAgainAfter(resolved.error().retryable() ? searchPause : searchPauseWithoutWatch);
    });
}

/// Keeps a bounded sample of the writes, in which a busy subtree cannot displace the others.
void LiveDetection::collect(const QList<Event> &events, qint64 revision)
{
    constexpr qsizetype maxSubtrees = 1000;
    constexpr qsizetype maxPerSubtree = 64;
    m_position.apply({}, revision, {});
    for (const Event &event : events) {
        if (event.kind != Event::Kind::Put || m_writes.size() >= maxSubtrees)
            continue;
        const QString &key = event.entry.key;
        QMap<QString, Entry> &writes = m_writes[subtreeOf(key)];
        // The second half is for keys in other places than those of the first.
        if (writes.size() < maxPerSubtree / 2)
            writes.insert(key, event.entry);
        else if (writes.size() < maxPerSubtree)
            writes.insert(directoryOf(key.left(key.lastIndexOf(u'/'))), event.entry);
    }
}

void LiveDetection::examineWrites()
{
    const auto isExplained = [this](const Entry &entry) {
        return !programOf(entry.key).isEmpty()
               || std::ranges::any_of(std::as_const(m_known), [&](RegistryId registry) {
                      const Layout &layout = layoutOf(registry);
                      const QString root = layout.prefix({});
                      return !KeyScope::isRootless(root) && entry.key.startsWith(root)
                             && layout.decode(entry, Api::V3, {}).problem
                                    == Instance::Problem::None;
                  });
    };
    const auto bySubtree = std::exchange(m_writes, {});
    for (const QMap<QString, Entry> &writes : bySubtree) {
        QList<Entry> entries = writes.values();
        entries.removeIf(isExplained);
        const qsizetype before = m_known.size();
        const QList<CandidatePtr> candidates = candidatesFor(entries, Api::V3);
        for (const CandidatePtr &each : candidates)
            m_known.insert(each->found.id());
        if (m_known.size() > before) {
            m_hints += entries;
            searchAgainAfter(1s);
        }
    }
}

/// A store that cannot be read is an error only if the other one has no registry.
void LiveDetection::report()
{
    if (!m_inV2 || !m_inV3)
        return;
    const Result<Detection::Found> inV3 = *m_inV3;
    Detection::Found all = inV3 ? *inV3 : Detection::Found{.isPartial = true};
    all.add(*m_inV2);
    const std::optional<Error> error = !inV3               ? inV3.error()
                                       : m_only == Api::V2 ? m_v2->error()
                                                           : std::nullopt;
    if (error && all.registries.isEmpty())
        Q_EMIT failed(*error);
    else
        Q_EMIT found(all);
}

} // namespace EtcdRegistry
