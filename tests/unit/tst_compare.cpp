// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "files.h"
#include "layout/nativelayout.h"
#include "model/compare/comparisontext.h"
#include "model/compare/sources.h"
#include "model/rows/registrytitles.h"
#include "paths.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CompareTests {

class TestCompare : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsDifferences_data();
    void findsDifferences();
    void includesAddressesInOnePlace();
    void includesAddressesThatAreMostlyShared();
    void matchesNameSpaces();
    void leavesOutSiblingsThatNoFileHas();
    void neverCallsAnIncompleteSideEqual();
    void readsReleasedExports();
    void refusesBadFiles_data();
    void refusesBadFiles();
    void showsWhereLongValuesDiffer();
    void keepsMarkdownPlain();
};

/// A line of an export.
static QByteArray native(const QString &path, int host, const QByteArray &fields = "{}")
{
    const Layout::Record record = nativeLayout()
                                      .encode({.name = path.section(u'/', -1),
                                               .nameSpace = path.section(u'/', 0, -2),
                                               .document = fields,
                                               .hostname = u"10.0.0.%1"_s.arg(host),
                                               .port = 8000 + host})
                                      .value();
    return R"({"key":)" + Json::quoted(record.key) + R"(,"document":)" + record.value + "}\n";
}

static QByteArray other(const QByteArray &layout, const QByteArray &key, const QByteArray &document,
                        const QByteArray &root = {})
{
    return R"({"layout":")" + layout + R"(","root":")" + root + R"(","key":")" + key
           + R"(","document":)" + document + "}\n";
}

static QByteArray kratos(const QByteArray &id, const QByteArray &fields,
                         const QByteArray &root = "/microservices")
{
    return other("kratos", root + "/web/" + id,
                 R"({"id":")" + id + R"(","name":"web",)" + fields + '}', root);
}

static CompareSide file(const QByteArray &lines)
{
    return parseSide(lines, u"file"_s).value();
}

static CompareSide cluster(const QString &address, const QByteArray &lines)
{
    return {.title = address, .addresses = {address}, .instances = file(lines).instances};
}

/// "web: count, fields [(instances); zone]" for each service that differs.
static QString brief(const Comparison &comparison)
{
    QStringList services;
    for (const ServiceDifference &service : comparison.services) {
        QStringList subjects;
        for (const auto lines = linesOf(service); const DifferenceLine &line : lines)
            subjects += line.subject;
        services += u"%1: %2 [%3]"_s.arg(servicePath(service.id), kindsText(service),
                                         subjects.join(u"; "_s));
    }
    return services.join(u'\n');
}

