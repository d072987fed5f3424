// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/session/settingsfile.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QJsonObject>
#include <QTest>

#include <csignal>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DeadServicesTests {

static QByteArray memberValue(const QString &name, const QByteArray &fields)
{
    return "{\"conn_url\":\"postgres://127.7.0.1:543" + name.toUtf8()
           + "/db\",\"api_url\":\"http://127.7.0.1:8008/patroni\"," + fields + '}';
}

/// A dead service stays dead, in `status` and `history`, against a real etcd.
class TestDeadServices : public IsolatedTest
{
    Q_OBJECT

    QStringList arguments(const QString &words) const
    {
        return QStringList{u"-e"_s,
                           m_etcd->connectionString(m_api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s)}
               + words.split(u' ');
    }
    int run(const QString &words)
    {
        Cli command(arguments(words));
        const int status = command.run().status();
        m_output = QString::fromUtf8(command.output + command.error).simplified();
        return status;
    }
    Layout::Record record(const QString &name, int port) const
    {
        return layoutOf(RegistryId(m_api, u"native"_s))
            .encode({.name = name, .hostname = u"127.7.0.%1"_s.arg(port), .port = port})
            .value();
    }
    bool put(const QString &name, int port, int ttl = 900)
    {
        const Layout::Record each = record(name, port);
        return m_etcd->put(m_api, each.key, each.value, ttl);
    }
    bool remove(const QString &name, int port)
    {
        return m_etcd->remove(m_api, record(name, port).key);
    }

