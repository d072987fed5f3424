// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/servicemodel.h"

namespace EtcdRegistry {

/// A row of ServiceModel.
struct ServiceItem
{
    ServiceModel::Kind kind = ServiceModel::Kind::Service;
    QString name{};        ///< a registry's title, a namespace's last segment, or a service
    RegistryId registry{}; ///< null for all services
    StateCounts counts{};
    int matching = -1; ///< instances that pass the filters; -1: there is no filter
    InstanceState sign = InstanceState::Alive;
    Trouble rank{}; ///< sorts before the name; 0, 0 unless the worst come first
    ServiceModel::News news = ServiceModel::News::None;
    std::chrono::steady_clock::time_point since{}; ///< of the news
    std::unique_ptr<ServiceBranch> branch{};       ///< registries and namespaces have one

    bool isSameAs(const ServiceItem &other) const;
    bool isBefore(const ServiceItem &other) const;
    int serviceCount() const;
};

/// The rows below a registry or a namespace. Its address is stable, and identifies their parent.
struct ServiceBranch
{
    QString nameSpace{};
    std::vector<ServiceItem> items{};
    ServiceBranch *parent = nullptr;
    mutable int row = 0; ///< where it was last found in its parent
};

/// The sorted top-level rows. See ServiceModel for the arguments.
std::vector<ServiceItem> serviceItems(const QList<ServiceCounts> &services,
                                      const std::vector<int> &matching,
                                      const QList<ServiceId> &paused, bool worstFirst);

} // namespace EtcdRegistry
