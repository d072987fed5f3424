// SPDX-License-Identifier: MIT
// The members of Browser that switch between its pages.
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/nodespanel.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicetree.h"
#include "gui/document/detailspanel.h"
#include "gui/history/historyview.h"
#include "gui/history/servicehistory.h"
#include "gui/keys/keypages.h"
#include "gui/overview/banner.h"
#include "gui/overview/summaryview.h"
#include "gui/problems/problemsview.h"
#include "gui/style/fonts.h"
#include "gui/style/icons.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/viewswitch.h"
#include "model/session/session.h"

#include <QAbstractButton>
#include <QLabel>
#include <QMenu>
#include <QStackedWidget>
#include <QStyle>
#include <QVBoxLayout>

#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr std::array railPages{Browser::Page::Services, Browser::Page::Problems,
                               Browser::Page::History,  Browser::Page::Keys,
                               Browser::Page::Leases,   Browser::Page::Nodes};

static int railIndexOf(Browser::Page page)
{
    return int(std::ranges::find(railPages, page) - railPages.begin());
}

void Browser::setUpRail()
{
    m_rail->add(u"servicesPage"_s, tr("Services"), Theme::icon("services"_L1));
    m_rail->add(u"problemsPage"_s, tr("Problems"), Theme::icon("problems"_L1));
    m_rail->add(u"historyPage"_s, tr("History"), Theme::icon("history"_L1));
    m_rail->add(u"keysPage"_s, tr("Keys"), Theme::icon("keys"_L1));
    m_rail->add(u"leasesPage"_s, tr("Leases"), Theme::icon("leases"_L1));
    m_rail->add(u"nodesPage"_s, tr("Nodes"), Theme::icon("nodes"_L1));
    connect(m_rail, &ViewSwitch::currentChanged, this, [this] {
        if (page() == Page::History)
            historyView().releaseService();
        m_panels->pages()->setCurrentIndex(int(page()));
        Q_EMIT selectionChanged();
    });
    QAbstractButton *problems = m_rail->button(railIndexOf(Page::Problems));
    auto *badge = new QLabel;
    badge->setFont(Theme::smallFont(font()));
    badge->setIndent(0);
    badge->hide();
    auto *corner = new QVBoxLayout(problems);
    corner->setContentsMargins({});
    corner->addWidget(badge, 0, Qt::AlignTop | Qt::AlignRight);
    connect(m_problems, &ProblemsView::countsChanged, badge, [this, problems, badge] {
        const ProblemCounts &counts = m_problems->counts();
        badge->setText(counts.total() > 99 ? u"99+"_s : QString::number(counts.total()));
        badge->setVisible(counts.total() > 0);
        badge->setProperty("error", counts.hasOutage);
        badge->style()->polish(badge); // for the style sheet to see the property
        problems->setAccessibleDescription(counts.text());
        problems->setToolTip(counts.text());
        m_instances->banner()->setCounts(counts);
    });
    connect(m_problems, &ProblemsView::hostRequested, this, [this](const QString &host) {
        openHost(host);
        focusPage();
    });
    connect(m_problems, &ProblemsView::historyRequested, this,
            [this](const QList<ServiceId> &services, const QString &row) {
                setPage(Page::History);
                historyView().showStoryOf(services);
                historyView().selectWhenRead(row);
                focusPage();
            });
    connect(m_instances->past(), &ServiceHistory::historyRequested, this,
            [this](const ServiceId &service, const QString &row) {
                showHistoryOf(service);
                historyView().selectWhenRead(row);
            });
    connect(m_problems, &ProblemsView::nodesRequested, this, &Browser::showNodes);
    connect(m_problems, &ProblemsView::instancesRequested, this, &Browser::showInstances);
    connect(m_problems, &ProblemsView::serviceRequested, this, [this](const ServiceId &id) {
        Q_EMIT clearFilterRequested();
        setScope(Scope::of(id));
        focusPage();
    });
    m_problems->setActive(false);
    connect(m_problems, &ProblemsView::selectionChanged, this, [this] {
        if (page() == Page::Problems)
            Q_EMIT selectionChanged();
    });
    connect(&answers(), &Answers::done, this, &Browser::done);
    connect(m_instances, &InstancePanel::problemsRequested, this, &Browser::showProblems);
    connect(m_instances, &InstancePanel::storyRequested, this,
            [this](const QList<ServiceId> &services, const QDateTime &time) {
                setPage(Page::History);
                historyView().showStoryOf(services, time);
                focusPage();
            });
    connect(m_instances, &InstancePanel::layoutRequested, this, &Browser::showAsServices);
    connect(m_keyPages.get(), &KeyPages::layoutSaved, this, [this] { setPage(Page::Services); });
    connect(m_keyPages.get(), &KeyPages::done, this, &Browser::done);
    connect(m_keyPages.get(), &KeyPages::selectionChanged, this, &Browser::selectionChanged);
    connect(m_keyPages.get(), &KeyPages::editRequested, this, &Browser::editRequested);
    connect(m_keyPages.get(), &KeyPages::instanceRequested, this,
            [this](const InstanceId &id) { showInstances({id}); });
    connect(m_keyPages.get(), &KeyPages::pageRequested, this, [this](const QWidget *page) {
        setPage(Page(m_panels->pages()->indexOf(page)));
        focusPage();
    });
}

