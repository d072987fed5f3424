// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "isolatedtest.h"
#include "layout/addresschange.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "testmain.h"

#include <QDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace AddressChangeTests {

/// How the fields and the key of an entry follow an edited address.
class TestAddressChange : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() {} // all tests share the layout of initTestCase()
    void cleanupTestCase();
    void followsInNativeDocuments_data();
    void followsInNativeDocuments();
    void followsInOtherLayouts_data();
    void followsInOtherLayouts();
    void keepsOtherBytes();
    void locatesAFaultAsTyped();
};

QByteArray json(QByteArray text)
{
    return text.replace('\'', '"');
}

Instance entry(const QString &layout, const QString &key, const QByteArray &value)
{
    return layoutOf(RegistryId(Api::V3, layout)).decode({key, json(value), 1, 2}, Api::V3, {});
}

Instance nativeEntry(const QByteArray &value)
{
    const Layout &layout = layoutOf(RegistryId(Api::V3, u"native"_s));
    return entry(u"native"_s, layout.encode({.name = u"db"_s, .document = json(value)})->key,
                 value);
}

/// `changes`: PATH=TEXT or PATH:=JSON, separated by spaces.
QByteArray edited(Instance instance, const QString &changes)
{
    for (const QStringList all = changes.split(u' '); const QString &change : all) {
        QString path = change.section(u'=', 0, 0);
        const bool isJson = path.endsWith(u':');
        path.chop(isJson ? 1 : 0);
        instance = withValue(
            instance, withTypedField(instance, path, change.section(u'=', 1), isJson).value());
    }
    return instance.document;
}

/// `expected` is the completed value, or "!" and a part of the refusal.
void check(Instance seen, const QString &changes, const QByteArray &expected, bool moves)
{
    const QByteArray value = edited(seen, changes);
    const ConsistentEdit edit = consistentEdit(seen, value, false);
    const QString message = edit.fault.value_or(ValueFault()).message;
    QVERIFY2(!message.contains("hunter2"_L1), qPrintable(message));
    if (expected.startsWith('!')) {
        QVERIFY2(message.contains(QString::fromUtf8(expected.mid(1))), qPrintable(message));
        return;
    }
    QCOMPARE(message, QString());
    QCOMPARE(edit.result.document, json(expected));
    QCOMPARE(edit.result.key != seen.key, moves);
    QCOMPARE(edit.result.problem, Instance::Problem::None);
    QCOMPARE(edit.followingFields.isEmpty(), value == edit.result.document);

    const bool needsMore = moves || !edit.followingFields.isEmpty();
    QCOMPARE(checkExactValue(seen, value).has_value(), needsMore);
    seen.hasTtl = true;
    QCOMPARE(consistentEdit(seen, value, false).fault.has_value(), needsMore);
    QCOMPARE(consistentEdit(seen, value, true).result.document, edit.result.document);
}

void TestAddressChange::initTestCase()
{
    IsolatedTest::init();
    QVERIFY(QDir().mkpath(userLayoutFolder()));
    QCOMPARE(
        saveFile(userLayoutFolder() + "/fleet.json"_L1,
                 json("{'name':'fleet','root':'/fleet','key':'{service}/{host}_{port}',"
                      "'address':'auto','permanent':true,'write':{'id':'{service}-{host}-{port}',"
                      "'host':'{host}','port':'{port}','admin':'http://{host}:9/',"
                      "'node':'{host}'}}")),
        QString());
    reloadLayouts();
    QCOMPARE(layoutFileErrors(), QStringList());
}

void TestAddressChange::cleanupTestCase()
{
    QFile::remove(userLayoutFolder() + "/fleet.json"_L1);
    reloadLayouts();
}

