// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliLayoutsTests {

/// The command line on other frameworks' registries.
class TestCliLayouts : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void lookupPrintsAnAddressInTraffic();
    void watchOmitsNoise();
    void permanentKeysStayPermanent();
    void dnsNames();
    void findsTheOnlyStore();
    void nestedFields();
    void goMicroNameWithSlash();
    void seata();
    void dolphinScheduler();

private:
    QStringList arguments(const QString &line, const QString &options = {}) const
    {
        return QStringList{u"-e"_s, m_etcd.connectionString(options), u"--layout"_s}
               + line.split(u' ');
    }
    QByteArray output(const QString &line) const { return Cli(arguments(line)).run().output; }

    EtcdCluster m_etcd;
};

void TestCliLayouts::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestCliLayouts::lookupPrintsAnAddressInTraffic()
{
    QVERIFY(m_etcd.put(Api::V3, u"user.rpc/7"_s, "10.0.0.1:80"));
    QVERIFY(output(u"go-zero lookup user.rpc"_s).contains("url: 10.0.0.1:80"));
    QVERIFY(m_etcd.put(Api::V3, u"/rpcx_test/a/tcp@h:1"_s, "state=inactive"));
    Cli none(arguments(u"rpcx lookup a"_s));
    QCOMPARE(none.run().status(), 1);
    QVERIFY2(none.error.contains("state is inactive"), none.error);
    QVERIFY(m_etcd.put(Api::V3, u"/rpcx_test/a/tcp@h:2"_s, ""));
    QVERIFY(output(u"rpcx lookup a --count 30"_s).simplified().endsWith("100.0 % a tcp://h:2"));
}

void TestCliLayouts::watchOmitsNoise()
{
    const QString key = u"/rpcx_test/b/tcp@h:1"_s;
    QVERIFY(m_etcd.put(Api::V3, key, "calls=1"));
    Cli watch(arguments(u"rpcx watch b -v --until left"_s));
    QVERIFY(watch.startAndReadError());
    QVERIFY(m_etcd.put(Api::V3, key, "calls=2") && m_etcd.put(Api::V3, key, "calls=2&weight=3"));
    QVERIFY(m_etcd.remove(Api::V3, key));
    QCOMPARE(watch.end().output.count("changed"), 1);
    QVERIFY2(watch.output.contains("weight"), watch.output);
}

void TestCliLayouts::permanentKeysStayPermanent()
{
    const QByteArray record = R"({"host":"10.0.0.1"})";
    for (const Api api : {Api::V3, m_etcd.api()}) {
        const QString key =
            api == Api::V3 ? u"/backup/com/example/www"_s : u"backup/com/example/www"_s;
        const auto command = [&](const QString &line) {
            return arguments(u"skydns --root /backup "_s + line,
                             api == Api::V3 ? u"?api=v3"_s : u"?api=v2"_s);
        };
        const auto exported = [&] {
            return Cli(command(u"export www.example.com"_s)).run().output;
        };
        QVERIFY(m_etcd.put(api, key, record));
        QCOMPARE(Cli(command(u"doctor"_s)).run().status(), 0);
        const QByteArray backup = exported();
        QVERIFY2(backup.contains(R"("ttl":null)"), backup);
        QVERIFY(m_etcd.put(api, key, record, 600));
        QVERIFY(Cli(command(u"import - --write-only"_s)).run(backup).error.contains("Skipped"));
        QVERIFY(exported() != backup && m_etcd.remove(api, key));
        QCOMPARE(Cli(command(u"import - --write-only"_s)).run(backup).status(), 0);
        QCOMPARE(exported(), backup);

        QVERIFY(m_etcd.put(api, key, "{}"));
        QCOMPARE(Cli(command(u"import - --write-only --no-take-over"_s)).run(backup).status(), 3);
        Cli holder(command(u"import - --take-over"_s));
        holder.start();
        holder.write(backup);
        holder.closeWriteChannel();
        QVERIFY(holder.waitForReadyRead(hangLimit));
        holder.terminate();
        QCOMPARE(holder.end().status(), 0);
        QCOMPARE(exported(), backup);
        QVERIFY(m_etcd.remove(api, key));
    }
}

void TestCliLayouts::dnsNames()
{
    QVERIFY(m_etcd.put(Api::V3, u"/skydns/test/shop/db"_s, R"({"host":"10.0.0.3"})"));
    QVERIFY(m_etcd.put(Api::V3, u"/skydns/test/shop/db2"_s, R"({"host":"10.0.0.4"})"));
    QCOMPARE(output(u"skydns list shop.test"_s), "db.shop.test\ndb2.shop.test\n");
    QCOMPARE(output(u"skydns list DB.shop.test."_s), "db.shop.test\n");
    QCOMPARE(Cli(arguments(u"skydns leave shop.test --yes"_s)).run().status(), 1);
    Held join(arguments(u"skydns join Db.shop.test. -h 10.0.0.9 --take-over"_s));
    QCOMPARE(join.cli.output, "db.shop.test 10.0.0.9\n");
    QTRY_VERIFY(join.cli.errorSoFar().contains("hides the record /skydns/test/shop/db:"));
    QVERIFY(output(u"skydns lookup db.shop.test --count 30"_s)
                .simplified()
                .endsWith("100.0 % db.shop.test 10.0.0.9"));
    QVERIFY(m_etcd.put(Api::V3, u"/skydns/test/bad"_s, "{oops"));
    const QByteArray findings = output(u"skydns doctor"_s);
    QVERIFY2(findings.contains("is hidden") && findings.contains("DNS queries fail"), findings);
}

