// SPDX-License-Identifier: MIT
#include "gui/problems/problemmonitor.h"

#include "base/continuation.h"
#include "gui/problems/clusterfindings.h"
#include "model/history/history.h"
#include "model/session/session.h"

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
    connect(&session.history(), &History::statusChanged, this, &ProblemMonitor::schedule);
    for (const auto changed : {&Session::freshnessChanged, &Session::nodesChanged})
        connect(&session, changed, this, &ProblemMonitor::schedule);
    schedule();
}

void ProblemMonitor::setActive(bool active)
{
    if (std::exchange(m_isActive, active) == active)
        return;
    m_haveRowsChanged = true;
    m_timer.stop();
    schedule();
}

/// Most updates are heartbeats, which change no finding. Removed rows show in the counts.
void ProblemMonitor::noteUpdate(const RowsUpdatePtr &update)
{
    m_haveRowsChanged = m_haveRowsChanged || !update->added.empty() || !update->changed.empty()
                        || update->services != m_services || update->causes != m_causes
                        || update->unlisted != m_unlisted;
    if (m_haveRowsChanged)
        schedule();
}

void ProblemMonitor::schedule()
{
    if (m_isActive && !m_isBusy && !m_timer.isActive())
        m_timer.start(100ms); // nodes and registries report in bursts
}

void ProblemMonitor::run()
{
    ProblemFinder::Input input{.connection = m_session.connection(),
                               .cluster = clusterFindings(m_session),
                               .teamNotes = m_session.history().shared().notes(),
                               .rebuilds = m_session.rebuilds()};
    if (std::ranges::any_of(m_session.registry().registrations(), &Registration::contested)) {
        const QList<Registration> ours =
            m_session.model().registrations(); // slower, but has the IDs
        for (const Registration &registration : ours) {
            if (registration.contested)
                input.contested += idOf(registration);
        }
    }
    if (std::exchange(m_haveRowsChanged, false))
        input.rows = m_session.update();
    else if (input.cluster == m_cluster && input.contested == m_contested)
        return;
    m_services = m_session.services();
    m_causes = m_session.update()->causes;
    m_unlisted = m_session.update()->unlisted;
    m_cluster = input.cluster;
    m_contested = input.contested;
    m_isBusy = true;
    const auto began = std::chrono::steady_clock::now();
    m_worker.run([this, input] {
        return m_finder.find(input);
    }) | then(this, [this, began](const std::vector<Problem> &problems) {
        using std::chrono::milliseconds;
        m_isBusy = false;
        if (!m_isActive)
            return;
        // A longer run gets a longer pause, which limits the CPU use on a large, busy cluster.
        const auto took = std::chrono::ceil<milliseconds>(std::chrono::steady_clock::now() - began);
        m_timer.start(std::clamp<milliseconds>(20 * took, 500ms, 3s));
        Q_EMIT found(problems);
    });
}

} // namespace EtcdRegistry
