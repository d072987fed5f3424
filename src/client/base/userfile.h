// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QByteArray>

namespace EtcdRegistry {

/// What a file contains, which decides its size limit. docs/reference/limits.md lists the limits.
enum class FileKind {
    Password,    ///< reading stops after the first line
    Certificate, ///< or a key; DER and PKCS#12 are returned unchanged
    Layout,
    Connections,
    Document,
    Settings,
    Scenario, ///< or a recording
    Services,
    Import,
    Expectations,
};

qint64 maxFileSize(FileKind kind); ///< in bytes

/// Replaces a leading `~/` by the home folder. Shells don't do that inside an argument.
QString expandedPath(const QString &path);

/// Reads a file that a user may have written, as UTF-8 with LF line ends and no byte order mark.
/// The file may be UTF-8, or UTF-16 or UTF-32 with a byte order mark. It may have any line ends,
/// and may be a pipe. The path may begin with `~/`; `-` is standard input for a Document, a
/// Scenario and an Import.
///
/// Fails with InvalidArgument and a sentence that names the path if the file is unreadable, too
/// large, binary or in another encoding. Blocks; any thread.
Result<QByteArray> readUserFile(const QString &path, FileKind kind);

} // namespace EtcdRegistry
