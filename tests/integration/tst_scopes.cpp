// SPDX-License-Identifier: MIT
#include "cli.h"
#include "docpage.h"
#include "etcdcluster.h"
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
};

QTEST_GUILESS_MAIN(TestScopes)

} // namespace ScopesTests

#include "tst_scopes.moc"
