// SPDX-License-Identifier: MIT
#include "await.h"
#include "commandtest.h"
#include "conditions.h"
#include "layout/layouts.h"
#include "rawkeys.h"
#include "recordingrelay.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QJsonDocument>
#include <QSignalSpy>
#include <QTcpServer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace OthersKeysTests {

enum class Writer { Join, Import, Apply, Library };
enum class Before { Absent, Permanent, EqualPermanent, RenewingOwner, CrashedPredecessor };

/// A key as etcd itself reports it.
struct Stored
{
    QByteArray value;
    qint64 revision = 0; ///< 0: absent
    qint64 lease = 0;
    bool hasTtl = false;

    bool operator==(const Stored &) const = default;
};

char *toString(const Stored &key)
{
    return qstrdup(key.value + " at " + QByteArray::number(key.revision) + " on "
                   + QByteArray::number(key.lease, 16) + (key.hasTtl ? " with a TTL" : ""));
}

/// Nothing that would not come back is destroyed without --take-over.
class TestOthersKeys : public CommandTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init();
    void everyWriter_data();
    void everyWriter();
    void backupKeepsAMovedRecord_data() { addWireRows(); }
    void backupKeepsAMovedRecord();
    void joinWaitsAtADatabase_data() { addWireRows(); }
    void joinWaitsAtADatabase();
    void singleWrites_data() { addWireRows(); }
    void singleWrites();
    void becomesPermanent_data() { addWireRows(); }
    void becomesPermanent();
    void takeOverReplaces_data() { addWireRows(); }
    void takeOverReplaces();
    void everyWayOfLeavingGivesBack_data() { addV3WireRows(); }
    void everyWayOfLeavingGivesBack();
    void runShorterThanAHeartbeat();
    void givesBackInOtherLayouts();
    void overlappingJoins_data() { addV3WireRows(); }
    void overlappingJoins();
    void joinsThatTookTurns();
    void findsTheOwnerBehindARecentCrash();
    void givesBackAfterAFailure_data();
    void givesBackAfterAFailure();
    void stopWithoutEtcdNamesTheRemedy();
    void withoutReadPermission();

private:
    /// Returns when the command has printed its instances, waits, or has ended.
    Process hold(const QString &line, const QByteArray &input = {}) const
    {
        Process cli = start(line, input);
        std::ignore = QTest::qWaitFor(
            [&] {
                return cli->bytesAvailable() > 0 || cli->state() == QProcess::NotRunning
                       || cli->errorSoFar().contains("Waiting until");
            },
            hangLimit);
        return cli;
    }

    /// In a layout whose clients never register again, unless `layout` names another.
    Service service(int port = 80, const QString &layout = {}) const
    {
        return {.name = m_name,
                .hostname = u"127.0.0.1"_s,
                .port = port,
                .ttl = 600s,
                .heartbeat = 200ms,
                .layout = !layout.isEmpty()  ? layout
                          : m_api == Api::V2 ? u"go-kit"_s
                                             : u"hertz"_s};
    }
    Layout::Record recordOf(const Service &service) const
    {
        return layoutOf(connectionFor(service, *ConnectionString::parse(m_connection)))
            .encode(service)
            .value();
    }
    static QString joinLine(const Service &service)
    {
        return u"join %1 --layout %2 -h 127.0.0.1 -p %3"_s.arg(service.name, service.layout)
            .arg(service.port);
    }
    static QByteArray scenarioOf(const Service &service)
    {
        return uR"({"registrations":[{"name":"%1","layout":"%2","hostname":"127.0.0.1",)"
               uR"("port":%3,"ttl":600,"heartbeat":1}]})"_s.arg(service.name, service.layout)
                   .arg(service.port)
                   .toUtf8();
    }
    static QByteArray otherValue(const QByteArray &ours)
    {
        return ours.startsWith('{') ? R"({"owner":"prod",)" + ours.mid(1) : ours + "/prod";
    }

    Stored stored(const QString &key)
    {
        if (m_api == Api::V3) {
            const QJsonArray found = RawKeys::range(m_etcd, key.toUtf8()).value(u"kvs").toArray();
            const QJsonValue entry = found.at(0);
            const qint64 lease = entry[u"lease"].toString().toLongLong();
            return {QByteArray::fromBase64(entry[u"value"].toString().toLatin1()),
                    entry[u"mod_revision"].toString().toLongLong(), lease, lease != 0};
        }
        const QJsonValue node =
            m_etcd.request(Api::V2, "GET", u"/v2/keys/"_s + key).json().value(u"node");
        return {node[u"value"].toString().toUtf8(), node[u"modifiedIndex"].toInteger(), 0,
                !node[u"ttl"].isUndefined()};
    }
    int timeLeft(qint64 lease)
    {
        const QJsonObject id{{u"ID"_s, QString::number(lease)}};
        return m_etcd.post(u"/v3/lease/timetolive"_s, id).json().value(u"TTL").toString().toInt();
    }
    /// Waits until etcd's whole seconds can show that a renewal came after this call.
    bool waitForTicks(qint64 lease)
    {
        const int left = timeLeft(lease);
        return QTest::qWaitFor([&] { return timeLeft(lease) <= left - 3; }, hangLimit);
    }
    /// A heartbeat of an owner that never looks at its key.
    bool renew(const QString &key, qint64 lease)
    {
        return (m_api == Api::V3
                    ? m_etcd.post(u"/v3/lease/keepalive"_s, {{u"ID"_s, QString::number(lease)}})
                    : m_etcd.request(m_api, "PUT", u"/v2/keys/"_s + key,
                                     "refresh=true&prevExist=true&ttl=600"))
                   .status
               == 200;
    }

    EtcdCluster m_etcd;
    Api m_api = Api::V3;
    QString m_name; ///< a new one for each row
    int m_rows = 0;
};

