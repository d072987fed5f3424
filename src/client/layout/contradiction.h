// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

namespace EtcdRegistry {

// Whether the address fields of a native document agree. Pure functions; any thread.

/// True if the URL disagrees with the other fields: some clients use the one, some the others.
bool contradictsItself(const Instance &instance);
int defaultPortOf(QStringView protocol); ///< of a URL without a port; -1: there is none

} // namespace EtcdRegistry
