// SPDX-License-Identifier: MIT
#include "model/history/incidents/summarytexts.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "holding/registrationtexts.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/base/durationtext.h"
#include "model/health/causes.h"
#include "model/rows/headline.h"

#include <set>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr qsizetype maxNamedServices = 3;

/// Empty: it is not known.
static QString lengthBetween(const Stamp &first, const Stamp &last)
{
    return lengthText(first.bounds(), last.bounds());
}

/// Running: the instance stayed registered.
static Exit observedExit(const TracedEvent &event)
{
    return !isGone(event.kind)                                               ? Exit::Running
           : event.instance->failure != FailureReason::None                  ? Exit::Failed
           : event.kind == Change::Kind::Expired                             ? Exit::Expired
           : event.kind == Change::Kind::Left && event.exit != Exit::Unknown ? Exit::Clean
                                                                             : Exit::Unknown;
}

static QString instanceCount(qsizetype count)
{
    return count == 1 ? SummaryTexts::tr("1 instance")
                      : SummaryTexts::tr("%1 instances").arg(count);
}

/// With the hosts, if there are few enough to name. "1 instance left on HOST" would be misread.
static QString departedText(const QString &subject, const QSet<Exit> &exits, QStringList hosts = {})
{
    hosts.removeDuplicates();
    hosts.sort();
    const bool namesHosts =
        !hosts.isEmpty() && hosts.size() <= maxNamedServices && !hosts.contains(QString());
    const QString text =
        (exits == QSet{Exit::Running}               ? SummaryTexts::tr("%1 went out of traffic")
         : exits == QSet{Exit::Clean} && namesHosts ? SummaryTexts::tr("%1 deregistered")
                                                    : exitsText(exits))
            .arg(subject);
    return namesHosts ? SummaryTexts::tr("%1 on %2").arg(text, hostsText(hosts)) : text;
}

SummaryTexts::SummaryTexts(const EventTrace &trace, const SummaryContext &context)
    : m_trace(trace)
    , m_titles(context.titles)
    , m_subject(context.subject)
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
    if (services == 1 && oneEach.first() == m_subject)
        return instanceCount(oneEach.size());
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

QString SummaryTexts::versionText(const ServiceChange &change, const QString &name) const
{
    const auto spell = [](const QStringList &versions) {
        const QString text = plainLine(versions.join(u", "_s));
        const bool isNumber =
            std::ranges::all_of(versions.value(0), [](QChar c) { return c.isDigit(); });
        return isNumber ? tr("version %1").arg(text) : text; // or it reads like a count
    };
    const QString version = spell({change.version});
    if (change.instances > 0 && change.remaining.isEmpty())
        return change.ended.isEmpty()
                   ? tr("%1: %2 started, on %3").arg(name, version, instanceCount(change.instances))
                   : tr("%1 went from %2 to %3, on %4")
                         .arg(name, spell(change.ended), plainLine(change.version),
                              instanceCount(change.instances));
    QString text;
    if (change.instances > 0) {
        text = tr("%1: %2 started beside %3, on %4 of %5 instances")
                   .arg(name, version, spell(change.remaining), QString::number(change.instances),
                        QString::number(change.after));
    } else {
        const QString length = lengthBetween(m_trace.events[change.appeared].when,
                                             m_trace.events[change.vanished].when);
        text = length.isEmpty() ? tr("%1: %2 ran for a time, on at most %3")
                                      .arg(name, version, instanceCount(change.most))
                                : tr("%1: %2 ran for %3, on at most %4")
                                      .arg(name, version, length, instanceCount(change.most));
        if (!change.remaining.isEmpty())
            text = (change.remaining.size() == 1 ? tr("%1; %2 remains") : tr("%1; %2 remain"))
                       .arg(text, spell(change.remaining));
    }
    return change.ended.isEmpty() ? text : tr("%1; %2 ended").arg(text, spell(change.ended));
}

