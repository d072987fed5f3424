// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/healthmonitor.h"
#include "model/history/historystore.h"
#include "model/journal/journal.h"

#include <QJsonArray>

namespace EtcdRegistry::Truth {

/// The product's side of a story: it passes what a session would see to the verdict, the journal
/// and the history. Times are in seconds of the story.
class Observer
{
public:
    Observer();

    static RegistryId patroni();
    int secondOf(EpochMs time) const { return int((time - m_start) / 1000); }

    void begin(); ///< what it has seen so far is the first listing
    void see(Change::Kind kind, const PackedInstancePtr &instance, const PackedInstancePtr &before,
             qint64 revision, int second);
    void setLate(const PackedInstance &instance, bool isLate, int second);
    void setLeader(const QString &key); ///< of the database; empty: none
    void noteOwnExit(const Instance &instance, int second);
    void noteMember(const QString &name, std::optional<Error::Code> error, int second);
    void noteElection(const QString &leader, int second);
    /// It sees nothing until open(). Only a cut link leaves notes; a pause does not.
    void close(int second, bool isLinkCut);
    void open(int second);

    bool assess(int second); ///< false: the verdict is as before
    void finish(int second);

    const RowsUpdate &verdict() const { return m_update; }
    QJsonArray incidents(); ///< what `history --incidents --json` prints, after finish()

private:
    using Id = std::pair<RegistryId, QString>; ///< with the key
    struct Seen
    {
        Change change{};
        PackedInstancePtr instance{};
    };

    EpochMs timeOf(int second) const { return m_start + 1000LL * second; }
    void deliver(const Seen &seen, int second, bool isObserved);
    QList<Seen> netChanges(const QList<Seen> &missed) const;
    void note(JournalEntry entry, int second);
    void store(int second);

    const EpochMs m_start;
    HealthMonitor m_monitor;
    Journal m_journal;
    HistoryStore m_store;
    RowsUpdate m_update;
    std::map<Id, Row> m_rows;
    std::map<RegistryId, HistoryStep> m_steps;
    std::map<Api, qint64> m_revisions{{Api::V2, 1}, {Api::V3, 1}};
    QList<JournalEntry> m_entries;
    QList<JournalEntry> m_notes;
    QList<Seen> m_missed;
    QList<JournalEntry> m_missedNotes;
    OwnExits m_exits;
    QString m_leader;
    int m_blindnesses = 0; ///< that overlap now
    int m_closedAt = 0;
    int m_now = 0;
    bool m_isLinkCut = false;
    bool m_hasBegun = false;
    bool m_hasChanged = true;
};

} // namespace EtcdRegistry::Truth
