// SPDX-License-Identifier: MIT
#pragma once

// Facts that a test can wait for instead of sleeping. The waitFor functions run the event loop, and
// return false after hangLimit or as soon as their invariant is false.

#include "base/api.h"

#include <QString>

#include <chrono>
#include <functional>

class QProcess;

namespace EtcdRegistry {

class EtcdCluster;
class Registry;

using Invariant = std::function<bool()>;

/// Writes a control key outside the registry and waits until etcd has expired it. An older key with
/// the same TTL that still exists then was renewed, even if an election has extended all leases.
[[nodiscard]] bool waitForTtl(EtcdCluster &etcd, Api api, std::chrono::seconds ttl, int member = 0,
                              const Invariant &invariant = {});

/// Waits until the first registration has attempted `count` more heartbeats.
[[nodiscard]] bool waitForHeartbeats(const Registry &registry, int count,
                                     const Invariant &invariant = {});

/// The remaining TTL of a key as etcd reports it; zero if it has none or does not exist.
std::chrono::seconds remainingTtl(EtcdCluster &etcd, Api api, const QString &key);

/// How many v3 calls the first member has ended with this gRPC code, such as "ResourceExhausted".
int callsEndedWith(EtcdCluster &etcd, const QByteArray &code);

/// The sum of a member's metrics whose lines begin with `prefix`.
double metricOf(EtcdCluster &etcd, const QByteArray &prefix, int member = 0);
/// How many calls of a v3 method, such as "Range", all running members have started.
int callsOf(EtcdCluster &etcd, const QByteArray &method);

/// Whether a loopback port accepts connections. Polling isPortTaken() instead could take the port
/// from a server that is starting.
bool acceptsConnections(int port);

/// Whether the process has installed a handler for the signal.
bool catchesSignal(const QProcess &process, int signal);

} // namespace EtcdRegistry
