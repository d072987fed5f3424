// SPDX-License-Identifier: MIT
// Recognises attempts to write the option readonly, so that a typo never leaves a connection
// writable. Pure functions.
#pragma once

#include <QString>

namespace EtcdRegistry {

/// Whether the name is "readonly" apart from case and punctuation, such as "readOnly".
bool spellsReadOnly(const QString &name);

/// Whether a word that has no other meaning contains "readonly", is within two typos of it, or is
/// "ro".
bool resemblesReadOnly(const QString &word);

/// Whether the option has ended up inside another part of a connection string, as in
/// "shop&readonly" or "readonly=true". Ordinary names such as "db-readonly" do not count.
bool hidesReadOnly(const QString &part);

} // namespace EtcdRegistry
