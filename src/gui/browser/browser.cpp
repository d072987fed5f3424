// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"

#include "gui/browser/heldpanel.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/instancetimes.h"
#include "gui/browser/nodespanel.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicetree.h"
#include "gui/document/detailspanel.h"
#include "gui/journal/journalpanel.h"
#include "gui/journal/journalundo.h"
#include "gui/journal/latestevent.h"
#include "gui/keys/keypages.h"
#include "gui/overview/banner.h"
#include "gui/problems/problemsview.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/foldbutton.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/viewswitch.h"
#include "model/session/session.h"

#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QScrollArea>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// For a page whose parts could not be read in a low window.
static QWidget *scrollable(QWidget *page)
{
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(page);
    area->setFocusProxy(page);
    page->setMinimumHeight(Measures::units(340));
    return area;
}

Browser::Browser(Session &session, Settings &settings, const QString &connection, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_settings(settings)
    , m_isKept(!connection.isEmpty())
    , m_view(settings.view(connection))
    , m_rail(new ViewSwitch(Qt::Vertical, this))
    , m_panels(new Panels(this))
    , m_tabs(m_panels->tabs())
    , m_tree(new ServiceTree(session.model()))
    , m_instances(new InstancePanel(session))
    , m_details(new DetailsPanel(session))
    , m_journal(new JournalPanel(session.journal()))
    , m_held(new HeldPanel(session))
    , m_nodes(new NodesPanel(session))
    , m_problems(new ProblemsView(session))
    , m_keyPages(std::make_unique<KeyPages>(session, settings))
    , m_historyPage(new QWidget)
    , m_latest(new LatestEvent(session, m_tabs))
{
    setUpRail(); // in the order of the Tab key
    m_panels->setPanels(m_tree, m_instances, m_details,
                        {m_problems, scrollable(m_nodes), m_keyPages->keysPage(),
                         m_keyPages->leasesPage(), m_historyPage});
    m_panels->setBanner(m_instances->banner());
    connect(m_instances->banner(), &Banner::nodesRequested, this, &Browser::showNodes);
    connect(m_instances->banner(), &Banner::signInRequested, this, &Browser::signInRequested);
    connect(m_tree, &ServiceTree::widthNeeded, m_panels, &Panels::widenTree);
    setUpTabs();
    m_tree->restore(m_view);
    auto *layout = Measures::withoutGaps(new QHBoxLayout(this));
    layout->addWidget(m_rail);
    layout->addWidget(m_panels);
    QWidget *before = m_tabs->tabBar(); // else Tab would skip the tools in the corner
    const auto tools = m_journal->tools()->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    for (QWidget *tool : tools)
        setTabOrder(std::exchange(before, tool), tool);

    connect(&session.model(), &RegistryModel::updated, this, &Browser::chooseIfSeen);
    connect(&session, &Session::silenceChanged, m_tree, &ServiceTree::setPale);
    m_tree->setPale(session.isSilent());
    m_tree->populate();
    connect(m_tree, &ServiceTree::scopeChanged, this, &Browser::applyScope);
    connect(m_instances, &InstancePanel::selectionChanged, this, [this] {
        const Rows rows = m_instances->detailedRows();
        if (rows.isEmpty() && m_instances->showsInstances()
            && !m_instances->table()->selectionModel()->hasSelection()) {
            m_details->drop();
        } else {
            // A row that arrives above the highlighted one is no choice by the user.
            if (rows.size() > 1
                || (rows.size() == 1
                    && (!m_details->row()
                        || m_details->row()->instance->id() != rows.constFirst().instance->id())))
                m_joined.reset();
            m_details->setRows(rows);
        }
        Q_EMIT selectionChanged();
    });
    connect(m_instances, &InstancePanel::joinRequested, this, &Browser::joinRequested);
    connect(m_instances, &InstancePanel::registriesRequested, this, &Browser::registriesRequested);
    connect(m_instances, &InstancePanel::clearFilterRequested, this,
            &Browser::clearFilterRequested);
    connect(m_instances, &InstancePanel::scopeRequested, this, &Browser::setScope);
    connect(m_journal, &JournalPanel::chosen, this, &Browser::chooseInstance);
    connect(m_held, &HeldPanel::joinRequested, this, &Browser::joinRequested);
    connect(m_held, &HeldPanel::leaveRequested, this, &Browser::leaveRequested);
    connect(m_details, &DetailsPanel::editRequested, this, &Browser::editRequested);
    followLinksOf(*m_details);
    connect(new JournalUndo(session, *m_journal), &JournalUndo::requested, this,
            &Browser::undoRequested);
    connect(m_details, &DetailsPanel::emptyChanged, m_panels, &Panels::setDetailsEmpty);
    connect(m_details, &DetailsPanel::closeRequested, this, [this] {
        m_instances->table()->clearSelection();
        m_details->setRow({});
        m_instances->content()->setFocus();
    });
    connect(&session, &Session::guardsChanged, this, &Browser::showRefusals);
    showRefusals();
    connect(&session.registries(), &RegistryList::hidden, this, &Browser::leaveHidden);
    connect(m_tree, &QTreeView::clicked, this, [this](const QModelIndex &index) {
        if (!index.flags().testFlag(Qt::ItemIsSelectable))
            Q_EMIT registriesRequested();
    });

    const auto applySettings = [this] {
        m_session.model().sortWorstFirst(m_settings.worstFirst.value());
        m_instances->times()->setFlashing(m_settings.flash.value());
    };
    settings.worstFirst.onChange(this, applySettings);
    settings.flash.onChange(this, applySettings);
    applySettings();
    restore();
}

void Browser::setUpTabs()
{
    m_tabs->setDocumentMode(true);
    m_tabs->setAccessibleName(tr("Journal and my registrations"));
    m_tabs->tabBar()->setDrawBase(false);
    m_tabs->addTab(m_journal, tr("Jo&urnal"));
    m_tabs->addTab(m_held, {});
    m_tabs->setCornerWidget(m_journal->tools());
    auto *fold = new FoldButton;
    fold->setObjectName(u"foldJournal"_s);
    fold->setAccessibleName(tr("Show or fold the journal"));
    fold->setToolTip(fold->accessibleName());
    fold->setShortcut(QKeySequence(u"Alt+Shift+O"_s));
    fold->setToolButtonStyle(Qt::ToolButtonIconOnly);
    fold->setFixedWidth(Measures::units(28));
    m_tabs->setCornerWidget(fold, Qt::TopLeftCorner);
    connect(fold, &QToolButton::clicked, m_panels,
            [this](bool isOpen) { isOpen ? m_panels->showTabs() : m_panels->setTabsOpen(false); });
    connect(m_panels, &Panels::foldedChanged, fold,
            [this, fold] { fold->setChecked(!m_panels->areTabsFolded()); });
    const auto countHeld = [this] {
        const QString count = m_held->countText();
        m_tabs->setTabText(m_tabs->indexOf(m_held), count.isEmpty()
                                                        ? tr("My registrati&ons")
                                                        : tr("My registrati&ons (%1)").arg(count));
        placeTools();
    };
    countHeld();
    // Both tables have the same selection, so that no action applies to another instance.
    connect(m_held, &HeldPanel::chosen, this, &Browser::showInstances);
    connect(m_instances, &InstancePanel::selectionChanged, this, [this] {
        if (m_instances->content()->isAncestorOf(QApplication::focusWidget()))
            m_held->clearSelection();
    });
    connect(m_held, &HeldPanel::countChanged, this, countHeld);

    connect(m_tabs, &QTabWidget::currentChanged, this, &Browser::placeTools);
    connect(m_panels, &Panels::foldedChanged, this, &Browser::placeTools);
    m_tabs->installEventFilter(this);
}

/// Puts the journal's tools beside the tabs or, where these need the room, above the entries.
void Browser::placeTools()
{
    QWidget *tools = m_journal->tools();
    const int tabsWidth =
        m_tabs->cornerWidget(Qt::TopLeftCorner)->width() + m_tabs->tabBar()->sizeHint().width();
    // Qt counts the "&" of a mnemonic that follows Chinese text, and would elide tabs that fit.
    m_tabs->setElideMode(tabsWidth > m_tabs->width() ? Qt::ElideRight : Qt::ElideNone);
    const bool isBeside = tabsWidth + tools->sizeHint().width() <= m_tabs->width();
    if (isBeside != (m_tabs->cornerWidget() == tools)) {
        m_tabs->setCornerWidget(isBeside ? tools : nullptr);
        if (!isBeside)
            m_journal->takeTools();
    }
    tools->setVisible(m_tabs->currentWidget() == m_journal && !m_panels->areTabsFolded());
    const int left = tabsWidth + Measures::wideGap();
    m_latest->setGeometry(left, 0, m_tabs->width() - left - Measures::wideGap(),
                          m_tabs->tabBar()->sizeHint().height());
    m_latest->setVisible(m_panels->areTabsFolded());
}

bool Browser::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        placeTools();
    return QWidget::eventFilter(watched, event);
}

