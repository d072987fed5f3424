// SPDX-License-Identifier: MIT
#include "gui/history/timelineview.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

namespace EtcdRegistry {

using Theme::Role;

constexpr int maxIncidentLabels = 4; // further causes have only a line and a tool tip

static int seriesHeight()
{
    return Measures::units(20);
}

static QColor translucent(QColor color, float alpha)
{
    color.setAlphaF(alpha);
    return color;
}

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

TimelineView::TimelineView(QWidget *parent)
    : QAbstractScrollArea(parent)
{
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("Left and Right select a moment. With Shift they select a span."));
}

void TimelineView::setTimeline(Timeline timeline, const RegistryTitles &titles)
{
    constexpr qsizetype maxMeasured = 500;
    m_timeline = std::move(timeline);
    QList<ServiceId> services;
    for (const Timeline::Series &series : std::as_const(m_timeline.series))
        services += series.service;
    m_labels = ServiceLabels(services, titles);
    m_labelWidth = 0;
    for (qsizetype i = 0; i < std::min(services.size(), maxMeasured); ++i)
        m_labelWidth =
            std::max(m_labelWidth, m_labels.width(services.at(i), font()) / Measures::unit());
    updateScrollBar();
    clearSelection();
}

void TimelineView::clearSelection()
{
    m_anchor = m_cursor = -1;
    m_isDragging = false;
    viewport()->update();
}

void TimelineView::select(qsizetype anchor, qsizetype cursor)
{
    m_anchor = anchor;
    m_cursor = cursor;
    viewport()->update();
    Q_EMIT selectionChanged();
}

QSize TimelineView::minimumSizeHint() const
{
    return {Measures::characters(40), 4 * seriesHeight()};
}

QRect TimelineView::chartRect() const
{
    const int wanted =
        Measures::units(m_labelWidth + 1) + Measures::dialogMargin() + Measures::gap();
    // The key to the marks needs the least width.
    const int names =
        std::max(std::min(wanted, viewport()->width() * 2 / 5), Measures::characters(35));
    const int rows = 2 + std::min(int(m_timeline.incidents.size()), maxIncidentLabels);
    return viewport()->rect().adjusted(names, rows * seriesHeight(), -Measures::characters(8), 0);
}

double TimelineView::xOf(qsizetype column) const
{
    const QRect chart = chartRect();
    return chart.left()
           + double(chart.width() * column)
                 / double(std::max<qsizetype>(m_timeline.columns.size(), 1));
}

qsizetype TimelineView::columnAt(int x) const
{
    const QRect chart = chartRect();
    const qsizetype size = m_timeline.columns.size();
    return std::min(std::max<qsizetype>((x - chart.left()) * size / std::max(chart.width(), 1), 0),
                    size - 1);
}

const Timeline::Series *TimelineView::seriesAt(int y) const
{
    const int top = chartRect().top();
    const qsizetype row = verticalScrollBar()->value() + (y - top) / seriesHeight();
    return y >= top && row < m_timeline.series.size() ? &m_timeline.series[row] : nullptr;
}

void TimelineView::updateScrollBar()
{
    const int visible = std::max(chartRect().height() / seriesHeight(), 1);
    verticalScrollBar()->setRange(0, std::max(int(m_timeline.series.size()) - visible, 0));
    verticalScrollBar()->setPageStep(visible);
}

void TimelineView::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    updateScrollBar();
}

void TimelineView::paintEvent(QPaintEvent *)
{
    QPainter painter(viewport());
    const QRect chart = chartRect();
    if (m_timeline.series.isEmpty()) {
        painter.setPen(Theme::color(Role::Dim, palette()));
        painter.drawText(viewport()->rect(), Qt::AlignCenter,
                         tr("No matching service is recorded for this period."));
        return;
    }
    paintStretches(painter);
    paintAxis(painter);
    paintMarkers(painter);
    paintIncidents(painter);
    for (int top = chart.top(); top <= chart.bottom() && seriesAt(top); top += seriesHeight())
        paintSeries(painter, *seriesAt(top), top);
    const QColor accent = Theme::color(Role::Accent, palette());
    if (hasSelection()) {
        const auto [first, last] = selection();
        const QRectF span(QPointF(xOf(first), seriesHeight()),
                          QPointF(xOf(last + 1), chart.bottom()));
        painter.fillRect(span, translucent(accent, 0.2F));
        painter.setPen(QPen(accent, Measures::hairGap()));
        painter.drawLine(span.topRight(), span.bottomRight());
    }
    painter.setPen(Theme::showsFocus(*this) ? accent : Theme::color(Role::Line, palette()));
    painter.drawLine(0, chart.top(), viewport()->width(), chart.top());
}

