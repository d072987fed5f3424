// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "commandfixture.h"
#include "conditions.h"
#include "peer.h"
#include "registry.h"
#include "resolver.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QSignalSpy>
#include <QTest>

#include <deque>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ResolverTests {

QString portsOf(const Resolver &resolver)
{
    QStringList ports;
    for (const QList<Instance> instances = resolver.instances(); const Instance &each : instances)
        ports += each.port;
    ports.sort();
    return ports.join(u' ');
}

/// In percent, rounded.
int shareOf(const Resolver &resolver, const QString &port)
{
    constexpr int picks = 1'000'000; // half a percent is ten standard deviations
    int count = 0;
    for (int i = 0; i < picks; ++i)
        count += int(resolver.pick()->port == port);
    return qRound(100.0 * count / picks);
}

class TestResolver : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void followsNpmClients()
    {
        onlyV2();
        if (const QString reason = NpmPeer::whyNot(); !reason.isEmpty())
            QSKIP(qPrintable(reason));
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString connection = etcd.endpoints().constFirst().authority() + "/shop"_L1;
        Resolver resolver(connection, "web");
        QStringList seen;
        connect(&resolver, &Resolver::changed, this, [&] { seen += portsOf(resolver); });
        QVERIFY(resolver.isStale() && !resolver.pick());
        QTRY_COMPARE(seen, QStringList{QString()});
        QVERIFY(!resolver.isStale());

        NpmPeer leaving(connection), dying(connection), staying(connection);
        const auto join = [](Peer &peer, const QString &name, int port) {
            return peer.ask({u"join"_s, name, QJsonObject{{u"port"_s, port}}}).isObject();
        };
        QVERIFY(join(staying, u"webhooks"_s, 9) && join(leaving, u"web"_s, 1));
        QTRY_COMPARE(seen.size(), 2);
        QVERIFY(join(dying, u"web"_s, 2));
        QTRY_COMPARE(seen.size(), 3);
        QVERIFY(join(staying, u"web"_s, 3));
        QTRY_COMPARE(seen.size(), 4);
        QVERIFY(leaving.ask({u"leave"_s, u"web"_s}).isNull());
        QTRY_COMPARE(seen.size(), 5);
        dying.kill();
        QTRY_COMPARE(seen.size(), 6); // the heartbeats of the third were no change
        QCOMPARE(seen.join(u'|'), u"|1|1 2|1 2 3|2 3|3"_s);
        QCOMPARE(resolver.pick()->port, u"3"_s);
    }

    void followsWeightsAndDrains()
    {
        CommandFixture fixture;
        QVERIFY(fixture.etcd.start() && fixture.putService("web", 1) && fixture.putService("web", 2)
                && fixture.putService("webhooks", 3));
        Resolver resolver(fixture.etcd.connectionString(u"?layout=kratos"_s), "web");
        const auto changes = [&](const QByteArray &line) {
            const QSignalSpy changed(&resolver, &Resolver::changed);
            return fixture.run(line + " --yes") == 0
                   && eventually([&] { return !changed.isEmpty(); });
        };
        QTRY_COMPARE(portsOf(resolver), u"1 2"_s);
        QCOMPARE(shareOf(resolver, u"1"_s), 50);
        QVERIFY(changes("weight web 25 --url grpc://127.0.0.1:1")); // the default is 100
        QCOMPARE(shareOf(resolver, u"1"_s), 20);
        QVERIFY(changes("weight web 1 --url grpc://127.0.0.1:1"));
        QVERIFY(changes("weight web 99 --url grpc://127.0.0.1:2"));
        QCOMPARE(shareOf(resolver, u"1"_s), 1);
        QVERIFY(changes("drain web --url grpc://127.0.0.1:2"));
        QCOMPARE(portsOf(resolver), u"1"_s);
        QCOMPARE(shareOf(resolver, u"1"_s), 100);
        QVERIFY(changes("undrain web --url grpc://127.0.0.1:2"));
        QCOMPARE(shareOf(resolver, u"2"_s), 99);
    }

    void agreesWithLookup_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<QString>("name");
        QTest::newRow("native v2") << u"/shop?api=v2"_s << u"a.b"_s;
        for (const char *layout :
             {"native", "kratos", "go-micro", "go-zero", "kitex", "hertz", "etcd-naming"})
            QTest::newRow(layout) << "?api=v3&layout="_L1 + QLatin1StringView(layout) << u"web"_s;
        QTest::newRow("go-micro, slash") << u"?layout=go-micro"_s << u"shop/orders"_s;
        QTest::newRow("skydns") << u"?layout=skydns"_s << u"web.example.org"_s;
    }
    void agreesWithLookup()
    {
        QFETCH(QString, suffix);
        QFETCH(QString, name);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(suffix));
        const Resolver resolver(etcd.connectionString(suffix), name);
        const auto join = [&](const QString &service, int port) {
            return await(
                registry.join(service, {{u"hostname"_s, u"127.0.0.1"_s}, {u"port"_s, port}}));
        };
        QVERIFY(join(name + u'x', 9) && join(u'x' + name, 8));
        const Result<Registration> first = join(name, 1);
        QVERIFY(first && join(name, 2));
        QTRY_COMPARE(portsOf(resolver), u"1 2"_s);
        QVERIFY(await(registry.leave(first->id)));
        QTRY_COMPARE(portsOf(resolver), u"2"_s);
        QCOMPARE(resolver.pick()->key, await(registry.lookup(name))->value().key);
    }

    void takesNoNamespaceForAService_data() { stores(); }
    void takesNoNamespaceForAService()
    {
        QFETCH(Api, api);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString options = api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s;
        Registry inner(etcd.connectionString("/pay"_L1 + options)),
            outer(etcd.connectionString(options));
        QVERIFY(await(inner.join("db", {{u"port"_s, 1}}))
                && await(inner.join("pay", {{u"port"_s, 2}})));
        QVERIFY(!*await(outer.lookup(u"pay"_s)));
        QVERIFY(await(outer.list(u"pay"_s))->instances.isEmpty());
        QCOMPARE(
            Cli({u"-e"_s, etcd.connectionString(options), u"lookup"_s, u"pay"_s}).run().status(),
            1);
        const Resolver resolver(etcd.connectionString(options), "pay");
        QVERIFY(await(outer.join("pay", {{u"port"_s, 3}})));
        QTRY_COMPARE(portsOf(resolver), u"3"_s);
    }

    void keepsItsListInAnOutage_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("fault");
        for (const char *options : {"api=v2", "api=v3", "api=v3&wire=gateway"}) {
            for (const char *fault : {"dead", "hung", "no quorum"})
                QTest::addRow("%s, %s", options, fault)
                    << u'?' + QString::fromLatin1(options) << QString::fromLatin1(fault);
        }
    }
    void keepsItsListInAnOutage()
    {
        QFETCH(QString, options);
        QFETCH(QString, fault);
        const int last = fault == "no quorum"_L1 ? 1 : 0;
        EtcdCluster etcd({.members = last + 1});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(options + "&ttl=600"_L1));
        QVERIFY(await(registry.join("web", {{u"port"_s, 1}})));
        const Resolver resolver(etcd.endpoints().constFirst().authority() + options, "web");
        QList<bool> reports;
        connect(&resolver, &Resolver::statusChanged, this, [&] { reports += resolver.isStale(); });
        QTRY_VERIFY(resolver.pick());
        QVERIFY(await(registry.join("web", {{u"port"_s, 2}}))); // shows that the watch is open
        QTRY_COMPARE(portsOf(resolver), u"1 2"_s);

        QTest::ignoreMessage(QtWarningMsg,
                             QRegularExpression(u"instances of web may be out of date"_s));
        fault == "hung"_L1 ? etcd.suspend(last) : void(etcd.kill(last));
        QTRY_VERIFY(resolver.isStale());
        QVERIFY(resolver.error() && reports.constLast());
        QCOMPARE(portsOf(resolver), u"1 2"_s);
        QVERIFY(resolver.pick());

        fault == "hung"_L1 ? etcd.resume(last) : void(etcd.restart(last));
        QVERIFY(await(registry.join("web", {{u"port"_s, 3}})));
        QTRY_COMPARE(portsOf(resolver), u"1 2 3"_s);
        QTRY_VERIFY(!resolver.isStale() && !resolver.error() && !reports.constLast());
    }

    void startsStaleWithoutQuorum_data() { stores(); }
    void startsStaleWithoutQuorum()
    {
        QFETCH(Api, api);
        const QString options = api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s;
        EtcdCluster etcd({.members = 2});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString connection = etcd.endpoints().constFirst().authority() + options;
        Registry registry(connection + "&ttl=600"_L1);
        QVERIFY(await(registry.join("web", {{u"port"_s, 1}})));
        etcd.kill(1);
        QVERIFY(eventually([&] { // the other member takes a moment to notice
            const Result<Snapshot> listed = await(registry.list());
            return listed && !listed->hasLeader;
        }));

        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"instances of web"_s));
        const Resolver resolver(connection, "web");
        bool seemedCurrent = false;
        for (const auto signal : {&Resolver::changed, &Resolver::statusChanged})
            connect(&resolver, signal, this, [&] { seemedCurrent |= !resolver.isStale(); });
        QTRY_VERIFY(resolver.pick() && resolver.error());
        QVERIFY(!seemedCurrent);
        etcd.restart(1);
        QTRY_VERIFY(!resolver.isStale());
    }

    /// etcd ends a v2 stream silently if over 100 keys expire at once.
    void survivesAMassExpiry()
    {
        onlyV2();
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Resolver resolver(etcd.connectionString(), "web");
        Registry registry(etcd.connectionString(u"?ttl=4"_s));
        for (int port = 1; port <= 400; ++port)
            registry.join("web", {{u"port"_s, port}});
        QTRY_COMPARE(resolver.instances().size(), 400);
        for (const QList<Registration> all = registry.registrations();
             const Registration &each : all)
            registry.pause(each.id);
        QTRY_VERIFY(!resolver.pick());
        QVERIFY(await(registry.join("web", {{u"port"_s, 999}})));
        QTRY_COMPARE(portsOf(resolver), u"999"_s);
    }

    void usesOneWatchAndNoLeaseQuery()
    {
        CommandFixture fixture;
        QVERIFY(fixture.etcd.start() && fixture.putService("web", 1)
                && fixture.putService("db", 2));
        const Resolver resolver(fixture.etcd.connectionString(u"?layout=kratos"_s), "web");
        QTRY_VERIFY(resolver.pick());
        const int listed = callsOf(fixture.etcd, "Range");
        QTRY_VERIFY(callsOf(fixture.etcd, "Range") > listed);
        QCOMPARE(callsOf(fixture.etcd, "Watch"), 1);
        QCOMPARE(callsOf(fixture.etcd, "LeaseTimeToLive") + callsOf(fixture.etcd, "LeaseLeases"),
                 0);
        QVERIFY(callsOf(fixture.etcd, "MemberList") <= 3); // it has no pulse
    }

    void warnsOfAMissingLayout()
    {
        CommandFixture fixture;
        QVERIFY(fixture.etcd.start() && fixture.putService("web", 1));
        static QStringList warnings;
        const QtMessageHandler testLog = qInstallMessageHandler(
            [](QtMsgType, const QMessageLogContext &, const QString &text) { warnings += text; });
        const auto restore = qScopeGuard([testLog] { qInstallMessageHandler(testLog); });
        std::deque<Resolver> unknown;
        for (int i = 0; i < 12; ++i)
            unknown.emplace_back(fixture.etcd.connectionString(), u"db%1"_s.arg(i));
        const Resolver deliberate(fixture.etcd.connectionString(u"?layout=native"_s), "web");
        QTRY_VERIFY(!unknown.back().isStale() && !deliberate.isStale());
        const Resolver web(fixture.etcd.connectionString(), "web");
        QTRY_VERIFY(!warnings.isEmpty());
        const int reads = callsOf(fixture.etcd, "Range");
        QTRY_VERIFY(callsOf(fixture.etcd, "Range") > reads + 1);
        QCOMPARE(
            warnings,
            QStringList{
                u"web has no instances in the native layout, but is registered with Kratos. To resolve those, add layout=kratos to the connection string."_s});
        QVERIFY(!web.isStale() && !web.pick());
    }

    void reportsBadInput_data()
    {
        QTest::addColumn<QString>("connection");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("reason");
        QTest::newRow("option") << u"127.0.0.1:1?api=v9"_s << u"web"_s << u"Unknown API"_s;
        QTest::newRow("layout") << u"127.0.0.1:1?layout=none"_s << u"web"_s << u"Unknown layout"_s;
        QTest::newRow("name") << u"127.0.0.1:1"_s << QString() << u"name is required"_s;
    }
    void reportsBadInput()
    {
        QFETCH(QString, connection);
        QFETCH(QString, name);
        QFETCH(QString, reason);
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(reason));
        const Resolver resolver(connection, name);
        const QSignalSpy reported(&resolver, &Resolver::statusChanged);
        QTRY_COMPARE(reported.size(), 1);
        QVERIFY(resolver.isStale() && !resolver.pick());
        QCOMPARE(resolver.error()->code, Error::Code::InvalidArgument);
    }
};

QTEST_GUILESS_MAIN(TestResolver)

} // namespace ResolverTests

#include "tst_resolver.moc"
