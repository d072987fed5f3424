// SPDX-License-Identifier: MIT
#include "gui/edit/dialogtable.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnwidths.h"
#include "gui/widgets/rowdelegate.h"

#include <QHeaderView>

#include <algorithm>

namespace EtcdRegistry {

namespace {

class DialogTableDelegate : public RowDelegate
{
public:
    using RowDelegate::RowDelegate;

protected:
    QFont fontOf(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return index.data(Qt::FontRole).value<QFont>().resolve(option.font);
    }
};

} // namespace

DialogTable::DialogTable(QWidget *parent)
    : QTreeWidget(parent)
{
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setSelectionMode(NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new DialogTableDelegate(this));
    header()->setFont(Theme::smallFont(font()));
    header()->setSectionsMovable(false);
    header()->setMinimumSectionSize(0);
}

void DialogTable::fitColumns()
{
    ensurePolished();
    m_neededWidths.clear();
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    for (int column = 0; column < columnCount(); ++column) {
        int needed = headerItem()->text(column).isEmpty() ? 0 : header()->sectionSizeHint(column);
        for (int row = 0; row < topLevelItemCount(); ++row) {
            needed = std::max(
                needed, itemDelegate()->sizeHint(option, model()->index(row, column)).width());
        }
        m_neededWidths += isColumnHidden(column) ? 0 : needed;
    }
    resizeColumns();
}

int DialogTable::heightFor(int rows) const
{
    return header()->sizeHint().height() + Measures::narrowGap() + Measures::rowHeight() * rows;
}

QSize DialogTable::sizeHint() const
{
    return {0, heightFor(topLevelItemCount())};
}

void DialogTable::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    resizeColumns();
}

void DialogTable::resizeColumns()
{
    constexpr int minRemarkLength = 24; // a remark with a title may be filled in later
    const int remarks = columnCount() - 1;
    std::vector<ColumnDemand> demands;
    for (int column = 0; column < m_neededWidths.size(); ++column) {
        const bool hasTitle = !headerItem()->text(column).isEmpty();
        const int needed =
            std::max(m_neededWidths.at(column),
                     column == remarks && hasTitle ? Measures::characters(minRemarkLength) : 0);
        const int share = column == 0 ? viewport()->width() * 9 / 20 : 0;
        const int roomy = std::max(share, needed + (needed > 0 ? 3 * Measures::wideGap() : 0));
        demands.push_back({.needed = needed,
                           .preferred = headerItem()->text(remarks).isEmpty() ? roomy : needed,
                           .canFill = column == remarks});
    }
    const std::vector<int> widths = shareWidth(demands, viewport()->width());
    for (size_t column = 0; column < widths.size(); ++column)
        setColumnWidth(int(column), widths[column]);
}

} // namespace EtcdRegistry
