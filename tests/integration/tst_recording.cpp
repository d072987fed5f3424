// SPDX-License-Identifier: MIT
// The lambdas end with a local sender or context, before the variables that they capture.
// clazy:excludeall=lambda-in-connect
#include "await.h"
#include "base/ready.h"
#include "demo/demosession.h"
#include "demo/recording.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

#include <QElapsedTimer>
#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace RecordingTests {

/// A demo on real nodes is recorded, and played again.
class TestRecording : public IsolatedTest
{
    Q_OBJECT

    DemoSession m_demo;
    std::unique_ptr<Registry> m_registry; ///< the window's

    QStringList services() const
    {
        QStringList names;
        for (const Registration &each : m_registry->registrations())
            names += each.service.name;
        return names;
    }

private Q_SLOTS:
    void initTestCase();
    void playsWhatItRecorded();
    void canBeStopped();
};

void TestRecording::initTestCase()
{
    QSignalSpy ready(&m_demo, &DemoSession::ready);
    m_demo.start();
    QVERIFY(ready.wait(hangLimit));
    m_registry = std::make_unique<Registry>(
        ConnectionString::parse(ready[0][0].toString() + u"?ttl=5&heartbeat=1"_s).value());
}

void TestRecording::playsWhatItRecorded()
{
    QSignalSpy performed(&m_demo, &DemoSession::performed);
    QSignalSpy righted(&m_demo, &DemoSession::righted);
    DemoRecorder recorder(m_demo, *m_registry);
    QElapsedTimer time;
    time.start();

    m_demo.perform(u"leave"_s);
    const auto web = await(m_registry->join({.name = u"web"_s, .hostname = u"h"_s, .port = 80}));
    QVERIFY(web);
    QTest::qWait(2000);
    m_demo.perform(u"zombie"_s);
    m_registry->pause(web->id);
    QTest::qWait(1000);
    m_registry->resume(web->id);
    QTest::qWait(1000);
    QVERIFY(await(m_registry->leave(web->id)));
    QTest::qWait(500);
    QVERIFY(await(m_registry->join({.name = u"web"_s, .hostname = u"h"_s, .port = 80}))); // again
    QTest::qWait(1500);
    m_demo.perform(u"kill-leader"_s);
    const qint64 took = time.elapsed();
    QVERIFY(await(m_registry->leaveAll()));

    // It can be read
    const QByteArray text = recorder.recorded().toText();
    const auto parsed =
        Scenario::parse(text, m_registry->connection(), DemoPlayer::effects(m_demo));
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed))
        QFAIL(qPrintable(fault->message() + u'\n' + QString::fromUtf8(text)));
    const Scenario recording = std::get<Scenario>(parsed);
    QVERIFY(recording == recorder.recorded());
    QCOMPARE(recording.groups.size(), 2);
    const Scenario::Behaviour &behaviour = recording.groups[0].behaviour;
    QVERIFY(behaviour.pause && behaviour.pause->length >= 900ms);
    QVERIFY(behaviour.leaveAfter && *behaviour.leaveAfter >= 3900ms);
    QVERIFY(recording.groups[1].behaviour.joinAfter >= 4400ms);

    // and played: the same in the same order, in a tenth of the time
    const QList<QList<QVariant>> before = performed;
    QCOMPARE(before.size(), 3);
    performed.clear();
    DemoPlayer player(m_demo, *m_registry);
    QSignalSpy finished(&player, &DemoPlayer::finished);
    connect(&m_demo, &DemoSession::righted, &player, [&time] { time.start(); });
    player.play(recording, 10);
    QVERIFY(player.isPlaying());
    QVERIFY(finished.wait(hangLimit));
    QVERIFY2(time.elapsed() >= took / 10 - 50,
             qPrintable(u"%1 ms after %2 ms"_s.arg(time.elapsed()).arg(took)));
    QCOMPARE(righted.size(), 1);
    QCOMPARE(performed, before);
    QVERIFY(!player.isPlaying());
    QTRY_VERIFY(!services().contains(u"web"_s)); // it left, too

    // At the recorded speed this would not finish.
    player.play({.marks = {{1h, u"leave"_s}}}, 36'000);
    QVERIFY(finished.wait(hangLimit));
    QCOMPARE(performed.size(), before.size() + 1);
}

void TestRecording::canBeStopped()
{
    const Scenario recording{
        .groups = {{.service = {.name = u"web"_s, .hostname = u"h"_s, .port = 80}}},
        .marks = {{5min, u"crash"_s}, {100ms, u"put-right"_s}, {200ms, u"zombie"_s}}};
    QSignalSpy performed(&m_demo, &DemoSession::performed);
    DemoPlayer player(m_demo, *m_registry);
    QSignalSpy finished(&player, &DemoPlayer::finished);
    player.play(recording, 1);
    QTRY_COMPARE(performed.size(), 1);
    QCOMPARE(performed[0][0].toString(), u"zombie"_s);
    QVERIFY(services().contains(u"web"_s));
    player.stop();
    QCOMPARE(finished.size(), 1);
    QTRY_VERIFY(!services().contains(u"web"_s));
}

QTEST_GUILESS_MAIN(TestRecording)

} // namespace RecordingTests

#include "tst_recording.moc"
