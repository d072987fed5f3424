// SPDX-License-Identifier: MIT
#include "gui/browser/instancepanel.h"

#include "base/plaintext.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancedelegate.h"
#include "gui/browser/instancetimes.h"
#include "gui/browser/noservices.h"
#include "gui/browser/otherstorenotice.h"
#include "gui/browser/scopeheading.h"
#include "gui/browser/statechips.h"
#include "gui/history/servicehistory.h"
#include "gui/overview/banner.h"
#include "gui/overview/summaryview.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/viewswitch.h"
#include "layout/layouts.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int fewDocuments = 2000; ///< so many are searched within a moment

const ServiceCounts *serviceInScope(const InstanceModel &model)
{
    const Scope &scope = model.scope();
    return scope.service.isNull() ? nullptr : findService(model.services(), scope.serviceId());
}

QString lostOnHostText(const InstanceModel &model, const QString &host)
{
    const auto wasOnHost = [&](const Lifetime &each) {
        return each.hasFailed() && each.instance->hostname() == host;
    };
    QStringList names;
    for (const ServiceCounts &service : model.services()) {
        if (std::ranges::any_of(service.missing, wasOnHost))
            names.append(service.service);
    }
    if (names.isEmpty())
        return {};
    return InstancePanel::tr("It had instances of %1. Open a service to see what is known.")
        .arg(plainText(names.join(u", "), 200));
}

} // namespace

