// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "docpage.h"
#include "model/base/savefile.h"
#include "testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NamesTests {

/// [LAYOUT/][NAMESPACE/]NAME in a cluster of namesakes. Each service has one instance, whose port
/// is from 10 to 19.
class TestNames : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void statusNamesSelectOneService_data();
    void statusNamesSelectOneService();
    void shortNames_data();
    void shortNames();
    void expectationsTakePaths();
    void joinReadsItsAddress();
    void mistakenNamesWarn();
    void leaveDeletesOnlyItsService();
    void aBareNameStaysAtItsRoot();

private:
    /// Runs shell words. $E is the address of etcd. Returns the exit status.
    int run(const QString &words, bool isOnTerminal = false, const QByteArray &input = {});
    QString ports() const; ///< in m_printed, sorted

    CommandFixture m_fixture;
    QString m_printed;
    QMap<QString, QString> m_ports; ///< by full name
};

int TestNames::run(const QString &words, bool isOnTerminal, const QByteArray &input)
{
    const QString line = u"E=%1; ETCD_REGISTRY=$E '%2' --color never %3"_s.arg(
        m_fixture.etcd.endpoints().constFirst().authority(), programPath("etcd-registry"), words);
    const auto cli = m_fixture.command({});
    cli->setProgram(isOnTerminal ? u"script"_s : u"sh"_s);
    cli->setArguments(
        isOnTerminal ? QStringList{u"-qec"_s, u"stty cols 200; "_s + line, QProcess::nullDevice()}
                     : QStringList{u"-c"_s, line});
    cli->run(input);
    m_printed = QString::fromUtf8(cli->output + cli->error);
    return cli->status();
}

QString TestNames::ports() const
{
    QStringList found = capturesOf(m_printed, uR"(127\.0\.0\.1:(1\d)\b)"_s);
    found.sort();
    found.removeDuplicates();
    return found.join(u' ');
}

void TestNames::initTestCase()
{
    QVERIFY2(m_fixture.etcd.start(), qPrintable(m_fixture.etcd.error()));
    const QList<std::pair<const char *, const char *>> services{
        {"native/web", "web -e $E?ttl=3600"},
        {"native/shop/web", "web -e $E/shop?ttl=3600"},
        {"native/shop/eu/orders", "orders -e $E/shop/eu?ttl=3600"},
        {"kratos/web", "web --layout Kratos -e $E?ttl=3600"},
        {"kratos/team/pay", "team/pay --layout kratos -e $E?ttl=3600"},
        {"kratos (/staging)/web", "web --layout kratos --root /staging/ -e $E?ttl=3600"},
        {"etcd-naming/prod/greeter", "greeter --layout etcd-naming -e $E/prod?ttl=3600"},
        {"etcd-naming/test/greeter", "greeter --layout etcd-naming -e $E/test?ttl=3600"},
        {"go-zero/aihc/cart.rpc", "cart.rpc --layout go-zero -e $E/aihc?ttl=3600"}};
    for (const auto &[name, words] : services) {
        const QString port = QString::number(10 + m_ports.size());
        m_ports.insert(QString::fromUtf8(name), port);
        QVERIFY2(
            run(u"join --write-only -h 127.0.0.1 -p %1 %2"_s.arg(port, QString::fromUtf8(words)))
                == 0,
            qPrintable(m_printed));
    }
}

void TestNames::statusNamesSelectOneService_data()
{
    QTest::addColumn<QString>("name");
    static const QRegularExpression gap(u"  +"_s);
    QCOMPARE(run(u"status"_s), 0);
    QStringList names = capturesOf(m_printed, uR"(^healthy +(.*?)  +1\b)"_s);
    names.replaceInStrings(gap, u"/"_s);
    names.sort();
    QCOMPARE(names, m_ports.keys());
    for (const QString &name : std::as_const(names))
        QTest::newRow(qPrintable(name)) << name;
}

void TestNames::statusNamesSelectOneService()
{
    QFETCH(QString, name);
    for (const bool isOnTerminal : {false, true}) {
        for (const QString &command :
             {u"list -v"_s, u"lookup --count 30"_s, u"export"_s, u"copy-as etcdctl"_s,
              u"leave --dry-run"_s, u"drain --dry-run"_s, u"history"_s, u"watch --until joined"_s,
              u"wait --gone --for 0"_s}) {
            run(u"%1 '%2'"_s.arg(command, name), isOnTerminal);
            QVERIFY2(ports() == m_ports.value(name), qPrintable(command + u'\n' + m_printed));
        }
        QCOMPARE(run(u"status '%1'"_s.arg(name), isOnTerminal), 0);
        QCOMPARE(m_printed.count(u"healthy"_s), 1);
    }
    QCOMPARE(run(u"expect --print '%1'"_s.arg(name)), 0);
    QCOMPARE(m_printed.count(u"\"name\""_s), 1);
}

