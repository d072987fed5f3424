// SPDX-License-Identifier: MIT
#include "gui/window/mainwindow.h"

#include "base/plaintext.h"
#include "gui/actions/actions.h"
#include "gui/actions/pageactions.h"
#include "gui/actions/paletteentries.h"
#include "gui/actions/shortcutsdialog.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/connections/connectionbutton.h"
#include "gui/connections/registriesdialog.h"
#include "gui/page/sessionpage.h"
#include "gui/settings/appearance.h"
#include "gui/settings/settingsdialog.h"
#include "gui/settings/windowplace.h"
#include "gui/style/measures.h"
#include "gui/tour/tour.h"
#include "gui/wall/wall.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "gui/window/aboutbox.h"
#include "gui/window/signsdialog.h"
#include "gui/window/toolbars.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "ui_mainwindow.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QCloseEvent>
#include <QComboBox>
#include <QStackedWidget>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

MainWindow::MainWindow(Settings &settings, QWidget *parent)
    : QMainWindow(parent)
    , m_ui(std::make_unique<Ui::MainWindow>())
    , m_settings(settings)
{
    m_speakTimer.setSingleShot(true);
    connect(&m_speakTimer, &QTimer::timeout, this, &MainWindow::speakAnew);
    connect(&settings.store(), &SettingsStore::errorChanged, this, &MainWindow::showSettingsError);
    setMinimumSize(Measures::units(800), Measures::units(500));
    resize(Measures::units(1280), Measures::units(800));
    setUp();
    qApp->installEventFilter(this);
    restorePlace(*this, settings.windowGeometry.value());
    showStartPage();
}

MainWindow::~MainWindow()
{
    // A signal ends the program without a close event.
    m_settings.windowGeometry.set(saveGeometry());
}

void MainWindow::setUp()
{
    QGuiApplication::setApplicationDisplayName(tr("etcd registry browser"));
    m_ui->setupUi(this);
    setUpToolBar();
    setUpActions();
    setUpStartPage();
    showSettingsError();
}

void MainWindow::showSettingsError()
{
    if (m_settingsNotice)
        std::exchange(m_settingsNotice, nullptr)->deleteLater();
    if (m_settings.store().error().isEmpty())
        return;
    m_settingsNotice = new NoticeBar;
    m_ui->centralLayout->addWidget(m_settingsNotice);
    m_ui->centralLayout->setStretch(0, 1);
    m_settingsNotice->show(m_settings.store().error(), tr("Save again"), [this] {
        m_settings.store().save();
        showSettingsError();
    });
}

/// Makes everything but the pages' sessions anew, as nearly all texts are set when their widgets
/// are made.
void MainWindow::speakAnew()
{
    QCoreApplication::removePostedEvents(this, QEvent::LanguageChange); // each translator sends one
    if (m_attempt) { // its progress is shown on the start page
        m_speakTimer.start(1s);
        return;
    }
    const bool showsPage = isPageShown();
    const auto *settings = findChild<SettingsDialog *>();
    const std::optional<QPoint> settingsPlace =
        settings ? std::optional(settings->pos()) : std::nullopt;
    const QString typed = m_ui->startPage->typed();
    const bool showsWall = m_page && m_page->findChild<Wall *>();
    if (m_page) {
        m_page->setParent(nullptr);
        m_page->tools()->setParent(m_page);
    }
    delete std::exchange(m_pageActions, nullptr);
    delete std::exchange(m_actions, nullptr);
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    qDeleteAll(findChildren<QAction *>(Qt::FindDirectChildrenOnly));

    setUp();
    m_ui->startPage->setTyped(typed);
    if (m_page) {
        m_page->speakAnew();
        followPage();
    }
    showsPage ? showPage() : showStartPage();
    if (showsWall)
        m_ui->presentAction->trigger();
    if (settingsPlace) { // the language was chosen there, and the next one may be
        auto *dialog = showSettings();
        dialog->move(*settingsPlace);
        dialog->languageField()->setFocus();
    }
}

void MainWindow::setUpStartPage()
{
    StartPage *page = m_ui->startPage;
    connect(page, &StartPage::connectRequested, this,
            [this](const QString &connection) { connectTo(connection); });
    connect(page, &StartPage::profileRequested, this,
            [this](const Profile &profile) { connectTo(profile.connection, profile); });
    connect(page, &StartPage::demoRequested, this, qOverload<>(&MainWindow::startDemo));
    connect(page, &StartPage::cancelRequested, this, &MainWindow::cancelConnecting);
    connect(page, &StartPage::backRequested, this, [this] {
        cancelConnecting(); // else it would take the place of the page that is returned to
        showPage();
    });
    connect(page, &StartPage::recentRemoved, this,
            [this](const QString &connection) { m_settings.removeRecent(connection); });
    page->setRecent(m_settings.recent.value());
    page->setDemoSettings(m_settings);
}

void MainWindow::setUpToolBar()
{
    m_connectionButton = new ConnectionButton;
    m_pageTools = new QStackedWidget;
    QToolBar *bar = m_ui->toolBar;
    QAction *first = m_ui->joinAction;
    bar->insertWidget(first, m_connectionButton);
    m_connectionButton->setMenu(m_ui->connectionMenu);
    for (QAction *action :
         {m_ui->joinAction, m_ui->inspectAction, m_ui->leaveAction, m_ui->pauseAction})
        bar->widgetForAction(action)->setFocusPolicy(Qt::TabFocus);

    m_ui->toolsBar->addWidget(m_pageTools);
}

