// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "http/answerjudge.h"
#include "http/channels.h"
#include "http/endpointpool.h"
#include "http/hedging.h"
#include "http/http.h"
#include "http/identitycheck.h"
#include "http/nodepings.h"
#include "http/passwordguard.h"

#include <QFuture>
#include <QObject>
#include <QPromise>

#include <chrono>
#include <deque>
#include <list>
#include <memory>

namespace EtcdRegistry {

class Stream;

/// Sends HTTP requests to the nodes of one cluster. send() asks the nodes in the pool's order,
/// gives each the time that Timeouts allows, moves on where a node refuses, resets, hangs or
/// answers 5xx, and goes round the nodes until one answers or the deadline is over. An endpoint may
/// be a balancer or a name with several addresses, so a failure also replaces the connections to
/// it. It ends after one round if another would not help, as when no node even accepts a
/// connection. A read that `hasFallback` also ends once the cluster has had no leader for longer
/// than an election takes. That time counts across requests, so a series of reads waits only once.
///
/// Hedging: where an answer takes unusually long, another node is asked as well, up to three at
/// once; the first answer counts, and the other requests are dropped. A read takes unusually long
/// after four times the node's usual time, and a request that has to end `within` a time after a
/// third of its timeout. Other writes, which would only add to the load of a cluster in trouble, do
/// so only where a write that began later was answered in a quarter of their time.
///
/// A result has a value for any whole HTTP answer that the classifier accepts: by default any below
/// 500. The first node that names its cluster decides which one this is, and answers from another
/// cluster count as failures of their nodes. Where nodes of this cluster have moved to another, and
/// no node names this one any more, the cluster was rebuilt: the transport follows, and emits
/// clusterReplaced(). Requests may be sent more than once, so they must be idempotent. Redirects
/// are never followed: no version of etcd since 3.0 sends any, and their target would get the
/// login.
///
/// Lives in the thread that made it. The destructor and cancelAll() cancel pending futures, which
/// skips their continuations.
class Transport : public QObject
{
    Q_OBJECT
public:
    explicit Transport(const ConnectionString &connection, QObject *parent = nullptr);
    ~Transport() override;

    void setClassifier(const Classifier &classifier) { m_judge.setClassifier(classifier); }
    const AnswerJudge &judge() const { return m_judge; }
    /// A node has named its cluster. The first one decides which cluster is ours; a node of another
    /// one has failed.
    void meet(const QUrl &endpoint, quint64 clusterId);

    /// A cheap request whose answer names the node's cluster. It is sent before a request that is
    /// `onlyHere` where the node has not named its cluster lately. Never, if it has no path.
    void setIdentification(const HttpRequest &request) { m_identification = request; }
    const HttpRequest &identification() const { return m_identification; }

    QFuture<Result<HttpReply>> send(const HttpRequest &request);
    /// The same without a future, which would make a tenth of the cost of a frequent request.
    using Done = std::function<void(Result<HttpReply>)>;
    void send(const HttpRequest &request, Done done);

    /// Sends a request to this node only, and once, on a connection that no request of send() can
    /// hold up. The outcome does not count in the pool, and a 5xx answer is a value too. Without a
    /// `timeout`, the usual one applies, and a failure replaces the connection.
    QFuture<Result<HttpReply>> ask(const QUrl &endpoint, const HttpRequest &request,
                                   std::optional<std::chrono::milliseconds> timeout = {});

    /// Opens a stream from this node; how the stream fares counts in the pool. It must not outlive
    /// the transport.
    std::unique_ptr<Stream> stream(const QUrl &endpoint, const HttpRequest &request);

    /// What an attempt, a new connection included, and a whole operation may take at present.
    std::chrono::milliseconds timeout(const QUrl &endpoint) const;
    std::chrono::milliseconds deadline() const { return timeouts().deadline(m_pool.first()); }
    /// The member that answered ask() has no leader; another connection may lead to one that has.
    void reconnectProbes(const QUrl &endpoint, BootClock::time_point asked);
    /// A cheap request that fails without a leader. A slow login is awaited while it succeeds.
    void setLeaderCheck(const HttpRequest &request) { m_leaderCheck = request; }

