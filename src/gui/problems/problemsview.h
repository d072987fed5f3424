// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/answers.h"
#include "model/rows/serviceid.h"

#include <QWidget>

class QPushButton;
class QStackedLayout;

namespace EtcdRegistry {

class EmptyState;
class FactsView;
class ProblemModel;
class ProblemMonitor;
class Session;
class TableView;
class TitleLine;

/// A page with the doctor's findings for a session: live, grouped by kind, worst first, then its
/// questions and notes. It sends no requests. The session must outlive it.
class ProblemsView : public QWidget
{
    Q_OBJECT
public:
    explicit ProblemsView(Session &session, QWidget *parent = nullptr);

    int count() const; ///< errors and warnings; what could not be checked does not count
    int errorCount() const;
    /// False while the cluster's tab is hidden: nothing is evaluated, and count() keeps its value.
    void setActive(bool active);

    Selection selection() const;
    /// Selects the first line about them, and takes the focus. Without services it unfolds all
    /// groups.
    void select(const QList<ServiceId> &services);
    Answers &answers() const { return *m_answers; }

Q_SIGNALS:
    void selectionChanged();
    void countChanged();
    void instancesRequested(const QList<EtcdRegistry::InstanceId> &instances);
    void serviceRequested(const EtcdRegistry::ServiceId &service);
    void nodesRequested();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *createList();
    void showPending();
    void showSummary();
    void showDetails();
    void activate(const QModelIndex &index);

    Session &m_session;
    ProblemModel *m_model;
    ProblemMonitor *m_monitor;
    TitleLine *m_title;
    QStackedLayout *m_pages;
    EmptyState *m_empty;
    TableView *m_table;
    FactsView *m_details;
    QPushButton *m_show;
    Answers *m_answers;
    QList<QPushButton *> m_answerButtons; ///< by Answers::Kind
};

} // namespace EtcdRegistry
