// SPDX-License-Identifier: MIT
#pragma once

#include <QTreeView>

#include <utility>
#include <vector>

namespace EtcdRegistry {

class ColumnFitter;
class TableModel;

/// A flat table in which whole rows are selected. It is a QTreeView, which unlike QTableView lays
/// out many inserted and removed ranges at once.
///
/// Visible rows stay where they are on the screen while others are inserted, removed or sorted,
/// unless the table is scrolled to its top and none of them is selected. If the current row is
/// removed, no other is selected in its place: the next key press could be meant for the removed
/// one. Selected rows stay selected when columns are added or removed.
class TableView : public QTreeView
{
    Q_OBJECT
public:
    explicit TableView(QWidget *parent = nullptr);

    /// Shows a ColumnModel: its columns sort and fit, and the context menu copies and exports.
    /// Call it once. `id` is the object name and the name of exports; `name` is read out.
    ColumnFitter &setTable(TableModel &table, const QString &id, const QString &name);
    void excludeColumn(int column); ///< of setTable()'s model: it is exported, but never shown
    QAction *copyAction() const { return m_copy; } ///< null without setTable()
    virtual void exportRows();                     ///< of setTable()'s model; asks for a file

    void setModel(QAbstractItemModel *model) override;
    /// The first and the last visible row; both -1 if there are none.
    std::pair<int, int> visibleRows() const;
    std::vector<int> visibleColumns() const; ///< from left to right
    /// Repaints the visible ones of these cells.
    void updateCells(const QModelIndex &topLeft, const QModelIndex &bottomRight);

    // Qt's own functions take quadratic time in the number of ranges.
    std::vector<int> selectedRows() const; ///< ascending
    /// Selects only these ranges of whole rows, and makes the first row the current one.
    void selectRanges(const QItemSelection &ranges);

    /// These cells of the selected rows, for a spreadsheet: with tabs between them.
    QString selectedText(const std::vector<int> &columns) const;
    /// The same for the columns that are shown, below their titles if there are several rows.
    QString selectedText() const;

    void doItemsLayout() override;
    void selectAll() override;

Q_SIGNALS:
    void hovered(bool inside); ///< the pointer has come over the rows, or left them

protected:
    /// Asks for a file, and writes these columns of the table to it.
    void exportTable(const TableModel &table, const std::vector<int> &columns);

    void keyPressEvent(QKeyEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void dataChanged(const QModelIndex &topLeft, const QModelIndex &bottomRight,
                     const QList<int> &roles) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;

private:
    void rememberPlace();
    void rememberChosen();
    void chooseAgain();
    void clearQuietly();

    ColumnFitter *m_fitter = nullptr;
    QList<int> m_excluded;
    QAction *m_copy = nullptr;
    QItemSelection m_chosen; ///< while columns change: the selected cells of the first column
    QPersistentModelIndex m_current; ///< while columns change: the current cell
    QList<std::pair<QPersistentModelIndex, int>> m_places; ///< visible rows and their tops
    bool m_changing = false; ///< whether rows have changed since the last layout
};

} // namespace EtcdRegistry
