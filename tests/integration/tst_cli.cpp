// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "base/connectionstring.h"
#include "base/version.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "fill.h"
#include "paths.h"
#include "testmain.h"
#include "waiting.h"

#include <QTemporaryFile>
#include <QTest>

#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace CliTests {

namespace {

bool isOneLine(const QByteArray &text)
{
    return text.size() > 20 && text.indexOf('\n') == text.size() - 1;
}

} // namespace

/// The command etcd-registry as its users have it: a process, its exit status and its output to
/// the byte, against a real etcd and both of its stores.
class TestCli : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void usage_data();
    void usage();
    void refusesWhatIsEmpty_data();
    void refusesWhatIsEmpty();
    void helpAndVersion();

    void joinListLookup_data() { stores(); }
    void joinListLookup();
    void joinsDocuments_data();
    void joinsDocuments();
    void keepsAlive_data() { stores(); }
    void keepsAlive();
    void isTaken_data() { stores(); }
    void isTaken();
    void takesOver_data() { stores(); }
    void takesOver();
    void saysOnceThatThereIsNoRoom();
    void holdsInV2WhereV3IsFull_data() { onlyV2(); }
    void holdsInV2WhereV3IsFull();
    void signalsLeave_data();
    void signalsLeave();
    void expiresAfterSigkill_data() { stores(); }
    void expiresAfterSigkill();
    void leavesInBoundedTime_data() { stores(); }
    void leavesInBoundedTime();
    void leave_data() { stores(); }
    void leave();
    void leaveAsks_data();
    void leaveAsks();
    void leavesWhatLives_data() { stores(); }
    void leavesWhatLives();
    void saysWhereANameIs();
    void leaveFailsInTheMiddle();
    void looksUpTheVeryName_data() { stores(); }
    void looksUpTheVeryName();
    void filesWhereDirectoriesShouldBe_data() { onlyV2(); }
    void filesWhereDirectoriesShouldBe();
    void brokenAndHostileValues_data() { stores(); }
    void brokenAndHostileValues();
    void saysWhereElse_data() { onlyV2(); }
    void saysWhereElse();
    void saysWhatTheOtherStoreHas();
    void watchesNobody();
    void readerGoesAway();
    void diskIsFull();
    void unreachable_data();
    void unreachable();
    void hangs();
    void refused();

private:
    static void stores()
    {
        QTest::addColumn<QString>("store");
        QTest::newRow("v2") << u"v2"_s;
        QTest::newRow("v3") << u"v3"_s;
    }
    static Api apiOf(const QString &store) { return store == "v2"_L1 ? Api::V2 : Api::V3; }

    /// -e and the connection string, and what follows.
    QStringList at(const QString &store, const QString &nameSpace, const QStringList &arguments,
                   const QString &options = {}) const
    {
        const auto suffix = u"/%1?api=%2%3"_s.arg(nameSpace, store, options);
        return QStringList{u"-e"_s, m_etcd.connectionString(suffix)} + arguments;
    }

    EtcdCluster m_etcd;
};

void TestCli::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

// ---- usage

void TestCli::usage_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("words"); // of the error
    const auto row = [](const char *arguments, QByteArray words) {
        QTest::newRow(arguments) << QString::fromLatin1(arguments).split(u' ', Qt::SkipEmptyParts)
                                 << words;
    };
    row("", "command is missing");
    row("frobnicate", "frobnicate");
    row("--frobnicate list", "frobnicate");
    row("list a b", "Unexpected argument b");
    row("list http://127.0.0.1:2379", "--etcd");
    row("list --port 1", "list has no option port");
    row("list --output xml", "table, json, jsonl, names");
    row("list web -- true", "remove the arguments after --");
    row("help frobnicate", "frobnicate");
    row("join", "NAME");
    row("lookup", "NAME");
    row("leave", "--url");
    row("leave web", "--yes");
    row("-e", "-e");
    row("-e ftp://a list", "ftp");
    row("-e root:secret@a:x list", "port");
    row("join web -p x", "--port");
    row("join web -p 65536", "--port");
    row("join web --port -1", "--port");
    row("join web --count 0", "--count");
    row("join web --count 2", "--port");
    row("join web -p 65530 --count 10", "ports");
    row("join web --field x", "key=text");
    row("join web --field =x", "key=text");
    row("join web --field :=1", "key=text");
    row("join web --field n:=1x", "1x is not valid JSON");
    row("join web --doc /does/not/exist", "/does/not/exist");
}

void TestCli::usage()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, words);
    Cli cli(arguments);
    cli.run();
    QCOMPARE(cli.status(), 2);
    QCOMPARE(cli.output, QByteArray());
    QVERIFY2(isOneLine(cli.error) && cli.error.contains(words), cli.error);
    QVERIFY(!cli.error.contains("secret"));
}

void TestCli::refusesWhatIsEmpty_data()
{
    QTest::addColumn<QStringList>("arguments");
    const auto row = [](const QStringList &arguments) {
        QTest::newRow(qPrintable(arguments.join(u' '))) << arguments;
    };
    row({u"lookup"_s, u""_s});
    row({u"list"_s, u""_s});
    row({u"leave"_s, u""_s, u"--url"_s, u"http://h"_s, u"--yes"_s});
    row({u"leave"_s, u"web"_s, u"--url"_s, u""_s, u"--yes"_s});
    row({u"leave"_s, u"web"_s, u"--url="_s, u"--yes"_s});
    row({u"watch"_s, u"--until"_s, u""_s});
    row({u"join"_s, u"web"_s, u"-h"_s, u""_s});
}

