// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "cli.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliDiffTests {

/// The command diff, between the reference cluster and a plain etcd.
class TestCliDiff : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void comparesAnExportWithItsCluster();
    void comparesTwoClusters();
    void comparesTwoNameSpaces();
    void refusesWrongSides_data();
    void refusesWrongSides();
    void reportsAnUnreachableSide();
    void reportsAPartialSide();
    void comparesRevisions();
    void writesNothing();
    void comparesWithARecordedMoment();
    void findsAReplacedInstanceAfterAnImport();

private:
    /// The words REFERENCE and PLAIN stand for the clusters' connection strings.
    int run(const QString &words, const QByteArray &input = {});
    QJsonArray array() const { return QJsonDocument::fromJson(m_output).array(); }
    QByteArray said() const { return m_output + m_error; }

    QTemporaryDir m_home;
    ReferenceCluster m_cluster;
    EtcdCluster m_plain{{.v2 = false}};
    QByteArray m_export;
    QByteArray m_output;
    QByteArray m_error;
};

void TestCliDiff::initTestCase()
{
    qputenv("XDG_DATA_HOME", m_home.filePath(u"data"_s).toUtf8());
    qputenv("XDG_CONFIG_HOME", m_home.filePath(u"config"_s).toUtf8());
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    QVERIFY2(m_plain.start(), qPrintable(m_plain.error()));
    QVERIFY2(run(u"-e REFERENCE export --layout all"_s) == 0, m_error);
    m_export = m_output;
    QCOMPARE(saveFile(m_home.filePath(u"all.jsonl"_s), m_export), QString());
}

int TestCliDiff::run(const QString &words, const QByteArray &input)
{
    Cli cli(words.split(u' ')
                .replaceInStrings(u"REFERENCE"_s, m_cluster.connectionString())
                .replaceInStrings(u"PLAIN"_s, m_plain.endpoints().constFirst().toString()));
    cli.setWorkingDirectory(m_home.path());
    m_output = cli.run(input).output;
    m_error = cli.error;
    return cli.status();
}

void TestCliDiff::comparesAnExportWithItsCluster()
{
    QVERIFY2(run(u"-e REFERENCE diff all.jsonl now --addresses include"_s) == 0, said());
    QVERIFY2(m_output.contains("No differences. Services compared: 18."), m_output);
    QVERIFY(!said().contains(ReferenceCluster::password.data()));
    QCOMPARE(run(u"diff REFERENCE - --json"_s, m_export), 0);
    QCOMPARE(m_output, "[]\n");

    QCOMPARE(run(u"-e REFERENCE export --layout native"_s), 0);
    const QByteArray native = m_output;
    QCOMPARE(run(u"diff - REFERENCE"_s, native), 1);
    QVERIFY2(m_output.contains("only in B") && m_error.contains("--layout all"), said());
    QVERIFY2(run(u"diff - REFERENCE --layout native"_s, native) == 0, said());
    QVERIFY2(run(u"diff all.jsonl REFERENCE --layout kratos"_s) == 0, said());
    QVERIFY2(m_output.contains("Services compared: 6."), m_output);

    QByteArray older = m_export;
    older.replace(older.indexOf("v1.4.2"), 6, "v1.4.1");
    QCOMPARE(run(u"diff - REFERENCE --json"_s, older), 1);
    QCOMPARE(m_output,
             R"([{"layout":"kratos","namespace":"","name":"account","differences":["versions"],)"
             R"("a":{"instances":10,"versions":{"v1.4.1":1,"v1.4.2":9}},)"
             R"("b":{"instances":10,"versions":{"v1.4.2":10}},"fields":[{"field":"version",)"
             R"("values":[{"value":"v1.4.1","a":1,"b":0},{"value":"v1.4.2","a":9,"b":10}]}],)"
             R"("instances":[]}])"
             "\n");
    QCOMPARE(run(u"diff - REFERENCE --ignore version"_s, older), 0);
}

