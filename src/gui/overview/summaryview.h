// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/tableview.h"
#include "model/items/summarymodel.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace EtcdRegistry {

class ColumnFitter;
class InstanceModel;
class Session;

/// Shows one row per service or host for the scope and filters of an InstanceModel. A worker thread
/// makes the rows, and only while the view is visible. Rows keep their places while the pointer
/// moves over them. Session and model must outlive the view.
class SummaryView : public TableView
{
    Q_OBJECT
public:
    SummaryView(Summary::Kind kind, const Session &session, const InstanceModel &instances);

    const SummaryModel &summaries() const { return m_model; }

Q_SIGNALS:
    void opened(const EtcdRegistry::ServiceCounts &totals); ///< of the row that the user opened
    void lastChangeOpened(const EtcdRegistry::ServiceCounts &service);

protected:
    void showEvent(QShowEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void tick();
    void invalidate();
    void refresh();

    const Session &m_session;
    const InstanceModel &m_instances;
    SummaryModel m_model;
    ColumnFitter *m_fitter = nullptr;
    Scope m_scope; ///< of the rows
    bool m_isStale = true;
    bool m_isWorking = false;
    bool m_isExtending = false; ///< the click in progress only changes the selection
    QTimer m_throttle;
    QTimer m_pointing; ///< runs until the pointer has left or come to rest
    QDeadlineTimer m_nextRepaint;
    std::chrono::minutes m_paintedMinute{};
    Workers m_worker{1};
};

} // namespace EtcdRegistry