void TestNames::shortNames_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("selected");
    QTest::addColumn<QString>("text");
    const auto row = [](const char *words, int status, const char *selected,
                        const char *text = "") {
        QTest::newRow(words) << status << QString::fromUtf8(selected) << QString::fromUtf8(text);
    };
    const char *const both = "etcd-naming/prod/greeter, etcd-naming/test/greeter";
    row("tty lookup web --count 50", 0, "10");
    row("tty list web", 0, "10 11 13 15", "EXPIRES IN");
    row("tty leave orders --dry-run", 1, "", "Did you mean native/shop/eu/orders?");
    row("tty leave etcd-naming/greeter", 2, "", both);
    row("lookup orders", 1, "", "Did you mean native/shop/eu/orders?");
    row("lookup orders --layout native", 1, "");
    row("lookup greeter", 1, "", "etcd-naming/prod/greeter or etcd-naming/test/greeter");
    row("lookup greeter -e $E/prod", 0, "16");
    row("lookup 'gRPC naming / test / greeter'", 0, "17");
    row("lookup 'Kratos (/staging/)/web'", 0, "15");
    row("list aihc/cart.rpc --json", 0, "18", "[\"127.0.0.1:18\"]");
    row("list native//orders", 1, "");
    row("lookup native/orders", 1, "", "native/shop/eu/orders");
    row("wait native/orders --for 0", 1, "");
    row("list -v --where port:11", 0, "11");
    row("list --json --where state:alive", 0, "10 11 12");
    row("list --json --where state:late", 1, "", "[]");
    row("list --json --layout all --where namespace=prod", 0, "16");
    row("list -v kratos/web --at rev:10", 0, "13");
    row("export", 0, "10 11 12 13 14 15 16 17 18");
    row("export --layout native", 0, "10 11 12");
    row("status aihc/cart.rpc", 0, "", "healthy");
    row("status etcd-naming/greeter", 2, "", both);
    row("watch etcd-naming/greeter", 2, "", both);
    row("status -e $E/prod", 0, "", "greeter");
    row("wait prod/greeter --gone --for 0", 1, "16");
    row("wait greeter -e $E/prod --gone --for 0", 1, "16");
    row("wait greeter -e $E/dev --gone --for 0", 2, "", "Did you mean");
    row("leave orders --yes", 1, "");
    row("leave team/pay --yes", 1, "");
    row("leave greeter -e $E/prod --yes", 1, "");
    row("leave go-zero/cart.rpc --yes", 1, "", "go-zero/aihc/cart.rpc");
    row("lookup shop", 1, "");
    row("list shop/eu", 1, "");
    row("export shop", 1, "");
    row("lookup web --output url", 0, "10");
    row("list --output url", 2, "", "only for lookup");
    row("leave web 127.0.0.1:1 --yes", 2, "", "--url");
    row("leave web http://127.0.0.1:1 --yes", 2, "", "--url");
    row("-h", 0, "", "--etcd");
    row("join web -h", 2, "", "Missing value");
}

void TestNames::shortNames()
{
    QFETCH(int, status);
    QFETCH(QString, selected);
    QFETCH(QString, text);
    const QString words = QString::fromUtf8(QTest::currentDataTag());
    const bool isOnTerminal = words.startsWith("tty "_L1);
    const int found = run(words.mid(isOnTerminal ? 4 : 0), isOnTerminal);
    QVERIFY2(found == status && ports() == selected && m_printed.contains(text),
             qPrintable(m_printed));
}

void TestNames::joinReadsItsAddress()
{
    const QString join = u"join -e $E/typed?ttl=3600 --write-only --output jsonl x "_s;
    QCOMPARE(run(join + "-h 127.0.0.5:8080 --count 2"_L1), 0);
    QVERIFY2(m_printed.contains(u"\"url\":\"http://127.0.0.5:8081\""), qPrintable(m_printed));
    QCOMPARE(run(u"lookup x -e $E/typed --output url --count 40"_s), 0);
    QCOMPARE(m_printed.count(QRegularExpression(u"(?m)^http://127.0.0.5:808[01]$"_s)), 40);
    QCOMPARE(m_printed.count(u'\n'), 40);
    QCOMPARE(run(u"leave x -e $E/typed?heartbeat=0.01 --yes"_s), 0);
    for (const char *wrong : {"-h 127.0.0.5:80800", "-h a:1 -p 2", "-h 'a b'", "--field port:=-1"})
        QCOMPARE(run(join + QLatin1StringView(wrong)), 2);
    QCOMPARE(run(u"list -e $E/typed"_s), 1);
}

