// SPDX-License-Identifier: MIT
#include "model/session/reachability.h"

#include "layout/semantics.h"
#include "model/rows/rowoverlay.h"
#include "model/session/session.h"

#include <map>

namespace EtcdRegistry {

static bool isProbeResponse(const ProbeResult &result)
{
    return result.reach == Reach::Reachable || result.httpStatus != 0
           || result.grpc == GrpcHealth::NotServing || result.grpc == GrpcHealth::NoHealthService;
}

Reachability::Reachability(Session &session)
    : m_session(session)
{
    m_timer.setInterval(repeatInterval);
    connect(&m_timer, &QTimer::timeout, this, &Reachability::repeat);
}

void Reachability::add(const CheckMethod &check, const QList<ProbeResult> &results)
{
    qDeleteAll(findChildren<Probe *>()); // their results would be older than these
    for (const ProbeResult &result : results)
        m_outcomes.insert(result.instance->id(), {result, check});
    dropOutdated();
    m_hasResponse =
        std::ranges::any_of(std::as_const(m_outcomes), isProbeResponse, &Outcome::result);
    m_timer.start();
    Q_EMIT changed();
}

void Reachability::dismiss(const QList<InstanceId> &instances)
{
    for (const InstanceId &id : instances) {
        if (const auto outcome = m_outcomes.find(id); outcome != m_outcomes.end())
            outcome->isDismissed = true;
    }
    Q_EMIT changed();
}

QString Reachability::noResponseText()
{
    return tr("Nothing responded, so this machine may be outside the services' network. The "
              "failures count against no service.");
}

Rows Reachability::rows() const
{
    Rows rows;
    for (const Outcome &each : m_outcomes) {
        Row &row = rows.emplaceBack(Row{LiveInstance{.instance = each.result.instance}});
        row.reach = each.result.reach;
        if (row.reach == Reach::Unreachable && !each.isDismissed)
            row.concern = m_hasResponse ? Concern::Service : Concern::Note;
    }
    return rows;
}

qsizetype Reachability::dropOutdated()
{
    return m_outcomes.removeIf([this](QHash<InstanceId, Outcome>::iterator each) {
        const Instance &checked = *each->result.instance;
        const std::optional<Row> row = m_session.model().row(checked);
        if (!row || row->instance->isDrained) // a drain may hide the address for a while
            return !row;
        return !isSameProcess(*row->instance, *PackedInstancePtr(checked))
               || (each->result.reach == Reach::Unreachable
                   && endpointsOf(*row->instance) != endpointsOf(checked));
    });
}

/// Contacts the addresses that the user checked, never those that a document has gained since.
void Reachability::repeat()
{
    if (findChild<Probe *>()) // many timeouts can take longer than the interval
        return;
    if (dropOutdated() > 0)
        Q_EMIT changed();
    std::map<std::pair<QString, bool>, QList<InstancePtr>> failed;
    for (const Outcome &each : std::as_const(m_outcomes)) {
        if (each.result.reach == Reach::Unreachable
            && !m_session.model().row(*each.result.instance)->instance->isDrained)
            failed[{each.check.httpPath, each.check.isGrpc}] += each.result.instance;
    }
    for (const auto &[check, instances] : failed) {
        auto *probe = new Probe(m_session.connection(), instances, check.first, this);
        probe->setGrpc(check.second);
        connect(probe, &Probe::checked, this,
                [this](qsizetype, const ProbeResult &result) { update(result); });
        connect(probe, &Probe::finished, this, &Reachability::changed);
        connect(probe, &Probe::finished, probe, &QObject::deleteLater);
    }
    if (m_outcomes.isEmpty())
        m_timer.stop();
}

/// A repetition that could not be made, as when the proxy is down, clears no failure.
void Reachability::update(const ProbeResult &result)
{
    if (!isProbeResponse(result))
        return;
    m_hasResponse = true;
    m_outcomes[result.instance->id()].result = result;
}

} // namespace EtcdRegistry
