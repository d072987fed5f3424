// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"

#include <QByteArray>
#include <QObject>

#include <optional>

namespace EtcdRegistry {

/// One request to one node and its answer, whichever way they travel: Channels chooses among
/// ReplyExchange, Http1Exchange and Http2Exchange. The request is sent at once; signals come from
/// the event loop. Deleting an exchange aborts the request.
class Exchange : public QObject
{
    Q_OBJECT
public:
    /// Bytes that are read ahead while the event loop is busy; the node has to wait with the rest.
    static constexpr qsizetype readAhead = 1024 * 1024;

    /// The HTTP status; 0 until the head of the answer is here. A gRPC error counts as the status
    /// that etcd's JSON gateway gives it.
    virtual int status() const = 0;
    /// A header of the answer, or an empty one. `name` is in lower case.
    virtual QByteArray header(const QByteArray &name) const = 0;
    /// Size of the whole body in bytes, once the node has announced it; 0: not known.
    virtual qint64 length() const = 0;
    virtual qint64 bytesAvailable() const = 0;
    virtual qint64 read(char *to, qint64 most) = 0; ///< returns how many bytes it was

    virtual void abort() = 0; ///< no signal or data follows; delete the exchange next
    virtual bool isFinished() const = 0;
    /// Why there is no whole answer; no value: there is one. `endpoint` is left empty.
    /// Precondition: isFinished().
    virtual std::optional<Error> failure() const = 0;
    /// Whether the node has not even looked at the request: it may be sent again at once, and may
    /// go another way then. Precondition: isFinished().
    virtual bool isUntouched() const { return false; }

    /// Whether the node may have carried out a copy of the request to which no response came.
    virtual bool isUncertain() const { return false; }

    /// Whether the body is one of gRPC: see Grpc::frameSize().
    virtual bool isGrpc() const { return false; }
    /// gRPC's status; no value: it is not here, or the answer came by HTTP/1.1.
    virtual std::optional<int> grpcStatus() const { return {}; }

Q_SIGNALS:
    void progressed(); ///< the head of the answer, or some of its body, is here
    void finished();
};

} // namespace EtcdRegistry
