// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

namespace EtcdRegistry {

/// The connection as the names of journals and settings have it: without the distinctions that were
/// added after those were first stored.
inline ConnectionString asStored(ConnectionString connection)
{
    connection.isNativeOnly = false;
    connection.hasOwnTtl = false;
    connection.hasTimeout = false;
    connection.hasDeadline = false;
    connection.namedHostsOnly = false;
    connection.hasLocalHistory = false;
    connection.isDirect = false;
    connection.portlessHosts.clear();
    return connection;
}

} // namespace EtcdRegistry
