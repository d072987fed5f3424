// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "model/items/columnmodel.h"

namespace EtcdRegistry {

/// The nodes of the cluster, sorted by endpoint.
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

    void setNodes(QList<Node> nodes);

private:
    static QList<ColumnSpec> columns();
};

} // namespace EtcdRegistry
