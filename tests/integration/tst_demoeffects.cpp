// SPDX-License-Identifier: MIT
#include "await.h"
#include "demoshow.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace DemoEffectsTests {

/// Each effect does what its sentence promises, on three real nodes, and can be taken back.
class TestDemoEffects : public DemoShowTest
{
    Q_OBJECT

private Q_SLOTS:

    void crash()
    {
        m_show->demo.perform(u"crash"_s);
        QCOMPARE(count(u"shop/payments"_s), 3); // its TTL has to run out
        QTRY_COMPARE(count(u"shop/payments"_s), 2);
    }

    void leave()
    {
        m_show->demo.perform(u"leave"_s);
        QTRY_COMPARE(count(u"shop/cart"_s), 2);
    }

    void scale()
    {
        m_show->demo.perform(u"scale"_s);
        QTRY_COMPARE(count(u"shop/catalog"_s), 20);
    }

    void rollOut()
    {
        QVERIFY(m_show->with(u"shop/orders"_s, "\"2.15.0\"") == 0);
        m_show->demo.perform(u"roll-out"_s);
        QTRY_COMPARE(m_show->with(u"shop/orders"_s, "\"2.15.0\""), 4);
        QCOMPARE(count(u"shop/orders"_s), 4);
    }

    void flap()
    {
        m_show->demo.perform(u"flap"_s);
        for (const int there : {2, 1, 2, 1})
            QTRY_COMPARE(count(u"shop/recommendations"_s), there);
    }

    void putBack()
    {
        m_show->demo.perform(u"put-back"_s);
        QTRY_VERIFY(std::ranges::any_of(m_show->seen->changes, [](const Change &change) {
            return isGone(change.kind) && change.live.instance->service == "auth"_L1;
        }));
        QTRY_COMPARE(count(u"platform/auth"_s), 3);
    }

    void fight()
    {
        m_show->demo.perform(u"fight"_s);
        for (const int theirs : {1, 0, 1})
            QTRY_COMPARE(m_show->with(u"platform/gateway"_s, "\"1.28.0\""), theirs);
    }

    void zombie()
    {
        m_show->demo.perform(u"zombie"_s);
        QTRY_COMPARE(count(u"shop/promotions"_s), 1);
        QVERIFY(!m_show->instances(u"shop/promotions"_s)[0].hasTtl);
    }

    void broken()
    {
        m_show->demo.perform(u"broken"_s);
        QTRY_COMPARE(count(u"shop/search"_s), 3);
        const QList<Instance> all = m_show->instances(u"shop/search"_s);
        QCOMPARE(std::ranges::count(all, Instance::Problem::NotAnObject, &Instance::problem), 1);
    }

    void hostile()
    {
        const auto before = m_show->seen->now.size();
        m_show->demo.perform(u"hostile"_s);
        QTRY_COMPARE(m_show->seen->now.size(), before + 1);
        const QString name = m_show->seen->changes[0].live.instance->service;
        QVERIFY(name.contains("<img"_L1) && name.contains(QChar(0x202e)));
    }

    void allAtOnce()
    {
        const QList<DemoEffect> effects = m_show->demo.effects();
        const QSignalSpy performed(&m_show->demo, &DemoSession::performed);
        for (const DemoEffect &effect : effects)
            m_show->demo.perform(effect.id);
        QTRY_COMPARE(performed.size(), effects.size());
        QTest::qWait(3000); // they unfold; cleanup() checks that all of it is undone
    }

    /// What is held meanwhile is still there in the end.
    void anyOrder()
    {
        const QList<DemoEffect> effects = m_show->demo.effects();
        const auto held = await(m_show->registry->join({.name = u"held"_s}));
        QVERIFY2(held, qPrintable(held ? QString() : held.error().message()));
        QRandomGenerator random = seededRandom();
        for (int step = 0; step < 40; ++step) {
            QTest::qWait(random.bounded(longestDemoPause()));
            const qsizetype next = random.bounded(effects.size() + 1);
            if (next < effects.size())
                m_show->demo.perform(effects[next].id);
            else
                m_show->demo.putRight();
        }
        m_show->demo.putRight();
        QVERIFY(m_show->rights.wait(hangLimit));
        QTRY_COMPARE(m_show->listing().size(), m_show->first.size() + 1);
        QVERIFY(await(m_show->registry->leave(held->id)));
    }

private:
    qsizetype count(const QString &service) const { return m_show->instances(service).size(); }
};

QTEST_GUILESS_MAIN(TestDemoEffects)

} // namespace DemoEffectsTests

#include "tst_demoeffects.moc"
