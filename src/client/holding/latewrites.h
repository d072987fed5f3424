// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"
#include "holding/registration.h"

#include <QTimer>

#include <map>

namespace EtcdRegistry {

/// Undoes writes that come late. etcd carries out writes that it had answered with an error, or not
/// at all, even 20 s later, and such a write may bring back a key that was left meanwhile. For half
/// a minute such keys are deleted again; what another client wrote there is left alone.
class LateWrites : public QObject
{
    Q_OBJECT
public:
    explicit LateWrites(QObject *parent = nullptr);

    /// From now on a late write of this registration's key, on this lease, is undone.
    void expect(Store &store, const Registration &left, Kept own, const Lease &lease);
    /// Stops undoing writes of this key, as it is held again.
    void forget(const QString &key) { m_keys.erase(key); }
    /// Deletes, once and now, all those keys that a late write has brought back.
    QFuture<void> undo();

Q_SIGNALS:
    /// v3: our user may not see whose the keys are that late writes put on this lease.
    void unseen(const EtcdRegistry::Lease &lease);
    void leftAgain(const EtcdRegistry::Registration &registration); ///< a late write was undone

private:
    struct Key
    {
        Store *store;
        Registration left;
        Kept own;
        Lease lease;
        Instance::Clock::time_point until;
    };

    std::map<QString, Key> m_keys;
    bool m_isUndoing = false;
    QTimer m_timer;
};

} // namespace EtcdRegistry