Answers &Browser::answers() const
{
    return m_problems->answers();
}

Selection Browser::selection() const
{
    if (m_treeMenu)
        return Selection::ofTreeRow(m_treeMenuRow, *m_session.update());
    if (page() == Page::Services)
        return m_instances->selection();
    Selection selection = page() == Page::Problems ? m_problems->selection() : Selection();
    selection.place = m_tree->scope();
    return selection;
}

void Browser::setMenu(const std::function<QList<QAction *>()> &entries,
                      const QList<QAction *> &shortcuts)
{
    for (QTreeView *view : QList<QTreeView *>{m_tree, m_instances->table(), m_instances->overview(),
                                              m_instances->hosts()}) {
        view->addActions(shortcuts);
        view->setContextMenuPolicy(Qt::CustomContextMenu);
        connect(view, &QWidget::customContextMenuRequested, this, [=, this](QPoint position) {
            auto *popup = new QMenu(view);
            popup->setAttribute(Qt::WA_DeleteOnClose);
            popup->setToolTipsVisible(true);
            if (view == m_tree) {
                m_treeMenu = popup;
                m_treeMenuRow = m_session.model().scopeOf(m_tree->indexAt(position));
                // The chosen action is triggered after the menu hides, and before this runs.
                const auto end = [this, popup] {
                    if (m_treeMenu == popup || !m_treeMenu) {
                        m_treeMenu.clear();
                        Q_EMIT selectionChanged();
                    }
                };
                connect(popup, &QMenu::aboutToHide, this, end, Qt::QueuedConnection);
                connect(popup, &QMenu::triggered, this, end);
                Q_EMIT selectionChanged();
            }
            popup->addActions(entries());
            popup->popup(view->viewport()->mapToGlobal(position));
        });
    }
}

void Browser::showAsServices()
{
    m_keyPages->showAsServices(m_instances->model().scope().registry);
}

HistoryView &Browser::historyView()
{
    if (m_history)
        return *m_history;
    m_history = new HistoryView(
        m_session.history(), [this] { return m_clusterName(); }, m_historyPage);
    connect(m_history, &HistoryView::done, this, &Browser::done);
    connect(m_history, &HistoryView::problemsRequested, this, &Browser::showProblems);
    connect(m_history, &HistoryView::filterRequested, this, &Browser::historyFilterRequested);
    m_history->fill(*m_historyPage);
    ColumnFitter::restoreWidths(*m_history, m_view.columnWidths.value());
    return *m_history;
}

