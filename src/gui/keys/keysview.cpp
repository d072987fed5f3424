// SPDX-License-Identifier: MIT
#include "gui/keys/keysview.h"

#include "cluster/keysurvey.h"
#include "gui/keys/keycommands.h"
#include "gui/keys/keydetails.h"
#include "gui/keys/keytree.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/viewswitch.h"
#include "layout/editrules.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

KeysView::KeysView(ClusterKeys &keys, KeyCommands &commands, QWidget *parent)
    : ListPage(tr("Keys"), parent)
    , m_keys(keys)
    , m_commands(commands)
    , m_apis(keys.apis())
    , m_model(keys)
    , m_search(keys)
    , m_history(keys)
    , m_stores(new ViewSwitch(Qt::Horizontal))
    , m_prefix(makeSearchField(u"keyPrefix"_s, tr("Key prefix"), tr("Go to a prefix")))
    , m_query(makeSearchField(u"keySearch"_s, tr("Search keys"), tr("Search all keys (Enter)")))
    , m_inValues(new QCheckBox(tr("Values too")))
    , m_progress(new QProgressBar)
    , m_cancel(makeSmallButton(u"cancelSearchButton"_s, tr("Cancel")))
    , m_tree(new KeyTree(m_model))
    , m_matches(makeKeyTable(m_search.matches(), u"keyMatches"_s, tr("Search results")))
{
    for (const Api api : m_apis)
        m_stores->add(api == Api::V2 ? u"v2Store"_s : u"v3Store"_s,
                      api == Api::V2 ? u"v2"_s : u"v3"_s);
    setUpLayout();
    setUpContextMenu();
    m_notice->setNextStep(tr("Try again"), [this] { isSearching() ? search() : refresh(); });

    connect(m_stores, &ViewSwitch::currentChanged, this, [this] {
        openTree();
        search();
    });
    connect(m_prefix, &QLineEdit::returnPressed, this, [this] {
        m_query->clear();
        openTree();
    });
    connect(m_query, &QLineEdit::returnPressed, this, &KeysView::search);
    for (QLineEdit *field : {m_prefix, m_query}) {
        connect(field, &QLineEdit::textChanged, this, [this, field](const QString &text) {
            if (text.isEmpty())
                field == m_prefix ? openTree() : search();
        });
    }
    connect(m_inValues, &QCheckBox::toggled, this, &KeysView::search);
    connect(m_cancel, &QPushButton::clicked, &m_search, &KeySearch::stop);
    for (const QTreeView *list : std::initializer_list<QTreeView *>{m_tree, m_matches})
        connect(list->selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &KeysView::followSelection);

    connect(&m_model, &KeyTreeModel::loaded, this, &KeysView::selectWanted);
    connect(&m_model, &KeyTreeModel::loaded, this, &KeysView::showState);
    connect(&m_model, &KeyTreeModel::failed, this,
            [this](const Error &error) { m_notice->setState(error.message()); });
    connect(&m_search, &KeySearch::progressed, this, [this] {
        if (m_search.error() && isSearching())
            m_notice->setState(m_search.error()->message());
        showState();
    });
    connect(&m_history, &KeyHistory::changed, this, &KeysView::showState);
    connect(&keys.session(), &Session::guardsChanged, this, &KeysView::showState);
    connect(&keys, &ClusterKeys::written, this, [this] {
        if (isVisible())
            refresh();
    });
    showState();
}

void KeysView::setUpLayout()
{
    m_prefix->setToolTip(tr("Write other bytes as \\xNN, and a backslash as \\\\"));
    m_inValues->setObjectName(u"searchValues"_s);
    m_progress->setAccessibleName(tr("Search progress"));
    m_progress->setTextVisible(false);
    m_progress->setMaximumWidth(Measures::characters(14));

    auto *details = new KeyDetails(m_keys, m_history);
    connect(details, &KeyDetails::instanceRequested, this, &KeysView::instanceRequested);
    connect(details, &KeyDetails::leaseRequested, this, &KeysView::leaseRequested);
    connect(details, &KeyDetails::restoreRequested, this,
            [this] { m_commands.restore(api(), *m_history.current(), *m_history.shown()); });
    setParts({.controls = {m_stores, m_prefix, m_query, m_inValues, m_progress, m_cancel},
              .lists = {m_tree, m_matches},
              .details = details});
    m_stores->setVisible(m_apis.size() > 1);
}

void KeysView::setUpContextMenu()
{
    QWidget *lists = m_lists->parentWidget();
    lists->setContextMenuPolicy(Qt::ActionsContextMenu);
    const auto add = [&](const QString &text, const QKeySequence &keys, auto slot) {
        QAction *action = lists->addAction(text, keys, this, slot);
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        return action;
    };
    QAction *copy = add(tr("Copy key"), QKeySequence::Copy, [this] {
        QGuiApplication::clipboard()->setText(keyText(selectedKey() + selectedPrefix()));
    });
    add(tr("Show as services..."), {}, &KeysView::layoutRequested);
    QAction *create = add(tr("New key..."), Qt::Key_Insert, &KeysView::create);
    QAction *edit = add(tr("Edit..."), Qt::Key_F2, &KeysView::edit);
    QAction *remove = add(tr("Delete..."), Qt::Key_Delete, &KeysView::remove);
    connect(this, &KeysView::selectionChanged, lists, [=, this] {
        copy->setEnabled(!selectedKey().isEmpty() || !selectedPrefix().isEmpty());
        create->setEnabled(canCreate().isEnabled());
        edit->setEnabled(canEdit().isEnabled());
        remove->setEnabled(canDelete().isEnabled());
    });
    m_matches->copyAction()->setShortcut({});
    m_matches->insertActions(m_matches->copyAction(), lists->actions());
}

