// SPDX-License-Identifier: MIT
#include "gui/window/mainwindow.h"

#include "base/audience.h"
#include "base/plaintext.h"
#include "gui/actions/actions.h"
#include "gui/actions/contextmenu.h"
#include "gui/actions/pageactions.h"
#include "gui/actions/paletteentries.h"
#include "gui/actions/shortcutsdialog.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/connections/registriesdialog.h"
#include "gui/connections/startpage.h"
#include "gui/demo/demochoice.h"
#include "gui/page/sessionpage.h"
#include "gui/scenario/scenarios.h"
#include "gui/settings/appearance.h"
#include "gui/settings/settingsdialog.h"
#include "gui/settings/windowplace.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/tour/tour.h"
#include "gui/widgets/actionmenu.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "gui/window/aboutbox.h"
#include "gui/window/clustertabbar.h"
#include "gui/window/comparetabs.h"
#include "gui/window/manual.h"
#include "gui/window/notifier.h"
#include "gui/window/pagetabs.h"
#include "gui/window/signsdialog.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "ui_mainwindow.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QCloseEvent>
#include <QComboBox>
#include <QMimeData>
#include <QStackedWidget>
#include <QStyle>
#include <QToolButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

MainWindow::MainWindow(Settings &settings, QWidget *parent)
    : QMainWindow(parent)
    , m_ui(std::make_unique<Ui::MainWindow>())
    , m_settings(settings)
    , m_notifier(new Notifier(this))
{
    setAudience(Audience::Window);
    connect(&settings.store(), &SettingsStore::errorChanged, this, &MainWindow::showSettingsError);
    setMinimumSize(Measures::units(800), Measures::units(500));
    resize(Measures::units(1280), Measures::units(800));
    QGuiApplication::setApplicationDisplayName(tr("etcd registry browser"));
    QGuiApplication::setWindowIcon(Theme::applicationIcon());
    m_ui->setupUi(this);
    setAcceptDrops(true);
    setUpActions();
    m_tabs = new PageTabs(settings, this);
    m_ui->centralLayout->addWidget(m_tabs, 1);
    setUpToolBars();
    connect(m_tabs, &PageTabs::pageOpened, this, &MainWindow::attach);
    connect(m_tabs, &PageTabs::currentPageChanged, this, &MainWindow::showCurrentPage);
    connect(m_tabs, &PageTabs::connected, this, &MainWindow::connected);
    connect(m_tabs, &PageTabs::failed, this, &MainWindow::connectingFailed);
    connect(m_notifier, &Notifier::posted, this, [this] { QApplication::alert(this); });
    connect(m_notifier, &Notifier::pageRequested, m_tabs, &PageTabs::select);
    connect(m_notifier, &Notifier::failed, m_ui->statusLine, &StatusLine::tell);
    showSettingsError();
    qApp->installEventFilter(this);
    restorePlace(*this, settings.windowGeometry.value());
    showCurrentPage();
    m_tabs->currentTab()->focusContent();
}

MainWindow::~MainWindow()
{
    // A signal ends the program without a close event.
    m_settings.windowGeometry.set(saveGeometry());
    for (const SessionPage *page : m_tabs->pages())
        page->disconnect(this);
    delete std::exchange(m_tabs, nullptr); // before the tool bars, which have widgets of the pages
}

void MainWindow::showSettingsError()
{
    if (m_settingsNotice)
        std::exchange(m_settingsNotice, nullptr)->deleteLater();
    const QString problems = m_settings.problems().join(u' ');
    if (problems.isEmpty())
        return;
    m_settingsNotice = new NoticeBar;
    m_ui->centralLayout->insertWidget(0, m_settingsNotice);
    if (m_settings.store().error().isEmpty())
        return m_settingsNotice->show(problems, tr("Open settings"), [this] { showSettings(); });
    m_settingsNotice->show(problems, tr("Save again"), [this] {
        m_settings.store().save();
        showSettingsError();
    });
}

void MainWindow::setUpToolBars()
{
    setAnimated(false); // the tool bar changes with the view
    auto *tabsBar = new QToolBar(this);
    tabsBar->setObjectName(u"tabsBar"_s);
    tabsBar->setMovable(false);
    tabsBar->addWidget(m_tabs->bar());
    tabsBar->addAction(m_ui->connectAction);
    QWidget *newTab = tabsBar->widgetForAction(m_ui->connectAction);
    newTab->setObjectName(u"newTab"_s);
    newTab->setFocusPolicy(Qt::TabFocus);
    newTab->setProperty("small", true);
    insertToolBar(m_ui->toolBar, tabsBar);
    insertToolBarBreak(m_ui->toolBar);

    m_ui->toolBar->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_pageTools = new QStackedWidget;
    m_ui->toolsBar->addWidget(m_pageTools);
}

