// SPDX-License-Identifier: MIT
#include "gui/wall/walltile.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>
#include <QtMath>

#include <algorithm>

namespace EtcdRegistry {

static constexpr int lightSteps = 20;

/// The word for the tile's sign, unless its text has it.
static QString spokenTileState(const WallTile::Content &content)
{
    if (content.state == InstanceState::Drained) // "Deregistered"
        return {};
    const QString word =
        content.state == InstanceState::Late ? WallTile::tr("Degraded") : stateName(content.state);
    return content.texts.constFirst().startsWith(word) ? QString() : word;
}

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
        QStringList parts{content.place, content.name, spokenTileState(content),
                          content.texts.constFirst()};
        parts.removeAll(QString());
        setText(parts.join(tr(", "))); // it is read out, and painted below
        update();
    }
    QLabel::show();
}

void WallTile::setTitle(const NameFitter::Texts &title)
{
    if (m_title.name != title.name || m_title.place != title.place)
        update();
    m_title = title;
}

void WallTile::light()
{
    if (m_light.state() != QAbstractAnimation::Running) // one change may be told in two parts
        m_light.start();
}

QSize WallTile::least(const QFont &font, bool isLarge)
{
    const int em = font.pixelSize();
    return isLarge ? QSize(em * 12, em * 7 / 2) : QSize(em * 19 / 2, em * 13 / 6);
}

int WallTile::titleMargins(const QFont &font, bool isLarge)
{
    return qCeil(Measures::scaleOf(font)
                 * (2 * Measures::gap() + (isLarge ? 0 : Measures::signColumn())));
}

void WallTile::paintEvent(QPaintEvent *)
{
    double scale = Measures::scaleOf(font());
    const QPalette palette = Theme::pale(this->palette(), m_content.isPale);
    const QColor ink = Theme::color(m_content.state, palette);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    const bool isDown = m_content.state == InstanceState::Down;
    QColor ground = Theme::color(isDown ? Theme::Role::ErrorBase : Theme::Role::Base, palette);
    const QRectF frame = QRectF(rect()).adjusted(1, 1, -1, -1);
    painter.setPen(m_content.isLarge ? QPen(ink, std::min(scale, 2.0))
                                     : QPen(Theme::color(Theme::Role::Line, palette), 1));
    painter.setBrush(ground);
    const double corner = Measures::cornerRadius() * scale;
    painter.drawRoundedRect(frame, corner, corner);
    if (m_light.state() == QAbstractAnimation::Running) {
        ground = ink;
        ground.setAlphaF(m_light.currentValue().toFloat() / lightSteps / 3);
        painter.setBrush(ground);
        painter.drawRoundedRect(frame, corner, corner);
    }

    const double padding = Measures::gap() * scale;
    QRectF title = QRectF(rect()).adjusted(padding, 0, -padding, 0);
    QRectF status = title;
    QFont plain = font();
    plain.setWeight(QFont::Normal);
    if (m_content.isLarge) {
        title.adjust(0, height() * 0.1, 0, -height() * 0.48);
        status.adjust(0, height() * 0.5, 0, -height() * 0.1);
        plain.setPixelSize(plain.pixelSize() * 5 / 6);
        scale = Measures::scaleOf(plain);
    }
    Theme::paintState(
        painter, QRectF(status.topLeft(), QSizeF(Measures::signWidth() * scale, status.height())),
        m_content.state, palette, scale);
    status.setLeft(status.left() + Measures::signColumn() * scale);
    if (!m_content.isLarge)
        title = status;

    const QFontMetricsF metrics(font());
    const QPointF start(title.left(),
                        title.center().y() + (metrics.ascent() - metrics.descent()) / 2);
    painter.setPen(Theme::color(Theme::Role::Text, palette));
    painter.drawText(start, m_title.name);
    painter.setFont(m_content.isLarge ? plain : Theme::smallFont(plain));
    painter.setPen(Theme::color(Theme::Role::Dim, palette));
    painter.drawText(start + QPointF(Theme::textWidth(font(), m_title.name) + Measures::gap(), 0),
                     m_title.place);
    if (!m_content.isLarge)
        return;
    const auto fitting = std::find_if(
        m_content.texts.cbegin(), m_content.texts.cend() - 1,
        [&](const QString &text) { return Theme::textWidth(plain, text) <= status.width(); });
    painter.setPen(ink);
    painter.drawText(status, Qt::AlignVCenter,
                     Theme::elided(painter, *fitting, qCeil(status.width())));
}

} // namespace EtcdRegistry
