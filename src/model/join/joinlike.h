// SPDX-License-Identifier: MIT
// What a window proposes where one more instance is to join like one that is there. Pure functions.
#pragma once

#include "layout/layout.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

struct ConnectionString;
struct Registration;

/// The registration with its edits, as a scenario can describe it: by fields, without a fixed key.
/// `instance` is what it has written.
Registration withEditedFields(Registration registration, const Instance &instance);

/// A service like this instance: same name, namespace, document and TTL (see ttlOf()).
Service serviceLike(const Instance &instance, const ConnectionString &connection);

/// The service as clients will read it; empty if the registry refuses it.
Instance plannedInstance(const Service &service, RegistryId registry);

/// What to register in place of our instance if the edited value has another address, which is
/// part of its key. No value: the edit can be made in place, or consistentEdit() refuses it.
std::optional<Service> movedService(const Registration &registration, const Instance &instance,
                                    const QByteArray &value);

/// Returns the next free port on the host of the instance: no instance of any service is registered
/// with it and, if the host is this machine, `isTakenHere` says that no program listens on it. 0:
/// there is none, or the instance has no port.
int freePortLike(const Instance &instance, const Rows &rows, bool (*isTakenHere)(quint16 port));

/// The instance's own port if no row and none of `ours` has its address, else the next such port
/// by freePortLike(). `ours` covers registrations that have no row, such as paused ones.
int unusedPortFrom(Instance instance, const Rows &rows, const QList<Instance> &ours,
                   bool (*isTakenHere)(quint16 port));

/// Says that a key is taken, since when, and how the document there differs from ours. `row` is the
/// instance that has the key; null if it is not listed.
QString takenText(const Layout::Record &ours, const QByteArray &theirs, const Row *row);

/// A warning if another key of the same service has the planned instance's address; else empty.
QString duplicateWarning(const Instance &planned, const Rows &rows);

} // namespace EtcdRegistry