void TestOthersKeys::init()
{
    ApiTest::init();
    m_name = u"web%1"_s.arg(++m_rows);
    m_api = Api::V3;
    if (QTest::currentDataTag()) {
        QFETCH(Api, api);
        QFETCH(QString, options);
        m_api = api;
        m_connection = m_etcd.connectionString(options + "&ttl=600&heartbeat=200ms"_L1);
    }
}

void TestOthersKeys::everyWriter_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("options");
    QTest::addColumn<Writer>("writer");
    QTest::addColumn<Before>("before");
    const std::array writers{"join", "import", "apply", "library"};
    const std::array befores{"absent", "permanent", "equal", "renewing", "crashed"};
    for (const QByteArray &wire : QByteArrayList{"grpc", "gateway", "v2"}) {
        const QString options =
            wire == "v2" ? u"?api=v2"_s : "?api=v3&wire="_L1 + QLatin1String(wire);
        if (!ConnectionString::parse("host"_L1 + options))
            continue;
        for (size_t writer = 0; writer < writers.size(); ++writer) {
            for (size_t before = 0; before < befores.size(); ++before) {
                QTest::addRow("%s %s %s", wire.constData(), writers[writer], befores[before])
                    << (wire == "v2" ? Api::V2 : Api::V3) << options << Writer(writer)
                    << Before(before);
            }
        }
    }
}

