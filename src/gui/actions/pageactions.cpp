// SPDX-License-Identifier: MIT
#include "gui/actions/pageactions.h"

#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/panels.h"
#include "gui/demo/demopanel.h"
#include "gui/page/recordings.h"
#include "gui/scenario/scenarios.h"
#include "gui/wall/wall.h"
#include "gui/widgets/tableview.h"
#include "model/join/copyas.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "ui_mainwindow.h"

#include <QClipboard>
#include <QGuiApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

PageActions::PageActions(const Ui::MainWindow &ui, Settings &settings, QObject *parent)
    : QObject(parent)
    , m_ui(ui)
    , m_settings(settings)
{
    setUpInstanceActions();
    setUpScenarioActions();
    setUpDemoActions();
    setUpViewActions();
    setPage(nullptr);
}

void PageActions::setPage(SessionPage *page)
{
    m_page = page;
    m_ui.panelsMenu->clear();
    m_ui.panelsMenu->setEnabled(page);
    if (!page)
        return;
    m_ui.panelsMenu->addActions(page->browser()->panels()->actions());
    page->browser()->setWorstFirst(m_ui.worstFirstAction->isChecked());
    page->browser()->setFlashing(m_ui.flashAction->isChecked());
    connect(page, &SessionPage::joinRequested, m_ui.joinAction, &QAction::trigger);
    connect(page, &SessionPage::registriesRequested, m_ui.registriesAction, &QAction::trigger);

    connect(page, &SessionPage::offersChanged, this, [this, page] {
        const auto isPaused = [](const Row &row) {
            return row.ours && row.state == InstanceState::Paused;
        };
        const bool isAnyPaused = page->state() == SessionPage::State::Open
                                 && page->browser()->instances()->isAnySelected(isPaused);
        m_ui.beatAction->setText(isAnyPaused ? tr("Resume heart&beat") : tr("Pause heart&beat"));
    });

    if (DemoPanel *panel = page->demoPanel()) {
        m_ui.demoPanelAction->setChecked(true);
        connect(m_ui.demoPanelAction, &QAction::toggled, panel, &QWidget::setVisible);
        connect(panel, &DemoPanel::closeRequested, m_ui.demoPanelAction, &QAction::trigger);
        connect(panel, &DemoPanel::tourRequested, m_ui.tourAction, &QAction::trigger);
    }

    TableView *table = page->browser()->instances()->table();
    table->addActions({m_ui.inspectAction, m_ui.beatAction, m_ui.leaveAction, m_ui.joinLikeAction});
    auto *separator = new QAction(table);
    separator->setSeparator(true);
    table->addActions({separator, m_ui.copyUrlAction, m_ui.copyKeyAction, m_ui.copyDocumentAction,
                       m_ui.copyRowsAction, m_ui.copyAsMenu->menuAction(), m_ui.openUrlAction,
                       m_ui.exportAction});
    connect(table, &QAbstractItemView::doubleClicked, m_ui.inspectAction, &QAction::trigger);
}

void PageActions::setUpInstanceActions()
{
    m_ui.inspectAction->setIconText(tr("I&nspect"));
    m_ui.copyAsMenu->menuAction()->setObjectName("copyAsAction"_L1);
    connect(m_ui.joinAction, &QAction::triggered, this, [this] {
        m_page->commands()->join(m_page->browser()->joinTemplate(),
                                 m_page->browser()->joinRegistry());
    });
    connect(m_ui.joinLikeAction, &QAction::triggered, this, [this] {
        if (const QList<Row> rows = m_page->selectedRows(); !rows.isEmpty())
            m_page->commands()->joinLike(*rows.first().instance);
    });
    connect(m_ui.inspectAction, &QAction::triggered, this,
            [this] { m_page->commands()->inspect(m_page->selectedRows()); });
    connect(m_ui.beatAction, &QAction::triggered, this,
            [this] { m_page->session()->toggleBeats(selectedIds()); });
    connect(m_ui.leaveAction, &QAction::triggered, this, [this] {
        QList<Instance> instances;
        for (const Row &row : m_page->selectedRows()) {
            if (row.state != InstanceState::Down)
                instances.append(*row.instance);
        }
        m_page->commands()->leave(instances);
    });
    connect(m_ui.copyUrlAction, &QAction::triggered, this, [this] { copy(&urlToCopy); });
    connect(m_ui.copyKeyAction, &QAction::triggered, this, [this] { copy(&keyToCopy); });
    connect(m_ui.copyDocumentAction, &QAction::triggered, this, [this] { copy(&documentToCopy); });
    connect(m_ui.copyRowsAction, &QAction::triggered, this, [this] {
        QGuiApplication::clipboard()->setText(m_page->browser()->instances()->selectedText());
    });
    const QList<CopyFormat> formats = copyFormats();
    for (const CopyFormat &format : formats) {
        connect(m_ui.copyAsMenu->addAction(format.label), &QAction::triggered, this,
                [this, format] { m_page->commands()->copyAs(format, m_page->selectedRows()); });
    }
    connect(m_ui.exportAction, &QAction::triggered, this, [this] {
        const InstancePanel *instances = m_page->browser()->instances();
        m_page->commands()->exportTable(instances->shown(), exportName(instances->model().scope()));
    });
    connect(m_ui.openUrlAction, &QAction::triggered, this,
            [this] { m_page->commands()->openUrls(m_page->selectedRows()); });
}

