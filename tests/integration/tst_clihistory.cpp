// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "cli.h"
#include "files.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "model/base/savefile.h"
#include "model/history/store/historyfile.h"
#include "model/session/servicefile.h"
#include "model/session/settings.h"
#include "model/session/settingsfile.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QJsonDocument>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace CliHistoryTests {

using HistoryRecords::record;

struct Outcome
{
    int status = 0;
    QByteArray output;
    QByteArray error;

    QJsonObject line(qsizetype index) const
    {
        return QJsonDocument::fromJson(output.split('\n').value(index)).object();
    }
};

/// `history`, `list --at` and `watch --record`.
class TestCliHistory : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_etcd = std::make_unique<EtcdCluster>(EtcdCluster::Options{.v2 = false});
        QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
        for (const Layout::Record &each : {m_web, record(u"db"_s, u"b"_s)}) // revisions 2 and 3
            QVERIFY(m_etcd->put(Api::V3, each.key, each.value));
        QVERIFY(m_etcd->remove(Api::V3, m_web.key));
    }

    void printsWhatNobodyObserved()
    {
        const Outcome web = run({u"history"_s, u"web"_s, u"--json"_s});
        QCOMPARE(web.status, 0);
        QCOMPARE(web.output.count('\n'), 2);
        const QJsonObject gone = web.line(1);
        QCOMPARE(gone.keys().join(u' '),
                 u"document earliest event key latest name namespace revision time url"_s);
        QVERIFY(gone[u"time"].isNull() && gone[u"event"] == "gone"_L1 && gone[u"revision"] == 4);
        QCOMPARE(gone[u"document"].toObject(), QJsonDocument::fromJson(m_web.value).object());
        QCOMPARE(run({u"history"_s, u"--since"_s, u"rev:2"_s, u"--output"_s, u"names"_s}).output,
                 "db\nweb\n");
        QCOMPARE(run({u"history"_s, u"--since"_s, u"1h"_s}).output.count("before "), 3);
        QVERIFY(run({u"history"_s}).error.contains("web went down"));
        QCOMPARE(run({u"history"_s, u"nothing"_s}).status, 1);
        QCOMPARE(run({u"history"_s, u"--since"_s, u"12"_s}).status, 2);
        QVERIFY(run({u"status"_s, u"web"_s}).output.contains("Gone, was 1"));
    }

    void listsPastRevisionsWithoutWriting()
    {
        QCOMPARE(run({u"list"_s, u"--at"_s, u"rev:3"_s}).output, "db\nweb\n");
        QCOMPARE(run({u"list"_s, u"--at"_s, u"rev:1"_s}).status, 1);
        QVERIFY(run({u"list"_s, u"--at"_s, u"rev:99"_s}).error.contains("has not reached"));
        QCOMPARE(run({u"list"_s, u"--at"_s, u"1s"_s}).status, 3);
        QCOMPARE(run({u"watch"_s, u"--until"_s, u"joined"_s}).status, 0);
        QVERIFY(!QDir(Settings::defaultJournalFolder()).exists());

        QCOMPARE(run({u"history"_s}).status, 0);
        QVERIFY(RawKeys::compact(*m_etcd));
        const Outcome past =
            run({u"list"_s, u"web"_s, u"--at"_s, u"rev:2"_s, u"--output"_s, u"jsonl"_s});
        QCOMPARE(past.output, m_web.value + '\n');
    }

    void acceptsTheNamesThatItPrints()
    {
        const Layout::Record cart = record(u"cart"_s, u"c"_s, "v1", u"shop"_s); // revision 5
        QVERIFY(m_etcd->put(Api::V3, cart.key, cart.value) && m_etcd->remove(Api::V3, cart.key));
        QVERIFY(run({u"history"_s, u"shop/cart"_s}).error.contains("shop/cart went down"));
        QVERIFY(run({u"status"_s, u"shop/cart"_s}).output.contains("Gone, was 1"));
        QCOMPARE(run({u"list"_s, u"shop/cart"_s, u"--at"_s, u"rev:5"_s}).output, "cart\n");
    }

    void namesTheKeyOfAnInvalidValue()
    {
        QVERIFY(m_etcd->put(Api::V3, m_web.key, "no JSON"));
        const QByteArray line = run({u"history"_s, u"--since"_s, u"rev:4"_s}).output;
        QVERIFY2(line.endsWith(m_web.key.toUtf8() + '\n'), line);
    }

    void alignsWideFieldNames()
    {
        QVERIFY(m_etcd->put(Api::V3, m_web.key, R"({"负责人":"a","zone":"b"})"));
        const QByteArray tree = run({u"list"_s, u"web"_s, u"--at"_s, u"rev:5"_s, u"-v"_s}).output;
        QVERIFY2(tree.contains("├── 负责人: a\n└── zone:   b\n"), tree);
    }

    void watchRecordsTimes()
    {
        Cli watch({u"-e"_s, m_etcd->connectionString(), u"watch"_s, u"--record"_s, u"--json"_s});
        watch.start();
        // It stores the outage after its backfill.
        QTRY_VERIFY(!QDir(ServiceFile::defaultFolder()).entryList({u"*.json"_s}).isEmpty());
        QCOMPARE(run({u"status"_s, u"web"_s}).output.count("Gone"), 1);
        QVERIFY(m_etcd->put(Api::V3, m_web.key, m_web.value));
        QTRY_VERIFY(watch.canReadLine());
        watch.terminate();
        QCOMPARE(watch.end().status(), 0);

        const QJsonObject joined =
            run({u"history"_s, u"--json"_s, u"--since"_s, u"rev:4"_s}).line(0);
        QStringList fields = QJsonDocument::fromJson(watch.output).object().keys() << u"revision"_s;
        fields.sort();
        QCOMPARE(joined.keys(), fields);
        const QDateTime time = QDateTime::fromString(joined[u"time"].toString(), Qt::ISODateWithMs);
        QCOMPARE(run({u"list"_s, u"--at"_s, time.toString(Qt::ISODateWithMs)}).output, "db\nweb\n");
        QCOMPARE(run({u"list"_s, u"--at"_s, time.addMSecs(-1).toString(Qt::ISODateWithMs)}).output,
                 "db\n");
    }

    void leavesADamagedHistoryAlone()
    {
        QCOMPARE(run({u"history"_s}).status, 0);
        const QString path = QDir(Settings::defaultJournalFolder())
                                 .entryInfoList({u"*.sqlite"_s})
                                 .value(0)
                                 .filePath();
        QVERIFY(QFile::remove(path));
        QCOMPARE(saveFile(path, "garbage"), QString());
        const Outcome damaged = run({u"history"_s});
        QVERIFY2(damaged.status == 3 && damaged.error.contains("is damaged"), damaged.error);
        QCOMPARE(damaged.output.count('\n'), 3);
        QCOMPARE(bytesInFile(path), "garbage");
    }

    void invalidLimitDeletesNothing_data()
    {
        QTest::addColumn<QString>("command");
        QTest::newRow("megabytes=0") << "status --record";
        QTest::newRow("megabytes=-1") << "history --layout native";
        QTest::newRow("megabytes=4294967297") << "watch --record --until joined";
        QTest::newRow("days=-1") << "history";
        QTest::newRow("days=4294967297") << "history";
    }

    void invalidLimitDeletesNothing()
    {
        QFETCH(QString, command);
        QCOMPARE(run({u"history"_s}).status, 0);
        const auto countAfter = [](const char *sql) {
            Database database(historyFilesIn(Settings::defaultJournalFolder()).value(0).filePath(),
                              Database::Mode::ReadWrite);
            return database.integer(sql);
        };
        countAfter("INSERT INTO entries VALUES (NULL, 1, 0, 0, zeroblob(2000000))");
        const QByteArray line = QTest::currentDataTag();
        const auto cleanUp = qScopeGuard([] { QFile::remove(settingsFile()); });
        QVERIFY(QDir().mkpath(QFileInfo(settingsFile()).path()));
        QCOMPARE(saveFile(settingsFile(), "[journal]\nkept=true\n" + line), QString());
        const QByteArray error = run(command.split(u' ')).error;
        QCOMPARE(countAfter("SELECT count(*) FROM entries WHERE time = 1"), 1);
        QVERIFY2(error.count("journal/" + line.split('=').constFirst() + " must be") == 1, error);
    }

    void honoursOff()
    {
        Settings().journalIsKept.set(false);
        const Outcome off = run({u"history"_s});
        Settings().journalIsKept.set(true);
        QVERIFY2(off.status == 0 && off.error.contains("switched off"), off.error);
        QCOMPARE(off.output.count('\n'), 3);
        QVERIFY(!QDir(Settings::defaultJournalFolder()).exists());
    }

private:
    Outcome run(const QStringList &arguments) const
    {
        Cli cli(QStringList{u"-e"_s, m_etcd->connectionString()} + arguments);
        cli.run();
        return {cli.status(), cli.output, cli.error};
    }

    const Layout::Record m_web = record(u"web"_s, u"a"_s);
    std::unique_ptr<EtcdCluster> m_etcd;
};

QTEST_GUILESS_MAIN(TestCliHistory)

} // namespace CliHistoryTests

#include "tst_clihistory.moc"
