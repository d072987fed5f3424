// SPDX-License-Identifier: MIT
#include "doctor/nodechecks.h"

#include "base/address.h"
#include "cluster/memberrows.h"
#include "cluster/nodelimits.h"
#include "cluster/nodetexts.h"
#include "doctor/addressfaults.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMap>
#include <QVersionNumber>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {
namespace {

struct NodeChecksText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::NodeChecks)
};

using Check = Finding::Check;
using Severity = Finding::Severity;
using Code = Error::Code;

/// True if the node is a host of the connection; others are known from the membership only.
bool isSeed(const Node &node, const Observations &seen)
{
    return seen.connection.possibleEndpoints().contains(node.endpoint);
}

/// True if a member of a remote cluster advertises a loopback address, which leads to this machine.
bool isMisleading(const Node &node, const Observations &seen)
{
    const auto isLocal = [](const QUrl &endpoint) {
        return isLoopbackHost(originOf(endpoint).host());
    };
    return !isSeed(node, seen) && isLocal(node.endpoint)
           && !std::ranges::all_of(seen.connection.endpoints, isLocal);
}

/// Such an etcd does not start with --enable-v2.
bool isWithoutV2(const QVersionNumber &version)
{
    return version >= QVersionNumber(3, 6);
}

using Kind = Node::Kind;

/// What to do about an address that is no client port of etcd; empty if it seems to be one.
QString adviceOn(Kind kind)
{
    switch (kind) {
    case Kind::Etcd:
    case Kind::Foreign:
    case Kind::Removed:
        return {};
    case Kind::PeerPort:
        return NodeChecksText::tr("Use the client port instead.");
    case Kind::GrpcOnly:
        return NodeChecksText::tr("Use the address from --listen-client-http-urls instead.");
    case Kind::WantsHttps:
        return NodeChecksText::tr(
            "Use https://, and set the ca, cert and key options if etcd requires them.");
    case Kind::WantsHttp:
        return NodeChecksText::tr("Use http:// for this endpoint.");
    case Kind::WebServer:
        return NodeChecksText::tr(
            "Check the host and port. A proxy must forward all paths to etcd.");
    }
    Q_UNREACHABLE();
}

/// True if any node serves this API.
bool isServed(const Observations &seen, std::optional<bool> Node::*api)
{
    return std::ranges::any_of(seen.nodes,
                               [api](const Node &node) { return (node.*api).value_or(false); });
}

Findings expiringCertificates(const Observations &seen)
{
    Findings found;
    const auto add = [&](const CertificateValidity &validity, const QString &what,
                         const QString &where) {
        if (!expiresSoon(validity))
            return;
        const Finding finding{
            .check = Check::Tls,
            .severity = Severity::Warning,
            .what = what.arg(validity.until.toUTC().toString(u"yyyy-MM-dd hh:mm 'UTC'"_s)),
            .where = where,
            .advice = NodeChecksText::tr(
                "Renew the certificate. New connections fail once it has expired.")};
        if (!found.contains(finding))
            found += finding;
    };
    for (const Node &node : seen.nodes) {
        add(node.limits.serverCertificate,
            NodeChecksText::tr("The server certificate is only valid until %1."),
            node.endpoint.toString());
        add(node.limits.clientCertificate,
            NodeChecksText::tr("The client certificate is only valid until %1."),
            seen.connection.certFile);
    }
    return found;
}

Findings nearlyFullDatabases(const Observations &seen)
{
    Findings found;
    for (const Node &node : seen.nodes) {
        if (!isNearQuota(node) || std::ranges::any_of(node.troubles, tellsNoSpace))
            continue;
        found += Finding{.check = Check::Alarm,
                         .severity = Severity::Warning,
                         .what = NodeChecksText::tr("The database uses %1 of its %2 quota.")
                                     .arg(QLocale().formattedDataSize(node.databaseSize, 1),
                                          QLocale().formattedDataSize(node.limits.quota, 1)),
                         .where = node.endpoint.toString(),
                         .advice = NodeChecksText::tr(
                             "Compact and defragment etcd, or raise --quota-backend-bytes.")};
    }
    return found;
}

