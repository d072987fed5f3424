// SPDX-License-Identifier: MIT
#include "gui/history/timelinechart.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

namespace EtcdRegistry {

using Theme::Role;

constexpr float unobservedShade = 0.1F;

/// The end of the run of columns that were observed, or lie in the same unobserved stretch.
static qsizetype stretchEnd(const QList<Timeline::Column> &columns, qsizetype first)
{
    const TimeBounds &when = columns[first].when;
    qsizetype end = first + 1;
    while (end < columns.size()
           && (when.isExact() ? columns[end].when.isExact() : columns[end].when == when))
        ++end;
    return end;
}

double TimelineChart::xOf(qsizetype column) const
{
    return m_area.left()
           + double(m_area.width() * column) / double(std::max<qsizetype>(m_columns.size(), 1));
}

qsizetype TimelineChart::columnAt(int x) const
{
    const qsizetype size = m_columns.size();
    return std::min(
        std::max<qsizetype>((x - m_area.left()) * size / std::max(m_area.width(), 1), 0), size - 1);
}

QColor TimelineChart::shade(float alpha) const
{
    QColor color = Theme::color(Role::Dim, m_palette);
    color.setAlphaF(alpha);
    return color;
}

QBrush TimelineChart::hatching() const
{
    return {shade(0.5F), Qt::BDiagPattern};
}

void TimelineChart::paintClusterLine(QPainter &painter, int x, int top, int bottom,
                                     bool isOutage) const
{
    painter.setPen(QPen(Theme::color(isOutage ? Role::Error : Role::Dim, m_palette),
                        Measures::unit(), Qt::DashLine));
    painter.drawLine(x, top, x, bottom);
}

void TimelineChart::paintGround(QPainter &painter, int axisTop) const
{
    paintAxis(painter, axisTop);
    for (qsizetype i = 0; i < m_columns.size(); ++i) {
        const Timeline::Column &column = m_columns[i];
        const QRect area(QPoint(qRound(xOf(i)), m_area.top()),
                         QPoint(qRound(xOf(i + 1)) - 1, m_area.bottom()));
        if (!column.when.isExact())
            painter.fillRect(area, shade(unobservedShade));
        if (column.hasGap)
            painter.fillRect(area, hatching());
        if (column.hasOutage || column.hasElection)
            paintClusterLine(painter, area.left(), area.top(), area.bottom(), column.hasOutage);
    }
}

void TimelineChart::paintAxis(QPainter &painter, int top) const
{
    const QFontMetrics metrics = painter.fontMetrics();
    const int height = Measures::rowHeight();
    double free = 0; // where the previous label ends
    for (qsizetype first = 0, end = 0; first < m_columns.size(); first = end) {
        end = stretchEnd(m_columns, first);
        const QRectF room(QPointF(xOf(first), top), QPointF(xOf(end), top + height));
        painter.setPen(Theme::color(Role::Dim, m_palette));
        if (!m_columns[first].when.isExact()) {
            const QString bounds = m_columns[first].when.text();
            for (const QString &label :
                 {tr("Not observed, in order: %1").arg(bounds), tr("Not observed")}) {
                const int width = metrics.horizontalAdvance(label) + Measures::gap();
                if (width < room.width() && room.center().x() - width / 2.0 >= free) {
                    painter.drawText(room, Qt::AlignCenter, label);
                    free = room.center().x() + width / 2.0;
                    break;
                }
            }
            continue;
        }
        // A column's time is that of its end.
        const QDateTime from = m_columns[first].when.latest;
        const QDateTime to = m_columns[end - 1].when.latest;
        const double width = room.right() - xOf(first + 1);
        const auto ticks = roundTimes(from, to, int(width) / Measures::characters(14));
        // A short stretch of an earlier day must not look like a part of today.
        if (const QDate day = shownTime(to).date();
            ticks.isEmpty() && day != shownTime(QDateTime::currentDateTime()).date()) {
            const QString label = day.toString(QStringLiteral("MM-dd"));
            const double half = (metrics.horizontalAdvance(label) + Measures::gap()) / 2.0;
            if (const double x = room.center().x(); x - half >= free) {
                painter.drawText(QRectF(x - half, top, 2 * half, height), Qt::AlignCenter, label);
                free = x + half;
            }
        }
        for (const auto &[time, label] : ticks) {
            const double x =
                xOf(first + 1) + width * double(from.msecsTo(time)) / double(from.msecsTo(to));
            const double size = metrics.horizontalAdvance(label) + Measures::gap();
            const QRectF box(x - size / 2, top, size, height);
            if (box.left() < free || box.right() > m_area.right())
                continue;
            free = box.right();
            painter.setPen(Theme::color(Role::Dim, m_palette));
            painter.drawText(box, Qt::AlignCenter, label);
            painter.setPen(Theme::color(Role::Line, m_palette));
            painter.drawLine(qRound(x), m_area.top(), qRound(x), m_area.bottom());
        }
    }
}

void TimelineChart::paintMark(QPainter &painter, Timeline::Mark mark, QPointF center) const
{
    if (mark == Timeline::Mark::Deploy)
        return Theme::paintChange(painter, QRectF(center, center), m_palette);
    const QPointF dx(Measures::units(4), 0);
    const QPointF dy(0, dx.x());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(Theme::color(Role::Error, m_palette), 1.6 * Measures::unit()));
    painter.drawLine(center - dx - dy, center + dx + dy);
    painter.drawLine(center - dx + dy, center + dx - dy);
    painter.restore();
}

