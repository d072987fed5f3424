// SPDX-License-Identifier: MIT
#pragma once

#include "certificates.h"
#include "layout/instance.h"
#include "process/localetcd.h"

#include <QJsonObject>
#include <QTemporaryDir>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace EtcdRegistry {

struct EtcdClusterOptions
{
    int members = 1;
    bool v2 = true;
    int memberWithoutV2 = -1;   ///< its index: a rolling upgrade has got as far as that
    bool tls = false;           ///< https with a private CA and a required client certificate
    QStringList arguments = {}; ///< further ones for each etcd
    QString program = {};       ///< the etcd to run; empty: ETCD_BINARY, or else the one in PATH
    /// endpoints() speak only gRPC, and HTTP has another port. Needs a recent etcd.
    bool separateGrpcPort = false;
    /// Gives the port at which the other members reach a member's peer port; null: directly.
    using PeerRoute = std::function<quint16(quint16)>;
    PeerRoute peerRoute = {};
    PeerRoute clientRoute = {}; ///< the same for the client port that a member advertises
};

/// The newest etcd available, for EtcdClusterOptions::program: ETCD_NEWEST_BINARY, if that is set.
QString newestEtcd();

/// One or more real etcd processes for tests. Every call blocks, while the event loop runs, until
/// it is done. What it asks etcd itself does not go through our client.
class EtcdCluster
{
public:
    using Options = EtcdClusterOptions;

    struct Reply
    {
        int status = 0; ///< 0: no answer
        QByteArray body;

        QJsonObject json() const;
    };

    explicit EtcdCluster(Options options = {});
    ~EtcdCluster();

    /// False: see error(). Use: QVERIFY2(cluster.start(), qPrintable(cluster.error()))
    bool start();
    QString error() const { return m_error; }

    QList<QUrl> endpoints() const;
    /// All endpoints, then e.g. "/shop?api=v3"; with TLS the files of the certificates are added,
    /// and the wire that the environment variable ETCD_WIRE names, unless there is one.
    QString connectionString(const QString &suffix = {}) const;
    Certificates &certificates() { return m_certificates; }
    bool servesV2() const;
    Api api() const { return servesV2() ? Api::V2 : Api::V3; } ///< what api=auto takes

    LocalEtcd &member(int index) { return *m_members[size_t(index)]; }
    void terminate(int index); ///< SIGTERM; returns at once
    bool kill(int index);      ///< SIGKILL; returns when the process has ended
    bool restart(int index);   ///< returns when it answers, which needs a majority
    /// SIGKILL, and its data are gone. state: "new" founds the cluster again at the next start.
    void wipe(int index, const QString &state = QStringLiteral("existing"));
    bool rejoin(int index);  ///< after wipe(), as a new member; returns when it answers
    bool replace(int index); ///< by a new member at another address; returns when it answers
    void suspend(int index); ///< returns when all of its threads have stopped
    void resume(int index) { member(index).resumeProcess(); }

    /// Makes a new CA and new certificates at the same paths, and restarts the only member.
    bool replaceCertificates();
    /// Saves the v3 store of a single member with etcdctl. Not with TLS.
    bool saveSnapshot();
    /// Replaces its data by that snapshot, and returns when it answers. v2 is then empty and open,
    /// and another token gives the cluster another ID.
    bool restoreSnapshot(const QString &clusterToken = QStringLiteral("etcd-cluster"));

    int leaderIndex(); ///< -1: none of those that answer leads
    /// Until one of the members that answer leads, and is not `other`; -1: none did in time.
    int waitForLeader(int other = -1);
    bool moveLeader(int from, int to);
    bool isHealthy(int index); ///< a majority agrees to what this one proposes
    /// Wait for it between faults: a member that has just returned may lag or think that it leads.
    bool areAllHealthy();

    /// Logins are required from now on. The user may read and, unless readOnly, write below
    /// services/; root's password is "root". The helpers below use root.
    bool enableAuth(Api api, const QString &user, const QString &password, bool readOnly = false);
    bool changePassword(Api api, const QString &user, const QString &password);
    bool setAuthEnabled(bool isEnabled);          ///< in v3, after enableAuth()
    enum class Access { Read, Write, ReadWrite }; ///< numbered as in etcd's API
    /// Sets the v3 permission of enableAuth()'s user on an ASCII key prefix; empty: on all keys.
    bool permit(Access access, const QString &prefix);

    /// Keys without a leading slash; `ttl` in seconds, 0: none.
    bool put(Api api, const QString &key, const QByteArray &value, int ttl = 0);
    std::optional<QByteArray> get(Api api, const QString &key);
    bool remove(Api api, const QString &key);

    /// The path is not percent-encoded and has no query. It logs in as root where that is needed.
    Reply request(Api api, const QByteArray &method, const QString &path,
                  const QByteArray &body = {}, int member = 0,
                  std::chrono::milliseconds timeout = std::chrono::seconds(10));
    /// A v3 call as root, on this member or else on the first one that is running.
    Reply post(const QString &path, const QJsonObject &object, std::optional<int> member = {});

private:
    bool startMembers();
    bool takeTheirPlace(int index, const QUrl &formerPeer);
    bool authenticateAsRoot(int member);
    bool enableAuthV2(const QString &user, const QString &password, bool readOnly);
    bool enableAuthV3(const QString &user, const QString &password, bool readOnly);

    Options m_options;
    Certificates m_certificates;
    std::vector<LocalEtcdOptions> m_memberOptions;
    std::vector<std::unique_ptr<LocalEtcd>> m_members;
    QList<QUrl> m_grpcEndpoints; ///< with Options::separateGrpcPort
    QNetworkAccessManager m_network;
    QByteArray m_authorizationV2;
    QByteArray m_authorizationV3;
    std::optional<QTemporaryDir> m_snapshot;
    QString m_error;
};

} // namespace EtcdRegistry
