// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/packedinstance.h"
#include "layout/service.h"

#include <QStringList>

namespace EtcdRegistry {

struct LayoutDescription;

// What instances mean to their frameworks, as the layout files declare it. A null or unknown
// RegistryId counts as the native layout. Sentences are in the user's language. Any thread.

/// The fields that tables show by default, as dotted paths into fieldsOf(). Match them in any
/// letter case.
QStringList defaultColumns(RegistryId registry);

/// A JSON object for filters and columns: usually the document itself, else with the fields of a
/// query string, of the key and of sibling keys. "{}" if there are none.
QByteArray fieldsOf(const Instance &instance);
QByteArray fieldsOf(const PackedInstance &instance);

QString versionOf(const AnyInstance auto &instance); ///< empty: none
/// All URLs, Instance::url first, including those that a drain has removed if they are known.
QStringList endpointsOf(const Instance &instance);

/// Whether the field at this dotted path changes all the time.
bool isNoiseField(RegistryId registry, const QString &path);
/// Whether the documents differ, and only in fields that change all the time.
bool isNoise(const Instance &before, const Instance &after);

/// Whether a key that moves from one lease to another shows that its process has restarted.
bool isRestart(const Instance &instance, qint64 formerLease);
/// Whether only a bare address ties the instance to the framework. Home-made clients write the
/// same, so nothing is assumed about its heartbeats and leases.
bool isLooseMatch(const LayoutDescription &about, const Instance &instance);
/// Whether a running client may fail to register again after it has lost its lease.
bool mayStayUnregistered(RegistryId registry);

QString deleteConsequence(RegistryId registry); ///< of deleting a running instance's key
QString brokenConsequence(RegistryId registry); ///< of a value that clients cannot decode

QString drainReason(const Instance &instance); ///< "state is stopped"; empty unless isDrained

/// The instance that registering the service would create; no value: it cannot be encoded.
std::optional<Instance> plannedInstance(const Service &service, const ConnectionString &connection);
/// Why clients would ignore all or part of this registration. Empty too if it cannot be encoded.
QStringList joinWarnings(const Service &service, const ConnectionString &connection);

/// Whether a field of its document, at any depth, has the name of its service.
bool namesItsService(const Instance &instance);

} // namespace EtcdRegistry
