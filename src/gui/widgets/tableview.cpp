// SPDX-License-Identifier: MIT
#include "gui/widgets/tableview.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/savefile.h"
#include "model/rows/registrytitles.h"

#include <QAbstractButton>
#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMessageBox>
#include <QScrollBar>

#include <algorithm>

namespace EtcdRegistry {

TableView::TableView(QWidget *parent)
    : QTreeView(parent)
{
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setIndentation(0);
    setUniformRowHeights(true);
    setMouseTracking(true);
    setEditTriggers(NoEditTriggers);
    setSelectionMode(ExtendedSelection);
    setAllColumnsShowFocus(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollMode(ScrollPerPixel);
    header()->setFont(Theme::smallFont(font()));
    header()->setHighlightSections(false);
    header()->setFixedHeight(Measures::headerHeight());
    // Qt's own would follow a larger font at once, and widen columns that are yet to grow with it.
    header()->setMinimumSectionSize(Measures::signColumn());
}

ColumnFitter &TableView::setTable(TableModel &table, const QString &id, const QString &name)
{
    setObjectName(id);
    setAccessibleName(name);
    TableView::setModel(&table);
    setItemDelegate(new RowDelegate(this));
    header()->setSortIndicator(-1, Qt::AscendingOrder);
    header()->setSortIndicatorClearable(true);
    setSortingEnabled(true);
    connect(this, &TableView::hovered, &table, &TableModel::setHeld);

    setContextMenuPolicy(Qt::ActionsContextMenu);
    m_copy = addAction(tr("Copy ro&ws"), QKeySequence::Copy, this, [this] {
        if (selectionModel()->hasSelection())
            QGuiApplication::clipboard()->setText(selectedText());
    });
    m_copy->setShortcutContext(Qt::WidgetShortcut);
    m_copy->setEnabled(false);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, m_copy,
            [this] { m_copy->setEnabled(selectionModel()->hasSelection()); });
    addAction(tr("E&xport table..."), this, &TableView::exportRows);

    m_fitter = new ColumnFitter(*this, [this, &table](int column) {
        return m_excluded.contains(column) ? std::nullopt : std::optional(table.format(column));
    });
    return *m_fitter;
}

void TableView::excludeColumn(int column)
{
    m_fitter->rearrange([this, column] { m_excluded += column; });
}

static QStringList cellsOf(const QAbstractItemModel &model, int row,
                           const std::vector<int> &columns)
{
    QStringList cells;
    for (const int column : columns)
        cells += model.index(row, column).data().toString();
    return cells;
}

void TableView::exportRows()
{
    std::vector<int> columns(size_t(header()->count()));
    for (int column = 0; column < header()->count(); ++column)
        columns.at(size_t(header()->visualIndex(column))) = column;
    exportTable(*qobject_cast<TableModel *>(model()), columns);
}

void TableView::exportTable(const TableModel &table, const std::vector<int> &columns)
{
    const auto save = [this, &table, columns](const QString &path) {
        const auto line = path.endsWith(u".tsv", Qt::CaseInsensitive) ? &tsvLine : &csvLine;
        std::vector<int> titled = columns;
        QByteArray text = line(table.prepareExport(titled)).toUtf8();
        for (int row = 0; row < table.rowCount(); ++row)
            text += line(cellsOf(table, row, titled)).toUtf8();
        if (const QString error = saveFile(path, text); !error.isEmpty()) {
            auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Export table"), error,
                                        QMessageBox::Retry | QMessageBox::Cancel, this);
            box->setAttribute(Qt::WA_DeleteOnClose);
            box->setTextFormat(Qt::PlainText);
            connect(box->button(QMessageBox::Retry), &QAbstractButton::clicked, this,
                    &TableView::exportRows);
            box->open();
        }
    };
    chooseExport(this, tr("Export table"), {tr("CSV (*.csv)"), tr("TSV (*.tsv)")}, objectName(),
                 save);
}

