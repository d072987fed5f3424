// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/nodechanges.h"
#include "model/items/nodemodel.h"
#include "model/session/membersurvey.h"

#include <QTimer>
#include <QWidget>

namespace EtcdRegistry {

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
    void hideEvent(QHideEvent *) override { m_survey.setActive(false); }

private:
    void setUpNodes();
    void setUpChanges();
    void showNodes();
    void readChanges();

    Session &m_session;
    MemberSurvey &m_survey;
    NodeModel m_model;
    NodeChangeModel m_changes;
    QTimer m_clock; ///< renews the durations of outages
    TitleLine *m_title;
    TableView *m_table;
    TitleLine *m_changesTitle;
    TableView *m_changesTable;
};

} // namespace EtcdRegistry
