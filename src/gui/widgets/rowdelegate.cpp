// SPDX-License-Identifier: MIT
#include "gui/widgets/rowdelegate.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/tablemodel.h"

#include <QAbstractItemView>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <utility>

namespace EtcdRegistry {

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const QString text = index.data().toString();
    // Rounded up, or a cell of this width would be elided.
    const int width = qCeil(Theme::textWidth(option.font, text));
    const int sign = index.data(TableModel::SignRole).isValid() ? Measures::signColumn() : 0;
    return {sign + width + 2 * Measures::cellPadding(), Measures::rowHeight()};
}

void RowDelegate::setPale(bool pale)
{
    const auto *view = qobject_cast<QAbstractItemView *>(parent());
    if (std::exchange(m_isPale, pale) != pale && view)
        view->viewport()->update();
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &given,
                        const QModelIndex &index) const
{
    QStyleOptionViewItem option = given;
    option.palette = Theme::pale(given.palette, isPale(index));
    // The text of a selected row keeps its colour: on that ground a paler one can't be read.
    const QPalette &palette = isSelected(option) ? given.palette : option.palette;
    if (isSelected(option))
        painter->fillRect(option.rect, Theme::color(selectionRole(), palette));
    else if (option.state & QStyle::State_MouseOver)
        painter->fillRect(option.rect, Theme::color(Theme::Role::Window, palette));
    painter->save();
    painter->setClipRect(option.rect); // stacked accents reach into other rows
    painter->setFont(option.font);
    painter->setPen(Theme::color(Theme::Role::Text, palette));
    const int padding = Measures::cellPadding();
    paintCell(*painter, option.rect.adjusted(padding, 0, -padding, 0), option, index);
    painter->restore();
}

bool RowDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view,
                            const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (event->type() != QEvent::ToolTip || !index.data(Qt::ToolTipRole).toString().isEmpty()
        || !isCut(option, index))
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    QToolTip::showText(event->globalPos(), plainTip(index.data().toString()), view,
                       view->visualRect(index));
    return true;
}

bool RowDelegate::isCut(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return sizeHint(option, index).width() > option.rect.width();
}

void RowDelegate::paintCell(QPainter &painter, const QRect &rect,
                            const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (index.data(TableModel::NumberRole).toBool())
        return paintFigures(painter, rect, index);
    const QVariant sign = index.data(TableModel::SignRole);
    if (sign.isValid() && sign.toInt() >= 0)
        Theme::paintState(painter,
                          QRect(rect.topLeft(), QSize(Measures::signWidth(), rect.height())),
                          InstanceState(sign.toInt()), option.palette);
    paintText(painter, rect.adjusted(sign.isValid() ? Measures::signColumn() : 0, 0, 0, 0), option,
              index);
}

void RowDelegate::paintText(QPainter &painter, const QRect &rect,
                            const QStyleOptionViewItem &option, const QModelIndex &index,
                            Theme::Role role)
{
    if (!isSelected(option))
        painter.setPen(Theme::color(role, option.palette));
    const QString text = index.data().toString();
    const auto alignment = index.data(Qt::TextAlignmentRole);
    painter.drawText(rect, alignment.isValid() ? alignment.toInt() : Qt::AlignVCenter,
                     Theme::elided(painter, text, rect.width()));
}

void RowDelegate::paintFigures(QPainter &painter, const QRect &rect, const QModelIndex &index)
{
    Theme::drawFigures(painter, rect, Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()),
                       Theme::elided(painter, index.data().toString(), rect.width()));
}

void RowDelegate::paintFresh(QPainter &painter, const QStyleOptionViewItem &option, double fresh)
{
    QColor ground = Theme::color(InstanceState::Alive, option.palette);
    ground.setAlphaF(float(fresh) / 4);
    painter.fillRect(option.rect, ground);
}

bool RowDelegate::isSelected(const QStyleOptionViewItem &option)
{
    return option.state & QStyle::State_Selected;
}

} // namespace EtcdRegistry
