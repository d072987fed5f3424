// SPDX-License-Identifier: MIT
#include "gui/browser/servicedelegate.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/servicemodel.h"

#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static ServiceModel::News newsOf(const QModelIndex &index)
{
    return index.data(ServiceModel::NewsRole).value<ServiceModel::News>();
}

void ServiceDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    // A service that appears because it is missing is no good news.
    if (newsOf(index) == ServiceModel::News::Come
        && index.data(ServiceModel::CountsRole).value<StateCounts>().total() > 0)
        paintFresh(*painter, option, 1);
    QStyleOptionViewItem inset = option;
    inset.rect.setRight(option.rect.right() - Measures::narrowGap());
    if (index.data(ServiceModel::KindRole) == QVariant::fromValue(ServiceModel::Kind::All))
        inset.rect.setLeft(Measures::gap()); // it has no branch
    RowDelegate::paint(painter, inset, index);
}

void ServiceDelegate::paintCell(QPainter &painter, const QRect &rect,
                                const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (!index.data(ServiceModel::CountsRole).isValid())
        return paintText(painter, rect, option, index, Theme::Role::Dim);
    const auto counts = index.data(ServiceModel::CountsRole).value<StateCounts>();
    const bool isGone = newsOf(index) == ServiceModel::News::Gone;
    const QVariant matching = index.data(ServiceModel::MatchingRole);
    const bool isFiltered = matching.isValid() && matching.toInt() < counts.total();
    const QString count =
        isGone ? tr("removed") : QLocale().toString(isFiltered ? matching.toInt() : counts.total());
    using enum Theme::Role;
    painter.setFont(Theme::smallFont(option.font));
    if (!isSelected(option))
        painter.setPen(
            Theme::color(isFiltered && matching.toInt() > 0 ? Accent : Dim, option.palette));
    painter.drawText(rect, Qt::AlignRight | Qt::AlignVCenter, count);
    const int countWidth = int(Theme::textWidth(painter.font(), count)) + Measures::smallGap();
    QRect name = rect.adjusted(-Measures::smallGap(), 0, -countWidth, 0);

    using Kind = ServiceModel::Kind;
    const auto kind = index.data(ServiceModel::KindRole).value<Kind>();
    const auto sign = index.data(ServiceModel::SignRole).value<InstanceState>();
    const int side = Measures::signWidth() + Measures::hairGap();
    const QRect first(name.left(), name.top() + (name.height() - side) / 2, side, side);
    if (kind == Kind::Service)
        Theme::paintState(painter, first, sign, option.palette);
    else if (kind == Kind::NameSpace)
        Theme::icon("folder"_L1).paint(&painter, first);
    if (kind >= Kind::NameSpace)
        name.setLeft(name.left() + Measures::signColumn() + Measures::hairGap());
    if (kind != Kind::Service && !(option.state & QStyle::State_Open)
        && sign != InstanceState::Alive && !isGone) {
        name.setRight(name.right() - Measures::signColumn());
        Theme::paintState(painter,
                          QRect(name.topRight(), QSize(Measures::signColumn(), name.height())),
                          sign, option.palette);
    }

    QFont font = option.font;
    font.setWeight(kind < Kind::NameSpace ? QFont::DemiBold : font.weight());
    const QString text = index.data().toString();
    const int textWidth = qCeil(Theme::textWidth(font, text));
    const QString tag = index.data(ServiceModel::TagRole).toString();
    if (const QRect rest = name.adjusted(textWidth + Measures::gap(), 0, 0, 0);
        !tag.isEmpty() && Theme::textWidth(painter.font(), tag) <= rest.width())
        painter.drawText(rest, Qt::AlignVCenter, tag);
    Theme::Role role = isGone ? Dim : Text;
    if (kind == Kind::Service && counts.downServices > 0)
        role = Theme::Role::Error;
    painter.setFont(font);
    paintName(painter, name, option, index, role);
}

} // namespace EtcdRegistry
