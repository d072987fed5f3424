// SPDX-License-Identifier: MIT
#pragma once

#include "hanglimit.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QTest>

// Qt's macros give up after 5 s, which a busy machine can exceed. They also evaluate a condition
// again after it was true, and so fail on a state that passes.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define POLL_OR_CHECK(condition, check)                                                            \
    do {                                                                                           \
        const QDeadlineTimer pollLimit(EtcdRegistry::hangLimit);                                   \
        for (int pollPause = 0; !(condition); pollPause = 50) {                                    \
            if (pollLimit.hasExpired() || QTest::currentTestFailed()) {                            \
                check;                                                                             \
                break;                                                                             \
            }                                                                                      \
            QTest::qWait(pollPause);                                                               \
        }                                                                                          \
    } while (false)
#define QTRY_VERIFY(condition) POLL_OR_CHECK(condition, QVERIFY(condition))
#define QTRY_VERIFY2(condition, message) POLL_OR_CHECK(condition, QVERIFY2(condition, message))
#define QTRY_COMPARE(actual, expected)                                                             \
    POLL_OR_CHECK((actual) == (expected), QCOMPARE(actual, expected))

namespace EtcdRegistry {

/// Runs the event loop until the condition is true; false after hangLimit.
template <typename Condition>
[[nodiscard]] bool eventually(Condition condition)
{
    return QTest::qWaitFor(condition, hangLimit);
}

/// Delivers this thread's queued calls and deferred deletions, and short chains of further ones.
inline void drainEvents()
{
    for (int turn = 0; turn < 10; ++turn) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

} // namespace EtcdRegistry
