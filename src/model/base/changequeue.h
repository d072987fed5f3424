// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <deque>
#include <functional>

namespace EtcdRegistry {

/// Keeps the changes of an item model apart. Views react to a model's signals at once, often with
/// a request of their own. That must wait, because the model is between two consistent states.
/// Models that feed each other share one queue. Use it in the models' thread.
class ChangeQueue : public QObject
{
    Q_OBJECT
public:
    /// Runs a model's own work now: as a part of the current change, or as a new one.
    void run(const std::function<void()> &change);
    /// Runs what a view asks for: now, or when the current change has finished. Either way it has
    /// run before control returns to the event loop. Capture arguments by value.
    void request(std::function<void()> change);
    bool isChanging() const { return m_isChanging; }

Q_SIGNALS:
    void finished(); ///< nothing waits, and requests take effect at once again

private:
    std::deque<std::function<void()>> m_requests;
    bool m_isChanging = false;
};

} // namespace EtcdRegistry
