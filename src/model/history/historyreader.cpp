// SPDX-License-Identifier: MIT
#include "model/history/historyreader.h"

#include "base/keyvalues.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "live/changekinds.h"
#include "model/history/shared/sharedjoin.h"
#include "model/history/store/feedsuccession.h"
#include "model/history/store/feedwriter.h"
#include "model/history/store/journaltable.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace EtcdRegistry {

namespace {

struct HistoryReaderText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HistoryReader)
};

/// Consecutive gaps are reported as one, if there were only samples or brief looks between them.
QList<RevisionGap> joinedGaps(const Feed &feed, qint64 from, qint64 to)
{
    QList<qint64> watched; // the last revisions of longer observations
    for (const CoveredSpan &span : feed.spans) {
        if (span.ended - span.began >= inMs(HistoryRules::minObservation))
            watched += span.last;
    }
    std::ranges::sort(watched);
    QList<RevisionGap> gaps;
    for (const QList<RevisionGap> all = feed.gaps(); const RevisionGap &gap : all) {
        if (gap.to <= from || gap.from >= to)
            continue;
        const RevisionGap last = gaps.value(gaps.size() - 1);
        const bool isReplayed = last.to != gap.from && feed.source.registry.api() == Api::V3;
        // The first gap is all that came before the history.
        const bool isFirst =
            last.from == 0 && (gaps.isEmpty() || feed.timeOf(gap.from + 1).earliest.isValid());
        if (!isFirst && last.reason == gap.reason && !isReplayed
            && std::ranges::lower_bound(watched, last.to)
                   == std::ranges::upper_bound(watched, gap.from))
            gaps.last().to = gap.to;
        else
            gaps += gap;
    }
    return gaps;
}

/// Registries that lack the same revisions share one gap. `others`: how many are of other feeds.
void addGap(QList<HistoryGap> &gaps, qsizetype others, const HistoryGap &gap)
{
    const RevisionGap &added = gap.revisions;
    const auto same =
        std::find_if(gaps.begin(), gaps.begin() + others, [&](const HistoryGap &each) {
            const RevisionGap &known = each.revisions;
            return each.era == gap.era && known.reason == added.reason && known.from == added.from
                   && (known.to == added.to || added.reason == GapReason::Restored)
                   && !each.registries.contains(gap.registries.first());
        });
    if (same == gaps.begin() + others)
        return gaps.append(gap);
    same->registries += gap.registries;
    same->when.earliest = std::min(same->when.earliest, gap.when.earliest); // or unknown
    same->when.latest = std::max(same->when.latest, gap.when.latest);

    same->revisions.to = std::max(same->revisions.to, added.to);
}

/// The covered revisions next to a moment with these bounds, as a list for users.
QString nearestRevisions(const Feed &feed, qint64 low, qint64 high)
{
    if (low == 0 && high != 0 && high != openEnd) // before the first known time
        return QString::number(high);
    qint64 below = 0;
    qint64 above = openEnd;
    for (const CoveredSpan &span : feed.spans) {
        if (span.first > low)
            above = std::min(above, span.first);
        else
            below = std::max(below, span.last);
    }
    QStringList revisions;
    if (below != 0)
        revisions += QString::number(below);
    if (above != openEnd)
        revisions += QString::number(above);
    return revisions.join(HistoryReaderText::tr(", "));
}

} // namespace

Moment HistoryQuery::firstNeeded() const
{
    const bool summarizes = withSummaries && !summaries && from.time.isValid();
    return summarizes ? Moment{from.time.addMSecs(-inMs(HealthRules::memory))} : from;
}

