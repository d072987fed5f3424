// SPDX-License-Identifier: MIT
#include "gui/style/style.h"

#include "gui/style/colors.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"

#include <QGuiApplication>
#include <QPainter>
#include <QPushButton>
#include <QStyleOption>
#include <QTabBar>
#include <QToolButton>

namespace EtcdRegistry::Theme {

using namespace Qt::StringLiterals;

namespace {

/// Fusion outlines a check box in a darker shade of the window, which can't be seen on a dark one.
/// A radio button is the same, but round.
void paintCheckBox(const QStyleOption &option, QPainter &painter, bool isRound)
{
    const QPalette &palette = option.palette;
    const bool enabled = option.state & QStyle::State_Enabled,
               checked = option.state & QStyle::State_On;
    const QColor line = enabled ? color(checked ? Role::Accent : Role::Dim, palette)
                                : palette.color(QPalette::Disabled, QPalette::Text);
    const int side = std::min(option.rect.width(), option.rect.height()) - 1;
    const double radius = isRound ? side / 2.0 : 3 * Measures::unit();
    QRectF box(0, 0, side, side);
    box.moveCenter(QRectF(option.rect).center());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(line);
    painter.setBrush(checked ? line : color(Role::Base, palette));
    painter.drawRoundedRect(box, radius, radius);
    if (checked && isRound) {
        painter.setBrush(color(Role::Base, palette));
        painter.drawEllipse(box.center(), side / 4.0, side / 4.0);
    } else if (checked) {
        painter.translate(box.topLeft());
        painter.scale(side / 12.0, side / 12.0);
        painter.setPen(QPen(color(Role::Base, palette), 1.6));
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(QPolygonF{QPointF(2.8, 6.2), QPointF(5, 8.5), QPointF(9.3, 3.6)});
    }
    painter.restore();
}

/// The ring of a button lies inside its frame, which the style sheet colours.
void paintFocus(const QStyleOption &option, QPainter &painter, const QWidget *widget)
{
    const auto *button = qobject_cast<const QPushButton *>(widget);
    paintFocusMark(painter, button ? button->rect().adjusted(1, 1, -1, -1) : option.rect,
                   button && (button->isDefault() || button->property("primary").toBool()));
}

/// Paints a chevron that points down, turned clockwise.
void paintArrow(const QStyleOption &option, QPainter &painter, int degrees, double scale = 1)
{
    const QPalette palette = QGuiApplication::palette(); // that of a flat button is transparent
    const QColor ink = option.state & QStyle::State_Enabled
                           ? color(Role::Dim, palette)
                           : palette.color(QPalette::Disabled, QPalette::Text);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(QRectF(option.rect).center());
    painter.rotate(degrees);
    painter.scale(scale * Measures::unit(), scale * Measures::unit());
    painter.setPen(QPen(ink, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.drawPolyline(QPolygonF{QPointF(-4, -2), QPointF(0, 2), QPointF(4, -2)});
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
    case PE_IndicatorRadioButton:
        return paintCheckBox(*option, *painter, element == PE_IndicatorRadioButton);
    case PE_FrameFocusRect:
        // The style sheet gives a frame to a tab.
        if (isKeyboardInUse() && !qobject_cast<const QTabBar *>(widget))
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
                       header->sortIndicator == QStyleOptionHeader::SortUp ? 180 : 0, 0.75);
        return;
    case PE_IndicatorArrowUp:
        return paintArrow(*option, *painter, 180);
    case PE_IndicatorArrowDown:
        return paintArrow(*option, *painter, 0);
    case PE_IndicatorArrowLeft:
        return paintArrow(*option, *painter, 90);
    case PE_IndicatorArrowRight:
        return paintArrow(*option, *painter, -90);
    case PE_PanelMenu:
        painter->fillRect(option->rect, color(Role::Dim, option->palette));
        return painter->fillRect(option->rect.adjusted(1, 1, -1, -1),
                                 color(Role::Base, option->palette));
    case PE_FrameTabBarBase:
        return; // our panels have lines of their own
    default:
        return QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

void Style::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                        const QWidget *widget) const
{
    const auto *item = qstyleoption_cast<const QStyleOptionMenuItem *>(option);
    if (!item || item->menuItemType != QStyleOptionMenuItem::Separator || !item->text.isEmpty())
        return QProxyStyle::drawControl(element, option, painter, widget);
    painter->fillRect(item->rect.left() + 1, item->rect.center().y(), item->rect.width() - 2, 1,
                      color(Role::Line, item->palette));
}

/// An icon has the colour of text, which cannot be read on the primary button of a toolbar. The
/// style sheet paints that button, and calls only this function, without naming the widget.
void Style::drawItemPixmap(QPainter *painter, const QRect &rect, int alignment,
                           const QPixmap &pixmap) const
{
    const auto *button = dynamic_cast<const QToolButton *>(painter->device());
    if (!button || !button->isEnabled() || !button->property("primary").toBool() || pixmap.isNull())
        return QProxyStyle::drawItemPixmap(painter, rect, alignment, pixmap);
    QPixmap tinted = pixmap;
    QPainter ink(&tinted);
    ink.setCompositionMode(QPainter::CompositionMode_SourceIn);
    ink.fillRect(tinted.rect(), color(Role::Base, QGuiApplication::palette()));
    ink.end();
    QProxyStyle::drawItemPixmap(painter, rect, alignment, tinted);
}

int Style::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                     QStyleHintReturn *returnData) const
{
    return hint == SH_UnderlineShortcut ? int(underlinesShortcuts(widget))
                                        : QProxyStyle::styleHint(hint, option, widget, returnData);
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
