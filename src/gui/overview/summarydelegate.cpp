// SPDX-License-Identifier: MIT
#include "gui/overview/summarydelegate.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/summarymodel.h"

#include <QPainter>

#include <algorithm>

namespace EtcdRegistry {

/// Each version gets room for its label, and a share of the rest. False: the labels do not fit.
static bool paintVersionMix(QPainter &painter, const QRect &rect, const QPalette &palette,
                            const QList<SummaryModel::VersionShare> &shares)
{
    const QFont font = Theme::smallFont(painter.font());
    const int gap = Measures::hairGap(), padding = Measures::narrowGap();
    const auto minWidth = [&](const QString &label) {
        return QFontMetrics(font).horizontalAdvance(label) + 2 * padding;
    };
    int spare = rect.width() + gap, total = 0;
    for (const auto &share : shares) {
        spare -= minWidth(share.label) + gap;
        total += share.count;
    }
    if (spare < 0 || total == 0)
        return false;
    painter.setFont(font);
    painter.setRenderHint(QPainter::Antialiasing);
    QRectF bar = rect.adjusted(0, gap + 1, 0, -gap - 1);
    for (const auto &share : shares) {
        using enum Theme::Role;
        const bool isHighest = &share == &shares.first();
        bar.setWidth(minWidth(share.label) + double(spare) * share.count / total);
        painter.setPen(Qt::NoPen);
        painter.setBrush(Theme::color(isHighest ? Accent : Line, palette));
        painter.drawRoundedRect(bar, Measures::cornerRadius(), Measures::cornerRadius());
        painter.setPen(Theme::color(isHighest ? Base : Text, palette));
        painter.drawText(bar.adjusted(padding, 0, 0, 0), Qt::AlignVCenter, share.label);
        bar.moveLeft(bar.right() + gap);
    }
    return true;
}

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

void SummaryDelegate::paintCell(QPainter &painter, const QRect &rect,
                                const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const InstanceState sign = m_model.sign(index.row());
    const QColor ink = sign == InstanceState::Alive ? Theme::color(Theme::Role::Dim, option.palette)
                                                    : Theme::color(sign, option.palette);
    switch (index.column()) {
    case Summary::State:
        return Theme::paintState(painter, rect, sign, option.palette);
    case Summary::Name:
    case Summary::Services:
        return paintText(painter, rect, option, index);
    case Summary::Instances:
        return paintFigures(painter, rect, index);
    case Summary::Status:
    case Summary::Lost:
        if (!isSelected(option))
            painter.setPen(ink);
        return painter.drawText(rect, Qt::AlignVCenter,
                                Theme::elided(painter, index.data().toString(), rect.width()));
    case Summary::Versions:
        if (const auto shares = m_model.versions(index.row()); shares.size() < 2)
            paintText(painter, rect, option, index, Theme::Role::Dim);
        else if (!paintVersionMix(painter, rect, option.palette, shares))
            paintText(painter, rect, option, index, Theme::Role::Accent);
        return;
    case Summary::LastHour:
        return paintCountChart(painter, rect,
                               m_model.lastHour(index.row())
                                   .mid(ServiceStats::window.count() - m_model.chartMinutes()),
                               ink, option.palette.color(QPalette::Dark));
    default:
        paintText(painter, rect, option, index, Theme::Role::Dim);
    }
}

} // namespace EtcdRegistry
