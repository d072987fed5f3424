// SPDX-License-Identifier: MIT
#include "cli.h"
#include "model/session/session.h"
#include "referencecluster.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace CliStatusTests {

/// status and --layout all, on the reference cluster.
class TestCliStatus : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void reportsAHealthyCluster();
    void listsAndLooksUpEverywhere();
    void exportsEverything();
    void doctorNamesWhatItSkips();
    void reportsALateInstance();
    void includesStoredOutages();
    void watchesANewRegistry();
    void reportsWhatARestrictedUserCannotRead();

private:
    QStringList arguments(const QString &words) const
    {
        return QStringList{u"-e"_s, m_cluster.connectionString()} + words.split(u' ');
    }
    int run(const QString &words);
    QJsonArray array() const { return QJsonDocument::fromJson(m_output).array(); }

    QTemporaryDir m_data;
    ReferenceCluster m_cluster;
    QByteArray m_output;
    QByteArray m_error;
};

constexpr int perLayout = ReferenceCluster::instancesPerLayout;

void TestCliStatus::initTestCase()
{
    qputenv("XDG_DATA_HOME", m_data.path().toUtf8());
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
}

int TestCliStatus::run(const QString &words)
{
    Cli cli(arguments(words));
    m_output = cli.run().output;
    m_error = cli.error;
    return cli.status();
}

void TestCliStatus::reportsAHealthyCluster()
{
    QVERIFY2(run(u"status --json"_s) == 0, m_output + m_error);
    QCOMPARE(array().size(), 3 * ReferenceCluster::servicesPerLayout);
    QCOMPARE(run(u"status payment.rpc --json"_s), 0);
    QCOMPARE(m_output.trimmed(),
             R"([{"layout":"go-zero","namespace":"","name":"payment.rpc","state":"healthy",)"
             R"("instances":10,"late":0,"unchecked":0,"broken":0,"drained":0,"versions":{},)"
             R"("root":"","expected":10,"reasons":[],"confirmed":true,"failed":0}])");
    QCOMPARE(run(u"status --layout native --json"_s), 0);
    QCOMPARE(array().size(), ReferenceCluster::servicesPerLayout);
    QCOMPARE(run(u"status nothing --json"_s), 1);
    QCOMPARE(m_output, "[]\n");
}

void TestCliStatus::listsAndLooksUpEverywhere()
{
    const QStringList fields = u"document key layout name namespace state url"_s.split(u' ');
    QCOMPARE(run(u"list --layout all --json"_s), 0);
    QCOMPARE(array().size(), 3 * perLayout);
    QCOMPARE(array().first().toObject().keys(), fields);
    QCOMPARE(m_output.count(R"("state":"alive")"), 3 * perLayout);
    QCOMPARE(run(u"lookup cart.rpc --layout all --json"_s), 0);
    QCOMPARE(QJsonDocument::fromJson(m_output).object().keys(), fields);
    QCOMPARE(run(u"lookup cart.rpc --layout all"_s), 0);
    QVERIFY(m_output.contains("127.0.0.1:"));
    QCOMPARE(run(u"lookup nothing --layout all"_s), 1);
    QCOMPARE(run(u"leave cart --yes --layout all"_s), 2);
    QCOMPARE(run(u"list --json"_s), 0);
    QCOMPARE(array().size(), perLayout);
}

void TestCliStatus::exportsEverything()
{
    QCOMPARE(run(u"export --layout all"_s), 0);
    QCOMPARE(m_output.count(R"("ttl":30,)"), 3 * perLayout);
    EtcdCluster copy;
    QVERIFY2(copy.start(), qPrintable(copy.error()));
    const QStringList there{u"-e"_s, copy.connectionString()};
    QCOMPARE(Cli(there + QStringList{u"status"_s}).run().status(), 1); // nothing is registered
    QCOMPARE(Cli(there + u"import - --write-only"_s.split(u' ')).run(m_output).status(), 0);
    QCOMPARE(Cli(there + u"list --layout all"_s.split(u' ')).run().output.count('\n'),
             3 * perLayout);
}

void TestCliStatus::doctorNamesWhatItSkips()
{
    const QString key = u"/microservices/payment/bad"_s;
    QVERIFY(m_cluster.etcd().put(Api::V3, key, "oops"));
    run(u"doctor --layout native"_s);
    QVERIFY2(m_output.contains("Not examined: Kratos") && m_output.contains("Not examined: go-zero")
                 && !m_output.contains(key.toUtf8()),
             m_output);
    QVERIFY2(m_output.endsWith("not every registry was examined.\n"), m_output);
    QCOMPARE(run(u"doctor"_s), 1);
    QVERIFY2(!m_output.contains("not written"), m_output);
    QVERIFY2(m_output.contains(key.toUtf8()) && !m_output.contains("Not examined"), m_output);
    QCOMPARE(run(u"status --json"_s), 1);
    const QJsonObject worst = array().first().toObject();
    QCOMPARE(worst["state"_L1].toString(), u"degraded"_s);
    QCOMPARE(worst["broken"_L1].toInt(), 1);
    QVERIFY(!worst["versions"_L1].toObject().isEmpty());
    QVERIFY(m_cluster.etcd().remove(Api::V3, key));
}

