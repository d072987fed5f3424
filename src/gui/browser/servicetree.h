// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/instancemodel.h"
#include "model/items/servicemodel.h"

#include <QSet>
#include <QTimer>
#include <QTreeView>

namespace EtcdRegistry {

class NewButton;
class ServiceDelegate;

/// The tree of namespaces and services, in which the user chooses the scope. The scope stays when
/// its service goes: nothing else is selected in its place, and when the service comes back, it is
/// selected again.
///
/// Services that vanish stay for a few seconds. While the pointer is over the tree, nothing moves
/// under it: none goes, and a button counts the new ones and shows them.
class ServiceTree : public QTreeView
{
    Q_OBJECT
public:
    explicit ServiceTree(QWidget *parent = nullptr);

    /// `matching`: see Arrangement::matching()
    void setServices(const QList<ServiceCounts> &services, const std::vector<int> &matching);
    /// Sets whether the services with the worst state come first. Services then move at most once a
    /// second, and not while the pointer is over the tree.
    void setWorstFirst(bool worstFirst);
    void setLabels(const QStringList &labels) { m_model.setLabels(labels); }
    void setPale(bool pale); ///< see RowDelegate::setPale()

    Scope scopeAt(QPoint position) const { return m_model.scopeOf(indexAt(position)); }
    const Scope &scope() const { return m_scope; }
    /// A namespace without a registry stands for the first one of that name, once there is one. It
    /// may begin with the title of its registry: "Kratos/shop".
    void setScope(const Scope &scope);

Q_SIGNALS:
    void widthNeeded(double units); ///< for the name of a new service
    void scopeChanged(const EtcdRegistry::Scope &scope);

protected:
    bool viewportEvent(QEvent *event) override;
    void selectionChanged(const QItemSelection &selected,
                          const QItemSelection &deselected) override;
    void mousePressEvent(QMouseEvent *event) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;

private:
    void showServices(bool held, bool steady);
    void release();
    Scope resolved(const Scope &scope) const;
    void selectScope();
    void revealNew(const QModelIndex &parent, int first, int last);

    ServiceModel m_model;
    ServiceDelegate *m_delegate;
    QList<ServiceCounts> m_services;
    std::vector<int> m_matching;
    NewButton *m_newButton;
    QTimer m_aging;      ///< runs while there is news that has to grow old
    QTimer m_pause;      ///< runs for a second after the services were sorted
    bool m_held = false; ///< the services still have to be sorted
    Scope m_scope;
    QSet<ServiceId> m_expanded; ///< namespaces that stay expanded when they come back
    bool m_following = false;   ///< the selection is being set from the scope
};

} // namespace EtcdRegistry
