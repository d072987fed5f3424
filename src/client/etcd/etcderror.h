// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"

namespace EtcdRegistry {

struct Classifier;
struct HttpReply;
struct HttpRequest;
struct NodeVerdict;

/// The error in an answer that is not 2xx, or in a 200 whose only line is a stream's error. Reads
/// the formats of the v2 API, of the v3 gateway up to 3.5 and of 3.6 on. The codes in the body
/// count more than the HTTP status, which differs between builds of one version.
Error errorFromReply(const HttpReply &reply);

/// Whether etcd's message says that users or roles have changed since the token was issued.
bool isOutdatedToken(const QString &message);

/// Whether a v3 read failed because etcd has compacted its revision, or has not reached it yet.
bool isCompacted(const Error &error);
bool isFutureRevision(const Error &error);

/// Whether a response or a listing exceeded this client's limits, as it would again.
bool isOversized(const Error &error);

/// Whether an answer to one of our requests comes from etcd, and to which cluster the node belongs.
/// The form of the body decides, as a web server or proxy in etcd's place may answer with any
/// status.
NodeVerdict verdictOf(const HttpRequest &request, const HttpReply &reply);

/// Whether a node that fails so when it is asked for its version may still serve gRPC. Where HTTP
/// has an address of its own, a node hangs up on HTTP/1.1; etcd's gRPC proxy does not know the
/// path; and others that hand on gRPC alone answer 502.
bool maySpeakGrpcOnly(const Error &error);

/// errorFromReply() and verdictOf(), for a transport to etcd's nodes.
Classifier etcdClassifier();

} // namespace EtcdRegistry
