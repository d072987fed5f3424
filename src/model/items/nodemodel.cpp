// SPDX-License-Identifier: MIT
#include "model/items/nodemodel.h"

#include "base/plaintext.h"
#include "cluster/nodelimits.h"
#include "model/base/timetext.h"

#include <QLocale>

#include <algorithm>
#include <tuple>

namespace EtcdRegistry {

namespace {

/// Members that are out of reach come last, and may all advertise the same address.
bool endpointLess(const Node &a, const Node &b)
{
    if (a.isOutOfReach || b.isOutOfReach)
        return std::tie(a.isOutOfReach, a.name, a.id) < std::tie(b.isOutOfReach, b.name, b.id);
    return a.endpoint < b.endpoint;
}

/// Empty: there is none.
QString nodeWarning(const Node &node)
{
    if (std::ranges::any_of(node.troubles, tellsNoLeader))
        return NodeModel::tr("No leader");
    if (!node.troubles.isEmpty())
        return NodeModel::tr("Alarm");
    if (isNearQuota(node))
        return NodeModel::tr("Low space");
    return expiresSoon(node.limits.serverCertificate) ? NodeModel::tr("Cert. expiring") : QString();
}

std::optional<InstanceState> nodeSign(const Node &node)
{
    if (node.isOutOfReach || !node.asked)
        return std::nullopt;
    if (!node.reachable || node.kind != Node::Kind::Etcd)
        return InstanceState::Broken;
    return nodeWarning(node).isEmpty() ? InstanceState::Alive : InstanceState::Late;
}

QString nodeStatus(const Node &node)
{
    const std::optional<InstanceState> sign = nodeSign(node);
    if (!sign)
        return node.isOutOfReach ? NodeModel::tr("Not reachable from here")
                                 : NodeModel::tr("Checking...");
    if (sign == InstanceState::Broken)
        return node.reachable ? NodeModel::tr("Other cluster") : NodeModel::tr("Unreachable");
    if (sign == InstanceState::Late)
        return nodeWarning(node);
    return node.unseen ? NodeModel::tr("Reachable") : NodeModel::tr("Healthy");
}

QString databaseText(const Node &node)
{
    if (node.databaseSize == 0)
        return NodeModel::tr("Unknown");
    const auto bytes = [](qint64 count) {
        return QLocale().formattedDataSize(count, count < (1 << 30) ? 0 : 1);
    };
    const QString size = bytes(node.databaseSize);
    const qint64 quota = node.limits.quota;
    if (quota < 0)
        return NodeModel::tr("%1 (no quota)").arg(size);
    if (quota == 0)
        return NodeModel::tr("%1 / %2 (assumed)").arg(size, bytes(defaultQuota));
    return NodeModel::tr("%1 / %2 (%3%)")
        .arg(size, bytes(quota),
             QLocale().toString(100 * double(node.databaseSize) / double(quota), 'f', 0));
}

} // namespace

QList<NodeModel::ColumnSpec> NodeModel::columns()
{
    const auto ifReachable = [](auto text) {
        return [text](const Node &node) {
            return node.asked && node.reachable ? text(node) : QString();
        };
    };
    const auto endpoint = [](const Node &node) { return node.endpoint.toString(); };
    const auto latency = [](const Node &node) {
        return tr("%1 ms").arg(QLocale().toString(double(node.latency.count()) / 1000, 'f', 1));
    };
    const auto role = [](const Node &node) {
        if (!(node.asked && node.reachable) && !node.isOutOfReach)
            return QString();
        if (node.leader || node.learner)
            return node.leader ? tr("Leader") : tr("Learner");
        return node.hasLeader.has_value() || !node.leaderId.isEmpty() ? tr("Follower")
                                                                      : tr("Unknown");
    };
    const auto roleAndUse = [role](const Node &node) {
        const QString text = role(node);
        return !node.isSpare ? text : text.isEmpty() ? tr("Spare") : tr("%1, spare").arg(text);
    };
    const auto lag = [](const Node &node) {
        return node.raftLag ? QLocale().toString(*node.raftLag) : tr("Unknown");
    };
    const auto certificate = [](const Node &node) {
        if (const QDateTime &until = node.limits.serverCertificate.until; until.isValid())
            return shownTime(until).date().toString(Qt::ISODate);
        return node.endpoint.scheme() == u"https" ? tr("Unknown") : tr("No TLS");
    };
    const auto error = [](const Node &node) {
        const QString condition = conditionOf(node);
        return condition.isEmpty() && node.lastError && !node.isOutOfReach
                   ? tr("%1  %2").arg(clockText(node.lastErrorAt), node.lastError->message())
                   : condition;
    };
    using Format = ColumnFormat;
    return {{.title = tr("Endpoint"),
             .text = endpoint,
             .format = Format::name(24, 34),
             .sign = nodeSign},
            {tr("Name"), &Node::name, Format{11, 12, 2}},
            {tr("Status"), nodeStatus, Format{15}, nullptr,
             tr("Result of the last status request from this app.")},
            {tr("Latency"), ifReachable(latency), Format::number(12, 1),
             [](const Node &node) { return node.latency.count(); },
             tr("Round-trip time of the last request.")},
            {tr("Role"), roleAndUse, Format{16}, nullptr,
             tr("Writes go through the leader. A learner replicates them but does not vote. This "
                "app uses a spare only while no host of the connection works.")},
            {.title = tr("Version"),
             .text = &Node::version,
             .format = Format{12, 0, 3},
             .toolTip = [](const Node &node) { return wireOf(node); }},
            {tr("Database / quota"), ifReachable(databaseText), Format{28, 0, 6},
             &Node::databaseSize,
             tr("Size of the v3 database. etcd rejects writes above the quota. If the "
                "node does not report its quota, the etcd default is assumed.")},
            {tr("Raft lag"), ifReachable(lag), Format::number(13, 4),
             [](const Node &node) { return node.raftLag.value_or(0); },
             tr("Committed raft entries that the node has not applied yet (a lower bound).")},
            {tr("Certificate expiry"), certificate, Format{21, 21, 5}, nullptr,
             tr("Expiry date of the server certificate.")},
            {tr("Last error"), error}};
}

NodeModel::NodeModel()
    : ColumnModel(columns(), [](const Node &node) {
        return node.isOutOfReach ? node.id : node.endpoint.toString();
    })
{}

void NodeModel::setNodes(QList<Node> nodes)
{
    std::ranges::sort(nodes, endpointLess);
    setRows(nodes);
}

} // namespace EtcdRegistry