void TestAddressChange::followsInNativeDocuments_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QString>("changes");
    QTest::addColumn<QByteArray>("expected");
    QTest::addColumn<bool>("moves");
    const auto doc = [](const QByteArray &port, const QByteArray &hostname, const QByteArray &host,
                        const QByteArray &url, const QByteArray &more = {}) -> QByteArray {
        return "{'name':'db','hostname':'" + hostname + "','host':'" + host + "','url':'" + url
               + '\'' + more + (port.isEmpty() ? port : QByteArray(",'port':" + port)) + '}';
    };
    const auto row = [](const char *name, const QByteArray &before, const char *changes,
                        const QByteArray &expected, bool moves = true) {
        QTest::newRow(name) << before << QString::fromUtf8(changes) << expected << moves;
    };
    const QByteArray plain = doc("1", "a", "a:1", "http://a:1");
    const QByteArray moved = doc("2", "b", "b:2", "http://b:2");
    row("port", plain, "port=2", doc("2", "a", "a:2", "http://a:2"));
    row("hostname", plain, "hostname=b", doc("1", "b", "b:1", "http://b:1"));
    row("host", plain, "host=b:2", moved);
    row("url", plain, "url=http://b:2", moved);
    row("hostname with a port", plain, "hostname=b:2", moved);
    row("hostname with a line end", plain, "hostname=b\n", doc("1", "b", "b:1", "http://b:1"));
    row("nested protocol", doc("1", "a", "a:1", "jdbc:pg://a:1"), "hostname=b",
        doc("1", "b", "b:1", "jdbc:pg://b:1"));
    row("socket", plain, "url=unix:///run/a", doc("1", "a", "a:1", "unix:///run/a"));
    row("not the host", doc("1", "Agent <7>", "a:1", "http://a:1"), "hostname=Agent<8>",
        doc("1", "Agent<8>", "a:1", "http://a:1"), false);
    row("both parts", plain, "hostname=b port=2", moved);
    row("agreeing", plain, "url=http://b:2 port=2", moved);
    row("path alone", plain, "url=http://a:1/x", doc("1", "a", "a:1", "http://a:1/x"));
    row("login and path", doc("1", "a", "a:1", "pg://a:hunter2@a:1/a:1?a=1"), "host=b:2",
        doc("2", "b", "b:2", "pg://a:hunter2@b:2/a:1?a=1"));
    row("to IPv6", plain, "hostname=::1", doc("1", "::1", "[::1]:1", "http://[::1]:1"));
    row("IPv6 port", doc("1", "::1", "[::1]:1", "http://[::1]:1"), "port=2",
        doc("2", "::1", "[::1]:2", "http://[::1]:2"));
    row("IPv6 URL", plain, "url=http://[::2]:1", doc("1", "::2", "[::2]:1", "http://[::2]:1"));
    row("string port", doc("'1'", "a", "a:1", "http://a:1"), "host=a:2",
        doc("'2'", "a", "a:2", "http://a:2"));
    row("protocol", doc("1", "a", "a:1", "http://a:1", ",'protocol':'http'"), "protocol=https",
        doc("1", "a", "a:1", "https://a:1", ",'protocol':'https'"));
    row("scheme", doc("1", "a", "a:1", "http://a:1", ",'protocol':'http'"), "url=ws://a:1",
        doc("1", "a", "a:1", "ws://a:1", ",'protocol':'ws'"));
    row("default port", plain, "url=https://a", doc("443", "a", "a:443", "https://a"));
    row("protocol with a default port", doc("80", "a", "a:80", "http://a", ",'protocol':'http'"),
        "protocol=https", doc("80", "a", "a:80", "https://a:80", ",'protocol':'https'"));
    row("not the scheme", doc("1", "a", "a:1", "http://a:1", ",'protocol':'HTTP/1'"),
        "protocol=HTTP/2", doc("1", "a", "a:1", "http://a:1", ",'protocol':'HTTP/2'"), false);
    row("not the port", doc("[1,3]", "a", "a:1", "http://a:1"), "url=http://a:2",
        doc("[1,3]", "a", "a:2", "http://a:2"));
    const QByteArray portless = doc("", "a", "a", "http://a");
    row("no port", portless, "hostname=b", doc("", "b", "b", "http://b"));
    row("no port, https", portless, "url=https://a", doc("", "a", "a", "https://a"));
    row("first port", portless, "port:=2", doc("2", "a", "a:2", "http://a:2"));
    row("first port in url", portless, "url=http://a:2", doc("2", "a", "a:2", "http://a:2"));
    row("stated default", portless, "port:=80", doc("80", "a", "a", "http://a"), false);

    const QByteArray broken = doc("2", "a", "a:1", "http://a:1");
    row("repair the port", broken, "port=1", plain, false);
    row("repair the url", broken, "url=http://a:2", doc("2", "a", "a:2", "http://a:2"));
    row("third port", broken, "port=3", doc("3", "a", "a:3", "http://a:3"));
    row("unrelated", broken, "zone=x", broken.chopped(1) + ",'zone':'x'}", false);
    row("half a repair", doc("2", "b", "a:1", "http://a:1"), "port=1",
        doc("1", "b", "a:1", "http://a:1"), false);
    row("still contradictory", broken, "hostname=b", "!url would disagree");

    row("disagreeing", plain, "port=2 url=pg://a:hunter2@a:3", "!port and url would disagree");
    row("disagreeing hosts", plain, "hostname=b host=c:1", "!hostname and host would disagree");
    for (const char *change : {"port=0", "port=65536", "port=-1", "port=1.5", "port:=\"x\"",
                               "host=a:", "url=http://a:99999"})
        row(change, plain, change, "!Invalid port");
    for (const char *change : {"hostname=", "hostname=a/b", "hostname=a:x", "hostname=10.0.0.300",
                               "host=::1:1", "url=http://:1"})
        row(change, plain, change, "!invalid host");
    row("no URL", plain, "url=a:2", "!must be a URL");
    row("lost port", plain, "host=b", "!host has no port");
    row("name", plain, "name=x", "!derived from name");
    row("name and port", plain, "name=x port=2", "!derived from name");
}

