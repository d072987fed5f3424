// SPDX-License-Identifier: MIT
#include "gui/style/icons.h"

#include "gui/style/colors.h"
#include "gui/style/iconfile.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QFile>
#include <QGuiApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPixmapCache>

#include <functional>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Theme {

namespace {

class ThemedIconEngine : public QIconEngine
{
public:
    using Draw = std::function<void(QPainter &painter, const QRectF &rect, const QColor &ink)>;

    ThemedIconEngine(QString name, Draw draw)
        : m_name(std::move(name))
        , m_draw(std::move(draw))
    {}

    QIconEngine *clone() const override { return new ThemedIconEngine(m_name, m_draw); }

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State state) override
    {
        painter->drawPixmap(
            rect, pixmap(rect.size() * painter->device()->devicePixelRatio(), mode, state));
    }

    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State state) override
    {
        const QPalette colors = QGuiApplication::palette();
        const QColor ink = mode == QIcon::Disabled
                               ? colors.color(QPalette::Disabled, QPalette::Text)
                               : color(state == QIcon::On ? Role::Accent : Role::Text, colors);
        const int side = std::min(size.width(), size.height());
        // A wider icon has room at its sides: Qt leaves almost none between an icon and its label.
        const QString key = u"icon %1 %2 %3 %4"_s.arg(m_name, ink.name(), QString::number(side),
                                                      QString::number(size.width()));
        QPixmap picture;
        if (side <= 0 || QPixmapCache::find(key, &picture))
            return picture;
        picture = QPixmap(size.width(), side);
        picture.fill(Qt::transparent);
        QPainter painter(&picture);
        m_draw(painter, QRect((size.width() - side) / 2, 0, side, side), ink);
        painter.end();
        QPixmapCache::insert(key, picture);
        return picture;
    }

private:
    QString m_name;
    Draw m_draw;
};

} // namespace

QIcon icon(QLatin1StringView name)
{
    const QString path = iconFile(name);
    Q_ASSERT(QFile::exists(path));
    return QIcon(new ThemedIconEngine(
        path, [path](QPainter &painter, const QRectF &rect, const QColor &ink) {
            paintIconFile(painter, rect, path, ink);
        }));
}

QIcon stateIcon(InstanceState state)
{
    return QIcon(new ThemedIconEngine(
        stateWord(state), [state](QPainter &painter, const QRectF &rect, const QColor &) {
            paintState(painter, rect, state, QGuiApplication::palette(),
                       rect.width() / iconSize().width());
        }));
}

QIcon applicationIcon()
{
    return icon("etcd-registry-browser"_L1);
}

QSize iconSize()
{
    return {Measures::units(16), Measures::units(16)};
}

} // namespace EtcdRegistry::Theme
