// SPDX-License-Identifier: MIT
#include "gui/browser/servicemenu.h"

#include "gui/browser/instancepanel.h"
#include "gui/browser/servicetree.h"
#include "gui/overview/changesdialog.h"
#include "gui/overview/summaryview.h"
#include "gui/widgets/writeguards.h"
#include "model/rows/servicestate.h"
#include "model/session/alerts.h"
#include "model/session/session.h"

#include <QAction>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static bool isOneService(const Scope &scope)
{
    return !scope.service.isNull() && !scope.registry.isNull();
}

ServiceMenu::ServiceMenu(Session &session, ServiceTree &tree, const InstancePanel &panel)
    : QObject(&tree)
    , m_session(session)
    , m_tree(tree)
    , m_panel(panel)
    , m_join(tree.addAction(tr("&Join here..."), this,
                            [this] {
                                m_tree.setScope(target());
                                Q_EMIT joinRequested();
                            }))
    , m_leave(tree.addAction(tr("&Leave..."), this,
                             [this] {
                                 m_tree.setScope(target());
                                 Q_EMIT leaveRequested();
                             }))
    , m_dismiss(
          tree.addAction(tr("&Dismiss alerts"), this, [this] { m_session.answer(dismissable()); }))
    , m_minimum(tree.addAction(
          tr("Set &minimum instances..."), this,
          [this] {
              const ServiceId id = target().serviceId();
              const ServiceCounts *service = findService(m_session.services(), id);
              askForMinimum(m_session, {id}, service ? service->expectation.minimum : 0, &m_tree);
          }))
    , m_optional(tree.addAction(tr("Op&tional: may be absent"), this, [this](bool isOptional) {
        m_session.expect(target().serviceId(), {.isOptional = isOptional});
    }))
{
    tree.addAction(tr("&Review changes..."), this,
                   [this] { (new ChangesDialog(m_session, &m_tree))->open(); });
    m_hide = tree.addAction(tr("&Hide this registry"), this,
                            [this] { m_session.registries().setShown(target().registry, false); });
    m_optional->setObjectName(u"optionalService"_s);
    m_optional->setCheckable(true);
    m_leave->setShortcut(Qt::Key_Delete);
    m_leave->setShortcutContext(Qt::WidgetShortcut);
    tree.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&tree, &QWidget::customContextMenuRequested, this,
            [this](QPoint position) { popup(m_tree.scopeAt(position), m_tree, position); });
    SummaryView *overview = panel.overview();
    overview->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(
        overview, &QWidget::customContextMenuRequested, this, [this, overview](QPoint position) {
            if (const int row = overview->currentIndex().row(); row >= 0)
                popup(Scope::of(overview->summaries().at(row).totals.id()), *overview, position);
        });
    connect(&tree, &ServiceTree::scopeChanged, this, &ServiceMenu::targetChanged);
    connect(this, &ServiceMenu::targetChanged, this, &ServiceMenu::updateActions);
    connect(&panel, &InstancePanel::selectionChanged, this, &ServiceMenu::updateActions);
    connect(&session, &Session::guardsChanged, this, &ServiceMenu::updateActions);
    connect(&session, &Session::updated, this, &ServiceMenu::updateActions);
    updateActions();
}

const Scope &ServiceMenu::target() const
{
    return m_popup ? m_popupScope : m_tree.scope();
}

void ServiceMenu::popup(const Scope &scope, QAbstractItemView &view, QPoint position)
{
    m_popupScope = scope;
    m_popup = new QMenu(&view);
    m_popup->setAttribute(Qt::WA_DeleteOnClose);
    m_popup->addActions(actions());
    m_popup->addSeparator();
    m_popup->addActions(view.actions());
    connect(m_popup, &QObject::destroyed, this, &ServiceMenu::targetChanged, Qt::QueuedConnection);
    Q_EMIT targetChanged();
    m_popup->popup(view.viewport()->mapToGlobal(position));
}

QList<QAction *> ServiceMenu::actions() const
{
    return m_tree.actions();
}

void ServiceMenu::addAlertSwitch(Alerts &alerts)
{
    QAction *action = m_tree.addAction(tr("&Notify me about this service"));
    action->setObjectName(u"notifyService"_s);
    action->setCheckable(true);
    connect(action, &QAction::triggered, this,
            [this, &alerts](bool enabled) { alerts.setEnabled(enabled, target().serviceId()); });
    const auto update = [this, action, &alerts] {
        action->setEnabled(isOneService(target()) && !alerts.isEnabled());
        action->setChecked(alerts.isEnabled() || alerts.isEnabled(target().serviceId()));
    };
    connect(this, &ServiceMenu::targetChanged, this, update);
    connect(&alerts, &Alerts::choicesChanged, this, update);
    update();
}

void ServiceMenu::updateActions()
{
    const Scope &scope = target();
    const QString refusal = m_session.writeRefusal(scope.registry);
    showRefusal(m_join, refusal);
    showRefusal(m_leave, refusal);
    if (!scope.nameSpace) // not all of the cluster at once
        m_leave->setEnabled(false);
    m_dismiss->setEnabled(!dismissable().isEmpty());
    const ServiceCounts *service =
        isOneService(scope) ? findService(m_session.services(), scope.serviceId()) : nullptr;
    for (QAction *action : {m_minimum, m_optional}) {
        showRefusal(action, service && service->expectation.isFromFile
                                ? tr("The connection's file of expected services sets this.")
                                : QString());
        if (!isOneService(scope))
            action->setEnabled(false);
    }
    m_optional->setChecked(service && service->expectation.isOptional);
    m_hide->setVisible(!scope.registry.isNull() && m_session.registries().shown().size() > 1);
}

/// The service that is open, or the one that is selected in the overview; never a whole scope.
QList<ServiceId> ServiceMenu::dismissable() const
{
    QList<ServiceId> ids;
    if (const SummaryView *overview = m_panel.overview(); !target().service.isNull()) {
        for (const ServiceCounts &each : m_session.services()) {
            if (canDismiss(each) && target().contains(each.id()))
                ids += each.id();
        }
    } else if (m_panel.mode() == InstancePanel::Mode::Services) {
        for (const QModelIndexList rows = overview->selectionModel()->selectedRows();
             const QModelIndex &index : rows) {
            if (const ServiceCounts &each = overview->summaries().at(index.row()).totals;
                canDismiss(each))
                ids += each.id();
        }
    }
    return ids;
}

} // namespace EtcdRegistry
