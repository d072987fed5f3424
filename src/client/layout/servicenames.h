// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QList>
#include <QRegularExpression>

namespace EtcdRegistry {

// Which instances a service name selects. Pure functions; any thread.

/// Between the names in Instance::service, where one key registers several services.
constexpr QChar serviceSeparator = u',';

/// Whether `name` is the instance's service or one of its services. A DNS name matches in any
/// letter case, with or without a final dot, and also selects the records below it.
bool hasName(const Instance &instance, const QString &name);

/// The test for an instance under the native key prefix of `name`. "a.b" and "a b" are spellings of
/// one name, but Chinese names of one length only share the prefix.
bool mayHaveNativeName(const Instance &instance, const QString &name);

/// Whether an instance under the key prefix of `name` in `nameSpace` is of that service. Those in
/// a namespace of that name are not.
bool isListedAs(const Instance &instance, const QString &nameSpace, const QString &name);

/// hasName() for an instance that was decoded from its key alone, which may have only a slug.
bool mayBeNamed(const Instance &instance, const QString &name);

/// The stricter test for deleting: never true for a record that is listed under a longer DNS name.
bool hasExactName(const Instance &instance, const QString &name);

/// Those instances in the listing of a name among which a client would choose.
QList<Instance> lookupCandidates(QList<Instance> listed, const QString &name);

/// A warning if writing `key` makes DNS stop answering with the existing record; else empty.
QString hidingWarning(const QString &key, const Instance &existing);

QString canonicalDnsName(const QString &name); ///< in lower-case ASCII, without a final dot
QString dnsPathOf(const QString &name);        ///< "org/example/www"
/// The name of the record at a path, without a last segment that only identifies the instance.
/// `strip` is positive if the record itself says that it has one.
QString dnsNameOf(QStringView path, const QRegularExpression &instanceLabel, int strip);

} // namespace EtcdRegistry
