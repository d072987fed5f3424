// SPDX-License-Identifier: MIT
#include "gui/browser/servicedelegate.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/servicemodel.h"
#include "model/rows/servicestate.h"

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
    RowDelegate::paint(painter, option, index);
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
        isGone ? tr("gone") : QLocale().toString(isFiltered ? matching.toInt() : counts.total());
    using enum Theme::Role;
    painter.setFont(Theme::smallFont(option.font));
    if (!isSelected(option))
        painter.setPen(
            Theme::color(isFiltered && matching.toInt() > 0 ? Accent : Dim, option.palette));
    painter.drawText(rect, Qt::AlignRight | Qt::AlignVCenter, count);
    const int countWidth =
        std::max(int(Theme::textWidth(painter.font(), count)), Measures::characters(3));
    const QRect name = rect.adjusted(0, 0, -countWidth - Measures::signColumn(), 0);

    const ServiceState state = stateOf(ServiceCounts{.counts = counts});
    const InstanceState worst = state >= ServiceState::Degraded ? signOf(state) : counts.worst();
    const bool isFinished =
        counts.total() == 0 && state != ServiceState::Down && counts.questions == 0;
    if (worst != InstanceState::Alive && !isFinished
        && index.data(ServiceModel::NameSpaceRole).isValid())
        Theme::paintState(painter,
                          QRect(name.topRight(), QSize(Measures::signColumn(), name.height())),
                          worst, option.palette);

    const bool isService = index.parent().isValid();
    QFont font = option.font;
    font.setWeight(isService ? font.weight() : QFont::DemiBold);
    painter.setFont(font);
    const bool isOut = isGone || (isFiltered && matching.toInt() == 0);
    paintText(painter, name, option, index,
              isService && counts.downServices > 0 ? Theme::Role::Error
              : isOut                              ? Dim
                                                   : Text);
}

} // namespace EtcdRegistry
