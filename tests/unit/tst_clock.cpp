// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "await.h"
#include "base/bootclock.h"
#include "base/duration.h"
#include "historyrecords.h"
#include "livefixture.h"
#include "model/history/history.h"
#include "model/session/session.h"
#include "system.h"
#include "testclock.h"
#include "testmain.h"

#include <QTemporaryDir>
#include <QThread>

#include <atomic>

using namespace EtcdRegistry;

namespace ClockTests {

/// The test clock, and rules that take minutes or hours, against a scripted server.
class TestClockRules : public QObject
{
    Q_OBJECT
public:
    static void initMain() { simulateTime(); }

private Q_SLOTS:
    void init() { SKIP_ON_WINDOWS("replacing Qt's clocks"); }

    void movesEveryClock()
    {
        const QDeadlineTimer deadline(1h);
        const QDateTime date = QDateTime::currentDateTimeUtc();
        const auto boot = BootClock::now();
        const auto steady = std::chrono::steady_clock::now();
        advanceClock(1h);
        QVERIFY(deadline.hasExpired());
        QCOMPARE(date.secsTo(QDateTime::currentDateTimeUtc()) / 60, 60);
        QCOMPARE(since(boot) / 1min, 60);
        QCOMPARE((std::chrono::steady_clock::now() - steady) / 1min, 60);
    }

    void firesTimersInEveryThread()
    {
        std::atomic<int> fired = 0;
        const std::unique_ptr<QThread> thread(QThread::create([&fired] {
            QEventLoop loop;
            QTimer::singleShot(1h, &loop, [&fired] { ++fired; });
            loop.exec();
        }));
        const auto stop = qScopeGuard([&thread] {
            thread->quit();
            thread->wait();
        });
        thread->start();
        QTimer::singleShot(1h, thread.get(), [&fired] { ++fired; });
        advanceClock(59min);
        QCOMPARE(fired.load(), 0);
        advanceClock(2min);
        QCOMPARE(fired.load(), 2);
    }

    void reportsAnInstanceLateBeforeItExpires()
    {
        FakeEtcd node(Api::V2);
        node.hasV2(10, {});
        const QByteArray expiration =
            QDateTime::currentDateTimeUtc().addSecs(1000).toString(Qt::ISODateWithMs).toLatin1();
        const Layout::Record web = HistoryRecords::record(u"web"_s, u"h"_s);
        const QByteArray name = web.key.section(u'/', 1).toUtf8();
        const QByteArray document = QByteArray(web.value).replace("\"", "\\\"");
        const auto setRemaining = [&](int seconds) {
            node.hasV2(11, {});
            const QByteArray entry = FakeEtcd::nodeOf(name, 11, document).chopped(1)
                                     + ",\"ttl\":" + QByteArray::number(seconds)
                                     + ",\"expiration\":\"" + expiration + "\"}";
            node.set(
                listV2,
                FakeServer::reply(
                    200,
                    "{\"action\":\"get\",\"node\":{\"key\":\"/services\",\"dir\":true,\"nodes\":["
                        + entry + "]}}",
                    "application/json", "X-Etcd-Index: 11\r\n"));
            return entry;
        };
        Session session(connectionTo(node));
        QStringList states;
        connect(&session.model(), &RegistryModel::updated, &session, [&] {
            for (const Row &row : session.rows()) {
                if (!states.endsWith(stateName(row.state)))
                    states += stateName(row.state);
            }
        });
        session.start();
        QTRY_VERIFY(session.freshness() == Session::Freshness::Live && node.streams(watchV2) > 0);
        node.push(watchV2, "{\"action\":\"set\",\"node\":" + setRemaining(1000) + "}\n");
        QTRY_COMPARE(states.join(u' '), u"Healthy"_s);

        int remaining = 1000;
        for (const auto &[seconds, expected] :
             {std::pair(400, u"Healthy"_s), std::pair(370, u"Healthy Late"_s),
              std::pair(130, u"Healthy Late Expiring"_s)}) {
            setRemaining(remaining -= seconds);
            advanceClock(std::chrono::seconds(seconds));
            QTest::qWait(5000); // simulated, for the next listing
            QTRY_COMPARE(states.join(u' '), expected);
        }
    }

    void recordsAnOutageOfHoursAsAGap()
    {
        const QTemporaryDir folder;
        FakeEtcd node(Api::V2);
        node.set(
            "/v2/members",
            FakeServer::reply(200, "{\"members\":[{\"id\":\"1\",\"name\":\"a\",\"clientURLs\":[\""
                                       + node.url().toEncoded() + "\"]}]}"));
        const auto record = [&] {
            Session session(connectionTo(node));
            session.history().setOptions({folder.path()});
            session.start();
            if (!eventually([&] {
                    return session.freshness() == Session::Freshness::Live
                           && session.history().isSettled();
                }))
                qFatal("The history did not settle: %s",
                       node.requests().constLast().path.constData());
            return await(session.history().span({})).value();
        };
        node.hasV2(10, {{"web/a", {5, "{}"}}});
        const qsizetype gaps = record().gaps.size();
        advanceClock(3h);
        node.hasV2(5000, {});
        const HistorySpan span = record();
        QCOMPARE(span.gaps.size(), gaps + 1);
        QCOMPARE(span.events.size(), 1);
        const TimeBounds when = span.events.constFirst().when;
        QCOMPARE(when.earliest.secsTo(when.latest) / 60, 180);
    }

private:
    static ConnectionString connectionTo(const FakeServer &node)
    {
        return *ConnectionString::parse(node.url().authority() + u"?api=v2&layout=native"_s);
    }
};

QTEST_GUILESS_MAIN(TestClockRules)

} // namespace ClockTests

#include "tst_clock.moc"
