// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/layout.h"
#include "layout/layoutdescription.h"

#include <functional>

namespace EtcdRegistry {

/// The layout of a registry that is known by its description.
class DescribedLayout : public Layout
{
public:
    /// root: where the keys are, instead of where they usually are.
    DescribedLayout(LayoutDescription description, const QString &root);

    const LayoutDescription &description() const { return m_about; }

    QString prefix(const QString &nameSpace, const QString &serviceName = {}) const override;
    bool has(const QString &key) const override;
    /// Without a root any key may be of the same shape, so that only what can be read counts.
    bool owns(const Entry &entry) const override;
    bool ownsAmongInstances(const Entry &entry) const override;
    Result<Record> encode(const Service &service) const override;
    Instance decode(const Entry &entry, Api api,
                    Instance::Clock::time_point observed) const override;
    bool writes(const QString &field) const override;
    QByteArray furtherFields(const Instance &instance) const override;

private:
    QStringView belowRoot(const QString &key) const; ///< empty: it is elsewhere
    bool split(const QString &key, KeyPattern::Parts &parts) const;
    std::function<bool(const Json::Field &)> isNamed(const QString &name) const;
    QByteArray valueOf(const KeyPattern::Values &values, const Json::Fields &further) const;
    Result<void> check(const Record &record, const QString &name) const;

    const LayoutDescription m_about;
    const QString m_root;        ///< with a slash behind it, or empty
    const qsizetype m_nameSpace; ///< the part of the key; -1: there is none
};

} // namespace EtcdRegistry
