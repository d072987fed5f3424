// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QRectF>
#include <QString>

class QWidget;

namespace EtcdRegistry {

/// A run of text as a widget has painted it.
struct PaintedText
{
    QString text;
    QRectF rect; ///< in the widget
};

QList<PaintedText> paintedTexts(QWidget &widget);
/// The runs that begin in the rectangle, from left to right. What crosses its right edge is
/// replaced with "<cut>".
QString textIn(const QList<PaintedText> &texts, const QRect &cell);

} // namespace EtcdRegistry
