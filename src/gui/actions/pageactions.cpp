// SPDX-License-Identifier: MIT
#include "gui/actions/pageactions.h"

#include "base/continuation.h"
#include "gui/actions/actions.h"
#include "gui/actions/contextmenu.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/panels.h"
#include "gui/connections/testdialog.h"
#include "gui/demo/demopanel.h"
#include "gui/edit/editcommands.h"
#include "gui/edit/probedialog.h"
#include "gui/overview/summaryview.h"
#include "gui/page/recordings.h"
#include "gui/problems/answers.h"
#include "gui/scenario/scenarios.h"
#include "gui/wall/wall.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "model/compare/savesnapshot.h"
#include "model/join/copyas.h"
#include "model/session/alerts.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void PageActions::on(QLatin1StringView id, auto slot)
{
    connect(m_actions[id], &QAction::triggered, this, std::move(slot));
}

PageActions::PageActions(const Actions &actions, Settings &settings, QObject *parent)
    : QObject(parent)
    , m_actions(actions)
    , m_settings(settings)
{
    setUpInstanceActions();
    setUpEditActions();
    setUpServiceActions();
    setUpScenarioActions();
    setUpDemoActions();
    setUpViewActions();
    setUpPageSwitches();
    setUpKeyActions();
}

void PageActions::setCurrent(SessionPage *page)
{
    m_page = page;
    QMenu *panels = m_actions.menu("panels"_L1);
    for (QMenu *menu : {panels, m_actions.menu("simulate"_L1)}) {
        menu->clear();
        menu->setEnabled(page != nullptr);
    }
    const DemoPanel *demo = page ? page->demoPanel() : nullptr;
    m_actions.menu("demo"_L1)->menuAction()->setVisible(demo != nullptr);
    m_actions["demoPanel"_L1]->setVisible(demo != nullptr);
    m_actions["demoPanel"_L1]->setChecked(demo && !demo->isHidden());
    m_actions["notify"_L1]->setChecked(page && page->alerts()->isEnabled());
    if (demo)
        m_actions.menu("simulate"_L1)->addActions(demo->actions());
    if (!page)
        return;
    panels->addActions(page->browser()->panels()->actions());
}

void PageActions::update(const SessionPage *page)
{
    const Selection selected = page ? page->selection() : Selection();
    m_actions["notifyService"_L1]->setChecked(
        selected.services.size() == 1
        && (page->alerts()->isEnabled()
            || page->alerts()->isEnabled(selected.services.constFirst())));
    const bool isHeartbeatPaused = std::ranges::any_of(selected.rows, [](const Row &row) {
        return row.ours && row.state == InstanceState::Paused;
    });
    m_actions["beat"_L1]->setText(isHeartbeatPaused ? tr("Resume heart&beat")
                                                    : tr("Pause heart&beat"));
    m_actions["beat"_L1]->setIconText(Actions::nameOf(*m_actions["beat"_L1]));
    m_actions["undo"_L1]->setText(EditCommands::undoText(page ? page->session() : nullptr));
    const bool isPaused = page && page->session()->isPaused();
    QAction *pause = m_actions["pause"_L1];
    pause->setChecked(isPaused);
    pause->setText(isPaused ? tr("&Resume the view") : tr("&Pause the view"));
}

void PageActions::attach(SessionPage *page)
{
    connect(page, &SessionPage::joinRequested, m_actions["join"_L1], &QAction::trigger);
    connect(page, &SessionPage::registriesRequested, m_actions["registries"_L1], &QAction::trigger);

    if (const DemoPanel *panel = page->demoPanel()) {
        connect(panel, &DemoPanel::closeRequested, m_actions["demoPanel"_L1], &QAction::trigger);
        connect(panel, &DemoPanel::tourRequested, m_actions["tour"_L1], &QAction::trigger);
    }

    QList<QAction *> shortcuts = m_actions.all();
    shortcuts.removeIf([this](const QAction *action) { // summaries have their own Copy
        return action->shortcutContext() != Qt::WidgetShortcut
               || action == m_actions["copyRows"_L1];
    });
    page->browser()->setMenu([this, page] { return contextMenu(m_actions, *page); }, shortcuts);
    TableView *table = page->browser()->instances()->table();
    table->addAction(m_actions["copyRows"_L1]);
    connect(table, &QAbstractItemView::doubleClicked, m_actions["inspect"_L1], &QAction::trigger);
}

