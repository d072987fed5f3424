// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"

namespace EtcdRegistry {

/// Whether the namespace is this one or below it.
bool isBelow(const QString &nameSpace, const QString &above);

/// The layout of a registry that is shown beside others of its cluster. All of its namespaces begin
/// with its title, "Kratos" or "Kratos/shop", so that whoever shows, sorts or finds instances by
/// their namespaces needs not know that there are several registries.
class TitledLayout : public Layout
{
public:
    /// The layout has to outlive this one.
    TitledLayout(const Layout &layout, const QString &title);

    /// The namespace as the registry itself has it.
    static QString withoutTitle(const QString &nameSpace, const QString &title);

    QString prefix(const QString &nameSpace, const QString &serviceName = {}) const override;
    bool has(const QString &key) const override { return m_layout.has(key); }
    bool owns(const Entry &entry) const override { return m_layout.owns(entry); }
    bool ownsAmongInstances(const Entry &entry) const override
    {
        return m_layout.ownsAmongInstances(entry);
    }
    /// Fails too if the service's namespace does not begin with the title.
    Result<Record> encode(const Service &service) const override;
    Instance decode(const Entry &entry, Api api,
                    Instance::Clock::time_point observed) const override;
    bool writes(const QString &field) const override { return m_layout.writes(field); }
    QByteArray furtherFields(const Instance &instance) const override;

private:
    const Layout &m_layout;
    const QString m_title;
};

} // namespace EtcdRegistry
