// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"
#include "live/livestatus.h"
#include "model/rows/headline.h"
#include "model/rows/instancestate.h"

#include <optional>

namespace EtcdRegistry {

/// How fresh a view of a registry is: a sentence in the user's language, and the sign beside it.
struct StatusText
{
    std::optional<InstanceState> sign; ///< none: nothing is known yet
    QString text;

    bool operator==(const StatusText &) const = default;
};

/// Pure. `isPaused`: see Session::setPaused(); `now` is the time at which the sentence is read.
/// It leaves out the error if troubleText() explains it, given these nodes.
StatusText statusText(const LiveStatus &status, bool isPaused, Instance::Clock::time_point now,
                      const QList<Node> &nodes = {});

/// For a live view whose verdict is not ready; see SessionHealth::Readiness.
QString pastLoadingText();

/// Says that the view is paused, and how many changes wait to be shown.
QString pausedText(int waiting);

/// The node that answers, how many there are, and which etcd they run: "node1:2379 answers · 3
/// nodes · etcd 3.5.9 · v3 store". Pure.
QString clusterText(const LiveStatus &status, const QList<Node> &nodes,
                    Instance::Clock::time_point now, bool usesBothApis = false);
QList<Node> withoutRemoved(QList<Node> nodes);   ///< former members, which no count includes
QString nodeCountText(const QList<Node> &nodes); ///< "3 nodes", or "3 nodes, 1 unreachable"

/// Whether all nodes that were asked are away, but for those of other clusters. Pure.
bool isNoneThere(const QList<Node> &nodes);

/// The first alarm of etcd that affects the APIs in use, and what to do; empty: none. Pure.
QString alarmText(const LiveStatus &status, const QList<Node> &nodes, bool usesBothApis);
/// The lasting trouble of the cluster and what to do about it: it has no leader, a node has
/// raised an alarm, or does not answer. Empty: there is none. Pure. `usesBothApis`: see Session.
QString troubleText(const LiveStatus &status, const QList<Node> &nodes, bool usesBothApis = false);
/// The same with its kind. A cluster that is silent for another reason is cut off too. Pure.
ClusterTrouble troubleOf(const LiveStatus &status, const QList<Node> &nodes,
                         Instance::Clock::time_point now, bool usesBothApis);

/// How the cluster and the view of it fare, for people who are far away: short, and without
/// addresses. The sign is that of something alive only if all is well. Pure. `waiting`: see
/// Session::waitingChanges().
StatusText farText(const LiveStatus &status, const QList<Node> &nodes, bool isPaused, int waiting,
                   Instance::Clock::time_point now, bool usesBothApis = false);

} // namespace EtcdRegistry
