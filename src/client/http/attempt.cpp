// SPDX-License-Identifier: MIT
#include "http/attempt.h"

#include "base/exithook.h"
#include "http/grpc.h"

#include <QCoreApplication>
#include <QPointer>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

/// The header lists challenges and their parameters, which may quote anything.
static bool offersBasicScheme(const QByteArray &wwwAuthenticate)
{
    static const QRegularExpression quoted(uR"("(?:[^"\\]|\\.)*+"?)"_s);
    static const QRegularExpression basic(uR"((^|,)\s*basic(\s++(?!=)|,|$))"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(wwwAuthenticate).remove(quoted).contains(basic);
}

Attempt::Attempt(Send send, const QUrl &endpoint, std::chrono::milliseconds timeout, Done done,
                 QObject *parent)
    : QObject(parent)
    , m_send(std::move(send))
    , m_endpoint(endpoint)
    , m_timeout(timeout)
    , m_done(std::move(done))
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &Attempt::timeOut);
    m_timer.start(m_timeout);
    Attempt::send();
}

Attempt::~Attempt() = default;

void Attempt::send()
{
    ++m_sends;
    m_body.clear();
    m_counted = 0;
    m_exchange = m_send();
    connect(m_exchange.get(), &Exchange::progressed, this, &Attempt::read);
    connect(m_exchange.get(), &Exchange::finished, this, &Attempt::finish);
}

void Attempt::beLarge(QDeadlineTimer deadline, QDeadlineTimer begun, IsAlive isAlive)
{
    m_deadline = deadline;
    m_begun = begun;
    m_isAlive = std::move(isAlive);
    m_isLarge = true;
}

void Attempt::waitWhileAlive(QDeadlineTimer deadline, IsAlive isAlive)
{
    m_isAlive = std::move(isAlive);
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(deadline.remainingTimeAsDuration()));
    QTimer::singleShot(m_timeout / 2, this, &Attempt::checkLife);
    m_timeout = m_timer.intervalAsDuration();
}

void Attempt::checkLife()
{
    if (!m_done)
        return;
    m_isAlive([self = QPointer(this)](bool alive) {
        if (!self || !self->m_done)
            return;
        if (alive)
            return QTimer::singleShot(1s, self.data(), &Attempt::checkLife);
        self->m_timeout -= self->m_timer.remainingTimeAsDuration(); // what the error reports
        self->abortTimedOut();
    });
}

qsizetype Attempt::longest() const
{
    return m_isLarge && m_exchange->status() == 200 ? longestLargeAnswer : longestAnswer;
}

/// Reads what has come. QByteArray::append() would grow the body by a copy, which takes twice the
/// memory; resize() does not.
void Attempt::append()
{
    const qsizetype before = m_body.size();
    if (m_exchange->length() > before)
        m_body.reserve(std::min<qsizetype>(m_exchange->length(), longest()));
    const qint64 room = std::max<qint64>(longest() + 1 - before, 0); // one byte shows an excess
    m_body.resize(before + std::min(m_exchange->bytesAvailable(), room));
    const qint64 more = m_exchange->read(m_body.data() + before, m_body.size() - before);
    m_body.resize(before + more);
}

void Attempt::read()
{
    append();
    if (std::max<qint64>(m_body.size(), m_exchange->length()) > longest()) {
        m_tooLong = true;
        abort();
    } else if (m_endsAtFirstLine && !m_exchange->isGrpc() && m_body.contains('\n')) {
        m_hasFirstLine = true;
        m_body.truncate(m_body.indexOf('\n'));
        abort();
    } else if (m_isLarge && m_longest.hasExpired()) {
        abortTimedOut();
    } else if (m_isLarge && m_body.size() - m_counted >= slowest) {
        m_counted = m_body.size();
        m_timer.start(m_timeout);
    }
}

void Attempt::abortTimedOut()
{
    m_timedOut = true;
    abort();
}

void Attempt::abort()
{
    m_exchange->abort();
    finish();
}

void Attempt::timeOut()
{
    if (const auto limit = m_limit ? m_limit() : m_timeout; limit > m_timeout)
        return m_timer.start(limit - std::exchange(m_timeout, limit));
    if (!m_isLarge || m_deadline.hasExpired() || (!isComing() && m_begun.hasExpired()))
        return abortTimedOut();
    // Is the node slow with a large answer, or does it hang?
    m_isAlive([self = QPointer(this)](bool alive) {
        if (!self || self->m_exchange->isFinished())
            return;
        if (!alive)
            self->m_deadline = QDeadlineTimer(0);
        self->m_timer.start(alive ? self->m_timeout : 0ms);
    });
}

void Attempt::finish()
{
    const bool isGivenUp = m_timedOut || m_tooLong || m_hasFirstLine;
    m_isUncertain |= m_exchange->isUncertain();
    if (!isGivenUp && m_exchange->isUntouched() && m_sends < sendsAtMost) {
        m_exchange->disconnect(this);
        deleteOrphan(m_exchange.release()); // as it is what called us
        return send();
    }
    m_timer.stop();
    append();
    m_tooLong |= m_body.size() > longest();
    const Done done = std::exchange(m_done, {});
    Result<HttpReply> result = outcome();
    deleteLater();
    done(std::move(result));
}

Result<HttpReply> Attempt::outcome()
{
    Error failure{.code = Error::Code::Unreachable, .endpoint = m_endpoint.toString()};
    if (m_tooLong) {
        failure.code = Error::Code::Protocol;
        failure.httpStatus = m_exchange->status();
        failure.etcdCode = Grpc::resourceExhausted;
        failure.detail = QCoreApplication::translate("Transport", "the response exceeds %1 MiB")
                             .arg(longest() / 1024 / 1024);
        return failure;
    }
    if (m_timedOut) {
        failure.code = Error::Code::Timeout;
        failure.detail = QCoreApplication::translate("Transport", "no response within %1 ms")
                             .arg(m_timeout.count());
        return failure;
    }
    if (const std::optional<Error> error = m_exchange->failure(); error && !m_hasFirstLine) {
        failure.code = error->code;
        failure.httpStatus = error->httpStatus;
        failure.detail = error->detail;
        return failure;
    }
    HttpReply reply{.status = m_exchange->status(),
                    .etcdIndex = m_exchange->header("x-etcd-index"),
                    .body = std::move(m_body),
                    .endpoint = m_endpoint,
                    .received = BootClock::now(),
                    .clusterId = m_exchange->header("x-etcd-cluster-id").toULongLong(nullptr, 16),
                    .date = m_exchange->header("date")};
    reply.uncertain = m_isUncertain;
    reply.raftIndex = m_exchange->header("x-raft-index").toLongLong();
    reply.asksForBasic =
        reply.status == 401 && offersBasicScheme(m_exchange->header("www-authenticate"));
    reply.grpcStatus = m_exchange->grpcStatus();
    if (reply.grpcStatus == 0)
        reply.body.remove(0, Grpc::prefixSize); // does not move the rest
    else if (reply.grpcStatus)
        reply.body = QByteArray::fromPercentEncoding(m_exchange->header("grpc-message"));
    return reply;
}

} // namespace EtcdRegistry
