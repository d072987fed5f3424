// SPDX-License-Identifier: MIT
#include "incidentstory.h"

#include "layout/nativelayout.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr int npmRetrySeconds = 15;

static int ttlOfService(int service)
{
    return std::array{10, 15, 10, 60}.at(service % 4);
}

HistorySource IncidentStory::sourceIn(Api api)
{
    return {nativeLayout().id(api), nativeLayout().prefix({})};
}

static std::pair<QString, qint64> lossOf(const Lifetime &life)
{
    return {life.instance->key(), life.instance->createRevision};
}

QString IncidentStory::hostName(int host)
{
    return u"10.4.%1.%2"_s.arg(host % 3).arg(20 + host);
}

ServiceId IncidentStory::serviceId(int service)
{
    return {nativeLayout().id(service % 4 == 0 || service == 2 ? Api::V2 : Api::V3),
            {},
            u"s%1"_s.arg(service)};
}

std::set<QString> IncidentStory::namesOf(const Cause &cause)
{
    std::set<QString> names;
    for (const Lifetime &each : cause.members)
        names.insert(each.instance->service + u'@' + each.instance->host());
    return names;
}

IncidentStory::IncidentStory(QRandomGenerator &random, std::chrono::milliseconds age)
    : m_random(random)
    , m_start(QDateTime::currentMSecsSinceEpoch() - age.count())
{
    m_store.open({}, {});
    m_monitor.setDevelopment(false);
    for (const Api api : {Api::V2, Api::V3}) {
        m_monitor.setListed(sourceIn(api).registry, true);
        m_store.write(sourceIn(api), Baseline{1}, m_start, GapReason::Pending);
        m_steps[api] = {.from = 1, .to = 1, .began = m_start};
    }
    for (int service = 0; service < services; ++service) {
        const int first = m_random.bounded(hosts);
        for (int i = service == 1 ? 1 : m_random.bounded(2, 6); i > 0; --i)
            at(1 + m_random.bounded(60),
               [=, this] { start({.service = service, .host = (first + i) % hosts}); });
    }
}

QList<qsizetype> IncidentStory::running(int Process::*field, int value) const
{
    QList<qsizetype> found;
    for (qsizetype i = 0; i < m_processes.size(); ++i) {
        if (m_processes[i].isRunning && m_processes[i].*field == value)
            found += i;
    }
    return found;
}

void IncidentStory::start(Process process)
{
    process.port = ++m_ports;
    process.isRunning = true;
    process.row = {};
    beat(m_processes.emplaceBack(process), true);
}

void IncidentStory::restartLater(qsizetype process, int after)
{
    m_processes[process].isRunning = false;
    at(m_now + after, [this, process] {
        m_processes[process].isRunning = true;
        beat(m_processes[process], true);
    });
}

void IncidentStory::killHost(int second, int host, int returnsAfter)
{
    at(second, [=, this] {
        for (const QList<qsizetype> own = running(&Process::host, host); const qsizetype i : own) {
            if (returnsAfter > 0) {
                restartLater(i, returnsAfter + m_random.bounded(8));
                continue;
            }
            m_processes[i].isRunning = false;
            Process moved = m_processes.at(i);
            moved.host = (host + 1 + m_random.bounded(hosts - 1)) % hosts;
            at(m_now + m_random.bounded(20, 200), [this, moved] { start(moved); });
        }
    });
}

void IncidentStory::killService(int second, int service, int returnsAfter, bool isClean)
{
    at(second, [=, this] {
        for (const QList<qsizetype> own = running(&Process::service, service);
             const qsizetype i : own) {
            if (isClean)
                leave(m_processes[i]);
            restartLater(i, returnsAfter + m_random.bounded(8));
        }
    });
}

void IncidentStory::killOne(int second, int service, int returnsAfter)
{
    at(second, [=, this] {
        if (const QList<qsizetype> own = running(&Process::service, service); !own.isEmpty())
            restartLater(own.first(), returnsAfter);
    });
}

void IncidentStory::crashLoop(int second, int service)
{
    const int absence = ttlOfService(service) + 3;
    for (int i = m_random.bounded(4, 8); i >= 0; --i)
        killOne(second + i * (absence + 4), service, absence);
}