// ---- the tabs

Session *MainWindow::session() const
{
    const SessionPage *page = m_tabs->currentPage();
    return page ? page->session() : nullptr;
}

QList<Session *> MainWindow::sessions() const
{
    QList<Session *> sessions;
    for (const SessionPage *page : m_tabs->pages())
        sessions.append(page->session());
    return sessions;
}

void MainWindow::connectTo(const QString &connectionString, const Profile &profile)
{
    m_tabs->open(connectionString, ConnectionString::parse(connectionString),
                 profile.name.isEmpty() ? Profile() : profile);
}

void MainWindow::startDemo()
{
    startDemo(demoOptions(m_settings));
}

void MainWindow::startDemo(const DemoOptions &options)
{
    m_tabs->openDemo(options);
}

void MainWindow::attach(SessionPage *page)
{
    m_pageActions->attach(page);
    m_pageTools->addWidget(page->tools());
    const auto ifCurrent = [this, page](const std::function<void()> &function) {
        return [this, page, function] {
            if (page == m_tabs->currentPage())
                function();
        };
    };
    connect(page, &SessionPage::offersChanged, this, ifCurrent([this] { updateActions(); }));
    connect(page, &SessionPage::titleChanged, this, ifCurrent([this] { showTitle(); }));
    connect(page, &SessionPage::statusChanged, this,
            ifCurrent([this] { m_ui->statusLine->show(*session()); }));
    connect(page, &SessionPage::done, this, [this, page](const QString &message) {
        m_ui->statusLine->tell(page->isCurrent() ? message
                                                 : tr("%1: %2").arg(page->name(), message));
    });
    connect(page->alerts(), &Alerts::raised, this,
            [this, page](const Alert &alert) { m_notifier->add(page, alert); });
    if (const QString choice = std::exchange(m_choice, {}); !choice.isEmpty()) {
        const auto slash = choice.lastIndexOf(u'/');
        page->browser()->choose(
            {choice.first(std::max<qsizetype>(slash, 0)), choice.sliced(slash + 1)});
    }
}

void MainWindow::showCurrentPage()
{
    SessionPage *page = m_tabs->currentPage();
    m_pageActions->setCurrent(page);
    m_ui->statusLine->tell({});
    if (page) {
        m_pageTools->setCurrentWidget(page->tools());
        m_ui->statusLine->show(*page->session());
    }
    for (QWidget *bar :
         std::initializer_list<QWidget *>{m_ui->toolBar, m_ui->toolsBar, m_ui->statusLine})
        bar->setVisible(page != nullptr);
    showTitle();
    updateActions();
}

void MainWindow::showTitle()
{
    const SessionPage *page = m_tabs->currentPage();
    setWindowTitle(page ? tr("%1 — etcd registry browser").arg(page->title())
                        : tr("etcd registry browser"));
}

// ---- the actions

void MainWindow::setUpActions()
{
    const auto on = [this](QAction *action, auto slot) {
        connect(action, &QAction::triggered, this, slot);
    };
    on(m_ui->connectAction, [this] { m_tabs->openEmpty(); });
    on(m_ui->disconnectAction, [this] { m_tabs->closeTab(m_tabs->bar()->currentIndex()); });
    on(m_ui->nextTabAction, [this] { m_tabs->step(1); });
    on(m_ui->previousTabAction, [this] { m_tabs->step(-1); });
    on(m_ui->saveConnectionAction,
       [this] { m_tabs->currentTab()->startPage()->save(m_tabs->currentPage()->identity()); });
    on(m_ui->registriesAction, &MainWindow::showRegistries);
    on(m_ui->compareAction, [this] { showCompareWindow(*m_tabs); });
    on(m_ui->demoAction, qOverload<>(&MainWindow::startDemo));
    on(m_ui->quitAction, &QWidget::close);
    on(m_ui->settingsAction, &MainWindow::showSettings);
    on(m_ui->findAction, &MainWindow::showPalette);
    on(m_ui->tourAction, &MainWindow::startTour);
    on(m_ui->manualAction, [this] { openManual(this); });
    on(m_ui->signsAction, [this] { (new SignsDialog(this))->open(); });
    on(m_ui->shortcutsAction, [this] { (new ShortcutsDialog(*m_actions, this))->open(); });
    on(m_ui->aboutAction, [this] { (new AboutBox(this))->open(); });
    m_ui->copyAsMenu->menuAction()->setObjectName("copyAsAction"_L1);
    for (const QMenu *hidden : {m_ui->paletteMenu, m_ui->schemeMenu})
        addActions(hidden->actions()); // for their shortcuts
    m_actions = new Actions(this, m_settings);
    m_pageActions = new PageActions(*m_actions, m_settings, this);
    setUpSchemes(*m_actions, m_settings);
    connect(m_ui->statusLine, &StatusLine::retryRequested, m_ui->refreshAction, &QAction::trigger);
    connect(m_ui->statusLine, &StatusLine::stopRequested, m_ui->stopScenarioAction,
            &QAction::trigger);
}

