// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>
#include <QHash>

namespace EtcdRegistry {

/// Parses one HTTP/1.x response from pieces of any size. No I/O; any thread.
class Http1Response
{
public:
    static constexpr qsizetype maxHeadSize = 64 * 1024; ///< interim heads and trailers included

    /// Appends the part of the bytes that is the response's body to `body`.
    void parse(QByteArrayView bytes, QByteArray &body);
    /// The server has closed the connection, which ends a body of unannounced length.
    void endOfInput();

    bool hasBegun() const { return m_hasBegun; }
    bool isComplete() const { return m_state == State::Complete; }
    bool isInvalid() const { return m_state == State::Invalid; }
    /// Whether another request may follow on the connection. Precondition: isComplete().
    bool keepsConnection() const { return m_keepsConnection; }

    int status() const { return m_hasHead ? m_status : 0; }
    QByteArray header(const QByteArray &lowerCaseName) const;
    qint64 length() const { return m_length; } ///< of the body; 0: not announced

private:
    enum class State {
        StatusLine,
        Headers,
        Body,
        BodyUntilClose,
        ChunkSize,
        Chunk,
        ChunkEnd,
        Trailers,
        Complete,
        Invalid,
    };
    State afterLine(QByteArrayView line);
    State afterHead();

    State m_state = State::StatusLine;
    QByteArray m_line;        ///< not complete yet
    qsizetype m_headSize = 0; ///< bytes of lines since the last part of the body
    QHash<QByteArray, QByteArray> m_headers;
    int m_status = 0;
    qint64 m_length = 0;
    qint64 m_left = 0; ///< of the body or chunk
    bool m_hasBegun = false;
    bool m_hasHead = false;
    bool m_keepsConnection = false;
};

} // namespace EtcdRegistry
