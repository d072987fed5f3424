// SPDX-License-Identifier: MIT
#include "model/rows/verdict.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct CauseText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Cause)
};

static QString firstNames(const QStringList &names, qsizetype maxNames)
{
    const QString text = names.mid(0, maxNames).join(CauseText::tr(", "));
    return names.size() > maxNames
               ? CauseText::tr("%1 and %2 more").arg(text, QString::number(names.size() - maxNames))
               : text;
}

QString hostsText(const QStringList &hosts)
{
    return plainLine(firstNames(hosts, 3));
}

static QString causeServiceNames(const QList<ServiceId> &services,
                                 const std::function<QString(const ServiceId &)> &nameOf)
{
    QStringList names;
    for (const ServiceId &id : services)
        names += nameOf
                     ? nameOf(id)
                     : plainLine(id.nameSpace.isEmpty() ? id.name : id.nameSpace + u'/' + id.name);
    return firstNames(names, 5);
}

/// The bounds of all departures, and whether each has a time.
static std::pair<Stamp, bool> departureRange(const QList<Lifetime> &members)
{
    std::optional<Stamp> range;
    bool isExact = true;
    for (const Lifetime &each : members) {
        if (each.exit == Exit::Running)
            continue;
        const Stamp known = range.value_or(each.ended);
        range = Stamp{0, std::min(known.earliest, each.ended.earliest),
                      std::max(known.latest, each.ended.latest)};
        isExact &= each.ended.isExact();
    }
    return {range.value_or(Stamp()), range && isExact};
}

QString exitsText(const QSet<Exit> &exits)
{
    using enum Exit;
    if (!exits.contains(Failed))
        return exits == QSet{Expired} ? CauseText::tr("%1 expired")
               : exits == QSet{Clean} ? CauseText::tr("%1 left")
                                      : CauseText::tr("%1 left or expired");
    return exits == QSet{Failed}            ? CauseText::tr("%1 failed")
           : exits == QSet{Failed, Expired} ? CauseText::tr("%1 failed or expired")
                                            : CauseText::tr("%1 failed, left or expired");
}

QSet<Exit> exitsOf(const QList<Lifetime> &departures)
{
    QSet<Exit> exits;
    for (const Lifetime &each : departures)
        exits.insert(each.exit);
    return exits;
}

TimeBounds Cause::when() const
{
    const auto [range, isExact] = departureRange(members);
    return Stamp{0, range.earliest, isExact ? range.earliest : range.latest}.bounds();
}

QString Cause::kindWord() const
{
    return std::array{"host"_L1, "subnet"_L1, "field"_L1, "etcd"_L1, "restarts"_L1, "service"_L1}
        .at(size_t(kind));
}

QString Cause::subject() const
{
    const QString size = QString::number(members.size());
    const QString place = plainLine(where);
    if (isElection)
        return members.size() == 1
                   ? CauseText::tr("After etcd elected a new leader, 1 instance")
                   : CauseText::tr("After etcd elected a new leader, %1 instances").arg(size);
    if (kind == Kind::Etcd)
        return count > 0 ? CauseText::tr("%1 of the %2 instances in etcd").arg(size).arg(count)
                         : CauseText::tr("After etcd was unavailable, %1 instances").arg(size);
    const QString own = QString::number(members.size() - neighbours);
    const QString share = placeSize > members.size() - neighbours
                              ? CauseText::tr("%1 of %2 instances").arg(own).arg(placeSize)
                              : CauseText::tr("All %1 instances").arg(own);
    const QString there = (kind == Kind::Host     ? CauseText::tr("%1 on %2")
                           : kind == Kind::Subnet ? CauseText::tr("%1 in %2")
                                                  : CauseText::tr("%1 with %2"))
                              .arg(share, place);
    return neighbours == 0 ? there
                           : CauseText::tr("%1 and %2 more on their hosts")
                                 .arg(there, QString::number(neighbours));
}

QString Cause::evidence() const
{
    auto [range, isExact] = departureRange(members);
    if (kind == Kind::Restarts) { // a process registers again before its key expires
        const auto startOf = [](const Lifetime &each) { return each.began.revision; };
        const qint64 original = startOf(std::ranges::min(members, {}, startOf));
        for (const Lifetime &each : members) {
            if (each.began.isExact() && startOf(each) != original)
                range = {0, std::min(range.earliest, each.began.latest),
                         std::max(range.latest, each.began.latest)};
        }
    }
    const QString length = wholeDurationText(std::max(
        1s, std::chrono::ceil<std::chrono::seconds>(1ms * (range.latest - range.earliest))));
    const QString place = plainLine(where);
    if (kind == Kind::Restarts) {
        const QString times = isExact ? CauseText::tr("%1 times in %2").arg(count).arg(length)
                                      : CauseText::tr("%1 times").arg(count);
        return place.isEmpty() ? times : CauseText::tr("%1, all %2").arg(times, place);
    }
    if (isLoop())
        return CauseText::tr("%1 dropped out %2 times").arg(place, QString::number(count));
    if (const auto late = std::ranges::count(members, Exit::Running, &Lifetime::exit); late > 0)
        return (late == members.size() ? CauseText::tr("%1 are late")
                                       : CauseText::tr("%1 are late or gone"))
            .arg(subject());
    if (!isConfirmed)
        return CauseText::tr("%1 are gone").arg(subject());
    const QString gone = exitsText(exitsOf(members)).arg(subject());
    return isExact && members.size() > 1 ? CauseText::tr("%1 within %2").arg(gone, length) : gone;
}

QString Cause::text(const std::function<QString(const ServiceId &)> &nameOf) const
{
    if (kind == Kind::Restarts)
        return (down.isEmpty() || !isConfirmed
                    ? CauseText::tr("%1 is restarting: %2.")
                    : CauseText::tr("%1 is restarting: %2. It is down now."))
            .arg(causeServiceNames(down + degraded, nameOf), evidence());
    QString facts = evidence();
    if (const TimeBounds time = when();
        std::ranges::count(members, Exit::Running, &Lifetime::exit) == 0)
        facts = (time.isExact() ? CauseText::tr("%1, at %2") : CauseText::tr("%1, %2"))
                    .arg(facts, time.text());
    if (!isConfirmed)
        return CauseText::tr("%1. Services gone: %2; smaller: %3.")
            .arg(facts, QString::number(down.size()), QString::number(degraded.size()));
    QStringList effects;
    if (!down.isEmpty())
        effects += (down.size() == 1 ? CauseText::tr("%1 is down") : CauseText::tr("%1 are down"))
                       .arg(causeServiceNames(down, nameOf));
    if (degraded.size() > 1 && kind != Kind::Etcd)
        effects += CauseText::tr("%1 services are degraded").arg(degraded.size());
    else if (!degraded.isEmpty())
        effects += (degraded.size() == 1 ? CauseText::tr("%1 is degraded")
                                         : CauseText::tr("%1 are degraded"))
                       .arg(causeServiceNames(degraded, nameOf));
    const auto staysAway = [](const ServiceId &id) { return mayStayUnregistered(id.registry); };
    return (kind == Kind::Etcd && std::ranges::any_of(down + degraded, staysAway)
                ? CauseText::tr("%1. %2. Restart the processes that did not register again.")
                : CauseText::tr("%1. %2."))
        .arg(facts, effects.join(CauseText::tr("; ")));
}

} // namespace EtcdRegistry
