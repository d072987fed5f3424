// SPDX-License-Identifier: MIT
#include "gui/keys/keysview.h"

#include "base/plaintext.h"
#include "cluster/keysurvey.h"
#include "gui/keys/keycommands.h"
#include "gui/keys/keydetails.h"
#include "gui/keys/keytree.h"
#include "gui/problems/titleline.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/linkbutton.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/viewswitch.h"
#include "gui/widgets/writeguards.h"
#include "layout/editrules.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString storeName(Api api)
{
    return api == Api::V2 ? u"v2"_s : u"v3"_s;
}

KeysView::KeysView(ClusterKeys &keys, KeyCommands &commands, QLineEdit &field, QWidget *parent)
    : ListPage(tr("Keys"), parent)
    , m_keys(keys)
    , m_commands(commands)
    , m_apis(keys.apis())
    , m_model(keys)
    , m_search(keys)
    , m_otherSearch(keys)
    , m_history(keys)
    , m_stores(new ViewSwitch(Qt::Horizontal))
    , m_modes(new ViewSwitch(Qt::Horizontal))
    , m_field(field)
    , m_cancel(makeSmallButton(u"cancelSearchButton"_s, tr("Cancel")))
    , m_nextStep(m_empty->addButton({}))
    , m_otherLink(new LinkButton)
    , m_tree(new KeyTree(m_model))
    , m_matches(makeKeyTable(m_search.matches(), u"keyMatches"_s, tr("Search results")))
{
    for (const Api api : m_apis)
        m_stores->add(storeName(api) + "Store"_L1, storeName(api));
    setUpLayout();
    setUpContextMenu();
    m_notice->setNextStep(tr("Try again"), [this] { isSearching() ? open(mode()) : refresh(); });

    for (const ViewSwitch *each : {m_stores, m_modes})
        connect(each, &ViewSwitch::currentChanged, this, [this] { open(mode()); });
    connect(&field, &QLineEdit::returnPressed, this, &KeysView::enter);
    connect(&field, &QLineEdit::textChanged, this, [this](const QString &text) {
        if (text.isEmpty() && !m_text.isEmpty())
            enter();
    });
    connect(m_nextStep, &QPushButton::clicked, this, [this] {
        if (hasOtherMatches())
            return showOtherStore();
        if (mode() == Mode::Values)
            return m_field.clear();
        m_text.isEmpty() ? create() : open(isSearching() ? Mode::Values : Mode::Keys);
    });
    connect(m_otherLink, &QPushButton::clicked, this, &KeysView::showOtherStore);
    for (const KeySearch *search : {&m_search, &m_otherSearch})
        connect(m_cancel, &QPushButton::clicked, search, &KeySearch::stop);
    for (const QTreeView *list : std::initializer_list<QTreeView *>{m_tree, m_matches})
        connect(list->selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &KeysView::followSelection);

    connect(&m_model, &KeyTreeModel::loaded, this, &KeysView::followTree);
    connect(&keys.session().model(), &RegistryModel::treeChanged, m_tree->viewport(),
            qOverload<>(&QWidget::update));
    connect(&m_model, &KeyTreeModel::failed, this,
            [this](const Error &error) { m_notice->setState(error.message()); });
    connect(&m_search, &KeySearch::progressed, this, [this] {
        if (m_search.error() && isSearching())
            m_notice->setState(m_search.error()->message());
        showState();
    });
    connect(&m_otherSearch, &KeySearch::progressed, this, [this] {
        hasOtherMatches() && m_otherSearch.isRunning() ? m_otherSearch.stop() : showState();
    });
    connect(&m_history, &KeyHistory::changed, this, &KeysView::showState);
    connect(&keys.session(), &Session::guardsChanged, this, &KeysView::showState);
    connect(&keys, &ClusterKeys::written, this, [this] {
        if (isVisible())
            refresh();
    });
    keys.largestStore() | then(this, [this](Api largest) {
        if (!m_opened) // else the user has chosen
            showKey(largest, {});
    });
    showState();
}

