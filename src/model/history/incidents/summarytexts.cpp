// SPDX-License-Identifier: MIT
#include "model/history/incidents/summarytexts.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "holding/registrationtexts.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/base/durationtext.h"
#include "model/rows/headline.h"

#include <set>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr qsizetype maxNamedServices = 3;

/// Empty: it is not known.
static QString lengthBetween(const Stamp &first, const Stamp &last)
{
    if (!first.isExact() || !last.isExact())
        return {};
    return wholeDurationText(
        std::max(1s, std::chrono::ceil<std::chrono::seconds>(1ms * (last.latest - first.latest))));
}

/// Running: the instance stayed registered.
static Exit observedExit(const TracedEvent &event)
{
    return !isGone(event.kind)                              ? Exit::Running
           : event.instance->failure != FailureReason::None ? Exit::Failed
           : event.kind == Change::Kind::Expired            ? Exit::Expired
           : event.kind == Change::Kind::Left               ? Exit::Clean
                                                            : Exit::Unknown;
}

static QString departedText(const QString &subject, const QSet<Exit> &exits)
{
    return (exits == QSet{Exit::Running} ? SummaryTexts::tr("%1 went out of traffic")
                                         : exitsText(exits))
        .arg(subject);
}

SummaryTexts::SummaryTexts(const EventTrace &trace, const SummaryContext &context)
    : m_trace(trace)
    , m_titles(context.titles)
{
    if (!m_titles)
        return;
    const auto add = [this](const ServiceId &service) {
        const std::pair path(service.nameSpace, service.name);
        const bool isOnlyHome = m_homes.value(path, service.registry) == service.registry;
        m_homes.insert(path, isOnlyHome ? service.registry : RegistryId());
    };
    for (const TracedService &each : trace.services)
        add(each.id);
    for (const Row &row : context.verdict.rows)
        add(ServiceId::of(*row.instance));
}

/// The rows of the window are narrow, so they name a registry only where it is needed.
QString SummaryTexts::nameOf(const ServiceId &service) const
{
    if (!m_titles)
        return plainLine(servicePath(service));
    if (m_homes.value({service.nameSpace, service.name}) != service.registry)
        return m_titles->placeAndName(service);
    return plainLine(
        (service.nameSpace.split(u'/', Qt::SkipEmptyParts) << service.name).join(placeSeparator));
}

QString SummaryTexts::namesOf(const QList<ServiceId> &services, qsizetype maxNames) const
{
    if (services.size() > maxNames)
        return tr("%1 services").arg(services.size());
    QStringList names;
    for (const ServiceId &service : services)
        names += nameOf(service);
    return names.join(u", "_s);
}

QString SummaryTexts::instancesOf(const QList<ServiceId> &oneEach) const
{
    const qsizetype services = QSet(oneEach.begin(), oneEach.end()).size();
    const QString name = nameOf(oneEach.first());
    const QString count = QString::number(oneEach.size());
    return oneEach.size() == 1 ? tr("1 instance of %1").arg(name)
           : services == 1
               ? tr("%1 instances of %2").arg(count, name)
               : tr("%1 instances of %2 services").arg(count, QString::number(services));
}

QString SummaryTexts::instancesOf(const EventIndexes &events) const
{
    QList<ServiceId> services;
    for (const qsizetype i : events)
        services += m_trace.services[m_trace.events[i].service].id;
    return instancesOf(services);
}

QString SummaryTexts::within(const QString &text, const EventIndexes &events) const
{
    const QString length = events.size() > 1 ? lengthBetween(m_trace.events[events.first()].when,
                                                             m_trace.events[events.last()].when)
                                             : QString();
    return length.isEmpty() ? text : tr("%1 within %2").arg(text, length);
}

QString SummaryTexts::rollout(const Rollout &rollout) const
{
    const TracedEvent &first = m_trace.events[rollout.events.first()];
    const QString name = nameOf(m_trace.services[first.service].id);
    QString from = plainLine(rollout.former.join(u", "_s));
    if (std::ranges::all_of(rollout.former.first(), [](QChar c) { return c.isDigit(); }))
        from = tr("version %1").arg(from); // or it reads like a count
    const QString to = plainLine(rollout.version);
    if (rollout.updated < rollout.instances)
        return tr("%1 began to go from %2 to %3: %4 of %5 instances")
            .arg(name, from, to, QString::number(rollout.updated),
                 QString::number(rollout.instances));
    const QString length = lengthBetween(first.when, m_trace.events[rollout.events.last()].when);
    return length.isEmpty() ? tr("%1 went from %2 to %3").arg(name, from, to)
                            : tr("%1 went from %2 to %3 in %4").arg(name, from, to, length);
}

