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

/// The word for the tile's sign, unless its text has it.
static QString spokenTileState(const WallTile::Content &content)
{
    if (content.name.isEmpty() || content.state == InstanceState::Drained) // "Finished"
        return {};
    const QString word =
        content.state == InstanceState::Late ? WallTile::tr("Degraded") : stateName(content.state);
    return content.text.startsWith(word) ? QString() : word;
}

static QFont shrunkToFit(QFont font, const QString &text, double width)
{
    constexpr double minShare = 0.67;
    if (const double share = width / (Theme::textWidth(font, text) + 1); share < 1)
        font.setPixelSize(int(QFontInfo(font).pixelSize() * std::max(share * 0.97, minShare)));
    return font;
}

static WallTile::Line elidedTileLine(const QFont &base, const QString &text, double width)
{
    const QFont font = shrunkToFit(base, text, width);
    return {QFontMetricsF(font).elidedText(text, Qt::ElideRight, width), font};
}

static WallTile::Line distinctTileLine(const QFont &base, const QString &text, double width,
                                       const QStringList &others)
{
    const QFont font = shrunkToFit(base, text, width);
    return {Theme::shortened(font, text, int(width), Shortener(others)), font};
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
        QStringList parts{content.place, content.name, spokenTileState(content), content.text,
                          content.news};
        parts.removeAll(QString());
        setText(parts.join(tr(", "))); // it is read out, and painted below
        update();
    }
    QLabel::show();
}

void WallTile::setOthers(const QStringList &names, const QStringList &places)
{
    if (m_names == names && m_places == places)
        return;
    m_names = names;
    m_places = places;
    update();
}

double WallTile::textRoom() const
{
    return width() - 2 * Measures::gap() * Measures::scaleOf(font());
}

WallTile::Line WallTile::nameLine() const
{
    return distinctTileLine(nameFont(), m_content.name, textRoom(), m_names);
}

WallTile::Line WallTile::placeLine() const
{
    QStringList parts{m_content.place, m_content.news};
    parts.removeAll(QString());
    const Line both = elidedTileLine(font(), parts.join(u" · "), textRoom());
    const bool hasWholePlace =
        m_content.place.isEmpty() || both.text.startsWith(QString(m_content.place + u" · "_s));
    return hasWholePlace ? both : distinctTileLine(font(), m_content.place, textRoom(), m_places);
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

    const bool isDown = m_content.state == InstanceState::Down;
    QColor ground = Theme::color(isDown ? Theme::Role::ErrorBase : Theme::Role::Base, palette);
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

    const double lineHeight = Measures::units(16) * scale, nameHeight = lineHeight * 4 / 3;
    QRectF line(padding, (height() - nameHeight) / 2 - lineHeight, width() - 2 * padding,
                nameHeight);
    const auto paintLine = [&](const Line &shown, const QColor &color) {
        painter.setFont(shown.font);
        painter.setPen(color);
        painter.drawText(line, Qt::AlignVCenter, shown.text);
    };
    paintLine(nameLine(), Theme::color(Theme::Role::Text, palette));

    line.setTop(line.bottom());
    line.setHeight(lineHeight);
    const QRectF last = line.translated(0, lineHeight);
    QRectF sign = line;
    sign.setWidth(Measures::signWidth() * scale);
    Theme::paintState(painter, sign, m_content.state, palette, scale);
    line.setLeft(line.left() + Measures::signColumn() * scale);
    paintLine(elidedTileLine(font(), m_content.text, line.width()),
              isWell ? Theme::color(Theme::Role::Text, palette) : ink);
    line = last;
    paintLine(placeLine(), Theme::color(Theme::Role::Dim, palette));
}

} // namespace EtcdRegistry
