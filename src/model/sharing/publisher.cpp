// SPDX-License-Identifier: MIT
#include "model/sharing/publisher.h"

#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "model/health/ownership.h"
#include "model/history/shared/batchreader.h"
#include "model/history/shared/sharedversion.h"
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
constexpr qint64 maxMergedPerRound = 256 << 10; ///< so that merges fit the first transaction

/// The user's dismissals and optional marks. What this machine ended itself counts as dismissed.
std::map<ServiceId, RecorderAnswer> answersIn(const RowsUpdate &verdict, RegistryId registry)
{
    std::map<ServiceId, RecorderAnswer> answers;
    for (auto each = verdict.dismissals.cbegin(); each != verdict.dismissals.cend(); ++each) {
        if (each.key().registry == registry)
            answers[each.key()].dismissal = *each;
    }
    for (auto past = verdict.pasts.cbegin(); past != verdict.pasts.cend(); ++past) {
        for (const Lifetime &each :
             past.key().registry == registry ? past->departures : QList<Lifetime>()) {
            if (const Ownership own = ownershipOf(each, verdict.cluster);
                own.isTest || own.wasEnded)
                answers[past.key()].dismissal.add(each);
        }
    }
    QList<ServiceId> optional = verdict.dormant;
    for (const ServiceCounts &each : verdict.services) {
        if (each.expectation.isOptional)
            optional += each.id();
    }
    for (const ServiceId &id : std::as_const(optional)) {
        if (id.registry == registry)
            answers[id].isOptional = true;
    }
    return answers;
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

Publisher::Publisher(Identity identity, const QList<Entry> &segments)
    : m_identity(std::move(identity))
{
    QMap<RegistryId, QList<Entry>> byRegistry;
    for (const Entry &each : segments)
        byRegistry[registryOfSegment(each.key)] += each;
    byRegistry.remove({});
    qint64 budget = maxSharedCost;
    for (auto each = byRegistry.cbegin(); each != byRegistry.cend(); ++each) {
        QList<Entry> stored = *each;
        const QList<Entry> copies = takePendingCopies(stored);
        const QList<DecodedBatch> batches = decodeBatches(stored, m_identity.clusterId, budget);
        if (std::ranges::count(batches, DecodedBatch::Fault::Newer, &DecodedBatch::fault) > 0) {
            m_newer += each.key();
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
        shared.inherited = shared.chain.answers();
        std::erase_if(shared.inherited, [this](const auto &answer) {
            return answer.second.origin == m_identity.origin;
        });
    }
    m_repairs.removeIf([](const SharedWrite &each) { return each.isEmpty(); });
}

Publisher::Shared &Publisher::sharedOf(RegistryId registry)
{
    return m_registries.try_emplace(registry, Shared{.chain = SegmentChain(registry)})
        .first->second;
}

SegmentChain::Size Publisher::size() const
{
    SegmentChain::Size sum;
    for (const auto &[registry, shared] : m_registries) {
        const auto [bytes, cost] = shared.chain.size();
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

/// Those that have changed; all of them in a baseline. The batch has etcd's times.
void Publisher::addAnswers(SharedBatch &batch, RegistryId registry, const Round &round)
{
    Shared &shared = sharedOf(registry);
    std::erase_if(shared.inherited, [&batch](const auto &each) {
        return batch.isBaseline && each.second.time < batch.writtenAt - inMs(sharedHistoryAge);
    });
    SharedAnswers current = shared.inherited;
    for (const auto &[id, own] : answersIn(*round.verdict, registry)) {
        SharedAnswer answer{.nameSpace = id.nameSpace,
                            .name = id.name,
                            .origin = m_identity.origin,
                            .recorder = m_identity.recorder,
                            .isOptional = own.isOptional,
                            .revision = own.dismissal.revision,
                            .fingerprints = own.dismissal.fingerprints.values(),
                            .time = batch.writtenAt};
        answer.fingerprints.sort();
        if (!answer.isEmpty() && !holdsSecret(GatewayJson::bytesOf(id.name)))
            current[answer.id()] = answer;
    }
    const SharedAnswers known = batch.isBaseline ? SharedAnswers() : shared.chain.answers();
    for (const auto &[id, answer] : current) {
        const auto former = known.find(id);
        if (former == known.end() || former->second.isOptional != answer.isOptional
            || former->second.revision != answer.revision
            || former->second.fingerprints != answer.fingerprints)
            batch.answers += answer;
    }
    for (const auto &[id, answer] : known) {
        if (!current.contains(id))
            batch.answers.append({answer.nameSpace, answer.name, answer.origin});
    }
}

/// Returns whether the feed has more.
bool Publisher::publish(const Feed &feed, const Round &round, bool isDue, SharedWrite &write)
{
    const RegistryId registry = feed.source.registry;
    Shared &shared = sharedOf(registry);
    SegmentChain &chain = shared.chain;
    SharedBatch last = (shared.pending ? *shared.pending : chain.last()).header();
    last.shiftTimes(-round.clockAhead);
    if (!chain.isEmpty()
        && (last.prefix != feed.source.prefix || last.isPartial == feed.source.viewer.isEmpty()
            || isOfFormerStore(last, feed)))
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
        .now = round.now};
    std::optional<SharedBatch> batch = readBatch(feed, request, m_rater);
    if (!batch)
        return false;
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
    addAnswers(*batch, registry, round);
    const auto add = [&](SharedBatch added) {
        added.compaction = m_compaction;
        added.writtenBytes = m_writtenBytes + write.bytes();
        chain.append(added, {.clusterId = m_identity.clusterId, .lease = m_identity.lease}, write);
    };
    const bool isWritten = hasNews || isDue || batch->isBaseline || !batch->answers.isEmpty();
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
        while (chain.secondBaselineTime() != 0 && chain.secondBaselineTime() <= oldest)
            chain.deleteOldest(write);
        if (chain.last().writtenAt < oldest || round.withheld.contains(registry))
            chain.clear(write);
    }
    while (size().bytes > maxBytes || size().cost > maxPublishedCost) {
        // The oldest part of any registry, or else the largest registry
        Shared &shared = std::ranges::min_element(m_registries, {}, [](const auto &each) {
                             const SegmentChain &chain = each.second.chain;
                             return std::tuple(chain.secondBaselineTime() == 0,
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
    Plan plan{.anchor = m_anchor};
    SharedWrite &write = plan.write;
    for (const HistorySource &source : sources) {
        const RegistryId registry = source.registry;
        const Feed feed = Feed::current(database, source);
        const bool isUnused =
            !m_registries.contains(registry)
            && missedIn(*round.verdict, registry, openEnd).isEmpty()
            && database.integer("SELECT 1 FROM versions WHERE feed = ? LIMIT 1", {feed.id}) == 0;
        if (isUnused || m_newer.contains(registry) || round.withheld.contains(registry)
            || sharedOf(registry).leftOutUntil > round.now)
            continue;
        plan.hasMore |= publish(feed, round, isDue, write);
    }
    applyLimits(round, write);
    SharedWrite merges;
    for (auto &[registry, shared] : m_registries) {
        if (!write.isEmpty() && merges.bytes() < maxMergedPerRound)
            shared.chain.merge({.compaction = m_compaction,
                                .writtenBytes = m_writtenBytes + write.bytes() + merges.bytes()},
                               {.clusterId = m_identity.clusterId, .lease = m_identity.lease},
                               merges);
        if (shared.leftOutUntil > round.now)
            plan.warnings += PublisherText::tr("%1 is not shared, because it does not fit into "
                                               "16 MiB. Record fewer registries or a namespace.")
                                 .arg(RegistryTitles().registry(registry));
    }
    write = {merges.deletions + write.deletions, merges.puts + write.puts};
    for (const RegistryId registry : std::as_const(m_newer))
        plan.warnings += PublisherText::tr("%1 is not shared, because a newer release wrote its "
                                           "shared history. Upgrade this program, or delete %2.")
                             .arg(RegistryTitles().registry(registry), sharedPrefixOf(registry));
    m_writtenBytes += write.bytes();
    plan.isOverBudget = !write.puts.isEmpty() && m_writtenBytes > maxWrittenBytes;
    if (!write.isEmpty())
        m_anchor = write.puts.isEmpty() ? QString() : write.puts.constLast().key;
    return plan;
}

} // namespace EtcdRegistry