QString SummaryTexts::ownAction(const EventIndexes &events) const
{
    return ownChangeText(m_trace.events[events.first()].event->ownChange, instancesOf(events));
}

QString SummaryTexts::departures(const EventIndexes &events) const
{
    QSet<Exit> exits;
    for (const qsizetype i : events)
        exits.insert(observedExit(m_trace.events[i]));
    return within(departedText(instancesOf(events), exits), events);
}

QString SummaryTexts::lossesOf(const PastIncident &incident) const
{
    const Cause &cause = incident.cause;
    if (cause.members.isEmpty())
        return tr("%1 has no instance in traffic").arg(nameOf(incident.services.first().service));
    QSet<Exit> exits;
    bool hasLate = false;
    QList<ServiceId> services;
    for (qsizetype i = 0; i < cause.members.size(); ++i) { // those with an event come first
        const Exit exit = cause.members[i].exit;
        services += ServiceId::of(*cause.members[i].instance);
        const bool hasEvent = i < incident.events.size();
        hasLate |= !hasEvent && exit == Exit::Running;
        exits.insert(hasEvent              ? observedExit(m_trace.events[incident.events[i]])
                     : exit == Exit::Clean ? Exit::Unknown
                                           : exit);
    }
    if (cause.kind == Cause::Kind::Service)
        return departedText(instancesOf(services), exits);
    return hasLate ? tr("%1 missed heartbeats or expired").arg(cause.subject())
                   : departedText(cause.subject(), exits);
}

/// Whether its version was new to the service when the loop began.
bool SummaryTexts::followsDeploy(const PastIncident &loop) const
{
    if (loop.events.isEmpty() || loop.cause.where.isEmpty())
        return false;
    const TracedEvent &crash = m_trace.events[loop.events.first()];
    const TracedService &service = m_trace.services[crash.service];
    const auto hasVersion = [&](const PackedInstancePtr &each) {
        return versionOf(*each) == loop.cause.where;
    };
    const auto arrival = std::ranges::find_if(
        service.events, [&](qsizetype i) { return hasVersion(m_trace.events[i].instance); });
    return arrival != service.events.end() && !isGone(m_trace.events[*arrival].kind)
           && (arrival != service.events.begin() || !service.first.isEmpty())
           && std::ranges::none_of(service.first, hasVersion, &Row::instance)
           && m_trace.pause(*arrival, loop.events.first()) <= inMs(HealthRules::restartWindow);
}

QString SummaryTexts::title(const PastIncident &incident) const
{
    const Cause &cause = incident.cause;
    if (cause.kind != Cause::Kind::Restarts)
        return cause.isLoop() ? cause.evidence() : lossesOf(incident);
    const QString name = nameOf(incident.services.first().service);
    const QString count = QString::number(cause.count);
    return followsDeploy(incident) ? tr("%1 restarted %2 times after going to %3")
                                         .arg(name, count, plainLine(cause.where))
                                   : tr("%1 restarted %2 times").arg(name, count);
}

QString SummaryTexts::effect(const HistorySummary &summary, int missing) const
{
    if (summary.lastRestart.isExact())
        return tr("No restart since %1; the alarm ends within %2")
            .arg(summary.lastRestart.text(), wholeDurationText(HealthRules::restartWindow));
    enum Effect : quint8 { IsDown, StayedDown, WasDown, IsShort, WasShort };
    QMap<Effect, QList<ServiceId>> services;
    for (const AffectedService &each : summary.services) {
        const bool isAbsent = each.wasDown && each.cameBack.isNull();
        services[isAbsent       ? (each.isOngoing ? IsDown : StayedDown)
                 : each.wasDown ? WasDown
                                : (each.isOngoing ? IsShort : WasShort)] += each.service;
    }
    const auto phrase = [&summary](Effect effect, bool isOne) {
        const bool isAlarm = summary.isTrouble;
        switch (effect) {
        case IsDown:
            return isAlarm ? (isOne ? tr("%1 is down") : tr("%1 are down"))
                           : (isOne ? tr("%1 is gone") : tr("%1 are gone"));
        case StayedDown:
            return tr("%1 did not come back");
        case WasDown:
            return isAlarm ? (isOne ? tr("%1 was down") : tr("%1 were down"))
                           : (isOne ? tr("%1 was gone") : tr("%1 were gone"));
        case IsShort:
            return isAlarm ? (isOne ? tr("%1 is degraded") : tr("%1 are degraded"))
                           : (isOne ? tr("%1 is smaller") : tr("%1 are smaller"));
        case WasShort:
            break;
        }
        return isAlarm ? (isOne ? tr("%1 was degraded") : tr("%1 were degraded"))
                       : (isOne ? tr("%1 was smaller") : tr("%1 were smaller"));
    };
    QStringList parts;
    for (const auto &[effect, own] : keyValues(services)) {
        const bool isShort = effect >= IsShort;
        QString part = phrase(effect, own.size() == 1).arg(namesOf(own, isShort ? 1 : 2));
        parts += effect == WasDown && summary.cause.isLoop() ? tr("%1 at times").arg(part) : part;
    }
    if (missing > 0 && !summary.isOngoing && !services.contains(StayedDown))
        parts += missing == 1 ? tr("1 instance was not replaced")
                              : tr("%1 instances were not replaced").arg(missing);
    return parts.join(tr("; "));
}

