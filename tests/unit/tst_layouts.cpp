// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "layout/servicenames.h"
#include "paths.h"
#include "testmain.h"

#include <QDir>
#include <QStandardPaths>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LayoutsTests {

/// Other frameworks' registries, by what stands in docs/reference/layouts.md and resources/layouts.
class TestLayouts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keepsAChosenTtl();
    void initTestCase();
    void reads_data();
    void reads();
    void tellsWhatNobodyCanRead_data();
    void tellsWhatNobodyCanRead();
    void readsWhatItWrites_data();
    void readsWhatItWrites();
    void joinsOneMoreLikeIt_data();
    void joinsOneMoreLikeIt();
    void refusesWhatWouldBreakClients_data();
    void refusesWhatWouldBreakClients();
    void saysWhereADescriptionIsWrong_data();
    void saysWhereADescriptionIsWrong();
    void takesTheUsersOwn();
    void schemaKnowsEachField();

private:
    static const Layout &layout(const QString &name, const QString &root = {})
    {
        ConnectionString connection;
        connection.layout = name;
        connection.root = root;
        return layoutOf(connection);
    }
};

void TestLayouts::initTestCase()
{
    // Before anything reads them: the example of the manual is a layout of the user's own.
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
                           + u"/etcd-registry-browser/layouts"_s;
    QVERIFY(QDir().mkpath(folder));
    QFile manual(sourcePath("docs/reference/layouts.md"));
    QVERIFY(manual.open(QIODevice::ReadOnly));
    const QByteArray text = manual.readAll();
    const auto begin = text.indexOf("```json\n") + 8;
    QFile own(folder + u"/fleet.json"_s);
    QVERIFY(own.open(QIODevice::WriteOnly));
    own.write(text.sliced(begin, text.indexOf("```", begin) - begin));
    QFile broken(folder + u"/broken.json"_s);
    QVERIFY(broken.open(QIODevice::WriteOnly));
    broken.write("{\n  \"name\": \"broken\",\n  \"kee\": \"{service}\"\n}");
}