// ---- the actions

void MainWindow::setUpActions()
{
    const auto on = [this](QAction *action, auto slot) {
        connect(action, &QAction::triggered, this, slot);
    };
    on(m_ui->connectAction, &MainWindow::showStartPage);
    on(m_ui->disconnectAction, [this] { closePage(false, [] {}); });
    on(m_ui->registriesAction, &MainWindow::showRegistries);
    on(m_ui->demoAction, qOverload<>(&MainWindow::startDemo));
    on(m_ui->quitAction, &QWidget::close);
    on(m_ui->settingsAction, &MainWindow::showSettings);
    on(m_ui->findAction, &MainWindow::showPalette);
    on(m_ui->tourAction, &MainWindow::startTour);
    on(m_ui->signsAction, [this] { (new SignsDialog(this))->open(); });
    on(m_ui->shortcutsAction, [this] { (new ShortcutsDialog(*m_actions, this))->open(); });
    on(m_ui->aboutAction, [this] { (new AboutBox(this))->open(); });
    m_pageActions = new PageActions(*m_ui, m_settings, this);
    m_actions = new Actions(this, m_settings);
    setUpSchemes(*m_ui, m_settings);

    connect(m_ui->statusLine, &StatusLine::retryRequested, m_ui->refreshAction, &QAction::trigger);
    connect(m_ui->statusLine, &StatusLine::stopRequested, m_ui->stopScenarioAction,
            &QAction::trigger);
}

void MainWindow::updateActions()
{
    const SessionPage::Offers offers = isPageShown() ? m_page->offers() : SessionPage::Offers();
    const auto refusals = isPageShown() ? m_page->refusals() : SessionPage::Refusals();
    m_actions->enable(offers, refusals);
    m_ui->instanceMenu->setToolTipsVisible(!refusals.scope.isEmpty()
                                           || !refusals.selection.isEmpty());
    m_ui->scenarioMenu->setToolTipsVisible(!refusals.connection.isEmpty());
    m_ui->statusLine->setScenarioRunning(offers.testFlag(SessionPage::Offer::RunningScenario));
    const bool paused = m_page && session()->isPaused();
    m_ui->pauseAction->setChecked(paused);
    m_ui->pauseAction->setText(paused ? tr("&Resume the view") : tr("&Pause the view"));
    m_ui->pauseAction->setIconText(paused ? tr("&Resume view") : tr("&Pause view"));
}

void MainWindow::showPalette()
{
    const QStringList names = SettingsDialog(*m_ui, m_settings, nullptr, this).names();
    auto *palette = new Palette(
        paletteEntries(*m_actions, isPageShown() ? session() : nullptr, m_settings, names), this);
    connect(palette, &Palette::chosen, this, &MainWindow::goTo);
    palette->open();
}

void MainWindow::goTo(const PaletteEntry::Target &target)
{
    if (QAction *const *action = std::get_if<QAction *>(&target))
        (*action)->trigger();
    else if (const Scope *scope = std::get_if<Scope>(&target); scope && isPageShown())
        m_page->browser()->setScope(*scope);
    else if (const Profile *profile = std::get_if<Profile>(&target))
        connectTo(profile->connection, *profile);
    else if (const SettingName *setting = std::get_if<SettingName>(&target))
        showSettings()->find(setting->text);
}

SettingsDialog *MainWindow::showSettings()
{
    auto *dialog = new SettingsDialog(
        *m_ui, m_settings, m_page ? m_page->browser()->instances()->columns() : nullptr, this);
    connect(dialog, &SettingsDialog::sessionSettingsChanged, this, [this] {
        if (m_page)
            m_page->applySettings();
    });
    connect(dialog, &SettingsDialog::zoomed, this, [this] { keepOnScreen(*this); });
    dialog->open();
    return dialog;
}

void MainWindow::showRegistries()
{
    auto *dialog = new RegistriesDialog(m_page->connection(), session()->registries(), this);
    connect(dialog, &RegistriesDialog::chosen, m_page, &SessionPage::registryRequested);
    dialog->open();
}

void MainWindow::startTour()
{
    if (!m_page) {
        const auto follow = [this] {
            if (m_page->isDemo())
                startTour();
        };
        connect(this, &MainWindow::connected, this, follow, Qt::SingleShotConnection);
        return startDemo();
    }
    if (!isPageShown())
        showPage();
    Tour::of(*m_page).start();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_page && m_page->asksBeforeClosing()) {
        event->ignore();
        return closePage(true, [this] { close(); });
    }
    if (m_attempt)
        std::exchange(m_attempt, nullptr)->end();
    endPage();
    m_settings.windowGeometry.set(saveGeometry());
    if (SettingsStore &store = m_settings.store(); store.error().isEmpty() && !store.save()) {
        event->ignore(); // once, so that the error can be read
        showStartPage();
        return m_settingsNotice->show(store.error(), tr("&Quit anyway"), [this] { close(); });
    }
    QMainWindow::closeEvent(event);
}

bool MainWindow::event(QEvent *event)
{
    const bool isDone = QMainWindow::event(event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        fitWidth(); // the window or what is in its tool bars has another size
    return isDone;
}

void MainWindow::changeEvent(QEvent *event)
{
    QMainWindow::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        speakAnew();
}

void MainWindow::fitWidth()
{
    if (m_page)
        m_page->fitTools(width() - m_ui->toolBar->sizeHint().width());
    fitToolBars(*this, *m_ui);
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
    return QMainWindow::eventFilter(watched, event);
}

} // namespace EtcdRegistry
