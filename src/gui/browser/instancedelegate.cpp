// SPDX-License-Identifier: MIT
#include "gui/browser/instancedelegate.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/edit/probe.h"
#include "model/items/instancemodel.h"

#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

InstanceState stateAt(const QModelIndex &index)
{
    return InstanceState(index.data(InstanceModel::StateRole).toInt());
}

} // namespace

void InstanceDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                             const QModelIndex &index) const
{
    const double fresh = isFlashing() ? index.data(InstanceModel::FreshnessRole).toDouble() : 0;
    if (fresh > 0)
        paintFresh(*painter, option, fresh);
    RowDelegate::paint(painter, option, index);
    if (index.column() == InstanceModel::State && index.data(InstanceModel::OursRole).toBool()) {
        QRect edge = option.rect;
        edge.setWidth(Measures::hairGap() + 1);
        painter->fillRect(edge, Theme::color(Theme::Role::Accent, option.palette));
    }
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
        Theme::paintState(painter, rect, stateAt(index), option.palette);
        break;
    case InstanceModel::Host:
    case InstanceModel::Service:
        paintText(painter, rect, option, index);
        break;
    case InstanceModel::Url: {
        const int further = index.data(InstanceModel::EndpointsRole).toInt() - 1;
        const bool isUnreachable = index.data(InstanceModel::UnreachableRole).toBool();
        const QString more = isUnreachable ? u" ✕"_s
                             : further > 0 ? u" +%1"_s.arg(further)
                                           : QString();
        paintText(painter, rect.adjusted(0, 0, -option.fontMetrics.horizontalAdvance(more), 0),
                  option, index);
        if (!isSelected(option))
            painter.setPen(Theme::color(isUnreachable ? Theme::Role::Error : Theme::Role::Dim,
                                        option.palette));
        painter.drawText(rect, Qt::AlignRight | Qt::AlignVCenter, more);
        break;
    }
    case InstanceModel::LivesOn:
        paintLife(painter, rect, option, index);
        break;
    case InstanceModel::Port:
    case InstanceModel::UpFor:
    case InstanceModel::LastBeat:
        paintFigures(painter, rect, index);
        break;
    default:
        paintText(painter, rect, option, index);
        break;
    }
}

/// Paints the time that is left: the number at the left, right-aligned, and the bar beside it.
void InstanceDelegate::paintLife(QPainter &painter, const QRect &rect,
                                 const QStyleOptionViewItem &option, const QModelIndex &index)
{
    const InstanceState state = stateAt(index);
    const QString text = index.data().toString();
    const QFontMetrics metrics = painter.fontMetrics();
    QRect number = rect;
    number.setWidth(
        std::max(metrics.horizontalAdvance(u"00.0 s"_s), metrics.horizontalAdvance(text)));
    if (state == InstanceState::NoTtl && !isSelected(option))
        painter.setPen(Theme::color(state, option.palette));
    Theme::drawFigures(painter, number, Qt::AlignRight, text);

    if (index.data(InstanceModel::UnreachableRole).toBool()) {
        const QString sentence = reachText(Reach::Unreachable);
        const QRect rest = rect.adjusted(number.width() + Measures::cellPadding(), 0, 0, 0);
        if (!isSelected(option))
            painter.setPen(Theme::color(Theme::Role::Error, option.palette));
        painter.drawText(rest, Qt::AlignVCenter,
                         metrics.horizontalAdvance(sentence) <= rest.width()
                             ? sentence
                             : metrics.elidedText(InstanceModel::tr("not reachable"),
                                                  Qt::ElideRight, rest.width()));
        return;
    }
    const QVariant life = index.data(InstanceModel::LifeRole);
    QRectF bar = rect.adjusted(number.width() + Measures::cellPadding(), 0, 0, 0);
    if (!life.isValid() || bar.width() < Measures::dialogMargin())
        return;
    const int height = Measures::lifeBarHeight();
    const double width = std::min<double>(bar.width(), Measures::units(140));
    bar = QRectF(bar.left(), bar.center().y() - height / 2.0 + 0.5, width, height);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(Theme::color(Theme::Role::Line, option.palette));
    painter.drawRoundedRect(bar, height / 2.0, height / 2.0);
    bar.setWidth(bar.width() * life.toDouble());
    painter.setBrush(Theme::color(state, option.palette));
    painter.drawRoundedRect(bar, height / 2.0, height / 2.0);
}

} // namespace EtcdRegistry
