// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "doccommands.h"
#include "docpage.h"
#include "leasekeeper.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace GateTests {

/// That `wait` fails closed.
class TestGate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judgesRolloutsAsDocumented();
    void lateInstancesDoNotCount();
    void aNewLeaderIsNoHeartbeat();
    void seesHeartbeatsInV2();
    void goneIsNotMisread();
};

static bool putInstance(CommandFixture &f, const QByteArray &name, const QByteArray &id,
                        const QByteArray &version, qint64 lease)
{
    QByteArray document = "{'id':'" + id + "','name':'" + name + "','version':'" + version
                          + "','metadata':{'zone':'eu-1b'},'endpoints':['grpc://" + name
                          + ".test:900" + id + "','http://" + name + ".test:800" + id + "']}";
    return f.put("/microservices/" + name + '/' + id, document.replace('\'', '"'), lease);
}

void TestGate::judgesRolloutsAsDocumented()
{
    struct Rollout
    {
        QByteArray name;
        int replicas;
        bool isSound;
        /// For instance N: oN starts the old version, +N the new one, xN registers the new one and
        /// dies, -N deregisters and kN is killed. The gate starts after the first phase.
        QByteArray phases;
    };
    const QList<Rollout> rollouts{
        {"all-die", 3, false, "o1 o2 o3|x4 x5 x6 -1 -2 -3"},
        {"crash-loop", 3, false, "o1|-1 x2|x3|x4 +5"},
        {"last-missing", 3, false, "o1 o2 o3|-1 +1|-2 +2 -3"},
        {"slow-in-place", 2, true, "o1 o2|-1|+1 -2|+2"},
        {"scaled-down", 3, true, "o1 o2 o3 o4 o5 o6|+7 -1 -2|+8 -3 -4|+9 -5 -6"},
        {"rolling", 3, true, "o1 o2 o3|+4 -1|+5 -2|+6 -3"},
        {"blue-green", 2, true, "o1 o2|+3 +4||-1 -2"},
        {"old-killed", 2, true, "o1 o2|+3 k1 k2||+4"},
        {"first-deploy", 2, true, "|+1||+2"},
        {"crash-in-place", 1, false, "o1|x1|x1|x1"}};
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    LeaseKeeper keeper(f.etcd.endpoints(), {}, {}, {});
    QHash<QByteArray, qint64> leases;
    const auto act = [&](const QByteArray &name, const QByteArray &step) {
        const QByteArray key = "/microservices/" + name + '/' + step.mid(1);
        keeper.drop(leases[key]);
        if (step[0] == 'k' || step[0] == '-')
            return step[0] == 'k' || f.etcd.remove(Api::V3, QString::fromUtf8(key));
        leases[key] = RawKeys::grant(f.etcd, step[0] == '+' ? 60 : 15);
        if (step[0] != 'x')
            keeper.keep(leases[key], 9s);
        return putInstance(f, name, step.mid(1), step[0] == 'o' ? "v2.0.9" : "v2.1.0", leases[key]);
    };
    const auto play = [&](int phase) {
        return std::ranges::all_of(rollouts, [&](const Rollout &each) {
            return std::ranges::all_of(
                each.phases.split('|').value(phase).split(' '),
                [&](const QByteArray &step) { return step.isEmpty() || act(each.name, step); });
        });
    };
    QVERIFY(play(0) && act("steady", "+1"));

    QStringList shown =
        DocCommands::shownIn(DocPage(u"docs/guides/automation.md"_s)).filter(u"$SERVICE"_s);
    QCOMPARE(shown.size(), 1);
    shown.replaceInStrings(u"10.0.0.1:2379"_s, f.etcd.endpoints().constFirst().authority());
    QJsonArray services;
    std::vector<std::unique_ptr<Cli>> gates;
    for (const Rollout &each : rollouts) {
        services +=
            QJsonObject{{u"name"_s, QString::fromUtf8(each.name)}, {u"min"_s, each.replicas}};
        Cli &gate = *gates.emplace_back(f.command({}));
        QProcessEnvironment variables = gate.processEnvironment();
        variables.insert(u"PATH"_s, programPath("") + u':' + variables.value(u"PATH"_s));
        variables.insert(u"SERVICE"_s, "kratos/"_L1 + QString::fromUtf8(each.name));
        variables.insert(u"VERSION"_s, u"2.1.0"_s);
        variables.insert(u"REPLICAS"_s, QString::number(each.replicas));
        variables.insert(u"TIMEOUT"_s, each.isSound ? u"3m"_s : u"22s"_s);
        gate.setProcessEnvironment(variables);
        gate.start(u"sh"_s, {u"-c"_s, shown.constFirst()});
    }
    const QJsonObject file{{u"version"_s, 1}, {u"services"_s, services}};
    QCOMPARE(saveFile(f.data.filePath(u"services.json"_s), QJsonDocument(file).toJson()),
             QString());

    for (int phase = 1; phase <= 3; ++phase) { // each lasts for a heartbeat
        QVERIFY2(f.run("wait steady --renewed") == 0, f.printed);
        QCoreApplication::processEvents();
        for (qsizetype i = 0; i < rollouts.size(); ++i)
            QVERIFY2(!rollouts[i].isSound || gates[i]->state() != QProcess::NotRunning,
                     rollouts[i].name);
        QVERIFY(play(phase));
    }
    for (qsizetype i = 0; i < rollouts.size(); ++i) {
        const Cli &gate = gates[i]->end();
        const QByteArray said = rollouts[i].name + ": " + gate.output + gate.error;
        QVERIFY2(rollouts[i].isSound ? gate.status() == 0
                                     : gate.status() > 0 && said.contains("Timed out"),
                 said);
    }
}

