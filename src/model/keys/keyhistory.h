// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/instancefacts.h"
#include "model/keys/clusterkeys.h"

namespace EtcdRegistry {

/// One key, and its earlier revisions as far as the user steps back.
class KeyHistory : public QObject
{
    Q_OBJECT
public:
    explicit KeyHistory(ClusterKeys &keys);

    void open(Api api, const QString &key); ///< an empty key: none
    void refresh();
    void step(int revisions); ///< negative: to earlier ones

    Api api() const { return m_api; }
    const QString &key() const { return m_key; }
    /// Null while it is being read, and if it does not exist or could not be read.
    const Entry *current() const { return at(0); }
    const Entry *shown() const { return at(m_shown); }
    const Entry *previous() const { return at(m_shown + 1); } ///< the revision before shown()
    /// The earlier revision that is shown, or else the one before the current; null: none.
    const Entry *restorable() const { return at(std::max<qsizetype>(m_shown, 1)); }
    const KeyOwner &owner() const { return m_owner; }

    QString status() const;        ///< which value is shown, or why there is none
    QString whyNoPrevious() const; ///< a sentence
    /// Why the key can't be given the value of this revision, or an edit of it; empty: it can.
    QString refusal(const Entry *revision) const;
    QList<Fact> facts() const; ///< of shown()

Q_SIGNALS:
    void changed();

private:
    const Entry *at(qsizetype index) const;
    void readPrevious();
    void readVersionAndLease();

    ClusterKeys &m_keys;
    Api m_api = Api::V3;
    QString m_key;
    std::unique_ptr<QObject> m_requests; ///< their context
    QList<Entry> m_revisions;            ///< the newest first
    qsizetype m_shown = 0;
    qint64 m_version = 0; ///< of current(); 0: unknown
    KeyOwner m_owner;
    std::optional<LeaseTime> m_lease;
    QDateTime m_readAt;
    bool m_isReading = false;
    std::optional<Error> m_error; ///< of the last read
    Workers m_workers{1};
};

} // namespace EtcdRegistry