void TestLayouts::reads_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("place"); // namespace|service
    QTest::addColumn<QString>("url");
    const auto row = [](const char *name, const char *key, const char *value, const char *place,
                        const char *url) {
        QTest::addRow("%s %s", name, place)
            << QString::fromLatin1(name) << QString::fromUtf8(key) << QByteArray(value)
            << QString::fromUtf8(place) << QString::fromLatin1(url);
    };
    row("etcd-naming", "foo/bar/my-service/e1",
        R"({"Op":0,"Addr":"10.0.0.5:50051","Metadata":{"weight":1}})", "foo/bar|my-service",
        "10.0.0.5:50051");
    row("etcd-naming", "my-service/10.0.0.5:1", R"({"Op":0,"Addr":"10.0.0.5:1","Metadata":null})",
        "|my-service", "10.0.0.5:1");
    row("go-zero", "hello.rpc/4590190579944953359", "10.0.0.5:8080", "|hello.rpc", "10.0.0.5:8080");
    row("kratos", "/microservices/helloworld/b3f1",
        R"({"id":"b3f1","name":"helloworld","version":"v1.0.0","metadata":{"weight":"10"},)"
        R"("endpoints":["grpc://10.0.0.5:9000","http://10.0.0.5:8000"]})",
        "|helloworld", "grpc://10.0.0.5:9000");
    row("kratos", "/microservices/h/b",
        R"({"id":"b","n\u0061me":"h","metadata":null,"endpoints":[]})", "|h", "");
    row("go-micro", "/micro/registry/greeter/greeter-8c6f",
        R"({"name":"greeter","version":"latest","metadata":null,"endpoints":null,"nodes":)"
        R"([{"id":"greeter-8c6f","address":"10.0.0.5:41211","metadata":{"protocol":"grpc"}}]})",
        "|greeter", "grpc://10.0.0.5:41211");
    row("go-micro", "/micro/registry/a-b/a-b-1",
        R"({"name":"a/b","nodes":[{"id":"a/b-1","address":"[::1]:80"}]})", "|a/b", "[::1]:80");
    row("kitex", "kitex/registry-etcd/echo/10.0.0.5:8888",
        R"({"network":"tcp","address":"10.0.0.5:8888","weight":10,"tags":{"env":"prod"}})", "|echo",
        "tcp://10.0.0.5:8888");
    row("hertz", "hertz/registry-etcd/echo/10.0.0.5:8888",
        R"({"network":"tcp","address":"10.0.0.5:8888","weight":10,"tags":null})", "|echo",
        "tcp://10.0.0.5:8888");
    row("skydns", "/skydns/org/example/foo/2c6a9e51",
        R"({"host":"10.0.0.5","port":8080,"text":"heritage=external-dns","targetstrip":1})",
        "|foo.example.org", "10.0.0.5:8080");
    row("skydns", "/skydns/local/skydns/dns/apex/x1", R"({"host":"1.1.1.1","ttl":60})",
        "|apex.dns.skydns.local", "1.1.1.1");
    row("goframe", "/service/default/default/hello.svc/latest/10.0.0.5:8199,127.0.0.1:8199",
        R"({"insecure":true,"protocol":"http"})", "default/default|hello.svc",
        "http://10.0.0.5:8199");
    row("rpcx", "/rpcx_test/Arith/tcp@10.0.0.5:8972", "group=test&state=active&weight=5", "|Arith",
        "tcp://10.0.0.5:8972");
    row("go-kit", "/services/profile/10.0.0.5:8080", "http://10.0.0.5:8080", "|profile",
        "http://10.0.0.5:8080");
    row("dubbo-app", "/services/demo-go/10.0.0.5:20000",
        R"({"ID":"10.0.0.5:20000","ServiceName":"demo-go","Host":"10.0.0.5","Port":20000,)"
        R"("Weight":0,"Enable":true,"Healthy":true,"Metadata":{},"ServiceMetadata":null})",
        "|demo-go", "dubbo://10.0.0.5:20000");
    row("dubbo-interface",
        "/dubbo/org.apache.Demo/providers/dubbo%3A%2F%2F10.0.0.5%3A20880%2Forg.apache.Demo%3Fa%3Db",
        "7587868", "|org.apache.Demo", "dubbo://10.0.0.5:20880/org.apache.Demo?a=b");
    row("trpc", " trpc/registry/services/trpc.test.Greeter/10.0.0.5-8000-4242",
        R"({"name":"trpc.test.Greeter","id":"10.0.0.5-8000-4242","address":"10.0.0.5:8000",)"
        R"("metadata":{"tags":"x"},"weight":100})",
        "|trpc.test.Greeter", "10.0.0.5:8000");
    row("jupiter", "grpc:demo-svc:v1:dev/10.0.0.5:9091",
        R"({"Op":0,"Addr":"10.0.0.5:9091","MetadataX":{"name":"demo-svc"}})", "|demo-svc",
        "10.0.0.5:9091");
    row("registrator", "regs/redis/host1:redis.0:6379", "10.0.0.5:32768", "regs|redis",
        "10.0.0.5:32768");
    row("patroni", "/service/batman/members/pg0",
        R"({"conn_url":"postgres://10.0.0.5:5432/postgres","api_url":"http://h","state":"running"})",
        "|batman", "postgres://10.0.0.5:5432/postgres");
    row("pd-ms", "/ms/7000/tso/registry/http://127.0.0.1:3379",
        R"({"name":"tso-0","service-addr":"http://127.0.0.1:3379"})", "7000|tso",
        "http://127.0.0.1:3379");
    row("tidb-topology", "/topology/tidb/10.0.0.5:4000/info", R"({"version":"8.0.11-TiDB"})",
        "|tidb", "10.0.0.5:4000");
    row("milvus", "by-dev/meta/session/querynode-4",
        R"({"ServerID":4,"ServerName":"querynode","Address":"10.0.0.5:21123"})", "|querynode",
        "10.0.0.5:21123");
    row("dynamo", "v1/instances/dynamo/backend/generate/694d9a1b2c",
        R"({"component":"backend","instance_id":452345,"transport":{"nats_tcp":"x"}})",
        "dynamo|backend", "");
    row("vulcand", "/vulcand/backends/b1/servers/srv1", R"({"URL":"http://localhost:5000"})", "|b1",
        "http://localhost:5000");
    row("traefik", "traefik/http/services/my-service/loadbalancer/servers/0/url",
        "http://127.0.0.1:8080", "|my-service", "http://127.0.0.1:8080");
}

