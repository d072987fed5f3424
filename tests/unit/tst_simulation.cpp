// SPDX-License-Identifier: MIT
#include "base/keyvalues.h"
#include "live/changekinds.h"
#include "model/rows/servicestate.h"
#include "seededrandom.h"
#include "simulatedfleet.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SimulationTests {

static EpochMs epochOf(int seconds)
{
    return (1800000000LL + seconds) * 1000;
}

/// Our program, which either watches a fleet or visits it and reads what etcd has kept.
class Observer
{
public:
    explicit Observer(const SimulatedFleet &fleet)
        : m_fleet(fleet)
        , m_registry(fleet.keys.front().instance->registry)
    {
        m_monitor.setListed(m_registry, true);
        for (const int key : fleet.tests)
            m_monitor.addClaims(
                {{fleet.keys[key].instance->key, {fleet.keys[key].instance->lease}}});
    }

    void watch()
    {
        visit(0, 0);
        for (int now = 5; now <= m_fleet.end; now += 5) {
            for (; hasEvent(now); ++m_next) {
                const Event &event = m_fleet.events[m_next];
                apply(event, event.kind,
                      {event.revision, epochOf(event.time), epochOf(event.time)});
            }
            if (now - m_fleet.events[m_next - 1].time <= m_fleet.ttl || now % 30 == 0
                || now == m_fleet.end)
                assess(now);
            if (now <= m_fleet.calmUntil && falseAlarm.isEmpty())
                falseAlarm = firstService(hasAlarm);
        }
    }

    void visit(int now, int kept)
    {
        const int floor = now - kept;
        qint64 floorRevision = 0;
        for (qsizetype i = 0; i < m_fleet.events.size() && m_fleet.events[i].time < floor; ++i)
            floorRevision = m_fleet.events[i].revision;
        for (; hasEvent(now); ++m_next) {
            const Event &event = m_fleet.events[m_next];
            const bool isCompacted = event.time < floor;
            if (isCompacted && !isGone(event.kind) && m_fleet.keys[event.key].removedAt < floor)
                continue;
            apply(event, isGone(event.kind) ? Change::Kind::Gone : event.kind,
                  {isCompacted && isGone(event.kind) ? floorRevision : event.revision, m_lastVisit,
                   epochOf(now)});
        }
        if (m_lastVisit == 0)
            m_monitor.merge({{{.registry = m_registry, .firstRevision = floorRevision}}},
                            {epochOf(now)});
        m_lastVisit = epochOf(now);
        assess(now);
    }

    void dismissAll() ///< "Use today as the baseline"
    {
        for (const QList<ServiceCounts> changes = changesOf(update);
             const ServiceCounts &each : changes)
            m_monitor.dismiss(each.id());
    }

    static bool hasAlarm(const ServiceCounts &service)
    {
        return service.counts.downServices + service.counts.shortServices > 0;
    }

    QString firstService(const std::function<bool(const ServiceCounts &)> &is) const
    {
        const auto found = std::ranges::find_if(update.services, is);
        return found == update.services.end()
                   ? QString()
                   : found->service + u' ' + serviceSummary(*found) + u' ' + evidenceText(*found);
    }

    RowsUpdate update;
    QString falseAlarm;
    QSet<int> seenEnds; ///< the keys whose end left a trace

private:
    using Event = SimulatedFleet::Event;

    bool hasEvent(int now) const
    {
        return m_next < m_fleet.events.size() && m_fleet.events[m_next].time <= now;
    }

    void apply(const Event &event, Change::Kind kind, const Stamp &when)
    {
        InstancePtr instance = m_fleet.keys[event.key].instance;
        const auto known = m_registered.find({instance->service, instance->key});
        const InstancePtr before =
            known == m_registered.end() ? nullptr : m_fleet.keys[known->second.first].instance;
        if (isGone(kind) && before) {
            m_monitor.record({kind, {before}}, when);
            seenEnds.insert(known->second.first);
            m_registered.erase(known);
        } else if (!isGone(kind)) {
            m_monitor.record({before ? kind : Change::Kind::Joined, {instance}, before}, when);
            m_registered[{instance->service, instance->key}] = {event.key,
                                                                Row{LiveInstance{instance}}};
        }
    }

