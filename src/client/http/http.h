// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/bootclock.h"
#include "base/error.h"

#include <QByteArray>
#include <QUrl>

#include <chrono>
#include <functional>
#include <optional>

namespace EtcdRegistry {

/// What a request does to the store.
enum class Effect { Read, Write, Login };

struct HttpRequest
{
    QByteArray method = "GET";
    QByteArray path; ///< with its query, percent-encoded
    QByteArray body;
    QByteArray contentType = "application/json"; ///< of the body
    QByteArray header;                           ///< more lines "Name: value", joined by CRLF
    /// The same request for nodes that speak gRPC: the path of the method, and the message. Empty:
    /// it always goes by HTTP/1.1.
    QByteArray grpcMethod{};
    QByteArray grpcMessage{};
    /// The gRPC method is a stream of messages, of which only the first one is wanted.
    bool grpcGoesOn = false;
    /// Where a node takes unusually long with a read, another is asked as well.
    Effect effect = Effect::Write;
    /// The answer may take long to make and to send. A node that is slow with it is asked for a
    /// sign of life before another node is asked or the attempt is given up, and the deadline is a
    /// minute. An answer that keeps coming is limited only by the constants of Attempt. Where no
    /// node sends one, no further round over the nodes begins after the connection's deadline.
    bool large = false;
    /// The answer is `large` and one page of several, which no node needs long to make: it has to
    /// begin within three timeouts, as a node that takes longer waits for a leader that has gone.
    bool page = false;
    /// Whether the login is sent; not to a node that has yet to show that it is one of ours.
    bool withLogin = true;
    /// Time within which the request has to end, including a try at a second node; zero: the
    /// connection's timeout and deadline apply.
    std::chrono::milliseconds within{0};
    /// The request would do harm in another cluster: a node that has not shown lately that it
    /// belongs to this one has to do so first.
    bool onlyHere = false;
    /// A v2 heartbeat: each registration sends its own, so there may be very many.
    bool frequent = false;
    /// The read needs a leader, and its caller falls back to a serializable read on NoLeader. It
    /// waits for an election, but not for the deadline.
    bool hasFallback = false;
    /// Over HTTP/1.1 the response is a stream of lines, of which only the first is wanted. Only for
    /// Transport::ask().
    bool endsAtFirstLine = false;

    /// The API whose credentials the request carries.
    Api api() const { return grpcMethod.isEmpty() ? Api::V2 : Api::V3; }
    /// Whether a read-only connection has to refuse the request. A GET changes nothing in etcd.
    bool isWrite() const { return method != "GET" && effect == Effect::Write; }
};

struct HttpReply
{
    int status = 0;
    QByteArray etcdIndex; ///< X-Etcd-Index (v2)
    QByteArray body;      ///< of an answer by gRPC: the message, or the text of its error
    QUrl endpoint;
    BootClock::time_point received;
    quint64 clusterId = 0; ///< X-Etcd-Cluster-Id (v2); 0: none
    QByteArray date;       ///< the Date header: the node's clock, in whole seconds
    /// Another attempt of the same request was given up; etcd may carry that out too, even later.
    bool uncertain = false;
    BootClock::time_point sent{}; ///< when the attempt began that it answers
    /// gRPC's own status; no value: the answer came by HTTP/1.1. `status` is the HTTP status that
    /// etcd's JSON gateway gives for it.
    std::optional<int> grpcStatus{};
    // Needed to explain an error in the answer:
    bool anonymous = false;    ///< the request had no login
    qsizetype requestSize = 0; ///< bytes of the request's body
    QString nameSpace{};       ///< of the connection
    qint64 raftIndex = 0;      ///< X-Raft-Index (v2); 0: none
    bool asksForBasic = false; ///< 401, with a challenge for basic authentication
};

/// What an answer tells about the node that gave it.
struct NodeVerdict
{
    /// Why another node has to be asked: the answer is not one of the API (but of a web server or a
    /// peer port, say), or it says that the node can't serve the request now.
    std::optional<Error> failure;
    quint64 clusterId = 0; ///< of the node's cluster; 0: the answer does not name it
    qint64 revision = 0;   ///< in the header of a v3 response; 0: none
};

/// Tells what answers mean; given by the code that knows the protocol. Pure functions; any thread.
struct Classifier
{
    std::function<NodeVerdict(const HttpRequest &, const HttpReply &)> verdictOf;
    std::function<Error(const HttpReply &)> errorOf; ///< the error in an answer that is no success
    /// Whether the response has something that only etcd sends. Null: none has.
    std::function<bool(const HttpRequest &, const HttpReply &)> provesEtcd{};
    QByteArray grpcProbe{}; ///< a method without arguments to which etcd gives such a response
};

} // namespace EtcdRegistry
