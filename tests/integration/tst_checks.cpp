// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "checkedserver.h"
#include "churn.h"
#include "closedport.h"
#include "fakeserver.h"
#include "model/edit/probe.h"
#include "peer.h"
#include "plainhttp.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QTcpServer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ChecksTests {

/// `watch orders --json`, as a script reads it.
class EventScript
{
public:
    explicit EventScript(const TeamMachine &machine)
        : m_targets(machine.home.filePath(u"targets"_s))
        , m_watch(machine.command(u"watch orders --json --targets targets"_s))
    {}

    /// Returns once it reports every later event.
    [[nodiscard]] bool start()
    {
        m_watch->start();
        return eventually([this] { return QFile::exists(m_targets); });
    }
    /// Such as "joined", or "left: check" for a failure.
    QStringList events()
    {
        QStringList all;
        m_watch->output += m_watch->readAllStandardOutput();
        for (const QByteArrayList lines = m_watch->output.split('\n');
             const QByteArray &line : lines) {
            if (const QJsonObject event = QJsonDocument::fromJson(line).object();
                !event.isEmpty()) {
                all += event[u"event"].toString();
                if (event.contains(u"failed"))
                    all.last() += u": "_s + event[u"failed"].toString();
            }
        }
        return all;
    }
    const QByteArray &output() const { return m_watch->output; }

private:
    QString m_targets;
    std::unique_ptr<Cli> m_watch;
};

/// `join` with a check and `probe`, on real servers, and what other machines make of a failure.
class TestChecks : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void sidecarFollowsItsServer_data() { registries(); }
    void sidecarFollowsItsServer();
    void failureShowsEverywhere_data();
    void failureShowsEverywhere();
    void plannedStopIsClean_data();
    void plannedStopIsClean();
    void smallLossAlarmsOnlyWithATime();
    void everyLayoutShowsAFailure_data();
    void everyLayoutShowsAFailure();
    void reportSparesAnotherOwner_data() { stores(); }
    void reportSparesAnotherOwner();
    void npmReadsOnlyUsableDocuments_data() { onlyV2(); }
    void npmReadsOnlyUsableDocuments();
    void latestResultDecidesAfterAnOutage_data() { stores(); }
    void latestResultDecidesAfterAnOutage();
    void drainOutlastsAFailedCheck_data();
    void drainOutlastsAFailedCheck();
    void failedCheckEndsHeartbeatsInV2_data() { onlyV2(); }
    void failedCheckEndsHeartbeatsInV2();
    void optionalServiceKeepsItsFailure();
    void checksWithACommand();
    void portIsTakenOnlyAtItsAddress();
    void refusesWrongOptions_data();
    void refusesWrongOptions();
    void probesTheWholeCluster();

private:
    static void registries();
    TeamMachine machine(const QString &suffix) const
    {
        return TeamMachine(m_etcd->connectionString(suffix));
    }
    static QString suffixOf(Api api) { return api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s; }
    /// Starts join with quick checks, as a wrapper unless the server is running.
    static std::unique_ptr<Cli> join(const TeamMachine &host, const CheckedServer &server);
    static int countOf(TeamMachine &observer);

    std::optional<EtcdCluster> m_etcd;
};

void TestChecks::init()
{
    ApiTest::init();
    QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
}

void TestChecks::registries()
{
    QTest::addColumn<QString>("suffix");
    QTest::newRow("v2") << u"?api=v2"_s;
    QTest::newRow("v3") << u"?api=v3"_s;
    QTest::newRow("kratos") << u"?layout=kratos"_s;
}

std::unique_ptr<Cli> TestChecks::join(const TeamMachine &host, const CheckedServer &server)
{
    std::unique_ptr<Cli> cli =
        host.command(u"join orders -h 127.0.0.1 -p %1 --wait 0 --check-path /healthz "
                     "--check-interval 300ms --check-failures 5"_s.arg(server.port));
    if (server.process.state() == QProcess::NotRunning)
        cli->setArguments(cli->arguments() << u"--"_s << CheckedServer::program());
    cli->setWorkingDirectory(server.folder.path());
    cli->start();
    return cli;
}

