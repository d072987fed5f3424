// SPDX-License-Identifier: MIT
#pragma once

#include <functional>

namespace EtcdRegistry::Theme {

/// Runs a function that sets the application's font, palette or style sheet, and sends the
/// widgets their change events afterwards, once each. Qt sends them while it walks a list of raw
/// pointers, and crashes if a handler deletes a widget. Call it in the GUI thread, and not for
/// setStyle(), which needs these events before it frees the old style.
void restyle(const std::function<void()> &change);

} // namespace EtcdRegistry::Theme
