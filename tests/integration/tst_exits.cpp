// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/keyvalues.h"
#include "etcdcluster.h"
#include "hanglimit.h"
#include "paths.h"
#include "registry.h"
#include "testmain.h"

#include <QProcess>
#include <QSslSocket>
#include <QTest>
#include <QThread>

#include <list>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ExitsTests {

/// Empty if the process ends with status 0, and without a warning.
static QString failureOf(QProcess &process)
{
    const bool hasEnded = process.waitForFinished(hangLimit);
    QByteArrayList lines = process.readAllStandardError().split('\n');
    lines.removeIf([](const QByteArray &line) {
        // On a busy machine, a resolver rightly warns that its watch is slow to open.
        return line.isEmpty() || line.startsWith("This Registry is closed")
               || line.contains("(the watch did not start in time)");
    });
    const bool hasExited = process.exitStatus() == QProcess::NormalExit;
    if (hasEnded && hasExited && process.exitCode() == 0 && lines.isEmpty())
        return {};
    return u"%1: %2 %3\n%4"_s.arg(process.arguments().join(u' '),
                                  !hasEnded   ? u"no end"_s
                                  : hasExited ? u"status"_s
                                              : u"signal"_s,
                                  QString::number(process.exitCode()),
                                  QString::fromUtf8(lines.join('\n')));
}

/// Runs exitingservice, four at a time, and returns the first failure.
static QString firstFailure(const QString &connection, const QString &way, int runs)
{
    std::list<QProcess> running;
    for (int run = 0; run < runs || !running.empty();) {
        for (; run < runs && running.size() < 4; ++run)
            running.emplace_back().start(programPath("exitingservice"),
                                         {connection, way, QString::number(run)});
        if (QString failure = failureOf(running.front()); !failure.isEmpty())
            return failure;
        running.pop_front();
    }
    return {};
}

/// A program ends cleanly even if it does not delete its clients first. STRESS_EXITS sets the
/// number of exits for each row of duringLookups().
class TestExits : public QObject
{
    Q_OBJECT

    EtcdCluster m_plain;
    EtcdCluster m_secure{{.tls = true}};

private Q_SLOTS:
    void initTestCase()
    {
        for (EtcdCluster *etcd : {&m_plain, &m_secure}) {
            QVERIFY2(etcd->start(), qPrintable(etcd->error()));
            for (const Api api : {etcd->api(), Api::V3})
                QVERIFY(etcd->put(api, u"services/web/1"_s, R"({"name":"web","url":"a:1"})"));
        }
        qputenv("MALLOC_PERTURB_", "165");
    }

    void duringLookups_data()
    {
        QTest::addColumn<QString>("connection");
        QTest::addColumn<QString>("way");
        QMap<QByteArray, QString> wires{{"gateway", u"?api=v3&wire=gateway"_s}};
        if (ConnectionString::parse(u"host?wire=grpc"_s))
            wires.insert("gRPC", u"?api=v3&wire=grpc"_s);
        if (m_plain.servesV2())
            wires.insert("v2", u"?api=v2"_s);
        for (const auto [wire, options] : keyValues(wires)) {
            const QString all = options + "&timeout=30000&deadline=30000"_L1; // for a busy machine
            for (const char *way : {"static", "exit", "thread"}) {
                QTest::addRow("%s, %s", wire.constData(), way)
                    << m_plain.connectionString(all) << QString::fromLatin1(way);
                QTest::addRow("%s over TLS, %s", wire.constData(), way)
                    << m_secure.connectionString(all) << QString::fromLatin1(way);
            }
        }
    }

    void duringLookups()
    {
        QFETCH(QString, connection);
        QFETCH(QString, way);
        const int runs = std::max(qEnvironmentVariableIntValue("STRESS_EXITS"), 4);
        const QString failure = firstFailure(connection, way, runs);
        QVERIFY2(failure.isEmpty(), qPrintable(failure));
    }

    void inUnusualWays_data()
    {
        QTest::addColumn<QString>("way");
        QTest::addColumn<int>("runs");
        QTest::newRow("used by a static destructor") << u"late"_s << 4;
        QTest::newRow("a static context waits for whenAll()") << u"whenall"_s << 1;
        if (QSslSocket::activeBackend() == "openssl"_L1)
            QTest::newRow("OpenSSL outlives the last thread") << u"openssl"_s << 1;
        QTest::newRow("a resolver is older than the application") << u"early"_s << 1;
        QTest::newRow("its thread is blocked") << u"blocked"_s << 1;
        QTest::newRow("in a forked child") << u"fork"_s << 1;
    }

    void inUnusualWays()
    {
        QFETCH(QString, way);
        QFETCH(int, runs);
        const QString failure = firstFailure(
            m_plain.connectionString(u"?api=v3&wire=gateway&timeout=30000&deadline=30000"_s), way,
            runs);
        QVERIFY2(failure.isEmpty(), qPrintable(failure));
    }

    void closesWhenItsThreadEnds()
    {
        std::unique_ptr<Registry> registry;
        QFuture<Result<std::optional<Instance>>> pending;
        const std::unique_ptr<QThread> thread(QThread::create([&] {
            registry = std::make_unique<Registry>(m_plain.connectionString(u"/shop"_s));
            pending = registry->lookup(u"web"_s);
        }));
        thread->start();
        QVERIFY(thread->wait(hangLimit));
        QVERIFY(pending.isCanceled());
        const Error refusal = await(registry->list()).error();
        QCOMPARE(refusal.code, Error::Code::InvalidArgument);
        QCOMPARE(refusal.detail,
                 u"This Registry is closed, because its thread or the application has ended."_s);
        QCOMPARE(registry->connection().nameSpace, u"shop"_s);
    }
};

QTEST_GUILESS_MAIN(TestExits)

} // namespace ExitsTests

#include "tst_exits.moc"
