// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "model/history/shared/sharedbatch.h"
#include "model/journal/journalentry.h"

namespace EtcdRegistry {

/// Turns the batches of one registry into a feed, in a database that has nothing but shared feeds.
/// Call its functions in a transaction of that database, which must outlive it. A copy can be
/// changed in a transaction that is rolled back.
class SharedFeed
{
public:
    SharedFeed(Database &database, RegistryId registry);

    /// Skips the events that it has already. Returns the notes as journal entries.
    QList<JournalEntry> apply(const SharedBatch &batch);
    /// Gives the keys that `own` has their queries back, here and in `entries`; see publicKey().
    void restoreKeys(const Feed &own, QList<JournalEntry> &entries);
    /// Adds the net effect of what happened between its end and the next state that `own` has.
    /// `earlier` has the older versions, if `own` lacks them. `isRecording`: the recorder would
    /// have shared an event.
    void leadTo(const Feed &own, const Feed &earlier, bool isRecording);
    /// v2 shows no restart, but a test creates its key, so whoever held that before had gone. Adds
    /// this for the `tests` between its end and that of `own`. Call it after leadTo().
    void addTests(const KeyClaims &tests, const Feed &own);
    void removeUnreadable(const QList<KeyRange> &readable); ///< services without a key in these

    /// It has no spans if it covers nothing of the source.
    Feed feed(const HistorySource &source) const;
    const SharedBatch &last() const { return m_last; }         ///< without its lists
    QList<Lifetime> missed(const HistorySource &source) const; ///< as of the last baseline

private:
    struct OpenVersion
    {
        qint64 row = 0;
        qint64 revision = 0;
        qint64 created = 0;
        qint64 service = 0;
    };

    Instance decoded(const SharedEvent &event) const;
    qint64 serviceOf(const SharedEvent &event, bool mayBeNew);
    void begin(const SharedEvent &event, bool mayAddService = true);
    void end(const SharedEvent &event);
    bool isOpen(const SharedEvent &listed) const;
    void endUnlisted(const QList<SharedEvent> &state, const QString &prefix, qint64 revision);
    void applyBaseline(const SharedBatch &batch);
    bool isPartial(const HistorySource &source) const;
    std::optional<JournalEntry> entryOf(const SharedNote &note) const;

    Database *m_database;
    RegistryId m_registry;
    qint64 m_id;
    bool m_isEmpty = true;
    bool m_hasStrippedKeys = false;
    qint64 m_holeEnd = 0; ///< events up to here were unreadable since the last baseline; 0: none
    SharedBatch m_last;
    QList<CoveredSpan> m_spans;
    QList<MissedInstance> m_missed;
    qint64 m_missedAt = 0; ///< the revision of their baseline
    QHash<QByteArray, OpenVersion> m_open;
    QHash<ServiceId, qint64> m_services;
    QHash<qint64, ServiceId> m_names;
};

} // namespace EtcdRegistry
