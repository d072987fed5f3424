// SPDX-License-Identifier: MIT
#include "leasekeeper.h"
#include "recordingrelay.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QDirIterator>
#include <QSysInfo>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TeamTests {

/// watch --record --share, and the commands of other machines.
class TestTeam : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aFirstVisitKnows()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        TeamMachine server(etcd.connectionString());
        QCOMPARE(server.run(u"watch --record --until joined"_s), 0);
        QVERIFY(sharedKeysIn(etcd).isEmpty());
        QCOMPARE(server.run(u"detect --json"_s), 0);
        const QByteArray detected = server.output;

        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        QVERIFY(RawKeys::get(etcd, "/etcd-registry-browser/history/lock"));
        QVERIFY(joinElsewhere(etcd, u"mail"_s, 2, 4));
        const qint64 whileRunning = RawKeys::revision(etcd);
        QTRY_COMPARE(sharedEndsIn(etcd), 1);
        QVERIFY(RawKeys::compact(etcd));
        QTRY_COMPARE(server.metric("share_ok") + server.metric("share_writer"), 2);
        for (const auto events = sharedEventsIn(etcd, nativeLayout().id(Api::V3));
             const SharedEvent &each : events)
            QVERIFY(!each.value.contains("hunter2"));

        TeamMachine laptop(server.connection);
        const QByteArray troubled = laptop.troubled();
        QVERIFY2(troubled.contains("\"confirmed\":true"), laptop.printed.constData());
        QCOMPARE(troubled, server.troubled());
        QCOMPARE(laptop.run(u"status -v"_s), 1);
        QVERIFY(laptop.printed.contains("Recorded by " + QSysInfo::machineHostName().toUtf8()
                                        + " since"));
        QCOMPARE(laptop.run(u"doctor"_s), 1);
        QVERIFY2(laptop.printed.contains("mail"), laptop.printed.constData());
        QCOMPARE(laptop.run(u"status --record"_s), 1);
        QCOMPARE(laptop.events(), server.events());
        QVERIFY(laptop.output.contains("\"shared\":true") && server.output.contains("hunter2"));
        QCOMPARE(laptop.run(u"list --json --at rev:%1"_s.arg(whileRunning)), 3);
        QCOMPARE(laptop.run(u"export --at rev:%1"_s.arg(whileRunning)), 3);
        // Nothing of it was stored as its own.
        laptop.connection = etcd.connectionString(u"?history=local"_s);
        QCOMPARE(laptop.run(u"status"_s), 0);
        QCOMPARE(laptop.run(u"detect --json"_s), 0);
        QVERIFY2(laptop.output.startsWith(detected.trimmed().chopped(2)),
                 laptop.output.constData());

        QCOMPARE(server.run(u"dismiss mail --share"_s), 0);
        QCOMPARE(TeamMachine(server.connection).run(u"status"_s), 0);
        QCOMPARE(server.stopRecorder(), 0);
        QVERIFY(!RawKeys::get(etcd, "/etcd-registry-browser/history/lock"));
        TeamMachine late(server.connection);
        QCOMPARE(late.run(u"status -v"_s), 0);
        QVERIFY2(late.printed.contains("Accepted by") && late.printed.contains(" until "),
                 late.printed.constData());
    }

    void ownAlarmsAndDocumentsStay()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        TeamMachine laptop(server.connection);
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        server.startRecorder();
        const auto own = laptop.command(u"watch --record --until expired -v"_s);
        own->start();
        QTRY_VERIFY(own->errorSoFar().contains("Watching"));
        QVERIFY(server.awaitLog(sharingLog) && joinElsewhere(etcd, u"mail"_s, 2, 6));
        QCOMPARE(own->end().status(), 0);
        QTRY_COMPARE(sharedEndsIn(etcd), 1);
        QCOMPARE(server.run(u"dismiss mail"_s), 0);
        QVERIFY(server.printed.contains("only on this machine"));

        // A running recorder notices that its keys were deleted, without a further event.
        for (const auto all = sharedKeysIn(etcd); const Entry &each : all)
            QVERIFY(etcd.remove(Api::V3, each.key));
        QTRY_COMPARE(sharedEndsIn(etcd), 1);
        QVERIFY(RawKeys::compact(etcd));
        QCOMPARE(laptop.run(u"status --record"_s), 1);
        QCOMPARE(laptop.run(u"history --json"_s), 0);
        QVERIFY2(!laptop.printed.contains("***") && !laptop.printed.contains("restored"),
                 laptop.printed.constData());
    }

    void aReturnVisitFetchesOnlyWhatIsNew()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        RecordingRelay relay;
        TeamMachine laptop(relay.url().toString() + "?wire=gateway&refresh=false"_L1);
        const auto fetchedBy = [&](const QString &line) {
            relay.setTarget(etcd.endpoints().constFirst().port());
            laptop.run(line);
            return std::ranges::count_if(sharedKeysIn(etcd), [&relay](const Entry &each) {
                return relay.sent().contains(each.key.toUtf8().toBase64());
            });
        };
        for (int host = 1; host <= 2; ++host) {
            const qsizetype before = sharedKeysIn(etcd).size();
            QVERIFY(joinElsewhere(etcd, u"web"_s, host));
            QVERIFY(server.shareOnce());
            QVERIFY(sharedKeysIn(etcd).size() > before);
            QCOMPARE(fetchedBy(u"list"_s) + fetchedBy(u"lookup web"_s), 0);
            QVERIFY(!relay.sent().contains(
                QByteArray(sharedHistoryPrefix.data()).toBase64().chopped(4)));
            QCOMPARE(fetchedBy(u"status"_s), sharedKeysIn(etcd).size() - before);
            QCOMPARE(fetchedBy(u"status"_s), 0);
        }
    }

    void followsPermissions()
    {
        using Access = EtcdCluster::Access;
        EtcdCluster etcd({.v2 = false, .program = newestEtcd()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.enableAuth(Api::V3, u"ann"_s, u"pw"_s) && joinElsewhere(etcd, u"web"_s, 1));
        TeamMachine user(withLogin(etcd, u"ann:pw"_s));
        QCOMPARE(user.run(u"watch --share"_s), 2);
        QCOMPARE(user.run(u"watch --record --share"_s), 3);
        QVERIFY2(user.printed.contains("Grant the user read and write access"),
                 user.printed.constData());
        TeamMachine server(withLogin(etcd, u"root:root"_s, u"?readonly=true"_s));
        QCOMPARE(server.run(u"watch --record --share"_s), 3);
        QVERIFY(sharedKeysIn(etcd).isEmpty());

        server.connection = withLogin(etcd, u"root:root"_s);
        LeaseKeeper keeper(etcd.endpoints(), {}, u"root"_s, u"root"_s);
        const qint64 payroll = joinKratos(etcd, "payroll", 8);
        keeper.keep(payroll, 8s);
        server.startRecorder();
        QVERIFY(payroll != 0 && server.awaitLog(sharingLog));
        keeper.drop(payroll);
        QVERIFY(joinElsewhere(etcd, u"mail"_s, 2, 8));
        QTRY_VERIFY(sharedEndsIn(etcd) == 1 && sharedEndsIn(etcd, {Api::V3, u"kratos"_s}) == 1);
        QVERIFY(RawKeys::compact(etcd));
        // A registry whose keys have all gone is found through the shared history.
        QVERIFY(TeamMachine(server.connection).troubled().contains("payroll"));

        TeamMachine unaware(withLogin(etcd, u"ann:pw"_s, u"?layout=native"_s));
        QCOMPARE(unaware.run(u"status -v"_s), 0);
        QVERIFY2(!unaware.printed.contains("shared") && !unaware.printed.contains("Recorded"),
                 unaware.printed.constData());
        for (const QString &prefix :
             {u"/etcd-registry-browser/history/v3:native/"_s, QString(sharedHistoryPrefix)}) {
            QVERIFY(etcd.permit(Access::Read, prefix));
            TeamMachine laptop(user.connection);
            QVERIFY2(laptop.troubled().contains("mail"), laptop.printed.constData());
            QByteArray printed = laptop.printed;
            QCOMPARE(laptop.run(u"history"_s), 0);
            printed += laptop.printed.replace("Events from the shared history", "");
            QCOMPARE(
                printed.count("read --prefix /etcd-registry-browser/history/answers/v3:native/"),
                prefix == sharedHistoryPrefix ? 0 : 1);
            QVERIFY2(!printed.contains("payroll") && !printed.contains("denied")
                         && !printed.contains("shared history"),
                     printed.constData());
        }

        // A connection to one registry also deletes its copies.
        const auto hasCopies = [&unaware] {
            return QDirIterator(unaware.home.path(), {u"*.segment"_s}, QDir::Files,
                                QDirIterator::Subdirectories)
                .hasNext();
        };
        QCOMPARE(unaware.run(u"status"_s), 1);
        QVERIFY(hasCopies());
        QCOMPARE(server.stopRecorder(), 0);
        for (const auto all = sharedKeysIn(etcd); const Entry &each : all)
            QVERIFY(etcd.remove(Api::V3, each.key));
        QCOMPARE(unaware.run(u"status"_s), 0);
        QVERIFY(!hasCopies());
    }

    void keepsAProtectedV2RegistryOutOfAnOpenV3()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd does not serve the v2 API");
        const Layout::Record record =
            *nativeLayout().encode({.name = u"web"_s, .hostname = u"10.4.7.1"_s, .port = 80});
        QVERIFY(etcd.put(Api::V2, record.key, record.value, 600));
        const auto isShared = [&etcd] {
            return std::ranges::any_of(sharedKeysIn(etcd), [](const Entry &each) {
                return each.key.contains("/v2:native/"_L1);
            });
        };
        // A recorder that ends at once still shares what it has.
        TeamMachine brief(etcd.connectionString());
        QCOMPARE(brief.run(u"watch --record --share --until joined"_s), 0);
        QVERIFY(isShared());

        QVERIFY(etcd.enableAuth(Api::V2, u"ann"_s, u"pw"_s));
        // Each request costs etcd a password hash, so retries would only add to its queue.
        TeamMachine server(withLogin(etcd, u"root:root"_s, u"?timeout=30s&deadline=60s"_s));
        QVERIFY(server.shareOnce());
        QVERIFY2(server.printed.contains("needs a login in v2"), server.printed.constData());
        QVERIFY(!isShared());

        QVERIFY(etcd.enableAuth(Api::V3, u"ann"_s, u"pw"_s));
        QVERIFY(server.shareOnce());
        QVERIFY2(isShared(), server.printed.constData());
    }

    void aDamagedSegmentChangesNoExitStatus()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        TeamMachine server(etcd.connectionString());
        QVERIFY(server.shareOnce());
        const auto segments = sharedKeysIn(etcd);
        for (const Entry &each : segments)
            QVERIFY(RawKeys::put(etcd, each.key.toUtf8(), "\x1b[2J"));
        TeamMachine laptop(server.connection);
        for (const QString &line : {u"status"_s, u"history"_s}) {
            QCOMPARE(laptop.run(line), 0);
            QCOMPARE(laptop.printed.count("is damaged"), 1);
        }
        QVERIFY(server.shareOnce());
        QCOMPARE(laptop.run(u"status"_s), 0);
        QCOMPARE(laptop.printed.count("is damaged"), 0);
    }
};

QTEST_GUILESS_MAIN(TestTeam)

} // namespace TeamTests

#include "tst_team.moc"
