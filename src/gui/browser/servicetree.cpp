// SPDX-License-Identifier: MIT
#include "gui/browser/servicetree.h"

#include "gui/browser/servicedelegate.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/newbutton.h"
#include "layout/titledlayout.h"

#include <QMouseEvent>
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
    connect(&m_model, &QAbstractItemModel::rowsInserted, this, &ServiceTree::revealNew);
    const auto nameOf = [this](const QModelIndex &index) {
        return m_model.scopeOf(index).serviceId();
    };
    connect(this, &QTreeView::collapsed, this,
            [this, nameOf](const QModelIndex &index) { m_expanded.remove(nameOf(index)); });
    connect(this, &QTreeView::expanded, this,
            [this, nameOf](const QModelIndex &index) { m_expanded.insert(nameOf(index)); });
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
    if (const bool isFlat = m_model.isFlat(); isFlat == rootIsDecorated()) {
        setRootIsDecorated(!isFlat);
        setRowHidden(0, {}, isFlat);
        isFlat ? expandAll() : collapseAll();
        setItemsExpandable(!isFlat);
        selectScope();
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
        if (each.nameSpace == *scope.nameSpace && isNative(each.registry))
            return {each.nameSpace, scope.service, each.registry};
        const QString title = RegistryTitles().registry(each.registry);
        if (found.registry.isNull()
            && each.nameSpace == TitledLayout::withoutTitle(*scope.nameSpace, title))
            found = {each.nameSpace, scope.service, each.registry};
    }
    return found;
}

void ServiceTree::selectScope()
{
    const QScopedValueRollback following(m_following, true);
    const QModelIndex index =
        m_scope.nameSpace ? m_model.find(*m_scope.nameSpace, m_scope.service, m_scope.registry)
                          : m_model.index(m_model.isFlat() ? 1 : 0, 0); // that of all services
    if (!index.isValid() && m_model.waiting() > 0) { // it may be among those that wait
        showServices(m_held, false);
        return selectScope();
    }
    expand(index.parent());
    setCurrentIndex(index);
}

void ServiceTree::selectionChanged(const QItemSelection &selected, const QItemSelection &deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    if (m_following)
        return;
    const QModelIndexList chosen = selectionModel()->selectedIndexes();
    m_scope = m_model.scopeOf(chosen.value(0));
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

void ServiceTree::revealNew(const QModelIndex &parent, int first, int last)
{
    constexpr int maxMeasured = 200, maxNameLength = 24;
    for (int row = first; row <= last; ++row) {
        const QModelIndex index = m_model.index(row, 0, parent);
        if (!parent.isValid()) {
            if (const Scope scope = m_model.scopeOf(index); scope.nameSpace)
                setExpanded(index, m_model.isFlat() || m_expanded.contains(scope.serviceId()));
            revealNew(index, 0, std::min(m_model.rowCount(index), maxMeasured) - 1);
        }
        if (row - first < maxMeasured && parent.row() < maxMeasured) {
            // The name, and room for indentation, sign, count and scroll bar.
            const double name =
                Theme::textWidth(font(), index.data().toString().left(maxNameLength));
            Q_EMIT widthNeeded(name / Measures::unit() + 104);
        }
    }
}

} // namespace EtcdRegistry
