// SPDX-License-Identifier: MIT
#include "live/leaseschedule.h"
#include "live/livetable.h"
#include "live/querybudget.h"
#include "testmain.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <map>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LeaseScheduleTests {

using TimePoint = LeaseSchedule::TimePoint;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr TimePoint t0{1000s};

/// A schedule, and leases 0 to size - 1 that are renewed at a third of their mixed TTLs.
struct Simulation
{
    Simulation(int size, int limit, bool withList)
        : hasList(withList)
    {
        budget.setLimit(limit);
        for (qint64 id = 0; id < size; ++id) {
            ids.append(id);
            unchecked.insert(id);
            schedule.add(id, size_t(id % 20), false);
        }
    }

    static milliseconds ttl(qint64 id) { return std::array{10s, 15s, 30s, 60s}[size_t(id % 4)]; }

    TimePoint expiry(qint64 id) const
    {
        const TimePoint at = crashes.value(id, now);
        return at - (at.time_since_epoch() + id * 7919ms) % (ttl(id) / 3) + ttl(id);
    }

    LeaseSchedule::Reading query(qint64 id)
    {
        const auto left = std::chrono::floor<seconds>(expiry(id) - now);
        const LeaseSchedule::Reading reading{now, {left, ttl(id), 1, now}};
        const milliseconds threshold = ttl(id) * 3 / 8 - 500ms;
        const bool isLate = left + 500ms <= threshold;
        schedule.read(id, reading, threshold, isLate);
        unchecked.remove(id);
        if (isLate && left >= 0s)
            late.insert(id);
        ++queries;
        return reading;
    }

    bool list(bool isSorted = true)
    {
        std::multimap<TimePoint, qint64> byExpiry;
        for (const qint64 id : std::as_const(ids))
            byExpiry.emplace(isSorted ? expiry(id) : t0, id);
        LeaseSchedule::Round round{.sent = now};
        for (const auto &[time, id] : byExpiry)
            round.order.append(id);
        const QList<qint64> probes = schedule.beginRound(round, budget.limit());
        now += 30ms; // some are renewed before they are queried
        for (const qint64 id : probes) {
            if (budget.take(now, QueryBudget::Urgency::Urgent))
                round.readings.insert(id, query(id));
        }
        return schedule.finishRound(round);
    }

    void run(seconds time)
    {
        queries = lapses = 0;
        for (const TimePoint end = now + time; now < end; now += 250ms) {
            if (now < nextPlan)
                continue;
            const LeaseSchedule::Plan plan = schedule.plan(now, budget.limit());
            nextPlan = now + plan.idle;
            for (const auto &[id, isUnchecked] : plan.flips) {
                lapses += int(isUnchecked);
                unchecked.remove(id);
                if (isUnchecked)
                    unchecked.insert(id);
            }
            if (plan.wantsList && hasList)
                QVERIFY(list());
            for (const qint64 id : plan.queries) {
                if (budget.take(now, QueryBudget::Urgency::Ordinary))
                    query(id);
            }
            QCOMPARE(schedule.isAllChecked(), unchecked.isEmpty());
        }
    }

    void setBackground(bool isBackground)
    {
        schedule.setBackground(isBackground);
        nextPlan = now;
    }

    LeaseSchedule schedule;
    QueryBudget budget;
    bool hasList;
    TimePoint now = t0;
    TimePoint nextPlan = t0;
    QList<qint64> ids;
    QHash<qint64, TimePoint> crashes;
    QSet<qint64> late; ///< before they expired
    QSet<qint64> unchecked;
    int queries = 0; ///< in the last run
    int lapses = 0;  ///< flips to unchecked in the last run
};

/// A table with one instance, and readings of its lease.
struct OneLease
{
    OneLease()
    {
        table.begin({.entries = {{.key = key, .value = "{}", .lease = 7, .hasTtl = true}}},
                    Api::V3);
    }

    bool isLate(milliseconds at, milliseconds left, seconds ttl, qint64 term = 1)
    {
        table.look({key}, 7, {std::chrono::floor<seconds>(left), ttl, term}, t0 + at);
        return beatDue(*table.find(key)) <= t0 + at;
    }

    QString key = u"services/web/a"_s;
    LiveTable table;
};

