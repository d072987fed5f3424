// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "etcdcluster.h"
#include "fill.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "live/livecluster.h"
#include "plainhttp.h"
#include "registryaccess.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>
#include <QThread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LongListingTests {

/// Registries that take several pages: three by gRPC and seven through the gateway.
class TestLongListing : public IsolatedTest
{
    Q_OBJECT

    static constexpr int count = 52'000;
    EtcdCluster m_etcd{{.v2 = false}};
    QList<Layout::Record> m_records; ///< in the order of `list`

    QString connection(const QString &options, const QString &nameSpace = u"/load"_s) const
    {
        return m_etcd.connectionString(nameSpace + options + u"&timeout=60000&deadline=120000"_s);
    }

    /// Deletes the first instance and compacts the revision at which it was listed. Any thread.
    bool deleteFirstAndCompact()
    {
        PlainHttp http(m_etcd.endpoints().constFirst());
        const auto post = [&](const QByteArray &path, const QJsonObject &body) {
            return http.ask({"POST", path, QJsonDocument(body).toJson(QJsonDocument::Compact)});
        };
        const QString key = QString::fromLatin1(m_records.takeFirst().key.toUtf8().toBase64());
        const QJsonDocument deleted =
            QJsonDocument::fromJson(post("/v3/kv/deleterange", {{u"key"_s, key}}).body);
        const QJsonValue revision = deleted["header"_L1]["revision"_L1];
        return post("/v3/kv/compaction", {{u"revision"_s, revision}}).status == 200;
    }

    QStringList keys() const
    {
        QStringList keys;
        for (const Layout::Record &record : m_records)
            keys += record.key;
        return keys;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
        m_records = loadRecords(count);
        QVERIFY(fill(*ConnectionString::parse(m_etcd.connectionString()), Api::V3, m_records));
        std::ranges::sort(m_records, {}, &Layout::Record::key);
    }

    void printsEveryDocumentInOrder_data() { addV3WireRows(); }
    void printsEveryDocumentInOrder()
    {
        QFETCH(QString, options);
        QByteArrayList documents;
        for (const Layout::Record &record : std::as_const(m_records))
            documents += record.value;
        Cli cli({u"-e"_s, connection(options), u"list"_s, u"--json"_s});
        QVERIFY2(cli.run().status() == 0, cli.error);
        QVERIFY(cli.output == QByteArray('[' + documents.join(",\n") + "]\n"));
    }

    void reportsProgressAndBeginsOnceWithAll_data()
    {
        addV3WireRows();
        QTest::newRow("compacted meanwhile") << Api::V3 << u"?api=v3&wire=gateway&ttl=9"_s;
    }

    void reportsProgressAndBeginsOnceWithAll()
    {
        QFETCH(QString, options);
        bool compacts = options.contains("ttl"_L1);
        QList<LoadProgress> reports;
        QList<QStringList> beginnings;
        LiveCluster live(*ConnectionString::parse(connection(options)));
        const QSignalSpy changed(&live, &LiveCluster::changed),
            ended(&live, &LiveCluster::loadingEnded);
        connect(&live, &LiveCluster::opened, &live, &LiveCluster::follow);
        connect(&live, &LiveCluster::loading, &live, [&](RegistryId, const LoadProgress &progress) {
            QVERIFY(beginnings.isEmpty());
            if (std::exchange(compacts, false))
                QVERIFY(deleteFirstAndCompact());
            else
                reports += progress;
        });
        connect(&live, &LiveCluster::began, &live,
                [&](RegistryId, const QList<PackedLiveInstance> &all) {
                    beginnings.emplaceBack();
                    for (const PackedLiveInstance &each : all)
                        beginnings.last() += each.instance->key();
                });
        live.start();
        QTRY_COMPARE(ended.size(), 1);
        QVERIFY(beginnings == QList<QStringList>{keys()});
        QVERIFY(changed.isEmpty());
        QVERIFY(!reports.isEmpty());
        QVERIFY(std::ranges::is_sorted(reports, {}, &LoadProgress::received));
        for (const LoadProgress &each : std::as_const(reports)) {
            QCOMPARE(each.total, m_records.size());
            QCOMPARE(each.preview.size(), LoadProgress::maxPreview);
            QCOMPARE(each.preview.first()->key, m_records.first().key);
        }
    }

    void doesNotRepeatAListingThatIsSlowToApply()
    {
        bool isLive = false;
        int repeats = 0;
        LiveCluster live(*ConnectionString::parse(connection(u"?api=v3&wire=gateway"_s)));
        connect(&live, &LiveCluster::opened, &live, &LiveCluster::follow);
        // As long as the window takes for a million instances, and as a short suspend
        connect(&live, &LiveCluster::began, &live, [] { QThread::sleep(6); });
        connect(&live, &LiveCluster::observed, &live, [&](RegistryId, const Observation &seen) {
            repeats += seen.source == Observation::Source::Listing ? 1 : 0;
        });
        connect(&live, &LiveCluster::statusChanged, &live, [&](RegistryId, const LiveStatus &now) {
            isLive |= now.freshness == LiveStatus::Freshness::Live;
        });
        live.start();
        QTRY_VERIFY(isLive);
        QCOMPARE(repeats, 0);
    }

    void voidsEarlierPagesAfterACompaction()
    {
        Registry registry(*ConnectionString::parse(connection(u"?api=v3&wire=gateway"_s)));
        QStringList listed;
        int starts = 0;
        const auto take = [&](const QList<Instance> &page, bool isFirst) {
            if (isFirst)
                listed.clear();
            for (const Instance &each : page)
                listed += each.key;
            if (isFirst && ++starts == 1)
                deleteFirstAndCompact();
        };
        QVERIFY(await(RegistryAccess::listByPages(registry, {}, take)));
        QCOMPARE(starts, 2);
        QVERIFY(listed == keys());
    }

    /// A page of the gateway ends between a server's `url` and its `weight`.
    void keepsSiblingKeysTogether()
    {
        const QString servers = u"traefik/http/services/web/loadbalancer/servers/"_s;
        QList<Layout::Record> records{{servers + u"0/url"_s, "http://h:80"}};
        for (int i = 1; i <= 5000; ++i) {
            records.append({servers + QString::number(i) + u"/url"_s, "http://h:80"});
            records.append({servers + QString::number(i) + u"/weight"_s, "7"});
        }
        const auto text =
            ConnectionString::parse(connection(u"?api=v3&wire=gateway&layout=traefik"_s, {}));
        QVERIFY(fill(*text, Api::V3, records));
        Registry registry(*text);
        qsizetype weighted = 0;
        const auto take = [&](const QList<Instance> &page, bool) {
            weighted += std::ranges::count(page, R"({"weight":7})"_ba, &Instance::siblings);
        };
        QVERIFY(await(RegistryAccess::listByPages(registry, {}, take)));
        QCOMPARE(weighted, 5000);
    }
};

QTEST_GUILESS_MAIN(TestLongListing)

} // namespace LongListingTests

#include "tst_longlisting.moc"