void TestOthersKeys::everyWriter()
{
    using enum Before;
    QFETCH(Writer, writer);
    QFETCH(Before, before);
    const auto [key, ours] = recordOf(service());
    const bool restores = writer == Writer::Import || writer == Writer::Apply;
    const bool isPermanent = before == Permanent || before == EqualPermanent;
    const QByteArray backup = run(u"apply - --dry-run"_s, scenarioOf(service()))->output;
    // A join replaces a predecessor at once, and a restore when its TTL is over.
    const int ttl = isPermanent ? 0 : before == CrashedPredecessor && restores ? 2 : 600;
    if (before != Absent)
        QVERIFY(m_etcd.put(m_api, key, before == EqualPermanent ? ours : otherValue(ours), ttl));
    const Stored theirs = stored(key);
    if (before == CrashedPredecessor && !restores && m_api == Api::V3)
        QTRY_VERIFY(timeLeft(theirs.lease) < 599); // it has missed a heartbeat

    Registry registry(m_connection);
    Process cli;
    if (writer == Writer::Library) {
        registry.join(service());
        QTRY_COMPARE(registry.registrations().value(0).cause,
                     isPermanent ? Registration::Cause::Permanent : Registration::Cause::Beat);
    } else {
        cli = writer == Writer::Join     ? hold(joinLine(service()))
              : writer == Writer::Import ? hold(u"import -"_s, backup)
                                         : hold(u"apply -"_s, scenarioOf(service()));
    }
    const bool staysTheirs = isPermanent || (before == RenewingOwner && restores);
    if (staysTheirs) {
        QCOMPARE(stored(key), theirs);
    } else if (restores) {
        QTRY_COMPARE(stored(key).value, ours);
        QTRY_VERIFY(before == Absent || !cli->errorSoFar().contains("Skipped")
                    || cli->errorSoFar().contains("now kept alive"));
    } else {
        QCOMPARE(stored(key).value, ours);
    }
    if (before == RenewingOwner && !restores) {
        QVERIFY(m_api == Api::V2 || waitForTicks(theirs.lease));
        QVERIFY(renew(key, theirs.lease));
    }
    if (before == RenewingOwner && !restores && m_api == Api::V2) {
        for (int beat = 0; beat < 2; ++beat) {
            const qint64 revision = stored(key).revision;
            QTRY_VERIFY(stored(key).revision > revision);
        }
    }

    if (cli) {
        const bool isUnwritten = restores && staysTheirs && before != EqualPermanent;
        const int status =
            writer == Writer::Import && before == Permanent ? cli->end().status() : stop(cli);
        QVERIFY2(status == (isUnwritten ? 3 : 0), cli->error);
        QVERIFY2(before != Permanent || cli->error.contains("--take-over"), cli->error);
        QVERIFY2(!isPermanent || cli->error.contains("permanent"), cli->error);
    } else {
        QVERIFY(await(registry.leaveAll()));
    }
    const Stored after = stored(key);
    if (staysTheirs)
        QCOMPARE(after, theirs);
    else if (before == RenewingOwner)
        QCOMPARE(after, (Stored{theirs.value, after.revision, theirs.lease, true}));
    else
        QCOMPARE(after, Stored());
}

void TestOthersKeys::backupKeepsAMovedRecord()
{
    const QString zone = u"/skydns/%1/"_s.arg(m_name).mid(m_api == Api::V2);
    const QString moved = zone + "db"_L1, same = zone + "mail"_L1, deleted = zone + "www"_L1;
    for (const QString &key : {moved, same, deleted})
        QVERIFY(m_etcd.put(m_api, key, R"({"host":"10.0.0.1"})"));
    const QByteArray backup = run(u"export --layout skydns"_s)->output;
    QCOMPARE(backup.count('\n'), 3);
    QVERIFY(m_etcd.put(m_api, moved, R"({"host":"10.0.0.2"})") && m_etcd.remove(m_api, deleted));
    const Stored atNewHost = stored(moved), untouched = stored(same);

    const auto actions = [](const Process &plan) {
        QByteArrayList words;
        for (const QByteArray &line : plan->output.trimmed().split('\n').mid(1))
            words += line.left(line.indexOf(' '));
        return words.join(' ');
    };
    for (const QString &mode : {u""_s, u" --write-only"_s}) {
        const Process cli = run("import -"_L1 + mode, backup);
        QVERIFY2(cli->status() == 3 && cli->error.contains("--take-over"), cli->error);
        QCOMPARE(stored(moved), atNewHost);
        QCOMPARE(stored(same), untouched);
        QVERIFY(m_etcd.get(m_api, deleted) && m_etcd.remove(m_api, deleted));
    }
    const Process plan = run(u"import - --dry-run"_s, backup);
    QCOMPARE(actions(plan), "skip skip create");
    QVERIFY2(plan->status() == 3 && plan->output.contains("10.0.0.2"), plan->output);
    const Process forced = run(u"import - --dry-run --take-over"_s, backup);
    QCOMPARE(actions(forced), "replace replace create");
    QCOMPARE(forced->status(), 0);
    QCOMPARE(stored(moved), atNewHost);
    QCOMPARE(stored(deleted), Stored());

    QCOMPARE(run(u"import - --write-only --take-over"_s, backup)->status(), 0);
    QCOMPARE(run(u"export --layout skydns"_s)->output, backup);
    for (const QString &key : {moved, same, deleted})
        QVERIFY(m_etcd.remove(m_api, key));
}

