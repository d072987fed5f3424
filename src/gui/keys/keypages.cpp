// SPDX-License-Identifier: MIT
#include "gui/keys/keypages.h"

#include "cluster/keysurvey.h"
#include "gui/keys/keycommands.h"
#include "gui/keys/keysview.h"
#include "gui/keys/layoutdialog.h"
#include "gui/keys/leasesview.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QEvent>
#include <QLineEdit>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static void fillKeyPage(QWidget &page, ListPage *view)
{
    auto *layout = new QVBoxLayout(&page);
    layout->setContentsMargins({});
    layout->addWidget(view);
    page.setFocusPolicy(Qt::ClickFocus); // setTabOrder() ignores a widget without a policy
    view->setTabOrderAfter(&page);
    page.setFocusProxy(view);
    view->show();
}

KeyPages::KeyPages(Session &session, Settings &settings)
    : m_session(session)
    , m_settings(settings)
    , m_keyField(makeSearchField(u"keySearch"_s, tr("Search keys"),
                                 tr("Type a prefix or any text, then Enter")))
    , m_leaseField(makeSearchField(u"leaseSearch"_s, tr("Filter the leases"),
                                   tr("Filter by service, address, key or ID")))
    , m_keysPage(std::make_unique<QWidget>())
    , m_leasesPage(std::make_unique<QWidget>())
{
    m_keyField->setToolTip(tr("Write other bytes as \\xNN, and a backslash as \\\\"));
    m_keysPage->installEventFilter(this);
    m_leasesPage->installEventFilter(this);
}

KeyPages::~KeyPages()
{
    // Deleting a page would show the next one, and a view would report to a half-deleted browser.
    disconnect();
    m_keysPage->removeEventFilter(this);
    m_leasesPage->removeEventFilter(this);
}

bool KeyPages::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show && watched == m_keysPage.get())
        keys();
    else if (event->type() == QEvent::Show)
        leases();
    return false;
}

KeyCommands &KeyPages::commands()
{
    if (!m_commands) {
        m_clusterKeys = std::make_unique<ClusterKeys>(m_session);
        m_commands = std::make_unique<KeyCommands>(*m_clusterKeys, *m_keysPage);
        connect(m_commands.get(), &KeyCommands::done, this, &KeyPages::done);
    }
    return *m_commands;
}

KeysView &KeyPages::keys()
{
    if (m_keys)
        return *m_keys;
    KeyCommands &keyCommands = commands();
    m_keys = new KeysView(*m_clusterKeys, keyCommands, *m_keyField, m_keysPage.get());
    connect(m_keys, &KeysView::selectionChanged, this, &KeyPages::selectionChanged);
    connect(m_keys, &KeysView::editRequested, this, &KeyPages::editRequested);
    connect(m_keys, &KeysView::instanceRequested, this, &KeyPages::instanceRequested);
    connect(m_keys, &KeysView::leaseRequested, this, &KeyPages::showLease);
    connect(m_keys, &KeysView::layoutRequested, this, [this] { showAsServices(); });
    fillKeyPage(*m_keysPage, m_keys);
    return *m_keys;
}

LeasesView &KeyPages::leases()
{
    if (m_leases)
        return *m_leases;
    KeyCommands &keyCommands = commands();
    const int budget = std::clamp(m_settings.leaseBudget.value(), 1, Settings::maxLeaseBudget);
    m_leases =
        new LeasesView(*m_clusterKeys, keyCommands, *m_leaseField, budget, m_leasesPage.get());
    connect(m_leases, &LeasesView::selectionChanged, this, &KeyPages::selectionChanged);
    connect(m_leases, &LeasesView::instanceRequested, this, &KeyPages::instanceRequested);
    connect(m_leases, &LeasesView::keyRequested, this,
            [this](const QString &key) { showKey(Api::V3, key); });
    fillKeyPage(*m_leasesPage, m_leases);
    return *m_leases;
}

void KeyPages::showKey(Api api, const QString &key)
{
    Q_EMIT pageRequested(keysPage());
    keys().showKey(api, key);
}

void KeyPages::showLease(qint64 id)
{
    Q_EMIT pageRequested(leasesPage());
    leases().showLease(id);
}

void KeyPages::showAsServices(RegistryId preferred)
{
    commands();
    const Detection::Found &found = m_session.registries().found();
    QList<Api> apis = m_clusterKeys->apis();
    Api api = apis.constFirst();
    QString prefix = found.unrecognisedPrefixes().value(0);
    for (const FoundRegistry &each : found.registries) {
        const LayoutDescription *about = descriptionOf(each.id());
        if (!about || about->isBuiltIn
            || !(each.id() == preferred || about->isInferred || prefix.isEmpty()))
            continue;
        api = each.api;
        prefix = each.root.size() > 1 ? layoutOf(each.id()).prefix({}) : subtreeOf(each.sample.key);
        if (each.id() == preferred)
            break;
    }
    if (m_keysPage->isVisible() && !keys().selectedDirectory().isEmpty()) {
        api = keys().api();
        prefix = keys().selectedDirectory();
    }
    QList<Keyspace *> stores;
    for (const Api each : std::as_const(apis))
        stores.insert(each == api ? 0 : stores.size(), &m_clusterKeys->keyspace(each));
    auto *dialog = new LayoutDialog(stores, prefix, m_keysPage.get());
    connect(dialog, &LayoutDialog::saved, this, [this](RegistryId registry, const QString &path) {
        m_session.registries().adopt(registry);
        Q_EMIT layoutSaved();
        Q_EMIT done(tr("Saved the layout as %1.").arg(path));
    });
    dialog->open();
}

Availability KeyPages::availability(Command command) const
{
    const bool hasKeys = m_keys && !m_keysPage->isHidden();
    if (command == Command::Revoke && m_leases && !m_leasesPage->isHidden())
        return m_leases->canRevoke();
    if (command == Command::Edit && hasKeys)
        return m_keys->canEdit();
    if (command == Command::Delete && hasKeys)
        return m_keys->canDelete();
    return {command == Command::Create, m_session.accessRefusal()};
}

void KeyPages::refresh()
{
    if (m_keys && m_keys->isVisible())
        m_keys->refresh();
    if (m_leases)
        m_leases->refresh();
}

} // namespace EtcdRegistry
