// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancefilter.h"

namespace EtcdRegistry::Cli {

/// The addressHash() of each process of a service that may be in a restart loop, and has not yet
/// outlived HealthRules::shortLife. It has replaced a matching one of its version in place: once
/// `since` the wait began, or HealthRules::minRestarts times in a row. Any thread.
QSet<size_t> restartingAddresses(const RowsUpdate &update, const ServiceId &service,
                                 const InstanceFilter &filter, EpochMs since);

} // namespace EtcdRegistry::Cli