void TestAddressChange::followsInNativeDocuments()
{
    QFETCH(QByteArray, before);
    QFETCH(QString, changes);
    QFETCH(QByteArray, expected);
    QFETCH(bool, moves);
    check(nativeEntry(before), changes, expected, moves);
}

void TestAddressChange::followsInOtherLayouts_data()
{
    QTest::addColumn<Instance>("seen");
    QTest::addColumn<QString>("changes");
    QTest::addColumn<QByteArray>("expected");
    QTest::addColumn<QString>("key"); // empty: it stays
    const auto row = [](const char *name, const Instance &seen, const char *changes,
                        const char *expected, const char *key = "") {
        QTest::newRow(name) << seen << QString::fromUtf8(changes) << QByteArray(expected)
                            << QString::fromUtf8(key);
    };
    const Instance kitex = entry(u"kitex"_s, u"kitex/registry-etcd/web/a:1"_s,
                                 "{'network':'tcp','address':'a:1','weight':1}");
    row("kitex", kitex, "address=b:2", "{'network':'tcp','address':'b:2','weight':1}",
        "kitex/registry-etcd/web/b:2");
    row("kitex weight", kitex, "weight=2", "{'network':'tcp','address':'a:1','weight':2}");
    row("kitex without a port", kitex, "address=b", "!has no port");
    row("kitex with a path", kitex, "address=b:2/x", "!must match the key");
    const Instance dubbo =
        entry(u"dubbo-app"_s, u"/services/web/a:1"_s,
              R"({'ID':'a:1','ServiceName':'web','Host':'a','Port':1,'Tag':'a',)"
              R"('Metadata':{'dubbo.endpoints':'[{\'port\':1},{\'port\':11}]'}})");
    row("dubbo", dubbo, "Port=2",
        R"({'ID':'a:2','ServiceName':'web','Host':'a','Port':2,'Tag':'a',)"
        R"('Metadata':{'dubbo.endpoints':'[{\'port\':2},{\'port\':11}]'}})",
        "/services/web/a:2");
    row("dubbo repair",
        entry(u"dubbo-app"_s, u"/services/web/a:1"_s, "{'serviceName':'web','host':'b','port':1}"),
        "host=a", "{'serviceName':'web','host':'a','port':1}");
    const Instance kratos = entry(u"kratos"_s, u"/microservices/web/a:1"_s,
                                  "{'id':'a:1','name':'web','endpoints':['grpc://a:1']}");
    row("kratos", kratos, "endpoints.0=grpc://b",
        "{'id':'a:1','name':'web','endpoints':['grpc://b']}");
    row("kratos drain", kratos, "endpoints:=[]", "{'id':'a:1','name':'web','endpoints':[]}");
    const Instance dns = entry(u"skydns"_s, u"/skydns/test/web/x1"_s, "{'host':'a','port':1}");
    row("skydns", dns, "host=b", "{'host':'b','port':1}");
    row("skydns drain", dns, "host=", "{'host':'','port':1}");
    row("etcd-naming", entry(u"etcd-naming"_s, u"web/a:1"_s, "{'Op':0,'Addr':'a:1'}"), "Addr=b:2",
        "{'Op':0,'Addr':'b:2'}");
    const Instance fleet =
        entry(u"fleet"_s, u"/fleet/my-web/a-b_1"_s,
              "{'id':'my-web-a-b-1','host':'a-b','port':1,'admin':'http://a-b:9/','node':'n'}");
    row("custom", fleet, "host=c",
        "{'id':'my-web-c-1','host':'c','port':1,'admin':'http://c:9/','node':'n'}",
        "/fleet/my-web/c_1");
    row("custom, not a copy", fleet, "node=m id=x",
        "{'id':'x','host':'a-b','port':1,'admin':'http://a-b:9/','node':'m'}");
}