int TestChecks::countOf(TeamMachine &observer)
{
    observer.run(u"list orders --json"_s);
    return int(QJsonDocument::fromJson(observer.output).array().size());
}

#define AWAIT_LOG(cli, text, times)                                                                \
    QTRY_VERIFY2((cli)->errorSoFar().count(text) >= (times), (cli)->errorSoFar())

void TestChecks::sidecarFollowsItsServer()
{
    QFETCH(QString, suffix);
    TeamMachine host = machine(suffix);
    CheckedServer server;
    QVERIFY(server.setMode("503"));
    server.start();
    const auto sidecar = join(host, server);
    AWAIT_LOG(sidecar, "is not registered yet: its check has not passed (HTTP 503).", 1);
    QCOMPARE(countOf(host), 0);
    int round = 0;
    for (const QByteArray &fault : {"500"_ba, "hang"_ba}) {
        QVERIFY(server.setMode("200"));
        ++round;
        AWAIT_LOG(sidecar, " is registered.", round);
        QCOMPARE(countOf(host), 1);
        QVERIFY(server.setMode(fault));
        QTRY_COMPARE(countOf(host), 0);
    }
    QVERIFY(server.setMode("200"));
    AWAIT_LOG(sidecar, " is registered.", 3);
    sidecar->terminate();
    QCOMPARE(sidecar->end().status(), 0);
    QCOMPARE(countOf(host), 0);
    QCOMPARE(sidecar->output.count('\n'), 1);
    QCOMPARE(sidecar->error.count("its check failed (HTTP 500)."), 1);
    QCOMPARE(sidecar->error.count("its check failed (no response within 0.3 s)."), 1);
    QCOMPARE(sidecar->error.count("passed its check (HTTP 200)."), 3);
    QCOMPARE(RawKeys::leaseCount(*m_etcd), 0);
}

void TestChecks::failureShowsEverywhere_data()
{
    QTest::addColumn<QString>("suffix");
    QTest::addColumn<QByteArray>("reason");
    for (const char *registry : {"api=v2", "api=v3", "layout=kratos"}) {
        for (const char *reason : {"check", "command"})
            QTest::addRow("%s, %s", registry, reason)
                << u"?"_s + QLatin1StringView(registry) << QByteArray(reason);
    }
}