void MainWindow::updateActions()
{
    const SessionPage *page = m_tabs->currentPage();
    const SessionPage::Offers offers = page ? page->offers() : SessionPage::Offers();
    const auto refusals = page ? page->refusals() : SessionPage::Refusals();
    m_actions->enable(offers, refusals);
    for (QMenu *menu : {m_ui->editMenu, m_ui->copyMenu, m_ui->keyMenu})
        menu->setToolTipsVisible(true); // they say why an action is disabled
    m_ui->scenarioMenu->setToolTipsVisible(!refusals.connection.isEmpty());
    m_ui->statusLine->setScenarioRunning(offers.testFlag(SessionPage::Offer::RunningScenario));
    m_pageActions->update(page);
    if (page)
        showViewActions(*page);
}

void MainWindow::showPalette()
{
    const QStringList names = SettingsDialog(*m_actions, m_settings, this).names();
    auto *palette =
        new Palette(paletteEntries(*m_actions, m_tabs->pages(), m_settings, names), this);
    addPlaces(*palette, m_tabs->pages(), m_paletteWorker);
    connect(palette, &Palette::chosen, this, &MainWindow::goTo);
    palette->show();
    palette->activateWindow();
}

void MainWindow::goTo(const PaletteEntry::Target &target)
{
    if (QAction *const *action = std::get_if<QAction *>(&target)) {
        m_pageActions->runAsking(*action, m_tabs->pages());
    } else if (const auto *place = std::get_if<PageScope>(&target);
               place && m_tabs->pages().contains(place->page.data())) {
        m_tabs->select(place->page);
        if (place->scope)
            place->page->browser()->setScope(*place->scope);
        else if (!place->host.isEmpty())
            place->page->browser()->openHost(place->host);
        place->page->browser()->focusPage();
    } else if (const Profile *profile = std::get_if<Profile>(&target)) {
        connectTo(profile->connection, *profile);
    } else if (const SettingName *setting = std::get_if<SettingName>(&target)) {
        showSettings()->find(setting->text);
    }
}

SettingsDialog *MainWindow::showSettings()
{
    auto *dialog = new SettingsDialog(*m_actions, m_settings, this);
    connect(dialog, &SettingsDialog::zoomed, this, [this] { keepOnScreen(*this); });
    dialog->open();
    return dialog;
}

void MainWindow::showRegistries()
{
    const SessionPage *page = m_tabs->currentPage();
    auto *dialog = new RegistriesDialog(page->connection(), session()->registries(), this);
    connect(page->browser(), &QObject::destroyed, dialog, &QDialog::reject);
    connect(dialog, &RegistriesDialog::chosen, page, &SessionPage::registryRequested);
    dialog->open();
}

void MainWindow::startTour()
{
    if (SessionPage *page = m_tabs->currentPage())
        return Tour::of(*page).start();
    startDemo();
    const ClusterTab *tab = m_tabs->currentTab();
    const auto follow = [this, tab] {
        if (tab == m_tabs->currentTab() && tab->page()->isDemo())
            startTour();
    };
    connect(tab, &ClusterTab::connected, this, follow, Qt::SingleShotConnection);
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (!m_tabs->quit([this] { close(); }))
        return event->ignore();
    m_settings.windowGeometry.set(saveGeometry());
    if (SettingsStore &store = m_settings.store(); store.error().isEmpty() && !store.save()) {
        event->ignore(); // once, so that the error can be read
        return m_settingsNotice->show(store.error(), tr("&Quit anyway"), [this] { close(); });
    }
    QMainWindow::closeEvent(event);
}