    std::optional<EtcdCluster> m_etcd;
    Api m_api = Api::V3;
    QString m_output;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_api = Api::V3;
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    }

    void recordsUntilItReturns_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }

    void recordsUntilItReturns()
    {
        QFETCH(bool, isV2);
        m_api = isV2 ? Api::V2 : Api::V3;
        QVERIFY(put(u"web"_s, 1) && put(u"web"_s, 2) && put(u"pay"_s, 1));
        QCOMPARE(run(u"status --record"_s), 0);
        QVERIFY(remove(u"pay"_s, 1));
        for (int port = 1; port <= 10; ++port) {
            QVERIFY(remove(u"web"_s, port) && put(u"web"_s, port + 2));
            if (!isV2 && port % 5 == 1)
                QVERIFY(RawKeys::compact(*m_etcd));
            if (port % 3 != 1)
                continue;
            QCOMPARE(run(u"status --record"_s), 1);
            QVERIFY2(m_output.contains(u"pay 0"), qPrintable(m_output));
        }
        QCOMPARE(run(u"status"_s), 1);
        QVERIFY(put(u"pay"_s, 1));
        QVERIFY2(run(u"status --record"_s) == 0, qPrintable(m_output));
    }

    void failsIfTheHistoryIsOff_data()
    {
        QTest::addColumn<QByteArray>("setting");
        QTest::addColumn<QString>("reason");
        QTest::newRow("switched off") << "kept=false"_ba << u"is switched off"_s;
        QTest::newRow("mistyped") << "days=7d"_ba << u"journal/days must be a whole number"_s;
    }

    void failsIfTheHistoryIsOff()
    {
        QFETCH(QByteArray, setting);
        QFETCH(QString, reason);
        const auto cleanUp = qScopeGuard([] { QFile::remove(settingsFile()); });
        QVERIFY(put(u"web"_s, 1) && QDir().mkpath(QFileInfo(settingsFile()).path()));
        QCOMPARE(saveFile(settingsFile(), "[journal]\n" + setting), QString());
        QCOMPARE(run(u"status --record"_s), 3);
        QVERIFY2(m_output.contains(reason) && m_output.contains(u"web 1"), qPrintable(m_output));
        QCOMPARE(m_output.contains(u"Set kept=true"), setting == "kept=false");
    }

    void answersPatterns()
    {
        const auto dies = [this](const QString &name) { return put(name, 1) && remove(name, 1); };
        QVERIFY(put(u"web"_s, 1) && dies(u"pr-a"_s) && dies(u"pr-b"_s));
        QCOMPARE(run(u"status"_s), 1);
        QCOMPARE(run(u"dismiss job-*"_s), 1);
        QCOMPARE(run(u"dismiss pr-*"_s), 0);
        QCOMPARE(run(u"status"_s), 0);
        QCOMPARE(run(u"dismiss pr-* --undo"_s), 0);
        QCOMPARE(run(u"status"_s), 1);
        QCOMPARE(run(u"expect pr-* --min 1"_s), 2);
        QCOMPARE(run(u"expect pr-* --optional"_s), 0);
        QVERIFY(dies(u"pr-c"_s));
        QCOMPARE(run(u"status"_s), 0);
        QCOMPARE(run(u"expect pr-c --min 1"_s), 0);
        QCOMPARE(run(u"status"_s), 1);
        QCOMPARE(run(u"expect pr-c --clear"_s), 0);
        QCOMPARE(run(u"expect pr-* --clear"_s), 0);
        QCOMPARE(run(u"status"_s), 1);
    }

    void historyJudgesAsStatusDoes()
    {
        QVERIFY(put(u"web"_s, 1) && put(u"opt"_s, 1) && put(u"pay"_s, 1));
        Held mine(arguments(u"join mine -h 127.7.0.9 -p 80"_s));
        QCOMPARE(run(u"expect opt --optional"_s), 0);
        QCOMPARE(run(u"status --record"_s), 0);
        QCOMPARE(mine.end(SIGINT), 0);
        QVERIFY(remove(u"opt"_s, 1) && remove(u"pay"_s, 1));
        QCOMPARE(run(u"history"_s), 0);
        QVERIFY2(m_output.contains(u"; pay went down"), qPrintable(m_output));
    }

    void aLaterJoinOfOursIsNoRecovery()
    {
        QVERIFY(put(u"web"_s, 1) && put(u"pay"_s, 1) && remove(u"pay"_s, 1));
        QCOMPARE(Held(arguments(u"join pay -h 127.7.0.9 -p 80"_s)).end(SIGINT), 0);
        QCOMPARE(run(u"status"_s), 1);
        QVERIFY2(m_output.contains(u"pay 0"), qPrintable(m_output));
        QVERIFY(put(u"pay"_s, 2));
        QCOMPARE(run(u"leave pay --yes"_s), 0);
        QVERIFY2(run(u"status"_s) == 0, qPrintable(m_output));
    }

    void aLaterJoinOfOursErasesNoRecordedStop_data()
    {
        QTest::addColumn<bool>("isRecorderLate");
        QTest::newRow("prompt recorder") << false;
        QTest::newRow("late recorder") << true;
    }

    void aLaterJoinOfOursErasesNoRecordedStop()
    {
        QFETCH(bool, isRecorderLate);
        QVERIFY(put(u"web"_s, 1) && put(u"pay"_s, 1));
        QCOMPARE(run(u"status --record"_s), 0);
        Cli recorder(arguments(u"watch --record"_s));
        recorder.start();
        QVERIFY(eventually([&] {
            return put(u"probe"_s, 1) && remove(u"probe"_s, 1) && recorder.waitForReadyRead(500);
        }));
        QVERIFY(remove(u"pay"_s, 1));
        const auto isDown = [this] {
            return run(u"status"_s) == 1 && m_output.contains(u"down native pay 0 Deregistered");
        };
        QTRY_VERIFY2(isDown(), qPrintable(m_output));
        QVERIFY(recorder.processId() > 0); // 0 would signal the whole process group
        if (isRecorderLate)
            QCOMPARE(::kill(pid_t(recorder.processId()), SIGSTOP), 0);
        QCOMPARE(Held(arguments(u"join pay -h 127.7.0.9 -p 80"_s)).end(SIGINT), 0);
        QCOMPARE(::kill(pid_t(recorder.processId()), SIGCONT), 0);
        QTest::qWait(2500); // the recorder learns of own exits a moment later
        QVERIFY2(isDown(), qPrintable(m_output));
    }

    /// The indexes of v2 and the revisions of v3 are unrelated.
    void v3DeploysDoNotExcuseAV2Death()
    {
        m_api = Api::V2;
        QVERIFY(put(u"npm"_s, 1) && put(u"other"_s, 1));
        QCOMPARE(run(u"status --record"_s), 0);
        QVERIFY(remove(u"npm"_s, 1));
        m_api = Api::V3;
        QVERIFY(put(u"web"_s, 1) && put(u"web"_s, 2));
        for (int port = 1; port <= 20; ++port)
            QVERIFY(remove(u"web"_s, port) && put(u"web"_s, port + 2));
        Cli both({u"-e"_s, m_etcd->connectionString(), u"status"_s});
        QCOMPARE(both.run().status(), 1);
        QVERIFY2(both.output.simplified().contains("npm 0"), both.output + both.error);
    }

    /// Between two listings it is not known which process was lost.
    void blamesNoVersionAfterAnUnobservedDeploy()
    {
        m_api = Api::V2;
        const auto putVersion = [this](const QString &name, int port, const QByteArray &version) {
            Layout::Record each = record(name, port);
            return m_etcd->put(m_api, each.key,
                               each.value.insert(1, "\"version\":\"" + version + "\","), 900);
        };
        const QStringList names{u"web"_s, u"pay"_s, u"cart"_s};
        for (const QString &name : names)
            QVERIFY(putVersion(name, 1, "1.0.0") && putVersion(name, 2, "1.0.0"));
        QCOMPARE(run(u"status --record"_s), 0);
        for (const QString &name : names)
            QVERIFY(remove(name, 1) && remove(name, 2) && putVersion(name, 3, "2.0.0"));
        QCOMPARE(run(u"status"_s), 1);
        QVERIFY2(m_output.contains(u"was 2") && !m_output.contains(u"1.0.0")
                     && !m_output.contains(u"127.7.0.1") && !m_output.contains(u"127.7.0.2"),
                 qPrintable(m_output));
    }

    void aMemberThatStaysStoppedDegrades()
    {
        const qint64 lease = RawKeys::grant(*m_etcd, 12);
        const auto member = [&](const QString &name, const QByteArray &fields) {
            return RawKeys::put(*m_etcd, "/service/db/members/" + name.toUtf8(),
                                memberValue(name, fields), lease);
        };
        const auto exitsWith = [&](int status) {
            return m_etcd->post(u"/v3/lease/keepalive"_s, {{u"ID"_s, QString::number(lease)}})
                           .status
                       == 200
                   && run(u"status --record --layout patroni"_s) == status;
        };
        QVERIFY(member(u"1"_s, R"("state":"running")") && member(u"2"_s, R"("state":"stopped")"));
        QVERIFY(m_etcd->put(Api::V3, u"/service/db/leader"_s, "1", 900));
        QVERIFY2(exitsWith(0), qPrintable(m_output));
        QVERIFY2(m_output.contains(u"1 stopped"), qPrintable(m_output));
        QVERIFY2(eventually([&] { return exitsWith(1); }), qPrintable(m_output));
        QVERIFY2(m_output.contains(u"state is stopped"), qPrintable(m_output));
        QVERIFY2(member(u"2"_s, R"("state":"stopped","pause":true)") && exitsWith(0),
                 qPrintable(m_output));
    }
};

QTEST_GUILESS_MAIN(TestDeadServices)

} // namespace DeadServicesTests

#include "tst_deadservices.moc"
