// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/outages.h"

namespace EtcdRegistry {

// The processes among which a cause is looked for. Pure; any thread.

/// The processes of a whole cluster. The pointers must stay valid while it is used.
struct Fleet
{
    ProcessGroup troubled{};                       ///< failed or late, and not in a crash loop
    ProcessGroup stopped{};                        ///< seen to leave cleanly, and not by our doing
    std::vector<const PackedInstance *> healthy{}; ///< registered and not late, sorted by service
    EtcdOutages outages{};
    HealthClock clock{};
    std::function<const ServicePast &(const ServiceId &)> pastOf{}; ///< of a healthy one's service

    qsizetype healthyOf(const ServiceId &id) const;
    qsizetype healthyIn(RegistryId id) const;
};

inline bool needsCause(const Process *process)
{
    return process->isLate || process->isOpenLoss();
}

/// Its replacement ran before it went.
inline bool wasDeployed(const Process *process)
{
    return process->isSuperseded
           || (process->replacedAt != 0 && process->replacedAt < process->ended.revision);
}

QHash<ServiceId, qsizetype> countsByService(const ProcessGroup &group);
bool isLargeEnough(const ProcessGroup &group); ///< to share a cause
bool areCloseInTime(const Process &first, const Process &last);

} // namespace EtcdRegistry