void Browser::leaveHidden(RegistryId registry)
{
    m_instances->table()->clearSelection();
    m_details->setRow({});
    m_visited = {m_tree->scope().registry == registry ? Scope() : m_tree->scope()};
    m_at = 0;
    m_tree->setScope(m_visited.constFirst());
}

void Browser::restore()
{
    m_panels->restore(m_view);
    m_instances->columns()->restore(m_view);
    ColumnFitter::restoreWidths(*this, m_view.columnWidths.value());
    m_tabs->setCurrentIndex(m_view.tab.value());
    if (!m_isKept) // a demo
        m_panels->setTabsOpen(true);
    m_instances->setMode(InstancePanel::Mode(m_view.mode.value()));
    if (const QStringList scope = m_view.scope.value(); !scope.isEmpty())
        m_tree->setScope(
            {scope.first(), scope.value(1), RegistryId::fromString(m_view.scopeRegistry.value())});
    setPage(Page(m_view.page.value()));
}

Browser::~Browser()
{
    saveView();
}

void Browser::saveView()
{
    if (!m_isKept)
        return;
    m_panels->save(m_settings.lastView);
    m_panels->save(m_view);
    m_tree->save(m_view);
    m_instances->columns()->save(m_view);
    m_view.columnWidths.set(ColumnFitter::saveWidths(*this, m_view.columnWidths.value()));
    m_settings.lastView.columnWidths.set(m_view.columnWidths.value());
    // One framework's fields would be empty columns in the next connection.
    if (std::ranges::all_of(m_instances->model().titles().registries(), isNative))
        m_instances->columns()->save(m_settings.lastView);
    m_view.page.set(int(page()));
    m_view.mode.set(int(m_instances->mode()));
    m_view.tab.set(m_tabs->currentIndex());
    const Scope &scope = m_tree->scope();
    QStringList names;
    if (scope.nameSpace)
        names.append(*scope.nameSpace);
    if (!scope.service.isNull())
        names.append(scope.service);
    m_view.scope.set(names);
    m_view.scopeRegistry.set(scope.registry.toString());
}

