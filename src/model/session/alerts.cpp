// SPDX-License-Identifier: MIT
#include "model/session/alerts.h"

#include "holding/registrationtexts.h"
#include "model/facts/statustext.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static QString alertChoice(const std::optional<ServiceId> &service)
{
    return service
               ? QStringList{service->registry.toString(), service->nameSpace, service->name}.join(
                   u'\n')
               : u"cluster"_s;
}

Alerts::Alerts(Session &session, QStringList choices, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_choices(std::move(choices))
    , m_services(session.services())
    , m_titles(m_services)
{
    connect(&session, &Session::servicesAssessed, this, &Alerts::checkServices);
    connect(&session, &Session::freshnessChanged, this, &Alerts::checkCluster);
    connect(&session.registry(), &Registry::registrationsChanged, this,
            &Alerts::checkRegistrations);
}

bool Alerts::isEnabled(const std::optional<ServiceId> &service) const
{
    return m_choices.contains(alertChoice(service));
}

void Alerts::setEnabled(bool enabled, const std::optional<ServiceId> &service)
{
    m_choices.removeAll(alertChoice(service));
    if (enabled)
        m_choices.append(alertChoice(service));
    Q_EMIT choicesChanged();
}

bool Alerts::isWanted(const ServiceId &service) const
{
    return isEnabled(service)
           || (isEnabled() && !m_session.registries().isAdvisory(service.registry));
}

void Alerts::raise(Alert::Kind kind, const ServiceId &service)
{
    if (!isWanted(service))
        return;
    Alert alert{.kind = kind, .service = m_titles.placeAndName(service), .services = {service}};
    if (const ServiceCounts *counts = findService(m_services, service);
        counts && kind == Alert::Kind::ServiceDown)
        alert.sentence = whatHappenedTo(*counts, alert.service);
    Q_EMIT raised(alert);
}

void Alerts::checkCauses(const QList<Cause> &causes)
{
    const QSet<QString> known = std::exchange(m_causes, {});
    for (const Cause &cause : causes) {
        const QList<ServiceId> services = cause.down + cause.degraded;
        const bool isLoop = cause.kind == Cause::Kind::Restarts;
        const QString identity = u'\n' + (isLoop ? alertChoice(services.first()) : cause.where);
        const auto isNew = [this](const Lifetime &each) {
            return each.ended.earliest >= m_started;
        };
        // Late processes may recover yet.
        const bool isCertain =
            cause.isConfirmed
            && (cause.isLoop() || std::ranges::all_of(cause.members, &Lifetime::hasFailed));
        if (!known.contains(identity) && (!isCertain || std::ranges::none_of(cause.members, isNew)))
            continue;
        m_causes.insert(identity);
        QStringList down;
        for (const ServiceId &id : cause.down)
            down += m_titles.placeAndName(id);
        if (!known.contains(identity)
            && std::ranges::any_of(services, [this](const ServiceId &id) { return isWanted(id); }))
            Q_EMIT raised(
                {Alert::Kind::Cause, identity, causeText(cause, m_titles), down, {}, services});
    }
}

void Alerts::checkServices(const RowsUpdatePtr &update)
{
    m_titles = RegistryTitles(update->services);
    checkCauses(update->causes);
    const QList<ServiceCounts> before = std::exchange(m_services, update->services);
    if (m_choices.isEmpty())
        return;
    const auto compare = [this](const QList<ServiceCounts> &down, const QList<ServiceCounts> &up,
                                Alert::Kind kind) {
        for (const ServiceCounts &service : down) {
            const ServiceCounts *other =
                service.counts.downServices > 0 ? findService(up, service.id()) : nullptr;
            if (other && other->counts.downServices == 0
                && ((!other->isFinished && other->counts.questions == 0)
                    || kind == Alert::Kind::ServiceDown))
                raise(kind, service.id());
        }
    };
    compare(m_services, before, Alert::Kind::ServiceDown);
    compare(before, m_services, Alert::Kind::ServiceRecovered);
}

void Alerts::checkCluster()
{
    const LiveStatus &status = m_session.status();
    Alert::Kind state = m_clusterState;
    if (status.freshness == LiveStatus::Freshness::Live)
        state = Alert::Kind::ClusterRecovered;
    else if (status.freshness == LiveStatus::Freshness::Stale) // retries alternate between errors
        state = std::min(state, status.error && status.error->code == Error::Code::NoLeader
                                    ? Alert::Kind::QuorumLost
                                    : Alert::Kind::Unreachable);
    // Also for single services, because their outages go unnoticed meanwhile.
    if (std::exchange(m_clusterState, state) == state || m_choices.isEmpty())
        return;
    Alert alert{state, {}};
    if (alert.isCritical())
        alert.sentence =
            troubleOf(status, m_session.nodes(), Session::Clock::now(), m_session.usesBothApis())
                .text;
    Q_EMIT raised(alert);
}

void Alerts::checkRegistrations(const QList<Registration> &registrations)
{
    using enum Registration::Cause;
    for (const Registration &each : registrations) {
        const bool isLost = each.state == Registration::State::Lost || each.cause == KeyGone
                            || each.cause == LeaseGone || each.cause == DirectoryGone;
        if (!isLost) {
            m_lostRegistrations.remove(each.id);
        } else if (!m_lostRegistrations.contains(each.id)) {
            m_lostRegistrations.insert(each.id);
            raise(Alert::Kind::RegistrationLost, ServiceId::of(m_session.model().instanceOf(each)));
        }
    }
}

} // namespace EtcdRegistry
