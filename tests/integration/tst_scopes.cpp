// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "cli.h"
#include "docpage.h"
#include "etcdcluster.h"
#include "fill.h"
#include "testmain.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ScopesTests {

/// Which registries and namespaces each command covers. The native registry is in v2 or in v3, and
/// each service has one instance, whose port identifies it:
///
///   10 web                11 staging/web         12 staging/db
///   13 staging/cache      14 test/eu/cache       15 kratos/pay
///   16 and 17: etcd-naming/prod/greeter and etcd-naming/test/greeter
///   18 and 19: stock and mail of an inferred registry
class TestScopes : public QObject
{
    Q_OBJECT

    /// Runs shell words in an empty data folder. Returns the exit status.
    int run(const QString &row)
    {
        const bool isOnTerminal = row.startsWith("tty "_L1);
        const QTemporaryDir data;
        const QString line =
            u"E=%1; XDG_DATA_HOME='%2' ETCD_REGISTRY=$E '%3' --color never %4"_s.arg(
                etcd().endpoints().constFirst().authority(), data.path(),
                programPath("etcd-registry"), row.mid(isOnTerminal ? 4 : 0));
        Cli cli(isOnTerminal
                    ? QStringList{u"-qec"_s, "stty cols 200; "_L1 + line, QProcess::nullDevice()}
                    : QStringList{u"-c"_s, line});
        cli.setProgram(isOnTerminal ? u"script"_s : u"sh"_s);
        cli.run();
        m_output = QString::fromUtf8(cli.output);
        m_printed = m_output + QString::fromUtf8(cli.error);
        return cli.status();
    }

    EtcdCluster &etcd() { return *m_etcd; }

    void start()
    {
        QFETCH_GLOBAL(bool, hasV2);
        QVERIFY2(m_etcd.emplace(EtcdClusterOptions{.v2 = hasV2}).start(),
                 qPrintable(etcd().error()));
        m_hasV2 = hasV2;
        int port = 10;
        for (const char *words :
             {"web -e $E", "web -e $E/staging", "db -e $E/staging", "cache -e $E/staging",
              "cache -e $E/test/eu", "pay --layout kratos -e $E",
              "greeter --layout etcd-naming -e $E/prod",
              "greeter --layout etcd-naming -e $E/test"}) {
            const QString join = u"join --write-only -h 127.0.0.1 -p %1 %2?ttl=3600"_s.arg(
                QString::number(port++), QLatin1StringView(words));
            QVERIFY2(run(join) == 0, qPrintable(m_printed));
        }
        for (const QString &name : {u"stock"_s, u"mail"_s}) {
            QVERIFY(etcd().put(Api::V3, u"/acme/svc/%1/pod-1"_s.arg(name),
                               "{\"listen\":\"127.0.0.1:" + QByteArray::number(port++) + "\"}",
                               3600));
        }
    }

