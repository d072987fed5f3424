// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "fill.h"
#include "gui/browser/nodespanel.h"
#include "gui/widgets/tableview.h"
#include "gui/window/statusline.h"
#include "isolatedtest.h"
#include "paintedtext.h"
#include "testclock.h"
#include "testmain.h"
#include "testwindow.h"

#include <QFileDialog>
#include <QHeaderView>
#include <QJsonArray>
#include <QTcpServer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NodesViewTests {

#define TRY_MATCHES(text, pattern)                                                                 \
    QTRY_VERIFY2((text).contains(QRegularExpression(pattern)), qPrintable(text))

class TestNodesView : public IsolatedTest
{
    Q_OBJECT

    static QString paintedRow(TableView &table, int row)
    {
        QRect line = table.visualRect(table.model()->index(row, 0));
        line.setRight(table.viewport()->width());
        return textIn(paintedTexts(*table.viewport()), line);
    }

    static QString changesIn(const TestWindow &window)
    {
        auto *table = child<TableView>(window.page(), u"failovers"_s);
        QStringList rows;
        for (int row = 0; row < table->model()->rowCount(); ++row)
            rows += paintedRow(*table, row);
        return rows.join(u'\n');
    }

private Q_SLOTS:
    void troubleIsInTheRow()
    {
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.leaderIndex() == 0 || etcd.moveLeader(etcd.leaderIndex(), 0));
        const QString address = etcd.endpoints().constFirst().authority();
        const TestWindow window;
        window->resize(1024, 700);
        QVERIFY(window.open(address));
        window.trigger("showNodes");
        TableView &table = *child<TableView>(window.page(), u"nodes"_s);
        TRY_MATCHES(
            paintedRow(table, 0),
            uR"(^node1 %1 in use Leader [\d. ]+ms \d+ KiB of 2.0 GiB 3[\d.]+$)"_s.arg(address));
        TRY_MATCHES(paintedRow(table, 1), uR"(^node2 \S+ spare Follower \d)"_s);
        TRY_MATCHES(paintedRow(table, 2), uR"(^node3 \S+ spare Follower \d)"_s);
        QVERIFY(table.isColumnHidden(NodeModel::Reachable));

