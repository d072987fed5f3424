// SPDX-License-Identifier: MIT
#include "model/facts/statustext.h"

#include "base/plaintext.h"
#include "cluster/deniedkeys.h"
#include "cluster/nodetexts.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/rows/lostmember.h"

#include <QCoreApplication>
#include <QLocale>
#include <QUrl>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct StatusTexts
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::StatusText)
};

/// How fresh a live view is. Listings are named, as they are always a little behind.
QString liveText(const LiveStatus &status, Instance::Clock::time_point now)
{
    if (status.means == LiveStatus::Means::Polls) {
        return StatusTexts::tr(
            "Polling every 2 s: watch events are delayed, possibly by a buffering proxy");
    }
    if (status.means != LiveStatus::Means::Listings && now - status.heard < std::chrono::seconds(1))
        return StatusTexts::tr("Connected, updated just now");
    const QString text = status.means == LiveStatus::Means::Listings
                             ? StatusTexts::tr("Polling, updated %1 ago")
                             : StatusTexts::tr("Connected, updated %1 ago");
    return text.arg(
        durationText(std::chrono::duration_cast<std::chrono::milliseconds>(now - status.heard)));
}

bool hasNoLeader(const LiveStatus &status)
{
    return status.freshness == LiveStatus::Freshness::Stale && status.error
           && status.error->code == Error::Code::NoLeader;
}

} // namespace

/// A spare without a leader is not used, so only the polled nodes can show that.
static bool lacksQuorum(const LiveStatus &status, QList<Node> nodes)
{
    nodes.removeIf([](const Node &node) { return !node.reachable; });
    return hasNoLeader(status)
           || (status.freshness == LiveStatus::Freshness::Stale && !nodes.isEmpty()
               && std::ranges::all_of(nodes, [](const Node &node) {
                      return node.isSpare && node.hasLeader == false;
                  }));
}

StatusText statusText(const LiveStatus &status, bool isPaused, Instance::Clock::time_point now,
                      const QList<Node> &nodes)
{
    const bool isExplained = lacksQuorum(status, nodes) || isNoneThere(nodes);
    const QString why = status.error && !isExplained ? status.error->message() : QString();
    if (status.freshness == LiveStatus::Freshness::Connecting)
        return {{}, StatusTexts::tr("Connecting...")};
    if (status.isSilent(now)) {
        const QString since = recentTimeText(status.heardAt);
        if (isExplained)
            return {InstanceState::Late, StatusTexts::tr("Stale since %1").arg(since)};
        return {InstanceState::Late, why.isEmpty()
                                         ? StatusTexts::tr("No response since %1").arg(since)
                                         : StatusTexts::tr("Stale since %1: %2").arg(since, why)};
    }
    if (status.freshness == LiveStatus::Freshness::CatchingUp)
        return {InstanceState::Expiring, why.isEmpty()
                                             ? StatusTexts::tr("Catching up...")
                                             : StatusTexts::tr("Catching up: %1").arg(why)};
    if (isPaused)
        return {InstanceState::Paused, StatusTexts::tr("Paused")};
    return {InstanceState::Alive, liveText(status, now)};
}

QString pastLoadingText()
{
    return StatusTexts::tr("Connected, reading the past: earlier losses may follow");
}

QString pausedText(int waiting)
{
    return waiting == 0   ? StatusTexts::tr("Paused: no pending changes.")
           : waiting == 1 ? StatusTexts::tr("Paused: 1 pending change.")
                          : StatusTexts::tr("Paused: %Ln pending changes.", nullptr, waiting);
}

QList<Node> withoutRemoved(QList<Node> nodes)
{
    nodes.removeIf([](const Node &node) { return node.kind == Node::Kind::Removed; });
    return nodes;
}

QString nodeCountText(const QList<Node> &all)
{
    const QList<Node> nodes = withoutRemoved(all);
    const auto unreachable = std::ranges::count_if(
        nodes, [](const Node &node) { return node.asked && !node.reachable; });
    const QString count = nodes.size() == 1
                              ? StatusTexts::tr("1 node")
                              : StatusTexts::tr("%n nodes", nullptr, int(nodes.size()));
    return unreachable == 0 ? count
                            : StatusTexts::tr("%1, %2 unreachable", "3 nodes, 1 unreachable")
                                  .arg(count)
                                  .arg(unreachable);
}

