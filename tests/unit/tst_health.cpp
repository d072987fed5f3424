// SPDX-License-Identifier: MIT
#include "etcd/leaseid.h"
#include "healthstory.h"
#include "model/base/savefile.h"
#include "model/health/ownership.h"
#include "model/health/samples.h"
#include "model/rows/servicestate.h"
#include "model/session/ownrecords.h"
#include "model/session/servicefile.h"
#include "model/session/settings.h"
#include "paths.h"
#include "testmain.h"

#include <QCryptographicHash>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HealthTests {

using Story = HealthStory;

static ServiceId web()
{
    return Story::serviceId();
}

static ServiceRecords openFile(ServiceFile &file, const QString &address, quint64 clusterId = 7)
{
    QSignalSpy loaded(&file, &ServiceFile::loaded);
    file.open({clusterId, {u"a:1"_s, u"b:1"_s}}, ConnectionString::parse(address).value());
    return loaded.takeFirst().constFirst().value<ServiceRecords>();
}

class TestHealth : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judges_data()
    {
        QTest::addColumn<QString>("story");
        QTest::addColumn<QString>("outcome");
        QTest::addColumn<int>("lastInstances");
        const auto row = [](const char *name, const char *story, const char *outcome,
                            int last = 0) {
            QTest::newRow(name) << QString::fromLatin1(story) << QString::fromLatin1(outcome)
                                << last;
        };
        row("all crash", "j1 j2 j3 x1 t3 x2 t4 x3 t240", "down: Down for 4 min, was 3", 3);
        row("stays down", "j1 x1 t1200", "down: Down for 20 min, was 1", 1);
        row("cause unknown", "j1 j2 g1 g2", "down: Down for 0 s, was 2", 2);
        row("one crashes", "j1 j2 j3 j4 x2 t899", "degraded: 3 up, was 4", 1);
        row("a loss ages", "j1 j2 j3 x2 t900", "healthy: 2 up, was 3");
        row("one fails", "j1 j2 j3 t700 f2 t899", "degraded: 2 up, was 3, 1 failed", 1);
        row("a failure ages", "j1 j2 j3 t700 f2 t900", "healthy: 2 up, was 3, 1 failed");
        row("a failure is replaced", "j1 j2 f2 t60 j3", "healthy");
        row("a failure is no job", "j1 t20 f1 t60", "down: Down for 1 min, was 1, 1 failed", 1);
        row("nor a rollback", "j1 t700 j2 t9 f2", "degraded: 1 up, was 2, 1 failed", 1);
        row("nor a deploy", "j1 t700 j2 t9 f1", "degraded: 1 up, was 2, 1 failed", 1);
        row("unless the version changes", "v1 j1 t700 v2 j2 t9 f1", "healthy");
        row("a failure is stored", "j1 t700 f1 t60 z0", "down: Down for 1 min, was 1, 1 failed", 1);
        row("one fails unseen", "w0 j1 j2 j3 f1 w1", "healthy: 2 up, was 3, 1 failed");
        row("half fail unseen", "w0 j1 j2 f1 w1", "degraded: 1 up, was 2, 1 failed", 1);
        row("fails again and again", "j1 t700 f1 t9 j1 t9 f1 t9 j1 t9 f1 t9 j1",
            "degraded: Restarting, 3 times");
        row("a loss is replaced", "j1 j2 x2 j3", "healthy");
        row("recovers in part", "j1 j2 x1 x2 j3", "degraded: 1 up, was 2", 1);
        row("recovers", "j1 j2 x1 x2 j2 j1", "healthy");
        row("dismissed", "j1 m1 x1 k0", "absent");
        row("rolling update", "j1 j2 j3 l1 j4 l2 j5", "healthy");
        row("scale-down", "j1 j2 j3 l3 l2", "healthy: 1 up, was 3");
        row("crash after a scale-down", "j1 j2 j3 l3 t5 x1 x2", "down: Down for 0 s, was 2", 2);
        row("may be restarting", "j1 t700 l1 t9", "unknown");
        row("restarted", "j1 t700 l1 t9 j2 t9", "healthy");
        row("all stop", "j1 j2 t700 l1 l2 t10", "down: Deregistered 10 s ago, was 2", 2);
        row("test registration", "o1 x1 t60", "absent");
        row("a test hides no outage", "j1 x1 o2 t30 l2 t30", "down: Down for 1 min, was 1", 1);
        row("all drained", "j1 j2 d1 d2 t20", "down: Down, no traffic");
        row("drained from the start", "d1", "down: Down, no traffic");
        row("drained, then gone", "j1 t700 d1 l1 t20", "down: Deregistered 20 s ago, was 1", 1);
        row("drained, then expired", "j1 t700 d1 x1 t20", "down: Down for 20 s, was 1", 1);
        row("undrained", "j1 j2 d1 d2 u1", "healthy");
        row("below the minimum", "j1 j2 m2 l2", "degraded: 1 up, minimum 2");
        row("minimum removed", "j1 m2 m0", "healthy");
        row("absent with a minimum", "m1", "down: Down, not registered");
        row("half are lost", "j1 j2 x2 t80000", "degraded: 1 up, was 2", 1);
        row("a day later", "j1 j2 x2 t86400", "healthy");
        row("down for days", "j1 x1 t172800 t1", "down: Down for 2 d, was 1", 1);
        row("a minimum replaces the count", "j1 j2 m1 x2", "healthy: 1 up, was 2");
        row("a loss after a dismissal", "j1 j2 j3 x1 k0 x2", "degraded: 1 up, was 2", 1);
        row("job", "j1 t20 l1 t60", "finished");
        row("job, an hour later", "j1 t20 l1 t3600", "note: Deregistered");
        row("frequent job", "j1 t20 l1 t9 j1 t20 l1 t9 j1 t20 l1 t9 j1", "healthy");
        row("optional", "j1 p0 t700 x1 t60", "finished");
        row("quick restart", "j1 j2 t60 j11 s1", "healthy");
        row("quick restart, expired", "j1 j2 t60 j11 t9 x1", "healthy");
        row("replaced before the expiry", "j1 j2 t60 j3 t9 x1",
            "healthy: Expired on h after others had started");
        row("scaled up long before", "j1 j2 t600 j3 t600 x1", "degraded: 2 up, was 3", 1);
        row("crash loop", "j1 t9 j11 x1 t9 j21 x11 t9 j31", "degraded: Restarting, 3 times");
        row("interval above the TTL", "j1 t2 x1 t2 j1 t2 x1 t2 j1 t2 x1 t2 j1",
            "degraded: Restarting, 3 times");
        row("loop of new pods", "j1 t40 x1 j2 t40 x2 j3 t40 x3 j4",
            "degraded: Restarting, 3 times");
        row("fast loop on new ports", "j1 t7 j2 t7 j3 x1 t7 j4 x2 t7 j5 x3",
            "degraded: Restarting, 3 times");
        row("a loop ends", "j1 x1 j1 x1 j1 x1 j1 t600", "healthy");
        row("unseen fall", "w0 j1 j2 j3 j4 j5 g1 g2 g3 g4 w1", "question: 1 up, was 5");
        row("unseen small loss", "w0 j1 j2 j3 g1 w1", "healthy: 2 up, was 3");
        row("unseen surge", "j1 t60 w0 t60 j2 g1 w1", "healthy");
        row("unseen deployments", "w0 j1 g1 v1 j1 g1 v2 j1 g1 v3 j1 w1", "healthy");
        row("unseen restarts", "w0 j1 g1 j1 g1 j1 g1 j1 w1",
            "healthy: Restarted 3 times unobserved");
        row("unseen loop", "w0 j1 j11 g1 j21 g11 j31 w1", "degraded: Restarting, 3 times");
        row("unseen scheduled job",
            "w0 j101 j102 j1 g1 g101 j101 j1 g1 g102 j102 j1 g1 g101 j101 j2 g2 w1",
            "note: Gone, was 1");
        row("a second outage", "w0 j101 j102 j1 g1 g101 j101 g102 j102 g101 j101 j2 g2 w1",
            "question: Gone, was 1");
        row("absences that we caused",
            "w0 j101 j102 j1 e1 g101 j101 j1 e1 g102 j102 j1 e1 g101 j101 j2 g2 w1",
            "question: Gone, was 1");
        row("others only start", "w0 j1 g1 j101 j201 j301 j2 g2 w1", "question: Gone, was 1");
        row("a young service dies", "w0 j101 j102 g101 j101 j201 g102 j102 j301 g101 j101 j1 g1 w1",
            "question: Gone, was 1");
        row("deploys after a death",
            "w0 j101 j102 j1 g1 g101 j101 j201 g102 j102 j301 g101 j101 w1",
            "question: Gone, was 1");
        row("rollback", "j1 j2 j3 t60 j4 t15 x4", "healthy: 3 up, was 4");
        row("autoscaled without leave", "j1 t60 j2 t9 j3 t99 x2 x3", "healthy: 1 up, was 3");
        row("no rollback beside a loss", "j1 j2 t700 j3 t400 x3 x1", "degraded: 1 up, was 3", 2);
        row("no rollback below the minimum", "j1 t60 j2 m2 t15 x2", "degraded: 1 up, minimum 2");
        row("a drain keeps the count", "j1 j2 j3 t700 x3 d2", "degraded: 1 up, was 3", 1);
        row("unseen mass expiry",
            "w0 j1 j101 j201 j301 j401 g1 g101 g201 g301 g401 j101 j201 j301 j401 w1",
            "question: Gone, was 1");
        row("unseen third death", "w0 j101 j1 g1 r9 j2 g2 r9 j3 g3 w1", "question: Gone, was 1");
        row("unseen growth and fall", "w0 j1 j2 r100 j3 j4 j5 j6 g3 g4 g5 g6 w1",
            "question: 2 up, was 6");
        row("unseen autoscaling", "w0 j1 j2 j3 j4 g3 g4 j3 j4 g3 g4 w1", "healthy: 2 up, was 4");
        row("unseen first of two", "w0 j1 j2 g1 w1", "question: 1 up, was 2");
        row("unseen new version", "w0 j1 v2 j2 g1 w1", "healthy");
        row("unseen two surges", "w0 j1 j2 g1 j3 g2 w1", "healthy: 1 up, was 2");
        row("unseen with a minimum", "m1 w0 j1 j2 j3 g2 g3 w1", "healthy: 1 up, was 3");
        row("failed deploy", "j1 t700 x1 t50 j2 t60 l2 t60", "down: Deregistered 1 min ago, was 1",
            1);
        row("failed deploy, restarted", "j1 t700 x1 t50 j2 z0 t60 l2 t60",
            "down: Deregistered 1 min ago, was 1", 1);
        row("overlapping deploy without leave", "j1 t60 j2 t42 x1",
            "healthy: Expired on h after others had started");
        row("a deploy repays no loss", "j1 j2 t700 x1 t180 j3 t9 l2", "degraded: 1 up, was 2", 1);
        row("nor does an unseen one", "j1 j2 t700 x1 w0 t180 j3 t9 l2 w1", "degraded: 1 up, was 2",
            1);
        row("deploy after a scale-down", "j1 j2 t700 l2 t700 j3 t42 x1", "healthy: 1 up, was 2");
        row("new leases", "j1 t700 n1 t13 n1 t13 n1", "degraded: Restarting, 3 times");
        row("new leases with back-off", "j1 t700 n1 t160 n1 t300 n1",
            "degraded: Restarting, 3 times");
        row("one new lease", "j1 j2 t700 n1 t9", "healthy");
        row("unseen new leases", "w0 j1 n1 n1 n1 w1", "healthy: Restarted 3 times unobserved");
        row("new leases after outages", "h1 j1 t700 h0 h1 n1 t50 h0 h1 n1 t50 h0 h1 n1", "healthy");
        row("clean exits", "j1 t700 l1 j1 t15 l1 j1 t15 l1 j1 t15 l1 j1",
            "degraded: Restarting, 4 times");
        row("clean exits of one", "j1 j2 t15 l1 j1 t15 l1 j1 t15 l1 j1",
            "degraded: Restarting, 3 times");
        row("a job that crashed once", "j1 t9 x1 k0 j1 t9 l1 t99 j1 t9 l1 t99 j1 t9 l1 t99",
            "finished");
        row("no job with a minimum", "m1 j1 t2 l1 t5 j1 t2 l1 t5 j1 t2 l1 t5 j1",
            "degraded: Restarting, 3 times");
        row("a deploy amid returns", "j1 j2 j3 t700 x1 x2 v2 j4 v0 j12 t3 l3",
            "degraded: 2 up, was 3", 1);
        row("failed deploy of a new service", "j1 j2 t9 x1 x2 j3 j4 t9 l3 l4 t60",
            "down: Down for 1 min, was 2", 2);
        row("our leave", "j1 t700 e1 t60", "note: Gone, was 1");
        row("our unseen leave", "w0 j1 j2 j3 j4 e1 e2 w1", "healthy: 2 up, was 4");
        row("our move", "j1 j2 a1", "healthy");
        row("our unseen move", "w0 j1 j2 a1 w1", "healthy");
        row("a move repays no loss", "j1 j2 j3 x2 a1", "degraded: 2 up, was 3", 1);
        row("nor does an unseen move", "j1 j2 j3 x2 w0 t9 a1 w1", "degraded: 2 up, was 3", 1);
        row("nor one before a restart", "j1 j2 j3 x2 a1 z1", "degraded: 2 up, was 3", 1);
        row("a move is no growth", "w0 j1 j2 a1 g2 w1", "question: 1 up, was 2");
        row("a loss after a move", "j1 j2 a1 x6", "degraded: 1 up, was 2", 1);
        row("our join hides no outage", "j1 x1 t60 j2 t9 e2 t60", "down: Down for 2 min, was 1", 1);
    }

    void judges()
    {
        QFETCH(QString, story);
        const Story played(story);
        QTEST(played.outcome(), "outcome");
        QTEST(played.update.counts[InstanceState::Down], "lastInstances");
        QCOMPARE(played.update.counts.total(), int(played.instances.size()));
    }

    void saysDeregisteredOnlyOfADeletion()
    {
        const auto notes = [](const QString &end) {
            const Story story(u"j1 p0 t700 %1 t60"_s.arg(end));
            return noteTexts(*story.verdict()).join(u", ");
        };
        QCOMPARE(notes(u"l1"_s), u"Deregistered"_s);
        QCOMPARE(notes(u"x1"_s), u"Gone, was 1"_s);
        QCOMPARE(notes(u"f1"_s), u"Gone, was 1, 1 failed"_s);
    }

    void undoesAnAnswer()
    {
        Story story(u"j1 m1 x1 t60"_s);
        const ServiceRecords before = story.tracker.recordsOf({web()});
        story.play(u"k0"_s);
        QCOMPARE(story.outcome(), u"absent"_s);
        story.tracker.undo(before);
        story.play(u"t0 z0"_s);
        QCOMPARE(story.outcome(), u"down: Down for 1 min, was 1"_s);
        QCOMPARE(story.verdict()->expectation.minimum, 1);
    }

    void namesOurRegistrations_data()
    {
        QTest::addColumn<QString>("story");
        QTest::addColumn<QString>("outcome");
        QTest::addColumn<QString>("lost");
        QTest::newRow("question") << "w0 j1 j2 g1 g2 w1 o1 t700"
                                  << "question: 1 up (yours), was 2"
                                  << "Lost: http://h:2.";
        QTest::newRow("another key") << "w0 j1 g1 w1 o11"
                                     << "question: 1 up (yours), was 1"
                                     << "";
        QTest::newRow("after the test") << "w0 j1 g1 w1 o1 t700 l1"
                                        << "question: Gone, was 1"
                                        << "Lost: http://h:1.";
        QTest::newRow("alarm") << "j1 j2 t700 x1 x2 t60 o1 t700"
                               << "down: Down except for yours, was 2"
                               << "Lost: http://h:2.";
        QTest::newRow("loss") << "j1 j2 t700 x1 o1"
                              << "degraded: 2 up (1 yours), was 2"
                              << "";
        QTest::newRow("note") << "j1 t700 e1 t60 o2"
                              << "healthy: 1 up (yours), was 1"
                              << "";
    }

    void namesOurRegistrations()
    {
        QFETCH(QString, story);
        const Story played(story);
        QTEST(played.outcome(), "outcome");
        QTEST(lostAddressesText(*played.verdict()), "lost");
        const QString evidence = evidenceText(*played.verdict());
        QCOMPARE(evidence, evidence.trimmed());
    }

    void acceptsOnlyAMissingTtl()
    {
        using enum InstanceState;
        Story story(u"j1"_s);
        Row &row = story.instances[1];
        Instance permanent = *row.instance;
        permanent.hasTtl = false;
        row.instance = PackedInstancePtr(permanent);
        story.tracker.setPermanent({{web(), {permanent.key}}}, true);
        const auto shownFor = [&](InstanceState state) {
            row.state = state;
            story.play(u"t1"_s);
            return story.update.rows.constFirst().state;
        };
        for (const InstanceState state : {Broken, Drained, Failed, Expiring})
            QCOMPARE(shownFor(state), state);
        QCOMPARE(shownFor(NoTtl), Alive);
        story.play(u"k0 z0"_s);
        QCOMPARE(shownFor(NoTtl), Alive);
        story.tracker.setStale({web().registry});
        QCOMPARE(shownFor(NoTtl), Unchecked);
    }

    void onlyAsksInDevelopment()
    {
        Story story(u"j1 j2 j101 j102 j201 t700 n201 n201 n201 x1 x2 x101 x102 t1"_s);
        QCOMPARE(story.update.counts.downServices, 2);
        QCOMPARE(story.update.causes.size(), 1); // the loop: one host does not point to etcd
        story.tracker.setDevelopment(true);
        story.play(u"t1"_s);
        QCOMPARE(story.outcome(), u"question: Gone, was 2"_s);
        QCOMPARE(story.outcome(2), u"question: Restarting, 3 times"_s);
        QCOMPARE(story.update.counts.worst(), InstanceState::Unchecked);
        QCOMPARE(releasedStateOf(*story.verdict()), ServiceState::Down);
        story.play(u"m1"_s);
        QCOMPARE(stateOf(*story.verdict()), ServiceState::Down);
    }

    void blamesAnObservedOutage()
    {
        const Story story(u"h1 j1 j101 j201 j301 j401 t700 h0 h1 t20 x1 x101"_s);
        QCOMPARE(story.update.causes.size(), 1);
        QCOMPARE(story.update.causes.first().evidence(),
                 u"After etcd was unavailable, 2 instances expired within 1 s"_s);
    }

    void blamesAStall()
    {
        // Our own silence proves nothing, unless most keys have gone meanwhile.
        Story story(u"j1 j2 j3 j101 j102 j103 t700 w0 t8 q0 t30 g1 g101 q1 w1"_s);
        QVERIFY(story.update.causes.isEmpty());
        QCOMPARE(stateOf(*story.verdict()), ServiceState::Healthy);
        story = Story(u"j1 j101 j201 t700 w0 t8 q0 t10 g1 g101 g201 q1 w1"_s);
        QCOMPARE(story.update.counts.downServices, 3);
        QCOMPARE(story.update.causes.value(0).kind, Cause::Kind::Etcd);
        story = Story(u"h1 j1 j101 j201 t700 w0 t9000 h0 t10 g1 g101 g201 h1 w1"_s);
        QCOMPARE(story.update.counts.questions, 3); // most of that time was not observed
    }

    void blamesAHostButNotEtcdForFailures()
    {
        Story story(u"h1 j1 j101 j201"_s);
        story.host = u"sick"_s;
        story.play(u"j2 j102 j202 t700 h0 t9 h1 f2 f102 f202 t1"_s);
        QCOMPARE(story.update.causes.size(), 1);
        QCOMPARE(story.update.causes.constFirst().evidence(),
                 u"All 3 instances on sick failed within 1 s"_s);

        const Story afterOutage(u"h1 j1 j2 j101 j102 t700 h0 t9 h1 f2 f102 t1"_s);
        QCOMPARE(afterOutage.update.causes.size(), 0);
        QCOMPARE(afterOutage.outcome(), u"degraded: 1 up, was 2, 1 failed"_s);
    }

    void anEarlierTestDoesNotOwnAFailure()
    {
        const qint64 test = newLeaseId({}), real = newLeaseId({});
        const qint64 failed = newLeaseId({.predecessor = real, .failure = FailureReason::Command});
        QCOMPARE(markOf(failed).failure, FailureReason::Command);
        QVERIFY(!markOf(failed).isHandedOver && isJoinLease(failed));
        QVERIFY(KeyClaim{real}.covers(failed, 0));
        QVERIFY(!KeyClaim{test}.covers(failed, 0));
    }

    void blamesAHostThatDropsOut()
    {
        Story story(u"j1 j101 t700"_s);
        for (int round = 0; round < 3; ++round)
            story.play(u"x1 x101 t5 j1 j101 t20"_s);
        QCOMPARE(story.update.causes.size(), 1);
        QCOMPARE(story.update.causes.first().text(),
                 u"h dropped out 3 times. 2 services are degraded."_s);
    }

    void countsTheReplacedOfADeadHost()
    {
        Story story(u"w0 j1 j101 j201"_s);
        story.host = u"other"_s;
        story.play(u"j2 j102 j202 g1 g101 g201 j203 w1"_s);
        QCOMPARE(story.update.causes.value(0).members.size(), 3);
    }

    void anEmptiedHostIsNoLoss()
    {
        Story story(u"w0 j1 j101 j201"_s);
        story.host = u"other"_s;
        story.play(u"j2 j102 j202 j301 g301 j302 j3 g1 j103 g101 j203 g201 w1"_s);
        QVERIFY(story.update.causes.isEmpty());
        QCOMPARE(story.outcome(), u"healthy: Moved to another host"_s);
    }

    void exemptsOnlyTheTestsOwnLifetime()
    {
        const PackedInstancePtr instance = Story(u"j1"_s).update.rows.at(0).instance;
        const ClusterPast cluster{.testJoins = {{instance->id(), 5000}}};
        const auto ownership = [&](const Stamp &began) {
            return ownershipOf({instance, began, {9, 90'000, 99'000}, Exit::Unknown}, cluster)
                .isTest;
        };
        QVERIFY(ownership({2, 5001, 5001}));
        QVERIFY(ownership({2, 1000, 1000})); // it was late on a new lease
        QVERIFY(!ownership({4, 5001, 60'000}));
        QVERIFY(!ownership({4, 60'000, 60'000}));
    }

    void findsNumberedServices_data()
    {
        QTest::addColumn<QString>("events"); // + starts a process, and - ends it
        QTest::addColumn<int>("count");
        QTest::newRow("previews") << "+pr1 -pr1 +pr2 +pr30 -pr2 +pr4 -pr4 +pr5" << 5;
        QTest::newRow("three generations") << "+pr1 -pr1 +pr2 -pr2 +pr3 +pr4 -pr3 -pr4" << 0;
        QTest::newRow("no original shard lives") << "+s1 +s2 +s3 -s3 +s4 +s5 -s1 -s2" << 0;
        QTest::newRow("a member returns") << "+s1 -s1 +s2 -s2 +s3 -s3 +s4 +s1 -s4" << 0;
        QTest::newRow("a standing member") << "+t17 +t1 -t1 +t2 -t2 +t3 -t3 +t4 -t4 -t17" << 4;
        QTest::newRow("it has outlived three") << "+t1 +t17 -t1 +t2 -t2 +t3 -t3 +t4 -t4 -t17" << 5;
        QTest::newRow("one successor") << "+pr1 -pr1 +pr2 -pr2" << 0;
        QTest::newRow("shards") << "+s1 +s2 +s3 -s1 -s2 -s3" << 0;
        QTest::newRow("added shards") << "+s1 +s2 -s1 +s3 +s4 -s4" << 0;
        QTest::newRow("versions") << "+a-v1 -a-v1 +a-v2 -a-v2 +a-v3 -a-v3 +a-v4 -a-v4" << 0;
    }

    void findsNumberedServices()
    {
        QFETCH(QString, events);
        ClusterEvents all;
        QList<ServiceId> services;
        for (const QStringList words = events.split(u' '); const QString &word : words) {
            const ServiceId id{web().registry, {}, word.sliced(1)};
            if (!services.contains(id))
                services += id;
            all.push_back({std::ssize(all) + 1, word[0] == u'+', int(services.indexOf(id))});
        }
        QTEST(int(numberedServices(all, services).size()), "count");
    }

    void aForgottenPastIsNoAbsence()
    {
        Story story(u"w0 j101 g101 j201 j301 j401"_s);
        for (int i = 0; i <= HealthRules::minKeptDepartures; ++i)
            story.play(u"j1 g1"_s);
        story.play(u"w1"_s);
        QCOMPARE(story.outcome(), u"question: Gone, was 1"_s);
    }

    void countsEachProcessOnce()
    {
        Story story(u"h1 j1 j101 j201 j301 j401 t700 h0 h1 x1 x101 t5 j1 j101 t5 x1 x101"_s);
        QCOMPARE(story.update.causes.size(), 1);
        QCOMPARE(story.update.causes.first().members.size(), 2);
    }

    void matchesOptionalPatterns()
    {
        Story story(u"j1 j101 t700 x1 x101"_s);
        story.tracker.setExpected(
            {{.name = u"*b1*"_s, .expectation = {.isOptional = true}, .isPattern = true}});
        story.play(u"t1"_s);
        QCOMPARE(story.outcome(1), u"finished"_s);
        QCOMPARE(story.update.counts.downServices, 1);
    }

    void countsNodesByKey()
    {
        const auto hashOf = [](const QString &key) {
            return addressHash(*PackedInstancePtr(Instance{
                .key = key, .url = u"tcp://10.0.0.1"_s, .registry = {Api::V3, u"moleculer"_s}}));
        };
        QVERIFY(hashOf(u"info/node-1"_s) != hashOf(u"info/node-2"_s));
    }

    void keepsADamagedFileOfOwnExits()
    {
        const QTemporaryDir folder;
        OwnExits exits{{u"k"_s, OwnExit::of({.createRevision = 7, .lease = (1LL << 62) + 1}, 5)},
                       {u"a"_s, {.time = 5, .movedTo = u"b"_s}}};
        exits.find(u"k"_s)->deletion.value().hasOwnerReturned = true;
        QCOMPARE(addOwnExits(folder.path(), exits, {}), QString());
        QCOMPARE(*readOwnExits(folder.path(), {}), exits);
        QCOMPARE(saveFile(folder.filePath(u"own-exits.json"_s), "{"), QString());
        QVERIFY(addOwnExits(folder.path(), exits, {}).contains("own-exits.json"_L1));
        QVERIFY(!readOwnExits(folder.path(), {}));
    }

    void readsOnlyTheExitsOfItsCluster()
    {
        const QTemporaryDir folder;
        const OwnExits exits{{u"leased"_s, OwnExit::of({.createRevision = 7, .lease = 9}, 5)},
                             {u"permanent"_s, OwnExit::of({.createRevision = 7}, 5)}};
        QCOMPARE(addOwnExits(folder.path(), exits, {1, {u"a:1"_s}}), QString());
        QCOMPARE(*readOwnExits(folder.path(), {1, {u"a:1"_s, u"b:1"_s}}), exits);
        QCOMPARE(readOwnExits(folder.path(), {1, {u"twin:1"_s}})->keys(), QStringList{u"leased"_s});
        QVERIFY(readOwnExits(folder.path(), {2, {u"a:1"_s}})->isEmpty());
    }

    void keepsALossBesideALongLoop()
    {
        Story story(u"j1 j2 j3 j4 x3 x4"_s);
        for (int i = 0; i < 1100; ++i) {
            story.change('x', 1);
            story.change('j', 1);
        }
        story.play(u"t1 t1000"_s);
        QCOMPARE(story.outcome(), u"degraded: 2 up, was 4"_s);
    }

    void startsTheChartFromTheHistory()
    {
        Story story(u"j1"_s);
        const HealthClock clock{story.now.toMSecsSinceEpoch()};
        const auto ago = [&](int minutes) {
            return clock.now - inMs(std::chrono::minutes(minutes));
        };
        const Lifetime gone{
            Story(u"j2"_s).update.rows.at(0).instance, {1}, {3, ago(4), ago(4)}, Exit::Expired};
        ServiceStats stats;
        stats.addSample(1, minuteOf(clock.bootNow));
        stats.addPast({{gone}}, {{ago(6), ago(3)}}, clock);
        QCOMPARE(stats.lastHour(clock.bootNow).mid(52), (QList{-1, 2, 2, 1, 1, -1, -1, 1}));
    }

    void opensTheFileOfRelease100()
    {
        const QTemporaryDir folder;
        QVERIFY(QFile::copy(sourcePath("tests/unit/data/services-1.0.0.json"),
                            folder.filePath(u"7-x.json"_s)));
        for (int round = 0; round < 2; ++round) { // the second one reads the current format
            ServiceFile file(folder.path(), ServiceFile::Access::ReadWrite);
            const ServiceRecords records = openFile(file, u"127.0.0.1:47587"_s);
            HealthMonitor monitor;
            monitor.setListed({Api::V3, u"kratos"_s}, true);
            monitor.restore(records);
            const QList<ServiceCounts> services = monitor.update({}, {}, {}).services;
            QCOMPARE(services.size(), 3);
            QCOMPARE(services[0].downSince.toString(Qt::ISODate), u"2026-12-27T04:33:32Z"_s);
            QVERIFY(!services[0].wentDown && services[1].wentDown);
            QCOMPARE((QList{services[0].lost, services[1].lost, services[2].expected}),
                     (QList{1, 3, 3}));
            file.store(records);
        }
    }

    void followsServicesIntoOtherKeys()
    {
        const RegistryId moleculer(Api::V3, u"moleculer"_s);
        HealthMonitor tracker;
        tracker.setListed(moleculer, true);
        QDateTime now = QDateTime::currentDateTimeUtc();
        InstancePtr node;
        const auto downAfter = [&](const QString &services) {
            const InstancePtr before = std::exchange(
                node, std::make_shared<const Instance>(Instance{
                          .service = services, .key = u"info/node-1"_s, .registry = moleculer}));
            tracker.record({before ? Change::Kind::Changed : Change::Kind::Joined, {node}, before},
                           Stamp::of(now.toSecsSinceEpoch(), {now, now}));
            now = now.addSecs(900);
            return tracker.update({}, {Row{LiveInstance{node}}}, {now.toMSecsSinceEpoch()})
                .counts.downServices;
        };
        QCOMPARE(downAfter(u"node-1"_s), 0); // no services yet
        QCOMPARE(downAfter(u"math"_s), 0);
        QCOMPARE(downAfter(u"math,posts"_s), 0);
        QCOMPARE(downAfter(u"math,users"_s), 1);
        QCOMPARE(downAfter(u"math,posts,users"_s), 0);
    }

    void hidesAnOldCountdown()
    {
        using namespace std::chrono_literals;
        const auto read = Instance::Clock::now();
        const Row row{LiveInstance{std::make_shared<const Instance>(Instance{.api = Api::V3,
                                                                             .lease = 1,
                                                                             .hasTtl = true,
                                                                             .ttl = 30s,
                                                                             .expires = read + 25s,
                                                                             .observed = read})}};
        QVERIFY(stateSentence(row, read + 1s).contains("24 s"_L1));
        QVERIFY(stateSentence(row, read + 60s).contains("not known"_L1));
    }

    void saysNothingOfAHiddenRegistry()
    {
        Story story(u"j1 m1 x1"_s);
        story.tracker.setListed(web().registry, false);
        story.play(u"t1"_s);
        QCOMPARE(story.outcome(), u"absent"_s);
        QVERIFY(story.update.rows.isEmpty());
    }

    void survivesARestart()
    {
        const QTemporaryDir folder;
        Story before(u"j1 j2 x1 x2"_s);
        ServiceFile first(folder.path(), ServiceFile::Access::ReadWrite),
            second(folder.path(), ServiceFile::Access::ReadWrite);
        openFile(second, u"b:1"_s);
        first.store(before.file);
        openFile(first, u"a:1"_s);
        second.store({.expectations = {{web(), {2}}}}); // another window, which keeps the outage
        second.flush();

        QVERIFY(openFile(first, u"a:1"_s, 8).isEmpty());
        QVERIFY(openFile(first, u"balancer:1"_s).isEmpty()); // may be a cluster deployed alike
        Story after(u"t60 r9"_s);
        after.tracker.restore(openFile(first, u"b:1"_s));
        after.play(u"t0"_s);
        QCOMPARE(after.outcome(), u"down: Down for 1 min, was 2"_s);
        QVERIFY(Instance(*after.update.rows.at(1).instance) == *before.update.rows.at(1).instance);

        after.play(u"j3"_s);
        QCOMPARE(after.outcome(), u"degraded: 1 up, minimum 2"_s);
        after.play(u"j4 t600"_s);
        first.store(after.file);
        QVERIFY(openFile(first, u"a:1"_s).shortages.empty());
    }

    void keepsAFileThatItCannotRead_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("cut off") << "{"_ba;
        QTest::newRow("newer") << R"({"version": 4, "services": []})"_ba;
        QTest::newRow("no registry") << R"({"version": 1, "services": [{}]})"_ba;
    }

    void keepsAFileThatItCannotRead()
    {
        QFETCH(QByteArray, content);
        const QTemporaryDir folder;
        QFile stored(folder.filePath(u"7-x.json"_s));
        QCOMPARE(saveFile(stored.fileName(), content), QString());
        ServiceFile file(folder.path(), ServiceFile::Access::ReadWrite);
        QSignalSpy errors(&file, &ServiceFile::errorChanged);
        file.store({.expectations = {{web(), {2}}}});
        openFile(file, u"a:1"_s);
        QVERIFY(errors.takeLast().constFirst().toString().contains(
            QDir::toNativeSeparators(stored.fileName())));
        QVERIFY(stored.open(QFile::ReadOnly));
        QCOMPARE(stored.readAll(), content);
        QVERIFY(stored.remove());
        QCOMPARE(openFile(file, u"a:1"_s).expectations.size(), size_t(1)); // nothing was lost
    }

    void remembersRegistries()
    {
        const QTemporaryDir folder;
        Settings settings(folder.filePath(u"settings.ini"_s));
        const auto typed = ConnectionString::parse(u"a:1"_s).value(),
                   saved = ConnectionString::parse(u"a:1?readonly=true"_s).value();
        const RegistryId kratos(Api::V3, u"kratos"_s, u"/a:b"_s);
        const QMap<RegistryId, bool> shown{{kratos, true}}, hidden{{kratos, false}};
        const QByteArray view =
            QCryptographicHash::hash(typed.toString().toUtf8(), QCryptographicHash::Sha1)
                .toHex()
                .first(12);
        settings.store().set(u"views/%1/added"_s.arg(QLatin1StringView(view)),
                             QStringList{u"api=v3&layout=kratos&root=/a:b#Kratos (/a:b)"_s});
        QCOMPARE(settings.registries({}, typed), shown);
        settings.setRegistries({}, typed, hidden);
        QCOMPARE(settings.registries(u"prod"_s, saved), hidden);
        settings.setRegistries(u"prod"_s, saved, shown);
        QCOMPARE(settings.registries(u"prod"_s, saved), shown);
        QCOMPARE(settings.registries({}, typed), hidden);
    }
};

QTEST_GUILESS_MAIN(TestHealth)

} // namespace HealthTests

#include "tst_health.moc"
