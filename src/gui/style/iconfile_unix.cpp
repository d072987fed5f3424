// SPDX-License-Identifier: MIT
#include "gui/style/iconfile.h"

#include <QColor>
#include <QFile>
#include <QSvgRenderer>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Theme {

QString iconFile(QLatin1StringView name)
{
    return u":/icons/%1.svg"_s.arg(name);
}

void paintIconFile(QPainter &painter, const QRectF &rect, const QString &path, const QColor &ink)
{
    if (QFile file(path); file.open(QFile::ReadOnly))
        QSvgRenderer(file.readAll().replace("currentColor", ink.name().toLatin1()))
            .render(&painter, rect);
}

} // namespace EtcdRegistry::Theme
