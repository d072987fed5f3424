// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QList>

#include <vector>

namespace EtcdRegistry {

/// Instances to choose among, by the weights that their layout gives them. Immutable; any thread.
class WeightedChoice
{
public:
    WeightedChoice() = default;
    explicit WeightedChoice(const QList<Instance> &instances);

    const QList<Instance> &instances() const { return m_instances; }
    /// The instance for a uniformly distributed number; null if there is none.
    InstancePtr at(quint64 random) const;

private:
    QList<Instance> m_instances;
    std::vector<InstancePtr> m_shared;
    std::vector<quint64> m_sums; ///< of the weights up to and including each instance
};

} // namespace EtcdRegistry
