// SPDX-License-Identifier: MIT
#include "live/freshness.h"
#include "live/livestatus.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace std::chrono_literals;

namespace LiveStatusTests {

using Freshness = LiveStatus::Freshness;

class TestLiveStatus : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void life_data();
    void life();
    void standsStillWhileNothingIsHeard();
};

/// Each row is how fresh it is, and what that becomes as it is listed, doubted, cut off, and caught
/// up; -: that does not concern it.
void TestLiveStatus::life_data()
{
    QTest::addColumn<Freshness>("from");
    QTest::addColumn<QByteArray>("to");
    QTest::newRow("connecting") << Freshness::Connecting << QByteArray("U-C-");
    QTest::newRow("catching up") << Freshness::CatchingUp << QByteArray("-USL");
    QTest::newRow("live") << Freshness::Live << QByteArray("-USL");
    QTest::newRow("stale") << Freshness::Stale << QByteArray("--SL");
}

void TestLiveStatus::life()
{
    QFETCH(Freshness, from);
    QFETCH(QByteArray, to);
    constexpr FreshnessEvent events[] = {FreshnessEvent::Listed, FreshnessEvent::Doubted,
                                         FreshnessEvent::CutOff, FreshnessEvent::CaughtUp};
    QByteArray found;
    for (const FreshnessEvent event : events) {
        const auto next = freshnessAfter(from, event);
        found += next ? "CULS"[int(*next)] : '-';
    }
    QCOMPARE(found, to);
}

void TestLiveStatus::standsStillWhileNothingIsHeard()
{
    LiveStatus status{.heard = Instance::Clock::now()};
    QCOMPARE(status.time(status.heard + 1s), status.heard + 1s);
    QCOMPARE(status.time(status.heard + 1h), status.heard + 2500ms);
    status.means = LiveStatus::Means::Polls; // which come less often
    QCOMPARE(status.time(status.heard + 14s), status.heard + 14s);
    QCOMPARE(status.time(status.heard + 1h), status.heard + 15s);
}

QTEST_GUILESS_MAIN(TestLiveStatus)

} // namespace LiveStatusTests

#include "tst_livestatus.moc"