/// A forwarded port looks the same, so only an address that no forwarding explains is a warning.
Findings unreachableAdvertisements(const Observations &seen)
{
    Findings found;
    for (const Node &node : seen.nodes) {
        if (!node.reachable || !node.isAdvertisedUnreachable || node.advertised.isEmpty())
            continue;
        const QString host = originOf(node.endpoint).host();
        const bool isFault = !isLoopbackHost(host) && node.advertised.first().host() == host;
        found +=
            Finding{.check = Check::Membership,
                    .severity = isFault ? Severity::Warning : Severity::Unknown,
                    .what = NodeChecksText::tr(
                                "Member %1 advertises %2, where it does not respond. Clients that "
                                "sync their endpoints, such as go-zero, will fail from here.")
                                .arg(node.name, QUrl::toStringList(node.advertised).join(u", "_s)),
                    .where = node.endpoint.toString(),
                    .advice = NodeChecksText::tr("Unless you connect through a forwarded port or a "
                                                 "balancer, correct --advertise-client-urls.")};
    }
    return found;
}

/// A raft entry adds at most one revision, which bounds how far a member can be behind another.
bool lacksRevisionsOf(const Node &node, const Node &other)
{
    const auto isComparable = [](const Node &each) {
        return each.reachable && each.kind == Kind::Etcd && each.revision > 0
               && each.appliedIndex > 0;
    };
    if (!isComparable(node) || !isComparable(other) || node.clusterId != other.clusterId)
        return false;
    const qint64 lag = std::max(other.committedIndex, other.appliedIndex) - node.appliedIndex;
    // etcd reads these figures one after another; for its metrics, which name no leader, slowly.
    const qint64 tolerance = lag == 0 && !node.leaderId.isEmpty() ? 5 : 200;
    return other.revision - node.revision - tolerance > std::max<qint64>(lag, 0);
}

Findings divergedMembers(const Observations &seen)
{
    Findings found;
    for (const Node &node : seen.nodes) {
        if (const Node *rival = rivalOf(node, seen.nodes))
            return {Finding{
                .check = Check::Membership,
                .severity = Severity::Error,
                .what = NodeChecksText::tr("The cluster is split: this node and %1 have different "
                                           "leaders, so their clients see different data.")
                            .arg(rival->endpoint.toString()),
                .where = node.endpoint.toString(),
                .advice = NodeChecksText::tr(
                    "Look for a member that was started with --force-new-cluster or restored "
                    "alone. Stop the side with the wrong data, and add its members again.")}};
        const auto other = std::ranges::find_if(
            seen.nodes, [&](const Node &each) { return lacksRevisionsOf(node, each); });
        if (other == seen.nodes.end())
            continue;
        found += Finding{
            .check = Check::Membership,
            .severity = Severity::Error,
            .what =
                NodeChecksText::tr("The members' data differ: this one is at revision %1 and %2 is "
                                   "at revision %3, which replication lag does not explain.")
                    .arg(QString::number(node.revision), other->endpoint.toString(),
                         QString::number(other->revision)),
            .where = node.endpoint.toString(),
            .advice = NodeChecksText::tr("Confirm it with etcdctl endpoint hashkv --cluster, then "
                                         "replace the member that has the wrong data.")};
    }
    return found;
}

} // namespace

Findings reach(const Observations &seen)
{
    Findings found;
    for (const Node &node : seen.nodes) {
        if (node.reachable || node.isOutOfReach || node.endpoint.isEmpty()
            || node.lastError->code == Code::Tls || isMisleading(node, seen)
            || node.kind == Kind::WantsHttp || node.kind == Kind::Removed)
            continue;
        if (const QString advice = adviceOn(node.kind); !advice.isEmpty()) {
            found += Finding{.check = Check::Reach,
                             .severity = Severity::Error,
                             .what = NodeChecksText::tr("The endpoint is unusable: %1.")
                                         .arg(node.lastError->reason()),
                             .where = node.endpoint.toString(),
                             .advice = advice};
            continue;
        }
        const bool seed = isSeed(node, seen);
        found += Finding{
            .check = Check::Reach,
            .severity = seed ? Severity::Error : Severity::Warning,
            .what =
                NodeChecksText::tr("The node is unreachable: %1.").arg(node.lastError->reason()),
            .where = node.endpoint.toString(),
            .advice =
                seen.connection.usesKubernetes()
                    ? NodeChecksText::tr("Check that kubectl port-forward works with this context, "
                                         "namespace, target and port.")
                : seed && node.lastError->code == Code::Timeout
                    ? NodeChecksText::tr("Check the node and the network. If they are slow, raise "
                                         "timeout= in the connection string.")
                : seed ? NodeChecksText::tr(
                      "Check that etcd is running and that the network allows the connection.")
                       : NodeChecksText::tr("A member advertises this address. Check that it is "
                                            "running, and check its --advertise-client-urls.")};
    }
    if (seen.nodes.isEmpty() && seen.opened.error().code != Code::Tls) {
        found += Finding{.check = Check::Reach,
                         .severity = Severity::Error,
                         .what = seen.opened.error().message(),
                         .where = seen.connection.toString()};
    }
    return found;
}

