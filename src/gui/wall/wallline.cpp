// SPDX-License-Identifier: MIT
#include "gui/wall/wallline.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>
#include <QTextLayout>
#include <QtMath>

namespace EtcdRegistry {

WallLine::WallLine(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
}

void WallLine::say(std::optional<InstanceState> sign, const QString &text, const QString &brief)
{
    if (std::exchange(m_brief, brief) != brief)
        update();
    if (std::exchange(m_sign, sign) != sign) {
        updateGeometry();
        update();
    }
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

/// The room beside the text: for the sign, and for the ground of an urgent or wrapping line.
QMarginsF WallLine::textMargins() const
{
    const double scale = Measures::scaleOf(font());
    const double padding = m_isUrgent || wordWrap() ? Measures::gap() * scale : 0;
    return {padding + (m_sign ? Measures::signColumn() * scale : 0), 0, padding, 0};
}

/// One line or two. The last may be too long.
QStringList WallLine::wrapped(const QString &text, double width) const
{
    if (!wordWrap() || text.isEmpty())
        return {text};
    QTextLayout layout(text, font());
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(width);
    layout.endLayout();
    if (first.textLength() == text.size())
        return {text};
    return {text.first(first.textLength()).trimmed(), text.sliced(first.textLength())};
}

QSize WallLine::sizeHint() const
{
    const int needed =
        qCeil(QSizeF(Theme::textWidth(font(), text()), 0).grownBy(textMargins()).width());
    const double padding =
        (wordWrap() ? Measures::gap() : Measures::hairGap()) * Measures::scaleOf(font());
    return {needed + 1,
            (wordWrap() && needed >= width() ? 2 : 1) * fontMetrics().height() + int(2 * padding)};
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
        using enum Theme::Role;
        const bool isOutage = m_sign == InstanceState::Down || m_sign == InstanceState::Broken;
        painter.setPen(Qt::NoPen);
        painter.setBrush(Theme::color(isOutage                        ? ErrorBase
                                      : m_sign == InstanceState::Late ? WarningBase
                                                                      : Line,
                                      palette()));
        painter.drawRoundedRect(rect(), Measures::cornerRadius() * scale,
                                Measures::cornerRadius() * scale);
    }
    const QRectF room = QRectF(rect()).marginsRemoved(textMargins());
    if (m_sign)
        Theme::paintState(painter,
                          QRectF(room.left() - Measures::signColumn() * scale, 0,
                                 Measures::signWidth() * scale, height()),
                          *m_sign, palette(), scale);
    painter.setPen(palette().color(foregroundRole()));
    QStringList lines = wrapped(text(), room.width());
    if (!m_brief.isEmpty() && Theme::textWidth(font(), lines.constLast()) > room.width())
        lines = wrapped(plainLine(m_brief), room.width());
    lines.last() = fontMetrics().elidedText(lines.constLast(), Qt::ElideRight, qCeil(room.width()));
    painter.drawText(room, int(Qt::AlignVCenter | alignment()), lines.join(u'\n'));
}

} // namespace EtcdRegistry
