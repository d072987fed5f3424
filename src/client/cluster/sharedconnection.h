// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/waiters.h"
#include "cluster/cluster.h"
#include "cluster/storechoice.h"
#include "etcd/store.h"
#include "http/transport.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <map>
#include <memory>

namespace EtcdRegistry {

class PastBudget;
class Store;
class StoreV3;

/// What the Connections to one cluster share within a thread: transport, credentials and both
/// stores. Runs discovery, authenticates, and finds out which API the nodes serve. A failure is not
/// remembered. The transport refuses writes until Transport::allowWrites().
class SharedConnection : public QObject
{
    Q_OBJECT
public:
    explicit SharedConnection(const ConnectionString &text);
    ~SharedConnection() override;

    /// Opens a store. Without `api`, that is v2 if the cluster serves it, else v3, and stays the
    /// choice until moveTo().
    QFuture<Result<Cluster>> open(std::optional<Api> api);
    QFuture<void> moveTo(Api api); ///< see Connection
    std::optional<BootClock::time_point> v2OffSince() const { return m_v2OffSince; }
    QFuture<Result<void>> reach(); ///< see Connection::reach()
    QFuture<Result<void>> choosePorts();
    /// Whether the hosts are etcd's gRPC proxy, which may add a prefix to all keys. Also true while
    /// that is unknown. Precondition: a store is open.
    QFuture<bool> isBehindGrpcProxy();
    void close();
    void setFault(const Error &error) { m_fault = error; } ///< open() fails with it from now on

    void setEditCheck(const EditCheck &check) { m_editCheck = check; } ///< before open()

    Transport &transport() { return m_transport; }
    StoreChoice &storeChoice() { return m_storeChoice; }
    Store *store(Api api) const; ///< null until it is open
    StoreV3 *storeV3() const { return m_v3.get(); }
    PastBudget *pastBudget() const { return m_pastBudget.get(); } ///< null like storeV3()
    const QString &version() const { return m_version; }

Q_SIGNALS:
    void hostPassedOver(const EtcdRegistry::Error &error);
    void apiChanged(EtcdRegistry::Api api);

private:
    QFuture<Result<Cluster>> openFirst(std::optional<Api> api);
    QFuture<Result<void>> unlock();
    QFuture<Result<void>> findNodes();
    void findAddressesAgain();
    QFuture<Result<void>> logIn();
    QFuture<Result<HttpReply>> askVersion();
    QFuture<Result<void>> chooseCluster(); ///< that of the first host, if there are several
    QFuture<Result<void>> servesV2(const QUrl &first, QDeadlineTimer deadline);
    QFuture<Result<Cluster>> openByGrpc(const Error &error);
    void noteVersionStatus(int httpStatus);
    QFuture<Result<Cluster>> readVersion(std::optional<Api> api,
                                         const Result<HttpReply> &versionReply);
    QFuture<Result<Cluster>> chooseApi(std::optional<Api> api, const QUrl &first);
    QFuture<Result<Cluster>> useV2();
    Cluster useV3();
    void identifyBy(Api api);

    const ConnectionString m_text;
    Transport m_transport;
    StoreChoice m_storeChoice{m_transport, m_text};
    EditCheck m_editCheck;
    std::unique_ptr<Store> m_v2;
    std::unique_ptr<StoreV3> m_v3;
    std::unique_ptr<PastBudget> m_pastBudget;
    QByteArray m_firstToken; ///< from chooseCluster(); saves a second authentication
    QByteArray m_gatewayPath = "/v3";
    QString m_version;
    bool m_hasPorts;
    QTimer m_addressTimer;
    Api m_automaticApi = Api::V2; ///< see open()
    std::optional<BootClock::time_point> m_v2OffSince;
    std::optional<bool> m_isBehindGrpcProxy;
    std::optional<Error> m_fault;
    Waiters<Result<void>> m_clusterWaiters;
    std::map<std::optional<Api>, Waiters<Result<Cluster>>> m_waiters;
};

} // namespace EtcdRegistry
