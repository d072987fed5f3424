// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/continuation.h"
#include "base/ready.h"
#include "base/waiters.h"
#include "cluster/cluster.h"
#include "etcd/store.h"
#include "http/transport.h"

#include <QDeadlineTimer>
#include <QFuture>

#include <memory>

class QVersionNumber;

namespace EtcdRegistry {

class CallsV3;

/// Finds the store that a connection string names: asks discovery for nodes if the string has none,
/// logs in, and finds out which API the nodes serve. A failure is not remembered: the next
/// operation tries again.
class Connection : public QObject
{
    Q_OBJECT
public:
    explicit Connection(const ConnectionString &text);

    const ConnectionString &text() const { return m_text; }
    Transport &transport() { return m_transport; }

    QFuture<Result<Cluster>> open();
    /// The first part of open(): opens the tunnel, and asks for the passphrase of the certificate's
    /// key. Whoever asks nodes before the connection is open needs it.
    QFuture<Result<void>> reach();

    /// Cancels what is under way and waits for the store's threads. To be called last.
    void close();

    /// Precondition: open() has succeeded.
    Store &store() { return *m_store; }
    const Cluster &cluster() const { return m_cluster; }
    /// Makes authenticated v3 calls; null unless the connection is open and uses v3.
    CallsV3 *calls() const { return m_calls; }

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

private:
    QFuture<Result<void>> unlock();
    QFuture<Result<void>> findNodes();
    QFuture<Result<void>> logIn();
    QFuture<Result<void>> chooseCluster(); ///< that of the first host, if there are several
    QFuture<Result<void>> servesV2(const QUrl &first, QDeadlineTimer deadline);
    QFuture<Result<Cluster>> openByGrpc(const Error &error);
    QFuture<Result<Cluster>> detectApi(const Result<HttpReply> &versionReply);
    Cluster use(Api api, const QVersionNumber &version);

    ConnectionString m_text;
    Transport m_transport;
    std::unique_ptr<Store> m_store;
    CallsV3 *m_calls = nullptr; ///< owned by the store
    QByteArray m_firstToken;    ///< from chooseCluster(); saves a second authentication
    Cluster m_cluster;
    Waiters<Result<Cluster>> m_waiters;
};

} // namespace EtcdRegistry
