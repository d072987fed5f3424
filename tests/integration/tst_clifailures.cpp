// SPDX-License-Identifier: MIT

#include "commandfixture.h"
#include "files.h"
#include "model/base/savefile.h"
#include "model/history/store/journalfiles.h"
#include "model/session/settingsfile.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QTest>
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/resource.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliFailuresTests {

static bool putKratos(CommandFixture &f, const QByteArray &name, const QByteArray &secret = "x")
{
    QByteArray document = "{'id':'1','name':'NAME','version':'v1','metadata':{'token':'SECRET'},'"
                          "endpoints':['grpc://me:SECRET@127.0.0.1:2']}";
    document.replace('\'', '"').replace("NAME", name).replace("SECRET", secret);
    return f.put("/microservices/" + name + "/1", document, RawKeys::grant(f.etcd, 600));
}

static QDir journalFolder(const CommandFixture &f)
{
    return f.data.filePath(u"etcd-registry-browser/etcd-registry-browser/journal"_s);
}

/// What the commands say when storage or the cluster fails, and what they keep to themselves.
class TestCliFailures : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void recorderFails_data();
    void recorderFails();
    void statusCannotRecordWithoutQuorum();
    void quietRegistryHasNoGap();
    void reportsAnOutage();
    void printsTheOldJournal();
    void detectsALongName();
    void reportsAnInvalidMinimum();
    void masksSecrets();
};

void TestCliFailures::recorderFails_data()
{
    QTest::addColumn<QByteArray>("message");
    QTest::newRow("half") << "is damaged"_ba;
    QTest::newRow("end") << "is damaged"_ba;
    QTest::newRow("read-only") << "permission"_ba;
    QTest::newRow("full") << "disk"_ba;
    QTest::newRow("settings") << "journal/kept must be true or false"_ba;
}

