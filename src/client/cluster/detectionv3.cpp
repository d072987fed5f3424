// SPDX-License-Identifier: MIT
#include "cluster/detectionv3.h"

#include "base/keyvalues.h"
#include "cluster/keyscope.h"
#include "layout/claims.h"
#include "layout/layout.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace EtcdRegistry {

constexpr qsizetype maxFirstSamples = 2000; ///< one of each group of similar keys
constexpr qsizetype maxFurtherSamples = 200;
constexpr qsizetype maxPlacesPerSubtree = 64;
constexpr qsizetype maxValuesForCounts = 500;
constexpr int maxInferredRegistries = 24; ///< each takes a watch

DetectionV3::DetectionV3(Connection &first, std::optional<QuickSearch> quick)
    : m_connection(Api::V3, first)
    , m_quick(std::move(quick))
    , m_sampler(m_connection,
                [](const Entry &entry) { return detectedClaim(entry, Api::V3).has_value(); })
{}

QFuture<Result<Detection::Found>> DetectionV3::look()
{
    return look(std::make_unique<KeySurvey>(m_connection, 0));
}

QFuture<Result<Detection::Found>> DetectionV3::look(std::unique_ptr<KeySurvey> survey)
{
    m_survey = std::move(survey);
    if (m_quick)
        m_survey->exclude(m_quick->excluded);
    const auto sample = [this](const Result<void> &surveyed) {
        m_overview = std::move(m_survey->overview());
        m_sampler.begin(m_overview.keys, m_survey->requestedRevision());
        return surveyed ? readValues(samples()) : ready(surveyed);
    };
    const auto decide = [this](const Result<void> &sampled) {
        vote();
        const QStringList undecided = undecidedKeys();
        if (!sampled || undecided.isEmpty())
            return ready(sampled);
        return readValues(undecided) | then(this, [this](const Result<void> &read) {
                   vote(); // these values may be in another format
                   return read;
               });
    };
    const auto count = [this](const Result<void> &read) {
        return read ? Result<Detection::Found>(result()) : read.error();
    };
    return m_connection.withStore<void>([this] { return m_survey->run(); }) | then(this, sample)
           | then(this, decide) | then(this, count);
}

QFuture<Result<void>> DetectionV3::readValues(const QStringList &keys)
{
    QList<Entry> entries;
    for (const QString &key : keys)
        entries += m_overview.keys.value(key);
    return m_sampler.read(entries);
}

/// Groups the keys by where a registry would have its root, and takes from all groups in turn, so
/// that no subtree uses up the samples. Keys that are known to have leases come first.
QStringList DetectionV3::samples()
{
    constexpr qsizetype maxPerGroup = 48;
    std::map<std::tuple<bool, QString, QString, qsizetype>, QList<Entry>> groups;
    QHash<QString, QStringList> placesBySubtree;
    for (const Entry &entry : std::as_const(m_overview.keys)) {
        const QString subtree = subtreeOf(entry.key);
        if ((subtree.isEmpty() && !hasExpiry(entry))
            || (m_skipsNative && NativeLayout::isInstanceKey(entry.key)))
            continue;
        const QString place = entry.key.section(u'/', 0, -3).section(u'/', 0, 3);
        QStringList &places = placesBySubtree[subtree];
        if (places.size() < maxPlacesPerSubtree && !places.contains(place))
            places.append(place);
        groups[{!hasExpiry(entry), subtree, places.contains(place) ? place : QString(),
                entry.key.count(u'/')}]
            .append(entry);
    }
    std::multimap<std::pair<int, int>, QString> ordered; // by rank, and place in the group
    for (const auto &[group, members] : groups) {
        int place = 0;
        for (const auto &[rank, entry] : rankedSamples(members, maxPerGroup))
            ordered.emplace(std::pair(rank, place++), entry.key);
    }
    const qsizetype limit =
        std::min<qsizetype>(std::ssize(groups), maxFirstSamples) + maxFurtherSamples;
    QStringList keys;
    for (auto each = ordered.cbegin(); each != ordered.cend() && keys.size() < limit; ++each)
        keys += each->second;
    m_overview.hasMore |= std::ssize(groups) > maxFirstSamples;
    return keys;
}

/// Frameworks by subtree, so that unrelated keys do not lower the confidence in a rootless layout.
void DetectionV3::vote()
{
    m_winners.clear();
    const auto placeOf = [](const QString &key) {
        const QString subtree = subtreeOf(key);
        return subtree.isEmpty() ? key : subtree;
    };
    const auto add = [this](const CandidatePtr &candidate, const QString &place) {
        Winner &winner = m_winners[candidate->layout->id(Api::V3)];
        if (!winner.candidate)
            winner.candidate = candidate;
        const QString prefix = candidate->layout->prefix({});
        winner.prefixes.insert(KeyScope::isRootless(prefix) ? place : prefix);
    };
    QMap<QString, QList<Entry>> bySubtree;
    for (const Entry &entry : std::as_const(m_values))
        bySubtree[placeOf(entry.key)].append(entry);
    QList<Entry> rest;
    for (const auto &[subtree, entries] : keyValues(bySubtree)) {
        for (const auto all = frameworkCandidates(entries, Api::V3, rest); const auto &each : all)
            add(each, subtree);
    }
    for (const auto all = inferredCandidates(rest, Api::V3); const CandidatePtr &each : all) {
        for (const QString &key : std::as_const(each->keys))
            add(each, placeOf(key));
    }
}

