// SPDX-License-Identifier: MIT
#pragma once

#include <QFont>

class QSize;

namespace EtcdRegistry::Theme {

/// The font of documents and keys: the system's monospace font, no smaller than the application's.
QFont documentFont();
/// `base`, but one size smaller: for headers and counts.
QFont smallFont(const QFont &base);
/// `base`, but large and semibold: for the title of a view.
QFont titleFont(const QFont &base);
/// The font of what is read from five metres, where a window fills a projector: it follows from the
/// window's size, as the picture is as large whatever the projector's pixels.
QFont farFont(const QSize &window);

} // namespace EtcdRegistry::Theme
