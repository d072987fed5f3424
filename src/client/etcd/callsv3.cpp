// SPDX-License-Identifier: MIT
#include "etcd/callsv3.h"

#include "base/continuation.h"
#include "base/pacing.h"
#include "base/ready.h"
#include "etcd/answer.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "http/transport.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr int lastLoginRound = 3; ///< a request of this round is not repeated

CallsV3::CallsV3(Transport &transport, const QByteArray &path, const ConnectionString &connection)
    : m_transport(transport)
    , m_path(path)
    , m_user(connection.user)
    , m_tokenCheck(transport, path)
{}

static bool saysAuthIsDisabled(const Error &error)
{
    return error.detail.contains("authentication is not enabled"_L1);
}

static bool saysTokenIsUnknown(const Error &error)
{
    return error.detail.contains("invalid auth token"_L1);
}

static bool needsOtherToken(const Error &error, bool hadToken)
{
    // etcd takes a request without a token for one of the client certificate's user, who may have
    // no right to it. 3.4 rejects all tokens once authentication is disabled.
    return (error.code == Error::Code::PermissionDenied && !hadToken)
           || error.code == Error::Code::LoginRequired || error.code == Error::Code::LoginRefused
           || saysAuthIsDisabled(error);
}

HttpRequest CallsV3::requiringLeader(HttpRequest request)
{
    request.header = "Grpc-Metadata-hasleader: true";
    return request;
}

HttpRequest CallsV3::requestOf(const ApiV3::Method &method, const Message &message) const
{
    return requiringLeader(ApiV3::requestOf(method, message, m_path));
}

HttpRequest CallsV3::authentication(const QString &user, const QString &password,
                                    const QByteArray &path)
{
    const Message credentials{{ApiV3::Authenticate::name, user},
                              {ApiV3::Authenticate::password, password}};
    HttpRequest request = ApiV3::requestOf(ApiV3::authenticate, credentials, path);
    request.withLogin = false; // an expired token would make it fail
    return requiringLeader(request);
}

QFuture<Result<HttpReply>> CallsV3::call(const HttpRequest &request)
{
    // By gRPC etcd takes a request without a token for one of the client certificate's user, who
    // may have more rights than ours.
    if (m_user.isEmpty() || m_isAuthDisabled || m_transport.hasAuthorization(Api::V3)
        || !m_transport.route().hasCertificate())
        return send(request);
    return logIn() | then(this, [=, this](const Result<void> &loggedIn) {
               return loggedIn ? send(request) : ready(Result<HttpReply>(loggedIn.error()));
           });
}

QFuture<Result<HttpReply>> CallsV3::send(const HttpRequest &request)
{
    return sendRenewing({}, request);
}

QFuture<Result<HttpReply>> CallsV3::ask(const QUrl &endpoint, const HttpRequest &request)
{
    // A simple token expires on each member separately, so any node may need a new one. But a node
    // of another cluster rejects every token, and must not cause a login each time.
    const bool mayLogIn = !m_transport.hasAuthorization(Api::V3)
                          || m_transport.pool().hasBelonged(endpoint)
                          || !m_rejectingTokens.contains(endpoint);
    return sendRenewing(endpoint, request, mayLogIn ? 0 : lastLoginRound);
}

QFuture<Result<HttpReply>> CallsV3::sendRenewing(const QUrl &endpoint, const HttpRequest &request,
                                                 int round, bool hasLoggedIn)
{
    QFuture<Result<HttpReply>> sent =
        endpoint.isEmpty() ? m_transport.send(request) : m_transport.ask(endpoint, request);
    if (m_user.isEmpty())
        return sent;
    const auto renew = [=, this, changes = m_tokenChanges,
                        hadToken =
                            m_transport.hasAuthorization(Api::V3)](const Result<HttpReply> &reply) {
        if (!reply)
            return ready(reply);
        if (reply->status < 400) {
            m_rejectingTokens.remove(endpoint);
            return ready(reply);
        }
        const Error error = errorFromReply(*reply);
        const auto giveUp = [=, this] {
            if (!endpoint.isEmpty() && error.code == Error::Code::LoginRefused)
                m_rejectingTokens.insert(endpoint);
            return ready(reply);
        };
        if (round == lastLoginRound)
            return giveUp();
        // A member rejects a simple token until it has applied the login that another one served.
        // A new login would start the same race.
        if (hasLoggedIn && saysTokenIsUnknown(error)) {
            return finishAfter(round * round * std::chrono::milliseconds(100), this)
                   | then(this,
                          [=, this] { return sendRenewing(endpoint, request, round + 1, true); });
        }
        // Roles often change in bursts, each of which outdates the token that was just issued.
        if (hasLoggedIn ? !isOutdatedToken(error.detail) : !needsOtherToken(error, hadToken))
            return giveUp();
        if (changes != m_tokenChanges) // another request has renewed it meanwhile
            return sendRenewing(endpoint, request, round + 1, hasLoggedIn);
        return logIn() | then(this, [=, this](const Result<void> &loggedIn) {
                   if (loggedIn)
                       return sendRenewing(endpoint, request, round + 1, true);
                   return endpoint.isEmpty() ? ready(Result<HttpReply>(loggedIn.error()))
                                             : giveUp();
               });
    };
    return sent | then(this, renew);
}

Result<QByteArray> CallsV3::tokenIn(const Result<HttpReply> &reply)
{
    constexpr qsizetype longest = 16 * 1024; // a signed token (JWT) has 1 or 2 KB
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error();
    const QByteArray token = answer->text(ApiV3::Authenticate::token).toUtf8();
    const auto isFit = [](char c) { return c > ' ' && c < '\x7f'; };
    if (token.isEmpty() || token.size() > longest || !std::ranges::all_of(token, isFit)) {
        Error error = GatewayJson::protocolError(*reply);
        error.detail =
            QCoreApplication::translate("Error", "no token in the authentication response");
        return error;
    }
    return token;
}

QFuture<Result<void>> CallsV3::logIn()
{
    return m_loginWaiters.wait([this] { // one login for all who wait: each takes etcd 78 ms
        m_transport.password().loginPassword()
            | then(this, [this](const Result<QString> &password) {
                  if (password)
                      logIn(*password);
                  else
                      m_loginWaiters.tell(password.error());
              });
    });
}

void CallsV3::logIn(const QString &password)
{
    const HttpRequest login = authentication(m_user, password, m_path);
    m_transport.send(login) | then(this, [this](const Result<HttpReply> &reply) {
        const Result<QByteArray> token = tokenIn(reply);
        m_transport.password().noteLogin(token);
        if (!token && !saysAuthIsDisabled(token.error()))
            return m_loginWaiters.tell(token.error());
        m_isAuthDisabled = !token;
        m_transport.setAuthorization(Api::V3, token ? *token : QByteArray());
        ++m_tokenChanges;
        m_loginWaiters.tell({});
    });
}

} // namespace EtcdRegistry
