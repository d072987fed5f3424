// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"

#include <QElapsedTimer>
#include <QObject>

namespace EtcdRegistry {

class Session;

/// Completes the nodes that a session polls with the cluster's other members, such as one that was
/// down before it could become a spare. A survey queries every advertised address, so it is only
/// repeated for such members: every 10 s while this is active, and otherwise every minute while one
/// is unreachable. Main thread; the session must outlive it.
class MemberSurvey : public QObject
{
    Q_OBJECT
public:
    explicit MemberSurvey(Session &session);

    void setActive(bool isActive);
    /// A member that is not polled counts as not asked if it was reachable in an outdated survey.
    QList<Node> nodes() const;
    /// Those whose state is followed even while this is not active: the polled nodes, and the
    /// unreachable members unless the connection is limited to its named hosts.
    QList<Node> followedNodes() const;
    bool areAllPolled() const; ///< false also while the members are unknown

Q_SIGNALS:
    void nodesChanged();

private:
    QStringList polledState() const;
    bool isPolled(const Node &member) const;
    bool isDue() const;
    void surveyIfDue();

    Session &m_session;
    std::optional<QList<Node>> m_members; ///< of the last survey that succeeded
    QStringList m_surveyedAt;             ///< its polledState(); empty: it is outdated
    QElapsedTimer m_sinceSurvey;
    bool m_isActive = false;
    bool m_isSurveying = false;
    bool m_wasRefused = false; ///< the last survey failed, and retrying at once would not help
};

} // namespace EtcdRegistry
