// SPDX-License-Identifier: MIT
#include "gui/overview/summarydelegate.h"

#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/summarymodel.h"

#include <QPainter>

#include <algorithm>

namespace EtcdRegistry {

static void paintCountChart(QPainter &painter, const QRect &cell, const QList<int> &counts,
                            const QColor &ink, const QColor &faint)
{
    const QRect rect = cell.adjusted(0, Measures::smallGap(), 0, -Measures::smallGap());
    const int highest = std::max(std::ranges::max(counts), 1);
    const auto xOf = [&](qsizetype minute) {
        return rect.left() + int(rect.width() * minute / counts.size());
    };
    const auto yOf = [&](int count) { return rect.bottom() - rect.height() * count / highest; };
    QColor area = ink;
    area.setAlphaF(0.2F);
    for (qsizetype first = 0, end = 0; first < counts.size(); first = end) {
        while (end < counts.size() && counts[end] == counts[first])
            ++end;
        const int y = yOf(std::max(counts[first], 0));
        painter.setPen(counts[first] < 0 ? QPen(faint, 1, Qt::DotLine)
                                         : QPen(ink, Measures::unit()));
        painter.fillRect(xOf(first), y + 1, xOf(end) - xOf(first), rect.bottom() - y, area);
        painter.drawLine(xOf(first), y, xOf(end), y);
        if (first > 0 && counts[first] >= 0 && counts[first - 1] >= 0)
            painter.drawLine(xOf(first), yOf(counts[first - 1]), xOf(first), y);
    }
}

/// Shortens a list by whole names: "cart, mail, …".
static QString elidedList(const QPainter &painter, const QString &list, int width)
{
    const QString text = Theme::elided(painter, list, width);
    const qsizetype comma = text.lastIndexOf(u", ");
    return text == list || comma < 0 ? text : QString(text.left(comma + 2) + u'…');
}

SummaryDelegate::SummaryDelegate(const SummaryModel &model, QObject *parent)
    : RowDelegate(parent)
    , m_model(model)
{}

void SummaryDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    if (m_model.sign(index.row()) == InstanceState::Down)
        painter->fillRect(option.rect, Theme::color(Theme::Role::ErrorBase, option.palette));
    RowDelegate::paint(painter, option, index);
}

int SummaryDelegate::contentWidth(const QStyleOptionViewItem &option,
                                  const QModelIndex &index) const
{
    if (index.column() == Summary::State)
        return signCellWidth();
    if (index.column() == Summary::LastHour)
        return m_model.chart(m_model.at(index.row())).isEmpty() ? 0 : Measures::characters(11);
    return RowDelegate::contentWidth(option, index);
}

void SummaryDelegate::paintCell(QPainter &painter, const QRect &rect,
                                const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const InstanceState sign = m_model.sign(index.row());
    const QColor ink = sign == InstanceState::Alive ? Theme::color(Theme::Role::Dim, option.palette)
                                                    : Theme::color(sign, option.palette);
    switch (index.column()) {
    case Summary::State:
        return paintSignCell(painter, option, sign);
    case Summary::Name:
        paintName(painter, rect, option, index);
        return;
    case Summary::Instances:
        return paintFigures(painter, rect, index);
    case Summary::Services:
    case Summary::Lost:
        if (index.column() == Summary::Lost && !isSelected(option))
            painter.setPen(ink);
        return painter.drawText(rect, Qt::AlignVCenter,
                                elidedList(painter, index.data().toString(), rect.width()));
    case Summary::Status:
        if (!isSelected(option))
            painter.setPen(ink);
        return painter.drawText(
            rect, Qt::AlignVCenter,
            Theme::elided(painter, NameFitter::textsOf(index).name, rect.width()));
    case Summary::Versions:
        paintName(painter, rect, option, index, Theme::Role::Dim);
        return;
    case Summary::LastHour:
        if (const QList<int> counts = m_model.chart(m_model.at(index.row())); !counts.isEmpty())
            paintCountChart(painter, rect, counts, ink, option.palette.color(QPalette::Dark));
        return;
    default:
        const bool isLink = m_model.isLink(index)
                            && (option.state.testFlag(QStyle::State_MouseOver)
                                || m_model.isLink(index.siblingAtColumn(Summary::LastHour)));
        paintText(painter, rect, option, index, isLink ? Theme::Role::Link : Theme::Role::Dim);
    }
}

} // namespace EtcdRegistry
