// SPDX-License-Identifier: MIT
// The members of MainWindow that open, show and close the page of a connection.
#include "demo/demosession.h"
#include "gui/actions/pageactions.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/connections/connectionbutton.h"
#include "gui/demo/demochoice.h"
#include "gui/page/sessionpage.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "model/session/settings.h"
#include "ui_mainwindow.h"

#include <QStackedWidget>
#include <QStyle>

namespace EtcdRegistry {

Session *MainWindow::session() const
{
    return m_page ? m_page->session() : nullptr;
}

void MainWindow::connectTo(const QString &connectionString, const Profile &profile)
{
    connectTo(connectionString, ConnectionString::parse(connectionString), profile);
}

void MainWindow::connectTo(const QString &text, const Result<ConnectionString> &connection,
                           const Profile &profile)
{
    whenFree([this, text, connection, profile] {
        showStartPage();
        m_attempt = newPage();
        m_ui->startPage->setConnecting(text, profile);
        if (!connection) {
            std::exchange(m_attempt, nullptr)->end();
            return failConnecting(connection.error().message());
        }
        m_attempt->open(*connection, profile);
    });
}

void MainWindow::startDemo()
{
    startDemo(demoOptions(m_settings));
}

void MainWindow::startDemo(const DemoOptions &options)
{
    whenFree([this, options] {
        showStartPage();
        m_attempt = newPage();
        m_ui->startPage->setStartingDemo();
        m_attempt->openDemo(options);
    });
}

SessionPage *MainWindow::newPage()
{
    if (m_attempt)
        std::exchange(m_attempt, nullptr)->end();
    if (m_page)
        m_page->saveView();
    auto *page = new SessionPage(m_settings, m_ui->pages);
    connect(page, &SessionPage::waiting, m_ui->startPage, &StartPage::tell);
    connect(page, &SessionPage::listed, this, &MainWindow::pageListed);
    connect(page, &SessionPage::failed, this, [this, page](const QString &message) {
        const bool needsEtcd = page->demo() && page->demo()->etcdIsMissing();
        std::exchange(m_attempt, nullptr)->end();
        failConnecting(message);
        if (needsEtcd)
            m_ui->startPage->askForEtcd(message);
    });
    return page;
}

void MainWindow::failConnecting(const QString &message)
{
    showStartPage();
    m_ui->startPage->showError(message);
    Q_EMIT connectingFailed(message);
}

void MainWindow::cancelConnecting()
{
    if (m_attempt)
        std::exchange(m_attempt, nullptr)->end();
    m_ui->startPage->setBusy(false);
    m_ui->startPage->setFocus();
}

/// The page that was connecting takes the place of the former page, which ends.
void MainWindow::pageListed()
{
    if (m_page && m_page->asksBeforeClosing()) { // something was begun there since the user chose
        return closePage(false, [this] {
            if (m_attempt)
                pageListed();
        });
    }
    endPage();
    m_page = std::exchange(m_attempt, nullptr);
    followPage();
    if (!m_page->isDemo() && m_page->profile().name.isEmpty()) {
        m_settings.addRecent(m_page->identity());
        m_ui->startPage->setRecent(m_settings.recent.value());
    }
    m_ui->startPage->setConnected();
    showPage();
    if (const QString choice = std::exchange(m_choice, {}); !choice.isEmpty()) {
        const auto slash = choice.lastIndexOf(u'/');
        m_page->browser()->choose(
            {choice.first(std::max<qsizetype>(slash, 0)), choice.sliced(slash + 1)});
    }
    Q_EMIT connected();
}

/// Takes the page into the window, whose actions then act on it.
void MainWindow::followPage()
{
    m_page->disconnect(this);
    m_pageActions->setPage(m_page);
    m_ui->pages->addWidget(m_page);
    m_pageTools->addWidget(m_page->tools());
    connect(m_page, &SessionPage::offersChanged, this, &MainWindow::updateActions);
    connect(m_page, &SessionPage::titleChanged, this, &MainWindow::showTitle);
    connect(m_page, &SessionPage::done, m_ui->statusLine, &StatusLine::tell);
    connect(m_page, &SessionPage::demoRequested, this, qOverload<>(&MainWindow::startDemo));
    connect(m_page, &SessionPage::registryRequested, this, [this](const auto &registry) {
        connectTo(registry.toString(), registry, m_page->profile());
    });
    connect(m_page, &SessionPage::statusChanged, this,
            [this] { m_ui->statusLine->show(*session()); });
    m_ui->statusLine->show(*session());
}

bool MainWindow::isPageShown() const
{
    return m_page && m_ui->pages->currentWidget() == m_page;
}

void MainWindow::showTitle()
{
    if (!isPageShown())
        return m_ui->startPage->setBack(m_page->title());
    const Profile &profile = m_page->profile();
    m_connectionButton->setConnection(m_page->title(), m_page->identity(),
                                      profile.name.isEmpty() ? m_page->identity()
                                                             : profile.colorKey());
    setWindowTitle(
        tr("%1 — etcd registry browser").arg(m_page->title())); // the dash of Qt's own titles
    QWidget *join = m_ui->toolBar->widgetForAction(m_ui->joinAction);
    join->setProperty("primary", !m_page->isProduction());
    join->style()->polish(join); // for the style sheet to see the property
}

void MainWindow::showPage()
{
    m_ui->pages->setCurrentWidget(m_page);
    m_pageTools->setCurrentWidget(m_page->tools());
    m_page->browser()->instances()->table()->setFocus();
    showTitle();
    m_ui->toolBar->show();
    m_ui->toolsBar->show();
    m_ui->statusLine->QWidget::show();
    updateActions();
}

/// The page of a connection stays open, and the start page has a button that leads back to it.
void MainWindow::showStartPage()
{
    m_ui->pages->setCurrentWidget(m_ui->startPage);
    m_ui->startPage->setBack(m_page ? m_page->title() : QString());
    m_ui->startPage->setFocus();
    m_ui->toolBar->hide();
    m_ui->toolsBar->hide();
    m_ui->statusLine->hide();
    setWindowTitle(tr("etcd registry browser"));
    updateActions();
}

/// Ends the page without leaving the registrations that it holds: closePage() asks first.
void MainWindow::endPage()
{
    if (!m_page)
        return;
    m_page->disconnect(this);
    m_ui->pages->removeWidget(m_page);
    m_pageActions->setPage(nullptr);
    std::exchange(m_page, nullptr)->end();
}

/// Calls `next`, which makes a new connection. If something would be lost with the present one, the
/// user is asked first, and its page is closed.
void MainWindow::whenFree(const std::function<void()> &next)
{
    if (!m_page || !m_page->asksBeforeClosing())
        return next();
    m_ui->startPage->setBusy(false); // the user may say no
    closePage(false, next);
}

/// Ends the page and calls `next`, unless the user is asked and cancels.
void MainWindow::closePage(bool closing, const std::function<void()> &next)
{
    if (!isPageShown()) // its questions are shown there
        showPage();
    m_page->whenClosable(closing, [this, next] {
        endPage();
        showStartPage();
        next();
    });
}

} // namespace EtcdRegistry
