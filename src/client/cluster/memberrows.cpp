// SPDX-License-Identifier: MIT
#include "cluster/memberrows.h"

#include "base/address.h"
#include "base/connectionstring.h"
#include "cluster/members.h"

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Null: the node is no member, or its address is unknown and it reports no ID.
static const Member *memberOf(const Node &node, const QList<Member> &members)
{
    const auto member = std::ranges::find_if(members, [&](const Member &member) {
        return node.id.isEmpty() ? member.endpoints.contains(node.endpoint) : member.id == node.id;
    });
    return member == members.end() ? nullptr : &*member;
}

static bool isOnThisMachine(const QUrl &endpoint)
{
    return isLoopbackHost(originOf(endpoint).host());
}

/// Whether the pool's addresses are the only way to the cluster.
static bool isForwarded(const QList<Node> &nodes, const QList<Member> &members,
                        const QList<QUrl> &pool)
{
    const QList<QUrl> advertised = endpointsOf(members);
    // A remote cluster that advertises loopback addresses is misconfigured, and doctor says so.
    if (std::ranges::any_of(advertised, isOnThisMachine)
        && !std::ranges::all_of(pool, isOnThisMachine))
        return false;
    const auto isMember = [&](const Node &node) {
        return node.reachable && memberOf(node, members);
    };
    const auto isDirect = [&](const Node &node) {
        return advertised.contains(node.endpoint)
               && (isMember(node) || pool.contains(node.endpoint));
    };
    return std::ranges::any_of(nodes, isMember) && std::ranges::none_of(nodes, isDirect);
}

static void markOutOfReach(QList<Node> &nodes, const QList<Member> &members,
                           const QList<QUrl> &pool)
{
    nodes.removeIf([&](const Node &node) { return !pool.contains(node.endpoint); });
    const auto informed =
        std::ranges::find_if(nodes, [](const Node &node) { return !node.leaderId.isEmpty(); });
    const QString leaderId = informed == nodes.end() ? QString() : informed->leaderId;
    for (const Member &member : members) {
        const bool hasStarted = !member.name.isEmpty();
        if (!hasStarted || std::ranges::count(nodes, member.id, &Node::id) > 0)
            continue;
        nodes += Node{.endpoint = member.endpoints.value(0),
                      .id = member.id,
                      .asked = true,
                      .leader = member.id == leaderId,
                      .lastError = Error{.code = Error::Code::Unreachable,
                                         .detail = Members::tr("not reachable from here")},
                      .isOutOfReach = true,
                      .leaderId = leaderId};
    }
}

/// Removes addresses, outside the pool, of members that also answer at another one. Such an address
/// serves just the same, or gRPC only, as is meant where HTTP has an address of its own.
static void removeSpare(QList<Node> &nodes, const QList<Member> &members, const QList<QUrl> &pool)
{
    for (qsizetype i = 0; i < nodes.size();) {
        const Node &node = nodes.at(i);
        const bool isOther = node.reachable || node.kind == Node::Kind::GrpcOnly
                             || node.kind == Node::Kind::WantsHttp;
        const Member *member = memberOf(node, members);
        const bool isSpare =
            isOther && member && !pool.contains(node.endpoint)
            && std::ranges::any_of(std::as_const(nodes), [&](const Node &other) {
                   return &other != &node && other.reachable && memberOf(other, members) == member;
               });
        if (isSpare)
            nodes.removeAt(i);
        else
            ++i;
    }
}

QList<Node> memberRows(QList<Node> nodes, const QList<Member> &members, const QList<QUrl> &pool,
                       bool isPortForward)
{
    const bool isIndirect = isPortForward || isForwarded(nodes, members, pool);
    if (isIndirect)
        markOutOfReach(nodes, members, pool);
    else
        removeSpare(nodes, members, pool);
    for (Node &node : nodes) {
        if (const Member *member = memberOf(node, members)) {
            node.id = member->id;
            node.name = member->name;
            node.advertised = member->endpoints;
            node.isAdvertisedUnreachable = isIndirect && !isPortForward;
            node.learner |= member->learner;
        } else if (!node.id.isEmpty() && !members.isEmpty()) {
            Members::beForeign(node);
        }
    }
    for (const Member &member : members) {
        if (member.endpoints.isEmpty() && std::ranges::count(nodes, member.id, &Node::id) == 0)
            nodes += Node{.id = member.id,
                          .name = member.name,
                          .lastError = Error{.code = Error::Code::Unreachable,
                                             .detail = Members::tr("has not started yet")}};
    }
    std::ranges::sort(nodes, {}, [](const Node &node) {
        return std::tuple(node.name, node.endpoint.toString());
    });
    return nodes;
}

const Node *rivalOf(const Node &node, const QList<Node> &all)
{
    // A follower may not have heard of an election yet, so it counts only if it is not a member.
    const auto leaderOf = [](const Node &each) {
        const bool counts = each.leaderId == each.id || each.kind == Node::Kind::Foreign;
        return !each.reachable ? QString()
               : each.leader   ? each.id
               : counts        ? each.leaderId
                               : QString();
    };
    const auto rival = std::ranges::find_if(all, [&](const Node &other) {
        return other.clusterId == node.clusterId && !leaderOf(other).isEmpty()
               && leaderOf(other) != leaderOf(node);
    });
    return node.clusterId == 0 || leaderOf(node).isEmpty() || rival == all.end() ? nullptr
                                                                                 : &*rival;
}

} // namespace EtcdRegistry
