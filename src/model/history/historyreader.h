// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/summaries.h"
#include "model/history/shared/sharedhistory.h"
#include "model/history/store/storedevents.h"

namespace EtcdRegistry {

using ServiceTest = std::function<bool(const ServiceId &)>; ///< empty: all; called in any thread

struct HistoryQuery
{
    static constexpr qsizetype defaultMaxEvents = 20'000;
    static constexpr qsizetype deepMaxEvents = 100'000; ///< the most that the window summarizes

    Moment from{}; ///< exclusive; null: the beginning
    Moment to{};   ///< null: the end
    ServiceTest isWanted{};
    QString host{}; ///< if no service is wanted, the instances whose address contains this are
    qsizetype maxEvents = defaultMaxEvents; ///< of each ChangeWeight; the latest ones are kept
    qsizetype maxSummarized = 0;            ///< the same for the summaries, if it is more
    /// Leaves out noise, and all but the last of many changes to the same fields of an instance.
    bool foldsChanges = false;
    bool omitsOtherGaps = false; ///< those of registries without a wanted service, if any has one
    bool withSummaries = true;
    bool isEnglish = false; ///< the summaries are for scripts
    /// To be returned instead of new ones, as those of a longer period know how incidents ended.
    std::optional<QList<HistorySummary>> summaries{};
    HistoryVerdict verdict{};           ///< History supplies it
    std::shared_ptr<EditLog> editLog{}; ///< likewise
    /// Spells the services in summaries for the window; no value: for files and commands.
    std::optional<RegistryTitles> titles{};
    std::optional<ServiceId>
        subject{}; ///< a service whose name the summaries omit, on its own page

    Moment firstNeeded() const; ///< `from`, or earlier if an incident may have begun before it
};

/// Reads the history of some sources, within one transaction.
class HistoryReader
{
public:
    /// It answers only for the time `from` and later, and takes no longer than that period needs.
    HistoryReader(Database &database, const QList<HistorySource> &sources,
                  const SharedView &shared = {}, const Moment &from = {});

    const QList<Feed> &feeds() const { return m_feeds; }
    /// Only those of the feed's source.
    ServicesByRow services(const Feed &feed, const ServiceTest &isWanted = {}) const;
    /// For each feed. `host` is set to that of the query if it applies.
    QList<ServicesByRow> wantedServices(const HistoryQuery &query, QString &host) const;

    /// The journal's entries about the cluster, or imported; see JournalTable::notes().
    QList<JournalEntry> notes(TimeSpan times, qsizetype limit) const;
    QList<JournalEntry> entries(JournalEntry::Kind kind, TimeSpan times) const; ///< about instances

    /// Includes events of an unknown time that may have happened in the span. An incident has the
    /// same cause and members whichever period and services are asked for.
    HistorySpan span(const HistoryQuery &query) const;
    /// A null moment: the latest that is recorded of each registry.
    PastState stateAt(const Moment &moment, PastDocuments documents = PastDocuments::Exact) const;

private:
    class SpanReader;

    /// Those after the first revision, up to the second.
    std::pair<qint64, qint64> revisionsOf(const Feed &feed, const Moment &from,
                                          const Moment &to) const;
    TimeSpan timesOf(const HistoryQuery &query) const;
    /// In order, and at least as many as the limits allow.
    StoredEvents events(const QList<ServicesByRow> &wanted, bool isFiltered,
                        const std::function<std::pair<qint64, qint64>(const Feed &)> &range,
                        const EventLimits &limits) const;
    void addInherited(QList<HistoryEvent> &events, const QList<HistoryEvent> &inherited) const;
    QList<HistoryGap> gaps(const HistoryQuery &query) const;
    /// No value: it is not known. Then `why` gets a sentence.
    std::optional<std::pair<const Feed *, qint64>> locate(const HistorySource &source,
                                                          const Moment &moment, QString &why) const;

    Database &m_database;
    const QList<HistorySource> m_sources;
    const SharedView m_shared;
    QList<TimeSpan> m_observed; ///< by this machine; only set beside a shared history
    QList<Feed> m_feeds;        ///< the shared ones first
    ServicesByRow m_moved;      ///< the services that another source has now
};

} // namespace EtcdRegistry
