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

NodeModel::NodeState stateOf(const Node &node)
{
    if (node.isOutOfReach)
        return NodeModel::OutOfReach;
    if (!node.asked)
        return NodeModel::NotAsked;
    if (!node.reachable || node.kind != Node::Kind::Etcd)
        return NodeModel::Fails;
    return nodeWarning(node).isEmpty() ? NodeModel::Answers : NodeModel::InTrouble;
}

QString nodeStatus(const Node &node)
{
    switch (stateOf(node)) {
    case NodeModel::NotAsked:
        return NodeModel::tr("Checking...");
    case NodeModel::Answers:
        return node.unseen ? NodeModel::tr("Reachable") : NodeModel::tr("Healthy");
    case NodeModel::InTrouble:
        return nodeWarning(node);
    case NodeModel::OutOfReach:
        return NodeModel::tr("Not reachable from here");
    case NodeModel::Fails:
        break;
    }
    return node.reachable ? NodeModel::tr("Other cluster") : NodeModel::tr("Unreachable");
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

int nodeAlignment(int column)
{
    const bool isNumber = column == NodeModel::Latency || column == NodeModel::RaftLag;
    return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
}

} // namespace

void NodeModel::setNodes(const QList<Node> &nodes)
{
    std::vector<Node> wanted(nodes.begin(), nodes.end());
    std::sort(wanted.begin(), wanted.end(), endpointLess);
    const auto update = [this](int row, Node with) {
        if (m_nodes[row] == with)
            return false;
        m_nodes[row] = std::move(with);
        return true;
    };
    mergeSorted(m_nodes, std::move(wanted), endpointLess, update, steps());
}

int NodeModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_nodes.size());
}

int NodeModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant NodeModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Node &node = m_nodes[index.row()];
    switch (role) {
    case Qt::DisplayRole:
        return plainLine(text(node, index.column()));
    case Qt::TextAlignmentRole:
        return nodeAlignment(index.column());
    case Qt::ToolTipRole:
        return index.column() == LastError ? plainTip(text(node, LastError))
               : index.column() == Version ? plainTip(wireOf(node))
                                           : QString();
    case Qt::AccessibleDescriptionRole:
        return spokenRow(index.row());
    case NodeStateRole:
        return stateOf(node);
    default:
        return {};
    }
}

QString NodeModel::text(const Node &node, int column) const
{
    const bool answers = node.asked && node.reachable;
    switch (column) {
    case Endpoint:
        return node.endpoint.toString();
    case Name:
        return node.name;
    case Reachable:
        return nodeStatus(node);
    case Latency:
        return answers ? tr("%1 ms").arg(
                   QLocale().toString(double(node.latency.count()) / 1000, 'f', 1))
                       : QString();
    case Leader:
        if (!answers && !node.isOutOfReach)
            return {};
        if (node.leader)
            return tr("Leader");
        if (node.learner)
            return tr("Learner");
        return node.hasLeader.has_value() || !node.leaderId.isEmpty() ? tr("Follower")
                                                                      : tr("Unknown");
    case Version:
        return node.version;
    case Database:
        return answers ? databaseText(node) : QString();
    case RaftLag:
        if (!answers)
            return {};
        return node.raftLag ? QLocale().toString(*node.raftLag) : tr("Unknown");
    case Certificate:
        if (const QDateTime &until = node.limits.serverCertificate.until; until.isValid())
            return shownTime(until).date().toString(Qt::ISODate);
        return node.endpoint.scheme() == u"https" ? tr("Unknown") : tr("No TLS");
    case LastError:
        if (const QString condition = conditionOf(node); !condition.isEmpty())
            return condition;
        return node.lastError && !node.isOutOfReach
                   ? tr("%1  %2").arg(clockText(node.lastErrorAt), node.lastError->message())
                   : QString();
    default:
        return {};
    }
}

/// A sentence for a column whose title does not say enough.
static QString meaningOf(int column)
{
    switch (column) {
    case NodeModel::Reachable:
        return NodeModel::tr("Result of the last status request from this app.");
    case NodeModel::Latency:
        return NodeModel::tr("Round-trip time of the last request.");
    case NodeModel::Leader:
        return NodeModel::tr(
            "Writes go through the leader. A learner replicates them but does not vote.");
    case NodeModel::Database:
        return NodeModel::tr("Size of the v3 database. etcd rejects writes above the quota. If the "
                             "node does not report its quota, the etcd default is assumed.");
    case NodeModel::RaftLag:
        return NodeModel::tr(
            "Committed raft entries that the node has not applied yet (a lower bound).");
    case NodeModel::Certificate:
        return NodeModel::tr("Expiry date of the server certificate.");
    default:
        return {};
    }
}

QVariant NodeModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return nodeAlignment(section);
    if (role == Qt::ToolTipRole)
        return meaningOf(section);
    if (role != Qt::DisplayRole)
        return {};
    switch (section) {
    case Endpoint:
        return tr("Endpoint");
    case Name:
        return tr("Name");
    case Reachable:
        return tr("Status");
    case Latency:
        return tr("Latency");
    case Leader:
        return tr("Role");
    case Version:
        return tr("Version");
    case Database:
        return tr("Database / quota");
    case RaftLag:
        return tr("Raft lag");
    case Certificate:
        return tr("Certificate expiry");
    case LastError:
        return tr("Last error");
    default:
        return {};
    }
}

} // namespace EtcdRegistry
