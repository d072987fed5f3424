// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/namefit.h"

/// What a user may have meant by a name that selects no service. Pure functions; any thread.
namespace EtcdRegistry {

/// Whether at most one letter is added, missing, wrong or swapped with its neighbour.
bool isTypoOf(QStringView word, QStringView name);

/// Whether the name fits the service at all, if only as a namesake or a partial path.
bool fitsName(const QString &typed, const ServiceId &id, const NameContext &context);

/// For a service that was decoded from its key alone: with the name `typed`, if that has the same
/// key prefix.
ServiceId withNameOfSlug(ServiceId id, const QString &typed);

/// A few of these services that the name fits at all, or else those whose name differs by one
/// typing mistake. Sorted.
QList<ServiceId> resembling(const QString &typed, QList<ServiceId> services,
                            const NameContext &context);

/// Those that the name would select in another letter case, with other punctuation, or as a list
/// or wildcard. For a plain name, only those in or below the namespace `scope`.
QList<ServiceId> mistakenFor(const QString &name, const QList<ServiceId> &services,
                             const QString &scope);

} // namespace EtcdRegistry
