// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "cli.h"
#include "etcdcluster.h"
#include "layout/nativelayout.h"
#include "peer.h"
#include "seen.h"
#include "serverlist.h"
#include "testmain.h"
#include "waiting.h"

#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ApplyTests {

/// The command apply as a process: what it writes, and what others see of it meanwhile.
class TestApply : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void dryRun_data();
    void dryRun();
    void usage_data();
    void usage();
    void isSeenAsDescribed_data() { stores(); }
    void isSeenAsDescribed();
    void behaves_data() { stores(); }
    void behaves();
    void flapsWhileEtcdIsSlow_data() { stores(); }
    void flapsWhileEtcdIsSlow();
    void joinsInOtherLayouts_data() { onlyV2(); }
    void joinsInOtherLayouts();
    void isStoppedWhileItJoins_data() { stores(); }
    void isStoppedWhileItJoins();
    void unreachable();

private:
    QString file(const QByteArray &scenario)
    {
        QFile file(m_folder.filePath(u"scenario.json"_s));
        return file.open(QIODevice::WriteOnly) && file.write(scenario) == scenario.size()
                   ? file.fileName()
                   : QString();
    }
    QString connection(Api api) const
    {
        return m_etcd.connectionString(u'/' + testNamespace() + u"?ttl=3&api="_s
                                       + (api == Api::V2 ? u"v2"_s : u"v3"_s));
    }
    /// The documents of this service, in the order of their keys; of all without a name.
    QByteArrayList documents(Api api, const QString &name = {})
    {
        const QString prefix = nativeLayout().prefix(testNamespace(), name);
        const auto list = serverList(m_etcd.endpoints().first(), api, prefix.toUtf8());
        return list ? list->values() : QByteArrayList{"no answer"};
    }

    EtcdCluster m_etcd;
    QTemporaryDir m_folder;
};

void TestApply::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

// ---- what is only told

static const QByteArray two = R"({"registrations": [ // two
  {"name": "my web", "namespace": "eu", "count": 2, "port": 80, "hostname": "h",
   "document": {"id": 9007199254740993}, "ttl": 2.5}]})";

void TestApply::dryRun_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("output");
    const QByteArray first =
        R"({"key":"services/shop/eu/my-web/79603baec62cf6a89dd632965248e3f50e3a04ac","ttl":3,)"
        R"("document":{"id":9007199254740993,"port":80,"name":"my web","hostname":"h","host":"h:80",)"
        R"("url":"http://h:80"}})";
    const QByteArray second =
        R"({"key":"services/shop/eu/my-web/bfa9a14c408ca9ee675642ca16d01c6d2635de07","ttl":3,)"
        R"("document":{"id":9007199254740993,"port":81,"name":"my web","hostname":"h","host":"h:81",)"
        R"("url":"http://h:81"}})";
    QTest::newRow("lines") << QStringList{} << first + '\n' + second + '\n';
    QTest::newRow("jsonl") << QStringList{u"--output=jsonl"_s} << first + '\n' + second + '\n';
    QTest::newRow("json") << QStringList{u"--json"_s} << '[' + first + ",\n" + second + "]\n";
    QTest::newRow("names") << QStringList{u"--output=names"_s} << QByteArray("my web\nmy web\n");
}

/// To the byte, and without a cluster.
void TestApply::dryRun()
{
    QFETCH(QStringList, arguments);
    Cli cli(QStringList{u"-e"_s, u"127.0.0.1:1/shop"_s, u"apply"_s, u"-"_s, u"--dry-run"_s}
            + arguments);
    cli.run(two);
    QCOMPARE(cli.error, QByteArray());
    QTEST(cli.output, "output");
    QCOMPARE(cli.status(), 0);
}

void TestApply::usage_data()
{
    QTest::addColumn<QByteArray>("scenario");
    QTest::addColumn<QByteArray>("error");
    QTest::newRow("no file") << QByteArray() << QByteArray("Can't read /does/not/exist: ");
    QTest::newRow("no JSON") << QByteArray("{\n  'a'") << QByteArray("Line 2, column 3: a name");
    QTest::newRow("no ttl") << QByteArray(R"({"registrations":[{"name":"a","ttl":-1}]})")
                            << QByteArray(
                                   "Line 1, column 37: expected a number of seconds from 1 to");
}

void TestApply::usage()
{
    QFETCH(QByteArray, scenario);
    QFETCH(QByteArray, error);
    const QString path = scenario.isEmpty() ? u"/does/not/exist"_s : file(scenario);
    Cli cli({u"-e"_s, u"127.0.0.1:1"_s, u"apply"_s, path});
    cli.run();
    QCOMPARE(cli.status(), 2);
    QCOMPARE(cli.output, QByteArray());
    QVERIFY2(cli.error.contains(error) && cli.error.contains(path.toUtf8()), cli.error);
    QCOMPARE(cli.error.count('\n'), 1);
}

