// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "peer.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonObject>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace NpmLifeTests {

/// A registration of the npm package in the window's rows: as long as it beats it is one quiet row,
/// and when it crashes it goes late, then expires, when its beat and its TTL say so.
class TestNpmLife : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void beatsQuietlyThenCrashes();
    void deploys_data();
    void deploys();

private:
    EtcdCluster m_etcd;
};

void TestNpmLife::initTestCase()
{
    if (const QString why = NpmPeer::whyNot(); !why.isEmpty())
        QSKIP(qPrintable(why));
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    if (!m_etcd.servesV2())
        QSKIP("this etcd has no v2 API");
}

void TestNpmLife::beatsQuietlyThenCrashes()
{
    using Clock = Session::Clock;
    Session session(*ConnectionString::parse(m_etcd.connectionString(u"/life?api=v2"_s)));
    int added = 0, changed = 0;
    Clock::time_point lastBeatSeen, late, gone;
    connect(&session.model(), &RegistryModel::updated, this, [&](const RowsUpdatePtr &update) {
        added += int(update->added.size());
        changed += int(update->changed.size());
        if (update->registered.isEmpty()) {
            if (added > 0)
                gone = Clock::now();
        } else {
            lastBeatSeen = *lastBeat(*update->rows[0].instance);
            if (update->rows[0].state == InstanceState::Late)
                late = Clock::now();
        }
    });
    session.start();
    QTRY_COMPARE(session.freshness(), Session::Freshness::Live);

    NpmPeer peer(m_etcd.connectionString(u"/life"_s));
    QVERIFY(peer.ask({u"join"_s, u"web"_s, QJsonObject{{u"port"_s, 8080}}}).isObject());
    QTRY_COMPARE(added, 1);
    QTRY_VERIFY(!session.rows().isEmpty() && session.rows()[0].beats >= 2);
    QCOMPARE(added, 1);
    QCOMPARE(changed, 0);
    QCOMPARE(session.rows()[0].beats, 2);
    const Row row = session.rows()[0];
    QCOMPARE(std::chrono::round<std::chrono::seconds>(row.cadence), 5s);
    QVERIFY(*beatDue(row) - lastBeatSeen < 7750ms);
    QVERIFY(*row.instance->expires - lastBeatSeen < 11s);

    peer.kill();
    QTRY_VERIFY(late != Clock::time_point());
    // A quarter of its cadence and half a second overdue
    const auto silence = late - lastBeatSeen;
    QVERIFY2(silence > 6500ms, qPrintable(QString::number(silence / 1ms)));
    QTRY_VERIFY(gone != Clock::time_point());
    const auto life = gone - lastBeatSeen;
    QVERIFY(late < gone);
    QVERIFY2(life > 9900ms, qPrintable(QString::number(life / 1ms)));
}

void TestNpmLife::deploys_data()
{
    QTest::addColumn<bool>("leaves");
    QTest::newRow("with leave") << true;
    QTest::newRow("without") << false;
}

void TestNpmLife::deploys()
{
    QFETCH(bool, leaves);
    const QString nameSpace = leaves ? u"/leaving"_s : u"/expiring"_s;
    const auto start = [&](int port) {
        auto peer = std::make_unique<NpmPeer>(m_etcd.connectionString(nameSpace));
        peer->ask(
            {u"join"_s, u"web"_s, QJsonObject{{u"hostname"_s, u"10.0.0.1"_s}, {u"port"_s, port}}});
        return peer;
    };
    Session session(*ConnectionString::parse(m_etcd.connectionString(nameSpace + u"?api=v2"_s)));
    const auto stop = [&](std::unique_ptr<NpmPeer> peer) {
        if (leaves)
            peer->ask({u"leave"_s, u"web"_s});
        peer->kill();
    };
    const auto hasBeaten = [&session] {
        return std::ranges::all_of(session.rows(), [](const Row &row) { return row.beats > 0; });
    };
    bool hasAlarmed = false;
    connect(&session.model(), &RegistryModel::updated, this, [&](const RowsUpdatePtr &update) {
        hasAlarmed |=
            update->counts.downServices + update->counts.shortServices + update->counts.questions
            > 0;
    });
    auto old = start(1);
    session.start();
    QTRY_COMPARE(session.rows().size(), 1);
    auto next = start(2);
    QTRY_VERIFY(session.rows().size() == 2 && hasBeaten()); // the old one beats after its start
    stop(std::move(old));
    QTRY_COMPARE(session.rows().size(), 1);
    QCOMPARE(serviceSummary(session.services().first()),
             leaves ? u"1 instance"_s
                    : u"1 instance · Expired on 10.0.0.1 after others had started"_s);
    QVERIFY(!hasAlarmed);

    stop(std::move(next));
    QTRY_COMPARE(session.counts().downServices, 1);
    auto failing = start(3);
    QTRY_COMPARE(session.counts().downServices, 0);
    stop(std::move(failing));
    QTRY_COMPARE(session.counts().downServices, 1);
}

QTEST_GUILESS_MAIN(TestNpmLife)

} // namespace NpmLifeTests

#include "tst_npmlife.moc"
