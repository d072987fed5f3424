// SPDX-License-Identifier: MIT
#include "gui/problems/problemmonitor.h"

#include "base/continuation.h"
#include "gui/problems/clusterfindings.h"
#include "model/facts/statustext.h"
#include "model/history/history.h"
#include "model/rows/lostmember.h"
#include "model/session/session.h"

#include <QElapsedTimer>

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

ProblemMonitor::ProblemMonitor(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ProblemMonitor::run);
    connect(&session.model(), &RegistryModel::updated, this, &ProblemMonitor::noteUpdate);
    connect(&session, &Session::silenceChanged, this, &ProblemMonitor::schedule);
    connect(&session.model(), &RegistryModel::registrationsChanged, this,
            &ProblemMonitor::schedule);
    for (const auto changed : {&History::statusChanged, &History::verdictChanged})
        connect(&session.history(), changed, this, &ProblemMonitor::noteIncidents);
    for (const auto changed : {&Session::freshnessChanged, &Session::nodesChanged})
        connect(&session, changed, this, &ProblemMonitor::schedule);
    schedule();
}

void ProblemMonitor::setActive(bool active)
{
    if (std::exchange(m_isActive, active) == active)
        return;
    m_haveRowsChanged = m_haveIncidentsChanged = true;
    m_timer.stop();
    schedule();
}

/// Most updates are heartbeats, which change no finding. Removed rows show in the counts.
void ProblemMonitor::noteUpdate(const RowsUpdatePtr &update)
{
    const RowsUpdate &last = *m_sources.rows;
    m_haveRowsChanged = m_haveRowsChanged || !update->added.empty() || !update->changed.empty()
                        || update->services != last.services || update->causes != last.causes
                        || update->unlisted != last.unlisted;
    if (update->counts[InstanceState::Broken] != last.counts[InstanceState::Broken])
        noteIncidents();
    else if (m_haveRowsChanged)
        schedule();
}

void ProblemMonitor::noteIncidents()
{
    m_haveIncidentsChanged = true;
    m_retries = 0;
    schedule();
}

void ProblemMonitor::schedule()
{
    if (m_isActive && !m_isBusy && !m_timer.isActive())
        m_timer.start(100ms); // nodes and registries report in bursts
}

QList<ListedFinding> ProblemMonitor::sessionFindings() const
{
    QList<ListedFinding> all;
    for (const Findings cluster = clusterFindings(m_session); const Finding &each : cluster)
        all.append({each});
    for (const QStringList notes = m_session.history().shared().notes();
         const QString &each : notes)
        all.append({.finding = {.check = Finding::Check::Registries,
                                .severity = Finding::Severity::Unknown,
                                .what = each,
                                .where = tr("Shared history")},
                    .isNote = true});
    if (std::ranges::none_of(m_session.registry().registrations(), &Registration::contested))
        return all;
    // These are slower to get, but have the IDs.
    for (const auto ours = m_session.model().registrations(); const Registration &each : ours) {
        if (!each.contested)
            continue;
        const InstanceId id = idOf(each);
        Finding finding = contestedKeys({id.key}).constFirst();
        finding.instances += PackedInstancePtr(Instance{.key = id.key, .registry = id.registry});
        all.append({finding, id.registry});
    }
    return all;
}

/// The query is that of History's default period, so that both views have the same incidents.
QFuture<QList<HistorySummary>> ProblemMonitor::openIncidents(const ProblemSources &sources)
{
    const StateCounts &counts = sources.rows->counts;
    const bool isCalm = counts.downServices + counts.shortServices + counts.questions
                                + counts[InstanceState::Broken]
                            == 0
                        && sources.rows->causes.isEmpty()
                        && sources.trouble.kind == ClusterTrouble::Kind::None
                        && std::ranges::none_of(sources.nodes, isLostMember);
    History &history = m_session.history();
    const bool isDue = std::exchange(m_haveIncidentsChanged, false);
    if (isCalm || !isDue || !history.isOpen())
        return ready(isCalm ? QList<HistorySummary>() : m_sources.incidents);
    return history.span({.from = {QDateTime::currentDateTime().addDuration(-24h)},
                         .maxEvents = 1,
                         .maxSummarized = HistoryQuery::defaultMaxEvents,
                         .foldsChanges = true,
                         .titles = history.titles()})
           | then(this, [](const Result<HistorySpan> &span) {
                 QList<HistorySummary> open = span ? span->summaries : QList<HistorySummary>();
                 open.removeIf([](const HistorySummary &each) { return !each.isOngoing; });
                 std::ranges::reverse(open);
                 return open;
             });
}

void ProblemMonitor::run()
{
    ProblemSources sources{.rows = m_session.update(),
                           .findings = sessionFindings(),
                           .nodes = m_session.nodes(),
                           .hasAllMembers = m_session.memberSurvey().areAllPolled(),
                           .trouble = troubleOf(m_session.status(), m_session.nodes(),
                                                Session::Clock::now(), m_session.usesBothApis()),
                           .rebuilds = m_session.rebuilds()};
    if (std::exchange(m_sessionFindings, sources.findings) != sources.findings
        || sources.trouble != m_sources.trouble) {
        m_haveIncidentsChanged = true;
        m_retries = 0;
    }
    const bool checksRows = std::exchange(m_haveRowsChanged, false);
    if (!checksRows && !m_haveIncidentsChanged)
        return;
    m_isBusy = true;
    m_sources.rows = sources.rows;
    QElapsedTimer timer;
    timer.start();
    const auto find = [this, sources, checksRows,
                       connection = m_session.connection()](const QList<HistorySummary> &open) {
        return m_worker.run([=, this] {
            if (checksRows)
                m_rowFindings = m_finder.ofInstances(*sources.rows, connection);
            ProblemSources all = sources;
            all.findings += m_rowFindings;
            all.incidents = open;
            return std::make_shared<const Problems>(findProblems(std::move(all)));
        });
    };
    openIncidents(sources) | then(this, find)
        | then(this, [this, timer](const std::shared_ptr<const Problems> &problems) {
              finish(problems, std::chrono::milliseconds(timer.elapsed()));
          });
}

void ProblemMonitor::finish(const std::shared_ptr<const Problems> &problems,
                            std::chrono::milliseconds took)
{
    constexpr int maxRetries = 3; // the journal's notes reach the history a moment later
    m_isBusy = false;
    m_sources = problems->sources;
    if (problems->awaitsHistory && m_retries < maxRetries) {
        ++m_retries;
        m_haveIncidentsChanged = true;
    }
    if (!m_isActive)
        return;
    // A longer run gets a longer pause, which limits the CPU use on a large, busy cluster.
    m_timer.start(std::max(std::clamp<std::chrono::milliseconds>(20 * took, 500ms, 3s), 4 * took));
    Q_EMIT found(problems);
}

} // namespace EtcdRegistry
