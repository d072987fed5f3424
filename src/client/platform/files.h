// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QFileDevice;
class QSaveFile;

/// File operations that Qt does not make the same on every system. Any thread.
namespace EtcdRegistry::Platform {

/// Lets only the current user read and write a file or folder. False: the file system can't.
bool restrictToOwner(const QString &path);

/// Gives an open file the permissions of the one that it will replace, or restricts a new one to
/// its owner. Call it before writing.
void preparePermissions(QSaveFile &file);

/// Waits until the flushed content is on the disk. Returns an empty text, or the system's error.
[[nodiscard]] QString syncToDisk(QFileDevice &file);

/// Whether an existing file or folder is on a file system that other hosts may use too.
bool isOnNetwork(const QString &path);

/// The text for a value of errno. On Windows, qt_error_string() expects a Windows error code.
QString errnoText(int error);

} // namespace EtcdRegistry::Platform