void TestAddressChange::followsInOtherLayouts()
{
    QFETCH(Instance, seen);
    QFETCH(QString, changes);
    QFETCH(QByteArray, expected);
    QFETCH(QString, key);
    check(seen, changes, expected, !key.isEmpty());
    if (!key.isEmpty())
        QCOMPARE(consistentEdit(seen, edited(seen, changes), false).result.key, key);
}

void TestAddressChange::keepsOtherBytes()
{
    const QByteArray before = "{ 'n' : 1.50,\n 'port': 1, 'name':'d\\u0062', 'hostname':'a',"
                              " 'url':\t'http://a:1' }\n";
    const ConsistentEdit edit =
        consistentEdit(nativeEntry(before), json(before).replace(": 1,", ": 22,"), false);
    QCOMPARE(edit.result.document, json(before).replace(": 1,", ": 22,").replace("a:1", "a:22"));
    QCOMPARE(edit.followingFields, QStringList{u"url"_s});
}

void TestAddressChange::locatesAFaultAsTyped()
{
    const Instance seen = entry(u"dubbo-app"_s, u"/services/web/a:1"_s,
                                "{'id':'a:1','serviceName':'web','host':'a','port':1,'weight':1}");
    QByteArray typed = Json::indented(edited(seen, u"host=longer weight:=true"_s));
    QCOMPARE(consistentEdit(seen, typed, false).fault.value_or(ValueFault()).offset,
             typed.indexOf("true"));
    typed = Json::indented(edited(seen, u"port=70000"_s));
    QCOMPARE(consistentEdit(seen, typed, false).fault.value_or(ValueFault()).offset,
             typed.indexOf("70000"));
    QCOMPARE(consistentEdit(seen, "{\"host\": ?"_ba, false).fault.value_or(ValueFault()).offset, 9);
}

QTEST_GUILESS_MAIN(TestAddressChange)

} // namespace AddressChangeTests

#include "tst_addresschange.moc"
