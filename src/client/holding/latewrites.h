// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"
#include "holding/formerowners.h"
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

    using GiveBack = std::function<QFuture<Result<FormerOwners::Outcome>>()>;

    /// From now on a late write of this registration's key, on this lease, is undone. After a
    /// failed leave, `giveBack` is tried before each deletion.
    void expect(Store &store, const Registration &left, Kept own, const Lease &lease,
                GiveBack giveBack = {});
    /// Stops undoing writes of this key, as it is held again.
    void forget(const QString &key) { m_keys.erase(key); }
    /// Deletes, once and now, all those keys that a late write has brought back.
    QFuture<void> undo();

Q_SIGNALS:
    /// v3: a key may remain on this lease. Either our user may not see whose it is, or etcd has
    /// stopped responding.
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
        GiveBack giveBack;
        bool isChecked = false; ///< the latest attempt succeeded
    };

    // Both return whether the key was deleted.
    QFuture<bool> giveBackOrRemove(const QString &name);
    QFuture<bool> remove(const QString &name);

    std::map<QString, Key> m_keys;
    bool m_isUndoing = false;
    QTimer m_timer;
};

} // namespace EtcdRegistry
