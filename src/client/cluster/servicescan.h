// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "layout/instance.h"

namespace EtcdRegistry {

struct ServiceScan
{
    /// One for each service. In v3 they are decoded from keys alone, and so may be another
    /// program's: only the registry, namespace and service are meaningful.
    QList<Instance> services;
    bool isComplete = false; ///< false if the registry is too large, or could not be read
};

/// The services that these keys of its store show in a registry, as in ServiceScan.
QList<Instance> servicesIn(const QList<Entry> &keys, RegistryId registry);

/// Finds the services of the connection's registry in all namespaces, at a bounded cost: 20,000
/// keys without values in v3, and about 1,000 instances in v2. There it also looks for `name` in
/// each directory that it does not read. The connection must outlive `context`.
QFuture<ServiceScan> scanServices(Connection &connection, const QString &name, QObject *context);

/// Sentences that say in which other namespaces than the connection's the name is registered, and
/// whether it is a namespace or begins with one. `otherStore`: that of the services, unless it is
/// the one that the user looked in.
QStringList namespaceHints(const QList<Instance> &services, const QString &nameSpace,
                           const QString &name, std::optional<Api> otherStore = {});

} // namespace EtcdRegistry
