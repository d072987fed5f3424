// SPDX-License-Identifier: MIT
#include "gui/wall/walltile.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static constexpr int lightSteps = 20;

WallTile::WallTile(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    m_light.setStartValue(lightSteps);
    m_light.setEndValue(0);
    m_light.setDuration(2000); // ms: longer than a row's, as one looks at the wall now and then
    connect(&m_light, &QVariantAnimation::valueChanged, this, [this] { update(); });
}

void WallTile::show(const Content &content)
{
    if (m_content != content) {
        m_content = content;
        QStringList parts{content.nameSpace, content.name, content.text, content.news};
        parts.removeAll(QString());
        setText(parts.join(tr(", "))); // it is read out, and painted below
        update();
    }
    QLabel::show();
}

void WallTile::light()
{
    if (m_light.state() != QAbstractAnimation::Running) // one change may be told in two parts
        m_light.start();
}

QSize WallTile::least(const QFont &font)
{
    const double scale = Measures::scaleOf(font);
    return {int(Measures::units(150) * scale), int(Measures::units(62) * scale)};
}

QFont WallTile::nameFont() const
{
    QFont large = font();
    large.setPixelSize(QFontInfo(large).pixelSize() * 4 / 3);
    large.setWeight(QFont::DemiBold);
    return large;
}

void WallTile::paintEvent(QPaintEvent *)
{
    const double scale = Measures::scaleOf(font());
    const double padding = Measures::gap() * scale;
    const QPalette palette = Theme::pale(this->palette(), m_content.isPale);
    const QColor ink = Theme::color(m_content.state, palette);
    const bool isWell = m_content.state == InstanceState::Alive;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    QColor ground = Theme::color(Theme::Role::Base, palette);
    const QRectF frame = QRectF(rect()).adjusted(1, 1, -1, -1);
    painter.setPen(isWell ? QPen(Theme::color(Theme::Role::Line, palette), 1) : QPen(ink, scale));
    painter.setBrush(ground);
    const double corner = Measures::cornerRadius() * scale;
    painter.drawRoundedRect(frame, corner, corner);
    if (m_light.state() == QAbstractAnimation::Running) {
        ground = ink;
        ground.setAlphaF(m_light.currentValue().toFloat() / lightSteps / 3);
        painter.setBrush(ground);
        painter.drawRoundedRect(frame, corner, corner);
    }

    if (m_content.name.isEmpty()) {
        painter.setPen(isWell ? Theme::color(Theme::Role::Dim, palette) : ink);
        painter.drawText(frame.adjusted(padding, 0, -padding, 0),
                         int(Qt::AlignCenter) | Qt::TextWordWrap, m_content.text);
        return;
    }

    const QFont large = nameFont();
    const QFontMetricsF metrics(font());
    const double lineHeight = Measures::units(16) * scale, nameHeight = lineHeight * 4 / 3;
    QRectF line(padding, (height() - nameHeight) / 2 - lineHeight, width() - 2 * padding,
                nameHeight);
    const auto text = [&](const QString &text, const QColor &color, Qt::Alignment alignment = {}) {
        painter.save();
        // A line shrinks before it is cut; the name, whose font is larger, shrinks further.
        if (const double share = line.width() / (Theme::textWidth(painter.font(), text) + 1);
            share < 1) {
            QFont smaller = painter.font();
            const double least = smaller.weight() == large.weight() ? 0.4 : 0.67;
            smaller.setPixelSize(
                int(QFontInfo(smaller).pixelSize() * std::max(share * 0.97, least)));
            painter.setFont(smaller);
        }
        painter.setPen(color);
        painter.drawText(
            line, int(Qt::AlignVCenter | alignment),
            QFontMetricsF(painter.font()).elidedText(text, Qt::ElideRight, line.width()));
        painter.restore();
    };

    QRectF sign = line;
    sign.setWidth(Measures::signWidth() * scale * 5 / 4);
    Theme::paintState(painter, sign, m_content.state, palette, scale * 5 / 4);
    line.setLeft(line.left() + Measures::signColumn() * scale * 5 / 4);
    painter.setFont(large);
    text(m_content.name, Theme::color(Theme::Role::Text, palette));

    painter.setFont(font());
    line.setTop(line.bottom());
    line.setHeight(lineHeight);
    const QColor dim = Theme::color(Theme::Role::Dim, palette);
    text(m_content.text, isWell ? Theme::color(Theme::Role::Text, palette) : ink);
    const QRectF last = line.translated(0, lineHeight);
    if (!m_content.news.isEmpty()) { // else the namespace has the last line for itself
        line.setLeft(line.left() + metrics.horizontalAdvance(m_content.text) + padding);
        text(m_content.nameSpace, dim, Qt::AlignRight);
    }
    line = last;
    text(m_content.news.isEmpty() ? m_content.nameSpace : m_content.news, dim);
}

} // namespace EtcdRegistry
