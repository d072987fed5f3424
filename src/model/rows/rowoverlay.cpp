// SPDX-License-Identifier: MIT
#include "model/rows/rowoverlay.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/siblingkeys.h"
#include "model/rows/fieldtext.h"

#include <algorithm>

namespace EtcdRegistry {

Rows RowOverlay::over(Rows rows, const QSet<RegistryId> &listed) const
{
    const auto find = [&rows](const auto &instance) {
        const auto place = std::partition_point(rows.cbegin(), rows.cend(), [&](const Row &row) {
            return clusterLess(*row.instance, instance);
        });
        return std::pair(place - rows.cbegin(),
                         place != rows.cend() && isSameRow(*place->instance, instance));
    };
    const auto insertDeleted = [&](qsizetype at, const Instance &instance, InstanceState state) {
        if (!listed.contains(instance.registry))
            return;
        const LiveInstance live{.instance = std::make_shared<const Instance>(instance),
                                .older = true};
        rows.emplace(at, Row{live, state})->isDeleted = true;
    };
    for (const Instance &each : leftovers) {
        if (const auto [at, isThere] = find(each); !isThere)
            insertDeleted(at, each,
                          isFailingLeftover(each) ? InstanceState::Broken : InstanceState::Drained);
    }
    for (const auto &[original, isDeleted] : drained) {
        const auto [at, isThere] = find(*original);
        if (isThere && rows.at(at).instance->isDrained) {
            rows[at].instance = PackedInstancePtr(withAddressOf(*rows.at(at).instance, *original));
        } else if (!isThere && isDeleted) {
            Instance absent = *original;
            absent.isDrained = true;
            absent.expires.reset();
            insertDeleted(at, absent, InstanceState::Drained);
        }
    }
    for (const Row &result : probed) {
        const auto [at, isThere] = find(*result.instance);
        if (!isThere || !isSameProcess(*rows.at(at).instance, *result.instance)
            || (rows.at(at).instance->isDrained && result.reach == Reach::Unreachable))
            continue;
        rows[at].reach = result.reach;
        rows[at].concern = result.concern;
    }
    return rows;
}

bool isSameProcess(const PackedInstance &a, const PackedInstance &b)
{
    return a.url() == b.url() && a.lease == b.lease;
}

Instance withAddressOf(Instance drained, const Instance &original)
{
    if (!drained.isDrained || !drained.hostname.isEmpty())
        return drained;
    drained.hostname = original.hostname;
    drained.host = original.host;
    drained.port = original.port;
    drained.url = original.url;
    const LayoutDescription *about = descriptionOf(drained.registry);
    if (!about || about->drain.path.isEmpty() || original.hostname.isEmpty())
        return drained;
    // Only that field is restored, as others may have been edited since the drain.
    const QByteArray fields = undrainedFields(*PackedInstancePtr(original));
    const QByteArrayView former = Json::valueAt(fields, about->drain.path, about->sensitivity());
    if (former.isNull())
        return drained;
    if (const auto document = withField(drained, about->drain.path, former.toByteArray()))
        drained.undrainedDocument = *document;
    return drained;
}

bool lacksAddress(const PackedInstance &instance)
{
    return instance.isDrained && lacksAddress(Instance(instance));
}

bool lacksAddress(const Instance &instance)
{
    if (!instance.isDrained || !instance.hostname.isEmpty() || !instance.url.isEmpty())
        return false;
    const LayoutDescription *about = descriptionOf(instance.registry);
    return about && !about->drain.path.isEmpty();
}

QString addressText(const Instance &instance)
{
    return plainLine(!instance.url.isEmpty()    ? instance.url
                     : !instance.host.isEmpty() ? instance.host
                                                : instance.key);
}

} // namespace EtcdRegistry
