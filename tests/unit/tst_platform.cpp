// SPDX-License-Identifier: MIT
// What the platform layer promises on every system.
#include "model/base/savefile.h"
#include "model/session/settingsfile.h"
#include "platform/files.h"
#include "platform/network.h"
#include "platform/shell.h"
#include "process/freeport.h"
#include "process/portreservation.h"
#include "process/terminal.h"
#include "system.h"
#include "testmain.h"

#include <QProcess>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QThread>

#include <array>
#include <atomic>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PlatformTests {

class TestPlatform : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ownerKeepsAccess()
    {
        const QString folder = m_folder.filePath(u"private"_s), file = folder + u"/file"_s;
        QVERIFY(QDir().mkdir(folder));
        QVERIFY(Platform::restrictToOwner(folder));
        QCOMPARE(saveFile(file, "first"), QString());
        QVERIFY(Platform::restrictToOwner(file));
        QCOMPARE(saveFile(file, "second"), QString());
        QCOMPARE(contentOf(file), "second");
        QVERIFY(!Platform::restrictToOwner(folder + u"/missing"_s));
    }

    void settingsAreInAFile()
    {
        QVERIFY(QDir::isAbsolutePath(settingsFile()));
        QVERIFY(settingsFile().endsWith(u"/etcd-registry-browser/etcd-registry-browser.conf"));
    }

    void resolvesLocalhost()
    {
        const Platform::HostLookup lookup = Platform::lookUpHost("localhost");
        QCOMPARE(lookup.error, QString());
        QVERIFY(lookup.addresses.contains(QHostAddress(QHostAddress::LocalHost)));
    }

    void duplicateOutlivesItsSocket()
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        QTcpSocket original;
        original.connectToHost(QHostAddress::LocalHost, server.serverPort());
        QVERIFY(original.waitForConnected());
        const Platform::NewSocket copy = Platform::duplicateSocket(original.socketDescriptor());
        QVERIFY2(copy.isValid(), qPrintable(copy.reason));
        original.abort();

        QTcpSocket socket;
        QVERIFY(socket.setSocketDescriptor(copy.descriptor));
        QTRY_VERIFY(server.hasPendingConnections());
        server.nextPendingConnection()->write("x");
        QTRY_COMPARE(socket.bytesAvailable(), 1);
    }

    void missingUnixSocketHasAReason()
    {
        const auto socket = Platform::connectToUnixSocket(m_folder.filePath(u"none"_s));
        QVERIFY(!socket.isValid());
        QVERIFY(!socket.reason.isEmpty());
    }

    void shellPassesTheFileUnchanged_data()
    {
        QTest::addColumn<QString>("name");
        QTest::newRow("operators") << u"a b & $HOME 'c'.txt"_s;
        QTest::newRow("variable of cmd") << u"%PATH%.txt"_s;
    }

    void shellPassesTheFileUnchanged()
    {
        QFETCH(QString, name);
        if (isWindows() && name.contains(u'%'))
            QSKIP("The cmd of Wine expands a variable twice");
        const QString file = m_folder.filePath(name);
        QProcess process;
        Platform::startInShell(process, u"echo edited>"_s, file);
        QVERIFY(process.waitForFinished());
        QCOMPARE(contentOf(file).trimmed(), "edited");
    }

    void measuresCharacters()
    {
        QCOMPARE(characterColumns(U'a'), 1);
        QCOMPARE(characterColumns(U'订'), 2);
        QCOMPARE(characterColumns(U'\u0301'), 0);
    }

    void freePortIsReserved()
    {
        const quint16 port = freePort();
        QVERIFY(port != 0);
        QVERIFY(!reservePort(port));
    }

    void threadLocalsAreIntactWhenDestroyed()
    {
        static std::atomic<int> intact = 0;
        struct Witness
        {
            std::array<qint64, 2> values{1, 2};
            ~Witness() { intact += values[0] == 1 && values[1] == 2; }
        };
        constexpr int threads = 10;
        for (int i = 0; i < threads; ++i) {
            const std::unique_ptr<QThread> thread(
                QThread::create([] { thread_local const Witness first, second; }));
            thread->start();
            QVERIFY(thread->wait());
        }
        QTRY_COMPARE(intact.load(), 2 * threads);
    }

private:
    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestPlatform)

} // namespace PlatformTests

#include "tst_platform.moc"
