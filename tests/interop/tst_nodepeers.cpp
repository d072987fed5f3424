// SPDX-License-Identifier: MIT
#include "peer.h"
#include "peerfixture.h"
#include "testmain.h"

#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NodePeersTests {

/// Moleculer nodes are services; the elections and locks of etcd3 and etcdctl are not.
class TestNodePeers : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void electionsAndLocksAreNotServices();
    void listsWhatMoleculerCalls();
    void healthyHasNoFinding();

private:
    QJsonValue ask(const QString &line)
    {
        return m_node->ask(QJsonArray::fromStringList(line.split(u' ')));
    }
    QStringList reached(const QString &service)
    {
        return ask(u"reached client "_s + service).toVariant().toStringList();
    }
    QStringList listed(const QString &service) const
    {
        const QJsonArray all =
            QJsonDocument::fromJson(output(u"--layout moleculer --json list "_s + service).toUtf8())
                .array();
        QStringList nodes;
        for (const auto &each : all)
            nodes += each.toObject().value("sender"_L1).toString();
        return sortedSet(nodes);
    }

    std::optional<Peer> m_node;
};

void TestNodePeers::initTestCase()
{
    if (!QFile::exists(sourcePath("tests/interop/peers/node_modules/moleculer")))
        QSKIP("Moleculer is not installed");
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    m_node.emplace(u"node"_s,
                   QStringList{sourcePath("tests/interop/peers/peers.js"), etcdAddress()});
}

void TestNodePeers::electionsAndLocksAreNotServices()
{
    for (const QString &line : {u"elect  scheduler 127.0.0.1:80"_s,
                                u"elect app/ scheduler 127.0.0.1:81"_s, u"lock services/jobs/1"_s})
        QVERIFY(ask(line).toBool());
    PeerProgram elect(u"etcdctl"_s, {u"--endpoints"_s, etcdAddress(), u"elect"_s,
                                     u"/services/scheduler"_s, u"127.0.0.1:82"_s});
    QVERIFY(elect.startAndRead(2));
    QCOMPARE(output(u"detect --json"_s), u"[]\n"_s);
    for (const QString &layout : {u"go-zero"_s, u"go-kit"_s})
        QCOMPARE(Cli(ours(u"list --layout "_s + layout)).run().status(), 1);
    Cli leave({u"-e"_s, etcdAddress() + u"/election?layout=go-zero"_s, u"leave"_s, u"scheduler"_s,
               u"--yes"_s});
    QCOMPARE(leave.run().status(), 1);
    QCOMPARE(ask(u"leader  scheduler"_s).toString(), u"127.0.0.1:80"_s);
}

void TestNodePeers::listsWhatMoleculerCalls()
{
    for (const QString &node : {u"a math"_s, u"b math posts"_s, u"c math"_s, u"client"_s})
        QVERIFY(ask(u"start "_s + node).toBool());
    QTRY_COMPARE(reached(u"math"_s).join(u' '), u"a b c"_s);
    QTRY_COMPARE(listed(u"math"_s), reached(u"math"_s));
    QTRY_COMPARE(listed(u"posts"_s), reached(u"posts"_s));
    const QString detected = output(u"detect"_s);
    QVERIFY2(detected.contains(u"Moleculer at moleculer: 3 instances of 2 services"_s),
             qPrintable(detected));
    QVERIFY(Cli(ours(u"--layout moleculer leave math --yes"_s)).run().status() > 1);
    QVERIFY(ask(u"stop c"_s).toBool());
    QTRY_COMPARE(reached(u"math"_s).join(u' '), u"a b"_s);
    QTRY_COMPARE(listed(u"math"_s), reached(u"math"_s));
}

void TestNodePeers::healthyHasNoFinding()
{
    Cli(ours(u"dismiss --baseline"_s)).run(); // a node was stopped above
    QCOMPARE(findingsInTwoMinutes(u"moleculer"_s), QByteArray());
}

QTEST_GUILESS_MAIN(TestNodePeers)

} // namespace NodePeersTests

#include "tst_nodepeers.moc"
