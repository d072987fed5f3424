// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/serviceid.h"

#include <optional>

namespace EtcdRegistry {

/// The namespace that directly contains this one; empty: its registry does.
QString parentNameSpace(const QString &nameSpace);

/// Which part of a cluster a table shows: all of it, a registry, a namespace with those below it,
/// or a service.
struct Scope
{
    std::optional<QString> nameSpace; ///< no value: all; empty without a service: the registry
    QString service;                  ///< null: all services
    RegistryId registry = {};         ///< of the namespace

    static Scope of(const ServiceId &id) { return {id.nameSpace, id.name, id.registry}; }
    Scope parent() const; ///< one level up; above a registry are all services
    bool isRegistry() const { return nameSpace && nameSpace->isEmpty() && service.isNull(); }
    ServiceId serviceId() const { return {registry, nameSpace.value_or(QString()), service}; }
    bool contains(const ServiceId &id) const;
    bool contains(const AnyInstance auto &instance) const
    {
        return contains(ServiceId::of(instance));
    }
    bool operator==(const Scope &) const = default;
};

} // namespace EtcdRegistry
