// SPDX-License-Identifier: MIT
#include "layout/weightedchoice.h"

#include "layout/layouts.h"
#include "layout/valuerules.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

namespace {

quint64 effectiveWeight(const Instance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (!about)
        return 1;
    bool isInteger = false;
    const qint64 weight = weightOf(instance).toLongLong(&isInteger);
    const bool isValid = isInteger && (weight > 0 || (weight == 0 && about->weight.allowsZero));
    return std::min<quint64>(isValid ? weight : about->weight.defaultWeight,
                             std::numeric_limits<qint32>::max());
}

} // namespace

WeightedChoice::WeightedChoice(const QList<Instance> &instances)
    : m_instances(instances)
{
    quint64 sum = 0;
    for (const Instance &instance : instances) {
        m_shared.push_back(std::make_shared<const Instance>(instance));
        m_sums.push_back(sum += effectiveWeight(instance));
    }
    if (sum == 0)
        std::iota(m_sums.begin(), m_sums.end(), 1);
}

InstancePtr WeightedChoice::at(quint64 random) const
{
    if (m_sums.empty())
        return {};
    return m_shared[std::ranges::upper_bound(m_sums, random % m_sums.back()) - m_sums.begin()];
}

} // namespace EtcdRegistry
