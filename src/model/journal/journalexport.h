// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"
#include "model/journal/journalentry.h"

#include <QList>

namespace EtcdRegistry {

/// The content of a file with these entries, in the format of its suffix: "jsonl" and "json" have
/// the facts, one object per line; "csv" and, for any other suffix, plain text are made for people.
/// Only JSON can show secrets. Pure; any thread.
QByteArray journalAs(const QString &suffix, const QList<JournalEntry> &entries,
                     Secrets secrets = Secrets::Masked);

/// Writes such a file, whole or not at all. Returns an empty text, or the error in the user's
/// language. Waits for the disk.
QString exportJournal(const QString &path, const QList<JournalEntry> &entries,
                      Secrets secrets = Secrets::Masked);

} // namespace EtcdRegistry
