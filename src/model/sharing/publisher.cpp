// SPDX-License-Identifier: MIT
#include "model/sharing/publisher.h"

#include "base/plaintext.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "model/history/shared/batchreader.h"
#include "model/history/shared/sharedversion.h"
#include "model/history/store/journaltable.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

struct PublisherText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Publisher)
};

constexpr qint64 maxPublishedCost = maxSharedCost / 4 * 3;

QStringList servicesWithSecretKeys(const RowsUpdate &verdict, RegistryId registry)
{
    QStringList names;
    for (const Row &row : verdict.registered) {
        const PackedInstance &instance = *row.instance;
        if (instance.registry == registry
            && holdsSecret(strippedKey(registry, GatewayJson::bytesOf(instance.key()),
                                       instance.createRevision)))
            names += plainLine(servicePath(ServiceId::of(instance)));
    }
    names.removeDuplicates();
    return names;
}

QList<MissedInstance> missedIn(const RowsUpdate &verdict, RegistryId registry, qint64 revision)
{
    constexpr qsizetype maxPerService = 100;
    const AllowList allowed(registry);
    QList<MissedInstance> missed;
    for (const ServiceCounts &service : verdict.services) {
        if (service.registry != registry || !service.downSince.isValid())
            continue;
        for (const Lifetime &each :
             service.missing.last(std::min(service.missing.size(), maxPerService))) {
            const PackedInstance &instance = *each.instance;
            SharedEvent version{.revision = instance.modRevision,
                                .created = instance.createRevision,
                                .lease = instance.lease,
                                .ttl = inMs(instance.ttl.value_or(0ms)),
                                .key = GatewayJson::bytesOf(instance.key()),
                                .value = instance.document(),
                                .isStripped = instance.isStripped,
                                .problem = instance.problem,
                                .isDrained = instance.isDrained};
            if (each.ended.revision <= revision && stripVersion(registry, allowed, version))
                missed.append({version, each.began, each.ended, each.exit});
        }
    }
    return missed;
}

/// The v2 store begins again after a restore. In v3 the segments are restored with their keys.
bool isOfFormerStore(const SharedBatch &last, const Feed &feed)
{
    if (feed.source.registry.api() != Api::V2)
        return false;
    const auto observed =
        std::ranges::find_if(feed.spans, [](const CoveredSpan &each) { return each.began != 0; });
    return (feed.restoredAfter != 0 && observed != feed.spans.end() && last.time < observed->began)
           || (feed.lastRevision() < last.to && feed.lastTime() > last.time + ClockJump::minMs);
}

} // namespace

Publisher::Publisher(Identity identity, const QList<Entry> &segments,
                     const QSet<RegistryId> &unread)
    : m_identity(std::move(identity))
{
    QMap<RegistryId, QList<Entry>> byRegistry;
    for (const Entry &each : segments)
        byRegistry[registryOfSegment(each.key)] += each;
    byRegistry.remove({});
    for (const RegistryId registry : unread) {
        byRegistry.remove(registry);
        m_leftAlone.insert(registry, tooLargeText(registry));
    }
    qint64 totalBudget = maxRegistryBudgets * maxSharedCost;
    for (auto each = byRegistry.cbegin(); each != byRegistry.cend(); ++each) {
        using enum DecodedBatch::Fault;
        QList<Entry> stored = *each;
        const QList<Entry> copies = takePendingCopies(stored);
        qint64 budget = std::min(maxSharedCost, totalBudget);
        totalBudget -= budget;
        const QList<DecodedBatch> batches = decodeBatches(stored, m_identity.clusterId, budget);
        totalBudget += budget;
        if (std::ranges::count(batches, Newer, &DecodedBatch::fault) > 0) {
            m_leftAlone.insert(
                each.key(), PublisherText::tr("%1 is not shared, because a newer release wrote its "
                                              "shared history. Upgrade this program, or delete %2.")
                                .arg(RegistryTitles().registry(each.key()),
                                     plainLine(sharedPrefixOf(each.key()))));
            continue;
        }
        const auto faulty = std::ranges::find_if(
            batches, [](const DecodedBatch &batch) { return batch.fault != None; });
        if (faulty != batches.end() && faulty->fault == Unread) {
            m_leftAlone.insert(each.key(), tooLargeText(each.key()));
            continue;
        }
        for (const DecodedBatch &decoded : batches) {
            const qint64 written =
                decoded.batch.writtenBytes + SharedWrite{.puts = decoded.segments}.bytes();
            std::tie(m_compaction, m_writtenBytes) =
                std::max(std::pair(m_compaction, m_writtenBytes),
                         std::pair(decoded.batch.compaction, written));
        }
        Shared &shared = sharedOf(each.key());
        for (const Entry &copy : copies)
            m_repairs.first().deletions += rangeOfKey(copy.key);
        shared.chain.resume(batches, m_repairs);
    }
    m_repairs.removeIf([](const SharedWrite &each) { return each.isEmpty(); });
}

