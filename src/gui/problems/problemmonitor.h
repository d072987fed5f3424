// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "gui/problems/problems.h"

#include <QTimer>

namespace EtcdRegistry {

class Session;

/// Finds a session's problems in a worker thread when it has changed, at most twice a second. It
/// queries the history only while something is wrong. Lives in the session's thread. The destructor
/// waits for a run in progress.
class ProblemMonitor : public QObject
{
    Q_OBJECT
public:
    explicit ProblemMonitor(Session &session, QObject *parent = nullptr);

    /// While inactive it does nothing. found() always follows activation.
    void setActive(bool active);

Q_SIGNALS:
    void found(const std::shared_ptr<const EtcdRegistry::Problems> &problems);

private:
    void noteUpdate(const RowsUpdatePtr &update);
    void noteIncidents();
    void schedule();
    QList<ListedFinding> sessionFindings() const;
    QFuture<QList<HistorySummary>> openIncidents(const ProblemSources &sources);
    void run();
    void finish(const std::shared_ptr<const Problems> &problems, std::chrono::milliseconds took);

    Session &m_session;
    bool m_isActive = true;
    bool m_isBusy = false;
    bool m_haveRowsChanged = true;
    bool m_haveIncidentsChanged = true;
    int m_retries = 0; ///< of the history, since the last change
    // As of the last run:
    ProblemSources m_sources;
    QList<ListedFinding> m_sessionFindings;
    QTimer m_timer;
    // Only the worker uses these:
    RowFindings m_finder;
    QList<ListedFinding> m_rowFindings;
    Workers m_worker{1};
};

} // namespace EtcdRegistry
