// SPDX-License-Identifier: MIT
#pragma once

class QByteArray;
class QWidget;

namespace EtcdRegistry {

/// Gives a window the place and size that QWidget::saveGeometry() has told, as far as the screen
/// has room: it may be another one than then.
void restorePlace(QWidget &window, const QByteArray &geometry);

/// Makes the window no larger than its screen, and moves it there as a whole.
void keepOnScreen(QWidget &window);

} // namespace EtcdRegistry
