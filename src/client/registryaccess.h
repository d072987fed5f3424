// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/swap.h"
#include "registry.h"

#include <functional>

namespace EtcdRegistry {

class Connection;
class Nodes;
struct Entry;

/// What our own programs need of a Registry beyond its public interface. Not installed.
struct RegistryAccess
{
    /// The connection to one registry of the cluster (null: the client's own), which lives as long
    /// as the client. Its store refuses the writes that the connection string or layout forbids.
    static Connection &connectionTo(Registry &client, RegistryId registry);
    /// For a client that shows both stores: see StoreChoice::Need::ToWrite. Call it first.
    static void allowReadsWithoutStoreChoice(Registry &client);
    static Nodes &nodesOf(Registry &client);
    /// Learns spare members, and watches for the return of v2: now, instead of with the first
    /// registration.
    static void learnSpares(Registry &client);
    /// Polls the nodes once, besides Registry::setNodesInterval().
    static void pollNodes(Registry &client);
    /// Whether the instance is a registration of this client.
    static bool holds(Registry &client, const InstanceId &id);
    /// Registry::leaveAll(), which also tells every reader why: see FailureReport.
    static QFuture<Result<void>> leaveFailed(Registry &client, FailureReason reason);
    /// Store::swap() in that registry. The client's own registrations keep the result.
    static QFuture<Result<Swapped>> swap(Registry &client, RegistryId registry, const Swap &swap);
    /// Registry::remove(), which returns the version that was deleted; no value: there was none.
    static QFuture<Result<std::optional<Entry>>> remove(Registry &client, const Instance &seen);
    /// etcd's ID of the cluster that has answered the client; 0: none has named one.
    static quint64 clusterId(Registry &client);
    /// `text`, in which each host without a port has the one that the client found open.
    static ConnectionString withChosenPorts(Registry &client, ConnectionString text);

    /// Gets the instances of one page, sorted by instanceLess(), in a worker thread. `isFirst`: the
    /// listing begins, or begins again, and earlier pages are void.
    using TakePage = std::function<void(const QList<Instance> &page, bool isFirst)>;
    /// Gets all entries of one page, also those that are not instances, in a worker thread.
    using InspectPage = std::function<void(const QList<Entry> &page)>;
    /// As Registry::list(), but `take` gets the instances instead of the snapshot, so that they are
    /// never all in memory. Pages come one at a time, in etcd's order. Either function may be null.
    static QFuture<Result<Snapshot>> listByPages(Registry &client, const QString &name,
                                                 const TakePage &take,
                                                 const InspectPage &inspect = {});
    /// Adds the TTLs as Registry::listWithTtls() does. The client's store must be v3.
    static QFuture<Result<Snapshot>> withTtls(Registry &client, const Snapshot &snapshot,
                                              qsizetype maxLeases);
};

} // namespace EtcdRegistry
