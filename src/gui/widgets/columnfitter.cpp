// SPDX-License-Identifier: MIT
#include "gui/widgets/columnfitter.h"

#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/tableview.h"

#include <QEvent>
#include <QHeaderView>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QScrollBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// The first entry of the stored widths. The others read "TABLE WIDTH COLUMN".
constexpr auto widthsVersion = "1"_L1;

/// Like QHeaderView::sectionSizeHint(), which is 0 for a hidden column.
static int titleWidth(const QHeaderView &header, int column)
{
    QStyleOptionHeader option;
    option.initFrom(&header);
    option.state |= QStyle::State_Horizontal;
    option.text = header.model()->headerData(column, Qt::Horizontal).toString();
    QFont bold = header.font();
    bold.setBold(true);
    option.fontMetrics = QFontMetrics(bold);
    if (header.isSortIndicatorShown())
        option.sortIndicator = QStyleOptionHeader::SortDown;
    return header.style()->sizeFromContents(QStyle::CT_HeaderSection, &option, {}, &header).width();
}

ColumnFitter::ColumnFitter(TableView &table, Formats formats)
    : QObject(&table)
    , m_table(table)
    , m_formats(std::move(formats))
    , m_unit(Measures::unit())
{
    QHeaderView *header = table.header();
    header->setStretchLastSection(false);
    table.viewport()->installEventFilter(this);
    header->viewport()->installEventFilter(this);
    m_pause.setSingleShot(true);
    m_pause.setInterval(150ms);
    connect(&m_pause, &QTimer::timeout, this, [this] {
        if (m_isStale)
            refresh();
    });
    const QAbstractItemModel *model = table.model();
    connect(model, &QAbstractItemModel::rowsInserted, this,
            [this] { m_contents.isEmpty() ? refresh() : refreshSoon(); });
    connect(model, &QAbstractItemModel::rowsRemoved, this, &ColumnFitter::refreshSoon);
    connect(model, &QAbstractItemModel::layoutChanged, this, &ColumnFitter::refreshSoon);
    connect(model, &QAbstractItemModel::dataChanged, this, &ColumnFitter::refreshSoon);
    connect(model, &QAbstractItemModel::headerDataChanged, this, &ColumnFitter::refreshSoon);
    connect(table.verticalScrollBar(), &QScrollBar::valueChanged, this, &ColumnFitter::refreshSoon);
    connect(header, &QHeaderView::sectionMoved, this, &ColumnFitter::refresh);
    connect(header, &QHeaderView::sectionResized, this, [this](int column, int before, int width) {
        if (!m_isArranging && before > 0 && width > 0 && m_unit == Measures::unit())
            setUserWidth(column, width);
    });
    connect(header, &QHeaderView::sectionHandleDoubleClicked, this, [this](int column) {
        m_userWidths.remove(keyOf(column));
        refresh();
    });
    fit();
}

QString ColumnFitter::keyOf(int column) const
{
    const QVariant key =
        m_table.model()->headerData(column, Qt::Horizontal, TableModel::ColumnKeyRole);
    return key.isValid() ? key.toString() : QString::number(column);
}

void ColumnFitter::setUserWidth(int column, int pixels)
{
    m_userWidths.insert(keyOf(column), pixels / Measures::unit());
    refresh();
}

void ColumnFitter::keepLongest(int column)
{
    m_kept.removeAll(column);
    m_kept += column;
}

void ColumnFitter::rearrange(const std::function<void()> &change)
{
    if (m_isArranging)
        return change();
    const QScopedValueRollback isArranging(m_isArranging, true);
    change();
    m_table.header()->setStretchLastSection(false);
    m_contents.clear();
    if (m_table.isVisible())
        measure();
    fit();
}

void ColumnFitter::refreshSoon()
{
    m_isStale = true;
    if (!m_pause.isActive())
        refresh();
}

void ColumnFitter::refresh()
{
    m_isStale = true;
    if (!m_table.isVisible() || std::exchange(m_isQueued, true))
        return;
    const auto run = [this] {
        m_isQueued = false;
        if (m_isDragging || !m_isStale)
            return;
        measure();
        fit();
    };
    QMetaObject::invokeMethod(this, run, Qt::QueuedConnection); // a timer would follow the repaint
}

bool ColumnFitter::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (watched != m_table.viewport()) {
        if (type == QEvent::MouseButtonPress || type == QEvent::MouseButtonRelease) {
            m_isDragging = type == QEvent::MouseButtonPress
                           && static_cast<QMouseEvent *>(event)->button() == Qt::LeftButton;
            refresh();
        }
    } else if (type == QEvent::LocaleChange || type == QEvent::Show) { // the first ends a zoom
        m_unit = Measures::unit();
        rearrange([] {});
    } else if (type == QEvent::Resize && m_unit == Measures::unit() && !m_isDragging) {
        fit();
        refreshSoon();
    } else if (type == QEvent::Leave) {
        refreshSoon();
    }
    return QObject::eventFilter(watched, event);
}

