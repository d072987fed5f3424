// SPDX-License-Identifier: MIT
#include "testmain.h"

#include "system.h"

#include <QMetaMethod>
#include <QTemporaryDir>

#include <atomic>
#include <cstdio>
#include <filesystem>
#include <map>
#include <string>

using namespace EtcdRegistry;

static std::map<std::string, TestMain::Main> &testClasses()
{
    static std::map<std::string, TestMain::Main> classes;
    return classes;
}

bool TestMain::add(const char *file, Main main)
{
    testClasses().emplace(std::filesystem::path(file).stem().string(), main);
    return true;
}

/// Drops what the offscreen platform says about each window, which would bury a failure's output.
static void filterPlatformWarnings()
{
    static std::atomic<QtMessageHandler> testLog;
    testLog = qInstallMessageHandler(
        [](QtMsgType type, const QMessageLogContext &context, const QString &text) {
            if (testLog && !text.startsWith(u"This plugin does not support"))
                testLog.load()(type, context, text);
        });
}

static int runFunctions(QObject &test, QByteArrayList arguments)
{
    std::vector<char *> argv;
    for (QByteArray &argument : arguments)
        argv.push_back(argument.data());
    QTest::qInit(&test, int(argv.size()), argv.data());
    filterPlatformWarnings(); // after Qt Test has installed its handler
    const int failures = QTest::qRun();
    QTest::qCleanup();
    return failures;
}

int TestMain::exec(QObject &test, int argc, char **argv)
{
    QByteArrayList arguments(argv, argv + argc);
    const QByteArray except = qgetenv("TEST_EXCEPT");
    if (except.isEmpty())
        return runFunctions(test, arguments);
    qunsetenv("TEST_EXCEPT");

    const QByteArrayList omitted =
        except.split(',') + QByteArrayList{"initTestCase", "cleanupTestCase", "init", "cleanup"};
    for (int i = QObject::staticMetaObject.methodCount(); i < test.metaObject()->methodCount();
         ++i) {
        const QMetaMethod method = test.metaObject()->method(i);
        if (method.access() == QMetaMethod::Private && method.parameterCount() == 0
            && !method.name().endsWith("_data") && !omitted.contains(method.name()))
            arguments += method.name();
    }
    return runFunctions(test, arguments);
}

int main(int argc, char *argv[])
{
    const auto found = testClasses().find(argc > 1 ? argv[1] : "");
    if (found == testClasses().end()) {
        std::fprintf(stderr, "usage: %s CLASS [Qt Test options]\n", argv[0]);
        for (const auto &each : testClasses())
            std::fprintf(stderr, "    %s\n", each.first.c_str());
        return 2;
    }

    // Classes run in parallel, and must touch neither each other's files nor the user's.
    const QTemporaryDir home;
    if (!home.isValid())
        qFatal("Cannot create a temporary folder: %s", qPrintable(home.errorString()));
    isolateUserFiles(home.path());
    // Whatever a test leaves behind goes with this folder. nginx enters it as another user.
    qputenv("TMPDIR", QFile::encodeName(home.path()));
    QFile::setPermissions(home.path(), QFile::permissions(home.path()) | QFile::ExeOther);
    // Dozens of etcds share the cores, and each needs a fifth less CPU time with these settings.
    qputenv("GOMAXPROCS", "1");
    qputenv("GOGC", "400");
    qputenv("LC_ALL", "C.UTF-8");
    for (const char *name : {"LANGUAGE", "LC_MESSAGES", "LANG"}) // some tests unset LC_ALL
        qunsetenv(name);
    qputenv("QT_QPA_PLATFORM", "offscreen");
    if (!qEnvironmentVariableIsSet("QTEST_FUNCTION_TIMEOUT"))
        qputenv("QTEST_FUNCTION_TIMEOUT", "850000"); // ms; prints a stack before ctest's timeout

    argv[1] = argv[0];
    return found->second(argc - 1, argv + 1);
}
