// SPDX-License-Identifier: MIT
#include "http/grpc.h"

#include <QtEndian>

namespace EtcdRegistry::Grpc {

QByteArray framed(const QByteArray &message)
{
    QByteArray frame(prefixSize, '\0');
    qToBigEndian(quint32(message.size()), frame.data() + 1);
    return frame + message;
}

std::optional<qint64> frameSize(QByteArrayView bytes)
{
    if (!bytes.isEmpty() && bytes.front() != 0)
        return {};
    return bytes.size() < prefixSize ? 0 : prefixSize + qFromBigEndian<quint32>(bytes.data() + 1);
}

int httpStatus(int status)
{
    switch (status) {
    case 0:
        return 200;
    case 3:  // invalid argument
    case 9:  // failed precondition
    case 11: // out of range
    case 12: // unimplemented: unlike the 501 of a gateway, this is not retried
        return 400;
    case 16:
        return 401;
    case 7:
        return 403;
    case 5:
        return 404;
    case 6:  // already exists
    case 10: // aborted
        return 409;
    case 8:
        return 429;
    case 1:
    case 14:
        return 503;
    case 4:
        return 504;
    default:
        return 500;
    }
}

void MessageSplitter::append(const QByteArray &bytes)
{
    if (m_start == m_buffer.size()) {
        m_buffer = bytes;
        m_start = 0;
        return;
    }
    m_buffer.remove(0, m_start); // does not move the rest
    m_start = 0;
    m_buffer += bytes;
}

std::optional<QByteArray> MessageSplitter::takeMessage()
{
    const QByteArrayView rest = QByteArrayView(m_buffer).sliced(m_start);
    const qint64 size = frameSize(rest).value_or(0);
    if (size == 0 || rest.size() < size)
        return {};
    m_start += size;
    return rest.sliced(prefixSize, size - prefixSize).toByteArray();
}

bool MessageSplitter::isBroken(qint64 longest) const
{
    const auto size = frameSize(QByteArrayView(m_buffer).sliced(m_start));
    return !size || *size > longest;
}

} // namespace EtcdRegistry::Grpc
