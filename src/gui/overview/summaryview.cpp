// SPDX-License-Identifier: MIT
#include "gui/overview/summaryview.h"

#include "base/continuation.h"
#include "gui/overview/summarydelegate.h"
#include "gui/widgets/columnfitter.h"
#include "model/items/instancemodel.h"
#include "model/session/session.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QScrollBar>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

SummaryView::SummaryView(Summary::Kind kind, const Session &session, const InstanceModel &instances)
    : m_session(session)
    , m_instances(instances)
    , m_model(kind)
{
    const bool showsHosts = kind == Summary::Kind::Host;
    m_fitter = &setTable(m_model, showsHosts ? u"hosts"_s : u"overview"_s,
                         showsHosts ? tr("Hosts") : tr("Services"));
    auto *delegate = new SummaryDelegate(m_model, this);
    setItemDelegate(delegate);
    header()->setSortIndicatorClearable(false);
    header()->setSortIndicator(Summary::Status, Qt::AscendingOrder);
    header()->setSectionResizeMode(Summary::State, QHeaderView::Fixed);

    m_throttle.setSingleShot(true);
    m_pointing.setSingleShot(true);
    connect(&m_throttle, &QTimer::timeout, this, &SummaryView::refresh);
    connect(&m_pointing, &QTimer::timeout, this, &SummaryView::invalidate);
    connect(this, &TableView::hovered, this, [this](bool isInside) {
        if (!isInside)
            m_pointing.start(0ms);
    });
    connect(&instances, &InstanceModel::arranged, this, &SummaryView::invalidate);
    connect(&instances, &InstanceModel::arranged, delegate,
            [delegate, &instances] { delegate->setFilter(instances.source().filter()); });
    connect(header(), &QHeaderView::sortIndicatorChanged, this, &SummaryView::invalidate);
    connect(&session, &Session::ticked, this, &SummaryView::tick);
    connect(&session, &Session::silenceChanged, delegate, &RowDelegate::setPale);
    connect(this, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (m_isExtending)
            return;
        if (m_model.isLink(index))
            Q_EMIT lastChangeOpened(m_model.at(index.row()).totals);
        else
            Q_EMIT opened(m_model.at(index.row()).totals);
    });
}

void SummaryView::tick()
{
    m_model.setNow(m_session.isPaused() ? m_model.now() : Instance::Clock::now(),
                   m_session.isSilent());
    if (!isVisible() || !m_nextRepaint.hasExpired())
        return;
    m_nextRepaint.setRemainingTime(900ms);
    // Painting all rows each second would cost more than checking their leases.
    const auto minute = minuteOf(Instance::Clock::now());
    const bool chartsMove = std::exchange(m_paintedMinute, minute) != minute;
    const auto [first, last] = visibleRows();
    for (int row = first; row >= 0 && row <= last; ++row) {
        const Summary &summary = m_model.at(row);
        const bool isAll = chartsMove || summary.totals.downSince.isValid();
        if (isAll) // its texts may have grown
            m_fitter->refresh();
        if (isAll || summary.totals.stats.lastChange.isExact())
            updateCells(m_model.index(row, isAll ? 0 : Summary::LastChange),
                        m_model.index(row, Summary::LastChange));
    }
}

void SummaryView::invalidate()
{
    m_isStale = true;
    if (!m_throttle.isActive())
        refresh();
}

void SummaryView::refresh()
{
    const FilteredRows &source = m_instances.source();
    if (!m_isStale || m_isWorking || !isVisible())
        return;
    if (source.isChanging()) // the rows and their order may not fit together yet
        return m_throttle.start(0ms);
    m_isStale = false;
    m_isWorking = true;
    SummaryRequest request{.kind = m_model.kind(),
                           .rows = source.rows(),
                           .services = source.services(),
                           .causes = m_session.update()->causes,
                           .scope = m_instances.scope(),
                           .filter = source.filter(),
                           .state = source.stateFilter(),
                           .shown = m_instances.sourceIndexes(),
                           .sortColumn = Summary::Column(header()->sortIndicatorSection()),
                           .sortOrder = header()->sortIndicatorOrder(),
                           .keepsOrder = m_pointing.isActive() && m_session.isComplete()};
    m_worker.run([request = std::move(request), previous = m_model.rows()] {
        return summarize(request, previous);
    }) | then(this, [this, scope = m_instances.scope()](const SummaryTable &table) {
        m_isWorking = false;
        m_throttle.start(table.rows.size() > 100 ? 200ms : 0ms);
        const bool isAtTop = verticalScrollBar()->value() == 0;
        tick();
        m_model.apply(table, m_instances.titles(), scope);
        if (isAtTop) { // a new outage matters more than the place of the selected row
            executeDelayedItemsLayout();
            scrollToTop();
        }
        if (std::exchange(m_scope, scope) != scope)
            m_fitter->rearrange([] {});
    });
}

void SummaryView::showEvent(QShowEvent *event)
{
    TableView::showEvent(event);
    refresh();
}

void SummaryView::mouseMoveEvent(QMouseEvent *event)
{
    TableView::mouseMoveEvent(event);
    viewport()->setCursor(m_model.isLink(indexAt(event->position().toPoint()))
                              ? Qt::PointingHandCursor
                              : Qt::ArrowCursor);
    m_pointing.start(5s); // a pointer that was left here must not keep an outage out of sight
}

void SummaryView::mouseReleaseEvent(QMouseEvent *event)
{
    m_isExtending = event->button() != Qt::LeftButton
                    || event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::ShiftModifier);
    TableView::mouseReleaseEvent(event);
    m_isExtending = false;
}

/// Enter opens a row here, although it is also the shortcut of Inspect.
bool SummaryView::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *press = static_cast<QKeyEvent *>(event);
        if (press->key() == Qt::Key_Return || press->key() == Qt::Key_Enter)
            event->accept();
    }
    return TableView::event(event);
}

void SummaryView::keyPressEvent(QKeyEvent *event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        && currentIndex().isValid())
        Q_EMIT clicked(currentIndex().siblingAtColumn(Summary::Name));
    else
        TableView::keyPressEvent(event);
}

} // namespace EtcdRegistry
