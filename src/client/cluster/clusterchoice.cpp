// SPDX-License-Identifier: MIT
#include "cluster/clusterchoice.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/discovery.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Each API has a request that a node answers by itself, and that names cluster and members.
static HttpRequest membersOf(Api api, const QByteArray &token)
{
    HttpRequest request =
        api == Api::V3 ? ApiV3::requestOf(ApiV3::memberList) : HttpRequest{.path = "/v2/members"};
    request.withLogin = false; // it may be a stranger
    if (api == Api::V3 && !token.isEmpty())
        request.header = "Grpc-Metadata-token: " + token;
    return request;
}

/// host:port of all members that the answer names.
static QSet<QString> membersIn(const HttpReply &reply, Api api)
{
    QList<QUrl> nodes;
    if (api == Api::V2) {
        nodes = clientUrlsIn(
            QJsonDocument::fromJson(reply.body).object().value("members"_L1).toArray());
    } else if (const Result<Answer> answer = Answer::of(reply)) {
        for (const Answer &member : answer->messages(ApiV3::Member::members))
            nodes += nodesIn(member.texts(ApiV3::Member::clientUrls));
    }
    QSet<QString> members;
    for (const QUrl &node : std::as_const(nodes))
        members.insert(node.authority());
    return members;
}

/// The cluster that the answer names; 0: none, or the answer is not etcd's.
static quint64 clusterIn(const Transport &transport, const HttpRequest &request,
                         const Result<HttpReply> &reply)
{
    if (!reply)
        return 0;
    const NodeVerdict verdict = transport.judge().classifier().verdictOf(request, *reply);
    return verdict.failure ? 0 : verdict.clusterId;
}

ClusterChoice::ClusterChoice(Transport &transport, const ConnectionString &connection)
    : QObject(&transport)
    , m_transport(transport)
    , m_user(connection.user)
    , m_deadline(connection.deadline)
{
    const QList<QUrl> endpoints = transport.pool().order();
    for (const QUrl &endpoint : endpoints)
        m_hosts.append({.endpoint = endpoint});
}

QFuture<Result<QByteArray>> ClusterChoice::choose()
{
    m_promise.start();
    for (qsizetype host = 0; host < m_hosts.size(); ++host)
        ask(host, Api::V3);
    return m_promise.future();
}

void ClusterChoice::ask(qsizetype host, Api api)
{
    const HttpRequest request = membersOf(api, m_hosts[host].token);
    m_transport.ask(m_hosts[host].endpoint, request)
        | then(this, [=, this](const Result<HttpReply> &reply) {
              m_hosts[host].clusterId = clusterIn(m_transport, request, reply);
              if (reply && m_hosts[host].clusterId == 0 && api == Api::V3) {
                  if (reply->status >= 400 && !verdictOf(request, *reply).failure)
                      m_hosts[host].refusal = errorFromReply(*reply);
                  return ask(host, Api::V2);
              }
              if (reply)
                  m_hosts[host].members = membersIn(*reply, api);
              else
                  m_hosts[host].error = reply.error();
              answered(m_hosts[host]);
          });
}

void ClusterChoice::authenticate(qsizetype host)
{
    m_hosts[host].isAwaited = m_hosts[host].hasTriedLogin = true;
    const auto send = [=, this](const Result<QString> &password) {
        return password ? m_transport.ask(m_hosts[host].endpoint,
                                          CallsV3::authentication(m_user, *password))
                        : ready(Result<HttpReply>(password.error()));
    };
    const auto take = [=, this](const Result<HttpReply> &reply) {
        const Result<QByteArray> token = CallsV3::tokenIn(reply);
        if (reply)
            m_transport.password().noteLogin(token);
        if (!token) {
            m_hosts[host].refusal = token.error();
            return answered(m_hosts[host]);
        }
        m_hosts[host].token = *token;
        m_hosts[host].clusterId =
            Answer::of(reply)->message(ApiV3::header).id(ApiV3::Header::clusterId);
        // Members matter only to find out whether an earlier host is one of them.
        host == 0 ? answered(m_hosts[host]) : ask(host, Api::V3);
    };
    m_transport.password().loginPassword() | then(this, send) | then(this, take);
}

