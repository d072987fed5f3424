// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QTimer>

#include <map>
#include <vector>

#include "model/items/tablemodel.h"

namespace EtcdRegistry {

class TableView;

/// Fits the columns of a table into its width. Where there is little room, they are narrower than
/// the user wants them; where that is not enough, whole columns go, and the header's tool tip has
/// their names. The last column takes what is left over. Belongs to the table.
class ColumnFitter : public QObject
{
    Q_OBJECT
public:
    /// A column that is narrower where the table is. One may yield twice.
    struct Yielding
    {
        int column;
        int least; ///< in characters: it can still be read
    };

    /// The first ones yield or go first. The first column of the table never goes.
    ColumnFitter(TableView &table, std::vector<Yielding> yielding, std::vector<int> going);
    /// Also sets the widths. Columns yield from right to left. The table must have its model.
    ColumnFitter(TableView &table, const QList<ColumnFormat> &formats);

    void growWithContents(int column) { m_contents[column] = {}; }

    void fit(); ///< to be called when columns have come, gone, or changed their widths
    /// Makes the columns as the user wants them: to be called before they are changed or saved.
    void widen();
    void keepLongest(int column); ///< the others go first from now on
    bool hasRoom(int column) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Narrowed
    {
        double wanted; ///< in units, as is the width that the column has instead
        double width = 0;
    };

    struct Contents ///< widths in units
    {
        double needed = 0;
        double chosen = 0; ///< by default or by the user
    };

    void followContents();
    std::vector<Yielding> allYielding() const;
    int spare(const Yielding &yielding) const;
    int allSpare() const;

    TableView &m_table;
    double m_unit; ///< in which the columns were measured
    std::vector<Yielding> m_yielding;
    std::vector<int> m_going;
    std::vector<int> m_gone; ///< those of m_going that have no room now
    std::map<int, Narrowed> m_narrowed;
    std::map<int, Contents> m_contents; ///< of growing columns
    QTimer m_growing;
};

} // namespace EtcdRegistry
