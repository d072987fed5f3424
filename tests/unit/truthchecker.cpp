// SPDX-License-Identifier: MIT
#include "truthchecker.h"

#include "model/rows/servicestate.h"

#include <QRegularExpression>

namespace EtcdRegistry::Truth {

using namespace Qt::StringLiterals;

static bool isFailure(Why why)
{
    return why == Why::Crashed || why == Why::CheckFailed || why == Why::PowerLoss
           || why == Why::Etcd;
}

void Checker::require(bool isTrue, const Statement &statement, const char *fault)
{
    if (const QString line = u"%1: %2"_s.arg(QLatin1StringView(fault), statement.text);
        !isTrue && !falsehoods.contains(line))
        falsehoods += line;
}

void Checker::expect(bool isSaid, const QString &what)
{
    if (!isSaid)
        omissions += what;
}

Checker::Bounds Checker::boundsOf(const QJsonObject &json, const QString &name) const
{
    const auto secondOf = [&](const QString &field, int otherwise) {
        const QDateTime time = QDateTime::fromString(json[field].toString(), Qt::ISODateWithMs);
        return time.isValid() ? m_world.observer.secondOf(time.toMSecsSinceEpoch()) : otherwise;
    };
    return {secondOf(name, secondOf(name + "Earliest"_L1, Bounds().earliest)),
            secondOf(name, secondOf(name + "Latest"_L1, Bounds().latest))};
}

int Checker::serviceNamed(const QString &name) const
{
    return int(
        std::ranges::find(m_world.services, name, [](const Service &each) { return each.id.name; })
        - m_world.services.begin());
}

const Registration *Checker::findKey(const QString &key, Bounds ended) const
{
    const Registration *found = nullptr;
    for (const Registration &each : m_world.registrations) {
        if (each.key == key && each.ended && ended.contains(*each.ended))
            found = &each;
    }
    return found;
}

const Registration *Checker::findRunning(const QString &key, int second) const
{
    const Registration *found = nullptr;
    for (const Registration &each : m_world.registrations) {
        if (each.key == key && (!found || each.began <= second))
            found = &each;
    }
    return found;
}

QList<Fault> Checker::faultsOf(std::initializer_list<Fault::Kind> kinds, int from, int to) const
{
    QList<Fault> found = m_world.faults;
    found.removeIf([&](const Fault &each) {
        return std::ranges::count(kinds, each.kind) == 0 || each.began > to || each.ended < from;
    });
    return found;
}

bool Checker::wasBlind(int from, int to) const
{
    return !faultsOf({Fault::Kind::Blindness}, from, to).isEmpty();
}

bool Checker::wasServed(int service, int second) const
{
    // Up to two of an unhealthy service's instances take no traffic.
    const auto unhealthy = std::ranges::count(faultsOf({Fault::Kind::Unhealthy}, second, second),
                                              service, &Fault::subject);
    return m_world.registeredAt(service, second).size() > 2 * unhealthy;
}

/// Whether its end left its service with fewer keys than it began with, for more than a moment.
bool Checker::wasShort(const Registration &key) const
{
    const int service = m_world.ownerOf(key).service;
    const int size = m_world.services.at(service).size;
    return m_world.registeredAt(service, *key.ended).size() < size
           && m_world.registeredAt(service, *key.ended + 2).size() < size;
}

Checker::Statement Checker::read(const QJsonObject &json)
{
    Statement row{.json = json,
                  .text = json["text"_L1].toString(),
                  .title = json["title"_L1].toString(),
                  .kind = json["cause"_L1]["kind"_L1].toString(),
                  .where = json["cause"_L1]["where"_L1].toString(),
                  .isIncident = json["type"_L1] == "incident"_L1,
                  .began = boundsOf(json, u"began"_s),
                  .ended = boundsOf(json, u"ended"_s)};
    for (const QJsonArray all = json["services"_L1].toArray(); const auto &each : all)
        row.services += serviceNamed(each["name"_L1].toString());
    for (const QJsonArray all = json["instances"_L1].toArray(); const auto &each : all) {
        const QString state = each["state"_L1].toString();
        if (state == "registered"_L1) {
            row.registered += findRunning(each["key"_L1].toString(), row.began.latest);
            continue;
        }
        const Registration *key =
            findKey(each["key"_L1].toString(), boundsOf(each.toObject(), u"ended"_s));
        require(key != nullptr, row, "no key ended at that time");
        if (!key)
            continue;
        row.lost += key;
        require(state != "expired"_L1 || key->ending == Change::Kind::Expired, row, "not expired");
        require(state != "left"_L1 || key->ending == Change::Kind::Left, row, "it did not leave");
        require(state != "failed"_L1 || key->why == Why::CheckFailed, row, "it did not fail");
    }
    return row;
}

void Checker::checkPlace(const Statement &statement)
{
    const auto isThere = [&](const Registration &key) {
        const Process &process = m_world.ownerOf(key);
        const QString host = World::hostName(process.host);
        const Service &service = m_world.services.at(process.service);
        return statement.where == host || statement.where == host.section(u'.', 0, 2) + ".0/24"_L1
               || (service.hasZones
                   && statement.where == "zone="_L1 + World::zoneName(process.host))
               || statement.where == "version="_L1 + m_world.versionName(process)
               || (process.service == World::database && statement.where.startsWith("state="_L1));
    };
    const Keys members = statement.lost + statement.registered;
    const auto there =
        std::ranges::count_if(members, [&](const Registration *each) { return isThere(*each); });
    static const QRegularExpression counts(uR"(^(?:All (\d+)|(\d+) of (\d+)) instances)"_s);
    const QRegularExpressionMatch match = counts.match(statement.title);
    if (!match.hasMatch() || statement.lost.isEmpty())
        return;
    const bool saysAll = match.hasCaptured(1);
    const auto lostThere = std::ranges::count_if(
        statement.lost, [&](const Registration *each) { return isThere(*each); });
    const int said = match.captured(saysAll ? 1 : 2).toInt();
    require(said
                == (statement.title.contains(" late"_L1) || statement.title.contains("missed"_L1)
                        ? there
                        : lostThere),
            statement, "wrong count");
    const auto endOf = [](const Registration *each) { return *each->ended; };
    const int first = endOf(std::ranges::min(statement.lost, {}, endOf));
    const int last = endOf(std::ranges::max(statement.lost, {}, endOf));
    const bool hasSurvivor =
        std::ranges::any_of(m_world.registrations, [&](const Registration &key) {
            const Process &process = m_world.ownerOf(key);
            return isThere(key) && key.began < first - 100 && key.ended.value_or(last + 1) > last
                   && !members.contains(&key) && process.started < first - 100
                   && (process.end == Why::Running || process.ended > last);
        });
    require(!saysAll || !hasSurvivor, statement, "another instance there ran on");
    const QJsonArray background = statement.json["background"_L1].toArray();
    require(!hasSurvivor || !background.first().toString().contains("probably"_L1), statement,
            "the place did not fail");
    // A key that had expired while its neighbours still renewed dates the incident too early.
    const auto renewedLater = [&](const Registration *each) {
        return each->why == Why::PowerLoss && each->lastBeat > first
               && !wasBlind(*each->ended, *each->ended);
    };
    if (statement.kind == "host"_L1 && statement.began.isExact()
        && std::ranges::min(statement.lost, {}, endOf)->why == Why::Crashed)
        require(std::ranges::none_of(statement.lost, renewedLater), statement,
                "an earlier crash is included");
}

void Checker::checkEtcdCause(const Statement &statement)
{
    using enum Fault::Kind;
    for (const Registration *key : statement.lost) {
        const int end = *key->ended;
        if (statement.title.startsWith("After etcd was unavailable"_L1))
            require(!faultsOf({Stall}, end - 150, end + 60).isEmpty(), statement,
                    "etcd was available");
        if (!statement.title.startsWith("After etcd elected"_L1))
            continue;
        const QList<Fault> elections = faultsOf({Election, FrozenLeader}, end - 200, end + 10);
        require(!elections.isEmpty() || wasBlind(end, end), statement, "there was no election");
        // Members are polled, so the time of an election is known only within some seconds.
        constexpr int polling = 8;
        const auto mayHaveCausedIt = [&](const Fault &each) {
            return key->lastBeat <= each.ended + polling
                   || wasBlind(each.began, each.ended + polling);
        };
        require(key->why == Why::Etcd || elections.isEmpty()
                    || std::ranges::any_of(elections, mayHaveCausedIt),
                statement, "it was renewed after the election");
    }
    if (statement.title.contains("instances in etcd"_L1))
        require(std::ranges::all_of(statement.lost,
                                    [](const Registration *each) {
                                        return each->ending != Change::Kind::Left
                                               || isFailure(each->why);
                                    }),
                statement, "they stopped as planned");
}

void Checker::checkCause(const Statement &statement)
{
    require(!statement.title.contains(" went from "_L1), statement, "a change is the cause");
    if (statement.kind == "etcd"_L1)
        checkEtcdCause(statement);
    else if (statement.kind != "service"_L1 && statement.kind != "restarts"_L1)
        checkPlace(statement);
    static const QRegularExpression restarts(uR"(restarted (\d+) times)"_s);
    if (const QRegularExpressionMatch match = restarts.match(statement.title); match.hasMatch()) {
        const int service = statement.services.first();
        const auto starts =
            std::ranges::count_if(m_world.registrations, [&](const Registration &each) {
                return m_world.ownerOf(each).service == service && each.began >= 0;
            });
        require(match.captured(1).toInt() <= starts, statement, "too many restarts");
    }
}

void Checker::checkEffects(const Statement &statement)
{
    bool wasAnyDown = false;
    for (const QJsonArray all = statement.json["services"_L1].toArray(); const auto &each : all) {
        if (!each["down"_L1].toBool())
            continue;
        wasAnyDown = true;
        const int service = serviceNamed(each["name"_L1].toString());
        const Bounds down = boundsOf(each.toObject(), u"wentDown"_s);
        const Bounds back = boundsOf(each.toObject(), u"cameBack"_s);
        const auto isNear = [&](const Registration *key) {
            return m_world.ownerOf(*key).service == service && key->ended == down.latest;
        };
        const auto last = std::ranges::find_if(statement.lost, isNear);
        if (!down.isExact() || last == statement.lost.end())
            continue;
        // Within one second, the order is not known.
        const Keys keys = m_world.registeredAt(service, down.latest);
        require(!wasServed(service, down.latest)
                    || std::ranges::all_of(
                        keys, [&](const Registration *key) { return key->began == down.latest; }),
                statement, "it was not down");
        require(!back.isExact() || !m_world.registeredAt(service, back.latest).isEmpty(), statement,
                "it had not come back");
        const auto ranUntilThen = [&](const Registration *key) {
            return isNear(key) && key->ending != Change::Kind::Expired;
        };
        if (std::ranges::any_of(statement.lost, ranUntilThen) || (*last)->why == Why::Etcd
            || statement.kind == "etcd"_L1)
            continue;
        const Bounds beat = boundsOf(each.toObject(), u"lastHeartbeat"_s);
        require(std::ranges::any_of(statement.lost,
                                    [&](const Registration *key) {
                                        return beat.isExact()
                                               && (key->lastBeat == beat.latest
                                                   || key->ended == beat.latest);
                                    })
                    || wasBlind(down.latest - 90, down.latest),
                statement, "the outage began a TTL earlier");
    }
    const auto wasPlanned = [](const Registration *key) {
        return key->why == Why::Stopped || key->why == Why::Removed;
    };
    require(wasAnyDown || statement.lost.isEmpty() || !statement.json["confirmed"_L1].toBool()
                || !statement.registered.isEmpty()
                || !std::ranges::all_of(statement.lost, wasPlanned),
            statement, "nothing failed");
}

void Checker::checkNotedIncident(const Statement &statement)
{
    using enum Fault::Kind;
    const auto faults = [&](std::initializer_list<Fault::Kind> kinds) {
        constexpr int polling = 5;
        return faultsOf(kinds, statement.began.earliest - polling, statement.began.latest);
    };
    if (statement.title.startsWith("etcd was unreachable"_L1))
        require(!faults({Stall}).isEmpty(), statement, "only the link was cut");
    if (statement.title.startsWith("etcd member"_L1))
        require(std::ranges::any_of(faults({DeadMember}),
                                    [&](const Fault &each) {
                                        return statement.title.contains(
                                            World::memberName(each.subject));
                                    }),
                statement, "the member was healthy");
    if (statement.title.endsWith("db had no leader"_L1))
        require(!faults({NoLeader, Unhealthy}).isEmpty(), statement, "it had a leader");
}

/// Whether events cannot tell this planned stop from what its host or etcd did at about that time.
bool Checker::looksLikeALoss(const Registration &key) const
{
    const int end = *key.ended;
    const auto wasRevokedThen = [end](const Registration &each) {
        return each.why == Why::Etcd && each.ending == Change::Kind::Left
               && std::abs(*each.ended - end) <= 2;
    };
    if (!wasBlind(end, end))
        return std::ranges::any_of(m_world.registrations, wasRevokedThen);
    const auto isInSameGap = [&](const Fault &stall) {
        int second = std::min(end, stall.began);
        while (second < std::max(end, stall.began) && wasBlind(second, second))
            ++second;
        return second == std::max(end, stall.began);
    };
    return std::ranges::any_of(faultsOf({Fault::Kind::Stall}, end - 90, end + 90), isInSameGap)
           || std::ranges::count(faultsOf({Fault::Kind::Host}, end, end + 90),
                                 m_world.ownerOf(key).host, &Fault::subject)
                  > 0;
}

void Checker::checkStatus()
{
    const RowsUpdate &verdict = m_world.observer.verdict();
    for (const Cause &cause : verdict.causes) {
        if (cause.isLoop() || !cause.isConfirmed)
            continue;
        Statement statement{.text = "status: "_L1 + cause.subject(),
                            .title = cause.evidence(),
                            .kind = cause.kindWord(),
                            .where = cause.where,
                            .isIncident = true};
        for (const Lifetime &each : cause.members) {
            const Bounds ended{m_world.observer.secondOf(each.ended.earliest),
                               m_world.observer.secondOf(each.ended.latest)};
            if (each.exit == Exit::Running)
                statement.registered += findRunning(each.instance->key(), m_world.now);
            else if (const Registration *key = findKey(each.instance->key(), ended))
                statement.lost += key;
        }
        checkCause(statement);
    }
    for (const ServiceCounts &each : verdict.services) {
        const int service = serviceNamed(each.service);
        const Statement statement{.text = "status: "_L1 + each.service + u' '
                                          + stateWord(stateOf(each))};
        if (stateOf(each) == ServiceState::Down)
            require(!wasServed(service, m_world.now), statement, "it is not down");
        const bool isShort =
            m_world.registeredAt(service, m_world.now).size() < m_world.services.at(service).size;
        const auto wasLost = [&](const Registration &key) {
            const Process &process = m_world.ownerOf(key);
            if (process.service != service || !key.ended)
                return false;
            if (key.why == Why::Stopped || key.why == Why::Removed)
                return looksLikeALoss(key);
            const bool wasExtra = process.version == 2 && key.why == Why::Crashed
                                  && key.began >= *key.ended - 110 && !wasShort(key);
            return !wasExtra || isShort;
        };
        if (each.counts.shortServices > 0 && each.reasons == Reason::Lost)
            require(std::ranges::any_of(m_world.registrations, wasLost), statement,
                    "it has lost nothing that it needs");
        const QString words = noteTexts(each).join(u' ') + evidenceText(each);
        for (int host = 0; host < World::hosts; ++host) {
            if (words.contains(World::hostName(host)) || words.contains(" more"_L1))
                m_notes.insert(each.service + u' ' + World::hostName(host));
        }
    }
}

void Checker::expectLosses(const QList<Statement> &rows)
{
    for (const Registration &key : m_world.registrations) {
        const Process &process = m_world.ownerOf(key);
        if (!key.ended || key.wasTakenOver || wasBlind(*key.ended - 1, *key.ended + 3))
            continue;
        const int end = *key.ended;
        const QString name = m_world.services.at(process.service).id.name;
        const QString host = World::hostName(process.host);
        const QString what = u"%1 on %2 at %3"_s.arg(name, host).arg(end);
        const auto isListed = [&](const auto &test) {
            return std::ranges::any_of(
                rows, [&](const Statement &row) { return row.lost.contains(&key) && test(row); });
        };
        const auto namesHost = [&](const Statement &row) {
            return row.text.contains(host) || row.lost.size() > 1
                   || (row.isIncident && row.kind != "service"_L1);
        };
        if (isFailure(key.why) && wasShort(key) && key.began < 0)
            expect(isListed([](const Statement &row) { return row.isIncident; }),
                   "no incident: "_L1 + what);
        if (isFailure(key.why) && key.why != Why::Etcd)
            expect(isListed(namesHost), "no host: "_L1 + what);
        if ((key.why == Why::Crashed || key.why == Why::PowerLoss) && key.began < 0
            && std::ranges::all_of(
                m_world.registeredAt(process.service, end),
                [&](const Registration *each) { return m_world.ownerOf(*each).version == 1; }))
            expect(isListed([](const Statement &row) { return row.isIncident; })
                       || m_notes.contains(name + u' ' + host),
                   "no note: "_L1 + what);
        if (key.why == Why::Removed)
            expect(
                isListed([](const Statement &row) { return row.text.contains("by this app"_L1); }),
                "not ours: "_L1 + what);
        const auto saysDown = [&](const Statement &row) {
            return row.isIncident && row.began.earliest <= end && row.ended.latest >= end
                   && row.text.contains("down"_L1)
                   && std::ranges::any_of(row.json["services"_L1].toArray(), [&](const auto &each) {
                          return each["name"_L1] == name && each["down"_L1].toBool();
                      });
        };
        constexpr int restart = 12;
        if (key.why != Why::Removed && key.began < 0 && !wasBlind(end, end + restart)
            && std::ranges::none_of(
                std::array{0, restart / 3, restart * 2 / 3, restart}, [&](int later) {
                    return !m_world.registeredAt(process.service, end + later).isEmpty();
                }))
            expect(std::ranges::any_of(rows, saysDown), "not down: "_L1 + what);
    }
}

/// The keys that one fault has cost, of services that were short of them, belong together.
void Checker::expectOneIncident(const QList<Statement> &rows, const Fault &fault)
{
    const bool isPlace = fault.kind == Fault::Kind::Host || fault.kind == Fault::Kind::Zone;
    Keys keys;
    QSet<int> services;
    for (const Registration &key : m_world.registrations) {
        const Process &process = m_world.ownerOf(key);
        const int place =
            fault.kind == Fault::Kind::Zone ? process.host % World::zones : process.host;
        constexpr int aftermath = 16;
        const bool isItsLoss = isPlace ? key.why == Why::PowerLoss && process.ended == fault.began
                                             && place == fault.subject && key.ended < fault.ended
                                       : key.why == Why::Etcd && key.ended >= fault.began
                                             && key.ended <= fault.ended + aftermath;
        const bool isHidden =
            isItsLoss && key.instance->api == Api::V2 && wasBlind(*key.ended, *key.ended);
        if (isItsLoss && !isHidden && !key.wasTakenOver && wasShort(key)) {
            keys += &key;
            services += process.service;
        }
    }
    const auto hasAll = [&](const Statement &row) {
        return row.isIncident && row.kind != "service"_L1 && (row.kind == "etcd"_L1) != isPlace
               && std::ranges::all_of(
                   keys, [&](const Registration *key) { return row.lost.contains(key); });
    };
    if (services.size() > 1)
        expect(std::ranges::any_of(rows, hasAll),
               u"not one incident: fault %1 of %2 at %3"_s.arg(int(fault.kind))
                   .arg(fault.subject)
                   .arg(fault.began));
}

void Checker::expectFaults(const QList<Statement> &rows)
{
    using enum Fault::Kind;
    for (const Fault &fault : m_world.faults) {
        const auto isMentioned = [&](const QString &words) {
            return std::ranges::any_of(rows, [&](const Statement &row) {
                return row.isIncident && row.began.earliest <= fault.ended
                       && row.ended.latest >= fault.began
                       && (row.title.contains(words)
                           || row.json["background"_L1]
                                  .toVariant()
                                  .toStringList()
                                  .join(u' ')
                                  .contains(words));
            });
        };
        constexpr int brief = 14;
        const bool isLong =
            fault.ended - fault.began > brief && !wasBlind(fault.began, fault.began + brief);
        if (fault.kind == Host && !faultsOf({Zone}, fault.began, fault.began).isEmpty())
            continue;
        if (fault.kind <= Stall)
            expectOneIncident(rows, fault);
        else if (fault.kind == DeadMember && isLong)
            expect(isMentioned(World::memberName(fault.subject)), u"no dead member"_s);
        else if (fault.kind == NoLeader && isLong
                 && !m_world.registeredAt(World::database, fault.began + brief).isEmpty())
            expect(isMentioned(u"db had no leader"_s), u"no lost leader"_s);
        else if (fault.kind == Unhealthy && isLong)
            expect(isMentioned(m_world.services.at(fault.subject).id.name + u' '),
                   u"no unhealthy instance"_s);
    }
}

void Checker::checkHistory(const QJsonArray &rows)
{
    QList<Statement> all;
    for (const auto &each : rows) {
        const Statement &row = all.emplaceBack(read(each.toObject()));
        require(row.began.earliest <= row.ended.latest, row, "it ends before it begins");
        if (!row.isIncident) {
            checkChange(row);
        } else if (row.lost.isEmpty()) {
            checkNotedIncident(row);
        } else {
            checkCause(row);
            checkEffects(row);
        }
    }
    expectLosses(all);
    expectFaults(all);
    expectChanges(all);
}

} // namespace EtcdRegistry::Truth
