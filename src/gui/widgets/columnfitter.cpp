// SPDX-License-Identifier: MIT
#include "gui/widgets/columnfitter.h"

#include "gui/style/measures.h"
#include "gui/widgets/tableview.h"

#include <QHash>
#include <QHeaderView>
#include <QResizeEvent>
#include <QScrollBar>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ColumnFitter::ColumnFitter(TableView &table, std::vector<Yielding> yielding, std::vector<int> going)
    : QObject(&table)
    , m_table(table)
    , m_unit(Measures::unit())
    , m_yielding(std::move(yielding))
    , m_going(std::move(going))
{
    table.viewport()->installEventFilter(this);
    table.header()->setResizeContentsPrecision(50);
    m_growing.setSingleShot(true);
    connect(&m_growing, &QTimer::timeout, this, &ColumnFitter::followContents);
    const auto later = [this] { m_growing.start(); };
    connect(table.model(), &QAbstractItemModel::rowsInserted, this, later);
    connect(table.model(), &QAbstractItemModel::rowsRemoved, this, later);
    connect(table.model(), &QAbstractItemModel::layoutChanged, this, later);
    connect(table.model(), &QAbstractItemModel::dataChanged, this, later);
    connect(table.model(), &QAbstractItemModel::headerDataChanged, this, later);
    connect(table.verticalScrollBar(), &QScrollBar::valueChanged, this, later);
}

ColumnFitter::ColumnFitter(TableView &table, const QList<ColumnFormat> &formats)
    : ColumnFitter(table, {}, {})
{
    table.header()->setStretchLastSection(false); // fit() turns it on again
    for (int column = int(formats.size()) - 1; column >= 0; --column) {
        const ColumnFormat &format = formats[column];
        table.setColumnWidth(column, std::max(Measures::characters(format.width),
                                              table.header()->sectionSizeHint(column)));
        if (format.minWidth > 0)
            m_yielding.push_back({column, format.minWidth});
        if (format.dropOrder > 0)
            m_going.push_back(column);
        if (format.grows)
            growWithContents(column);
    }
    std::ranges::stable_sort(m_going, {}, [&](int column) { return formats[column].dropOrder; });
}

/// A column shrinks only by a large step, and not while the user points or scrolls. It never gets
/// narrower than its default width or the one that the user gave it.
void ColumnFitter::followContents()
{
    const QAbstractItemView &view = m_table; // QTreeView hides sizeHintForColumn()
    for (auto &[column, known] : m_contents) {
        if (!view.isVisible() || (m_table.isColumnHidden(column) && hasRoom(column)))
            continue;
        const int width =
            std::max(std::min(view.sizeHintForColumn(column), Measures::characters(70)),
                     m_table.header()->sectionSizeHint(column));
        const bool shrinks = (width + Measures::characters(6)) / m_unit < known.needed
                             && !view.viewport()->underMouse()
                             && view.verticalScrollBar()->value() == 0;
        if (width / m_unit <= known.needed && !shrinks)
            continue;
        widen();
        m_table.header()->setStretchLastSection(false);
        if (const double current = m_table.columnWidth(column) / m_unit;
            std::abs(current - known.needed) >= 3)
            known.chosen = current;
        known.needed = width / m_unit;
        m_table.setColumnWidth(column, std::max(width, qRound(known.chosen * m_unit)));
        fit();
    }
}

/// While the zoom changes, the columns still have their old widths. It ends with a LocaleChange.
bool ColumnFitter::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::LocaleChange)
        m_unit = Measures::unit();
    const auto isWider =
        [event] { // or narrower: the height alone changes while a column is dragged
            const auto *resize = static_cast<const QResizeEvent *>(event);
            return resize->size().width() != resize->oldSize().width();
        };
    if (event->type() == QEvent::LocaleChange
        || (event->type() == QEvent::Resize && m_unit == Measures::unit() && isWider()))
        fit();
    if (event->type() == QEvent::Show || event->type() == QEvent::Resize
        || event->type() == QEvent::Leave)
        m_growing.start();
    return QObject::eventFilter(watched, event);
}

void ColumnFitter::fit()
{
    widen();
    QHeaderView &header = *m_table.header();
    header.setStretchLastSection(false); // Qt would not make it narrower than it was once
    const auto missing = [&] { return header.length() - m_table.viewport()->width(); };
    QStringList names;
    for (const int column : m_going) {
        if (missing() <= allSpare())
            break;
        if (column >= header.count() || m_table.isColumnHidden(column))
            continue;
        m_table.setColumnHidden(column, true);
        m_gone.push_back(column);
        names.append(m_table.model()->headerData(column, Qt::Horizontal).toString());
    }
    std::vector<Yielding> yielding = allYielding();
    yielding.push_back({m_table.visibleColumns().back(), 16}); // rather than a scroll bar
    for (const Yielding &each : yielding) {
        const int taken = std::min(missing(), spare(each));
        if (taken <= 0)
            continue;
        const int width = header.sectionSize(each.column), narrow = width - taken;
        m_narrowed.try_emplace(each.column, Narrowed{width / Measures::unit()})
            .first->second.width = narrow / Measures::unit();
        header.resizeSection(each.column, narrow);
    }
    header.setStretchLastSection(true);
    header.setToolTip(names.isEmpty() ? QString()
                                      : tr("Columns that do not fit: %1").arg(names.join(u", "_s)));
    if (const QModelIndex current = m_table.currentIndex();
        m_table.isColumnHidden(current.column())) // it could not be scrolled to
        m_table.selectionModel()->setCurrentIndex(current.siblingAtColumn(0),
                                                  QItemSelectionModel::NoUpdate);
}

void ColumnFitter::widen()
{
    QHeaderView &header = *m_table.header();
    header.setStretchLastSection(false);
    for (const int column : std::exchange(m_gone, {}))
        m_table.setColumnHidden(column, false);
    for (const auto &[column, narrowed] : std::exchange(m_narrowed, {})) {
        const double moved = header.sectionSize(column) - narrowed.width * Measures::unit();
        if (std::abs(moved) < 3) // else the user has changed the width meanwhile
            header.resizeSection(column, qRound(narrowed.wanted * Measures::unit()));
    }
    header.setStretchLastSection(true);
}

/// The last column has what is left over. Unless it has a minimum, it needs only its title's width.
std::vector<ColumnFitter::Yielding> ColumnFitter::allYielding() const
{
    std::vector<Yielding> all = m_yielding;
    if (const int last = m_table.visibleColumns().back();
        std::ranges::count(all, last, &Yielding::column) == 0)
        all.insert(all.begin(), {last, 0});
    return all;
}

int ColumnFitter::spare(const Yielding &yielding) const
{
    const QHeaderView &header = *m_table.header();
    const int least =
        std::max(Measures::characters(yielding.least), header.sectionSizeHint(yielding.column));
    return std::max(header.sectionSize(yielding.column) - least, 0); // a hidden one has no width
}

/// What all columns together can spare.
int ColumnFitter::allSpare() const
{
    QHash<int, int> most; // of each column
    for (const Yielding &each : allYielding())
        most[each.column] = std::max(most[each.column], spare(each));
    return std::accumulate(most.cbegin(), most.cend(), 0);
}

void ColumnFitter::keepLongest(int column)
{
    if (std::erase(m_going, column) > 0)
        m_going.push_back(column);
}

bool ColumnFitter::hasRoom(int column) const
{
    return std::ranges::find(m_gone, column) == m_gone.end();
}

} // namespace EtcdRegistry
