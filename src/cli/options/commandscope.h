// SPDX-License-Identifier: MIT
#pragma once

#include <chrono>
#include <cstdint>

namespace EtcdRegistry::Cli {

/// Where a command looks if the user names no layout. Each row of the command table has one, and
/// withScope() applies it. The default is the connection's own registry and nothing else.
struct CommandScope
{
    enum class Registries : std::uint8_t {
        Own,
        AllOnTerminal,
        OthersOnTerminal,       ///< all, if the cluster has another one than the native one
        AllOnTerminalOrIfEmpty, ///< in a script too, if the native one is empty
        Detected,               ///< as the window does
    };
    /// Where NAME is searched if the connection's own registry and namespace do not have it. A
    /// path, such as native/staging/db, is followed in any case.
    enum class Fallback : std::uint8_t {
        None,
        SameNamespace,          ///< of other registries
        AnyNamespaceOnTerminal, ///< in a script, as SameNamespace
        AnyNamespaceIfAttended, ///< nowhere, unless the user confirms the result
        InAdvance,              ///< other registries, before the command starts
        Awaited,                ///< other registries, even those that appear later
    };

    Registries registries = Registries::Own;
    Fallback fallback = Fallback::None;
    bool acceptsAll = false;       ///< --layout all
    bool fallsBackToV2 = false;    ///< if only that store has the layout's registry
    bool changesInstances = false; ///< so NAME must mean one service in one store
    bool isBackup = false;         ///< so it reports all that it leaves out, even in a script
    bool isMonitor = false;        ///< it records or publishes, and so detects all registries
    bool needsStoreChoice = false; ///< even to read: see StoreChoice
    /// How long the search for skipped registries may delay it.
    std::chrono::seconds maxSearchTime{2};
};

} // namespace EtcdRegistry::Cli
