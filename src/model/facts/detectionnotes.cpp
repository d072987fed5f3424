// SPDX-License-Identifier: MIT
#include "model/facts/detectionnotes.h"
#include "base/plaintext.h"

#include <QLocale>

namespace EtcdRegistry {

QStringList detectionNotes(const Detection::Found &found)
{
    QStringList notes;
    for (const auto &[program, keys] : found.others)
        notes.append((keys == 1 ? Detection::tr("%1: %2 key, not shown")
                                : Detection::tr("%1: %2 keys, not shown"))
                         .arg(program, QLocale().toString(keys)));
    for (const FoundRegistry &each : found.registries) {
        if (each.instances == 0)
            notes += each.toString();
    }
    constexpr qsizetype maxPrefixes = 5;
    const QStringList prefixes = found.unrecognisedPrefixes();
    for (qsizetype i = 0; i < std::min(prefixes.size(), maxPrefixes); ++i)
        notes += Detection::tr("%1: not recognised").arg(plainLine(prefixes[i]));
    if (prefixes.size() > maxPrefixes)
        notes += Detection::tr("More prefixes are not recognised");
    if (found.refusal)
        notes.append(unreadStoreText(*found.refusal));
    else if (found.isPartial)
        notes.append(Detection::tr("Only keys you have permission to read were searched"));
    if (found.hasMoreRegistries)
        notes.append(Detection::tr("There are too many home-made registries to infer them all"));
    else if (found.hasMore)
        notes.append(Detection::tr("Not all keys were searched"));
    return notes;
}

QString unreadStoreText(const Error &refusal)
{
    return Detection::tr("The v3 store was not read. %1").arg(refusal.message());
}

QString partialViewNote()
{
    return Detection::tr("Only keys you have permission to read are shown");
}

} // namespace EtcdRegistry
