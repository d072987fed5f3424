// SPDX-License-Identifier: MIT
#pragma once

class QPainter;
class QRectF;
class QWidget;

/// The focus mark and the underlines of shortcut letters, which appear only for the keyboard. GUI
/// thread.
namespace EtcdRegistry::Theme {

/// Starts following the input of the application. From then on the focused widget has the property
/// "focusMark" for the style sheet, and is repainted when the user changes the input device.
void trackInputDevice();

bool isKeyboardInUse();                 ///< whether a key was used since the last click
bool showsFocus(const QWidget &widget); ///< whether a widget that paints itself needs the mark
void paintFocusMark(QPainter &painter, const QRectF &rect, bool isOnAccent = false);

bool underlinesShortcuts(const QWidget *widget); ///< null: any widget but a menu

} // namespace EtcdRegistry::Theme
