// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "cli/commands/importservices.h"
#include "layout/layouts.h"
#include "model/transfer/exportlines.h"
#include "model/transfer/importrecords.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ImportTests {

using namespace EtcdRegistry::Cli;
using Records = QList<Layout::Record>;

static Layout::Record recordOf(const Service &service)
{
    return layoutOf(connectionFor(service, {})).encode(service).value();
}

static Result<Records> imported(const QByteArray &text)
{
    const auto result = importedServices(text, {}, {});
    if (!result)
        return result.error();
    Records records;
    for (const Service &service : result->services)
        records += recordOf(service);
    return records;
}

class TestImport : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void namesTheCause_data();
    void namesTheCause();
    void replaysAWatch();
    void skipsWhatCannotBeWritten();
    void warnsThatAPermanentKeyWillExpire();
    void keepsPermanentKeysPermanent();
    void everyFormGivesTheSameKeys();
    void damagedFilesAreExplained();

private:
    /// Random instances of several layouts, in each form that `import` reads.
    static QByteArrayList formsOf(Records &records, QRandomGenerator &random);
};

void TestImport::namesTheCause_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *name, const char *text, const char *words) {
        QTest::newRow(name) << QByteArray(text) << QString::fromUtf8(words);
    };
    row("scenario", R"({"registrations": [{"name": "a"}]})", "a scenario. Run it with apply");
    row("YAML", "registrations:\n  - name: web\n", "line 1: invalid JSON");
    row("CSV", "state,service\nalive,web\n", "import reads JSON");
    row("etcdctl's text", "services/a/1\n{}\n", "etcdctl get -w json");
    row("etcdctl's text, rooted", "/microservices/a/1\n{}\n", "etcdctl get -w json");
    row("addresses", R"(["10.0.0.1:80"])", "no service name or key");
    row("table", R"([{"service":"a","url":"http://a"}])", "lines as export writes them");
    row("another layout", R"({"id":"1","name":"a","endpoints":["grpc://a:1"]})", "--layout");
    row("cut", "{\"document\":{\"name\":\"a\"}}\n{\n\"key\":", "line 2: invalid JSON");
    row("typo", "[\n{\"document\":{\"name\":\"a\"}},\n{,}]", "at line 3, column 2");
    row("base64", R"({"header":{"revision":1},"kvs":[{"key":"a/b!"}]})", "base64");
    row("outside", R"({"key":"other/a/1","document":{"name":"a"}})", "does not match");
    row("parent", R"({"key":"services/a/..","document":{"name":"a"}})", "does not match");
}

void TestImport::namesTheCause()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, words);
    const auto result = imported(text);
    QVERIFY(!result);
    QVERIFY2(result.error().message().contains(words), qPrintable(result.error().message()));
}

void TestImport::replaysAWatch()
{
    const auto event = [](const char *name, const char *key, const char *document) {
        return R"({"time":"t","event":")"_ba + name + R"(","key":"services/a/)" + key
               + R"(","document":)" + document + "}\n";
    };
    const auto records =
        imported(event("joined", "1", R"({"v":1})") + event("joined", "2", "{}")
                 + event("changed", "1", R"({"v":2})") + event("expired", "2", "{}"));
    QVERIFY(records);
    QVERIFY(*records == (Records{{u"services/a/1"_s, R"({"v":2})"}}));
}

void TestImport::skipsWhatCannotBeWritten()
{
    const auto result = importedServices(
        R"({"layout":"traefik","key":"traefik/http/services/a/loadbalancer/servers/0/url","ttl":null,"document":"http://a:1"}
           {"layout":"kratos","key":"/microservices/a/1","ttl":9,"document":{"id":7}}
           {"header":{"revision":2},"kvs":[{"key":"Y29uZmln","value":"MQ=="}],"more":true}
           {"key":"services/a/by-hand","ttl":"1m","document":{"port":1}})",
        {}, {});
    QVERIFY2(result, result ? "" : qPrintable(result.error().detail));
    QCOMPARE(result->services.size(), 1);
    QCOMPARE(result->services.first().ttl.count(), 60'000);
    const QString warnings = result->warnings.join(u'\n');
    for (const auto words :
         {"read-only layouts: 1, from line 1"_L1, "could not read: 1, from line 2"_L1,
          "known layout: 1, from line 3"_L1, "--limit"_L1, "unchanged: 1, from line 4"_L1})
        QVERIFY2(warnings.contains(words), qPrintable(warnings));
}

