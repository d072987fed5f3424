// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "cluster/pastbudget.h"
#include "doctor/watchtrial.h"
#include "grpcproxy.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "live/replay.h"
#include "plainhttp.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "silencingrelay.h"
#include "testmain.h"

#include <QDir>
#include <QJsonDocument>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReplayTests {

using HistoryRecords::record;

std::unique_ptr<Cli> run(const QString &connection, const QString &command)
{
    auto cli = std::make_unique<Cli>(QStringList{u"-e"_s, connection} + command.split(u' '));
    cli->runAside();
    return cli;
}

/// Twice as many events, which leave the registry as it was.
bool crashLoop(const EtcdCluster &etcd, int restarts)
{
    QList<PlainHttp::Request> joins, leaves;
    for (int i = 0; i < restarts; ++i) {
        const Layout::Record each = record(u"loop"_s, u"h%1"_s.arg(i), QByteArray(200, 'v'));
        QJsonObject request{{u"key"_s, RawKeys::encoded(each.key.toUtf8())}};
        leaves.append({"POST", "/v3/kv/deleterange", QJsonDocument(request).toJson()});
        request.insert(u"value"_s, RawKeys::encoded(each.value));
        joins.append({"POST", "/v3/kv/put", QJsonDocument(request).toJson()});
    }
    const QUrl node = etcd.endpoints().constFirst();
    return PlainHttp::sendAll(node, joins) && PlainHttp::sendAll(node, leaves);
}

bool hasGrpc()
{
    return ConnectionString::parse(u"host?wire=grpc"_s).has_value();
}

/// Reading etcd's past over a slow link, and everything through its gRPC proxy.
class TestReplay : public IsolatedTest
{
    Q_OBJECT

    const QString m_patient = u"?timeout=20000&deadline=40000"_s;

private Q_SLOTS:
    void hasEveryEventOfACrashLoop_data()
    {
        QTest::addColumn<QString>("path");
        QTest::newRow("1 Mbit/s") << QString();
        QTest::newRow("1 Mbit/s, gateway") << u"&wire=gateway"_s;
        if (hasGrpc())
            QTest::newRow("proxy") << u"proxy"_s;
    }

    void hasEveryEventOfACrashLoop()
    {
        QFETCH(QString, path);
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        SilencingRelay relay(etcd.endpoints().constFirst());
        relay.setBytesPerSecond(125'000);
        GrpcProxy proxy;
        const bool isProxied = path == u"proxy";
        QVERIFY(!isProxied || proxy.start(etcd));
        const QString connection = isProxied ? QString(proxy.host() + m_patient)
                                             : QString(relay.host() + m_patient + path);
        QCOMPARE(run(connection, u"history"_s)->status(), 1);
        const int restarts = isProxied ? 2500 : 1000;
        QVERIFY(crashLoop(etcd, restarts));
        QVERIFY(etcd.put(Api::V3, u"other"_s, "x")); // no response marks the end now
        const auto history = run(connection, u"history"_s);
        QCOMPARE(history->output.count('\n'), 2 * restarts);
        QVERIFY2(history->status() == 0 && !history->error.contains("Gap "), history->error);

        QVERIFY(crashLoop(etcd, 2) && RawKeys::compact(etcd) && crashLoop(etcd, 3));
        const auto later = run(connection, u"history"_s);
        QVERIFY2(later->status() == 0 && later->error.contains("compacted"), later->error);
        QCOMPARE(later->output.count('\n'), 2 * restarts + 6);
    }

    void takesNoSilenceForTheEnd()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(PlainHttp::sendAll(
            etcd.endpoints().constFirst(),
            QList<PlainHttp::Request>(600, {"POST", "/v3/kv/put", R"({"key":"eA=="})"})));
        const auto history =
            run(etcd.connectionString(m_patient + u"&wire=gateway"_s), u"history"_s);
        QVERIFY2(history->error.contains("did not confirm"), history->error);
    }

