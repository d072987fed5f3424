// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyevent.h"
#include "model/history/summaries.h"
#include "model/rows/registrytitles.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

using ServiceTest = std::function<bool(const ServiceId &)>; ///< empty: all; called in any thread

struct HistoryQuery
{
    Moment from{}; ///< exclusive; null: the beginning
    Moment to{};   ///< null: the end
    ServiceTest isWanted{};
    qsizetype maxEvents = 20'000; ///< the latest ones are kept
    bool withSummaries = true;
    HistoryVerdict verdict{};           ///< History supplies it
    std::shared_ptr<EditLog> editLog{}; ///< likewise
    /// Spells the services in summaries for the window; no value: for files and commands.
    std::optional<RegistryTitles> titles{};
};

/// From the columns key, value, created, revision, lease, ending, ended and until of a version.
HistoryEvent storedEnding(const Feed &feed, const Database::Cursor &row);

/// Reads the history of some sources, within one transaction.
class HistoryReader
{
public:
    HistoryReader(Database &database, const QList<HistorySource> &sources);

    const QList<Feed> &feeds() const { return m_feeds; }
    /// By their row IDs. Only those of the feed's source.
    QHash<qint64, ServiceId> services(const Feed &feed, const ServiceTest &isWanted = {}) const;

    /// Includes events of an unknown time that may have happened in the span.
    HistorySpan span(const HistoryQuery &query) const;
    PastState stateAt(const Moment &moment) const;
    QList<Instance> serviceAfter(const HistoryEvent &event) const; ///< the instances of its service

private:
    struct VersionRange
    {
        qint64 id = 0;
        qint64 revision = 0;
        qint64 until = 0;
        qsizetype outlivedBy = -1; ///< the nearest earlier version that ends later
    };

    /// SQLite would scan all earlier versions of the service for each revision that is queried.
    const QList<VersionRange> &versionsOf(qint64 service) const;
    void addInherited(QList<HistoryEvent> &events, const QList<HistoryEvent> &inherited) const;
    QList<Instance> clusterAfter(const QList<HistoryEvent> &events) const;
    QList<HistoryEvent> events(const Feed &feed, qint64 from, qint64 to,
                               const HistoryQuery &query) const;
    /// No value: it is not known. Then `why` gets a sentence.
    std::optional<std::pair<const Feed *, qint64>> locate(const HistorySource &source,
                                                          const Moment &moment, QString &why) const;

    Database &m_database;
    const QList<HistorySource> m_sources;
    QList<Feed> m_feeds;
    QHash<qint64, ServiceId> m_moved; ///< the services that another source has now, by row ID
    mutable QHash<qint64, QList<VersionRange>> m_versions;
};

} // namespace EtcdRegistry
