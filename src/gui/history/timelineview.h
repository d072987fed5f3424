// SPDX-License-Identifier: MIT
#pragma once

#include "gui/history/servicelabels.h"
#include "model/history/timeline.h"

#include <QAbstractScrollArea>

namespace EtcdRegistry {

/// Charts a Timeline, one row per service. A click or an arrow key selects a moment; dragging or
/// Shift with an arrow key selects a span.
class TimelineView : public QAbstractScrollArea
{
    Q_OBJECT
public:
    explicit TimelineView(QWidget *parent = nullptr);

    void setTimeline(Timeline timeline, const RegistryTitles &titles); ///< and clearSelection()
    void clearSelection();                                             ///< without a signal
    const Timeline &timeline() const { return m_timeline; }
    bool hasSelection() const { return m_anchor >= 0; }
    void select(qsizetype anchor, qsizetype cursor); ///< columns; -1: none
    /// The first and the last selected column.
    std::pair<qsizetype, qsizetype> selection() const
    {
        return {std::min(m_anchor, m_cursor), std::max(m_anchor, m_cursor)};
    }

    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void selectionChanged();
    void serviceActivated(const EtcdRegistry::ServiceId &service);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool viewportEvent(QEvent *event) override;

private:
    QRect chartRect() const; ///< of all rows, without the axis and the names
    double xOf(qsizetype column) const;
    qsizetype columnAt(int x) const;
    const Timeline::Series *seriesAt(int y) const;
    QString toolTipAt(QPoint position) const;
    void updateScrollBar();
    void paintStretches(QPainter &painter) const;
    void paintAxis(QPainter &painter) const;
    void paintMarkers(QPainter &painter) const;
    void paintIncidents(QPainter &painter) const;
    void paintMark(QPainter &painter, EventRole mark, QPointF center) const;
    void paintSeries(QPainter &painter, const Timeline::Series &series, int top) const;

    Timeline m_timeline;
    ServiceLabels m_labels;
    double m_labelWidth = 0; ///< in units
    qsizetype m_anchor = -1;
    qsizetype m_cursor = -1;
    bool m_isDragging = false;
};

} // namespace EtcdRegistry
