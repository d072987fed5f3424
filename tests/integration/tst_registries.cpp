// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "base/ready.h"
#include "cluster/detection.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "waiting.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace RegistriesTests {

/// Other frameworks' registries on a real etcd: found, joined, watched and left.
class TestRegistries : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void joinsAndLeaves_data();
    void joinsAndLeaves();
    void holdsInSeveral();
    void leavesOthersAlone();
    void tellsWhatTheOtherStoreHas();
    void asksNobodyForTheOtherStore();
    void findsEach();
    void findsTheSmallest();
    void findsThoseInV2();
    void findsNothingInAnEmptyStore();
    void passesKeysThatAreNoText();
    void findsWhatOneMayRead();

private:
    ConnectionString connection(const EtcdCluster &etcd, const QString &options) const
    {
        return *ConnectionString::parse(etcd.connectionString(u"?"_s + options));
    }

    static Result<Detection::Found> detect(const ConnectionString &connection)
    {
        std::optional<Result<Detection::Found>> told;
        auto *detection = new Detection(connection, nullptr);
        connect(detection, &Detection::found, detection, [&](const auto &found) { told = found; });
        connect(detection, &Detection::failed, detection,
                [&](const Error &error) { told = error; });
        detection->start();
        return eventually([&] { return told.has_value(); })
                   ? *told
                   : Result<Detection::Found>(Error{.code = Error::Code::Timeout});
    }

    EtcdCluster m_etcd;
};

void TestRegistries::joinsAndLeaves_data()
{
    QTest::addColumn<QString>("options");
    for (const LayoutDescription &each : describedLayouts()) {
        if (!each.written.isEmpty())
            QTest::addRow("%s", qPrintable(each.name)) << u"layout="_s + each.name;
    }
    QTest::newRow("elsewhere") << u"layout=kratos&root=/my/team"_s;
    QTest::newRow("v2") << u"layout=skydns&api=v2"_s;
}

void TestRegistries::joinsAndLeaves()
{
    QFETCH(QString, options);
    const QString text = m_etcd.connectionString(u"?ttl=3&heartbeat=1&"_s + options);
    Registry registry(*ConnectionString::parse(text));
    Seen seen(text);
    QVERIFY(seen.start());
    QStringList keys;
    for (int port = 1; port <= 2; ++port) {
        const auto joined = await(registry.join({.name = u"hello"_s,
                                                 .hostname = u"10.0.0.1"_s,
                                                 .port = port,
                                                 .ttl = 3s,
                                                 .heartbeat = 1s}));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        keys.append(joined->key);
    }
    QTRY_VERIFY(seen.now.contains(keys[0]) && seen.now.contains(keys[1]));
    QVERIFY(waitForTtl(m_etcd, await(registry.open())->api, 3s));
    for (const QString &name : {QString(), u"hello"_s}) {
        const auto listed = await(registry.list(name));
        QVERIFY(listed);
        QCOMPARE(listed->instances.size(), 2);
        QCOMPARE(listed->instances.first().service, u"hello"_s);
        QCOMPARE(listed->instances.first().problem, Instance::Problem::None);
    }
    QCOMPARE(await(registry.list(u"other"_s))->instances.size(), 0);
    QVERIFY(await(registry.lookup(u"hello"_s))->has_value());
    QVERIFY(await(registry.leaveAll()));
    QTRY_COMPARE(seen.now.size(), 0);
    QCOMPARE(await(registry.list())->instances.size(), 0);
}

