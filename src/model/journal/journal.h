// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "holding/registration.h"
#include "live/liveregistry.h"
#include "model/journal/journalentry.h"
#include "model/rows/row.h"

#include <QHash>
#include <QObject>
#include <QTimer>

namespace EtcdRegistry {

/// Records what happens to a cluster. Its slots make entries of it, which are emitted in batches.
class Journal : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    explicit Journal(QObject *parent = nullptr);

public Q_SLOTS:
    /// Only news; see isNews() and RowKeeper::recorded().
    void recordChanges(const QList<EtcdRegistry::Change> &changes,
                       const QSet<EtcdRegistry::InstanceId> &ours = {});
    /// What several registries report alike, such as an election, is recorded once.
    void recordEvent(const EtcdRegistry::LiveEvent &event, EtcdRegistry::RegistryId registry = {});
    void recordLate(const EtcdRegistry::LiveInstance &live,
                    EtcdRegistry::Instance::Clock::time_point at, bool isOurs = false);
    void recordLoops(const QList<EtcdRegistry::Cause> &causes); ///< each restart loop once
    /// When a service loses its leader or an instance its sign of life, and when that ends.
    void recordSiblings(const EtcdRegistry::RowsUpdate &update);
    void recordAnswer(const QList<EtcdRegistry::ServiceId> &services,
                      EtcdRegistry::JournalEntry::What what, int minimum = 0);
    /// The registrations of this client that have changed; see idOf() for their registries.
    void recordRegistrations(const QList<EtcdRegistry::Registration> &registrations);
    /// From now on, entries say which changes these edits caused.
    void setEditLog(const std::shared_ptr<EtcdRegistry::EditLog> &log);
    void recordOverwritten(const EtcdRegistry::Instance &instance, bool wasDrain);
    /// For Registry::leftAgain().
    void recordLeftAgain(const EtcdRegistry::Registration &registration);
    void recordNode(const EtcdRegistry::Node &node); ///< call it for each that may have changed

    void recordStoreError(const QString &error); ///< empty: the entries are stored again

    void flush(); ///< emits the waiting entries now

Q_SIGNALS:
    void recorded(const QList<EtcdRegistry::JournalEntry> &entries); ///< the oldest first
    void outagesSeen(const EtcdRegistry::EtcdOutages &news); ///< at once, and again if they grow

private:
    void record(JournalEntry entry);
    void recordChange(const Change &change, bool isOurs, qint64 clockOffset);
    void recordWhat(JournalEntry::Kind kind, JournalEntry::What what, const QString &who,
                    const std::optional<Error> &error = {});
    void recordRegistration(const Registration &registration);
    void recordOurs(JournalEntry::What what, const Registration &registration);

    QList<JournalEntry> m_waiting;
    QTimer m_timer;
    OwnChanges m_ownChanges;

    QHash<qint64, Registration> m_registrations;    ///< those that this client holds, by id
    QHash<InstanceId, Clock::time_point> m_removed; ///< when this window deleted keys of others
    QSet<ServiceId> m_looping;
    QHash<std::pair<ServiceId, int>, JournalEntry> m_lacking; ///< by the What that began it
    QList<JournalEntry> m_clusterNotes;                       ///< the latest ones
    const EpochMs m_started = QDateTime::currentMSecsSinceEpoch();
    QHash<QUrl, Node> m_nodes;
    Node m_leader;
    QDateTime m_leaderSeenAt;
    QHash<LiveEvent::Kind, std::pair<RegistryId, Clock::time_point>> m_lastEvents;
    bool m_isCutOff = false;
};

} // namespace EtcdRegistry
