// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"

#include "base/keyvalues.h"
#include "layout/claims.h"
#include "layout/inference.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static CandidatePtr candidateOf(const Claim &claim, const Entry &sample, Api api)
{
    const FoundRegistry found{.layout = claim.about ? claim.about->name : u"native"_s,
                              .title = claim.about ? claim.about->title : u"etcd-registry"_s,
                              .root = claim.root,
                              .api = api,
                              .sample = sample};
    const Layout *layout = &layoutOf(ConnectionString{
        .api = api, .layout = found.layout, .root = found.root, .isExclusive = true});
    return std::make_shared<Candidate>(Candidate{found, layout});
}

QList<CandidatePtr> frameworkCandidates(const QList<Entry> &samples, Api api, QList<Entry> &rest)
{
    QList<CandidatePtr> candidates;
    QSet<QString> taken; // a framework keeps its broken keys
    for (const Entry &entry : samples) {
        const std::optional<Claim> claim = frameworkClaim(entry, api);
        if (!claim)
            continue;
        taken += entry.key;
        const CandidatePtr candidate = candidateOf(*claim, entry, api);
        auto known = std::ranges::find(candidates, candidate->layout, &Candidate::layout);
        if (known == candidates.end()) {
            known = candidates.insert(candidates.cend(), candidate);
            QList<Entry> below = samples;
            below.removeIf([prefix = candidate->layout->prefix({})](const Entry &other) {
                return !other.key.startsWith(prefix);
            });
            for (const QList<Entry> own = candidate->layout->ownOf(below); const Entry &each : own)
                candidate->keys += *taken.insert(each.key);
        }
        ++(*known)->votes;
        (*known)->score = std::max((*known)->score, claim->score);
    }
    for (const CandidatePtr &each : std::as_const(candidates)) {
        each->found.confidence = std::min(100, 50 + each->score / 2) * each->votes
                                 / std::max(int(each->keys.size()), each->votes);
    }
    std::ranges::copy_if(samples, std::back_inserter(rest), [&](const Entry &each) {
        return !taken.contains(each.key) && !NativeLayout::isInstanceKey(each.key);
    });
    return candidates;
}

QList<CandidatePtr> inferredCandidates(const QList<Entry> &rest, Api api)
{
    QList<CandidatePtr> candidates;
    for (const auto inferred = inferRegistries(rest, api);
         const InferredRegistry &each : inferred) {
        Candidate &added =
            *candidates.emplaceBack(candidateOf(each.claim, each.entries.first(), api));
        added.score = 1;
        added.votes = int(each.entries.size());
        added.found.confidence = 50;
        added.found.replaced = each.replaced;
        added.found.rivals = each.rivals;
        added.found.isUncertain = each.isUncertain;
        for (const Entry &entry : each.entries)
            added.keys += entry.key;
    }
    return candidates;
}

QList<CandidatePtr> candidatesFor(const QList<Entry> &samples, Api api)
{
    QList<Entry> rest;
    const QList<CandidatePtr> frameworks = frameworkCandidates(samples, api, rest);
    return frameworks + inferredCandidates(rest, api);
}

/// Some indexes of a list, in an order in which any first few are far apart.
static QList<qsizetype> scatteredIndexes(qsizetype size)
{
    QList<qsizetype> indexes;
    for (const int eleventh : {0, 11, 5, 8, 3, 1, 10, 6, 2, 9, 4, 7}) {
        if (const qsizetype index = (size - 1) * eleventh / 11; !indexes.contains(index))
            indexes += index;
    }
    return indexes;
}

std::multimap<int, Entry> rankedSamples(const QList<Entry> &entries, qsizetype maxCount)
{
    constexpr int perLevel = 12;
    static const QRegularExpression id(uR"([^/]*\d[^/]*)"_s);
    using Directory = std::vector<const Entry *>;
    QMap<QString, Directory> directories;
    for (const Entry &entry : entries)
        directories[directoryOf(entry.key)].push_back(&entry);
    QMap<QString, QList<const Directory *>> kinds;
    for (const auto &[name, keys] : keyValues(std::as_const(directories)))
        kinds[QString(name).replace(id, u"0"_s)] += &keys;
    const QList<QList<const Directory *>> all = kinds.values();
    std::multimap<int, Entry> ranked;
    for (qsizetype i = 0, count = std::min(all.size(), maxCount); i < count; ++i) {
        const QList<const Directory *> &kind = all.at(i * all.size() / count);
        int place = 0;
        for (const auto indexes = scatteredIndexes(kind.size()); const qsizetype index : indexes) {
            const Directory &keys = *kind[index];
            int round = 0;
            for (const auto chosen = scatteredIndexes(std::ssize(keys));
                 const qsizetype key : chosen)
                ranked.emplace(perLevel * round++ + place, *keys[key]);
            ++place;
        }
    }
    const qsizetype wanted = std::min(std::max<qsizetype>(2 * all.size(), perLevel), maxCount);
    ranked.erase(std::next(ranked.begin(), std::min<qsizetype>(wanted, std::ssize(ranked))),
                 ranked.end());
    return ranked;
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
