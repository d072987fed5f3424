// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

#include <optional>

/// How gRPC puts messages into the body of an HTTP/2 request or answer: each has a byte that says
/// whether it is compressed, and four with its length, before it.
namespace EtcdRegistry::Grpc {

constexpr qsizetype prefixSize = 5;

constexpr int resourceExhausted = 8; ///< the status for a message that is too large

QByteArray framed(const QByteArray &message);

/// Size of the frame, with its prefix, that begins with these bytes; 0: the prefix is not whole. No
/// value: it is no frame that we asked for, but a compressed one.
std::optional<qint64> frameSize(QByteArrayView bytes);

/// The HTTP status that etcd's JSON gateway answers with for this status of gRPC.
int httpStatus(int status);

/// Messages out of a body that comes in any pieces. A pure value; any thread.
class MessageSplitter
{
public:
    void append(const QByteArray &bytes);
    std::optional<QByteArray> takeMessage(); ///< the next whole one
    qsizetype pendingBytes() const { return m_buffer.size() - m_start; }
    /// The next message is longer than this, or is none: nothing more can be taken.
    bool isBroken(qint64 longest) const;

private:
    QByteArray m_buffer;
    qsizetype m_start = 0; ///< of the next frame
};

} // namespace EtcdRegistry::Grpc
