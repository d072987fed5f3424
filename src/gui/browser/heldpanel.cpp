// SPDX-License-Identifier: MIT
#include "gui/browser/heldpanel.h"

#include "gui/widgets/emptystate.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/writeguards.h"
#include "model/session/session.h"

#include <QAction>
#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

HeldPanel::HeldPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_model(session.connection())
    , m_table(new TableView)
    , m_stack(new PageLayout(this))
    , m_beatAction(new QAction(m_table))
    , m_leaveAction(new QAction(tr("&Leave..."), m_table))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_leaveAction->setShortcut(Qt::Key_Delete);
    m_leaveAction->setAutoRepeat(false);
    m_leaveAction->setShortcutContext(Qt::WidgetShortcut);
    m_table->addActions({m_beatAction, m_leaveAction});
    m_table->setTable(m_model, u"registrations"_s, tr("My registrations"));

    auto *empty = new EmptyState;
    empty->setText(
        tr("You have no registrations"),
        tr("Instances you register are kept alive while this cluster's tab is open. Pause a "
           "heartbeat to see how clients handle a crash."));
    m_join = empty->addButton(tr("Join..."));
    m_stack->addWidget(empty);
    m_stack->addWidget(m_table);

    connect(m_join, &QPushButton::clicked, this, &HeldPanel::joinRequested);
    connect(m_beatAction, &QAction::triggered, this,
            [this] { m_session.model().toggleBeats(selectedIds()); });
    connect(m_leaveAction, &QAction::triggered, this, [this] {
        QList<Instance> instances;
        const QModelIndexList rows = m_table->selectionModel()->selectedRows();
        for (const QModelIndex &index : rows)
            instances.append(m_session.model().instanceOf(m_model.at(index.row())));
        Q_EMIT leaveRequested(instances);
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        updateActions();
        if (const QList<InstanceId> ids = selectedIds(); !ids.isEmpty() && m_table->hasFocus())
            Q_EMIT chosen(ids);
    });
    connect(&session.model(), &RegistryModel::registrationsChanged, this,
            &HeldPanel::showRegistrations);
    connect(&session, &Session::ticked, &m_model, &RegistrationModel::tick);
    connect(&session.model(), &RegistryModel::updated, this, [this] {
        m_model.setTitles(RegistryTitles(m_session.services()));
        m_model.tick();
    });
    showRegistrations();
}

void HeldPanel::setJoinRefusal(const QString &reason)
{
    showRefusal(m_join, reason);
}

void HeldPanel::showRegistrations()
{
    m_model.setRows(m_session.model().registrations());
    m_stack->setCurrentIndex(m_model.rowCount() > 0 ? 1 : 0);
    updateActions();
    Q_EMIT countChanged();
}

QString HeldPanel::countText() const
{
    return m_model.rowCount() > 0 ? QString::number(m_model.rowCount()) : QString();
}

QList<InstanceId> HeldPanel::selectedIds() const
{
    QList<InstanceId> ids;
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    for (const QModelIndex &index : rows)
        ids.append(idOf(m_model.at(index.row())));
    return ids;
}

void HeldPanel::clearSelection()
{
    m_table->clearSelection();
}

void HeldPanel::updateActions()
{
    const QList<InstanceId> ids = selectedIds();
    m_beatAction->setText(m_session.model().isAnyBeatPaused(ids) ? tr("Resume heart&beat")
                                                                 : tr("Pause heart&beat"));
    for (QAction *action : {m_beatAction, m_leaveAction})
        action->setEnabled(!ids.isEmpty() && !m_session.isReadOnly());
}

} // namespace EtcdRegistry
