// SPDX-License-Identifier: MIT
#include "gui/actions/pageactions.h"

#include "gui/actions/actions.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicemenu.h"
#include "gui/demo/demopanel.h"
#include "gui/edit/editcommands.h"
#include "gui/overview/summaryview.h"
#include "gui/page/recordings.h"
#include "gui/scenario/scenarios.h"
#include "gui/wall/wall.h"
#include "gui/widgets/tableview.h"
#include "model/join/copyas.h"
#include "model/session/alerts.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

PageActions::PageActions(const Actions &actions, Settings &settings, QObject *parent)
    : QObject(parent)
    , m_actions(actions)
    , m_settings(settings)
{
    setUpInstanceActions();
    setUpEditActions();
    setUpScenarioActions();
    setUpDemoActions();
    setUpViewActions();
    setUpPageSwitches();
    setUpKeyActions();
}

void PageActions::setCurrent(SessionPage *page)
{
    m_page = page;
    QMenu *panels = m_actions.menu("panels"_L1), *service = m_actions.menu("service"_L1);
    for (QMenu *menu : {panels, service}) {
        menu->clear();
        menu->setEnabled(page != nullptr);
    }
    const DemoPanel *demo = page ? page->demoPanel() : nullptr;
    m_actions.menu("demo"_L1)->menuAction()->setVisible(demo != nullptr);
    m_actions["demoPanel"_L1]->setVisible(demo != nullptr);
    m_actions["demoPanel"_L1]->setChecked(demo && !demo->isHidden());
    m_actions["notify"_L1]->setChecked(page && page->alerts()->isEnabled());
    if (!page)
        return;
    panels->addActions(page->browser()->panels()->actions());
    service->addActions(page->browser()->serviceMenu()->actions());
}

void PageActions::update()
{
    m_actions.menu("service"_L1)
        ->setEnabled(m_page && m_page->browser()->page() == Browser::Page::Services);
    const bool isHeartbeatPaused =
        m_page && m_page->browser()->instances()->isAnySelected([](const Row &row) {
            return row.ours && row.state == InstanceState::Paused;
        });
    m_actions["beat"_L1]->setText(isHeartbeatPaused ? tr("Resume heart&beat")
                                                    : tr("Pause heart&beat"));
    m_actions["beat"_L1]->setIconText(Actions::nameOf(*m_actions["beat"_L1]));
    const bool isPaused = m_page && m_page->session()->isPaused();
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

    TableView *table = page->browser()->instances()->table();
    table->addActions({m_actions["inspect"_L1], m_actions["beat"_L1], m_actions["leave"_L1],
                       m_actions["joinLike"_L1]});
    const QList<QAction *> traffic{m_actions["weight"_L1], m_actions["drain"_L1],
                                   m_actions["undrain"_L1], m_actions["probe"_L1]};
    table->addAction(QString())->setSeparator(true);
    table->addAction(m_actions["edit"_L1]);
    table->addActions(traffic);
    SummaryView *hosts = page->browser()->instances()->hosts();
    hosts->setContextMenuPolicy(Qt::ActionsContextMenu);
    hosts->addActions(traffic);
    auto *separator = new QAction(table);
    separator->setSeparator(true);
    table->addActions({separator, m_actions["copyUrl"_L1], m_actions["copyKey"_L1],
                       m_actions["copyDocument"_L1], m_actions["copyRows"_L1],
                       m_actions.menu("copyAs"_L1)->menuAction(), m_actions["openUrl"_L1],
                       m_actions["export"_L1]});
    connect(table, &QAbstractItemView::doubleClicked, m_actions["inspect"_L1], &QAction::trigger);
}

void PageActions::setUpInstanceActions()
{
    m_actions["inspect"_L1]->setIconText(tr("I&nspect"));
    m_actions["pause"_L1]->setIconText(tr("&Pause view")); // constant, so that no button moves
    connect(m_actions["join"_L1], &QAction::triggered, this, [this] {
        m_page->commands()->join(m_page->browser()->joinTemplate(),
                                 m_page->browser()->joinRegistry());
    });
    connect(m_actions["joinLike"_L1], &QAction::triggered, this, [this] {
        if (const QList<Row> rows = m_page->selectedRows(); !rows.isEmpty())
            m_page->commands()->joinLike(*rows.first().instance);
    });
    connect(m_actions["inspect"_L1], &QAction::triggered, this,
            [this] { m_page->commands()->inspect(m_page->selectedRows()); });
    connect(m_actions["beat"_L1], &QAction::triggered, this,
            [this] { m_page->session()->toggleBeats(selectedIds()); });
    connect(m_actions["leave"_L1], &QAction::triggered, this, [this] {
        QList<Instance> instances;
        for (const Row &row : m_page->selectedRows()) {
            if (row.state != InstanceState::Down)
                instances.append(*row.instance);
        }
        m_page->commands()->leave(instances);
    });
    connect(m_actions["copyUrl"_L1], &QAction::triggered, this, [this] { copy(&urlToCopy); });
    connect(m_actions["copyKey"_L1], &QAction::triggered, this, [this] { copy(&keyToCopy); });
    connect(m_actions["copyDocument"_L1], &QAction::triggered, this,
            [this] { copy(&documentToCopy); });
    connect(m_actions["copyRows"_L1], &QAction::triggered, this, [this] {
        QGuiApplication::clipboard()->setText(m_page->browser()->instances()->selectedText());
    });
    const QList<CopyFormat> formats = copyFormats();
    for (const CopyFormat &format : formats) {
        connect(m_actions.menu("copyAs"_L1)->addAction(format.label), &QAction::triggered, this,
                [this, format] { m_page->commands()->copyAs(format, m_page->selectedRows()); });
    }
    connect(m_actions["export"_L1], &QAction::triggered, this, [this] {
        const InstancePanel *instances = m_page->browser()->instances();
        m_page->commands()->exportTable(instances->shown(), exportName(instances->model().scope()));
    });
    connect(m_actions["openUrl"_L1], &QAction::triggered, this,
            [this] { m_page->commands()->openUrls(m_page->selectedRows()); });
}

