// SPDX-License-Identifier: MIT
#pragma once

class QApplication;

namespace EtcdRegistry::Theme {

enum class Scheme { System, Light, Dark };

/// Sets the style, the palette and the style sheet of the application. Scheme::System follows the
/// desktop's preference from then on or, without one, the system's palette. The lengths in the
/// style sheet follow from the application's present font. Call it in the GUI thread.
void apply(QApplication &application, Scheme scheme);

} // namespace EtcdRegistry::Theme
