// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspacev2.h"
#include "keys/keyspacev3.h"
#include "layout/editrules.h"
#include "model/edit/editplan.h"
#include "model/edit/writeguard.h"
#include "model/keys/keyowners.h"

namespace EtcdRegistry {

class Session;

/// The raw keys and leases of a session's cluster. Writes pass the session's WriteGuard, here and
/// in Removal. Lives in the session's thread; the session must outlive it.
class ClusterKeys : public QObject
{
    Q_OBJECT
public:
    explicit ClusterKeys(Session &session);

    Session &session() const { return m_session; }
    /// The stores that can be browsed, that of the main registry first.
    QList<Api> apis() const;
    /// The one of them with the most keys. v2 could count only by sending all keys with their
    /// values, so its instances or else its top level stand for it.
    QFuture<Api> largestStore();
    Keyspace &keyspace(Api api);
    KeyspaceV2 &v2() { return m_v2; }
    KeyspaceV3 &v3() { return m_v3; }
    KeyOwners owners(Api api) const;
    /// The instance that the session shows for this key, if any.
    std::optional<Instance> shownInstance(Api api, const QString &key) const;

    /// Why keys of this owner can't be changed, for the user; empty: they can.
    QString refusal(const KeyOwner &owner = {}) const;

    /// Why the value can't be written to the key. `seen` has a modRevision of 0 for a new key.
    std::optional<ValueFault> checkValue(Api api, const Entry &seen, const QByteArray &value) const;
    EditPlan preview(Api api, const Entry &seen, const QByteArray &value) const; ///< of write()
    /// The same without what it says about Undo.
    EditPlan previewValue(Api api, const Entry &seen, const QByteArray &value) const;
    /// Creates the key, without a TTL, or replaces its value as Store::swap() does.
    QFuture<Result<Swapped>> write(Api api, const Entry &seen, const QByteArray &value,
                                   Consent consent);

Q_SIGNALS:
    void written(); ///< keys may have changed through this object or a Removal

private:
    void updatePrefixes();

    Session &m_session;
    KeyspaceV2 m_v2;
    KeyspaceV3 m_v3;
};

} // namespace EtcdRegistry
