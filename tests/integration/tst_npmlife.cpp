// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "isolatedtest.h"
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
    connect(&session, &Session::updated, this, [&](const RowsUpdatePtr &update) {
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

QTEST_GUILESS_MAIN(TestNpmLife)

} // namespace NpmLifeTests

#include "tst_npmlife.moc"
