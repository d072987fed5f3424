// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"
#include "layout/layouts.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CapturesTests {

/// Entries as the frameworks' own code writes them, in all of their versions: each is found for
/// what it is, and read.
class TestCaptures : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void isFoundAndRead_data();
    void isFoundAndRead();
    void hasOneOwner_data() { isFoundAndRead_data(); }
    void hasOneOwner();
    void isNobodys_data();
    void isNobodys();
};

void TestCaptures::isFoundAndRead_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("registry"); // layout@root
    QTest::addColumn<QString>("place");    // namespace|service
    QTest::addColumn<QString>("address");
    QTest::addColumn<Api>("api");
    QTest::addColumn<qint64>("lease");
    const auto row = [](const char *tag, const char *key, const char *value, const char *registry,
                        const char *place, const char *address, Api api = Api::V3,
                        qint64 lease = 0) {
        QTest::newRow(tag) << QString::fromUtf8(key) << QByteArray(value)
                           << QString::fromUtf8(registry) << QString::fromUtf8(place)
                           << QString::fromUtf8(address) << api << lease;
    };

    row("naming 3.4", "my-service/10.0.0.5:50051",
        R"({"Op":0,"Addr":"10.0.0.5:50051","Metadata":null})", "etcd-naming@", "|my-service",
        "10.0.0.5:50051");
    row("naming 3.5, with metadata", "foo/bar/my-service/e1",
        R"({"Op":0,"Addr":"[2001:db8::1]:50051","Metadata":{"weight":1}})", "etcd-naming@",
        "foo/bar|my-service", "[2001:db8::1]:50051");
    row("naming, a target with a slash before it", "/svc/book/10.0.0.5:80",
        R"({"Op":0,"Addr":"10.0.0.5:80","Metadata":"x"})", "etcd-naming@/", "svc|book",
        "10.0.0.5:80");
    row("naming without Op", "my-service/x", R"({"Addr":"10.0.0.5:5"})", "etcd-naming@",
        "|my-service", "10.0.0.5:5");
    row("jupiter", "grpc:demo:v1:dev/10.0.0.5:1", R"({"Op":0,"Addr":"10.0.0.5:1","MetadataX":{}})",
        "jupiter@", "|demo", "10.0.0.5:1");
    row("go-zero below the native root", "services/user.rpc/77", "10.0.0.5:1", "go-zero@",
        "services|user.rpc", "10.0.0.5:1");
    row("naming, no address", "my-service/x", R"({"Op":0,"Addr":"","Metadata":{"a":1}})",
        "etcd-naming@", "|my-service", "");

    row("go-zero", "hello.rpc/4590190579944953359", "10.0.0.5:8080", "go-zero@", "|hello.rpc",
        "10.0.0.5:8080");
    row("go-zero, a key with slashes", "/dev/user.rpc/4590190579944953359", "user-rpc:8080",
        "go-zero@/", "dev|user.rpc", "user-rpc:8080");
    row("go-zero where Go kit is", "/services/user.rpc/4590190579944953359", "10.0.0.5:8080",
        "go-zero@/", "services|user.rpc", "10.0.0.5:8080", Api::V3, 4590190579944953359);
    row("go-zero, any IPv6 address", "hello.rpc/7", "[::]:8080", "go-zero@", "|hello.rpc",
        "[::]:8080");

    row("Kratos", "/microservices/helloworld/b3f1",
        R"({"id":"b3f1","name":"helloworld","version":"v1.0.0","metadata":{"weight":"10"},)"
        R"("endpoints":["grpc://10.0.0.5:9000?isSecure=true\u0026a=b","http://10.0.0.5:8000"]})",
        "kratos@/microservices", "|helloworld", "10.0.0.5:9000");
    row("Kratos, nothing but a name", "/microservices/helloworld/0",
        R"({"id":"0","name":"helloworld","version":"","metadata":null,"endpoints":null})",
        "kratos@/microservices", "|helloworld", "");
    row("Kratos, names in Chinese with a slash", "/microservices/商店/订单/主机-1",
        R"({"id":"主机-1","name":"商店/订单","version":"","metadata":{},"endpoints":[]})",
        "kratos@/microservices", "|商店/订单", "");
    row("Kratos elsewhere", "/corp/prod/reg/web/1",
        R"({"id":"1","name":"web","version":"","metadata":{},"endpoints":["http://[::1]:8000"]})",
        "kratos@/corp/prod/reg", "|web", "[::1]:8000");
    row("Kratos in a namespace with a slash behind it", "/ns//web/1",
        R"({"id":"1","name":"web","version":"","metadata":{},"endpoints":[]})", "kratos@/ns//",
        "|web", "");
    row("Kratos without a namespace", "/web/1",
        R"({"id":"1","name":"web","version":"","metadata":{},"endpoints":[]})", "kratos@/", "|web",
        "");

    row("go-micro", "/micro/registry/go.micro.srv.greeter/go.micro.srv.greeter-8c6f",
        R"({"name":"go.micro.srv.greeter","version":"latest","metadata":null,"endpoints":[{)"
        R"("request":{"name":"Request","type":"Request","values":null},"response":null,)"
        R"("metadata":{},"name":"Say.Hello"}],"nodes":[{"metadata":{"protocol":"grpc"},)"
        R"("id":"go.micro.srv.greeter-8c6f","address":"10.0.0.5:41211"}]})",
        "go-micro@/micro/registry", "|go.micro.srv.greeter", "10.0.0.5:41211");
    row("go-micro 1.5, the port apart", "/micro-registry/greeter/greeter-1",
        R"({"name":"greeter","version":"1.0","metadata":{},"endpoints":[],"nodes":[{)"
        R"("id":"greeter-1","address":"10.0.0.5","port":41211,"metadata":{}}]})",
        "go-micro@/micro-registry", "|greeter", "10.0.0.5:41211");

    row("Kitex", "kitex/registry-etcd/echo/10.0.0.5:8888",
        R"({"network":"tcp","address":"10.0.0.5:8888","weight":10,"tags":null})",
        "kitex@kitex/registry-etcd", "|echo", "10.0.0.5:8888");
    row("Kitex, IPv6 without brackets", "kitex/registry-etcd/echo/2001:db8::1:8888",
        R"({"network":"tcp","address":"2001:db8::1:8888","weight":0,"tags":{}})",
        "kitex@kitex/registry-etcd", "|echo", "2001:db8::1:8888");
    row("Kitex without a prefix", "/echo/10.0.0.5:8888",
        R"({"network":"tcp","address":"10.0.0.5:8888","weight":10,"tags":{"env":"prod"}})",
        "kitex@/", "|echo", "10.0.0.5:8888");
    row("Kitex elsewhere", "team/kitex/echo/10.0.0.5:8888",
        R"({"network":"tcp","address":"10.0.0.5:8888","weight":10,"tags":null})",
        "kitex@team/kitex", "|echo", "10.0.0.5:8888");
    row("Hertz, a name with slashes", "hertz/registry-etcd/shop/echo/[::1]:8888",
        R"({"network":"tcp","address":"[::1]:8888","weight":10,"tags":null})",
        "hertz@hertz/registry-etcd", "|shop/echo", "[::1]:8888");

    row("CoreDNS", "/skydns/local/skydns/x1", R"({"host":"1.1.1.1","ttl":60})", "skydns@/skydns",
        "|skydns.local", "1.1.1.1");
    row("CoreDNS, IPv6", "/skydns/local/skydns/x2", R"({"host":"2001:db8::1","port":443})",
        "skydns@/skydns", "|skydns.local", "[2001:db8::1]:443");
    row("CoreDNS, a text", "/skydns/org/example/a/3f",
        R"({"text":"\"heritage=external-dns,external-dns/owner=x\"","targetstrip":1})",
        "skydns@/skydns", "|a.example.org", "");
    row("SkyDNS 2", "skydns/local/web/x1", R"({"host":"10.0.0.5","port":80,"priority":20})",
        "skydns@/skydns", "|web.local", "10.0.0.5:80", Api::V2);

    row("GoFrame", "/service/default/default/hello.svc/latest/10.0.0.5:8199,127.0.0.1:8199",
        R"({"insecure":true,"protocol":"http"})", "goframe@/service", "default/default|hello.svc",
        "10.0.0.5:8199");
    row("GoFrame 2.2", "/services/prod/shop/hello/v1.0/10.0.0.5:8199",
        R"({"insecure":false,"protocol":"https","weight":100})", "goframe@/services",
        "prod/shop|hello", "10.0.0.5:8199");
    row("GoFrame without metadata", "/service/default/default/a/latest/10.0.0.5:8199", "null",
        "goframe@/service", "default/default|a", "10.0.0.5:8199");
    row("GoFrame elsewhere", "/acme/default/default/a/latest/10.0.0.5:8199",
        R"({"protocol":"grpc"})", "goframe@/acme", "default/default|a", "10.0.0.5:8199");

    row("rpcx", "/rpcx_test/Arith/tcp@10.0.0.5:8972", "group=test&state=active", "rpcx@/rpcx_test",
        "|Arith", "10.0.0.5:8972");
    row("rpcx, no metadata", "com/example/rpcx/Arith/quic@[::1]:8972", "", "rpcx@com/example/rpcx",
        "|Arith", "[::1]:8972");
    row("rpcx in v2", "prod/rpcx/Arith/tcp@10.0.0.5:8972", "calls=0.00", "rpcx@/prod/rpcx",
        "|Arith", "10.0.0.5:8972", Api::V2);

    row("Go kit", "/services/foosvc/1.2.3.4:8080", "http://1.2.3.4:8080", "go-kit@/services",
        "|foosvc", "1.2.3.4:8080");
    row("Go kit elsewhere", "/prod/svc/foosvc/1.2.3.4:8080", "1.2.3.4:8080", "go-kit@/prod/svc",
        "|foosvc", "1.2.3.4:8080");

    row("Dubbo by application, Java", "/services/demo/10.0.0.5:20880",
        R"({"serviceName":"demo","host":"10.0.0.5","port":20880,"enabled":true,"healthy":true,)"
        R"("metadata":{"dubbo.endpoints":"[{\"port\":20880,\"protocol\":\"dubbo\"}]"}})",
        "dubbo-app@/services", "|demo", "10.0.0.5:20880");
    row("Dubbo by application, Go 1.5", "/services/demo/::1:20000",
        R"({"Id":"demo-1","ServiceName":"demo","Host":"::1","Port":20000,"Enable":true,)"
        R"("Healthy":true,"Metadata":null})",
        "dubbo-app@/services", "|demo", "::1:20000");
    row("Dubbo by interface", "/dubbo/org.a.B/providers/dubbo%3A%2F%2F10.0.0.5%3A20880%2Forg.a.B",
        "", "dubbo-interface@/dubbo", "|org.a.B", "10.0.0.5:20880");
    row("Dubbo by interface, a group",
        "/prod/org.a.B/providers/tri%3A%2F%2F10.0.0.5%3A20880%2Forg.a.B%3Fversion%3D1.0", "7587868",
        "dubbo-interface@/prod", "|org.a.B", "10.0.0.5:20880");

    row("registrator", "regs/redis/host1:redis.0:6379", "10.0.0.5:32768", "registrator@/regs",
        "|redis", "10.0.0.5:32768", Api::V2);
    row("registrator, UDP, no path", "dns/host1:dns:53:udp", "10.0.0.5:53", "registrator@/", "|dns",
        "10.0.0.5:53", Api::V2);
    row("Patroni", "/service/batman/members/pg0",
        R"({"conn_url":"postgres://10.0.0.5:5432/postgres","api_url":"http://10.0.0.5:8008/patroni",)"
        R"("state":"running","role":"primary","version":"4.0.0","timeline":1})",
        "patroni@/service", "|batman", "10.0.0.5:5432");
    row("Patroni, a group of Citus", "/service/demo/0/members/coord1",
        R"({"conn_url":"postgres://10.0.0.5:5432/postgres","api_url":"http://h","state":"running"})",
        "patroni@/service", "|demo/0", "10.0.0.5:5432");
    row("Patroni elsewhere, v2", "db/batman/members/pg0",
        R"({"conn_url":"postgres://10.0.0.5:5432/postgres","api_url":"http://h","state":"running"})",
        "patroni@/db", "|batman", "10.0.0.5:5432", Api::V2);
    row("PD", "/ms/7000/tso/registry/http://127.0.0.1:3379",
        R"({"name":"tso-0","service-addr":"http://127.0.0.1:3379","version":"v8"})", "pd-ms@/ms",
        "7000|tso", "127.0.0.1:3379");
    row("TiDB", "/topology/tidb/[::1]:4000/info", R"({"version":"8.0.11-TiDB","git_hash":"x"})",
        "tidb-topology@/topology", "|tidb", "[::1]:4000");
    row("Milvus", "my-release/meta/session/querynode-4",
        R"({"ServerID":4,"ServerName":"querynode","Address":"10.0.0.5:21123","Version":"2.4.0"})",
        "milvus@my-release/meta", "|querynode", "10.0.0.5:21123");
    row("Milvus, the only one", "by-dev/meta/session/rootcoord",
        R"({"ServerID":1,"ServerName":"rootcoord","Address":"10.0.0.5:53100","Exclusive":true})",
        "milvus@by-dev/meta", "|rootcoord", "10.0.0.5:53100");
    row("tRPC", " trpc/registry/services/trpc.test.Greeter/10.0.0.5-8000-4242",
        R"({"name":"trpc.test.Greeter","id":"10.0.0.5-8000-4242","address":"10.0.0.5:8000",)"
        R"("metadata":null,"weight":100})",
        "trpc@ trpc/registry/services", "|trpc.test.Greeter", "10.0.0.5:8000");
    row("Pitaya", "pitaya/servers/room/4f2a",
        R"({"id":"4f2a","type":"room","metadata":{},"frontend":false,"hostname":"node-1"})",
        "pitaya@pitaya/servers", "|room", "node-1");
    row("ShenYu", "/shenyu/register/instance/gateway/10.0.0.5:9195",
        R"({"appName":"gateway","host":"10.0.0.5","port":9195})",
        "shenyu@/shenyu/register/instance", "|gateway", "10.0.0.5:9195");
    row("Seata", "registry-seata-default-10.0.0.5:8091", "10.0.0.5:8091", "seata@", "|default",
        "10.0.0.5:8091");
    row("Seata, dashes and IPv6", "registry-seata-eu-west-1-2001:db8:0:0:0:0:0:1:8091",
        "2001:db8:0:0:0:0:0:1:8091", "seata@", "|eu-west-1", "2001:db8:0:0:0:0:0:1:8091");
    row("DolphinScheduler 3.2", "dolphinscheduler/nodes/alert-server/10.0.0.5:50052",
        R"({"startupTime":1700000000000,"reportTime":1700000010000,"serverStatus":"NORMAL",)"
        R"("host":"10.0.0.5","port":50052})",
        "dolphinscheduler@dolphinscheduler", "|alert-server", "10.0.0.5:50052");
    row("DolphinScheduler 3.1.0 elsewhere", "/jobs/nodes/worker/default/ds-0:1234",
        R"({"startupTime":1700000000000,"reportTime":1700000010000,"serverStatus":0})",
        "dolphinscheduler@/jobs", "|worker/default", "ds-0:1234");
    row("Dynamo", "v1/instances/dynamo/backend/generate/694d9a1b2c",
        R"({"type":"Endpoint","component":"backend","endpoint":"generate","namespace":"dynamo",)"
        R"("instance_id":452345674540,"transport":{"nats_tcp":"x"}})",
        "dynamo@v1/instances", "dynamo|backend", "");
    row("Vulcand", "/vulcand/backends/b1/servers/srv1", R"({"Id":"srv1","URL":"http://h:5000"})",
        "vulcand@/vulcand", "|b1", "h:5000");
    row("Traefik", "traefik/http/services/web/loadbalancer/servers/0/url", "http://127.0.0.1:8080",
        "traefik@traefik", "|web", "127.0.0.1:8080");
    row("Traefik, other spellings", "traefik/HTTP/services/web/loadBalancer/servers/blue/URL",
        "http://127.0.0.1:8080", "traefik@traefik", "|web", "127.0.0.1:8080");
    row("Moleculer in a namespace", "moleculer-dev/discovery/info/n1",
        R"({"sender":"n1","ipList":["10.0.0.5"],"port":7,"services":[{"fullName":"$node"},)"
        R"({"fullName":"v2.posts"},{"fullName":"math"}]})",
        "moleculer@moleculer-dev", "|math,v2.posts", "10.0.0.5:7");
    row("Traefik, TCP", "traefik/tcp/services/db/loadbalancer/servers/0/address", "10.0.0.5:5432",
        "traefik-tcp@traefik", "|db", "10.0.0.5:5432");
    row("Traefik 1", "/traefik/backends/web/servers/s1/url", "http://10.0.0.5:80",
        "traefik-1@/traefik", "|web", "10.0.0.5:80");
}

