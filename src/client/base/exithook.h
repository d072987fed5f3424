// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <functional>

namespace EtcdRegistry {

/// Releases what must not outlive the application, for an owner that may be static or never
/// destroyed: threads, sockets, and posted events that own a promise.
///
/// The function is called at most once, in the hook's thread, when that thread ends, the
/// application is destroyed, or the main thread calls std::exit(). Qt and all static objects still
/// work then. A thread's newest hook runs first, and the function may delete its own hook. Deleting
/// a hook earlier cancels it.
class ExitHook : public QObject
{
public:
    explicit ExitHook(std::function<void()> release, QObject *parent = nullptr);
    ~ExitHook() override;

    /// Whether the application has begun to end, so that a new hook may never run.
    static bool isTooLate();
};

/// deleteLater() for an object that has lost its owner. It is also deleted if the event loop never
/// runs again.
void deleteOrphan(QObject *object);

} // namespace EtcdRegistry
