// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "cluster/connection.h"
#include "etcd/apiv3.h"
#include "etcd/keysapi.h"
#include "etcdcluster.h"
#include "paths.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReadOnlyTests {

/// A read-only connection changes nothing, whoever asks for it: the store refuses, and so does the
/// transport below it.
class TestReadOnly : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void everyOperationIsKnown();
    void store_data() { stores(); }
    void store();
    void transport_data() { stores(); }
    void transport();
    void registry_data() { stores(); }
    void registry();

private:
    static void stores()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("v2") << u"?api=v2"_s;
        QTest::newRow("v3, gRPC") << u"?api=v3&wire=grpc"_s;
        QTest::newRow("v3, gateway") << u"?api=v3&wire=gateway"_s;
    }
    ConnectionString connection(const QString &options) const
    {
        return *ConnectionString::parse(m_etcd.connectionString(options + u"&readonly=true"_s));
    }
    qint64 revision(const QString &options)
    {
        Connection free(*ConnectionString::parse(m_etcd.connectionString(options)));
        if (!await(free.open()))
            return -1;
        return await(free.store().fingerprint(u"services/"_s, 0))->revision;
    }

    EtcdCluster m_etcd;
};

template <typename T>
static bool isRefused(const Result<T> &result)
{
    return !result && result.error().code == Error::Code::ReadOnly;
}

/// Who adds an operation to the interface has to say here, and in ReadOnlyStore, whether it writes.
void TestReadOnly::everyOperationIsKnown()
{
    const QSet<QString> reads{u"api"_s,   u"list"_s,        u"find"_s,  u"lost"_s, u"timeToLive"_s,
                              u"watch"_s, u"fingerprint"_s, u"pulse"_s, u"peek"_s, u"readable"_s};
    const QSet<QString> writes{u"grant"_s,    u"put"_s,       u"keepAlive"_s,
                               u"remove"_s,   u"removeOwn"_s, u"revoke"_s,
                               u"mayWrite"_s, u"swap"_s}; // all are in store()
    QFile header(sourcePath("src/client/etcd/store.h"));
    QVERIFY(header.open(QFile::ReadOnly));
    static const QRegularExpression operation(u"virtual [^;(]*?(\\w+)\\("_s);
    QSet<QString> found;
    for (const auto &match : operation.globalMatch(QString::fromUtf8(header.readAll())))
        found.insert(match.captured(1));
    QCOMPARE(found, reads + writes);
}

void TestReadOnly::store()
{
    QFETCH(QString, options);
    const qint64 before = revision(options);
    Connection connection(this->connection(options));
    const auto opened = await(connection.open());
    QVERIFY2(opened, qPrintable(opened ? QString() : opened.error().message()));
    Store &store = connection.store();
    const QString key = u"services/web/1"_s;
    const Lease lease{.id = 1, .ttl = 10s};
    QVERIFY(isRefused(await(store.grant(10s))));
    QVERIFY(isRefused(await(store.put(key, Kept{.value = "{}"}, lease))));
    QVERIFY(isRefused(await(store.remove({.key = key}))));
    QVERIFY(isRefused(await(store.removeOwn(key, Kept{.value = "{}"}, lease))));
    QVERIFY(isRefused(await(store.replace({.key = key}, "{}"))));
    QVERIFY(isRefused(await(store.revoke(lease))));
    QVERIFY(isRefused(await(store.mayWrite(u"services/"_s))));
    std::optional<Result<Renewal>> beat;
    store.keepAlive(lease, {{key, Kept{.value = "{}"}}},
                    [&](const Result<Renewal> &result) { beat = result; });
    QTRY_VERIFY(beat);
    QVERIFY(isRefused(*beat));
    QVERIFY(await(store.list(u"services/"_s)));
    QCOMPARE(revision(options), before);
}

void TestReadOnly::transport()
{
    QFETCH(QString, options);
    const qint64 before = revision(options);
    Connection connection(this->connection(options));
    QVERIFY(await(connection.open()));
    Transport &transport = connection.transport();
    const QUrl node = m_etcd.endpoints().first();
    for (HttpRequest request :
         {KeysApi::formRequest(u"services/web/1"_s, "value=1"),
          HttpRequest{.method = "DELETE", .path = "/v2/keys/services"},
          ApiV3::requestOf(ApiV3::leaseGrant, {{ApiV3::Lease::grantTtl, qint64(10)}})}) {
        QVERIFY(isRefused(await(transport.send(request))));
        request.frequent = true;
        QVERIFY(isRefused(await(transport.send(request))));
        QVERIFY(isRefused(await(transport.ask(node, request))));
    }
    QCOMPARE(revision(options), before);
}

void TestReadOnly::registry()
{
    QFETCH(QString, options);
    QVERIFY(m_etcd.put(options.contains("v2"_L1) ? Api::V2 : Api::V3, u"services/web/1"_s, "{}"));
    const qint64 before = revision(options);
    Registry registry(connection(options));
    const Service service{.name = u"web"_s, .hostname = u"10.0.0.1"_s, .port = 80};
    const auto joined = await(registry.join(service));
    QVERIFY(isRefused(joined));
    QCOMPARE(joined.error().message(), u"This connection is read-only: nothing was changed."_s);
    QVERIFY(isRefused(await(registry.write(service))));
    QVERIFY(isRefused(await(registry.remove({.key = u"services/web/1"_s}))));
    QCOMPARE(await(registry.list())->instances.size(), 1);
    QCOMPARE(revision(options), before);
}

QTEST_GUILESS_MAIN(TestReadOnly)

} // namespace ReadOnlyTests

#include "tst_readonly.moc"