void TableView::setModel(QAbstractItemModel *model)
{
    // Connected before the view connects, which drops its layout when rows are about to go.
    for (const auto about :
         {&QAbstractItemModel::rowsAboutToBeInserted, &QAbstractItemModel::rowsAboutToBeRemoved})
        connect(model, about, this, &TableView::rememberPlace);
    connect(model, &QAbstractItemModel::layoutAboutToBeChanged, this, &TableView::rememberPlace);
    QTreeView::setModel(model);
    connect(model, &QAbstractItemModel::columnsAboutToBeInserted, this, &TableView::rememberChosen);
    connect(model, &QAbstractItemModel::columnsAboutToBeRemoved, this, &TableView::rememberChosen);
    connect(model, &QAbstractItemModel::columnsInserted, this, &TableView::chooseAgain);
    connect(model, &QAbstractItemModel::columnsRemoved, this, &TableView::chooseAgain);
}

/// Remembers the selected rows before columns change: the selection would lose every row of which
/// it does not have all columns, or of which a column is removed.
void TableView::rememberChosen()
{
    m_chosen.clear();
    m_current = currentIndex().siblingAtColumn(0);
    for (const QItemSelectionRange &range : selectionModel()->selection())
        m_chosen.select(range.topLeft().sibling(range.top(), 0),
                        range.topLeft().sibling(range.bottom(), 0));
}

void TableView::chooseAgain()
{
    selectionModel()->setCurrentIndex(m_current, QItemSelectionModel::NoUpdate);
    QItemSelection rows;
    for (const QItemSelection chosen = std::exchange(m_chosen, {});
         const QItemSelectionRange &range : chosen)
        rows.select(range.topLeft(), model()->index(range.bottom(), model()->columnCount() - 1));
    clearQuietly();
    selectionModel()->select(rows, QItemSelectionModel::Select);
}

/// For a new selection that follows at once: Qt would compare each of its ranges with each old one.
void TableView::clearQuietly()
{
    const QSignalBlocker onlyTheResult(selectionModel());
    selectionModel()->clearSelection();
    viewport()->update();
}

void TableView::selectAll()
{
    if (selectionModel() && selectionModel()->selection().size() > 1)
        clearQuietly();
    QTreeView::selectAll();
}

std::pair<int, int> TableView::visibleRows() const
{
    const int rows = model() ? model()->rowCount() : 0;
    if (rows == 0)
        return {-1, -1};
    const QModelIndex first = indexAt({0, 0});
    const QModelIndex last = indexAt({0, viewport()->height() - 1});
    return {first.isValid() ? first.row() : 0, last.isValid() ? last.row() : rows - 1};
}

std::vector<int> TableView::visibleColumns() const
{
    std::vector<int> columns;
    for (int place = 0; place < header()->count(); ++place) {
        if (const int column = header()->logicalIndex(place); !isColumnHidden(column))
            columns.push_back(column);
    }
    return columns;
}

std::vector<int> TableView::selectedRows() const
{
    std::vector<int> rows;
    for (const QItemSelection ranges = selectionModel()->selection();
         const QItemSelectionRange &range : ranges) {
        for (int row = range.top(); range.isValid() && range.left() == 0 && row <= range.bottom();
             ++row)
            rows.push_back(row);
    }
    std::ranges::sort(rows);
    rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
    return rows;
}

void TableView::selectRanges(const QItemSelection &ranges)
{
    clearQuietly();
    {
        const QSignalBlocker notYet(selectionModel()); // nothing is selected at this moment
        selectionModel()->setCurrentIndex(ranges.constFirst().topLeft(),
                                          QItemSelectionModel::NoUpdate);
    }
    selectionModel()->select(ranges, QItemSelectionModel::Select);
    scrollTo(currentIndex());
}

QString TableView::selectedText(const std::vector<int> &columns) const
{
    QString text;
    for (const int row : selectedRows())
        text += tsvLine(cellsOf(*model(), row, columns));
    return text.chopped(text.isEmpty() ? 0 : 1);
}

