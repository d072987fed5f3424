// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/result.h"

#include <QFuture>
#include <QUrl>

namespace EtcdRegistry {

class Transport;

/// Where a member that has a leader stands in its cluster. Fields that the member does not report
/// without credentials are zero or empty.
struct RaftStatus
{
    quint64 clusterId = 0;
    QString memberId{};
    QString leaderId{};
    qint64 term = 0;
    qint64 raftIndex = 0;   ///< committed
    qint64 revision = 0;    ///< of the v3 store
    bool isLearner = false; ///< which the member list of v2 does not show

    /// Whether both name the same cluster, and agree on the leader and the term as far as they
    /// report them. False if they have neither in common.
    bool hasLeaderOf(const RaftStatus &other) const;
    /// Whether this one is at least as far in each counter that both report.
    bool hasReached(const RaftStatus &other) const;
};

/// Queries one node, without credentials. NoLeader: it has none. The future belongs to `context`,
/// which must not outlive the transport.
QFuture<Result<RaftStatus>> queryRaftStatus(Transport &transport, const QUrl &endpoint, Api api,
                                            QObject *context);

} // namespace EtcdRegistry
