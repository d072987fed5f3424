// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

class QFileInfo;

namespace EtcdRegistry {

// The JSON Lines files in which releases before 1.0 kept the journal. Any thread.

QString journalFileName(const QString &cluster);

/// Whether this program wrote the file, judged by its name and its first line. The folder may be
/// shared with other files, including exports and renamed copies of journals.
bool isJournalFile(const QFileInfo &info);

/// The names of the files that those releases wrote for a connection, the oldest first.
QStringList journalFileNames(ConnectionString storedConnection);

} // namespace EtcdRegistry