void ColumnFitter::measure()
{
    constexpr int maxRowsInFull = 100;
    m_isStale = false;
    m_pause.start();
    const QAbstractItemModel &model = *m_table.model();
    const auto *delegate = qobject_cast<const RowDelegate *>(m_table.itemDelegate());
    int first = 0;
    int end = model.rowCount();
    if (end == 0 || !delegate)
        return m_contents.clear();
    // Not visibleRows(), which would lay out all rows.
    const int scrolled = m_table.verticalScrollBar()->value();
    if (end > maxRowsInFull) {
        const int inSight = m_table.viewport()->height() / Measures::rowHeight() + 2;
        first = std::max(std::min(scrolled / Measures::rowHeight(), end - inSight), 0);
        end = std::min(first + inSight, end);
    }
    QStyleOptionViewItem option;
    option.initFrom(&m_table);
    option.font = m_table.font();
    const bool isInUse = scrolled > 0 || m_table.viewport()->underMouse();
    for (int column = 0; column < model.columnCount(); ++column) {
        if (const auto format = m_formats(column); !format || format->isPlace)
            continue;
        int widest = 0;
        for (int row = first; row < end; ++row)
            widest = std::max(widest, delegate->contentWidth(option, model.index(row, column)));
        Contents &contents = m_contents[column];
        contents.needed = widest > 0 ? widest + 2 * Measures::cellPadding() : 0;
        const bool isSmallStep =
            widest > 0 && contents.recent - contents.needed < Measures::characters(6);
        contents.recent = std::max(contents.needed, isInUse || isSmallStep ? contents.recent : 0);
    }
}

/// No value: the column is not shown, whatever the room.
std::optional<ColumnDemand> ColumnFitter::demandOf(int column) const
{
    const std::optional<ColumnFormat> format = m_formats(column);
    if (!format || format->isPlace)
        return std::nullopt;
    const bool hasTitle = !m_table.model()->headerData(column, Qt::Horizontal).toString().isEmpty();
    const Contents contents = m_contents.value(column);
    const bool isEmpty = m_contents.contains(column) ? contents.recent == 0 : !hasTitle;
    if (isEmpty && column > 0 && !format->isShownIfEmpty)
        return std::nullopt;

    const qsizetype kept = m_kept.indexOf(column);
    constexpr int lastDropOrder = 1000;
    ColumnDemand demand{.dropOrder = format->dropOrder > 0 && kept >= 0 ? lastDropOrder + int(kept)
                                                                        : format->dropOrder,
                        .canFill = hasTitle && !format->isNumber};
    if (const double chosen = m_userWidths.value(keyOf(column)); chosen > 0) {
        demand.floor = demand.minimum = demand.needed = demand.preferred = Measures::units(chosen);
        demand.canFill = false;
        return demand;
    }
    const int title =
        hasTitle && !m_table.isHeaderHidden() ? titleWidth(*m_table.header(), column) : 0;
    demand.needed = std::max({contents.needed, title, m_table.header()->minimumSectionSize()});
    const auto atMost = [&](int characters) {
        return std::min(std::max(Measures::characters(characters), title), demand.needed);
    };
    demand.minimum = atMost(format->minWidth > 0 ? format->minWidth : 70);
    demand.floor = std::min(atMost(16), demand.minimum);
    demand.preferred =
        std::max({demand.needed, contents.recent, Measures::characters(format->width)});
    return demand;
}

void ColumnFitter::fit()
{
    const QScopedValueRollback isArranging(m_isArranging, true);
    QHeaderView &header = *m_table.header();
    std::vector<int> columns;
    std::vector<ColumnDemand> demands;
    for (int place = 0; place < header.count(); ++place) {
        const int column = header.logicalIndex(place);
        if (const std::optional<ColumnDemand> demand = demandOf(column)) {
            columns.push_back(column);
            demands.push_back(*demand);
        } else {
            header.setSectionHidden(column, true);
        }
    }
    const std::vector<int> widths = shareWidth(demands, m_table.viewport()->width());
    m_dropped.clear();
    QStringList names;
    for (size_t i = 0; i < columns.size(); ++i) {
        header.setSectionHidden(columns[i], widths[i] == 0);
        if (widths[i] > 0) {
            header.resizeSection(columns[i], widths[i]);
        } else {
            m_dropped += columns[i];
            names += m_table.model()->headerData(columns[i], Qt::Horizontal).toString();
        }
    }
    header.setToolTip(names.isEmpty() ? QString()
                                      : tr("Columns that do not fit: %1").arg(names.join(u", "_s)));
    if (const QModelIndex current = m_table.currentIndex();
        m_table.isColumnHidden(current.column())) // it could not be scrolled to
        m_table.selectionModel()->setCurrentIndex(current.siblingAtColumn(0),
                                                  QItemSelectionModel::NoUpdate);
}

QStringList ColumnFitter::saveWidths(const QWidget &root, QStringList stored)
{
    if (stored.value(0) != widthsVersion)
        stored = QStringList(widthsVersion);
    for (const auto fitters = root.findChildren<ColumnFitter *>(); const auto *fitter : fitters) {
        const QString table = fitter->m_table.objectName() + u' ';
        stored.removeIf([&table](const QString &entry) { return entry.startsWith(table); });
        const QHash<QString, double> &widths = fitter->m_userWidths;
        for (auto each = widths.cbegin(); each != widths.cend(); ++each)
            stored += QString(table + QString::number(*each) + u' ' + each.key());
    }
    stored.sort(); // the version stays first
    return stored;
}

void ColumnFitter::restoreWidths(const QWidget &root, const QStringList &stored)
{
    constexpr double minUnits = 20;
    constexpr double maxUnits = 4000;
    if (stored.value(0) != widthsVersion)
        return;
    for (const auto fitters = root.findChildren<ColumnFitter *>();
         ColumnFitter * fitter : fitters) {
        for (const QString &entry : stored) {
            const double width = entry.section(u' ', 1, 1).toDouble();
            if (entry.section(u' ', 0, 0) == fitter->m_table.objectName() && width > 0)
                fitter->m_userWidths.insert(entry.section(u' ', 2),
                                            std::clamp(width, minUnits, maxUnits));
        }
        fitter->refresh();
    }
}

} // namespace EtcdRegistry