QStringList SummaryTexts::background(const PastIncident &incident) const
{
    const Cause &cause = incident.cause;
    if (cause.kind == Cause::Kind::Restarts) {
        QSet<QString> addresses;
        for (const Lifetime &each : cause.members)
            addresses.insert(each.instance->host());
        return addresses.size() == 1 ? QStringList{tr("It was always the instance at %1.")
                                                       .arg(plainLine(*addresses.cbegin()))}
                                     : QStringList();
    }
    if (cause.kind >= Cause::Kind::Etcd || !cause.isConfirmed)
        return {};
    QStringList sentences{cause.kind == Cause::Kind::Host
                              ? tr("The host or its connection to etcd probably failed.")
                              : tr("Something that they share probably failed.")};
    std::set<std::chrono::milliseconds> ttls;
    for (const qsizetype i : incident.events) {
        if (const auto &ttl = m_trace.services[m_trace.events[i].service].ttl)
            ttls.insert(*ttl);
    }
    if (ttls.size() > 1 && *ttls.rbegin() - *ttls.begin() >= 5s)
        sentences += tr("The keys expired at different times, as their TTLs range from %1 to %2.")
                         .arg(wholeDurationText(*ttls.begin()), wholeDurationText(*ttls.rbegin()));
    return sentences;
}

QString SummaryTexts::withOutages(QString text, const QList<AffectedService> &services) const
{
    QList<ServiceId> down;
    QList<ServiceId> back;
    QString length;
    for (const AffectedService &each : services) {
        if (each.wasDown)
            (each.cameBack.isNull() ? down : back) += each.service;
        if (each.wasDown && !each.cameBack.isNull())
            length = lengthBetween(each.wentDown, each.cameBack);
    }
    if (!down.isEmpty())
        text = tr("%1; %2 went down").arg(text, namesOf(down, maxNamedServices));
    if (back.isEmpty())
        return text;
    const QString names = namesOf(back, maxNamedServices);
    return tr("%1; %2").arg(text, back.size() == 1 && !length.isEmpty()
                                      ? tr("%1 went down and came back after %2").arg(names, length)
                                      : tr("%1 went down and came back").arg(names));
}

QString SummaryTexts::currentCause(const Cause &cause) const
{
    return m_titles ? causeText(cause, *m_titles) : cause.text();
}

QString SummaryTexts::sentence(const PastIncident &incident) const
{
    const Cause &cause = incident.cause;
    if (cause.kind == Cause::Kind::Restarts)
        return tr("%1 restarted %2")
            .arg(nameOf(incident.services.first().service), cause.evidence());
    if (cause.isLoop())
        return cause.evidence();
    const bool isLone = cause.kind == Cause::Kind::Service;
    const bool hasLate = std::ranges::count(cause.members, Exit::Running, &Lifetime::exit) > 0;
    QString text = withOutages(isLone    ? within(lossesOf(incident), incident.events)
                               : hasLate ? lossesOf(incident)
                                         : cause.evidence(),
                               incident.services);
    const auto down = std::ranges::count(incident.services, true, &AffectedService::wasDown);
    if (const qsizetype rest = incident.services.size() - down; rest > 0 && !isLone)
        text = rest == 1 ? tr("%1; 1 service lost instances").arg(text)
                         : tr("%1; %2 services lost instances").arg(text, QString::number(rest));
    const QString length = incident.end >= 0 && incident.missing == 0 && !(isLone && down > 0)
                               ? lengthBetween(m_trace.events[incident.events.first()].when,
                                               m_trace.events[incident.end].when)
                               : QString();
    return length.isEmpty() ? text : tr("%1; recovered after %2").arg(text, length);
}

} // namespace EtcdRegistry