void Browser::setClusterName(const std::function<QString()> &name)
{
    m_clusterName = name;
}

Browser::Page Browser::page() const
{
    return railPages.at(size_t(m_rail->current()));
}

void Browser::setPage(Page page)
{
    m_rail->setCurrent(railIndexOf(page));
}

void Browser::focusPage()
{
    (page() == Page::Services ? m_instances->content() : m_panels->pages()->currentWidget())
        ->setFocus();
}

void Browser::exportPage()
{
    if (page() == Page::History)
        historyView().chooseFile();
    else if (page() == Page::Services)
        m_instances->currentTable()->exportRows();
    else if (auto *table = m_panels->pages()->currentWidget()->findChild<TableView *>(
                 page() == Page::Leases ? u"leases"_s : QString()))
        table->exportRows();
}

void Browser::setScope(const Scope &scope)
{
    setPage(Page::Services);
    m_instances->closeHost(); // first, as its filter may hide that place in the tree
    m_tree->setScope(scope);
}

void Browser::openHost(const QString &host)
{
    setScope({});
    Q_EMIT clearFilterRequested();
    m_instances->openHost(host);
}

void Browser::showProblems(const QList<ServiceId> &services)
{
    setPage(Page::Problems);
    m_problems->select(services);
}

void Browser::showHistoryOf(const ServiceId &service)
{
    setPage(Page::History);
    historyView().keepTo(service, ServiceHistory::periodStart());
    focusPage();
}

void Browser::showHistory()
{
    const QList<ServiceId> services = selection().services;
    if (page() == Page::Services && services.size() == 1)
        return showHistoryOf(services.constFirst());
    setPage(Page::History);
    focusPage();
}

void Browser::showNodes()
{
    setPage(Page::Nodes);
}

void Browser::followLinksOf(const DetailsPanel &details)
{
    connect(&details, &DetailsPanel::keyRequested, m_keyPages.get(), &KeyPages::showKey);
    connect(&details, &DetailsPanel::leaseRequested, m_keyPages.get(), &KeyPages::showLease);
    connect(&details, &DetailsPanel::highlightRequested, this, &Browser::highlight);
}

/// The place and the filter stay if they show all of them.
void Browser::highlight(const Rows &rows)
{
    if (m_details->isAncestorOf(focusWidget())) // its list may be about to go
        m_instances->content()->setFocus();
    QSet<InstanceId> ids;
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.insert(row.instance->id());
    if (page() != Page::Services || !m_instances->showsInstances()
        || m_instances->selectAll(ids) < ids.size())
        showInstances(ids.values());
}

void Browser::showInstances(const QList<InstanceId> &ids)
{
    const QSet<InstanceId> wanted(ids.cbegin(), ids.cend());
    QSet<ServiceId> services;
    const FilteredRows &source = m_session.model().filteredRows();
    for (const Rows *rows : {&source.rows(), &source.paused()}) {
        for (const Row &row : *rows) {
            if (wanted.contains(row.instance->id()))
                services.insert(ServiceId::of(*row.instance));
        }
    }
    const bool wasOnServices = page() == Page::Services;
    Q_EMIT clearFilterRequested();
    setFilter({}); // the field applies its text only later
    const Scope open = m_tree->scope();
    const auto isOpen = [&open](const ServiceId &id) { return open.contains(id); };
    setScope(services.size() == 1                    ? Scope::of(*services.cbegin())
             : std::ranges::all_of(services, isOpen) ? open
                                                     : Scope());
    if (!m_instances->showsInstances())
        m_instances->setMode(InstancePanel::Mode::Instances);
    m_instances->table()->clearSelection();
    m_instances->selectAll(wanted);
    if (!wasOnServices)
        focusPage();
}

void Browser::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_problems->setActive(true);
}

void Browser::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_problems->setActive(false);
}

} // namespace EtcdRegistry
