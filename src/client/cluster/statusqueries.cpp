// SPDX-License-Identifier: MIT
#include "cluster/statusqueries.h"

#include "cluster/connection.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"

namespace EtcdRegistry {

constexpr std::chrono::minutes metricsLifetime{5};

/// In v3 the member and its raft term, in v2 the leader. Empty: the response has neither.
static QByteArray leadershipIn(const Result<HttpReply> &reply, Api api)
{
    if (!reply)
        return {};
    if (api == Api::V2)
        return reply->clusterId == 0 ? QByteArray() : reply->body;
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error().code == Error::Code::NoLeader ? "none" : "";
    const Answer header = answer->message(ApiV3::header);
    const qint64 term = header.integer(ApiV3::Header::raftTerm);
    return term == 0 ? QByteArray()
                     : QByteArray::number(header.id(ApiV3::Header::memberId)) + ' '
                           + QByteArray::number(term);
}

static QByteArray lastingMetricsIn(const QByteArray &metrics)
{
    QByteArrayList lines = metrics.split('\n');
    lines.removeIf([](const QByteArray &line) {
        return !(line.startsWith("etcd_server_") || line.startsWith("etcd_mvcc_"))
               || line.startsWith("etcd_server_proposals_");
    });
    return '\n' + lines.join('\n') + '\n';
}

StatusQueries::StatusQueries(Connection &connection, AskV3 askV3)
    : m_connection(connection)
    , m_askV3(std::move(askV3))
{}

QFuture<std::optional<StatusQueries::Circumstances>>
StatusQueries::circumstancesOf(const Node &node)
{
    const Api api = m_connection.cluster().api;
    const auto read = [api, version = node.version](const Result<HttpReply> &reply) {
        const Circumstances now{leadershipIn(reply, api), version, reply && !reply->anonymous};
        return now.leadership.isEmpty() ? std::nullopt : std::optional(now);
    };
    return (api == Api::V3 ? m_askV3(node.endpoint,
                                     CallsV3::requiringLeader(ApiV3::requestOf(ApiV3::memberList)))
                           : m_connection.transport().ask(
                               node.endpoint, {.path = "/v2/members/leader", .withLogin = false}))
           | then(this, read);
}

StatusQueries::Reply StatusQueries::status(const Node &node)
{
    if (!m_refusals.contains(node.endpoint))
        return queryStatus(node);
    return circumstancesOf(node)
           | then(this, [this, node](const std::optional<Circumstances> &now) {
                 const auto known = m_refusals.constFind(node.endpoint);
                 if (known == m_refusals.cend() || known->circumstances != now)
                     return queryStatus(node);
                 HttpReply refusal = known->status;
                 refusal.received = BootClock::now();
                 return ready(Result<HttpReply>(refusal));
             });
}

StatusQueries::Reply StatusQueries::queryStatus(const Node &node)
{
    m_refusals.remove(node.endpoint);
    const auto remember = [this, node](const Result<HttpReply> &reply) {
        if (!reply || reply->status < 400)
            return ready(reply);
        const Error::Code code = errorFromReply(*reply).code;
        if (code != Error::Code::PermissionDenied && code != Error::Code::LoginRequired)
            return ready(reply);
        return circumstancesOf(node)
               | then(this, [=, this](const std::optional<Circumstances> &now) {
                     // A request without a token says nothing about one that was obtained since.
                     if (now && now->hasToken != reply->anonymous)
                         m_refusals.insert(node.endpoint, {*now, *reply});
                     return reply;
                 });
    };
    return m_askV3(node.endpoint, ApiV3::requestOf(ApiV3::status)) | then(this, remember);
}

StatusQueries::Reply StatusQueries::metrics(const QUrl &endpoint)
{
    if (const auto known = m_refusals.constFind(endpoint);
        known != m_refusals.cend() && !known->metricsDue.hasExpired())
        return ready(Result<HttpReply>(known->metrics));
    return m_connection.transport().ask(endpoint, {.path = "/metrics", .withLogin = false})
           | then(this, [this, endpoint](const Result<HttpReply> &reply) {
                 const auto known = m_refusals.find(endpoint);
                 if (known != m_refusals.end() && reply && reply->status == 200) {
                     known->metrics = *reply;
                     known->metrics.body = lastingMetricsIn(reply->body);
                     known->metricsDue.setRemainingTime(metricsLifetime);
                 }
                 return reply;
             });
}

} // namespace EtcdRegistry
