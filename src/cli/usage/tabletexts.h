// SPDX-License-Identifier: MIT
#pragma once

#include "cli/usage/commandtable.h"

#include <QCoreApplication>

namespace EtcdRegistry::Cli {

/// Makes the tables in the current language.
struct CommandTable
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandTable)
public:
    static QList<CommandInfo> commands();
    static QList<OptionInfo> options();
};

} // namespace EtcdRegistry::Cli
