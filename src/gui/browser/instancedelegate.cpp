// SPDX-License-Identifier: MIT
#include "gui/browser/instancedelegate.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/instancemodel.h"
#include "model/items/tablemodel.h"

#include <QMouseEvent>
#include <QPainter>
#include <QtMath>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

InstanceState stateAt(const QModelIndex &index)
{
    return InstanceState(index.data(InstanceModel::StateRole).toInt());
}

bool isExpiredAt(const QModelIndex &index)
{
    return index.data(InstanceModel::ExpiredRole).toBool();
}

int pixelsOf(const QFont &font, const QString &text)
{
    return qCeil(Theme::textWidth(font, text));
}

/// What follows an address: the number of further ones.
QString addressSuffix(const QModelIndex &index)
{
    const int further = index.data(InstanceModel::EndpointsRole).toInt() - 1;
    return further > 0 ? u" +%1"_s.arg(further) : QString();
}

QString badgeAt(const QModelIndex &index)
{
    return index.data(InstanceModel::OursRole).toBool()   ? InstanceDelegate::tr("yours")
           : index.data(InstanceModel::TestRole).toBool() ? InstanceDelegate::tr("test")
                                                          : QString();
}

} // namespace

int InstanceDelegate::contentWidth(const QStyleOptionViewItem &option,
                                   const QModelIndex &index) const
{
    if (index.column() == InstanceModel::State)
        return signCellWidth();
    const int text = RowDelegate::contentWidth(option, index);
    switch (index.column()) {
    case InstanceModel::Url:
        return text + pixelsOf(option.font, addressSuffix(index))
               + badgeWidth(option, badgeAt(index));
    case InstanceModel::LivesOn:
        if (isExpiredAt(index))
            return text + Measures::wideGap() + pixelsOf(option.font, tr("Resume"));
        // A countdown may begin at any moment, unless the cluster is silent.
        return text == 0 && RowDelegate::isPale(index) ? 0 : std::max(text, Measures::units(100));
    case InstanceModel::LastBeat: // like the next one, its text changes without a signal
        return text == 0 && RowDelegate::isPale(index)
                   ? 0
                   : std::max(text, pixelsOf(option.font, u"00 min"_s));
    case InstanceModel::UpFor:
        return text == 0 ? 0 : std::max(text, pixelsOf(option.font, u"> 00 min"_s));
    default:
        return text;
    }
}

QRect InstanceDelegate::resumeLink(const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const QRect cell =
        option.rect.adjusted(Measures::cellPadding(), 0, -Measures::cellPadding(), 0);
    const int width = pixelsOf(option.font, tr("Resume"));
    const int left = std::min(pixelsOf(option.font, index.data().toString()) + Measures::wideGap(),
                              cell.width() - width);
    return {cell.left() + left, cell.top(), width, cell.height()};
}

bool InstanceDelegate::editorEvent(QEvent *event, QAbstractItemModel *model,
                                   const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (event->type() == QEvent::MouseButtonRelease && index.column() == InstanceModel::LivesOn
        && isExpiredAt(index)) {
        const auto *click = static_cast<const QMouseEvent *>(event);
        if (click->button() == Qt::LeftButton && resumeLink(option, index).contains(click->pos())) {
            Q_EMIT resumeRequested(index.row());
            return true;
        }
    }
    return RowDelegate::editorEvent(event, model, option, index);
}

void InstanceDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    const double fresh = isFlashing() ? index.data(InstanceModel::FreshnessRole).toDouble() : 0;
    if (fresh > 0)
        paintFresh(*painter, option, fresh);
    RowDelegate::paint(painter, option, index);
}

bool InstanceDelegate::isPale(const QModelIndex &index) const
{
    return RowDelegate::isPale(index) || index.data(InstanceModel::GoneRole).toBool();
}

void InstanceDelegate::paintCell(QPainter &painter, const QRect &rect,
                                 const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    switch (index.column()) {
    case InstanceModel::State:
        paintSignCell(painter, option, stateAt(index));
        break;
    case InstanceModel::Url:
        paintAddress(painter, rect, option, index);
        break;
    case InstanceModel::LivesOn:
        paintLife(painter, rect, option, index);
        break;
    default:
        if (index.data(TableModel::NumberRole).toBool())
            paintFigures(painter, rect, index);
        else
            paintName(painter, rect, option, index);
    }
}

void InstanceDelegate::paintAddress(QPainter &painter, const QRect &rect,
                                    const QStyleOptionViewItem &option,
                                    const QModelIndex &index) const
{
    using enum Theme::Role;
    const QString suffix = addressSuffix(index);
    const int suffixWidth = pixelsOf(option.font, suffix);
    const int badge = badgeWidth(option, badgeAt(index));
    const bool isAbsent = isExpiredAt(index) || stateAt(index) == InstanceState::Down;
    const int used = paintName(painter, rect.adjusted(0, 0, -suffixWidth - badge, 0), option, index,
                               isAbsent ? Dim : Text);
    if (!isSelected(option))
        painter.setPen(Theme::color(Dim, option.palette));
    painter.drawText(rect.adjusted(used, 0, 0, 0), Qt::AlignVCenter, suffix);
    paintBadge(painter, rect.left() + used + suffixWidth, option, badgeAt(index));
}

/// Paints the time that is left: the number at the left, right-aligned, and the bar beside it.
/// "Unreachable" takes the place of the bar, and in a narrow column that of the number too.
void InstanceDelegate::paintLife(QPainter &painter, const QRect &rect,
                                 const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (isExpiredAt(index)) {
        const QRect link = resumeLink(option, index);
        const QRect before(rect.topLeft(), link.bottomLeft());
        if (pixelsOf(option.font, index.data().toString()) <= before.width())
            paintText(painter, before, option, index, Theme::Role::Dim);
        painter.setPen(Theme::color(Theme::Role::Link, option.palette));
        painter.drawText(link, Qt::AlignVCenter, tr("Resume"));
        return;
    }
    const InstanceState state = stateAt(index);
    const QString text = Theme::elided(painter, index.data().toString(), rect.width());
    const QFontMetrics metrics = painter.fontMetrics();
    QRect number = rect;
    number.setWidth(
        std::max(metrics.horizontalAdvance(u"00.0 s"_s), metrics.horizontalAdvance(text)));
    QRect bar = rect.adjusted(number.width() + Measures::cellPadding(), 0, 0, 0);
    const QString word = state == InstanceState::Unreachable ? stateName(state) : QString();
    const bool isWordAlone = !word.isEmpty() && metrics.horizontalAdvance(word) > bar.width();
    if (state == InstanceState::NoTtl && !isSelected(option))
        painter.setPen(Theme::color(state, option.palette));
    if (!isWordAlone)
        Theme::drawFigures(painter, number, Qt::AlignRight, text);

    if (!word.isEmpty()) {
        if (!isSelected(option))
            painter.setPen(Theme::color(state, option.palette));
        painter.drawText(isWordAlone ? rect : bar, Qt::AlignVCenter,
                         Theme::elided(painter, word, rect.width()));
        return;
    }
    const QVariant life = index.data(InstanceModel::LifeRole);
    bar.setWidth(std::min(bar.width(), Measures::units(100)));
    if (life.isValid() && bar.width() >= Measures::dialogMargin())
        paintBar(painter, bar, option, life.toDouble(), state);
}

} // namespace EtcdRegistry
