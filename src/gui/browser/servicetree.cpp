// SPDX-License-Identifier: MIT
#include "gui/browser/servicetree.h"

#include "gui/browser/servicedelegate.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/newbutton.h"
#include "layout/titledlayout.h"
#include "model/session/settings.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr auto linger = 4s;

ServiceTree::ServiceTree(QWidget *parent)
    : QTreeView(parent)
    , m_delegate(new ServiceDelegate(this))
    , m_newButton(new NewButton(this, Qt::BottomEdge))
{
    m_model.setLinger(linger);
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
    connect(m_newButton, &QPushButton::clicked, this, [this] { showServices(m_held, false); });
    m_aging.setSingleShot(true);
    m_aging.setInterval(linger);
    connect(&m_aging, &QTimer::timeout, this,
            [this] { showServices(m_held, viewport()->underMouse()); });
    m_pause.setSingleShot(true);
    m_pause.setInterval(1s);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (!viewport()->underMouse())
            release();
    });
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ServiceTree::measure);
    const auto remember = [this](const QModelIndex &index) {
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

void ServiceTree::setPausedServices(const QList<ServiceId> &services)
{
    m_model.setPaused(services);
    showServices(m_held, viewport()->underMouse());
}

void ServiceTree::setServices(const QList<ServiceCounts> &services,
                              const std::vector<int> &matching)
{
    if (services == m_services && matching == m_matching)
        return;
    // A further registry or a stored outage is shown at once, even under the pointer.
    const auto significance = [](const QList<ServiceCounts> &all) {
        return std::pair(RegistryTitles(all).registries().size(),
                         std::ranges::count_if(all, [](const ServiceCounts &each) {
                             return each.counts.downServices > 0;
                         }));
    };
    const bool isUrgent =
        services.size() > m_services.size() && significance(services) > significance(m_services);
    m_services = services;
    m_matching = matching;
    m_held = m_pause.isActive() || viewport()->underMouse();
    m_model.setLinger(isUrgent ? 0s : linger);
    showServices(m_held, viewport()->underMouse() && !isUrgent);
    setScope(m_scope); // it may be resolved now
}

void ServiceTree::setWorstFirst(bool worstFirst)
{
    m_model.setWorstFirst(worstFirst);
    showServices(false, false);
}

void ServiceTree::setPale(bool pale)
{
    m_delegate->setPale(pale);
}

/// `held`: they keep their order. `steady`: see ServiceModel::setSteady().
void ServiceTree::showServices(bool held, bool steady)
{
    m_model.setSteady(steady);
    m_model.setServices(m_services, m_matching, held);
    if (std::exchange(m_hasNewBranches, false)) {
        const QScopedValueRollback following(m_following, true);
        int visibleRows = 0;
        expandNew({}, &visibleRows);
    }
    m_newButton->setCount(m_model.waiting(),
                          m_model.waiting() == 1
                              ? tr("Show 1 new service")
                              : tr("Show %n new services", nullptr, m_model.waiting()));
    if (!held)
        m_pause.start();
    if (m_model.hasNews() && !m_aging.isActive())
        m_aging.start();
    if (!selectionModel()->hasSelection())
        selectScope();
}

void ServiceTree::release()
{
    if (std::exchange(m_held, false) || m_model.waiting() > 0)
        showServices(false, false);
}

bool ServiceTree::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::Leave)
        release();
    return QTreeView::viewportEvent(event);
}

void ServiceTree::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::RightButton) // a context menu does not navigate
        QTreeView::mousePressEvent(event);
    if (!selectionModel()->hasSelection())
        selectScope();
}

void ServiceTree::drawBranches(QPainter *painter, const QRect &rect, const QModelIndex &index) const
{
    if (selectionModel()->isSelected(index))
        painter->fillRect(rect, Theme::color(Theme::Role::Line, palette()));
    QTreeView::drawBranches(painter, rect, index);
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
    for (const ServiceCounts &each : m_services) {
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
    const QModelIndex index = m_model.find(m_scope);
    if (!index.isValid() && m_model.waiting() > 0) { // it may be among those that wait
        showServices(m_held, false);
        return selectScope();
    }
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
    constexpr int maxMeasured = 200, maxNameLength = 24;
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
            const int signCountAndScrollBar = 72;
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
        const bool isOpen = *m_expanded.insert(key, m_expanded.value(key, fits));
        setExpanded(index, isOpen);
        expandNew(index, isOpen ? visibleRows : nullptr);
    }
}

} // namespace EtcdRegistry
