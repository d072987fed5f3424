// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "gui/style/iconfile.h"

#include <QImage>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Theme {

QString iconFile(QLatin1StringView name)
{
    return u":/icons/%1.png"_s.arg(name);
}

void paintIconFile(QPainter &painter, const QRectF &rect, const QString &path, const QColor &ink)
{
    QImage image = QImage(path).convertToFormat(QImage::Format_ARGB32_Premultiplied);
    if (image.allGray()) {
        QPainter tint(&image);
        tint.setCompositionMode(QPainter::CompositionMode_SourceIn);
        tint.fillRect(image.rect(), ink.rgb());
    }
    // scaled() averages all pixels. QPainter would sample only a few, and break thin lines.
    painter.drawImage(
        rect, image.scaled(rect.size().toSize(), Qt::IgnoreAspectRatio, Qt::SmoothTransformation));
}

} // namespace EtcdRegistry::Theme

#endif
