// SPDX-License-Identifier: MIT
#include "await.h"
#include "isolatedtest.h"
#include "leasekeeper.h"
#include "model/history/history.h"
#include "model/session/historysharer.h"
#include "model/session/session.h"
#include "peer.h"
#include "seededrandom.h"
#include "teamfixture.h"
#include "testclock.h"
#include "testmain.h"

#include <QDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TeamFaultsTests {

QStringList linesWith(const QByteArray &text, const char *part)
{
    return QString::fromUtf8(text).split(u'\n').filter(QLatin1StringView(part));
}

/// What the window has, on a machine without a history.
std::unique_ptr<Session> startSession(const QString &connection)
{
    auto session = std::make_unique<Session>(*ConnectionString::parse(connection));
    session->history().setOptions({});
    session->start();
    return session;
}

/// The shared history amid dying hosts, recorders and nodes.
class TestTeamFaults : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void aDeadHostAndACleanStop()
    {
        if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
            QSKIP(qPrintable(why));
        EtcdCluster etcd({.members = 3, .tls = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd does not serve the v2 API");
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"pw"_s)
                && etcd.permit(EtcdCluster::Access::Read, {})
                && etcd.permit(EtcdCluster::Access::ReadWrite, sharedHistoryPrefix));
        const Certificates &files = etcd.certificates();
        LeaseKeeper keeper(etcd.endpoints(), files.clientConfiguration(), u"root"_s, u"root"_s);
        std::map<int, std::unique_ptr<NpmPeer>> peers;
        QMultiHash<int, qint64> leases;
        for (int host = 1; host <= 3; ++host) {
            peers[host] = std::make_unique<NpmPeer>(etcd.connectionString().section(u'?', 0, 0),
                                                    QStringList{files.path(u"ca.pem"_s),
                                                                files.path(u"client.pem"_s),
                                                                files.path(u"client.key"_s)});
            const QJsonObject document{{u"hostname"_s, u"10.4.7.%1"_s.arg(host)},
                                       {u"port"_s, 3000}};
            for (const QString &name : {u"web"_s, u"only-%1"_s.arg(host)})
                QVERIFY(peers[host]->ask({u"join"_s, name, document}).isObject());
            for (const QString &name : {u"cart"_s, u"solo-%1"_s.arg(host)})
                keeper.keep(*leases.insert(host, joinElsewhere(etcd, name, host, 10)), 10s);
        }
        TeamMachine server(etcd.connectionString().replace("://"_L1, "://ops:pw@"_L1));
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        QTest::qWait(int(inMs(6s))); // a heartbeat shows the TTL of a v2 key

        peers[1]->kill();
        for (const QList<qint64> own = leases.values(1); const qint64 lease : own)
            keeper.drop(lease);
        QVERIFY(!peers[2]->ask({u"leave"_s, u"only-2"_s}).isUndefined());
        QTRY_VERIFY(sharedEndsIn(etcd) == 2 && sharedEndsIn(etcd, nativeLayout().id(Api::V2)) == 3);
        QVERIFY(RawKeys::compact(etcd));

        TeamMachine laptop(server.connection);
        QTRY_COMPARE(server.troubled().count("\"down\""), 3); // after the grace for a restart
        QCOMPARE(laptop.troubled(), server.troubled());
        qInfo().noquote() << laptop.printed;
        QCOMPARE(linesWith(laptop.printed, "on 10.4.7.1 ").size(), 1);
        QCOMPARE(linesWith(laptop.printed, "on 10.4.7.1 "),
                 linesWith(server.printed, "on 10.4.7.1 "));
        QCOMPARE(laptop.run(u"history"_s) + server.run(u"history"_s), 0);
        QCOMPARE(linesWith(laptop.printed, "Summary"), linesWith(server.printed, "Summary"));

        const auto window = startSession(server.connection);
        QTRY_VERIFY(window->knowsPast());
        QCOMPARE(window->counts().downServices, 3);
        QCOMPARE(window->update()->causes.value(0).where, u"10.4.7.1"_s);
        const HistorySpan span = await(window->history().span({})).value();
        QCOMPARE(std::ranges::count_if(span.summaries, &HistorySummary::isOutage), 2);
    }

    /// KILLS sets how often a recorder is killed.
    void losesAndDoublesNothing()
    {
        QRandomGenerator random = seededRandom();
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        std::array<TeamMachine, 2> servers{TeamMachine(etcd.connectionString()),
                                           TeamMachine(etcd.connectionString())};
        servers[0].startRecorder();
        QVERIFY(servers[0].awaitLog(sharingLog));
        servers[1].startRecorder();
        QVERIFY(servers[1].awaitLog("takes over when it stops"));
        QTRY_COMPARE(servers[1].metric("share_ok") - servers[1].metric("share_writer"), 1);
        const qint64 start = RawKeys::revision(etcd);
        int jobs = 0;
        const auto churn = [&](int ms) {
            for (const QDeadlineTimer end(ms); !end.hasExpired(); QTest::qWait(200))
                QVERIFY(revokeLease(etcd, joinElsewhere(etcd, u"job-%1"_s.arg(++jobs), 2)));
        };
        const auto writer = [&]() -> TeamMachine & {
            return servers.at(servers[0].metric("share_writer") == 1 ? 0 : 1);
        };
        const int kills = std::max(qEnvironmentVariableIntValue("KILLS"), 3);
        for (int i = 0; i < kills; ++i) {
            churn(random.bounded(1000, 8000));
            TeamMachine &killed = writer();
            killed.recorder.reset();
            QVERIFY(QFile::remove(killed.home.filePath(u"metrics.prom"_s)));
            churn(random.bounded(3000));
            killed.startRecorder();
            QTRY_COMPARE(writer().metric("share_writer"), 1);
        }
        churn(1500);
        QVERIFY(etcd.kill(1) && etcd.kill(2));
        QTRY_COMPARE(writer().metric("up"), 0);
        QTest::qWait(int(inMs(12s))); // for it to be an incident
        etcd.member(1).start();
        QVERIFY(etcd.restart(2) && eventually([&] { return etcd.areAllHealthy(); }));
        churn(3000);

        QTRY_COMPARE(sharedEndsIn(etcd), jobs);
        QList<qint64> revisions;
        for (const auto all = sharedEventsIn(etcd, nativeLayout().id(Api::V3));
             const SharedEvent &each : all) {
            if (each.revision > start)
                revisions += each.revision;
        }
        QCOMPARE(revisions.size(), 2 * jobs);
        QVERIFY(std::ranges::adjacent_find(revisions, std::greater_equal()) == revisions.end());
        QVERIFY(RawKeys::compact(etcd));
        TeamMachine laptop(etcd.connectionString());
        QCOMPARE(laptop.events(start).size(), 2 * jobs);
        QCOMPARE(laptop.run(u"history"_s), 0);
        QVERIFY2(!laptop.printed.contains("Gap") && laptop.printed.contains("quorum lost"),
                 qPrintable(linesWith(laptop.printed, "Cluster").join(u'\n')));
        qInfo("%d kills, %d events", kills, 2 * jobs);
    }

    void aRestoreInventsNoLoss_data()
    {
        QTest::addColumn<QString>("token");
        QTest::newRow("same cluster ID") << u"etcd-cluster"_s;
        QTest::newRow("new cluster ID") << u"restored"_s;
    }
    void aRestoreInventsNoLoss()
    {
        QFETCH(QString, token);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Layout::Record npm =
            *nativeLayout().encode({.name = u"npm"_s, .hostname = u"10.4.7.3"_s, .port = 80});
        const auto beat = [&] {
            return !etcd.servesV2() || etcd.put(Api::V2, npm.key, npm.value, 600);
        };
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1) && beat());
        TeamMachine server(etcd.connectionString());
        TeamMachine returning(server.connection);
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        QVERIFY(etcd.saveSnapshot());
        // If the job ended before the recorder checked its lease, it might as well have expired.
        const qint64 job = joinElsewhere(etcd, u"job"_s, 2);
        QTRY_COMPARE(server.metric("service_state", {R"(service="job")", R"(state="healthy")"}), 1);
        QVERIFY(revokeLease(etcd, job) && joinElsewhere(etcd, u"web"_s, 2));
        QTRY_VERIFY(sharedEventsIn(etcd, nativeLayout().id(Api::V3)).size() >= 4);
        QVERIFY2(returning.run(u"status"_s) == 0, returning.printed.constData());

        QVERIFY(etcd.restoreSnapshot(token) && beat());
        QVERIFY2(returning.run(u"status"_s) == 0, returning.printed.constData());
        for (int host = 5; host < 12; ++host) // past the revisions that were lost
            QVERIFY(joinElsewhere(etcd, u"mail"_s, host));
        const auto knowsMail = [&] {
            return std::ranges::count_if(
                       sharedEventsIn(etcd, nativeLayout().id(Api::V3)),
                       [](const SharedEvent &each) { return each.key.contains("mail"); })
                   == 7;
        };
        QTRY_VERIFY2(knowsMail(), server.recorder->errorSoFar().constData());
        QVERIFY(RawKeys::compact(etcd));
        TeamMachine first(server.connection);
        for (TeamMachine *each : {&first, &returning}) {
            QVERIFY2(each->run(u"status -v"_s) == 0 && each->printed.contains(" since "),
                     each->printed.constData());
            QVERIFY2(!each->printed.contains("is not used"), each->printed.constData());
            QCOMPARE(each->events().filter(u"joined"_s), each->events());
        }
    }

    void pausesWhileEtcdIsFull()
    {
        EtcdCluster etcd({.v2 = false, .arguments = {u"--quota-backend-bytes=4000000"_s}});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        const auto size = [&etcd] {
            return etcd.post(u"/v3/maintenance/status"_s, {}).json()[u"dbSize"].toString().toInt();
        };
        // Each write is committed before the next, and the file grows in steps.
        for (; size() < 3'300'000; QTest::qWait(120))
            QVERIFY(RawKeys::put(etcd, "ballast/" + QByteArray::number(size()),
                                 QByteArray(40'000, 'x')));
        QVERIFY(server.awaitLog("over 80 % of its quota"));
        QTRY_COMPARE(server.metric("share_ok"), 0);
        QCOMPARE(server.metric("up"), 1);
        QVERIFY(revokeLease(etcd, joinElsewhere(etcd, u"job"_s, 2)));
        QTRY_VERIFY(server.events().size() == 3);
        QCOMPARE(sharedEndsIn(etcd), 0);
        const QJsonObject ballast{{u"key"_s, RawKeys::encoded("ballast/")},
                                  {u"range_end"_s, RawKeys::encoded("ballast0")}};
        QVERIFY(etcd.post(u"/v3/kv/deleterange"_s, ballast).status == 200
                && RawKeys::compact(etcd));
        QTRY_VERIFY(etcd.post(u"/v3/maintenance/defragment"_s, {}).status == 200
                    && server.metric("share_ok") == 1);
        QCOMPARE(sharedEndsIn(etcd), 1);
    }

    /// It comes last, as the clock of this process stays ahead.
    void aClockThatIsADayAheadChangesNothing()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        advanceClock(25h);
        const auto loseOne = [&etcd](const QString &name, qsizetype ends) {
            return joinElsewhere(etcd, name, int(ends)) && joinElsewhere(etcd, name, 50, 4)
                   && eventually([&] { return sharedEndsIn(etcd) == ends; })
                   && RawKeys::compact(etcd);
        };
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog) && loseOne(u"web"_s, 1));
        QCOMPARE(server.stopRecorder(), 0);
        const auto ahead = startSession(server.connection);
        QTRY_VERIFY(ahead->knowsPast());
        QCOMPARE(ahead->counts().shortServices, 1);

        HistorySharer sharer(*ahead);
        QTRY_COMPARE(sharer.state(), HistorySharer::State::Writing);
        QVERIFY(loseOne(u"cart"_s, 2));
        const QFuture<void> stopped = sharer.stop();
        QTRY_VERIFY(stopped.isFinished());
        TeamMachine laptop(server.connection);
        QCOMPARE(laptop.troubled().count("\"degraded\""), 2);
        const QStringList expiries = laptop.events().filter(u"expired"_s);
        QCOMPARE(expiries.size(), 2);
        for (const QString &each : expiries) {
            const auto time = QDateTime::fromString(each.section(u' ', 0, 0), Qt::ISODateWithMs);
            QCOMPARE(qRound(double(time.secsTo(QDateTime::currentDateTime())) / 3600), 25);
        }
    }
};

QTEST_GUILESS_MAIN(TestTeamFaults)

} // namespace TeamFaultsTests

#include "tst_teamfaults.moc"
