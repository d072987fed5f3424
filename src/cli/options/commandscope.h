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
        OthersOnTerminal, ///< in a script, the native one alone, as in npm's command
        All,              ///< as by --layout all
        Detected,         ///< as the window does
    };
    /// When NAME is resolved. What it means is the same for all commands: see NameContext.
    enum class Name : std::uint8_t {
        Never, ///< there is none, or it is literal
        Once,
        InAdvance, ///< a path, before the command starts
        Awaited,   ///< also in registries that appear later
    };

    Registries registries = Registries::Own;
    Name name = Name::Never;
    bool showsNamesakes = false;   ///< of a running service, if its rows name their places
    bool acceptsAll = false;       ///< --layout all
    bool fallsBackToV2 = false;    ///< if only that store has the layout's registry
    bool changesInstances = false; ///< so NAME must mean one service in one store
    bool isBackup = false;         ///< so it must not silently leave anything out
    bool isMonitor = false;        ///< it records or publishes, and so detects all registries
    bool needsStoreChoice = false; ///< even to read: see StoreChoice
    /// How long the search for skipped registries may delay it.
    std::chrono::seconds maxSearchTime{2};
};

} // namespace EtcdRegistry::Cli