/// A variable of a script that is not set stands for nothing, and least of all for everything.
void TestCli::refusesWhatIsEmpty()
{
    QFETCH(QStringList, arguments);
    const QByteArray value = R"({"name":"web","url":"http://h"})";
    QVERIFY(m_etcd.put(Api::V3, u"services/empty-words/web/1"_s, value));
    Cli cli(at(u"v3"_s, u"empty-words"_s, arguments));
    QCOMPARE(cli.run().status(), 2);
    QVERIFY2(isOneLine(cli.error) && cli.error.contains("is empty"), cli.error);
    QVERIFY(m_etcd.get(Api::V3, u"services/empty-words/web/1"_s));
}

void TestCli::helpAndVersion()
{
    for (const auto &arguments : {QStringList{u"help"_s}, QStringList{u"--help"_s}}) {
        Cli help(arguments);
        help.run();
        QCOMPARE(help.status(), 0);
        QVERIFY(help.output.contains("\nUsage: etcd-registry [options] COMMAND"));
        QVERIFY(help.output.simplified().contains("Exit status: 0 Success. 1 Nothing was found"));
        QCOMPARE(help.error, QByteArray());
    }
    for (const auto &arguments :
         {QStringList{u"help"_s, u"join"_s}, QStringList{u"join"_s, u"--help"_s}}) {
        Cli help(arguments);
        help.run();
        QCOMPARE(help.status(), 0);
        QVERIFY(help.output.startsWith("Usage: etcd-registry [options] join NAME"));
        QVERIFY(help.output.contains("--field KEY=TEXT") && !help.output.contains("--url"));
    }
    // What options mean for other commands is told there.
    for (const char *command : {"join", "list", "lookup", "leave", "watch", "doctor"}) {
        Cli help({u"help"_s, QString::fromLatin1(command)});
        const QByteArray options = help.run().output.mid(help.output.indexOf("Options:"));
        for (const char *other : {"join:", "lookup:", "watch:", "doctor:"})
            QVERIFY2(!options.contains(other), options);
    }
    Cli version({u"--version"_s});
    QCOMPARE(version.run().status(), 0);
    QCOMPARE(version.output, "etcd-registry " + QByteArray(productVersion) + '\n');
}

// ---- join, list, lookup

void TestCli::joinListLookup()
{
    QFETCH(QString, store);
    const auto here = u"cli/"_s + store;
    Cli join(at(store, here,
                {u"join"_s, u"my web"_s, u"-h"_s, u"10.0.0.1"_s, u"-p"_s, u"8080"_s, u"--count"_s,
                 u"2"_s, u"-w"_s, u"1"_s, u"-s"_s, u"1"_s}));
    QVERIFY(join.startAndRead(2));
    QCOMPARE(join.output, "my web http://10.0.0.1:8080\nmy web http://10.0.0.1:8081\n");

    const auto document = [](int port) {
        return QByteArray(R"({"port":PORT,"name":"my web","hostname":"10.0.0.1",)"
                          R"("host":"10.0.0.1:PORT","url":"http://10.0.0.1:PORT"})")
            .replace("PORT", QByteArray::number(port));
    };
    const auto tree = [](int port) {
        return QByteArray("my web\n"
                          "├── port:     PORT\n"
                          "├── hostname: 10.0.0.1\n"
                          "├── host:     10.0.0.1:PORT\n"
                          "└── url:      http://10.0.0.1:PORT\n")
            .replace("PORT", QByteArray::number(port));
    };
    // In the order of their keys.
    Cli list(at(store, here, {u"list"_s}));
    QCOMPARE(list.run().output, "my web\nmy web\n");
    QCOMPARE(list.status(), 0);
    QCOMPARE(list.error, QByteArray());
    Cli json(at(store, here, {u"list"_s, u"--json"_s}));
    QCOMPARE(json.run().output, '[' + document(8081) + ",\n" + document(8080) + "]\n");
    Cli named(at(store, here, {u"--json"_s, u"list"_s, u"my web"_s}));
    QCOMPARE(named.run().output, json.output);
    Cli verbose(at(store, here, {u"-v"_s, u"list"_s}));
    QCOMPARE(verbose.run().output, tree(8081) + tree(8080));

    Cli lookup(at(store, here, {u"lookup"_s, u"my web"_s}));
    lookup.run();
    QVERIFY2(lookup.output == tree(8080) || lookup.output == tree(8081), lookup.output);
    Cli one(at(store, here, {u"lookup"_s, u"my web"_s, u"--json"_s}));
    one.run();
    QVERIFY2(one.output == document(8080) + '\n' || one.output == document(8081) + '\n',
             one.output);

    for (const auto &command : {u"list"_s, u"lookup"_s}) {
        Cli nothing(at(store, here, {command, u"nobody"_s}));
        QCOMPARE(nothing.run().status(), 1);
        QCOMPARE(nothing.output, QByteArray());
        QVERIFY2(isOneLine(nothing.error) && nothing.error.contains("nobody"), nothing.error);
    }
    Cli emptyArray(at(store, u"empty"_s, {u"list"_s, u"--json"_s}));
    QCOMPARE(emptyArray.run().status(), 1);
    QCOMPARE(emptyArray.output, "[]\n");
    Cli noDocument(at(store, u"empty"_s, {u"lookup"_s, u"x"_s, u"--json"_s}));
    QCOMPARE(noDocument.run().status(), 1);
    QCOMPARE(noDocument.output, QByteArray());

    join.terminate();
    QCOMPARE(join.end().status(), 0);
    QCOMPARE(join.error, QByteArray());
    QCOMPARE(Cli(at(store, here, {u"list"_s})).run().status(), 1);
}

void TestCli::joinsDocuments_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("input");
    QTest::addColumn<QByteArray>("document");
    const QByteArray rest = R"("name":"web","hostname":"h","host":"h:1","url":"http://h:1"})";
    QTest::newRow("fields") << QStringList{u"--field"_s, u"a=1.0"_s,
                                           u"--field"_s, u"b=1=2"_s,
                                           u"--field"_s, u"id:=9007199254740993"_s,
                                           u"--field"_s, u"list:=[1, {\"x\": null}]"_s,
                                           u"--field"_s, u"empty="_s}
                            << QByteArray()
                            << QByteArray(R"({"a":"1.0","b":"1=2","id":9007199254740993,)"
                                          R"("list":[1,{"x":null}],"empty":"","port":1,)")
                                   + rest;
    QTest::newRow("standard input")
        << QStringList{u"--doc"_s, u"-"_s} << QByteArray("{ \"z\" : 1.50,\n \"a\" : \"é\" }\n")
        << QByteArray("{\"z\":1.50,\"a\":\"é\",\"port\":1,") + rest;
    QTest::newRow("a field over the document's")
        << QStringList{u"--doc"_s, u"-"_s, u"--field"_s, u"z:=2"_s}
        << QByteArray(R"({"z":1,"y":3})") << QByteArray(R"({"y":3,"z":2,"port":1,)") + rest;
}