HistoryReader::HistoryReader(Database &database, const QList<HistorySource> &sources,
                             const SharedView &shared, const Moment &from)
    : m_database(database)
    , m_sources(sources)
    , m_shared(shared)
    , m_feeds(shared.feeds)
{
    const EpochMs since =
        from.time.isValid() && from.revision == 0 ? from.time.toMSecsSinceEpoch() : 0;
    QList<RegistryId> shown;
    for (const HistorySource &source : sources)
        shown += source.registry;
    QMap<RegistryId, QMap<RegistryId, QString>> formers; // with one of the keys that have moved
    if (std::ranges::any_of(shown, [](RegistryId each) { return descriptionOf(each); })) {
        for (const auto services = storedServices(database); const StoredService &each : services) {
            const RegistryId current = currentRegistry(each.name.registry, each.sample, shown);
            if (current == each.name.registry)
                continue;
            m_moved.insert(each.id,
                           ServiceId::of(layoutOf(current).decode(each.sample, current.api(), {})));
            formers[current].insert(each.name.registry, each.sample.key);
        }
    }
    for (const HistorySource &source : sources) {
        for (const auto &[registry, key] : keyValues(formers[source.registry])) {
            for (auto feeds = Feed::all(database, {registry, key, source.viewer}, since);
                 Feed & feed : feeds) {
                feed.former = std::exchange(feed.source, source);
                feed.wasCurrent = std::exchange(feed.isCurrent, false);
                m_feeds += feed;
            }
        }
        m_feeds += Feed::all(database, source, since);
    }
    for (const Feed &each : shared.feeds) {
        for (Feed &own : m_feeds) {
            if (own.isShared || own.source.registry != each.source.registry)
                continue;
            if (own.isCurrent)
                own.partner = std::make_shared<const Feed>(each);
            for (const CoveredSpan &span : std::as_const(own.spans)) {
                if (span.began != 0)
                    m_observed.append({span.began, span.ended});
            }
        }
    }
}

QList<JournalEntry> HistoryReader::notes(TimeSpan times, qsizetype limit) const
{
    return joinedEntries(JournalTable::notes(m_database, times.first, times.second, limit),
                         m_shared.notes, m_observed, times);
}

QList<JournalEntry> HistoryReader::entries(JournalEntry::Kind kind, TimeSpan times) const
{
    QList<JournalEntry> shared = m_shared.entries;
    shared.removeIf([kind](const JournalEntry &each) { return each.kind != kind; });
    return joinedEntries(JournalTable::ofKind(m_database, kind, times.first, times.second,
                                              HistoryQuery::defaultMaxEvents),
                         shared, m_observed, times);
}

QHash<qint64, ServiceId> HistoryReader::services(const Feed &feed,
                                                 const ServiceTest &isWanted) const
{
    ServicesByRow services = servicesIn(feed, feed.isShared ? ServicesByRow() : m_moved);
    if (isWanted)
        services.removeIf([&isWanted](ServicesByRow::iterator each) { return !isWanted(*each); });
    return services;
}

/// An event may be in both, with a time in one. A key that only changed its registry has not gone.
void HistoryReader::addInherited(QList<HistoryEvent> &events,
                                 const QList<HistoryEvent> &inherited) const
{
    const auto identityOf = [](const HistoryEvent &event) {
        return std::tuple(event.era, event.revision, event.instance->key, isGone(event.kind));
    };
    std::map<std::tuple<qint64, qint64, QString, bool>, qsizetype> places;
    for (qsizetype i = 0; i < events.size() && !inherited.isEmpty(); ++i)
        places.emplace(identityOf(events.at(i)), i);
    for (const HistoryEvent &event : inherited) {
        const Instance &instance = *event.instance;
        const auto source =
            std::ranges::find(m_sources, instance.registry, &HistorySource::registry);
        if (const auto own = event.isRevisionExact
                                 ? std::nullopt
                                 : FeedWriter(m_database, *source).lastVersion(instance.key);
            own && (instance.api == Api::V2 || own->createRevision == instance.createRevision))
            continue;
        if (const auto [place, isNew] = places.emplace(identityOf(event), events.size()); isNew)
            events += event;
        else if (!events.at(place->second).when.isExact())
            events[place->second] = event;
    }
}

