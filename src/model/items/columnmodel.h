// SPDX-License-Identifier: MIT
#pragma once

#include "base/plaintext.h"
#include "model/items/tablemodel.h"
#include "model/rows/instancestate.h"

namespace EtcdRegistry {

/// A flat table that is described by its columns. A TableView sorts, fits, copies and exports it.
/// All texts are shown as plain lines. GUI thread only.
template <typename Row, typename Id = QString>
class ColumnModel : public TableModel
{
public:
    template <typename T>
    using Getter = std::function<T(const Row &)>;
    struct ColumnSpec
    {
        QString title; ///< empty: it is neither copied nor exported
        Getter<QString> text;
        ColumnFormat format{};
        Getter<qint64> number{}; ///< to sort by; null: the text, in natural order
        QString help{};
        Getter<QString> toolTip{};
        Getter<std::optional<InstanceState>> sign{};
        Getter<QString> shown{}; ///< what is painted; null: `text`
    };

    /// `idOf` identifies a row across calls of setRows(). Null: each call replaces all rows.
    explicit ColumnModel(QList<ColumnSpec> columns, Getter<Id> idOf = {}, QObject *parent = nullptr)
        : TableModel(parent)
        , m_columns(std::move(columns))
        , m_idOf(std::move(idOf))
    {}

    const QList<Row> &items() const { return m_items; } ///< unsorted
    const Row &at(int row) const { return m_items.at(itemAt(row)); }
    /// The row of the first item for which `get` returns the value; -1: none.
    int find(const auto &value, auto get) const
    {
        return rowOfItem(std::ranges::find(m_items, value, get) - m_items.begin());
    }
    void setRows(const QList<Row> &rows)
    {
        QHash<Id, int> known;
        for (int i = 0; m_idOf && i < m_items.size(); ++i)
            known.insert(m_idOf(m_items.at(i)), i);
        std::vector<int> newItems(m_items.size(), -1);
        for (int i = 0; !known.isEmpty() && i < rows.size(); ++i) {
            if (const int item = known.value(m_idOf(rows[i]), -1); item >= 0)
                newItems[item] = i;
        }
        setRows(rows, newItems);
    }
    void setRows(const QList<Row> &rows, const std::vector<int> &newItems) ///< see replaceItems()
    {
        replaceItems(newItems, rows.size(), [&] { m_items = rows; });
    }
    void setTitle(int column, const QString &title)
    {
        if (std::exchange(m_columns[column].title, title) != title)
            Q_EMIT headerDataChanged(Qt::Horizontal, column, column);
    }

    ColumnFormat format(int column) const override { return m_columns.at(column).format; }
    int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_columns.size());
    }
    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid())
            return {};
        const ColumnSpec &column = m_columns.at(index.column());
        const Row &row = at(index.row());
        if (role == Qt::DisplayRole)
            return plainLine(column.text(row));
        if (role == ShownRole)
            return shownText(column, row);
        if (const int next = index.column() + 1; role == PlaceRole)
            return next < m_columns.size() && m_columns.at(next).format.isPlace
                       ? shownText(m_columns.at(next), row)
                       : QString();
        if (role == Qt::ToolTipRole)
            return column.toolTip ? plainTip(column.toolTip(row)) : QString();
        if (role == Qt::AccessibleTextRole && index.column() == 0 && column.text(row).isEmpty())
            return spokenRow(index.row()); // the arrow keys land on this sign
        if (role == Qt::AccessibleDescriptionRole)
            return spokenRow(index.row());
        if (role == SignRole && column.sign) {
            const std::optional<InstanceState> sign = column.sign(row);
            return sign ? int(*sign) : -1;
        }
        return headerData(index.column(), Qt::Horizontal, role);
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || section < 0 || section >= m_columns.size())
            return {};
        const ColumnSpec &column = m_columns.at(section);
        if (role == Qt::DisplayRole)
            return column.title;
        if (role == Qt::ToolTipRole && !column.help.isEmpty())
            return column.help;
        if (role == Qt::TextAlignmentRole)
            return int(Qt::AlignVCenter
                       | (column.format.isNumber ? Qt::AlignRight : Qt::AlignLeft));
        if (role == NameRole)
            return column.format.isName;
        return role == NumberRole ? column.format.isNumber : QVariant();
    }

protected:
    SortKey sortKey(int item, int column) const override
    {
        const ColumnSpec &spec = m_columns.at(column);
        return spec.number ? SortKey{.number = spec.number(m_items.at(item))}
                           : SortKey{.text = spec.text(m_items.at(item))};
    }

private:
    static QString shownText(const ColumnSpec &column, const Row &row)
    {
        return plainLine(column.shown ? column.shown(row) : column.text(row));
    }

    QList<ColumnSpec> m_columns;
    Getter<Id> m_idOf;
    QList<Row> m_items;
};

} // namespace EtcdRegistry