void TestCli::joinsDocuments()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, input);
    const QStringList common{u"join"_s, u"web"_s, u"-p1"_s, u"--hostname=h"_s, u"--json"_s};
    Cli join(at(u"v3"_s, u"documents"_s, common + arguments));
    join.start();
    join.write(input);
    join.closeWriteChannel();
    QVERIFY(join.waitForReadyRead(hangLimit));
    join.output = join.readAllStandardOutput();
    QTEST(join.output.mid(1).chopped(2), "document");
    Cli list(at(u"v3"_s, u"documents"_s, {u"list"_s, u"--json"_s}));
    QCOMPARE(list.run().output, join.output);
    join.terminate();
    QCOMPARE(join.end().status(), 0);
}

void TestCli::keepsAlive()
{
    QFETCH(QString, store);
    Cli join(at(store, u"alive"_s, {u"join"_s, u"web"_s}, u"&ttl=2"_s));
    QVERIFY(join.startAndRead(1));
    QVERIFY(waitForTtl(m_etcd, store == "v2"_L1 ? Api::V2 : Api::V3, 3s));
    QCOMPARE(Cli(at(store, u"alive"_s, {u"list"_s})).run().status(), 0);
    join.terminate();
    QCOMPARE(join.end().status(), 0);
}

/// A key that somebody else deletes is put again, or let go where that was asked for.
void TestCli::isTaken()
{
    QFETCH(QString, store);
    const QStringList arguments{u"join"_s, u"web"_s, u"--json"_s};
    Cli holds(at(store, u"taken"_s, arguments + QStringList{u"-p1"_s}, u"&ttl=2"_s));
    Cli letsGo(
        at(store, u"taken"_s, arguments + QStringList{u"-p2"_s, u"--let-go"_s}, u"&ttl=2"_s));
    QVERIFY(holds.startAndRead(1));
    QVERIFY(letsGo.startAndRead(1));
    Cli leave(at(store, u"taken"_s, {u"leave"_s, u"web"_s, u"--yes"_s}));
    QCOMPARE(leave.run().status(), 0);
    QCOMPARE(letsGo.end().status(), 3);
    QVERIFY2(letsGo.error.contains("will not be re-registered"), letsGo.error);
    QCOMPARE(Cli(at(store, u"taken"_s, {u"list"_s})).run().status(), 0);
    holds.terminate();
    QCOMPARE(holds.end().status(), 0);
    QVERIFY2(holds.error.contains("is being re-registered")
                 && holds.error.contains("is alive again"),
             holds.error);
}

/// What is there with another document, and whose owner writes it again.
void TestCli::takesOver()
{
    QFETCH(QString, store);
    const auto join = [&](const QStringList &further) {
        return at(store, u"over"_s,
                  QStringList{u"join"_s, u"web"_s, u"-p1"_s, u"--json"_s} + further, u"&ttl=2"_s);
    };
    Cli first(join({u"--field"_s, u"owner=prod"_s}));
    QVERIFY(first.startAndRead(1));
    Cli refused(join({u"--no-take-over"_s}));
    QCOMPARE(refused.run().status(), 3);
    QVERIFY2(refused.error.contains("prod") && refused.error.count('\n') == 1, refused.error);
    Cli second(join({}));
    QVERIFY(second.startAndRead(1));
    for (Cli *each : {&first, &second})
        QTRY_VERIFY(each->errorSoFar().contains("Write conflict"));
    QVERIFY(waitForTtl(m_etcd, Api::V3, 3s)); // both go on writing
    for (Cli *each : {&first, &second}) {
        each->terminate();
        QCOMPARE(each->end().status(), 0);
        QVERIFY2(each->error.count("Write conflict") == 1, each->error);
        QVERIFY2(each->error.count('\n') <= 5, each->error);
    }
    QVERIFY2(second.error.count("was already registered") == 1 && second.error.contains("prod"),
             second.error);
    QVERIFY(!first.error.contains("was already registered"));
}

