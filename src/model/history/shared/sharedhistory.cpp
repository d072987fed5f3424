// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedhistory.h"

#include "base/audience.h"
#include "base/plaintext.h"
#include "model/health/rules.h"
#include "model/history/store/historyfile.h"

#include <QCoreApplication>

#include <numeric>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

struct SharedHistoryText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::SharedHistory)
};

QString faultText(DecodedBatch::Fault fault, const QString &key)
{
    using enum DecodedBatch::Fault;
    if (fault == Newer)
        return SharedHistoryText::tr("Part of the shared history is not used, because a newer "
                                     "release wrote %1. Upgrade this program.")
            .arg(plainLine(key));
    if (fault == Unread)
        return tooLargeText(registryOfSegment(key));
    return (fault == Foreign
                ? SharedHistoryText::tr("Part of the shared history is not used, because %1 is "
                                        "from another cluster. %2")
                : SharedHistoryText::tr("Part of the shared history is not used, because %1 is "
                                        "damaged. %2"))
        .arg(plainLine(key),
             forAudience(SharedHistoryText::tr("Run watch --record --share to replace it."),
                         SharedHistoryText::tr("Start the team's recorder to replace it.")));
}

/// The v2 store begins again after a restore, while its segments stay.
bool isOfEarlierStore(const Feed &shared, const Feed &own)
{
    return own.source.registry.api() == Api::V2 && own.lastRevision() < shared.lastRevision()
           && own.lastTime() > shared.lastTime() + ClockJump::minMs;
}

} // namespace

bool SharedHistory::isLive(const Chain &chain) const
{
    return chain.lease != 0 && chain.lease == m_context.liveLease;
}

SharedHistory::Batches SharedHistory::decodeNew(const QMap<RegistryId, QList<Entry>> &segments)
{
    Batches batches;
    for (auto each = segments.cbegin(); each != segments.cend(); ++each) {
        const auto chain = m_chains.find(each.key());
        const auto first = std::ranges::upper_bound(
            *each, chain == m_chains.end() ? QString() : chain->second.lastKey, {}, &Entry::key);
        const qint64 spent = std::accumulate(m_costs.cbegin(), m_costs.cend(), qint64(0));
        const qint64 granted = std::min(maxSharedCost - m_costs.value(each.key()),
                                        maxRegistryBudgets * maxSharedCost - spent);
        qint64 budget = granted;
        batches[each.key()] = decodeBatches({first, each->end()}, m_context.clusterId, budget);
        m_costs[each.key()] += granted - budget;
    }
    return batches;
}

bool SharedHistory::isOverBudget() const
{
    return std::ranges::any_of(m_costs, [](qint64 cost) { return cost >= maxSharedCost; });
}

/// Where a clock can't be compared with etcd's: no segment is from the future, and a writer that
/// is running writes at least once an hour. Where it can, a wrong time is that batch's own.
qint64 SharedHistory::correctedShift(const Batches &batches, qint64 shift) const
{
    if (m_context.knowsClock)
        return shift;
    EpochMs latest = 0;
    bool isRunning = false;
    for (const QList<DecodedBatch> &all : batches) {
        for (const DecodedBatch &each : all) {
            if (each.batch.writtenAt > latest) {
                latest = each.batch.writtenAt;
                isRunning = each.place.lease != 0 && each.place.lease == m_context.liveLease;
            }
        }
    }
    const qint64 age = QDateTime::currentMSecsSinceEpoch() - (latest + shift);
    return latest != 0 && (age < -inMs(10s) || (isRunning && age > inMs(70min))) ? shift + age
                                                                                 : shift;
}