    /// An empty registry must not keep the others waiting while it confirms its silence.
    void passesTheTurnOnOnceItHasCaughtUp()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.put(Api::V3, u"other"_s, "1") && etcd.put(Api::V3, u"other"_s, "2"));
        Connection connection(*ConnectionString::parse(etcd.connectionString(m_patient)));
        QVERIFY(await(connection.open()));
        KeyScope scope(connection, u"services/"_s);
        Replay replay(connection, scope);
        QVERIFY(await(replay.prepare(0ms)));
        auto [turn, earlier] = connection.pastBudget().queue();
        QVERIFY(replay.seek(1, 3, 0, PastBudget::maxReplayBytes));
        const QFuture<Result<Replay::Page>> page = replay.next();
        QVERIFY(!await(earlier | then(this, [page] { return page.isFinished(); })));
        QCOMPARE(await(page)->revision, 3);
        QVERIFY(!page.result()->isUnconfirmed);

        const QFuture<Result<Backlog>> again = replay.prepare(1h);
        drainEvents();
        QVERIFY(!again.isFinished());
        turn.reset();
        QVERIFY(await(again));
    }

    void replaysInTurnOnAFollower()
    {
        ReferenceCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        Connection connection(*ConnectionString::parse(cluster.connectionString(m_patient)));
        QVERIFY(await(connection.open()));
        PastBudget &budget = connection.pastBudget();
        QList<QUrl> nodes = cluster.etcd().endpoints();
        nodes.move(cluster.etcd().waitForLeader(), 0);
        QCOMPARE(await(budget.estimate("services/", nodes))->node, nodes.at(1));

        auto first = budget.queue();
        const auto second = budget.queue();
        QTRY_VERIFY(first.second.isFinished());
        drainEvents();
        QVERIFY(!second.second.isFinished());
        first = {};
        QTRY_VERIFY(second.second.isFinished());
    }

    void doesTheMainJobThroughTheProxy()
    {
        if (!hasGrpc())
            QSKIP("This build has no gRPC");
        ReferenceCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        GrpcProxy proxy;
        QVERIFY(proxy.start(cluster.etcd(), newestEtcd()));
        const QString text = u"%1:%2@%3%4"_s.arg(ReferenceCluster::user, ReferenceCluster::password,
                                                 proxy.host(), m_patient);
        Connection connection(*ConnectionString::parse(text));
        QVERIFY(await(connection.open()) && await(connection.store().list(u"services/"_s)));
        std::array<std::unique_ptr<Watch>, 2> watches; // the second shares the first
        for (auto &watch : watches) {
            watch =
                connection.store().watch(connection.transport().lastAnswered(), u"services/"_s, 0);
            QVERIFY(await(opened(*watch, 1min)));
        }
        Held held({u"-e"_s, text + u"&ttl=15&heartbeat=3"_s, u"join"_s, u"trial"_s, u"--port"_s,
                   u"80"_s});
        QVERIFY(held.joined);
        for (const QString &command :
             {u"list --layout all"_s, u"lookup trial"_s, u"status"_s,
              u"drain payment --layout kratos --yes"_s, u"undrain payment --layout kratos --yes"_s,
              u"leave mail --yes"_s, u"history"_s}) {
            const auto cli = run(text, command);
            QVERIFY2(cli->status() == 0, command.toUtf8() + '\n' + cli->output + cli->error);
        }
        QVERIFY(!run(text, u"doctor"_s)->output.contains("not etcd"));
        QVERIFY(waitForTtl(cluster.etcd(), Api::V3, 15s));
        const auto trial = run(text, u"history trial"_s);
        QVERIFY2(trial->output.count('\n') == 1, trial->output); // it joined, and never expired
        QCOMPARE(held.end(SIGTERM), 0);
        QCOMPARE(run(text, u"lookup trial"_s)->status(), 1);
        const auto refused =
            run(QString(text).replace(ReferenceCluster::password, "wrong"_L1), u"status"_s);
        QVERIFY2(refused->error.contains("password") && !refused->error.contains("quorum"),
                 refused->error);
    }
};

QTEST_GUILESS_MAIN(TestReplay)

} // namespace ReplayTests

#include "tst_replay.moc"