void Browser::setTopBar(QWidget *bar)
{
    layout()->setMenuBar(bar);
    QWidget *before = m_tree->previousInFocusChain(); // Tab reaches the bar before the tree
    while (before->focusPolicy() == Qt::NoFocus)
        before = before->previousInFocusChain();
    bar->setFocusPolicy(Qt::TabFocus); // else it would keep its place
    setTabOrder(before, bar);
}

void Browser::choose(const Scope &scope)
{
    setScope(scope);
    QTreeView *table = m_instances->table();
    table->setCurrentIndex(table->model()->index(0, 0));
}

void Browser::widenScope()
{
    const Scope above = m_tree->scope().parent();
    setScope(above.isRegistry() && !m_session.model().hasRegistryLevel() ? Scope() : above);
}

void Browser::travel(int steps)
{
    m_at = std::clamp<qsizetype>(m_at + steps, 0, m_visited.size() - 1);
    setScope(m_visited[m_at]);
}

void Browser::chooseJoined(const Instance &instance)
{
    m_joined = instance;
    chooseIfSeen();
}

void Browser::chooseIfSeen()
{
    if (!m_joined || !m_session.model().row(*m_joined))
        return;
    const Instance joined = *std::exchange(m_joined, std::nullopt);
    setPage(Page::Services);
    m_held->clearSelection();
    if (!m_tree->scope().contains(joined) || !m_instances->showsInstances())
        m_tree->setScope(Scope::of(ServiceId::of(joined)));
    m_instances->select(joined.id());
    m_details->setRow(m_session.model().row(joined)); // even if the filter hides it in the table
}

