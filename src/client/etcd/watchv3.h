// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "etcd/watch.h"
#include "http/grpc.h"
#include "http/linesplitter.h"
#include "http/stream.h"

#include <memory>

namespace EtcdRegistry {

/// A watch through a stream of v3: messages of gRPC, or JSON lines of the gateway, each with the
/// events of whole revisions. When etcd cancels a watch it leaves the connection open and
/// silent, so the watch is ended here.
class WatchV3 : public Watch
{
    Q_OBJECT
public:
    explicit WatchV3(std::unique_ptr<Stream> stream);

    QUrl endpoint() const override { return m_stream->endpoint(); }
    bool detectsSilence() const override { return m_stream->isGrpc(); }
    qsizetype pendingBytes() const override
    {
        return m_lines.pendingBytes() + m_messages.pendingBytes();
    }

    struct Line
    {
        QList<Event> events;
        qint64 revision = 0;
        quint64 clusterId = 0; ///< of the node's cluster
        bool created = false;
        bool canceled = false;
        qint64 compactRevision = 0;
        QString cancelReason;

        bool operator==(const Line &) const = default;
    };
    /// Decodes a line of the stream, or returns the error that the line reports. Any thread.
    static Result<Line> decode(const QByteArray &line);
    /// The same for a message of gRPC.
    static Result<Line> decodeMessage(const QByteArray &message);

private:
    void read(const QByteArray &bytes);
    void take(const Result<Line> &line);
    void end(Error error, std::optional<WatchEnd::Reason> reason = {}, qint64 compactRevision = 0);

    std::unique_ptr<Stream> m_stream;
    LineSplitter m_lines;
    Grpc::MessageSplitter m_messages;
    bool m_created = false;
    bool m_ended = false;
};

} // namespace EtcdRegistry
