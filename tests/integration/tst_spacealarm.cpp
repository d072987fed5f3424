// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "conditions.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SpaceAlarmTests {

/// The commands name etcd's NOSPACE alarm, during which nothing can register.
class TestSpaceAlarm : public IsolatedTest
{
    Q_OBJECT

    static bool setAlarm(EtcdCluster &etcd, const QString &action)
    {
        const QJsonObject alarm{
            {u"action"_s, action},
            {u"alarm"_s, u"NOSPACE"_s},
            {u"memberID"_s, RawKeys::range(etcd, "any").value(u"header")[u"member_id"]}};
        return etcd.post(u"/v3/maintenance/alarm"_s, alarm).status == 200;
    }

private Q_SLOTS:
    void joinReportsItAfterAnOutage()
    {
        CommandFixture cli;
        QVERIFY2(cli.etcd.start(), qPrintable(cli.etcd.error()));
        Cli join({u"-e"_s, cli.etcd.connectionString(u"?ttl=2"_s), u"join"_s, u"web"_s, u"-p"_s,
                  u"1"_s});
        QVERIFY(join.startAndRead(1) && setAlarm(cli.etcd, u"ACTIVATE"_s));
        cli.etcd.suspend(0);
        QTRY_VERIFY(join.errorSoFar().contains("presumed expired"));
        ::kill(pid_t(join.processId()), SIGSTOP); // or its heartbeat could save the lease
        cli.etcd.resume(0);
        QTRY_COMPARE(RawKeys::leaseCount(cli.etcd), 0);
        ::kill(pid_t(join.processId()), SIGCONT);
        QTRY_VERIFY(callsEndedWith(cli.etcd, "ResourceExhausted") >= 3);
        QVERIFY(setAlarm(cli.etcd, u"DEACTIVATE"_s));
        QTRY_VERIFY(join.errorSoFar().contains("alive again"));
        QVERIFY2(join.errorSoFar().count("NOSPACE") == 1, join.errorSoFar());
    }

    void statusReportsIt()
    {
        CommandFixture cli;
        QVERIFY2(cli.etcd.start(), qPrintable(cli.etcd.error()));
        QVERIFY(cli.putService("web", 1) && setAlarm(cli.etcd, u"ACTIVATE"_s));
        for (const char *line : {"status", "status web --json", "status --record"})
            QVERIFY2(cli.run(line) == 1 && cli.printed.count("disarm the alarm") == 1, cli.printed);
        QVERIFY(setAlarm(cli.etcd, u"DEACTIVATE"_s));
        QVERIFY2(cli.run("status") == 0, cli.printed);
    }
};

QTEST_GUILESS_MAIN(TestSpaceAlarm)

} // namespace SpaceAlarmTests

#include "tst_spacealarm.moc"