void TestLayouts::reads()
{
    QFETCH(QString, name);
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QVERIFY(layout(name).has(key));
    const Instance instance = layout(name).decode({.key = key, .value = value}, Api::V3, {});
    QCOMPARE(instance.problem, Instance::Problem::None);
    QTEST(instance.nameSpace + u'|' + instance.service, "place");
    QTEST(instance.url, "url");
    QCOMPARE(instance.document, value);
    QVERIFY(!instance.url.isEmpty() || instance.host.isEmpty());
}

void TestLayouts::tellsWhatNobodyCanRead_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<Instance::Problem>("problem");
    using Problem = Instance::Problem;
    const auto row = [](const char *tag, const QString &name, const QString &key,
                        const QByteArray &value,
                        Problem problem) { QTest::newRow(tag) << name << key << value << problem; };
    const QString kratos = u"/microservices/web/1"_s;
    row("no JSON", u"kratos"_s, kratos, "hello", Problem::NotAnObject);
    row("empty", u"kratos"_s, kratos, "", Problem::NotAnObject);
    row("a field is missing", u"kratos"_s, kratos, R"({"id":"1","endpoints":[]})", Problem::Unfit);
    row("another type", u"kratos"_s, kratos,
        R"({"id":"1","name":"web","metadata":{"weight":10},"endpoints":[]})", Problem::Unfit);
    row("another service", u"kratos"_s, kratos, R"({"id":"1","name":"mail","endpoints":[]})",
        Problem::Unfit);
    row("a name for an address", u"go-zero"_s, u"leader/7587868"_s, "candidate-1", Problem::Unfit);
    row("JSON for an address", u"go-kit"_s, u"/services/web/1"_s, R"({"a":"b:1"})", Problem::Unfit);
    row("another shape", u"kratos"_s, u"/microservices/web"_s, "{}", Problem::KeyShape);
}

void TestLayouts::tellsWhatNobodyCanRead()
{
    QFETCH(QString, name);
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QFETCH(Instance::Problem, problem);
    QCOMPARE(layout(name).decode({.key = key, .value = value}, Api::V3, {}).problem, problem);
    QCOMPARE(layout(name).has(key), problem != Instance::Problem::KeyShape);
}

void TestLayouts::readsWhatItWrites_data()
{
    QTest::addColumn<QString>("name");
    QTest::addRow("native") << u"native"_s;
    for (const LayoutDescription &each : describedLayouts()) {
        if (!each.written.isEmpty())
            QTest::addRow("%s", qPrintable(each.name)) << each.name;
    }
}

