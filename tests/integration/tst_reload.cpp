// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "files.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReloadTests {

/// `watch --targets FILE -- COMMAND`
class TestReload : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_ON_WINDOWS("sh"); }
    void followsOneService();
    void combinesChangesDuringARun();
    void repeatsAFailedRun();
    void endsWithTheLastRun();
    void refusesMistakes();
    void keepsTargetsThroughAnOutage();
    void killsAHangingRun();
};

struct Fixture : CommandFixture
{
    /// Starts `watch` with a script, which first copies t.json to "seen" and adds a line to "runs".
    std::unique_ptr<Cli> watch(const QByteArray &words, const QString &script = {}) const
    {
        auto cli = command("watch " + words + " --targets t.json -- sh -c");
        cli->setArguments(cli->arguments() << "cp t.json seen; echo $$ >>runs; "_L1 + script);
        cli->start();
        return cli;
    }
    QByteArray file(const char *name) const
    {
        return bytesInFile(data.filePath(QLatin1StringView(name)));
    }
    bool touch(const char *name) const
    {
        return saveFile(data.filePath(QLatin1StringView(name)), "1").isEmpty();
    }
    qsizetype runs() const { return file("runs").count('\n'); }
    bool isRunning() const ///< the latest run
    {
        const QByteArray id = file("runs").trimmed().split('\n').constLast();
        const QByteArray status = bytesInFile(u"/proc/%1/stat"_s.arg(QLatin1StringView(id)));
        return !status.isEmpty() && !status.contains(") Z ");
    }
};

void TestReload::followsOneService()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QCOMPARE(f.run("join other --no-ttl -h other.test -p 1"), 0);
    Cli namesake({u"-e"_s, f.etcd.connectionString(u"/staging?api=v3"_s), u"join"_s, u"web"_s,
                  u"--no-ttl"_s, u"-h"_s, u"staging.test"_s, u"-p"_s, u"1"_s});
    QCOMPARE(namesake.run().status(), 0);
    auto watch = f.watch("web");
    QTRY_COMPARE(f.runs(), 1);
    QCOMPARE(f.file("seen"), "[]\n");

    QCOMPARE(f.run("join other --no-ttl -h other.test -p 2"), 0);
    QCOMPARE(f.run("join web --no-ttl -h web.test -p 1"), 0);
    QTRY_COMPARE(f.runs(), 2);
    QVERIFY2(f.file("seen").contains("web.test:1") && f.file("seen").count("targets") == 1,
             f.file("seen"));

    watch->terminate();
    QCOMPARE(watch->end().status(), 0);
    watch = f.watch("web"); // the file is up to date
    QTRY_COMPARE(f.runs(), 3);
    QCOMPARE(f.run("leave web --yes"), 0);
    QTRY_COMPARE(f.runs(), 4);
    QCOMPARE(f.file("seen"), "[]\n");
}

void TestReload::combinesChangesDuringARun()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1));
    auto watch = f.watch("pay", u"until [ -e go ]; do sleep 0.05; done"_s);
    QTRY_COMPARE(f.runs(), 1);
    for (int id = 2; id <= 4; ++id) {
        QVERIFY(f.putService("pay", id));
        QTRY_COMPARE(f.file("t.json").count("targets"), id);
    }
    QCOMPARE(f.runs(), 1);
    QVERIFY(f.touch("go"));
    QTRY_COMPARE(f.runs(), 2);
    QCOMPARE(f.file("seen"), f.file("t.json"));
    watch->terminate();
    QCOMPARE(watch->end().status(), 0);
    QCOMPARE(f.runs(), 2);

    watch = f.watch("pay", u"trap '' TERM; echo >ready; sleep 600"_s);
    QTRY_VERIFY(!f.file("ready").isEmpty());
    QVERIFY(f.isRunning());
    watch->terminate();
    QCOMPARE(watch->end().status(), 0);
    QVERIFY(!f.isRunning());

    watch = f.watch("pay", u"exec sleep 600"_s);
    QTRY_COMPARE(f.runs(), 4);
    watch->kill();
    QTRY_VERIFY(!f.isRunning());
}

void TestReload::repeatsAFailedRun()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const auto watch = f.watch("pay", u"[ $(wc -l <runs) = 3 ] || exit 7; echo >done"_s);
    QTRY_VERIFY(!f.file("done").isEmpty());
    watch->terminate();
    QCOMPARE(watch->end().status(), 0);
    QVERIFY2(watch->error.count("sh failed with exit status 7.") == 2, watch->error);
}

void TestReload::endsWithTheLastRun()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1));
    const QString script = u"cat; sleep 3; cp seen done"_s; // it has no input to wait for
    QCOMPARE(f.watch("pay --for 2s", script)->end().status(), 0);
    QVERIFY2(f.file("done").contains("127.0.0.1:1"), f.file("done"));

    const auto watch = f.watch("pay --until left", script);
    QTRY_COMPARE(f.runs(), 2);
    QVERIFY(f.etcd.remove(Api::V3, u"/microservices/pay/1"_s));
    QCOMPARE(watch->end().status(), 0);
    QCOMPARE(f.file("done"), "[]\n");

    QCOMPARE(f.watch("pay --for 2s", u"false"_s)->end().status(), 3);
}

void TestReload::refusesMistakes()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    for (const char *line : {"watch -- true", "watch pay --metrics m.prom -- true",
                             "watch --targets t.json --", "watch pay --targets t.json true"})
        QVERIFY2(f.run(line) == 2, f.printed);
    QVERIFY2(f.run("watch --targets t.json -- no-such-program") == 127
                 && f.printed.contains("no-such-program was not found"),
             f.printed);
    QVERIFY2(f.run("watch --targets t.json -- ./t.json") == 126, f.printed);
}

void TestReload::keepsTargetsThroughAnOutage()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.putService("pay", 1) && f.putService("cart", 2));
    const auto all = f.watch("--metrics m.prom");
    QTRY_COMPARE(f.file("seen").count("targets"), 2);
    QVERIFY(f.etcd.kill(0));
    QTRY_VERIFY(!all->waitForFinished(0) && !all->errorSoFar().isEmpty()
                && f.file("m.prom").contains("unknown\"} 1"));
    QCOMPARE(f.runs(), 1);

    // As if its lease had expired, and its owner had not noticed yet.
    QVERIFY(f.etcd.restart(0) && f.etcd.remove(Api::V3, u"/microservices/pay/1"_s));
    QVERIFY(f.putService("cart", 3));
    QTRY_VERIFY(f.file("seen").contains("127.0.0.1:3"));
    QVERIFY2(f.file("seen").contains("127.0.0.1:1"), f.file("seen"));
    QTRY_COMPARE(f.file("seen").count("targets"), 2); // it has really gone
}

void TestReload::killsAHangingRun()
{
    Fixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const auto watch = f.watch("pay", u"sleep 600"_s);
    QVERIFY(QTest::qWaitFor([&f] { return f.runs() == 2; }, 60'000 + hangLimit));
    watch->terminate();
    QVERIFY2(watch->end().error.contains("has not ended within a minute"), watch->error);
}

QTEST_GUILESS_MAIN(TestReload)

} // namespace ReloadTests

#include "tst_reload.moc"
