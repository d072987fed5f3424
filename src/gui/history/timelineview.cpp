// SPDX-License-Identifier: MIT
#include "gui/history/timelineview.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyleOption>
#include <QToolTip>

namespace EtcdRegistry {

using Theme::Role;

TimelineView::TimelineView(Form form, QWidget *parent)
    : QAbstractScrollArea(parent)
    , m_form(form)
{
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Timeline"));
    setFocusPolicy(form == Form::Bar ? Qt::NoFocus : Qt::StrongFocus);
    if (form == Form::Bar) {
        setFixedHeight(2 * Measures::rowHeight());
        viewport()->setCursor(Qt::PointingHandCursor);
        return;
    }
    setAccessibleDescription(tr("Up and Down select a service, Left and Right a moment, and with "
                                "Shift a span. Enter opens it."));
}

void TimelineView::setTimeline(Timeline timeline, const RegistryTitles &titles,
                               const QList<ServiceId> &affected)
{
    constexpr qsizetype maxMeasured = 200;
    m_timeline = std::move(timeline);
    m_affected.clear();
    m_others.clear();
    QList<ServiceId> services;
    const QSet<ServiceId> leading(affected.begin(), affected.end());
    for (const Timeline::Series &series : std::as_const(m_timeline.series)) {
        services += series.service;
        const bool leads = leading.isEmpty() ? series.worst != ServiceState::Healthy
                                             : leading.contains(series.service);
        (leads ? m_affected : m_others) += &series;
    }
    m_labels = ServiceLabels(services, titles);
    m_labelWidth = 0;
    for (const auto measured = (m_affected + m_others).mid(0, maxMeasured);
         const Timeline::Series *each : measured)
        m_labelWidth =
            std::max(m_labelWidth, m_labels.width(each->service, font()) / Measures::unit());
    m_anchor = m_cursor = -1;
    m_isDragging = false;
    arrange();
}

void TimelineView::setPlaceholder(const QString &text)
{
    m_placeholder = text;
    viewport()->update();
}

void TimelineView::resetFolds()
{
    m_showsAllAffected = m_showsOthers = false;
    verticalScrollBar()->setValue(0);
    arrange();
}

void TimelineView::clearSelection()
{
    m_row = m_anchor = m_cursor = -1;
    m_isDragging = false;
    viewport()->update();
}

QStringList TimelineView::rowTexts() const
{
    QStringList texts;
    for (const Line &line : m_lines)
        texts += line.series ? m_labels.titles().placeAndName(line.series->service) : line.title;
    return texts;
}

std::optional<ServiceId> TimelineView::selectedService() const
{
    const Timeline::Series *series = hasSelection() ? seriesAt(m_row) : nullptr;
    return series ? std::optional(series->service) : std::nullopt;
}

QSize TimelineView::minimumSizeHint() const
{
    return {Measures::characters(40), 5 * Measures::rowHeight()};
}

int TimelineView::visibleRows() const
{
    return std::max(viewport()->height() / Measures::rowHeight() - 2, 1); // the axis and the legend
}

void TimelineView::arrange()
{
    m_lines.clear();
    const auto add = [this](const QList<const Timeline::Series *> &all) {
        for (const Timeline::Series *each : all)
            m_lines += Line{.series = each};
    };
    const auto addFolded = [&](const QList<const Timeline::Series *> &all, bool &isOpen,
                               const QString &title) {
        if (!all.isEmpty())
            m_lines += Line{.isOpen = &isOpen, .title = title};
        if (isOpen)
            add(all);
    };
    const qsizetype room = visibleRows() - (m_others.isEmpty() ? 0 : 1);
    const qsizetype shown = m_affected.size() <= std::max<qsizetype>(room, 2)
                                ? m_affected.size()
                                : std::max<qsizetype>(room - 1, 1);
    add(m_affected.first(shown));
    addFolded(m_affected.sliced(shown), m_showsAllAffected,
              tr("%L1 more affected services").arg(m_affected.size() - shown));
    if (m_affected.isEmpty())
        add(m_others);
    else
        addFolded(m_others, m_showsOthers,
                  m_others.size() == 1 ? tr("1 unaffected service")
                                       : tr("%L1 unaffected services").arg(m_others.size()));
    m_row = std::min(m_row, m_lines.size() - 1);
    verticalScrollBar()->setRange(0, std::max(int(m_lines.size()) - visibleRows(), 0));
    verticalScrollBar()->setPageStep(visibleRows());
    viewport()->update();
}

bool TimelineView::toggle(qsizetype row)
{
    bool *isOpen = m_lines.value(row).isOpen;
    if (!isOpen)
        return false;
    *isOpen = !*isOpen;
    arrange();
    if (*isOpen) // the fold is among the last rows, so its services would be out of sight
        verticalScrollBar()->setValue(int(row) - visibleRows() / 3);
    return true;
}

void TimelineView::setCurrentRow(qsizetype row)
{
    m_row = std::clamp<qsizetype>(row, -1, m_lines.size() - 1);
    QScrollBar &bar = *verticalScrollBar();
    bar.setValue(std::clamp(bar.value(), int(m_row) - visibleRows() + 1, int(m_row)));
    viewport()->update();
}

TimelineChart TimelineView::chart() const
{
    if (const int margin = Measures::dialogMargin(); m_form == Form::Bar)
        return {m_timeline, QRect(margin, 0, width() - 2 * margin, Measures::rowHeight()),
                palette()};
    const int wanted =
        Measures::units(m_labelWidth + 1) + Measures::dialogMargin() + Measures::wideGap();
    const int names = std::min(std::max(wanted, Measures::characters(32)), width() / 4);
    const int rows = std::min(visibleRows(), int(m_lines.size()));
    return {m_timeline,
            QRect(names, Measures::rowHeight(),
                  viewport()->width() - names - Measures::characters(10),
                  rows * Measures::rowHeight()),
            palette()};
}

QRect TimelineView::barRect(qsizetype row) const
{
    const QRect area = chart().area();
    return {area.left(),
            area.top() + int(row - verticalScrollBar()->value()) * Measures::rowHeight(),
            area.width(), Measures::rowHeight()};
}

qsizetype TimelineView::rowAt(int y) const
{
    const QRect area = chart().area();
    return y < area.top() || y > area.bottom()
               ? -1
               : verticalScrollBar()->value() + (y - area.top()) / Measures::rowHeight();
}

const Timeline::Series *TimelineView::seriesAt(qsizetype row) const
{
    return m_lines.value(row).series;
}

void TimelineView::resizeEvent(QResizeEvent *event)
{
    QAbstractScrollArea::resizeEvent(event);
    arrange();
}

void TimelineView::paintEvent(QPaintEvent *)
{
    QPainter painter(viewport());
    if (m_lines.isEmpty()) {
        painter.setPen(Theme::color(Role::Dim, palette()));
        painter.drawText(viewport()->rect(), Qt::AlignCenter, m_placeholder);
        return;
    }
    const TimelineChart chart = this->chart();
    painter.setFont(Theme::smallFont(font()));
    chart.paintGround(painter, m_form == Form::Bar ? chart.area().bottom() + 1 : 0);
    if (const Timeline::Series *series = seriesAt(0); series && m_form == Form::Bar)
        return chart.paintSeries(painter, *series, 0);
    painter.setPen(Theme::color(Role::Dim, palette()));
    painter.drawText(0, 0, viewport()->width() - Measures::dialogMargin(), Measures::rowHeight(),
                     Qt::AlignRight | Qt::AlignVCenter, hasSelection() ? tr("Then") : tr("At end"));
    QList<const Timeline::Series *> shown;
    const qsizetype first = verticalScrollBar()->value();
    painter.setFont(font());
    for (qsizetype row = first; row < std::min(first + visibleRows(), m_lines.size()); ++row) {
        paintLine(painter, chart, row);
        if (seriesAt(row))
            shown += seriesAt(row);
    }
    paintSelection(painter, chart);
    painter.setFont(Theme::smallFont(font()));
    chart.paintLegend(painter, shown, chart.area().bottom() + 1);
}

void TimelineView::paintLine(QPainter &painter, const TimelineChart &chart, qsizetype row) const
{
    const Line &line = m_lines.at(row);
    const QRect bar = barRect(row);
    const QColor dim = Theme::color(Role::Dim, palette());
    QRect label(Measures::dialogMargin(), bar.top(),
                bar.left() - Measures::dialogMargin() - Measures::wideGap(), bar.height());
    if (!line.series) {
        QStyleOption arrow;
        arrow.initFrom(this);
        arrow.rect = {label.left(), label.top(), Measures::signWidth(), label.height()};
        style()->drawPrimitive(*line.isOpen ? QStyle::PE_IndicatorArrowDown
                                            : QStyle::PE_IndicatorArrowRight,
                               &arrow, &painter);
        label.setCoords(label.left() + Measures::signColumn(), label.top(), bar.right(),
                        label.bottom());
        painter.setPen(dim);
        painter.drawText(label, Qt::AlignVCenter, line.title);
        return;
    }
    painter.setPen(Theme::color(Role::Text, palette()));
    m_labels.paint(painter, label, line.series->service, dim);
    const int count =
        hasSelection() ? line.series->counts[m_cursor] : line.series->counts.constLast();
    painter.setPen(dim);
    Theme::drawFigures(painter,
                       QRectF(bar.right(), bar.top(),
                              viewport()->width() - bar.right() - Measures::dialogMargin(),
                              bar.height()),
                       Qt::AlignRight, count < 0 ? QString(u'?') : QLocale().toString(count));
    chart.paintSeries(painter, *line.series, bar.top());
}

void TimelineView::paintSelection(QPainter &painter, const TimelineChart &chart) const
{
    QColor accent = Theme::color(Role::Accent, palette());
    const QRect rows = seriesAt(m_row) ? barRect(m_row) & chart.area() : chart.area();
    if (Theme::showsFocus(*this)) {
        const QRect current = m_row >= 0 ? barRect(m_row) : chart.area();
        painter.setPen(accent);
        painter.drawRect(Measures::gap(), current.top(), viewport()->width() - 2 * Measures::gap(),
                         current.height() - 1);
    }
    if (!hasSelection() || rows.isEmpty())
        return;
    const auto [first, last] = selection();
    const QRectF span(QPointF(chart.xOf(first), rows.top()),
                      QPointF(chart.xOf(last + 1), rows.bottom()));
    painter.setPen(QPen(accent, Measures::hairGap()));
    painter.drawLine(span.topRight(), span.bottomRight());
    accent.setAlphaF(0.2F);
    painter.fillRect(span, accent);
}

void TimelineView::mousePressEvent(QMouseEvent *event)
{
    const QPoint position = event->position().toPoint();
    const qsizetype row = rowAt(position.y());
    if (m_form == Form::Bar && event->button() == Qt::LeftButton)
        return Q_EMIT activated();
    if (event->button() != Qt::LeftButton || m_lines.isEmpty()
        || position.y() > chart().area().bottom() || toggle(row))
        return;
    if (position.x() < chart().area().left()) {
        if (const Timeline::Series *series = seriesAt(row))
            Q_EMIT serviceActivated(ServiceId(series->service));
        return;
    }
    m_isDragging = true;
    m_row = row;
    m_cursor = chart().columnAt(position.x());
    if (!hasSelection() || !event->modifiers().testFlag(Qt::ShiftModifier))
        m_anchor = m_cursor;
    viewport()->update();
}

void TimelineView::mouseMoveEvent(QMouseEvent *event)
{
    if (!m_isDragging)
        return;
    const QPoint position = event->position().toPoint();
    m_cursor = chart().columnAt(position.x());
    if (rowAt(position.y()) != m_row)
        m_row = -1;
    viewport()->update();
}

void TimelineView::mouseReleaseEvent(QMouseEvent *)
{
    if (!std::exchange(m_isDragging, false))
        return;
    Q_EMIT selectionChanged();
    Q_EMIT activated();
}

void TimelineView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const qsizetype last = m_timeline.columns.size() - 1;
    const QHash<int, qsizetype> targets{{Qt::Key_Left, hasSelection() ? m_cursor - 1 : last},
                                        {Qt::Key_Right, hasSelection() ? m_cursor + 1 : last},
                                        {Qt::Key_Home, 0},
                                        {Qt::Key_End, last}};
    if (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space) {
        if (!toggle(m_row) && hasSelection())
            Q_EMIT activated();
        return;
    }
    if (key == Qt::Key_Up || key == Qt::Key_Down) {
        setCurrentRow(m_row + (key == Qt::Key_Up ? -1 : 1));
    } else if (last >= 0 && targets.contains(key)) {
        const qsizetype cursor = std::clamp<qsizetype>(targets[key], 0, last);
        if (!event->modifiers().testFlag(Qt::ShiftModifier))
            m_anchor = cursor;
        else if (!hasSelection())
            m_anchor = last;
        m_cursor = cursor;
        viewport()->update();
    } else {
        return QAbstractScrollArea::keyPressEvent(event);
    }
    if (hasSelection())
        Q_EMIT selectionChanged();
}

