// SPDX-License-Identifier: MIT
#include "gui/window/pagetabs.h"

#include "gui/connections/startpage.h"
#include "gui/demo/demochoice.h"
#include "gui/page/sessionpage.h"
#include "gui/window/bookmark.h"
#include "gui/window/clustertabbar.h"
#include "model/connections/connectionform.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QScopedValueRollback>

namespace EtcdRegistry {

PageTabs::PageTabs(Settings &settings, QWidget *parent)
    : QStackedWidget(parent)
    , m_settings(settings)
    , m_bar(new ClusterTabBar(this))
{
    connect(m_bar, &QTabBar::currentChanged, this, &PageTabs::showCurrent);
    connect(m_bar, &QTabBar::tabCloseRequested, this, &PageTabs::closeTab);
    connect(m_bar, &QTabBar::tabMoved, this, [this](int from, int to) {
        m_tabs.move(from, to);
        remember();
    });
    m_switchPause.setSingleShot(true);
    m_switchPause.setInterval(std::chrono::seconds(1));
    connect(&m_switchPause, &QTimer::timeout, this, &PageTabs::rememberCurrent);
    addTab();
}

PageTabs::~PageTabs()
{
    rememberCurrent();
}

ClusterTab *PageTabs::currentTab() const
{
    return static_cast<ClusterTab *>(currentWidget());
}

SessionPage *PageTabs::currentPage() const
{
    return currentTab()->page();
}

QList<SessionPage *> PageTabs::pages() const
{
    QList<SessionPage *> pages;
    for (const ClusterTab *tab : m_tabs) {
        if (tab->page())
            pages.append(tab->page());
    }
    return pages;
}

ClusterTab *PageTabs::addTab()
{
    auto *tab = new ClusterTab(m_settings, this);
    m_tabs.append(tab);
    addWidget(tab);
    m_bar->setLabel(m_bar->addTab({}), tab->label());
    connect(tab, &ClusterTab::changed, this, [this, tab] {
        m_bar->setLabel(int(m_tabs.indexOf(tab)), tab->label());
        remember();
    });
    connect(tab, &ClusterTab::connected, this, [this, tab] { attach(tab); });
    connect(tab, &ClusterTab::failed, this, &PageTabs::failed);

    const StartPage *start = tab->startPage();
    const auto signedIn = [start](const Result<ConnectionString> &connection) {
        return connection ? start->withTypedSecrets(*connection) : connection;
    };
    connect(start, &StartPage::connectRequested, this, [this, signedIn](const QString &text) {
        open(text, signedIn(ConnectionString::parse(text)), {});
    });
    connect(start, &StartPage::profileRequested, this, [=, this](const Profile &profile) {
        const bool isRetry = tab->bookmark().profile == profile.name;
        const Bookmark bookmark = isRetry ? tab->bookmark() : Bookmark{.profile = profile.name};
        open(profile.connection, signedIn(bookmark.resolve(profile.connection)), profile);
    });
    connect(start, &StartPage::profileRenamed, this, &PageTabs::renameProfile);
    connect(start, &StartPage::demoRequested, this, [this] { openDemo(demoOptions(m_settings)); });
    connect(start, &StartPage::backRequested, this, [this, tab] {
        if (m_tabs.size() > 1 && tab->bookmark().isEmpty())
            removeTab(tab);
    });
    return tab;
}

void PageTabs::attach(ClusterTab *tab)
{
    SessionPage *page = tab->page();
    connect(page, &SessionPage::demoRequested, this, [this, tab] {
        tab->end();
        showCurrent();
        tab->openDemo(demoOptions(m_settings));
    });
    connect(page, &SessionPage::reconnectRequested, this, [this, tab, page] {
        const ConnectionString connection = page->connection();
        const Profile profile = page->profile();
        tab->end();
        showCurrent();
        tab->open(connection.toString(), connection, profile);
    });
    connect(page, &SessionPage::selectRequested, this, [this, page] { select(page); });
    connect(page, &SessionPage::registryRequested, this,
            [this, page](const ConnectionString &registry) {
                open(registry.toString(), registry, page->profile());
            });
    connect(&page->session()->model(), &RegistryModel::leavingFailed, page,
            [this, page] { select(page); });
    Q_EMIT pageOpened(page);
    if (tab == currentTab())
        showCurrent();
    Q_EMIT connected();
}

/// A remembered tab that could not connect stays reserved for its own cluster.
ClusterTab *PageTabs::idleTab(const Bookmark &bookmark)
{
    ClusterTab *tab = currentTab();
    if (tab->isIdle() && (tab->bookmark().isEmpty() || tab->bookmark() == bookmark))
        return tab;
    if (tab->isIdle())
        tab->startPage()->setBusy(false);
    openEmpty();
    return currentTab();
}

void PageTabs::openEmpty()
{
    addTab();
    m_bar->setCurrentIndex(m_bar->count() - 1);
    currentTab()->focusContent();
}

void PageTabs::open(const QString &text, const Result<ConnectionString> &connection,
                    const Profile &profile)
{
    const auto target = // a typed connection will be saved, at least as a recent one
        connection && profile.name.isEmpty() ? withAbsolutePaths(*connection) : connection;
    const auto found = std::ranges::find_if(
        m_tabs, [&](const ClusterTab *tab) { return target && tab->leadsTo(*target, profile); });
    if (found == m_tabs.end())
        return idleTab(target ? Bookmark::of(profile, *target) : Bookmark{profile.name, {}})
            ->open(text, target, profile);
    ClusterTab *from = currentTab();
    m_bar->setCurrentIndex(int(found - m_tabs.begin()));
    if (from->isIdle() && from->bookmark().isEmpty())
        removeTab(from);
    else if (from->isIdle())
        from->startPage()->setBusy(false);
}

void PageTabs::openDemo(const DemoOptions &options)
{
    idleTab()->openDemo(options);
}

void PageTabs::restore()
{
    const QStringList bookmarks = m_settings.tabs.value();
    while (m_tabs.size() < bookmarks.size())
        addTab();
    m_bar->setCurrentIndex(int(bookmarks.indexOf(m_settings.currentTab.value())));
    for (qsizetype i = 0; i < bookmarks.size(); ++i)
        m_tabs.at(i)->restore(Bookmark::fromString(bookmarks.at(i)));
}

void PageTabs::renameProfile(const QString &formerName, const Profile &profile)
{
    if (const auto connection = ConnectionString::parse(profile.connection)) {
        m_settings.setRegistries(profile.name, *connection,
                                 m_settings.registries(formerName, *connection));
        m_settings.setAlerts(profile.name, *connection, m_settings.alerts(formerName, *connection));
    }
    // Remembered tabs that are not open in this window
    for (const QStringList stored = m_settings.tabs.value(); const QString &text : stored) {
        const Bookmark bookmark = Bookmark::fromString(text);
        if (bookmark.profile == formerName && !m_bookmarks.contains(text))
            m_settings.replaceTabs({text},
                                   {Bookmark{profile.name, bookmark.connection}.toString()});
    }
    for (ClusterTab *tab : std::as_const(m_tabs))
        tab->renameProfile(formerName, profile.name);
}

void PageTabs::remember()
{
    if (!m_isRemembered)
        return;
    QStringList bookmarks;
    for (const ClusterTab *tab : std::as_const(m_tabs)) {
        if (const QString text = tab->bookmark().toString();
            !text.isEmpty() && !bookmarks.contains(text))
            bookmarks.append(text);
    }
    if (bookmarks == m_bookmarks)
        return;
    m_settings.replaceTabs(std::exchange(m_bookmarks, bookmarks), bookmarks);
    rememberCurrent();
}

void PageTabs::rememberCurrent()
{
    if (m_isRemembered && !currentTab()->bookmark().isEmpty())
        m_settings.currentTab.set(currentTab()->bookmark().toString());
}

void PageTabs::select(const SessionPage *page)
{
    m_bar->setCurrentIndex(
        int(std::ranges::find(m_tabs, page, &ClusterTab::page) - m_tabs.begin()));
}

void PageTabs::step(int tabs)
{
    m_bar->setCurrentIndex((m_bar->currentIndex() + tabs + m_bar->count()) % m_bar->count());
}

void PageTabs::showCurrent()
{
    ClusterTab *current = m_tabs.at(m_bar->currentIndex());
    // Otherwise each switch would visit the widgets of all tabs, to pause and resume their updates.
    for (ClusterTab *tab : std::as_const(m_tabs))
        tab->setUpdatesEnabled(tab == current);
    setCurrentWidget(current);
    for (ClusterTab *tab : std::as_const(m_tabs))
        tab->setCurrent(tab == current);
    remember();
    m_switchPause.start();
    Q_EMIT currentPageChanged();
    if (!m_bar->hasFocus())
        current->focusContent();
}

void PageTabs::closeTab(int index)
{
    ClusterTab *tab = m_tabs.value(index);
    if (!tab)
        return;
    if (!tab->page())
        return removeTab(tab);
    m_bar->setCurrentIndex(index); // its questions are shown there
    tab->page()->whenClosable(false, [this, tab] { removeTab(tab); });
}

void PageTabs::removeTab(ClusterTab *tab)
{
    tab->end();
    if (m_tabs.size() > 1) {
        const qsizetype index = m_tabs.indexOf(tab);
        tab->disconnect(this);
        m_tabs.removeAt(index);
        removeWidget(tab);
        tab->deleteLater();
        const QSignalBlocker blocker(m_bar);
        m_bar->removeTab(int(index));
    }
    showCurrent();
    currentTab()->focusContent();
}

bool PageTabs::quit(const std::function<void()> &retry)
{
    const bool asks = std::ranges::any_of(pages(), &SessionPage::asksBeforeClosing);
    asks ? askBeforeQuitting({}, retry) : endAll();
    return !asks;
}

void PageTabs::askBeforeQuitting(const Answers &answers, const std::function<void()> &retry)
{
    for (const auto all = pages(); SessionPage * page : all) {
        const auto isAnswered = [page](const auto &answer) { return answer.first == page; };
        if (!page->asksBeforeClosing() || std::ranges::any_of(answers, isAnswered))
            continue;
        select(page);
        return page->askToClose(true, [this, answers, page, retry](bool deregisters) {
            askBeforeQuitting(answers + Answers{{page, deregisters}}, retry);
        });
    }
    deregisterAndQuit(answers, retry);
}

void PageTabs::deregisterAndQuit(const Answers &answers, const std::function<void()> &retry)
{
    const auto remaining = std::make_shared<int>(1);
    const auto done = [this, remaining, retry] {
        if (--*remaining > 0)
            return;
        endAll();
        retry();
    };
    for (const auto &[page, deregisters] : answers) {
        if (page && page->state() == SessionPage::State::Open && deregisters) {
            ++*remaining;
            page->deregisterAll(true, done, retry);
        }
    }
    done();
}

void PageTabs::endAll()
{
    rememberCurrent();
    const QScopedValueRollback quiet(m_isRemembered, false);
    while (m_tabs.size() > 1) // the current one last, so that no other prompts for its password
        removeTab(m_tabs.at(m_tabs.constFirst() == currentTab() ? 1 : 0));
    removeTab(currentTab());
    m_bookmarks.clear();
}

} // namespace EtcdRegistry