class TestLeaseSchedule : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsCrashes_data();
    void findsCrashes();
    void asksForAPlanWhenAReadingStandsForOthers()
    {
        const LeaseSchedule::Reading reading{t0, {9s, 10s, 1, t0}};
        for (const int budget : {10, 1000}) {
            Simulation many(100, budget, true);
            many.schedule.plan(t0, budget);
            QCOMPARE(many.schedule.read(0, reading, 3s, false), budget == 10);
            QVERIFY(!many.schedule.read(20, reading, 3s, false)); // of the same service
        }
    }
    void findsAShortLeaseLate()
    {
        OneLease lease;
        QVERIFY(!lease.isLate(0ms, 1900ms, 2s));
        QVERIFY(!lease.isLate(950ms, 950ms, 2s));
        QVERIFY(!lease.isLate(1350ms, 1700ms, 2s)); // renewed in time
        QVERIFY(!lease.isLate(2100ms, 950ms, 2s));
        QVERIFY(lease.isLate(2700ms, 350ms, 2s));
    }
    void queriesLessInTheBackgroundAndStaysChecked();
    void lapsesInTheBackgroundWithoutLists();
    void countsWhatTheBudgetCannotCover();
    void rejectsAnUnorderedList();
    void forgetsOnlyRemovedLeases();
    void concludesExpiryFromTheList();
    void sharesTheBudgetWithVisibleAndNewLeases();
    void neverExceedsTheBudget();
    void acceptsRenewalsAtHalfTheTtl();
    void learnsNoCadenceFromSparseReadingsOrAStall();
    void allowsTimeToReconnectAfterAnElection();
    void honoursTheDeclaredHeartbeat();
};

void TestLeaseSchedule::findsCrashes_data()
{
    QTest::addColumn<int>("size");
    QTest::addColumn<bool>("hasList");
    QTest::addColumn<bool>("isBackground");
    QTest::newRow("by the list") << 3000 << true << false;
    QTest::newRow("one by one") << 500 << false << false;
    QTest::newRow("by the list, in the background") << 3000 << true << true;
    QTest::newRow("one by one, in the background") << 500 << false << true;
}

void TestLeaseSchedule::findsCrashes()
{
    QFETCH(int, size);
    QFETCH(bool, hasList);
    QFETCH(bool, isBackground);
    Simulation leases(size, 200, hasList);
    leases.setBackground(isBackground);
    leases.run(4s);
    QCOMPARE(leases.unchecked.size(), 0);
    leases.run(20s);
    leases.run(20s);
    QCOMPARE_LE(leases.queries, 20 * 100);
    QCOMPARE(leases.lapses, 0);
    for (const qint64 id : std::as_const(leases.ids))
        QCOMPARE(leases.schedule.outcome(id, leases.now), Change::Kind::Left);
    for (qint64 i = 0; i < 50; ++i)
        leases.crashes.insert(i * 9, leases.now);
    leases.run(45s);
    QCOMPARE(leases.late, QSet(leases.crashes.keyBegin(), leases.crashes.keyEnd()));
    QCOMPARE(leases.lapses, 0);
}

void TestLeaseSchedule::queriesLessInTheBackgroundAndStaysChecked()
{
    Simulation leases(3000, 200, true);
    leases.run(25s);
    leases.run(30s);
    const int visible = leases.queries;
    for (const seconds time : {1s, 2s, 3s, 4s, 5s, 6s}) {
        for (const bool isBackground : {false, true}) {
            leases.setBackground(isBackground);
            leases.run(time);
            QCOMPARE(leases.lapses, 0);
        }
    }
    leases.run(30s);
    QCOMPARE_LT(leases.queries, visible * 2 / 3);
    QCOMPARE(leases.lapses, 0);
    QCOMPARE(leases.unchecked.size(), 0);
}

void TestLeaseSchedule::lapsesInTheBackgroundWithoutLists()
{
    Simulation leases(1000, 200, true);
    leases.setBackground(true);
    leases.run(20s);
    QCOMPARE_LT(leases.queries, 1000); // not every TTL is read
    QCOMPARE(leases.unchecked.size(), 0);
    leases.hasList = false;
    leases.budget.setLimit(1);
    leases.run(9s);
    QCOMPARE_GT(leases.unchecked.size(), 240); // of the 250 with a TTL of 10 s
}

void TestLeaseSchedule::countsWhatTheBudgetCannotCover()
{
    Simulation leases(1000, 20, false);
    leases.run(120s);
    leases.run(30s);
    QCOMPARE_LE(leases.queries, 30 * 20);
    QCOMPARE_GT(leases.unchecked.size(), 600);
    QCOMPARE_LT(leases.unchecked.size(), 900);
    QCOMPARE_LT(leases.lapses, 20);
    for (const qint64 id : std::as_const(leases.ids))
        leases.crashes.insert(id, leases.now);
    leases.run(50s);
    QCOMPARE((leases.late + leases.unchecked).size(), 1000);
}

void TestLeaseSchedule::forgetsOnlyRemovedLeases()
{
    Simulation leases(5, 100, false);
    for (const qint64 id : {1, 3, 3, 2, 9}) // from the middle, the end, again, and an unknown one
        leases.schedule.remove(id);
    QCOMPARE(leases.schedule.size(), 2);
    QCOMPARE(leases.schedule.plan(t0, 100).queries, (QList<qint64>{0, 4}));
    leases.query(4);
    QCOMPARE(leases.schedule.outcome(4, t0), Change::Kind::Left);
    QCOMPARE(leases.schedule.outcome(0, t0), Change::Kind::Gone);
    QCOMPARE(leases.schedule.outcome(1, t0), Change::Kind::Gone);
}

