// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/nodemodel.h"

#include <QWidget>

namespace EtcdRegistry {

class Session;

/// Lists the nodes of the cluster, and how each of them answers.
class NodesPanel : public QWidget
{
    Q_OBJECT
public:
    explicit NodesPanel(Session &session, QWidget *parent = nullptr);

    /// How many there are, and how many of them answer: "3", "2 of 3"; empty: none is known.
    QString countText() const;

Q_SIGNALS:
    void countChanged();

private:
    void showNodes();

    Session &m_session;
    NodeModel m_model;
};

} // namespace EtcdRegistry