// ---- what is written

/// 500 instances, of which some crash and some flap: by a listing of etcd, by the npm client and
/// by what the window sees of it.
void TestApply::isSeenAsDescribed()
{
    QFETCH(Api, api);
    Seen window(connection(api));
    QVERIFY(window.start());
    Cli cli({u"-e"_s, connection(api), u"apply"_s, file(R"({"registrations": [
      {"name": "steady", "count": 300, "port": 1000, "hostname": "h", "ttl": 10},
      {"name": "crashing", "count": 100, "port": 1000, "hostname": "h", "ttl": 10,
       "behaviour": {"crashAfter": 4}},
      {"name": "flapping", "count": 100, "port": 1000, "hostname": "h", "ttl": 4,
       "behaviour": {"flap": {"every": 5, "for": 2}}}]})")});
    QVERIFY(cli.startAndRead(500));
    QVERIFY(cli.output.startsWith("steady http://h:1000\n"));
    const auto everSeen = [&] {
        QSet<QString> keys;
        for (const Change &change : std::as_const(window.changes))
            keys += change.live.instance->key;
        return keys.size();
    };
    QTRY_COMPARE(everSeen(), 500);
    const auto ask = [&](NpmPeer &peer) {
        QMap<QString, int> counts;
        for (const QJsonValue &each : peer.ask({u"list"_s}).toArray())
            ++counts[each["name"_L1].toString()];
        return counts;
    };
    std::unique_ptr<NpmPeer> peer;
    if (api == Api::V2 && NpmPeer::whyNot().isEmpty())
        peer = std::make_unique<NpmPeer>(m_etcd.connectionString(u'/' + testNamespace()));

    QTRY_VERIFY(documents(api, u"flapping"_s).size() < 50); // away
    QTRY_COMPARE(documents(api, u"crashing"_s).size(), 0);
    QTRY_COMPARE(documents(api, u"flapping"_s).size(), 100); // back
    QTRY_VERIFY(documents(api, u"flapping"_s).size() < 50);  // and again
    QCOMPARE(documents(api, u"steady"_s).size(), 300);
    if (peer) {
        const QMap<QString, int> seen = ask(*peer);
        QCOMPARE(seen[u"steady"_s], 300);
        QCOMPARE(seen[u"crashing"_s], 0);
        QTRY_COMPARE(ask(*peer).value(u"flapping"_s), 100);
    }

    const auto told = [&](const QString &name, QList<Change::Kind> kinds) {
        return std::ranges::count_if(window.changes, [&](const Change &change) {
            return change.live.instance->service == name && kinds.contains(change.kind);
        });
    };
    using Kind = Change::Kind; // v3 does not say how it went
    QTRY_VERIFY(told(u"flapping"_s, {Kind::Left, Kind::Gone}) >= 150);
    QTRY_VERIFY(told(u"flapping"_s, {Kind::Joined}) >= 200);
    QTRY_COMPARE(told(u"crashing"_s, {Kind::Expired, Kind::Gone}), 100);
    QCOMPARE(told(u"steady"_s, {Kind::Joined}), 300);
    QCOMPARE(told(u"steady"_s, {Kind::Changed, Kind::Left, Kind::Expired, Kind::Gone}), 0);

    cli.terminate();
    QVERIFY2(cli.end().status() == 0, cli.error);
    QCOMPARE(documents(api), QByteArrayList());
    QVERIFY2(cli.error.contains("500 of 500 joined; crashes: 100, flaps: "), cli.error);
    QTRY_COMPARE(window.now.size(), size_t(0));
}

void TestApply::behaves()
{
    QFETCH(Api, api);
    Seen window(connection(api));
    QVERIFY(window.start());
    Cli cli({u"-e"_s, connection(api), u"apply"_s, file(R"({"registrations": [
      {"name": "changing", "document": {"weight": 1},
       "behaviour": {"change": {"field": "weight", "every": 0.5, "values": [2, 3]}}},
      {"name": "pausing", "behaviour": {"pause": {"after": 1, "for": 6}}},
      {"name": "leaving", "behaviour": {"leaveAfter": 1}}]})")});
    QVERIFY(cli.startAndRead(3));
    const auto kinds = [&](const QString &name) {
        QList<Change::Kind> kinds;
        for (const Change &change : std::as_const(window.changes)) {
            if (change.live.instance->service == name)
                kinds.append(change.kind);
        }
        return kinds;
    };
    using Kind = Change::Kind;
    QTRY_COMPARE(kinds(u"pausing"_s).size(), 3);
    QCOMPARE(kinds(u"pausing"_s).first(), Kind::Joined);
    QVERIFY(isGone(kinds(u"pausing"_s)[1]));
    QCOMPARE(kinds(u"pausing"_s).last(), Kind::Joined);
    QCOMPARE(kinds(u"leaving"_s).size(), 2);
    QVERIFY(isGone(kinds(u"leaving"_s).last()));

    QByteArrayList weights;
    for (const Change &change : std::as_const(window.changes)) {
        if (change.live.instance->service == "changing"_L1)
            weights += change.live.instance->document.mid(10, 1);
    }
    QVERIFY2(weights.size() > 4, weights.join(' '));
    for (qsizetype i = 0; i < weights.size(); ++i)
        QCOMPARE(weights[i], QByteArray(i == 0 ? "1" : i % 2 == 1 ? "2" : "3"));
    cli.terminate();
    QCOMPARE(cli.end().status(), 0);
    QCOMPARE(documents(api), QByteArrayList());
    QVERIFY2(cli.error.contains("3 of 3 joined; pauses: 1, changes: ")
                 && cli.error.contains(", graceful shutdowns: 1."),
             cli.error);
}

