// SPDX-License-Identifier: MIT
#include "gui/widgets/rowdelegate.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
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
    return {contentWidth(option, index) + 2 * Measures::cellPadding(), Measures::rowHeight()};
}

int RowDelegate::contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int width = NameFitter::widthOf(NameFitter::textsOf(index), fontOf(option, index));
    return index.data(TableModel::SignRole).isValid() ? width + Measures::signColumn() : width;
}

QFont RowDelegate::fontOf(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    return option.font;
}

void RowDelegate::setFilter(const InstanceFilter &filter)
{
    const auto *view = qobject_cast<QAbstractItemView *>(parent());
    if (std::exchange(m_filter, filter) != filter && view)
        view->viewport()->update();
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
    if (isSelected(option) && paintsSelection())
        painter->fillRect(option.rect, Theme::color(Theme::Role::Selection, palette));
    else if (!isSelected(option) && option.state & QStyle::State_MouseOver)
        painter->fillRect(option.rect, Theme::color(Theme::Role::Window, palette));
    painter->save();
    painter->setClipRect(option.rect); // stacked accents reach into other rows
    painter->setFont(fontOf(option, index));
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
    const QString place = index.data(TableModel::PlaceRole).toString();
    const QString text = index.data().toString();
    QToolTip::showText(event->globalPos(),
                       plainTip(place.isEmpty() ? text : QString(text + u'\n' + place)), view,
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
    const QRect text = rect.adjusted(sign.isValid() ? Measures::signColumn() : 0, 0, 0, 0);
    if (index.data(TableModel::NameRole).toBool())
        paintName(painter, text, option, index);
    else
        paintText(painter, text, option, index);
}

int RowDelegate::paintName(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                           const QModelIndex &index, Theme::Role role) const
{
    const QFont font = painter.font();
    const NameFitter::Texts texts = m_names.fitted(index, font, rect.width());
    if (!isSelected(option))
        painter.setPen(Theme::color(role, option.palette));
    paintMarked(painter, rect, texts.name, option.palette);
    if (!texts.place.isEmpty()) {
        const int left = NameFitter::widthOf({texts.name, {}}, font) + Measures::gap();
        painter.setFont(Theme::smallFont(font));
        if (!isSelected(option))
            painter.setPen(Theme::color(Theme::Role::Dim, option.palette));
        paintMarked(painter, rect.adjusted(left, 0, 0, 0), texts.place, option.palette);
        painter.setFont(font);
    }
    return NameFitter::widthOf(texts, font);
}

void RowDelegate::paintMarked(QPainter &painter, const QRect &rect, const QString &text,
                              const QPalette &palette) const
{
    for (const auto parts = m_filter.matchesIn(text); const auto &[start, length] : parts) {
        const double left = Theme::textWidth(painter.font(), text.first(start));
        const double right = Theme::textWidth(painter.font(), text.first(start + length));
        QColor mark = Theme::color(InstanceState::Late, palette);
        mark.setAlphaF(0.25F);
        painter.fillRect(QRectF(rect.left() + left, rect.top() + Measures::narrowGap(),
                                right - left, rect.height() - 2 * Measures::narrowGap()),
                         mark);
    }
    painter.drawText(rect, Qt::AlignVCenter | Qt::TextDontClip, text);
}

int RowDelegate::signCellWidth()
{
    return Measures::units(14);
}

void RowDelegate::paintSignCell(QPainter &painter, const QStyleOptionViewItem &option,
                                InstanceState state)
{
    const QRect sign(option.rect.left() + Measures::units(16), option.rect.top(),
                     Measures::signWidth(), option.rect.height());
    Theme::paintState(painter, sign, state, option.palette);
}

void RowDelegate::paintText(QPainter &painter, const QRect &rect,
                            const QStyleOptionViewItem &option, const QModelIndex &index,
                            Theme::Role role)
{
    if (const QVariant own = index.data(Qt::ForegroundRole); !isSelected(option))
        painter.setPen(own.isValid() ? own.value<QBrush>().color()
                                     : Theme::color(role, option.palette));
    const QString text = NameFitter::textsOf(index).name;
    const auto alignment = index.data(Qt::TextAlignmentRole);
    painter.drawText(rect, alignment.isValid() ? alignment.toInt() : Qt::AlignVCenter,
                     Theme::elided(painter, text, rect.width()));
}

void RowDelegate::paintFigures(QPainter &painter, const QRect &rect, const QModelIndex &index)
{
    Theme::drawFigures(painter, rect, Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()),
                       Theme::elided(painter, index.data().toString(), rect.width()));
}

static void fillPill(QPainter &painter, const QRectF &pill, const QColor &color)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
}

int RowDelegate::badgeWidth(const QStyleOptionViewItem &option, const QString &text)
{
    return text.isEmpty() ? 0
                          : NameFitter::widthOf({text, {}}, Theme::smallFont(option.font))
                                + 2 * Measures::smallGap() + Measures::gap();
}

void RowDelegate::paintBadge(QPainter &painter, int left, const QStyleOptionViewItem &option,
                             const QString &text, bool isAccented)
{
    using enum Theme::Role;
    if (text.isEmpty())
        return;
    const QRect pill =
        QRect(left, option.rect.top(), badgeWidth(option, text), option.rect.height())
            .adjusted(Measures::gap(), Measures::narrowGap(), 0, -Measures::narrowGap());
    const Theme::Role ground = isAccented ? Selection : Window;
    fillPill(painter, pill, Theme::color(isSelected(option) ? Base : ground, option.palette));
    painter.setFont(Theme::smallFont(option.font));
    painter.setPen(Theme::color(isAccented ? Link : Dim, option.palette));
    painter.drawText(pill, Qt::AlignCenter, text);
}

void RowDelegate::paintBar(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                           double share, InstanceState state)
{
    const int height = Measures::lifeBarHeight();
    QRectF bar(rect.left(), QRectF(rect).center().y() - height / 2.0 + 0.5, rect.width(), height);
    fillPill(painter, bar, Theme::color(Theme::Role::Line, option.palette));
    bar.setWidth(bar.width() * std::clamp(share, 0.0, 1.0));
    fillPill(painter, bar, Theme::color(state, option.palette));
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
