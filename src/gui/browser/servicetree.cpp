// SPDX-License-Identifier: MIT
#include "gui/browser/servicetree.h"

#include "gui/browser/servicedelegate.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/newbutton.h"
#include "layout/layouts.h"
#include "layout/titledlayout.h"
#include "model/rows/registrytitles.h"
#include "model/session/settings.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>

#include <algorithm>

namespace EtcdRegistry {

ServiceTree::ServiceTree(RegistryModel &model)
    : m_model(model)
    , m_delegate(new ServiceDelegate(this))
    , m_newButton(new NewButton(this, Qt::BottomEdge))
{
    setModel(&m_model);
    setItemDelegate(m_delegate);
    setHeaderHidden(true);
    setAccessibleName(tr("Namespaces and services"));
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setIndentation(Measures::indentation());
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_newButton, &QPushButton::clicked, &m_model, &RegistryModel::showWaiting);
    const auto remember = [this](const QModelIndex &index) {
        if (!m_following || !m_isFiltered)
            m_expanded.insert(branchKey(index), isExpanded(index));
        if (!m_following)
            m_chosen.insert(branchKey(index), isExpanded(index));
    };
    connect(this, &QTreeView::collapsed, this, remember);
    connect(this, &QTreeView::expanded, this, remember);
}

QString ServiceTree::branchKey(const QModelIndex &index) const
{
    const Scope scope = m_model.scopeOf(index);
    return scope.registry.toString() + u' ' + scope.nameSpace.value_or(QString());
}

void ServiceTree::restore(const ViewSettings &view)
{
    for (const bool isOpen : {true, false}) {
        for (const QStringList keys = (isOpen ? view.expanded : view.collapsed).value();
             const QString &key : keys)
            m_chosen.insert(key, isOpen);
    }
    m_expanded = m_chosen;
}

void ServiceTree::save(ViewSettings &view) const
{
    constexpr qsizetype maxKeys = 500;
    const QStringList expanded = m_chosen.keys(true);
    const QStringList collapsed = m_chosen.keys(false);
    view.expanded.set(expanded.mid(0, maxKeys));
    view.collapsed.set(collapsed.mid(0, maxKeys));
}

void ServiceTree::populate()
{
    m_model.enableTree();
    measure({}, 0, m_model.rowCount() - 1);
    followModel();
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ServiceTree::measure);
    connect(&m_model, &RegistryModel::treeChanged, this, &ServiceTree::followModel);
}

void ServiceTree::setPale(bool pale)
{
    m_delegate->setPale(pale);
}

void ServiceTree::followModel()
{
    m_delegate->setFilter(m_model.filteredRows().filter());
    const bool wasFiltered =
        std::exchange(m_isFiltered, m_model.index(0, 0).data(ServiceModel::MatchingRole).isValid());
    if (std::exchange(m_hasNewBranches, false) || m_isFiltered || wasFiltered) {
        const QScopedValueRollback following(m_following, true);
        int visibleRows = 0;
        expandNew({}, &visibleRows);
    }
    m_newButton->setCount(m_model.waiting(),
                          m_model.waiting() == 1
                              ? tr("Show 1 new service")
                              : tr("Show %n new services", nullptr, m_model.waiting()));
    if (!selectionModel()->hasSelection())
        selectScope();
    if (wasFiltered && !m_isFiltered) // the rows that have returned may have pushed it away
        scrollTo(currentIndex());
    setScope(m_scope); // it may be resolved now
}

bool ServiceTree::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        m_model.setHovered(event->type() == QEvent::Enter);
    return QTreeView::viewportEvent(event);
}

void ServiceTree::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::RightButton) // a context menu does not navigate
        QTreeView::mousePressEvent(event);
    if (!selectionModel()->hasSelection())
        selectScope();
}

void ServiceTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    if (selectionModel()->isSelected(index)) {
        const QRect row(Measures::narrowGap(), option.rect.top(),
                        viewport()->width() - 2 * Measures::narrowGap(), option.rect.height());
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(Theme::color(Theme::Role::Line, palette()));
        painter->drawRoundedRect(row, Measures::cornerRadius(), Measures::cornerRadius());
        painter->restore();
    }
    QStyleOptionViewItem plain = option;
    plain.palette.setBrush(QPalette::Highlight, Qt::NoBrush); // the style would fill the branches
    QTreeView::drawRow(painter, plain, index);
}

