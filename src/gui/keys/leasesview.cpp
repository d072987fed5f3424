// SPDX-License-Identifier: MIT
#include "gui/keys/leasesview.h"

#include "gui/keys/keycommands.h"
#include "gui/problems/titleline.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LeasesView::LeasesView(ClusterKeys &keys, KeyCommands &commands, int queriesPerSecond,
                       QWidget *parent)
    : ListPage(tr("Leases"), parent)
    , m_keys(keys)
    , m_commands(commands)
    , m_hasLeases(keys.apis().contains(Api::V3))
    , m_model(keys, queriesPerSecond)
    , m_query(makeSearchField(u"leaseSearch"_s, tr("Search leases"),
                              tr("Search by hexadecimal or decimal ID, key or service")))
    , m_table(new TableView)
    , m_empty(new EmptyState)
    , m_facts(makeFittedFacts(tr("Lease details")))
    , m_showKey(makeSmallButton(u"showLeaseKeyButton"_s, tr("Show key")))
    , m_showInstance(makeSmallButton(u"showLeaseInstanceButton"_s, tr("Show instance")))
    , m_keyTable(makeKeyTable(m_attached, u"leaseKeys"_s, tr("Attached keys")))
{
    setUpTable();
    setParts({.controls = {m_query}, .lists = {m_table, m_empty}, .details = createDetails()});
    m_query->setEnabled(m_hasLeases);
    m_notice->setNextStep(tr("Try again"), [this] { refresh(); });

    connect(m_query, &QLineEdit::textChanged, &m_model, &LeaseModel::setFilter);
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
    m_facts->setObjectName(u"leaseFacts"_s);
    QBoxLayout *facts = makeControlRow();
    facts->addWidget(m_facts);
    QBoxLayout *links = makeControlRow();
    links->addWidget(m_showKey);
    links->addWidget(m_showInstance);
    links->addStretch();
    auto *details = new QWidget;
    auto *layout = new QVBoxLayout(details);
    layout->setContentsMargins(0, Measures::gap(), 0, 0);
    layout->setSpacing(0);
    layout->addLayout(facts);
    layout->addLayout(links);
    layout->addWidget(m_keyTable, 1);
    details->setFocusProxy(m_facts);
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
    m_query->setText(leaseIdText(id));
    showState();
}

void LeasesView::focusSearch()
{
    m_query->setFocus(Qt::ShortcutFocusReason);
    m_query->selectAll();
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
    } else if (m_query->text().isEmpty()) {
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
    if (lease) {
        const auto age = std::chrono::duration_cast<std::chrono::milliseconds>(
            BootClock::now() - lease->time.observed);
        facts +=
            {tr("Remaining"),
             tr("%1 of %2, at %3")
                 .arg(wholeDurationText(lease->time.left), wholeDurationText(lease->time.granted),
                      clockText(QDateTime::currentDateTime().addMSecs(-age.count())))};
        facts += {tr("Attached"), lease->keys ? keyCountText(lease->keys->size())
                                              : tr("keys that this user may not read")};
    }
    m_facts->setFacts(facts);
    m_attached.setItems(m_model.attachedKeys(id));
    setDetailsVisible(id != 0);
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
    if (event->key() == Qt::Key_Escape && !m_query->text().isEmpty())
        m_query->clear();
    else
        ListPage::keyPressEvent(event);
}

} // namespace EtcdRegistry
