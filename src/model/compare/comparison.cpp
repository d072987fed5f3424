// SPDX-License-Identifier: MIT
#include "model/compare/comparison.h"

#include "base/audience.h"
#include "base/parallel.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/compare/comparedfields.h"
#include "model/compare/servicecomparer.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class SideComparer
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Comparison)
public:
    SideComparer(CompareSide a, CompareSide b)
        : m_sides{std::move(a), std::move(b)}
    {
        alignScopes(m_sides[0], m_sides[1]);
        for (const size_t side : {0U, 1U}) {
            CompareSide &each = m_sides[side];
            each.instances.removeIf([&each](const PackedInstancePtr &instance) {
                return !each.scope.contains(*instance);
            });
            if (const auto &known = m_sides.at(1 - side).knownRegistries) {
                each.instances.removeIf([&known](const PackedInstancePtr &instance) {
                    return std::ranges::find(*known, instance->registry.layout(),
                                             &RegistryId::layout)
                           == known->end();
                });
            }
            RegistryId previous;
            for (const PackedInstancePtr &instance : std::as_const(each.instances)) {
                if (std::exchange(previous, instance->registry) != instance->registry)
                    m_roots[side][previous.layout()].insert(comparableRoot(previous.root()));
            }
            m_result.titles[side] = each.title;
            m_result.gaps[side] = each.gaps;
            m_result.notes += each.notes;
        }
    }

    Comparison compare(const CompareOptions &options)
    {
        for (const size_t side : {0U, 1U}) {
            if (!m_sides[1 - side].hasSiblings)
                dropSiblings(side);
            if (m_sides[1 - side].isFile && !m_sides[side].isFile)
                explainFile(side);
            group(side);
        }
        m_result.includesAddresses =
            options.includesAddresses.value_or(isSamePlace(m_sides[0], m_sides[1]));
        m_result.sharesAddresses =
            !options.includesAddresses && !m_result.includesAddresses && sharesMostAddresses();
        std::vector<const Service *> services;
        for (const auto &[key, service] : m_services)
            services.push_back(&service);
        std::vector<ServiceDifference> results(services.size());
        const auto count = qsizetype(services.size());
        constexpr qsizetype batches = 64;
        inParallel(
            count,
            [&](qsizetype index) {
                const Service &service = *services[size_t(index)];
                results[size_t(index)] =
                    compareService(service.id, service.instances, m_result, options.ignoredFields);
            },
            count / batches + 1);
        for (ServiceDifference &each : results) {
            if (each.isEqual())
                ++m_result.equalServices;
            else
                m_result.services.append(std::move(each));
        }
        if (services.empty())
            doubtNameSpaces();
        for (const QString &path : options.ignoredFields) {
            if (!hasField(path))
                m_result.notes += tr("No instance has the ignored field %1. Check its name.")
                                      .arg(plainLine(path));
        }
        return m_result;
    }

private:
    using Key = std::array<QString, 4>; ///< layout, root, namespace and name
    struct Service
    {
        ServiceId id;
        PerSide<PackedInstances> instances;
    };

    void dropSiblings(size_t side)
    {
        bool hasDropped = false;
        for (PackedInstancePtr &each : m_sides[side].instances) {
            if (each->siblingsView().isEmpty())
                continue;
            hasDropped = true;
            const Entry entry{.key = each->key(), .value = each->document()};
            each = PackedInstancePtr(layoutOf(each->registry).decode(entry, each->api, {}));
        }
        if (hasDropped)
            m_result.notes += tr("Fields in separate keys, such as Traefik's weights, are not "
                                 "compared with a file or a past moment.");
    }

    /// Notes what the side has and an export may lack for other reasons than a change.
    void explainFile(size_t side)
    {
        if (std::ranges::any_of(std::as_const(m_sides[side].instances), [](const auto &each) {
                return each->problem == Instance::Problem::NotAnObject;
            }))
            m_result.notes +=
                tr("%1 has invalid values, which an export leaves out.").arg(m_sides[side].title);
        QStringList missing;
        for (auto each = m_roots[side].keyBegin(); each != m_roots[side].keyEnd(); ++each) {
            if (!m_roots[1 - side].contains(*each))
                missing += RegistryTitles().registry({Api::V3, *each});
        }
        if (!missing.isEmpty())
            m_result.notes +=
                forAudience(tr("The file has nothing of these registries: %1. Select one "
                               "registry, or export with --layout all."),
                            tr("The file has nothing of these registries: %1. Select one registry, "
                               "or use a file that has all of them."))
                    .arg(missing.join(u", "_s));
    }

    /// Roots tell registries apart only where a side has several, so /staging matches /prod.
    bool needsRoot(const QString &layout) const
    {
        return isSamePlace(m_sides[0], m_sides[1]) || m_roots[0].value(layout).size() > 1
               || m_roots[1].value(layout).size() > 1;
    }

    void group(size_t side)
    {
        const QString &scope = m_sides[side].scope.nameSpace;
        QHash<ServiceId, Service *> known;
        for (const PackedInstancePtr &each : std::as_const(m_sides[side].instances)) {
            Service *&service = known[ServiceId::of(*each)];
            if (!service) {
                const QString layout = each->registry.layout();
                const QString nameSpace =
                    scope.isEmpty() ? each->nameSpace : each->nameSpace.mid(scope.size() + 1);
                const bool hasRoot = needsRoot(layout);
                const QString root = hasRoot ? each->registry.root() : QString();
                const ServiceId id{{Api::V3, layout, root}, nameSpace, each->service};
                const Key key{layout, comparableRoot(root), nameSpace, each->service};
                service = &m_services.try_emplace(key, Service{id, {}}).first->second;
            }
            service->instances[side].append(each);
        }
    }

    /// Among the services that both sides have, as after a copy of one cluster to the other.
    bool sharesMostAddresses() const
    {
        qsizetype shared = 0;
        PerSide<qsizetype> total{};
        for (const auto &[key, service] : m_services) {
            if (service.instances[0].isEmpty() || service.instances[1].isEmpty())
                continue;
            PerSide<QSet<QString>> urls;
            for (const size_t side : {0U, 1U}) {
                for (const PackedInstancePtr &each : service.instances[side])
                    urls[side] += each->url();
                urls[side].remove({});
                total[side] += urls[side].size();
            }
            shared += urls[0].intersect(urls[1]).size();
        }
        return 2 * shared > std::max(total[0], total[1]);
    }

    bool hasField(const QString &path) const
    {
        for (const auto &[key, service] : m_services) {
            ComparedFields fields(service.id.registry, {});
            for (const PackedInstancePtr &each : service.instances[0] + service.instances[1]) {
                fields.of(*each);
                if (fields.hasSeen(path))
                    return true;
            }
        }
        return false;
    }

    /// A mistyped namespace must not pass as equal.
    void doubtNameSpaces()
    {
        for (const size_t side : {0U, 1U}) {
            if (const QString &nameSpace = m_sides[side].scope.nameSpace; !nameSpace.isEmpty())
                m_result.gaps[side] += tr("Nothing is registered in the namespace %1. Check its "
                                          "name.")
                                           .arg(plainLine(nameSpace));
        }
    }

    PerSide<CompareSide> m_sides;
    PerSide<QMap<QString, QSet<QString>>> m_roots; ///< by layout
    std::map<Key, Service> m_services;
    Comparison m_result;
};

} // namespace

Comparison compare(CompareSide a, CompareSide b, const CompareOptions &options)
{
    return SideComparer(std::move(a), std::move(b)).compare(options);
}

} // namespace EtcdRegistry