InstancePanel::InstancePanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_model(session.model().filteredRows())
    , m_heading(new ScopeHeading(m_model))
    , m_explanation(new SignLabel)
    , m_chips(new StateChips(m_model, session.model().filteredRows()))
    , m_modes(new ViewSwitch(Qt::Horizontal))
    , m_content(new QWidget)
    , m_stack(new PageLayout(m_content))
    , m_table(new TableView)
    , m_overview(new SummaryView(Summary::Kind::Service, session, m_model))
    , m_hosts(new SummaryView(Summary::Kind::Host, session, m_model))
    , m_nothingJoined(new NoServices(session))
    , m_nothingMatches(new EmptyState)
    , m_nothingLeft(new EmptyState)
    , m_banner(new Banner(session, this))
    , m_past(new ServiceHistory(session, this))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    connect(m_heading, &ScopeHeading::scopeRequested, this, [this](const Scope &scope) {
        Q_EMIT scopeRequested(scope);
        m_content->setFocus(); // the link has gone
    });
    setUpSummaries();

    auto *delegate = new InstanceDelegate(m_table);
    // Connected before the table is, which drops its current row when that is about to be removed.
    connect(&m_model, &QAbstractItemModel::rowsAboutToBeRemoved, this,
            [this](const QModelIndex &, int first, int last) { awaitReturn(first, last); });
    m_table->setModel(&m_model);
    m_table->setObjectName(u"instances"_s);
    m_table->setAccessibleName(tr("Instances"));
    m_table->setItemDelegate(delegate);
    m_columns = new InstanceColumns(*m_table, m_model, this);
    m_times = new InstanceTimes(*m_table, m_model, *delegate, session, this);
    connect(delegate, &InstanceDelegate::resumeRequested, this,
            [this](int row) { m_session.model().toggleBeats({m_model.row(row).instance->id()}); });
    connect(&m_model, &InstanceModel::arranged, delegate,
            [this, delegate] { delegate->setFilter(m_model.source().filter()); });
    connect(&session, &Session::silenceChanged, &m_columns->fitter(), &ColumnFitter::refresh);
    connect(&session, &Session::ticked, m_heading, [this] {
        if (!m_model.scope().service.isNull()) // it may say for how long that has been down
            m_heading->refresh();
    });

    connect(m_nothingJoined, &NoServices::joinRequested, this, &InstancePanel::joinRequested);
    connect(m_nothingJoined, &NoServices::registriesRequested, this,
            &InstancePanel::registriesRequested);
    connect(m_nothingJoined, &NoServices::layoutRequested, this, &InstancePanel::layoutRequested);
    auto *inferred = new NoticeBar(nullptr, InstanceState::Unchecked);
    inferred->setNextStep(tr("Review the layout..."), [this] { Q_EMIT layoutRequested(); });
    const auto offerLayout = [=, this] {
        const QList<ServiceCounts> &services = m_model.services();
        const bool isInView =
            isInferred(m_model.scope().registry)
            || (!services.isEmpty()
                && std::ranges::all_of(services, isInferred, &ServiceCounts::registry));
        inferred->setState(isInView ? tr("These services are inferred from their keys, and "
                                         "read-only. You can correct and save the layout.")
                                    : QString());
    };
    connect(&session.model(), &RegistryModel::updated, this, offerLayout);
    connect(&m_model, &InstanceModel::arranged, this, offerLayout);
    const auto *clear = m_nothingMatches->addButton(tr("Clear the &filter"));
    connect(clear, &QPushButton::clicked, this, &InstancePanel::clearFilterRequested);

    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    auto *top = new QHBoxLayout;
    top->setContentsMargins(0, 0, Measures::wideGap(), Measures::smallGap());
    top->addWidget(m_heading, 1);
    top->addWidget(m_chips, 0, Qt::AlignBottom);
    top->addStretch();
    top->addWidget(m_modes, 0, Qt::AlignBottom);
    m_explanation->setObjectName(u"explanation"_s);
    auto *below = new QHBoxLayout;
    below->setContentsMargins(Measures::units(16), 0, Measures::wideGap(), 0);
    below->addWidget(m_explanation);
    connect(&session, &Session::silenceChanged, m_chips, &StateChips::setPale);
    m_chips->setPale(session.isSilent());
    connect(m_banner, &Banner::showRequested, this, &InstancePanel::problemsRequested);
    connect(m_banner, &Banner::storyRequested, this,
            [this](const QList<ServiceId> &services) { Q_EMIT storyRequested(services, {}); });
    connect(m_overview, &SummaryView::lastChangeOpened, this, [this](const ServiceCounts &service) {
        Q_EMIT storyRequested({service.id()}, storedTime(service.stats.lastChange.latest));
    });
    for (QWidget *page : std::initializer_list<QWidget *>{
             m_table, m_overview, m_hosts, m_nothingJoined, m_nothingMatches, m_nothingLeft})
        m_stack->addWidget(page);
    auto *otherStore = new OtherStoreNotice(session);
    connect(otherStore, &OtherStoreNotice::storeRequested, this,
            &InstancePanel::otherStoreRequested);
    m_banner->setFallbacks({otherStore, inferred});
    layout->addLayout(top);
    layout->addLayout(below);
    layout->addWidget(m_content, 1);
    layout->addWidget(m_past);

    m_visibleTimer.setSingleShot(true);
    m_visibleTimer.setInterval(100ms);
    connect(&m_visibleTimer, &QTimer::timeout, this, &InstancePanel::tellVisibleKeys);
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &InstancePanel::visibleRowsChanged);
    connect(&m_model, &InstanceModel::arranged, this, &InstancePanel::summarize);
    connect(&session.model(), &RegistryModel::updated, this, &InstancePanel::explainService);
    connect(&m_model, &InstanceModel::arranged, this, &InstancePanel::chooseReturned);
    connect(&m_model, &InstanceModel::arranged, this, &InstancePanel::highlightOpened);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &InstancePanel::selectionChanged);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &InstancePanel::selectionChanged);
    connect(this, &InstancePanel::selectionChanged, this, &InstancePanel::hold);
    connect(m_table, &TableView::hovered, this, [this](bool hovered) {
        m_hovered = hovered;
        hold();
        m_model.setSteady(hovered);
    });
    connect(m_table->header(), &QHeaderView::sortIndicatorChanged, this, [this] {
        m_table->scrollToTop(); // shows the first rows of the new order
        hold();
    });
    m_columns->update();
    m_times->show();
    m_heading->refresh();
    offerLayout();
    summarize();
}

