// SPDX-License-Identifier: MIT
#include "cluster/clusterchoice.h"

#include "base/continuation.h"
#include "cluster/discovery.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "http/transport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Each API has a request that a node answers by itself, and that names cluster and members.
static HttpRequest membersOf(Api api)
{
    HttpRequest request =
        api == Api::V3 ? ApiV3::requestOf(ApiV3::memberList) : HttpRequest{.path = "/v2/members"};
    request.withLogin = false; // it may be a stranger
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

ClusterChoice::ClusterChoice(Transport &transport)
    : QObject(&transport)
    , m_transport(transport)
{
    const QList<QUrl> endpoints = transport.pool().order();
    for (const QUrl &endpoint : endpoints)
        m_hosts.append({.endpoint = endpoint});
}

QFuture<bool> ClusterChoice::choose()
{
    m_promise.start();
    for (qsizetype host = 0; host < m_hosts.size(); ++host)
        ask(host, Api::V3);
    return m_promise.future();
}

void ClusterChoice::ask(qsizetype host, Api api)
{
    const HttpRequest request = membersOf(api);
    m_transport.ask(m_hosts[host].endpoint, request)
        | then(this, [=, this](const Result<HttpReply> &reply) {
              m_hosts[host].clusterId = clusterIn(m_transport, request, reply);
              if (reply && m_hosts[host].clusterId == 0 && api == Api::V3)
                  return ask(host, Api::V2);
              if (reply)
                  m_hosts[host].members = membersIn(*reply, api);
              else
                  m_hosts[host].error = reply.error();
              answered(m_hosts[host]);
          });
}

void ClusterChoice::answered(Host &host)
{
    host.isAwaited = false;
    if (!m_promise.future().isFinished())
        decide();
    else if (host.clusterId != 0)
        m_transport.meet(host.endpoint, host.clusterId);
    if (std::ranges::none_of(m_hosts, &Host::isAwaited))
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
    for (qsizetype host = 0; host < m_hosts.size(); ++host) {
        if (m_hosts[host].clusterId != 0)
            return use(host);
        if (const qsizetype later = laterWithMember(host); later >= 0)
            return use(later);
        if (isAnyAwaited)
            return;
    }
    finish(false);
}

void ClusterChoice::finish(bool isNamed)
{
    m_promise.addResult(isNamed);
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
        told.detail = tr("it is no member of the cluster of %1, which is used")
                          .arg(m_hosts[chosen].endpoint.authority());
        Q_EMIT passedOver(told);
    }
    finish(true);
}

} // namespace EtcdRegistry