QString SummaryTexts::change(const ServiceChange &change,
                             const std::vector<bool> &isExplained) const
{
    const QString name = nameOf(m_trace.services[m_trace.events[change.events.first()].service].id);
    const QString before = QString::number(change.before);
    const QString text =
        !change.version.isEmpty() ? versionText(change, name)
        : change.before != change.after
            ? tr("%1 went from %2 to %3").arg(name, before, instanceCount(change.after))
        : change.replaced == 0
            ? tr("%1 went from %2 to %3 and back").arg(name, before, instanceCount(change.most))
        : change.replaced == 1
            ? tr("%1: 1 instance was replaced").arg(name)
            : tr("%1: %2 instances were replaced").arg(name, QString::number(change.replaced));
    // A dead host and a deploy whose client never deregisters have the same events.
    QStringList hosts;
    QStringList failedOn;
    QSet<Exit> exits;
    for (const qsizetype i : change.events) {
        const Exit exit = observedExit(m_trace.events[i]);
        if (exit == Exit::Running || isExplained[i] || m_trace.events[i].isRoutine)
            continue;
        (provesFailure(exit) ? failedOn : hosts) += m_trace.events[i].event->instance->hostname;
        exits.insert(exit);
    }
    if (!failedOn.isEmpty())
        exits &= QSet{Exit::Expired, Exit::Failed};
    else if (!change.version.isEmpty() || hosts.isEmpty()
             || hosts.count(hosts.first()) < hosts.size() || hosts.first().isEmpty())
        return text;
    const QStringList &named = failedOn.isEmpty() ? hosts : failedOn;
    const bool areTheReplaced = change.before == change.after && named.size() == change.replaced;
    const QString subject = !areTheReplaced     ? instanceCount(named.size())
                            : named.size() == 1 ? tr("the former one")
                                                : tr("the former ones");
    return tr("%1; %2").arg(text, departedText(subject, exits, named));
}

QString SummaryTexts::ownAction(const EventIndexes &events) const
{
    return ownChangeText(m_trace.events[events.first()].action, instancesOf(events));
}

QString SummaryTexts::conditionText(const PastIncident &incident) const
{
    const QList<Lifetime> &members = incident.cause.members;
    const QString subject =
        instancesOf(QList<ServiceId>(members.size(), incident.services.first().service));
    const bool isOne = members.size() == 1;
    if (incident.conditions.testAnyFlags({Reason::Failed, Reason::Busy})) {
        QStringList reports;
        for (const Lifetime &each : members)
            reports += plainLine(drainReason(*each.instance));
        reports.removeAll(QString());
        reports.removeDuplicates();
        return tr("%1 reported: %2").arg(subject, reports.mid(0, maxNamedServices).join(u", "_s));
    }
    if (incident.conditions.testFlag(Reason::Broken))
        return (isOne ? tr("%1 was broken") : tr("%1 were broken")).arg(subject);
    return (isOne ? tr("%1 was not usable") : tr("%1 were not usable")).arg(subject);
}

QString SummaryTexts::lossesOf(const PastIncident &incident) const
{
    const Cause &cause = incident.cause;
    if (incident.conditions)
        return conditionText(incident);
    if (cause.members.isEmpty())
        return tr("%1 has no instance in traffic").arg(nameOf(incident.services.first().service));
    QSet<Exit> exits;
    bool hasLate = false;
    QList<ServiceId> services;
    QStringList hosts;
    for (qsizetype i = 0; i < cause.members.size(); ++i) { // those with an event come first
        const Exit exit = cause.members[i].exit;
        services += ServiceId::of(*cause.members[i].instance);
        hosts += cause.members[i].instance->hostname();
        const bool hasEvent = i < incident.events.size();
        hasLate |= !hasEvent && exit == Exit::Running;
        exits.insert(hasEvent              ? observedExit(m_trace.events[incident.events[i]])
                     : exit == Exit::Clean ? Exit::Unknown
                                           : exit);
    }
    if (cause.kind == Cause::Kind::Service) {
        const auto isOwnAction = [&](qsizetype i) {
            const OwnChange action = m_trace.events[i].action;
            return action != OwnChange::None
                   && action == m_trace.events[incident.events.first()].action;
        };
        if (std::ranges::count_if(incident.events, isOwnAction) == cause.members.size())
            return ownAction(incident.events);
        const QString text = departedText(instancesOf(services), exits, hosts);
        const auto isByCheck = [](const Lifetime &each) {
            return each.instance->failure == FailureReason::Check;
        };
        return std::ranges::all_of(cause.members, isByCheck)
                   ? tr("%1, by the health check").arg(text)
                   : text;
    }
    if (hasLate && cause.kind < Cause::Kind::Etcd && incident.events.size() > 1) {
        Cause lost = cause; // without those whose keys have outlasted it
        lost.members.resize(incident.events.size());
        countNeighbours(lost);
        exits.remove(Exit::Running);
        return departedText(lost.subject(), exits);
    }
    return hasLate ? (exits.contains(Exit::Unknown) ? tr("%1 missed heartbeats or lost their keys")
                                                    : tr("%1 missed heartbeats or expired"))
                         .arg(cause.subject())
                   : departedText(cause.subject(), exits);
}

