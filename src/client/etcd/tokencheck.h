// SPDX-License-Identifier: MIT
#pragma once

#include "http/http.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QObject>

namespace EtcdRegistry {

class Transport;

/// Withdraws a v3 token that makes requests hang. etcd's default token contains the raft index of
/// its login, and a node waits until it has reached that index. After a restore or a rebuild, the
/// index starts again.
///
/// A timeout alone proves nothing, and a login is expensive. So the token is blamed only if a node
/// that has a leader responds to a read without it, but then not to the same read with it.
/// The transport must outlive this object.
class TokenCheck : public QObject
{
public:
    /// `gatewayPath`: see CallsV3.
    TokenCheck(Transport &transport, const QByteArray &gatewayPath);

private:
    void check(const QUrl &endpoint);
    QFuture<bool> hangsWithToken(const QUrl &endpoint);
    QFuture<bool> respondsWithoutToken(const QUrl &endpoint);
    void withdrawSoon(const QByteArray &token);

    Transport &m_transport;
    const HttpRequest m_read;
    QDeadlineTimer m_pause{0};
};

} // namespace EtcdRegistry