/// Authentication needs a leader, so it may succeed after an election.
void ClusterChoice::retryOrFail(const Error &error)
{
    if (m_user.isEmpty() || !error.retryable() || m_deadline.hasExpired())
        return finish(error);
    for (Host &host : m_hosts)
        host.hasTriedLogin = false;
    QTimer::singleShot(std::chrono::milliseconds(150), this, &ClusterChoice::decide);
}

bool ClusterChoice::isLocked(const Host &host) const
{
    return host.refusal && host.clusterId == 0
           && std::ranges::none_of(m_hosts, [&](const Host &other) {
                  return other.members.contains(host.endpoint.authority());
              });
}

void ClusterChoice::answered(Host &host)
{
    host.isAwaited = false;
    if (!m_promise.future().isFinished())
        decide();
    else if (host.clusterId != 0)
        m_transport.meet(host.endpoint, host.clusterId);
    if (m_promise.future().isFinished() && std::ranges::none_of(m_hosts, &Host::isAwaited))
        deleteLater();
}

qsizetype ClusterChoice::laterWithMember(qsizetype host) const
{
    const auto later = std::find_if(m_hosts.begin() + host + 1, m_hosts.end(), [&](const Host &it) {
        return it.clusterId != 0 && it.members.contains(m_hosts[host].endpoint.authority());
    });
    return later == m_hosts.end() ? -1 : later - m_hosts.begin();
}

/// The first host decides. If it does not answer, a later one may know its cluster: the next host
/// may be of another.
void ClusterChoice::decide()
{
    const bool isAnyAwaited = std::ranges::any_of(m_hosts, &Host::isAwaited);
    const auto mayLogIn = [this](const Host &host) {
        return isLocked(host) && !host.isAwaited && !host.hasTriedLogin && !m_user.isEmpty();
    };
    for (qsizetype index = 0; index < m_hosts.size(); ++index) {
        const Host &host = m_hosts.at(index);
        if (host.clusterId != 0)
            return use(index);
        if (const qsizetype later = laterWithMember(index); later >= 0)
            return use(later);
        if (mayLogIn(host))
            return authenticate(index);
        if (isAnyAwaited)
            return;
        if (host.refusal && !host.refusal->retryable())
            return finish(*host.refusal);
        // Any host that requires authentication may have this one as a member.
        if (const auto next = std::ranges::find_if(m_hosts, mayLogIn); next != m_hosts.end())
            return authenticate(next - m_hosts.begin());
        for (const Host &other : std::as_const(m_hosts)) {
            if (isLocked(other))
                return retryOrFail(*other.refusal);
        }
    }
    finish(QByteArray());
}

void ClusterChoice::finish(const Result<QByteArray> &token)
{
    m_promise.addResult(token);
    m_promise.finish();
}

void ClusterChoice::use(qsizetype chosen)
{
    m_transport.meet(m_hosts[chosen].endpoint, m_hosts[chosen].clusterId);
    for (const Host &host : std::as_const(m_hosts)) {
        if (host.clusterId != 0)
            m_transport.meet(host.endpoint, host.clusterId);
    }
    for (qsizetype host = 0; host < chosen; ++host) {
        const std::optional<Error> &error = m_hosts[host].error;
        if (!error || laterWithMember(host) >= 0)
            continue;
        Error told = *error;
        told.detail = tr("not a member of the cluster at %1, which is used instead")
                          .arg(m_hosts[chosen].endpoint.authority());
        Q_EMIT passedOver(told);
    }
    finish(m_hosts[chosen].token);
}

} // namespace EtcdRegistry