void TestCliStatus::reportsALateInstance()
{
    // Three commands must see it between its missed heartbeat and its expiry.
    constexpr auto ttl = 80s;
    QVERIFY(m_cluster.stopInstance(perLayout) && m_cluster.restartInstance(perLayout, ttl));
    m_cluster.crashInstance(perLayout);
    Cli watch(arguments(u"watch --layout all --until late --json"_s));
    watch.start();
    QVERIFY(watch.waitForFinished(int(ttl / 1ms))); // it becomes late after the hang limit
    QCOMPARE(watch.end().status(), 0);
    const QJsonObject event = QJsonDocument::fromJson(watch.output).object();
    QCOMPARE(event["key"_L1].toString(), m_cluster.instances().at(perLayout).key);
    QCOMPARE(event["layout"_L1].toString(), u"kratos"_s);
    QTRY_COMPARE(run(u"status --json"_s), 1); // etcd reports whole seconds
    QCOMPARE(array().first()["late"_L1].toInt(), 1);
    QCOMPARE(run(u"doctor --layout kratos --output names"_s), 1);
    QVERIFY2(m_output.contains("lease"), m_output);
    QVERIFY(m_cluster.restartInstance(perLayout));
}

void TestCliStatus::includesStoredOutages()
{
    const QString name = m_cluster.instances().at(perLayout).service;
    {
        ConnectionString oneNode = ConnectionString::parse(m_cluster.connectionString()).value();
        oneNode.endpoints.resize(1);
        oneNode.user = u"root"_s; // who sees more of the nodes than the operator
        oneNode.credentials = std::make_shared<KnownSecrets>(u"root"_s);
        Session window(oneNode);
        window.storeServicesIn(m_data.filePath(u"etcd-registry-browser/services"_s),
                               ServiceFile::Access::ReadWrite);
        window.health().setDevelopment(false); // although its instances are on this machine
        window.start();
        QTRY_VERIFY(window.isComplete());
        for (int i = 0; i < ReferenceCluster::instancesPerService; ++i)
            QVERIFY(m_cluster.stopInstance(perLayout + i));
        QTRY_COMPARE(window.rows().size(), 3 * perLayout - ReferenceCluster::instancesPerService);
        QTRY_COMPARE(window.counts().downServices, 1);
    }
    QCOMPARE(run(u"status"_s), 1);
    QVERIFY2(QString::fromUtf8(m_output)
                 .section(u'\n', 1, 1)
                 .contains(QRegularExpression(u"^down +kratos .*%1 +0 .*Gone, was 10"_s.arg(name))),
             m_output);
    for (int i = 0; i < ReferenceCluster::instancesPerService; ++i)
        QVERIFY(m_cluster.restartInstance(perLayout + i));
    QVERIFY2(run(u"status"_s) == 0, m_output);
}

void TestCliStatus::watchesANewRegistry()
{
    Cli watch(arguments(u"watch db --layout all --until joined -v"_s));
    watch.setProcessChannelMode(QProcess::MergedChannels);
    QVERIFY(watch.startAndRead(3)); // a line for each registry
    const QByteArray member =
        R"({"conn_url":"postgres://127.0.0.1:1/p","api_url":"http://127.0.0.1:2","state":"stopped"})";
    QVERIFY(m_cluster.etcd().put(Api::V3, u"/service/db/members/a"_s, member));
    QCOMPARE(watch.end().status(), 0);
    QVERIFY2(watch.output.contains("Patroni/db"), watch.output);
    QCOMPARE(run(u"status db --json"_s), 1);
    QCOMPARE(array().first()["state"_L1].toString(), u"down"_s);
    QCOMPARE(array().first()["drained"_L1].toInt(), 1);
    QCOMPARE(run(u"lookup db --layout all"_s), 1);
}

void TestCliStatus::reportsWhatARestrictedUserCannotRead()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, u"services/web/106d0110b68ce2b23946ebcc2fe5edac5ad6da1c"_s,
                     R"({"name":"web","url":"http:\/\/h:1"})"));
    QVERIFY(etcd.put(Api::V3, u"/skydns/local/web/x1"_s, R"({"host":"127.0.0.1"})"));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QVERIFY(etcd.permit(EtcdCluster::Access::Read, u"/skydns/"_s));
    const QString asOps =
        u"-e %1 "_s.arg(etcd.connectionString().replace(u"://"_s, u"://ops:secret@"_s));
    QCOMPARE(run(asOps + u"status"_s), 1);
    QVERIFY2(m_output.count("healthy") == 2 && m_error.contains("undetected"), m_output + m_error);
    QCOMPARE(run(asOps + u"status --layout native"_s), 0);
    QCOMPARE(run(asOps + u"status --layout skydns"_s), 0);

    for (const auto &[words, prefix] :
         {std::pair(u"kratos list"_s, "prefix /microservices/)"),
          std::pair(u"kratos status"_s, "prefix /microservices/)"),
          std::pair(u"kratos register web -p 80"_s, "prefix /microservices/)"),
          std::pair(u"go-zero register web.rpc -p 80"_s, "prefix web.rpc/)"),
          std::pair(u"skydns deregister web.local --yes"_s, "prefix /skydns/)")}) {
        QVERIFY2(run(asOps + u"--layout "_s + words) == 3, words.toUtf8() + m_error);
        QVERIFY2(m_error.contains(prefix) && !m_error.contains(" services/"), m_error);
    }
}

QTEST_GUILESS_MAIN(TestCliStatus)

} // namespace CliStatusTests

#include "tst_clistatus.moc"
