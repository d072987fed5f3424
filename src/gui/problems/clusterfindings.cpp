// SPDX-License-Identifier: MIT
#include "gui/problems/clusterfindings.h"

#include "doctor/nodechecks.h"
#include "model/base/timetext.h"
#include "model/rows/lostmember.h"
#include "model/session/session.h"

#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {
namespace {

struct ClusterFindingsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ClusterFindings)
};

/// Polled nodes keep their last error and their last status. The checks expect only the present.
Observations observationsOf(const Session &session)
{
    Observations seen{.connection = session.connection(), .opened = Error()};
    seen.usesBothApis = session.usesBothApis();
    if (session.cluster())
        seen.opened = *session.cluster();
    if (const auto &error = session.status().error; error && error->code == Error::Code::NoLeader)
        seen.write = *error;
    for (Node node : session.nodes()) {
        const bool isSilentSpare =
            node.isSpare && !(node.reachable ? node.kind == Node::Kind::Etcd : isLostMember(node));
        if (!node.asked || isSilentSpare)
            continue;
        if (!node.reachable)
            node = {.endpoint = node.endpoint,
                    .name = node.name,
                    .asked = true,
                    .kind = node.kind,
                    .lastError = node.lastError};
        else if (node.kind != Node::Kind::Foreign)
            node.lastError.reset();
        seen.nodes += node;
    }
    return seen;
}

/// Why the rows may not be the cluster's present state; empty: they are.
QString whyNotCurrent(const Session &session)
{
    if (session.freshness() == Session::Freshness::Connecting)
        return ClusterFindingsText::tr("Not connected. Services and instances were not checked.");
    if (session.isPaused())
        return ClusterFindingsText::tr(
            "The view is paused. Resume it to check services and instances.");
    if (const auto since = session.silentSince())
        return ClusterFindingsText::tr(
                   "No updates since %1. Findings about services may be out of date.")
            .arg(recentTimeText(*since));
    if (session.freshness() != Session::Freshness::Live || !session.isComplete())
        return ClusterFindingsText::tr("Registries are still loading.");
    return {};
}

} // namespace

Findings clusterFindings(const Session &session)
{
    using Check = Finding::Check;
    using Severity = Finding::Severity;
    const Observations seen = observationsOf(session);
    Findings found;
    const auto addUnknown = [&](Check check, const QString &what) {
        if (!what.isEmpty())
            found += Finding{.check = check, .severity = Severity::Unknown, .what = what};
    };
    if (!seen.nodes.isEmpty()) {
        for (const auto check : {reach, tls, membership, versions, clocks, leader, alarms, oddApis})
            found += check(seen);
    }
    const auto isFound = [&](Check check) {
        return std::ranges::count(found, check, &Finding::check) > 0;
    };
    if (seen.nodes.isEmpty() || !std::ranges::all_of(session.nodes(), &Node::asked))
        addUnknown(Check::Reach, ClusterFindingsText::tr("Not all nodes have been checked yet."));
    else if (seen.isReached() && !isFound(Check::Alarm))
        addUnknown(Check::Alarm, alarmsUnseen(seen));

    const LiveStatus &status = session.status();
    const bool isCutOff = status.freshness == Session::Freshness::Connecting
                          || status.freshness == Session::Freshness::Stale;
    if (isCutOff && status.error && !isFound(Check::Leader))
        found += Finding{
            .check = Check::Read,
            .severity = Severity::Error,
            .what = status.error->message(),
            .advice = ClusterFindingsText::tr("Check the nodes and the connection settings.")};
    if (!isCutOff && status.means == LiveStatus::Means::Polls)
        found += silentWatch(status.endpoint);
    const QStringList errors = session.errors();
    for (const QString &error : errors)
        found += Finding{.check = Check::Registries, .severity = Severity::Error, .what = error};
    for (const QString &gap : session.registries().gaps())
        addUnknown(Check::Registries, gap);
    if (whyNotCurrent(session).isEmpty())
        addUnknown(Check::Down, session.health().pastWarning());
    addUnknown(Check::Read, whyNotCurrent(session));

    const QString whole = seen.connection.toString();
    for (Finding &finding : found) {
        if (finding.where == whole && finding.check != Check::Reach)
            finding.where.clear();
    }
    return found;
}

} // namespace EtcdRegistry
