// SPDX-License-Identifier: MIT
#include "cli/commands/memberscommand.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cluster/memberrows.h"
#include "cluster/nodetexts.h"
#include "model/base/translation.h"

#include <algorithm>

#include <QTimer>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

QString milliseconds(const Node &node)
{
    return QString::number(double(node.latency.count()) / 1000, 'f', 1);
}

/// True if this node does not serve v2 and others do.
bool lacksV2(const Node &node, const QList<Node> &all)
{
    return node.servesV2 == false && node.kind != Node::Kind::PeerPort
           && std::ranges::any_of(all, [](const Node &other) { return other.servesV2 == true; });
}

QString status(const Node &node, const QList<Node> &all)
{
    QStringList told;
    if (node.lastError)
        told += node.lastError->reason();
    if (const QString condition = conditionOf(node); !condition.isEmpty())
        told += condition;
    if (const Node *rival = rivalOf(node, all))
        told += MembersCommand::tr("split: %1 has another leader").arg(rival->endpoint.toString());
    if (lacksV2(node, all))
        told += MembersCommand::tr("v2 API disabled");
    return told.isEmpty() ? u"ok"_s : told.join("; "_L1);
}

/// True if the node is not known to be down, and nothing shows whether it leads.
bool isRoleUnseen(const Node &node)
{
    return node.isOutOfReach ? node.leaderId.isEmpty() : node.reachable && !node.hasLeader;
}

QString role(const Node &node)
{
    if (node.leader)
        return MembersCommand::tr("yes");
    if (node.learner)
        return MembersCommand::tr("learner");
    return isRoleUnseen(node) ? MembersCommand::tr("unknown") : QString();
}

/// As the connection string has it.
QString wire(const Node &node)
{
    return !node.wire ? QString() : node.wire == Wire::Grpc ? u"grpc"_s : u"gateway"_s;
}

QByteArray jsonOf(const Node &node, const QList<Node> &all)
{
    QByteArrayList advertised;
    for (const QUrl &url : node.advertised)
        advertised += Json::quoted(url.toString());
    return Json::object({
        {u"name"_s, Json::quoted(node.name)},
        {u"id"_s, Json::quoted(node.id)},
        {u"cluster"_s,
         Json::quoted(node.clusterId == 0 ? QString() : QString::number(node.clusterId, 16))},
        {u"endpoint"_s, Json::quoted(node.endpoint.toString())},
        {u"version"_s, Json::quoted(node.version)},
        {u"wire"_s, !node.wire ? "null" : Json::quoted(wire(node))},
        {u"leader"_s, node.leader          ? "true"
                      : isRoleUnseen(node) ? "null"
                                           : "false"},
        {u"learner"_s, node.learner ? "true" : "false"},
        {u"latency"_s, node.reachable ? milliseconds(node).toLatin1() : "null"},
        {u"status"_s, Json::quoted(status(node, all))},
        {u"advertised"_s, '[' + advertised.join(',') + ']'},
    });
}

} // namespace

void MembersCommand::start()
{
    m_registry.members() | then(this, [this](const Result<QList<Node>> &nodes) {
        if (nodes)
            finishWith(text(*nodes));
        else if (nodes.error().retryable())
            reportEndpoints(nodes.error());
        else
            fail(nodes.error());
    });
}

void MembersCommand::reportEndpoints(const Error &error)
{
    const auto report = [this, error] {
        QList<Node> nodes = m_registry.nodes();
        nodes.removeIf([](const Node &node) { return !node.asked; });
        if (!isEnding() && !nodes.isEmpty() && m_options.output != Options::Output::Names) {
            print(text(nodes));
            complain(
                tr("The member list can't be read, so only the connection's addresses are shown."));
        }
        fail(error);
    };
    if (m_registry.nodes().isEmpty())
        return report();
    connect(&m_registry, &Registry::nodesChanged, this, [this, report] {
        if (std::ranges::all_of(m_registry.nodes(), [](const Node &node) {
                return node.asked
                       && (node.reachable || !node.lastError || node.lastError->httpStatus == 0);
            }))
            report();
    });
    constexpr std::chrono::seconds patience(3);
    QTimer::singleShot(patience, this, report);
    m_registry.setNodesInterval(patience);
}

QByteArray MembersCommand::text(const QList<Node> &nodes) const
{
    const InEnglish english;

    QStringList headers{u"NAME"_s, u"ID"_s,     u"ENDPOINT"_s, u"VERSION"_s,
                        u"WIRE"_s, u"LEADER"_s, u"LATENCY"_s,  u"STATUS"_s};
    if (std::ranges::any_of(nodes, [](const Node &node) {
            return !node.advertised.isEmpty() && !node.advertised.contains(node.endpoint);
        }))
        headers += u"ADVERTISED"_s;
    ResultTable table(m_options, headers);
    for (const Node &node : nodes) {
        const QString endpoint = node.endpoint.toString();
        const QStringList cells{node.name,
                                node.id,
                                endpoint,
                                node.version,
                                wire(node),
                                role(node),
                                node.reachable ? milliseconds(node) + u" ms"_s : QString(),
                                status(node, nodes),
                                QUrl::toStringList(node.advertised).join(u',')};
        table.add(endpoint.isEmpty() ? QString() : endpoint, cells.first(headers.size()),
                  [&] { return jsonOf(node, nodes); });
    }
    return table.text();
}

} // namespace EtcdRegistry::Cli
