// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"

#include <QDeadlineTimer>
#include <QObject>

namespace EtcdRegistry {

class Session;

/// Completes the nodes that a session polls with the cluster's other members, such as one that was
/// down before it could become a spare. A survey queries every advertised address, so it runs only
/// while this is active, and is repeated only if there are such members. Main thread; the session
/// must outlive it.
class MemberSurvey : public QObject
{
    Q_OBJECT
public:
    explicit MemberSurvey(Session &session);

    void setActive(bool isActive);
    /// A member that is not polled counts as not asked if it was reachable in an outdated survey.
    QList<Node> nodes() const;

Q_SIGNALS:
    void nodesChanged();

private:
    QStringList polledState() const;
    bool isPolled(const Node &member) const;
    void surveyIfDue();

    Session &m_session;
    std::optional<QList<Node>> m_members; ///< of the last survey
    QStringList m_surveyedAt;             ///< its polledState(); empty: it is outdated
    QDeadlineTimer m_nextSurvey;
    bool m_isActive = false;
    bool m_isSurveying = false;
};

} // namespace EtcdRegistry
