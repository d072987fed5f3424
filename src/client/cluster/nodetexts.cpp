// SPDX-License-Identifier: MIT
#include "cluster/nodetexts.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct NodeText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Node)
};

} // namespace

bool tellsNoLeader(const QString &trouble)
{
    return trouble.contains("no leader"_L1, Qt::CaseInsensitive);
}

bool tellsNoSpace(const QString &trouble)
{
    return trouble.contains("NOSPACE"_L1);
}

QString conditionOf(const Node &node)
{
    if (!node.reachable)
        return {};
    if (!node.troubles.isEmpty())
        return node.troubles.join("; "_L1);
    if (const QString why = whyUnseen(node); !why.isEmpty())
        return NodeText::tr("alarms unknown: %1").arg(why);
    return {};
}

QString wireOf(const Node &node)
{
    if (!node.wire)
        return {};
    if (node.wire == Wire::Grpc)
        return NodeText::tr("v3 over gRPC");
    return node.whyNotGrpc.isEmpty()
               ? NodeText::tr("v3 through the JSON gateway")
               : NodeText::tr("v3 through the JSON gateway (%1)").arg(node.whyNotGrpc);
}

QString whyUnseen(const Node &node)
{
    if (!node.unseen)
        return {};
    if (node.servesV3 == false)
        return NodeText::tr("the node does not serve the v3 API");
    switch (node.unseen->code) {
    case Error::Code::LoginRequired:
    case Error::Code::LoginRefused:
        return NodeText::tr("the node status requires authentication");
    case Error::Code::PermissionDenied:
        return NodeText::tr("the node status requires the root role");
    default:
        return node.unseen->reason();
    }
}

} // namespace EtcdRegistry
