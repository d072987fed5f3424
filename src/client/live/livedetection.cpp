// SPDX-License-Identifier: MIT
#include "live/livedetection.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto searchPause = 4s;
constexpr auto searchPauseAfterRefusal = 20s;

LiveDetection::LiveDetection(Connection &first, std::optional<Api> only)
    : m_only(only)
    , m_connection(Api::V3, first)
    , m_scope(m_connection, {})
    , m_counts(m_connection)
{
    connect(&m_timer, &QTimer::timeout, this, &LiveDetection::tick);
    connect(&first.transport(), &Transport::clusterReplaced, this, &LiveDetection::refresh);
    connect(&first, &Connection::apiChanged, this, &LiveDetection::refresh);
    connect(&m_counts, &KeyCounts::surveyDue, this, &LiveDetection::searchV3);
    connect(&m_scope, &KeyScope::permissionsChanged, this,
            [this] { searchAgainAfter(searchPause); });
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
    m_known.clear();
    m_v3 = std::make_unique<DetectionV3>(m_connection);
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

void LiveDetection::addV2Samples(const QList<Entry> &entries)
{
    if (m_v2 && !m_v2->error())
        m_v2->addSamples(entries);
}

void LiveDetection::tick()
{
    if (m_isSearching)
        return;
    if (BootClock::now() >= m_nextSearch
        || (m_awaitsToken && m_connection.transport().hasAuthorization(Api::V3)))
        searchV3();
}

void LiveDetection::searchV2()
{
    const bool hadFailed = m_v2->error().has_value();
    const qsizetype unclaimed = m_v2->unclaimed().size();
    m_v2->look() | then(m_v2.get(), [=, this](const QList<FoundRegistry> &more) {
        const std::optional<Error> &error = m_v2->error();
        // A cancelled prompt must not come back, and a v2 that is off causes apiChanged().
        const bool isFinal =
            error
            && (error->code == Error::Code::InvalidArgument
                || (error->code == Error::Code::NotServed
                    && m_connection.transport().v2State() != Transport::V2State::Chosen));
        if (!isFinal) {
            const auto pause = !error ? searchPause + (m_inV2 ? m_v2->requests() * 50ms : 0ms)
                               : error->retryable() ? 10s
                                                    : searchPauseAfterRefusal;
            QTimer::singleShot(pause, m_v2.get(), [this] { searchV2(); });
        }
        const bool hasNews = !m_inV2 || !more.isEmpty() || (hadFailed && !error);
        m_inV2 = m_inV2.value_or(QList<FoundRegistry>()) + more;
        if (hasNews || unclaimed != m_v2->unclaimed().size())
            report();
    });
}

void LiveDetection::searchV3()
{
    m_counts.stop();
    m_isSearching = true;
    m_awaitsToken = false;
    m_nextSearch = BootClock::time_point::max();
    m_v3->look()
        | then(m_v3.get(), [this](const Result<Detection::Found> &result) { searchedV3(result); });
}

void LiveDetection::searchedV3(const Result<Detection::Found> &result)
{
    m_searched = BootClock::now();
    m_isSearching = false;
    const std::optional<Result<Detection::Found>> before = std::exchange(m_inV3, result);
    if (result) {
        const qsizetype known = m_known.size();
        for (const FoundRegistry &each : result->registries)
            m_known.insert(each.id());
        const bool hasNews = m_known.size() > known || !before || !*before
                             || (*before)->isPartial != result->isPartial
                             || (*before)->hasMore != result->hasMore;
        m_connection.open()
            | then(m_v3.get(),
                   [this, hasNews, overview = m_v3->takeOverview()](const Result<Cluster> &opened) {
                       if (!opened)
                           return searchAgainAfter(searchPause);
                       m_counts.start(overview, hasNews);
                       if (overview.isPartial || m_scope.isPartial())
                           m_scope.resolve();
                   });
        if (!hasNews && (*before)->unrecognisedPrefixes() == result->unrecognisedPrefixes())
            return;
    } else {
        const bool mayPass = result.error().retryable();
        m_awaitsToken = !m_connection.transport().hasAuthorization(Api::V3);
        if (result.error().code != Error::Code::InvalidArgument) // as after a cancelled prompt
            searchAgainAfter(mayPass ? searchPause : searchPauseAfterRefusal);
    }
    report();
}

void LiveDetection::searchAgainAfter(std::chrono::seconds pause)
{
    m_nextSearch = std::min(m_nextSearch, m_searched + pause);
}

/// A store that cannot be read is an error only if the other one has no registry.
void LiveDetection::report()
{
    if (!m_inV2 || !m_inV3)
        return;
    const Result<Detection::Found> inV3 = *m_inV3;
    Detection::Found all =
        inV3 ? *inV3 : Detection::Found{.isPartial = true, .refusal = Detection::refusalIn(inV3)};
    all.add(*m_inV2);
    if (m_v2)
        all.addUnrecognised(m_v2->unclaimed(), Api::V2);
    const std::optional<Error> error = !inV3               ? inV3.error()
                                       : m_only == Api::V2 ? m_v2->error()
                                                           : std::nullopt;
    if (error && all.registries.isEmpty())
        Q_EMIT failed(*error);
    else
        Q_EMIT found(all);
}

} // namespace EtcdRegistry
