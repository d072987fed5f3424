// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

#include <QUrl>

namespace EtcdRegistry {

// Whether clients can use an instance, as its layout declares it. Pure functions; any thread.

/// False if every endpoint has a wildcard host, no host or port 0, unless the layout's clients need
/// no address. Addresses that work from some hosts, such as loopback, count as usable.
bool hasUsableAddress(const Instance &instance);
bool hasUsableAddress(const PackedInstance &instance);

/// Whether clients cannot connect to at least one of its endpoints, by the same rules.
bool hasUnusableEndpoint(const PackedInstance &instance);
/// Whether its key starts with a slash, and its layout's clients do not see such keys.
bool hasIgnoredKey(const PackedInstance &instance);

enum class EndpointKind : quint8 { First, Http, Grpc };
/// The first usable endpoint of that kind, or else of any. An HTTP URL always has a port; other
/// URLs may lack the port or the scheme. Empty: it has no usable host.
QUrl endpointFor(const Instance &instance, EndpointKind kind);

/// Why an instance has taken itself out of traffic, by the layout's rules of these names.
enum class SelfReport : quint8 { None, Failed, Busy, Stopped };
SelfReport selfReportOf(const PackedInstance &instance);
/// Whether it is out of traffic on purpose, so that even the expiry of its key is no failure.
bool isExpectedToEnd(const PackedInstance &instance);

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
