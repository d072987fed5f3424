// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QHash>

namespace EtcdRegistry {

/// Remembers by host the instances that went without a clean exit, for an hour or until the service
/// registers on that host again. Pure logic. A cheap value; any thread.
class HostLosses
{
public:
    struct Loss
    {
        InstancePtr instance;
        Instance::Clock::time_point time;
    };
    static constexpr std::chrono::hours window{1};
    static constexpr qsizetype maxLosses = 10'000; ///< beyond this the older half is dropped

    void record(const Change &change);
    void dismiss(const ServiceId &service);
    void hide(RegistryId registry);
    QList<Loss> recent(Instance::Clock::time_point now) const;

private:
    using Losses = QMultiHash<std::pair<ServiceId, QString>, Loss>;
    Losses m_losses;
};

} // namespace EtcdRegistry