void TestOthersKeys::joinWaitsAtADatabase()
{
    const Service db = service(5432, u"native"_s);
    const QString key = recordOf(db).key, join = joinLine(db);
    QCOMPARE(run(join + " --no-ttl"_L1)->status(), 0);
    const Stored entry = stored(key);
    for (const QString &mode : {u""_s, u" --no-take-over"_s, u" --let-go"_s}) {
        const Process cli = hold(join + mode);
        QCOMPARE(stop(cli), 0);
        QCOMPARE(stored(key), entry);
        QVERIFY2(cli->output.isEmpty() && cli->error.count('\n') == 1, cli->error);
    }
    QCOMPARE(run(join + " --no-take-over --field a=b"_L1)->status(), 3);
    QCOMPARE(run(join + " --no-take-over --take-over"_L1)->status(), 2);

    const Process cli = hold(join + " --field a=b"_L1);
    QVERIFY(m_etcd.remove(m_api, key));
    QTRY_VERIFY(cli->bytesAvailable() > 0);
    QVERIFY(stored(key).hasTtl);
    QCOMPARE(stop(cli), 0);
    QVERIFY2(cli->error.contains("is registered now") && !cli->error.contains("overwritten"),
             cli->error);
    QCOMPARE(stored(key), Stored());

    QVERIFY(m_etcd.put(m_api, key, entry.value));
    Registry registry(m_connection);
    const auto joined = registry.join(m_name, {{u"hostname"_s, db.hostname}, {u"port"_s, 5432}});
    QTRY_COMPARE(registry.registrations().value(0).cause, Registration::Cause::Permanent);
    QVERIFY(!joined.isFinished() && m_etcd.remove(m_api, key));
    QVERIFY(await(joined) && stored(key).hasTtl);
}

void TestOthersKeys::singleWrites()
{
    Service db = service(5432, u"native"_s);
    const QString key = recordOf(db).key, join = joinLine(db);
    QCOMPARE(run(join + " --no-ttl --field a=1x --field b=2x"_L1)->status(), 0);
    const Stored entry = stored(key);
    for (const QString &mode : {u" --no-ttl"_s, u" --write-only"_s}) {
        QCOMPARE(run(join + mode + " --field b=2x --field a=1x"_L1)->status(), 0);
        const Process cli = run(join + mode);
        QVERIFY2(cli->status() == 3 && cli->error.contains("--take-over"), cli->error);
        QCOMPARE(stored(key), entry);
    }
    Registry registry(m_connection);
    for (const bool isPermanent : {false, true}) {
        db.isPermanent = isPermanent;
        const auto written = await(registry.write(db));
        QVERIFY(!written && written.error().code == Error::Code::Taken);
    }
    QCOMPARE(stored(key), entry);
    QCOMPARE(run(join + " --no-ttl --take-over"_L1)->status(), 0);
    QCOMPARE(stored(key).value, recordOf(db).value);

    // These could never give a running owner's key back.
    const auto [ownersKey, ours] = recordOf(service());
    QVERIFY(m_etcd.put(m_api, ownersKey, otherValue(ours), 3600));
    const Stored theirs = stored(ownersKey);
    QCOMPARE(run(joinLine(service()) + " --no-ttl"_L1)->status(), 3);
    QCOMPARE(run(joinLine(service()) + " --write-only"_L1)->status(), m_api == Api::V2 ? 0 : 3);
    QCOMPARE(stored(ownersKey).lease, theirs.lease);
    QVERIFY(remainingTtl(m_etcd, m_api, ownersKey) > 600s);
}

void TestOthersKeys::becomesPermanent()
{
    Registry registry(m_connection);
    Service ours = service(80, u"native"_s);
    const auto [key, value] = recordOf(ours);
    const auto cause = [&] { return registry.registrations().value(0).cause; };
    for (const QByteArray &theirs : {value, otherValue(value)}) {
        for (const bool isNoticed : {false, true}) {
            ours.heartbeat = isNoticed ? 200ms : 300s;
            const auto joined = await(registry.join(ours));
            QVERIFY(joined && m_etcd.put(m_api, key, theirs));
            Stored entry = stored(key);
            if (isNoticed) {
                QTRY_COMPARE(cause(), Registration::Cause::Permanent);
                std::ignore = await(registry.change(joined->id, R"({"a":1})"));
                std::ignore = await(registry.change(joined->id, "{}"));
                QSignalSpy beats(&registry, &Registry::registrationsChanged);
                QTRY_VERIFY(beats.size() >= 3);
                QCOMPARE(stored(key), entry);
                QVERIFY(m_etcd.remove(m_api, key));
                QTRY_COMPARE(cause(), Registration::Cause::Beat);
                QVERIFY(stored(key).hasTtl && !registry.registrations().value(0).contested);
                QVERIFY(m_etcd.put(m_api, key, theirs));
                entry = stored(key);
            }
            QVERIFY(await(registry.leaveAll()));
            QCOMPARE(stored(key), entry);
            QVERIFY(m_etcd.remove(m_api, key));
        }
    }

    const Process cli = hold(u"apply -"_s, scenarioOf(ours));
    QVERIFY(m_etcd.put(m_api, key, value));
    const Stored entry = stored(key);
    QTRY_VERIFY(cli->errorSoFar().contains("will not be re-registered"));
    QCOMPARE(stop(cli), 0);
    QCOMPARE(stored(key), entry);
}

