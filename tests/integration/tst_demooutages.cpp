// SPDX-License-Identifier: MIT
#include "cluster/nodetexts.h"
#include "demoshow.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace DemoOutagesTests {

/// The demo's effects on the whole cluster: lost quorum, a full store and compaction.
class TestDemoOutages : public DemoShowTest
{
    Q_OBJECT

private Q_SLOTS:
    void majority()
    {
        QFETCH_GLOBAL(Api, api);
        QVERIFY(m_show->joinControl());
        m_show->demo.perform(u"no-majority"_s);
        QTRY_VERIFY(m_show->nodes([](const Node &node) {
            return node.reachable && !node.hasLeader.value_or(true);
        }) == 1);
        QTRY_VERIFY(m_show->seen->events.contains(LiveEvent::Kind::NoLeader));
        QTRY_COMPARE(m_show->registry->registrations().first().state, Registration::State::Lost);
        m_show->demo.perform(u"majority"_s);
        QTRY_COMPARE(m_show->answering(), 3);
        QTRY_VERIFY(m_show->seen->status.freshness == LiveStatus::Freshness::Live);
        QVERIFY(await(m_show->registry->leaveAll()));
        QTRY_COMPARE(m_show->listing(), m_show->first);
        if (api == Api::V3) // v2 lets all expire whose time ran out meanwhile
            QVERIFY(nothingHasGone());
    }

    void full()
    {
        QFETCH_GLOBAL(Api, api);
        QVERIFY(m_show->joinControl());
        m_show->demo.perform(u"full"_s);
        const auto isFull = [](const Node &node) {
            return std::ranges::any_of(node.troubles, tellsNoSpace);
        };
        QTRY_VERIFY(m_show->nodes(isFull) > 0);
        const Result<Registration> joined = await(m_show->registry->join({.name = u"late"_s}));
        QCOMPARE(joined.has_value(), api == Api::V2); // which has a store of its own
        if (joined)
            QVERIFY(await(m_show->registry->leave(joined->id)));
        QVERIFY(m_show->expireControl());
        QVERIFY(nothingHasGone());
        m_show->demo.putRight();
        QVERIFY(m_show->rights.wait(hangLimit));
        QCOMPARE(m_show->nodes(isFull), 0);
    }

    void compaction()
    {
        QFETCH_GLOBAL(Api, api);
        const QList<DemoEffect> effects = m_show->demo.effects();
        QCOMPARE(std::ranges::count(effects, u"compaction"_s, &DemoEffect::id), api == Api::V3);
        if (api == Api::V2)
            return;
        m_show->demo.perform(u"compaction"_s);
        QTRY_VERIFY(m_show->with(u"/legacy-billing"_s, "\"0.5\""));
        QVERIFY(m_show->seen->events.contains(LiveEvent::Kind::Resynchronised));
        QTRY_COMPARE(m_show->answering(), 3);
        QVERIFY(nothingHasGone());
    }
};

QTEST_GUILESS_MAIN(TestDemoOutages)

} // namespace DemoOutagesTests

#include "tst_demooutages.moc"
