// SPDX-License-Identifier: MIT
// How HistoryReader answers a HistoryQuery.
#include "base/sentence.h"
#include "model/base/translation.h"
#include "model/history/historyreader.h"
#include "model/history/incidents/clusternotes.h"
#include "model/history/store/journaltable.h"
#include "model/journal/etcdoutages.h"

#include <QRegularExpression>

namespace EtcdRegistry {

/// Keeps the latest events of each weight, and none from before the first major one that is kept.
/// Returns the time of the last major event that was dropped.
static std::optional<TimeBounds> keepLatest(StoredEvents &stored, const EventLimits &limits)
{
    std::optional<TimeBounds> cutAt;
    QHash<ChangeWeight, qsizetype> counts;
    QList<HistoryEvent> &events = stored.events;
    for (qsizetype i = events.size() - 1; i >= 0; --i) {
        HistoryEvent &each = events[i];
        const bool isMajor = each.weight == ChangeWeight::Major;
        if (!cutAt && ++counts[each.weight] <= (isMajor ? limits.major : limits.other))
            continue;
        if (!cutAt && isMajor)
            cutAt = each.when;
        stored.omittedChanges += cutAt ? 0 : 1;
        each.instance.reset();
    }
    events.removeIf([](const HistoryEvent &each) { return !each.instance; });
    return cutAt;
}

/// A Chinese template has a space beside a placeholder for a name. It must go if a phrase is there.
static void dropSpacesWithinChinese(HistorySummary &summary)
{
    static const QRegularExpression stray(QStringLiteral(R"((?<=\p{Han}) (?=\p{Han}))"));
    for (QString *text : {&summary.title, &summary.effect, &summary.text})
        text->remove(stray);
}

/// "shop / cart went from v1 to v2" becomes "Went from v1 to v2". `path` ends with any spelling.
static void dropLeadingName(QString &text, const QString &path)
{
    for (qsizetype from = 0; from >= 0;) {
        const QStringView name = QStringView(path).sliced(from);
        if (const QChar next = text.size() > name.size() + 1 ? text.at(name.size()) : QChar();
            text.startsWith(name) && (next == u' ' || next == u':' || next == u'：')) {
            text = text.sliced(name.size() + 1).trimmed();
            if (next == u' ' && !text.isEmpty()) // after a colon, a version may follow
                text[0] = text.at(0).toUpper();
            return;
        }
        from = path.indexOf(placeSeparator, from);
        from += from < 0 ? 0 : placeSeparator.size();
    }
}

class HistoryReader::SpanReader
{
public:
    SpanReader(const HistoryReader &reader, const HistoryQuery &query)
        : m_reader(reader)
        , m_database(reader.m_database)
        , m_query(query)
        , m_wanted(reader.wantedServices(query, m_host))
        , m_times(reader.timesOf(query))
    {}

    HistorySpan run()
    {
        HistorySpan span{.gaps = m_reader.gaps(m_query),
                         .summaries = m_query.summaries.value_or(QList<HistorySummary>())};
        if (m_query.omitsOtherGaps)
            dropOtherGaps(span.gaps);
        if (m_query.maxEvents == 0)
            return span;
        if (const QList<TimeSpan> times = observedTimes();
            !times.isEmpty() && std::ranges::min(times).first > m_times.first)
            span.recordedSince = storedTime(std::ranges::min(times).first);
        const bool isFiltered = bool(m_query.isWanted);
        const bool summarizes = m_query.withSummaries && !m_query.summaries;
        const EventLimits limits{.major = m_query.maxEvents,
                                 .other = m_query.maxEvents,
                                 .foldsChanges = m_query.foldsChanges};
        EventLimits deeper = limits;
        deeper.major = std::max(limits.major, summarizes ? m_query.maxSummarized : 0);
        StoredEvents stored = readPeriod(m_wanted, isFiltered, deeper, span.cutAt);
        if (summarizes)
            addSummaries(span, stored.events, deeper.major);
        stored.events.removeIf(
            [this](const HistoryEvent &each) { return !isShown(*each.instance); });
        span.hasMore = keepLatest(stored, limits) || span.cutAt;
        span.events = std::move(stored.events);
        span.omittedChanges = stored.omittedChanges;
        span.notes = m_reader.notes(m_times, m_query.maxEvents);
        QHash<ServiceId, JournalEntry::What> last; // each session reports a lacking key again
        span.notes.removeIf([&](const JournalEntry &note) {
            const std::optional<ServiceId> service = note.serviceId();
            if (service && note.isAboutSiblings()
                && std::exchange(last[*service], note.what) == note.what)
                return true;
            return m_query.isWanted && service && !m_query.isWanted(*service);
        });
        return span;
    }

private:
    bool isShown(const Instance &instance) const
    {
        return m_host.isEmpty() || isOnHost(instance, m_host);
    }

