// SPDX-License-Identifier: MIT
#include "model/keys/keysample.h"

#include "base/kubernetesvalue.h"
#include "base/plaintext.h"
#include "cluster/candidates.h"
#include "layout/addresssearch.h"
#include "layout/claims.h"
#include "layout/inference.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"

#include <QCoreApplication>

namespace EtcdRegistry {
namespace {

struct KeySampleText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeySample)
};

QFuture<Result<KeySample>> readSample(Keyspace &store, QList<KeyItem> items, QObject *context)
{
    constexpr qsizetype maxSamples = 24;
    items.removeIf([](const KeyItem &each) { return !programOf(each.entry).isEmpty(); });
    const auto isPermanent = [](const KeyItem &each) { return !hasExpiry(each.entry); };
    if (items.size() > maxSamples && !std::ranges::all_of(items, isPermanent))
        items.removeIf(isPermanent);
    QList<Entry> listed;
    for (const KeyItem &each : std::as_const(items))
        listed += each.entry;
    QList<QFuture<Result<std::optional<Entry>>>> reads;
    for (const auto &[rank, entry] : rankedSamples(listed, 2 * maxSamples))
        reads += store.get(entry.key);
    const auto collect = [api = store.api()](const QList<Result<std::optional<Entry>>> &all) {
        KeySample sample{api, {}};
        for (const Result<std::optional<Entry>> &each : all) {
            if (!each)
                return Result<KeySample>(each.error());
            if (each->has_value() && !isKubernetesValue((*each)->value))
                sample.entries += **each;
        }
        QString typical;
        if (const auto inferred = inferRegistries(sample.entries, api); !inferred.isEmpty()) {
            sample.inferred = registryOf(inferred.first().claim, api);
            // New instances copy the sample's document, so it should be in traffic.
            const QList<Entry> &own = inferred.first().entries;
            const auto serving = std::ranges::find_if(own, [&](const Entry &each) {
                return !layoutOf(sample.inferred).decode(each, api, {}).isDrained;
            });
            typical = (serving == own.end() ? own.first() : *serving).key;
        }
        std::ranges::stable_sort(sample.entries, {}, [&](const Entry &each) {
            const std::optional<Claim> claim = detectedClaim(each, api);
            return std::tuple(isCoordinationKey(each.key),
                              findAddress(each.key, each.value).text.isEmpty(),
                              claim && (!claim->about || claim->about->isBuiltIn), !claim,
                              each.key != typical, each.key);
        });
        return Result<KeySample>(sample);
    };
    return whenAll(reads, context) | then(context, collect);
}

} // namespace

Error noSampleError(const QString &prefix)
{
    return {.code = Error::Code::InvalidArgument,
            .detail = KeySampleText::tr(
                          "No key that could be a service starts with \"%1\". Check the prefix.")
                          .arg(plainLine(prefix))};
}

QFuture<Result<KeySample>> sampleKeys(const QList<Keyspace *> &stores, const QString &prefix,
                                      QObject *context)
{
    Keyspace *store = stores.first();
    const bool dropsSlash = store->api() == Api::V2 && prefix.startsWith(u'/');
    KeyPager *pager = store->list(prefix.mid(dropsSlash ? 1 : 0), KeyPager::Mode::Keys).release();
    pager->setParent(context);
    const auto read = [=](const Result<KeyPage> &page) {
        return page ? readSample(*store, page->items, context)
                    : ready(Result<KeySample>(page.error()));
    };
    const auto orNextStore = [=](Result<KeySample> sample) {
        if (sample && sample->entries.isEmpty())
            sample = noSampleError(prefix);
        if (sample || stores.size() == 1)
            return ready(sample);
        return sampleKeys(stores.sliced(1), prefix, context)
               | then(context, [error = sample.error()](const Result<KeySample> &next) {
                     return next ? next : Result<KeySample>(error);
                 });
    };
    return pager->next() | then(context, read) | then(context, orNextStore);
}

} // namespace EtcdRegistry
