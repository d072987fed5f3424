// SPDX-License-Identifier: MIT
#pragma once

#include "gui/history/servicelabels.h"
#include "gui/history/timelinechart.h"

#include <QAbstractScrollArea>

namespace EtcdRegistry {

/// Charts a Timeline, one row per service. The affected services lead, and the others are folded. A
/// click or an arrow key selects a moment; dragging or Shift with an arrow key selects a span.
class TimelineView : public QAbstractScrollArea
{
    Q_OBJECT
public:
    /// Bar: only the bar of one service, with the times below it. A click activates it, and selects
    /// nothing.
    enum class Form : quint8 { Rows, Bar };

    explicit TimelineView(Form form = Form::Rows, QWidget *parent = nullptr);

    /// Clears the selection. `affected`: empty for those that had trouble.
    void setTimeline(Timeline timeline, const RegistryTitles &titles,
                     const QList<ServiceId> &affected = {});
    void setPlaceholder(const QString &text); ///< shown without services
    void resetFolds();
    void clearSelection(); ///< without a signal
    const Timeline &timeline() const { return m_timeline; }
    QStringList rowTexts() const; ///< the names of the services and the titles of the folds
    QRect barRect(qsizetype row) const;

    bool hasSelection() const { return m_anchor >= 0; }
    /// The first and the last selected column.
    std::pair<qsizetype, qsizetype> selection() const
    {
        return {std::min(m_anchor, m_cursor), std::max(m_anchor, m_cursor)};
    }
    std::optional<ServiceId> selectedService() const; ///< no value: the selection is of all
    QStringList incidentsAt(const ServiceId &service, qsizetype column) const; ///< sentences

    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void selectionChanged();
    void activated(); ///< the selection, by the mouse or by Enter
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
    struct Line
    {
        const Timeline::Series *series = nullptr; ///< null: it is a fold
        bool *isOpen = nullptr;
        QString title{};
    };

    int visibleRows() const;
    TimelineChart chart() const;
    qsizetype rowAt(int y) const; ///< -1: none
    const Timeline::Series *seriesAt(qsizetype row) const;
    QString toolTipAt(QPoint position) const;
    void arrange();
    bool toggle(qsizetype row); ///< false: it is no fold
    void setCurrentRow(qsizetype row);
    void paintLine(QPainter &painter, const TimelineChart &chart, qsizetype row) const;
    void paintSelection(QPainter &painter, const TimelineChart &chart) const;

    const Form m_form;
    Timeline m_timeline;
    QList<const Timeline::Series *> m_affected;
    QList<const Timeline::Series *> m_others;
    QList<Line> m_lines;
    ServiceLabels m_labels;
    QString m_placeholder;
    double m_labelWidth = 0; ///< in units
    bool m_showsAllAffected = false;
    bool m_showsOthers = false;
    qsizetype m_row = -1;
    qsizetype m_anchor = -1;
    qsizetype m_cursor = -1;
    bool m_isDragging = false;
};

} // namespace EtcdRegistry
