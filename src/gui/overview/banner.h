// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/headline.h"

#include <QWidget>

class QPushButton;

namespace EtcdRegistry {

class NoticeBar;
class Session;

/// The one banner above the table, with the Headline of the cluster. It changes no verdict. The
/// session must outlive it.
class Banner : public QWidget
{
    Q_OBJECT
public:
    explicit Banner(Session &session, QWidget *parent = nullptr);

    void setScope(const Scope &scope);
    void setCounts(const ProblemCounts &counts); ///< of Problems, for "2 more"
    /// Takes notices that are only shown while there is nothing else to report.
    void setFallbacks(const QWidgetList &notices);
    const QList<ServiceId> &subjects() const { return m_subjects; } ///< that its text is about
    bool isAboutCluster() const { return m_isAboutCluster; }        ///< see Headline

Q_SIGNALS:
    void showRequested(const QList<EtcdRegistry::ServiceId> &services);  ///< empty: all problems
    void storyRequested(const QList<EtcdRegistry::ServiceId> &services); ///< of their incident
    void nodesRequested();
    void signInRequested();
    void aboutClusterChanged();

private:
    void refresh();

    Session &m_session;
    NoticeBar *m_bar;
    QPushButton *m_more;
    QPushButton *m_show;
    QPushButton *m_retry;
    QPushButton *m_signIn;
    QWidget *m_fallbacks;
    Scope m_scope;
    ProblemCounts m_counts;
    QList<ServiceId> m_subjects;
    bool m_isAboutCluster = false;
};

} // namespace EtcdRegistry
