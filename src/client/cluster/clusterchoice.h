// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/connectionstring.h"
#include "http/http.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QObject>
#include <QPromise>
#include <QSet>

#include <optional>

namespace EtcdRegistry {

class Transport;

/// Finds out which cluster a connection string with several hosts means: that of the first host
/// that answers, or that another one knows as a member. All are asked at the same time, and count
/// if they are of that cluster. Deletes itself when it is done; Transport::cancelAll() ends it,
/// too.
///
/// A host that requires authentication is never passed over. The password goes to one host at a
/// time, and only while the choice depends on that host.
class ClusterChoice : public QObject
{
    Q_OBJECT
public:
    ClusterChoice(Transport &transport, const ConnectionString &connection);

    /// Finishes once the transport knows the cluster, or no host names one. The value is a v3 token
    /// of that cluster, if one was needed. Fails if authentication at a deciding host fails.
    QFuture<Result<QByteArray>> choose();

Q_SIGNALS:
    /// A host before the one whose cluster is used did not answer, and is no member there.
    void passedOver(const EtcdRegistry::Error &error);

private:
    struct Host
    {
        QUrl endpoint;
        bool isAwaited = true;
        quint64 clusterId = 0;          ///< 0: it does not name one
        QSet<QString> members{};        ///< host:port of all that it knows
        std::optional<Error> error{};   ///< no value: it answers
        std::optional<Error> refusal{}; ///< why an etcd node does not name its cluster
        bool hasTriedLogin = false;
        QByteArray token{};
    };

    void ask(qsizetype host, Api api);
    void authenticate(qsizetype host);
    void retryOrFail(const Error &error);
    void answered(Host &host);
    void decide();
    void use(qsizetype chosen);
    void finish(const Result<QByteArray> &token);
    /// Whether the host refuses to name its cluster, and no other host lists it as a member.
    bool isLocked(const Host &host) const;
    /// A host behind this one whose cluster has it as a member; -1: none that has answered.
    qsizetype laterWithMember(qsizetype host) const;

    Transport &m_transport;
    const QString m_user;
    const QDeadlineTimer m_deadline;
    QList<Host> m_hosts;
    QPromise<Result<QByteArray>> m_promise;
};

} // namespace EtcdRegistry
