// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "holding/registration.h"
#include "live/liveregistry.h"
#include "model/journal/journalentry.h"
#include "model/rows/serviceid.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <vector>

namespace EtcdRegistry {

/// Records what happens to a cluster. Its slots make entries of it, which are emitted in batches.
class Journal : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    explicit Journal(QObject *parent = nullptr);

public Q_SLOTS:
    void recordChanges(const QList<EtcdRegistry::Change> &changes); ///< only news, see isNews()
    /// What several registries report alike, such as an election, is recorded once.
    void recordEvent(const EtcdRegistry::LiveEvent &event, EtcdRegistry::RegistryId registry = {});
    void recordLate(const EtcdRegistry::LiveInstance &live,
                    EtcdRegistry::Instance::Clock::time_point at);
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

private:
    struct Rejoins ///< how often a key that had gone has come back
    {
        std::vector<Clock::time_point> joins; ///< within the last ten minutes
        Clock::time_point last;               ///< when the key came or went last
        bool told = false;                    ///< whether there is an entry that the instance flaps
    };

    void record(JournalEntry entry);
    void recordChange(const Change &change, qint64 clockOffset);
    void recordWhat(JournalEntry::Kind kind, JournalEntry::What what, const QString &who,
                    const std::optional<Error> &error = {});
    void recordRegistration(const Registration &registration);
    void recordOurs(JournalEntry::What what, const Registration &registration);
    void watchFlapping(const Change &change, const JournalEntry &entry);
    bool isOurs(const InstanceId &id, Clock::time_point at) const;

    QList<JournalEntry> m_waiting;
    QTimer m_timer;
    OwnChanges m_ownChanges;

    QHash<qint64, Registration> m_registrations; ///< those that this client holds, by id
    QHash<InstanceId, Clock::time_point>
        m_ours; ///< until when a key counts as ours; held: for ever
    QHash<InstanceId, Clock::time_point> m_removed; ///< when this window deleted keys of others
    QHash<std::pair<ServiceId, QString>, Rejoins> m_rejoins;
    Clock::time_point m_rejoinsPruned;
    QHash<QUrl, Node> m_nodes;
    QUrl m_leader;
    QHash<LiveEvent::Kind, std::pair<RegistryId, Clock::time_point>> m_lastEvents;
};

} // namespace EtcdRegistry
