// SPDX-License-Identifier: MIT
#include "gui/style/painting.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QCache>
#include <QFontMetricsF>
#include <QPainter>

namespace EtcdRegistry::Theme {

namespace {

void paintCross(QPainter &painter, const QColor &ink)
{
    painter.setPen(QPen(ink, 2, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(-4, -4), QPointF(4, 4));
    painter.drawLine(QPointF(-4, 4), QPointF(4, -4));
}

} // namespace

void paintState(QPainter &painter, const QRectF &rect, InstanceState state, const QPalette &palette,
                double scale)
{
    const QColor ink = color(state, palette);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(rect.center());
    painter.scale(scale * Measures::unit(), scale * Measures::unit());
    painter.setPen(Qt::NoPen);
    painter.setBrush(ink);
    switch (state) {
    case InstanceState::Alive:
        painter.drawEllipse(QPointF(), 4.5, 4.5);
        break;
    case InstanceState::Late:
        painter.drawPolygon(QPolygonF{QPointF(0, -5), QPointF(5.5, 4.5), QPointF(-5.5, 4.5)});
        break;
    case InstanceState::Expiring:
        painter.drawPie(QRectF(-4.5, -4.5, 9, 9), 90 * 16, -120 * 16);
        painter.setPen(QPen(ink, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(), 4.5, 4.5);
        break;
    case InstanceState::NoTtl:
        painter.setPen(QPen(ink, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(-2.5, 0), 3, 3);
        painter.drawEllipse(QPointF(2.5, 0), 3, 3);
        break;
    case InstanceState::Broken:
        paintCross(painter, ink);
        break;
    case InstanceState::Failed:
        painter.drawPolygon(QPolygonF{QPointF(0, 5), QPointF(5.5, -4.5), QPointF(-5.5, -4.5)});
        break;
    case InstanceState::Unreachable:
        painter.setPen(QPen(ink, 1.8));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(), 4.6, 4.6);
        painter.drawLine(QPointF(-3, 3), QPointF(3, -3));
        break;
    case InstanceState::Down:
        painter.drawPolygon(QPolygonF{QPointF(-2.3, -5.5), QPointF(2.3, -5.5), QPointF(5.5, -2.3),
                                      QPointF(5.5, 2.3), QPointF(2.3, 5.5), QPointF(-2.3, 5.5),
                                      QPointF(-5.5, 2.3), QPointF(-5.5, -2.3)});
        painter.scale(0.65, 0.65);
        paintCross(painter, color(Role::Base, palette));
        break;
    case InstanceState::Drained:
    case InstanceState::Unchecked:
        painter.setPen(QPen(ink, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(), 4.5, 4.5);
        if (state == InstanceState::Drained)
            painter.drawLine(QPointF(-1.75, 0), QPointF(1.75, 0));
        break;
    case InstanceState::Question:
        painter.setPen(QPen(ink, 1.2, Qt::SolidLine, Qt::RoundCap));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(QPointF(), 5.4, 5.4);
        painter.drawArc(QRectF(-1.8, -3.2, 3.6, 3.6), 180 * 16, -270 * 16);
        painter.drawPoint(QPointF(0, 2.7));
        break;
    case InstanceState::Paused:
        painter.drawRect(QRectF(-3.5, -4, 2.5, 8));
        painter.drawRect(QRectF(1, -4, 2.5, 8));
        break;
    }
    painter.restore();
}

void paintChange(QPainter &painter, const QRectF &rect, const QPalette &palette)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(color(Role::Accent, palette), 1.6 * Measures::unit()));
    painter.setBrush(color(Role::Base, palette));
    painter.drawEllipse(rect.center(), Measures::units(4), Measures::units(4));
    painter.restore();
}

double textWidth(const QFont &font, const QString &text)
{
    constexpr qsizetype maxCharacters = 100'000;
    static QCache<std::pair<size_t, QString>, double> widths(maxCharacters);
    // The hash of a font leaves out a size in points.
    const std::pair key(qHashMulti(0, font, font.pointSizeF()), text);
    if (const double *known = widths.object(key))
        return *known;
    const double width = QFontMetricsF(font).horizontalAdvance(text);
    widths.insert(key, new double(width), text.size() + 1);
    return width;
}

QString elided(const QPainter &painter, const QString &text, int width)
{
    return textWidth(painter.font(), text) <= width
               ? text
               : painter.fontMetrics().elidedText(text, Qt::ElideRight, width);
}

QString shortened(const QFont &font, const QString &text, int width, const Shortener &others,
                  Shortener::Keep keep)
{
    return others.shortened(
        text, [&](const QString &form) { return textWidth(font, form) <= width; }, keep);
}

QString shortenedFact(const QFont &font, const QString &text, int width, const Shortener &others)
{
    const bool isPhrase = text.contains(u", ") || text.contains(u'，');
    return shortened(font, text, width, others,
                     isPhrase ? Shortener::Keep::Start : Shortener::Keep::Ends);
}

void drawFigures(QPainter &painter, const QRectF &rect, Qt::Alignment alignment,
                 const QString &text)
{
    const QFontMetricsF metrics(painter.font());
    qreal figure = 0;
    for (QChar c = u'0'; c <= u'9'; c = QChar(c.unicode() + 1))
        figure = std::max(figure, metrics.horizontalAdvance(c));
    const auto widthOf = [&](QChar c) {
        return c.isDigit() ? figure : metrics.horizontalAdvance(c);
    };

    qreal x = rect.left();
    if (alignment & Qt::AlignRight) {
        x = rect.right();
        for (QChar c : text)
            x -= widthOf(c);
    }
    const qreal y = rect.center().y() + (metrics.ascent() - metrics.descent()) / 2;
    for (QChar c : text) {
        const qreal width = widthOf(c);
        painter.drawText(QPointF(x + (width - metrics.horizontalAdvance(c)) / 2, y), QString(c));
        x += width;
    }
}

} // namespace EtcdRegistry::Theme
