// SPDX-License-Identifier: MIT
#include "gui/edit/dialogtable.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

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
    shareWidth();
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
    shareWidth();
}

/// Narrow columns get what they need, and the others share the rest equally.
void DialogTable::shareWidth()
{
    constexpr int minRemarkLength = 24; // a remark with a title may be filled in later
    if (m_neededWidths.isEmpty())
        return;
    QList<int> widths = m_neededWidths;
    const int remarks = header()->logicalIndex(columnCount() - 1);
    if (!headerItem()->text(remarks).isEmpty())
        widths[remarks] = std::max(widths.at(remarks), Measures::characters(minRemarkLength));
    QList<int> ascending = widths;
    std::ranges::sort(ascending);
    int room = viewport()->width();
    int limit = room;
    for (qsizetype i = 0; i < ascending.size(); ++i) {
        limit = room / int(ascending.size() - i);
        room -= std::min(ascending.at(i), limit);
    }
    const int gap = std::min(room / columnCount(), 3 * Measures::wideGap());
    for (int column = 0; column < columnCount(); ++column) {
        const bool hasTitle = !headerItem()->text(column).isEmpty();
        setColumnWidth(column, std::min(widths.at(column), limit) + (hasTitle ? gap : 0));
    }
}

} // namespace EtcdRegistry