QString TableView::selectedText() const
{
    std::vector<int> columns;
    QStringList titles;
    for (const int column : visibleColumns()) {
        QString title = model()->headerData(column, Qt::Horizontal).toString();
        if (title.isEmpty())
            title = model()->headerData(column, Qt::Horizontal, Qt::AccessibleTextRole).toString();
        if (!title.isEmpty()) {
            columns.push_back(column);
            titles += title;
        }
    }
    const std::vector<int> rows = selectedRows();
    QString text = rows.size() > 1 ? tsvLine(titles) : QString();
    for (const int row : rows) {
        QStringList cells = cellsOf(*model(), row, columns);
        for (size_t i = 0; i < columns.size(); ++i) {
            const QModelIndex cell = model()->index(row, columns[i]);
            if (const QString place = cell.data(TableModel::PlaceRole).toString();
                !place.isEmpty() && cell.data(TableModel::NameRole).toBool())
                cells[qsizetype(i)].prepend(place + placeSeparator);
        }
        text += tsvLine(cells);
    }
    return text.chopped(text.isEmpty() ? 0 : 1);
}

void TableView::updateCells(const QModelIndex &topLeft, const QModelIndex &bottomRight)
{
    if (!isVisible()) // visibleRows() would lay out all rows
        return;
    const auto [first, last] = visibleRows();
    const int top = std::max(first, topLeft.row()), bottom = std::min(last, bottomRight.row());
    if (top < 0 || top > bottom)
        return;
    QRect cells;
    for (int column = topLeft.column(); column <= bottomRight.column(); ++column) // in any order
        cells |=
            visualRect(topLeft.sibling(top, column)) | visualRect(topLeft.sibling(bottom, column));
    viewport()->update(cells);
}

/// Remembers where the visible rows are. Only the first of several changes before the next layout
/// does that, as it alone finds the rows where the user sees them.
void TableView::rememberPlace()
{
    if (std::exchange(m_changing, true))
        return;
    const auto [first, last] = visibleRows();
    if (const int row = currentIndex().row();
        row >= first && row <= last && first >= 0 && selectionModel()->isSelected(currentIndex())) {
        m_places.emplace_back(currentIndex(),
                              visualRect(currentIndex()).top()); // the row that the user looks at
    } else if (verticalScrollBar()->value() == 0) {
        return;
    }
    for (int row = first; row >= 0 && row <= last; ++row) {
        const QModelIndex index = model()->index(row, 0);
        m_places.emplace_back(index, visualRect(index).top());
    }
}

void TableView::doItemsLayout()
{
    QTreeView::doItemsLayout();
    m_changing = false;
    const auto places = std::exchange(m_places, {});
    for (const auto &[index, top] : places) {
        if (index.isValid()) {
            const int moved = visualRect(index).top() - top;
            verticalScrollBar()->setValue(verticalScrollBar()->value() + moved);
            break;
        }
    }
}

/// Repaints the changed cells only: QTreeView would repaint all, even for a change out of sight.
void TableView::dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight,
                            const QList<int> &)
{
    updateCells(topLeft, bottomRight);
}

void TableView::keyPressEvent(QKeyEvent *event)
{
    QTreeView::keyPressEvent(event);
    // Qt selects a row only when the cursor moves, so never a table's only row.
    if (event->key() >= Qt::Key_Home && event->key() <= Qt::Key_PageDown && selectionModel()
        && !selectionModel()->hasSelection())
        setCurrentIndex(currentIndex());
}

bool TableView::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::Enter)
        Q_EMIT hovered(true);
    else if (event->type() == QEvent::Leave)
        Q_EMIT hovered(false);
    return QTreeView::viewportEvent(event);
}

void TableView::rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end)
{
    const QModelIndex current = currentIndex();
    if (current.isValid() && current.row() >= start && current.row() <= end)
        selectionModel()->setCurrentIndex({}, QItemSelectionModel::NoUpdate);
    QTreeView::rowsAboutToBeRemoved(parent, start, end);
}

} // namespace EtcdRegistry
