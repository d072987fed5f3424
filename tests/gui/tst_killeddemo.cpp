// SPDX-License-Identifier: MIT
#include "isolatedtest.h"
#include "paths.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KilledDemoTests {

/// A demo leaves nothing behind, whenever the program is killed.
class TestKilledDemo : public IsolatedTest
{
    Q_OBJECT

    QTemporaryDir m_folder;
    qsizetype m_most = 0; ///< processes that ran when the program was killed

    /// Commands that have our folder in their environment, as all have that the program starts.
    QByteArrayList processes() const
    {
        QByteArrayList commands;
        for (const QString &pid : QDir(u"/proc"_s).entryList({u"[1-9]*"_s}, QDir::Dirs)) {
            QFile environment(u"/proc/%1/environ"_s.arg(pid)), line(u"/proc/%1/cmdline"_s.arg(pid));
            if (environment.open(QFile::ReadOnly) && line.open(QFile::ReadOnly)
                && environment.readAll().contains(m_folder.path().toUtf8()))
                commands += line.readAll().replace('\0', ' ');
        }
        return commands;
    }

    QStringList files() const
    {
        QStringList found;
        QDirIterator each(m_folder.path(), QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                          QDirIterator::Subdirectories);
        while (each.hasNext())
            found += each.next();
        return found;
    }

private Q_SLOTS:
    void leavesNothing_data()
    {
        QTest::addColumn<int>("moment");
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 20; ++i) {
            const int moment = random.bounded(4000);
            QTest::addRow("%d: after %d ms", i, moment) << moment;
        }
    }

    void leavesNothing()
    {
        QFETCH(int, moment);
        QProcess program;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &name : {u"HOME"_s, u"TMPDIR"_s, u"XDG_RUNTIME_DIR"_s,
                                    u"XDG_CONFIG_HOME"_s, u"XDG_DATA_HOME"_s})
            environment.insert(name, m_folder.path());
        program.setProcessEnvironment(environment);
        program.start(programPath("etcd-registry-browser"), {u"--demo"_s});
        QVERIFY(program.waitForStarted());
        QTest::qWait(moment);
        m_most = std::max(m_most, processes().size());
        program.kill();
        QVERIFY(program.waitForFinished());
        QTRY_COMPARE(processes(), QByteArrayList());
        QCOMPARE(files().join(u' '), QString());
    }

    void cleanupTestCase()
    {
        QVERIFY(m_most >= 4);
    } // the program and three nodes, or it told nothing
};

QTEST_GUILESS_MAIN(TestKilledDemo)

} // namespace KilledDemoTests

#include "tst_killeddemo.moc"