void InstancePanel::setUpSummaries()
{
    m_modes->add(u"servicesMode"_s, tr("Services"));
    m_modes->add(u"instancesMode"_s, tr("Instances"));
    m_modes->add(u"hostsMode"_s, tr("Hosts"));
    connect(m_modes, &ViewSwitch::currentChanged, this, &InstancePanel::closeHost);
    connect(m_modes, &ViewSwitch::currentChanged, this, &InstancePanel::summarize);
    for (const SummaryView *view : {m_overview, m_hosts})
        connect(view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
                &InstancePanel::selectionChanged);
    connect(m_modes, &ViewSwitch::currentChanged, this, &InstancePanel::selectionChanged);
    connect(m_overview, &SummaryView::opened, this, [this](const ServiceCounts &service) {
        Q_EMIT scopeRequested(Scope::of(service.id()));
    });
    connect(m_hosts, &SummaryView::opened, this,
            [this](const ServiceCounts &host) { openHost(host.service); });
}

void InstancePanel::openHost(const QString &host)
{
    closeHost();
    setMode(Mode::Instances);
    m_openedHost = host;
    m_typedFilter = InstanceFilter::parse(m_filterText) ? m_filterText : QString();
    const QString term = host.isEmpty() ? u"!host:/^[^:]/"_s : u"host:\"%1\""_s.arg(host);
    m_hostFilter = QString(term + u' ' + m_typedFilter).trimmed();
    m_table->clearSelection();
    m_toHighlight = Highlight::All;
    Q_EMIT filterRequested(m_hostFilter);
}

/// The user has not typed that filter, so it must not hide an outage in the next view.
void InstancePanel::closeHost()
{
    if (hasHostFilter()) {
        m_table->clearSelection(); // it stood for the host
        Q_EMIT filterRequested(m_typedFilter);
        // The field applies its text only later.
        m_session.model().filteredRows().setFilter(InstanceFilter::parse(m_typedFilter).value());
    }
    m_hostFilter.clear();
    if (m_toHighlight == Highlight::All)
        m_toHighlight = Highlight::None;
}

bool InstancePanel::hasHostFilter() const
{
    const auto filter = InstanceFilter::parse(m_hostFilter);
    return filter && !filter->isEmpty() && *filter == m_model.source().filter();
}

bool InstancePanel::isHostHighlighted() const
{
    return hasHostFilter() && std::ssize(m_table->selectedRows()) == m_model.rowCount();
}

Banner *InstancePanel::banner() const
{
    return m_banner;
}

TableView *InstancePanel::currentTable() const
{
    if (showsInstances())
        return m_table;
    return mode() == Mode::Hosts ? m_hosts : m_overview;
}

Selection InstancePanel::selection() const
{
    Selection selection{.place = m_model.scope()};
    if (!m_model.scope().service.isNull())
        selection.services = {m_model.scope().serviceId()};
    if (m_stack->currentWidget() != currentTable()) // no row is in sight
        return selection;
    if (showsInstances()) {
        selection.rows = selectedRows();
        QSet<ServiceId> services(selection.services.cbegin(), selection.services.cend());
        for (const Row &row : std::as_const(selection.rows))
            services.insert(ServiceId::of(*row.instance));
        selection.services = services.values();
        selection.areHosts = selection.rows.size() > 1 && isHostHighlighted();
        return selection;
    }
    const SummaryView *view = mode() == Mode::Hosts ? m_hosts : m_overview;
    QList<ServiceId> services;
    QSet<QString> hosts;
    for (const QModelIndexList selected = view->selectionModel()->selectedRows();
         const QModelIndex &index : selected) {
        services += view->summaries().at(index.row()).totals.id();
        hosts.insert(services.constLast().name);
    }
    return view == m_hosts ? Selection::ofHosts(hosts, m_model.scope(), m_model.source())
                           : Selection::ofServices(services, m_model.scope(), m_model.source());
}