void TestLayouts::readsWhatItWrites()
{
    QFETCH(QString, name);
    for (const QString &root : {QString(), u"/my/team"_s}) {
        if (name == "native"_L1 && !root.isEmpty())
            continue;
        const Layout &written = layout(name, root);
        for (const QString &service : {u"web"_s, u"größe"_s, u"日本"_s, u"a.b"_s}) {
            const Service wanted{.name = service, .hostname = u"10.0.0.7"_s, .port = 8080};
            const auto record = written.encode(wanted);
            QVERIFY2(record, qPrintable(record ? QString() : record.error().message()));
            QVERIFY2(written.has(record->key), qPrintable(record->key));
            QVERIFY(record->key.startsWith(written.prefix({}, service)));
            const Instance read =
                written.decode({.key = record->key, .value = record->value}, Api::V3, {});
            QCOMPARE(read.problem, Instance::Problem::None);
            QCOMPARE(read.service, name == "skydns"_L1 ? canonicalDnsName(service) : service);
            QCOMPARE(read.host, u"10.0.0.7:8080"_s);
            QCOMPARE(*written.encode(wanted), *record); // it finds its own key again
            QVERIFY(Json::fields(written.furtherFields(read)));
            Service other = wanted;
            other.port = 8081;
            QVERIFY(written.encode(other)->key != record->key);
        }
    }
}

void TestLayouts::joinsOneMoreLikeIt_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("like");
    QTest::newRow("a version in the key")
        << u"goframe"_s << u"/service/default/default/web/v1.2/10.0.0.1:80"_s
        << QByteArray(R"({"insecure":true,"protocol":"http"})")
        << u"/service/default/default/web/v1.2/10.0.0.1:81"_s;
    QTest::newRow("the usual protocol")
        << u"rpcx"_s << u"/rpcx_test/web/tcp@10.0.0.1:80"_s << QByteArray("state=active")
        << u"/rpcx_test/web/tcp@10.0.0.1:81"_s;
    QTest::newRow("fields in capitals")
        << u"dubbo-app"_s << u"/services/web/10.0.0.1:80"_s
        << QByteArray(R"({"ID":"x","ServiceName":"web","Host":"10.0.0.1","Port":80})")
        << u"/services/web/10.0.0.1:81"_s;
}

/// Another instance with the same document: what tells the first one's place does not stay.
void TestLayouts::joinsOneMoreLikeIt()
{
    QFETCH(QString, name);
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QFETCH(QString, like);
    ConnectionString text;
    text.layout = name;
    const Layout &layout = layoutOf(text);
    const Instance first = layout.decode({.key = key, .value = value}, Api::V3, {});
    QCOMPARE(first.port, u"80"_s);
    const auto second = layout.encode({.name = first.service,
                                       .nameSpace = first.nameSpace,
                                       .document = layout.furtherFields(first),
                                       .hostname = first.hostname,
                                       .port = 81});
    QVERIFY2(second, qPrintable(second ? QString() : second.error().message()));
    QCOMPARE(second->key, like);
    QVERIFY2(!second->value.contains("80"), second->value);
}

