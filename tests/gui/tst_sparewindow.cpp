// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "gui/browser/nodespanel.h"
#include "gui/widgets/tableview.h"
#include "gui/window/statusline.h"
#include "model/facts/statustext.h"
#include "sparelog.h"
#include "testmain.h"
#include "testwindow.h"
#include "v2switch.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SpareWindowTests {

class TestSpareWindow : public ApiTest
{
    Q_OBJECT

    static QString troubleIn(const TestWindow &window)
    {
        return troubleText(window->session()->status(), window->session()->nodes());
    }

    /// The endpoint and the status of each row of *Nodes* that is marked as a spare.
    static QStringList sparesIn(const TestWindow &window)
    {
        const QAbstractItemModel &model =
            *window->findChild<NodesPanel *>()->findChild<TableView *>()->model();
        QStringList spares;
        for (int row = 0; row < model.rowCount(); ++row) {
            const auto cell = [&](int column) {
                return model.index(row, column).data().toString();
            };
            if (cell(NodeModel::Leader).contains(u"spare"_s, Qt::CaseInsensitive))
                spares += cell(NodeModel::Endpoint) + u' ' + cell(NodeModel::Reachable);
        }
        return spares;
    }

private Q_SLOTS:
    void staysLive_data() { stores(); }
    void staysLive()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QList<QUrl> nodes = etcd.endpoints();
        const SpareLog log;
        const TestWindow window;
        QVERIFY(window.open(
            u"localhost:%1?heartbeat=1&api=%2"_s.arg(nodes[0].port()).arg(api == Api::V2 ? 2 : 3)));
        Session &session = *window->session();
        QVERIFY(await(session.registry().join("web", {{u"port"_s, 1}})));
        window.trigger("showNodes");
        QTRY_VERIFY(log.accepted(nodes[1]) == 2 && log.accepted(nodes[2]) == 2);
        QTRY_COMPARE(sparesIn(window).filter(u"Healthy"_s).size(), 2);
        QTRY_COMPARE(session.nodes().size(), 3); // the named host is the first member
        auto *bar = window->findChild<StatusLine *>();
        QVERIFY(!textIn(bar).contains(u"spare"));

        QVERIFY(etcd.kill(0));
        QTRY_VERIFY2(textIn(bar).contains(u"Using spare member 127.0.0.1:"),
                     qPrintable(textIn(bar)));
        QTRY_VERIFY2(
            troubleIn(window).contains(u"localhost:%1 is unreachable"_s.arg(nodes[0].port())),
            qPrintable(troubleIn(window)));
        QVERIFY(await(session.registry().join("web", {{u"port"_s, 2}})));
        QTRY_COMPARE(session.rows().size(), 2);
        QTRY_COMPARE(session.nodes().size(), 3);
        QCOMPARE(session.registry().registrations().constFirst().rejoins, 0);

        QVERIFY(etcd.restart(0));
        QTRY_VERIFY(textIn(bar).contains(u"Endpoint localhost:") && troubleIn(window).isEmpty());
        QVERIFY(etcd.areAllHealthy() && etcd.kill(2));
        QTRY_COMPARE(sparesIn(window), QStringList{nodes[1].toString() + " Healthy"_L1});
        QTRY_VERIFY(troubleIn(window).contains(nodes[2].authority() + " is unreachable"_L1));

        QVERIFY(etcd.kill(0));
        QTRY_VERIFY2(troubleIn(window).startsWith(u"Quorum lost"), qPrintable(troubleIn(window)));
    }

    void movesItsRegistrationsToV3_data() { onlyV2(); }
    void movesItsRegistrationsToV3()
    {
        const V2Switch v2;
        EtcdCluster etcd({.members = 3, .program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const TestWindow window;
        QVERIFY(window.open(etcd.endpoints().constFirst().authority()));
        Session &session = *window->session();
        const Result<Registration> joined = await(session.registry().join("web", {{u"port"_s, 1}}));
        QVERIFY(joined);
        for (int member = 0; member < 3; ++member)
            QVERIFY(v2.restartWithoutV2(etcd, member));
        QTRY_VERIFY(etcd.get(Api::V3, joined->key));
        QTRY_VERIFY2(textIn(&window.page()).contains(u"now use v3"),
                     qPrintable(textIn(&window.page())));
        QTRY_COMPARE(session.freshness(), Session::Freshness::Live);
        QTRY_VERIFY(std::ranges::any_of(session.rows(), [&](const Row &row) {
            return row.ours && row.instance->api == Api::V3;
        }));
        QTRY_VERIFY(textIn(window->findChild<StatusLine *>()).contains(u"· v3 API"));
        QVERIFY(await(session.registry().leave(joined->id)));
        QVERIFY(!etcd.get(Api::V3, joined->key));
    }

    void outlivesAllMembers_data() { stores(); }
    void outlivesAllMembers()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QList<QUrl> nodes = etcd.endpoints();
        const SpareLog log;
        const TestWindow window;
        QVERIFY(window.open(nodes[0].authority() + (api == Api::V2 ? "?api=v2"_L1 : "?api=v3"_L1)));
        Session &session = *window->session();
        QVERIFY(await(session.registry().join("web", {{u"port"_s, 1}})));
        QTRY_VERIFY(log.accepted(nodes[1]) == 2 && log.accepted(nodes[2]) == 2);
        for (int member = 0; member < 3; ++member)
            QVERIFY(etcd.replace(member) && etcd.areAllHealthy());
        QVERIFY(waitForHeartbeats(session.registry(), 1));
        QVERIFY(await(session.registry().join("web", {{u"port"_s, 2}})));
        QTRY_VERIFY(session.rows().size() == 2 && session.freshness() == Session::Freshness::Live);
        QCOMPARE(session.registry().registrations().constFirst().rejoins, 0);
        QTRY_COMPARE(std::ranges::count(session.nodes(), true, &Node::reachable), 3);

        window.trigger("showNodes");
        const auto shown = [&window] { return textIn(&window.page()); };
        QTRY_VERIFY2(shown().contains(u"3 of 3 reachable") && shown().contains(u"next start"),
                     qPrintable(shown()));
        const auto removed = std::ranges::find(session.nodes(), nodes[0], &Node::endpoint);
        QCOMPARE(removed->lastError->reason(), u"was removed from the cluster"_s);
        QCOMPARE(nodeCountText(session.nodes()), u"3 nodes"_s);
        QCOMPARE(troubleIn(window), QString());
        QVERIFY2(!shown().contains(u"another cluster"), qPrintable(shown()));
    }
};

QTEST_MAIN(TestSpareWindow)

} // namespace SpareWindowTests

#include "tst_sparewindow.moc"
