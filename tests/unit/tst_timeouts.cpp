// SPDX-License-Identifier: MIT
#include "http/timeouts.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TimeoutsTests {

class TestTimeouts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void staysShortOnLan()
    {
        Timeouts timeouts = with({});
        for (const auto took : {1ms, 900ms, 950ms, 990ms}) // an election
            timeouts.requestTook(m_node, m_now - took, m_now);
        QCOMPARE(timeouts.attempt(m_node), 1000ms);
        QCOMPARE(timeouts.deadline(m_node), 5000ms);
        QCOMPARE(timeouts.attempt(m_node, m_now, 1), 1500ms);
        QCOMPARE(timeouts.attempt(m_node, m_now, 100), 20000ms);
    }

    void followsRoundTrip()
    {
        Timeouts timeouts = with({});
        timeouts.requestTook(m_node, m_now - 500ms, m_now);
        QCOMPARE(timeouts.attempt(m_node, m_now), 1500ms);
        QCOMPARE(timeouts.attempt(QUrl(u"https://b:1"_s), m_now), 1500ms);
        QCOMPARE(timeouts.deadline(m_node), 12000ms);
        timeouts.handshakeTook(m_node, 500ms, m_now + 500ms);
        QCOMPARE(timeouts.attempt(m_node, m_now), 3000ms);
        timeouts.requestTook(m_node, m_now + 1000ms, m_now + 1001ms);
        QCOMPARE(timeouts.attempt(m_node, m_now + 2s), 1000ms);
    }

    void keepsRoundTripWhileAnotherConnectionOpens()
    {
        Timeouts timeouts = with({});
        timeouts.requestTook(m_node, m_now - 400ms, m_now);
        timeouts.handshakeTook(m_node, 0ms, m_now + 100ms); // with a local tunnel
        timeouts.requestTook(m_node, m_now, m_now + 400ms);
        QCOMPARE(timeouts.attempt(m_node), 2400ms);
        timeouts.requestTook(m_node, m_now, m_now + 200ms);
        QCOMPARE(timeouts.attempt(m_node), 1200ms);
    }

    void explicitValuesAreLimits()
    {
        Timeouts timeouts = with(u"timeout=1000&deadline=5000"_s);
        timeouts.requestTook(m_node, m_now - 900ms, m_now);
        QCOMPARE(timeouts.attempt(m_node, m_now, 3), 1000ms);
        QCOMPARE(timeouts.deadline(m_node), 5000ms);
        QCOMPARE(timeouts.loginDeadline(m_node), 5000ms);
    }

private:
    static Timeouts with(const QString &options)
    {
        return Timeouts(*ConnectionString::parse("https://a:1?"_L1 + options));
    }

    const QUrl m_node{u"https://a:1"_s};
    const Timeouts::Time m_now{1h};
};

QTEST_APPLESS_MAIN(TestTimeouts)

} // namespace TimeoutsTests

#include "tst_timeouts.moc"
