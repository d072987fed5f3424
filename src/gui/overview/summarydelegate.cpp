// SPDX-License-Identifier: MIT
#include "gui/overview/summarydelegate.h"

#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/summarymodel.h"

#include <QPainter>

#include <algorithm>

namespace EtcdRegistry {

/// A bar below the text, with a segment for each version in proportion to its instances.
static void paintVersionMix(QPainter &painter, const QRect &rect, const QPalette &palette,
                            const QList<SummaryModel::VersionShare> &shares)
{
    int total = 0;
    for (const auto &share : shares)
        total += share.count;
    QRectF bar(rect.left(), rect.bottom() - Measures::narrowGap(), 0, Measures::lifeBarHeight());
    QColor ink = Theme::color(Theme::Role::Accent, palette);
    for (const auto &share : shares) {
        bar.setWidth(double(rect.width() - shares.size()) * share.count / total);
        painter.fillRect(bar, std::exchange(ink, palette.color(QPalette::Dark)));
        bar.moveLeft(bar.right() + 1);
    }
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
        return paintText(painter, rect, option, index);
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
        return painter.drawText(rect, Qt::AlignVCenter,
                                Theme::elided(painter, index.data().toString(), rect.width()));
    case Summary::Versions:
        if (const auto shares = SummaryModel::versions(m_model.at(index.row()));
            shares.size() > 1) {
            paintVersionMix(painter, rect, option.palette, shares);
            return paintText(painter, rect.translated(0, -Measures::hairGap()), option, index);
        }
        return paintText(painter, rect, option, index, Theme::Role::Dim);
    case Summary::LastHour: {
        const QList<int> counts = m_model.lastHour(m_model.at(index.row()))
                                      .mid(ServiceStats::window.count() - m_model.chartMinutes());
        QSet<int> observed(counts.cbegin(), counts.cend());
        observed.remove(-1);
        if (observed.size() > 1 || m_model.sign(index.row()) != InstanceState::Alive)
            paintCountChart(painter, rect, counts, ink, option.palette.color(QPalette::Dark));
        return;
    }
    default:
        paintText(painter, rect, option, index, Theme::Role::Dim);
    }
}

} // namespace EtcdRegistry
