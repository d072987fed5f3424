// SPDX-License-Identifier: MIT
#include "model/history/store/changerater.h"

#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/documentdifference.h"
#include "model/health/review.h"
#include "model/history/store/valuemark.h"

namespace EtcdRegistry {

namespace {

bool isAsciiDigit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/// The number, date or time with which the text begins.
QByteArrayView leadingNumber(QByteArrayView text)
{
    const auto isPart = [](char byte) {
        return isAsciiDigit(byte) || byte == '.' || byte == ':' || byte == '-' || byte == 'T';
    };
    return text.first(std::ranges::find_if_not(text, isPart) - text.begin());
}

/// Identifies the long numbers in which two documents differ; no value: they differ otherwise.
/// Layouts give a meaning to single values only if they are short, as a weight of 0 is.
std::optional<size_t> changedNumbers(QByteArrayView before, QByteArrayView after)
{
    constexpr qsizetype minDigits = 4;
    size_t places = 0;
    for (int place = 1; !before.isEmpty() && !after.isEmpty(); ++place) {
        const qsizetype text = std::ranges::find_if(before, isAsciiDigit) - before.begin();
        if (!after.startsWith(before.first(text)))
            return std::nullopt;
        const QByteArrayView former = leadingNumber(before.sliced(text));
        const QByteArrayView current = leadingNumber(after.sliced(text));
        if (former != current) {
            if (std::min(std::ranges::count_if(former, isAsciiDigit),
                         std::ranges::count_if(current, isAsciiDigit))
                < minDigits)
                return std::nullopt;
            places = qHashMulti(places, place);
        }
        before = before.sliced(text + former.size());
        after = after.sliced(text + current.size());
    }
    return before.isEmpty() && after.isEmpty() ? std::optional(places) : std::nullopt;
}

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
