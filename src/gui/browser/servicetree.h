// SPDX-License-Identifier: MIT
#pragma once

#include "model/session/registrymodel.h"

#include <QHash>
#include <QTreeView>

namespace EtcdRegistry {

class NewButton;
class ServiceDelegate;
struct ViewSettings;

/// The tree of registries, namespaces and services, in which the user chooses the scope. The scope
/// stays when its service goes: nothing else is selected in its place, and when the service comes
/// back, it is selected again.
///
/// Services that vanish stay for a few seconds. While the pointer is over the tree, nothing moves
/// under it: none goes, and a button counts the new ones and shows them.
class ServiceTree : public QTreeView
{
    Q_OBJECT
public:
    explicit ServiceTree(RegistryModel &model); ///< which must outlive it

    void populate(); ///< call it once, after restore() and after connecting to widthNeeded()
    void restore(const ViewSettings &view); ///< what the user has expanded and collapsed
    void save(ViewSettings &view) const;
    void setPale(bool pale); ///< see RowDelegate::setPale()

    const Scope &scope() const { return m_scope; }
    /// A namespace without a registry stands for the first one of that name, once there is one. It
    /// may begin with the title of its registry: "Kratos/shop".
    void setScope(const Scope &scope);

Q_SIGNALS:
    void widthNeeded(double units); ///< for the name of a new service
    void scopeChanged(const EtcdRegistry::Scope &scope);

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    bool viewportEvent(QEvent *event) override;
    void selectionChanged(const QItemSelection &selected,
                          const QItemSelection &deselected) override;
    void mousePressEvent(QMouseEvent *event) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;

private:
    void followModel();
    Scope resolved(const Scope &scope) const;
    void selectScope();
    void measure(const QModelIndex &parent, int first, int last);
    void expandNew(const QModelIndex &parent, int *visibleRows);
    QString branchKey(const QModelIndex &index) const;

    RegistryModel &m_model;
    ServiceDelegate *m_delegate;
    NewButton *m_newButton;
    Scope m_scope;
    QHash<QString, bool> m_expanded; ///< by branchKey(), also of rows that have gone
    QHash<QString, bool> m_chosen;   ///< the part of that which the user has decided
    bool m_isFiltered = false;       ///< branches then open to show the matches
    bool m_hasNewBranches = false;
    bool m_hasExpandedServices = false;
    bool m_following = false; ///< the selection is being set from the scope
};

} // namespace EtcdRegistry
