// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "base/waiters.h"
#include "etcd/apiv3.h"
#include "http/http.h"

#include <QFuture>
#include <QObject>

namespace EtcdRegistry {

class Transport;

/// Makes calls of etcd's v3 API: by gRPC, or to the JSON gateway of nodes that don't speak it. Logs
/// in if the connection has a user, and again when the token has expired.
class CallsV3 : public QObject
{
    Q_OBJECT
public:
    /// path: of the gateway, "/v3", or "/v3beta" before 3.4.
    CallsV3(Transport &transport, const QByteArray &path, const ConnectionString &connection);

    HttpRequest requestOf(const ApiV3::Method &method, const Message &message = {}) const;
    /// Sends the request. If etcd wants a login for it, logs in and sends it again.
    QFuture<Result<HttpReply>> call(const HttpRequest &request);

    Transport &transport() { return m_transport; }

Q_SIGNALS:
    void loggingIn(); ///< our rights may be different from now on

private:
    QFuture<Result<void>> logIn();
    void logIn(const QString &password);

    Transport &m_transport;
    QByteArray m_path;
    QString m_user;
    std::shared_ptr<Credentials> m_credentials;
    bool m_isLoginKnown = false; ///< we have logged in, or etcd has no logins
    Waiters<Result<void>> m_loginWaiters;
};

} // namespace EtcdRegistry