/// One client holds services of several registries, each in its own format, store and with its TTL.
void TestRegistries::holdsInSeveral()
{
    const auto several = std::make_unique<Registry>(connection(m_etcd, u"ttl=4"_s));
    Registry &registry = *several;
    QSignalSpy removed(&registry, &Registry::registrationRemoved);
    const auto join = [&](const QString &layout) {
        const auto joined = await(registry.join({.name = u"hello"_s,
                                                 .hostname = u"10.0.0.1"_s,
                                                 .port = 80,
                                                 .protocol = u"grpc"_s,
                                                 .layout = layout}));
        return joined ? *joined : Registration();
    };
    const Registration native = join({}), kratos = join(u"kratos"_s), zero = join(u"go-zero"_s);
    QVERIFY(m_etcd.get(m_etcd.api(), native.key));
    const auto value = m_etcd.get(Api::V3, kratos.key);
    QVERIFY(value && value->contains("[\"grpc://10.0.0.1:80\"]"));
    QCOMPARE(m_etcd.get(Api::V3, zero.key), QByteArray("10.0.0.1:80"));
    const auto ids = [&] {
        QList<qint64> ids;
        for (const Registration &each : registry.registrations())
            ids.append(each.id);
        return ids;
    };
    QCOMPARE(ids(), QList({native.id, kratos.id, zero.id}));

    QVERIFY(await(registry.change(kratos.id, R"({"version":"2"})")));
    QVERIFY(m_etcd.get(Api::V3, kratos.key)->contains(R"("version":"2")"));
    registry.pause(zero.id);
    QCOMPARE(registry.registrations().last().state, Registration::State::Paused);
    registry.resume(zero.id);
    QVERIFY(await(registry.leave(kratos.id)));
    QVERIFY(!m_etcd.get(Api::V3, kratos.key));
    QVERIFY(!await(registry.leave(kratos.id))); // it is held no more
    QVERIFY(*await(registry.remove({.key = zero.key})));
    QCOMPARE(ids(), QList({native.id}));
    QVERIFY(join(u"kratos"_s).id);
    QCOMPARE(await(registry.shutDown()), QList<Registration>());
    QVERIFY(!m_etcd.get(Api::V3, kratos.key) && !m_etcd.get(m_etcd.api(), native.key));
    QCOMPARE(removed.size(), 4);
}

/// Where a registry has no root of its own, all other keys are below its prefix.
void TestRegistries::leavesOthersAlone()
{
    const QByteArray address = "10.0.0.5:8080";
    QVERIFY(m_etcd.put(Api::V3, u"config/db"_s, "x"));
    QVERIFY(m_etcd.put(Api::V3, u"counter/5"_s, "17")); // the same shape, but no address
    QVERIFY(m_etcd.put(Api::V3, u"hello.rpc/77"_s, address));
    Seen seen(m_etcd.connectionString(u"?layout=go-zero"_s));
    QVERIFY(seen.start());
    QTRY_COMPARE(seen.now.size(), 1);
    QVERIFY(m_etcd.put(Api::V3, u"config/more"_s, "x"));
    QVERIFY(m_etcd.remove(Api::V3, u"config/db"_s));
    QVERIFY(m_etcd.put(Api::V3, u"hello.rpc/78"_s, address));
    QTRY_COMPARE(seen.now.size(), 2);
    QVERIFY(m_etcd.put(Api::V3, u"counter/5"_s, "18"));
    QVERIFY(m_etcd.put(Api::V3, u"hello.rpc/78"_s, "gone"));
    QTRY_COMPARE(seen.now.size(), 1);
    QVERIFY(m_etcd.put(Api::V3, u"hello.rpc/78"_s, address));
    QTRY_COMPARE(seen.now.size(), 2);
    QCOMPARE(seen.events, QList{LiveEvent::Kind::Connected});
    for (const QString &key :
         {u"config/more"_s, u"counter/5"_s, u"hello.rpc/77"_s, u"hello.rpc/78"_s})
        QVERIFY(m_etcd.remove(Api::V3, key));
}

void TestRegistries::tellsWhatTheOtherStoreHas()
{
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    const Service service{.name = u"svc"_s, .hostname = u"h"_s, .port = 1};
    for (const QString &layout : {u"layout=native"_s, u"layout=go-kit"_s}) {
        Registry v2(connection(m_etcd, layout + u"&api=v2"_s));
        Registry v3(connection(m_etcd, layout + u"&api=v3"_s));
        QCOMPARE(await(v2.otherStore({})), std::nullopt);
        const auto inV2 = await(v2.join(service)), inV3 = await(v3.join(service));
        QVERIFY(inV2 && inV3);
        for (const QString &name : {QString(), u"svc"_s}) {
            QCOMPARE(await(v2.otherStore({}, name)), Api::V3);
            QCOMPARE(await(v3.otherStore({}, name)), Api::V2);
        }
        QCOMPARE(await(v2.otherStore({}, u"mail"_s)), std::nullopt);
        QCOMPARE(await(v2.otherStore({inV2->key})), std::nullopt); // the same one
        QCOMPARE(await(v3.otherStore({inV3->key})), std::nullopt);
        QVERIFY(await(v2.leaveAll()) && await(v3.leaveAll()));
    }
}