    void assess(int now)
    {
        Rows rows;
        for (const auto &[name, entry] : m_registered) {
            const bool isLate = now - m_fleet.ttl / 3 > m_fleet.keys[entry.first].stoppedAt;
            rows.emplaceBack(entry.second).state =
                isLate ? InstanceState::Late : InstanceState::Alive;
        }
        update =
            m_monitor.update(update.rows, rows, {epochOf(now), BootClock::time_point(1s * now)});
    }

    const SimulatedFleet &m_fleet;
    const RegistryId m_registry;
    HealthMonitor m_monitor;
    std::map<std::pair<QString, QString>, std::pair<int, Row>> m_registered;
    qsizetype m_next = 0;
    EpochMs m_lastVisit = 0;
};

/// The first service that a fault was seen to leave without a process, or with fewer than it has
/// ever had at rest, and whose verdict `isEnough` rejects.
static QString missedOutage(const SimulatedFleet &fleet, const Observer &seen,
                            const std::function<bool(const ServiceCounts &)> &isEnough)
{
    QHash<ServiceId, int> lacking;
    QSet<ServiceId> hit;
    for (int i = 0; i < std::ssize(fleet.keys); ++i) {
        const SimulatedFleet::Key &key = fleet.keys[i];
        if (key.service >= fleet.services)
            continue;
        const ServiceId id = ServiceId::of(*key.instance);
        lacking[id] += fleet.events[i].time == 0 ? 1 : 0;
        if (key.fault >= 0 && seen.seenEnds.contains(i)
            && fleet.faults[key.fault].kind != Cause::Kind::Restarts)
            hit.insert(id);
    }
    for (const Row &row : seen.update.registered)
        --lacking[ServiceId::of(*row.instance)];
    for (const ServiceId &id : std::as_const(hit)) {
        const ServiceCounts *service = findService(seen.update.services, id);
        if (!service)
            service = findService(seen.update.unlisted, id);
        if (lacking[id] > 0 && (!service || !isEnough(*service)))
            return id.name + (service ? u' ' + serviceSummary(*service) : QString());
    }
    return {};
}

static bool isMentioned(const ServiceCounts &service)
{
    return service.departed > 0 || Observer::hasAlarm(service);
}

/// Neither a job, nor a preview, nor retired.
static bool isPermanent(const SimulatedFleet &fleet, const QString &name)
{
    return !fleet.retired.contains(name) && std::ranges::any_of(fleet.keys, [&](const auto &key) {
        return key.service < fleet.services && key.instance->service == name;
    });
}

/// A narrower place counts if it has all the victims, as nothing could tell the two apart.
/// Crash loops are named separately.
static bool names(const SimulatedFleet &fleet, const Cause &cause, int fault)
{
    const auto &[kind, where] = fleet.faults[fault];
    const auto covered = std::ranges::count(cause.members, fault, [&](const Lifetime &each) {
        return fleet.keys[each.instance->lease - 1].fault;
    });
    if (!kind || kind == Cause::Kind::Restarts || kind == Cause::Kind::Etcd)
        return cause.kind == kind && covered > 0;
    return cause.where == where
           || (cause.kind < kind && covered > 0
               && covered == std::ranges::count_if(fleet.keys, [fault](const auto &key) {
                      return key.fault == fault && key.version != SimulatedFleet::loopingVersion;
                  }));
}