QString reachVerdict(const Observations &seen)
{
    const auto unchecked = std::ranges::count(seen.nodes, true, &Node::isOutOfReach);
    if (unchecked == 0)
        return NodeChecksText::tr("All nodes are reachable.");
    return NodeChecksText::tr("The cluster is reached through a forwarded port or a balancer. "
                              "Members not reachable from here, and not checked: %1.")
        .arg(unchecked);
}

Findings tls(const Observations &seen)
{
    Findings found;
    const auto add = [&](const std::optional<Error> &error, const QString &where) {
        if (error && error->code == Code::Tls
            && error->detail.contains("CommonName of client"_L1)) {
            found += Finding{
                .check = Check::Tls,
                .severity = Severity::Error,
                .what = NodeChecksText::tr("With authentication enabled, the JSON gateway rejects "
                                           "client certificates that have a common name."),
                .where = where,
                .advice = NodeChecksText::tr("Use a client certificate without a common name.")};
        } else if (error && error->code == Code::Tls) {
            found += Finding{
                .check = Check::Tls,
                .severity = Severity::Error,
                .what = NodeChecksText::tr("The TLS connection failed: %1.").arg(error->reason()),
                .where = where,
                .advice =
                    NodeChecksText::tr("Check the URL scheme and the ca, cert and key files.")};
        }
    };
    for (const Node &node : seen.nodes) {
        if (node.kind == Kind::WantsHttp)
            found += Finding{.check = Check::Tls,
                             .severity = Severity::Error,
                             .what = NodeChecksText::tr("The TLS connection failed: %1.")
                                         .arg(node.lastError->reason()),
                             .where = node.endpoint.toString(),
                             .advice = adviceOn(node.kind)};
        else if (node.kind == Kind::Etcd)
            add(node.lastError ? node.lastError : node.unseen, node.endpoint.toString());
    }
    if (seen.nodes.isEmpty())
        add(seen.opened.error(), seen.connection.toString());
    return found + expiringCertificates(seen);
}

Findings membership(const Observations &seen)
{
    Findings found = divergedMembers(seen) + unreachableAdvertisements(seen);
    const auto add = [&](const QString &where, const QString &what, const QString &advice) {
        found += Finding{.check = Check::Membership,
                         .severity = Severity::Warning,
                         .what = what,
                         .where = where,
                         .advice = advice};
    };
    for (const Node &node : seen.nodes) {
        const QString endpoint = node.endpoint.toString();
        if (node.isOutOfReach)
            continue;
        if (node.endpoint.isEmpty()) {
            add(seen.connection.toString(),
                NodeChecksText::tr("Member %1 has not started yet.").arg(node.id),
                NodeChecksText::tr("Start the member, or remove it from the cluster."));
        } else if (isMisleading(node, seen)) {
            add(endpoint,
                NodeChecksText::tr("Member %1 advertises a loopback address, which is unreachable "
                                   "from other hosts.")
                    .arg(node.name),
                NodeChecksText::tr(
                    "Set --advertise-client-urls to an address that clients can reach."));
        } else if (node.kind == Kind::Removed) {
            add(endpoint,
                NodeChecksText::tr("Member %1 was removed from the cluster.").arg(node.name),
                NodeChecksText::tr(
                    "Replace its address in the connection with that of a current member."));
        } else if (node.reachable && node.lastError) {
            add(endpoint, NodeChecksText::tr("The node %1.").arg(node.lastError->reason()),
                node.name.isEmpty()
                    ? NodeChecksText::tr(
                        "Remove the endpoints of other clusters from the connection string.")
                    : NodeChecksText::tr("This is a member's address. If the member lost its data, "
                                         "remove it and add it again."));
        } else if (node.learner && isSeed(node, seen)) {
            add(endpoint,
                NodeChecksText::tr(
                    "Member %1 is a learner: it does not vote and rejects most requests.")
                    .arg(node.name.isEmpty() ? node.id : node.name),
                NodeChecksText::tr("Connect to a voting member."));
            if (reachesOnlyLearners(seen))
                found.last().severity = Severity::Error;
        }
    }
    return found;
}

