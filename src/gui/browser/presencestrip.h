// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/presence.h"

#include <QDateTime>
#include <QWidget>

namespace EtcdRegistry {

/// Shows the last hour of an instance as a strip of half minutes: there, late, gone, or not known.
class PresenceStrip : public QWidget
{
    Q_OBJECT
public:
    explicit PresenceStrip(QWidget *parent = nullptr);

    /// `end`: of the last step. `pale`: having been there does not mean that the instance is well.
    void setSteps(const Presence::Steps &steps, const QDateTime &end, bool pale = false);

    QString textAt(int x) const; ///< the tool tip at this place

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    bool event(QEvent *event) override;

private:
    Presence::Steps m_steps{};
    QDateTime m_end;
    bool m_isPale = false;
};

} // namespace EtcdRegistry
