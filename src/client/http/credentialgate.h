// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "http/http.h"

#include <QHash>

namespace EtcdRegistry {

/// Decides which endpoints may receive credentials. A password may go to one that has responded as
/// etcd in the same protocol, HTTP/1.1 or gRPC, or has asked for basic authentication as a reverse
/// proxy does. That ends with a failure or a foreign response, because another program may have
/// taken over the port. A token may go to one that has ever done either. No I/O.
class CredentialGate
{
public:
    enum class Secret : quint8 { None, Token, Password };

    /// The classifier must outlive this object.
    explicit CredentialGate(const Classifier &classifier)
        : m_classifier(classifier)
    {}

    bool admits(const QUrl &endpoint, Secret secret, bool isGrpc) const;
    bool hasChallenge() const; ///< some endpoint asks for basic authentication

    /// A request without credentials whose response shows what an endpoint is.
    HttpRequest probe(bool isGrpc) const;
    /// Why an endpoint is not admitted after this result of a probe.
    Error refusal(const QUrl &endpoint, const Result<HttpReply> &result) const;

    void observe(const HttpRequest &request, const HttpReply &reply);
    void noteFailure(const QUrl &endpoint); ///< a request got no response, or a stream has ended

private:
    struct Evidence
    {
        bool isEtcdByHttp = false;
        bool isEtcdByGrpc = false;
        bool hasChallenged = false;
        bool wasAdmitted = false;
    };

    const Classifier &m_classifier;
    QHash<QUrl, Evidence> m_endpoints;
};

} // namespace EtcdRegistry
