// SPDX-License-Identifier: MIT
// Reads what a node answers about itself and about the members of its cluster. Any thread.
#pragma once

#include "base/bootclock.h"
#include "base/result.h"
#include "cluster/node.h"

#include <QList>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

class Answer;
struct HttpReply;

/// A member of the cluster, as any node describes it. A member that has not started yet has an id
/// only.
struct Member
{
    QString id; ///< in decimal
    QString name;
    QList<QUrl> endpoints; ///< the client URLs that it advertises
    bool learner = false;  ///< it has no vote yet

    bool operator==(const Member &) const = default;
};

QList<QUrl> endpointsOf(const QList<Member> &members); ///< each once

/// The members in the answer to a request of this API for them; never an empty list.
Result<QList<Member>> membersIn(const Result<HttpReply> &reply, Api api);

/// The id of the member that sent a v3 response; empty: unknown.
QString memberIdIn(const Result<HttpReply> &reply);

/// How far the node's clock is ahead of ours, by the Date of an answer. That has whole seconds, so
/// it is half a second too early on average. No value: the answer has no date.
std::optional<std::chrono::milliseconds> clockAhead(const HttpReply &reply,
                                                    BootClock::time_point sent);

/// Reads leader, learner, ids, sizes, raft indexes and troubles from the answer to a status request
/// of v3.
void readStatus(Node &node, const Answer &status);
/// Reads the same, except for troubles and the cluster ID, from /metrics: every version tells them
/// there without a login, among 100 KB of other figures.
void readMetrics(Node &node, const QByteArray &metrics);

} // namespace EtcdRegistry
