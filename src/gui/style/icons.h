// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QIcon>

namespace EtcdRegistry::Theme {

// Icons that are sharp at any size and take their colours from the current theme. GUI thread.

QIcon icon(QLatin1StringView name); ///< of a file in resources/icons, without its suffix
QIcon stateIcon(InstanceState state);
QIcon applicationIcon();
QSize iconSize(); ///< beside a line of text

} // namespace EtcdRegistry::Theme
