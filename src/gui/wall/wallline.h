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

    /// `brief` is painted if the text does not fit. It may be elided too, so it must lead with what
    /// matters.
    void say(std::optional<InstanceState> sign, const QString &text, const QString &brief = {});
    void setUrgent(bool isUrgent); ///< whether the ground has the colour of the sign
    void setOpacity(double opacity);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QMarginsF textMargins() const;
    QStringList wrapped(const QString &text, double width) const;

    QString m_brief;
    std::optional<InstanceState> m_sign;
    bool m_isUrgent = false;
    double m_opacity = 1;
};

} // namespace EtcdRegistry