void TestCaptures::isFoundAndRead()
{
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QFETCH(Api, api);
    QFETCH(qint64, lease);
    const Entry entry{.key = key, .value = value, .lease = lease};
    const QList<CandidatePtr> candidates = candidatesFor({entry}, api);
    QCOMPARE(candidates.size(), 1);
    const FoundRegistry &found = candidates.first()->found;
    QTEST(found.layout + u'@' + found.root, "registry");
    ConnectionString connection = *ConnectionString::parse(u"http://h?"_s + found.options());
    connection.api = api;
    const Layout &layout = layoutOf(connection); // as the user is told to open it
    QVERIFY(layout.owns(entry));
    const Instance instance = layout.decode(entry, api, {});
    QCOMPARE(instance.problem, Instance::Problem::None);
    QTEST(instance.nameSpace + u'|' + instance.service, "place");
    QTEST(instance.host, "address");
}

/// Whichever registries are shown with its own, and also when its value is broken.
void TestCaptures::hasOneOwner()
{
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QFETCH(Api, api);
    QFETCH(qint64, lease);
    const Entry entry{.key = key, .value = value, .lease = lease};
    const RegistryId own = candidatesFor({entry}, api).constFirst()->found.id();
    QSet<RegistryId> all{own, {api, u"native"_s}};
    for (const LayoutDescription &each : describedLayouts()) {
        if (each.api.value_or(api) != api)
            continue;
        const QStringList roots = each.usualRoots() + QStringList{QString(), u"/"_s};
        for (const QString &root : roots)
            all += FoundRegistry{.layout = each.name, .root = root, .api = api}.id();
    }
    const auto owners = [&](const Entry &owned) {
        QStringList names;
        for (const RegistryId id : std::as_const(all)) {
            const Layout &layout = layoutOf(connectionFor(id, ConnectionString()));
            if (key.startsWith(layout.prefix({})) && layout.owns(owned))
                names += id.toString();
        }
        return names;
    };
    QCOMPARE(owners(entry), QStringList{own.toString()});
    QVERIFY(owners({.key = key, .value = "{oops"}).size() <= 1);
}