/// `share`: of the most instances that the service had.
void TimelineChart::paintBar(QPainter &painter, const QRect &cell, ServiceState state,
                             double share) const
{
    const int full = Measures::units(10);
    const int bottom = cell.center().y() + 1 + full / 2;
    const bool isAlarm = state >= ServiceState::Degraded;
    const int margin = Measures::units(4);
    const QRect band(cell.left(), bottom - full - margin, cell.width(), full + 2 * margin);
    if (isAlarm)
        painter.fillRect(
            band, Theme::color(state == ServiceState::Down ? Role::ErrorBase : Role::WarningBase,
                               m_palette));
    else if (state == ServiceState::Unknown)
        painter.fillRect(band, shade(0.18F));
    if (QColor tint = Theme::color(Role::Error, m_palette); state == ServiceState::Down) {
        tint.setAlphaF(0.15F);
        painter.fillRect(band, tint);
    }
    if (share <= 0 && state == ServiceState::Healthy)
        return;
    const int height =
        std::max(state == ServiceState::Down ? 0 : qRound(full * share), Measures::hairGap());
    QColor ink = isAlarm ? Theme::color(signOf(state), m_palette)
                         : shade(state == ServiceState::Unknown ? 0.8F : 0.3F);
    if (state == ServiceState::Degraded)
        ink.setAlphaF(0.7F);
    painter.fillRect(cell.left(), bottom - height, cell.width(), height, ink);
}

void TimelineChart::paintSeries(QPainter &painter, const Timeline::Series &series, int top) const
{
    const int height = Measures::rowHeight();
    const double peak = std::max(std::ranges::max(series.counts), 1);
    for (qsizetype first = 0, end = 0; first < series.counts.size(); first = end) {
        const int count = series.counts[first];
        const ServiceState state = series.states[first];
        while (end < series.counts.size() && series.counts[end] == count
               && series.states[end] == state)
            ++end;
        const QRect cell(QPoint(qRound(xOf(first)), top),
                         QPoint(qRound(xOf(end)) - 1, top + height - 1));
        if (count < 0 && state == ServiceState::Healthy)
            painter.fillRect(cell, hatching());
        else
            paintBar(painter, cell, state, count / peak);
    }
    for (qsizetype i = 0; i < series.marks.size(); ++i) {
        if (series.marks[i] != Timeline::Mark::None)
            paintMark(painter, series.marks[i], QPointF(xOf(i), top + height / 2.0));
    }
}

void TimelineChart::paintLegend(QPainter &painter, const QList<const Timeline::Series *> &shown,
                                int top) const
{
    QRect sign(m_area.left(), top, Measures::units(14), Measures::rowHeight());
    const auto add = [&](bool isUsed, const QString &label, const std::function<void()> &paint) {
        const int width = painter.fontMetrics().horizontalAdvance(label);
        const QRect text(sign.right() + Measures::smallGap(), top, width + 1, sign.height());
        if (!isUsed || text.right() > m_area.right() + Measures::characters(6))
            return;
        paint();
        painter.setPen(Theme::color(Role::Dim, m_palette));
        painter.drawText(text, Qt::AlignVCenter, label);
        sign.moveLeft(text.right() + Measures::dialogMargin());
    };
    const auto addMark = [&](Timeline::Mark mark, const QString &label) {
        add(std::ranges::any_of(shown,
                                [mark](const auto *each) { return each->marks.contains(mark); }),
            label, [&] { paintMark(painter, mark, QRectF(sign).center()); });
    };
    const auto addState = [&](ServiceState state, const QString &label) {
        add(std::ranges::any_of(shown,
                                [state](const auto *each) { return each->states.contains(state); }),
            label, [&] { paintBar(painter, sign, state, 0.5); });
    };
    const auto inner = [&sign] {
        return sign.adjusted(0, Measures::smallGap(), 0, -Measures::smallGap());
    };
    const auto addLine = [&](bool Timeline::Column::*flag, const QString &label) {
        add(std::ranges::any_of(m_columns, flag), label, [&] {
            paintClusterLine(painter, sign.center().x(), inner().top(), inner().bottom(),
                             flag == &Timeline::Column::hasOutage);
        });
    };
    addMark(Timeline::Mark::Failure, tr("Lost"));
    addMark(Timeline::Mark::Deploy, tr("Deploy"));
    addState(ServiceState::Down, tr("Down"));
    addState(ServiceState::Degraded, tr("Degraded"));
    addState(ServiceState::Unknown, tr("Question"));
    addLine(&Timeline::Column::hasElection, tr("Election"));
    addLine(&Timeline::Column::hasOutage, tr("etcd unavailable"));
    const bool isHatched =
        std::ranges::any_of(m_columns, &Timeline::Column::hasGap)
        || std::ranges::any_of(shown, [](const auto *each) { return each->counts.contains(-1); });
    add(isHatched || !std::ranges::all_of(m_columns, &TimeBounds::isExact, &Timeline::Column::when),
        tr("Not observed"), [&] {
            painter.fillRect(inner(), shade(unobservedShade));
            if (isHatched)
                painter.fillRect(inner().adjusted(sign.width() / 2, 0, 0, 0), hatching());
        });
}

} // namespace EtcdRegistry