Publisher::Shared &Publisher::sharedOf(RegistryId registry)
{
    return m_registries
        .try_emplace(registry, Shared{.chain = SegmentChain(registry, m_identity.segmentBytes)})
        .first->second;
}

SegmentChain::Size Publisher::size() const
{
    SegmentChain::Size sum;
    for (const auto &[registry, shared] : m_registries) {
        const auto [bytes, cost] = shared.isRecorded ? shared.chain.size() : SegmentChain::Size();
        sum = {sum.bytes + bytes, sum.cost + cost};
    }
    return sum;
}

QStringList Publisher::keys() const
{
    QStringList keys;
    for (const auto &[registry, shared] : m_registries)
        keys += shared.chain.keys();
    keys.sort();
    return keys;
}

QList<SharedScope> Publisher::scopes() const
{
    QList<SharedScope> all;
    for (const auto &[registry, shared] : m_registries) {
        if (!shared.chain.isEmpty())
            all += SharedScope::after(registry, shared.chain.last(), shared.chain.lease());
    }
    return all;
}

SharedAnswers Publisher::formerMarks(EpochMs now) const
{
    SharedAnswers answers;
    for (const QList<SharedScope> all = scopes(); const SharedScope &each : all) {
        if (!each.isAbandoned(now))
            answers.merge(answersOf(m_registries.at(each.registry).chain.marks(), each.registry));
    }
    return answers;
}

/// Returns whether the feed has more.
bool Publisher::publish(const Feed &feed, const Round &round, bool isDue, SharedWrite &write)
{
    const RegistryId registry = feed.source.registry;
    Shared &shared = sharedOf(registry);
    SegmentChain &chain = shared.chain;
    SharedBatch last = (shared.pending ? *shared.pending : chain.last()).header();
    last.shiftTimes(-round.clockAhead, round.now + maxClockSkew);
    if (!chain.isEmpty()
        && (last.prefix != feed.source.prefix || last.isPartial == feed.source.viewer.isEmpty()
            || (shared.era != feed.era && isOfFormerStore(last, feed))))
        chain.clear(write);
    if (chain.isEmpty())
        shared.pending.reset();
    const qint64 share = 4 * std::ssize(m_registries); // so that the oldest part is a small one
    const BatchRequest request{
        .last = chain.isEmpty() ? nullptr : &last,
        .mayBeFarBehind = chain.isEmpty() || chain.lease() != m_identity.lease,
        .wantsBaseline = chain.growth().bytes > maxBytes / share
                         || chain.growth().cost > maxPublishedCost / share,
        .hasRoom = m_writtenBytes < maxWrittenBytes / 2 && size().bytes < maxBytes / 2,
        .now = round.now,
        .lastSkippedEntry = m_lastSkippedEntry};
    std::optional<SharedBatch> batch = readBatch(feed, request, m_rater);
    if (!batch)
        return false;
    shared.era = feed.era;
    if (batch->lacksSecretKey || isDue)
        shared.secretSearches = 2; // the verdict may be behind the history
    const bool hasMore = batch->to < feed.lastRevision();
    // A late instance can belong to an incident, but is no reason for a write by itself.
    const auto isNews = [&round](const SharedNote &each) {
        return each.kind != SharedNote::Kind::Late || !round.verdict->incidents.isEmpty();
    };
    const bool hasNews = !batch->events.isEmpty() || chain.lease() != m_identity.lease
                         || std::ranges::any_of(batch->notes, isNews)
                         || (shared.pending && std::ranges::any_of(shared.pending->notes, isNews));
    if (batch->isBaseline)
        batch->missed = missedIn(*round.verdict, registry, batch->from);
    batch->recorder = m_identity.recorder;
    batch->writtenAt = round.now;
    batch->shiftTimes(round.clockAhead);
    const auto add = [&](SharedBatch added) {
        added.compaction = m_compaction;
        added.writtenBytes = m_writtenBytes + write.bytes();
        chain.append(added, {.clusterId = m_identity.clusterId, .lease = m_identity.lease}, write);
    };
    const bool isWritten = hasNews || isDue || batch->isBaseline;
    if (std::optional<SharedBatch> earlier = std::exchange(shared.pending, std::nullopt)) {
        if (batch->isBaseline) {
            add(*earlier);
        } else {
            earlier->append(*std::move(batch));
            batch = std::move(earlier);
        }
    }
    if (isWritten)
        add(*batch);
    else
        shared.pending = std::move(batch);
    return hasMore;
}

