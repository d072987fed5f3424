// SPDX-License-Identifier: MIT
#include "gui/browser/servicemenu.h"

#include "base/plaintext.h"
#include "gui/browser/servicetree.h"
#include "gui/widgets/writeguards.h"
#include "model/rows/servicestate.h"
#include "model/session/alerts.h"
#include "model/session/session.h"

#include <QAction>
#include <QInputDialog>
#include <QLabel>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static bool isOneService(const Scope &scope)
{
    return !scope.service.isNull() && !scope.registry.isNull();
}

ServiceMenu::ServiceMenu(Session &session, ServiceTree &tree)
    : QObject(&tree)
    , m_session(session)
    , m_tree(tree)
    , m_join(tree.addAction(tr("&Join here..."), this, &ServiceMenu::joinRequested))
    , m_leave(tree.addAction(tr("Deregister a&ll shown..."), this, &ServiceMenu::leaveRequested))
    , m_dismiss(tree.addAction(tr("&Dismiss alerts"), this, &ServiceMenu::dismiss))
    , m_minimum(tree.addAction(tr("Set &minimum instances..."), this, &ServiceMenu::askForMinimum))
    , m_optional(tree.addAction(tr("Op&tional: may be absent"), this,
                                [this](bool isOptional) {
                                    m_session.expect(m_tree.scope().serviceId(),
                                                     {.isOptional = isOptional});
                                }))
    , m_hide(tree.addAction(tr("&Hide this registry"), this, [this] {
        m_session.registries().setShown(m_tree.scope().registry, false);
    }))
{
    m_optional->setObjectName(u"optionalService"_s);
    m_optional->setCheckable(true);
    m_leave->setShortcut(Qt::Key_Delete);
    m_leave->setShortcutContext(Qt::WidgetShortcut);
    tree.setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(&tree, &ServiceTree::scopeChanged, this, &ServiceMenu::updateActions);
    connect(&session, &Session::guardsChanged, this, &ServiceMenu::updateActions);
    connect(&session, &Session::updated, this, &ServiceMenu::updateActions);
    updateActions();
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
    connect(action, &QAction::triggered, this, [this, &alerts](bool enabled) {
        alerts.setEnabled(enabled, m_tree.scope().serviceId());
    });
    const auto update = [this, action, &alerts] {
        action->setEnabled(isOneService(m_tree.scope()) && !alerts.isEnabled());
        action->setChecked(alerts.isEnabled() || alerts.isEnabled(m_tree.scope().serviceId()));
    };
    connect(&m_tree, &ServiceTree::scopeChanged, this, update);
    connect(&alerts, &Alerts::choicesChanged, this, update);
    update();
}

void ServiceMenu::updateActions()
{
    const Scope &scope = m_tree.scope();
    const QString refusal = m_session.writeRefusal(scope.registry);
    showRefusal(m_join, refusal);
    showRefusal(m_leave, refusal);
    if (!scope.nameSpace) // not all of the cluster at once
        m_leave->setEnabled(false);
    m_dismiss->setEnabled(std::ranges::any_of(m_session.services(), [&](const ServiceCounts &each) {
        return canDismiss(each) && scope.contains(each.id());
    }));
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

void ServiceMenu::dismiss()
{
    for (const ServiceCounts &each : m_session.services()) {
        if (canDismiss(each) && m_tree.scope().contains(each.id()))
            m_session.dismiss(each.id());
    }
}

void ServiceMenu::askForMinimum()
{
    constexpr int maxNameLength = 40;
    const ServiceId id = m_tree.scope().serviceId();
    const ServiceCounts *service = findService(m_session.services(), id);
    auto *dialog = new QInputDialog(&m_tree);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Minimum instances"));
    dialog->setLabelText(tr("&Minimum for %1 (0 for none).\nIf fewer instances receive traffic, "
                            "the service is degraded.")
                             .arg(plainText(id.name, maxNameLength).replace(u'&', u"&&"_s)));
    dialog->findChild<QLabel *>()->setTextFormat(Qt::PlainText);
    dialog->setIntRange(0, Expectation::maxMinimum);
    dialog->setIntValue(service ? service->expectation.minimum : 0);
    dialog->setOkButtonText(tr("&Set minimum"));
    connect(dialog, &QInputDialog::intValueSelected, this,
            [this, id](int minimum) { m_session.expect(id, {minimum}); });
    dialog->open();
}

} // namespace EtcdRegistry
