// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "layout/packedinstance.h"

#include <QStringList>

namespace EtcdRegistry {

struct LayoutDescription;

// The layouts' rules for values, which every write shares. `written` is the instance as its clients
// would read it, and `before` the one that it replaces, or null for a new key. Sentences are in the
// user's language. Pure functions; any thread.

struct ValueFault
{
    QString message;
    qsizetype offset = -1; ///< of the fault in the value, in bytes; -1: it has no position
};

/// Why the value must not be written; no value: it may be. A weight or a refusal that the write
/// leaves as it was is not judged, so that such an instance can still be drained.
std::optional<ValueFault> checkValue(const LayoutDescription &about, const Instance &written,
                                     const Instance *before);
/// What would surprise clients, except what `before` already did.
QStringList valueWarnings(const Instance &written, const Instance *before);

/// The warnings about new registrations that depend on what their registry has already.
QStringList neighbourWarnings(QList<Instance> written, const QList<Instance> &registered);
bool hasNeighbourRules(const LayoutDescription *about); ///< false: there are never any

/// A fault at a dotted path of the instance's document.
ValueFault faultAt(const Instance &instance, const QString &path, const QString &message);
ValueFault notAnObjectFault(const QByteArray &value);

QString weightOf(const Instance &instance); ///< empty: none is set, or its layout has none
Result<void> checkWeight(RegistryId registry, qint64 weight);
/// Whether the weights of one service's instances in traffic add up to 0 or less, in a layout whose
/// clients fail on that.
bool lacksWeight(const PackedInstances &service);

} // namespace EtcdRegistry
