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
        EtcdRegistry::delayFirstPoll();                                                            \
        for (int pollPause = 0; !(condition); pollPause = EtcdRegistry::pollInterval()) {          \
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

inline constexpr int defaultPollInterval = 50;

/// Milliseconds between two checks of a condition. TEST_POLL_MS overrides it to expose races.
inline int pollInterval()
{
    static const int chosen = qEnvironmentVariableIntValue("TEST_POLL_MS");
    return chosen > 0 ? chosen : defaultPollInterval;
}

/// With slow polling, makes a test miss a state that holds only briefly.
inline void delayFirstPoll()
{
    if (pollInterval() > defaultPollInterval)
        QTest::qWait(pollInterval());
}

/// Runs the event loop until the condition is true; false after hangLimit.
template <typename Condition>
[[nodiscard]] bool eventually(Condition condition)
{
    delayFirstPoll();
    return QTest::qWaitFor(condition, hangLimit);
}

/// Delivers this thread's queued calls and deferred deletions, and short chains of further ones.
inline void drainEvents()
{
    for (int turn = 0; turn < 10; ++turn) {
        QCoreApplication::processEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
    // The last turn may have changed a text. Each pass lays out one more level of parents.
    for (int level = 0; level < 10; ++level)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

} // namespace EtcdRegistry
