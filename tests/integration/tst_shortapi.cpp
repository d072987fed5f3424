// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QRegularExpression>
#include <QTest>
#include <QThread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ShortApiTests {

static void expectWarning(const QString &part)
{
    QTest::ignoreMessage(QtWarningMsg, QRegularExpression(QRegularExpression::escape(part)));
}

/// The overloads with which the library is as short as the npm package. tst_installed runs the
/// README's example, and so leaveOnQuit().
class TestShortApi : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void joinsWhenEtcdStartsLater_data() { addWireRows(); }
    void joinsWhenEtcdStartsLater()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && etcd.kill(0), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString("/shop"_L1 + options + "&ttl=60"_L1));
        QList<Registration> reports;
        connect(&registry, &Registry::registrationsChanged, this,
                [&reports](const QList<Registration> &changed) { reports += changed; });
        expectWarning(u"orders is not registered yet, and is waiting for etcd."_s);
        const auto joined = registry.join("orders", {{u"port"_s, 8080}});
        QTRY_VERIFY(reports.size() >= 3);
        QCOMPARE(reports.constLast().state, Registration::State::Joining);
        QCOMPARE(reports.constLast().lastError->code, Error::Code::Unreachable);
        QVERIFY(!joined.isFinished());
        QVERIFY(!await(registry.join(registry.makeService(u"released"_s)))); // that one gives up

        QVERIFY(etcd.restart(0));
        const auto registration = await(joined);
        QVERIFY(registration && !registration->lastError);
        QCOMPARE(registration->id, reports.constFirst().id);
        QCOMPARE(registration->service.ttl, std::chrono::seconds(60));
        QVERIFY(registration->key.startsWith("services/shop/orders/"_L1));
        QVERIFY(etcd.get(api, registration->key));
        QVERIFY(await(registry.lookup(u"orders"_s))->value().url.endsWith(":8080"_L1));
    }

    void waitsBehindAProxyWithoutARoute()
    {
        FakeServer proxy;
        proxy.on("/", FakeServer::reply(404, "404 page not found\n", "text/plain"));
        Registry registry(proxy.url().toString());
        expectWarning(u"orders is not registered yet"_s);
        const auto joined = registry.join("orders", {});
        QVERIFY(proxy.waitForRequests(3, "/version"));
        QVERIFY(!joined.isFinished());
    }

    void readsTheAddress()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString());
        QVERIFY(await(registry.join("web", {{u"hostname"_s, u"127.0.0.5:8080"_s}})));
        QCOMPARE(await(registry.lookup(u"web"_s))->value().url, u"http://127.0.0.5:8080"_s);
        expectWarning(u"Invalid port"_s);
        QCOMPARE(await(registry.join("db", {{u"port"_s, 80800}})).error().code,
                 Error::Code::InvalidArgument);
        QVERIFY(!await(registry.write({.name = u"db"_s, .port = 65536})));
        QCOMPARE(await(registry.list())->instances.size(), 1);
    }

    void retriesAWriteThatFailed_data() { addWireRows(); }
    void retriesAWriteThatFailed()
    {
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(options + "&ttl=60"_L1));
        QVERIFY(await(registry.open()) && etcd.kill(0));
        const auto kept = registry.join("kept", {});
        const auto left = registry.join("left", {});
        QTRY_VERIFY(registry.registrations().constLast().lastError);
        QVERIFY(await(registry.leave(u"left"_s)));
        QVERIFY(!await(left));
        QVERIFY(etcd.restart(0) && await(kept));
        const QList<Instance> listed = await(registry.list())->instances;
        QCOMPARE(listed.size(), 1);
        QCOMPARE(listed.constFirst().service, u"kept"_s);
    }

    void givesUpWhenARetryCannotHelp()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(u"?readonly=true"_s));
        expectWarning(u"orders is not registered. "_s);
        QCOMPARE(await(registry.join("orders", {})).error().code, Error::Code::ReadOnly);
        QVERIFY(registry.registrations().isEmpty());
    }

    void invalidStringFailsEveryOperation()
    {
        const QString text = u"127.0.0.1:1?ttl=never"_s;
        const QString reason = ConnectionString::parse(text).error().message();
        expectWarning(reason);
        Registry registry(text);
        expectWarning(reason);
        QCOMPARE(await(registry.join("orders", {})).error().message(), reason);
        QCOMPARE(await(registry.lookup(u"orders"_s)).error().message(), reason);
        QCOMPARE(await(registry.members()).error().message(), reason);
        QCOMPARE(await(registry.write({.name = u"a"_s, .port = 1, .layout = u"kratos"_s}))
                     .error()
                     .message(),
                 reason);
    }

    void refusesAnotherThread_data()
    {
        QTest::addColumn<bool>("isMoved");
        QTest::newRow("moved") << true;
        QTest::newRow("only called there") << false;
    }

    void refusesAnotherThread()
    {
        QFETCH(bool, isMoved);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString());
        QList<QFuture<Result<Registration>>> joins;
        QFuture<QList<Registration>> remaining;
        const std::unique_ptr<QThread> worker(QThread::create([&, home = thread()] {
            joins = {registry.join("orders", {}), registry.join({.name = u"orders"_s})};
            remaining = registry.shutDown();
            if (isMoved)
                registry.moveToThread(home);
        }));
        if (isMoved)
            registry.moveToThread(worker.get());
        for (int call = 0; call < 3; ++call)
            expectWarning(u"only in the thread that created it"_s);
        worker->start();
        QVERIFY(worker->wait());
        for (const auto &join : std::as_const(joins))
            QCOMPARE(await(join).error().code, Error::Code::InvalidArgument);
        QCOMPARE(await(remaining).value(0).state, Registration::State::Failed);
        QVERIFY(registry.registrations().isEmpty());
        QVERIFY(await(registry.list())->instances.isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestShortApi)

} // namespace ShortApiTests

#include "tst_shortapi.moc"