QList<Entry> DetectionV3::entriesBelow(const QString &prefix) const
{
    const QMap<QString, Entry> &keys = m_overview.keys;
    QList<Entry> entries;
    for (auto key = keys.lowerBound(prefix); key != keys.end() && key->key.startsWith(prefix);
         ++key)
        entries.append(m_values.value(key->key, *key));
    return entries;
}

/// Samples for each custom layout that the first ones did not show.
QStringList DetectionV3::savedLayoutKeys() const
{
    QStringList keys;
    for (const LayoutDescription &about : describedLayouts()) {
        const RegistryId id(Api::V3, about.name);
        if (about.isBuiltIn || about.api == Api::V2 || about.root.size() < 2
            || m_winners.contains(id))
            continue;
        const Layout &layout = layoutOf(id);
        QList<Entry> entries = entriesBelow(layout.prefix({}));
        entries.removeIf([&](const Entry &each) {
            return m_values.contains(each.key) || !layout.has(each.key);
        });
        for (const auto &[rank, entry] : rankedSamples(entries, maxFurtherSamples))
            keys += entry.key;
    }
    return keys;
}

/// Keys of which only the value shows whether their layout lists them.
QStringList DetectionV3::undecidedKeys() const
{
    const auto isContested = [this](const QString &key) {
        return std::ranges::count_if(m_winners,
                                     [&](const Winner &winner) {
                                         const Layout &layout = *winner.candidate->layout;
                                         return key.startsWith(layout.prefix({}))
                                                && layout.has(key);
                                     })
               > 1;
    };
    QStringList keys = savedLayoutKeys();
    for (const Winner &winner : m_winners) {
        const Layout &layout = *winner.candidate->layout;
        for (const QString &prefix : winner.prefixes) {
            const QList<Entry> entries = entriesBelow(prefix);
            qsizetype checksLeft = m_quick ? QuickSearch::maxChecks : entries.size();
            for (const Entry &entry : entries) {
                if (keys.size() < maxValuesForCounts && !m_values.contains(entry.key)
                    && layout.has(entry.key)
                    && ((checksLeft-- > 0 && !layout.owns(entry)) || isContested(entry.key)))
                    keys.append(entry.key);
            }
        }
    }
    return keys;
}

FoundRegistry DetectionV3::counted(const Winner &winner, QSet<QString> &ownKeys) const
{
    const Layout &layout = *winner.candidate->layout;
    FoundRegistry found = winner.candidate->found;
    QSet<QString> services;
    for (const QString &prefix : winner.prefixes) {
        const QList<Entry> entries = entriesBelow(prefix);
        qint64 instances = 0;
        for (const Entry &entry : entries) {
            if (m_values.contains(entry.key) ? !layout.owns(entry) : !layout.has(entry.key))
                continue;
            const Instance instance = layout.decode(entry, Api::V3, {});
            services.insert(instance.nameSpace + u'/' + instance.service);
            ownKeys.insert(entry.key);
            ++instances;
        }
        qint64 keys = entries.size();
        for (const auto &[directory, count] : keyValues(m_overview.skipped))
            keys += directory.startsWith(prefix) ? count : 0;
        found.hasMoreServices |= keys > entries.size() || m_overview.hasMore;
        found.keys += keys;
        found.instances += keys * instances / std::max<qint64>(entries.size(), 1);
    }
    found.services = services.size();
    return found;
}

Detection::Found DetectionV3::result() const
{
    Detection::Found found{.isPartial = m_overview.isPartial, .hasMore = m_overview.hasMore};
    QSet<QString> ownKeys;
    int inferred = 0;
    for (const Winner &winner : m_winners) {
        if (isInferred(winner.candidate->found.id()) && ++inferred > maxInferredRegistries) {
            found.hasMore = found.hasMoreRegistries = true;
            continue;
        }
        // A score of 0 means that the framework has only faulty keys.
        const FoundRegistry registry = counted(winner, ownKeys);
        if (registry.instances > 0 || winner.candidate->score == 0)
            found.add({registry});
    }
    QList<Entry> rest;
    for (const Entry &entry : m_overview.keys) {
        if (!ownKeys.contains(entry.key))
            rest += m_values.value(entry.key, entry);
    }
    found.addUnrecognised(rest, Api::V3);
    for (const auto &[program, count] : keyValues(m_overview.programs))
        found.others.append({program, count});
    return found;
}

} // namespace EtcdRegistry