QList<ServicesByRow> HistoryReader::wantedServices(const HistoryQuery &query, QString &host) const
{
    QList<ServicesByRow> wanted;
    for (const Feed &feed : m_feeds)
        wanted += services(feed, query.isWanted);
    host = std::ranges::all_of(wanted, &ServicesByRow::isEmpty) ? query.host : QString();
    for (qsizetype i = 0; i < m_feeds.size() && !host.isEmpty(); ++i)
        wanted[i] = servicesOnHost(m_feeds[i], services(m_feeds[i]), host);
    return wanted;
}

std::pair<qint64, qint64> HistoryReader::revisionsOf(const Feed &feed, const Moment &from,
                                                     const Moment &to) const
{
    const qint64 last = feed.lastRevision();
    return {from.isNull() ? 0 : feed.boundsAt(from).low,
            to.isNull() ? last : std::min(last, feed.boundsAt(to).high)};
}

StoredEvents
HistoryReader::events(const QList<ServicesByRow> &wanted, bool isFiltered,
                      const std::function<std::pair<qint64, qint64>(const Feed &)> &range,
                      const EventLimits &limits) const
{
    constexpr qsizetype fewServices = 50;
    StoredEvents all;
    QList<HistoryEvent> inherited;
    QList<QList<HistoryEvent>> shared;
    for (qsizetype i = 0; i < m_feeds.size(); ++i) {
        const Feed &feed = m_feeds[i];
        const auto [from, to] = range(feed);
        // Below the first span there is only what a listing showed.
        const StoredEvents read =
            storedEvents(feed, wanted[i], isFiltered && wanted[i].size() <= fewServices,
                         {std::max({from, feed.floor, feed.spans.first().first}), to}, limits);
        (feed.isShared ? shared.emplaceBack()
         : feed.former ? inherited
                       : all.events) += read.events;
        all.omittedChanges += read.omittedChanges;
    }
    addInherited(all.events, inherited);
    for (qsizetype i = 0; i < shared.size(); ++i) {
        const auto own = std::ranges::find_if(m_feeds, [&](const Feed &each) {
            return !each.isShared && each.partner && each.partner->id == m_feeds[i].id;
        });
        joinEvents(all.events, shared.at(i), m_feeds[i],
                   range(own == m_feeds.end() ? m_feeds[i] : *own));
    }
    all.events = inHistoryOrder(std::move(all.events));
    return all;
}

QList<HistoryGap> HistoryReader::gaps(const HistoryQuery &query) const
{
    QList<HistoryGap> gaps;
    for (const Feed &feed : m_feeds) {
        const auto [from, to] = revisionsOf(feed, query.from, query.to);
        const bool isRepeated = feed.isShared && feed.partner; // the own feed has its gaps
        QList<RevisionGap> own = isRepeated ? QList<RevisionGap>() : joinedGaps(feed, from, to);
        if (feed.thinned > feed.floor
            && !(isRepeated
                 && feed.partner->covers(std::max(from, feed.spans.first().first), feed.thinned)))
            own += RevisionGap{.to = feed.thinned,
                               .reason =
                                   feed.isShared ? GapReason::UnsharedChanges : GapReason::Thinned};
        for (const qsizetype others = gaps.size(); const RevisionGap &gap : std::as_const(own)) {
            TimeBounds when = feed.timeOf(gap.to);
            if (gap.from > 0)
                when.earliest = std::min(when.earliest, feed.timeOf(gap.from + 1).earliest);
            if (gap.reason == GapReason::Restored)
                when.earliest = storedTime(feed.restoredAfter);
            if (gap.to > from && gap.from < to)
                addGap(gaps, others, {{feed.source.registry}, feed.era, gap, when});
        }
    }
    return gaps;
}

/// Notes have only times, so a revision stands for the widest bounds that are known.
TimeSpan HistoryReader::timesOf(const HistoryQuery &query) const
{
    const auto msOf = [this](const Moment &moment, qint64 otherwise) {
        QDateTime time = moment.time;
        for (const Feed &feed : m_feeds) {
            if (!time.isValid() && moment.revision > 0 && feed.isCurrent)
                time = otherwise == 0 ? feed.timeOf(moment.revision + 1).earliest
                                      : feed.timeOf(moment.revision).latest;
        }
        return time.isValid() ? time.toMSecsSinceEpoch() : otherwise;
    };
    return {msOf(query.from, 0), msOf(query.to, openEnd)};
}

