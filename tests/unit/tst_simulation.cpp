// SPDX-License-Identifier: MIT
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

/// Follows a fleet until `watchedUntil` (negative: never), and reads the rest from etcd at `until`.
struct Observer
{
    Observer(const SimulatedFleet &fleet, int watchedUntil, int until)
    {
        const RegistryId registry = fleet.keys.front().instance->registry;
        HealthMonitor monitor;
        monitor.setListed(registry, true);
        std::map<std::pair<QString, QString>, std::pair<int, Row>> registered;
        const auto *event = fleet.events.constData();
        for (int now = 0; now <= until; now += 5) {
            for (; event != fleet.events.constData() + fleet.events.size() && event->time <= now;
                 ++event) {
                const InstancePtr &instance = fleet.keys[event->key].instance;
                const bool isSeen = event->time <= watchedUntil;
                const int seenUntil = std::min(event->time, watchedUntil);
                monitor.record(
                    {isSeen || !isGone(event->kind) ? event->kind : Change::Kind::Gone, {instance}},
                    {event->revision, seenUntil > 0 ? epochOf(seenUntil) : 0,
                     epochOf(isSeen ? event->time : until)});
                if (registered.erase({instance->service, instance->key}) == 0)
                    registered[{instance->service, instance->key}] = {event->key,
                                                                      Row{LiveInstance{instance}}};
            }
            const bool isQuiet = now - std::prev(event)->time > fleet.ttl && now % 30 != 0;
            if ((now > watchedUntil || isQuiet) && now < until)
                continue;
            Rows rows;
            for (const auto &[name, entry] : registered) {
                const bool isLate = now - fleet.keys[entry.first].stoppedAt > fleet.ttl / 3;
                rows.emplaceBack(entry.second).state =
                    isLate ? InstanceState::Late : InstanceState::Alive;
            }
            update =
                monitor.update(update.rows, rows, {epochOf(now), BootClock::time_point(1s * now)});
            for (const ServiceCounts &service : std::as_const(update.services)) {
                if (now <= SimulatedFleet::calmUntil && stateOf(service) >= ServiceState::Degraded)
                    falseAlarm = service.service + u' ' + serviceSummary(service);
            }
        }
    }

    RowsUpdate update;
    QString falseAlarm;
};

/// A service that a fault left without a process, but that is not shown as down or restarting.
static QString missedOutage(const SimulatedFleet &fleet, const RowsUpdate &update)
{
    QSet<ServiceId> dead;
    for (const SimulatedFleet::Key &key : fleet.keys) {
        if (key.fault >= 0 && key.service < fleet.services
            && fleet.faults[key.fault].kind != Cause::Kind::Restarts)
            dead.insert(ServiceId::of(*key.instance));
    }
    for (const Row &row : update.registered)
        dead.remove(ServiceId::of(*row.instance));
    for (const ServiceId &id : std::as_const(dead)) {
        if (const ServiceCounts *service = findService(update.services, id);
            !service || stateOf(*service) != ServiceState::Down)
            return id.name;
    }
    return {};
}

/// A narrower place counts if it has all the victims, as nothing could tell the two apart.
static bool names(const SimulatedFleet &fleet, const Cause &cause, int fault)
{
    const auto &[kind, where] = fleet.faults[fault];
    const auto covered = std::ranges::count(cause.members, fault, [&](const Lifetime &each) {
        return fleet.keys[each.instance->key().toInt()].fault;
    });
    if (!kind || kind == Cause::Kind::Restarts || kind == Cause::Kind::Etcd)
        return cause.kind == kind && covered > 0;
    return cause.where == where
           || (cause.kind < kind && covered > 0
               && covered == std::ranges::count(fleet.keys, fault, &SimulatedFleet::Key::fault));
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
        return lastStop > SimulatedFleet::end - 40; // no other fault has ended it
    return fleet.faults[fault].kind && (services.size() >= 2 || victims >= 3)
           && std::any_of(lastAt.cbegin(), lastAt.cend(), [&](const auto *key) {
                  return key->fault == fault && key->service < fleet.services;
              });
}

/// The verdict against the truth. INCIDENTS sets their number; INCIDENTS_LOG prints each error.
class TestSimulation : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judgesIncidents_data()
    {
        QTest::addColumn<int>("watchedUntil");
        QTest::newRow("live") << SimulatedFleet::end;
        QTest::newRow("on return") << 5;
        QTest::newRow("first visit") << -1;
    }
    void judgesIncidents()
    {
        QFETCH(int, watchedUntil);
        const int incidents = std::max(qEnvironmentVariableIntValue("INCIDENTS"), 20);
        QRandomGenerator random = seededRandom();
        QMap<QByteArray, QSet<quint32>> errors;
        for (int i = 0; i < incidents; ++i) {
            const quint32 seed = random.generate();
            const SimulatedFleet fleet(seed);
            const Observer seen(fleet, watchedUntil, SimulatedFleet::end);
            const QList<Cause> &causes = seen.update.causes;
            QString story;
            for (int fault = 0; fault < fleet.faults.size(); ++fault)
                story +=
                    u" [%1: %2]"_s.arg(fleet.faults[fault].where)
                        .arg(std::ranges::count(fleet.keys, fault, &SimulatedFleet::Key::fault));
            for (const Cause &cause : causes)
                story += u" <%1>"_s.arg(cause.evidence());
            const auto note = [&](const char *kind, const QString &what) {
                if (what.isEmpty())
                    return;
                errors[kind].insert(seed);
                if (qEnvironmentVariableIsSet("INCIDENTS_LOG"))
                    qInfo().noquote()
                        << kind << what << "| left:" << seen.update.registered.size() << story;
            };
            note("missed", missedOutage(fleet, seen.update));
            note("alarm",
                 watchedUntil == SimulatedFleet::end
                     ? seen.falseAlarm
                     : Observer(fleet, watchedUntil, SimulatedFleet::calmUntil).falseAlarm);
            QList<Cause> wrong = causes;
            for (int fault = 0; fault < fleet.faults.size(); ++fault) {
                if (wrong.removeIf([&](const Cause &each) { return names(fleet, each, fault); })
                        == 0
                    && isNameable(fleet, fault))
                    note("unnamed", QString::number(fault));
            }
            note("wrong", wrong.isEmpty() ? QString() : wrong.first().kindWord());
        }
        const auto percent = [&](const char *kind) {
            return 100.0 * double(errors[kind].size()) / incidents;
        };
        qInfo("%d incidents: %.1f %% missed outages, %.1f %% right causes, %.1f %% wrong causes, "
              "%.1f %% false alarms",
              incidents, percent("missed"), 100 - percent("unnamed"), percent("wrong"),
              percent("alarm"));
        const bool isLive = watchedUntil == SimulatedFleet::end;
        const double chance = 10 / std::sqrt(incidents) * 2; // two standard deviations at 1 %
        QCOMPARE_LE(percent("missed"), isLive ? 0 : 5);
        QCOMPARE_LE(percent("alarm"), isLive ? 0 : 70);
        QCOMPARE_LE(percent("unnamed"), isLive ? 1 + chance : 50);
        QCOMPARE_LE(percent("wrong"), isLive ? 1 + chance : 15);
    }
};

QTEST_GUILESS_MAIN(TestSimulation)

} // namespace SimulationTests

#include "tst_simulation.moc"