void PageActions::setUpEditActions()
{
    using Action = Edit::Action;
    for (const auto &[id, action] :
         {std::pair("edit"_L1, Action::Edit), std::pair("weight"_L1, Action::Weight),
          std::pair("drain"_L1, Action::Drain), std::pair("undrain"_L1, Action::Undrain)}) {
        connect(m_actions[id], &QAction::triggered, this, [this, action = action] {
            m_page->commands()->edits()->run(action, instancesOf(m_page->targetRows()));
        });
    }
    connect(m_actions["undo"_L1], &QAction::triggered, this, [this] {
        if (const std::optional<Edit> edit = m_page->session()->edits().lastEdit())
            m_page->commands()->edits()->undo(*edit);
    });
    connect(m_actions["probe"_L1], &QAction::triggered, this, [this] {
        // The demo's addresses are made up, and may be somebody's real machines.
        m_page->commands()->edits()->probe(instancesOf(m_page->targetRows()),
                                           m_page->isDemo() ? ProbeDialog::Scope::Loopback
                                                            : ProbeDialog::Scope::All);
    });
}

void PageActions::setUpScenarioActions()
{
    connect(m_actions["openScenario"_L1], &QAction::triggered, this,
            [this] { m_page->scenarios()->openAndRun(); });
    connect(m_actions["editScenario"_L1], &QAction::triggered, this,
            [this] { m_page->scenarios()->edit(); });
    connect(m_actions["stopScenario"_L1], &QAction::triggered, this,
            [this] { m_page->scenarios()->stop(); });
    connect(m_actions["saveHeld"_L1], &QAction::triggered, this,
            [this] { m_page->scenarios()->saveHeld(); });
}

void PageActions::setUpDemoActions()
{
    connect(m_actions["demoPanel"_L1], &QAction::triggered, this,
            [this](bool isShown) { m_page->demoPanel()->setVisible(isShown); });
    connect(m_actions["recordDemo"_L1], &QAction::triggered, this,
            [this] { m_page->recordings()->record(); });
    connect(m_actions["saveDemo"_L1], &QAction::triggered, this,
            [this] { m_page->recordings()->save(); });
    for (const auto &[action, pace] :
         {std::pair(m_actions["playDemo"_L1], 1), std::pair(m_actions["playDemoTwice"_L1], 2),
          std::pair(m_actions["playDemoTenfold"_L1], 10)})
        connect(action, &QAction::triggered, this,
                [this, pace = pace] { m_page->recordings()->play(pace); });
    connect(m_actions["stopDemo"_L1], &QAction::triggered, this,
            [this] { m_page->recordings()->stop(); });
}

void PageActions::setUpViewActions()
{
    connect(m_actions["refresh"_L1], &QAction::triggered, this,
            [this] { m_page->session()->refresh(); });
    connect(m_actions["pause"_L1], &QAction::triggered, this,
            [this](bool paused) { m_page->session()->setPaused(paused); });
    connect(m_actions["journal"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->showJournal(); });
    connect(m_actions["present"_L1], &QAction::triggered, this, [this] {
        if (auto *shown = m_page->browser()->findChild<Wall *>()) {
            shown->close();
            return;
        }
        // It is the browser's, which goes before the session.
        auto *wall = new Wall(*m_page->session(), m_settings, m_page->title(), m_page->browser());
        // An action of its own, because the window's acts on whichever tab is current.
        wall->addAction(wall->windowTitle(), wall, &QWidget::close)
            ->setShortcuts(m_actions["present"_L1]->shortcuts());
        wall->present();
    });
    connect(m_actions["back"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->travel(-1); });
    connect(m_actions["forward"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->travel(1); });
    connect(m_actions["widen"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->widenScope(); });
    connect(m_actions["nextPane"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->changePane(1); });
    connect(m_actions["previousPane"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->changePane(-1); });
    connect(m_actions["filter"_L1], &QAction::triggered, this, [this] { m_page->focusFilter(); });
    connect(m_actions["showHeld"_L1], &QAction::triggered, this, [this] { m_page->showHeld(); });
    connect(m_actions["clearFilter"_L1], &QAction::triggered, this,
            [this] { m_page->clearFilter(); });
    connect(m_actions["notify"_L1], &QAction::triggered, this,
            [this](bool enabled) { m_page->alerts()->setEnabled(enabled); });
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
        connect(m_actions[id], &QAction::triggered, this, [this, page, mode] {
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
    switchTo("showHistory"_L1, Browser::Page::History);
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