/// An opened service gets its first instance highlighted, and an opened host all. That happens only
/// once, so that no instance takes the place of one that goes.
void InstancePanel::highlightOpened()
{
    if (m_toHighlight == Highlight::None || m_model.rowCount() == 0 || m_model.isWorking()
        || (m_toHighlight == Highlight::All && !hasHostFilter()))
        return;
    if (std::exchange(m_toHighlight, Highlight::None) == Highlight::All) {
        m_table->setCurrentIndex(m_model.index(0, 0));
        m_table->selectAll();
    } else if (!m_table->selectionModel()->hasSelection()) {
        int row = 0;
        while (row < m_model.rowCount()
               && (m_model.isGone(row) || m_model.row(row).state == InstanceState::Down))
            ++row;
        m_table->selectionModel()->setCurrentIndex(
            m_model.index(row < m_model.rowCount() ? row : 0, 0),
            QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
}

InstancePanel::Mode InstancePanel::mode() const
{
    return Mode(m_modes->current());
}

void InstancePanel::setMode(Mode mode)
{
    m_modes->setCurrent(int(mode));
}

bool InstancePanel::showsInstances() const
{
    return mode() == Mode::Instances || !m_model.scope().service.isNull();
}

/// Keeps rows in their places while the pointer is over them, and while a row is selected in a
/// table that is sorted by a column that changes with time alone.
void InstancePanel::hold()
{
    const bool reorders = InstanceColumn::timingOf(m_table->header()->sortIndicatorSection())
                          == InstanceColumn::Spec::Timing::Reorders;
    m_model.setHeld(m_hovered || (reorders && m_table->selectionModel()->hasSelection()));
}

/// Remembers the selected row if it is among those removed: its owner may put the key back, and the
/// row is then selected again.
void InstancePanel::awaitReturn(int first, int last)
{
    const auto row = currentRow();
    if (row && m_table->currentIndex().row() >= first && m_table->currentIndex().row() <= last)
        m_awaited = row->instance->id();
}

void InstancePanel::chooseReturned()
{
    if (m_awaited.key.isEmpty())
        return;
    if (m_table->selectionModel()->hasSelection())
        m_awaited = {}; // the user has selected another row meanwhile
    else if (const int row = m_model.find(m_awaited); row >= 0)
        m_table->selectionModel()->setCurrentIndex(
            m_model.index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

void InstancePanel::setScope(const Scope &scope)
{
    m_awaited = {};
    closeHost();
    m_toHighlight = scope.service.isNull() ? Highlight::None : Highlight::First;
    m_banner->setScope(scope);
    m_model.setScope(scope);
    visibleRowsChanged();
}

void InstancePanel::enter()
{
    auto *view = qobject_cast<TableView *>(m_stack->currentWidget());
    if (!view)
        return;
    view->setFocus(Qt::ShortcutFocusReason);
    if (!view->selectionModel()->hasSelection())
        view->setCurrentIndex(view->model()->index(0, 0));
}

void InstancePanel::setFilterFault(const QString &fault)
{
    if (std::exchange(m_filterFault, fault) != fault)
        summarize();
}

void InstancePanel::summarize()
{
    const StateCounts counts = m_model.scopeCounts();
    m_modes->setVisible(m_model.scope().service.isNull());
    m_heading->setHost(hasHostFilter() ? m_openedHost : QString());
    m_chips->refresh(width() - m_modes->sizeHint().width()
                         - Measures::characters(m_modes->isHidden() ? 44 : 28),
                     !hasHostFilter());
    const QString givenUp = m_model.source().filter().fault();
    if (!showsInstances()
        || !givenUp.isEmpty()) { // actions must not apply to rows that are out of sight
        m_awaited = {};
        m_table->selectionModel()->clear();
    }
    const auto hasNoRows = [this](const ServiceCounts &each) {
        return each.counts.rows() == 0 && m_model.scope().contains(each.id());
    };
    const bool hasRows = m_model.rowCount() > (showsInstances() ? 0 : m_model.expiredCount());
    explainService();
    const QWidget *shownBefore = m_stack->currentWidget();
    if (!givenUp.isEmpty()) { // the rows that matched until then are not all
        m_nothingMatches->setText(tr("Filter stopped"), givenUp);
        m_stack->setCurrentWidget(m_nothingMatches);
    } else if (showsInstances() && hasRows) {
        m_stack->setCurrentWidget(m_table);
    } else if (!showsInstances() && mode() == Mode::Hosts
               && (hasRows || std::ranges::any_of(m_model.services(), &ServiceCounts::lost))) {
        m_stack->setCurrentWidget(m_hosts);
    } else if (!showsInstances() && mode() == Mode::Services
               && (hasRows || std::ranges::any_of(m_model.services(), hasNoRows))) {
        m_stack->setCurrentWidget(m_overview);
    } else if (m_model.source().isFiltering()) {
        m_nothingMatches->setText(tr("Filtering…"), tr("Press Escape in the filter to cancel."));
        m_stack->setCurrentWidget(m_nothingMatches);
    } else if (hasHostFilter() && m_filterFault.isEmpty()
               && std::ranges::none_of(m_session.rows(), [this](const Row &row) {
                      return row.instance->hostname() == m_openedHost;
                  })) {
        m_nothingMatches->setText(tr("No instances on this host"),
                                  lostOnHostText(m_model, m_openedHost));
        m_stack->setCurrentWidget(m_nothingMatches);
    } else if (m_session.update()->rows.isEmpty() && !serviceInScope(m_model)) {
        m_nothingJoined->refresh();
        m_stack->setCurrentWidget(m_nothingJoined);
    } else if (!m_filterFault.isEmpty()) {
        m_nothingMatches->setText(tr("Invalid filter"), m_filterFault);
        m_stack->setCurrentWidget(m_nothingMatches);
    } else if (counts.rows() > 0) {
        const int hidden = counts.total() > 0 ? counts.total() : counts.rows(); // as in the heading
        QString hint = tr("The filter hides %1.").arg(instancesText(hidden));
        const Rows searched = m_session.rows().size() <= fewDocuments ? m_session.rows() : Rows();
        hint = (QStringList{hint} + m_model.source().filter().hints(searched)).join(u' ');
        const std::vector<int> counted = m_model.source().matchCounts();
        const bool matchesElsewhere =
            std::ranges::count(counted, FilteredRows::noMatch) < std::ssize(counted);
        if (matchesElsewhere)
            hint += u' ' + tr("Other services match: select one in the tree.");
        m_nothingMatches->setText(matchesElsewhere ? tr("Nothing here matches the filter")
                                                   : tr("Nothing matches the filter"),
                                  hint);
        m_stack->setCurrentWidget(m_nothingMatches);
    } else {
        m_nothingLeft->setText(
            tr("No instance of %1").arg(plainText(m_heading->scopeName(), 100)),
            tr("No instance is registered. New instances appear here when they join."));
        m_stack->setCurrentWidget(m_nothingLeft);
    }
    if (shownBefore != m_stack->currentWidget())
        Q_EMIT selectionChanged();
    fitPast();
    visibleRowsChanged();
}

/// The past of an open service takes only the room that its instances leave.
void InstancePanel::fitPast()
{
    const Scope &scope = m_model.scope();
    constexpr int emptyStateRows = 5;
    const qint64 rows = m_stack->currentWidget() == m_table ? m_model.rowCount() : emptyStateRows;
    // One more row is a gap, or a horizontal scroll bar.
    const qint64 needed = Measures::headerHeight() + (rows + 1) * Measures::rowHeight();
    m_content->setMinimumHeight(
        scope.service.isNull() ? 0 : Measures::headerHeight() + 2 * Measures::rowHeight());
    m_content->setMaximumHeight(
        scope.service.isNull() ? QWIDGETSIZE_MAX : int(std::min<qint64>(needed, QWIDGETSIZE_MAX)));
    m_past->setService(scope.service.isNull() ? std::nullopt : std::optional(scope.serviceId()));
}

/// Says why the open service is not healthy, unless the banner does.
void InstancePanel::explainService()
{
    const ServiceCounts *service = serviceInScope(m_model);
    const bool isDue = service && (service->lost > 0 || service->counts.downServices > 0)
                       && !m_banner->subjects().contains(service->id());
    m_explanation->setVisible(isDue);
    if (!isDue)
        return;
    m_explanation->setSign(summarySignOf(*service));
    m_explanation->setText(whatHappenedTo(*service, plainLine(service->service)));
}

/// Tells the session of the visible rows a moment later, once for all changes until then.
void InstancePanel::visibleRowsChanged()
{
    if (!m_visibleTimer.isActive())
        m_visibleTimer.start();
}

QList<Row> InstancePanel::selectedRows() const
{
    QList<Row> rows;
    for (const int row : m_table->selectedRows()) {
        if (!m_model.isGone(row))
            rows.append(m_model.row(row));
    }
    return rows;
}

Rows InstancePanel::detailedRows() const
{
    const Selection selected{.rows = selectedRows()};
    if (selected.rows.size() > 1)
        return selected.hasSeveralServices() || isHostHighlighted() ? Rows() : selected.rows;
    const std::optional<Row> current = currentRow();
    return selected.rows.isEmpty() && current ? Rows{*current} : selected.rows;
}

InstanceTable InstancePanel::shown() const
{
    InstanceTable table{.rows = {},
                        .columns = m_columns->wanted(),
                        .fields = m_model.fields(),
                        .now = m_model.now()};
    std::erase(table.columns, m_model.registryColumn()); // files have it with the service
    table.rows.reserve(m_model.rowCount());
    for (int row = 0; row < m_model.rowCount(); ++row) {
        if (!m_model.isGone(row) && !m_model.isExpired(row))
            table.rows.append(m_model.row(row));
    }
    return table;
}

QString InstancePanel::selectedText() const
{
    return m_table->selectedText();
}

std::optional<Row> InstancePanel::currentRow() const
{
    const QModelIndex current = m_table->currentIndex();
    if (!current.isValid() || !m_table->selectionModel()->isRowSelected(current.row()))
        return std::nullopt;
    return m_model.row(current.row());
}

void InstancePanel::select(const InstanceId &id)
{
    if (!showsInstances())
        return;
    if (const int row = m_model.find(id); row >= 0)
        m_table->selectionModel()->setCurrentIndex(
            m_model.index(row, 0), QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    else
        m_awaited = id;
}

int InstancePanel::selectAll(const QSet<InstanceId> &ids)
{
    QItemSelection selection;
    int count = 0;
    for (int row = 0; row < m_model.rowCount(); ++row) {
        const int first = row;
        while (row < m_model.rowCount() && ids.contains(m_model.row(row).instance->id()))
            ++row;
        if (row > first)
            selection.select(m_model.index(first, 0),
                             m_model.index(row - 1, m_model.columnCount() - 1));
        count += row - first;
    }
    if (count > 0)
        m_table->selectRanges(selection);
    return count;
}

void InstancePanel::tellVisibleKeys()
{
    if (!m_table->isVisible())
        return m_session.setOnScreen({});
    QList<InstanceId> ids;
    const auto [first, last] = m_table->visibleRows();
    for (int row = first; row >= 0 && row <= last; ++row)
        ids.append(m_model.row(row).instance->id());
    if (const auto row = currentRow()) // its details are shown
        ids.append(row->instance->id());
    m_session.setOnScreen(ids);
}

} // namespace EtcdRegistry