void TimelineView::paintStretches(QPainter &painter) const
{
    const QColor dim = Theme::color(Role::Dim, palette());
    const int top = seriesHeight();
    for (qsizetype i = 0; i < m_timeline.columns.size(); ++i) {
        const Timeline::Column &column = m_timeline.columns[i];
        const QRect area(QPoint(qRound(xOf(i)), top),
                         QPoint(qRound(xOf(i + 1)) - 1, viewport()->height()));
        if (!column.when.isExact())
            painter.fillRect(area, translucent(dim, 0.12F));
        if (column.hasGap)
            painter.fillRect(area, QBrush(translucent(dim, 0.6F), Qt::BDiagPattern));
    }
}

void TimelineView::paintAxis(QPainter &painter) const
{
    painter.setFont(Theme::smallFont(font()));
    painter.setPen(Theme::color(Role::Dim, palette()));
    const QFontMetrics metrics = painter.fontMetrics();
    const QList<Timeline::Column> &columns = m_timeline.columns;
    const int height = seriesHeight();
    for (qsizetype first = 0, end = 0; first < columns.size(); first = end) {
        end = stretchEnd(columns, first);
        const QRectF room(QPointF(xOf(first), 0), QPointF(xOf(end), height));
        if (!columns[first].when.isExact()) {
            const QString bounds = columns[first].when.text();
            for (const QString &label :
                 {tr("Not observed, in order: %1").arg(bounds), bounds, tr("Not observed")}) {
                if (metrics.horizontalAdvance(label) + Measures::gap() < room.width()) {
                    painter.drawText(room, Qt::AlignCenter, label);
                    break;
                }
            }
            continue;
        }
        // A column's time is that of its end.
        const QDateTime from = columns[first].when.latest, to = columns[end - 1].when.latest;
        const double width = room.right() - xOf(first + 1);
        for (const auto ticks = roundTimes(from, to, int(width) / Measures::characters(14));
             const auto &[time, label] : ticks) {
            const double x =
                xOf(first + 1) + width * double(from.msecsTo(time)) / double(from.msecsTo(to));
            const QRectF box(x, 0, metrics.horizontalAdvance(label) + Measures::gap(), height);
            if (box.right() > (end == columns.size() ? viewport()->width() : room.right()))
                break;
            painter.drawLine(QPointF(x, height / 4.0), QPointF(x, height));
            painter.drawText(box, Qt::AlignCenter, label);
        }
    }
}

void TimelineView::paintMarkers(QPainter &painter) const
{
    const int height = seriesHeight();
    const QRect name(Measures::dialogMargin(), height,
                     chartRect().left() - Measures::dialogMargin() - Measures::gap(), height);
    painter.drawText(name, Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(tr("Elections, outages, gaps"),
                                                      Qt::ElideRight, name.width()));
    QRect legend(name.left(), 0, name.width() / 2, height);
    for (const EventRole mark : {EventRole::Crash, EventRole::Deploy}) {
        paintMark(painter, mark, QPointF(legend.left() + height / 4.0, height / 2.0));
        painter.drawText(legend.adjusted(height * 3 / 4, 0, 0, 0), Qt::AlignVCenter,
                         mark == EventRole::Crash ? tr("Crash") : tr("Deploy"));
        legend.translate(legend.width(), 0);
    }
    for (qsizetype i = 0; i < m_timeline.columns.size(); ++i) {
        const Timeline::Column &column = m_timeline.columns[i];
        const bool beginsGap = column.hasGap && (i == 0 || !m_timeline.columns[i - 1].hasGap);
        if (!column.hasOutage && !column.hasElection && !beginsGap)
            continue;
        const InstanceState sign = column.hasOutage     ? InstanceState::Down
                                   : column.hasElection ? InstanceState::Late
                                                        : InstanceState::Unchecked;
        Theme::paintState(painter, QRectF(xOf(i), height, xOf(i + 1) - xOf(i), height), sign,
                          palette());
    }
    painter.setFont(font());
}

