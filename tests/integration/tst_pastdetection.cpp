// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "cluster/pastdetection.h"
#include "conditions.h"
#include "fill.h"
#include "isolatedtest.h"
#include "live/replay.h"
#include "rawkeys.h"
#include "recordingrelay.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace PastDetectionTests {

constexpr auto patient = "?timeout=20000&deadline=40000"_L1;
constexpr int maxSamples = 16;

QList<Layout::Record> kratosRecords(int first, int count)
{
    QList<Layout::Record> records;
    for (int i = first; i < first + count; ++i) {
        const QString name = u"shop%1"_s.arg(QChar(u'a' + i % 4));
        records.append(
            {u"/microservices/%1/id%2"_s.arg(name).arg(i),
             uR"({"id":"id%1","name":"%2","version":"v1","metadata":null,"endpoints":["grpc://10.0.0.%1:9000"]})"_s
                 .arg(i)
                 .arg(name)
                 .toUtf8()});
    }
    return records;
}

/// What the search of past revisions finds, and how many requests the past takes.
class TestPastDetection : public IsolatedTest
{
    Q_OBJECT

    std::unique_ptr<EtcdCluster> m_etcd;

    ConnectionString connection() const
    {
        return *ConnectionString::parse(m_etcd->connectionString(patient));
    }
    /// One revision and one lease for each.
    bool join(const QList<Layout::Record> &records)
    {
        return fill(connection(), Api::V3, records, 600, 1);
    }
    static QList<RegistryId> native() { return {nativeLayout().id(Api::V3)}; }

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_etcd = std::make_unique<EtcdCluster>(EtcdCluster::Options{.v2 = false});
        QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
    }

    void findsARegistryThatHasGone_data()
    {
        QTest::addColumn<QString>("directory");
        QTest::addColumn<bool>("isRestricted");
        QTest::newRow("elsewhere") << u"/discovery/mail/"_s << false;
        QTest::newRow("beside the native one") << u"services0/mail/"_s << false;
        QTest::newRow("inside the native one") << u"services/load/service-01/"_s << false;
        QTest::newRow("inside, with few permissions") << u"services/load/service-01/"_s << true;
        QTest::newRow("inside Kratos") << u"/microservices/shopa/"_s << false;
    }

    /// Its keys exist only at samples that are read ahead.
    void findsARegistryThatHasGone()
    {
        QFETCH(QString, directory);
        QFETCH(bool, isRestricted);
        QVERIFY(join(loadRecords(100)) && join(kratosRecords(0, 4)));
        Connection root(connection());
        const auto detectNow = [&root] {
            DetectionV3 detection(root);
            QSet<RegistryId> all;
            for (const auto found = await(detection.look()); const auto &each : found->registries)
                all += each.id();
            return all;
        };
        const QSet<RegistryId> lasting = detectNow();
        const QString key = directory + "10.1.0.1:80"_L1;
        QVERIFY(join({{key, R"({"Op":0,"Addr":"10.1.0.1:80","Metadata":null})"}}));
        const QSet<RegistryId> brief = detectNow() - lasting;
        QCOMPARE(brief.size(), 1);
        QVERIFY(m_etcd->remove(Api::V3, key));

        QString text = m_etcd->connectionString(patient);
        if (isRestricted) {
            QVERIFY(m_etcd->enableAuth(Api::V3, u"ops"_s, u"secret"_s));
            text.insert("http://"_L1.size(), u"ops:secret@"_s);
        }
        Connection first(*ConnectionString::parse(text));
        PastDetection detection(first);
        QVERIFY(await(detection.run(0, lasting.values())));
        QVERIFY(detection.found().contains(*brief.begin()));
    }

    void findsANativeRegistryThatHasGone()
    {
        const Layout::Record record = loadRecords(1).constFirst();
        QVERIFY(join(kratosRecords(0, 60)) && join({record}));
        QVERIFY(m_etcd->remove(Api::V3, record.key));
        Connection first(connection());
        PastDetection detection(first);
        QVERIFY(await(detection.run(0)));
        QVERIFY(detection.found().contains(native().constFirst()));
    }

    /// Through the gateway, each request in flight has its own socket.
    void readsOnlyKeysOfAKnownRegistryAndAhead()
    {
        QVERIFY(join(loadRecords(200)));
        RecordingRelay relay;
        relay.setTarget(m_etcd->endpoints().constFirst().port());
        Connection first(
            *ConnectionString::parse(relay.url().toString() + patient + "&wire=gateway"_L1));
        PastDetection detection(first);
        QVERIFY(await(detection.run(0, native())));
        QCOMPARE_LE(relay.sent().count("/kv/range"), 1 + maxSamples);
        QCOMPARE_GE(relay.findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly).size(), 8);
    }

    void readsNothingAheadInALargeStore()
    {
        QVERIFY(fill(connection(), Api::V3, loadRecords(1400), 600));
        QVERIFY(RawKeys::compact(*m_etcd));
        for (int i = 0; i < 100; ++i)
            QVERIFY(m_etcd->put(Api::V3, u"counter"_s, QByteArray::number(i)));
        Connection first(connection());
        PastDetection detection(first);
        const int before = callsOf(*m_etcd, "Range");
        QVERIFY(await(detection.run(0, native())));
        QCOMPARE_LE(callsOf(*m_etcd, "Range") - before, 1 + 3 * 2); // three looks of two pages
    }

    void reusesARecentEstimate()
    {
        Connection first(connection());
        QVERIFY(await(first.open()));
        KeyScope scope(first, u"services/"_s);
        Replay replay(first, scope);
        const qint64 revision = await(replay.prepare(1h))->revision;
        QVERIFY(join(loadRecords(1)));
        QCOMPARE(await(replay.prepare(1h))->revision, revision);
        QCOMPARE(await(replay.prepare(0s))->revision, revision + 1);
    }

    /// The limit leaves room for the periodic checks on a slow machine.
    void statusSendsFewReads()
    {
        QVERIFY(join(loadRecords(200)));
        const int before = callsOf(*m_etcd, "Range");
        Cli status({u"-e"_s, m_etcd->connectionString(patient), u"status"_s});
        QVERIFY2(status.run().status() == 0, status.error);
        QCOMPARE_LE(callsOf(*m_etcd, "Range") - before, 70);
    }
};

QTEST_GUILESS_MAIN(TestPastDetection)

} // namespace PastDetectionTests

#include "tst_pastdetection.moc"
