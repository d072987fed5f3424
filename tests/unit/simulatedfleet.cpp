// SPDX-License-Identifier: MIT
#include "simulatedfleet.h"

#include "layout/nativelayout.h"

#include <cmath>
#include <numeric>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int simulatedZones = 4;

SimulatedFleet::SimulatedFleet(quint32 seed, Span span)
    : m_random(seed)
{
    const int size =
        int(10 * std::pow(span == Span::Minutes ? 200.0 : 20.0, m_random.generateDouble()));
    m_isKubernetes = random(0, 1) == 1;
    m_nodes = std::clamp(size / random(4, 15), simulatedZones, 200);
    ttl = 5 * random(2, 6);
    m_firstFramework = random(0, 8);
    for (; std::ssize(keys) < size; ++services) {
        for (int count = random(1, std::clamp(size / 5, 2, 24)); count > 0; --count)
            start(services, 1);
    }
    span == Span::Minutes ? planMinutes() : planMonth();
    if (span == Span::Eventful)
        planEvents();
    std::array kinds{0, 1, 2, 3, 4, 5};
    std::shuffle(kinds.begin(), kinds.end(), m_random);
    for (int i = random(0, 2); i >= 0 && span != Span::Eventful; --i)
        after(calmUntil + random(5, 240), [=, this] { injectFault(kinds.at(i), i, i); });
    while (!m_agenda.empty() && m_agenda.begin()->first <= end) {
        const auto next = m_agenda.extract(m_agenda.begin());
        m_now = next.key();
        next.mapped()();
    }
}

void SimulatedFleet::planMinutes()
{
    for (int service = 0; service < services; ++service) {
        // Where a stop leaves the key to expire, an observed scale-down is a loss by design.
        if (random(0, 3) == 0)
            after(random(5, 300),
                  [=, this] { churn(service, random(0, habitsOf(service).deletes ? 5 : 2)); });
        if (service > 2 && random(0, 9) == 0) // the first three are kept for faults
            after(calmUntil + random(5, 200), [=, this] { churn(service, random(0, 2)); });
    }
    for (int time = random(20, 900); time < end; time += 180)
        after(time, [this] { runFor(services, 20); });
}

/// Deploys, daily autoscaling, single crashes, retirements, scheduled jobs and previews.
void SimulatedFleet::planMonth()
{
    calmUntil = 30 * day + random(0, day);
    end = calmUntil + random(400, 20 * hour);
    for (int service = 0; service < services; ++service) {
        const auto isOwn = [service](const Key &each) { return each.service == service; };
        const int style = random(0, 1);
        const int pause = day * random(1, 14);
        for (int time = random(hour, pause); time < end; time += random(hour, 2 * pause))
            after(time, [=, this] { churn(service, style); });
        for (int time = random(hour, 40 * day); time < end; time += random(hour, 40 * day))
            after(time, [=, this] { churn(service, 2); });
        const qsizetype extra = random(0, 3) == 0 ? alive(isOwn).size() * random(1, 4) / 2 : 0;
        for (int time = 8 * hour; time < end && extra > 0; time += day) {
            after(time + random(0, hour), [=, this] {
                for (qsizetype i = 0; i < extra && !alive(isOwn).isEmpty(); ++i)
                    start(service, keys[alive(isOwn).constLast()].version);
            });
            after(time + 10 * hour + random(0, hour), [=, this] {
                QList<int> own = alive(isOwn);
                std::shuffle(own.begin(), own.end(), m_random);
                for (qsizetype i = 0; i < std::min(extra, own.size() - 1); ++i)
                    stop(own.at(i));
            });
        }
        if (service > 2 && random(0, 49) == 0) {
            after(random(day, calmUntil), [=, this] {
                retired.insert(nameOf(service));
                for (const QList<int> own = alive(isOwn); const int key : own)
                    stop(key);
            });
        }
    }
    int next = services;
    for (const int period : {6 * hour, day}) {
        for (int time = random(hour, period); time < end; time += period)
            after(time, [this, next] { runFor(next, random(20, 500)); });
        ++next;
    }
    for (int time = random(hour, day); time < end; time += random(hour, 2 * day)) {
        m_names.insert(next, u"web-pr%1"_s.arg(next));
        after(time, [this, preview = next++] { runFor(preview, random(hour, 2 * day)); });
    }
    m_nextService = next;
}

