// SPDX-License-Identifier: MIT
#include "http/http1response.h"

#include <algorithm>
#include <limits>

namespace EtcdRegistry {

void Http1Response::parse(QByteArrayView bytes, QByteArray &body)
{
    m_hasBegun |= !bytes.isEmpty();
    while (!bytes.isEmpty() && !isInvalid()) {
        if (isComplete()) { // more than was asked for
            m_keepsConnection = false;
            return;
        }
        if (m_state == State::BodyUntilClose) {
            body.append(bytes);
            return;
        }
        if (m_state == State::Body || m_state == State::Chunk) {
            const qsizetype size = std::min<qint64>(m_left, bytes.size());
            body.append(bytes.first(size));
            bytes = bytes.sliced(size);
            m_headSize = 0;
            m_left -= size;
            if (m_left == 0)
                m_state = m_state == State::Body ? State::Complete : State::ChunkEnd;
            continue;
        }
        const qsizetype end = bytes.indexOf('\n');
        const qsizetype size = end < 0 ? bytes.size() : end + 1;
        m_line.append(bytes.first(size));
        bytes = bytes.sliced(size);
        m_headSize += size;
        // Another protocol may never send a line break.
        const bool isOtherProtocol =
            m_state == State::StatusLine && !QByteArrayView("HTTP/1.").startsWith(m_line.left(7));
        if (m_headSize > maxHeadSize || isOtherProtocol)
            m_state = State::Invalid;
        else if (end >= 0)
            m_state = afterLine(std::exchange(m_line, {}).trimmed());
    }
}

Http1Response::State Http1Response::afterLine(QByteArrayView line)
{
    switch (m_state) {
    case State::StatusLine: // "HTTP/1.1 200 OK"
        m_status = line.size() >= 12 ? line.sliced(9, 3).toInt() : 0;
        m_keepsConnection = line.startsWith("HTTP/1.1");
        m_headers.clear();
        return m_status >= 100 ? State::Headers : State::Invalid;
    case State::Headers:
        if (line.isEmpty())
            return afterHead();
        if (const qsizetype colon = line.indexOf(':'); colon > 0) {
            QByteArray &value = m_headers[line.first(colon).toByteArray().toLower()];
            value.append(value.isEmpty() ? "" : ", ").append(line.sliced(colon + 1).trimmed());
        }
        return State::Headers;
    case State::ChunkSize: {
        const qsizetype extension = line.indexOf(';');
        bool isNumber = false;
        m_left = (extension < 0 ? line : line.first(extension)).toLongLong(&isNumber, 16);
        if (!isNumber || m_left < 0)
            return State::Invalid;
        return m_left == 0 ? State::Trailers : State::Chunk;
    }
    case State::ChunkEnd:
        return line.isEmpty() ? State::ChunkSize : State::Invalid;
    case State::Trailers:
        return line.isEmpty() ? State::Complete : State::Trailers;
    default:
        return State::Invalid;
    }
}

Http1Response::State Http1Response::afterHead()
{
    if (m_status < 200) // an interim response
        return State::StatusLine;
    m_hasHead = true;
    m_keepsConnection &= !header("connection").toLower().contains("close");
    if (m_status == 204 || m_status == 304)
        return State::Complete;
    if (header("transfer-encoding").toLower().endsWith("chunked"))
        return State::ChunkSize;
    if (!m_headers.contains("content-length")) {
        m_keepsConnection = false;
        return State::BodyUntilClose;
    }
    const QByteArray length = header("content-length");
    if (length.isEmpty()
        || !std::ranges::all_of(length, [](char c) { return c >= '0' && c <= '9'; }))
        return State::Invalid;
    bool fits = false;
    m_left = length.toLongLong(&fits);
    if (!fits) // refused by the size limit, like any other long answer
        m_left = std::numeric_limits<qint64>::max();
    m_length = m_left;
    return m_left == 0 ? State::Complete : State::Body;
}

void Http1Response::endOfInput()
{
    if (m_state == State::BodyUntilClose)
        m_state = State::Complete;
}

QByteArray Http1Response::header(const QByteArray &lowerCaseName) const
{
    return m_hasHead ? m_headers.value(lowerCaseName) : QByteArray();
}

} // namespace EtcdRegistry
