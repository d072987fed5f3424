// SPDX-License-Identifier: MIT
#include "http/answerjudge.h"

#include <QCoreApplication>

namespace EtcdRegistry {

static Error statusError(const HttpReply &reply)
{
    return {.code = reply.status >= 500 ? Error::Code::Unavailable : Error::Code::Protocol,
            .httpStatus = reply.status,
            .endpoint = reply.endpoint.toString()};
}

static Error unidentified(const QUrl &endpoint)
{
    return {.code = Error::Code::Unidentified, .endpoint = endpoint.toString()};
}

AnswerJudge::AnswerJudge(EndpointPool &pool)
    : m_pool(pool)
    , m_classifier{.verdictOf =
                       [](const HttpRequest &, const HttpReply &reply) {
                           return NodeVerdict{reply.status >= 500
                                                  ? std::optional(statusError(reply))
                                                  : std::nullopt};
                       },
                   .errorOf = &statusError}
{}

std::optional<AnswerJudge::Objection> AnswerJudge::objection(const HttpRequest &request,
                                                             const HttpReply &reply) const
{
    const NodeVerdict verdict = m_classifier.verdictOf(request, reply);
    if (verdict.failure)
        return Objection{*verdict.failure};
    if (const auto error = objection(reply.endpoint, verdict.clusterId))
        return Objection{*error};
    m_pool.noteProgress(reply.raftIndex, verdict.revision);
    const bool isDoubtful = reply.status >= 400 && verdict.clusterId == 0 && m_pool.clusterId() != 0
                            && !m_pool.hasBelonged(reply.endpoint);
    return isDoubtful ? std::optional(Objection{unidentified(reply.endpoint), true}) : std::nullopt;
}

std::optional<Error> AnswerJudge::objection(const QUrl &endpoint, quint64 clusterId) const
{
    if (clusterId == 0 || m_pool.belongs(endpoint, clusterId))
        return {};
    return Error{.code = Error::Code::OtherCluster,
                 .httpStatus = 200,
                 .endpoint = endpoint.toString(),
                 .detail = QCoreApplication::translate("Transport", "cluster %1 instead of %2")
                               .arg(clusterId, 0, 16)
                               .arg(m_pool.clusterId(), 0, 16)};
}

std::optional<Error> AnswerJudge::identify(const HttpRequest &request, const HttpReply &reply) const
{
    const NodeVerdict verdict = m_classifier.verdictOf(request, reply);
    if (verdict.failure)
        return verdict.failure;
    // A node may refuse to name its cluster. It is trusted if it was once seen to belong here.
    if (verdict.clusterId == 0 && !m_pool.hasBelonged(reply.endpoint))
        return unidentified(reply.endpoint);
    if (verdict.clusterId == 0)
        m_pool.stillBelongs(reply.endpoint);
    return objection(reply.endpoint, verdict.clusterId);
}

} // namespace EtcdRegistry
