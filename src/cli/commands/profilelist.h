// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"

namespace EtcdRegistry::Cli {

/// What the command profiles prints: the saved connections, which it reads, or why there are none.
Message listProfiles(const Options &options);

} // namespace EtcdRegistry::Cli
