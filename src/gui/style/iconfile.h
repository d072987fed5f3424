// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QColor;
class QPainter;
class QRectF;

/// The icons are SVG files. The Windows build has no Qt Svg, and embeds them as PNG files.
namespace EtcdRegistry::Theme {

QString iconFile(QLatin1StringView name);

/// A monochrome icon is painted in the colour `ink`.
void paintIconFile(QPainter &painter, const QRectF &rect, const QString &path, const QColor &ink);

} // namespace EtcdRegistry::Theme
