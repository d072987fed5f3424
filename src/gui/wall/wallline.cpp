// SPDX-License-Identifier: MIT
#include "gui/wall/wallline.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

#include <cmath>

namespace EtcdRegistry {

WallLine::WallLine(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
}

void WallLine::say(std::optional<InstanceState> sign, const QString &text)
{
    if (std::exchange(m_sign, sign) != sign)
        update();
    setText(plainLine(text));
}

void WallLine::setUrgent(bool isUrgent)
{
    if (std::exchange(m_isUrgent, isUrgent) != isUrgent)
        update();
}

void WallLine::setOpacity(double opacity)
{
    if (std::exchange(m_opacity, opacity) != opacity)
        update();
}

QSize WallLine::sizeHint() const
{
    const double scale = Measures::scaleOf(font());
    const double width = fontMetrics().horizontalAdvance(text())
                         + (Measures::signColumn() + 2 * Measures::gap()) * scale;
    return {int(std::ceil(width)),
            (wordWrap() ? 2 : 1) * fontMetrics().height() + int(2 * Measures::narrowGap() * scale)};
}

QSize WallLine::minimumSizeHint() const
{
    return {0, sizeHint().height()};
}

void WallLine::paintEvent(QPaintEvent *)
{
    const double scale = Measures::scaleOf(font());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(m_opacity);
    if (m_isUrgent && m_sign) {
        QColor ground = Theme::color(*m_sign, palette());
        ground.setAlphaF(0.2f);
        painter.setPen(Qt::NoPen);
        painter.setBrush(ground);
        painter.drawRoundedRect(rect(), Measures::cornerRadius() * scale,
                                Measures::cornerRadius() * scale);
    }
    QRectF room = QRectF(rect()).adjusted(Measures::gap() * scale, 0, -Measures::gap() * scale, 0);
    if (m_sign) {
        QRectF place = room;
        place.setWidth(Measures::signWidth() * scale);
        Theme::paintState(painter, place, *m_sign, palette(), scale);
    }
    room.setLeft(room.left() + Measures::signColumn() * scale);
    painter.setPen(palette().color(foregroundRole()));
    const double lines = wordWrap() ? 1.75 : 1; // wrapping leaves part of the first line empty
    painter.drawText(room,
                     int(Qt::AlignVCenter | alignment()) | (wordWrap() ? Qt::TextWordWrap : 0),
                     fontMetrics().elidedText(text(), Qt::ElideRight, int(lines * room.width())));
}

} // namespace EtcdRegistry
