// SPDX-License-Identifier: MIT
#include "model/facts/detectionnotes.h"

#include <QLocale>

namespace EtcdRegistry {

QStringList detectionNotes(const Detection::Found &found)
{
    QStringList notes;
    for (const auto &[program, keys] : found.others)
        notes.append((keys == 1 ? Detection::tr("%1: %2 key, not shown")
                                : Detection::tr("%1: %2 keys, not shown"))
                         .arg(program, QLocale().toString(keys)));
    if (found.isPartial)
        notes.append(Detection::tr("Only keys you have permission to read were searched"));
    if (found.hasMore)
        notes.append(Detection::tr("Not all keys were searched"));
    return notes;
}

QString partialViewNote()
{
    return Detection::tr("Only keys you have permission to read are shown");
}

} // namespace EtcdRegistry
