// SPDX-License-Identifier: MIT
#include "model/items/serviceitems.h"

#include "layout/layouts.h"
#include "model/base/naturalorder.h"
#include "model/rows/filteredrows.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

#include <QHash>

#include <algorithm>

namespace EtcdRegistry {

namespace {

class ServiceItemBuilder
{
public:
    using Kind = ServiceModel::Kind;

    explicit ServiceItemBuilder(const QList<RegistryId> &registries)
        : m_titles(registries)
    {}

    void add(const ServiceCounts &service, int matching, InstanceState sign)
    {
        if (!m_last || service.registry != m_lastRegistry || service.nameSpace != m_last->nameSpace)
            m_last = &branchOf(m_lastRegistry = service.registry, service.nameSpace);
        m_last->items.push_back(
            {Kind::Service, service.service, service.registry, service.counts, matching, sign});
    }

    /// The row of all services still counts it, so that no filter hides an outage.
    void skip(const ServiceCounts &service)
    {
        m_all.counts += service.counts;
        m_all.matching = 0;
    }

    std::vector<ServiceItem> take(bool worstFirst)
    {
        ServiceItem all = std::move(m_all);
        complete(all, m_root, worstFirst);
        if (!m_root.items.empty() || all.matching >= 0)
            m_root.items.insert(m_root.items.begin(), std::move(all));
        return std::move(m_root.items);
    }

private:
    ServiceBranch &branchOf(RegistryId registry, const QString &nameSpace)
    {
        if (nameSpace.isEmpty() && m_titles.registries().size() == 1)
            return m_root;
        if (ServiceBranch *known = m_branches.value({registry, nameSpace}))
            return *known;
        const QString above = parentNameSpace(nameSpace);
        ServiceBranch &parent = nameSpace.isEmpty() ? m_root : branchOf(registry, above);
        ServiceItem item{.kind = nameSpace.isEmpty() ? Kind::Registry : Kind::NameSpace,
                         .name = nameSpace.isEmpty()
                                     ? m_titles.label(registry)
                                     : nameSpace.sliced(above.isEmpty() ? 0 : above.size() + 1),
                         .registry = registry,
                         .branch = std::make_unique<ServiceBranch>()};
        item.branch->nameSpace = nameSpace;
        item.branch->parent = &parent;
        m_branches.insert({registry, nameSpace}, item.branch.get());
        return *parent.items.emplace_back(std::move(item)).branch;
    }

    /// Sums up and sorts the rows of a branch.
    static void complete(ServiceItem &owner, ServiceBranch &branch, bool worstFirst)
    {
        for (ServiceItem &item : branch.items) {
            if (item.branch)
                complete(item, *item.branch, worstFirst);
            if (worstFirst)
                item.rank = troubleOf(item.counts);
            owner.counts += item.counts;
            if (item.matching >= 0)
                owner.matching = std::max(owner.matching, 0) + item.matching;
        }
        owner.sign = summarySignOf({.counts = owner.counts});
        if (!std::ranges::is_sorted(branch.items, &ServiceItem::isBefore)) // which is far faster
            std::ranges::sort(branch.items, &ServiceItem::isBefore);
    }

    const RegistryTitles m_titles;
    ServiceItem m_all{.kind = Kind::All};
    ServiceBranch m_root;
    QHash<std::pair<RegistryId, QString>, ServiceBranch *> m_branches;
    ServiceBranch *m_last = nullptr;
    RegistryId m_lastRegistry;
};

int registryPrecedence(RegistryId registry)
{
    if (isNative(registry))
        return 0;
    return isInferred(registry) ? 2 : 1;
}

} // namespace

bool ServiceItem::isSameAs(const ServiceItem &other) const
{
    return kind == other.kind && rank == other.rank && registry == other.registry
           && name == other.name;
}

bool ServiceItem::isBefore(const ServiceItem &other) const
{
    using enum ServiceModel::Kind;
    if (rank != other.rank && kind != All && other.kind != All)
        return rank > other.rank;
    if (kind != other.kind)
        return kind < other.kind;
    if (kind == Registry && registryPrecedence(registry) != registryPrecedence(other.registry))
        return registryPrecedence(registry) < registryPrecedence(other.registry);
    const int order = compareNames(name, other.name);
    return order == 0 ? registry < other.registry : order < 0;
}

int ServiceItem::serviceCount() const
{
    if (!branch)
        return 1;
    int count = 0;
    for (const ServiceItem &item : branch->items)
        count += item.serviceCount();
    return count;
}

std::vector<ServiceItem> serviceItems(const QList<ServiceCounts> &services,
                                      const std::vector<int> &matching,
                                      const QList<ServiceId> &paused, bool worstFirst)
{
    QList<RegistryId> registries = RegistryTitles(services).registries();
    for (const ServiceId &id : paused) {
        if (!registries.contains(id.registry))
            registries += id.registry;
    }
    ServiceItemBuilder builder(registries);
    for (qsizetype i = 0; i < services.size(); ++i) {
        if (matching.empty())
            builder.add(services[i], -1, summarySignOf(services[i]));
        else if (matching[i] == FilteredRows::noMatch)
            builder.skip(services[i]);
        else
            builder.add(services[i], matching[i], summarySignOf(services[i]));
    }
    for (const ServiceId &id : paused) {
        if (matching.empty() && !findService(services, id))
            builder.add({id.nameSpace, id.name, {}, id.registry}, -1, InstanceState::Paused);
    }
    return builder.take(worstFirst);
}

} // namespace EtcdRegistry