void IncidentStory::deploy(int second, int service)
{
    at(second, [=, this] {
        int time = m_now;
        const bool deregisters = m_random.bounded(2) == 0;
        for (const QList<qsizetype> own = running(&Process::service, service);
             const qsizetype i : own) {
            at(time += 5, [=, this] {
                Process next = m_processes.at(i);
                next.version = second;
                if (m_processes.at(i).isRunning)
                    start(next);
            });
            at(time += 2, [=, this] {
                if (std::exchange(m_processes[i].isRunning, false) && deregisters)
                    leave(m_processes[i]);
            });
        }
    });
}

/// The nodes are polled, so the new leader is noticed some seconds later.
void IncidentStory::elect(int second)
{
    at(second, [this] { m_leaderlessUntil = m_now + 2; });
    at(second + m_random.bounded(2, 7), [this] {
        const QDateTime time = timeOf(m_now);
        m_monitor.recordOutage(EtcdOutage::election(time.toMSecsSinceEpoch(), 7s));
        m_journal.append({.time = time,
                          .kind = JournalEntry::Kind::Node,
                          .what = JournalEntry::What::Leads,
                          .instance = u"node%1"_s.arg(++m_elections % 3),
                          .duration = 7s});
    });
}

void IncidentStory::addRandomFaults()
{
    int time = 1000;
    for (int i = m_random.bounded(3, 8); i > 0; --i) {
        time += m_random.bounded(2) == 0 ? m_random.bounded(60) : m_random.bounded(60, 900);
        const int service = m_random.bounded(services);
        const int absence =
            m_random.bounded(2) == 0 ? m_random.bounded(20, 100) : m_random.bounded(100, 1500);
        switch (m_random.bounded(8)) {
        case 0:
        case 1:
            killHost(time, m_random.bounded(hosts), absence);
            break;
        case 2:
            killHost(time, m_random.bounded(hosts), 0);
            break;
        case 3:
            killService(time, service, absence, m_random.bounded(3) == 0);
            break;
        case 4:
            killOne(time, service, absence);
            break;
        case 5:
            crashLoop(time, service);
            break;
        case 6:
            deploy(time, service);
            break;
        default:
            elect(time);
        }
    }
}

void IncidentStory::record(Change::Kind kind, const InstancePtr &instance,
                           const InstancePtr &before)
{
    HistoryStep &step = m_steps[instance->api];
    const EpochMs time = timeOf(m_now).toMSecsSinceEpoch();
    Change change{.kind = kind};
    change.live.instance = instance;
    change.before = before;
    m_monitor.record(change, {++step.to, time, time});
    step.changes.append({kind, instance, step.to, time});
    m_hasChanged = true;
}

void IncidentStory::leave(Process &process)
{
    if (process.row.instance)
        record(Change::Kind::Left, std::exchange(process.row.instance, {}), {});
}

void IncidentStory::beat(Process &process, bool isRestart)
{
    const ServiceId id = serviceId(process.service);
    const Api api = id.registry.api();
    const int ttl = ttlOfService(process.service);
    process.expires = m_now + ttl;
    process.nextBeat = m_now + ttl / (api == Api::V2 ? 2 : 3);
    m_hasChanged |= std::exchange(process.row.state, InstanceState::Alive) != InstanceState::Alive;
    const PackedInstancePtr before = process.row.instance;
    if (before && (!isRestart || api == Api::V2))
        return;
    for (const qsizetype shown : std::as_const(m_shown)) {
        Named &named = m_banner[shown];
        const auto isRecovering = [this](const Lifetime &each) {
            return m_recovering.contains(lossOf(each));
        };
        const QString host = hostName(process.host);
        const bool isAffected = (named.cause.down + named.cause.degraded).contains(id)
                                || named.cause.where == host
                                || named.cause.where == host.section(u'.', 0, 2) + ".0/24"_L1;
        if (!isAffected)
            continue;
        if (std::ranges::none_of(named.cause.members, isRecovering))
            named.wasLastBeforeRecovery = true;
        for (const Lifetime &each : std::as_const(named.cause.members))
            m_recovering.insert(lossOf(each));
    }
    const qint64 revision = m_steps[api].to + 1;
    const Layout::Record written = *nativeLayout().encode(
        {.name = id.name,
         .document = R"({"version":"v)" + QByteArray::number(process.version) + "\"}",
         .hostname = hostName(process.host),
         .port = process.port});
    Instance instance =
        nativeLayout().decode({.key = written.key,
                               .value = written.value,
                               .createRevision = before ? before->createRevision : revision,
                               .modRevision = revision,
                               .lease = api == Api::V2 ? 0 : (1LL << 62) + revision,
                               .hasTtl = true},
                              api, {});
    instance.ttl = std::chrono::seconds(ttl);
    process.row.instance = PackedInstancePtr(instance);
    record(before ? Change::Kind::Renewed : Change::Kind::Joined, process.row.instance, before);
}

