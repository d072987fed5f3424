// SPDX-License-Identifier: MIT
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "paths.h"
#include "referencecluster.h"
#include "registry.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QImage>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

#include <memory>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ProgramTests {

/// The program as a process, from its options to its end.
class TestProgram : public IsolatedTest
{
    Q_OBJECT

    QTemporaryDir m_folder;
    EtcdCluster m_cluster;

    std::unique_ptr<QProcess> started(const QStringList &arguments) const
    {
        auto process = std::make_unique<QProcess>();
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"HOME"_s, m_folder.path());
        environment.insert(u"XDG_RUNTIME_DIR"_s, m_folder.path());
        environment.insert(u"QT_QPA_PLATFORM"_s, u"offscreen"_s);
        process->setProcessEnvironment(environment);
        process->start(programPath("etcd-registry-browser"), arguments);
        return process;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(m_folder.isValid());
        QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    }

    void takesAPicture()
    {
        Registry registry(*ConnectionString::parse(m_cluster.connectionString(u"?api=v3"_s)));
        for (const QString &name : {u"web"_s, u"mail"_s}) {
            // No heartbeat is sent while this thread waits for the program.
            const auto joined = await(registry.join(
                {.name = name, .nameSpace = u"shop"_s, .ttl = std::chrono::minutes(10)}));
            QVERIFY(joined);
        }
        const QString picture = m_folder.filePath(u"window.png"_s);
        const auto process =
            started({m_cluster.connectionString(u"?api=v3"_s), u"--screenshot"_s, picture,
                     u"--select"_s, u"shop/mail"_s, u"--scheme"_s, u"dark"_s});
        QVERIFY(process->waitForFinished(hangLimit));
        QCOMPARE(process->readAllStandardError(), QByteArray());
        QCOMPARE(process->exitCode(), 0);
        const QByteArray table = process->readAllStandardOutput();
        QVERIFY2(table.contains("web") && table.contains("mail"), table);
        QVERIFY(QImage(picture).width() >= 800);
        QVERIFY(await(registry.leaveAll()));
    }

    void pictureNeverPrompts()
    {
        ReferenceCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        const QString right = cluster.connectionString();
        const QString rest = right.sliced(right.indexOf(u'@'));
        for (const auto &[user, words] : {std::pair(u"operator:wrong"_s, "uthentication failed"),
                                          std::pair(u"operator"_s, "password")}) {
            const auto process = started(
                {"https://"_L1 + user + rest, u"--screenshot"_s, m_folder.filePath(u"none.png"_s)});
            QVERIFY(process->waitForFinished(hangLimit));
            QCOMPARE(process->exitStatus(), QProcess::NormalExit);
            QCOMPARE(process->exitCode(), 3);
            const QByteArray error = process->readAllStandardError();
            QVERIFY2(error.contains(words), error);
        }
    }

    void sessionOfADemo()
    {
        const QString picture = m_folder.filePath(u"demo.png"_s);
        const auto process = started({u"--demo"_s, u"--screenshot"_s, picture});
        QVERIFY(process->waitForFinished(60000));
        QCOMPARE(process->readAllStandardError(), QByteArray());
        QCOMPARE(process->exitCode(), 0);
        QVERIFY(process->readAllStandardOutput().count('\n') > 5);
        QVERIFY(!QImage(picture).isNull());
    }

    void outlivesWhoReadsItsMessages()
    {
        qputenv("QT_LOGGING_RULES", "*.debug=true"); // so that there are some
        const auto process = started({});
        qunsetenv("QT_LOGGING_RULES");
        QVERIFY(process->waitForStarted());
        process->closeReadChannel(QProcess::StandardError);
        QTRY_VERIFY(catchesSignal(*process, SIGTERM)); // the window is shown, and logs, after that
        process->terminate();
        QVERIFY(process->waitForFinished(hangLimit));
        QCOMPARE(process->exitStatus(), QProcess::NormalExit);
    }

    void endsBySignal_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("the start page") << QStringList();
        QTest::newRow("a connection") << QStringList{m_cluster.connectionString(u"?api=v3"_s)};
        QTest::newRow("a demo") << QStringList{u"--demo"_s};
    }

    void endsBySignal()
    {
        QFETCH(QStringList, arguments);
        const auto process = started(arguments);
        QVERIFY(process->waitForStarted());
        QTRY_VERIFY(catchesSignal(*process, SIGTERM));
        QTest::qWait(seededRandom().bounded(1500)); // any moment must do
        process->terminate();
        QVERIFY(process->waitForFinished(hangLimit));
        QCOMPARE(process->exitStatus(), QProcess::NormalExit);
        QCOMPARE(process->exitCode(), 0);
        QCOMPARE(process->readAllStandardError(), QByteArray());
    }
};

QTEST_GUILESS_MAIN(TestProgram)

} // namespace ProgramTests

#include "tst_program.moc"
