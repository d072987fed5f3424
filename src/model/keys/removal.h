// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/clusterkeys.h"
#include "model/keys/keylistmodel.h"

#include <QSet>

namespace EtcdRegistry {

/// Deletes a key or a prefix, or revokes a lease. It first reads every key that would go, and is
/// refused if one of them is read-only or can't be read. If the keys have changed by the time of
/// commit(), it reads them again and waits for another commit().
class Removal : public QObject
{
    Q_OBJECT
public:
    enum class Kind { Key, Prefix, Lease };
    struct Target
    {
        Kind kind = Kind::Key;
        Api api = Api::V3;
        Entry
            entry{}; ///< the key as it was seen; only `key` for a prefix, only `lease` for a lease
    };
    enum class State {
        Checking,
        Ready,
        Refused, ///< or there is nothing to remove, or checking has failed
        Removing,
        Done,
    };
    static constexpr qsizetype maxListed = 10'000; ///< of a prefix; a lease lists all its keys

    Removal(ClusterKeys &keys, Target target, QObject *parent = nullptr); ///< starts checking

    const Target &target() const { return m_target; }
    State state() const { return m_state; }
    const QString &message() const { return m_message; } ///< why it is refused, or what happened
    KeyListModel &keys() { return m_list; }
    std::optional<qint64> count() const { return m_count; } ///< known before all keys are checked
    qint64 progress() const { return m_progress; }          ///< keys checked, or deleted
    QString question() const;                               ///< what the user is asked to confirm
    QStringList warnings() const;                           ///< what follows from it

    void commit(Consent consent);       ///< does nothing unless it is Ready
    void stop() { m_isStopped = true; } ///< v2 deletes a prefix key by key

Q_SIGNALS:
    void changed();

private:
    struct Findings
    {
        QList<KeyListModel::Item> items;
        QSet<RegistryId> registries; ///< of instances with a TTL
        qint64 instances = 0;
        qint64 locks = 0;
        QString refusal;
    };

    static Findings examine(const QList<Entry> &entries, const KeyOwners &owners,
                            const RegistryTitles &titles);
    void check(const QString &message = {});
    void checkPage();
    void checkLease();
    void checkAttached(qsizetype from);
    void take(const QList<Entry> &entries, const std::function<void()> &next);
    void finishChecking();

    bool isAllowed();
    void removeEntries();
    void removeDirectories(QStringList directories, bool isAnyKept = false);
    void revoke();
    void recordAction(const QString &message);
    void fail(const Error &error);
    void finish(const QString &message);
    void setState(State state, const QString &message);

    ClusterKeys &m_keys;
    Target m_target;
    State m_state = State::Checking;
    QString m_message;
    KeyOwners m_owners;
    KeyListModel m_list;
    Findings m_findings;
    std::unique_ptr<KeyPager> m_pager;
    QList<Entry> m_entries; ///< that are deleted one by one
    QStringList m_attached;
    std::optional<qint64> m_count;
    qint64 m_progress = 0;
    qint64 m_revision = 0;
    Consent m_consent = Consent::Ordinary;
    bool m_isStopped = false;
    Workers m_workers{1};
};

} // namespace EtcdRegistry
