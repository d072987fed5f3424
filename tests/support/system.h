// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>
#include <optional>

/// Skips the test on Windows. `what` is the feature that Windows lacks.
#define SKIP_ON_WINDOWS(what)                                                                      \
    do {                                                                                           \
        if (EtcdRegistry::isWindows())                                                             \
            QSKIP("Windows has no " what);                                                         \
    } while (false)

/// What the tests need from the operating system.
namespace EtcdRegistry {

bool isWindows();

/// Keeps this process away from the user's settings and data. `home` is an empty folder.
void isolateUserFiles(const QString &home);

/// Closing the socket will reset its connection.
void resetOnClose(qintptr socket);

/// Whether another process has a POSIX lock on the file. It cancels the locks of this process, so
/// call it in a Fork. Not on Windows.
bool hasForeignLock(const QString &path);

/// A full disk that needs no root: while it exists, this process can't write beyond `bytes` in any
/// file. Not on Windows.
class FullDisk
{
    Q_DISABLE_COPY_MOVE(FullDisk)
public:
    enum class AtLimit { WriteFails, ProcessIsKilled };

    explicit FullDisk(qint64 bytes, AtLimit atLimit = AtLimit::WriteFails);
    ~FullDisk() { m_restore(); }

private:
    std::function<void()> m_restore;
};

/// A copy of this process that runs a function and exits. Not on Windows.
class Fork
{
public:
    enum class End { Succeeded, Failed, Killed };
    using Report = std::function<bool(qint64 number)>; ///< false: the parent cannot receive it

    explicit Fork(const std::function<bool(const Report &report)> &succeeds);

    std::optional<qint64> nextReport(); ///< blocks; nothing after the last one
    void kill();
    End wait(); ///< call it once; unread reports are lost

private:
    int m_pid = -1;
    int m_reports = -1;
};

} // namespace EtcdRegistry
