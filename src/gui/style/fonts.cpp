// SPDX-License-Identifier: MIT
#include "gui/style/fonts.h"

#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>
#include <QSize>

#include <algorithm>

namespace EtcdRegistry::Theme {

QFont documentFont()
{
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    const double size = QFontInfo(QApplication::font()).pointSizeF();
    if (QFontInfo(font).pointSizeF() < size)
        font.setPointSizeF(size);
    return font;
}

QFont smallFont(const QFont &base)
{
    QFont font = base;
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() - 1);
    else
        font.setPixelSize(font.pixelSize() - 1);
    return font;
}

QFont titleFont(const QFont &base)
{
    constexpr double scale = 1.55;
    QFont font = base;
    font.setWeight(QFont::DemiBold);
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * scale);
    else
        font.setPixelSize(qRound(font.pixelSize() * scale));
    return font;
}

QFont farFont(const QSize &window)
{
    constexpr int lines = 33; // of text, one below the other
    QFont font = QApplication::font();
    const int height = std::min(window.height(), window.width() * 9 / 16);
    font.setPixelSize(height / lines + 1); // rounding down would make names too small
    return font;
}

} // namespace EtcdRegistry::Theme