void TestNames::mistakenNamesWarn()
{
    QCOMPARE(run(u"expect ordrs --min 2"_s), 2);
    QVERIFY2(m_printed.contains(u"Did you mean native/shop/eu/orders?"), qPrintable(m_printed));
    QCOMPARE(run(u"expect kratos/wbe --min 2"_s), 0);
    QVERIFY2(m_printed.contains(u"No service named kratos/wbe")
                 && m_printed.contains(u"kratos/web"),
             qPrintable(m_printed));
    QCOMPARE(run(u"expect kratos/wbe --clear"_s), 0);
    QCOMPARE(run(u"join -e $E/typed?ttl=3600 --write-only staging/db"_s), 0);
    QVERIFY2(m_printed.contains(u"literal name"), qPrintable(m_printed));
    QCOMPARE(run(u"leave -e $E/typed?heartbeat=0.01 staging/db --yes"_s), 0);
    QCOMPARE(run("lookup "_L1 + u"a/"_s.repeated(500) + u'b'), 1);
}

void TestNames::aBareNameStaysAtItsRoot()
{
    CommandFixture fixture;
    QVERIFY(fixture.etcd.start());
    const QByteArray join = "join --no-ttl --layout kratos -h 127.0.0.1 ";
    QCOMPARE(fixture.run(join + "--root /staging web -p 2"), 0);
    QCOMPARE(fixture.run("lookup web --output url"), 1); // although it is the only registry
    QVERIFY(fixture.putService("db", 1));
    const auto finds = [&fixture](const QByteArray &line, int status, const QByteArray &text) {
        return fixture.run(line) == status && fixture.printed.contains(text);
    };
    for (const char *line : {"lookup web", "list web", "export web", "copy-as etcdctl web",
                             "lookup web --output table", "wait web --for 0", "drain web --dry-run",
                             "lookup web --layout all"})
        QVERIFY2(finds(line, 1, "Did you mean 'kratos (/staging)/web'?"), fixture.printed);
    QCOMPARE(fixture.run("lookup kratos(/staging)/web"), 0);
    QCOMPARE(fixture.run("lookup web --layout kratos --root /staging"), 0);
    QCOMPARE(fixture.run("lookup db"), 0);

    const qint64 lease = RawKeys::grant(fixture.etcd, 600);
    for (const char *key :
         {"/prod/svc/cart/1", "/prod/svc/cart/2", "/prod/svc/mail/1", "/prod/svc/mail/2",
          "/stage/svc/pay/1", "/stage/svc/pay/2", "/stage/svc/cart/1", "/stage/svc/cart/2"})
        QVERIFY(fixture.put(
            key, R"({"address":"127.0.0.1","port":8)" + QByteArray(key).right(1) + '}', lease));
    QVERIFY2(finds("lookup pay", 1, "Did you mean"), fixture.printed);
}

void TestNames::expectationsTakePaths()
{
    const auto expect = [this](const QString &name) {
        const QString text = uR"({"version":1,"services":[{"name":"%1","min":2}]})"_s.arg(name);
        return saveFile(m_fixture.data.filePath(u"e.json"_s), text.toUtf8()).isEmpty()
               && run(u"status --expect e.json"_s) == 1;
    };
    QStringList names = m_ports.keys();
    names += u"shop/web"_s;
    for (const QString &name : std::as_const(names)) {
        QVERIFY(expect(name));
        QVERIFY2(m_printed.count(u"degraded"_s) == 1 && !m_printed.contains("down"_L1)
                     && m_printed.simplified()
                            .replace(u'/', u' ')
                            .section(u"healthy"_s, 0, 0)
                            .contains(QString(name).replace(u'/', u' ')),
                 qPrintable(m_printed));
    }
    QVERIFY(expect(u"prod/absent"_s));
    QVERIFY2(m_printed.simplified().contains("down etcd-naming prod absent"_L1),
             qPrintable(m_printed));
}

void TestNames::leaveDeletesOnlyItsService()
{
    QCOMPARE(run(u"leave web -e $E?heartbeat=1"_s, true, "y\n"), 0);
    QVERIFY2(ports() == "10"_L1 && m_printed.contains("native/web"_L1), qPrintable(m_printed));
    QCOMPARE(run(u"leave kratos/web --yes -e $E?heartbeat=1"_s), 0);
    for (const QString &name : {u"web"_s, u"native/web"_s, u"kratos/web"_s})
        QCOMPARE(run(u"leave --yes "_s + name), 1);
    QCOMPARE(run(u"export --layout all"_s), 0);
    QCOMPARE(ports(), u"11 12 14 15 16 17 18"_s);
}

QTEST_GUILESS_MAIN(TestNames)

} // namespace NamesTests

#include "tst_names.moc"
