// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"
#include "layout/roots.h"

namespace EtcdRegistry {

/// No value: no layout can read the entry, or it might fit by chance. A pure function; any thread.
std::optional<Claim> bestClaim(const Entry &entry, Api api);

/// For an entry without a claim: the framework at whose default root it seems to be a faulty
/// registration. The score is 0.
std::optional<Claim> suspectedClaim(const Entry &entry, Api api);

/// The first of those two.
std::optional<Claim> frameworkClaim(const Entry &entry, Api api);
/// The same, or else a convincing inferredClaim().
std::optional<Claim> detectedClaim(const Entry &entry, Api api);

/// A layout without the entries that belong to another registry, so that registries whose prefixes
/// overlap can be shown together.
class ExclusiveLayout : public Layout
{
public:
    /// The layout must outlive this one. `root` is the layout's, as in a Claim.
    ExclusiveLayout(const Layout &layout, Api api, const QString &root);

    bool owns(const Entry &entry) const override;
    bool ownsAmongInstances(const Entry &entry) const override;

    QString prefix(const QString &nameSpace, const QString &serviceName = {}) const override
    {
        return m_layout.prefix(nameSpace, serviceName);
    }
    bool has(const QString &key) const override { return m_layout.has(key); }
    Result<Record> encode(const Service &service) const override
    {
        return m_layout.encode(service);
    }
    Instance decode(const Entry &entry, Api api,
                    Instance::Clock::time_point observed) const override
    {
        return m_layout.decode(entry, api, observed);
    }
    bool writes(const QString &field) const override { return m_layout.writes(field); }
    QByteArray furtherFields(const Instance &instance) const override
    {
        return m_layout.furtherFields(instance);
    }

private:
    bool isClaimed(const Claim &claim) const;
    bool isOtherFormat(const Entry &entry) const;
    bool ownsUnclaimed(const Entry &entry) const;

    const Layout &m_layout;
    const Api m_api;
    const LayoutDescription *const m_about;
    const QString m_root; ///< with a final slash, or empty
};

} // namespace EtcdRegistry