/// Whether the fault is large enough to have a cause, and has left something missing.
static bool isNameable(const SimulatedFleet &fleet, int fault)
{
    QHash<QString, const SimulatedFleet::Key *> lastAt;
    QSet<int> services;
    int victims = 0;
    int lastStop = 0;
    for (const SimulatedFleet::Key &key : fleet.keys) {
        lastAt[key.instance->url] = &key;
        if (key.fault == fault && key.service < fleet.services) {
            services.insert(key.service);
            lastStop = std::max(lastStop, key.stoppedAt);
            ++victims;
        }
    }
    if (fleet.faults[fault].kind == Cause::Kind::Restarts)
        return lastStop > fleet.end - 40; // no other fault has ended it
    return fleet.faults[fault].kind && (services.size() >= 2 || victims >= 3)
           && std::any_of(lastAt.cbegin(), lastAt.cend(), [&](const auto *key) {
                  return key->fault == fault && key->service < fleet.services;
              });
}

/// The verdict against the truth. INCIDENTS sets their number; INCIDENTS_LOG prints each error.
class TestSimulation : public QObject
{
    Q_OBJECT
    const int m_incidents = std::max(qEnvironmentVariableIntValue("INCIDENTS"), 20);
    QMap<QByteArray, int> m_errors;

    void count(const char *kind, const QString &what)
    {
        m_errors[kind] += what.isEmpty() ? 0 : 1;
        if (!what.isEmpty() && qEnvironmentVariableIsSet("INCIDENTS_LOG"))
            qInfo().noquote() << kind << what;
    }

    void countCauses(const SimulatedFleet &fleet, const QList<Cause> &causes)
    {
        QList<Cause> wrong = causes;
        QString unnamed;
        for (int fault = 0; fault < fleet.faults.size(); ++fault) {
            if (wrong.removeIf([&](const Cause &each) { return names(fleet, each, fault); }) == 0
                && isNameable(fleet, fault))
                unnamed += u" [%1]"_s.arg(fleet.faults[fault].where);
        }
        for (const Cause &cause : causes)
            unnamed += unnamed.isEmpty() ? QString() : u" <%1>"_s.arg(cause.evidence());
        count("unnamed cause", unnamed);
        count("wrong cause", wrong.isEmpty() ? QString() : wrong.first().evidence());
    }

    /// Allows for two standard deviations of a sample of this size. False too if the check could
    /// not fail, because this kind was never counted or the limit covers the whole sample.
    bool isAtMost(const char *kind, double percent) const
    {
        const double expected = m_incidents * percent / 100;
        const double limit = expected + 2 * std::sqrt(expected * (1 - percent / 100));
        return m_errors.contains(kind) && limit < m_incidents && m_errors[kind] <= limit;
    }

private Q_SLOTS:
    void cleanup()
    {
        for (const auto &[kind, count] : keyValues(m_errors))
            qInfo("%5.1f %% of %d: %s", 100.0 * count / m_incidents, m_incidents, kind.constData());
        m_errors.clear();
    }

