// SPDX-License-Identifier: MIT
#include "model/items/nodemodel.h"

#include "base/plaintext.h"
#include "cluster/nodelimits.h"
#include "cluster/nodetexts.h"
#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/base/timetext.h"

#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// Nodes without a name come last. Members that are out of reach may all have the same address.
bool isNodeBefore(const Node &a, const Node &b)
{
    if (a.name != b.name)
        return b.name.isEmpty() || (!a.name.isEmpty() && compareNatural(a.name, b.name) < 0);
    return a.endpoint != b.endpoint ? a.endpoint < b.endpoint : a.id < b.id;
}

QString nodeAddress(const Node &node)
{
    return node.endpoint.authority().isEmpty() ? node.endpoint.toString()
                                               : node.endpoint.authority();
}

QString nodeTitle(const Node &node)
{
    if (!node.name.isEmpty())
        return node.name;
    return node.endpoint.isEmpty() ? node.id : nodeAddress(node);
}

bool isLeaderless(const Node &node)
{
    return node.hasLeader == false || std::ranges::any_of(node.troubles, tellsNoLeader);
}

/// A node that is known to be down cannot stand in for another.
bool isUsableSpare(const Node &node)
{
    return node.isSpare && (!node.asked || (node.reachable && node.kind == Node::Kind::Etcd));
}

