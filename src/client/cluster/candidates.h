// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/foundregistry.h"
#include "etcd/values.h"

#include <QList>
#include <QSet>

#include <map>
#include <memory>

namespace EtcdRegistry {

class Layout;

/// A layout at a root, and what speaks for it.
struct Candidate
{
    FoundRegistry found;  ///< its numbers are not known yet, but for the confidence
    const Layout *layout; ///< lives as long as the program
    int score = 0;        ///< of the entry that fits it best
    int votes = 0;
    QStringList keys = {}; ///< of the sampled entries that it has
};
using CandidatePtr = std::shared_ptr<Candidate>;

/// For a search that only gives a hint, and so estimates more of its counts.
struct QuickSearch
{
    static constexpr qsizetype maxChecks = 16; ///< entries of a registry that stand for the others
    QString excluded;       ///< a top-level directory that is not read; empty: none
    bool withCounts = true; ///< v2 has to list a whole registry for them
};

/// The registries that some entries of a store belong to: each entry votes for the layout and root
/// that fit it best. A root of somebody's choice counts where key and value say more than a chance
/// would. A pure function; any thread.
QList<CandidatePtr> candidatesFor(const QList<Entry> &samples, Api api);

/// Its two steps. The first adds the entries that no framework has to `rest`.
QList<CandidatePtr> frameworkCandidates(const QList<Entry> &samples, Api api, QList<Entry> &rest);
QList<CandidatePtr> inferredCandidates(const QList<Entry> &rest, Api api);

/// Samples of sorted entries, by rank: one of each directory before a second one of any, and of
/// directories that differ only in their IDs, one before the others.
std::multimap<int, Entry> rankedSamples(const QList<Entry> &entries, qsizetype maxCount);

/// At most `count` entries, evenly spaced.
QList<Entry> spreadOf(const QList<Entry> &entries, qsizetype count);
/// Whether a few of the entries suggest that the layout owns them all.
bool seemsToOwnAll(const Layout &layout, const QList<Entry> &entries);
/// The candidate with its counts among these entries, which are estimates for a long list.
/// `ownsAll` saves the costly test whether an entry fits another layout better.
FoundRegistry countedIn(const QList<Entry> &entries, const Candidate &candidate, bool ownsAll);

} // namespace EtcdRegistry