/// Each registry repeats the notes about the cluster, and so may a writer that takes over.
void SharedHistory::addNotes(const QList<JournalEntry> &entries)
{
    for (const JournalEntry &entry : entries) {
        QList<JournalEntry> &known = entry.isNote() ? m_notes : m_entries;
        const auto placeOf = [&known](const QDateTime &time) {
            return std::ranges::upper_bound(std::as_const(known), time, {}, &JournalEntry::time);
        };
        const auto isSame = [&entry](const JournalEntry &each) {
            return each.what == entry.what && each.instance == entry.instance;
        };
        constexpr qsizetype maxNotes = 20'000;
        const qint64 margin = entry.what == JournalEntry::What::Leads ? inMs(10s) : 1;
        if (!entry.key.isEmpty()
            || std::none_of(placeOf(entry.time.addMSecs(-margin)),
                            placeOf(entry.time.addMSecs(margin)), isSame))
            known.insert(placeOf(entry.time), entry);
        if (known.size() > maxNotes)
            known.removeFirst();
    }
}

bool SharedHistory::apply(Batches &batches)
{
    using enum DecodedBatch::Fault;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const auto isUnseen = [this](const SharedEvent &each) {
        return each.time - inMs(10s) < m_context.watchedSince;
    };
    bool hasNews = false;
    for (auto all = batches.begin(); all != batches.end(); ++all) {
        if (!m_chains.contains(all.key()))
            m_chains.emplace(all.key(), Chain{.feed = SharedFeed(*m_database, all.key())});
        Chain &chain = m_chains.at(all.key());
        for (DecodedBatch &each : *all) {
            if (each.fault == Unfinished)
                break;
            if (chain.firstKey.isEmpty())
                chain.firstKey = each.segments.constFirst().key;
            chain.lastKey = each.segments.constLast().key;
            chain.lease = each.fault == None ? each.place.lease : 0;
            if (each.fault != None) {
                m_faults.insert(each.segments.constFirst().key, each.fault);
                continue;
            }
            SharedBatch batch = std::exchange(each.batch, {});
            batch.shiftTimes(m_shift, now);
            addNotes(chain.feed.apply(batch));
            applyMarks(chain.marks, batch);
            chain.hasInstances |=
                batch.state.size() + batch.missed.size() + batch.events.size() > 0;
            hasNews |= batch.isBaseline || std::ranges::any_of(batch.events, isUnseen);
        }
    }
    return hasNews;
}

bool SharedHistory::update(const QList<Entry> &segments, const Context &context)
{
    QMap<RegistryId, QList<Entry>> byRegistry;
    QSet<QString> keys;
    for (const Entry &each : segments) {
        byRegistry[registryOfSegment(each.key)] += each;
        keys += each.key;
    }
    byRegistry.remove({});
    for (QList<Entry> &each : byRegistry)
        takePendingCopies(each);
    const auto isKept = [&keys](const QString &key) { return key.isEmpty() || keys.contains(key); };
    // Merges leave the first and the last segment alone, unlike a restore or the age limit.
    bool continues = m_database && m_context.clockAhead == context.clockAhead
                     && m_context.knowsClock == context.knowsClock
                     && m_context.clusterId == context.clusterId
                     && std::all_of(m_faults.keyBegin(), m_faults.keyEnd(), isKept)
                     && std::ranges::all_of(m_chains, [&](const auto &each) {
                            return isKept(each.second.firstKey) && isKept(each.second.lastKey);
                        });
    Batches batches;
    const bool hasOtherWriter = std::exchange(m_context, context).liveLease != context.liveLease;
    if (continues) {
        const bool wasOverBudget = isOverBudget();
        batches = decodeNew(byRegistry);
        continues =
            (!isOverBudget() || wasOverBudget) && correctedShift(batches, m_shift) == m_shift;
    }
    const bool hadFeeds = !m_chains.empty();
    if (!continues) {
        const KeyClaims tests = m_tests;
        *this = {};
        m_tests = tests;
        m_context = context;
        const auto database = byRegistry.isEmpty() ? Result<std::shared_ptr<Database>>(nullptr)
                                                   : openHistory({}, Database::Mode::ReadWrite, {});
        if (m_database = database ? *database : nullptr; !m_database)
            return hadFeeds;
        batches = decodeNew(byRegistry);
        m_shift = correctedShift(batches, -context.clockAhead);
    }
    bool hasNews = !continues || hasOtherWriter;
    if (!m_database->write([&] { hasNews |= apply(batches); }))
        *this = {};
    return hasNews;
}

