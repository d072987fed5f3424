// SPDX-License-Identifier: MIT
#include "truthworld.h"

#include "layout/layouts.h"
#include "layout/nativelayout.h"

namespace EtcdRegistry::Truth {

using namespace Qt::StringLiterals;

World::World(QRandomGenerator &generator)
    : random(generator)
{
    constexpr std::array ttls{10, 10, 10, 15, 15, 30, 60, 90};
    for (int i = 0; i < database; ++i)
        services += {.id = {nativeLayout().id(random.bounded(3) == 0 ? Api::V2 : Api::V3),
                            {},
                            u"s%1"_s.arg(i)},
                     .ttl = ttls.at(random.bounded(int(ttls.size()))),
                     .hasVersions = random.bounded(4) > 0,
                     .hasZones = random.bounded(4) > 0,
                     .deregisters = random.bounded(3) > 0,
                     .size = i == 0 ? 1 : random.bounded(2, 6)};
    services += {.id = {Observer::patroni(), {}, u"db"_s},
                 .ttl = 30,
                 .hasVersions = false,
                 .hasZones = false,
                 .size = 3};
    now = -3600;
    for (int service = 0; service < services.size(); ++service) {
        const int first = random.bounded(hosts);
        for (int i = 0; i < services.at(service).size; ++i)
            start(service, 1, (first + i) % hosts);
    }
    setLeader(int(processes.size()) - 1);
    now = 0;
    for (Registration &key : registrations) {
        Process &process = processes[key.process];
        process.nextBeat = random.bounded(1, process.ttl / 3 + 1);
        key.expires = process.ttl;
        key.lastBeat = 0;
    }
    observer.begin();
}

QString World::hostName(int host)
{
    return u"10.4.%1.%2"_s.arg(host % 2).arg(20 + host);
}

QString World::zoneName(int host)
{
    return QChar(u'a' + host % zones);
}

QString World::memberName(int member)
{
    return u"etcd%1:2379"_s.arg(member);
}

QString World::versionName(const Process &process) const
{
    return services.at(process.service).hasVersions ? u"v%1"_s.arg(process.version) : QString();
}

void World::at(int second, std::function<void()> action)
{
    m_actions.emplace(second, std::move(action));
}

QList<int> World::running(int Process::*field, int value) const
{
    QList<int> found;
    for (int i = 0; i < processes.size(); ++i) {
        if (processes[i].end == Why::Running && processes[i].*field == value)
            found += i;
    }
    return found;
}

QList<const Registration *> World::registeredAt(int service, int second) const
{
    QList<const Registration *> found;
    for (const Registration &each : registrations) {
        if (ownerOf(each).service == service && each.began <= second
            && each.ended.value_or(second + 1) > second)
            found += &each;
    }
    return found;
}

Layout::Record World::recordOf(const Process &process) const
{
    const Service &service = services.at(process.service);
    if (process.service == database) {
        const QByteArray address =
            hostName(process.host).toLatin1() + ':' + QByteArray::number(process.port);
        return {u"/service/db/members/m%1"_s.arg(process.port),
                R"({"conn_url":"postgres://)" + address + R"(/postgres","api_url":"http://)"
                    + address + R"(/patroni","state":")" + process.state + "\"}"};
    }
    Json::Fields fields;
    if (service.hasVersions)
        fields.append({u"version"_s, Json::quoted(versionName(process))});
    if (service.hasZones)
        fields.append({u"zone"_s, Json::quoted(zoneName(process.host))});
    Layout::Record record = *nativeLayout().encode({.name = service.id.name,
                                                    .document = Json::object(fields),
                                                    .hostname = hostName(process.host),
                                                    .port = process.port});
    if (process.state == "broken")
        record.value.chop(1);
    return record;
}

QString World::keyOf(const Process &process) const
{
    return recordOf(process).key;
}

void World::write(Registration &key, Change::Kind kind, bool hasNewLease)
{
    const Process &process = ownerOf(key);
    const RegistryId registry = services.at(process.service).id.registry;
    const PackedInstancePtr before = key.instance;
    const qint64 revision = ++m_revisions[registry.api()];
    const qint64 lease = hasNewLease ? (1LL << 62) + revision : before->lease;
    Instance instance =
        layoutOf(registry).decode({.key = key.key,
                                   .value = recordOf(process).value,
                                   .createRevision = before ? before->createRevision : revision,
                                   .modRevision = revision,
                                   .lease = registry.api() == Api::V2 ? 0 : lease,
                                   .hasTtl = true},
                                  registry.api(), {});
    instance.ttl = std::chrono::seconds(process.ttl);
    key.instance = PackedInstancePtr(instance);
    observer.see(kind, key.instance, before, revision, now);
}

void World::remove(Registration &key, Change::Kind ending, Why why)
{
    key.ended = now;
    key.ending = ending;
    key.why = why;
    m_keys.remove(key.key);
    Instance last = *key.instance;
    if (why == Why::CheckFailed)
        last.failure = FailureReason::Check;
    if (why == Why::Removed)
        observer.noteOwnExit(last, now);
    observer.see(ending, PackedInstancePtr(last), {}, ++m_revisions[last.api], now);
    // Another member of the database takes over at once.
    if (m_leader >= 0 && keyOf(processes.at(m_leader)) == key.key) {
        setLeader(-1);
        after(2, [this] { setLeader(running(&Process::service, database).value(0, -1)); });
    }
}

void World::beat(int index, bool isRestart)
{
    Process &process = processes[index];
    const bool isV2 = services.at(process.service).id.registry.api() == Api::V2;
    process.nextBeat = now + process.ttl / (isV2 ? 2 : 3);
    const QString name = keyOf(process);
    int known = m_keys.value(name, -1);
    if (known < 0) {
        m_keys.insert(name, known = int(registrations.size()));
        write(registrations.emplaceBack(Registration{index, name, now}), Change::Kind::Joined,
              true);
    } else if (isRestart && !isV2) { // in v2, it is just another heartbeat
        Registration next{index, name, now};
        Registration &former = registrations[known];
        next.instance = former.instance;
        former.ended = now;
        former.why = ownerOf(former).end;
        former.wasTakenOver = true;
        m_keys.insert(name, known = int(registrations.size()));
        write(registrations.emplaceBack(next), Change::Kind::Renewed, true);
    }
    Registration &key = registrations[known];
    key.process = index;
    key.lastBeat = now;
    key.expires = now + process.ttl;
    observer.setLate(*key.instance, false, now);
}

int World::start(int service, int version, int host)
{
    while (host < 0 || m_deadUntil.at(host) > std::max(now, 0))
        host = random.bounded(hosts);
    // Now and then, an instance has another TTL than the rest of its service.
    const int ttl = random.bounded(20) == 0 ? 60 : services.at(service).ttl;
    processes += {.service = service,
                  .host = host,
                  .port = ++m_ports,
                  .version = version,
                  .ttl = ttl,
                  .started = now};
    if (now < 0 || now >= m_stalledUntil)
        beat(int(processes.size()) - 1, true);
    return int(processes.size()) - 1;
}

void World::restart(int process)
{
    Process next = processes.at(process);
    const auto hasItsPort = [&](const Process &each) {
        return each.port == next.port && each.end == Why::Running;
    };
    if (std::ranges::any_of(std::as_const(processes), hasItsPort))
        return;
    if (const int ready = std::max(m_deadUntil.at(next.host), m_stalledUntil); ready > now)
        return at(ready + 1, [this, process] { restart(process); });
    next.started = now;
    next.end = Why::Running;
    processes += next;
    beat(int(processes.size()) - 1, true);
}

void World::stop(int process)
{
    end(process,
        services.at(processes.at(process).service).deregisters ? Why::Stopped : Why::Abandoned);
}

void World::end(int index, Why why)
{
    Process &process = processes[index];
    if (process.end != Why::Running)
        return;
    const bool deletes = why == Why::Stopped || why == Why::Removed || why == Why::CheckFailed;
    process.end = deletes && now < m_stalledUntil ? Why::Abandoned : why;
    process.ended = now;
    if (const int key = m_keys.value(keyOf(process), -1); key >= 0 && deletes && process.end == why)
        remove(registrations[key], Change::Kind::Left, why);
}

void World::report(int process, const QByteArray &state)
{
    processes[process].state = state;
    if (const int key = m_keys.value(keyOf(processes.at(process)), -1); key >= 0)
        write(registrations[key], Change::Kind::Changed, false);
}

void World::setLeader(int process)
{
    if (process >= 0 && !m_keys.contains(keyOf(processes.at(process))))
        process = -1;
    m_leader = process;
    observer.setLeader(process < 0 ? QString() : keyOf(processes.at(process)));
    if (process < 0 && now >= 0)
        faults += {Fault::Kind::NoLeader, now, std::numeric_limits<int>::max(), database};
    for (Fault &each : faults) {
        if (process >= 0 && each.kind == Fault::Kind::NoLeader)
            each.ended = std::min(each.ended, now);
    }
}

void World::cutPower(int host, int seconds)
{
    m_deadUntil.at(host) = std::max(m_deadUntil.at(host), now + seconds);
    faults += {Fault::Kind::Host, now, now + seconds, host};
    for (const QList<int> own = running(&Process::host, host); const int each : own) {
        end(each, Why::PowerLoss);
        after(seconds + random.bounded(4), [this, each] { restart(each); });
    }
}

void World::loseMember(int member, int seconds, bool isFrozen)
{
    faults += {Fault::Kind::DeadMember, now, now + seconds, member};
    after(isFrozen ? 4 : 2, [=, this] {
        observer.noteMember(memberName(member),
                            isFrozen ? Error::Code::Timeout : Error::Code::Unreachable, now);
    });
    after(seconds + 2, [=, this] { observer.noteMember(memberName(member), {}, now); });
}

/// npm's client retries a failed heartbeat after 15 s, and waits for a frozen member. A frozen
/// leader revokes the leases that it has not seen renewed when it wakes.
void World::elect(int absence, bool isFrozen)
{
    faults += {isFrozen ? Fault::Kind::FrozenLeader : Fault::Kind::Election, now,
               now + (isFrozen ? absence : 2)};
    loseMember(m_etcdLeader, absence, isFrozen);
    m_etcdLeader = (m_etcdLeader + 1) % 3;
    m_leaderlessUntil = now + 2;
    after(random.bounded(2, 7),
          [this, leader = m_etcdLeader] { observer.noteElection(memberName(leader), now); });
    if (!isFrozen)
        return;
    m_frozenUntil = now + absence;
    after(absence, [this, absence] {
        for (Registration &key : registrations) {
            Process &process = processes[key.process];
            if (key.ended || key.instance->api == Api::V2 || process.ttl >= absence
                || key.began > now - absence)
                continue;
            remove(key, Change::Kind::Left, process.end == Why::Running ? Why::Etcd : process.end);
            process.nextBeat = now + random.bounded(1, 7);
        }
    });
}

void World::stall(int seconds)
{
    faults += {Fault::Kind::Stall, now, now + seconds};
    m_stalledUntil = now + seconds;
    blind(seconds + random.bounded(3), true);
}

void World::blind(int seconds, bool isLinkCut)
{
    faults += {Fault::Kind::Blindness, now, now + seconds};
    observer.close(now, isLinkCut);
    after(seconds, [this] { observer.open(now); });
}

void World::step()
{
    if (now < m_stalledUntil)
        return;
    for (Registration &key : registrations) {
        if (key.ended || now < key.expires)
            continue;
        Process &process = processes[key.process];
        remove(key, Change::Kind::Expired, process.end == Why::Running ? Why::Etcd : process.end);
        if (now == m_stalledUntil)
            process.nextBeat = now + random.bounded(1, 9);
    }
    constexpr int npmRetry = 15;
    for (int i = 0; i < processes.size(); ++i) {
        Process &process = processes[i];
        if (process.end != Why::Running || now < process.nextBeat)
            continue;
        const bool isNpm = services.at(process.service).id.registry.api() == Api::V2;
        if (isNpm && now < m_leaderlessUntil)
            process.nextBeat = now + npmRetry;
        else if (isNpm && now < m_frozenUntil && random.bounded(3) == 0)
            process.nextBeat = m_frozenUntil + 1;
        else
            beat(i, false);
    }
    for (const Registration &key : std::as_const(registrations)) {
        if (!key.ended && key.expires - now <= ownerOf(key).ttl * 2 / 5)
            observer.setLate(*key.instance, true, now);
    }
}

void World::run(const std::function<void()> &afterSecond)
{
    constexpr int quietEnd = 200;
    for (int last = quietEnd; !m_actions.empty() || now < last; ++now) {
        step();
        while (!m_actions.empty() && m_actions.begin()->first <= now) {
            m_actions.extract(m_actions.begin()).mapped()();
            last = now + quietEnd;
        }
        if (observer.assess(now))
            afterSecond();
    }
    observer.finish(now);
}

} // namespace EtcdRegistry::Truth
