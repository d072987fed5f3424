// SPDX-License-Identifier: MIT
#include "cluster/raftstatus.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/nodeanswers.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

HttpRequest anonymousCall(const ApiV3::Method &method, const Message &message = {})
{
    HttpRequest request = CallsV3::requiringLeader(ApiV3::requestOf(method, message));
    request.withLogin = false;
    return request;
}

/// Reads a status, or only the header of another response.
RaftStatus statusIn(const Answer &answer, bool isStatus)
{
    const Answer header = answer.message(ApiV3::header);
    RaftStatus status{.clusterId = header.id(ApiV3::Header::clusterId),
                      .memberId = QString::number(header.id(ApiV3::Header::memberId), 16),
                      .term = header.integer(ApiV3::Header::raftTerm),
                      .revision = header.integer(ApiV3::Header::revision)};
    if (isStatus) {
        status.leaderId = QString::number(answer.id(ApiV3::Status::leader), 16);
        status.raftIndex = answer.integer(ApiV3::Status::raftIndex);
        status.isLearner = answer.integer(ApiV3::Status::isLearner) != 0;
    }
    return status;
}

/// Unlike that of other calls, the refusal of a watch has a header.
QFuture<Result<RaftStatus>> statusByWatch(Transport &transport, const QUrl &endpoint,
                                          QObject *context)
{
    HttpRequest request = anonymousCall(
        ApiV3::watch, {{ApiV3::Watch::create, Message{{ApiV3::Watch::key, "services/"_ba}}}});
    request.endsAtFirstLine = true; // the gateway keeps the response open
    const auto read = [](const Result<HttpReply> &reply) -> Result<RaftStatus> {
        const Result<Answer> answer = Answer::of(reply);
        if (!answer)
            return answer.error();
        return statusIn(*answer, false);
    };
    return transport.ask(endpoint, request) | then(context, read);
}

/// The revision of v3 says nothing about the v2 store, so this takes the raft index.
QFuture<Result<RaftStatus>> statusByMetrics(Transport &transport, const QUrl &endpoint,
                                            QObject *context)
{
    const auto read = [](const QList<Result<HttpReply>> &replies) -> Result<RaftStatus> {
        for (const Result<HttpReply> &reply : replies) {
            if (!reply)
                return reply.error();
        }
        Node node;
        readMetrics(node, replies[0]->body);
        const HttpReply &leader = *replies[1];
        if (node.hasLeader == false)
            return Error{.code = Error::Code::NoLeader, .endpoint = leader.endpoint.toString()};
        if (leader.status != 200 || node.committedIndex == 0)
            return Error{.code = Error::Code::Unidentified, .endpoint = leader.endpoint.toString()};
        return RaftStatus{.clusterId = leader.clusterId,
                          .memberId = node.id,
                          .leaderId = QJsonDocument::fromJson(leader.body)["id"_L1].toString(),
                          .raftIndex = node.committedIndex,
                          .revision = node.revision,
                          .isLearner = node.learner};
    };
    const QList replies{
        transport.ask(endpoint, {.path = "/metrics", .withLogin = false}),
        transport.ask(endpoint, {.path = "/v2/members/leader", .withLogin = false})};
    return whenAll(replies, context) | then(context, read);
}

} // namespace

bool RaftStatus::hasLeaderOf(const RaftStatus &other) const
{
    const bool haveLeaders = !leaderId.isEmpty() && !other.leaderId.isEmpty();
    const bool haveTerms = term != 0 && other.term != 0;
    return clusterId != 0 && clusterId == other.clusterId && (haveLeaders || haveTerms)
           && (!haveLeaders || leaderId == other.leaderId) && (!haveTerms || term == other.term);
}

bool RaftStatus::hasReached(const RaftStatus &other) const
{
    return std::ranges::all_of(
        std::array{&RaftStatus::term, &RaftStatus::raftIndex, &RaftStatus::revision},
        [&](auto counter) { return this->*counter == 0 || this->*counter >= other.*counter; });
}

QFuture<Result<RaftStatus>> queryRaftStatus(Transport &transport, const QUrl &endpoint, Api api,
                                            QObject *context)
{
    const auto read = [=, &transport](const Result<HttpReply> &reply) {
        const Result<Answer> answer = Answer::of(reply);
        if (answer)
            return ready(Result<RaftStatus>(statusIn(*answer, true)));
        if (!reply || answer.error().code == Error::Code::NoLeader)
            return ready(Result<RaftStatus>(answer.error()));
        // Later etcds give their status only to users.
        return (api == Api::V3 ? statusByWatch : statusByMetrics)(transport, endpoint, context);
    };
    return transport.ask(endpoint, anonymousCall(ApiV3::status)) | then(context, read);
}

} // namespace EtcdRegistry
