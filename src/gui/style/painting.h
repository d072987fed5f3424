// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/shortener.h"
#include "model/rows/instancestate.h"

#include <Qt>

class QFont;
class QPainter;
class QPalette;
class QRectF;
class QString;

/// Paints signs and numbers for widgets and delegates, so that they look the same everywhere.
namespace EtcdRegistry::Theme {

/// Paints the sign of a state (disc, triangle, ...) centred in the rectangle, nearly as wide as
/// Measures::signWidth(), or `scale` times that.
void paintState(QPainter &painter, const QRectF &rect, InstanceState state, const QPalette &palette,
                double scale = 1);

/// Paints the ring that marks a deploy or another ordinary change.
void paintChange(QPainter &painter, const QRectF &rect, const QPalette &palette);

/// The width of one line. Recent results are cached, because shaping text is most of the cost of a
/// layout or a repaint. Main thread only.
double textWidth(const QFont &font, const QString &text);
/// The text, cut with an ellipsis if it is wider than `width` in the painter's font.
QString elided(const QPainter &painter, const QString &text, int width);
/// The text, without what it shares with `others` if it is wider than `width` pixels.
QString shortened(const QFont &font, const QString &text, int width, const Shortener &others,
                  Shortener::Keep keep = Shortener::Keep::Ends);
/// The same for a fact, which may be a phrase such as "14:17:05, when this app connected". A
/// phrase keeps its start.
QString shortenedFact(const QFont &font, const QString &text, int width, const Shortener &others);

/// Draws one line of text in which all digits are equally wide, so that a running time does not
/// jitter: Qt 6.4 can't ask a font for its tabular figures. Uses the painter's font and pen, and
/// centres the text vertically. Of the alignment only Qt::AlignRight matters.
void drawFigures(QPainter &painter, const QRectF &rect, Qt::Alignment alignment,
                 const QString &text);

} // namespace EtcdRegistry::Theme