/// Whether its version was new to the service when the loop began.
bool SummaryTexts::followsDeploy(const PastIncident &loop,
                                 const QList<ServiceChange> &versions) const
{
    const qsizetype crash = loop.events.value(0, -1);
    return crash >= 0 && std::ranges::any_of(versions, [&](const ServiceChange &each) {
               return each.appeared < crash
                      && m_trace.events[each.appeared].service == m_trace.events[crash].service
                      && each.version == loop.cause.where
                      && each.remaining.size() + each.ended.size() > 0
                      && m_trace.pause(each.appeared, crash) <= inMs(HealthRules::restartWindow);
           });
}

QString SummaryTexts::title(const PastIncident &incident,
                            const QList<ServiceChange> &versions) const
{
    const Cause &cause = incident.cause;
    if (cause.kind != Cause::Kind::Restarts)
        return cause.isLoop() ? cause.evidence() : lossesOf(incident);
    const QString name = nameOf(incident.services.first().service);
    const QString count = QString::number(cause.count);
    return followsDeploy(incident, versions) ? tr("%1 restarted %2 times after going to %3")
                                                   .arg(name, count, plainLine(cause.where))
                                             : tr("%1 restarted %2 times").arg(name, count);
}

QString SummaryTexts::effect(const HistorySummary &summary, int missing, bool isBrief) const
{
    if (summary.isAccepted && !isBrief)
        return tr("Accepted as normal");
    if (summary.lastRestart.isExact() && !isBrief)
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
    const bool hasUnproven = cause.placeSize > cause.members.size() - cause.neighbours;
    QStringList sentences{
        hasUnproven ? tr(
            "The other keys there had longer TTLs, so it is not known whether their processes ran.")
        : cause.kind == Cause::Kind::Host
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

QString SummaryTexts::sentence(const PastIncident &incident, const HistorySummary &summary) const
{
    const Cause &cause = incident.cause;
    if (cause.isLoop()) {
        const QString loop =
            cause.kind == Cause::Kind::Restarts
                ? tr("%1 restarted %2")
                      .arg(nameOf(incident.services.first().service), cause.evidence())
                : cause.evidence();
        return incident.services.first().wasDown ? tr("%1; %2").arg(loop, effect(summary, 0, true))
                                                 : loop;
    }
    const bool isLone = cause.kind == Cause::Kind::Service;
    const bool hasLate = std::ranges::count(cause.members, Exit::Running, &Lifetime::exit) > 0;
    QString text = isLone    ? within(summary.title, incident.events)
                   : hasLate ? summary.title
                             : cause.evidence();
    if (const QDateTime heartbeat = summary.lastHeartbeat();
        heartbeat.isValid() && summary.when.isExact())
        text = (cause.members.size() == 1 ? tr("%1, after %2 without a heartbeat")
                                          : tr("%1, the first after %2 without a heartbeat"))
                   .arg(text, lengthText({heartbeat, heartbeat}, summary.when));
    text = withOutages(text, incident.services);
    const auto down = std::ranges::count(incident.services, true, &AffectedService::wasDown);
    if (const qsizetype rest = incident.services.size() - down; rest > 0 && !isLone)
        text = rest == 1 ? tr("%1; 1 service lost instances").arg(text)
                         : tr("%1; %2 services lost instances").arg(text, QString::number(rest));
    const QString length = incident.end >= 0 && !incident.events.isEmpty() && incident.missing == 0
                                   && !(isLone && down > 0)
                               ? lengthBetween(m_trace.events[incident.events.first()].when,
                                               m_trace.events[incident.end].when)
                               : QString();
    return length.isEmpty() ? text : tr("%1; recovered after %2").arg(text, length);
}

} // namespace EtcdRegistry