void TestCaptures::isNobodys_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    const auto row = [](const char *key, const char *value) {
        QTest::newRow(key) << QString::fromUtf8(key) << QByteArray(value);
    };
    row("/app/config/db", R"({"host":"db1","port":5432})");
    row("/app/config/redis", R"({"Addr":"redis:6379","DB":1})");
    row("/app/config/cache", R"({"addr":"redis:6379"})");
    row("election/scheduler/7587868", "127.0.0.1:80");
    row("/app/counter", "17");
    row("/app/users/7", R"({"id":"7","name":"Ada"})");
    row("/app/urls/home", "http://example.org/");
    row("leader/7587868", "candidate-1");
    row("by-dev/meta/session/id", "5");
    row("dolphinscheduler/nodes/master", "");
    row("dolphinscheduler/nodes/failover-finish-nodes/10.0.0.5:5678-unknown-unknown", "17");
    row("cache-eu-10.0.0.5:6379", "10.0.0.5:6379");
    row("/rpcx_test", "rpcx_path");
    row("/rpcx_test/Arith", "Arith");
    row("/service/batman/leader", "pg0");
    row("/topology/tidb/10.0.0.5:4000/ttl", "1700000000000000000");
    row("/skydns/config", R"({"domain":"skydns.local."})");
}

void TestCaptures::isNobodys()
{
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    const QList<CandidatePtr> candidates = candidatesFor({{.key = key, .value = value}}, Api::V3);
    QCOMPARE(candidates.isEmpty() ? QString() : candidates.first()->found.toString(), QString());
}

QTEST_GUILESS_MAIN(TestCaptures)

} // namespace CapturesTests

#include "tst_captures.moc"