void TestCompare::findsDifferences_data()
{
    QTest::addColumn<QByteArray>("a");
    QTest::addColumn<QByteArray>("b");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const QByteArray &a, const QByteArray &b,
                        const char *expected) {
        QTest::newRow(name) << a << b << QString::fromUtf8(expected);
    };
    const auto web = [](int host, const QByteArray &fields = "{}") {
        return native(u"web"_s, host, fields);
    };
    const QByteArray v1 = R"({"version":"1"})", v2 = R"({"version":"2"})";
    row("other addresses", web(1, v1), web(2, v1), "");
    row("one side", web(1), native(u"db"_s, 1),
        "db: only in B [(instances)]\nweb: only in A [(instances)]");
    row("count alone", web(1, v1), web(2, v1) + web(3, v1), "web: count [(instances)]");
    row("version", web(1, v1), web(2, v2), "web: versions [version]");
    row("rollout", web(1, v1) + web(2, v1) + web(3, v2), web(1, v1) + web(2, v2) + web(3, v2),
        "web: versions [version]");
    row("nested field", web(1, R"({"m":{"x":1,"y":2}})"), web(2, R"({"m":{"y":3,"x":1}})"),
        "web: fields [m.y]");
    row("absent field", web(1, R"({"x":1})"), web(2), "web: fields [x]");
    row("type", web(1, R"({"x":1})"), web(2, R"({"x":"1"})"), "web: fields [x]");
    row("spelling", web(1, R"({"\u0078":["\u003c"],"m":null})"), web(2, R"({"m":{},"x":["<"]})"),
        "");
    row("dotted name", web(1, R"({"m.x":1,"m":{"x":2}})"), web(2, R"({"m.x":3,"m":{"x":2}})"),
        "web: fields [m.x]");
    row("own address", web(1, R"({"check":"http://10.0.0.1:81/ok"})"),
        web(2, R"({"check":"http://10.0.0.2:82/ok"})"), "");
    row("path beside it", web(1, R"({"check":"http://10.0.0.1:81/ok"})"),
        web(2, R"({"check":"http://10.0.0.2:82/up"})"), "web: fields [check]");
    row("longer address", web(1, R"({"peer":"10.0.0.15"})"), web(2, R"({"peer":"10.0.0.25"})"),
        "web: fields [peer]");
    row("combination", web(1, R"({"x":1,"y":1})") + web(2, R"({"x":2,"y":2})"),
        web(1, R"({"x":1,"y":2})") + web(2, R"({"x":2,"y":1})"), "web: fields [x + y]");
    const QByteArray grpc = R"("endpoints":["grpc://10.0.0.1:1"])";
    row("Kratos IDs", kratos("a", grpc), kratos("b", R"("endpoints":["grpc://10.0.0.2:2"])"), "");
    row("protocol", kratos("a", grpc), kratos("b", R"("endpoints":["http://10.0.0.1:1"])"),
        "Kratos/web: fields [endpoints]");
    row("drained", kratos("a", grpc), kratos("b", R"("endpoints":[])"),
        "Kratos/web: fields [(state); endpoints]");
    row("roots", kratos("a", grpc, "/staging"), kratos("b", grpc, "/prod"), "");
    row("several roots", kratos("a", grpc, "/staging") + kratos("a", grpc, "/prod"),
        kratos("b", grpc, "/prod"), "Kratos (/staging)/web: only in A [(instances)]");
    row("one name in two frameworks", web(1) + kratos("a", grpc), web(1),
        "Kratos/web: only in A [(instances)]");
    row("go-zero", other("go-zero", "web.rpc/7587", R"("10.0.0.1:1")"),
        other("go-zero", "web.rpc/7599", R"("10.0.0.2:2")"), "");
    const auto micro = [](const QByteArray &id, const QByteArray &zone) {
        return other("go-micro", "/micro/registry/web/" + id,
                     R"({"name":"web","nodes":[{"id":")" + id + R"(","address":"h)" + id
                         + R"(:1","metadata":{"zone":")" + zone + R"("}}]})");
    };
    row("go-micro", micro("a", "eu"), micro("b", "us"),
        "go-micro/web: fields [nodes.0.metadata.zone]");
    const auto patroni = [](const QByteArray &number) {
        return other("patroni", "/service/db/members/pg" + number,
                     R"({"state":"running","conn_url":"postgres://10.0.0.)" + number
                         + R"(:5432/db","api_url":"http://10.0.0.)" + number
                         + R"(:8008/patroni","xlog_location":)" + number + '}');
    };
    row("Patroni", patroni("1"), patroni("2"), "");
}

void TestCompare::findsDifferences()
{
    QFETCH(QByteArray, a);
    QFETCH(QByteArray, b);
    const Comparison comparison = compare(cluster(u"a"_s, a), cluster(u"b"_s, b));
    QVERIFY(!comparison.includesAddresses);
    QTEST(brief(comparison), "expected");
    QCOMPARE(compare(cluster(u"b"_s, b), cluster(u"a"_s, a)).isEqual(), comparison.isEqual());
    QVERIFY(compare(cluster(u"a"_s, a), cluster(u"a"_s, a)).isEqual());
    QVERIFY(!Json::fault(jsonOf(comparison)));
}

void TestCompare::includesAddressesInOnePlace()
{
    const QByteArray before = native(u"web"_s, 1, R"({"x":1})") + native(u"web"_s, 2)
                              + other("go-zero", "db.rpc/1", R"("10.0.0.9:1")");
    const QByteArray after = native(u"web"_s, 1, R"({"x":2})") + native(u"web"_s, 3)
                             + other("go-zero", "db.rpc/2", R"("10.0.0.9:1")");
    const CompareSide a = cluster(u"a"_s, before), b = cluster(u"a"_s, after);
    const Comparison comparison = compare(a, b);
    QVERIFY(comparison.includesAddresses);
    QCOMPARE(comparison.services.size(), 2);
    QCOMPARE(comparison.services[0].instances.value(0).fields,
             (QList<FieldChange>{{u"(key)"_s, R"("1")", R"("2")"}}));
    QCOMPARE(brief(comparison).section(u'\n', 1),
             u"web: fields, instances [x; http://10.0.0.1:8001: x; http://10.0.0.2:8002; "
             "http://10.0.0.3:8003]"_s);
    QCOMPARE(brief(compare(a, b, {.includesAddresses = false})), u"web: fields [x]"_s);
    QVERIFY(compare(a, b, {.includesAddresses = false, .ignoredFields = {u"x"_s}}).isEqual());
    QCOMPARE(compare(a, b, {.ignoredFields = {u"x"_s, u"verison"_s}}).notes,
             QStringList{u"No instance has the ignored field verison. Check its name."_s});
    QCOMPARE(brief(compare(a, cluster(u"b"_s, after), {.includesAddresses = true})),
             brief(comparison));
}

void TestCompare::includesAddressesThatAreMostlyShared()
{
    const auto side = [](const QByteArray &id, int cart, int web = 1) {
        return cluster(QString::fromLatin1(id),
                       native(u"web"_s, web) + native(u"cart"_s, cart)
                           + other("go-zero", "db.rpc/" + id, R"("10.0.0.9:1")"));
    };
    QCOMPARE(brief(compare(side("1", 2), side("2", 3))),
             u"cart: instances [http://10.0.0.2:8002; http://10.0.0.3:8003]"_s);
    QVERIFY(compare(side("1", 2), side("2", 2)).isEqual());
    QVERIFY(compare(side("1", 2), side("2", 3, 4)).isEqual());
    QVERIFY(compare(side("1", 2), side("2", 3), {.includesAddresses = false}).isEqual());
}

void TestCompare::matchesNameSpaces()
{
    const QByteArray staging = native(u"staging/web"_s, 1) + native(u"staging/eu/db"_s, 2);
    const QByteArray prod = native(u"prod/web"_s, 3) + native(u"prod/eu/db"_s, 4);
    const CompareSide all = cluster(u"a"_s, staging + prod + native(u"production/web"_s, 5));
    const CompareSide inProd = narrowed(all, {.nameSpace = u"prod"_s});
    for (const CompareSide &a : {narrowed(all, {.nameSpace = u"staging"_s}), file(staging),
                                 file(prod), file(staging + prod)}) {
        QCOMPARE(summaryText(compare(a, inProd)), u"No differences. Services compared: 2."_s);
        QVERIFY(compare(inProd, a).isEqual());
    }
    const Comparison files = compare(file(staging), file(prod));
    QVERIFY(files.isEqual());
    QCOMPARE(files.titles[0], u"file, namespace staging"_s);
    QCOMPARE(brief(compare(file(prod), file(native(u"prod/eu/db"_s, 4)))),
             u"prod/web: only in A [(instances)]"_s);
    QCOMPARE(scopesOf(all).size(), 5);
}

void TestCompare::leavesOutSiblingsThatNoFileHas()
{
    const QByteArray line = other("traefik", "traefik/http/services/web/loadbalancer/servers/0/url",
                                  R"("http://10.0.0.1:80")");
    CompareSide weighted = cluster(u"a"_s, line);
    Instance instance = *weighted.instances.constFirst();
    instance.siblings = R"({"weight":5})";
    weighted.instances = {std::make_shared<const Instance>(instance)};
    QVERIFY(brief(compare(weighted, cluster(u"b"_s, line))).endsWith("[weight]"_L1));
    const Comparison withFile = compare(weighted, file(line));
    QVERIFY(withFile.isEqual());
    QCOMPARE(withFile.notes.size(), 1);
}

void TestCompare::neverCallsAnIncompleteSideEqual()
{
    const CompareSide whole = cluster(u"a"_s, native(u"web"_s, 1));
    CompareSide stale = whole;
    stale.gaps += u"It is stale."_s;
    const CompareSide mistyped = narrowed(whole, {.nameSpace = u"shpo"_s});
    const Instance &instance = *whole.instances.constFirst();
    const CompareSide cut = file(R"({"header":{"revision":1},"more":true,"kvs":[{"key":")"
                                 + instance.key.toUtf8().toBase64() + R"(","value":")"
                                 + instance.document.toBase64() + R"("}]})");
    for (const Comparison &each :
         {compare(whole, stale), compare(cut, whole), compare(mistyped, mistyped)}) {
        QVERIFY(each.services.isEmpty());
        QVERIFY(!each.isEqual());
        QVERIFY(!markdownOf(each).contains("No differences"_L1));
        QVERIFY(markdownOf(each).contains(gapTexts(each).constFirst()));
    }
}

void TestCompare::readsReleasedExports()
{
    const CompareSide a = file(bytesInFile(sourcePath("tests/compat/056c473/export.jsonl")));
    const CompareSide b = file(bytesInFile(sourcePath("tests/compat/056c473/export-kratos.jsonl")));
    QCOMPARE(brief(compare(a, b)), u"Kratos/mail: only in B [(instances)]\n"
                                   "shop/mail: only in A [(instances)]\n"
                                   "shop/orders: only in A [(instances)]"_s);
    QCOMPARE(versionsText(compare(a, b).services.constLast().versions[0]), u"2.14.1 (2)"_s);
    QByteArrayList documents; // as list --json prints them
    for (const PackedInstancePtr &each : a.instances)
        documents += each->document();
    QVERIFY(compare(file('[' + documents.join(',') + ']'), narrowed(a, {.nameSpace = u"shop"_s}),
                    {.includesAddresses = true})
                .isEqual());
}

void TestCompare::refusesBadFiles_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("message");
    const QByteArray line = native(u"web"_s, 1);
    QTest::newRow("empty") << QByteArray() << u"file contains no instances"_s;
    QTest::newRow("cut") << QByteArray(line + line.first(30)) << u"file: line 2: invalid JSON"_s;
    QTest::newRow("layout") << other("none", "a/b", "{}") << u"line 1: Unknown layout none"_s;
    QTest::newRow("CSV") << "name,url\n"_ba << u"invalid JSON"_s;
}