void TestCliLayouts::findsTheOnlyStore()
{
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    const QByteArray member =
        R"({"conn_url":"h:1","api_url":"","state":"running","role":"replica"})";
    QVERIFY(m_etcd.put(Api::V2, u"service/old/members/pg1"_s, member));
    QVERIFY(output(u"patroni list --output table"_s).simplified().contains("pg1 replica running"));
    QCOMPARE(output(u"patroni list --output table"_s).count(" STATE "), 1);
    QCOMPARE(Cli(arguments(u"patroni list"_s, u"?api=v3"_s)).run().status(), 1);
    QVERIFY(m_etcd.put(Api::V3, u"/service/new/members/pg1"_s, member));
    QCOMPARE(output(u"patroni list"_s), "new\n");
}

void TestCliLayouts::nestedFields()
{
    Held join(arguments(u"kratos join web -p 80 --json --field metadata.weight=5"_s));
    QVERIFY2(join.cli.output.contains(R"("metadata":{"weight":"5"})"), join.cli.output);
    QCOMPARE(join.end(SIGTERM), 0);
    QCOMPARE(join.cli.error, QByteArray());
}

void TestCliLayouts::goMicroNameWithSlash()
{
    const QString prefix = u"/micro/registry/shop-orders/"_s;
    QVERIFY(m_etcd.put(
        Api::V3, prefix + "shop-orders-1"_L1,
        R"({"name":"shop/orders","nodes":[{"id":"shop/orders-1","address":"127.7.0.1:81"}]})",
        3600));
    QVERIFY(m_etcd.put(
        Api::V3, prefix + "shop-orders-2"_L1,
        R"({"name":"shop-orders","nodes":[{"id":"shop-orders-2","address":"127.7.0.2:82"}]})",
        3600));
    for (const QString &layout : {u"go-micro "_s, u"all "_s}) {
        for (const QString &command : {u"lookup "_s, u"list --json "_s}) {
            const QByteArray slash = output(layout + command + "shop/orders"_L1);
            const QByteArray dash = output(layout + command + "shop-orders"_L1);
            QVERIFY2(slash.contains("127.7.0.1") && !slash.contains("127.7.0.2"), slash);
            QVERIFY2(dash.contains("127.7.0.2") && !dash.contains("127.7.0.1"), dash);
        }
        QCOMPARE(Cli(arguments(layout + "status shop/orders"_L1)).run().status(), 0);
    }
    Cli join(arguments(u"go-micro join shop/orders -h 127.7.0.3 -p 83 --write-only"_s));
    QVERIFY2(join.run().status() == 0, join.error);
    const QByteArray exported = output(u"go-micro export"_s);
    QCOMPARE(exported.count(prefix.toUtf8()), 3);
    QCOMPARE(exported.count(R"({"name":"shop/orders",)"), 2);
    QCOMPARE(Cli(arguments(u"go-micro leave shop/orders --yes"_s)).run().status(), 0);
    QVERIFY(!m_etcd.get(Api::V3, prefix + "shop-orders-1"_L1));
    QVERIFY(m_etcd.get(Api::V3, prefix + "shop-orders-2"_L1));
}

void TestCliLayouts::seata()
{
    // Other keys without a directory must not use up the samples.
    for (int i = 0; i < 60; ++i)
        QVERIFY(m_etcd.put(Api::V3, u"session:%1"_s.arg(i), "x", 3600));
    QVERIFY(m_etcd.put(Api::V3, u"lock"_s, "x", 3600));
    QVERIFY(m_etcd.put(Api::V3, u"registry-seata-eu-10.0.0.1:8091"_s, "10.0.0.1:8091", 3600));
    QVERIFY(m_etcd.put(Api::V3, u"registry-seata-eu-2-10.0.0.2:8091"_s, "10.0.0.2:8091", 3600));
    QVERIFY(output(u"all lookup eu-2"_s).contains("10.0.0.2:8091"));
    const QByteArray listed = output(u"seata list eu --json"_s);
    QVERIFY2(listed.contains("10.0.0.1:8091") && !listed.contains("10.0.0.2"), listed);

    Cli leave(arguments(u"seata leave eu --yes"_s));
    QVERIFY2(leave.run().error.contains("read-only"), leave.error);

    QVERIFY(m_etcd.put(Api::V3, u"registry-seata-eu-10.0.0.3:8091"_s, "oops", 3600));
    Cli status(arguments(u"seata status"_s));
    QVERIFY2(status.run().output.contains("broken"), status.output);
}

void TestCliLayouts::dolphinScheduler()
{
    const auto report = [this](const QByteArray &status) {
        return m_etcd.put(Api::V3, u"dolphinscheduler/nodes/worker/10.0.0.1:1234"_s,
                          R"({"startupTime":1,"reportTime":2,"serverStatus":")" + status + "\"}",
                          3600);
    };
    QVERIFY(m_etcd.put(Api::V3, u"dolphinscheduler/nodes/worker"_s, ""));
    QVERIFY(report("NORMAL"));
    QVERIFY(output(u"all lookup worker"_s).contains("10.0.0.1:1234"));
    QVERIFY(report("BUSY"));
    Cli none(arguments(u"dolphinscheduler lookup worker"_s));
    QCOMPARE(none.run().status(), 1);
    QVERIFY2(none.error.contains("serverStatus is BUSY"), none.error);
}

QTEST_GUILESS_MAIN(TestCliLayouts)

} // namespace CliLayoutsTests

#include "tst_clilayouts.moc"