QString databaseBytes(qint64 count)
{
    return QLocale().formattedDataSize(count, count < (1 << 30) ? 0 : 1);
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

QString nodeStatus(const Node &node)
{
    if (!node.asked && node.endpoint.isEmpty())
        return NodeModel::tr("Added, but not started");
    if (node.isOutOfReach || !node.asked)
        return node.isOutOfReach ? NodeModel::tr("Not reachable from here")
                                 : NodeModel::tr("Checking...");
    if (node.kind == Node::Kind::Removed)
        return NodeModel::tr("Removed");
    if (!node.reachable || node.kind != Node::Kind::Etcd)
        return node.reachable ? NodeModel::tr("Other cluster") : NodeModel::tr("Unreachable");
    if (const QString warning = nodeWarning(node); !warning.isEmpty())
        return warning;
    return node.unseen ? NodeModel::tr("Reachable") : NodeModel::tr("Healthy");
}

/// What needs attention on a reachable node, besides a missing leader.
QStringList nodeWarnings(const Node &node)
{
    constexpr qint64 notableLag = 1000; // a busy node is always a few entries behind
    QStringList warnings;
    for (const QString &trouble : node.troubles) {
        if (tellsNoSpace(trouble))
            warnings += NodeModel::tr("Storage quota exceeded (NOSPACE alarm)");
        else if (!tellsNoLeader(trouble))
            warnings += NodeModel::tr("Alarm: %1").arg(trouble);
    }
    warnings.removeDuplicates();
    if (isNearQuota(node) && std::ranges::none_of(node.troubles, tellsNoSpace))
        warnings += NodeModel::tr("Low space");
    if (node.raftLag >= notableLag)
        warnings += NodeModel::tr("Raft lag: %L1").arg(*node.raftLag);
    if (const CertificateValidity &server = node.limits.serverCertificate; expiresSoon(server))
        warnings += NodeModel::tr("Certificate valid until %1").arg(recentTimeText(server.until));
    if (const CertificateValidity &client = node.limits.clientCertificate; expiresSoon(client))
        warnings +=
            NodeModel::tr("Client certificate valid until %1").arg(recentTimeText(client.until));
    return warnings;
}

/// What the row leaves out, one fact a line.
QString nodeDetails(const Node &node)
{
    QStringList lines{node.endpoint.toString(), wireOf(node)};
    if (node.isOutOfReach) {
        lines += NodeModel::tr("This connection goes through a forwarded port or a load balancer, "
                               "so the member's advertised address is not reachable from here.");
    } else if (node.asked && node.reachable) {
        lines += conditionOf(node).isEmpty() && !isLeaderless(node) ? NodeModel::tr("No alarms")
                                                                    : conditionOf(node);
        if (node.raftLag)
            lines += NodeModel::tr("Raft lag: %L1").arg(*node.raftLag);
    }
    if (const QDateTime &until = node.limits.serverCertificate.until; until.isValid())
        lines += NodeModel::tr("Certificate valid until %1").arg(recentTimeText(until));
    if (const QDateTime &until = node.limits.clientCertificate.until; until.isValid())
        lines += NodeModel::tr("Client certificate valid until %1").arg(recentTimeText(until));
    if (node.lastError && node.lastErrorAt.isValid() && !node.isOutOfReach)
        lines += NodeModel::tr("Last error at %1: %2")
                     .arg(recentTimeText(node.lastErrorAt), node.lastError->message());
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QString databaseText(const Node &node)
{
    if (node.databaseSize == 0)
        return NodeModel::tr("Unknown");
    const QString size = databaseBytes(node.databaseSize);
    const qint64 quota = node.limits.quota;
    if (quota < 0)
        return NodeModel::tr("%1 (no quota)").arg(size);
    if (quota == 0)
        return NodeModel::tr("%1 / %2 (assumed)").arg(size, databaseBytes(defaultQuota));
    return NodeModel::tr("%1 / %2 (%3%)")
        .arg(size, databaseBytes(quota),
             QLocale().toString(100 * double(node.databaseSize) / double(quota), 'f', 0));
}

QString shownDatabase(const Node &node)
{
    if (node.databaseSize == 0 || node.limits.quota <= 0)
        return node.databaseSize == 0 ? QString() : databaseBytes(node.databaseSize);
    return NodeModel::tr("%1 of %2", "310 MiB of 2.0 GiB")
        .arg(databaseBytes(node.databaseSize), databaseBytes(node.limits.quota));
}

} // namespace

QList<NodeModel::ColumnSpec> NodeModel::columns(NodeModel *model)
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
        return !isUsableSpare(node) ? text
               : text.isEmpty()     ? tr("Spare")
                                    : tr("%1, spare").arg(text);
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
    const auto shownRole = [role](const Node &node) {
        return isLeaderless(node) && !node.learner ? QString() : role(node);
    };
    using Format = ColumnFormat;
    return {
        {.title = tr("Node"),
         .text = endpoint,
         .format = {40, 44},
         .toolTip = nodeDetails,
         .sign = signOf,
         .shown = nodeTitle},
        {.title = tr("Name"),
         .text = &Node::name,
         .format = {.isPlace = true},
         .shown =
             [](const Node &node) { return node.name.isEmpty() ? QString() : nodeAddress(node); }},
        {.title = tr("Status"),
         .text = nodeStatus,
         .format = {56, 60},
         .help = tr("Result of the last status request from this app."),
         .toolTip =
             [model](const Node &node) {
                 return QString(model->troubleOf(node) + u'\n' + nodeDetails(node)).trimmed();
             },
         .shown = [model](const Node &node) { return model->troubleOf(node); }},
        {tr("Latency"), ifReachable(latency), Format::number(12, 2),
         [](const Node &node) { return node.latency.count(); },
         tr("Round-trip time of the last request.")},
        {.title = tr("Role"),
         .text = roleAndUse,
         .help =
             tr("Writes go through the leader. A learner replicates them but does not vote. This "
                "app uses a spare only while no host of the connection works."),
         .shown = shownRole},
        {.title = tr("Version"),
         .text = &Node::version,
         .format = Format{10, 0, 1},
         .toolTip = [](const Node &node) { return wireOf(node); }},
        {.title = tr("Database"),
         .text = ifReachable(databaseText),
         .format = {28, 0, 3},
         .number = &Node::databaseSize,
         .help = tr("Size of the v3 database. etcd rejects writes above the quota. If the "
                    "node does not report its quota, the etcd default is assumed."),
         .toolTip = ifReachable(databaseText),
         .shown = ifReachable(shownDatabase)},
        {tr("Raft lag"), ifReachable(lag)},
        {tr("Certificate expiry"), certificate},
        {tr("Last error"), error}};
}

NodeModel::NodeModel()
    : ColumnModel(columns(this), [](const Node &node) {
        return node.isOutOfReach || node.endpoint.isEmpty() ? node.id : node.endpoint.toString();
    })
{}

