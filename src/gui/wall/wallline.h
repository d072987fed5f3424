// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QLabel>

#include <optional>

namespace EtcdRegistry {

/// One line of plain text on the wall, elided where room is short, after the sign of a state if
/// it has one. Its sizes follow from its font. With wordWrap() it may take two lines.
class WallLine : public QLabel
{
    Q_OBJECT
public:
    explicit WallLine(QWidget *parent = nullptr);

    void say(std::optional<InstanceState> sign, const QString &text);
    void setUrgent(bool isUrgent); ///< whether the ground has the colour of the sign
    void setOpacity(double opacity);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QMarginsF textMargins() const;

    std::optional<InstanceState> m_sign;
    bool m_isUrgent = false;
    double m_opacity = 1;
};

} // namespace EtcdRegistry