Findings versions(const Observations &seen)
{
    QMap<QString, QStringList> endpoints; // by version
    for (const Node &node : seen.nodes) {
        // Behind a gRPC proxy only the status has the version, and the user may not be allowed it.
        if (node.reachable && !(node.version.isEmpty() && node.wire == Wire::Grpc))
            endpoints[node.version] += node.endpoint.toString();
    }
    Findings found;
    const auto add = [&](Severity severity, const QString &where, const QString &what,
                         const QString &advice) {
        found += Finding{.check = Check::Version,
                         .severity = severity,
                         .what = what,
                         .where = where,
                         .advice = advice};
    };
    for (auto it = endpoints.cbegin(); seen.opened && it != endpoints.cend(); ++it) {
        const auto version = QVersionNumber::fromString(it.key());
        const QString where = it->join(u", "_s);
        if (version.isNull()) {
            add(Severity::Error, where, NodeChecksText::tr("The server responds, but is not etcd."),
                NodeChecksText::tr("Check that this is an etcd client URL."));
        } else if (seen.opened->api == Api::V3 && version < QVersionNumber(3, 1)) {
            add(Severity::Error, where,
                NodeChecksText::tr("The v3 API of etcd %1 is not supported.").arg(it.key()),
                NodeChecksText::tr("Upgrade etcd to 3.4 or later, or use api=v2."));
        } else if (seen.opened->api == Api::V2 && isWithoutV2(version)) {
            add(Severity::Error, where,
                NodeChecksText::tr("etcd %1 no longer has the v2 API.").arg(it.key()),
                NodeChecksText::tr("Use api=v3."));
        }
    }
    endpoints.remove({});
    if (endpoints.size() > 1) {
        add(Severity::Warning, seen.connection.toString(),
            NodeChecksText::tr("The nodes run different etcd versions: %1.")
                .arg(QStringList(endpoints.keyBegin(), endpoints.keyEnd()).join(u", "_s)),
            NodeChecksText::tr("Finish upgrading the cluster."));
    }
    return found;
}

Findings clocks(const Observations &seen)
{
    constexpr auto tolerated = 3s;
    Findings found;
    for (const Node &node : seen.nodes) {
        if (!node.clockAhead || std::chrono::abs(*node.clockAhead) < tolerated)
            continue;
        const auto off = std::chrono::round<std::chrono::seconds>(*node.clockAhead).count();
        found += Finding{
            .check = Check::Clock,
            .severity = Severity::Warning,
            .what = off > 0
                        ? NodeChecksText::tr("The node's clock is %1 s ahead of the local clock.")
                              .arg(off)
                        : NodeChecksText::tr("The node's clock is %1 s behind the local clock.")
                              .arg(-off),
            .where = node.endpoint.toString(),
            .advice = NodeChecksText::tr("Synchronize both clocks with NTP. v2 expiry times and "
                                         "certificate validation depend on them.")};
    }
    return found;
}

QString clocksUnseen(const Observations &seen)
{
    const auto tells = [](const Node &node) { return node.reachable && node.clockAhead; };
    return std::ranges::any_of(seen.nodes, tells)
               ? QString()
               : NodeChecksText::tr("The node clocks could not be checked.");
}

Findings oddApis(const Observations &seen)
{
    Findings found;
    const auto isV2 = seen.opened && seen.opened->api == Api::V2;
    for (const Node &node : seen.nodes) {
        if (!node.reachable || node.kind != Kind::Etcd)
            continue;
        const auto add = [&](const QString &what, const QString &advice) {
            found += Finding{.check = Check::Api,
                             .severity = Severity::Warning,
                             .what = what,
                             .where = node.endpoint.toString(),
                             .advice = advice};
        };
        if (node.servesV2 == false && isServed(seen, &Node::servesV2)) {
            add(NodeChecksText::tr("This node does not serve the v2 API, but other nodes do."),
                isWithoutV2(QVersionNumber::fromString(node.version))
                    ? NodeChecksText::tr("Use api=v3 in all clients: etcd 3.6 removed the v2 API.")
                    : NodeChecksText::tr(
                        "Start the node with --enable-v2, or use api=v3 in all clients."));
        }
        if (node.servesV3 == false && !isV2)
            add(NodeChecksText::tr("This node does not serve the v3 API: the JSON gateway is off "
                                   "(--enable-grpc-gateway=false)."),
                NodeChecksText::tr(
                    "Restart the node without that flag, or use api=v2 if it is enabled."));
    }
    return found;
}