void Publisher::applyLimits(const Round &round, SharedWrite &write)
{
    const EpochMs oldest = round.now + round.clockAhead - inMs(sharedHistoryAge);
    for (auto &[registry, shared] : m_registries) {
        SegmentChain &chain = shared.chain;
        while (shared.isRecorded && chain.secondBaselineTime() != 0
               && chain.secondBaselineTime() <= oldest)
            chain.deleteOldest(write);
        if (chain.last().writtenAt < round.now + round.clockAhead - inMs(abandonedAfter)
            || round.withheld.contains(registry))
            chain.clear(write);
    }
    while (size().bytes > maxBytes || size().cost > maxPublishedCost) {
        // The oldest part of any registry, or else the largest registry
        Shared &shared =
            std::ranges::min_element(m_registries, {}, [](const auto &each) {
                const SegmentChain &chain = each.second.chain;
                return std::tuple(!each.second.isRecorded, chain.secondBaselineTime() == 0,
                                  chain.secondBaselineTime(), -chain.size().cost);
            })->second;
        if (shared.chain.secondBaselineTime() != 0) {
            shared.chain.deleteOldest(write);
        } else {
            shared.chain.clear(write);
            shared.leftOutUntil = round.now + inMs(baselineInterval);
        }
    }
}

QStringList Publisher::warnings(const Round &round)
{
    constexpr qsizetype maxNames = 10;
    QStringList sentences = m_leftAlone.values();
    for (auto &[registry, shared] : m_registries) {
        if (shared.leftOutUntil > round.now)
            sentences +=
                PublisherText::tr("%1 is not shared, because it does not fit into 16 MiB. Record "
                                  "fewer registries, or the one namespace that matters most.")
                    .arg(RegistryTitles().registry(registry));
        if (shared.secretSearches > 0) {
            --shared.secretSearches;
            shared.secretServices = servicesWithSecretKeys(*round.verdict, registry);
        }
        for (const QStringList names = shared.secretServices.mid(0, maxNames);
             const QString &name : names)
            sentences +=
                PublisherText::tr("%1 is not shared, because its key contains a secret. Other "
                                  "machines may miss its losses. Remove the secret from the key.")
                    .arg(name);
    }
    return sentences;
}

Publisher::Plan Publisher::next(Database &database, const QList<HistorySource> &sources,
                                const Round &round)
{
    if (std::exchange(m_compaction, round.compaction) != round.compaction)
        m_writtenBytes = 0;
    // Alone, because one transaction can't delete a key and write it.
    if (!m_repairs.isEmpty()) {
        const SharedWrite write = m_repairs.takeFirst();
        m_writtenBytes += write.bytes();
        const QString last = write.puts.isEmpty() ? QString() : write.puts.constLast().key;
        return {.write = write, .anchor = std::exchange(m_anchor, last), .hasMore = true};
    }
    const bool isDue = round.isLast || std::abs(round.now - m_lastDue) >= inMs(1h);
    if (isDue) {
        m_lastDue = round.now;
        m_rater = {};
    }
    // After the clock was set back, it reaches the times of these entries a second time.
    m_lastSkippedEntry =
        std::max(m_lastSkippedEntry, JournalTable::lastIdAfter(database, round.now + maxClockSkew));
    Plan plan{.anchor = m_anchor};
    SharedWrite &write = plan.write;
    for (const HistorySource &source : sources) {
        const RegistryId registry = source.registry;
        if (leavesAlone(registry) || round.withheld.contains(registry)
            || sharedOf(registry).leftOutUntil > round.now)
            continue;
        sharedOf(registry).isRecorded = true;
        plan.hasMore |= publish(Feed::current(database, source), round, isDue, write);
    }
    applyLimits(round, write);
    SharedWrite merges;
    for (auto &[registry, shared] : m_registries) {
        // So few that they fit the first transaction
        if (!write.isEmpty() && shared.isRecorded && merges.bytes() < m_identity.segmentBytes)
            shared.chain.merge({.compaction = m_compaction,
                                .writtenBytes = m_writtenBytes + write.bytes() + merges.bytes()},
                               {.clusterId = m_identity.clusterId, .lease = m_identity.lease},
                               merges);
    }
    write = {merges.deletions + write.deletions, merges.puts + write.puts};
    plan.warnings = warnings(round);

    m_writtenBytes += write.bytes();
    plan.isOverBudget = !write.puts.isEmpty() && m_writtenBytes > maxWrittenBytes;
    if (!write.isEmpty())
        m_anchor = write.puts.isEmpty() ? QString() : write.puts.constLast().key;
    return plan;
}

} // namespace EtcdRegistry
