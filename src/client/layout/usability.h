// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

namespace EtcdRegistry {

// Whether clients can use an instance, as its layout declares it. Pure functions; any thread.

/// False if every endpoint has a wildcard host, no host or port 0, unless the layout's clients need
/// no address. Addresses that work from some hosts, such as loopback, count as usable.
bool hasUsableAddress(const Instance &instance);
bool hasUsableAddress(const PackedInstance &instance);
bool isWildcardHost(QStringView host); ///< an IPv6 address may have brackets

/// Whether the layout's `signOfLife` key was missing. False for an instance that was decoded
/// without the keys around it, as in the history.
bool lacksSignOfLife(const Instance &instance);

/// Whether the instance is a DNS record that only says which program manages a name.
bool isOwnershipRecord(const PackedInstance &instance);
/// Whether the name has a record type, as that of an ownership record for another name does:
/// "a-web.example.com".
bool namesRecordType(RegistryId registry, const QString &service);

bool needsLeader(RegistryId registry);
/// Whether the layout's `leader` key names the instance. False if that key was not read.
bool isLeader(const Instance &instance);

} // namespace EtcdRegistry
