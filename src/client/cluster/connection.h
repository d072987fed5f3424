// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/cluster.h"
#include "cluster/storechoice.h"
#include "etcd/store.h"
#include "http/transport.h"

#include <QFuture>

#include <memory>
#include <vector>

namespace EtcdRegistry {

class CallsV3;
class PastBudget;
class SharedConnection;
class StoreV3;

inline ConnectionString withoutWrites(ConnectionString text)
{
    text.readOnly = true;
    return text;
}

/// One registry's access to the store that its connection string names. The store refuses writes if
/// the string or its layout is read-only. A failure to open is not remembered: the next operation
/// tries again. Lives in the thread that made it.
class Connection : public QObject
{
    Q_OBJECT
public:
    explicit Connection(const ConnectionString &text,
                        StoreChoice::Need need = StoreChoice::Need::None);
    /// Shares sockets and credentials with `first`, which must outlive it, unless the two name
    /// different hosts, users or routes. It is read-only if the string of `first` is.
    Connection(const ConnectionString &text, Connection &first);
    /// The same for a whole store, whatever the registry of `first` is.
    Connection(Api api, Connection &first);
    ~Connection() override;

    const ConnectionString &text() const { return m_text; }
    Transport &transport();
    StoreChoice &storeChoice();                  ///< shared like the transport
    bool isBorrowed() const { return !m_owned; } ///< whether it uses the transport of another

    /// open() fails with this error from now on, also in the connections that borrow from this one.
    void setFault(const Error &error);
    /// Call it before open(). It also applies to the connections that borrow from this one.
    void setEditCheck(const EditCheck &check);

    QFuture<Result<Cluster>> open();
    /// The first part of open(): opens the tunnel, and asks for the passphrase of the certificate's
    /// key. Whoever asks nodes before the connection is open needs it.
    QFuture<Result<void>> reach();
    /// A part of reach(): completes the hosts that have no port. Fails if no host is reachable.
    QFuture<Result<void>> choosePorts();
    QFuture<bool> isBehindGrpcProxy(); ///< see SharedConnection
    /// For V2Availability. All connections that share this one's sockets emit apiChanged(), and
    /// those with api=auto use that store from then on. The other store stays valid. Nothing
    /// changes if v2 needs a password that the Credentials do not give.
    QFuture<void> moveTo(Api api);
    /// Since when api=auto uses v3 on an etcd that may serve v2 again. No value: it does not.
    std::optional<BootClock::time_point> v2OffSince() const;

    /// Cancels what is under way and waits for the store's threads. To be called last. A borrowed
    /// transport stays open.
    void close();

    /// Precondition: open() has succeeded.
    Store &store() { return *m_store; }
    Cluster cluster() const;
    /// Makes authenticated v3 calls; null unless the connection is open and uses v3.
    CallsV3 *calls() const;
    StoreV3 *storeV3() const;       ///< for reads that only v3 has; null like calls()
    PastBudget &pastBudget() const; ///< precondition: storeV3()

    /// Calls the operation when the store is known, and returns its result, or the error that
    /// prevents it. If the store is known already the operation is called at once, so its future
    /// must not be finished when it returns.
    template <typename T, typename Operation>
    QFuture<Result<T>> withStore(Operation operation)
    {
        if (m_store)
            return operation();
        return open() | then(this, [operation](const Result<Cluster> &opened) {
                   return opened ? operation() : ready(Result<T>(opened.error()));
               });
    }

Q_SIGNALS:
    /// A host did not answer, and the cluster of another one, which is used, does not know it.
    void hostPassedOver(const EtcdRegistry::Error &error);
    void apiChanged(EtcdRegistry::Api api);

private:
    Connection(const ConnectionString &text, Connection *first);

    void use(Api api);

    ConnectionString m_text;
    std::unique_ptr<SharedConnection> m_owned;
    SharedConnection *m_shared;
    std::vector<std::unique_ptr<Store>> m_readOnlyStores; ///< one for each use()
    Store *m_store = nullptr;
    Api m_api = Api::V3;
};

} // namespace EtcdRegistry