/// The older of two processes fails, which in etcd's order looks like a deploy.
void TestChecks::failureShowsEverywhere()
{
    QFETCH(QString, suffix);
    QFETCH(QByteArray, reason);
    const bool isV2 = suffix.contains(u"v2"_s);
    const Churn churn(isV2 ? Api::V3 : Api::V2, m_etcd->endpoints(), 1);
    TeamMachine host = machine(suffix), recording = machine(suffix);
    recording.startRecorder();
    QVERIFY(recording.awaitLog(sharingLog));
    CheckedServer failing, healthy;
    auto first = join(host, failing);
    AWAIT_LOG(first, " is registered.", 1);
    QTRY_COMPARE(recording.metric("service_instances", {"\"orders\""}), 1);
    const auto second = join(host, healthy);
    AWAIT_LOG(second, " is registered.", 1);
    EventScript script(host);
    QVERIFY(script.start());
    QTRY_COMPARE(recording.metric("service_instances", {"\"orders\""}), 2);

    QVERIFY(reason == "check" ? failing.setMode("500") : failing.send(SIGKILL));
    QTRY_COMPARE(recording.metric("service_state", {"\"orders\"", "degraded"}), 1);
    const auto saysFailed = [](TeamMachine &observer) {
        return observer.run(u"status orders"_s) == 1 && observer.output.contains("1 failed")
               && !observer.output.contains("not confirmed");
    };
    QTRY_VERIFY2(saysFailed(recording), recording.printed);
    recording.run(u"history orders"_s);
    QVERIFY2(recording.printed.contains("orders failed")
                 && recording.printed.contains("(its " + reason + " failed)"),
             recording.printed);
    QTRY_COMPARE(script.events(), QStringList{u"left: "_s + QLatin1StringView(reason)});
    QVERIFY(!script.output().contains("etcdRegistryFailure"));

    // A colleague has only the shared history, because etcd has forgotten the past.
    QCOMPARE(recording.stopRecorder(), 0);
    if (!isV2) {
        const QList<Entry> shared = sharedKeysIn(*m_etcd);
        for (const Entry &each : shared)
            QVERIFY(m_etcd->remove(Api::V3, each.key));
        TeamMachine visitor = machine(suffix);
        QVERIFY2(saysFailed(visitor), visitor.printed);
        for (const Entry &each : shared)
            QVERIFY(RawKeys::put(*m_etcd, each.key.toUtf8(), each.value));
    }
    QVERIFY(RawKeys::compact(*m_etcd));
    TeamMachine colleague = machine(suffix);
    QVERIFY2(saysFailed(colleague), colleague.printed);
    QVERIFY2(saysFailed(recording), recording.printed);

    if (reason == "check")
        QVERIFY(failing.setMode("200"));
    else
        first = join(host, failing);
    QTRY_COMPARE(countOf(host), 2);
    COMPARE_STATUS(colleague, u"status orders"_s, 0);
    COMPARE_STATUS(recording, u"status orders"_s, 0);
}

void TestChecks::plannedStopIsClean_data()
{
    QTest::addColumn<QString>("suffix");
    QTest::newRow("v2") << u"?api=v2"_s;
    QTest::newRow("v3") << u"?api=v3"_s;
}

void TestChecks::plannedStopIsClean()
{
    QFETCH(QString, suffix);
    TeamMachine host = machine(suffix);
    EventScript script(host);
    QVERIFY(script.start());
    using Stop = std::function<bool(const Cli &, const CheckedServer &)>;
    const auto signalJoin = [](int signal) -> Stop {
        return [=](const Cli &cli, const auto &) { return ::kill(cli.processId(), signal) == 0; };
    };
    const auto signalServer = [](int signal) -> Stop {
        return [=](const Cli &, const CheckedServer &server) { return server.send(signal); };
    };
    const auto exit = [](int status) -> Stop {
        return [=](const Cli &, const CheckedServer &server) { return server.exitWith(status); };
    };
    const QList<std::pair<Stop, bool>> stops{{signalJoin(SIGTERM), false},
                                             {signalJoin(SIGINT), false},
                                             {signalServer(SIGTERM), false},
                                             {signalServer(SIGINT), false},
                                             {exit(0), false},
                                             {exit(128 + SIGTERM), false},
                                             {exit(1), true},
                                             {signalServer(SIGABRT), true}};
    qsizetype count = 0;
    for (const auto &[stop, isFailure] : stops) {
        const CheckedServer server;
        const auto wrapper = join(host, server);
        AWAIT_LOG(wrapper, " is registered.", 1);
        QVERIFY(stop(*wrapper, server));
        wrapper->end();
        count += 2;
        QTRY_COMPARE(script.events().size(), count);
        const QString last = script.events().constLast();
        // v3 may not show whether a deleted key had expired.
        QVERIFY2(isFailure ? last == u"left: command" : last == u"left" || last == u"gone",
                 qPrintable(last));
    }
}

