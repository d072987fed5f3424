// SPDX-License-Identifier: MIT
#include "gui/browser/heldpanel.h"

#include "gui/style/measures.h"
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
    , m_beat(new QPushButton(tr("Pause heart&beat")))
    , m_leave(new QPushButton(tr("Le&ave...")))
    , m_beatAction(new QAction(m_table))
    , m_leaveAction(new QAction(m_table))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    m_leave->setToolTip(tr("Delete the keys of the selected instances"));
    m_leaveAction->setShortcut(Qt::Key_Delete);
    m_leaveAction->setShortcutContext(Qt::WidgetShortcut);
    m_table->addActions({m_beatAction, m_leaveAction});
    m_table->setTable(m_model, u"registrations"_s, tr("My registrations"));
    connect(m_beatAction, &QAction::triggered, m_beat, &QPushButton::click);
    connect(m_leaveAction, &QAction::triggered, m_leave, &QPushButton::click);

    for (const QString &text :
         {tr("Resume heart&beat"), tr("Pause heart&beat")}) { // it has room for both
        m_beat->setText(text);
        m_beat->setMinimumWidth(std::max(m_beat->minimumWidth(), m_beat->sizeHint().width()));
    }

    auto *buttons = new QVBoxLayout;
    buttons->setContentsMargins(Measures::wideGap(), Measures::gap(), Measures::wideGap(),
                                Measures::gap());
    buttons->setSpacing(Measures::smallGap());
    buttons->addWidget(m_beat);
    buttons->addWidget(m_leave);
    buttons->addStretch();
    auto *filled = new QWidget;
    filled->setFocusProxy(m_table);
    auto *layout = Measures::withoutGaps(new QHBoxLayout(filled));
    layout->addWidget(m_table, 1);
    layout->addLayout(buttons);

    auto *empty = new EmptyState;
    empty->setText(
        tr("You have no registrations"),
        tr("Instances you register are kept alive while this cluster's tab is open. Pause a "
           "heartbeat to see how clients handle a crash."));
    m_join = empty->addButton(tr("A&dd a registration..."));
    m_stack->addWidget(empty);
    m_stack->addWidget(filled);

    connect(m_join, &QPushButton::clicked, this, &HeldPanel::joinRequested);
    connect(m_beat, &QPushButton::clicked, this,
            [this] { m_session.model().toggleBeats(selectedIds()); });
    connect(m_leave, &QPushButton::clicked, this, [this] {
        QList<Instance> instances;
        const QModelIndexList rows = m_table->selectionModel()->selectedRows();
        for (const QModelIndex &index : rows)
            instances.append(m_session.model().instanceOf(m_model.at(index.row())));
        Q_EMIT leaveRequested(instances);
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        updateButtons();
        if (const QList<InstanceId> ids = selectedIds(); !ids.isEmpty() && m_table->hasFocus())
            Q_EMIT chosen(ids);
    });
    connect(&session.model(), &RegistryModel::registrationsChanged, this,
            &HeldPanel::showRegistrations);
    connect(&session, &Session::ticked, &m_model, &RegistrationModel::tick);
    connect(&session.model(), &RegistryModel::updated, &m_model, &RegistrationModel::tick);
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
    updateButtons();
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

void HeldPanel::updateButtons()
{
    const QList<InstanceId> ids = selectedIds();
    const bool paused = m_session.model().isAnyBeatPaused(ids);
    m_beat->setText(paused ? tr("Resume heart&beat") : tr("Pause heart&beat"));
    m_beat->setToolTip(paused
                           ? tr("Resume heartbeats for the selected registrations")
                           : tr("Let the selected registrations expire, as if they had crashed"));
    for (const auto &[button, action] :
         {std::pair(m_beat, m_beatAction), std::pair(m_leave, m_leaveAction)}) {
        button->setEnabled(!ids.isEmpty() && !m_session.isReadOnly());
        action->setEnabled(!ids.isEmpty() && !m_session.isReadOnly());
        action->setText(button->text());
    }
}

} // namespace EtcdRegistry
