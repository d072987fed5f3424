// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "conditions.h"
#include "fill.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "model/history/history.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "seencluster.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SharedStoreTests {

using HistoryRecords::record;

/// What we cost an etcd that mostly holds other programs' data.
class TestSharedStore : public IsolatedTest
{
    Q_OBJECT

    std::unique_ptr<EtcdCluster> m_etcd;

    ConnectionString connection(const QString &options = {}) const
    {
        return *ConnectionString::parse(m_etcd->connectionString(options));
    }
    bool put(const Layout::Record &record)
    {
        return m_etcd->put(Api::V3, record.key, record.value);
    }
    bool remove(const QString &key) { return m_etcd->remove(Api::V3, key); }
    bool write(const QString &pattern, int count, int size, int perRevision = 50)
    {
        QList<Layout::Record> records;
        for (int i = 0; i < count; ++i)
            records.append({pattern.arg(i), QByteArray(size, 'x')});
        return fill(connection(), Api::V3, records, 0, perRevision);
    }
    double sent() { return metricOf(*m_etcd, "etcd_network_client_grpc_sent_bytes_total"); }
    std::unique_ptr<Cli> run(const QString &command)
    {
        auto cli = std::make_unique<Cli>(
            QStringList{u"-e"_s, m_etcd->connectionString(u"?timeout=20000&deadline=40000"_s)}
            + command.split(u' '));
        cli->run();
        return cli;
    }

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_etcd = std::make_unique<EtcdCluster>(EtcdCluster::Options{.v2 = false});
        QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
    }

    void catchesUpOnlyOnASmallBacklog_data() { addV3WireRows(); }
    /// Only a watch from the past reports an instance that came and went.
    void catchesUpOnlyOnASmallBacklog()
    {
        QFETCH(QString, options);
        SilencingRelay relay(m_etcd->endpoints().constFirst());
        SeenCluster seen(relay.host() + options);
        for (const int size : {10, 200'000}) {
            QTRY_COMPARE(seen.liveRegistries(), 1);
            relay.setBlocked(true);
            const Layout::Record brief = record(u"job"_s, u"h%1"_s.arg(size));
            QVERIFY(put(brief) && remove(brief.key) && write(u"/registry/%1"_s, 100, size, 1));
            QVERIFY(put(record(u"web"_s, u"h%1"_s.arg(size))));
            relay.setBlocked(false);
            QTRY_COMPARE(seen.instances.size(), size == 10 ? 1 : 2);
            QCOMPARE(seen.endings.contains(brief.key), size == 10);
        }
        QTRY_COMPARE(seen.liveRegistries(), 1);
    }

    void samplesWhatIsTooFarBack()
    {
        const Layout::Record job = record(u"job"_s, u"a"_s), mail = record(u"mail"_s, u"b"_s);
        QVERIFY(put(job) && remove(job.key) && put(mail) && put(record(u"web"_s, u"c"_s)));
        QVERIFY(write(u"/registry/a%1"_s, 90, 200'000, 1) && remove(mail.key));
        const QByteArray lost = QByteArray::number(RawKeys::revision(*m_etcd));
        QVERIFY(write(u"/registry/b%1"_s, 260, 200'000, 1));
        const Layout::Record recent = record(u"cron"_s, u"d"_s);
        QVERIFY(put(recent) && remove(recent.key));

        const auto bounded = run(u"history"_s);
        QVERIFY2(bounded->status() == 0 && bounded->error.count("Gap ") == 1
                     && bounded->error.contains("--full")
                     && bounded->error.contains("mail went down"),
                 bounded->error);
        QVERIFY2(bounded->output.count('\n') == 5 && !bounded->output.contains("job")
                     && bounded->output.contains("rev<=" + lost + ' '),
                 bounded->output);
        const auto full = run(u"history --full"_s);
        QVERIFY2(full->status() == 0 && !full->error.contains("Gap ")
                     && full->error.contains(" MB"),
                 full->error);
        QVERIFY2(full->output.count('\n') == 7 && full->output.contains("rev:" + lost + ' '),
                 full->output);
        QVERIFY(run(u"status job"_s)->output.contains("Gone, was 1"));
    }

    void downloadsNoOtherValues()
    {
        constexpr int count = 600, size = 12'000;
        const QStringList patterns{u"/kubernetes.io/secrets/%1"_s, u"blobs/%1"_s,
                                   u"shop/images/%1"_s, u"tmp-%1"_s};
        for (const QString &pattern : patterns)
            QVERIFY(write(pattern, count, size));
        QVERIFY(put({u"a.rpc/1"_s, "h:1"}) && put({u"shop/cart.rpc/1"_s, "h:2"}));
        for (const QString &command : {u"status"_s, u"history"_s, u"list --layout go-zero"_s,
                                       u"doctor --layout go-zero"_s}) {
            const double before = sent();
            const auto cli = run(command);
            QVERIFY2(isZeroOrOne(cli->status())
                         && (command.startsWith(u"doctor") || cli->output.contains("cart.rpc")),
                     cli->output + cli->error);
            QCOMPARE_LT(sent() - before, count * size / 10.0);
        }
        const auto detected = run(u"detect"_s);
        QVERIFY((detected->output + detected->error).contains("OpenShift"));

        SeenCluster seen(m_etcd->connectionString(), SeenCluster::Scope::Detected);
        QTRY_COMPARE(seen.liveRegistries(), 1);
        QVERIFY(write(u"late/%1"_s, 5, size)); // into key space that was unused
        QTRY_VERIFY(seen.events.contains(LiveEvent::Kind::Resynchronised));
        const double before = sent();
        for (const QString &pattern : patterns + QStringList{u"late/%1"_s, u"/new/%1"_s})
            QVERIFY(write(pattern, count, size));
        QVERIFY(put({u"z.rpc/1"_s, "h:3"}) && put({u"blobs/store.rpc/1"_s, "h:4"}));
        QTRY_COMPARE(seen.instances.size(), 4);
        QCOMPARE_LT(sent() - before, count * size / 2.0);
    }

    void recordsARootlessRegistryInSeveralRanges()
    {
        QVERIFY(put({u"a.rpc/1"_s, "h:1"}) && put({u"m/config"_s, "x"})
                && put({u"m/pay.rpc/1"_s, "h:2"}) && put({u"n/config"_s, "x"}));
        QCOMPARE(run(u"history"_s)->status(), 0);
        QVERIFY(remove(u"m/pay.rpc/1"_s));
        QCOMPARE(run(u"list --layout go-zero --at rev:5"_s)->output, "a.rpc\npay.rpc\n");
        Session session(connection(u"?layout=go-zero"_s));
        session.history().setOptions({Settings::defaultJournalFolder()});
        session.start();
        QTRY_VERIFY(session.isComplete() && session.history().isSettled());
        QVERIFY(put({u"z.rpc/1"_s, "h:3"}));
        QTRY_COMPARE(await(session.history().span({}))->events.size(), 4);
        QVERIFY(await(session.history().span({}))->gaps.isEmpty());
    }

    void listsEveryRootlessInstanceAmongOtherKeys()
    {
        QRandomGenerator random = seededRandom();
        Registry registry(connection(u"?layout=go-zero"_s));
        QSet<QString> expected;
        for (int round = 0; round < 10; ++round) {
            QList<Layout::Record> records;
            for (int i = 0; i < 4 * round; ++i) {
                QString key;
                for (int depth = random.bounded(1, 4); depth > 0; --depth)
                    key += QChar(u'a' + random.bounded(8)) + u"/"_s;
                key += QString::number(100 * round + i);
                const bool isOwn = random.bounded(2) == 0;
                records.append({key, isOwn ? "h:1" : "other"});
                if (isOwn)
                    expected += key;
            }
            QVERIFY(fill(connection(), Api::V3, records));
            QSet<QString> listed;
            for (const auto all = await(registry.list()); const Instance &each : all->instances)
                listed += each.key;
            QCOMPARE(listed, expected);
        }
    }

    void findsServicesBehindManyOtherKeys()
    {
        constexpr int count = 6000, size = 1000;
        QVERIFY(write(u"prod/%1"_s, count, size));
        for (int i = 0; i < 40; ++i)
            QVERIFY(put({u"prod/rpc/s%1.rpc/1"_s.arg(i), "h:1"}));
        const double before = sent();
        QCOMPARE(run(u"list --layout go-zero"_s)->output.count('\n'), 40);
        QCOMPARE_LT(sent() - before, count * size / 20.0);
    }

    void exportsARegistryThatIsEmptyNow()
    {
        const QString key = u"/skydns/local/web/x1"_s;
        QVERIFY(put({key, "{\"host\":\"10.0.0.1\"}"}) && put({u"a.rpc/1"_s, "h:1"}));
        QVERIFY(remove(key) && remove(u"a.rpc/1"_s));
        const auto past = run(u"export --layout all --at rev:3"_s);
        QVERIFY2(past->output.contains(key.toUtf8()) && past->output.contains("a.rpc/1"),
                 past->output + past->error);
    }

    void sizesPagesByBytes()
    {
        QVERIFY(write(u"services/web/%1"_s, 1200, 20'000));
        Connection client(connection(u"?timeout=20000&deadline=40000"_s));
        QVERIFY(await(client.open()));
        const int before = callsOf(*m_etcd, "Range");
        QCOMPARE(await(client.store().list(u"services/"_s))->entries.size(), 1200);
        QCOMPARE(callsOf(*m_etcd, "Range") - before, 3);
    }
};

QTEST_GUILESS_MAIN(TestSharedStore)

} // namespace SharedStoreTests

#include "tst_sharedstore.moc"
