// SPDX-License-Identifier: MIT
#include "gui/style/zoom.h"

#include "gui/style/measures.h"
#include "gui/style/restyle.h"
#include "gui/style/stylesheet.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>

#include <algorithm>

namespace EtcdRegistry::Theme {

QList<QPointer<QWidget>> widgets()
{
    const QWidgetList all = QApplication::allWidgets();
    return {all.begin(), all.end()};
}

/// The widgets that have a size of font of their own, and that size. One in pixels follows from the
/// size of a window.
static QList<std::pair<QPointer<QWidget>, double>> ownSizes(const QList<QPointer<QWidget>> &widgets)
{
    QList<std::pair<QPointer<QWidget>, double>> sizes;
    for (const QPointer<QWidget> &widget : widgets) {
        const QFont &font = widget->font();
        if (widget->testAttribute(Qt::WA_SetFont) && (font.resolveMask() & QFont::SizeResolved)
            && font.pointSizeF() > 0)
            sizes.emplace_back(widget, font.pointSizeF());
    }
    return sizes;
}

void zoom(QApplication &application, int percent)
{
    const double unit = Measures::unit();
    const double before = QFontInfo(QApplication::font()).pointSizeF();
    QFont font = QFontDatabase::systemFont(QFontDatabase::GeneralFont);
    const double size =
        QFontInfo(font).pointSizeF() * std::clamp(percent, leastZoom, mostZoom) / 100;
    if (percent != 100)
        font.setPointSizeF(size);
    const auto all = widgets();
    const auto sizes = ownSizes(all);
    if (font != QApplication::font()) // else it goes on to follow the desktop's
        restyle([&] { QApplication::setFont(font); });
    if (all.isEmpty())
        return;
    restyle([&] { application.setStyleSheet(styleSheet(application.palette())); });
    if (Measures::unit() == unit)
        return;
    for (const auto &[widget, ownSize] : sizes) {
        if (!widget)
            continue;
        QFont own = widget->font();
        own.setPointSizeF(ownSize * size / before);
        widget->setFont(own);
        if (const auto *area = qobject_cast<QAbstractScrollArea *>(widget))
            area->viewport()->setFont(own); // the style sheet keeps it from inheriting
    }
    for (QWidget *widget : all) {
        if (widget)
            Measures::refit(*widget, unit);
    }
}

} // namespace EtcdRegistry::Theme
