// SPDX-License-Identifier: MIT
#include "model/session/membersurvey.h"

#include "base/continuation.h"
#include "model/session/session.h"

#include <algorithm>

namespace EtcdRegistry {

static bool isIdentifiedMember(const Node &node)
{
    return node.reachable && !node.id.isEmpty();
}

static bool isSameMember(const Node &member, const Node &polled)
{
    return (!member.id.isEmpty() && polled.id == member.id)
           || (!member.isOutOfReach && polled.endpoint == member.endpoint);
}

MemberSurvey::MemberSurvey(Session &session)
    : m_session(session)
{
    m_sinceSurvey.start();
    connect(&session, &Session::nodesChanged, this, [this] {
        surveyIfDue();
        Q_EMIT nodesChanged();
    });
}

void MemberSurvey::setActive(bool isActive)
{
    m_isActive = isActive;
    m_surveyedAt.clear();
    surveyIfDue();
}

QList<Node> MemberSurvey::nodes() const
{
    const bool isCurrent =
        !m_wasRefused && !m_surveyedAt.isEmpty() && m_surveyedAt == polledState();
    QList<Node> nodes = m_session.nodes();
    for (const QList<Node> members = m_members.value_or(m_session.firstMembers());
         const Node &member : members) {
        const auto polled = std::ranges::find_if(nodes, std::bind_front(isSameMember, member));
        if (polled == nodes.end()) {
            const bool isKnown = isCurrent || !member.reachable || member.isOutOfReach;
            nodes += isKnown
                         ? member
                         : Node{.endpoint = member.endpoint, .id = member.id, .name = member.name};
        } else if (polled->name.isEmpty()) {
            polled->name = member.name;
        }
    }
    return nodes;
}

QList<Node> MemberSurvey::followedNodes() const
{
    QList<Node> followed = nodes();
    followed.removeIf([this](const Node &node) {
        const bool isDown = node.asked && !node.reachable && !node.isOutOfReach;
        return !isPolled(node) && (!isDown || m_session.connection().namedHostsOnly);
    });
    return followed;
}

bool MemberSurvey::areAllPolled() const
{
    const QList<Node> members = m_members.value_or(m_session.firstMembers());
    return !members.isEmpty()
           && std::ranges::all_of(members, [this](const Node &each) { return isPolled(each); });
}

/// The polled members that respond, and their leaders.
QStringList MemberSurvey::polledState() const
{
    QStringList state;
    for (const Node &node : m_session.nodes()) {
        if (isIdentifiedMember(node))
            state += node.id + u' ' + node.leaderId;
    }
    return state;
}

bool MemberSurvey::isPolled(const Node &member) const
{
    return std::ranges::any_of(m_session.nodes(), std::bind_front(isSameMember, member));
}

bool MemberSurvey::isDue() const
{
    constexpr qint64 activeInterval = 10'000, idleInterval = 60'000; // ms
    if (!m_isActive)
        return m_sinceSurvey.hasExpired(idleInterval)
               && followedNodes().size() > m_session.nodes().size();
    if (!m_members || m_surveyedAt.isEmpty())
        return true;
    return std::ranges::any_of(*m_members, [this](const Node &member) {
        return !isPolled(member)
               && (polledState() != m_surveyedAt
                   || (!member.isOutOfReach && m_sinceSurvey.hasExpired(activeInterval)));
    });
}

void MemberSurvey::surveyIfDue()
{
    const QStringList state = polledState();
    if (m_isSurveying || state.isEmpty() || !isDue())
        return;
    m_isSurveying = true;
    m_sinceSurvey.start();
    m_session.registry().members() | then(this, [this, state](const Result<QList<Node>> &members) {
        m_isSurveying = false;
        m_surveyedAt.clear(); // if it stays so, it is tried again
        if (members ? std::ranges::any_of(*members, isIdentifiedMember)
                    : !members.error().retryable()) {
            m_surveyedAt = state;
            m_wasRefused = !members;
            m_members = members ? *members : m_members.value_or(m_session.firstMembers());
        }
        Q_EMIT nodesChanged();
    });
}

} // namespace EtcdRegistry
