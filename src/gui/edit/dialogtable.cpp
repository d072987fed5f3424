// SPDX-License-Identifier: MIT
#include "gui/edit/dialogtable.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/columnwidths.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace EtcdRegistry {

namespace {

QFont fontOfCell(const QModelIndex &index, const QFont &base)
{
    return index.data(Qt::FontRole).value<QFont>().resolve(base);
}

/// The width of the sign in front of a cell's text.
int signWidthOfCell(const QModelIndex &index)
{
    return index.data(Qt::DecorationRole).value<QIcon>().isNull() ? 0 : Measures::signColumn();
}

/// Unlike Qt's delegate, it pads a cell as the header pads its titles.
class DialogTableDelegate : public QStyledItemDelegate
{
public:
    explicit DialogTableDelegate(DialogTable *table)
        : QStyledItemDelegate(table)
        , m_table(table)
    {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const QString text = index.data().toString();
        const int textWidth = qCeil(Theme::textWidth(fontOfCell(index, option.font), text));
        return {signWidthOfCell(index)
                    + (text.isEmpty() ? 0 : textWidth + 2 * Measures::cellPadding()),
                Measures::rowHeight()};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const QString text = m_table->shownText(index);
        const QRect rect =
            option.rect.adjusted(text.isEmpty() ? 0 : Measures::cellPadding(), 0, 0, 0);
        const QVariant color = index.data(Qt::ForegroundRole);
        painter->save();
        painter->setClipRect(option.rect);
        index.data(Qt::DecorationRole)
            .value<QIcon>()
            .paint(painter,
                   QRect(rect.topLeft(), QSize(Measures::signColumn(), rect.height()))
                       .adjusted(0, Measures::narrowGap(), 0, -Measures::narrowGap()),
                   Qt::AlignLeft | Qt::AlignVCenter);
        painter->setFont(fontOfCell(index, option.font));
        painter->setPen(color.isValid() ? color.value<QBrush>().color()
                                        : option.palette.color(QPalette::Text));
        painter->drawText(rect.adjusted(signWidthOfCell(index), 0, 0, 0),
                          Qt::AlignVCenter | Qt::TextSingleLine, text);
        painter->restore();
    }

private:
    const DialogTable *m_table;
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
    m_shorteners.clear();
    m_neededWidths.clear();
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    for (int column = 0; column < columnCount(); ++column) {
        QStringList texts;
        int needed = headerItem()->text(column).isEmpty() ? 0 : header()->sectionSizeHint(column);
        for (int row = 0; row < topLevelItemCount(); ++row) {
            texts += topLevelItem(row)->text(column);
            needed = std::max(
                needed, itemDelegate()->sizeHint(option, model()->index(row, column)).width());
        }
        m_shorteners.emplaceBack(texts);
        m_neededWidths += needed;
    }
    resizeColumns();
}

QString DialogTable::shownText(const QModelIndex &index) const
{
    const int column = index.column();
    const bool isRemark = header()->visualIndex(column) == columnCount() - 1;
    const int room = columnWidth(column) - 2 * Measures::cellPadding() - signWidthOfCell(index);
    return Theme::shortened(fontOfCell(index, font()), index.data().toString(), room,
                            m_shorteners.value(column),
                            isRemark ? Shortener::Keep::Start : Shortener::Keep::Ends);
}

void DialogTable::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    resizeColumns();
}

void DialogTable::resizeColumns()
{
    constexpr int minRemarkLength = 24; // a remark with a title may be filled in later
    const int remarks = header()->logicalIndex(columnCount() - 1);
    std::vector<ColumnDemand> demands;
    for (int column = 0; column < m_neededWidths.size(); ++column) {
        const bool hasTitle = !headerItem()->text(column).isEmpty();
        const int needed =
            std::max(m_neededWidths.at(column),
                     column == remarks && hasTitle ? Measures::characters(minRemarkLength) : 0);
        demands.push_back({.needed = needed,
                           .preferred = needed + (hasTitle ? 3 * Measures::wideGap() : 0),
                           .canFill = column == remarks});
    }
    const std::vector<int> widths = shareWidth(demands, viewport()->width());
    for (size_t column = 0; column < widths.size(); ++column)
        setColumnWidth(int(column), widths[column]);
}

} // namespace EtcdRegistry
