// SPDX-License-Identifier: MIT
#include "cli.h"
#include "isolatedtest.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReferenceCliTests {

/// The main job on the command line, against the reference cluster.
class TestReferenceCli : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error())); }
    void mainJob();
    void instancesStopAndRestart();

private:
    QStringList in(const QString &layout, const QStringList &arguments) const
    {
        return QStringList{u"-e"_s, m_cluster.connectionString(u"?ttl=6&layout="_s + layout)}
               + arguments;
    }
    qsizetype countIn(const QString &layout) const
    {
        return QJsonDocument::fromJson(Cli(in(layout, {u"list"_s, u"--json"_s})).run().output)
            .array()
            .size();
    }
    bool exists(const QString &key) { return m_cluster.etcd().get(Api::V3, key).has_value(); }

    ReferenceCluster m_cluster;
};

void TestReferenceCli::mainJob()
{
    constexpr qsizetype usual = ReferenceCluster::instancesPerLayout;
    std::map<QString, Held> joins; // by layout
    for (qsizetype first = 0; first < m_cluster.instances().size(); first += usual) {
        const auto instance = m_cluster.instances().at(first);
        QCOMPARE(countIn(instance.layout), usual);
        Cli inspect(in(instance.layout, {u"export"_s, instance.service}));
        QCOMPARE(inspect.run().status(), 0);
        QCOMPARE(inspect.error, "");
        QVERIFY(inspect.output.contains(instance.key.toUtf8()));
        QVERIFY(inspect.output.contains(instance.value));

        joins.try_emplace(instance.layout,
                          in(instance.layout, {u"join"_s, instance.service, u"-h"_s, u"127.0.0.1"_s,
                                               u"-p"_s, u"8080"_s}));
        QVERIFY(joins.at(instance.layout).joined);
        QCOMPARE(countIn(instance.layout), usual + 1);
    }
    QVERIFY(m_cluster.restartInstance(0, 6s));

    const auto createRevisions = [this] {
        const QJsonObject all{{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}};
        const QJsonArray keys =
            m_cluster.etcd().post(u"/v3/kv/range"_s, all).json().value("kvs"_L1).toArray();
        QStringList revisions;
        for (const auto &key : keys)
            revisions += key.toObject().value("create_revision"_L1).toString();
        return revisions;
    };
    const QStringList before = createRevisions();
    QVERIFY(before.size() > m_cluster.instances().size());
    QVERIFY(m_cluster.killLeader() >= 0);
    // This key outlasts every 6 s lease that is no longer renewed.
    QVERIFY(m_cluster.etcd().put(Api::V3, u"timer"_s, {}, 8));
    QTRY_VERIFY_WITH_TIMEOUT(!exists(u"timer"_s), 60000);
    QCOMPARE(createRevisions(), before); // no other key was gone, even briefly

    for (auto &[layout, join] : joins) {
        QCOMPARE(countIn(layout), usual + 1);
        QCOMPARE(join.end(SIGTERM), 0);
        QCOMPARE(countIn(layout), usual);
    }
    const auto other = m_cluster.instances().at(1);
    Cli leave(in(other.layout, {u"leave"_s, other.service, u"--yes"_s, u"--url"_s,
                                u"http://127.0.0.1:%1"_s.arg(other.port)}));
    QCOMPARE(leave.run().status(), 0);
    QVERIFY(!exists(other.key));
    QCOMPARE(countIn(other.layout), usual - 1);
}

void TestReferenceCli::instancesStopAndRestart()
{
    const qsizetype last = m_cluster.instances().size() - 1;
    QVERIFY(m_cluster.stopInstance(last));
    QVERIFY(!exists(m_cluster.instances().at(last).key));
    QVERIFY(m_cluster.restartInstance(last, 8s));
    QCOMPARE(countIn(u"go-zero"_s), ReferenceCluster::instancesPerLayout);
    m_cluster.crashInstance(last);
    QTRY_VERIFY_WITH_TIMEOUT(!exists(m_cluster.instances().at(last).key), 60000);
}

QTEST_GUILESS_MAIN(TestReferenceCli)

} // namespace ReferenceCliTests

#include "tst_referencecli.moc"
