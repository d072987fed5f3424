// SPDX-License-Identifier: MIT
#include "cluster/storechoice.h"

#include "base/continuation.h"
#include "base/log.h"
#include "base/ready.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "http/transport.h"
#include "layout/layouts.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

/// A key that has the permissions of the native registry, and costs nothing to read.
static QString absentNativeKey(const ConnectionString &text)
{
    return layoutOf(ConnectionString()).prefix(text.nameSpace) + u'_';
}

StoreChoice::StoreChoice(Transport &transport, const ConnectionString &text)
    : m_transport(transport)
    , m_text(text)
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(4s);
    connect(&m_timer, &QTimer::timeout, this, &StoreChoice::recheck);
}

Error StoreChoice::refusal()
{
    return {.code = Error::Code::InvalidArgument,
            .detail = tr("This cluster requires authentication in v3, but v2 may be open, so it is "
                         "unclear which store you mean. Add api=v3 to the connection for the "
                         "protected store, which npm's clients do not see. Or add api=v2 for the "
                         "store that they use, which v3's authentication does not protect.")};
}

bool StoreChoice::applies() const
{
    return m_need != Need::None && !m_text.api && !m_text.user.isEmpty();
}

bool StoreChoice::isSettled() const
{
    return m_isSettled || !applies();
}

QFuture<Result<void>> StoreChoice::check()
{
    if (isSettled() || (m_isMissing && m_need != Need::Always))
        return ready(Result<void>());
    return m_waiters.wait([this] {
        isV2Unprotected(true) | then(this, [this](const Result<bool> &isUnprotected) {
            if (!isUnprotected)
                return m_waiters.tell(isUnprotected.error());
            m_isSettled = !*isUnprotected;
            if (std::exchange(m_isMissing, *isUnprotected) && m_isSettled)
                Q_EMIT settled();
            m_waiters.tell({});
        });
    });
}

void StoreChoice::acceptV2()
{
    m_isSettled = true;
    m_isMissing = false;
    m_timer.stop();
    Q_EMIT settled();
}

void StoreChoice::keep(Api api)
{
    if (std::exchange(m_kept, api) == api)
        return;
    m_warnings.clear();
    applies() && api == Api::V2 && !m_isMissing ? m_timer.start() : m_timer.stop();
}

QFuture<bool> StoreChoice::mayLeaveV3(const QUrl &endpoint)
{
    if (m_text.user.isEmpty())
        return ready(true);
    return isV2UnprotectedAt(endpoint, m_transport.hasEverHadToken())
           | then(this, [this](const Result<bool> &isUnprotected) {
                 if (isUnprotected && *isUnprotected)
                     warnOfOpenV2();
                 return isUnprotected && !*isUnprotected;
             });
}

void StoreChoice::warnOnce(const QString &text)
{
    if (m_warnings.contains(text))
        return;
    m_warnings += text;
    qCWarning(logRegistry).noquote() << text;
    Q_EMIT warned(text);
}

void StoreChoice::warnOfOpenV2()
{
    warnOnce(tr("This cluster now requires authentication in v3, but serves v2 without it. This "
                "program keeps using %1. Add api=v3 or api=v2 to the connection before its next "
                "start.")
                 .arg(m_kept == Api::V2 ? u"v2"_s : u"v3"_s));
}

void StoreChoice::stop()
{
    m_timer.stop();
    m_waiters.cancelAll();
}

void StoreChoice::recheck()
{
    isV2Unprotected(false) | then(this, [this](const Result<bool> &isUnprotected) {
        if (!isUnprotected || !*isUnprotected) {
            return m_timer.start(
                std::min<std::chrono::milliseconds>(2 * m_timer.intervalAsDuration(), 1min));
        }
        warnOfOpenV2();
    });
}

QFuture<Result<bool>> StoreChoice::isV2Unprotected(bool isV2Served)
{
    // send() would mark a working node as unfit for lacking an API.
    return isV2UnprotectedAt(isV2Served ? QUrl() : m_transport.pool().first(), false);
}

/// An empty `endpoint` means any node.
QFuture<Result<bool>> StoreChoice::isV2UnprotectedAt(const QUrl &endpoint, bool hasLoggedIn)
{
    const HttpRequest read{.path =
                               "/v2/keys/" + QUrl::toPercentEncoding(absentNativeKey(m_text), "/"),
                           .effect = Effect::Read,
                           .withLogin = false};
    const auto askV3 = [=, this](const Result<HttpReply> &reply) {
        // A reverse proxy's refusal is an error to send().
        const int status = reply ? reply->status : reply.error().httpStatus;
        if (status == 401 || status == 403)
            return ready(Result<bool>(false));
        // With v2's authentication, etcd drops the request of a certificate without a common name.
        // Whether guests may read is unknown then.
        const bool isDropped = !reply && m_transport.route().hasCertificate()
                               && (reply.error().code == Error::Code::Unreachable
                                   || reply.error().code == Error::Code::Tls);
        if (isDropped && endpoint.isEmpty())
            return v3DemandsLogin(m_transport.pool().first(),
                                  QDeadlineTimer(m_transport.deadline()));
        if (!reply)
            return ready(Result<bool>(reply.error()));
        if (const std::optional<Error> failure = verdictOf(read, *reply).failure)
            return ready(hasLoggedIn ? Result<bool>(*failure) : Result<bool>(false));
        return hasLoggedIn
                   ? ready(Result<bool>(true))
                   : v3DemandsLogin(reply->endpoint, QDeadlineTimer(m_transport.deadline()));
    };
    return (endpoint.isEmpty() ? m_transport.send(read) : m_transport.ask(endpoint, read))
           | then(this, askV3);
}

QFuture<Result<bool>> StoreChoice::v3DemandsLogin(const QUrl &endpoint, QDeadlineTimer deadline)
{
    const Message range{{ApiV3::Range::key, absentNativeKey(m_text).toUtf8()},
                        {ApiV3::Range::serializable, true}};
    HttpRequest read = ApiV3::requestOf(ApiV3::range, range, m_gatewayPath);
    read.withLogin = false;
    const auto judge = [=, this](const Result<HttpReply> &reply) {
        using enum Error::Code;
        if (reply && reply->status < 300)
            return ready(Result<bool>(false));
        const Error error = reply ? errorFromReply(*reply) : reply.error();
        if (error.code == Timeout && !deadline.hasExpired())
            return v3DemandsLogin(endpoint, deadline);
        if (reply ? reply->status >= 500 : error.code != NotServed)
            return ready(Result<bool>(error));
        // With a client certificate, gRPC denies its user, and the gateway rejects its name.
        return ready(Result<bool>(error.code == LoginRequired || error.code == PermissionDenied
                                  || error.code == Tls));
    };
    return m_transport.ask(endpoint, read) | then(this, judge);
}

} // namespace EtcdRegistry