QString clusterText(const LiveStatus &status, const QList<Node> &nodes,
                    Instance::Clock::time_point now, bool usesBothApis)
{
    QStringList parts;
    if (!status.endpoint.isEmpty()) {
        parts << (status.isSilent(now) ? StatusTexts::tr("Last response from %1")
                  : status.isOnSpare   ? StatusTexts::tr("Using spare member %1")
                                       : StatusTexts::tr("Endpoint %1"))
                     .arg(QUrl(status.endpoint).authority());
    }
    parts << nodeCountText(nodes);
    if (status.cluster) {
        parts << StatusTexts::tr("etcd %1").arg(status.cluster->version);
        parts << (usesBothApis                     ? StatusTexts::tr("v2 and v3 APIs")
                  : status.cluster->api == Api::V2 ? StatusTexts::tr("v2 API")
                                                   : StatusTexts::tr("v3 API"));
    }
    return parts.join(u" · ");
}

/// The first alarm that a node reports, and the node; null: there is none.
static std::pair<const Node *, QString> alarmOf(const LiveStatus &status, const QList<Node> &nodes,
                                                bool usesBothApis)
{
    const bool isV2 = status.cluster && status.cluster->api == Api::V2 && !usesBothApis;
    const auto isAlarm = [isV2](const QString &trouble) { // the v2 store is never full
        return !tellsNoLeader(trouble) && !(isV2 && tellsNoSpace(trouble));
    };
    for (const Node &node : nodes) {
        const auto alarm = std::ranges::find_if(node.troubles, isAlarm);
        if (node.reachable && alarm != node.troubles.end())
            return {&node, *alarm};
    }
    return {};
}

static bool isStranger(const Node &node) ///< and not used
{
    return node.lastError && node.lastError->code == Error::Code::OtherCluster;
}

static QList<Node> awayOf(QList<Node> nodes)
{
    nodes.removeIf([](const Node &node) {
        return !node.asked || node.reachable || !node.lastError || isStranger(node) || node.isSpare;
    });
    return nodes;
}

bool isNoneThere(const QList<Node> &nodes)
{
    return !awayOf(nodes).isEmpty() && std::ranges::none_of(nodes, [](const Node &node) {
        return node.reachable && !isStranger(node);
    });
}

/// Why these nodes do not answer, and what to do about it: a message for each kind of failure.
static QString failureText(const QList<Node> &away)
{
    QList<Error> failures;
    for (const Node &node : away) {
        const QString where = node.endpoint.authority();
        const auto same = std::ranges::find(failures, node.lastError->code, &Error::code);
        if (same != failures.end()) {
            same->endpoint += StatusTexts::tr(", ") + where;
        } else {
            failures.append(*node.lastError);
            failures.last().endpoint = where;
        }
    }
    QStringList messages;
    for (const Error &failure : std::as_const(failures))
        messages.append(failure.message());
    return messages.join(u' ');
}

/// Which nodes do not answer, and why; empty: all answer. Whether the others have a majority is not
/// known as soon.
static QString awayText(const LiveStatus &status, const QList<Node> &nodes)
{
    if (isNoneThere(nodes))
        return StatusTexts::tr("No node is reachable. %1 Showing data from %2.")
            .arg(failureText(awayOf(nodes)), recentTimeText(status.heardAt));
    QList<Node> away = nodes;
    away.removeIf([](const Node &node) { return !isLostMember(node) || !node.lastError; });
    if (away.isEmpty())
        return {};
    QStringList names;
    for (const Node &node : std::as_const(away)) {
        const QString address = node.endpoint.authority();
        names += node.name.isEmpty()
                     ? address
                     : StatusTexts::tr("%1 at %2").arg(plainLine(node.name), address);
    }
    const QString reason = away.first().lastError->reason();
    return names.size() == 1
               ? StatusTexts::tr("%1 is unreachable%2. Other nodes are responding.")
                     .arg(names.first(), reason.isEmpty() ? QString() : u" (%1)"_s.arg(reason))
               : StatusTexts::tr("%1 are unreachable. Other nodes are responding.")
                     .arg(names.join(StatusTexts::tr(", ")));
}