/// A store that is not served or wants a login that it has not got is none, and no user is asked.
void TestRegistries::asksNobodyForTheOtherStore()
{
    struct Nobody : Credentials
    {
        QFuture<Result<QString>> ask(Secret) override
        {
            ++asked;
            return ready(Result<QString>(Error{.code = Error::Code::InvalidArgument}));
        }
        int asked = 0;
    };
    EtcdCluster withoutV2({.v2 = false});
    QVERIFY2(withoutV2.start(), qPrintable(withoutV2.error()));
    for (const EtcdCluster *etcd : {&std::as_const(withoutV2), &std::as_const(m_etcd)}) {
        const auto nobody = std::make_shared<Nobody>();
        ConnectionString text = connection(*etcd, u"api=v3"_s);
        text.user = u"reader"_s;
        text.credentials = nobody;
        Registry registry(text);
        const bool servesV2 = etcd->servesV2();
        QVERIFY(!servesV2 || m_etcd.put(Api::V2, u"services/web/1"_s, "{}"));
        QCOMPARE(await(registry.otherStore({})), servesV2 ? std::optional(Api::V2) : std::nullopt);
        QCOMPARE(nobody->asked, 0);
    }
}

void TestRegistries::findsEach()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QByteArray config = R"({"host":"db1","port":5432})";
    const auto put = [&](const QString &key, const QByteArray &value) {
        return etcd.put(Api::V3, key, value);
    };
    Registry kratos(connection(etcd, u"layout=kratos"_s));
    Registry team(connection(etcd, u"layout=kratos&root=/my-team"_s));
    Registry zero(connection(etcd, u"layout=go-zero"_s));
    Registry native(connection(etcd, u"api=v3"_s));
    for (int port = 1; port <= 6; ++port) {
        for (Registry *registry : {&kratos, &team, &zero, &native}) {
            const Service service{
                .name = u"svc%1"_s.arg(port % 3), .hostname = u"h"_s, .port = port};
            QVERIFY(await(registry->join(service)));
        }
        QVERIFY(put(u"/registry/pods/default/%1"_s.arg(port), QByteArray("k8s\0x", 5)));
        QVERIFY(put(u"/app/config/%1"_s.arg(port), config));
        QVERIFY(put(u"/app/counter/%1"_s.arg(port), "17"));
        QVERIFY(put(u"leader/%1"_s.arg(port), "candidate-1"));
    }
    const auto found = detect(connection(etcd, {}));
    QVERIFY(found);
    QStringList told;
    for (const FoundRegistry &each : found->registries) {
        told.append(each.toString());
        QVERIFY(each.confidence > 50 && each.confidence <= 100);
    }
    told.sort();
    QCOMPARE(told, (QStringList{u"Kratos at /microservices: 6 instances of 3 services"_s,
                                u"Kratos at /my-team: 6 instances of 3 services"_s,
                                u"etcd-registry at services: 6 instances of 3 services"_s,
                                u"go-zero: 6 instances of 3 services"_s}));
    QCOMPARE(found->others, (QList{std::pair(u"Kubernetes"_s, qint64(6))}));

    // Who looks for what is not there is told of these.
    Registry nobody(connection(etcd, u"layout=kitex"_s));
    const QStringList sentences = await(nobody.elsewhere());
    QVERIFY2(sentences.contains(u"Kratos at /my-team: 6 instances of 3 services. To see them: "
                                "layout=kratos&root=/my-team."_s),
             qPrintable(sentences.join(u'\n')));
    QVERIFY(await(nobody.elsewhere(u"missing"_s))
                .contains(u"Not searched: Kratos at /my-team: 6 instances of 3 services. To search "
                          "there: layout=kratos&root=/my-team."_s));
}

/// Behind thousands of other keys, and with one instance only.
void TestRegistries::findsTheSmallest()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (int i = 0; i < 400; ++i)
        QVERIFY(etcd.put(Api::V3, u"/prod/config/app%1/x"_s.arg(i), R"({"host":"db1","port":1})"));
    const auto put = [&](const QString &key, const QByteArray &value) {
        return etcd.put(Api::V3, key, value);
    };
    QVERIFY(put(u"/prod/rpcx/Arith/tcp@10.0.0.5:8972"_s, "weight=5"));
    QVERIFY(put(u"/prod/services/foosvc/1.2.3.4:8080"_s, "http://1.2.3.4:8080"));
    const auto found = detect(connection(etcd, {}));
    QVERIFY(found);
    QStringList told;
    for (const FoundRegistry &each : found->registries)
        told.append(each.toString());
    told.sort();
    QCOMPARE(told, (QStringList{u"Go kit at /prod/services: one instance"_s,
                                u"rpcx at /prod/rpcx: one instance"_s}));
}

