// SPDX-License-Identifier: MIT
#include "cluster/detectionv2.h"

#include "base/continuation.h"
#include "base/keyvalues.h"
#include "layout/claims.h"
#include "layout/layouts.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr int maxV2Requests = 1500;

/// Where frameworks have their services by default: for users who may not list everything.
static QStringList usualDirectories()
{
    QStringList directories{u"services/"_s};
    for (const LayoutDescription &each : describedLayouts()) {
        for (const QString &root : each.usualRoots()) {
            if (each.api != Api::V3 && root.startsWith(u'/'))
                directories.append(root.sliced(1) + u'/');
        }
    }
    directories.removeDuplicates();
    return directories;
}

DetectionV2::DetectionV2(Connection &first, const std::optional<QuickSearch> &quick)
    : m_connection(Api::V2, first)
    , m_isQuick(quick.has_value())
    , m_withCounts(!quick || quick->withCounts)
{
    if (quick && !quick->excluded.isEmpty())
        m_skipped.insert(quick->excluded);
}

QFuture<QList<FoundRegistry>> DetectionV2::look()
{
    m_requests = 0;
    if (m_roots.isEmpty()) // all were forbidden
        return ready(QList<FoundRegistry>());
    if (std::exchange(m_error, {}))
        m_revision = -1;
    const auto check = [this](const Result<Cluster> &cluster) {
        if (!cluster)
            m_error = cluster.error();
        return cluster ? hasChanged() : ready(false);
    };
    const auto search = [this](bool isChanged) {
        m_unread = isChanged ? m_roots : QStringList();
        return sample();
    };
    return m_connection.open() | then(this, check) | then(this, search)
           | then(this, [this](const QList<Entry> &samples) { return decide(samples); });
}

QFuture<QList<FoundRegistry>> DetectionV2::decide(const QList<Entry> &samples)
{
    const QList<CandidatePtr> candidates = candidatesFor(samples, Api::V2);
    // Where several subdirectories are registries of their own, the others may be too.
    for (const auto all = std::exchange(m_unsampled, {});
         const auto &[parent, rest] : keyValues(all)) {
        const auto isBelow = [prefix = rootedKey(parent, Api::V2)](const CandidatePtr &each) {
            return isInferred(each->found.id()) && each->found.root.startsWith(prefix);
        };
        if (std::ranges::count_if(candidates, isBelow) > 1)
            m_unread += rest;
    }
    if (!m_unread.isEmpty() && m_requests < maxV2Requests && !m_error) {
        m_samples += samples;
        return sample() | then(this, [this](const QList<Entry> &more) { return decide(more); });
    }
    if (m_requests > 0) {
        m_unclaimed = samples;
        m_unclaimed.removeIf(
            [](const Entry &each) { return detectedClaim(each, Api::V2).has_value(); });
    }
    return count(candidates);
}

QFuture<bool> DetectionV2::hasChanged()
{
    return m_connection.store().fingerprint(m_roots.constFirst(), 0)
           | then(this, [this](const Result<Fingerprint> &now) {
                 return !now || std::exchange(m_revision, now->revision) != now->revision;
             });
}

/// Some entries of the unread directories and of those below them, level by level.
QFuture<QList<Entry>> DetectionV2::sample()
{
    constexpr int maxEntries = 10'000;
    constexpr qsizetype requestsAtOnce = 4; // each takes a socket
    m_unread.removeIf([this](const QString &directory) { return m_skipped.contains(directory); });
    if (m_unread.isEmpty() || m_requests >= maxV2Requests || m_error)
        return ready(std::exchange(m_samples, {}));
    QList<QFuture<void>> batch;
    for (; !m_unread.isEmpty() && batch.size() < requestsAtOnce; ++m_requests) {
        const QString directory = m_unread.takeFirst();
        batch +=
            m_connection.store().peek(directory.toUtf8(), {}, maxEntries, true)
            | then(this, [=, this](const Result<Listing> &listing) { take(directory, listing); });
    }
    return whenAll(batch, this) | then(this, [this] { return sample(); });
}