QString alarmText(const LiveStatus &status, const QList<Node> &nodes, bool usesBothApis)
{
    const auto [node, alarm] = alarmOf(status, nodes, usesBothApis);
    if (!node)
        return {};
    return tellsNoSpace(alarm)
               ? StatusTexts::tr("Storage quota exceeded on %1: new instances cannot join. Compact "
                                 "and defragment etcd, then disarm the alarm.")
                     .arg(node->endpoint.authority())
               : StatusTexts::tr("%1 has raised an alarm: %2. See etcdctl alarm list.")
                     .arg(node->endpoint.authority(), plainLine(alarm));
}

QString troubleText(const LiveStatus &status, const QList<Node> &nodes, bool usesBothApis)
{
    if (lacksQuorum(status, nodes))
        return StatusTexts::tr("Quorum lost: the cluster has no leader. Instances cannot join, "
                               "leave or expire until quorum is restored. Showing data from %1.")
            .arg(recentTimeText(status.heardAt));
    const QString alarm = alarmText(status, nodes, usesBothApis);
    return alarm.isEmpty() ? awayText(status, nodes) : alarm;
}

ClusterTrouble troubleOf(const LiveStatus &status, const QList<Node> &nodes,
                         Instance::Clock::time_point now, bool usesBothApis)
{
    using enum ClusterTrouble::Kind;
    const QString text = troubleText(status, nodes, usesBothApis);
    if (const bool lacksLeader = lacksQuorum(status, nodes); lacksLeader || isNoneThere(nodes))
        return {.kind = CutOff, .text = text, .lacksLeader = lacksLeader};
    if (status.isSilent(now) && needsSignIn(status.error))
        return {CutOff, StatusTexts::tr("The cluster denies access. Sign in, or check your "
                                        "permissions. Showing data from %1.")
                            .arg(recentTimeText(status.heardAt))};
    if (status.isSilent(now)) // statusText() has the error
        return {CutOff,
                StatusTexts::tr("The services cannot be read at present. Showing data from %1.")
                    .arg(recentTimeText(status.heardAt))};
    if (text.isEmpty())
        return {};
    return {alarmOf(status, nodes, usesBothApis).first ? NodeAlarm : NodeAway, text};
}

StatusText farText(const LiveStatus &status, const QList<Node> &nodes, bool isPaused, int waiting,
                   Instance::Clock::time_point now, bool usesBothApis)
{
    if (lacksQuorum(status, nodes))
        return {InstanceState::Broken,
                StatusTexts::tr("Quorum lost: instances cannot join, leave or expire")};
    if (status.isSilent(now))
        return {InstanceState::Broken, StatusTexts::tr("Connection lost: showing data from %1")
                                           .arg(recentTimeText(status.heardAt))};
    if (const auto [node, alarm] = alarmOf(status, nodes, usesBothApis); node)
        return {InstanceState::Broken,
                tellsNoSpace(alarm)
                    ? StatusTexts::tr("Storage quota exceeded: new instances cannot join")
                    : StatusTexts::tr("A node has raised an alarm")};
    if (isPaused)
        return {InstanceState::Paused, pausedText(waiting)};
    if (status.freshness != LiveStatus::Freshness::Live)
        return {InstanceState::Expiring, StatusTexts::tr("Catching up...")};
    const QList<Node> members = withoutRemoved(nodes);
    const auto answering = std::ranges::count(members, true, &Node::reachable);
    if (answering < members.size())
        return {InstanceState::Late,
                StatusTexts::tr("%1/%2 members healthy").arg(answering).arg(members.size())};
    return {InstanceState::Alive, members.size() == 1
                                      ? StatusTexts::tr("Connected, 1/1 members healthy")
                                      : StatusTexts::tr("Connected, %n/%n members healthy", nullptr,
                                                        int(members.size()))};
}

} // namespace EtcdRegistry