void TestRegistries::findsThoseInV2()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    if (!etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    Registry native(connection(etcd, u"api=v2"_s));
    Registry skydns(connection(etcd, u"layout=skydns&api=v2"_s));
    for (int port = 1; port <= 3; ++port) {
        for (Registry *registry : {&native, &skydns})
            QVERIFY(await(registry->join({.name = u"web"_s, .hostname = u"h"_s, .port = port})));
    }
    QVERIFY(etcd.put(Api::V2, u"service/config/a"_s, "17")); // where others might have theirs
    QVERIFY(etcd.put(Api::V2, u"prod/regs/redis/host1:redis.0:6379"_s, "10.0.0.5:32768"));
    QVERIFY(etcd.put(Api::V2, u"prod/rpcx/Arith/tcp@10.0.0.5:8972"_s, "weight=1"));
    const auto found = detect(connection(etcd, {}));
    QVERIFY(found);
    QStringList told;
    for (const FoundRegistry &each : found->registries)
        told.append(each.toString() + u' ' + each.options());
    told.sort();
    QCOMPARE(told,
             (QStringList{
                 u"CoreDNS in the v2 store at /skydns: 3 instances of one service "
                 "api=v2&layout=skydns"_s,
                 u"etcd-registry in the v2 store at services: 3 instances of one service api=v2"_s,
                 u"registrator in the v2 store at /prod/regs: one instance "
                 "api=v2&layout=registrator&root=/prod/regs"_s,
                 u"rpcx in the v2 store at /prod/rpcx: one instance "
                 "api=v2&layout=rpcx&root=/prod/rpcx"_s}));
}

void TestRegistries::findsNothingInAnEmptyStore()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto found = detect(connection(etcd, {}));
    QVERIFY(found);
    QVERIFY(found->registries.isEmpty() && found->others.isEmpty() && !found->isPartial);
}

/// A key that is not UTF-8 is looked at once.
void TestRegistries::passesKeysThatAreNoText()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (const QByteArray &key : {QByteArray("\xff/x"), QByteArray("/a\xff/x")}) {
        const QByteArray body = R"({"key":")" + key.toBase64() + R"(","value":"eA=="})";
        QCOMPARE(etcd.request(Api::V3, "POST", u"/v3/kv/put"_s, body).status, 200);
    }
    const auto web = nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1});
    QVERIFY(etcd.put(Api::V3, web->key, web->value));
    const auto found = detect(connection(etcd, {}));
    QVERIFY(found);
    QCOMPARE(found->registries.size(), 1);
    QVERIFY(!found->hasMore);
}

void TestRegistries::findsWhatOneMayRead()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry native(connection(etcd, u"api=v3"_s));
    Registry team(connection(etcd, u"layout=kratos&root=/my/team"_s));
    for (Registry *registry : {&native, &team}) {
        QVERIFY(await(registry->write({.name = u"web"_s,
                                       .hostname = u"h"_s,
                                       .port = 1,
                                       .protocol = u"http"_s,
                                       .ttl = 1min})));
    }
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s));
    const QByteArray permission = R"({"name":"services","perm":{"permType":"READ","key":")"
                                  + QByteArray("/my/team").toBase64() + R"(","range_end":")"
                                  + QByteArray("/my/tean").toBase64() + R"("}})";
    QCOMPARE(etcd.request(Api::V3, "POST", u"/v3/auth/role/grant"_s, permission).status, 200);
    QString text = etcd.connectionString();
    text.replace(u"://"_s, u"://ops:hunter2@"_s);
    const auto found = detect(*ConnectionString::parse(text));
    QVERIFY2(found, qPrintable(found ? QString() : found.error().message()));
    QVERIFY(found->isPartial);
    QStringList told;
    for (const FoundRegistry &each : found->registries)
        told.append(each.toString());
    told.sort();
    QCOMPARE(told, (QStringList{u"Kratos at /my/team: one instance"_s,
                                u"etcd-registry at services: one instance"_s}));
}

QTEST_GUILESS_MAIN(TestRegistries)

} // namespace RegistriesTests

#include "tst_registries.moc"
