// SPDX-License-Identifier: MIT
#include "gui/keys/leasesview.h"

#include "gui/keys/keycommands.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"
#include "ui_leasesview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScrollBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LeasesView::LeasesView(ClusterKeys &keys, KeyCommands &commands, QLineEdit &field,
                       int queriesPerSecond, QWidget *parent)
    : ListPage(tr("Leases"), parent)
    , m_keys(keys)
    , m_commands(commands)
    , m_hasLeases(keys.apis().contains(Api::V3))
    , m_model(keys, queriesPerSecond)
    , m_field(field)
    , m_table(new TableView)
    , m_keyTable(makeKeyTable(m_attached, u"leaseKeys"_s, tr("Attached keys")))
{
    setUpTable();
    setParts({.lists = {m_table}, .details = createDetails()});
    m_field.setEnabled(m_hasLeases);
    m_notice->setNextStep(tr("Try again"), [this] { refresh(); });

    connect(&field, &QLineEdit::textChanged, &m_model, &LeaseModel::setFilter);
    connect(&m_model, &LeaseModel::updated, this, &LeasesView::showState);
    connect(&m_model, &LeaseModel::updated, this, &LeasesView::readVisible, Qt::QueuedConnection);
    connect(&keys.session(), &Session::guardsChanged, this, &LeasesView::showDetails);
    showState();
}

void LeasesView::setUpTable()
{
    m_table->setTable(m_model, u"leases"_s, tr("Leases"));
    m_table->copyAction()->setShortcut({});
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    QAction *copy = m_table->addAction(tr("Copy ID"), QKeySequence::Copy, this, [this] {
        if (const qint64 id = selectedLease())
            QGuiApplication::clipboard()->setText(leaseIdText(id));
    });
    QAction *revoke =
        m_table->addAction(tr("Revoke..."), Qt::Key_Delete, this, &LeasesView::revoke);
    copy->setEnabled(false);
    connect(m_table->copyAction(), &QAction::enabledChanged, copy, &QAction::setEnabled);
    for (QAction *action : {copy, revoke})
        action->setShortcutContext(Qt::WidgetShortcut);
    connect(this, &LeasesView::selectionChanged, revoke,
            [this, revoke] { revoke->setEnabled(canRevoke().isEnabled()); });
    connect(m_table, &TableView::hovered, &m_model, &LeaseModel::setFrozen);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &LeasesView::readVisible);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &LeasesView::showDetails);
}

QWidget *LeasesView::createDetails()
{
    auto *details = new QWidget;
    Ui::LeaseDetailsForm ui;
    ui.setupUi(details);
    Measures::fit(*details);
    ui.column->addWidget(m_keyTable, 1);
    m_facts = ui.leaseFacts;
    m_showKey = ui.showLeaseKeyButton;
    m_showInstance = ui.showLeaseInstanceButton;
    connect(m_showKey, &QPushButton::clicked, this, [this] { Q_EMIT keyRequested(selectedKey()); });
    connect(m_showInstance, &QPushButton::clicked, this,
            [this] { Q_EMIT instanceRequested(m_instance); });
    connect(m_keyTable, &TableView::doubleClicked, m_showKey, &QPushButton::click);
    connect(m_keyTable->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &LeasesView::showLinks);
    return details;
}

qint64 LeasesView::selectedLease() const
{
    const QModelIndex index = m_table->selectionModel()->selectedRows().value(0);
    return index.isValid() ? m_model.idAt(index.row()) : 0;
}

QString LeasesView::selectedKey() const
{
    const QModelIndex index = m_keyTable->selectionModel()->selectedRows().value(0);
    return m_attached.rowCount() > 0 ? m_attached.at(std::max(index.row(), 0)).key : QString();
}

void LeasesView::readVisible()
{
    const auto [first, last] = m_table->visibleRows();
    if (isVisible())
        m_model.readRows(first, last);
}

void LeasesView::showLease(qint64 id)
{
    m_wanted = id;
    m_field.setText(leaseIdText(id));
    showState();
}

void LeasesView::showState()
{
    m_title->setSummary(m_hasLeases ? m_model.summary() : QString());
    m_notice->setState(m_model.error() ? m_model.error()->message() : QString());
    if (!m_hasLeases) {
        m_empty->setText(tr("v2 has no leases"),
                         tr("Its keys have their own TTL. Connect without api=v2 to see v3."));
    } else if (!m_model.isListed()) {
        m_empty->setText(m_model.error() ? tr("The leases could not be listed") : tr("Loading..."),
                         {});
    } else if (m_field.text().isEmpty()) {
        m_empty->setText(tr("No leases"),
                         tr("A v3 client creates a lease to make its keys expire."));
    } else {
        m_empty->setText(tr("No lease matches"), tr("An expired lease is no longer listed."));
    }
    const bool isEmpty =
        m_model.rowCount() == 0 && (m_model.isListed() || m_model.error() || !m_hasLeases);
    m_lists->setCurrentWidget(isEmpty ? static_cast<QWidget *>(m_empty) : m_table);
    if (const int row = m_wanted == 0 ? -1 : m_model.rowOf(m_wanted); row >= 0) {
        m_wanted = 0;
        m_table->setCurrentIndex(m_model.index(row, 0));
    }
    showDetails();
}

void LeasesView::showDetails()
{
    const qint64 id = selectedLease();
    const LeaseDetails *lease = m_model.details(id);
    QList<Fact> facts{{tr("Lease"), leaseIdText(id)}, {tr("Decimal"), QString::number(id)}};
    QString state;
    if (lease) {
        const auto age = std::chrono::duration_cast<std::chrono::milliseconds>(
            BootClock::now() - lease->time.observed);
        state =
            tr("TTL %1 / %2, read at %3.")
                .arg(wholeDurationText(lease->time.left), wholeDurationText(lease->time.granted),
                     recentTimeText(QDateTime::currentDateTime().addMSecs(-age.count())));
        if (!lease->keys || lease->keys->size() != 1)
            facts += {tr("Attached"), lease->keys ? keyCountText(lease->keys->size())
                                                  : tr("keys that this user may not read")};
    }
    m_facts->setFacts(facts);
    m_attached.setItems(m_model.attachedKeys(id));
    setDetails(id == 0 ? QString() : m_model.titleOf(id), state);
    showLinks();
    Q_EMIT selectionChanged();
}

void LeasesView::showLinks()
{
    const QString key = selectedKey();
    const auto instance = key.isEmpty() ? std::nullopt : m_keys.shownInstance(Api::V3, key);
    m_instance = instance ? instance->id() : InstanceId();
    m_showKey->setVisible(!key.isEmpty());
    m_showInstance->setVisible(instance.has_value());
}

Availability LeasesView::canRevoke() const
{
    return {selectedLease() != 0, m_keys.refusal()};
}

void LeasesView::revoke()
{
    if (const qint64 id = selectedLease())
        m_commands.remove({Removal::Kind::Lease, Api::V3, {.lease = id}});
}

void LeasesView::showEvent(QShowEvent *event)
{
    ListPage::showEvent(event);
    m_model.setActive(m_hasLeases);
}

void LeasesView::hideEvent(QHideEvent *event)
{
    ListPage::hideEvent(event);
    m_model.setActive(false);
    m_model.setFrozen(false);
}

void LeasesView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !m_field.text().isEmpty())
        m_field.clear();
    else
        ListPage::keyPressEvent(event);
}

} // namespace EtcdRegistry