void Browser::changePane(int step)
{
    QList<QWidget *> panes{m_tree,
                           m_instances->content(),
                           m_details,
                           m_problems,
                           m_nodes,
                           m_keyPages->keysPage(),
                           m_keyPages->leasesPage(),
                           m_historyPage,
                           m_tabs->currentWidget()};
    if (QWidget *topBar = layout()->menuBar())
        panes.prepend(topBar);
    const auto hasFocus = [](const QWidget *pane) {
        const QWidget *focus = QApplication::focusWidget();
        return focus && (pane == focus || pane->isAncestorOf(focus));
    };
    const int count = int(panes.size());
    const auto from = std::ranges::find_if(panes, hasFocus);
    int at = from == panes.end() ? -step : int(from - panes.begin());
    for (int tried = 0; tried < count; ++tried) {
        at = (at + step + count) % count;
        const QWidget *taker = panes[at];
        while (taker->focusProxy())
            taker = taker->focusProxy();
        if (taker->isVisible() && taker->focusPolicy() != Qt::NoFocus)
            return panes[at]->setFocus(Qt::TabFocusReason);
    }
}

/// Keys that no panel has used come here.
void Browser::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        widenScope();
    else
        QWidget::keyPressEvent(event);
}

void Browser::applyScope(const Scope &scope)
{
    if (Scope &last = m_visited[m_at];
        last.nameSpace && last.registry.isNull() && !scope.registry.isNull())
        last = scope; // it was not resolved yet
    if (m_visited[m_at] != scope) {
        m_joined.reset(); // the user has gone on
        constexpr qsizetype most = 100;
        m_visited.resize(m_at + 1);
        m_visited.append(scope);
        if (m_visited.size() > most)
            m_visited.removeFirst();
        m_at = m_visited.size() - 1;
    }
    m_instances->setScope(scope);
    m_journal->setScope(scope);
    placeTools();
    m_details->setRows(m_instances->detailedRows());
    Q_EMIT selectionChanged();
}

void Browser::showRefusals()
{
    m_held->setJoinRefusal(m_session.model().writeRefusal());
}

/// Shows the instance that an entry of the journal is about. If the instance has gone, only the
/// details change, and say so.
void Browser::chooseInstance(const QString &key, const QString &nameSpace, const QString &service,
                             RegistryId registry)
{
    const Instance wanted{
        .nameSpace = nameSpace, .service = service, .key = key, .registry = registry};
    setPage(Page::Services);
    const Rows &rows = m_session.update()->rows;
    const auto found = std::ranges::find_if(rows, [&](const Row &row) {
        return keyView(*row.instance) == key
               && (registry.isNull() || row.instance->registry == registry);
    });
    if (found == rows.end()) {
        const bool isHidden = !registry.isNull() && !m_session.registries().isShown(registry);
        if (m_session.isPaused() || isHidden)
            return m_details->setRow({}); // whether it has gone is not known
        return m_details->setGone(wanted);
    }
    const Row &row = *found;
    m_tree->setScope(Scope::of(ServiceId::of(*row.instance)));
    m_instances->select(row.instance->id());
    m_details->setRow(row); // even if the filter hides it in the table
}

void Browser::showJournal()
{
    setPage(Page::Services);
    m_panels->showTabs();
    m_tabs->setCurrentWidget(m_journal);
    m_journal->setFocus(Qt::ShortcutFocusReason);
}

void Browser::setFilter(const InstanceFilter &filter)
{
    m_session.model().filteredRows().setFilter(filter);
}

RegistryId Browser::joinRegistry() const
{
    const RegistryId here = selection().place.registry;
    if (!here.isNull() && m_session.model().writeRefusal(here).isEmpty())
        return here;
    const auto row = m_instances->currentRow();
    return row && m_session.model().writeRefusal(row->instance->registry).isEmpty()
               ? row->instance->registry
               : m_session.model().mainRegistry();
}

Service Browser::joinTemplate() const
{
    const Scope scope = selection().place;
    const ConnectionString connection = m_session.model().connectionOf(joinRegistry());
    return {.name = scope.service,
            .nameSpace = scope.nameSpace.value_or(connection.nameSpace),
            .ttl = connection.ttl,
            .heartbeat = connection.heartbeat};
}

} // namespace EtcdRegistry
