// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/answers.h"
#include "model/rows/headline.h"

#include <QWidget>

class QPushButton;
class QStackedLayout;

namespace EtcdRegistry {

class EmptyState;
class ProblemDetails;
class ProblemList;
class ProblemMonitor;
class Session;
class TitleLine;
struct Problem;
struct Problems;

/// A page with everything that needs attention in a session, live, and with advice and answers for
/// the selected row. It sends no requests. The session must outlive it.
class ProblemsView : public QWidget
{
    Q_OBJECT
public:
    explicit ProblemsView(Session &session, QWidget *parent = nullptr);

    const ProblemCounts &counts() const { return m_counts; } ///< for the banner and the badge too
    /// False while the cluster's tab is hidden: nothing is evaluated, and counts() keep their
    /// value.
    void setActive(bool active);

    Selection selection() const;
    /// Selects the row that is about them, and takes the focus. Without services it selects none.
    void select(const QList<ServiceId> &services);
    Answers &answers() const { return *m_answers; }

Q_SIGNALS:
    void selectionChanged();
    void countsChanged();
    void instancesRequested(const QList<EtcdRegistry::InstanceId> &instances);
    void serviceRequested(const EtcdRegistry::ServiceId &service);
    void hostRequested(const QString &host);
    void nodesRequested();
    /// `row`: see HistoryView::selectWhenRead(); it may be empty.
    void historyRequested(const QList<EtcdRegistry::ServiceId> &services, const QString &row);

protected:
    void showEvent(QShowEvent *event) override;

private:
    QWidget *createList();
    const Problem *current() const;
    void showPending();
    void showProblems(const std::shared_ptr<const Problems> &problems);
    void showDetails();
    void showAnswers(bool isCause);
    QString targetOf(const Problem &problem) const;
    void openTarget();
    void openHistory();

    Session &m_session;
    ProblemMonitor *m_monitor;
    TitleLine *m_title;
    QStackedLayout *m_pages;
    EmptyState *m_empty;
    ProblemList *m_list;
    ProblemDetails *m_details;
    QPushButton *m_history;
    QPushButton *m_target;
    Answers *m_answers;
    QList<QPushButton *> m_answerButtons; ///< by Answers::Kind
    ProblemCounts m_counts;
    QList<ServiceId> m_wanted; ///< select() has not found them yet
};

} // namespace EtcdRegistry
