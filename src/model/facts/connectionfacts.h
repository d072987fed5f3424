// SPDX-License-Identifier: MIT
// What users are told of a connection. Pure functions; no text has a password.
#pragma once

#include "base/connectionstring.h"
#include "model/facts/instancefacts.h"

namespace EtcdRegistry {

/// The name of a cluster for users: its first node, and the namespace if the connection has one.
QString clusterName(const ConnectionString &connection);
QString clusterHost(const ConnectionString &connection); ///< without namespace and layout

/// Explains a connection part by part.
QList<Fact> connectionFacts(const ConnectionString &connection);

} // namespace EtcdRegistry
