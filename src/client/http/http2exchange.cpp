// SPDX-License-Identifier: MIT
#include "http/http2exchange.h"

#include "http/grpc.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstring>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

Http2Exchange::~Http2Exchange()
{
    Http2Exchange::abort();
}

void Http2Exchange::abort()
{
    if (Http2Connection *connection = std::exchange(m_connection, {}))
        connection->cancel(*this);
    m_isFinished = m_isTold = true;
}

int Http2Exchange::status() const
{
    const int status = header(":status").toInt();
    return status == 200 && grpcStatus() ? Grpc::httpStatus(*grpcStatus()) : status;
}

std::optional<int> Http2Exchange::grpcStatus() const
{
    const auto status = m_headers.constFind("grpc-status");
    return status == m_headers.cend() ? std::nullopt : std::optional(status->toInt());
}

void Http2Exchange::append(const char *data, qsizetype size)
{
    m_body.append(data, size);
    m_total += size;
    if (m_length == 0 && m_answer != Http2Connection::Answer::Stream)
        m_length = Grpc::frameSize(m_body).value_or(0);
}

/// The prefix of a message is given out as a whole, for its length is read from what is here.
qint64 Http2Exchange::bytesAvailable() const
{
    const bool isPrefixCut =
        m_answer != Http2Connection::Answer::Stream && !m_isFinished && m_total < Grpc::prefixSize;
    return isPrefixCut ? 0 : m_body.size() - m_taken;
}

qint64 Http2Exchange::read(char *to, qint64 most)
{
    const qsizetype size = std::min<qsizetype>(most, m_body.size() - m_taken);
    memcpy(to, m_body.constData() + m_taken, size_t(size));
    m_taken += size;
    if (m_taken == m_body.size()) {
        m_body.resize(0);
        m_taken = 0;
    }
    return size;
}

bool Http2Exchange::hasFirstMessage() const
{
    return m_answer == Http2Connection::Answer::FirstMessage && m_length > 0 && m_total >= m_length;
}

bool Http2Exchange::hasItsMessage() const
{
    return m_answer == Http2Connection::Answer::Stream || (m_length > 0 && m_total >= m_length);
}

/// A web server may speak HTTP/2, and some gRPC server may not be etcd's. An old etcd lacks only
/// single methods, such as the list of leases.
bool Http2Exchange::isNoGrpc() const
{
    constexpr int unimplemented = 12;
    return header(":status").toInt() != 0
           && (!header("content-type").startsWith("application/grpc")
               || (grpcStatus() == unimplemented
                   && !header("grpc-message").contains("unknown method")));
}

void Http2Exchange::finish(const QString &why, bool untouched)
{
    m_isFinished = true;
    m_isUntouched = untouched;
    if (isNoGrpc()) {
        m_isUntouched = true;
        m_failure = Error{.code = Error::Code::NotServed,
                          .detail = QCoreApplication::translate(
                              "Transport", "the server does not provide etcd's gRPC API")};
    } else if (!why.isEmpty()) {
        m_failure = Error{.code = Error::Code::Unreachable, .detail = why};
    } else if (hasFirstMessage()) {
        m_headers.insert("grpc-status", "0");
    } else if (!grpcStatus() || (grpcStatus() == 0 && !hasItsMessage())) {
        m_failure =
            Error{.code = Error::Code::Unreachable,
                  .detail = QCoreApplication::translate("Transport", "the response was truncated")};
    }
}

} // namespace EtcdRegistry