SharedScope SharedHistory::scopeOf(RegistryId registry, const Chain &chain) const
{
    const Feed feed = chain.feed.feed({registry});
    SharedScope scope = SharedScope::after(registry, chain.feed.last(), chain.lease);
    scope.since = HealthClock::never;
    scope.until = isLive(chain) ? 0 : std::max<EpochMs>(feed.lastTime(), 1);
    for (const CoveredSpan &span : feed.spans)
        scope.since = span.began == 0 ? scope.since : std::min(scope.since, span.began);
    return scope;
}

SharedStatus SharedHistory::status() const
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    SharedStatus status;
    for (const auto &[registry, chain] : m_chains) {
        const SharedScope scope = scopeOf(registry, chain);
        if (scope.since != HealthClock::never)
            status.scopes += scope;
        if (chain.hasInstances)
            status.registries += registry;
        if (!scope.isAbandoned(now))
            status.marks.merge(answersOf(chain.marks, registry));
    }
    status.narrowTo({}, now);
    if (!m_faults.isEmpty())
        status.warning = faultText(m_faults.first(), m_faults.firstKey());
    return status;
}

void SharedHistory::read(Database &own, Database *earlier, const QList<HistorySource> &sources,
                         const std::function<void(const SharedView &)> &work)
{
    // A shared history may have been abandoned for as long as it goes back.
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const EpochMs since = now - 2 * inMs(HealthRules::memory);
    const auto join = [&] {
        SharedView view{.notes = m_notes, .entries = m_entries};
        for (const HistorySource &source : sources) {
            const auto chain = m_chains.find(source.registry);
            if (chain == m_chains.end())
                continue;
            SharedFeed shared = chain->second.feed;
            const Feed ownFeed = Feed::current(own, source, since);
            if (const Feed feed = shared.feed(source);
                feed.spans.isEmpty() || isOfEarlierStore(feed, ownFeed))
                continue;
            if (!source.viewer.isEmpty())
                shared.removeUnreadable(m_context.readable);
            const auto lead = [&] {
                const Feed original = earlier ? Feed::current(*earlier, source, since) : Feed();
                shared.restoreKeys(ownFeed, view.entries);
                if (original.era == ownFeed.era)
                    shared.restoreKeys(original, view.entries);
                shared.leadTo(ownFeed, original.era == ownFeed.era ? original : Feed(),
                              isLive(chain->second));
            };
            if (!earlier)
                lead();
            else if (const Result<void> done = earlier->read(lead); !done)
                own.abort(done.error().detail);
            if (source.registry.api() == Api::V2)
                shared.addTests(m_tests, ownFeed);
            Feed &feed = view.feeds.emplaceBack(shared.feed(source));
            feed.era = ownFeed.era != 0 ? ownFeed.era : -feed.id;
            if (!ownFeed.spans.isEmpty())
                feed.partner = std::make_shared<const Feed>(ownFeed);
            if (const SharedBatch &last = shared.last(); isLive(chain->second))
                view.recording.insert(source.registry, {last.to, last.time, last.time});
            else if (scopeOf(source.registry, chain->second).isAbandoned(now))
                view.abandoned += source.registry;
            view.missed.insert(source.registry, shared.missed(source));
        }
        work(view.feeds.isEmpty() ? SharedView() : view);
    };
    if (m_chains.empty())
        work({});
    else if (const Result<void> done = m_database->dryRun(join); !done)
        own.abort(done.error().detail);
}

} // namespace EtcdRegistry
