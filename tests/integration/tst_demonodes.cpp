// SPDX-License-Identifier: MIT
#include "demoshow.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace DemoNodesTests {

/// The demo's effects on single nodes lose no instance.
class TestDemoNodes : public DemoShowTest
{
    Q_OBJECT

private Q_SLOTS:
    void nodesComeAndGo_data()
    {
        QTest::addColumn<QString>("effect");
        QTest::newRow("kill") << u"kill-node"_s;
        QTest::newRow("hang") << u"hang-node"_s;
    }

    void nodesComeAndGo()
    {
        QFETCH(QString, effect);
        const QString leader = m_show->leader();
        m_show->demo.perform(effect);
        QTRY_COMPARE(m_show->answering(), 2);
        QCOMPARE(m_show->leader(), leader);
        m_show->demo.perform(effect); // would take the majority away, which nobody asked for
        QTRY_COMPARE(m_show->notes.count(), 1);
        QVERIFY(m_show->joinControl() && m_show->expireControl());
        m_show->demo.perform(u"restart-node"_s);
        QTRY_COMPARE(m_show->answering(), 3);
        QVERIFY(nothingHasGone());
    }

    void leaderIsKilled()
    {
        const QString leader = m_show->leader();
        m_show->demo.perform(u"kill-leader"_s);
        QTRY_VERIFY(!QStringList({QString(), leader}).contains(m_show->leader()));
        QCOMPARE(m_show->answering(), 2);
        QVERIFY(m_show->joinControl() && m_show->expireControl());
        QVERIFY(nothingHasGone());
    }
};

QTEST_GUILESS_MAIN(TestDemoNodes)

} // namespace DemoNodesTests

#include "tst_demonodes.moc"