void DetectionV2::take(const QString &directory, const Result<Listing> &listing)
{
    constexpr qsizetype samplesOfEach = 8;
    constexpr qsizetype largeDirectory = 1000;
    if (!listing) {
        const Error::Code code = listing.error().code;
        // v2 has one error for a wrong password and a missing permission.
        if (code == Error::Code::LoginRequired || code == Error::Code::LoginRefused) {
            m_roots.removeOne(directory);
            if (directory.isEmpty())
                m_unread = m_roots = usualDirectories();
        }
        if (code == Error::Code::Protocol) // too large for one response
            m_skipped.insert(directory);
        else if (m_roots.isEmpty() || listing.error().retryable())
            m_error = listing.error();
        return;
    }
    if (!directory.isEmpty() && listing->entries.size() >= largeDirectory)
        m_skipped.insert(directory);
    const QStringList usual = usualDirectories();
    qsizetype files = 0;
    qsizetype directories = 0;
    for (const Entry &entry : listing->entries) {
        if (!entry.key.endsWith(u'/')) {
            if (files++ >= samplesOfEach)
                continue;
            m_samples.append(entry);
            if (m_isQuick && detectedClaim(entry, Api::V2)) // count() lists its neighbours
                files = samplesOfEach;
        } else if (directory.isEmpty() || directories++ < samplesOfEach
                   || std::ranges::any_of(
                       usual, [&](const QString &root) { return root.startsWith(entry.key); })) {
            const bool isUsual = std::ranges::any_of(usual, [&](const QString &root) {
                return root.startsWith(entry.key) || entry.key.startsWith(root);
            });
            m_unread.insert(isUsual ? 0 : m_unread.size(), entry.key);
        } else {
            m_unsampled[directory] += entry.key;
        }
    }
}

QFuture<QList<FoundRegistry>> DetectionV2::count(QList<CandidatePtr> candidates)
{
    static constexpr qsizetype maxSearchedEntries = 20'000;
    candidates.removeIf(
        [this](const CandidatePtr &each) { return m_known.contains(each->found.id()); });
    if (!m_withCounts) {
        QList<FoundRegistry> found;
        for (const CandidatePtr &each : std::as_const(candidates)) {
            found += each->found;
            found.last().instances = each->votes;
        }
        return ready(found);
    }
    QList<QFuture<Result<Listing>>> listings;
    for (const CandidatePtr &each : std::as_const(candidates))
        listings.append(m_connection.store().list(each->layout->prefix({})));
    const auto sum = [this, candidates](const QList<Result<Listing>> &done) {
        QList<FoundRegistry> all;
        QList<Entry> others; // the samples may have missed another format below the same root
        for (qsizetype i = 0; i < done.size(); ++i) {
            if (!done[i]) {
                m_error = done[i].error();
                continue;
            }
            const bool ownsAll =
                m_isQuick && seemsToOwnAll(*candidates[i]->layout, done[i]->entries);
            all.append(countedIn(done[i]->entries, *candidates[i], ownsAll));
            QSet<QString> otherKeys;
            if (!ownsAll)
                candidates[i]->layout->ownOf(done[i]->entries.mid(0, maxSearchedEntries),
                                             &otherKeys);
            std::ranges::copy_if(done[i]->entries, std::back_inserter(others),
                                 [&](const Entry &each) { return otherKeys.contains(each.key); });
            m_known.insert(all.last().id());
            if (const QString root = candidates[i]->layout->prefix({}); !root.isEmpty())
                m_skipped.insert(root);
        }
        if (others.isEmpty())
            return ready(all);
        return count(candidatesFor(others, Api::V2))
               | then(this, [all](const QList<FoundRegistry> &more) { return all + more; });
    };
    return whenAll(listings, this) | then(this, sum);
}

} // namespace EtcdRegistry
