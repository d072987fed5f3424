// SPDX-License-Identifier: MIT
#pragma once

#include "registry.h"

namespace EtcdRegistry {

class Connection;

/// What our own programs need of a Registry beyond its public interface. Not installed.
struct RegistryAccess
{
    /// The connection to one registry of the cluster (null: the client's own), which lives as long
    /// as the client. Its store refuses the writes that the connection string or layout forbids.
    static Connection &connectionTo(Registry &client, RegistryId registry);
    /// `text`, in which each host without a port has the one that the client found open.
    static ConnectionString withChosenPorts(Registry &client, ConnectionString text);
};

} // namespace EtcdRegistry
