// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/nodechanges.h"
#include "model/items/nodemodel.h"

#include <QDeadlineTimer>
#include <QTimer>
#include <QWidget>

namespace EtcdRegistry {

class Session;
class TableView;
class TitleLine;

/// A page with the health of the cluster's nodes, and their recent changes.
class NodesPanel : public QWidget
{
    Q_OBJECT
public:
    explicit NodesPanel(Session &session, QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setUpNodes();
    void setUpChanges();
    void showNodes();
    void surveyMembers();

    Session &m_session;
    QList<Node> m_members;    ///< of the last survey; the session may poll only some of them
    QStringList m_surveyedAt; ///< the polled members and their leaders at the last survey
    QDeadlineTimer m_nextSurvey;
    bool m_hasUnpolled = false;
    bool m_isSurveying = false;
    NodeModel m_model;
    NodeChangeModel m_changes;
    QTimer m_clock; ///< renews the durations of outages
    TitleLine *m_title;
    TableView *m_table;
    TitleLine *m_changesTitle;
    TableView *m_changesTable;
};

} // namespace EtcdRegistry