void TestLeaseSchedule::rejectsAnUnorderedList()
{
    Simulation leases(1000, 200, false);
    leases.run(1s);
    leases.now += 1min;
    QVERIFY(!leases.list(false));
    leases.run(1s);
    QCOMPARE_GT(leases.unchecked.size(), 700);
}

void TestLeaseSchedule::concludesExpiryFromTheList()
{
    Simulation leases(1000, 200, true);
    leases.run(10s);
    for (qint64 id = 0; id < 1000; id += 4)
        leases.crashes.insert(id, leases.now);
    leases.now += 6600ms;
    QVERIFY(leases.list());
    int expired = 0;
    for (qint64 id = 0; id < 1000; id += 4) {
        const Change::Kind outcome = leases.schedule.outcome(id, leases.expiry(id));
        QVERIFY(outcome != Change::Kind::Left);
        expired += int(outcome == Change::Kind::Expired || leases.late.contains(id));
    }
    QCOMPARE_GT(expired, 200);
}

void TestLeaseSchedule::sharesTheBudgetWithVisibleAndNewLeases()
{
    Simulation leases(1000, 20, false);
    leases.run(5s);
    leases.schedule.add(5000, 1, true);
    QVERIFY(leases.schedule.plan(leases.now, 20).queries.first(2).contains(5000));
    leases.schedule.setOnScreen({leases.ids.cbegin(), leases.ids.cbegin() + 500});
    const QList<qint64> queries = leases.schedule.plan(leases.now, 20).queries.first(20);
    QCOMPARE_GE(std::ranges::count_if(queries, [](qint64 id) { return id >= 500; }), 5);
}

void TestLeaseSchedule::neverExceedsTheBudget()
{
    for (const int limit : {1, 7, 200}) {
        QueryBudget budget;
        budget.setLimit(limit);
        QList<TimePoint> sent;
        for (auto at = 0ms; at < 10s; at += 10ms) {
            while (budget.take(t0 + at, at % 730ms == 0ms ? QueryBudget::Urgency::Urgent
                                                          : QueryBudget::Urgency::Ordinary))
                sent.append(t0 + at);
        }
        QCOMPARE_GE(sent.size(), 7 * limit);
        for (qsizetype i = limit; i < sent.size(); ++i)
            QVERIFY(sent[i] - sent[i - limit] > 1s);
    }
}

void TestLeaseSchedule::acceptsRenewalsAtHalfTheTtl()
{
    for (const seconds ttl : {2s, 3s, 4s, 10s, 30s}) {
        for (const milliseconds step : {430ms, 1070ms, 2030ms, 7300ms}) {
            OneLease lease;
            for (auto at = 1ms; at < 3min; at += step)
                QVERIFY2(!lease.isLate(at, ttl - at % (milliseconds(ttl) / 2 + 40ms), ttl),
                         qPrintable(u"TTL %1, step %2"_s.arg(ttl.count()).arg(step.count())));
        }
    }
}

void TestLeaseSchedule::learnsNoCadenceFromSparseReadingsOrAStall()
{
    OneLease lease;
    for (auto at = 0s; at < 200s; at += 25s)
        QVERIFY(!lease.isLate(at, 30s - at % 10s, 30s));
    QCOMPARE(lease.table.find(lease.key)->cadence, 0ms);
    for (const seconds at : {300s, 400s, 500s}) {
        QVERIFY(lease.isLate(at, 9s, 30s));
        QVERIFY(lease.isLate(at + 7s, 2s, 30s));
        QVERIFY(!lease.isLate(at + 8s, 29s, 30s));
    }
}

void TestLeaseSchedule::allowsTimeToReconnectAfterAnElection()
{
    OneLease lease;
    for (auto at = 0s; at < 30s; at += 2s)
        QVERIFY(!lease.isLate(at, 10s - at % 3s, 10s));
    for (auto at = 0s; at <= 7s; ++at)
        QVERIFY(!lease.isLate(32s + at, 11s - at, 10s, 2));
}

void TestLeaseSchedule::honoursTheDeclaredHeartbeat()
{
    const Instance replica{.api = Api::V3, .ttl = 30s, .expires = t0 + 30s, .heartbeatPercent = 67};
    for (const int beats : {0, 5}) {
        const auto due = beatDue(
            {.instance = std::make_shared<Instance>(replica), .beats = beats, .cadence = 10s});
        QVERIFY(due > t0 + 22s && due < t0 + 27s);
    }
}

QTEST_APPLESS_MAIN(TestLeaseSchedule)

} // namespace LeaseScheduleTests

#include "tst_leaseschedule.moc"
