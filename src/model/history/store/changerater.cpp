// SPDX-License-Identifier: MIT
#include "model/history/store/changerater.h"

#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/changednumbers.h"
#include "model/base/documentdifference.h"
#include "model/health/review.h"
#include "model/history/store/valuemark.h"

namespace EtcdRegistry {

namespace {

ChangeRater::Rating ratingOf(const Instance &before, const Instance &after)
{
    // A recorder shares no noise, but what has changed may be stripped.
    if (!after.isStripped && (before.document == after.document || isNoise(before, after)))
        return {.weight = ChangeWeight::Noise};
    const auto essenceOf = [](const Instance &each) {
        return std::tuple(each.service, each.url, each.isDrained, each.problem, versionOf(each),
                          isServing(*PackedInstancePtr(each)));
    };
    if (essenceOf(before) != essenceOf(after))
        return {.weight = ChangeWeight::Major};
    ChangeRater::Rating rating;
    for (const Difference difference = instanceDifference(before, after);
         const FieldChange &field : difference.fields)
        rating.fields += field.name + u'\n';
    return rating;
}

} // namespace

ChangeRater::Rating ChangeRater::rate(RegistryId registry, const QByteArray &key,
                                      const QByteArray &before, const QByteArray &after,
                                      bool areShared)
{
    if (before.isNull())
        return {};
    if (before == after && !areShared)
        return {.weight = ChangeWeight::Noise};
    const auto examine = [&] {
        const auto decoded = [&, &layout = layoutOf(registry)](const QByteArray &value) {
            const Entry entry{.key = GatewayJson::keyFrom(key), .value = value};
            return areShared ? decodeMarked(registry, entry)
                             : layout.decode(entry, registry.api(), {});
        };
        return ratingOf(decoded(before), decoded(after));
    };
    const std::optional<size_t> numbers = changedNumbers(before, after);
    if (!numbers) {
        m_byNumbers.remove({registry, key});
        return examine();
    }
    QHash<size_t, Rating> &known = m_byNumbers[{registry, key}];
    const auto found = known.constFind(*numbers);
    return found != known.cend() ? *found : *known.insert(*numbers, examine());
}

} // namespace EtcdRegistry
