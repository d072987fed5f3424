// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/instance.h"

#include <QList>

namespace EtcdRegistry {

/// The TTL with which to register an instance again: its grantedTtl(), or the connection's TTL if
/// there is none. Where the v2 store has only told the time that is left, the result is no less
/// than the connection's TTL.
std::chrono::seconds ttlOf(const Instance &instance, const ConnectionString &connection);

/// A way to write down how to register an instance again: commands for a POSIX shell, with its TTL,
/// or code for Node.js. Passwords are left out: $PASSWORD stands for them. Texts from the registry
/// are quoted, each as one word, so that nothing in them is executed.
struct CopyFormat
{
    QString name;  ///< for command lines: "curl-v2"
    QString label; ///< for menus, in the user's language
    /// The commands or the code. Empty if there can be none: the value is broken, the key is no
    /// valid text, a name can't be an argument of a command, or the registry is in another store.
    QString (*text)(const Instance &instance, const ConnectionString &connection);
};

// Texts of an instance for the clipboard, from where they may be pasted into a terminal: nothing in
// them controls it. Documents mean the same, URLs lead to the same place. See clipboardValue() for
// formulas.
QString urlToCopy(const Instance &instance);
QString keyToCopy(const Instance &instance);
QString documentToCopy(const Instance &instance);

/// All formats. Their functions are pure.
QList<CopyFormat> copyFormats();

} // namespace EtcdRegistry