void TestCliDiff::comparesTwoClusters()
{
    for (const ReferenceCluster::Instance &each : m_cluster.instances()) {
        if (each.layout == "native"_L1)
            continue;
        QByteArray value = each.value;
        value.replace("127.0.0.1", "192.0.2.7");
        QVERIFY(m_plain.put(Api::V3, each.key, value, 3600));
    }
    QCOMPARE(run(u"diff REFERENCE PLAIN --json"_s), 1);
    QCOMPARE(array().size(), ReferenceCluster::servicesPerLayout);
    QCOMPARE(m_output.count(R"("layout":"native")"), ReferenceCluster::servicesPerLayout);
    QVERIFY2(run(u"diff REFERENCE PLAIN --layout kratos"_s) == 0, said());
    QCOMPARE(run(u"diff REFERENCE PLAIN --layout kratos --addresses include"_s), 1);
    QVERIFY2(m_output.contains("192.0.2.7"), m_output);

    // Both sides need the one password.
    const QString saved = ConnectionString::parse(m_cluster.connectionString())->toString();
    QCOMPARE(Profiles().save({.name = u"prod"_s, .connection = saved}), QString());
    qputenv("ETCD_REGISTRY_PASSWORD", ReferenceCluster::password.data());
    const int status = run(u"diff profile:prod "_s + saved);
    qunsetenv("ETCD_REGISTRY_PASSWORD");
    QVERIFY2(status == 0, said());
    QVERIFY2(m_output.startsWith("A: prod\n") && m_output.contains("IDs are included"), m_output);
}

void TestCliDiff::findsAReplacedInstanceAfterAnImport()
{
    EtcdCluster source, copy;
    QVERIFY(source.start() && copy.start());
    const QString a = source.connectionString(), b = copy.connectionString();
    for (const char *words : {"web -p 1", "web -p 2", "cart -p 3"})
        QCOMPARE(run(u"-e %1 join %2 -h 192.0.2.1 --no-ttl"_s.arg(a, QLatin1StringView(words))), 0);
    QCOMPARE(run(u"-e %1 export"_s.arg(a)), 0);
    QVERIFY2(run(u"-e %1 import - --write-only"_s.arg(b), QByteArray(m_output)) == 0, said());
    QVERIFY2(run(u"diff %1 %2"_s.arg(a, b)) == 0, said());
    QCOMPARE(run(u"-e %1 leave cart --yes"_s.arg(a)), 0);
    QCOMPARE(run(u"-e %1 join cart -p 3 -h 192.0.2.2 --no-ttl"_s.arg(a)), 0);
    QCOMPARE(run(u"diff %1 %2 --output names"_s.arg(a, b)), 1);
    QCOMPARE(m_output, "cart\n");
}

void TestCliDiff::comparesTwoNameSpaces()
{
    QCOMPARE(run(u"-e PLAIN/staging join web -h 192.0.2.1 -p 1 --field x=1 --no-ttl"_s), 0);
    QCOMPARE(run(u"-e PLAIN/prod join web -h 192.0.2.2 -p 2 --field x=1 --no-ttl"_s), 0);
    QVERIFY2(run(u"diff PLAIN/staging PLAIN/prod"_s) == 0, said());
    QVERIFY2(run(u"-e PLAIN diff now now --namespace staging --namespace prod"_s) == 0, said());
    QCOMPARE(run(u"-e PLAIN/staging export"_s), 0);
    QVERIFY2(run(u"diff - PLAIN/prod"_s, QByteArray(m_output)) == 0, said());
    QCOMPARE(run(u"-e PLAIN/prod join db -h 192.0.2.2 -p 3 --no-ttl"_s), 0);
    QCOMPARE(run(u"diff PLAIN/staging PLAIN/prod --output names"_s), 1);
    QCOMPARE(m_output, "db\n");
    QCOMPARE(run(u"-e PLAIN diff now now --namespace prdo"_s), 3);
}

void TestCliDiff::refusesWrongSides_data()
{
    QTest::addColumn<QString>("words");
    QTest::addColumn<QByteArray>("message");
    QTest::newRow("mistyped") << u"al.jsonl all.jsonl"_s << "There is no file al.jsonl."_ba;
    QTest::newRow("like a host") << u"all.jsonl backup-10:30"_s << "There is no file backup"_ba;
    QTest::newRow("revision") << u"rev:x now"_s << "is not a time or a revision"_ba;
    QTest::newRow("one side") << u"all.jsonl"_s << "diff needs A B"_ba;
    QTest::newRow("stdin twice") << u"- -"_s << "Only one side"_ba;
    QTest::newRow("empty") << u"all.jsonl -"_s << "B: standard input contains no instances"_ba;
    QTest::newRow("folder") << u". all.jsonl"_s << "A: Can't read ."_ba;
    QTest::newRow("profile") << u"profile:none all.jsonl"_s << "No saved connection is named"_ba;
    QTest::newRow("connection") << u"all.jsonl ftp://127.0.0.1:1"_s << "B: "_ba;
    QTest::newRow("layout") << u"all.jsonl all.jsonl --layout none"_s << "Unknown layout"_ba;
    QTest::newRow("mode") << u"all.jsonl all.jsonl --addresses no"_s << "include, ignore"_ba;
}

