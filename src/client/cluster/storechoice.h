// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/waiters.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

namespace EtcdRegistry {

class Transport;

/// Keeps api=auto from bypassing authentication. v3's authentication does not cover v2. So if the
/// connection has a user, v3 demands credentials and v2 does not, it is not known which store the
/// native layout means, and the user has to choose. One for each SharedConnection.
class StoreChoice : public QObject
{
    Q_OBJECT
public:
    /// What the native layout refuses while the choice is missing.
    enum class Need : quint8 {
        None,
        ToWrite, ///< writes to v2, for programs that show both stores
        Always,  ///< that, and Connection::open() with api=auto
    };

    StoreChoice(Transport &transport, const ConnectionString &text);

    Need need() const { return m_need; }
    void setNeed(Need need) { m_need = need; } ///< before the connection opens
    void setGatewayPath(const QByteArray &path) { m_gatewayPath = path; }

    bool isSettled() const; ///< no choice is needed, or v2 was accepted
    /// Finds out isMissing(), without a request if isSettled(). Precondition: v2 is served.
    QFuture<Result<void>> check();
    bool isMissing() const { return m_isMissing; }
    void acceptV2(); ///< the user has chosen it
    static Error refusal();

    /// api=auto uses this store from now on. In v2, checks now and then whether a new client would
    /// have to choose, and warns if so.
    void keep(Api api);
    /// Whether api=auto may move from v3 to the v2 that this node serves. It may not if that is
    /// open, and v3 requires a login or has had one from this client; it warns then.
    QFuture<bool> mayLeaveV3(const QUrl &endpoint);
    void warnOnce(const QString &text); ///< once for each store that is kept
    void stop();

    /// Whether v3 demands credentials and v2 is readable without any. `isV2Served`: if that is
    /// known, all nodes are tried; else only the first one.
    QFuture<Result<bool>> isV2Unprotected(bool isV2Served);

Q_SIGNALS:
    void settled();                   ///< isMissing() is no longer true
    void warned(const QString &text); ///< see warnOnce(); it is also logged

private:
    bool applies() const;
    QFuture<Result<bool>> isV2UnprotectedAt(const QUrl &endpoint, bool hasLoggedIn);
    void warnOfOpenV2();
    QFuture<Result<bool>> v3DemandsLogin(const QUrl &endpoint, QDeadlineTimer deadline);
    void recheck();

    Transport &m_transport;
    const ConnectionString &m_text;
    QByteArray m_gatewayPath = "/v3";
    Need m_need = Need::None;
    bool m_isMissing = false;
    bool m_isSettled = false;
    std::optional<Api> m_kept;
    QStringList m_warnings;
    QTimer m_timer;
    Waiters<Result<void>> m_waiters;
};

} // namespace EtcdRegistry