    void dropOtherGaps(QList<HistoryGap> &gaps) const
    {
        QSet<RegistryId> registries;
        for (qsizetype i = 0; i < m_wanted.size() && m_query.isWanted; ++i) {
            if (!m_wanted[i].isEmpty())
                registries.insert(m_reader.feeds()[i].source.registry);
        }
        gaps.removeIf([&registries](const HistoryGap &gap) {
            return !registries.isEmpty()
                   && !registries.intersects({gap.registries.begin(), gap.registries.end()});
        });
    }

    bool isWanted(const HistorySummary &summary) const
    {
        if (!m_host.isEmpty())
            return std::ranges::any_of(summary.cause.members, [this](const Lifetime &each) {
                return isShown(*each.instance);
            });
        return std::ranges::any_of(summary.services, m_query.isWanted, &AffectedService::service);
    }

    void matchOwnChanges(QList<HistoryEvent> &events) const
    {
        OwnChanges own(m_query.editLog);
        own.reload();
        for (HistoryEvent &event : events)
            event.ownChange = own.match(event.kind, *event.instance, event.before.get(),
                                        event.revision, event.when.earliest);
    }

    StoredEvents readPeriod(const QList<ServicesByRow> &wanted, bool isFiltered,
                            const EventLimits &limits, std::optional<TimeBounds> &cutAt)
    {
        const auto period = [this](const Feed &feed) {
            return m_reader.revisionsOf(feed, m_query.from, m_query.to);
        };
        StoredEvents stored = m_reader.events(wanted, isFiltered, period, limits);
        cutAt = keepLatest(stored, limits);
        matchOwnChanges(stored.events);
        return stored;
    }

    EpochMs earliestTime() const
    {
        return std::max<EpochMs>(m_times.first - inMs(HealthRules::memory), 0);
    }

    /// The joins and departures before the period, with which an incident in it may have begun.
    QList<HistoryEvent> readEarlier(const QList<ServicesByRow> &wanted, bool isFiltered)
    {
        const auto earlier = [this](const Feed &feed) {
            return std::pair(m_reader.revisionsOf(feed, {storedTime(earliestTime())}, {}).first,
                             m_reader.revisionsOf(feed, m_query.from, {}).first);
        };
        const EventLimits limits{.major = HistoryQuery::defaultMaxEvents};
        StoredEvents stored = m_reader.events(wanted, isFiltered, earlier, limits);
        keepLatest(stored, limits);
        matchOwnChanges(stored.events);
        for (HistoryEvent &event : stored.events)
            event.isEarlier = true;
        return stored.events;
    }

    /// Whether the feed, rather than its partner, gives the instances at the end of the period.
    bool hasLastState(const Feed &feed) const
    {
        if (!feed.partner)
            return true;
        Feed own = feed.isShared ? *feed.partner : feed;
        if (feed.isShared)
            own.partner = std::make_shared<const Feed>(feed);
        const qint64 revision = m_reader.revisionsOf(own, {}, m_query.to).second;
        return own.covers(revision, revision) != feed.isShared;
    }

    /// Of the eras that have events, and of the current ones.
    InstancesByEra lastInstances(const QList<HistoryEvent> &events,
                                 const QList<ServicesByRow> &wanted, bool isFiltered) const
    {
        QSet<qint64> eras;
        for (const HistoryEvent &event : events)
            eras.insert(event.era);
        const QList<Feed> &feeds = m_reader.feeds();
        InstancesByEra instances;
        for (qsizetype i = 0; i < feeds.size(); ++i) {
            const Feed &feed = feeds[i];
            const auto succeeds = [&feed](const Feed &other) {
                return !other.former && other.era == feed.era
                       && other.source.registry == feed.source.registry;
            };
            if ((feed.isCurrent || eras.contains(feed.era)) && hasLastState(feed)
                && (!feed.former || std::ranges::none_of(feeds, succeeds)))
                instances[feed.era] +=
                    storedInstances(feed, wanted[i], isFiltered && wanted[i].size() < 5,
                                    m_reader.revisionsOf(feed, {}, m_query.to).second);
        }
        return instances;
    }