void PageActions::setUpInstanceActions()
{
    m_actions["inspect"_L1]->setIconText(tr("I&nspect"));
    on("join"_L1, [this] {
        m_page->commands()->join(m_page->browser()->joinTemplate(),
                                 m_page->browser()->joinRegistry());
    });
    on("joinLike"_L1, [this] {
        if (const QList<Row> rows = m_page->selection().rows; !rows.isEmpty())
            m_page->commands()->joinLike(*rows.first().instance);
    });
    on("inspect"_L1, [this] { m_page->commands()->edits()->inspect(m_page->selection().rows); });
    on("beat"_L1, [this] { m_page->session()->model().toggleBeats(selectedIds()); });
    on("leave"_L1, [this] { leaveSelected(false); });
    on("copyUrl"_L1, [this] { copy(&urlToCopy); });
    on("copyKey"_L1, [this] { copy(&keyToCopy); });
    on("copyDocument"_L1, [this] {
        if (!m_page->commands()->refuseStripped(instancesOf(m_page->selection().rows)))
            copy(&documentToCopy);
    });
    on("copyRows"_L1, [this] {
        const InstancePanel *panel = m_page->browser()->instances();
        if (QAction *ofSummary = panel->currentTable()->copyAction())
            return ofSummary->trigger();
        QGuiApplication::clipboard()->setText(panel->selectedText());
    });
    const QList<CopyFormat> formats = copyFormats();
    for (const CopyFormat &format : formats) {
        connect(m_actions.menu("copyAs"_L1)->addAction(format.label), &QAction::triggered, this,
                [this, format] { m_page->commands()->copyAs(format, m_page->selection().rows); });
    }
    on("export"_L1, [this] {
        const InstancePanel *instances = m_page->browser()->instances();
        m_page->commands()->exportTable(instances->shown(), exportName(instances->model().scope()));
    });
    on("saveSnapshot"_L1, [this] {
        SessionPage *page = m_page;
        const auto show = [page,
                           compare = m_actions["compare"_L1]](const Result<SavedSnapshot> &saved) {
            if (!saved)
                return page->notice().show(saved.error().message(), {}, {});
            page->notice().inform(
                saved->text, tr("Compare..."), [compare] { compare->trigger(); },
                saved->isComplete ? std::nullopt : std::optional(InstanceState::Late));
        };
        chooseSnapshotFile(page, page->name(), [page, show](const QString &path) {
            if (page->state() == SessionPage::State::Open)
                saveSnapshot(*page->session(), path) | then(page, show);
        });
    });
    on("openUrl"_L1, [this] { m_page->commands()->openUrls(m_page->selection().rows); });
}

void PageActions::setUpEditActions()
{
    using Action = Edit::Action;
    for (const auto &[id, action] :
         {std::pair("edit"_L1, Action::Edit), std::pair("weight"_L1, Action::Weight),
          std::pair("drain"_L1, Action::Drain), std::pair("undrain"_L1, Action::Undrain)}) {
        on(id, [this, action = action] {
            const Selection selected = m_page->selection();
            m_page->commands()->edits()->run(action, instancesOf(selected.registered()),
                                             selected.groupName, selected.hiddenInstances);
        });
    }
    on("undo"_L1, [this] { m_page->commands()->edits()->undoLast(); });
    on("probe"_L1, [this] {
        // The demo's addresses are made up, and may be somebody's real machines.
        auto *dialog = new ProbeDialog(
            *m_page->session(), instancesOf(m_page->selection().registered()),
            m_page->isDemo() ? ProbeDialog::Scope::Loopback : ProbeDialog::Scope::All,
            m_page->browser());
        connect(dialog, &ProbeDialog::selectRequested, m_page->browser(), &Browser::showInstances);
        connect(dialog, &ProbeDialog::selectRequested, m_page->browser(), &Browser::focusPage);
        dialog->open();
    });
}

void PageActions::setUpServiceActions()
{
    using enum Answers::Kind;
    for (const auto &answer : {std::pair("accept"_L1, Accept),
                               {"optional"_L1, Optional},
                               {"required"_L1, Required},
                               {"monitoring"_L1, Monitoring}})
        on(answer.first, [this, answer] {
            m_page->browser()->answers().give(answer.second, m_page->selection());
        });
    on("notifyService"_L1, [this](bool enabled) {
        m_page->alerts()->setEnabled(enabled, m_page->selection().services.value(0));
    });
    on("hideRegistry"_L1, [this] {
        m_page->session()->registries().setShown(m_page->selection().place.registry, false);
    });
}

void PageActions::setUpScenarioActions()
{
    on("openScenario"_L1, [this] { m_page->scenarios()->chooseAndOpen(); });
    on("editScenario"_L1, [this] { m_page->scenarios()->edit(); });
    on("stopScenario"_L1, [this] { m_page->scenarios()->stop(); });
    on("saveHeld"_L1, [this] { m_page->scenarios()->saveHeld(); });
}

void PageActions::setUpDemoActions()
{
    on("demoPanel"_L1, [this](bool isShown) { m_page->demoPanel()->setVisible(isShown); });
    on("recordDemo"_L1, [this] { m_page->recordings()->record(); });
    on("saveDemo"_L1, [this] { m_page->recordings()->save(); });
    for (const auto &[action, pace] :
         {std::pair(m_actions["playDemo"_L1], 1), std::pair(m_actions["playDemoTwice"_L1], 2),
          std::pair(m_actions["playDemoTenfold"_L1], 10)})
        connect(action, &QAction::triggered, this,
                [this, pace = pace] { m_page->recordings()->play(pace); });
    on("stopDemo"_L1, [this] { m_page->recordings()->stop(); });
}