void TestOthersKeys::takeOverReplaces()
{
    const auto [key, ours] = recordOf(service());
    const QByteArray scenario = scenarioOf(service());
    const QByteArray backup = run(u"apply - --dry-run"_s, scenario)->output;
    for (const auto &[line, input] :
         {std::pair(joinLine(service()), QByteArray()), std::pair(u"import -"_s, backup),
          std::pair(u"apply -"_s, scenario)}) {
        QVERIFY(m_etcd.put(m_api, key, otherValue(ours)));
        const Process cli = hold(line + " --take-over"_L1, input);
        QVERIFY(stored(key).value == ours && stored(key).hasTtl);
        QCOMPARE(stop(cli), 0);
        QCOMPARE(stored(key), Stored());
    }
    // Restoring a whole backup must not end the running services in it.
    QVERIFY(m_etcd.put(m_api, key, ours, 600));
    const Stored running = stored(key);
    QCOMPARE(stop(hold(u"import - --take-over"_s, backup)), 0);
    QCOMPARE(stored(key), running);
}

void TestOthersKeys::everyWayOfLeavingGivesBack()
{
    enum Port { Signal = 1, Leave, ShutDown, Expired, Restarted, Stopped, TakenOver, Last };
    const qint64 lease = RawKeys::grant(m_etcd, 600);
    const auto keyOf = [this](int port) { return recordOf(service(port)).key; };
    const auto own = [this](int port, qint64 on) {
        const auto [key, value] = recordOf(service(port));
        return RawKeys::put(m_etcd, key.toUtf8(), otherValue(value), on);
    };
    QTcpServer server; // stands in for the command's, once that has started
    QVERIFY(server.listen(QHostAddress::LocalHost));
    const quint16 commandsPort = server.serverPort();
    server.close();
    for (int port = Signal; port < Last; ++port)
        QVERIFY(own(port, lease));
    QVERIFY(own(commandsPort, lease));

    const Process interrupted = hold(joinLine(service(Signal)));
    Cli command(QStringList{u"-e"_s, m_connection} + joinLine(service(commandsPort)).split(u' ')
                + QStringList{u"--"_s, u"sh"_s, u"-c"_s, u"echo started; read line"_s});
    QVERIFY(command.startAndRead(1) && server.listen(QHostAddress::LocalHost, commandsPort));
    QTRY_VERIFY(command.errorSoFar().contains("was taken"));
    Registry registry(m_connection);
    QHash<int, qint64> ids;
    for (int port = Leave; port < Last; ++port) {
        Service ours = service(port);
        ours.ttl = port == Expired ? 2s : 600s;
        ours.whenThere = port == TakenOver ? WhenThere::TakeOver : WhenThere::Replace;
        const auto joined = await(registry.join(ours));
        QVERIFY(joined && stored(joined->key).lease != lease);
        ids.insert(port, joined->id);
    }
    registry.pause(ids[Expired]);
    const qint64 restarted = RawKeys::grant(m_etcd, 600);
    QVERIFY(own(Restarted, restarted));
    QTRY_VERIFY(stored(keyOf(Restarted)).lease != restarted);
    QVERIFY(waitForTicks(lease) && renew({}, lease) && renew({}, restarted));
    QTRY_COMPARE(stored(keyOf(Expired)), Stored());
    QTRY_VERIFY(timeLeft(lease) < 599);
    QVERIFY(m_etcd.remove(m_api, keyOf(Stopped))); // as Hertz does, which keeps its lease
    QTRY_VERIFY(stored(keyOf(Stopped)).hasTtl);

    ::kill(pid_t(interrupted->processId()), SIGINT);
    QCOMPARE(interrupted->end().status(), 0);
    QVERIFY2(interrupted->error.contains("given back"), interrupted->error);
    command.write("\n");
    QCOMPARE(command.end().status(), 0);
    QVERIFY(await(registry.leave(ids[Leave])));
    QVERIFY(await(registry.shutDown(std::chrono::milliseconds(hangLimit))).isEmpty());
    for (const int port : QList<int>{Signal, commandsPort, Leave, ShutDown, Expired, Restarted}) {
        const Stored now = stored(keyOf(port));
        QCOMPARE(now, (Stored{otherValue(recordOf(service(port)).value), now.revision,
                              port == Restarted ? restarted : lease, true}));
    }
    QCOMPARE(stored(keyOf(Stopped)), Stored());
    QCOMPARE(stored(keyOf(TakenOver)), Stored());
}

