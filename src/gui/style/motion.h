// SPDX-License-Identifier: MIT
#pragma once

#include <functional>

class QObject;

/// Finds out whether the desktop asks programs for less motion, which Qt 6.4 can't tell.
namespace EtcdRegistry::Motion {

/// Whether the user wants no motion, whatever the desktop says.
void setOff(bool off);
bool isOff();

/// Asks the desktop, and calls `answer` from the event loop; never if the desktop does not tell.
void ask(QObject *context, const std::function<void(bool isReduced)> &answer);

} // namespace EtcdRegistry::Motion