    std::optional<EtcdCluster> m_etcd;
    std::optional<bool> m_hasV2; ///< of m_etcd; no value: a test has changed it
    QString m_output;
    QString m_printed; ///< on both streams

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("hasV2");
        QTest::newRow("both stores") << true;
        QTest::newRow("one store") << false;
    }

    void init()
    {
        QFETCH_GLOBAL(bool, hasV2);
        if (m_hasV2 != hasV2)
            start();
    }

    void covers_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("ports");
        const QStringList lines = sourceText(u"tests/integration/scopes.txt"_s).split(u'\n');
        for (const QString &line : lines) {
            if (const QStringList cells = line.split(u" | "_s); cells.size() == 3)
                QTest::newRow(qPrintable(cells[2])) << cells[0].toInt() << cells[1].trimmed();
        }
    }

    void covers()
    {
        QFETCH(int, status);
        QFETCH(QString, ports);
        QVERIFY2(run(QString::fromUtf8(QTest::currentDataTag())) == status, qPrintable(m_printed));
        QStringList found = capturesOf(m_output, uR"(127\.0\.0\.1:(1\d)\b)"_s);
        found.sort();
        found.removeDuplicates();
        QCOMPARE(found.join(u' '), ports);
    }

    void says_data()
    {
        QTest::addColumn<QString>("text");
        const auto row = [](const char *words, const char *text) {
            QTest::newRow(words) << QString::fromUtf8(text);
        };
        row("lookup db", "Did you mean native/staging/db?");
        row("export cache", "Did you mean native/staging/cache or native/test/eu/cache?");
        row("list greeter", "Did you mean etcd-naming/prod/greeter or etcd-naming/test/greeter?");
        row("lookup db -e $E/prod", "db is not registered here. Did you mean native/staging/db?");
        row("leave db -e $E/prod --yes", "To select native/staging/db, remove the namespace");
        row("lookup kratos/web", "Nothing found for kratos/web on");
        row("lookup stok", "Did you mean 'inferred (/acme/svc)/stock'?");
        row("status Pay", "Did you mean kratos/pay?");
        row("lookup pay --layout native", "Use that name with --layout kratos.");
        row("tty list staging", "staging is a namespace.");
        row("list", "--layout inferred --root /acme/svc");
        row("wait db --for 0", "Did you mean native/staging/db?");
        row("drain greeter --url 127.0.0.1:17 --dry-run", "or etcd-naming/test/greeter?");
        row("expect inferred/stock --min 3", "Did you mean 'inferred (/acme/svc)/stock'?");
        row("--help", "[LAYOUT/][NAMESPACE/]NAME");
    }

    void says()
    {
        QFETCH(QString, text);
        run(QString::fromUtf8(QTest::currentDataTag()));
        QVERIFY2(m_printed.contains(text), qPrintable(m_printed));
        for (const auto surprise : {"Not searched"_L1, "layout=kratos"_L1, "kratos/inferred"_L1})
            QVERIFY2(!m_printed.contains(surprise), qPrintable(m_printed));
    }

    void joinWarnsOfANamesake()
    {
        m_hasV2.reset();
        QCOMPARE(run(u"join pay -p 1 --write-only"_s), 0);
        QVERIFY2(m_printed.contains("already registered in Kratos (--layout kratos)"_L1),
                 qPrintable(m_printed));
        QCOMPARE(run(u"join greeter -p 1 --write-only -e $E/prod"_s), 0);
        QVERIFY2(m_printed.contains("--layout etcd-naming"_L1), qPrintable(m_printed));
        QCOMPARE(run(u"join greeter -p 1 --write-only -e $E/dev"_s), 0);
        QCOMPARE(m_printed, m_output);
    }

    void refusesToGuessAmongInferredRegistries()
    {
        m_hasV2.reset();
        for (const int port : {21, 22}) {
            QVERIFY(etcd().put(Api::V3, u"/other/svc/app%1/pod-1"_s.arg(QChar(u'a' + port - 21)),
                               "{\"listen\":\"127.0.0.1:" + QByteArray::number(port) + "\"}",
                               3600));
        }
        QCOMPARE(run(u"wait stock --layout inferred --gone --for 0 --json"_s), 2);
        QVERIFY2(m_output.startsWith(u"[{") && m_output.contains("--root /other/svc"_L1),
                 qPrintable(m_printed));
    }

    void tellsChineseNamesApart()
    {
        m_hasV2.reset();
        QCOMPARE(run(u"join 订单 -p 1 --write-only -e $E/staging?ttl=3600"_s), 0);
        QCOMPARE(run(u"lookup 订单"_s), 1);
        QVERIFY2(m_printed.contains(u"native/staging/订单"), qPrintable(m_printed));
        QCOMPARE(run(u"lookup 用户"_s), 1);
        QVERIFY2(!m_printed.contains("staging"_L1), qPrintable(m_printed));
    }

    void aMissReadsNoWholeRegistry()
    {
        m_hasV2.reset();
        const auto connection = ConnectionString::parse(etcd().connectionString());
        QVERIFY(fill(*connection, etcd().api(), loadRecords(10'000, 100)));
        // What etcd has written to its sockets and files
        const auto written = [this] {
            QFile counters(u"/proc/%1/io"_s.arg(etcd().member(0).pid()));
            const QByteArray text = counters.open(QIODevice::ReadOnly) ? counters.readAll() : "";
            return capturesOf(QString::fromLatin1(text), uR"(wchar: (\d+))"_s)
                .value(0)
                .toLongLong();
        };
        const auto costOf = [&](const QString &words, int status) {
            const qint64 before = written();
            return run(words) == status ? written() - before : -1;
        };
        const qint64 whole = costOf(u"list --layout native"_s, 0);
        QVERIFY(whole > 2'000'000);
        for (const QString &words : {u"lookup native/prod/db"_s, u"lookup db --layout native"_s,
                                     u"export db -e $E/prod"_s, u"lookup db"_s}) {
            const qint64 cost = costOf(words, 1);
            QVERIFY2(cost > 0 && cost < whole * 6 / 10,
                     qPrintable(u"%1: %2"_s.arg(words).arg(cost)));
        }
        QVERIFY2(m_printed.contains("native/staging/db"_L1), qPrintable(m_printed));
    }
};

QTEST_GUILESS_MAIN(TestScopes)

} // namespace ScopesTests

#include "tst_scopes.moc"
