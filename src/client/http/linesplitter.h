// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

#include <optional>

namespace EtcdRegistry {

/// Makes lines of bytes that come in pieces of any size. A plain value; any thread.
class LineSplitter
{
public:
    /// Most bytes of a line. etcd's longest, with 100,000 events in one revision, has 31 MB.
    static constexpr qsizetype longestLine = 64 * 1024 * 1024;

    void append(const QByteArray &bytes);
    std::optional<QByteArray> takeLine(); ///< the next whole line, without its line break
    QByteArray takeRest();                ///< the bytes after the last line taken
    qsizetype pendingBytes() const { return m_buffer.size() - m_start; }
    bool isTooLong() const { return m_buffer.size() - m_start > longestLine; }

private:
    QByteArray m_buffer;
    qsizetype m_start = 0;    ///< index of the next line
    qsizetype m_searched = 0; ///< index up to which it has no line break
};

} // namespace EtcdRegistry