void TestImport::warnsThatAPermanentKeyWillExpire()
{
    const auto result =
        importedServices(R"({"ttl":null,"key":"services/a/1","document":{"url":"grpc://h:1"}})",
                         {.layout = u"kratos"_s}, {});
    QVERIFY(result);
    QVERIFY(!result->services.first().isPermanent);
    QVERIFY(result->warnings.join(u' ').contains("will expire"_L1));
}

void TestImport::keepsPermanentKeysPermanent()
{
    const auto isPermanent = [](const QByteArray &line) {
        return importedServices(line, {}, {}).value().services.constFirst().isPermanent;
    };
    const QByteArray native = R"({"key":"services/a/1","document":{"port":1})";
    QVERIFY(isPermanent(native + R"(,"ttl":null})"));
    QVERIFY(isPermanent(native + R"(,"event":"joined","permanent":true})"));
    QVERIFY(!isPermanent(native + R"(,"permanent":true,"ttl":5})"));
    QVERIFY(!isPermanent(native + R"(,"url":""})"));
    const QByteArray dns =
        R"({"layout":"skydns","key":"/skydns/a/b","document":{"host":"10.0.0.1"})";
    QVERIFY(isPermanent(dns + R"(,"url":"10.0.0.1"})")); // as 1.0.0 lists it
    QVERIFY(!isPermanent(dns + R"(,"url":"10.0.0.1","permanent":false})"));
    QVERIFY(!isPermanent(dns + '}'));
}

QByteArrayList TestImport::formsOf(Records &records, QRandomGenerator &random)
{
    const QString alphabet = u"ab {}[]\",:\\\n/ä"_s;
    QByteArrayList lines, pretty, entries;
    for (int i = random.bounded(1, 5); i > 0; --i) {
        QString note;
        for (int size = random.bounded(9); size > 0; --size)
            note += alphabet[random.bounded(alphabet.size())];
        const Service service{
            .name = u"web%1"_s.arg(i),
            .document = Json::object({{u"note"_s, Json::quoted(note)}}),
            .hostname = u"10.0.0.1"_s,
            .port = random.bounded(1, 65536),
            .layout = QStringList{u"native"_s, u"kratos"_s, u"go-zero"_s}.at(random.bounded(3))};
        const Layout::Record record = records.emplace_back(recordOf(service));
        const ConnectionString own = connectionFor(service, {});
        const Entry entry{.key = record.key, .value = record.value};
        lines += toLines({layoutOf(own).decode(entry, Api::V3, {})}, own);
        pretty += Json::indented(lines.last());
        entries += R"({"key":")" + record.key.toUtf8().toBase64() + R"(","value":")"
                   + record.value.toBase64() + R"(","lease":7})";
    }
    const QByteArray array = '[' + lines.join(',') + ']';
    const QByteArray dump = R"({"header":{"revision":1},"kvs":[)" + entries.join(',') + "]}";
    return {lines.join(),          pretty.join(), pretty.join(",\n\n"), array,
            Json::indented(array), dump,          Json::indented(dump)};
}

void TestImport::everyFormGivesTheSameKeys()
{
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 100; ++round) {
        Records records;
        for (const QByteArray &text : formsOf(records, random)) {
            const auto result = imported(text);
            QVERIFY2(result, qPrintable(result ? QString() : result.error().detail));
            QVERIFY2(*result == records, text.constData());
        }
    }
}

void TestImport::damagedFilesAreExplained()
{
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 300; ++round) {
        Records records;
        for (QByteArray text : formsOf(records, random)) {
            const qsizetype at = random.bounded(text.size());
            if (random.bounded(4) == 0)
                text.truncate(at);
            else
                text.replace(at, random.bounded(3),
                             QByteArray(1, "{}[]\",:\\\nx"[random.bounded(10)]));
            const auto result = imported(text);
            QVERIFY2(result ? result->size() <= records.size()
                            : result.error().detail.startsWith("line "_L1),
                     text.constData());
        }
    }
}

QTEST_GUILESS_MAIN(TestImport)

} // namespace ImportTests

#include "tst_import.moc"