void TestLayouts::refusesWhatWouldBreakClients_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<Service>("service");
    QTest::addColumn<QString>("words");
    const Service web{.name = u"web"_s, .hostname = u"h"_s, .port = 80};
    const auto with = [&](const QByteArray &document) {
        Service service = web;
        service.document = document;
        return service;
    };
    QTest::newRow("metadata") << u"kratos"_s << with(R"({"metadata":{"weight":10}})")
                              << u"\"metadata\" must be an object with string values"_s;
    QTest::newRow("another name") << u"kratos"_s << with(R"({"id":"x"})")
                                  << u"\"id\" is set automatically"_s;
    for (const char *document :
         {R"({"weight":0.5})", R"({"Weight":1e2})", R"({"TTL":"30"})", R"({"ttl":-1})",
          R"({"ttl":4294967296})", R"({"priority":9223372036854775808})",
          R"({"target\u017ftrip":"1"})"})
        QTest::newRow(document) << u"skydns"_s << with(document) << u"must be an integer"_s;
    QTest::newRow("a wrong type that a later field replaces")
        << u"skydns"_s
        << Service{.name = u"b.a"_s, .document = R"({"TTL":"1","ttl":1})", .key = u"/skydns/a/b"_s}
        << u"must be an integer"_s;
    QTest::newRow("invalid DNS host")
        << u"skydns"_s << with(R"({"host":"a..b"})") << u"a DNS name"_s;
    QTest::newRow("invalid DNS name")
        << u"skydns"_s << Service{.name = u"my web.test"_s} << u"valid DNS name"_s;
    QTest::newRow("capitals") << u"kratos"_s << with(R"({"Version":2})") << u"must be a string"_s;
    for (const QString &host : {u"::1"_s, u"[::1]"_s, u"a,b"_s})
        QTest::newRow(qPrintable(host))
            << u"goframe"_s << Service{.name = u"web"_s, .hostname = host, .port = 1} << u"IPv4"_s;
    QTest::newRow("short namespace")
        << u"goframe"_s << Service{.name = u"web"_s, .nameSpace = u"shop"_s, .port = 1}
        << u"segments"_s;
    Service shop = web;
    shop.nameSpace = u"shop"_s;
    QTest::newRow("namespace") << u"kratos"_s << shop << u"no namespaces"_s;
    QTest::newRow("a slash") << u"kitex"_s
                             << Service{.name = u"a/b"_s, .hostname = u"h"_s, .port = 1}
                             << u"Invalid key"_s;
    QTest::newRow("no port") << u"kitex"_s << Service{.name = u"web"_s, .hostname = u"h"_s}
                             << u"set a port"_s;
    QTest::newRow("no port in a text")
        << u"go-zero"_s << Service{.name = u"web"_s, .hostname = u"h"_s} << u"with a port"_s;
    QTest::newRow("read only") << u"patroni"_s << web << u"read-only"_s;
    QTest::newRow("no JSON") << u"kratos"_s << with("[]") << u"object"_s;
}

void TestLayouts::refusesWhatWouldBreakClients()
{
    QFETCH(QString, name);
    QFETCH(Service, service);
    QFETCH(QString, words);
    const auto record = layout(name).encode(service);
    QVERIFY(!record);
    QVERIFY2(record.error().message().contains(words), qPrintable(record.error().message()));
}

void TestLayouts::saysWhereADescriptionIsWrong_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QString>("fault");
    const auto row = [](const char *json, const char *fault) {
        QTest::newRow(json) << QByteArray(json) << QString::fromLatin1(fault);
    };
    row("{", "line 1");
    row("{\"name\":\"x\",\n \"keys\":1}", "line 2, column 9: unknown field keys");
    row(R"({"name":"x","key":"{instance}"})", "{service} is missing");
    row(R"({"name":"x","key":"{service}{instance}"})", "need a separator");
    row(R"({"name":"x","key":"{service:word}/{a}"})", "must be number");
    row(R"({"name":"x","key":"{service*}/{a*}"})", "only one part");
    row(R"({"name":"x","key":"{service}/{A}"})", "a part must be {name}");
    row(R"({"name":"x","key":"{service}/{a}","url":"{b}"})", "no part {b}");
    row(R"({"name":"x","key":"{service}/{a}","fields":{"/a":"text"}})", "one of any, array");
    row(R"({"name":"x","key":"{service}/{a}","value":"yaml"})", "one of any, json");
    row(R"({"name":"x","key":"{service}/{a}","heartbeat":10})", "below the ttl");
    row(R"({"name":"x","key":"{service}/{a}","drained":[{}]})", "needs a condition");
    row(R"({"name":"x","key":"{service}/{a}","noise":"/a"})", "an array");
    row(R"({"name":"x","key":"{service}/{a}","permanent":1})", "false, true");
    row(R"({"name":"x","key":"{service}/{a}","dns":{"instanceLabel":"["}})", "regular expression");
    row(R"({"key":"{service}/{a}"})", "name and key");
    row(R"({"name":"x","key":"{service}/{a}","write":"text"})", "an object for JSON");
    row(R"({"name":"x","key":"{service}/{a}","value":"text","write":{}})", "an object for JSON");
    row(R"({"name":"x","key":"{service}/{a}","same":{"a":"service"}})", "JSON pointer");
}