/// A key that went while the store is full is said to be joined again once, when it is.
void TestCli::saysOnceThatThereIsNoRoom()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto alarm = [&](const char *action) {
        const QByteArray body =
            QByteArray(R"({"action":"%","alarm":"NOSPACE","memberID":"0"})").replace('%', action);
        return etcd.request(Api::V3, "POST", u"/v3/maintenance/alarm"_s, body).status == 200;
    };
    Cli join({u"-e"_s, etcd.connectionString(u"/full?api=v3&ttl=2"_s), u"join"_s, u"web"_s,
              u"-p1"_s, u"--json"_s});
    QVERIFY(join.startAndRead(1));
    QVERIFY(alarm("ACTIVATE"));
    Cli leave(
        {u"-e"_s, etcd.connectionString(u"/full?api=v3"_s), u"leave"_s, u"web"_s, u"--yes"_s});
    QCOMPARE(leave.run().status(), 0);
    QTRY_VERIFY(callsEndedWith(etcd, "ResourceExhausted") >= 5);
    QVERIFY(alarm("DEACTIVATE"));
    QTRY_VERIFY(join.errorSoFar().contains("is alive again"));
    join.terminate();
    QCOMPARE(join.end().status(), 0);
    QVERIFY2(join.error.count("is being re-registered") == 1
                 && join.error.count("is alive again") == 1,
             join.error);
    QVERIFY2(join.error.count('\n') <= 3, join.error);
}

/// The alarm of a full store is v3's: v2 writes on, and nothing is said of it.
void TestCli::holdsInV2WhereV3IsFull()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QByteArray alarm = R"({"action":"ACTIVATE","alarm":"NOSPACE","memberID":"0"})";
    QCOMPARE(etcd.request(Api::V3, "POST", u"/v3/maintenance/alarm"_s, alarm).status, 200);
    const auto join = [&](const QString &api) {
        return QStringList{u"-e"_s, etcd.connectionString(u"?ttl=2&api="_s + api), u"join"_s,
                           u"web"_s};
    };
    Cli refused(join(u"v3"_s));
    QCOMPARE(refused.run().status(), 3);
    QVERIFY2(refused.error.contains("Storage quota exceeded"), refused.error);
    Held held(join(u"v2"_s));
    QVERIFY(held.joined);
    QVERIFY(waitForTtl(etcd, Api::V2, 2s));
    QCOMPARE(Cli({u"-e"_s, etcd.connectionString(u"?api=v2"_s), u"list"_s}).run().status(), 0);
    QCOMPARE(held.end(SIGTERM), 0);
    QCOMPARE(held.cli.error, "");
}

void TestCli::signalsLeave_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("SIGINT") << SIGINT;
    QTest::newRow("SIGTERM") << SIGTERM;
    QTest::newRow("SIGHUP") << SIGHUP;
}

void TestCli::signalsLeave()
{
    QFETCH(int, signal);
    Cli join(at(u"v3"_s, u"signals"_s, {u"join"_s, u"web"_s}, u"&ttl=3600"_s));
    QVERIFY(join.startAndRead(1));
    QCOMPARE(::kill(pid_t(join.processId()), signal), 0);
    QCOMPARE(join.end().status(), 0); // 3 if the shutdown limit had ended it
    QCOMPARE(Cli(at(u"v3"_s, u"signals"_s, {u"list"_s})).run().status(), 1);
}

void TestCli::expiresAfterSigkill()
{
    QFETCH(QString, store);
    Cli join(at(store, u"killed"_s, {u"join"_s, u"web"_s}, u"&ttl=2"_s));
    QVERIFY(join.startAndRead(1));
    join.kill();
    QCOMPARE(join.end().status(), -SIGKILL);
    QCOMPARE(Cli(at(store, u"killed"_s, {u"list"_s})).run().status(), 0);
    QVERIFY(waitForTtl(m_etcd, store == "v2"_L1 ? Api::V2 : Api::V3, 4s));
    QCOMPARE(Cli(at(store, u"killed"_s, {u"list"_s})).run().status(), 1);
}

/// Also when nobody answers; and whoever can't wait sends a second signal.
void TestCli::leavesInBoundedTime()
{
    QFETCH(QString, store);
    const auto options = u"&timeout=600000&deadline=600000&ttl=3"_s;
    Cli patient(at(store, u"bounded"_s, {u"join"_s, u"web"_s, u"-p1"_s}, options));
    Cli impatient(at(store, u"bounded"_s, {u"join"_s, u"web"_s, u"-p2"_s}, options));
    QVERIFY(patient.startAndRead(1));
    QVERIFY(impatient.startAndRead(1));
    m_etcd.suspend(0);
    patient.terminate();
    impatient.terminate();
    QTRY_VERIFY(!catchesSignal(impatient, SIGTERM)); // it has received the first
    impatient.terminate();
    QCOMPARE(impatient.end().status(), -SIGTERM);
    QCOMPARE(patient.state(), QProcess::Running);
    patient.end();
    m_etcd.resume(0);
    QCOMPARE(patient.status(), 3);
    QVERIFY2(patient.error.size() > 20, patient.error);
    QTRY_COMPARE(Cli(at(store, u"bounded"_s, {u"list"_s})).run().status(), 1);
}

// ---- leave