void IncidentStory::step(Process &process)
{
    const bool isNpm = serviceId(process.service).registry.api() == Api::V2;
    if (process.isRunning && m_now >= process.nextBeat) {
        if (isNpm && m_now < m_leaderlessUntil)
            process.nextBeat = m_now + npmRetrySeconds;
        else
            beat(process, false);
    }
    if (!process.row.instance)
        return;
    if (m_now >= process.expires) {
        record(Change::Kind::Expired, std::exchange(process.row.instance, {}), {});
    } else if (process.expires - m_now <= ttlOfService(process.service) * 2 / 5
               && std::exchange(process.row.state, InstanceState::Late) != InstanceState::Late) {
        m_journal +=
            JournalEntry::about(*process.row.instance, JournalEntry::Kind::Late, timeOf(m_now));
        m_hasChanged = true;
    }
}

void IncidentStory::assess()
{
    const EpochMs now = timeOf(m_now).toMSecsSinceEpoch();
    if (!std::exchange(m_hasChanged, false) && !m_monitor.isUpdateDue(now))
        return;
    Rows rows;
    for (const Process &each : std::as_const(m_processes)) {
        if (each.row.instance)
            rows += each.row;
    }
    std::ranges::sort(
        rows, [](const Row &a, const Row &b) { return clusterLess(*a.instance, *b.instance); });
    m_update = m_monitor.update(m_update.rows, rows, {.now = now});
    const QList<qsizetype> shown = std::exchange(m_shown, {});
    for (const Cause &cause : std::as_const(m_update.incidents)) {
        const auto same =
            std::ranges::find(shown, cause, [this](qsizetype i) { return m_banner.at(i).cause; });
        m_shown += same == shown.end() ? m_banner.size() : *same;
        if (same != shown.end())
            continue;
        Named &named = m_banner.emplaceBack(Named{.cause = cause});
        for (const Lifetime &each : cause.members)
            named.hasNewLoss |= (cause.kind == Cause::Kind::Service || cause.isLoop()
                                     ? !m_named.contains(lossOf(each))
                                     : m_named.insert(lossOf(each)).second);
    }
}

void IncidentStory::run(const std::function<void(int)> &afterSecond)
{
    constexpr int quietEnd = 120;
    for (int end = quietEnd; !m_actions.empty() || m_now < end; ++m_now) {
        while (!m_actions.empty() && m_actions.begin()->first <= m_now) {
            m_actions.extract(m_actions.begin()).mapped()();
            end = m_now + quietEnd;
            assess();
        }
        for (Process &each : m_processes) {
            step(each);
            if (m_hasChanged)
                assess();
        }
        assess();
        if (afterSecond)
            afterSecond(m_now);
    }
    flush();
}

std::map<Api, HistoryStep> IncidentStory::flush()
{
    std::map<Api, HistoryStep> written;
    for (auto &[api, step] : m_steps) {
        step.ended = timeOf(m_now).toMSecsSinceEpoch();
        m_store.write(sourceIn(api), {step});
        written[api] = std::exchange(step, {.from = step.to, .to = step.to, .began = step.ended});
    }
    m_store.append(std::exchange(m_journal, {}));
    return written;
}

Baseline IncidentStory::baseline(Api api) const
{
    Baseline baseline{.revision = m_steps.at(api).to};
    for (const Row &row : m_update.registered) {
        if (row.instance->api == api)
            baseline.instances += row.instance;
    }
    return baseline;
}

HistorySpan IncidentStory::span(HistoryQuery query)
{
    query.verdict.rows = m_update.registered;
    const auto read = [&query](Database &database) {
        return HistoryReader(database, {sourceIn(Api::V2), sourceIn(Api::V3)}).span(query);
    };
    return m_store.read(read).value();
}

} // namespace EtcdRegistry