    /// A future that gets this value in the next turn of the event loop, for what needs no request.
    template <typename T>
    QFuture<T> later(T value)
    {
        auto promise = std::make_shared<QPromise<T>>();
        promise->start();
        QMetaObject::invokeMethod(
            this,
            [promise, value = std::move(value)] {
                promise->addResult(value);
                promise->finish();
            },
            Qt::QueuedConnection);
        return promise->future();
    }

    /// Whether the node that is asked next is asked by gRPC, as far as is known.
    bool isGrpcNext() const { return grpc().isTried(m_pool.first()); }
    /// How many background v3 reads to have in flight. Over HTTP/1.1 each takes a socket.
    int readsAtOnce() const { return grpc().isSpokenBy(m_pool.first()) ? 64 : 4; }
    GrpcNodes &grpc() { return m_channels.grpc(); }
    const GrpcNodes &grpc() const { return m_channels.grpc(); }
    Route &route() { return m_channels.route(); }
    /// A cheap request by which the node can show that it lives.
    HttpRequest signOfLife(const QUrl &endpoint) const;

    void cancelAll();

    /// The login that requests carry from now on: "Basic ..." (v2) or a token (v3).
    void setAuthorization(Api api, const QByteArray &value);
    QByteArray authorization(Api api) const { return m_channels.authorization(api); }
    bool hasEverHadToken() const { return m_hasEverHadToken; }
    /// Replaces the v3 token by one that etcd rejects at once, which leads to a new login. Large
    /// requests that have no response yet time out.
    void withdrawToken();
    /// After a refusal of basic authentication, the transport asks it for the password again, and
    /// send() repeats the request if that has changed.
    PasswordGuard &password() { return m_password; }
    void setProxyAuthorization(const QByteArray &value) { m_channels.setProxyAuthorization(value); }
    /// Whether a reverse proxy has asked for basic authentication.
    bool hasChallenge() { return m_channels.gate().hasChallenge(); }
    bool hasAuthorization(Api api) const { return !m_channels.authorization(api).isEmpty(); }
    void allowWrites() { m_channels.allowWrites(); } ///< lifts ConnectionString::readOnly
    /// The client keeps so many more registrations alive, or fewer: see HttpRequest::frequent.
    void countRegistrations(qsizetype added) { m_channels.countRegistrations(added); }

    EndpointPool &pool() { return m_pool; }
    /// Emits spareRequested(), as happens by itself when no node works.
    void requestSpare() { Q_EMIT spareRequested(); }
    /// Until endSpareSearch(), operations that have tried every node wait for another one.
    void beginSpareSearch() { m_isSearchingSpare = true; }
    void endSpareSearch();
    bool isSearchingSpare() const { return m_isSearchingSpare; }
    void returnTo(const QUrl &namedHost); ///< drops the spare
    const QUrl &lastAnswered() const { return m_lastAnswered; }

    /// What it means if a node does not serve v2.
    enum class V2State : quint8 {
        NotChosen, ///< the node is unfit
        Chosen,    ///< with api=auto: it is unfit, and v2Refused() is emitted
        TurnedOff, ///< nothing, because none does: the request fails at once
    };
    V2State v2State() const { return m_v2State; }
    void setV2State(V2State state) { m_v2State = state; }

Q_SIGNALS:
    void failedOver(const QUrl &endpoint, const EtcdRegistry::Error &error);
    /// A node belongs to another cluster. One that belonged to this cluster is reported only after
    /// another has answered for it, because the whole cluster may have been rebuilt.
    void strangerFound(const QUrl &endpoint, const EtcdRegistry::Error &error);
    void clusterReplaced(); ///< it was rebuilt: all nodes that answer name another cluster
    void spareRequested();  ///< see SpareFailover
    void spareSearchEnded();
    void namedHostReturned();
    void v2Refused(); ///< see V2State
    /// An attempt has timed out, or a large one is taking longer than a timeout.
    void responseOverdue(const QUrl &endpoint);
    /// A node responds after a connection to it was lost, so it may have restarted.
    void reconnected();

private:
    using Time = BootClock::time_point;