QString SimulatedFleet::nameOf(int service) const
{
    QString letters = QString::number(service);
    for (QChar &digit : letters)
        digit = QChar(u'a' + digit.digitValue());
    return m_names.value(service, u"service-"_s + letters);
}

/// A further standing service, which is deployed now and then.
int SimulatedFleet::launch(const QString &name, int time)
{
    const int service = m_nextService++;
    if (!name.isEmpty())
        m_names.insert(service, name);
    for (int count = random(1, 3); count > 0; --count)
        after(time, [=, this] { start(service, 1); });
    for (time += random(hour, 7 * day); time < end; time += random(hour, 7 * day))
        after(time, [=, this] { churn(service, random(0, 1)); });
    return service;
}

void SimulatedFleet::endAt(int time, int service, bool isRetired)
{
    // Twice, as a deploy or a restart may be under way.
    for (const int delay : {0, 300}) {
        after(time + delay, [=, this] {
            for (const auto own = alive([=](const Key &each) { return each.service == service; });
                 const int key : own) {
                crash(key, -1);
                if (!isRetired)
                    killed.insert(key);
            }
        });
    }
    if (isRetired)
        retired.insert(nameOf(service));
}

/// A young service that has one or two outages of up to two days, and then dies.
int SimulatedFleet::planRelapse(int death)
{
    std::vector<int> lengths(size_t(random(1, 2)) * 2 + 1); // of its runs and outages in turn
    std::ranges::generate(lengths, [this] { return random(hour, 2 * day); });
    int time = death - std::accumulate(lengths.begin(), lengths.end(), 0);
    const int service = launch({}, time);
    for (size_t i = 0; i + 1 < lengths.size(); i += 2) {
        time += lengths[i];
        endAt(time, service, false);
        time += lengths[i + 1];
        after(time, [this, service] {
            killed.removeIf([&](int key) { return keys[key].service == service; });
            start(service, 1);
        });
    }
    endAt(death, service, false);
    return service;
}

/// Shards that follow tests of ours and are resharded up to twice, of which up to three die.
void SimulatedFleet::planShards()
{
    int number = 0;
    int time = random(hour, 10 * day);
    for (int count = random(0, 2); count > 0; --count) {
        const int service = m_nextService++;
        m_names.insert(service, u"shard-%1"_s.arg(number++));
        after(time += hour, [this, service] {
            tests.insert(int(keys.size()));
            runFor(service, random(5, 600));
        });
    }
    QList<int> shards;
    for (int round = random(0, 2); round >= 0; --round) {
        for (int count = shards.isEmpty() ? 0 : random(1, int(shards.size())); count > 0; --count)
            endAt(time + day, shards.takeAt(random(0, int(shards.size()) - 1)), true);
        time += random(day + hour, 5 * day);
        for (int count = random(2, 4); count > 0; --count)
            shards += launch(u"shard-%1"_s.arg(number++), time);
    }
    for (int count = random(1, 3); count > 0 && !shards.isEmpty(); --count)
        endAt(end - random(hour, 4 * day), shards.takeAt(random(0, int(shards.size()) - 1)), false);
}

void SimulatedFleet::planEvents()
{
    const int firstAdded = m_nextService;
    const auto lately = [this] { return end - random(hour, 5 * day); };
    endAt(lately(), random(0, std::min(services, 3) - 1), false);
    for (int count = 0; count < 2; ++count) {
        const int death = lately();
        endAt(death, launch({}, death - random(600, 20 * day)), false);
    }
    const int relapsing = planRelapse(lately());
    planShards();
    for (int version = 1; version <= 4; ++version) {
        const int service = launch(u"api-v%1"_s.arg(version), 5 * day * version);
        endAt(version < 4 ? 5 * day * (version + 1) + hour : lately(), service, version < 4);
    }
    for (int time = random(hour, 10 * day); time < end - hour; time += random(hour, 10 * day)) {
        after(time, [this, firstAdded, relapsing] {
            const auto isStanding = [this, firstAdded](const Key &each) {
                return each.service < services || each.service >= firstAdded;
            };
            for (const QList<int> all = alive(isStanding); const int key : all) {
                // With a third absence, the rule Recurring may take the relapsing service for a
                // job.
                if (tests.contains(key) || keys[key].service == relapsing)
                    continue;
                stop(key);
                after(ttl + random(5, 60),
                      [=, this] { start(keys[key].service, keys[key].version, key); });
            }
        });
    }
}

