// SPDX-License-Identifier: MIT
#include "simulatedfleet.h"

#include "layout/nativelayout.h"

#include <cmath>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int simulatedZones = 4;

SimulatedFleet::SimulatedFleet(quint32 seed)
    : m_random(seed)
{
    const int size = int(10 * std::pow(200.0, m_random.generateDouble()));
    m_isKubernetes = random(0, 1) == 1;
    m_nodes = std::clamp(size / random(4, 15), simulatedZones, 200);
    ttl = 5 * random(2, 6);
    for (; std::ssize(keys) < size; ++services) {
        for (int count = random(1, std::clamp(size / 5, 2, 24)); count > 0; --count)
            start(services, 1);
    }
    for (int service = 0; service < services; ++service) {
        if (random(0, 3) == 0)
            after(random(5, 300), [=, this] { churn(service, random(0, 5)); });
        if (service > 2 && random(0, 9) == 0) // the first three are kept for faults
            after(calmUntil + random(5, 200), [=, this] { churn(service, random(0, 2)); });
    }
    for (int time = random(20, 900); time < end; time += 180)
        after(time, [this] { after(20, [this, job = start(services, 1)] { stop(job); }); });
    std::array kinds{0, 1, 2, 3, 4, 5};
    std::shuffle(kinds.begin(), kinds.end(), m_random);
    for (int i = random(0, 2); i >= 0; --i)
        after(calmUntil + random(5, 240), [=, this] { injectFault(kinds.at(i), i, i); });
    while (!m_agenda.empty() && m_agenda.begin()->first <= end) {
        const auto next = m_agenda.extract(m_agenda.begin());
        m_revision += next.key() - std::exchange(m_now, next.key()); // other programs write too
        next.mapped()();
    }
}

void SimulatedFleet::after(int seconds, std::function<void()> action)
{
    m_agenda.emplace(m_now + seconds, std::move(action));
}

void SimulatedFleet::note(Change::Kind kind, int key)
{
    events.append({m_now, kind, key, ++m_revision});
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
    Instance instance{.service = u"s%1"_s.arg(service),
                      .key = QString::number(index),
                      .api = Api::V3,
                      .createRevision = m_revision + 1,
                      .modRevision = m_revision + 1,
                      .lease = index + 1,
                      .hasTtl = true,
                      .ttl = std::chrono::seconds(ttl),
                      .registry = nativeLayout().id(Api::V3)};
    const auto host = m_isKubernetes ? std::ranges::count(keys, node, &Key::node) : node;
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
    note(Change::Kind::Joined, index);
    return index;
}

void SimulatedFleet::stop(int key)
{
    if (keys[key].isAlive()) {
        keys[key].stoppedAt = m_now;
        note(Change::Kind::Left, key);
    }
}

void SimulatedFleet::crash(int key, int fault)
{
    keys[key].stoppedAt = m_now;
    keys[key].fault = fault;
    after(ttl - random(0, ttl / 3), [=, this] { note(Change::Kind::Expired, key); });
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
            loop(start(service, 99, key), fault, random(8, 30));
            continue;
        }
        crash(key, fault);
        // Some frameworks never register again.
        if (place == Etcd && keys[key].service % 3 != 1 && keys[key].service < services
            && keys[key].version != 99)
            after(ttl + random(1, 10),
                  [=, this] { start(keys[key].service, keys[key].version, key); });
    }
}

} // namespace EtcdRegistry