void TestGate::lateInstancesDoNotCount()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && putInstance(f, "pay", "2", "1", RawKeys::grant(f.etcd, 15)));
    QVERIFY2(f.run("wait pay --gone --where port:9002 --where !state:expiring") == 0, f.printed);
    QVERIFY2(f.run("wait pay --min 2 --for 0") == 1, f.printed);
    QVERIFY2(f.run("wait pay --for 0") == 0, f.printed);
}

void TestGate::aNewLeaderIsNoHeartbeat()
{
    CommandFixture f{.etcd = EtcdCluster({.members = 3, .v2 = false, .program = newestEtcd()})};
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1));
    const auto wait = f.command("wait pay --renewed");
    wait->start();
    QVERIFY(f.run("wait pay --renewed --for 3s") > 0);
    const int leader = f.etcd.waitForLeader();
    QVERIFY(leader >= 0 && f.etcd.moveLeader(leader, (leader + 1) % 3));
    QVERIFY(!wait->waitForFinished(2000) && wait->state() == QProcess::Running);
}

void TestGate::seesHeartbeatsInV2()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    if (!etcd.servesV2())
        QSKIP("This etcd has no v2 API.");
    const auto command = [&](const QString &line) {
        return QStringList{u"-e"_s, etcd.connectionString(u"?api=v2&ttl=60&heartbeat=2"_s)}
               + line.split(u' ');
    };
    const Held held(command(u"join pay -p 1"_s));
    QVERIFY(held.joined);
    QCOMPARE(Cli(command(u"join pay -p 2 --write-only"_s)).run().status(), 0);
    Cli both(command(u"wait pay --renewed --min 2"_s));
    both.start();
    QCOMPARE(Cli(command(u"wait pay --renewed"_s)).run().status(), 0);
    QVERIFY(!both.waitForFinished(500) && both.state() == QProcess::Running);
}

void TestGate::goneIsNotMisread()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(putInstance(f, "api", "1", "v2.1.0", RawKeys::grant(f.etcd, 3600)));
    const auto check = [&f](int status, const QByteArray &words) {
        const auto cli = f.command("wait --gone --for 0 --json " + words);
        const QJsonDocument result = QJsonDocument::fromJson(cli->run().output);
        f.printed = words + ": " + cli->output + cli->error;
        return cli->status() == status && result[0][u"met"] == QJsonValue(status == 0);
    };
    const std::map<int, QByteArray> filters{
        {0, "version=2.0.9 version=1 version:\"2.1\" zone=eu-1a canary=true port=900 state:late "
            "url=api.test:9002 version!=2.1.0"},
        {1, "version=2.1.0 version:\"2.1.0\" url=api.test:9001 port=8001 state=healthy"},
        {2, "version=v2.1.0,zone=eu-1b version='v2.1.0' state=fine verison=2.1.0 version=2.x "
            "version:/^2/ version=$OLD version:\"\" zone=1b url=http://api.test:8001/ "
            "version~=2 verison=3 servce=web host=a,b"}};
    for (const auto &[status, texts] : filters) {
        for (const QByteArrayList all = texts.split(' '); const QByteArray &filter : all)
            QVERIFY2(check(status, "api --where " + filter), f.printed);
    }
    for (const char *words :
         {"API", "ap*", "api,web", "kratos:api", "kratos/api/", "kratos/api --layout native",
          "api --bogus", "api --where version=1 --where version=2"})
        QVERIFY2(check(2, words), f.printed);
    for (const char *name : {"web", "kratos/web", "native/api"})
        QVERIFY2(check(0, name), f.printed);
    QVERIFY2(f.run("wait api --for 0 --where verison!=2.1.0") == 2, f.printed);
    QVERIFY(f.etcd.kill(0));
    QVERIFY2(check(3, "api"), f.printed);
}

QTEST_GUILESS_MAIN(TestGate)

} // namespace GateTests

#include "tst_gate.moc"