Api KeysView::api() const
{
    return m_apis.at(m_stores->current());
}

bool KeysView::isSearching() const
{
    return m_lists->currentWidget() == m_matches;
}

QString KeysView::selectedKey() const
{
    if (isSearching()) {
        const QModelIndex index = m_matches->selectionModel()->selectedRows().value(0);
        return index.isValid() ? m_search.matches().at(index.row()).key : QString();
    }
    const QModelIndex index = m_tree->selectionModel()->selectedRows().value(0);
    return m_model.kind(index) == KeyTreeModel::Kind::Key ? m_model.key(index) : QString();
}

QString KeysView::selectedPrefix() const
{
    const QModelIndex index = m_tree->selectionModel()->selectedRows().value(0);
    return !isSearching() && m_model.kind(index) == KeyTreeModel::Kind::Directory
               ? m_model.key(index)
               : QString();
}

QString KeysView::selectedDirectory() const
{
    return selectedPrefix() + directoryOf(selectedKey());
}

void KeysView::openTree()
{
    QString prefix = keyFromText(m_prefix->text()).value_or(m_prefix->text());
    if (api() == Api::V2 && prefix.startsWith(u'/'))
        prefix.remove(0, 1);
    m_isOpen = true;
    m_wanted = prefix;
    m_notice->setState({});
    m_model.open(api(), prefix);
    m_tree->setColumnHidden(KeyTreeModel::Count, api() == Api::V2);
    if (!prefix.isEmpty()) {
        m_model.fetchMore(m_model.index(0, 0));
        m_tree->expand(m_model.index(0, 0));
    }
    m_history.open(api(), {});
    followSelection();
}

void KeysView::selectWanted()
{
    const QModelIndex first = m_model.index(0, 0, m_model.index(0, 0));
    if (m_wanted.isEmpty() || m_model.kind(first) == KeyTreeModel::Kind::Placeholder)
        return;
    if (m_model.key(first) == std::exchange(m_wanted, {}))
        m_tree->setCurrentIndex(first);
}

void KeysView::showKey(Api api, const QString &key)
{
    m_query->clear();
    m_prefix->setText(keyText(key));
    m_stores->setCurrent(int(m_apis.indexOf(api)));
    openTree();
}

void KeysView::search()
{
    const QString text = m_query->text();
    m_notice->setState({});
    m_lists->setCurrentWidget(text.isEmpty() ? static_cast<QWidget *>(m_tree) : m_matches);
    text.isEmpty() ? m_search.stop() : m_search.start(api(), text, m_inValues->isChecked());
    followSelection();
}

void KeysView::refresh()
{
    m_notice->setState({});
    m_isOpen ? m_model.refresh() : openTree();
    m_history.refresh();
}

void KeysView::focusSearch()
{
    m_query->setFocus(Qt::ShortcutFocusReason);
    m_query->selectAll();
}

void KeysView::followSelection()
{
    if (const QString key = selectedKey(); key != m_history.key())
        m_history.open(api(), key);
    showState();
}

void KeysView::showState()
{
    m_title->setSummary(isSearching() ? m_search.summary() : m_model.summary());
    m_progress->setVisible(m_search.isRunning());
    m_cancel->setVisible(m_search.isRunning());
    m_progress->setMaximum(m_search.total() > 0 ? 100 : 0);
    m_progress->setValue(int(100 * m_search.searched() / std::max<qint64>(m_search.total(), 1)));
    setDetailsVisible(!m_history.key().isEmpty());
    Q_EMIT selectionChanged();
}

Availability KeysView::canCreate() const
{
    return {true, m_keys.refusal()};
}

Availability KeysView::canEdit() const
{
    return {m_history.current() != nullptr, m_keys.refusal(m_history.owner())};
}

Availability KeysView::canDelete() const
{
    const QString prefix = selectedPrefix();
    return prefix.isEmpty()
               ? canEdit()
               : Availability{true, m_keys.refusal(m_keys.owners(api()).ofPrefix(prefix))};
}

void KeysView::create()
{
    m_commands.create(api(), selectedDirectory());
}

void KeysView::edit()
{
    const Entry *entry = m_history.current();
    if (!entry)
        return;
    if (m_history.shown() != entry)
        return m_commands.edit(api(), *entry, m_history.shown());
    // An instance is edited as in the table, so that it can move, and survives its heartbeats.
    const std::optional<Instance> instance = m_keys.shownInstance(api(), entry->key);
    if (instance && m_history.owner().isInstance && editRefusal(instance->registry).isEmpty())
        Q_EMIT editRequested(withValue(*instance, entry->value));
    else
        m_commands.edit(api(), *entry);
}

void KeysView::remove()
{
    if (const Entry *entry = m_history.current())
        m_commands.remove({Removal::Kind::Key, api(), *entry});
    else if (const QString prefix = selectedPrefix(); !prefix.isEmpty())
        m_commands.remove({Removal::Kind::Prefix, api(), {.key = prefix}});
}

void KeysView::showEvent(QShowEvent *event)
{
    ListPage::showEvent(event);
    if (!event->spontaneous())
        refresh();
}

void KeysView::keyPressEvent(QKeyEvent *event)
{
    QLineEdit *field = m_query->text().isEmpty() ? m_prefix : m_query;
    if (event->key() != Qt::Key_Escape || field->text().isEmpty())
        return ListPage::keyPressEvent(event);
    m_search.isRunning() ? m_search.stop() : field->clear();
}

} // namespace EtcdRegistry