void NodeModel::setNodes(QList<Node> nodes, const QUrl &inUse)
{
    const QHash<QUrl, Phase> before = std::exchange(m_phases, {});
    for (const Node &node : std::as_const(nodes)) {
        if (!node.asked || node.isOutOfReach)
            continue;
        const auto known = before.constFind(node.endpoint);
        const bool isNew = known == before.cend();
        m_phases[node.endpoint] =
            !isNew && known->outage == outageOf(node)
                ? *known
                : Phase{outageOf(node), QDateTime::currentDateTimeUtc(), isNew};
    }
    m_inUse = inUse;
    std::ranges::sort(nodes, isNodeBefore);
    setRows(nodes);
}

NodeModel::Outage NodeModel::outageOf(const Node &node)
{
    if (!node.reachable)
        return Outage::Unreachable;
    return isLeaderless(node) ? Outage::NoLeader : Outage::None;
}

bool NodeModel::hasOutage() const
{
    return std::ranges::any_of(m_phases,
                               [](const Phase &phase) { return phase.outage != Outage::None; });
}

InstanceState NodeModel::signOf(const Node &node)
{
    if (node.isOutOfReach || !node.asked || node.kind == Node::Kind::Removed)
        return InstanceState::Unchecked;
    if (!node.reachable || node.kind != Node::Kind::Etcd)
        return node.reachable ? InstanceState::Broken : InstanceState::Down;
    if (isLeaderless(node) || !nodeWarnings(node).isEmpty())
        return InstanceState::Late;
    return node.unseen ? InstanceState::Unchecked : InstanceState::Alive;
}

QString NodeModel::troubleOf(const Node &node) const
{
    if (node.isOutOfReach)
        return tr("State unknown: not reachable from here");
    if (node.kind == Node::Kind::Removed)
        return tr("Removed from the cluster");
    if (!node.asked || (node.reachable && node.kind != Node::Kind::Etcd))
        return nodeStatus(node);
    const Phase phase = m_phases.value(node.endpoint);
    QString time = wholeDurationText(
        std::chrono::seconds(phase.since.secsTo(QDateTime::currentDateTimeUtc())));
    if (phase.isOlder)
        time = tr("at least %1", "at least 4 min").arg(time);
    if (!node.reachable) {
        const QString reason = node.lastError ? node.lastError->reason() : QString();
        return reason.isEmpty() ? tr("Unreachable for %1").arg(time)
                                : tr("Unreachable for %1: %2").arg(time, reason);
    }
    QStringList parts = nodeWarnings(node);
    if (isLeaderless(node))
        parts.prepend(tr("No leader for %1").arg(time));
    else if (node.unseen && node.troubles.isEmpty())
        parts += tr("Alarms unknown: %1").arg(whyUnseen(node));
    return parts.join(u" · ");
}

bool NodeModel::isInUse(const Node &node) const
{
    return node.reachable && !node.isOutOfReach && node.endpoint == m_inUse;
}

QString NodeModel::badgeOf(const Node &node) const
{
    if (isInUse(node))
        return node.isSpare ? tr("spare in use") : tr("in use");
    return isUsableSpare(node) ? tr("spare") : QString();
}

QVariant NodeModel::data(const QModelIndex &index, int role) const
{
    if (role == Qt::AccessibleTextRole && index.isValid()) {
        const QString shown = data(index, ShownRole).toString();
        return shown.isEmpty() && index.column() == Reachable ? data(index, Qt::DisplayRole)
                                                              : shown;
    }
    return ColumnModel::data(index, role);
}

TableModel::SortKey NodeModel::sortKey(int item, int column) const
{
    return column == Endpoint ? SortKey{.text = nodeTitle(items().at(item))}
                              : ColumnModel::sortKey(item, column);
}

QString NodeModel::spokenRow(int row) const
{
    QStringList cells;
    for (const Column column : {Endpoint, Name, Leader, Reachable, Latency, Database, Version})
        cells += data(index(row, column), Qt::AccessibleTextRole).toString();
    cells.insert(2, badgeOf(at(row)));
    cells.removeAll(QString());
    return cells.join(u", ");
}

} // namespace EtcdRegistry
