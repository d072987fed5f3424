// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "cluster/deniedkeys.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "rawkeys.h"
#include "recordingrelay.h"
#include "resolvercrowd.h"
#include "testmain.h"
#include "wirerows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QThread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ManyResolversTests {

constexpr int serviceCount = 60;

QString nameOf(int service)
{
    return u"svc%1"_s.arg(service);
}

bool put(EtcdCluster &etcd, Api api, const QString &service, int id = 1)
{
    return etcd.put(api, u"services/%1/%2"_s.arg(service).arg(id),
                    R"({"name":")" + service.toUtf8() + R"(","url":"a:1"})");
}

/// `change` is "grant" or "revoke".
bool changeV2Role(EtcdCluster &etcd, const QString &role, const QString &change,
                  const QJsonArray &readable)
{
    const QJsonObject body{{u"role"_s, role},
                           {change, QJsonObject{{u"kv"_s, QJsonObject{{u"read"_s, readable}}}}}};
    return etcd.request(Api::V2, "PUT", "/v2/auth/roles/"_L1 + role, QJsonDocument(body).toJson())
               .status
           == 200;
}

qsizetype socketsTo(const RecordingRelay &relay)
{
    return relay.findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly).size();
}

/// A resolver for each of svc0, svc1 and so on.
struct Gateway
{
    explicit Gateway(const QString &connection, int count = serviceCount)
    {
        for (int service = 0; service < count; ++service)
            resolvers.emplace_back(connection, nameOf(service));
    }

    qsizetype currentCount() const
    {
        return std::ranges::count(resolvers, false, &Resolver::isStale);
    }
    qsizetype deniedCount() const
    {
        return std::ranges::count_if(resolvers, [](const Resolver &each) {
            const std::optional<Error> error = each.error();
            return error && isDenial(*error);
        });
    }

    std::deque<Resolver> resolvers;
};