void TestLayouts::saysWhereADescriptionIsWrong()
{
    QFETCH(QByteArray, json);
    QFETCH(QString, fault);
    const auto description = LayoutDescription::parse(json);
    QVERIFY(!description);
    QVERIFY2(description.error().detail.contains(fault), qPrintable(description.error().detail));
}

void TestLayouts::takesTheUsersOwn()
{
    const auto saved = LayoutDescription::parse(R"({"name":"x","key":"{service}","ttl":30.0})");
    QVERIFY(saved);
    QCOMPARE(saved->ttl.count(), 30);

    ConnectionString connection;
    connection.layout = u"fleet"_s;
    QVERIFY(checkLayout(connection));
    const Instance truck = layout(u"fleet"_s)
                               .decode({.key = u"/fleet/trucks/7/north"_s,
                                        .value = R"({"at":"10.0.0.5:700","driver":"Ada"})"},
                                       Api::V3, {});
    QCOMPARE(truck.problem, Instance::Problem::None);
    QCOMPARE(truck.service, u"trucks"_s);
    QCOMPARE(truck.host, u"10.0.0.5:700"_s);
    connection.layout = u"broken"_s;
    const auto broken = checkLayout(connection);
    QVERIFY(!broken);
    QVERIFY2(broken.error().detail.contains(u"broken.json: line 3, column 10: unknown field kee"_s),
             qPrintable(broken.error().detail));
    connection.layout = u"micro"_s;
    QVERIFY(checkLayout(connection).error().detail.contains(u"go-micro, go-zero"_s));
}

/// Each field of our own descriptions stands in the schema, and nothing else does.
void TestLayouts::schemaKnowsEachField()
{
    const QDir folder(sourcePath("resources/layouts"));
    const auto read = [&](const QString &name) {
        QFile file(folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QSet<QString> known;
    QSet<QString> used{u"version"_s, u"savedFrom"_s, u"sharedRoot"_s}; // by saved layouts
    const auto schema = Json::fields(read(u"layout.schema.json"_s));
    QVERIFY(schema);
    for (const Json::Field &field : *schema) {
        if (field.name == "properties"_L1) {
            const Json::Fields properties = *Json::fields(field.value);
            for (const Json::Field &property : properties)
                known.insert(property.name);
        }
    }
    for (const QString &name : folder.entryList({u"*.json"_s})) {
        if (name == "layout.schema.json"_L1 || name == "labels.json"_L1)
            continue;
        const auto description = Json::fields(read(name));
        QVERIFY2(description, qPrintable(name));
        for (const Json::Field &field : *description)
            used.insert(field.name);
    }
    QCOMPARE(used, known);
}

void TestLayouts::keepsAChosenTtl()
{
    const auto ttlOf = [](const QString &options, const QString &layout = {}) {
        const QString saved = ConnectionString::parse(u"host?"_s + options)->toString();
        const ConnectionString connection = withLayout(*ConnectionString::parse(saved));
        return connectionFor(Service{.layout = layout}, connection).ttl.count();
    };
    QCOMPARE(ttlOf(u"layout=kratos"_s), 15000);
    QCOMPARE(ttlOf(u"layout=kratos&ttl=10"_s), 10000);
    QCOMPARE(ttlOf(u"layout=kratos&heartbeat=5"_s), 10000); // as with any other heartbeat
    QCOMPARE(ttlOf(u"api=v3"_s, u"kratos"_s), 15000);
    QCOMPARE(ttlOf(u"ttl=10"_s, u"kratos"_s), 10000);
    QCOMPARE(ttlOf(u"layout=kratos"_s, u"native"_s), 10000);
    QCOMPARE(ttlOf(u"layout=kratos&ttl=15"_s, u"native"_s), 15000);
}

QTEST_GUILESS_MAIN(TestLayouts)

} // namespace LayoutsTests

#include "tst_layouts.moc"