void TestChecks::smallLossAlarmsOnlyWithATime()
{
    const QString suffix = suffixOf(Api::V3);
    TeamMachine host = machine(suffix), recording = machine(suffix);
    std::array<CheckedServer, 3> servers;
    std::vector<std::unique_ptr<Cli>> joins;
    for (const CheckedServer &server : servers) {
        joins.push_back(join(host, server));
        AWAIT_LOG(joins.back(), " is registered.", 1);
    }
    const auto recorder = recording.command(u"watch --record --metrics metrics.prom"_s);
    recorder->start();
    QTRY_COMPARE(recording.metric("service_instances"), 3);
    QVERIFY(servers[2].send(SIGKILL));
    QTRY_VERIFY2(recording.run(u"status orders -v"_s) == 1 && recording.output.contains("1 failed"),
                 recording.printed);
    QVERIFY2(recording.printed.contains("Failed: its command crashed"), recording.printed);

    TeamMachine visitor = machine(suffix);
    COMPARE_STATUS(visitor, u"status orders"_s, 0);
    QVERIFY2(visitor.output.contains("2 up, was 3, 1 failed"), visitor.printed);
    QVERIFY(servers[0].send(SIGKILL));
    QTRY_COMPARE(countOf(host), 1);
    COMPARE_STATUS(visitor, u"status orders"_s, 1);
    QVERIFY2(visitor.output.contains("2 failed"), visitor.printed);
    QVERIFY(servers[1].send(SIGKILL));
    QTRY_COMPARE(countOf(host), 0);
    COMPARE_STATUS(visitor, u"status --record"_s, 1);
    QVERIFY(RawKeys::compact(*m_etcd));
    COMPARE_STATUS(visitor, u"status"_s, 1);
    QVERIFY2(visitor.output.contains("3 failed"), visitor.printed);
    COMPARE_STATUS(visitor, u"status --json"_s, 1);
    QCOMPARE(QJsonDocument::fromJson(visitor.output)[0][u"failed"].toInt(), 3);
}

void TestChecks::everyLayoutShowsAFailure_data()
{
    QTest::addColumn<QString>("suffix");
    for (const char *layout : {"dubbo-app", "etcd-naming", "go-kit", "go-micro", "go-zero",
                               "goframe", "hertz", "kitex", "rpcx", "skydns", "vulcand"})
        QTest::newRow(layout) << u"?api=v3&layout=%1"_s.arg(QLatin1StringView(layout));
    for (const char *layout : {"skydns", "vulcand"})
        QTest::addRow("%s, v2", layout) << u"?api=v2&layout=%1"_s.arg(QLatin1StringView(layout));
}

void TestChecks::everyLayoutShowsAFailure()
{
    QFETCH(QString, suffix);
    TeamMachine host = machine(suffix), visitor = machine(suffix);
    CheckedServer failing, healthy;
    const auto first = join(host, failing), second = join(host, healthy);
    QTRY_VERIFY2(countOf(host) == 2, first->errorSoFar());
    EventScript script(host);
    QVERIFY(script.start());
    QVERIFY(failing.setMode("500"));
    QTRY_COMPARE(script.events(), QStringList{u"left: check"_s});
    if (suffix.contains(u"v2"_s))
        return;
    COMPARE_STATUS(visitor, u"status orders"_s, 1);
    QVERIFY2(visitor.output.contains("1 failed"), visitor.printed);
}

/// The next process has taken the key before the former one fails.
void TestChecks::reportSparesAnotherOwner()
{
    QFETCH(Api, api);
    TeamMachine host = machine(suffixOf(api) + u"&ttl=600&heartbeat=300"_s);
    const CheckedServer server;
    const auto wrapper = join(host, server);
    AWAIT_LOG(wrapper, " is registered.", 1);
    const Layout::Record next = *nativeLayout().encode({.name = u"orders"_s,
                                                        .document = R"({"version":"2"})",
                                                        .hostname = u"127.0.0.1"_s,
                                                        .port = server.port});
    QVERIFY(m_etcd->put(api, next.key, next.value, 600));
    QVERIFY(server.send(SIGKILL));
    QCOMPARE(wrapper->end().status(), 128 + SIGKILL);
    QCOMPARE(m_etcd->get(api, next.key), next.value);
}