    const Timeouts &timeouts() const { return m_channels.route().timeouts(); }
    std::deque<std::shared_ptr<Operation>>::iterator firstBehind(const Operation &operation);
    void enqueue(const HttpRequest &request, Done done);
    bool refusesBasicAuthorization(const HttpRequest &request, int httpStatus,
                                   bool isFromEtcd) const;
    QFuture<void> renewBasicAuthorization();
    void dispatch();
    std::optional<std::pair<QUrl, int>> freeNode(const Operation &operation) const;
    void start(const QUrl &endpoint, int tier, const std::shared_ptr<Operation> &operation);
    /// page: see HttpRequest.
    void beLarge(Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline,
                 bool page = false);
    void awaitLogin(Attempt &attempt, const QUrl &endpoint, QDeadlineTimer deadline,
                    const std::function<std::unique_ptr<Exchange>(const HttpRequest &)> &send);
    Attempt *newAttempt(const QUrl &endpoint, const HttpRequest &request,
                        const std::shared_ptr<Operation> &operation, Done done);
    void probed(const QUrl &endpoint, Time started, const Result<HttpReply> &result);
    void measure(const QUrl &endpoint, const HttpRequest &request, Time started,
                 const Result<HttpReply> &result);
    bool needsGrpc(const QUrl &endpoint, Operation &operation, const HttpReply &reply);
    void identified(const QUrl &endpoint, const std::shared_ptr<Operation> &operation,
                    Result<HttpReply> result);
    std::chrono::milliseconds timeoutOf(Operation &operation, const QUrl &endpoint,
                                        Time started) const;
    void started(const std::shared_ptr<Operation> &operation, const Run &run,
                 std::chrono::milliseconds timeout);
    void resend(const QUrl &endpoint, const std::shared_ptr<Operation> &operation);
    void finished(const QUrl &endpoint, const std::shared_ptr<Operation> &operation,
                  Result<HttpReply> result);
    void answered(const Run &run, const std::shared_ptr<Operation> &operation, HttpReply reply);
    void failed(const Run &run, const std::shared_ptr<Operation> &operation, const Error &error);
    Error noteRefusal(const HttpRequest &request, Error error);
    bool awaitsSpare(Operation &operation, const Error &error);
    bool lacksLeader() const;
    void noteNoLeader(Operation &operation);
    bool isQuorumLost(const Operation &operation) const;
    void hedge(const std::shared_ptr<Operation> &operation);
    void startAnother(const std::shared_ptr<Operation> &operation);
    void giveUp(const Operation &operation);

    EndpointPool m_pool;
    QString m_nameSpace;
    AnswerJudge m_judge;
    HttpRequest m_identification;
    HttpRequest m_leaderCheck{.path = "/version"};
    QUrl m_lastAnswered;
    Time m_lastResponse{}; ///< from any node
    Time m_lastSilence{};  ///< when m_silences last grew
    int m_silences = 0;    ///< timeouts of ask() in a row, during which no node responded
    /// The first and the latest NoLeader for reads that have a fallback, since one last succeeded.
    Time m_firstNoLeader{};
    std::optional<Time> m_lastNoLeader;
    QHash<QUrl, int> m_streamTimeouts; ///< in a row
    QHash<QUrl, Error> m_defectors;    ///< see strangerFound()
    V2State m_v2State = V2State::NotChosen;
    bool m_isSearchingSpare = false;
    int m_spareSearches = 0; ///< that have ended

    bool m_hasEverHadToken = false;
    int m_withdrawnTokens = 0;
    PasswordGuard m_password;
    Channels m_channels;
    std::deque<std::shared_ptr<Operation>> m_waiting; ///< for a free connection
    std::list<std::shared_ptr<Operation>> m_running;  ///< with an attempt in flight
    Hedging m_hedging;
    NodePings m_pings;
    IdentityCheck m_identityCheck;
};

} // namespace EtcdRegistry
