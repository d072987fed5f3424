// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/nodemodel.h"
#include "model/journal/journalmodel.h"

#include <QWidget>

namespace EtcdRegistry {

class FactsView;
class Session;
class TableView;
class TitleLine;

/// A page with the health of the cluster's nodes, its alarms and its recent failovers.
class NodesPanel : public QWidget
{
    Q_OBJECT
public:
    explicit NodesPanel(Session &session, QWidget *parent = nullptr);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setUpNodes();
    void setUpFailovers();
    void showNodes();
    void showDetails();
    void surveyMembers();
    void addFailovers(const QList<JournalEntry> &entries,
                      void (JournalModel::*add)(const QList<JournalEntry> &));

    Session &m_session;
    QList<Node> m_outOfReach; ///< members behind a forwarded port, which the session does not poll
    QStringList m_surveyedAt; ///< the polled members and their leaders at the last survey
    bool m_isSurveying = false;
    NodeModel m_model;
    JournalModel m_failovers{100};
    TitleLine *m_title;
    TableView *m_table;
    FactsView *m_facts;
    TitleLine *m_failoversTitle;
    TableView *m_failoversTable;
};

} // namespace EtcdRegistry
