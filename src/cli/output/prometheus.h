// SPDX-License-Identifier: MIT
#pragma once

#include "cli/output/servicestatus.h"
#include "layout/allowlist.h"

#include <map>

namespace EtcdRegistry {
class HistorySharer;
}

namespace EtcdRegistry::Cli {

bool isEtcdUp(const Session &session); ///< the value of etcd_registry_up

/// The services and the state of the connection in Prometheus's text format 0.0.4.
QByteArray prometheusMetrics(const std::vector<ServiceStatus> &services, const Session &session,
                             const Options &options);

QByteArray sharingMetrics(const HistorySharer &sharer, const Options &options); ///< likewise

/// The state of the connection, with the services of `earlier` metrics, none of them healthy. Empty
/// if those have no service, are damaged, or belong to another connection.
QByteArray lastKnownMetrics(const QByteArray &earlier, const Session &session,
                            const Options &options);

/// The selected processes in traffic as a file_sd list, labelled with the fields that an AllowList
/// keeps. A value; any thread.
class PrometheusTargets
{
public:
    explicit PrometheusTargets(QStringList further = {}) ///< see AllowList
        : m_further(std::move(further))
    {}

    /// Reads only the documents that have changed. Returns whether text() has.
    bool update(const Rows &rows, const Options &options);
    const QByteArray &text() const { return m_text; } ///< empty before the first update
    bool isEmpty() const { return m_groups.isEmpty(); }
    QStringList unusedFields() const; ///< the further fields that label no target

private:
    struct Target
    {
        QString address; ///< empty: the row is no target
        QByteArray json;
    };

    QByteArrayList groups() const;

    QStringList m_further;
    std::map<RegistryId, AllowList> m_allowed;
    Rows m_rows;
    std::vector<Target> m_targets; ///< one for each row
    QByteArrayList m_groups;       ///< in m_text
    QByteArray m_text;
};

} // namespace EtcdRegistry::Cli
