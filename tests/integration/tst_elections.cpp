// SPDX-License-Identifier: MIT
#include "await.h"
#include "isolatedtest.h"
#include "live/changekinds.h"
#include "model/history/history.h"
#include "model/history/incidentreport.h"
#include "model/session/session.h"
#include "npmfleet.h"
#include "testmain.h"
#include "waiting.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ElectionsTests {

/// Real npm clients lose their keys when etcd's leader dies. KILLS sets how often it does.
class TestElections : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void explainsTheExpiries()
    {
        constexpr qsizetype all = qsizetype(NpmFleet::hosts) * NpmFleet::servicesPerHost;
        if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
            QSKIP(qPrintable(why));
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd does not serve the v2 API");
        NpmFleet fleet(etcd);
        QVERIFY(fleet.start());
        Session session(*ConnectionString::parse(etcd.connectionString()));
        session.history().setOptions({});
        session.start();
        QTRY_VERIFY(session.knowsPast() && session.rows().size() == all);
        QTRY_VERIFY(std::ranges::any_of(session.nodes(), &Node::leader));

        QStringList wrong; // what the banner has named beside the election
        QList<Cause> last;
        connect(&session, &Session::servicesAssessed, &session, [&](const RowsUpdatePtr &update) {
            last = update->incidents;
            for (const Cause &each : update->incidents) {
                if (!each.isElection && each.when().latest.isValid())
                    wrong += each.kindWord() + u' ' + each.where + u' '
                             + clockText(QDateTime::currentDateTime());
            }
        });
        const auto hasRecovered = [&] {
            return session.update()->counts[InstanceState::Alive] == all && last.isEmpty();
        };
        const int kills = std::max(qEnvironmentVariableIntValue("KILLS"), 2);
        for (int i = 0; i < kills; ++i) {
            QVERIFY(fleet.killLeader());
            QTest::qWait(int(inMs(25s))); // npm clients retry 15 s after a failure
            QTRY_VERIFY(hasRecovered());
        }
        const HistorySpan span = await(session.history().span({})).value();
        qsizetype members = 0;
        for (const SummaryGroups groups(span); const HistorySummary *each : groups.incidents) {
            qInfo().noquote() << each->when.text() << each->text;
            QVERIFY(each->cause.isElection);
            members += std::ranges::count_if(each->cause.members, &Lifetime::hasFailed);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
        QVERIFY(members > 0);
        QCOMPARE(members, std::ranges::count_if(span.events, isGone, &HistoryEvent::kind));

        QVERIFY(fleet.killLeader());
        fleet.killHost(3);
        const auto isHost = [](const Cause &cause) {
            return cause.where == NpmFleet::hostName(3)
                   && cause.members.size() == NpmFleet::servicesPerHost;
        };
        QTest::qWait(int(inMs(25s)));
        QTRY_VERIFY(last.size() == 1 && isHost(last.first()));
        QVERIFY(fleet.restartHost(3));
        QTRY_VERIFY(hasRecovered());
        const HistorySpan later = await(session.history().span({})).value();
        QCOMPARE(std::ranges::count_if(later.summaries, isHost, &HistorySummary::cause), 1);
    }
};

QTEST_GUILESS_MAIN(TestElections)

} // namespace ElectionsTests

#include "tst_elections.moc"