void TestCliFailures::recorderFails()
{
    QFETCH(QByteArray, message);
    const QByteArray fault = QTest::currentDataTag();
    CommandFixture f;
    QVERIFY(f.etcd.start() && putKratos(f, "cart") && putKratos(f, "mail"));
    QCOMPARE(f.run("watch --record --until joined"), 0);
    QVERIFY(RawKeys::compact(f.etcd));
    const QDir folder = journalFolder(f);
    QFile file(folder.filePath(folder.entryList({u"*.sqlite"_s}).value(0)));
    const auto cleanUp = qScopeGuard([&] {
        QFile::remove(settingsFile());
        QFile::setPermissions(folder.path(),
                              QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    });
    if (fault == "half" || fault == "end")
        QVERIFY(file.resize(fault == "half" ? file.size() / 2 : file.size() - 100));
    if (fault == "read-only")
        QVERIFY(file.setPermissions(QFile::ReadOwner)
                && QFile::setPermissions(folder.path(), QFile::ReadOwner | QFile::ExeOwner));
    if (fault == "settings")
        QVERIFY(QDir().mkpath(QFileInfo(settingsFile()).path())
                && saveFile(settingsFile(), "[journal]\nkept=nope").isEmpty());
    const auto run = [&](const QByteArray &line) {
        const auto cli = f.command(line);
        cli->setChildProcessModifier([isFull = fault == "full"] {
            prctl(PR_CAPBSET_DROP, CAP_DAC_OVERRIDE); // so that permissions apply to root
            if (const rlimit none{}; isFull)
                setrlimit(RLIMIT_FSIZE, &none);
        });
        cli->run();
        f.printed = cli->output + cli->error;
        return cli->status();
    };
    QVERIFY2(run("watch --record") == 3 && f.printed.toLower().contains(message), f.printed);
    QVERIFY2(run("status --record") == 3 && f.printed.toLower().contains(message), f.printed);
    if (fault == "read-only") {
        QVERIFY2(run("list --layout all --at rev:2") == 0 && f.printed.startsWith("cart\n")
                     && !f.printed.contains("mail"),
                 f.printed);
        QVERIFY2(run("history") == 3 && f.printed.contains("Kratos/cart"), f.printed);
    } else if (fault != "full") {
        QVERIFY2(run("diff rev:2 now") == 3 && f.printed.contains(message), f.printed);
    }
}

void TestCliFailures::statusCannotRecordWithoutQuorum()
{
    CommandFixture f{.etcd = EtcdCluster({.members = 2, .v2 = false, .program = newestEtcd()})};
    QVERIFY(f.etcd.start() && putKratos(f, "cart") && f.etcd.kill(1));
    QTRY_VERIFY2(f.run("status") == 1 && f.printed.contains("no leader"), f.printed);
    QCOMPARE(f.run("status --record"), 3);
    QVERIFY2(f.printed.contains("no leader") && f.printed.contains("could not be recorded"),
             f.printed);
}

void TestCliFailures::quietRegistryHasNoGap()
{
    CommandFixture f;
    QVERIFY(f.etcd.start() && putKratos(f, "cart"));
    const auto recorder = f.command("watch --record");
    recorder->start();
    QTRY_VERIFY(f.run("list --layout all --at 1h") == 3 && f.printed.count("Nearest") == 2);
    QVERIFY(putKratos(f, "mail") && putKratos(f, "web"));
    QTRY_VERIFY(recorder->peek(1000).contains("web"));
    recorder->terminate();
    QCOMPARE(recorder->end().status(), 0);
    QVERIFY(putKratos(f, "a") && putKratos(f, "b") && RawKeys::compact(f.etcd));
    QVERIFY2(f.run("list --layout all --at rev:3") == 0 && f.printed.startsWith("cart\nmail\n")
                 && !f.printed.contains("web"),
             f.printed);
    QVERIFY2(f.run("diff rev:3 now") == 1, f.printed);
    QCOMPARE(f.run("history"), 0);
    QVERIFY2(f.printed.count("Gap") == 1 && f.printed.contains("revisions 5 to 6"), f.printed);
}

void TestCliFailures::reportsAnOutage()
{
    CommandFixture f{.etcd = EtcdCluster({.members = 3, .v2 = false, .program = newestEtcd()})};
    QVERIFY(f.etcd.start() && putKratos(f, "cart"));
    QVERIFY(f.etcd.enableAuth(Api::V3, u"me"_s, u"pw"_s));
    f.login = u"root:root@"_s;
    QCOMPARE(f.run("history"), 0);
    const auto recorder = f.command("watch --record");
    recorder->start();
    QTRY_VERIFY(!journalFolder(f).entryList({u"*-wal"_s}).isEmpty());
    QVERIFY(f.etcd.kill(1) && f.etcd.kill(2));
    QTRY_VERIFY2(recorder->errorSoFar().contains("leader"), recorder->errorSoFar());
    const auto members = f.command("members");
    members->start();
    QTRY_VERIFY2(f.run("history") == 3 && f.printed.contains("Cluster, "), f.printed);
    QVERIFY2(f.printed.contains("Kratos/cart") && f.printed.contains("local history"), f.printed);
    QCOMPARE(members->end().status(), 3);
    QVERIFY2(members->output.count('\n') == 4 && members->output.contains("leader"),
             members->output);
    QVERIFY(f.etcd.kill(0));
    QVERIFY2(f.run("history --json") == 3 && f.printed.startsWith("{\"time\""), f.printed);
}

void TestCliFailures::printsTheOldJournal()
{
    CommandFixture f;
    QVERIFY(f.etcd.start() && journalFolder(f).mkpath(u"."_s));
    const QStringList names =
        journalFileNames(*ConnectionString::parse(f.etcd.connectionString(u"?api=v3"_s)));
    QVERIFY(QFile::copy(sourcePath("tests/compat/056c473/journal.jsonl"),
                        journalFolder(f).filePath(names.last())));
    QVERIFY2(f.run("history mail") == 1 && f.printed.contains("Did you mean native/shop/mail?"),
             f.printed);
    QVERIFY2(f.run("history shop/mail --json") == 0 && f.printed.contains("10.0.0.6:2525")
                 && !f.printed.contains("orders"),
             f.printed);
}

void TestCliFailures::detectsALongName()
{
    CommandFixture f;
    QVERIFY(f.etcd.start() && putKratos(f, QByteArray(1000, 'n')));
    QVERIFY2(f.run("status") == 0, f.printed);
}

void TestCliFailures::reportsAnInvalidMinimum()
{
    CommandFixture f;
    QVERIFY(f.etcd.start() && putKratos(f, "cart"));
    QVERIFY2(f.run("expect cart --min 777 --output names") == 0 && f.printed == "cart\n",
             f.printed);
    const QDir folder(f.data.filePath(u"etcd-registry-browser/services"_s));
    const QString path = folder.filePath(folder.entryList({u"*.json"_s}).value(0));
    QCOMPARE(saveFile(path, bytesInFile(path).replace(" 777", " null")), QString());
    QVERIFY2(f.run("status") == 1 && f.printed.contains("whole number"), f.printed);
}

void TestCliFailures::masksSecrets()
{
    CommandFixture f;
    QVERIFY(f.etcd.start());
    for (const QByteArray &secret : {"MARK1"_ba, "MARK2"_ba}) {
        QVERIFY(
            f.put("/service/pg/members/p1", "{\"conn_url\":\"postgres://me:" + secret
                                                + "@127.0.0.1:1/db\",\"api_url\":\"http://"
                                                  "127.0.0.1\",\"state\":\"running\",\"token\":\""
                                                + secret + "\"}"));
        QVERIFY(putKratos(f, "cart", secret));
    }
    for (const char *line :
         {"status", "doctor -v", "history", "history --output table", "history --url 127.0.0.1:1",
          "diff rev:3 now", "list --layout all -v", "list --layout all --output table",
          "list --layout kratos --output table", "list --layout all --at rev:3 -v",
          "watch --layout all --until joined", "drain Kratos/cart --dry-run",
          "edit cart --field metadata.token=MARK3 --dry-run",
          "leave cart --layout kratos --url x --yes"}) {
        QVERIFY2(isZeroOrOne(f.run(line)) && !f.printed.contains("MARK")
                     && !f.printed.contains("no events"),
                 QByteArray(line + f.printed));
    }
    for (const char *line :
         {"lookup cart --layout kratos", "lookup cart --layout all", "export --layout all",
          "copy-as etcdctl cart --layout kratos", "history --json", "diff rev:3 now --json"})
        QVERIFY2(isZeroOrOne(f.run(line)) && f.printed.count("MARK2") >= 2,
                 QByteArray(line + f.printed));
    QVERIFY2(f.run("lookup cart --layout kratos --output table") == 0
                 && f.printed.contains("grpc://me:MARK2@"),
             f.printed);
}

QTEST_GUILESS_MAIN(TestCliFailures)

} // namespace CliFailuresTests

#include "tst_clifailures.moc"