void TestOthersKeys::runShorterThanAHeartbeat()
{
    enum Port { Running = 1, Crashed, Impatient, Leave, ShutDown, Last, Neighbour };
    m_connection = m_etcd.connectionString(u"?api=v3"_s);
    const qint64 running = RawKeys::grant(m_etcd, 60), crashed = RawKeys::grant(m_etcd, 30);
    const auto keyOf = [this](int port) { return recordOf(service(port)).key; };
    const auto isTheirs = [&](int port) {
        const Stored now = stored(keyOf(port));
        return now.value == otherValue(recordOf(service(port)).value)
               && now.lease == (port == Crashed ? crashed : running);
    };
    for (int port = Running; port < Last; ++port) {
        const auto [key, value] = recordOf(service(port));
        QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), otherValue(value),
                             port == Crashed ? crashed : running));
    }
    QTRY_VERIFY(timeLeft(running) < 59);

    std::map<int, Process> commands;
    for (const int port : {Crashed, Running, Impatient}) {
        const Process &cli = commands[port] = hold(joinLine(service(port)));
        QVERIFY(!isTheirs(port));
        cli->terminate();
        QTRY_VERIFY(cli->errorSoFar().contains("for its heartbeat"));
        QVERIFY(isTheirs(port));
    }
    commands[Impatient]->kill();
    Registry leaving(m_connection), quitting(m_connection);
    QVERIFY(await(leaving.join(service(Leave))) && await(leaving.join(service(Neighbour))));
    const auto left = leaving.leaveAll();
    QTRY_COMPARE(stored(keyOf(Neighbour)), Stored());
    QVERIFY(await(quitting.join(service(ShutDown))));
    QVERIFY(await(quitting.shutDown()).isEmpty());
    QVERIFY(!left.isFinished());

    QVERIFY(renew({}, running) && await(left));
    QCOMPARE(commands[Running]->end().status(), 0);
    QCOMPARE(commands[Crashed]->end().status(), 0);
    for (const int port : {Running, Impatient, Leave, ShutDown})
        QVERIFY2(isTheirs(port), QByteArray::number(port));
    QCOMPARE(stored(keyOf(Crashed)), Stored());
    QVERIFY2(commands[Crashed]->error.contains("sent no heartbeat"), commands[Crashed]->error);
    QVERIFY(timeLeft(crashed) > 0); // so the key has not merely expired
}

/// These clients register again only after they lose their lease, or only if configured to.
void TestOthersKeys::givesBackInOtherLayouts()
{
    m_connection = m_etcd.connectionString(u"?api=v3"_s);
    const qint64 lease = RawKeys::grant(m_etcd, 600);
    const QList<Service> services{service(80, u"goframe"_s), service(80, u"rpcx"_s)};
    std::vector<Process> commands;
    for (const Service &each : services) {
        const auto [key, value] = recordOf(each);
        QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), value, lease));
        QCOMPARE(run(joinLine(each) + " --write-only"_L1)->status(), 0);
        QCOMPARE(stored(key).lease, lease);
        commands.push_back(hold(joinLine(each)));
        QVERIFY(stored(key).lease != lease);
    }
    QVERIFY(waitForTicks(lease) && renew({}, lease));
    for (const Process &cli : commands)
        QCOMPARE(stop(cli), 0);
    for (const Service &each : services)
        QCOMPARE(stored(recordOf(each).key).lease, lease);
}

