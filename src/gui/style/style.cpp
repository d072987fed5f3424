// SPDX-License-Identifier: MIT
#include "gui/style/style.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QPainter>
#include <QPushButton>
#include <QStyleOption>
#include <QTabBar>

namespace EtcdRegistry::Theme {

using namespace Qt::StringLiterals;

namespace {

/// Fusion outlines a check box in a darker shade of the window, which can't be seen on a dark one.
void paintCheckBox(const QStyleOption &option, QPainter &painter)
{
    const QPalette &palette = option.palette;
    const bool enabled = option.state & QStyle::State_Enabled,
               checked = option.state & QStyle::State_On;
    const QColor line = enabled ? color(checked ? Role::Accent : Role::Dim, palette)
                                : palette.color(QPalette::Disabled, QPalette::Text);
    const int side = std::min(option.rect.width(), option.rect.height()) - 1;
    const double radius = 3 * Measures::unit();
    QRectF box(0, 0, side, side);
    box.moveCenter(QRectF(option.rect).center());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(line);
    painter.setBrush(checked ? line : color(Role::Base, palette));
    painter.drawRoundedRect(box, radius, radius);
    if (checked) {
        painter.translate(box.topLeft());
        painter.scale(side / 12.0, side / 12.0);
        painter.setPen(QPen(color(Role::Base, palette), 1.6));
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(QPolygonF{QPointF(2.8, 6.2), QPointF(5, 8.5), QPointF(9.3, 3.6)});
    }
    painter.restore();
}

/// Paints a ring: that of a button inside its frame, to which the style sheet gives the colour.
void paintFocus(const QStyleOption &option, QPainter &painter, const QWidget *widget)
{
    const auto *button = qobject_cast<const QPushButton *>(widget);
    const QRectF ring = button ? button->rect().adjusted(1, 1, -1, -1) : option.rect;
    const bool onAccent = button && (button->isDefault() || button->property("primary").toBool());
    const double radius = 3 * Measures::unit();
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(color(onAccent ? Role::Base : Role::Accent, option.palette));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(ring.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

/// Paints a triangle that points down, turned clockwise. Fusion's is as small for a large font.
void paintArrow(const QStyleOption &option, QPainter &painter, int degrees)
{
    const QPalette::ColorGroup group =
        option.state & QStyle::State_Enabled ? QPalette::Active : QPalette::Disabled;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(QRectF(option.rect).center());
    painter.rotate(degrees);
    painter.scale(Measures::unit(), Measures::unit());
    painter.setPen(Qt::NoPen);
    painter.setBrush(option.palette.color(group, QPalette::ButtonText));
    painter.drawPolygon(QPolygonF{QPointF(-3.5, -1.75), QPointF(3.5, -1.75), QPointF(0, 1.75)});
    painter.restore();
}

int sortArrowWidth()
{
    return Measures::units(7);
}

/// How far the arrow of a sorted column is from where its title begins, beside which it stands.
int sortArrowOffset(const QStyleOptionHeader &header)
{
    return header.fontMetrics.horizontalAdvance(header.text) + Measures::hairGap();
}

/// The units of a metric that Fusion takes from the screen, not from the font; 0: another metric.
int unitsOf(QStyle::PixelMetric metric)
{
    switch (metric) {
    case QStyle::PM_IndicatorWidth:
    case QStyle::PM_IndicatorHeight:
    case QStyle::PM_ExclusiveIndicatorWidth:
    case QStyle::PM_ExclusiveIndicatorHeight:
        return 14;
    case QStyle::PM_SmallIconSize:
    case QStyle::PM_ButtonIconSize:
        return 16;
    case QStyle::PM_CheckBoxLabelSpacing:
    case QStyle::PM_RadioButtonLabelSpacing:
    case QStyle::PM_LayoutHorizontalSpacing:
    case QStyle::PM_LayoutVerticalSpacing:
        return 6;
    case QStyle::PM_LayoutLeftMargin:
    case QStyle::PM_LayoutTopMargin:
    case QStyle::PM_LayoutRightMargin:
    case QStyle::PM_LayoutBottomMargin:
        return 9;
    default:
        return 0;
    }
}

} // namespace

Style::Style()
    : QProxyStyle(u"Fusion"_s)
{}

void Style::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                          const QWidget *widget) const
{
    switch (element) {
    case PE_IndicatorCheckBox:
        return paintCheckBox(*option, *painter);
    case PE_FrameFocusRect:
        if (!qobject_cast<const QTabBar *>(widget)) // the style sheet gives a frame to the tab
            paintFocus(*option, *painter, widget);
        return;
    case PE_IndicatorBranch: {
        const bool isMirrored = option->direction == Qt::RightToLeft;
        if (option->state & State_Children)
            paintArrow(*option, *painter, option->state & State_Open ? 0 : isMirrored ? 90 : -90);
        return;
    }
    case PE_IndicatorHeaderArrow:
        if (const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option))
            paintArrow(*option, *painter,
                       header->sortIndicator == QStyleOptionHeader::SortUp ? 180 : 0);
        return;
    case PE_IndicatorArrowUp:
        return paintArrow(*option, *painter, 180);
    case PE_IndicatorArrowDown:
        return paintArrow(*option, *painter, 0);
    case PE_IndicatorArrowLeft:
        return paintArrow(*option, *painter, 90);
    case PE_IndicatorArrowRight:
        return paintArrow(*option, *painter, -90);
    case PE_FrameTabBarBase:
        return; // our panels have lines of their own
    default:
        return QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

/// Fusion has the arrow of a sorted column at its end, next to the title of another one.
QRect Style::subElementRect(SubElement element, const QStyleOption *option,
                            const QWidget *widget) const
{
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option);
    if (element != SE_HeaderArrow || !header)
        return QProxyStyle::subElementRect(element, option, widget);
    const QRect &section = header->rect;
    const int offset = std::min(Measures::cellPadding() + sortArrowOffset(*header),
                                section.width() - sortArrowWidth());
    const bool isRight = visualAlignment(header->direction, header->textAlignment) & Qt::AlignRight;
    const QRect arrow(section.left() + offset, section.top(), sortArrowWidth(), section.height());
    return visualRect(isRight ? Qt::RightToLeft : Qt::LeftToRight, section, arrow);
}

QSize Style::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                              const QWidget *widget) const
{
    if (type == CT_MenuBarItem) // Fusion adds the same to every font
        return size + QSize(Measures::units(16), Measures::units(5));
    const QSize fusions = QProxyStyle::sizeFromContents(type, option, size, widget);
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option);
    if (header && header->sortIndicator != QStyleOptionHeader::None)
        return {sortArrowOffset(*header) + sortArrowWidth(), fusions.height()};
    return fusions;
}

int Style::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    const int fusions = QProxyStyle::pixelMetric(metric, option, widget);
    const int units = unitsOf(metric);
    return units == 0 ? fusions : std::max(fusions, Measures::units(units));
}

} // namespace EtcdRegistry::Theme
