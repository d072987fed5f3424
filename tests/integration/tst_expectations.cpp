// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "model/session/session.h"
#include "model/transfer/importrecords.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ExpectationsTests {

/// The file of expected services, in each command that reads it.
class TestExpectations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reportsFaults_data();
    void reportsFaults();
    void limitsItsEntries();
    void judges();
    void printsAmbiguousNames();
    void followsTheSavedConnection();
    void watchReloads();
    void reportsWhatAHiddenRegistryMayHold();
};

static bool expectServices(const CommandFixture &f, QByteArray entries)
{
    entries = "{'version':1,'services':[\n" + entries + "]}";
    return saveFile(f.data.filePath(u"e.json"_s), entries.replace('\'', '"')).isEmpty();
}

/// "layout/namespace/name state expected" for each service, sorted.
static QString verdicts(const CommandFixture &f, const QByteArray &options = {})
{
    QStringList lines;
    const QJsonArray all =
        QJsonDocument::fromJson(f.command("status --json --expect e.json" + options)->run().output)
            .array();
    for (const auto &value : all) {
        const QVariantMap each = value.toObject().toVariantMap();
        lines +=
            u"%1/%2/%3 %4 %5"_s.arg(each[u"layout"_s].toString(), each[u"namespace"_s].toString(),
                                    each[u"name"_s].toString(), each[u"state"_s].toString(),
                                    each[u"expected"_s].toString());
    }
    lines.sort();
    return lines.join(u", ");
}

void TestExpectations::reportsFaults_data()
{
    QTest::addColumn<QString>("message");
    QTest::newRow("{'name':'a','minimum':2}") << u"2:13: unknown field minimum"_s;
    QTest::newRow("{'name':'a','min':0}") << u"2:19: expected an integer"_s;
    QTest::newRow("{'name':'a','min':2,'optional':true}") << u"2:1: an optional"_s;
    QTest::newRow("{'name':'a','optional':'no'}") << u"2:24: expected true"_s;
    QTest::newRow("{'name':'a'},{'name':'a'}") << u"2:14: a is listed twice"_s;
    QTest::newRow("{'name':'a','layout':'kratoz'}") << u"2:22:"_s;
    QTest::newRow("{'min':1}") << u"2:1: the required field name"_s;
    QTest::newRow("{name:'a'}") << u"2:2: invalid JSON"_s;
    QTest::newRow("],'version':2,'x':[") << u"2:13: this version"_s;
}

void TestExpectations::reportsFaults()
{
    QFETCH(QString, message);
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(expectServices(f, QTest::currentDataTag()));
    QVERIFY2(f.run("status --expect e.json") == 2
                 && f.printed.contains(QByteArray("e.json:" + message.toUtf8())),
             f.printed);
}

