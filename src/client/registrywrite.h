// SPDX-License-Identifier: MIT
#pragma once

#include "registry.h"

namespace EtcdRegistry {

class Connection;

/// Implements Registry::write(). The connection must live as long as the context.
QFuture<Result<Registry::WrittenOnce>> writeOnce(Connection &connection, const Service &service,
                                                 QObject *context);

} // namespace EtcdRegistry
