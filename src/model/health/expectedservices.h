// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QRegularExpression>
#include <map>
#include <optional>

namespace EtcdRegistry {

// Which services the entries of an expectations file mean. Pure; any thread.

struct ExpectedService
{
    QString name;
    QString layout{};                   ///< empty: any
    std::optional<QString> root{};      ///< as in RegistryId; no value: any
    std::optional<QString> nameSpace{}; ///< no value: any in `scope`
    Expectation expectation{};
    QString position{};     ///< "FILE:LINE:COLUMN"
    QString scope{};        ///< the connection's namespace
    RegistryId own{};       ///< the connection's registry
    RegistryId home{};      ///< where it is shown if nothing fits; null: its absence can't be known
    bool isPattern = false; ///< `name` has wildcards; only for optional services

    bool fits(RegistryId registry) const;
    /// Whether it is only a name, which then means what it means to a command: see NameContext.
    bool isPlain() const { return !isPattern && layout.isEmpty() && !root && !nameSpace; }
    bool operator==(const ExpectedService &) const = default;
};
using ExpectedServices = QList<ExpectedService>;

struct ResolvedExpectations
{
    std::map<ServiceId, Expectation> services;
    QStringList ambiguities; ///< see RowsUpdate
};

QRegularExpression namePattern(const QString &pattern); ///< * stands for any text

ExpectedService patternEntry(const ServiceId &pattern); ///< for a stored Expectation::isPattern
/// The names of those stored patterns that make this service optional, unless it has a minimum.
QStringList patternsCovering(const ServiceId &service, const QList<ServiceId> &patterns);

/// The arguments of the command that removes a pattern with this name. A plain line.
QString patternRemoval(const RowsUpdate &update, const QString &pattern);

QStringList namesOf(const ServiceId &id); ///< several if hasSharedKeys()

/// Whether two services that share a name are one: in both stores, or with shared keys.
bool isSamePlace(const ServiceId &a, const ServiceId &b);

/// Registered services are preferred to departed ones. A service that an entry has matched is not
/// offered to later entries of the same name.
ResolvedExpectations resolveExpectations(const ExpectedServices &entries,
                                         const QList<ServiceCounts> &registered,
                                         const QList<ServiceId> &departed);

} // namespace EtcdRegistry