void SimulatedFleet::runFor(int service, int seconds)
{
    after(seconds, [this, key = start(service, 1)] { stop(key); });
}

SimulatedFleet::Habits SimulatedFleet::habitsOf(int service) const
{
    static constexpr std::array frameworks{
        Habits{.deletes = false, .keysByAddress = true},                   // npm etcd-registry
        Habits{},                                                          // go-zero
        Habits{.returns = false},                                          // Kratos
        Habits{.returns = false, .keysByAddress = true},                   // Kitex
        Habits{.returns = false, .keysByAddress = true},                   // Hertz
        Habits{},                                                          // go-micro
        Habits{.keysByAddress = true},                                     // GoFrame
        Habits{.deletes = false, .keysByAddress = true},                   // rpcx
        Habits{.deletes = false, .returns = false, .keysByAddress = true}, // gRPC naming
    };
    return service < services || m_now == 0
               ? frameworks.at((m_firstFramework + service) % frameworks.size())
               : Habits();
}

void SimulatedFleet::after(int seconds, std::function<void()> action)
{
    m_agenda.emplace(m_now + seconds, std::move(action));
}

void SimulatedFleet::remove(Change::Kind kind, int key)
{
    if (keys[key].removedAt == never) {
        keys[key].removedAt = m_now;
        events.append({m_now, kind, key, ++m_revision});
    }
}

QList<int> SimulatedFleet::alive(const std::function<bool(const Key &)> &is) const
{
    QList<int> found;
    for (int i = 0; i < std::ssize(keys); ++i) {
        if (keys[i].isAlive() && is(keys[i]))
            found += i;
    }
    return found;
}

QString SimulatedFleet::subnetOf(int node) const
{
    return m_isKubernetes ? u"10.244.%1."_s.arg(node)
                          : u"10.%1.%2."_s.arg(node % simulatedZones).arg(node / 12);
}

/// At the address of `like`, or on a random node. -1: that address is on a dead node.
int SimulatedFleet::start(int service, int version, int like)
{
    int node = like < 0 ? random(0, m_nodes - 1) : keys[like].node;
    while (like < 0 && m_deadNodes.contains(node))
        node = random(0, m_nodes - 1);
    if (m_deadNodes.contains(node))
        return -1;
    const int index = int(keys.size());
    const bool keepsKey = like >= 0 && habitsOf(service).keysByAddress;
    if (keepsKey && keys[like].isAlive())
        return -1;
    const bool takesOver = keepsKey && keys[like].removedAt == never;
    Instance instance{.service = nameOf(service),
                      .key = keepsKey ? keys[like].instance->key : QString::number(index),
                      .api = Api::V3,
                      .createRevision =
                          takesOver ? keys[like].instance->createRevision : m_revision + 1,
                      .modRevision = m_revision + 1,
                      .lease = index + 1,
                      .hasTtl = true,
                      .ttl = std::chrono::seconds(ttl),
                      .registry = nativeLayout().id(Api::V3)};
    const int host = m_isKubernetes ? m_podsByNode[node]++ % 250 : node;
    instance.hostname =
        like < 0 ? subnetOf(node) + QString::number(host + 1) : keys[like].instance->hostname;
    instance.url =
        like < 0 ? instance.hostname + u':' + QString::number(m_isKubernetes ? 80 : 1000 + index)
                 : keys[like].instance->url;
    const QString label = service % 3 == 2 ? QString() : u"v%1.%2"_s.arg(service % 7).arg(version);
    instance.document = uR"({"version":"%1","metadata":{"zone":"z%2"}})"_s.arg(label)
                            .arg(node % simulatedZones)
                            .toUtf8();
    keys.push_back({PackedInstancePtr(instance), service, node, version});
    if (takesOver)
        keys[like].removedAt = m_now;
    events.append({m_now, takesOver ? Change::Kind::Changed : Change::Kind::Joined, index,
                   ++m_revision, takesOver ? like : -1});
    return index;
}

