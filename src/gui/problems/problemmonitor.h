// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "gui/problems/problemfinder.h"

#include <QTimer>

namespace EtcdRegistry {

class Session;

/// Runs a ProblemFinder in a worker thread when a session has changed, at most twice a second.
/// Lives in the session's thread. The destructor waits for a run in progress.
class ProblemMonitor : public QObject
{
    Q_OBJECT
public:
    explicit ProblemMonitor(Session &session, QObject *parent = nullptr);

    /// While inactive it does nothing. found() always follows activation.
    void setActive(bool active);

Q_SIGNALS:
    void found(const std::vector<EtcdRegistry::Problem> &problems);

private:
    void noteUpdate(const RowsUpdatePtr &update);
    void schedule();
    void run();

    Session &m_session;
    bool m_isActive = true;
    bool m_isBusy = false;
    bool m_haveRowsChanged = true;
    // As of the last run:
    QList<ServiceCounts> m_services;
    QList<ServiceCounts> m_unlisted;
    QList<Cause> m_causes;
    Findings m_cluster;
    QList<InstanceId> m_contested;
    QTimer m_timer;
    ProblemFinder m_finder; ///< used by the worker only
    Workers m_worker{1};
};

} // namespace EtcdRegistry