/// The instance is due to return before etcd has confirmed that it left.
void TestApply::flapsWhileEtcdIsSlow()
{
    QFETCH(Api, api);
    Seen window(connection(api));
    QVERIFY(window.start());
    Cli cli({u"-e"_s, connection(api) + u"&timeout=1m&deadline=1m"_s, u"apply"_s,
             file(R"({"registrations": [{"name": "flapping", "ttl": 600,
               "behaviour": {"flap": {"every": 2, "for": 0.1}}}]})")});
    QVERIFY(cli.startAndRead(1));
    m_etcd.suspend(0);
    QTest::qWait(3000); // for longer than one flap
    m_etcd.resume(0);
    QTRY_COMPARE_GT(std::ranges::count(window.changes, Change::Kind::Joined, &Change::kind), 1);
    cli.terminate();
    QVERIFY2(cli.end().status() == 0 && !cli.error.contains("failures"), cli.error);
}

/// Services of two registries from one file.
void TestApply::joinsInOtherLayouts()
{
    const QString path = file(R"({"registrations": [
      {"name": "web", "port": 80, "hostname": "h"},
      {"name": "web", "port": 80, "hostname": "h", "protocol": "grpc", "layout": "kratos",
       "document": {"version": "1"}}]})");
    Cli plan({u"-e"_s, connection(Api::V2), u"apply"_s, path, u"--dry-run"_s});
    plan.run();
    const QByteArrayList planned = plan.output.trimmed().split('\n');
    QCOMPARE(planned.size(), 2);
    const QByteArray native = "{\"key\":\"services/" + testNamespace().toUtf8() + "/web/";
    QVERIFY2(planned[0].startsWith(native), planned[0]);
    QVERIFY2(planned[1].startsWith("{\"layout\":\"kratos\",\"key\":\"/microservices/web/"),
             planned[1]);

    Cli cli({u"-e"_s, connection(Api::V2), u"apply"_s, path});
    QVERIFY(cli.startAndRead(2));
    QCOMPARE(cli.output, QByteArray("web http://h:80\nweb grpc://h:80\n"));
    const auto kratos = [&] {
        return serverList(m_etcd.endpoints().first(), Api::V3, "/microservices/web/")->values();
    };
    QCOMPARE(documents(Api::V2).size(), 1);
    QCOMPARE(kratos().size(), 1);
    const QByteArray document =
        R"("name":"web","version":"1","metadata":{},"endpoints":["grpc://h:80"]})";
    QVERIFY2(kratos().first().endsWith(document), kratos().first());
    cli.terminate();
    QCOMPARE(cli.end().status(), 0);
    QCOMPARE(documents(Api::V2) + kratos(), QByteArrayList());
}

void TestApply::isStoppedWhileItJoins()
{
    QFETCH(Api, api);
    Cli cli({u"-e"_s, connection(api), u"apply"_s,
             file(R"({"registrations": [{"name": "many", "count": 5000, "port": 1}]})")});
    cli.start();
    QTRY_VERIFY(!documents(api).isEmpty());
    cli.terminate();
    cli.end();
    QVERIFY(cli.output.isEmpty()); // it had not joined all
    if (cli.status() == 0)
        QCOMPARE(documents(api), QByteArrayList());
    else // three seconds were not enough, and it said so
        QVERIFY2(cli.error.contains("could not be deregistered and will expire"),
                 cli.error.left(300));
    QTRY_COMPARE(documents(api), QByteArrayList());
}

void TestApply::unreachable()
{
    Cli cli({u"-e"_s, u"127.0.0.1:%1"_s.arg(LocalEtcd::freePort()), u"apply"_s, file(two)});
    cli.run();
    QCOMPARE(cli.status(), 3);
    QCOMPARE(cli.output, QByteArray());
    QVERIFY2(cli.error.count('\n') == 2 && cli.error.contains("0 of 2 joined; failures: 2."),
             cli.error);
}

QTEST_GUILESS_MAIN(TestApply)

} // namespace ApplyTests

#include "tst_apply.moc"
