// SPDX-License-Identifier: MIT
// The part of etcd's v3 API that we use, as etcd's rpc.proto and kv.proto have it.
#pragma once

#include "etcd/message.h"
#include "http/http.h"

#include <limits>

namespace EtcdRegistry::ApiV3 {

struct Method
{
    const char *grpc;
    const char *gateway; ///< below "/v3"
    Effect effect;
    bool goesOn = false; ///< a stream of messages both ways
};

constexpr Method range{"/etcdserverpb.KV/Range", "/kv/range", Effect::Read};
constexpr Method deleteRange{"/etcdserverpb.KV/DeleteRange", "/kv/deleterange", Effect::Write};
constexpr Method txn{"/etcdserverpb.KV/Txn", "/kv/txn", Effect::Write};
constexpr Method watch{"/etcdserverpb.Watch/Watch", "/watch", Effect::Read, true};
constexpr Method leaseGrant{"/etcdserverpb.Lease/LeaseGrant", "/lease/grant", Effect::Write};
constexpr Method leaseRevoke{"/etcdserverpb.Lease/LeaseRevoke", "/lease/revoke", Effect::Write};
constexpr Method leaseKeepAlive{"/etcdserverpb.Lease/LeaseKeepAlive", "/lease/keepalive",
                                Effect::Write, true};
constexpr Method leaseTimeToLive{"/etcdserverpb.Lease/LeaseTimeToLive", "/lease/timetolive",
                                 Effect::Read};
constexpr Method leaseLeases{"/etcdserverpb.Lease/LeaseLeases", "/lease/leases", Effect::Read};
constexpr Method authenticate{"/etcdserverpb.Auth/Authenticate", "/auth/authenticate",
                              Effect::Login};
constexpr Method userGet{"/etcdserverpb.Auth/UserGet", "/auth/user/get", Effect::Read};
constexpr Method roleGet{"/etcdserverpb.Auth/RoleGet", "/auth/role/get", Effect::Read};
constexpr Method memberList{"/etcdserverpb.Cluster/MemberList", "/cluster/member/list",
                            Effect::Read};
constexpr Method status{"/etcdserverpb.Maintenance/Status", "/maintenance/status", Effect::Read};

constexpr Field header{1, "header"}; ///< of every answer
namespace Header {
constexpr Field clusterId{1, "cluster_id"};
constexpr Field memberId{2, "member_id"};
constexpr Field revision{3, "revision"};
constexpr Field raftTerm{4, "raft_term"};
} // namespace Header

namespace Range {
constexpr Field key{1, "key"};
constexpr Field end{2, "range_end"};
constexpr Field limit{3, "limit"};
constexpr Field revision{4, "revision"};
constexpr Field sortOrder{5, "sort_order"};
constexpr Field sortTarget{6, "sort_target"};
constexpr Field serializable{7, "serializable"};
constexpr Field keysOnly{8, "keys_only"};
constexpr Field countOnly{9, "count_only"};
constexpr Field minModRevision{10, "min_mod_revision"};
constexpr int descend = 2;
constexpr int byModRevision = 3;
// The answer:
constexpr Field kvs{2, "kvs"};
constexpr Field more{3, "more"};
constexpr Field count{4, "count"};
} // namespace Range

namespace KeyValue {
constexpr Field key{1, "key"};
constexpr Field createRevision{2, "create_revision"};
constexpr Field modRevision{3, "mod_revision"};
constexpr Field value{5, "value"};
constexpr Field lease{6, "lease"};
} // namespace KeyValue

namespace Put {
constexpr Field key{1, "key"};
constexpr Field value{2, "value"};
constexpr Field lease{3, "lease"};
constexpr Field ignoreValue{5, "ignore_value"};
constexpr Field ignoreLease{6, "ignore_lease"};
} // namespace Put

namespace DeleteRange {
constexpr Field key{1, "key"};
constexpr Field end{2, "range_end"};
constexpr Field deleted{2, "deleted"}; ///< in the answer
} // namespace DeleteRange

namespace Txn {
constexpr Field compare{1, "compare"};
constexpr Field success{2, "success"};
constexpr Field failure{3, "failure"};
// An operation:
constexpr Field range{1, "request_range"};
constexpr Field put{2, "request_put"};
constexpr Field deleteRange{3, "request_delete_range"};
// The answer:
constexpr Field succeeded{2, "succeeded"};
constexpr Field responses{3, "responses"};
constexpr Field responseRange{1, "response_range"};
} // namespace Txn

namespace Compare {
constexpr Field result{1, "result"};
constexpr Field target{2, "target"};
constexpr Field key{3, "key"};
constexpr Field version{4, "version"};
constexpr Field modRevision{6, "mod_revision"};
constexpr Field lease{8, "lease"};
constexpr int greater = 1;
constexpr int less = 2;
constexpr int byVersion = 0;
constexpr int byModRevision = 2;
constexpr int byLease = 4;
} // namespace Compare

/// A comparison that holds from etcd 3.3 on, and fails before. Older versions silently ignore what
/// they do not know: they take any lease for equal, compare only the first key of a range, and in
/// 3.1 also drop ignore_value and ignore_lease. It needs the right to read the key.
inline Message isAtLeast33(const QByteArray &key)
{
    return {{Compare::key, key},
            {Compare::target, Compare::byLease},
            {Compare::result, Compare::greater},
            {Compare::lease, std::numeric_limits<qint64>::min()}};
}

/// The requests of leases have the ID in another place than their answers.
namespace Lease {
constexpr Field grantTtl{1, "TTL"};
constexpr Field grantId{2, "ID"};
constexpr Field id{1, "ID"};
constexpr Field keys{2, "keys"}; ///< of timetolive: whether they are wanted
// The answers:
constexpr Field ttl{3, "TTL"};
constexpr Field grantedTtl{4, "grantedTTL"};
constexpr Field attachedKeys{5, "keys"};
constexpr Field leases{2, "leases"}; ///< each with an `id`
} // namespace Lease

namespace Authenticate {
constexpr Field name{1, "name"};
constexpr Field password{2, "password"};
constexpr Field token{2, "token"}; ///< in the answer
} // namespace Authenticate

/// What a user may do: the gateway calls a role's name "role" where one is asked for.
namespace Auth {
constexpr Field name{1, "name"};
constexpr Field role{1, "role"};
// The answers:
constexpr Field roles{2, "roles"};
constexpr Field permissions{2, "perm"};
constexpr Field kind{1, "permType"};
constexpr Field key{2, "key"};
constexpr Field end{3, "range_end"};
constexpr int write = 1;
} // namespace Auth

namespace Watch {
constexpr Field create{1, "create_request"};
constexpr Field key{1, "key"};
constexpr Field end{2, "range_end"};
constexpr Field startRevision{3, "start_revision"};
constexpr Field progressNotify{4, "progress_notify"};
// The answer:
constexpr Field created{3, "created"};
constexpr Field canceled{4, "canceled"};
constexpr Field compactRevision{5, "compact_revision"};
constexpr Field cancelReason{6, "cancel_reason"};
constexpr Field events{11, "events"};
constexpr Field eventType{1, "type"};
constexpr Field eventKv{2, "kv"};
} // namespace Watch

namespace Member {
constexpr Field members{2, "members"};
constexpr Field id{1, "ID"};
constexpr Field name{2, "name"};
constexpr Field clientUrls{4, "clientURLs"};
constexpr Field isLearner{5, "isLearner"};
} // namespace Member

namespace Status {
constexpr Field version{2, "version"};
constexpr Field dbSize{3, "dbSize"};
constexpr Field leader{4, "leader"};
constexpr Field raftIndex{5, "raftIndex"};
constexpr Field raftAppliedIndex{7, "raftAppliedIndex"};
constexpr Field errors{8, "errors"};
constexpr Field dbSizeInUse{9, "dbSizeInUse"};
constexpr Field isLearner{10, "isLearner"};
constexpr Field dbSizeQuota{12, "dbSizeQuota"}; ///< since 3.6
} // namespace Status

/// A request to a node, which goes by gRPC or to the JSON gateway. path: of the latter, "/v3", or
/// "/v3beta" before 3.4.
inline HttpRequest requestOf(const Method &method, const Message &message = {},
                             const QByteArray &path = "/v3")
{
    return {.method = "POST",
            .path = path + method.gateway,
            .body = message.json(),
            .grpcMethod = method.grpc,
            .grpcMessage = message.protobuf(),
            .grpcGoesOn = method.goesOn,
            .effect = method.effect};
}

} // namespace EtcdRegistry::ApiV3
