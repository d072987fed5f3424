// SPDX-License-Identifier: MIT
#include "testmain.h"

#include "system.h"

#include <QTemporaryDir>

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
    qputenv("LC_ALL", "C.UTF-8");
    for (const char *name : {"LANGUAGE", "LC_MESSAGES", "LANG"}) // some tests unset LC_ALL
        qunsetenv(name);
    qputenv("QT_QPA_PLATFORM", "offscreen");
    if (!qEnvironmentVariableIsSet("QTEST_FUNCTION_TIMEOUT"))
        qputenv("QTEST_FUNCTION_TIMEOUT", "850000"); // ms; prints a stack before ctest's timeout

    argv[1] = argv[0];
    return found->second(argc - 1, argv + 1);
}
