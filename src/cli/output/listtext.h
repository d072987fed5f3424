// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "layout/instance.h"

#include <QByteArrayList>
#include <QSet>

#include <functional>
#include <map>

namespace EtcdRegistry::Cli {

/// Builds the output of `list` from the pages of a listing, and keeps only the text. The result is
/// that of text() for all instances at once. Not for tables, whose rows depend on each other. One
/// thread at a time.
class ListText
{
public:
    ListText(Options options, bool keepsKeys);

    /// Pages must come in etcd's order, each sorted by instanceLess().
    void add(const QList<Instance> &page);
    void clear();

    bool isEmpty() const { return m_services.empty(); }        ///< broken() does not count
    const QList<Instance> &broken() const { return m_broken; } ///< values that are not documents
    const QSet<QString> &keys() const { return m_keys; } ///< of all instances, if it `keepsKeys`

    /// Calls `write` with the parts of the output, until it returns false.
    void writeTo(const std::function<bool(const QByteArray &)> &write);

private:
    struct ServiceText
    {
        QByteArrayList parts;
        /// Instances whose place is not known yet. etcd sorts keys by their bytes, and we do by
        /// their UTF-16 units, but both agree on where an ASCII key belongs.
        QList<Instance> waiting;
    };

    void addTo(ServiceText &service, QList<Instance> instances) const;
    void format(ServiceText &service) const;

    const Options m_options;
    const bool m_keepsKeys;
    std::map<std::pair<QString, QString>, ServiceText> m_services; ///< by namespace and name
    QList<Instance> m_broken;
    QSet<QString> m_keys;
};

} // namespace EtcdRegistry::Cli