void TestCompare::refusesBadFiles()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, message);
    const Result<CompareSide> side = parseSide(text, u"file"_s);
    QVERIFY(!side);
    QVERIFY2(side.error().message().contains(message), qPrintable(side.error().message()));
}

void TestCompare::showsWhereLongValuesDiffer()
{
    const auto side = [](const QByteArray &end) {
        return file(native(u"web"_s, 1, R"({"x":")" + QByteArray(5000, 'x') + end + R"("})"));
    };
    const DifferenceLine line =
        linesOf(compare(side("one"), side("two")).services.constFirst()).constFirst();
    QVERIFY(line.values[0].contains("one"_L1) && line.values[1].contains("two"_L1));
    QVERIFY(line.values[0].size() < 100);
}

void TestCompare::keepsMarkdownPlain()
{
    const QString markdown = markdownOf(compare(
        file(native(u"web"_s, 1, R"({"a|b":"<img>[x]\u202e"})")), file(native(u"web"_s, 1))));
    QVERIFY2(
        markdown.contains(u"| web | a\\|b | \"\\<img\\>\\[x\\]\ufffd\" (1) | (absent) (1) |"_s),
        qPrintable(markdown));
    const QString link = markdownOf(
        compare(file(native(u"web"_s, 1, R"({"a":"http://x.test"})")), file(native(u"web"_s, 1))));
    QVERIFY2(link.contains(u"http\\://x.test"_s), qPrintable(link));
}

QTEST_GUILESS_MAIN(TestCompare)

} // namespace CompareTests

#include "tst_compare.moc"