/// The whole name, in this namespace only, and with --url one of them.
void TestCli::leave()
{
    QFETCH(QString, store);
    const auto put = [&](const QString &key, const QByteArray &value) {
        QVERIFY(m_etcd.put(apiOf(store), u"services/leave/"_s + key, value));
    };
    put(u"a-b/1"_s, R"({"name":"a.b","url":"http://1"})");
    put(u"a-b/2"_s, R"({"name":"a.b","url":"http://2"})");
    put(u"a-b/3"_s, R"({"name":"a.b","url":"http://3"})");
    put(u"a-b/4"_s, R"({"name":"a b","url":"http://4"})");
    put(u"a-b/a-b/5"_s, R"({"name":"a.b","url":"http://5"})");
    put(u"broken/6"_s, "not JSON");

    const auto leave = [&](const QStringList &arguments) {
        return at(store, u"leave"_s, QStringList{u"leave"_s, u"--yes"_s} + arguments);
    };
    Cli other(leave({u"other"_s}));
    QCOMPARE(other.run().status(), 1);
    QVERIFY2(isOneLine(other.error), other.error);
    Cli otherUrl(leave({u"a.b"_s, u"--url"_s, u"http://4"_s}));
    QCOMPARE(otherUrl.run().status(), 1);
    QCOMPARE(otherUrl.error, "No instance of a.b in this namespace has the URL http://4.\n"
                             "Registered: http://1, http://2, http://3\n");
    Cli noUrl(leave({u"--url"_s, u"http://9"_s}));
    QCOMPARE(noUrl.run().status(), 1);
    QVERIFY2(noUrl.error.startsWith("No instance in this namespace has the URL http://9.\n"
                                    "Registered: http://4, http://1, "),
             noUrl.error);

    Cli one(leave({u"a.b"_s, u"--url"_s, u"http://2"_s}));
    QCOMPARE(one.run().status(), 0);
    QCOMPARE(one.output, "a.b http://2\n");
    QCOMPARE(one.error, QByteArray());
    Cli rest(leave({u"a.b"_s, u"--json"_s}));
    QCOMPARE(rest.run().output, "[{\"name\":\"a.b\",\"url\":\"http://1\"},\n"
                                "{\"name\":\"a.b\",\"url\":\"http://3\"}]\n");
    Cli list(at(store, u"leave"_s, {u"list"_s, u"--json"_s}));
    QCOMPARE(list.run().output, "[{\"name\":\"a b\",\"url\":\"http://4\"},\n"
                                "{\"name\":\"a.b\",\"url\":\"http://5\"}]\n");
    Cli byUrl(leave({u"--url"_s, u"http://4"_s}));
    QCOMPARE(byUrl.run().output, "a b http://4\n");
    Cli broken(leave({u"broken"_s}));
    QCOMPARE(broken.run().output, "broken \n");
    QVERIFY(!m_etcd.get(apiOf(store), u"services/leave/broken/6"_s));
    QVERIFY(m_etcd.get(apiOf(store), u"services/leave/a-b/a-b/5"_s));
}

void TestCli::leaveAsks_data()
{
    QTest::addColumn<QByteArray>("answer");
    QTest::addColumn<bool>("left");
    QTest::newRow("y") << QByteArray("y\n") << true;
    QTest::newRow("yes") << QByteArray("yes\n") << true;
    QTest::newRow("Y") << QByteArray("Y\n") << true;
    QTest::newRow("Yes and blanks") << QByteArray(" Yes \n") << true;
    QTest::newRow("n") << QByteArray("n\n") << false;
    QTest::newRow("nothing") << QByteArray("\n") << false;
    QTest::newRow("end of input") << QByteArray("\x04") << false;
}

void TestCli::leaveAsks()
{
    QFETCH(QByteArray, answer);
    QFETCH(bool, left);
    const auto key = u"services/ask/web/1"_s;
    const QByteArray document = R"({"name":"web","url":"http://1"})";
    QVERIFY(m_etcd.put(Api::V3, key, document));
    const int count = answer == "yes\n" ? 2 : 1;
    if (count == 2)
        QVERIFY(m_etcd.put(Api::V3, key + u'b', document));

    const int terminal = posix_openpt(O_RDWR | O_NOCTTY);
    QVERIFY(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    const int input = open(ptsname(terminal), O_RDWR | O_NOCTTY);
    QVERIFY(input >= 0);
    Cli cli(at(u"v3"_s, u"ask"_s, {u"leave"_s, u"web"_s}));
    cli.setChildProcessModifier([input] { dup2(input, STDIN_FILENO); });
    cli.start();
    QCOMPARE(write(terminal, answer.constData(), size_t(answer.size())), answer.size());
    cli.end();
    close(input);
    close(terminal);

    QCOMPARE(cli.status(), left ? 0 : 1);
    QVERIFY2(cli.error.contains("web  http://1\n"), cli.error);
    QVERIFY2(
        cli.error.contains(count == 1 ? "Deregister 1 instance on " : "Deregister 2 instances on "),
        cli.error);
    QVERIFY2(cli.error.contains(count == 1 ? "by deleting its key? [y/N]"
                                           : "by deleting their keys? [y/N]"),
             cli.error);
    QCOMPARE(cli.error.endsWith("Nothing was deleted.\n"), !left);
    QCOMPARE(cli.output, QByteArray("web http://1\n").repeated(left ? count : 0));
    QCOMPARE(m_etcd.get(Api::V3, key).has_value(), !left);
}

/// Who asks for a name in the wrong namespace or store, for a namespace as if it were a service, or
/// for both in one, is told.
void TestCli::saysWhereANameIs()
{
    for (const QString &key : {u"there/lamp/1"_s, u"there/eu/lamp/1"_s, u"above/below/lamp/1"_s})
        QVERIFY(m_etcd.put(Api::V3, u"services/"_s + key, R"({"name":"lamp"})"));
    QVERIFY(m_etcd.put(Api::V3, u"services/there/bulb/1"_s, R"({"name":"bulb"})"));
    QVERIFY(m_etcd.put(Api::V3, u"services/other/there/1"_s, R"({"name":"there"})"));
    const auto says = [&](const QString &store, const QString &nameSpace,
                          const QStringList &arguments, const QByteArray &sentence) {
        Cli cli(at(store, nameSpace, arguments));
        const bool isSaid = cli.run().status() == 1 && cli.error.contains(sentence + '\n');
        if (!isSaid)
            qWarning() << cli.error;
        return isSaid;
    };
    const QByteArray lamp = "lamp is registered in other namespaces: above/below, there, there/eu";
    QVERIFY(says(u"v3"_s, u"here"_s, {u"list"_s, u"lamp"_s},
                 "lamp is not registered here. Did you mean native/above/below/lamp or "
                 "native/there/lamp or native/there/eu/lamp?"));
    QVERIFY(says(u"v2"_s, u"here"_s, {u"list"_s, u"lamp"_s}, lamp + " (v3 store: api=v3)."));

    const QByteArray there = "there is a namespace. Write it after the hosts, as in HOST/there";
    QVERIFY(says(u"v3"_s, {}, {u"leave"_s, u"there"_s, u"--yes"_s},
                 "Did you mean native/other/there?"));
    QVERIFY(m_etcd.get(Api::V3, u"services/there/lamp/1"_s));
    QVERIFY(says(u"v3"_s, {}, {u"leave"_s, u"above"_s, u"--yes"_s},
                 "above is a namespace. Write it after the hosts, as in HOST/above, and use the "
                 "service name lamp."));

    const QStringList both{u"lookup"_s, u"there/lamp"_s};
    QCOMPARE(Cli(at(u"v3"_s, {}, both)).run().error, "Using native/there/lamp.\n");
    QCOMPARE(Cli(at(u"v3"_s, u"there"_s, both)).run().error, "Using native/there/lamp.\n");
    QVERIFY(says(u"v2"_s, {}, both, there + "?api=v3, and use the service name lamp."));
    QCOMPARE(Cli(at(u"v3"_s, u"there"_s, {u"list"_s, u"eu/lamp"_s})).run().error,
             "Using native/there/eu/lamp.\n");
}

/// Who leaves what lives elsewhere learns that it did not last.
void TestCli::leavesWhatLives()
{
    QFETCH(QString, store);
    const QStringList join{u"join"_s, u"web"_s, u"-h"_s, u"10.0.0.1"_s, u"-p"_s, u"80"_s};
    Held held(at(store, u"lives"_s, join, u"&ttl=4&heartbeat=1"_s));
    QVERIFY(held.joined);
    Cli left(at(store, u"lives"_s, {u"leave"_s, u"--yes"_s, u"web"_s}));
    QCOMPARE(left.run().status(), 0);
    QCOMPARE(left.output, "web http://10.0.0.1:80\n");
    QVERIFY2(left.error.contains("re-registered by its owner after "), left.error);
    QVERIFY2(isOneLine(left.error), left.error);
    held.end(SIGKILL);
    Cli dead(at(store, u"lives"_s, {u"leave"_s, u"--yes"_s, u"web"_s}, u"&ttl=2"_s));
    QCOMPARE(dead.run().status(), 0);
    QCOMPARE(dead.error, "");
}

/// What is gone is told where the rest could not be left.
void TestCli::leaveFailsInTheMiddle()
{
    FakeServer etcd;
    etcd.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
    etcd.on("/v2/members", FakeServer::reply(200, R"({"members":[]})"));
    const auto node = [](const QByteArray &key, const QByteArray &url) -> QByteArray {
        return R"({"key":"/services/web/)" + key + R"(","value":"{\"name\":\"web\",\"url\":\")"
               + url + R"(\"}","modifiedIndex":4,"createdIndex":4})";
    };
    const QByteArray listing =
        R"({"action":"get","node":{"key":"/services/web","dir":true,"nodes":[)"
        + node("1", "http://1") + ',' + node("2", "http://2") + "]}}";
    etcd.on("/v2/keys/services/web/?", FakeServer::reply(200, listing));
    etcd.on("/v2/keys/services/web/1", FakeServer::reply(200, R"({"action":"delete"})"));
    etcd.on("/v2/keys/services/web/2",
            FakeServer::reply(401, R"({"errorCode":110,"message":"no","index":9})"));
    Cli cli({u"-e"_s, etcd.url().toString() + u"?api=v2"_s, u"leave"_s, u"--yes"_s, u"web"_s});
    QCOMPARE(cli.runAside().status(), 3);
    QCOMPARE(cli.output, "web http://1\n");
    QVERIFY2(cli.error.startsWith("Deregistered 1 of 2 instances.\n"), cli.error);
}

/// Names with the same slug share their keys' folder.
void TestCli::looksUpTheVeryName()
{
    QFETCH(QString, store);
    const auto put = [&](const QString &key, const QByteArray &value) {
        QVERIFY(m_etcd.put(apiOf(store), u"services/names/"_s + key, value));
    };
    for (int i = 0; i < 9; ++i)
        put(u"a-b/%1"_s.arg(i), R"({"name":"a_b","url":"http://other"})");
    put(u"a-b/9"_s, R"({"name":"a.b","url":"http://this"})");
    for (const QString &name : {u"a.b"_s, u"a_b"_s}) {
        Cli lookup(at(store, u"names"_s, QStringList{u"lookup"_s, name, u"--json"_s}));
        QCOMPARE(lookup.run().status(), 0);
        QVERIFY2(lookup.output.contains("\"name\":\"" + name.toUtf8() + '"'), lookup.output);
    }
    for (const QString &command : {u"lookup"_s, u"list"_s}) {
        Cli behindDashes(at(store, u"names"_s, {command, u"--json"_s, u"--"_s, u"a.b"_s}));
        QVERIFY2(behindDashes.run().output.contains("\"a.b\""), behindDashes.error);
    }
    Cli third(at(store, u"names"_s, {u"lookup"_s, u"a b"_s, u"--json"_s}));
    QCOMPARE(third.run().status(), 0); // as npm's finds them
}

/// It refuses, and the command line is fine.
void TestCli::filesWhereDirectoriesShouldBe()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V2, u"services/orders"_s, "x"));
    const QString connection = etcd.connectionString(u"?api=v2"_s);
    Cli join({u"-e"_s, connection, u"join"_s, u"orders"_s, u"-p"_s, u"80"_s});
    QCOMPARE(join.run().status(), 3);
    QVERIFY2(join.error.contains("Not a directory"), join.error);
}

// ---- when things go wrong

void TestCli::brokenAndHostileValues()
{
    QFETCH(QString, store);
    const auto put = [&](const QString &key, const QByteArray &value) {
        QVERIFY(m_etcd.put(apiOf(store), u"services/hostile/"_s + key, value));
    };
    put(u"a/1"_s, "not JSON");
    put(u"b/2"_s, "[1]");
    put(u"c/3"_s, R"({ "name": "c", "id": 9007199254740993 })");
    put(u"--31md/4"_s, R"({"name":"\u001b[31md","x\n":"\u009b2J"})");
    Cli list(at(store, u"hostile"_s, {u"list"_s}));
    QCOMPARE(list.run().status(), 0);
    QCOMPARE(list.output, "\uFFFD[31md\nc\n");
    Cli verbose(at(store, u"hostile"_s, {u"list"_s, u"-v"_s}));
    QCOMPARE(verbose.run().output,
             "\uFFFD[31md\n└── x\uFFFD: \uFFFD2J\nc\n└── id: 9007199254740993\n");
    Cli json(at(store, u"hostile"_s, {u"list"_s, u"--json"_s}));
    QCOMPARE(json.run().output, "[{\"name\":\"\\u001b[31md\",\"x\\n\":\"\\u009b2J\"},\n"
                                "{ \"name\": \"c\", \"id\": 9007199254740993 }]\n");
    QCOMPARE(json.error, QByteArray());
}

/// Nothing is found where it was looked for.
void TestCli::saysWhereElse()
{
    QVERIFY(m_etcd.put(Api::V3, u"services/else/web/1"_s, R"({"name":"web"})"));
    QVERIFY(m_etcd.put(Api::V3, u"/services/slash/web/1"_s, R"({"name":"web"})"));
    QVERIFY(m_etcd.put(Api::V2, u"services/former/web/1"_s, R"({"name":"web"})"));
    const auto errorOf = [&](const QString &store, const QString &nameSpace,
                             const QStringList &arguments) {
        Cli cli(at(store, nameSpace, arguments));
        return cli.run().status() == 1 ? cli.error : QByteArray("status");
    };
    const QByteArray inV3 = "Some instances are only in the v3 store. Use api=v3 to see them.";
    QVERIFY(errorOf(u"v2"_s, u"else"_s, {u"list"_s}).contains(inV3));
    QVERIFY(errorOf(u"v2"_s, u"else"_s, {u"lookup"_s, u"web"_s}).contains(inV3));
    QVERIFY(!errorOf(u"v2"_s, u"else"_s, {u"lookup"_s, u"mail"_s}).contains("only in"));
    QVERIFY(errorOf(u"v3"_s, u"slash"_s, {u"list"_s}).contains("/services/slash/"));
    QVERIFY(errorOf(u"v2"_s, u"slash"_s, {u"list"_s}).contains("/services/slash/"));
    QVERIFY(errorOf(u"v3"_s, u"former"_s, {u"list"_s})
                .contains("Some instances are only in the v2 store. Use api=v2 to see them."));

    QVERIFY(m_etcd.put(Api::V2, u"services/broken/web/1"_s, "worker_processes 1;"));
    QVERIFY(m_etcd.put(Api::V2, u"services/broken/web/2"_s, "[1]"));
    const QByteArray broken = "2 values are invalid: run doctor for details.\n";
    QCOMPARE(errorOf(u"v2"_s, u"broken"_s, {u"list"_s}), broken);
    const QByteArray lookup = errorOf(u"v2"_s, u"broken"_s, {u"lookup"_s, u"web"_s});
    QVERIFY2(lookup.startsWith(broken) && !lookup.contains("Nothing found"), lookup);
    QCOMPARE(errorOf(u"v2"_s, u"broken"_s, {u"export"_s}), "Skipped 2 invalid values.\n");
    QVERIFY(m_etcd.remove(Api::V2, u"services/broken/web/2"_s));
    QCOMPARE(errorOf(u"v2"_s, u"broken"_s, {u"export"_s}), "Skipped 1 invalid value.\n");
    QVERIFY(errorOf(u"v2"_s, u"broken"_s, {u"copy-as"_s, u"curl-v2"_s, u"web"_s})
                .startsWith("Skipped 1 instance that this format can't express: it is broken"));
}

/// To people, who have a terminal, if they did not choose the store.
void TestCli::saysWhatTheOtherStoreHas()
{
    for (const Api api : {Api::V2, Api::V3})
        QVERIFY(m_etcd.put(api, u"services/moving/web/1"_s, R"({"name":"web"})"));
    QVERIFY(m_etcd.put(Api::V3, u"services/moving/web/2"_s, R"({"name":"web"})"));
    const auto errorOf = [&](const QString &store, const QStringList &arguments) {
        const QStringList list = at(store, u"moving"_s, arguments);
        QTemporaryFile output; // which is no terminal
        QProcess terminal;
        if (!output.open())
            return QByteArray("no file");
        terminal.start(u"script"_s, {u"-qec"_s,
                                     u"'%1' '%2' >%3"_s.arg(programPath("etcd-registry"),
                                                            list.join(u"' '"_s), output.fileName()),
                                     u"/dev/null"_s});
        const bool isDone = terminal.waitForFinished() && terminal.exitCode() == 0;
        return isDone && output.readAll().count("web") == 1 ? terminal.readAllStandardOutput()
                                                            : QByteArray("no output");
    };
    const QByteArray more = "Some instances are only in the v3 store. Use api=v3 to see them.\r\n";
    QCOMPARE(errorOf(u"auto"_s, {u"list"_s}), more);
    QCOMPARE(errorOf(u"auto"_s, {u"list"_s, u"web"_s, u"--json"_s}), more);
    QCOMPARE(errorOf(u"v2"_s, {u"list"_s}), QByteArray());
    QCOMPARE(Cli(at(u"auto"_s, u"moving"_s, {u"list"_s})).run().error, QByteArray());

    FakeServer hung; // but for v2
    hung.on("/", FakeServer::hang());
    hung.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
    hung.on("/v2/members", FakeServer::reply(200, R"({"members":[]})"));
    hung.on("/v2/keys", FakeServer::reply(404, R"({"errorCode":100,"index":6})"));
    QCOMPARE(Cli({u"-e"_s, hung.url().toString() + u"?deadline=600000"_s, u"list"_s})
                 .runAside()
                 .status(),
             1);
}

void TestCli::watchesNobody()
{
    for (const QStringList &until : {QStringList(), {u"--until"_s, u"joined"_s}}) {
        Cli watch(QStringList{u"-e"_s, u"127.0.0.1:1"_s, u"watch"_s, u"--for"_s, u"1"_s} + until);
        QCOMPARE(watch.run().status(), 3);
        QVERIFY(watch.error.contains("127.0.0.1:1"));
    }
}

void TestCli::readerGoesAway()
{
    const auto connection = *ConnectionString::parse(m_etcd.connectionString(u"?api=v3"_s));
    QVERIFY(fill(connection, Api::V3, 2000)); // more than a pipe holds
    const QStringList script{u"-c"_s, u"{ \"$@\"; echo $? >&2; } | head -n 1"_s, u"sh"_s,
                             programPath("etcd-registry")};
    QProcess shell;
    shell.start(u"sh"_s, script + at(u"v3"_s, u"load"_s, {u"list"_s, u"-v"_s}));
    QVERIFY(shell.waitForFinished());
    QCOMPARE(shell.readAllStandardError(), "0\n");
    QCOMPARE(shell.readAllStandardOutput().count('\n'), 1);
}

void TestCli::diskIsFull()
{
    QVERIFY(m_etcd.put(Api::V3, u"services/full/web/1"_s, "{\"name\":\"web\"}"));
    for (const QStringList &list : {QStringList{u"list"_s}, {u"list"_s, u"none"_s, u"--json"_s}}) {
        Cli cli(at(u"v3"_s, u"full"_s, list));
        cli.setStandardOutputFile(u"/dev/full"_s);
        QCOMPARE(cli.run().status(), 3);
        QVERIFY2(isOneLine(cli.error) && cli.error.contains("No space left"), cli.error);
    }
}

void TestCli::unreachable_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::newRow("list") << QStringList{u"list"_s};
    QTest::newRow("list --json") << QStringList{u"list"_s, u"--json"_s};
    QTest::newRow("lookup") << QStringList{u"lookup"_s, u"web"_s};
    QTest::newRow("join") << QStringList{u"join"_s, u"web"_s};
    QTest::newRow("join 3") << QStringList{u"join"_s, u"web"_s, u"-p1"_s, u"--count"_s, u"3"_s};
    QTest::newRow("leave") << QStringList{u"leave"_s, u"--yes"_s, u"web"_s};
}

void TestCli::unreachable()
{
    QFETCH(QStringList, arguments);
    const auto port = LocalEtcd::freePort();
    Cli cli(QStringList{u"-e"_s, u"root:secret@127.0.0.1:%1?deadline=600000"_s.arg(port)}
            + arguments);
    cli.run();
    QCOMPARE(cli.status(), 3);
    QCOMPARE(cli.output, QByteArray());
    QVERIFY2(isOneLine(cli.error) && cli.error.contains(QByteArray::number(port)), cli.error);
    QVERIFY(!cli.error.contains("secret"));
}

void TestCli::hangs()
{
    m_etcd.suspend(0);
    Cli cli(at(u"v3"_s, u"x"_s, {u"list"_s}, u"&deadline=2000"_s));
    cli.run();
    m_etcd.resume(0);
    QCOMPARE(cli.status(), 3);
    QVERIFY2(isOneLine(cli.error) && cli.error.contains("Timed out"), cli.error);
}

void TestCli::refused()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(Api::V3, u"reader"_s, u"right"_s, true), qPrintable(etcd.error()));
    const auto connection = [&](const QString &login) {
        return u"http://%1%2?api=v3"_s.arg(login, etcd.endpoints().front().authority());
    };
    const auto cli = [&](const QString &login, const QStringList &arguments) {
        return QStringList{u"-e"_s, connection(login)} + arguments;
    };
    Cli without(cli({}, {u"list"_s}));
    QCOMPARE(without.run().status(), 3);
    QVERIFY2(isOneLine(without.error) && without.error.contains("Authentication is required"),
             without.error);
    Cli wrong(cli(u"reader:secret@"_s, {u"list"_s}));
    QCOMPARE(wrong.run().status(), 3);
    QVERIFY2(isOneLine(wrong.error) && wrong.error.contains("password"), wrong.error);
    QVERIFY(!wrong.error.contains("secret"));
    Cli right(cli(u"reader:right@"_s, {u"list"_s}));
    QCOMPARE(right.run().status(), 1);
    QVERIFY2(!right.error.contains("right"), right.error);
    Cli join(cli(u"reader:right@"_s, {u"join"_s, u"web"_s}));
    QCOMPARE(join.run().status(), 3);
    QVERIFY2(isOneLine(join.error) && join.error.contains("Permission denied"), join.error);
}

QTEST_GUILESS_MAIN(TestCli)

} // namespace CliTests

#include "tst_cli.moc"
