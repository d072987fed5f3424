// SPDX-License-Identifier: MIT
#include "demoshow.h"

#include "waiting.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void DemoShowTest::initTestCase_data()
{
    QTest::addColumn<Api>("api");
    QTest::newRow("v2") << Api::V2;
    QTest::newRow("v3") << Api::V3;
}

void DemoShowTest::init()
{
    QFETCH_GLOBAL(Api, api);
    std::unique_ptr<DemoShow> &show = m_shows[api];
    if (!show) {
        show = std::make_unique<DemoShow>(api);
        if (!show->begin() && show->failures.value(0).value(0).toString().contains("v2 API"_L1))
            QSKIP("This etcd has no v2 API");
    }
    QVERIFY(!show->first.isEmpty());
    m_show = show.get();
    m_show->seen->changes.clear();
    m_show->seen->events.clear();
    m_show->notes.clear();
    m_show->rights.clear();
}

void DemoShowTest::cleanup()
{
    m_show->demo.putRight();
    QVERIFY(m_show->rights.wait(hangLimit));
    QCOMPARE(m_show->listing(), m_show->first);
    QCOMPARE(m_show->answering(), 3);
    QTRY_COMPARE(m_show->seen->now.size(), size_t(m_show->first.size()));
    QCOMPARE(m_show->failures.count(), 0);
    m_show = nullptr;
}

void DemoShowTest::cleanupTestCase()
{
    m_shows.clear();
}

bool DemoShowTest::nothingHasGone() const
{
    return std::ranges::none_of(m_show->seen->changes, [](const Change &change) {
        return isGone(change.kind) && change.live.instance->service != "late"_L1
               && change.live.instance->service != "control"_L1;
    });
}

} // namespace EtcdRegistry