void TestCliDiff::refusesWrongSides()
{
    QFETCH(QString, words);
    QFETCH(QByteArray, message);
    QCOMPARE(run(u"-e PLAIN diff "_s + words), 2);
    QVERIFY2(m_error.contains(message), m_error);
    QCOMPARE(m_output, "");
}

void TestCliDiff::reportsAnUnreachableSide()
{
    QVERIFY(m_plain.kill(0));
    QCOMPARE(run(u"diff all.jsonl PLAIN?deadline=500 --json"_s), 3);
    QVERIFY2(m_error.contains("B: "), m_error);
    QCOMPARE(m_output, "");
}

void TestCliDiff::reportsAPartialSide()
{
    EtcdCluster etcd({.v2 = false, .arguments = {u"--bcrypt-cost=4"_s}, .program = newestEtcd()});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const ReferenceCluster::Instance &instance = m_cluster.instances().constFirst();
    QVERIFY(etcd.put(Api::V3, instance.key, instance.value));
    QVERIFY(etcd.enableAuth(Api::V3, u"user"_s, u"secret"_s));
    const QString words =
        u"-e user:secret@%1 diff now now"_s.arg(etcd.endpoints().constFirst().authority());
    QCOMPARE(run(words), 3);
    QVERIFY2(m_output.contains("incomplete") && !said().contains("No differences"), said());
    QCOMPARE(run(words + u" --json"_s), 3);
    QCOMPARE(m_output, "");
    QVERIFY2(run(words + u" --layout native"_s) == 0, said());
}

void TestCliDiff::comparesRevisions()
{
    const qint64 before = RawKeys::revision(m_cluster.etcd());
    const QString words = u"-e REFERENCE diff rev:%1 "_s.arg(before);
    QVERIFY2(run(words + u"now"_s) == 0, said());
    QVERIFY2(run(words + u"all.jsonl"_s) == 0, said());
    const qsizetype goZero = 2 * qsizetype(ReferenceCluster::instancesPerLayout);
    QVERIFY(m_cluster.stopInstance(goZero));
    QVERIFY(m_cluster.restartInstance(goZero));
    const QString after = u"rev:%1"_s.arg(RawKeys::revision(m_cluster.etcd()));
    for (const QString &b : {u"now"_s, after}) {
        QVERIFY2(run(words + b + u" --json"_s) == 1, said());
        QCOMPARE(array().size(), 1);
        QVERIFY2(m_output.contains(R"("differences":["instances"])") && m_output.contains("(key)"),
                 m_output);
        QCOMPARE(run(words + b + u" --addresses ignore"_s), 0);
    }
    QVERIFY(RawKeys::compact(m_cluster.etcd()));
    for (const QString &unknown : {words + u"now"_s, u"-e REFERENCE diff 2h 1h"_s,
                                   u"-e REFERENCE diff rev:99999999 now"_s}) {
        QVERIFY2(run(unknown) == 3, said());
        QVERIFY2(m_error.contains("A: ") && !said().contains("No differences"), said());
        QVERIFY2(!m_output.contains("only in"), m_output);
    }
}

void TestCliDiff::comparesWithARecordedMoment()
{
    QVERIFY2(isZeroOrOne(run(u"-e REFERENCE history"_s)), said());
    const qint64 before = RawKeys::revision(m_cluster.etcd());
    QVERIFY(m_cluster.stopInstance(0));
    QVERIFY(RawKeys::compact(m_cluster.etcd()));
    QVERIFY2(run(u"-e REFERENCE diff rev:%1 now --output names"_s.arg(before)) == 1, said());
    QCOMPARE(m_output, "account\n");
}

void TestCliDiff::writesNothing()
{
    QCOMPARE(QDir(m_home.filePath(u"data"_s)).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
             QStringList());
}

QTEST_GUILESS_MAIN(TestCliDiff)

} // namespace CliDiffTests

#include "tst_clidiff.moc"
