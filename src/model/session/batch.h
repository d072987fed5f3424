// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QFuture>
#include <QObject>

#include <functional>

namespace EtcdRegistry {

/// Runs an asynchronous step a number of times, one after the other, until one fails. It begins
/// from the event loop, ends with exactly one of finished() and failed(), and then deletes itself.
class Batch : public QObject
{
    Q_OBJECT
public:
    /// Called with the number of the step, from 0.
    using Step = std::function<QFuture<Result<void>>(int)>;

    Batch(int count, Step step, QObject *parent);

    void stop() { m_isStopped = true; } ///< no further step begins; finished() follows

    void setPaused(bool isPaused); ///< while it is, no further step begins

Q_SIGNALS:
    void progressed(int done, int of);
    void finished();
    void failed(const EtcdRegistry::Error &error, int done); ///< `done`: steps that succeeded

private:
    void next();

    int m_count;
    Step m_step;
    int m_done = 0;
    bool m_isStopped = false;
    bool m_isPaused = false;
    bool m_isWaiting = false; ///< for the end of the pause
};

} // namespace EtcdRegistry
