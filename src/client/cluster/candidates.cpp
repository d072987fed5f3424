// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"

#include "layout/claims.h"
#include "layout/layouts.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QList<CandidatePtr> candidatesFor(const QList<Entry> &samples, Api api)
{
    QList<CandidatePtr> candidates;
    QList<std::pair<const Entry *, std::optional<Claim>>> claims;
    for (const Entry &entry : samples) {
        if (const std::optional<Claim> claim = detectedClaim(entry, api))
            claims.append({&entry, claim});
    }
    const auto isKnown = [](const auto &each) {
        return !each.second->about || !each.second->about->isInferred;
    };
    std::stable_partition(claims.begin(), claims.end(), isKnown);
    // Frameworks come first, and keep their broken keys.
    QSet<QString> taken;
    for (const auto &each : std::as_const(claims)) {
        const auto &[entry, claim] = each;
        if (!isKnown(each) && taken.contains(entry->key))
            continue;
        const FoundRegistry found{.layout = claim->about ? claim->about->name : u"native"_s,
                                  .title = claim->about ? claim->about->title : u"etcd-registry"_s,
                                  .root = claim->root,
                                  .api = api,
                                  .sample = *entry};
        const Layout *layout = &layoutOf(ConnectionString{
            .api = api, .layout = found.layout, .root = found.root, .isExclusive = true});
        auto known = std::ranges::find(candidates, layout, &Candidate::layout);
        if (known == candidates.end()) {
            known = candidates.insert(candidates.cend(),
                                      std::make_shared<Candidate>(Candidate{found, layout}));
            QList<Entry> below = samples;
            below.removeIf([prefix = layout->prefix({})](const Entry &other) {
                return !other.key.startsWith(prefix);
            });
            const QList<Entry> own = layout->ownOf(below);
            (*known)->entries = int(own.size());
            for (qsizetype i = 0; isKnown(each) && i < own.size(); ++i)
                taken += own[i].key;
        }
        ++(*known)->votes;
        (*known)->score = std::max((*known)->score, claim->score);
    }
    for (const CandidatePtr &each : std::as_const(candidates)) {
        each->found.confidence = std::min(100, 50 + each->score / 2) * each->votes
                                 / std::max(each->entries, each->votes);
    }
    return candidates;
}

QList<Entry> spreadOf(const QList<Entry> &entries, qsizetype count)
{
    QList<Entry> spread(std::min(entries.size(), count));
    for (qsizetype i = 0; i < spread.size(); ++i)
        spread[i] = entries[i * entries.size() / spread.size()];
    return spread;
}

bool seemsToOwnAll(const Layout &layout, const QList<Entry> &entries)
{
    const QList<Entry> checked = spreadOf(entries, QuickSearch::maxChecks);
    return std::ranges::all_of(checked, [&](const Entry &each) { return layout.owns(each); });
}

FoundRegistry countedIn(const QList<Entry> &entries, const Candidate &candidate, bool ownsAll)
{
    constexpr qsizetype maxDecoded = 2000;
    FoundRegistry found = candidate.found;
    if (found.api == Api::V2)
        found.title = QCoreApplication::translate("EtcdRegistry::DetectionV2", "%1 in the v2 store")
                          .arg(found.title);
    found.keys = entries.size();
    const QList<Entry> decoded = spreadOf(entries, maxDecoded);
    QSet<QString> services;
    for (const Entry &entry : decoded) {
        if (ownsAll ? !candidate.layout->has(entry.key) : !candidate.layout->owns(entry))
            continue;
        const Instance instance = candidate.layout->decode(entry, found.api, {});
        if (instance.problem != Instance::Problem::None)
            continue;
        ++found.instances;
        services.insert(instance.nameSpace + u'/' + instance.service);
    }
    found.services = services.size();
    found.hasMoreServices = decoded.size() < entries.size();
    found.instances = found.instances * found.keys / std::max<qsizetype>(decoded.size(), 1);
    return found;
}

} // namespace EtcdRegistry