    Summaries summarizePeriod(QList<HistoryEvent> events, const QList<ServicesByRow> &wanted,
                              bool isFiltered, bool isCut, const QList<JournalEntry> &notes)
    {
        events.removeIf(
            [](const HistoryEvent &each) { return each.weight != ChangeWeight::Major; });
        if (!isCut && !m_query.from.isNull())
            events = inHistoryOrder(readEarlier(wanted, isFiltered) + events);
        SummaryContext context{
            .lastInstances = [&] { return lastInstances(events, wanted, isFiltered); },
            .entries = [this](JournalEntry::Kind kind,
                              TimeSpan times) { return m_reader.entries(kind, times); },
            .hasAllServices = !isFiltered,
            .reachesPresent = m_query.to.isNull(),
            .verdict = m_query.verdict,
            .titles = m_query.titles,
            .subject = m_query.subject};
        for (const Feed &feed : m_reader.feeds())
            context.ttls.insert(storedTtls(feed));
        context.verdict.cluster.testJoins = JournalTable::testJoins(m_database);
        for (const EtcdOutages outages = outagesIn(notes); const EtcdOutage &each : outages)
            addOutage(context.verdict.cluster.outages, each);
        if (!m_query.to.isNull())
            context.verdict.incidents.clear();
        return summarize(events, context);
    }

    /// A late instance can belong to an incident although it recovered, or was replaced in time.
    bool wasAnyLate() const
    {
        QSet<ServiceId> wanted;
        for (const ServicesByRow &services : m_wanted)
            wanted += QSet(services.cbegin(), services.cend());
        const QList<JournalEntry> entries =
            m_reader.entries(JournalEntry::Kind::Late, {earliestTime(), m_times.second});
        return std::ranges::any_of(entries, [&wanted](const JournalEntry &each) {
            return wanted.contains(each.serviceId().value_or(ServiceId()));
        });
    }

    /// What caused the losses of a few services can only be seen among all of them.
    void replaceIncidents(QList<HistorySummary> &summaries, qsizetype maxEvents,
                          const QList<JournalEntry> &notes)
    {
        QList<ServicesByRow> all;
        for (const Feed &feed : m_reader.feeds())
            all += m_reader.services(feed);
        std::optional<TimeBounds> cutAt;
        const EventLimits limits{.major = maxEvents, .other = 1, .foldsChanges = true};
        QList<HistoryEvent> events = readPeriod(all, false, limits, cutAt).events;
        summaries.removeIf([&cutAt](const HistorySummary &each) {
            return !cutAt || each.isOngoing || each.when.latest > cutAt->latest;
        });
        summaries += summarizePeriod(std::move(events), all, false, cutAt.has_value(), notes).all;
    }

    QList<TimeSpan> observedTimes() const
    {
        QList<TimeSpan> times;
        for (const Feed &feed : m_reader.feeds()) {
            for (const CoveredSpan &span : feed.spans) {
                if (span.began != 0)
                    times.append({span.began, span.ended});
            }
        }
        return times;
    }

    void addSummaries(HistorySpan &span, const QList<HistoryEvent> &events, qsizetype maxEvents)
    {
        const bool isFiltered = bool(m_query.isWanted);
        const QList<JournalEntry> notes =
            m_reader.notes({earliestTime(), m_times.second}, maxEvents);
        auto [summaries, hasLosses] =
            summarizePeriod(events, m_wanted, isFiltered, span.cutAt.has_value(), notes);
        if (isFiltered && (hasLosses || wasAnyLate()))
            replaceIncidents(summaries, maxEvents, notes);
        if (isFiltered)
            summaries.removeIf([this](const HistorySummary &each) { return !isWanted(each); });
        QList<HistorySummary> noted =
            notedSummaries(notes, observedTimes(), m_query.verdict, m_query.titles);
        explainByNotes(summaries, noted);
        noted.removeIf([&](const HistorySummary &each) {
            const EpochMs last = std::max(each.when.latest, each.ended.latest).toMSecsSinceEpoch();
            return (!each.isOngoing && last <= m_times.first)
                   || (isFiltered && (each.services.isEmpty() ? !each.sign() : !isWanted(each)));
        });
        span.summaries = withNotesInPlace(
            summaries, noted, [](const HistorySummary &each) { return each.when.latest; });
        if (m_query.subject && m_query.titles) {
            const QString path = m_query.titles->placeAndName(*m_query.subject);
            for (HistorySummary &each : span.summaries) {
                if (each.services.size() != 1)
                    continue;
                dropLeadingName(each.title, path);
                dropLeadingName(each.text, path);
            }
        }
        if (withFullStop({}) == u"。") // the texts of this thread are Chinese
            std::ranges::for_each(span.summaries, dropSpacesWithinChinese);
    }

    const HistoryReader &m_reader;
    Database &m_database;
    const HistoryQuery &m_query;
    QString m_host; ///< set with m_wanted
    const QList<ServicesByRow> m_wanted;
    const TimeSpan m_times;
};

HistorySpan HistoryReader::span(const HistoryQuery &query) const
{
    std::optional<InEnglish> english;
    if (query.isEnglish)
        english.emplace();
    return SpanReader(*this, query).run();
}

} // namespace EtcdRegistry
