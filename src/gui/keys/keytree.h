// SPDX-License-Identifier: MIT
#pragma once

#include <QTimer>
#include <QTreeView>

namespace EtcdRegistry {

class KeyTreeModel;

/// Shows a KeyTreeModel, and loads more of a directory when its end scrolls into view. If the
/// selected key goes, no other is selected in its place.
class KeyTree : public QTreeView
{
    Q_OBJECT
public:
    explicit KeyTree(KeyTreeModel &model, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;

private:
    void fitColumns();
    void loadVisible();

    KeyTreeModel &m_model;
    QTimer m_loadTimer;
};

} // namespace EtcdRegistry
