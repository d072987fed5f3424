// SPDX-License-Identifier: MIT
#pragma once

#include "gui/tour/tourtarget.h"

#include <QDateTime>
#include <QPointer>
#include <QSet>
#include <QTimer>

namespace EtcdRegistry {

class SessionPage;
class TourBubble;
class TourPointer;

/// The guided tour of a page: it points at one thing after the other and waits until the user has
/// done what it says. The steps are data, see resources/tour/tour.json. On a real cluster there are
/// only those that change nothing.
class Tour : public QObject
{
    Q_OBJECT
public:
    /// The tour of this page, which owns it. It is made by the first call.
    static Tour &of(SessionPage &page);
    ~Tour() override;

    void start(); ///< at the step at which it was left
    void end();
    bool isRunning() const { return m_timer.isActive(); }

    const QList<TourStep> &steps() const { return m_steps; }
    int at() const { return m_at; } ///< the index of the present step
    bool isDone() const { return m_done.contains(m_at); }
    const TourStep::Place &place() const { return m_place; } ///< of that step
    /// What it points at; none, while a dialog is open that has nothing to do with the step.
    TourTarget target() const { return TourTarget::of(m_place, m_page); }

    void go(int steps); ///< forward, or back if it is negative; beyond the last step: ends the tour

private:
    explicit Tour(SessionPage &page);

    bool eventFilter(QObject *watched, QEvent *event) override;
    void begin();
    void releaseJournal();
    void follow();
    void show(const TourStep::Place &place);
    void reveal(const TourTarget &target);
    void tell();
    void point();
    void makeBubble(QWidget &window);
    void dropBubble();

    SessionPage &m_page;
    QList<TourStep> m_steps;
    int m_at = 0;
    QSet<int> m_done;  ///< steps
    QDateTime m_since; ///< when the step began
    TourStep::Place m_place;
    int m_hesitated = 0;           ///< how often follow() has left an earlier place for later
    QTimer m_timer;                ///< looks whether the step is done
    QPointer<TourBubble> m_bubble; ///< its window may delete it, like the next one
    QPointer<TourPointer> m_pointer;
    bool m_motionIsReduced = false;
};

} // namespace EtcdRegistry