    void judgesLive()
    {
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < m_incidents; ++i) {
            const SimulatedFleet fleet(random.generate(), SimulatedFleet::Span::Minutes);
            Observer seen(fleet);
            seen.watch();
            count("alarm from churn", seen.falseAlarm);
            count("unmentioned outage", missedOutage(fleet, seen, isMentioned));
            count("absence without an alarm",
                  missedOutage(fleet, seen, [](const ServiceCounts &each) {
                      return each.inTraffic > 0 || Observer::hasAlarm(each);
                  }));
            countCauses(fleet, seen.update.causes);
        }
        QVERIFY(isAtMost("unmentioned outage", 0));
        QVERIFY(isAtMost("absence without an alarm", 0));
        QVERIFY(isAtMost("alarm from churn", 0));
        QVERIFY(isAtMost("unnamed cause", 1));
        QVERIFY(isAtMost("wrong cause", 1));
    }

    void judgesVisits_data()
    {
        QTest::addColumn<int>("kept");
        QTest::addColumn<bool>("isReturn");
        QTest::addColumn<QByteArray>("limited"); // the kind of error; others are only reported
        QTest::addColumn<double>("percent");
        const auto row = [](const char *name, int kept, bool isReturn, double percent,
                            const QByteArray &limited = "needless question") {
            QTest::addRow("%s, %s", name, isReturn ? "return" : "first visit")
                << kept << isReturn << limited << percent;
        };
        for (const bool isReturn : {false, true}) {
            row("all", 40 * SimulatedFleet::day, isReturn, isReturn ? 2 : 1);
            row("week", 7 * SimulatedFleet::day, isReturn, 10);
            row("hour", SimulatedFleet::hour, isReturn, isReturn ? 78 : 30);
            // A day is too short to recognise jobs and previews, so every visit asks about them.
            row("day", SimulatedFleet::day, isReturn, 6, "question about a permanent service");
        }
    }

    void judgesVisits()
    {
        QFETCH(int, kept);
        QFETCH(bool, isReturn);
        QFETCH(QByteArray, limited);
        QFETCH(double, percent);
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < m_incidents; ++i) {
            const SimulatedFleet fleet(random.generate(), SimulatedFleet::Span::Month);
            Observer calm(fleet);
            if (isReturn) {
                calm.visit(fleet.calmUntil - random.bounded(8, 72) * SimulatedFleet::hour, kept);
                calm.dismissAll();
            }
            Observer hit = calm;
            calm.visit(fleet.calmUntil, kept);
            count("alarm from churn", calm.firstService(Observer::hasAlarm));
            for (const bool isRetired : {false, true}) {
                count(isRetired ? "question about a retired service" : "needless question",
                      calm.firstService([&](const ServiceCounts &each) {
                          return each.counts.questions > 0
                                 && fleet.retired.contains(each.service) == isRetired;
                      }));
            }
            count("question about a permanent service",
                  calm.firstService([&](const ServiceCounts &each) {
                      return each.counts.questions > 0 && isPermanent(fleet, each.service);
                  }));
            hit.visit(fleet.end, kept);
            count("unmentioned outage", missedOutage(fleet, hit, isMentioned));
            count("absence that is only a note",
                  missedOutage(fleet, hit, [](const ServiceCounts &each) {
                      return each.inTraffic > 0 || releasedStateOf(each) == ServiceState::Down;
                  }));
        }
        QVERIFY(isAtMost("unmentioned outage", 0));
        QVERIFY(isAtMost("alarm from churn", 0));
        QVERIFY(isAtMost("absence that is only a note", 0));
        QVERIFY(isAtMost(limited.constData(), percent));
    }

    void reportsDeadServices_data()
    {
        QTest::addColumn<int>("kept");
        QTest::newRow("all") << 40 * SimulatedFleet::day;
        QTest::newRow("week") << 7 * SimulatedFleet::day;
        QTest::newRow("day") << SimulatedFleet::day;
    }

    void reportsDeadServices()
    {
        QFETCH(int, kept);
        QRandomGenerator random = seededRandom();
        int traces = 0;
        for (int i = 0; i < m_incidents; ++i) {
            const SimulatedFleet fleet(random.generate(), SimulatedFleet::Span::Eventful);
            Observer seen(fleet);
            seen.visit(fleet.end, kept);
            QSet<QString> dead;
            QString hidden;
            for (const int key : fleet.killed) {
                const ServiceId id = ServiceId::of(*fleet.keys[key].instance);
                const ServiceCounts *service = findService(seen.update.services, id);
                dead.insert(id.name);
                if (!seen.seenEnds.contains(key))
                    continue;
                ++traces;
                if (!service || releasedStateOf(*service) != ServiceState::Down)
                    hidden = id.name;
            }
            count("dead service that is only a note", hidden);
            count("alarm from churn", seen.firstService(Observer::hasAlarm));
            count("needless question", seen.firstService([&](const ServiceCounts &each) {
                return each.counts.questions > 0 && !dead.contains(each.service)
                       && !fleet.retired.contains(each.service);
            }));
        }
        QCOMPARE_GT(traces, m_incidents / 2);
        QVERIFY(isAtMost("dead service that is only a note", 0));
        QVERIFY(isAtMost("alarm from churn", 0));
    }
};

QTEST_GUILESS_MAIN(TestSimulation)

} // namespace SimulationTests

#include "tst_simulation.moc"
