// SPDX-License-Identifier: MIT
#pragma once

#include "demo/democluster.h"

namespace EtcdRegistry {

/// What can happen to the nodes of a demo session. Where it can't, noted() says why.
class DemoFaults : public QObject
{
    Q_OBJECT
public:
    explicit DemoFaults(DemoCluster &cluster, QObject *parent = nullptr);

    void killFollower();
    void hangFollower();
    void killLeader();
    void takeMajority();
    void restore(); ///< brings back all nodes
    void fill();    ///< writes until the store has no space left
    /// Hangs the node whose v3 watches are followed, for long enough that whoever follows them goes
    /// to another node. What is written and compacted meanwhile they never hear of, so that they
    /// have to list everything again.
    void cutOffWatches(const std::function<void()> &done);
    void compact(const std::function<void()> &done = [] {
    }); ///< makes the v3 store forget all but the last value of each key

    void putRight(); ///< all nodes run, have space and follow a leader; righted() follows

Q_SIGNALS:
    void righted();
    void noted(const QString &message);

private:
    bool canSpareOne();
    void makeFollower(int node, const std::function<void()> &done);
    void withFollower(void (DemoCluster::*what)(int node));
    void write(int number);
    void waitForLeader();
    void makeSpace();
    void defragment(int node);
    void endAlarms();
    void confirmSpace(int node);
    void retryReset();

    DemoCluster &m_cluster;
    QTimer m_wakeTimer; ///< ends what compactUnseen() began
    bool m_isRighting = false;
    int m_resets = 0; ///< calls of putRight()
};

} // namespace EtcdRegistry