/// The second join takes the key from the first, so it never meets the owner.
void TestOthersKeys::overlappingJoins()
{
    enum Port : quint8 { FirstStops = 81, FirstIsKilled, Compacted };
    const qint64 lease = RawKeys::grant(m_etcd, 600);
    std::map<int, Process> seconds;
    for (const int port : {Compacted, FirstStops, FirstIsKilled}) {
        const auto [key, value] = recordOf(service(port));
        QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), otherValue(value), lease));
        const Process first = hold(joinLine(service(port)));
        const qint64 firstLease = stored(key).lease;
        if (port != FirstStops) {
            first->kill();
            first->end();
        }
        seconds[port] = hold(joinLine(service(port)));
        if (port == FirstStops) {
            QVERIFY(waitForTicks(lease));
            QCOMPARE(stop(first), 0);
        }
        QTRY_VERIFY(!QList({qint64(0), lease, firstLease}).contains(stored(key).lease));
        if (port == Compacted)
            QVERIFY(RawKeys::compact(m_etcd));
    }
    QVERIFY(waitForTicks(lease) && renew({}, lease));
    for (const auto &[port, cli] : seconds) {
        QCOMPARE(stop(cli), 0);
        const auto [key, value] = recordOf(service(port));
        QCOMPARE(stored(key).lease, port == Compacted ? 0 : lease);
        QCOMPARE(cli->error.contains("This command did not give"), port == Compacted);
        QCOMPARE(stored(key).value, port == Compacted ? QByteArray() : otherValue(value));
    }
}

/// Each join has taken the key from the other, so both are former owners that renew their leases.
void TestOthersKeys::joinsThatTookTurns()
{
    enum Port : quint8 { BothStop = 81, FirstIsKilled, SecondIsKilled, BothAreKilled };
    m_connection = m_etcd.connectionString(u"?api=v3&ttl=600&heartbeat=500ms"_s);
    const qint64 lease = RawKeys::grant(m_etcd, 600);
    const auto keyOf = [this](int port) { return recordOf(service(port)).key.toUtf8(); };
    const QByteArray owners = otherValue(recordOf(service()).value);
    std::map<int, std::array<Process, 2>> joins;
    for (const int port : {BothStop, FirstIsKilled, SecondIsKilled, BothAreKilled}) {
        QVERIFY(RawKeys::put(m_etcd, keyOf(port), owners, lease));
        joins[port] = {hold(joinLine(service(port))), hold(joinLine(service(port)))};
    }
    const auto versionOf = [&](int port) {
        const QJsonArray found = RawKeys::range(m_etcd, keyOf(port)).value(u"kvs").toArray();
        return found.at(0)[u"version"].toString().toInt();
    };
    QTRY_VERIFY(versionOf(BothAreKilled) > 8);
    for (const Process &cli : joins[BothAreKilled])
        cli->kill();
    joins[BothAreKilled][0] = hold(joinLine(service(BothAreKilled)));
    QVERIFY(waitForTicks(lease) && renew({}, lease));

    joins[FirstIsKilled][0]->kill();
    joins[SecondIsKilled][1]->kill();
    for (const auto &[port, both] : joins) {
        for (const Process &cli : both)
            cli->terminate();
        for (const Process &cli : both)
            cli->end();
        const Stored now = stored(QString::fromUtf8(keyOf(port)));
        QVERIFY2(now.lease == lease && now.value == owners,
                 QByteArray::number(port) + ' ' + both[0]->error + both[1]->error);
    }
}

/// The crashed join's heartbeat is not overdue yet, so it may be running for all that we know.
void TestOthersKeys::findsTheOwnerBehindARecentCrash()
{
    m_connection = m_etcd.connectionString(u"?api=v3"_s);
    for (const bool hasOwnerRenewed : {true, false}) {
        const Service web = service(hasOwnerRenewed ? 81 : 82);
        const auto [key, value] = recordOf(web);
        const qint64 lease = RawKeys::grant(m_etcd, 60);
        QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), otherValue(value), lease));
        QTRY_VERIFY(timeLeft(lease) < 59);
        const qint64 crashed = RawKeys::grant(m_etcd, hasOwnerRenewed ? 60 : 21);
        QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), value, crashed));
        const Process cli = hold(joinLine(web));
        QVERIFY(!hasOwnerRenewed || (waitForTicks(lease) && renew({}, lease)));
        cli->terminate();
        if (!hasOwnerRenewed) {
            QTRY_VERIFY(cli->errorSoFar().contains("for its heartbeat"));
            QVERIFY(renew({}, lease));
        }
        QCOMPARE(cli->end().status(), 0);
        QCOMPARE(stored(key).value, otherValue(value));
        QCOMPARE(stored(key).lease, lease);
        QCOMPARE(cli->error.contains("for its heartbeat"), !hasOwnerRenewed);
    }
}