class TestManyResolvers : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void shareOneConnection_data() { addWireRows(); }
    void shareOneConnection()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(put(etcd, api, nameOf(1)) && put(etcd, api, nameOf(10))
                && put(etcd, api, nameOf(10), 2));
        QVERIFY(etcd.enableAuth(api, u"app"_s, u"secret"_s));
        const int logins = callsOf(etcd, "Authenticate");
        RecordingRelay relay;
        relay.setTarget(etcd.endpoints().constFirst().port());
        const QString connection = "http://app:secret@"_L1 + relay.url().authority() + options
                                   + "&timeout=30000&deadline=30000"_L1;
        std::optional<Gateway> gateway(std::in_place, connection);
        QTRY_COMPARE(gateway->currentCount(), serviceCount);
        for (int service = 0; service < serviceCount; ++service)
            QCOMPARE(gateway->resolvers[service].instances().size(), service == 1    ? 1
                                                                     : service == 10 ? 2
                                                                                     : 0);

        const QSignalSpy unrelated(&gateway->resolvers[10], &Resolver::changed);
        QVERIFY(put(etcd, api, nameOf(1), 2));
        QTRY_COMPARE(gateway->resolvers[1].instances().size(), 2);
        QVERIFY(unrelated.isEmpty());
        std::optional<Resolver> late(std::in_place, connection, nameOf(10));
        QTRY_COMPARE(late->instances().size(), 2);
        QCOMPARE(callsOf(etcd, "Authenticate") - logins, api == Api::V3 ? 1 : 0);
        QCOMPARE_LE(socketsTo(relay), 8);

        const QSignalSpy disturbed(&*late, &Resolver::statusChanged);
        gateway.reset();
        QVERIFY(put(etcd, api, nameOf(10), 3));
        QTRY_COMPARE(late->instances().size(), 3);
        QVERIFY(disturbed.isEmpty());
        late.reset();
        QTRY_COMPARE(socketsTo(relay), 0);
    }

    void changeTheirWatchUnnoticed_data() { addWireRows(); }
    void changeTheirWatchUnnoticed()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString connection =
            etcd.connectionString(options + "&timeout=30000&deadline=30000"_L1);
        const Resolver web(connection, "web");
        QTRY_VERIFY(!web.isStale());
        const QSignalSpy disturbed(&web, &Resolver::statusChanged);
        QList<qsizetype> counts;
        connect(&web, &Resolver::changed, this, [&] { counts += web.instances().size(); });
        constexpr int writes = 60;
        std::optional<Gateway> gateway;
        for (int id = 1; id <= writes; ++id) {
            if (id % 10 == 1)
                gateway.emplace(connection);
            else if (id % 10 == 6)
                gateway.reset();
            QVERIFY(put(etcd, api, u"web"_s, id));
        }
        QTRY_COMPARE(web.instances().size(), writes);
        QVERIFY2(std::ranges::adjacent_find(counts, std::greater_equal()) == counts.end(),
                 qPrintable(QDebug::toString(counts)));
        QVERIFY(disturbed.isEmpty());
    }

    void doNotShareAMissingPermission_data() { addWireRows(); }
    void doNotShareAMissingPermission()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && etcd.enableAuth(api, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        const auto permit = [&](const QString &prefix) {
            return api == Api::V3 ? etcd.permit(EtcdCluster::Access::Read, "services/"_L1 + prefix)
                                  : changeV2Role(etcd, u"services"_s, u"grant"_s,
                                                 {u"/services/%1*"_s.arg(prefix)});
        };
        QVERIFY(permit(u"svc1"_s) && permit(u"svc2"_s) && permit(u"svc3"_s));
        const int count = api == Api::V2 ? 6 : 36; // v2 hashes the password of each request
        const int permitted = api == Api::V2 ? 3 : 29;
        Gateway gateway(etcd.connectionString(options + "&timeout=30000&deadline=30000"_L1)
                            .replace("://"_L1, "://app:secret@"_L1),
                        count);
        QTRY_COMPARE(gateway.currentCount(), count);
        const Resolver &allowed = gateway.resolvers[1];
        const QSignalSpy disturbed(&allowed, &Resolver::statusChanged);

        const QJsonObject all{{u"role"_s, u"services"_s},
                              {u"key"_s, RawKeys::encoded("services/")},
                              {u"range_end"_s, RawKeys::encoded("services0")}};
        QVERIFY(api == Api::V3 ? etcd.post(u"/v3/auth/role/revoke"_s, all).status == 200
                               : changeV2Role(etcd, u"services"_s, u"revoke"_s,
                                              {u"/services"_s, u"/services/*"_s}));
        QTRY_COMPARE(gateway.deniedCount(), count - permitted);
        QTRY_COMPARE(gateway.currentCount(), permitted);
        QVERIFY(put(etcd, api, nameOf(1)));
        QTRY_VERIFY(allowed.pick());
        QVERIFY(api == Api::V2 || disturbed.isEmpty()); // there it has to wait for its own watch

        QVERIFY(permit(u"svc0"_s) && put(etcd, api, nameOf(0)));
        QTRY_VERIFY(gateway.resolvers[0].pick() && !gateway.resolvers[0].isStale());
    }

    void startWithAMissingPermission_data() { addV3WireRows(); }
    void startWithAMissingPermission()
    {
        QFETCH(QString, options);
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start() && etcd.enableAuth(Api::V3, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        const QString key = u"/microservices/svc1/1"_s;
        QVERIFY(etcd.permit(EtcdCluster::Access::Read, u"/microservices/svc1"_s));
        QVERIFY(etcd.put(Api::V3, key,
                         "{\"id\":\"1\",\"name\":\"svc1\",\"endpoints\":[\"grpc://a:1\"]}"));
        const Gateway gateway(etcd.connectionString(options + "&layout=kratos"_L1)
                                  .replace("://"_L1, "://app:secret@"_L1));
        QTRY_COMPARE(gateway.currentCount(), 11);
        QTRY_COMPARE(gateway.deniedCount(), serviceCount - 11);
        QCOMPARE(gateway.resolvers[1].instances().value(0).key, key);
    }

    void serveAGuestWithFewPermissions_data() { onlyV2(); }
    void serveAGuestWithFewPermissions()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && etcd.enableAuth(Api::V2, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        QVERIFY(changeV2Role(etcd, u"guest"_s, u"grant"_s, {u"/services/svc1*"_s}));
        const Gateway gateway(etcd.connectionString());
        QTRY_COMPARE(gateway.currentCount(), 11);
        QTRY_COMPARE(gateway.deniedCount(), serviceCount - 11);
    }

    void neverBorrowALogin_data() { addWireRows(); }
    void neverBorrowALogin()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && put(etcd, api, u"web"_s)
                     && etcd.enableAuth(api, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        const auto with = [&](const QString &login, const QString &password = {}) {
            ConnectionString text = *ConnectionString::parse(
                etcd.connectionString(options).replace("://"_L1, "://"_L1 + login));
            if (!password.isEmpty())
                text.credentials = std::make_shared<KnownSecrets>(password);
            return text;
        };
        const Resolver right(with(u"app:secret@"_s), "web");
        QTRY_VERIFY(right.pick());
        for (const ConnectionString &text : {with(u"app:wrong@"_s), with(u"app@"_s, u"wrong"_s),
                                             with(u"app@"_s), with(u"other:secret@"_s), with({})}) {
            const Resolver wrong(text, "web");
            QTRY_VERIFY(wrong.error());
            QVERIFY(wrong.isStale() && !wrong.pick());
        }
        const Resolver equal(with(u"app@"_s, u"secret"_s), "web");
        QTRY_VERIFY(equal.pick());
        QVERIFY(!right.isStale());
    }

    /// go-zero's keys have no common prefix.
    void neverWatchTheWholeStore()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Gateway gateway(etcd.connectionString(u"?layout=go-zero"_s));
        QTRY_COMPARE(gateway.currentCount(), serviceCount);
        QTRY_COMPARE(metricOf(etcd, "etcd_debugging_mvcc_watcher_total"), serviceCount);
        QVERIFY(etcd.put(Api::V3, u"other/1"_s, "x") && etcd.put(Api::V3, u"svc7/1"_s, "a:1"));
        QTRY_VERIFY(gateway.resolvers[7].pick());
        QCOMPARE(metricOf(etcd, "etcd_debugging_mvcc_events_total"), 1);
    }

    void keepTheirListsInAnOutage_data() { addWireRows(); }
    void keepTheirListsInAnOutage()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && put(etcd, api, u"web"_s), qPrintable(etcd.error()));
        const ResolverCrowd crowd(etcd.connectionString(options), {u"web"_s});
        QVERIFY(crowd.waitForKeys({u"services/web/1"_s}));
        etcd.suspend(0);
        QTRY_VERIFY(crowd.isStale());
        QVERIFY(crowd.first().pick());
        etcd.resume(0);
        QVERIFY(put(etcd, api, u"web"_s, 2));
        QVERIFY(crowd.waitForKeys({u"services/web/1"_s, u"services/web/2"_s}));
    }

    void haveNarrowWatchesOnEveryWire_data() { addWireRows(); }
    void haveNarrowWatchesOnEveryWire()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        constexpr int limit = 32;
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QByteArray watchers =
            api == Api::V2 ? "etcd_debugging_store_watchers" : "etcd_debugging_mvcc_watcher_total";
        const QString connection = etcd.connectionString(options);
        const Gateway gateway(connection, limit);
        QTRY_COMPARE(gateway.currentCount(), limit);
        QTRY_COMPARE(metricOf(etcd, watchers), limit);
        const Resolver another(connection, "web");
        QTRY_COMPARE(metricOf(etcd, watchers), 1);
    }

    void replaceAWatchThatEtcdMayHaveDropped_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("v2, a narrow watch") << 1;
        QTest::newRow("v2, a shared watch") << serviceCount;
    }
    /// etcd does not say that it has dropped a watcher after a burst, even one of mere heartbeats.
    void replaceAWatchThatEtcdMayHaveDropped()
    {
        QFETCH(int, count);
        EtcdCluster etcd;
        QVERIFY2(etcd.start() && put(etcd, Api::V2, nameOf(0)), qPrintable(etcd.error()));
        RecordingRelay relay;
        relay.setTarget(etcd.endpoints().constFirst().port());
        const Gateway gateway(relay.url().toString() + "?timeout=30000&deadline=30000"_L1, count);
        QTRY_COMPARE(gateway.currentCount(), count);
        const auto watches = [&relay] { return relay.sent().count("wait=true"); };
        QTRY_COMPARE(watches(), 1);

        QNetworkAccessManager network;
        network.setProxy(QNetworkProxy::NoProxy);
        QNetworkRequest heartbeat(
            etcd.endpoints().constFirst().resolved(QUrl(u"/v2/keys/services/svc0/1"_s)));
        heartbeat.setHeader(QNetworkRequest::ContentTypeHeader,
                            u"application/x-www-form-urlencoded"_s);
        for (int sent = 0; sent < 300; ++sent)
            network.put(heartbeat, R"(value={"name":"svc0","url":"a:1"})"_ba);
        QTRY_VERIFY(watches() > 1);
        QVERIFY(put(etcd, Api::V2, nameOf(0), 2));
        QTRY_COMPARE(gateway.resolvers[0].instances().size(), 2);
    }

    void logAnOutageOnce()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Gateway gateway(etcd.connectionString());
        QTest::failOnWarning(QRegularExpression(u"may be out of date"_s));
        for (int outage = 0; outage < 2; ++outage) {
            QTRY_COMPARE(gateway.currentCount(), serviceCount);
            QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"may be out of date"_s));
            QVERIFY(etcd.kill(0));
            QTRY_COMPARE(gateway.currentCount(), 0);
            QVERIFY(etcd.restart(0));
        }
    }

    void runInSeveralThreads()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start() && put(etcd, Api::V3, u"web"_s), qPrintable(etcd.error()));
        const QString connection = etcd.connectionString();
        std::atomic<int> successes = 0;
        std::vector<std::unique_ptr<QThread>> threads(3);
        for (std::unique_ptr<QThread> &thread : threads) {
            thread.reset(QThread::create([&] {
                for (int round = 0; round < 3; ++round)
                    successes += int(
                        ResolverCrowd(connection, {u"web"_s}).waitForKeys({u"services/web/1"_s}));
            }));
            thread->start();
        }
        for (const std::unique_ptr<QThread> &thread : threads)
            thread->wait();
        QCOMPARE(successes, 9);
    }
};

QTEST_GUILESS_MAIN(TestManyResolvers)

} // namespace ManyResolversTests

#include "tst_manyresolvers.moc"