/// The last write lasts only for milliseconds, so it is read from etcd's events and put back.
void TestChecks::npmReadsOnlyUsableDocuments()
{
    if (!NpmPeer::whyNot().isEmpty())
        QSKIP(qPrintable(NpmPeer::whyNot()));
    TeamMachine host = machine(u"?api=v2&ttl=600&heartbeat=300"_s);
    const CheckedServer server;
    const auto wrapper = join(host, server);
    AWAIT_LOG(wrapper, " is registered.", 1);
    NpmPeer npm(m_etcd->endpoints().constFirst().authority());
    const QJsonObject before = npm.ask({u"lookup"_s, u"orders"_s}).toObject();
    QCOMPARE(before[u"port"].toInt(), int(server.port));
    PlainHttp http(m_etcd->endpoints().constFirst());
    const auto nodeAt = [&http](const QByteArray &path) {
        return QJsonDocument::fromJson(http.ask({"GET", "/v2/keys" + path, {}}).body)[u"node"];
    };
    const QJsonValue first = nodeAt("/services/orders")[u"nodes"][0];
    QVERIFY(server.send(SIGKILL));
    wrapper->end();
    QVERIFY(npm.ask({u"lookup"_s, u"orders"_s}).isNull());

    const QString key = first[u"key"].toString();
    const QJsonValue last = nodeAt(key.toUtf8() + "?wait=true&waitIndex="
                                   + QByteArray::number(first[u"modifiedIndex"].toInteger() + 1));
    QVERIFY(last[u"ttl"].toInt() > 500);
    QVERIFY(m_etcd->put(Api::V2, key.sliced(1), last[u"value"].toString().toUtf8(), 600));
    QJsonObject marked = npm.ask({u"lookup"_s, u"orders"_s}).toObject();
    QCOMPARE(marked.take(u"etcdRegistryFailure").toString(), u"command"_s);
    QCOMPARE(marked, before);
}

void TestChecks::latestResultDecidesAfterAnOutage()
{
    QFETCH(Api, api);
    const QString suffix = suffixOf(api) + u"&ttl=600&timeout=500&deadline=1000"_s;
    TeamMachine host = machine(suffix), observer = machine(suffixOf(api));
    CheckedServer failing, recovering;
    QVERIFY(recovering.setMode("503"));
    const auto first = join(host, failing), second = join(host, recovering);
    AWAIT_LOG(first, " is registered.", 1);
    EventScript script(observer);
    QVERIFY(script.start());

    m_etcd->suspend(0);
    const auto resume = qScopeGuard([this] { m_etcd->resume(0); });
    QVERIFY(failing.setMode("500") && recovering.setMode("200"));
    AWAIT_LOG(first, "could not be deregistered", 1);
    AWAIT_LOG(second, "could not be registered", 1);
    m_etcd->resume(0);
    AWAIT_LOG(second, " is registered.", 1);
    QTRY_COMPARE(countOf(observer), 1);
    QVERIFY(observer.output.contains(QByteArray::number(recovering.port)));
    if (api == Api::V3) // a v2 watch that has reconnected only lists the keys
        QTRY_VERIFY2(script.events().contains(u"left: check"_s), script.output());
}

void TestChecks::drainOutlastsAFailedCheck_data()
{
    QTest::addColumn<QString>("layout");
    for (const char *layout : {"kratos", "skydns", "go-micro"})
        QTest::newRow(layout) << layout;
}

