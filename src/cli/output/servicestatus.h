// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "cli/options/options.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

namespace EtcdRegistry::Cli {

/// The verdict on a service, as commands print it. A value.
struct ServiceStatus
{
    ServiceCounts service;
    ServiceState state = ServiceState::Unknown;
    int drained = 0; ///< also those that are late
    QMap<QString, int> versions{};

    int late() const
    {
        return service.counts[InstanceState::Late] + service.counts[InstanceState::Expiring];
    }
    Json::Fields fields() const;
    QString versionsText() const;
    QString details() const;
};

/// The selected services, the worst first, including finished ones.
std::vector<ServiceStatus> serviceStatuses(const Session &session, const Options &options);
QList<ServiceId> runningServices(const Session &session); ///< all that have a key now
/// See RegistryList::isAdvisory(). A service that is named or has a minimum always counts.
bool isAdvisory(const ServiceId &id, const Session &session, const Options &options);
QString advisoryNote();

/// The notes about services that status does not list, unless one is named.
QList<ServiceCounts> absentServices(const Session &session, const Options &options);
void reportAbsentServices(const Session &session, const Options &options); ///< on stderr

/// Whether the search for registries has covered all that the verdict depends on.
bool isSearchComplete(const Session &session);

void reportTeamNotes(const Session &session); ///< on stderr; see SharedStatus::notes()

} // namespace EtcdRegistry::Cli
