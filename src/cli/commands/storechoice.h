// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QFuture>
#include <QObject>

namespace EtcdRegistry::Cli {

/// Whether the connection's registry has instances in the v2 store and none in v3. False if either
/// store cannot be read. Finishes from the event loop of `context`.
QFuture<bool> isOnlyInV2(const ConnectionString &connection, QObject *context);

} // namespace EtcdRegistry::Cli
