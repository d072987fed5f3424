// SPDX-License-Identifier: MIT
#include "cli/commands/checkedregistration.h"
#include "fakeserver.h"
#include "files.h"
#include "layout/nativelayout.h"
#include "livefixture.h"
#include "testclock.h"
#include "testmain.h"

#include <QDir>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <malloc.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HealthCheckTests {

using Answer = FakeServer::Answer;

static Answer status(int code)
{
    return FakeServer::reply(code, "body");
}

static Answer endlessBody()
{
    return {.bytes = "HTTP/1.1 200 OK\r\n\r\n", .more = [] { return QByteArray(16'000, 'x'); }};
}

static Instance instanceAt(const FakeServer &server)
{
    return {.port = QString::number(server.url().port()), .url = server.url().toString()};
}

static QList<QHostAddress> loopback()
{
    return {QHostAddress(QHostAddress::LocalHost)};
}

static qsizetype openFiles()
{
    return QDir(u"/proc/self/fd"_s).entryList(QDir::AllEntries | QDir::System).size();
}

/// Those that have not ended yet, of the IDs in a file.
static qsizetype runningProcesses(const QString &file)
{
    return std::ranges::count_if(bytesInFile(file).split('\n'), [](const QByteArray &id) {
        const QByteArray state = bytesInFile(u"/proc/%1/stat"_s.arg(QString::fromLatin1(id)));
        return !id.isEmpty() && state.contains("(sleep)") && !state.contains(") Z ");
    });
}

/// The rules of `join --check`, in simulated time.
class TestHealthCheck : public QObject
{
    Q_OBJECT
public:
    static void initMain() { simulateTime(); }

private Q_SLOTS:
    void judgesHttp_data();
    void judgesHttp();
    void needsFailuresInARow();
    void reactsWithinItsIntervals_data();
    void reactsWithinItsIntervals();
    void findsAServerOnEitherLoopback();
    void leaksNothingInAnHour_data();
    void leaksNothingInAnHour();
};

void TestHealthCheck::judgesHttp_data()
{
    QTest::addColumn<Answer>("answer");
    QTest::addColumn<bool>("isSuccess");
    QTest::addColumn<QString>("detail");
    const auto row = [](const char *name, const Answer &answer, bool isSuccess,
                        const char *detail) {
        QTest::newRow(name) << answer << isSuccess << detail;
    };
    row("200", status(200), true, "HTTP 200");
    row("redirect", FakeServer::reply(302, {}, "text/plain", "Location: /b\r\n"), true, "HTTP 302");
    row("404", status(404), false, "HTTP 404");
    row("500", status(500), false, "HTTP 500");
    row("103 first", {"HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" + status(200).bytes}, true,
        "HTTP 200");
    row("only 103", {"HTTP/1.1 103 Early Hints\r\n\r\n"}, false, "no response within 2 s");
    row("HTTP/1.0", {"HTTP/1.0 200 OK\r\n\r\nok", FakeServer::Then::Close}, true, "HTTP 200");
    row("endless body", endlessBody(), true, "HTTP 200");
    row("unfinished body", FakeServer::stream("a\n"), true, "HTTP 200");
    row("another protocol", {"-ERR unknown command\r\n"}, false, "the response is not HTTP/1");
    row("hangs", FakeServer::hang(), false, "no response within 2 s");
    row("closes", FakeServer::drop(), false, "The remote host closed the connection");
}

void TestHealthCheck::judgesHttp()
{
    QFETCH(Answer, answer);
    FakeServer server;
    server.on("/health", answer);
    EndpointChecker checker({});
    QObject context;
    std::optional<CheckResult> result;
    checker.check(server.url(), {u"/health?full=1#top"_s}, 2s, &context,
                  [&](const CheckResult &found) { result = found; });
    QTRY_VERIFY(result);
    QTEST(result->reach == Reach::Reachable, "isSuccess");
    QTEST(result->detail, "detail");
    QCOMPARE(server.requests().size(), 1);
    QCOMPARE(server.requests().constFirst().path, "/health?full=1");
    QCOMPARE(server.requests().constFirst().headers.value("host"),
             server.url().authority().toLatin1());
    QVERIFY(context.children().isEmpty());
}

void TestHealthCheck::needsFailuresInARow()
{
    FakeServer server;
    for (const int code : {503, 503, 200, 500, 500, 200, 500, 500, 500, 500, 200})
        server.on("/", status(code));
    Cli::HealthCheck check({.method = {u"/"_s}}, instanceAt(server), loopback());
    QList<std::pair<qsizetype, bool>> changes; // after how many checks
    connect(&check, &Cli::HealthCheck::changed, this,
            [&] { changes.emplaceBack(server.requests().size(), check.isHealthy()); });
    check.start();
    QVERIFY(server.waitForRequests(13));
    QCOMPARE(changes, (QList<std::pair<qsizetype, bool>>{{3, true}, {9, false}, {11, true}}));
}

void TestHealthCheck::reactsWithinItsIntervals_data()
{
    QTest::addColumn<Answer>("fault");
    QTest::addColumn<int>("seconds");
    QTest::newRow("500") << status(500) << 6;
    QTest::newRow("hangs") << FakeServer::hang() << 8;
}

/// In the worst case: the fault begins, and ends, just after a check has begun.
void TestHealthCheck::reactsWithinItsIntervals()
{
    QFETCH(Answer, fault);
    FakeServer server;
    for (const Answer &answer : {status(200), fault, fault, fault, fault, status(200)})
        server.on("/", answer);
    Cli::HealthCheck check({.method = {u"/"_s}}, instanceAt(server), loopback());
    QElapsedTimer clock;
    QList<qint64> seconds;
    connect(&check, &Cli::HealthCheck::changed, this,
            [&] { seconds += (clock.elapsed() + 500) / 1000; });
    clock.start();
    check.start();
    QTRY_COMPARE(seconds.size(), 3);
    QTEST(int(seconds[1]), "seconds");
    QCOMPARE(seconds[2], 10);
}

void TestHealthCheck::findsAServerOnEitherLoopback()
{
    FakeServer server;
    server.on("/", status(200));
    Cli::HealthCheck check({.method = {u"/"_s}}, instanceAt(server),
                           {QHostAddress(u"127.0.0.2"_s), QHostAddress(QHostAddress::LocalHost)});
    check.start();
    QTRY_VERIFY(check.isHealthy());
    QCOMPARE(check.target(), server.url());
}

void TestHealthCheck::leaksNothingInAnHour_data()
{
    QTest::addColumn<QList<Answer>>("answers"); // each for 20 s; none: a command checks
    QTest::addColumn<bool>("hasOutages");
    QTest::addColumn<int>("minJoins");
    Answer slow = status(200);
    slow.delay = 900ms;
    QTest::newRow("flapping") << QList{status(200), status(500)} << false << 80;
    QTest::newRow("slow endpoint") << QList{slow, slow, FakeServer::hang()} << false << 50;
    QTest::newRow("endless body") << QList{endlessBody()} << false << 1;
    QTest::newRow("outages of etcd") << QList{status(200), status(200), status(500)} << true << 30;
    QTest::newRow("hanging command") << QList<Answer>() << false << 1;
}

void TestHealthCheck::leaksNothingInAnHour()
{
    QFETCH(QList<Answer>, answers);
    QFETCH(bool, hasOutages);
    QFETCH(int, minJoins);
    FakeServer server;
    FakeEtcd etcd(Api::V2);
    const Service service{
        .name = u"web"_s, .hostname = u"127.0.0.1"_s, .port = server.url().port()};
    const Layout::Record record = *nativeLayout().encode(service);
    const QJsonObject node{{u"key"_s, QString(u'/' + record.key)},
                           {u"value"_s, QString::fromUtf8(record.value)},
                           {u"ttl"_s, 10},
                           {u"createdIndex"_s, 5},
                           {u"modifiedIndex"_s, 5}};
    const Answer written = FakeServer::reply(
        200, QJsonDocument(QJsonObject{{u"action"_s, u"set"_s}, {u"node"_s, node}}).toJson(),
        "application/json", "X-Etcd-Index: 5\r\n");
    etcd.hasV2(5, {});
    Registry registry(
        *ConnectionString::parse(etcd.url().authority() + u"?api=v2&refresh=false"_s));
    int missedHeartbeats = 0;
    connect(&registry, &Registry::registrationsChanged, this, [&](const QList<Registration> &all) {
        for (const Registration &each : all)
            missedHeartbeats += each.beatsMissed + int(each.state == Registration::State::Late);
    });

    // The command passes once. Then it hangs with a child, but for fewer checks than deregister.
    const QTemporaryDir folder;
    const QString children = folder.filePath(u"children"_s);
    Cli::CheckOptions options{.method = {u"/"_s}};
    if (answers.isEmpty()) {
        options = {.command = u"test -e '%1' || exec touch '%1'; trap '' TERM; sleep 600 & "
                              "echo $! >>'%1'; wait"_s.arg(children),
                   .maxFailures = 10'000};
    }
    const auto useAnswersOf = [&](int second) {
        server.forget("/");
        server.on("/", answers.value(second / 20 % std::max<qsizetype>(answers.size(), 1)));
        etcd.set("/v2/keys/" + record.key.toUtf8(),
                 hasOutages && second % 300 >= 200 && second % 300 < 270 ? FakeServer::hang()
                                                                         : written);
        server.clearRequests();
        etcd.clearRequests();
    };
    useAnswersOf(0);
    auto registration = std::make_unique<Cli::CheckedRegistration>(
        registry, Cli::CheckedRegistration::Request{service, options}, loopback());
    const QSignalSpy joins(registration.get(), &Cli::CheckedRegistration::registered);
    registration->start();
    QTRY_COMPARE(joins.size(), 1);

    // The least use in each ten minutes, as requests that hang hold more for a while
    std::array<qsizetype, 6> files{};
    std::array<qint64, 6> heap{};
    qsizetype heartbeats = 0;
    for (int second = 0; second < 3600; ++second) {
        const auto keepLeast = [second](auto &least, qint64 now) {
            auto &known = least.at(size_t(second / 600));
            known = known == 0 ? now : std::min<qint64>(known, now);
        };
        keepLeast(heap, qint64(mallinfo2().uordblks));
        if (second % 10 == 0)
            keepLeast(files, openFiles());
        heartbeats += std::ranges::count_if(etcd.requests(), [](const FakeServer::Request &each) {
            return each.body.contains("refresh=true");
        });
        useAnswersOf(second);
        advanceClock(1s);
        // Most commands are killed before they have had the real time to start their child.
        if (answers.isEmpty() && second % 30 == 29) {
            for (int pause = 0; bytesInFile(children).count('\n') <= second / 30; ++pause) {
                QVERIFY(pause < 30'000);
                usleep(1000);
            }
        }
    }
    QVERIFY2(joins.size() >= minJoins, QByteArray::number(joins.size()));
    QVERIFY2(heartbeats >= 200, QByteArray::number(heartbeats));
    QVERIFY2(hasOutages || missedHeartbeats == 0, QByteArray::number(missedHeartbeats));
    QVERIFY2(files.back() <= files[1] + 6, QByteArray::number(files.back() - files[1]));
    const qint64 growth = heap.back() - heap[1];
    // Qt keeps 128 KiB for each of a few connections to etcd, which come and go with the joins.
    QVERIFY2(growth < (minJoins > 1 ? 450'000 : 60'000), QByteArray::number(growth));
    registration.reset();
    QTRY_COMPARE(runningProcesses(children), 0);
}

QTEST_GUILESS_MAIN(TestHealthCheck)

} // namespace HealthCheckTests

#include "tst_healthcheck.moc"
