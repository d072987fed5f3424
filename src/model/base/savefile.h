// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <chrono>
#include <functional>

namespace EtcdRegistry {

/// Replaces a file atomically: after a failure or a crash the old content is intact. Every file
/// that is not appended to is written this way. A new file can be read by its owner only, as it may
/// contain documents; an existing file keeps its permissions. Returns an empty text, or the error
/// in the user's language. A database is never replaced. Waits for the disk; any thread.
[[nodiscard]] QString saveFile(const QString &path, const QByteArray &content);
/// The same for a file that other users' programs read: a new one has the default permissions.
[[nodiscard]] QString savePublicFile(const QString &path, const QByteArray &content);

/// Calls `change`, which reads and saves a file, while no other process does the same. Creates the
/// file's folder. Returns the result of `change`, or an error if the file stays locked for seconds.
[[nodiscard]] QString withFileLock(const QString &path, const std::function<QString()> &change);

/// For QLockFile::setStaleLockTime(). A killed process can leave an empty lock file, which only its
/// age marks as stale. Qt never removes the lock of a running process, however old it is.
constexpr std::chrono::seconds staleLockAge{1};

} // namespace EtcdRegistry
