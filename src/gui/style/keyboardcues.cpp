// SPDX-License-Identifier: MIT
#include "gui/style/keyboardcues.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QKeyEvent>
#include <QMenuBar>
#include <QPainter>
#include <QStyle>
#include <QStyleFactory>

#include <memory>
#include <utility>

namespace EtcdRegistry::Theme {

using namespace Qt::StringLiterals;

namespace {

struct InputState
{
    bool usesKeyboard = false; ///< a modifier does not count, as it may belong to a click
    bool wasKeyLast = false;   ///< Alt counts, as it enters the menu bar
    bool isAltHeld = false;
};

InputState inputState;

void updateFocusMark(QWidget *widget)
{
    if (!widget || widget->property("focusMark").toBool() == inputState.usesKeyboard)
        return;
    widget->setProperty("focusMark", inputState.usesKeyboard);
    widget->style()->polish(widget); // for the style sheet to see the property
    widget->update();
    if (const auto *area = qobject_cast<QAbstractScrollArea *>(widget))
        area->viewport()->update();
}

void setKeyboardInUse(bool isInUse)
{
    if (std::exchange(inputState.usesKeyboard, isInUse) != isInUse)
        updateFocusMark(QApplication::focusWidget());
}

void setAltHeld(bool isHeld)
{
    if (std::exchange(inputState.isAltHeld, isHeld) == isHeld)
        return;
    for (const auto windows = QApplication::topLevelWidgets(); QWidget * window : windows)
        window->update();
}

void notePressedKey(int key)
{
    inputState.wasKeyLast = true;
    if (key == Qt::Key_Alt)
        setAltHeld(true);
    else if (key != Qt::Key_Shift && key != Qt::Key_Control && key != Qt::Key_Meta)
        setKeyboardInUse(true);
}

class InputTracker : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        switch (event->type()) {
        case QEvent::ShortcutOverride: // the key of a shortcut causes no KeyPress
        case QEvent::KeyPress:
            notePressedKey(static_cast<QKeyEvent *>(event)->key());
            break;
        case QEvent::KeyRelease:
            if (static_cast<QKeyEvent *>(event)->key() == Qt::Key_Alt)
                setAltHeld(false);
            break;
        case QEvent::MouseButtonPress:
            inputState.wasKeyLast = false;
            setKeyboardInUse(false);
            [[fallthrough]];
        case QEvent::ApplicationDeactivate: // after Alt+Tab, another program gets the release
            setAltHeld(false);
            break;
        case QEvent::FocusIn:
            updateFocusMark(qobject_cast<QWidget *>(watched));
            [[fallthrough]];
        case QEvent::FocusOut:
            if (auto *bar = qobject_cast<QMenuBar *>(watched))
                bar->update();
            break;
        default:
            break;
        }
        return false;
    }
};

/// Only Windows has this setting. Elsewhere, Qt's "windows" style always reports true.
bool desktopWantsUnderlines()
{
    static const bool wants = [] {
        if (QGuiApplication::platformName() != "windows"_L1)
            return false;
        const std::unique_ptr<QStyle> style(QStyleFactory::create(u"windows"_s));
        return style && style->styleHint(QStyle::SH_UnderlineShortcut) != 0;
    }();
    return wants;
}

} // namespace

void trackInputDevice()
{
    inputState = {};
    qApp->installEventFilter(new InputTracker(qApp));
}

bool isKeyboardInUse()
{
    return inputState.usesKeyboard;
}

bool showsFocus(const QWidget &widget)
{
    return inputState.usesKeyboard && widget.hasFocus();
}

void paintFocusMark(QPainter &painter, const QRectF &rect, bool isOnAccent)
{
    const double radius = Measures::cornerRadius();
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(color(isOnAccent ? Role::Base : Role::Accent, QApplication::palette()));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(rect.adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

bool underlinesShortcuts(const QWidget *widget)
{
    if (inputState.isAltHeld || desktopWantsUnderlines())
        return true;
    const auto *bar = qobject_cast<const QMenuBar *>(widget);
    return inputState.wasKeyLast
           && (bar ? bar->hasFocus() : qobject_cast<const QMenu *>(widget) != nullptr);
}

} // namespace EtcdRegistry::Theme