void TestOthersKeys::givesBackAfterAFailure_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("options");
    QTest::addColumn<bool>("isBehindAJoin");
    const QString options = u"?api=v3&wire=gateway&refresh=false"_s;
    QTest::newRow("the owner's lease is not read") << Api::V3 << options << false;
    QTest::newRow("the key's history is not read") << Api::V3 << options << true;
}

void TestOthersKeys::givesBackAfterAFailure()
{
    QFETCH(QString, options);
    QFETCH(bool, isBehindAJoin);
    RecordingRelay relay;
    relay.setTarget(m_etcd.endpoints().constFirst().port());
    m_connection = relay.url().authority() + options;
    const auto [key, value] = recordOf(service());
    const qint64 lease = RawKeys::grant(m_etcd, 600);
    QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), otherValue(value), lease));
    const QByteArray lostRequest = isBehindAJoin
                                       ? uR"("revision":"%1")"_s.arg(stored(key).revision).toUtf8()
                                       : QByteArray("timetolive");
    const qint64 endedLease = RawKeys::grant(m_etcd, 600);
    QVERIFY(!isBehindAJoin || RawKeys::put(m_etcd, key.toUtf8(), value, endedLease));
    Registry registry(m_connection);
    const auto joined = await(registry.join(service()));
    QVERIFY(joined);
    QCOMPARE(m_etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, QString::number(endedLease)}}).status,
             200);
    QVERIFY(waitForTicks(lease) && renew({}, lease));

    relay.dropAlwaysAt(lostRequest);
    QVERIFY(!await(registry.leave(joined->id)));
    QCOMPARE(stored(key).value, value);
    relay.dropAlwaysAt({});
    QTRY_VERIFY(stored(key).value != value);
    QCOMPARE(stored(key).value, otherValue(value));
    QCOMPARE(stored(key).lease, lease);
}

void TestOthersKeys::stopWithoutEtcdNamesTheRemedy()
{
    auto relay = std::make_unique<RecordingRelay>();
    relay->setTarget(m_etcd.endpoints().constFirst().port());
    m_connection = relay->url().authority() + "?api=v3&refresh=false"_L1;
    const auto [key, value] = recordOf(service());
    QVERIFY(RawKeys::put(m_etcd, key.toUtf8(), otherValue(value), RawKeys::grant(m_etcd, 600)));
    const Process cli = hold(joinLine(service()));
    relay.reset();
    QCOMPARE(stop(cli), 3);
    QVERIFY2(cli->error.contains("Run this command again"), cli->error);
}

void TestOthersKeys::withoutReadPermission()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && etcd.enableAuth(m_api, u"app"_s, u"secret"_s));
    QVERIFY(etcd.permit(EtcdCluster::Access::Write, u"services/"_s));
    m_connection = u"app:secret@%1?api=v3"_s.arg(etcd.endpoints().constFirst().authority());
    const Service db = service(5432, u"native"_s);
    const auto [key, ours] = recordOf(db);
    QVERIFY(etcd.put(m_api, key, "{}"));
    const Process once = run(joinLine(db) + " --no-ttl"_L1);
    QVERIFY2(once->status() == 3 && once->error.contains("read permission"), once->error);
    const Process cli = hold(joinLine(db));
    QVERIFY(etcd.get(m_api, key) == "{}" && remainingTtl(etcd, m_api, key) == 0s);
    QVERIFY(etcd.remove(m_api, key));
    QTRY_VERIFY(cli->bytesAvailable() > 0);
    QCOMPARE(stop(cli), 0);
    QVERIFY(etcd.put(m_api, key, "{}"));
    QCOMPARE(run(joinLine(db) + " --no-ttl --take-over"_L1)->status(), 0);
    QCOMPARE(etcd.get(m_api, key).value_or(""), ours);
}

QTEST_GUILESS_MAIN(TestOthersKeys)

} // namespace OthersKeysTests

#include "tst_otherskeys.moc"