void TimelineView::paintIncidents(QPainter &painter) const
{
    painter.setBackground(Theme::color(Role::Base, palette()));
    painter.setBackgroundMode(Qt::OpaqueMode); // a label covers the lines that cross it
    for (int i = 0; i < m_timeline.incidents.size(); ++i) {
        const Timeline::Incident &incident = m_timeline.incidents[i];
        const int x = qRound(xOf(incident.column));
        const int top = (2 + std::min(i, maxIncidentLabels)) * seriesHeight();
        painter.setPen(Theme::color(incident.sign, palette()));
        painter.drawLine(x, top, x, viewport()->height());
        const bool isLeft = x > viewport()->width() / 2; // on the side with more room
        QRect room(isLeft ? 0 : x, top, isLeft ? x : viewport()->width() - x, seriesHeight());
        room.adjust(Measures::gap(), 0, -Measures::gap(), 0);
        if (i < maxIncidentLabels)
            painter.drawText(room, Qt::AlignVCenter | (isLeft ? Qt::AlignRight : Qt::AlignLeft),
                             Theme::elided(painter, incident.label, room.width()));
    }
    painter.setBackgroundMode(Qt::TransparentMode);
}

void TimelineView::paintMark(QPainter &painter, EventRole mark, QPointF center) const
{
    const QPointF dx(Measures::units(4), 0), dy(0, dx.x());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const Role role = mark == EventRole::Crash    ? Role::Error
                      : mark == EventRole::Deploy ? Role::Accent
                                                  : Role::Dim;
    painter.setPen(QPen(Theme::color(role, palette()), Measures::hairGap()));
    painter.setBrush(Theme::color(Role::Base, palette()));
    if (mark == EventRole::Crash) {
        painter.drawLine(center - dx - dy, center + dx + dy);
        painter.drawLine(center - dx + dy, center + dx - dy);
    } else if (mark == EventRole::Deploy) {
        painter.drawEllipse(center, dx.x(), dy.y());
    } else {
        painter.drawLine(center - dy, center + dy);
    }
    painter.restore();
}

void TimelineView::paintSeries(QPainter &painter, const Timeline::Series &series, int top) const
{
    const QRect chart = chartRect();
    const int height = seriesHeight();
    const auto colorOf = [this](ServiceState state, Role otherwise) {
        return state >= ServiceState::Degraded ? Theme::color(signOf(state), palette())
                                               : Theme::color(otherwise, palette());
    };
    const qsizetype column = hasSelection() ? m_cursor : series.counts.size() - 1;
    painter.setPen(colorOf(series.states[column], Role::Text));
    const QRect label(Measures::dialogMargin(), top,
                      chart.left() - Measures::dialogMargin() - Measures::gap(), height);
    m_labels.paint(painter, label, series.service, Theme::color(Role::Dim, palette()));
    const int shown = series.counts[column];
    Theme::drawFigures(painter,
                       QRectF(chart.right(), top,
                              viewport()->width() - chart.right() - Measures::dialogMargin(),
                              height),
                       Qt::AlignRight, shown < 0 ? QString(u'?') : QLocale().toString(shown));

    const double peak = std::max(std::ranges::max(series.counts), 1);
    const int room = height - 2 * Measures::narrowGap();
    const int bottom = top + Measures::narrowGap() + room;
    const float opacity = series.hasChanged ? 0.55F : 0.25F;
    bool hasExisted = false;
    for (qsizetype i = 0; i < series.counts.size(); ++i) {
        const int left = qRound(xOf(i));
        const int width = qRound(xOf(i + 1)) - left;
        const int count = series.counts[i];
        hasExisted |= count > 0 || series.marks[i] != EventRole::None;
        if (const int barHeight = std::max(qRound(room * count / peak), 1); count > 0)
            painter.fillRect(left, bottom - barHeight, width, barHeight,
                             translucent(colorOf(series.states[i], Role::Accent), opacity));
        else if (count < 0)
            painter.fillRect(left, bottom - room, width, room,
                             QBrush(Theme::color(Role::Dim, palette()), Qt::Dense7Pattern));
        else if (hasExisted)
            painter.fillRect(left, bottom - Measures::hairGap(), width, Measures::hairGap(),
                             colorOf(series.states[i], Role::Dim));
    }
    for (qsizetype i = 0; i < series.marks.size(); ++i) {
        if (series.marks[i] != EventRole::None)
            paintMark(painter, series.marks[i], QPointF(xOf(i), top + height / 2.0));
    }
}