void TestExpectations::limitsItsEntries()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const auto entries = [](int count, const QByteArray &form) {
        QByteArrayList all;
        for (int i = 0; i < count; ++i)
            all += QByteArray(form).replace('#', QByteArray::number(i));
        return all.join(",\n");
    };
    const auto isRefused = [&f](const QByteArray &content, const char *message) {
        return expectServices(f, content) && f.run("status --expect e.json") == 2
               && f.printed.contains(message);
    };
    const QByteArray most = entries(10'000, "{'name':'s#','optional':true}");
    QVERIFY(expectServices(f, most) && f.putService("s1", 1));
    QVERIFY2(f.run("status --expect e.json") == 0, f.printed);
    QVERIFY(isRefused(entries(10'001, "{'name':'s#'}"), "e.json:10002:1: more than 10000"));
    QVERIFY(isRefused(most + "],'optional':['a*'", "more than 10000"));
    QVERIFY(isRefused("],'optional':[" + entries(10'001, "'s#*'"), "more than 10000"));
    const QByteArray path = "a/"_ba.repeated(3000);
    QVERIFY(isRefused("{'name':'a','namespace':'" + path + "'}", "e.json:2:25: longer than"));
    QVERIFY(isRefused("],'optional':['" + path + '\'', "longer than"));
}

void TestExpectations::judges()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("job", 2));
    QVERIFY(f.etcd.remove(Api::V3, u"/microservices/job/2"_s));
    QCOMPARE(f.run("expect pay --min 1"), 0);
    QVERIFY(expectServices(f, "{'name':'pay','min':3},{'name':'job','optional':true},{'name':'"
                              "never'},{'name':'rpc','layout':'go-zero'}"));
    const QString kratos = u"kratos//never down 1, kratos//pay degraded 3"_s;
    QCOMPARE(verdicts(f), "go-zero//rpc down 1, "_L1 + kratos);
    QCOMPARE(verdicts(f, " --layout kratos"), kratos);
    QVERIFY2(f.run("doctor --expect e.json") == 1 && f.printed.contains("Kratos/never"), f.printed);
    QVERIFY2(f.printed.contains("minimum 3") && f.printed.contains("go-zero/rpc"), f.printed);
    QCOMPARE(f.run("status pay"), 0); // the file left nothing behind
}

void TestExpectations::printsAmbiguousNames()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("pay", 2));
    for (const QString &path : {u"/?api=v3"_s, u"/shop?api=v3"_s})
        QCOMPARE(Cli({u"-e"_s, f.etcd.connectionString(path), u"join"_s, u"pay"_s, u"--no-ttl"_s})
                     .run()
                     .status(),
                 0);
    QVERIFY(expectServices(f, "{'name':'job','optional':true},{'name':'pay'}"));
    QVERIFY2(f.run("status --expect e.json") == 1
                 && f.printed.contains("e.json:2:32: pay could mean"),
             f.printed);
    QCOMPARE(f.run("expect --print"), 0);
    QCOMPARE(saveFile(f.data.filePath(u"e.json"_s), f.printed), QString());
    QCOMPARE(f.run("status --expect e.json"), 0);
    QVERIFY(f.etcd.remove(Api::V3, u"/microservices/pay/1"_s)
            && f.etcd.remove(Api::V3, u"/microservices/pay/2"_s) && f.put("other", "")
            && RawKeys::compact(f.etcd));
    QCOMPARE(verdicts(f),
             u"kratos//pay down 2, native//pay healthy 1, native/shop/pay healthy 1"_s);
}

void TestExpectations::followsTheSavedConnection()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && expectServices(f, "{'name':'never'}"));
    const QDir folder = QFileInfo(Profiles::defaultFile()).dir();
    QCOMPARE(
        Profiles().save({.name = u"p"_s,
                         .connection = f.etcd.connectionString(),
                         .expectations = folder.relativeFilePath(f.data.filePath(u"e.json"_s))}),
        QString());
    QVERIFY(Cli({u"--profile=p"_s, u"status"_s}).run().output.contains("never"));
    QVERIFY(QFile::remove(f.data.filePath(u"e.json"_s)));
    QCOMPARE(Cli({u"--profile=p"_s, u"status"_s}).run().status(), 2);
    QCOMPARE(Cli({u"--profile=p"_s, u"members"_s}).run().status(), 0);
}

void TestExpectations::watchReloads()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && expectServices(f, "{'name':'pay','min':2}"));
    const auto watch = f.command("watch --json --expect e.json");
    QByteArray &output = watch->output;
    QVERIFY2(watch->startAndRead(1) && output.contains("below-minimum"), output);
    QVERIFY(expectServices(f, "{"));
    QTRY_VERIFY(watch->errorSoFar().contains("e.json:2:2"));
    QCOMPARE(watch->readAll(), QByteArray());
    QVERIFY(f.putService("pay", 2));
    QTRY_VERIFY2((output += watch->readAll()).contains("healthy"), output);
    QVERIFY(expectServices(f, "{'name':'never'}"));
    QTRY_VERIFY2((output += watch->readAll()).contains("absent"), output);
    const auto imported = parseImport(output);
    QVERIFY2(imported && imported->records.size() == 1, output);
}

void TestExpectations::reportsWhatAHiddenRegistryMayHold()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1)
            && expectServices(f, "{'name':'pay'},{'name':'never'},{'name':'job','optional':true}"));
    Session session(*ConnectionString::parse(f.etcd.connectionString(u"?api=v3"_s)));
    session.health().setExpectations({f.data.filePath(u"e.json"_s), session.connection()});
    session.start();
    QTRY_COMPARE(session.counts().downServices, 1);

    const RegistryId other(Api::V3, u"go-zero"_s, {});
    session.registries().setShown(other, true);
    QTRY_VERIFY(session.isComplete());
    session.registries().setShown(other, false);
    QTRY_VERIFY(session.errors().value(0).endsWith("hidden or unreadable registry: never."_L1));
    session.registries().setShown(other, true);
    QTRY_COMPARE(session.errors(), QStringList());
    QTRY_COMPARE(session.counts().downServices, 1);
}

QTEST_GUILESS_MAIN(TestExpectations)

} // namespace ExpectationsTests

#include "tst_expectations.moc"