void PageActions::setUpViewActions()
{
    on("testConnection"_L1,
       [this] { (new TestDialog(m_page->session()->connection(), m_page))->open(); });
    on("columns"_L1, [this] {
        InstancePanel *panel = m_page->browser()->instances();
        m_page->browser()->setPage(Browser::Page::Services);
        if (!panel->showsInstances())
            panel->setMode(InstancePanel::Mode::Instances);
        panel->columns()->showMenu({});
    });
    on("refresh"_L1, [this] { m_page->session()->refresh(); });
    on("pause"_L1, [this](bool paused) { m_page->session()->setPaused(paused); });
    on("exportView"_L1, [this] {
        Browser *browser = m_page->browser();
        if (browser->page() == Browser::Page::Services && browser->instances()->showsInstances())
            return m_actions["export"_L1]->trigger();
        browser->exportPage();
    });
    on("journal"_L1, [this] { m_page->browser()->showJournal(); });
    on("present"_L1, [this] {
        if (auto *shown = m_page->browser()->findChild<Wall *>()) {
            shown->close();
            return;
        }
        // It is the browser's, which goes before the session.
        auto *wall = new Wall(*m_page->session(), m_settings, m_page->title(), m_page->browser());
        // An action of its own, because the window's acts on whichever tab is current.
        wall->addAction(wall->windowTitle(), wall, &QWidget::close)
            ->setShortcuts(m_actions["present"_L1]->shortcuts());
        if (const DemoPanel *demo = m_page->demoPanel()) {
            for (const auto &[id, key] : {std::pair(u"kill-host"_s, Qt::Key_K),
                                          {u"kill-leader"_s, Qt::Key_L},
                                          {u"crash-loop"_s, Qt::Key_C},
                                          {u"put-right"_s, Qt::Key_R}}) {
                if (demo->action(id))
                    wall->addButton(demo->makeButton(id), key);
            }
        }
        wall->present();
    });
    on("back"_L1, [this] { m_page->browser()->travel(-1); });
    on("forward"_L1, [this] { m_page->browser()->travel(1); });
    on("widen"_L1, [this] { m_page->browser()->widenScope(); });
    on("nextPane"_L1, [this] { m_page->browser()->changePane(1); });
    on("previousPane"_L1, [this] { m_page->browser()->changePane(-1); });
    on("filter"_L1, [this] { m_page->focusFilter(); });
    on("showHeld"_L1, [this] { m_page->showHeld(); });
    on("clearFilter"_L1, [this] { m_page->clearFilter(); });
    on("notify"_L1, [this](bool enabled) { m_page->alerts()->setEnabled(enabled); });
    const auto bind = [this](QAction *action, Setting<bool> &setting) {
        action->setChecked(setting.value());
        connect(action, &QAction::toggled, this, [&setting](bool on) { setting.set(on); });
    };
    bind(m_actions["worstFirst"_L1], m_settings.worstFirst);
    bind(m_actions["flash"_L1], m_settings.flash);
}

void PageActions::setUpPageSwitches()
{
    const auto switchTo = [this](QLatin1StringView id, Browser::Page page,
                                 std::optional<InstancePanel::Mode> mode = {}) {
        on(id, [this, page, mode] {
            Browser *browser = m_page->browser();
            browser->setPage(page);
            if (mode) {
                browser->instances()->setMode(*mode);
                if (!browser->instances()->model().scope().service.isNull())
                    browser->setScope({});
            }
            browser->focusPage();
        });
    };
    switchTo("showServices"_L1, Browser::Page::Services, InstancePanel::Mode::Services);
    switchTo("showInstances"_L1, Browser::Page::Services, InstancePanel::Mode::Instances);
    switchTo("showHosts"_L1, Browser::Page::Services, InstancePanel::Mode::Hosts);
    switchTo("showProblems"_L1, Browser::Page::Problems);
    switchTo("showNodes"_L1, Browser::Page::Nodes);
    switchTo("showKeys"_L1, Browser::Page::Keys);
    switchTo("showLeases"_L1, Browser::Page::Leases);
    on("showHistory"_L1, [this] { m_page->browser()->showHistory(); });
}

void PageActions::leaveSelected(bool asksAlways)
{
    const Selection selected = m_page->selection();
    m_page->commands()->leave(instancesOf(selected.registered()), selected.groupName,
                              selected.hiddenInstances, asksAlways);
}

QList<InstanceId> PageActions::selectedIds() const
{
    QList<InstanceId> ids;
    for (const Rows rows = m_page->selection().rows; const Row &row : rows)
        ids.append(row.instance->id());
    return ids;
}

void PageActions::copy(const std::function<QString(const Instance &)> &textOf)
{
    QStringList texts;
    for (const Rows rows = m_page->selection().rows; const Row &row : rows)
        texts.append(textOf(*row.instance));
    QGuiApplication::clipboard()->setText(texts.join(u'\n'));
}

} // namespace EtcdRegistry
