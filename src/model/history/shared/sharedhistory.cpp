// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedhistory.h"

#include "base/audience.h"
#include "base/plaintext.h"
#include "model/health/rules.h"
#include "model/history/store/historyfile.h"

#include <QCoreApplication>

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

void addAnswers(SharedView &view, RegistryId registry, const SharedAnswers &answers)
{
    for (const auto &[id, each] : answers) {
        RecorderAnswer &answer = view.answers[{registry, each.nameSpace, each.name}];
        answer.recorder = each.recorder;
        answer.isOptional |= each.isOptional;
        answer.dismissal.revision = std::max(answer.dismissal.revision, each.revision);
        answer.dismissal.fingerprints += QSet(each.fingerprints.begin(), each.fingerprints.end());
    }
}

} // namespace

QString SharedStatus::text() const
{
    if (recorder.isEmpty())
        return {};
    const QString name = plainText(recorder, 64);
    const QString began = recentTimeText(storedTime(since));
    return until == 0 ? SharedHistoryText::tr("Recorded by %1 since %2").arg(name, began)
                      : SharedHistoryText::tr("Recorded by %1 from %2 until %3")
                            .arg(name, began, recentTimeText(storedTime(until)));
}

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
        batches[each.key()] = decodeBatches({first, each->end()}, m_context.clusterId, m_budget);
    }
    return batches;
}

/// Where a clock can't be compared with etcd's: no segment is from the future, and a writer that
/// is running writes at least once an hour.
qint64 SharedHistory::correctedShift(const Batches &batches, qint64 shift) const
{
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
            chain.hasInstances |=
                batch.state.size() + batch.missed.size() + batch.events.size() > 0;
            hasNews |= batch.isBaseline || !batch.answers.isEmpty()
                       || std::ranges::any_of(batch.events, isUnseen);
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
                     && m_context.clusterId == context.clusterId
                     && std::all_of(m_faults.keyBegin(), m_faults.keyEnd(), isKept)
                     && std::ranges::all_of(m_chains, [&](const auto &each) {
                            return isKept(each.second.firstKey) && isKept(each.second.lastKey);
                        });
    Batches batches;
    const bool hasOtherWriter = std::exchange(m_context, context).liveLease != context.liveLease;
    if (continues) {
        const bool hadBudget = m_budget > 0;
        batches = decodeNew(byRegistry);
        continues = (m_budget > 0 || !hadBudget) && correctedShift(batches, m_shift) == m_shift;
    }
    const bool hadFeeds = !m_chains.empty();
    if (!continues) {
        *this = {};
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

SharedStatus SharedHistory::status() const
{
    SharedStatus status{.since = HealthClock::never};
    EpochMs writtenAt = -1;
    for (const auto &[registry, chain] : m_chains) {
        const Feed feed = chain.feed.feed({registry});
        for (const CoveredSpan &span : feed.spans)
            status.since = span.began == 0 ? status.since : std::min(status.since, span.began);
        if (const SharedBatch &last = chain.feed.last(); last.writtenAt > writtenAt) {
            writtenAt = last.writtenAt;
            status.recorder = last.recorder;
            status.until = isLive(chain) ? 0 : std::max<EpochMs>(feed.lastTime(), 1);
        }
        if (chain.hasInstances)
            status.registries += registry;
        for (const auto &[id, answer] : chain.feed.answers()) {
            if (answer.isOptional)
                status.optional.insert({registry, answer.nameSpace, answer.name});
        }
    }
    if (status.since == HealthClock::never)
        status = {.registries = status.registries};
    if (!m_faults.isEmpty())
        status.warning = faultText(m_faults.first(), m_faults.firstKey());
    return status;
}

void SharedHistory::read(Database &own, Database *earlier, const QList<HistorySource> &sources,
                         const std::function<void(const SharedView &)> &work)
{
    // A shared history may have been abandoned for as long as it goes back.
    const EpochMs since = QDateTime::currentMSecsSinceEpoch() - 2 * inMs(HealthRules::memory);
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
            Feed &feed = view.feeds.emplaceBack(shared.feed(source));
            feed.era = ownFeed.era != 0 ? ownFeed.era : -feed.id;
            if (!ownFeed.spans.isEmpty())
                feed.partner = std::make_shared<const Feed>(ownFeed);
            if (isLive(chain->second))
                view.recording += source.registry;
            view.missed.insert(source.registry, shared.missed(source));
            addAnswers(view, source.registry, shared.answers());
        }
        work(view.feeds.isEmpty() ? SharedView() : view);
    };
    if (m_chains.empty())
        work({});
    else if (const Result<void> done = m_database->dryRun(join); !done)
        own.abort(done.error().detail);
}

} // namespace EtcdRegistry
