// SPDX-License-Identifier: MIT
#include "hanglimit.h"
#include "isolatedtest.h"
#include "paths.h"
#include "process/utf8locale.h"
#include "testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <clocale>
#include <langinfo.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace StartTests {

/// Both programs as they start where there is next to nothing: no display, no UTF-8.
class TestStart : public IsolatedTest
{
    Q_OBJECT

    struct Ended
    {
        int code = -1; ///< -1: by a signal
        QByteArray output, errors;
    };

    static Ended run(const QString &program, const QStringList &arguments,
                     const QStringList &variables = {})
    {
        QProcess process;
        process.setEnvironment(variables + QStringList{u"PATH="_s + qEnvironmentVariable("PATH")});
        process.start(program, arguments);
        if (!process.waitForFinished(hangLimit))
            return {};
        return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
                process.readAllStandardOutput(), process.readAllStandardError()};
    }

private Q_SLOTS:
    void withoutADisplay_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QByteArray>("says");
        const auto row = [](const QStringList &arguments, int code, const char *says) {
            QTest::addRow("%s", qPrintable(arguments.join(u' ')))
                << arguments << code << QByteArray(says);
        };
        row({u"--version"_s}, 0, "etcd-registry-browser 1.5.0\n");
        row({u"-v"_s}, 0, "etcd-registry-browser 1.5.0\n");
        row({u"--help"_s}, 0, "--screenshot");
        row({u"--help-all"_s}, 0, "--screenshot");
        row({u"--demo"_s, u"--help"_s}, 0, "--screenshot");
        row({u"--nonsense"_s}, 2, "Unknown option 'nonsense'.\n");
        row({u"--screenshot"_s}, 2, "--screenshot");
        row({u"--scheme"_s, u"pink"_s}, 2, "Unknown colour scheme: pink.");
        row({u"a"_s, u"b"_s}, 2, "Specify only one connection");
        row({u"a"_s, u"--demo"_s}, 2, "Use either --demo or a connection");
        row({u"--demo"_s, u"--nodes"_s, u"2"_s}, 2, "A demo session has 1 or 3 nodes");
        row({u"--demo"_s, u"--api"_s, u"v4"_s}, 2, "Unknown API: v4.");
        row({u"a"_s, u"--nodes"_s, u"3"_s}, 2, "--nodes and --api require --demo.");
        row({}, 1, "Cannot open a window: could not connect to display");
        row({u"127.0.0.1:1"_s}, 1, "Cannot open a window");
        row({u"-platform"_s, u"nonsense"_s}, 1, "Cannot open a window");
    }

    void withoutADisplay()
    {
        QFETCH(QStringList, arguments);
        QFETCH(int, code);
        QFETCH(QByteArray, says);
        for (const QStringList &variables : {QStringList(), QStringList{u"DISPLAY=:9999"_s}}) {
            const Ended ended = run(programPath("etcd-registry-browser"), arguments, variables);
            QCOMPARE(ended.code, code);
            QCOMPARE(ended.errors.count('\n'), code == 0 ? 0 : 1);
            QVERIFY2((code == 0 ? ended.output : ended.errors).contains(says),
                     ended.output + ended.errors);
        }
    }

    void optionsOfQtAreTaken()
    {
        const Ended ended = run(programPath("etcd-registry-browser"),
                                {u"-platform"_s, u"offscreen"_s, u"--nonsense"_s});
        QCOMPARE(ended.code, 2);
        QCOMPARE(ended.errors, "Unknown option 'nonsense'.\n");
    }

    void anyLocale_data()
    {
        QTest::addColumn<QStringList>("variables");
        QTest::newRow("none") << QStringList();
        QTest::newRow("cron") << QStringList{u"LANG=C"_s};
        QTest::newRow("POSIX") << QStringList{u"LC_ALL=POSIX"_s};
        QTest::newRow("LC_CTYPE") << QStringList{u"LANG=C.UTF-8"_s, u"LC_CTYPE=C"_s};
        QTest::newRow("unknown") << QStringList{u"LC_ALL=xx_YY.ISO-8859-1"_s};
        QTest::newRow("UTF-8") << QStringList{u"LC_ALL=C.UTF-8"_s};
    }

    void anyLocale()
    {
        QFETCH(QStringList, variables);
        Ended ended = run(programPath("etcd-registry"), {u"--version"_s}, variables);
        QCOMPARE(ended.errors, QByteArray());
        QCOMPARE(ended.code, 0);

        ended =
            run(programPath("etcd-registry"), {u"lookup"_s, u"ü"_s, u"-e"_s, u"ü:x"_s}, variables);
        QCOMPARE(ended.code, 2);
        QCOMPARE(ended.errors.count('\n'), 1);
        QVERIFY2(ended.errors.contains("ü"), ended.errors);

        ended = run(programPath("etcd-registry-browser"), {u"--version"_s}, variables);
        QCOMPARE(ended.errors, QByteArray());
        QCOMPARE(ended.code, 0);

        // With a window, which fails at once
        const QTemporaryDir home;
        ended =
            run(programPath("etcd-registry-browser"),
                {u"ü:x"_s, u"--screenshot"_s, u"/nowhere/x.png"_s},
                variables + QStringList{u"QT_QPA_PLATFORM=offscreen"_s, "HOME="_L1 + home.path()});
        QVERIFY(ended.code > 0);
        QCOMPARE(ended.errors.count('\n'), 1);
        QVERIFY2(ended.errors.contains("ü"), ended.errors);
    }

    /// Those that we start get the locale that we were given.
    void environmentStays()
    {
        const QByteArray before = qgetenv("LC_ALL");
        for (const QByteArray each : {"POSIX", "", "C.UTF-8"}) {
            qputenv("LC_ALL", each);
            {
                const Utf8Locale locale;
                std::setlocale(LC_ALL, "");
                QCOMPARE(QByteArray(nl_langinfo(CODESET)), "UTF-8");
            }
            QCOMPARE(qgetenv("LC_ALL"), each);
        }
        qputenv("LC_ALL", before);
        std::setlocale(LC_ALL, "");
    }

    /// Whole lines reach a log that others write to as well. From a socket of datagrams each write
    /// comes on its own.
    void linesAreWrittenAtOnce_data()
    {
        QTest::addColumn<QString>("program");
        QTest::newRow("command") << programPath("etcd-registry");
        QTest::newRow("window") << programPath("etcd-registry-browser");
    }

    void linesAreWrittenAtOnce()
    {
        QFETCH(QString, program);
        int sockets[2];
        QCOMPARE(::socketpair(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0, sockets), 0);
        QProcess process;
        process.setChildProcessModifier([&] { ::dup2(sockets[1], STDERR_FILENO); });
        process.start(program, {u"--"_s + QString(1000, u'x')});
        QVERIFY(process.waitForFinished());
        QByteArray line(2000, '\0');
        line.resize(::recv(sockets[0], line.data(), size_t(line.size()), MSG_DONTWAIT));
        QVERIFY(line.size() > 1000 && line.endsWith('\n'));
        QCOMPARE(::recv(sockets[0], line.data(), size_t(line.size()), MSG_DONTWAIT), -1);
        ::close(sockets[0]);
        ::close(sockets[1]);
    }
};

QTEST_GUILESS_MAIN(TestStart)

} // namespace StartTests

#include "tst_start.moc"