        const QTemporaryDir folder;
        QFile file(folder.filePath(u"nodes.tsv"_s));
        table.exportRows();
        auto *dialog = table.findChild<QFileDialog *>();
        Q_EMIT dialog->fileSelected(file.fileName());
        dialog->reject();
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readLine().trimmed().replace('\t', ','),
                 "Node,Name,Role,Status,Latency,Database,Version,"
                 "Raft lag,Certificate expiry,Last error");
        const QString exported = QString::fromUtf8(file.readLine().replace('\t', ','));
        TRY_MATCHES(
            exported,
            uR"(^http://%1,node1,Leader,Healthy,\S+ ms,.*%\),[\d.]+,\d+,No TLS,)"_s.arg(address));

        QVERIFY(etcd.kill(0));
        TRY_MATCHES(paintedRow(table, 0),
                    uR"(^node1 \S+ Unreachable for \d+ s: Connection refused)"_s);
        TRY_MATCHES(changesIn(window), u"node1 was found unreachable"_s);
        TRY_MATCHES(changesIn(window), u"node[23] became the leader"_s);
        TRY_MATCHES(changesIn(window), u"This app (switched from node1|reconnected) to node[23]"_s);
        TRY_MATCHES(QString(paintedRow(table, 1) + paintedRow(table, 2)), u"spare in use"_s);

        QVERIFY(etcd.kill(2));
        TRY_MATCHES(paintedRow(table, 1), uR"(^node2 \S+ spare( in use)? No leader for \d+ s)"_s);
        TRY_MATCHES(paintedRow(table, 2), uR"(^node3 \S+ Unreachable for)"_s);
        const QString tip = table.model()->index(1, 0).data(Qt::ToolTipRole).toString();
        QVERIFY2(!tip.contains(u"No alarms"), qPrintable(tip));
    }

    void listsTheElectionsThatHistoryShows()
    {
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.leaderIndex() == 0 || etcd.moveLeader(etcd.leaderIndex(), 0));
        TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        window.trigger("showNodes");
        QTRY_VERIFY(std::ranges::any_of(window->session()->nodes(), &Node::leader));
        QTRY_VERIFY(textIn(window->findChild<NodesPanel *>()).contains(u"None recorded"));
        QVERIFY(etcd.moveLeader(0, 1));
        const QString election = u"node2 became the leader"_s;
        QTRY_COMPARE(changesIn(window).count(election), 1);
        QVERIFY(!textIn(window->findChild<NodesPanel *>()).contains(u"None recorded"));

        // The next session's journal begins with the last 1,000 entries only.
        QVERIFY(fill(window->session()->connection(), Api::V3, 1100, 600));
        QTRY_VERIFY(window->session()->journal().size() > 1100);
        window.restart();
        QVERIFY(window.open(etcd.connectionString()));
        window.trigger("showNodes");
        QTRY_COMPARE(changesIn(window).count(election), 1);
    }

    void listsAMemberThatWasDownBefore_data()
    {
        QTest::addColumn<bool>("isNamed");
        QTest::newRow("one address") << false;
        QTest::newRow("all addresses") << true;
    }
    void listsAMemberThatWasDownBefore()
    {
        QFETCH(bool, isNamed);
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.leaderIndex() == 0 || etcd.moveLeader(etcd.leaderIndex(), 0));
        QVERIFY(etcd.kill(2));
        const TestWindow window;
        QVERIFY(window.open(isNamed ? etcd.connectionString()
                                    : etcd.endpoints().constFirst().authority()));
        const auto *status = window->findChild<StatusLine *>();
        TRY_MATCHES(textIn(status), u" · 3 nodes, 1 unreachable · "_s);
        window.trigger("present");
        const auto *totals = window->findChild<QLabel *>(u"wallTotals"_s);
        TRY_MATCHES(totals->text(), u"3 nodes, 1 unreachable"_s);
        totals->window()->close();
        window.trigger("showNodes");
        TableView &table = *child<TableView>(window.page(), u"nodes"_s);
        TRY_MATCHES(paintedRow(table, 2), uR"(^node3 \S+ Unreachable for at least)"_s);
        QCOMPARE(table.model()->rowCount(), 3);

        QVERIFY(etcd.restart(2));
        TRY_MATCHES(paintedRow(table, 2), uR"(^node3 \S+ (spare )?Follower)"_s);
        TRY_MATCHES(textIn(status), u" · [23] nodes · "_s);
    }

    void forgetsAMemberThatWasRemoved()
    {
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.leaderIndex() == 0 || etcd.moveLeader(etcd.leaderIndex(), 0));
        QVERIFY(etcd.kill(2));
        const TestWindow window;
        QVERIFY(window.open(etcd.endpoints().constFirst().authority()));
        const auto *status = window->findChild<StatusLine *>();
        TRY_MATCHES(textIn(status), u" · 3 nodes, 1 unreachable · "_s);
        const quint64 id = window->session()->firstMembers().at(2).id.toULongLong(nullptr, 16);
        QCOMPARE(etcd.post(u"/v3/cluster/member/remove"_s, {{u"ID"_s, QString::number(id)}}).status,
                 200);
        advanceClock(std::chrono::minutes(1));
        TRY_MATCHES(textIn(status), u" · 2 nodes · "_s);
    }

    void keepsTheMembersIfASurveyIsRefused()
    {
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.leaderIndex() == 0 || etcd.moveLeader(etcd.leaderIndex(), 0));
        QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"pw"_s) && etcd.kill(2));
        const TestWindow window;
        QVERIFY(window.open(u"ops:pw@%1?refresh=false"_s.arg(etcd.endpoints().at(0).authority())));
        window.trigger("showNodes");
        TableView &table = *child<TableView>(window.page(), u"nodes"_s);
        TRY_MATCHES(paintedRow(table, 1), uR"(^node2 \S+ Follower)"_s);

        const QJsonObject user{{u"name"_s, u"ops"_s}, {u"password"_s, u"new"_s}};
        QCOMPARE(etcd.post(u"/v3/auth/user/changepw"_s, user).status, 200);
        advanceClock(std::chrono::minutes(1));
        TRY_MATCHES(paintedRow(table, 1), uR"(^node2 \S+ Checking...$)"_s);
        TRY_MATCHES(paintedRow(table, 2), uR"(^node3 \S+ Unreachable for)"_s);
    }

    void showsAMemberThatHasNotStarted()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QTcpServer peer; // reserves the address, and never responds
        QVERIFY(peer.listen(QHostAddress::LocalHost));
        const QJsonObject learner{
            {u"peerURLs"_s, QJsonArray{u"http://127.0.0.1:%1"_s.arg(peer.serverPort())}},
            {u"isLearner"_s, true}};
        QCOMPARE(etcd.post(u"/v3/cluster/member/add"_s, learner).status, 200);
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        window.trigger("showNodes");
        TableView &table = *child<TableView>(window.page(), u"nodes"_s);
        QTRY_COMPARE(table.model()->rowCount(), 2);
        TRY_MATCHES(QString(paintedRow(table, 0) + paintedRow(table, 1)),
                    u"Added, but not started"_s);
        TRY_MATCHES(textIn(window->findChild<StatusLine *>()), u" · 1 node · "_s);
    }

    void tellsMembersThatHaveNotStartedApart()
    {
        NodeModel model;
        model.setNodes({Node{.id = u"a1"_s}});
        model.setNodes({Node{.id = u"a1"_s}, Node{.id = u"b2"_s}});
        QCOMPARE(model.rowCount(), 2);
        const auto titleOf = [&model](int row) {
            return model.index(row, NodeModel::Endpoint).data(NodeModel::ShownRole).toString();
        };
        QCOMPARE(titleOf(0), u"a1"_s);
        QCOMPARE(titleOf(1), u"b2"_s);
    }

    void listsEveryMemberInAnOutage_data()
    {
        QTest::addColumn<int>("killed");
        QTest::newRow("no quorum") << 2;
        QTest::newRow("no node") << 3;
    }
    void listsEveryMemberInAnOutage()
    {
        QFETCH(int, killed);
        EtcdCluster etcd({.members = 3, .v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const TestWindow window;
        QVERIFY(window.open(etcd.endpoints().constFirst().authority() + u"?refresh=false"_s));
        QTRY_COMPARE(window->session()->firstMembers().size(), 3);
        for (int member = 2; member >= 3 - killed; --member)
            QVERIFY(etcd.kill(member));
        QTRY_VERIFY(window->session()->isSilent());
        window.trigger("showNodes");
        TableView &table = *child<TableView>(window.page(), u"nodes"_s);
        QCOMPARE(table.model()->rowCount(), 3);
        const QString state = killed == 2 ? u"Unreachable for"_s : u"Checking...$"_s;
        TRY_MATCHES(paintedRow(table, 1), QString(uR"(^node2 \S+ )"_s + state));
        TRY_MATCHES(paintedRow(table, 2), QString(uR"(^node3 \S+ )"_s + state));
    }

    void onlyWhatNeedsAttentionIsShown()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        Node healthy{.endpoint = QUrl(u"https://a:1"_s), .asked = true, .reachable = true};
        healthy.raftLag = 3;
        healthy.limits.serverCertificate = {now.addYears(-1), now.addYears(1)};
        healthy.lastError = Error{.code = Error::Code::Timeout};
        healthy.lastErrorAt = now;
        const auto cellOf = [&](int role, const std::function<void(Node &)> &change) {
            Node node = healthy;
            change(node);
            NodeModel model;
            model.setNodes({node});
            const bool looksHealthy = NodeModel::signOf(node) == InstanceState::Alive;
            return QString((looksHealthy ? u"+"_s : u"-"_s)
                           + model.index(0, NodeModel::Reachable).data(role).toString());
        };
        const auto statusOf = std::bind_front(cellOf, int(NodeModel::ShownRole));
        QCOMPARE(statusOf([](Node &) {}), u"+"_s);
        QCOMPARE(cellOf(Qt::AccessibleTextRole, [](Node &) {}), u"+Healthy"_s);
        const QString tip = cellOf(Qt::ToolTipRole, [](Node &) {});
        for (const char *fact : {"No alarms", "Raft lag: 3", "Certificate valid", "Last error"})
            QVERIFY2(tip.contains(QLatin1StringView(fact)), qPrintable(tip));

        QCOMPARE(statusOf([](Node &node) { node.raftLag = 1000; }), u"-Raft lag: %L1"_s.arg(1000));
        QCOMPARE(statusOf([](Node &node) { node.troubles += u"CORRUPT"_s; }), u"-Alarm: CORRUPT"_s);
        QCOMPARE(statusOf([](Node &node) { node.asked = false; }), u"-Checking..."_s);
        QCOMPARE(statusOf([](Node &node) {
                     node.unseen = Error{.code = Error::Code::PermissionDenied};
                 }),
                 u"-Alarms unknown: the node status requires the root role"_s);
        QVERIFY(statusOf([](Node &node) {
                    node.hasLeader = false;
                }).startsWith(u"-No leader for at least"));
        QVERIFY(statusOf([&](Node &node) {
                    node.limits.clientCertificate = {now.addYears(-1), now.addDays(2)};
                }).startsWith(u"-Client certificate valid until"));
    }
};

#undef TRY_MATCHES

QTEST_MAIN(TestNodesView)

} // namespace NodesViewTests

#include "tst_nodesview.moc"