void ServiceTree::setScope(const Scope &scope)
{
    const Scope wanted = resolved(scope);
    if (m_scope == wanted)
        return;
    m_scope = wanted;
    selectScope();
    Q_EMIT scopeChanged(wanted);
}

Scope ServiceTree::resolved(const Scope &scope) const
{
    if (!scope.nameSpace || !scope.registry.isNull())
        return scope;
    Scope found = scope;
    for (const ServiceCounts &each : m_model.update()->services) {
        if (!scope.service.isNull() && each.service != scope.service)
            continue;
        if (const Scope native{scope.nameSpace, scope.service, each.registry};
            isNative(each.registry) && native.contains(each.id()))
            return native;
        const QString title = RegistryTitles().registry(each.registry);
        if (const Scope titled{TitledLayout::withoutTitle(*scope.nameSpace, title), scope.service,
                               each.registry};
            found.registry.isNull() && titled.contains(each.id()))
            found = titled;
    }
    return found;
}

void ServiceTree::selectScope()
{
    const QScopedValueRollback following(m_following, true);
    const auto isInScope = [this](const ServiceCounts &each) {
        return m_scope.contains(each.id());
    };
    if (m_model.waiting() > 0 && !m_model.find(m_scope).isValid()
        && std::ranges::any_of(m_model.filteredRows().services(), isInScope))
        m_model.showWaiting();
    const QModelIndex index = m_model.find(m_scope);
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        expand(above);
    setCurrentIndex(index);
}

void ServiceTree::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    if (m_following)
        return;
    const QModelIndexList chosen = selectionModel()->selectedIndexes();
    if (chosen.isEmpty()) // a click on a label, or beside the rows
        return;
    m_scope = m_model.scopeOf(chosen.constFirst());
    Q_EMIT scopeChanged(m_scope);
}

void ServiceTree::rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end)
{
    const QScopedValueRollback following(m_following, true);
    for (QModelIndex each = currentIndex(); each.isValid(); each = each.parent()) {
        if (each.parent() == parent && each.row() >= start && each.row() <= end)
            selectionModel()->clear(); // else the view would choose a neighbour
    }
    QTreeView::rowsAboutToBeRemoved(parent, start, end);
}

void ServiceTree::measure(const QModelIndex &parent, int first, int last)
{
    constexpr int maxMeasured = 200, maxNameLength = 50;
    int depth = 1;
    for (QModelIndex above = parent; above.isValid(); above = above.parent())
        ++depth;
    for (int row = first; row <= last; ++row) {
        const QModelIndex index = m_model.index(row, 0, parent);
        if (const int children = m_model.rowCount(index); children > 0) {
            m_hasNewBranches = true;
            if (row < maxMeasured)
                measure(index, 0, std::min(children, maxMeasured) - 1);
        }
        if (row - first < maxMeasured) {
            const double name =
                Theme::textWidth(font(), index.data().toString().left(maxNameLength));
            const int signCountAndScrollBar = 86;
            Q_EMIT widthNeeded((name + depth * indentation()) / Measures::unit()
                               + signCountAndScrollBar);
        }
    }
}

/// Expands from the top for about two screens. `visibleRows`: so far; null: `parent` is collapsed.
void ServiceTree::expandNew(const QModelIndex &parent, int *visibleRows)
{
    constexpr int twoScreens = 60, maxFirstBranch = 1000;
    const int rows = m_model.rowCount(parent);
    if (visibleRows)
        *visibleRows += rows;
    for (int row = 0; row < rows; ++row) {
        const QModelIndex index = m_model.index(row, 0, parent);
        const int children = m_model.rowCount(index);
        if (children == 0) {
            m_hasExpandedServices |= visibleRows && parent.isValid();
            continue;
        }
        const bool fits = visibleRows
                          && (*visibleRows + children <= twoScreens
                              || (!m_hasExpandedServices && children <= maxFirstBranch));
        const QString key = branchKey(index);
        const bool isOpen = m_isFiltered ? m_chosen.value(key, fits || m_expanded.value(key))
                                         : *m_expanded.insert(key, m_expanded.value(key, fits));
        setExpanded(index, isOpen);
        expandNew(index, isOpen ? visibleRows : nullptr);
    }
}

} // namespace EtcdRegistry