void TimelineView::mousePressEvent(QMouseEvent *event)
{
    const QPoint position = event->position().toPoint();
    if (event->button() != Qt::LeftButton || m_timeline.columns.isEmpty())
        return;
    if (position.x() < chartRect().left()) {
        if (const Timeline::Series *series = seriesAt(position.y()))
            Q_EMIT serviceActivated(ServiceId(series->service));
        return;
    }
    m_isDragging = true;
    m_cursor = columnAt(position.x());
    if (!hasSelection() || !event->modifiers().testFlag(Qt::ShiftModifier))
        m_anchor = m_cursor;
    viewport()->update();
}

void TimelineView::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_isDragging)
        return;
    m_cursor = columnAt(event->position().toPoint().x());
    viewport()->update();
}

void TimelineView::mouseReleaseEvent(QMouseEvent *)
{
    if (std::exchange(m_isDragging, false))
        Q_EMIT selectionChanged();
}

void TimelineView::keyPressEvent(QKeyEvent *event)
{
    const qsizetype last = m_timeline.columns.size() - 1;
    const QHash<int, qsizetype> targets{{Qt::Key_Left, hasSelection() ? m_cursor - 1 : last},
                                        {Qt::Key_Right, hasSelection() ? m_cursor + 1 : last},
                                        {Qt::Key_Home, 0},
                                        {Qt::Key_End, last}};
    if (last < 0 || !targets.contains(event->key()))
        return QAbstractScrollArea::keyPressEvent(event);
    const qsizetype cursor = std::clamp<qsizetype>(targets[event->key()], 0, last);
    const bool extends = event->modifiers().testFlag(Qt::ShiftModifier);
    select(!extends ? cursor : hasSelection() ? m_anchor : last, cursor);
}

QString TimelineView::toolTipAt(QPoint position) const
{
    const Timeline::Series *series = seriesAt(position.y());
    if (m_timeline.columns.isEmpty() || position.x() < chartRect().left())
        return series ? m_labels.titles().placeAndName(series->service) : QString();
    const qsizetype index = columnAt(position.x());
    const Timeline::Column &column = m_timeline.columns[index];
    QStringList lines{column.end.revision > 0
                          ? tr("%1, %2").arg(column.end.toString(), column.when.text())
                          : column.when.text()};
    if (series)
        lines += tr("%1: %2").arg(m_labels.titles().placeAndName(series->service),
                                  series->counts[index] < 0 ? tr("not known")
                                                            : instancesText(series->counts[index]));
    for (const Timeline::Incident &incident : m_timeline.incidents) {
        if (std::abs(incident.column - index) <= 1)
            lines += incident.label;
    }
    if (column.hasElection)
        lines += tr("A leader was elected.");
    if (column.hasOutage)
        lines += tr("The connection or quorum was lost.");
    if (column.hasGap)
        lines += tr("Events are missing here.");
    return lines.join(u'\n');
}

bool TimelineView::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), plainTip(toolTipAt(help->pos())), this);
    return true;
}

} // namespace EtcdRegistry