QStringList TimelineView::incidentsAt(const ServiceId &service, qsizetype column) const
{
    const QDateTime from =
        column == 0 ? m_timeline.start.time : m_timeline.columns[column - 1].when.earliest;
    const QDateTime to = m_timeline.columns[column].when.latest;
    QStringList lines;
    for (const HistorySummary &summary : m_timeline.span.summaries) {
        const auto own = std::ranges::find(summary.services, service, &AffectedService::service);
        if (!summary.isIncident || own == summary.services.end() || summary.when.earliest > to
            || (!summary.isOngoing && std::max(summary.when.latest, summary.ended.latest) < from))
            continue;
        lines += withFullStop(summary.title);
        if (const QString length = lengthText(own->wentDown.bounds(), own->cameBack.bounds());
            !length.isEmpty())
            lines += tr("Down for %1, from %2 to %3.")
                         .arg(length, own->wentDown.bounds().text(), own->cameBack.bounds().text());
    }
    return lines;
}

QString TimelineView::toolTipAt(QPoint position) const
{
    const Timeline::Series *series = seriesAt(rowAt(position.y()));
    if (m_timeline.columns.isEmpty() || position.x() < chart().area().left())
        return series ? m_labels.titles().placeAndName(series->service) : QString();
    if (position.x() > chart().area().right() && m_form == Form::Rows)
        return tr("Instances at the end of the timeline, or at the selected moment");
    const qsizetype index = chart().columnAt(position.x());
    const Timeline::Column &column = m_timeline.columns[index];
    QStringList lines{column.end.revision > 0
                          ? tr("%1, %2").arg(column.end.toString(), column.when.text())
                          : column.when.text()};
    if (series)
        lines += tr("%1: %2").arg(m_labels.titles().placeAndName(series->service),
                                  series->counts[index] < 0 ? tr("not known")
                                                            : instancesText(series->counts[index]));
    if (series && series->states[index] != ServiceState::Healthy)
        lines += incidentsAt(series->service, index);
    if (column.hasElection)
        lines += tr("A leader was elected.");
    if (column.hasOutage)
        lines += tr("The connection or quorum was lost.");
    if (column.hasGap)
        lines += tr("Not observed: events are missing here.");
    else if (series && series->counts[index] < 0)
        lines += tr("Not observed: nothing is recorded for this registry here.");
    else if (!column.when.isExact())
        lines += tr("Not observed: etcd has kept the order of the events, but not their times.");
    if (m_form == Form::Rows)
        lines += tr("Click for the instances of a moment, or drag for the events of a span.");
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