void TestChecks::drainOutlastsAFailedCheck()
{
    QFETCH(QString, layout);
    TeamMachine host = machine(u"?api=v3&layout="_s + layout);
    TeamMachine operations = machine(u"?api=v3&layout="_s + layout);
    CheckedServer server;
    server.start();
    const auto sidecar = join(host, server);
    AWAIT_LOG(sidecar, " is registered.", 1);
    const auto change = [&](const QString &command) {
        return operations.run(command + u" orders --yes"_s) == 0;
    };

    QVERIFY2(change(u"drain"_s), operations.printed);
    QVERIFY(server.setMode("500"));
    AWAIT_LOG(sidecar, "(HTTP 500)", 1);
    QVERIFY(server.setMode("200"));
    AWAIT_LOG(sidecar, "passed its check", 2);
    COMPARE_STATUS(operations, u"wait orders --for 1"_s, 1);

    // Once undrained, it goes if it still fails.
    QVERIFY(server.setMode("500"));
    AWAIT_LOG(sidecar, "stays drained", 2);
    change(u"undrain"_s); // the key may go before the command has confirmed it
    AWAIT_LOG(sidecar, "Deregistering", 1);
    QTRY_COMPARE(RawKeys::leaseCount(*m_etcd), 0);
    QVERIFY(server.setMode("200"));
    AWAIT_LOG(sidecar, " is registered.", 2);

    // A server that has stopped goes, so that wait --gone passes.
    QVERIFY2(change(u"drain"_s), operations.printed);
    QVERIFY(server.send(SIGKILL));
    QTRY_COMPARE(RawKeys::leaseCount(*m_etcd), 0);
}

/// A heartbeat would overwrite the drain, and so put the failing instance back into traffic.
void TestChecks::failedCheckEndsHeartbeatsInV2()
{
    const QString suffix = u"?api=v2&layout=skydns"_s;
    TeamMachine host = machine(suffix + u"&ttl=600&heartbeat=300"_s), operations = machine(suffix);
    CheckedServer server;
    server.start();
    const auto sidecar = join(host, server);
    AWAIT_LOG(sidecar, " is registered.", 1);
    COMPARE_STATUS(operations, u"drain orders --yes"_s, 0);
    QVERIFY(server.setMode("500"));
    AWAIT_LOG(sidecar, "(HTTP 500)", 1);
    QVERIFY2(sidecar->errorSoFar().contains("Deregistering"), sidecar->errorSoFar());
    COMPARE_STATUS(operations, u"wait orders --for 1"_s, 1);
}

void TestChecks::optionalServiceKeepsItsFailure()
{
    TeamMachine host = machine(suffixOf(Api::V3)), visitor = machine(suffixOf(Api::V3));
    const CheckedServer server;
    const auto wrapper = join(host, server);
    AWAIT_LOG(wrapper, " is registered.", 1);
    COMPARE_STATUS(visitor, u"expect orders --optional"_s, 0);
    QVERIFY(server.send(SIGKILL));
    wrapper->end();
    visitor.run(u"status"_s);
    QVERIFY2(visitor.printed.contains("Failed or expired, but not expected to keep running: orders")
                 && !visitor.printed.contains("no sign of a failure"),
             visitor.printed);
}

void TestChecks::checksWithACommand()
{
    TeamMachine host = machine(suffixOf(Api::V3));
    const auto sidecar = host.command(
        u"join orders -h 127.0.0.1 -p 6379 --check-interval 1 --check-failures 1 --check-command"_s);
    sidecar->setArguments(sidecar->arguments()
                          << u"echo $HOST:$PORT >where; test -e hang && sleep 600; test -e up && "
                             "exit; echo loading; printf 'not \\033[2Jready' >&2; exit 4"_s);
    sidecar->start();
    const auto touch = [&host](const QString &name) {
        return saveFile(host.home.filePath(name), {}).isEmpty();
    };
    QTRY_COMPARE(bytesInFile(host.home.filePath(u"where"_s)), "127.0.0.1:6379\n");
    QCOMPARE(countOf(host), 0);
    QVERIFY(touch(u"up"_s));
    AWAIT_LOG(sidecar, " is registered.", 1);
    QVERIFY(QFile::remove(host.home.filePath(u"up"_s)));
    AWAIT_LOG(sidecar, "its check failed (exit status 4: not ", 1);
    QVERIFY(touch(u"up"_s));
    AWAIT_LOG(sidecar, " is registered.", 2);
    QVERIFY(touch(u"hang"_s));
    AWAIT_LOG(sidecar, "its check failed (no response within 1 s)", 1);
    QTRY_COMPARE(countOf(host), 0);
    sidecar->terminate();
    QCOMPARE(sidecar->end().status(), 0);
    QVERIFY(!sidecar->error.contains('\033') && !sidecar->output.contains("loading"));
}