void SimulatedFleet::stop(int key)
{
    if (!keys[key].isAlive())
        return;
    if (!habitsOf(keys[key].service).deletes)
        return crash(key, -1);
    keys[key].stoppedAt = m_now;
    remove(Change::Kind::Left, key);
}

void SimulatedFleet::crash(int key, int fault)
{
    keys[key].stoppedAt = m_now;
    keys[key].fault = fault;
    after(ttl - random(0, ttl / 3), [=, this] { remove(Change::Kind::Expired, key); });
}

void SimulatedFleet::loop(int key, int fault, int period)
{
    after(period / 2, [=, this] {
        if (key < 0)
            return;
        if (keys[key].isAlive())
            crash(key, fault);
        after(period / 2,
              [=, this] { loop(start(keys[key].service, keys[key].version, key), fault, period); });
    });
}

void SimulatedFleet::churn(int service, int kind)
{
    enum { Surge, StopFirst, QuickRestart, Peak, ScaleDown, Canary };
    const QList<int> own = alive([=](const Key &each) { return each.service == service; });
    const qsizetype steps = kind <= StopFirst   ? own.size()
                            : kind == ScaleDown ? own.size() / 3
                            : kind == Peak      ? (own.size() + 1) / 2
                                                : std::min<qsizetype>(own.size(), 1);
    for (int i = 0; i < steps; ++i) {
        after(6 * i, [=, this, key = own[i]] {
            const int version = keys[key].version;
            if (!keys[key].isAlive())
                return;
            if (kind == Surge) {
                start(service, version + 1);
                after(3, [=, this] { stop(key); });
            } else if (kind == QuickRestart) {
                crash(key, -1);
                after(2, [=, this] { start(service, version, key); });
            } else if (kind == Peak || kind == Canary) {
                after(120, [this, extra = start(service, version + int(kind == Canary))] {
                    stop(extra);
                });
            } else {
                stop(key);
                if (kind == StopFirst)
                    after(4, [=, this] { start(service, version + 1, m_isKubernetes ? -1 : key); });
            }
        });
    }
}

void SimulatedFleet::injectFault(int kind, int zone, int service)
{
    using enum Cause::Kind;
    const int fault = int(faults.size());
    const int node = zone + simulatedZones * random(0, m_nodes / simulatedZones - 1);
    const Cause::Kind place = kind == int(Host) && m_isKubernetes ? Subnet : Cause::Kind(kind);
    QList<int> victims =
        alive([=](const Key &each) { return place == Etcd || each.service == service; });
    if (place <= Field) {
        for (int each = 0; each < m_nodes; ++each) {
            if (place == Host     ? each == node
                : place == Subnet ? subnetOf(each) == subnetOf(node)
                                  : each % simulatedZones == zone)
                m_deadNodes.insert(each);
        }
        victims = alive([this](const Key &each) { return m_deadNodes.contains(each.node); });
    }
    const QStringList names{subnetOf(node) + QString::number(node + 1), subnetOf(node) + "0/24"_L1,
                            u"metadata.zone=z%1"_s.arg(zone), u"etcd"_s};
    faults.append(
        {place <= Restarts ? std::optional(place) : std::nullopt, names.value(int(place))});
    if (place == Restarts)
        victims.resize((victims.size() + 1) / 2);
    for (const int key : std::as_const(victims)) {
        if (place == Restarts) {
            stop(key);
            loop(start(service, loopingVersion, key), fault, random(8, 30));
            continue;
        }
        crash(key, fault);
        if (place == Etcd && habitsOf(keys[key].service).returns && keys[key].service < services
            && keys[key].version != loopingVersion)
            after(ttl + random(1, 10),
                  [=, this] { start(keys[key].service, keys[key].version, key); });
    }
}

} // namespace EtcdRegistry
