// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/columnwidths.h"
#include "model/items/tablemodel.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <functional>
#include <optional>

namespace EtcdRegistry {

class TableView;

/// Decides which columns of a table are shown, and how wide they are; see ColumnFormat. It follows
/// the contents of the rows in sight. A width that the user has set stays, until a double click on
/// the column's edge. The header's tool tip names the columns that have no room. The table owns it.
class ColumnFitter : public QObject
{
    Q_OBJECT
public:
    /// No value: the column is never shown.
    using Formats = std::function<std::optional<ColumnFormat>(int column)>;

    ColumnFitter(TableView &table, Formats formats); ///< the table must have its model

    /// Fits the columns before the next repaint. Call it when formats or texts change without a
    /// signal of the model.
    void refresh();
    /// Calls a function that rearranges the header, and then fits the columns to new contents.
    void rearrange(const std::function<void()> &change);
    void keepLongest(int column); ///< the others go first from now on
    bool hasRoom(int column) const { return !m_dropped.contains(column); }
    void setUserWidth(int column, int pixels);

    /// The widths that the user has set in the tables below `root`, for the settings. They replace
    /// those tables' entries in `stored`.
    static QStringList saveWidths(const QWidget &root, QStringList stored);
    static void restoreWidths(const QWidget &root, const QStringList &stored);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Contents ///< in pixels; 0: it is empty
    {
        int needed = 0;
        int recent = 0; ///< the most that was needed lately, so that columns stand still
    };

    void refreshSoon();
    void measure();
    void fit();
    std::optional<ColumnDemand> demandOf(int column) const;
    QString keyOf(int column) const;

    TableView &m_table;
    Formats m_formats;
    QHash<int, Contents> m_contents;     ///< empty: there are no rows
    QHash<QString, double> m_userWidths; ///< in units, by keyOf()
    QList<int> m_kept;                   ///< see keepLongest()
    QList<int> m_dropped;
    double m_unit;  ///< of the header's present widths
    QTimer m_pause; ///< runs after measuring
    bool m_isStale = true;
    bool m_isQueued = false;
    bool m_isArranging = false;
    bool m_isDragging = false;
};

} // namespace EtcdRegistry