void KeysView::setUpLayout()
{
    m_modes->add(u"prefixSearch"_s, tr("Starts with"));
    m_modes->add(u"keysSearch"_s, tr("Contains"));
    m_modes->add(u"valuesSearch"_s, tr("Values too"));
    m_nextStep->setObjectName(u"noKeysButton"_s);
    auto *bar = new QWidget;
    QBoxLayout *row = makeControlRow();
    bar->setLayout(row);
    m_otherLink->setObjectName(u"otherStoreLink"_s);
    row->addWidget(m_modes);
    row->addWidget(m_otherLink);
    row->addStretch();
    row->addWidget(m_cancel);

    auto *details = new KeyDetails(m_keys, m_history);
    connect(details, &KeyDetails::instanceRequested, this, &KeysView::instanceRequested);
    connect(details, &KeyDetails::leaseRequested, this, &KeysView::leaseRequested);
    connect(details, &KeyDetails::editRequested, this, &KeysView::edit);
    connect(details, &KeyDetails::restoreRequested, this, [this](const Entry &earlier) {
        m_commands.restore(api(), *m_history.current(), earlier);
    });
    setParts({.corner = m_stores, .bar = bar, .lists = {m_tree, m_matches}, .details = details});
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

KeysView::Mode KeysView::mode() const
{
    return Mode(m_modes->current());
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
    return m_lists->currentWidget() == m_tree
                   && m_model.kind(index) == KeyTreeModel::Kind::Directory
               ? m_model.key(index)
               : QString();
}

QString KeysView::selectedDirectory() const
{
    return selectedPrefix() + directoryOf(selectedKey());
}

void KeysView::enter()
{
    m_text = m_field.text();
    m_opened.reset();
    open(mode() == Mode::Values && !m_text.isEmpty() ? Mode::Values : Mode::Prefix);
    // A search reads every key, which a mistyped path is not worth.
    m_searchesIfEmpty = !isSearching() && !m_text.isEmpty() && !m_text.startsWith(u'/');
}

void KeysView::open(Mode mode)
{
    const QSignalBlocker blocker(m_modes);
    m_modes->setCurrent(int(mode));
    m_searchesIfEmpty = false;
    m_notice->setState({});
    const QString prefix = prefixIn(api());
    if (const std::pair place(api(), prefix); std::exchange(m_opened, place) != place) {
        m_wanted = prefix;
        m_model.open(api(), prefix);
        m_tree->setColumnHidden(KeyTreeModel::Count, api() == Api::V2);
        if (!prefix.isEmpty()) {
            m_model.fetchMore(m_model.index(0, 0));
            m_tree->expand(m_model.index(0, 0));
        }
    }
    isSearching() ? m_search.start(api(), m_text, mode == Mode::Values) : m_search.stop();
    if (m_apis.size() < 2 || m_text.isEmpty())
        m_otherSearch.stop();
    else if (isSearching())
        m_otherSearch.start(otherApi(), m_text, mode == Mode::Values);
    else
        m_otherSearch.start(otherApi(), {}, false, prefixIn(otherApi()));
    m_history.open(api(), selectedKey());
}

QString KeysView::prefixIn(Api api) const
{
    const QString prefix = keyFromText(m_text).value_or(m_text);
    return api == Api::V2 && prefix.startsWith(u'/') ? prefix.sliced(1) : prefix;
}

void KeysView::showOtherStore()
{
    m_stores->setCurrent(int(m_apis.indexOf(otherApi())));
}

void KeysView::followTree()
{
    const QModelIndex first = m_model.index(0, 0, m_model.index(0, 0));
    if (m_model.isEmpty() && m_searchesIfEmpty)
        return open(Mode::Keys);
    if (!m_wanted.isEmpty() && m_model.kind(first) != KeyTreeModel::Kind::Placeholder) {
        m_searchesIfEmpty = false;
        if (m_model.key(first) == std::exchange(m_wanted, {}))
            m_tree->setCurrentIndex(first);
    }
    showState();
}

void KeysView::showKey(Api api, const QString &key)
{
    m_text = keyText(key);
    if (!key.isEmpty())
        m_field.setText(m_text);
    m_opened.reset();
    const QSignalBlocker blocker(m_stores);
    m_stores->setCurrent(int(m_apis.indexOf(api)));
    open(Mode::Prefix);
}

void KeysView::refresh()
{
    m_notice->setState({});
    m_model.refresh();
    m_history.refresh();
}

void KeysView::followSelection()
{
    if (const QString key = selectedKey(); key != m_history.key())
        m_history.open(api(), key);
    showState();
}

void KeysView::showEmptyState()
{
    const QString text = plainLine(m_text);
    const auto [title, step] =
        text.isEmpty() ? std::pair(tr("No keys"), tr("New key..."))
        : mode() == Mode::Prefix
            ? std::pair(tr("No key starts with %1").arg(text), tr("Search all keys"))
        : mode() == Mode::Keys
            ? std::pair(tr("No key contains %1").arg(text), tr("Search values too"))
            : std::pair(tr("No key or value contains %1").arg(text), tr("Clear search"));
    if (hasOtherMatches()) {
        const QString other = storeName(otherApi());
        m_empty->setText(title, tr("This is %1, but %2 has matches.").arg(storeName(api()), other));
        m_nextStep->setText(tr("Show matches in %1").arg(other));
    } else {
        m_empty->setText(title,
                         m_apis.size() > 1 ? tr("v2 and v3 have separate keyspaces.") : QString());
        m_nextStep->setText(step);
    }
    showRefusal(m_nextStep, text.isEmpty() ? canCreate().refusal : QString());
    m_lists->setCurrentWidget(m_empty);
}

void KeysView::showState()
{
    m_title->setSummary(!m_opened       ? tr("Loading...")
                        : isSearching() ? m_search.summary()
                                        : m_model.summary());
    m_modes->parentWidget()->setVisible(!m_text.isEmpty());
    m_cancel->setVisible(m_search.isRunning());
    if (isSearching() ? m_search.foundNothing() : m_model.isEmpty())
        showEmptyState();
    else
        m_lists->setCurrentWidget(isSearching() ? static_cast<QWidget *>(m_matches) : m_tree);
    m_otherLink->setPlainText(tr("%1 has matches too").arg(storeName(otherApi())));
    m_otherLink->setVisible(hasOtherMatches() && m_lists->currentWidget() != m_empty);
    setDetails(keyLine(m_history.key()), m_history.status());
    Q_EMIT selectionChanged();
}

Availability KeysView::canCreate() const
{
    return {true, m_keys.refusal()};
}

Availability KeysView::canEdit() const
{
    return {m_history.current() != nullptr, m_history.refusal(m_history.shown())};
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
    if (!m_opened) // the view must not move to another store behind the dialog
        open(mode());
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
    if (event->key() != Qt::Key_Escape || m_field.text().isEmpty())
        return ListPage::keyPressEvent(event);
    if (!m_search.isRunning())
        return m_field.clear();
    m_cancel->click();
}

} // namespace EtcdRegistry
