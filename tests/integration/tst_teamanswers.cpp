// SPDX-License-Identifier: MIT
#include "model/sharing/answerformat.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QRandomGenerator>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TeamAnswersTests {

#define VERIFY_PRINTED(machine, text)                                                              \
    QVERIFY2((machine).printed.contains(text), (machine).printed.constData())

/// Once a recorder has shared it: mail has crashed, and web runs.
bool loseMail(EtcdCluster &etcd, TeamMachine &server)
{
    server.startRecorder();
    return joinElsewhere(etcd, u"web"_s, 1) && server.awaitLog(sharingLog)
           && joinElsewhere(etcd, u"mail"_s, 2, 4)
           && eventually([&etcd] { return sharedEndsIn(etcd) == 1; });
}

QStringList answerKeysIn(EtcdCluster &etcd)
{
    QStringList keys;
    for (const QList<Entry> all = sharedKeysIn(etcd); const Entry &each : all) {
        if (each.key.startsWith(answersPrefix))
            keys += each.key.sliced(answersPrefix.size());
    }
    return keys;
}

/// dismiss and expect with --share, join --test, and which recorder may share.
class TestTeamAnswers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void anAnswerIsLocalUnlessItIsShared()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        TeamMachine ann(server.connection);
        TeamMachine bob(server.connection);
        QVERIFY(loseMail(etcd, server));
        QCOMPARE(server.stopRecorder(), 0);

        const qint64 revision = RawKeys::revision(etcd);
        for (const char *line : {"dismiss mail", "expect web --min 1", "expect job-* --optional"}) {
            COMPARE_STATUS(ann, line, 0);
            VERIFY_PRINTED(ann, "only on this machine");
        }
        COMPARE_STATUS(ann, "dismiss mail --comment why", 2);
        QCOMPARE(RawKeys::revision(etcd), revision);
        COMPARE_STATUS(bob, "status", 1);
        QCOMPARE(bob.printed.count("has stopped"), 1);

        COMPARE_STATUS(ann, "dismiss mail --share --comment =1+1\n<b>\x1b[2J", 0);
        QCOMPARE(answerKeysIn(etcd), {u"v3:native/services/mail"_s});
        for (const char *line : {"status", "status -v", "doctor"}) {
            COMPARE_STATUS(bob, line, 0);
            VERIFY_PRINTED(bob, "Accepted by ann@");
            VERIFY_PRINTED(bob, "\"=1+1 <b>\xef\xbf\xbd[2J\"");
            QCOMPARE(bob.printed.count("has stopped"), 1);
        }
        COMPARE_STATUS(bob, "dismiss mail --undo", 0);
        VERIFY_PRINTED(bob, "still applies to everyone");
        COMPARE_STATUS(bob, "dismiss mail --undo --share", 0);
        VERIFY_PRINTED(bob, "This replaces: Accepted by ann@");
        COMPARE_STATUS(bob, "status", 1);
        COMPARE_STATUS(ann, "status", 1); // her local dismissal became the shared one
        COMPARE_STATUS(ann, "expect mial --min 2 --share", 2);
        QCOMPARE(answerKeysIn(etcd), QStringList());

        COMPARE_STATUS(ann, "expect m* --optional --share", 0);
        COMPARE_STATUS(bob, "status -v", 0);
        VERIFY_PRINTED(bob, "Pattern m*: Marked optional by ann@");
        COMPARE_STATUS(bob, "expect mail --clear", 2);
        VERIFY_PRINTED(bob, "expect 'm*' --clear --share");
        bob.connection += "?history=local"_L1;
        COMPARE_STATUS(bob, "expect mail --min 1 --share", 3);
    }

    void answersNeedNoRecorder()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Layout::Record fixed =
            *nativeLayout().encode({.name = u"fixed"_s, .hostname = u"10.4.7.9"_s, .port = 80});
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1) && etcd.put(Api::V3, fixed.key, fixed.value));
        TeamMachine ann(etcd.connectionString());
        TeamMachine bob(ann.connection);
        COMPARE_STATUS(bob, "doctor", 1);
        COMPARE_STATUS(ann, "dismiss fixed --permanent --share", 0);
        COMPARE_STATUS(bob, "doctor", 0);
        VERIFY_PRINTED(bob, "Accepted as permanent by ann@");

        // In a registry that has no key
        COMPARE_STATUS(ann, "expect pay --layout kratos --min 2 --share", 0);
        COMPARE_STATUS(bob, "status -v", 1);
        VERIFY_PRINTED(bob, "Minimum of 2 set by ann@");
        COMPARE_STATUS(bob, "dismiss pay --share", 1);
        VERIFY_PRINTED(bob, "pay --clear --share");
        COMPARE_STATUS(bob, "expect pay --clear", 0);
        VERIFY_PRINTED(bob, "still applies to everyone: Minimum of 2");
        TeamMachine script(ann.connection + "?history=local"_L1);
        COMPARE_STATUS(script, "status", 0);
        COMPARE_STATUS(bob, "expect pay --clear --share", 0);
        VERIFY_PRINTED(bob, "This replaces: Minimum of 2 set by ann@");
        COMPARE_STATUS(ann, "status", 0);

        QVERIFY(RawKeys::put(etcd, answerKeyOf({nativeLayout().id(Api::V3), {}, u"web"_s}).toUtf8(),
                             "{"));
        COMPARE_STATUS(bob, "status", 0);
        QCOMPARE(bob.printed.count("damaged shared answer"), 1);
        ann.connection += "?readonly=true"_L1;
        COMPARE_STATUS(ann, "expect web --min 1 --share", 3);
    }

    void answeringNeedsOnlyItsOwnPrefix()
    {
        using Access = EtcdCluster::Access;
        EtcdCluster etcd({.v2 = false, .program = newestEtcd()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.enableAuth(Api::V3, u"ann"_s, u"pw"_s, true) && etcd.permit(Access::Read, {}));
        TeamMachine server(withLogin(etcd, u"root:root"_s));
        TeamMachine ann(withLogin(etcd, u"ann:pw"_s));
        QVERIFY(loseMail(etcd, server));

        COMPARE_STATUS(ann, "dismiss mail --share", 3);
        VERIFY_PRINTED(ann, "etcdctl role grant-permission ROLE readwrite --prefix "
                            "/etcd-registry-browser/history/answers/");
        COMPARE_STATUS(ann, "status", 1); // nor was it stored locally

        QVERIFY(etcd.permit(Access::ReadWrite, answersPrefix));
        COMPARE_STATUS(ann, "dismiss mail --share", 0);
        COMPARE_STATUS(server, "status", 0);
        QCOMPARE(server.stopRecorder(), 0);
        const QList<Entry> before = sharedKeysIn(etcd);
        COMPARE_STATUS(ann, "watch --record --share", 3);
        QCOMPARE(sharedKeysIn(etcd), before);
    }

    void aFloodOfAnswersHidesNoHistory()
    {
        EtcdCluster etcd({.v2 = false, .arguments = {u"--max-txn-ops=11000"_s}});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        QVERIFY(loseMail(etcd, server));
        QJsonArray puts;
        for (int i = 0; i < 10'100; ++i) {
            const QByteArray key =
                answerKeyOf({nativeLayout().id(Api::V3), {}, QString::number(i)}).toUtf8();
            puts += QJsonObject{{u"request_put"_s, QJsonObject{{u"key"_s, RawKeys::encoded(key)}}}};
        }
        QCOMPARE(etcd.post(u"/v3/kv/txn"_s, {{u"success"_s, puts}}).status, 200);
        QVERIFY(RawKeys::compact(etcd));
        TeamMachine bob(server.connection);
        COMPARE_STATUS(bob, "status", 1);
        VERIFY_PRINTED(bob, "beyond 10,000 keys");
        QVERIFY(bob.output.contains("mail"));
    }

    void leaveRemindsOfTheTeam()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        for (int host = 1; host <= 2; ++host) {
            const Layout::Record each = *nativeLayout().encode(
                {.name = u"web"_s, .hostname = u"10.4.7.%1"_s.arg(host), .port = 80});
            QVERIFY(etcd.put(Api::V3, each.key, each.value));
        }
        TeamMachine server(etcd.connectionString());
        TeamMachine bob(server.connection);
        QVERIFY(server.shareOnce());
        COMPARE_STATUS(server, "leave web --yes --url http://10.4.7.1:80", 0);
        QVERIFY(!server.printed.contains("Colleagues"));
        COMPARE_STATUS(server, "leave web --yes", 0);
        VERIFY_PRINTED(server, "etcd-registry dismiss native/web --share");

        // Not even the recorder's machine answers for others by itself.
        QVERIFY(joinElsewhere(etcd, u"mail"_s, 3) && server.shareOnce());
        COMPARE_STATUS(bob, "status", 1);
        COMPARE_STATUS(server, "dismiss native/web --share", 0);
        COMPARE_STATUS(bob, "status", 0);
    }

    void aTestIsATestEverywhere_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }
    void aTestIsATestEverywhere()
    {
        QFETCH(bool, isV2);
        EtcdCluster etcd({.v2 = isV2});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (isV2 && !etcd.servesV2())
            QSKIP("This etcd has no v2.");
        const RegistryId registry = nativeLayout().id(etcd.api());
        TeamMachine server(etcd.connectionString());
        TeamMachine developer(etcd.connectionString(u"?ttl=4s"_s));
        TeamMachine bob(server.connection);
        const QString join = u"join mail --hostname 10.4.7.2 --port 80"_s;
        const auto start = [&developer](const QString &line) {
            auto command = developer.command(line);
            command->start();
            return command->waitForReadyRead() ? std::move(command) : nullptr;
        };
        const Layout::Record web =
            *nativeLayout().encode({.name = u"web"_s, .hostname = u"10.4.7.1"_s, .port = 80});
        QVERIFY(etcd.put(etcd.api(), web.key, web.value, 600));
        COMPARE_STATUS(developer, "join early --test --write-only", 0);
        QCOMPARE(developer.printed.contains("only where a history is shared"), isV2);
        QCOMPARE(sharedKeysIn(etcd), QList<Entry>());
        COMPARE_STATUS(developer, "leave early --yes", 0);
        COMPARE_STATUS(developer, "dismiss early", 1);

        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        auto test = start(join + " --test"_L1);
        COMPARE_STATUS(developer, "join once --hostname 10.4.7.3 --test --write-only", 0);
        QTRY_COMPARE(answerKeysIn(etcd).size(), isV2 ? 2 : 0);
        test->kill();
        QTRY_COMPARE(sharedEndsIn(etcd, registry), isV2 ? 2 : 3); // v3 still has the early one
        COMPARE_STATUS(bob, "status", 0);
        VERIFY_PRINTED(bob, "A test registration of mail has ended");
        QCOMPARE(server.metric("service_state", {R"(service="mail")", R"(state="down")"}) == 1,
                 false);

        // A real registration with the same document takes its key, and dies.
        test = start(join + " --test"_L1);
        QTRY_COMPARE(answerKeysIn(etcd).size(), isV2 ? 3 : 0);
        test->kill();
        const auto real = start(join);
        QTRY_COMPARE(server.metric("service_state", {R"(service="mail")", R"(state="healthy")"}),
                     1);
        COMPARE_STATUS(bob, join + " --test"_L1, 3);
        real->kill();
        QTRY_COMPARE(bob.troubled().count("\"down\""), 1);
        QTRY_COMPARE(server.metric("service_state", {R"(service="mail")", R"(state="down")"}), 1);

        // A further test is no recovery.
        test = start(join + " --test"_L1);
        QTRY_COMPARE(answerKeysIn(etcd).size(), isV2 ? 4 : 0);
        // status stores nothing, and the recorder may not have shared this short life yet.
        QTRY_VERIFY(bob.run(u"status"_s) == 1 && bob.printed.contains("Down except for tests"));
    }

    /// The key looks the same before and after, and the recorder has not seen the death.
    void aV2TestHidesNoUnsharedDeath()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd has no v2.");
        TeamMachine server(etcd.connectionString());
        TeamMachine developer(etcd.connectionString(u"?ttl=10m"_s));
        TeamMachine cron(server.connection);
        TeamMachine bob(server.connection);
        const QString join = u"join mail --hostname 10.4.7.2 --port 80 --write-only"_s;
        COMPARE_STATUS(developer, "join web --hostname 10.4.7.1 --write-only", 0);
        COMPARE_STATUS(developer, join, 0);
        QVERIFY(server.shareOnce());
        COMPARE_STATUS(cron, "status --record", 0);
        COMPARE_STATUS(developer, "leave mail --yes", 0);
        COMPARE_STATUS(developer, join + " --test"_L1, 0);
        for (TeamMachine *each : {&bob, &cron}) {
            COMPARE_STATUS(*each, "status", 1);
            VERIFY_PRINTED(*each, "0 up besides tests, was 1");
        }
        COMPARE_STATUS(developer, join, 0);
        COMPARE_STATUS(bob, "status", 0);
    }

    void aRecorderDeletesOldTestMarks()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd has no v2.");
        for (const int days : {7, 9}) {
            const EpochMs time = QDateTime::currentDateTimeUtc().addDays(-days).toMSecsSinceEpoch();
            const TestMark mark{u"services/a/b"_s, days, {u"ann@desk-7"_s, time}, time};
            QVERIFY(RawKeys::put(etcd, testMarkKeyOf(nativeLayout().id(Api::V2), mark).toUtf8(),
                                 encodeTestMark(mark)));
        }
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QTRY_COMPARE(answerKeysIn(etcd).size(), 1);
        QVERIFY(answerKeysIn(etcd).constFirst().endsWith(u"-7"));
    }

    void aRecorderOfAnotherNamespaceLeavesTheLock()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine prod(etcd.connectionString(u"/prod"_s));
        TeamMachine staging(etcd.connectionString(u"/staging"_s));
        for (TeamMachine *each : {&prod, &staging})
            COMPARE_STATUS(*each, "join web --hostname 10.4.7.1 --no-ttl", 0);
        QVERIFY(prod.shareOnce());
        const QList<Entry> before = sharedKeysIn(etcd);
        staging.startRecorder();
        QVERIFY(staging.awaitLog("has shared etcd-registry below services/prod/"));
        QTRY_COMPARE(staging.metric("share_ok"), 0);
        QCOMPARE(sharedKeysIn(etcd), before);
        COMPARE_STATUS(staging, "status -v", 0);
        QVERIFY(!staging.printed.contains("Recorded by"));

        prod.startRecorder();
        QVERIFY(prod.awaitLog(sharingLog));
        TeamMachine wide(etcd.connectionString());
        COMPARE_STATUS(wide, "history --incidents --output markdown", 0);
        VERIFY_PRINTED(wide, "only for etcd-registry below services/prod/");
        wide.startRecorder();
        QVERIFY(wide.awaitLog("does not share all of it"));
        QTRY_COMPARE(wide.metric("share_ok"), 0);
        QCOMPARE(prod.stopRecorder(), 0);
        QVERIFY(wide.awaitLog(sharingLog));
        QTRY_COMPARE(wide.metric("share_ok"), 1);
    }

    void anEmptyRegistryIsNoGap()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        for (const char *name : {"pay", "cart"})
            QVERIFY(joinKratos(etcd, name, 600));
        QTRY_COMPARE(sharedEventsIn(etcd, {Api::V3, u"kratos"_s}).size(), 2);
        QVERIFY(RawKeys::compact(etcd));
        TeamMachine bob(server.connection);
        COMPARE_STATUS(bob, "status", 0);
        QCOMPARE(bob.printed, bob.output);
    }

    void sharesWithASmallRequestLimit()
    {
        EtcdCluster etcd({.v2 = false, .arguments = {u"--max-request-bytes=65536"_s}});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QRandomGenerator random(1);
        const qint64 lease = RawKeys::grant(etcd, 600);
        for (int i = 0; i < 100; ++i) {
            QByteArray version;
            while (version.size() < 3000)
                version += QByteArray::number(random.generate64(), 36);
            const Layout::Record each =
                *nativeLayout().encode({.name = u"web"_s,
                                        .document = "{\"version\":\"" + version + "\"}",
                                        .hostname = u"10.4.7.1"_s,
                                        .port = 1 + i});
            QVERIFY(RawKeys::put(etcd, each.key.toUtf8(), each.value, lease));
        }
        TeamMachine server(etcd.connectionString());
        QVERIFY(server.shareOnce());
        QVERIFY(!server.printed.contains("not being shared"));
        QVERIFY(sharedKeysIn(etcd).size() > 4);
        QVERIFY(RawKeys::compact(etcd));
        QCOMPARE(TeamMachine(server.connection).events().size(), 100);
    }

    void recordersOfTwoRootsHaveTwoLabels()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine server(etcd.connectionString(u"?layout=patroni&root=/a"_s));
        server.run(u"status --output prometheus"_s);
        VERIFY_PRINTED(server, "(Patroni) at /a\"} 1");
    }
};

#undef VERIFY_PRINTED

QTEST_GUILESS_MAIN(TestTeamAnswers)

} // namespace TeamAnswersTests

#include "tst_teamanswers.moc"