std::optional<std::pair<const Feed *, qint64>>
HistoryReader::locate(const HistorySource &source, const Moment &moment, QString &why) const
{
    const QString title = RegistryTitles().registry(source.registry);
    why.clear();
    QString nearest;
    for (qsizetype i = 0; i < m_feeds.size(); ++i) { // the shared ones last
        const Feed &feed = m_feeds[(i + m_shared.feeds.size()) % m_feeds.size()];
        if (feed.source.registry != source.registry || feed.isPartial)
            continue;
        if (moment.isNull() && feed.isCurrent)
            return std::pair(&feed, feed.lastRevision());
        const auto [low, high] = feed.boundsAt(moment);
        if (feed.isCurrent) // a bare revision means one of the current era
            nearest = nearestRevisions(feed, low, high);
        if (moment.time.isValid() && feed.jumpAt(moment.time.toMSecsSinceEpoch()))
            why =
                HistoryReaderText::tr(
                    "%1: the state at %2 is not known, because this machine's clock was set back.")
                    .arg(title, moment.toString());
        if (low == 0 || high == openEnd)
            continue;
        const bool hasChanged =
            feed.database->integer(
                "SELECT EXISTS (SELECT 1 FROM versions WHERE feed = ? AND revision "
                "> ? AND revision <= ? AND beginning != Beginning::Renewed)"
                " OR EXISTS (SELECT 1 FROM versions WHERE feed = ? AND until > ? "
                "AND until <= ? AND ending != Ending::Replaced)",
                {feed.id, low, high, feed.id, low, high})
            != 0;
        if (!hasChanged && feed.covers(low, high))
            return std::pair(&feed, low);
        if (low < high && why.isEmpty()) {
            why = HistoryReaderText::tr("%1: nothing was recording at %2, and etcd stores no "
                                        "times. The registry went from revision %3 to %4 %5.")
                      .arg(title, moment.toString(), QString::number(low), QString::number(high),
                           feed.timeOf(high).text());
        }
    }
    if (why.isEmpty() && nearest.isEmpty()) {
        why = HistoryReaderText::tr("%1: the history does not cover %2.")
                  .arg(title, moment.toString());
    } else if (why.isEmpty()) {
        why = HistoryReaderText::tr(
                  "%1: the history does not cover %2. Nearest recorded revisions: %3.")
                  .arg(title, moment.toString(), nearest);
    }
    return std::nullopt;
}

PastState HistoryReader::stateAt(const Moment &moment, PastDocuments documents) const
{
    PastState state;
    for (const HistorySource &source : m_sources) {
        QString why;
        const auto place = locate(source, moment, why);
        if (!place) {
            state.unknown.append(why);
            continue;
        }
        const auto [feed, revision] = *place;
        const bool isThinned =
            !feed->isShared && revision <= feed->thinned
            && m_database.integer(
                   "SELECT 1 FROM thinned WHERE feed = ? AND last >= ? AND first <= ?",
                   {feed->id, revision, revision})
                   != 0;
        if (isThinned && documents == PastDocuments::Exact) {
            state.unknown +=
                HistoryReaderText::tr("%1: the size limit in the settings has deleted the "
                                      "documents of %2. They are complete after revision %3.")
                    .arg(RegistryTitles().registry(source.registry), moment.toString(),
                         QString::number(feed->thinned));
            continue;
        }
        state.hasOlderDocuments |= isThinned;
        state.hasSharedDocuments |= feed->isShared;
        state.known += source.registry;
        state.instances += storedState(*feed, revision);
    }
    if (m_sources.size() > 1)
        std::ranges::stable_sort(state.instances, clusterLess<Instance, Instance>);
    return state;
}

} // namespace EtcdRegistry
