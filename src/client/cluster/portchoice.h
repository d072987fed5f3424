// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QFuture>

namespace EtcdRegistry {

class Transport;

/// Finds the port of each host that the connection string names without one: 4001 if that accepts a
/// connection, otherwise 2379. Updates the transport's pool. A host that accepts neither gets the
/// port of the first one that did. Fails if none did.
QFuture<Result<void>> choosePorts(Transport &transport, const ConnectionString &connection);

} // namespace EtcdRegistry
