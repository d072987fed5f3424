// SPDX-License-Identifier: MIT
#include "gui/browser/servicedelegate.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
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
    if (newsOf(index) == ServiceModel::News::Come)
        paintFresh(*painter, option, 1);
    RowDelegate::paint(painter, option, index);
}

void ServiceDelegate::paintCell(QPainter &painter, const QRect &rect,
                                const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (!index.data(ServiceModel::CountsRole).isValid()) {
        painter.setPen(Theme::color(Theme::Role::Dim, option.palette));
        painter.drawText(rect, Qt::AlignVCenter,
                         painter.fontMetrics().elidedText(index.data().toString(), Qt::ElideRight,
                                                          rect.width()));
        return;
    }
    const auto counts = index.data(ServiceModel::CountsRole).value<StateCounts>();
    const QFont small = Theme::smallFont(option.font);
    const QFontMetrics metrics(small);
    QRect name = rect;
    // Paints from right to left: the next number ends where the last sign began.
    const auto put = [&](const QString &text, int minimumWidth) {
        painter.drawText(name, Qt::AlignRight | Qt::AlignVCenter, text);
        name.setRight(name.right() - std::max(metrics.horizontalAdvance(text), minimumWidth));
    };

    painter.setFont(small);
    if (!isSelected(option))
        painter.setPen(Theme::color(Theme::Role::Dim, option.palette));
    const bool isGone = newsOf(index) == ServiceModel::News::Gone;
    const QString total = isGone ? tr("gone") : QLocale().toString(counts.total());
    const QVariant matching = index.data(ServiceModel::MatchingRole);
    const bool isFiltered = matching.isValid() && matching.toInt() < counts.total();
    const auto putWithSign = [&](InstanceState state, const QString &text) {
        if (!isSelected(option))
            painter.setPen(Theme::color(state, option.palette));
        put(text, 0);
        name.setRight(name.right() - Measures::hairGap());
        const int width = Measures::signWidth();
        Theme::paintState(painter,
                          QRectF(name.right() + 1 - width, name.top(), width, name.height()), state,
                          option.palette);
        name.setRight(name.right() - width);
    };
    QStringList shortages = index.data(ServiceModel::ShortageRole).toStringList();
    const bool isDown = !shortages.isEmpty() && counts.downServices > 0;
    if (shortages.isEmpty()) {
        put(isFiltered ? tr("%1 of %2").arg(QLocale().toString(matching.toInt()), total) : total,
            metrics.horizontalAdvance(u"00"_s));
    } else {
        const int room = rect.width()
                         - option.fontMetrics.horizontalAdvance(index.data().toString())
                         - Measures::signWidth() - Measures::hairGap() - Measures::cellPadding();
        shortages.append(total); // the name comes first
        while (shortages.size() > 1 && metrics.horizontalAdvance(shortages.constFirst()) >= room)
            shortages.removeFirst();
        putWithSign(isDown ? InstanceState::Down : InstanceState::Late, shortages.constFirst());
    }
    // The rows below have the signs of all services, and there would be no room for its name
    const bool isAll = !index.data(ServiceModel::NameSpaceRole).isValid();
    using enum InstanceState;
    for (const InstanceState state : {Down, Broken, NoTtl, Expiring, Late, Unchecked, Drained}) {
        const int count = state == Down                        ? counts.downServices
                          : state == Late && counts[Late] == 0 ? counts.shortServices
                                                               : counts[state];
        if (isAll || count == 0 || !shortages.isEmpty())
            continue;
        name.setRight(name.right() - Measures::gap());
        putWithSign(state, QLocale().toString(count));
    }

    QFont font = option.font;
    if (!index.parent().isValid())
        font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    name.setRight(name.right() - Measures::cellPadding());
    const bool isOut = isGone || (isFiltered && matching.toInt() == 0);
    if (!isSelected(option))
        painter.setPen(
            isDown ? Theme::color(Down, option.palette)
                   : Theme::color(isOut ? Theme::Role::Dim : Theme::Role::Text, option.palette));
    painter.drawText(
        name, Qt::AlignVCenter,
        painter.fontMetrics().elidedText(index.data().toString(), Qt::ElideRight, name.width()));
}

} // namespace EtcdRegistry
