// SPDX-License-Identifier: MIT
#pragma once

#include "gui/style/theme.h"

#include <QString>

namespace EtcdRegistry {

/// What the command line of etcd-registry-browser asks for. A value.
struct CommandLine
{
    bool demo = false;
    int nodes = 0;                       ///< of the demo session; 0: as in the settings
    QString api;                         ///< of the demo session; empty: as in the settings
    QString connection;                  ///< empty: none is given
    QString profile;                     ///< the name of a saved connection; empty: none
    QString screenshot;                  ///< the file to write; empty: none
    QString tour;                        ///< the folder for its pictures; empty: none
    QString select;                      ///< "namespace/service"; empty: none
    std::optional<Theme::Scheme> scheme; ///< none: the one in the settings

    QString fault; ///< why the command line can't be followed, in the user's language; or empty

    /// Reads the arguments of the QCoreApplication. For --help and --version it prints the answer
    /// and ends the process.
    static CommandLine read();
};

std::optional<Theme::Scheme> schemeNamed(const QString &name);

} // namespace EtcdRegistry
