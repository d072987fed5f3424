// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "model/items/columnmodel.h"

namespace EtcdRegistry {

/// The nodes of the cluster, sorted by name. Qt::DisplayRole has the exported values. ShownRole
/// leaves out what is absent or normal, and has all of a node's trouble in the Reachable column.
class NodeModel : public ColumnModel<Node>
{
    Q_OBJECT
public:
    enum Column {
        Endpoint,
        Name,
        Reachable,
        Latency,
        Leader,
        Version,
        Database,
        RaftLag,
        Certificate,
        LastError,
        ColumnCount
    };

    NodeModel();

    /// `inUse`: the endpoint whose events the session follows.
    void setNodes(QList<Node> nodes, const QUrl &inUse = {});

    static InstanceState signOf(const Node &node);
    bool isInUse(const Node &node) const;
    QString badgeOf(const Node &node) const; ///< "in use" or "spare"; may be empty
    bool hasOutage() const; ///< whether a row shows a duration, which setNodes() renews

    QVariant data(const QModelIndex &index, int role) const override;

protected:
    SortKey sortKey(int item, int column) const override;
    QString spokenRow(int row) const override;

private:
    enum class Outage : quint8 { None, Unreachable, NoLeader };
    struct Phase
    {
        Outage outage = Outage::None;
        QDateTime since{};
        bool isOlder = false; ///< it had begun when the node was first seen
    };

    static QList<ColumnSpec> columns(NodeModel *model);
    static Outage outageOf(const Node &node);
    QString troubleOf(const Node &node) const;

    QUrl m_inUse;
    QHash<QUrl, Phase> m_phases; ///< of the nodes that were asked
};

} // namespace EtcdRegistry
