// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/timeline.h"

#include <QBrush>
#include <QCoreApplication>
#include <QRect>

class QPainter;
class QPalette;

namespace EtcdRegistry {

/// Paints the columns of a Timeline into an area. A short-lived helper of TimelineView, which
/// supplies all that it refers to.
class TimelineChart
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::TimelineView)
public:
    TimelineChart(const Timeline &timeline, const QRect &area, const QPalette &palette)
        : m_columns(timeline.columns)
        , m_area(area)
        , m_palette(palette)
    {}

    const QRect &area() const { return m_area; }
    double xOf(qsizetype column) const; ///< its left edge
    qsizetype columnAt(int x) const;

    /// The times, in a row that begins at `axisTop`, and what concerns all services.
    void paintGround(QPainter &painter, int axisTop) const;
    void paintSeries(QPainter &painter, const Timeline::Series &series, int top) const;
    /// Only what these series and the ground have.
    void paintLegend(QPainter &painter, const QList<const Timeline::Series *> &shown,
                     int top) const;

private:
    void paintAxis(QPainter &painter, int top) const;
    void paintMark(QPainter &painter, Timeline::Mark mark, QPointF center) const;
    void paintBar(QPainter &painter, const QRect &cell, ServiceState state, double share) const;
    void paintClusterLine(QPainter &painter, int x, int top, int bottom, bool isOutage) const;
    QColor shade(float alpha) const;
    QBrush hatching() const; ///< for what is not known, whatever the reason

    const QList<Timeline::Column> &m_columns;
    const QRect m_area;
    const QPalette &m_palette;
};

} // namespace EtcdRegistry
