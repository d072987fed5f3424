// SPDX-License-Identifier: MIT
#include "http/credentialgate.h"

#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {

bool CredentialGate::admits(const QUrl &endpoint, Secret secret, bool isGrpc) const
{
    if (secret == Secret::None)
        return true;
    const Evidence seen = m_endpoints.value(endpoint);
    return secret == Secret::Token
               ? seen.wasAdmitted
               : seen.hasChallenged || (isGrpc ? seen.isEtcdByGrpc : seen.isEtcdByHttp);
}

bool CredentialGate::hasChallenge() const
{
    return std::ranges::any_of(m_endpoints, &Evidence::hasChallenged);
}

HttpRequest CredentialGate::probe(bool isGrpc) const
{
    return {.path = "/version",
            .grpcMethod = isGrpc ? m_classifier.grpcProbe : QByteArray(),
            .effect = Effect::Read,
            .withLogin = false};
}

Error CredentialGate::refusal(const QUrl &endpoint, const Result<HttpReply> &result) const
{
    if (!result)
        return result.error();
    return m_classifier.verdictOf(probe(false), *result)
        .failure.value_or(
            Error{.code = Error::Code::Protocol,
                  .endpoint = endpoint.toString(),
                  .detail = QCoreApplication::translate("Transport", "the server is not etcd")});
}

void CredentialGate::observe(const HttpRequest &request, const HttpReply &reply)
{
    if (!request.path.startsWith("/v")) // /metrics and /health prove nothing either way
        return;
    Evidence &seen = m_endpoints[reply.endpoint];
    bool &isEtcd = reply.grpcStatus ? seen.isEtcdByGrpc : seen.isEtcdByHttp;
    const NodeVerdict verdict = m_classifier.verdictOf(request, reply);
    if (reply.asksForBasic)
        seen.wasAdmitted = seen.hasChallenged = true;
    else if (m_classifier.provesEtcd && m_classifier.provesEtcd(request, reply))
        seen.wasAdmitted = isEtcd = true;
    else if (verdict.failure)
        seen.hasChallenged = isEtcd = false;
}

void CredentialGate::noteFailure(const QUrl &endpoint)
{
    if (const auto seen = m_endpoints.find(endpoint); seen != m_endpoints.end())
        *seen = {.wasAdmitted = seen->wasAdmitted};
}

} // namespace EtcdRegistry
