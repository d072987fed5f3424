// SPDX-License-Identifier: MIT
#pragma once

#include "waiting.h" // so that no test gets the QTRY macros of Qt

#include <QTest>

/// Lets test classes share a program: Qt's QTEST_MAIN macros register the class under the name of
/// its file instead of defining main(). `unit_tests tst_json [Qt Test options]` runs one class.
namespace EtcdRegistry::TestMain {

using Main = int (*)(int argc, char **argv);

/// Returns true, to initialise a static variable.
bool add(const char *file, Main main);

/// Runs the test functions, except those that TEST_EXCEPT lists, separated by commas. Arguments
/// such as "function:row" add single rows of those again.
int exec(QObject &test, int argc, char **argv);

struct NoApplication
{
    NoApplication(int &, char **) {}
};

template <typename Test, typename Application>
int run(int argc, char **argv)
{
    if constexpr (requires { Test::initMain(); })
        Test::initMain();
    const Application application(argc, argv);
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return exec(test, argc, argv);
}

} // namespace EtcdRegistry::TestMain

#define REGISTER_TEST(Test, Application)                                                           \
    [[maybe_unused]] static const bool registered##Test =                                          \
        EtcdRegistry::TestMain::add(__FILE__, EtcdRegistry::TestMain::run<Test, Application>);

#undef QTEST_MAIN
#undef QTEST_GUILESS_MAIN
#undef QTEST_APPLESS_MAIN
#define QTEST_MAIN(Test) REGISTER_TEST(Test, QApplication)
#define QTEST_GUILESS_MAIN(Test) REGISTER_TEST(Test, QCoreApplication)
#define QTEST_APPLESS_MAIN(Test) REGISTER_TEST(Test, EtcdRegistry::TestMain::NoApplication)