/// A successful check of the right to write proves a leader, too: it sends a write, if one in vain.
QString leaderUnseen(const Observations &seen)
{
    const auto tells = [](const Node &node) {
        return node.reachable && (node.hasLeader == true || !node.unseen);
    };
    if (std::ranges::any_of(seen.nodes, tells) || (seen.opened && seen.registry && seen.write))
        return {};
    return NodeChecksText::tr("The leader could not be checked.");
}

/// One node that tells its alarms is enough: it knows those of the whole cluster.
QString alarmsUnseen(const Observations &seen)
{
    QString why;
    for (const Node &node : seen.nodes) {
        if (!node.reachable || node.kind != Kind::Etcd)
            continue;
        if (!node.unseen)
            return {};
        if (why.isEmpty() || isSeed(node, seen)) // other members may get no login of ours
            why = whyUnseen(node);
    }
    return why.isEmpty() ? NodeChecksText::tr("Alarms could not be checked.")
                         : NodeChecksText::tr("Alarms could not be checked: %1.").arg(why);
}

Findings leader(const Observations &seen)
{
    const auto hasLost = [](const Node &node) {
        return std::ranges::any_of(node.troubles, tellsNoLeader);
    };
    if (reachesOnlyLearners(seen)) // the check of the membership reports it
        return {};
    const bool isOut = seen.opened && !seen.write && isOutage(seen.write.error());
    if (!isOut && std::ranges::none_of(seen.nodes, hasLost))
        return {};
    return {
        Finding{.check = Check::Leader,
                .severity = Severity::Error,
                .what = NodeChecksText::tr("No leader or no quorum: writes fail and nothing "
                                           "expires. Reachable nodes: %1 of %2.")
                            .arg(std::ranges::count(seen.nodes, true, &Node::reachable))
                            .arg(seen.nodes.size()),
                .where = seen.connection.toString(),
                .advice = NodeChecksText::tr("Restart or reconnect the unavailable members. Quorum "
                                             "requires more than half of all voting members.")}};
}

Findings alarms(const Observations &seen)
{
    // The v2 store has no such limit.
    const bool isV2 = seen.opened && seen.opened->api == Api::V2 && !seen.usesBothApis;
    QStringList told;
    Findings found;
    for (const Node &node : seen.nodes) {
        for (const QString &trouble : node.troubles) {
            if (tellsNoLeader(trouble) || told.contains(trouble))
                continue;
            told += trouble;
            const bool isFull = tellsNoSpace(trouble);
            found += Finding{
                .check = Check::Alarm,
                .severity = isFull && isV2 ? Severity::Warning : Severity::Error,
                .what =
                    !isFull
                        ? NodeChecksText::tr("The cluster has raised an alarm: %1.").arg(trouble)
                    : isV2
                        ? NodeChecksText::tr("The v3 storage quota is exceeded: %1. The v2 API, "
                                             "which is in use, still accepts registrations.")
                              .arg(trouble)
                        : NodeChecksText::tr(
                              "The storage quota is exceeded, so etcd rejects registrations: %1.")
                              .arg(trouble),
                .where = node.endpoint.toString(),
                .advice = isFull ? NodeChecksText::tr(
                              "Compact and defragment etcd, then run etcdctl alarm disarm.")
                                 : NodeChecksText::tr("Run etcdctl alarm list for details.")};
        }
    }
    return found + nearlyFullDatabases(seen);
}

Finding silentWatch(const QString &where)
{
    return {
        .check = Check::Watch,
        .severity = Severity::Error,
        .what = NodeChecksText::tr("Reads succeed, but watch events do not arrive. A proxy is "
                                   "probably buffering the responses."),
        .where = where,
        .advice = NodeChecksText::tr(
            "Disable response buffering (nginx: proxy_buffering off), "
            "or connect to etcd directly. If there is no proxy, raise timeout= and deadline=.")};
}

bool reachesOnlyLearners(const Observations &seen)
{
    const auto isReached = [&](const Node &node) { return node.reachable && isSeed(node, seen); };
    const auto votes = [&](const Node &node) { return isReached(node) && !node.learner; };
    return std::ranges::any_of(seen.nodes, isReached) && std::ranges::none_of(seen.nodes, votes);
}

bool isOutage(const Error &error)
{
    return error.code == Code::Unavailable || error.code == Code::NoLeader
           || error.code == Code::Timeout
           || error.code == Code::Unreachable; // others were tried before the node that it names
}

} // namespace EtcdRegistry