void PageActions::setUpScenarioActions()
{
    connect(m_ui.openScenarioAction, &QAction::triggered, this,
            [this] { m_page->scenarios()->openAndRun(); });
    connect(m_ui.editScenarioAction, &QAction::triggered, this,
            [this] { m_page->scenarios()->edit(); });
    connect(m_ui.stopScenarioAction, &QAction::triggered, this,
            [this] { m_page->scenarios()->stop(); });
    connect(m_ui.saveHeldAction, &QAction::triggered, this,
            [this] { m_page->scenarios()->saveHeld(); });
}

void PageActions::setUpDemoActions()
{
    connect(m_ui.recordDemoAction, &QAction::triggered, this,
            [this] { m_page->recordings()->record(); });
    connect(m_ui.saveDemoAction, &QAction::triggered, this,
            [this] { m_page->recordings()->save(); });
    for (const auto &[action, pace] :
         {std::pair(m_ui.playDemoAction, 1), std::pair(m_ui.playDemoTwiceAction, 2),
          std::pair(m_ui.playDemoTenfoldAction, 10)})
        connect(action, &QAction::triggered, this,
                [this, pace = pace] { m_page->recordings()->play(pace); });
    connect(m_ui.stopDemoAction, &QAction::triggered, this,
            [this] { m_page->recordings()->stop(); });
}

void PageActions::setUpViewActions()
{
    connect(m_ui.refreshAction, &QAction::triggered, this,
            [this] { m_page->session()->refresh(); });
    connect(m_ui.pauseAction, &QAction::triggered, this,
            [this](bool paused) { m_page->session()->setPaused(paused); });
    connect(m_ui.journalAction, &QAction::triggered, this,
            [this] { m_page->browser()->showJournal(); });
    connect(m_ui.presentAction, &QAction::triggered, this, [this] {
        if (auto *shown = m_page->browser()->findChild<Wall *>()) {
            shown->close();
            return;
        }
        // It is the browser's, which goes before the session.
        auto *wall = new Wall(*m_page->session(), m_settings, m_page->title(), m_page->browser());
        wall->addAction(m_ui.presentAction); // so that its shortcut works there
        wall->present();
    });
    connect(m_ui.backAction, &QAction::triggered, this, [this] { m_page->browser()->travel(-1); });
    connect(m_ui.forwardAction, &QAction::triggered, this,
            [this] { m_page->browser()->travel(1); });
    connect(m_ui.widenAction, &QAction::triggered, this,
            [this] { m_page->browser()->widenScope(); });
    connect(m_ui.nextPaneAction, &QAction::triggered, this,
            [this] { m_page->browser()->changePane(1); });
    connect(m_ui.previousPaneAction, &QAction::triggered, this,
            [this] { m_page->browser()->changePane(-1); });
    connect(m_ui.filterAction, &QAction::triggered, this, [this] { m_page->focusFilter(); });
    connect(m_ui.showHeldAction, &QAction::triggered, this, [this] { m_page->showHeld(); });
    connect(m_ui.clearFilterAction, &QAction::triggered, this, [this] { m_page->clearFilter(); });
    remember(m_ui.worstFirstAction, m_settings.worstFirst, &Browser::setWorstFirst);
    remember(m_ui.flashAction, m_settings.flash, &Browser::setFlashing);
}

void PageActions::remember(QAction *action, Setting<bool> &setting, void (Browser::*set)(bool))
{
    action->setChecked(setting.value());
    connect(action, &QAction::toggled, this, [this, &setting, set](bool on) {
        setting.set(on);
        if (m_page)
            (m_page->browser()->*set)(on);
    });
}

QList<InstanceId> PageActions::selectedIds() const
{
    QList<InstanceId> ids;
    for (const Row &row : m_page->selectedRows())
        ids.append(row.instance->id());
    return ids;
}

void PageActions::copy(const std::function<QString(const Instance &)> &textOf)
{
    QStringList texts;
    for (const Row &row : m_page->selectedRows())
        texts.append(textOf(*row.instance));
    QGuiApplication::clipboard()->setText(texts.join(u'\n'));
}

} // namespace EtcdRegistry
