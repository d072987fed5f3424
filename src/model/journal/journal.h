// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "holding/registration.h"
#include "live/liveregistry.h"
#include "model/journal/journalentry.h"
#include "model/journal/sharedjournalfile.h"

#include <QHash>
#include <QObject>
#include <QTimer>

#include <vector>

namespace EtcdRegistry {

/// Records what happens to a cluster. Its slots make entries of it, which are emitted in batches
/// and appended to a file (JSON Lines, see JournalFile), so that they outlive the window. Nothing
/// is written before the cluster was listed or something was registered. The journal waits for the
/// disk: let it live in a thread of its own. When writing begins to fail, one entry tells so.
class Journal : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    static constexpr qint64 defaultLimit = 10 << 20;

    /// `cluster`: the connection string, without its password. `limit`: of all its files, in bytes.
    Journal(const QString &folder, const QString &cluster, qint64 limit = defaultLimit,
            QObject *parent = nullptr);
    ~Journal() override; ///< writes the waiting entries

    /// The default folder for journals: in the user's data folder for this program.
    static QString defaultFolder();

    QString path() const { return m_file.path(); }
    /// See JournalFile::setLegacyName(). Call it before load().
    void setLegacyName(const QString &cluster) { m_file.setLegacyName(cluster); }

public Q_SLOTS:
    /// See JournalFile::moveTo().
    void moveTo(const QString &folder, qint64 limit, int days)
    {
        m_file.moveTo(folder, limit, days);
    }
    void load(); ///< emits the last entries of the file; call it once, before all others

    void recordChanges(const QList<EtcdRegistry::Change> &changes); ///< only news, see isNews()
    /// What several registries report alike, such as an election, is recorded once.
    void recordEvent(const EtcdRegistry::LiveEvent &event, EtcdRegistry::RegistryId registry = {});
    void recordLate(const EtcdRegistry::LiveInstance &live,
                    EtcdRegistry::Instance::Clock::time_point at);
    /// The registrations of this client that have changed; see idOf() for their registries.
    void recordRegistrations(const QList<EtcdRegistry::Registration> &registrations);
    /// Call it before this window deletes a key, so that entries tell who did it. Keys that this
    /// client holds are ignored.
    void expectLeave(const EtcdRegistry::InstanceId &id);
    void recordOverwritten(const EtcdRegistry::Instance &instance, bool wasDrain);
    /// For Registry::leftAgain().
    void recordLeftAgain(const EtcdRegistry::Registration &registration);
    void recordNode(const EtcdRegistry::Node &node); ///< call it for each that may have changed

    void flush(); ///< writes and emits the waiting entries now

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
    void write(const QList<JournalEntry> &entries);

    SharedJournalFile m_file;
    QList<JournalEntry> m_waiting;
    QTimer m_timer;
    QByteArray m_unwritten; ///< lines to write once m_hasSeen is true
    bool m_hasSeen = false; ///< whether the cluster was listed, or something registered
    bool m_writes = true;   ///< whether the last attempt to write succeeded

    QHash<qint64, Registration> m_registrations; ///< those that this client holds, by id
    QHash<InstanceId, Clock::time_point>
        m_ours; ///< until when a key counts as ours; held: for ever
    QHash<InstanceId, Clock::time_point> m_removed; ///< when this window deleted keys of others
    QHash<InstanceId, Rejoins> m_rejoins;
    Clock::time_point m_rejoinsPruned;
    QHash<QUrl, Node> m_nodes;
    QUrl m_leader;
    QHash<LiveEvent::Kind, std::pair<RegistryId, Clock::time_point>> m_lastEvents;
};

} // namespace EtcdRegistry
