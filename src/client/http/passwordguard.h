// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QDeadlineTimer>
#include <QObject>

namespace EtcdRegistry {

/// Gets a connection's password from its Credentials each time that it is needed, and keeps retries
/// from sending one that etcd has just refused. For the thread that made it only.
class PasswordGuard : public QObject
{
public:
    explicit PasswordGuard(const ConnectionString &connection);

    /// The value of an Authorization header, for v2 and reverse proxies.
    QFuture<Result<QByteArray>> basicAuthorization();
    QFuture<Result<QByteArray>> renewBasicAuthorization(); ///< after it was refused

    /// The password for a v3 login. After a refusal it returns that error instead, for a pause that
    /// grows with each refusal. Another password passes at once.
    QFuture<Result<QString>> loginPassword();
    void noteLogin(const Result<QByteArray> &token); ///< the result of a login with it
    void reset();                                    ///< ends the pause

private:
    const QString m_user;
    const std::shared_ptr<Credentials> m_source;
    QByteArray m_lastHash;
    Error m_refusal;
    std::chrono::milliseconds m_pause{0};
    QDeadlineTimer m_blocked{0};
};

} // namespace EtcdRegistry