/// Accepts a single local file if a scenario can be edited now, and returns its path.
QString MainWindow::acceptScenario(QDropEvent *event) const
{
    const QList<QUrl> urls = event->mimeData()->urls();
    if (urls.size() != 1 || !urls.constFirst().isLocalFile()
        || !m_ui->editScenarioAction->isEnabled())
        return {};
    event->setDropAction(Qt::CopyAction); // after a move, the source would delete the file
    event->accept();
    return urls.constFirst().toLocalFile();
}

void MainWindow::dragEnterEvent(QDragEnterEvent *event)
{
    acceptScenario(event);
}

void MainWindow::dropEvent(QDropEvent *event)
{
    if (const QString path = acceptScenario(event); !path.isEmpty())
        m_tabs->currentPage()->scenarios()->open(path);
}

bool MainWindow::event(QEvent *event)
{
    const bool isDone = QMainWindow::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fitWidth(); // the window or what is in its tool bars has another size
    return isDone;
}

void MainWindow::fitWidth()
{
    if (!m_tabs)
        return;
    // Each change of style resets these.
    m_tabs->bar()->parentWidget()->layout()->setContentsMargins({});
    setIconSize(Theme::iconSize().grownBy({Measures::hairGap(), 0, Measures::narrowGap(), 0}));
    const bool breaks =
        m_ui->toolBar->sizeHint().width() + m_ui->toolsBar->minimumSizeHint().width() > width();
    if (breaks != toolBarBreak(m_ui->toolsBar))
        breaks ? insertToolBarBreak(m_ui->toolsBar) : removeToolBarBreak(m_ui->toolsBar);
}

void MainWindow::showViewActions(const SessionPage &page)
{
    for (QToolBar *bar : {m_ui->toolBar, m_ui->toolsBar}) {
        if (bar->property("production").toBool() == page.isProduction())
            continue;
        bar->setProperty("production", page.isProduction());
        bar->style()->polish(bar); // for the style sheet to see the property
        bar->update();
    }
    const Ui::MainWindow &ui = *m_ui;
    using View = Browser::Page;
    QAction *drain = drainActions(*m_actions).constLast();
    const QMap<View, QList<QAction *>> byView{
        {View::Services, {ui.joinAction, ui.inspectAction, ui.editAction, drain, ui.leaveAction}},
        {View::Problems, {ui.exportViewAction, ui.refreshAction}},
        {View::History, {ui.exportViewAction, ui.compareAction}},
        {View::Keys, {ui.newKeyAction, ui.editKeyAction, ui.deleteKeysAction, ui.refreshAction}},
        {View::Leases, {ui.revokeLeaseAction, ui.exportViewAction, ui.refreshAction}},
        {View::Nodes, {ui.testConnectionAction, ui.exportViewAction, ui.refreshAction}}};
    const QList<QAction *> actions = byView[page.browser()->page()];
    if (actions == ui.toolBar->actions())
        return;
    ui.exportViewAction->setVisible(page.browser()->page() != View::Keys);
    ui.toolBar->clear();
    ui.toolBar->addActions(actions);
    // Resize it first: a bar that overflows for a moment keeps a half-hidden extension button.
    ui.toolBar->updateGeometry();
    layout()->activate();
    auto *before = findChild<QWidget *>(u"newTab"_s);
    for (QAction *action : actions) {
        QWidget *button = ui.toolBar->widgetForAction(action);
        button->setProperty("primary", action == ui.joinAction);
        button->style()->polish(button);
        QEvent restyled(QEvent::StyleChange); // or it keeps the size that it has cached
        QCoreApplication::sendEvent(button, &restyled);
        button->setFocusPolicy(Qt::TabFocus);
        setTabOrder(std::exchange(before, button), button);
    }
}

/// Lets Enter press the button that has the focus, as in dialogs. Replaces the Copy of all item
/// views, which would put a cell on the clipboard unchecked.
bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto *press = static_cast<QKeyEvent *>(event);
        if (const auto *view = qobject_cast<QAbstractItemView *>(watched);
            view && view->currentIndex().isValid() && press->matches(QKeySequence::Copy)) {
            QGuiApplication::clipboard()->setText(
                clipboardValue(view->currentIndex().data().toString()));
            return true;
        }
        const int key = press->key();
        auto *button = qobject_cast<QAbstractButton *>(watched);
        if (button && (key == Qt::Key_Return || key == Qt::Key_Enter)
            && (button->window() == this || button->inherits("QPushButton"))) {
            button->click();
            return true;
        }
    }
    return popUpActionMenu(watched, event) || QMainWindow::eventFilter(watched, event);
}

} // namespace EtcdRegistry
