// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "base/waiters.h"
#include "etcd/apiv3.h"
#include "etcd/tokencheck.h"
#include "http/http.h"

#include <QFuture>
#include <QObject>
#include <QSet>

namespace EtcdRegistry {

class Transport;

/// Makes calls of etcd's v3 API: by gRPC, or to the JSON gateway of nodes that don't speak it. Logs
/// in if the connection has a user, again when the token is no longer valid, and drops the token
/// when authentication is disabled.
class CallsV3 : public QObject
{
    Q_OBJECT
public:
    /// path: of the gateway, "/v3", or "/v3beta" before 3.4.
    CallsV3(Transport &transport, const QByteArray &path, const ConnectionString &connection);

    HttpRequest requestOf(const ApiV3::Method &method, const Message &message = {}) const;
    /// Sends the request. If etcd wants a login for it, logs in and sends it again.
    QFuture<Result<HttpReply>> call(const HttpRequest &request);
    /// Like call(), for a request that reads no keys. It never authenticates in advance, which
    /// would need a leader.
    QFuture<Result<HttpReply>> send(const HttpRequest &request);
    /// Like send(), to one node: see Transport::ask(). If authentication fails, the result is the
    /// node's refusal.
    QFuture<Result<HttpReply>> ask(const QUrl &endpoint, const HttpRequest &request);

    /// Makes a node without a leader say so at once, instead of after 7 s.
    static HttpRequest requiringLeader(HttpRequest request);
    static HttpRequest authentication(const QString &user, const QString &password,
                                      const QByteArray &path = "/v3");
    /// The token in the response to authentication(), checked to be safe in a header.
    static Result<QByteArray> tokenIn(const Result<HttpReply> &reply);

    Transport &transport() { return m_transport; }

private:
    /// endpoint: the only node to ask; empty: any. round: how often the request was sent before.
    QFuture<Result<HttpReply>> sendRenewing(const QUrl &endpoint, const HttpRequest &request,
                                            int round = 0, bool hasLoggedIn = false);
    QFuture<Result<void>> logIn();
    void logIn(const QString &password);

    Transport &m_transport;
    QByteArray m_path;
    QString m_user;
    TokenCheck m_tokenCheck;
    bool m_isAuthDisabled = false;
    int m_tokenChanges = 0;
    QSet<QUrl> m_rejectingTokens; ///< nodes at which a new token did not help
    Waiters<Result<void>> m_loginWaiters;
};

} // namespace EtcdRegistry