void TestChecks::portIsTakenOnlyAtItsAddress()
{
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress(u"127.0.0.2"_s), freePort()));
    TeamMachine host = machine(suffixOf(Api::V3));
    const QString line = u"join orders -h %2 -p %1 -- true"_s.arg(other.serverPort());
    COMPARE_STATUS(host, line.arg(u"127.0.0.3"_s), 0);
    COMPARE_STATUS(host, line.arg(u"127.0.0.2"_s), 2);
}

void TestChecks::refusesWrongOptions_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QByteArray>("words");
    const auto row = [](const char *options, const char *words) {
        QTest::newRow(options) << options << QByteArray(words);
    };
    row("--check", "--port");
    row("-p 1 --check-path healthz", "begins with /");
    row("-p 1 --check-path / --check-grpc", "only one");
    row("-p 1 --check-command=", "empty");
    row("-p 1 --check-interval 0", "--check-interval");
    row("-p 1 --check-failures 0", "--check-failures");
    row("-p 1 --check --count 2", "--count");
    row("-p 1 --check --no-ttl", "--no-ttl");
}

void TestChecks::refusesWrongOptions()
{
    QFETCH(QString, options);
    QFETCH(QByteArray, words);
    TeamMachine host = machine({});
    COMPARE_STATUS(host, u"join orders -h 127.0.0.1 "_s + options, 2);
    QVERIFY2(host.printed.contains(words), host.printed);
}

void TestChecks::probesTheWholeCluster()
{
    const FakeServer alive;
    const auto putNative = [this](const QString &name, int port) {
        const Layout::Record record = *nativeLayout().encode(
            {.name = name, .nameSpace = u"shop"_s, .hostname = u"127.0.0.1"_s, .port = port});
        return m_etcd->put(m_etcd->api(), record.key, record.value, 600);
    };
    const auto putKratos = [this](const QString &id, const QString &endpoints) {
        const QString value = uR"({"id":"%1","name":"cart","endpoints":[%2]})"_s.arg(id, endpoints);
        return m_etcd->put(Api::V3, u"/microservices/cart/"_s + id, value.toUtf8(), 600);
    };
    // Otherwise it would be checked at port 80, which is not this test's.
    const Instance worker{.host = u"127.0.0.1"_s, .url = u"http://127.0.0.1"_s};
    QVERIFY(!Probe::targetOf(worker, EndpointKind::Http).isValid());
    QVERIFY(putNative(u"web"_s, alive.url().port()) && putNative(u"worker"_s, 0));
    QVERIFY(putKratos(u"1"_s, u"\"%1\""_s.arg(alive.url().toString())) && putKratos(u"2"_s, {}));
    TeamMachine cron = machine({});
    COMPARE_STATUS(cron, u"probe --json"_s, 0);
    QCOMPARE(QJsonDocument::fromJson(cron.output).array().size(), 2);
    QVERIFY2(cron.printed.contains("no TCP address: 2 instances"), cron.printed);
    QVERIFY(putKratos(u"3"_s, u"\"grpc://127.0.0.1:%1\""_s.arg(closedPort())));
    COMPARE_STATUS(cron, u"probe"_s, 1);
    QCOMPARE(cron.output.count("not reachable"), 1);
}

QTEST_GUILESS_MAIN(TestChecks)

} // namespace ChecksTests

#include "tst_checks.moc"
