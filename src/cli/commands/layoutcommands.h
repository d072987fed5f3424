// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cluster/detection.h"

namespace EtcdRegistry::Cli {

/// The command `layouts`: the registries that are known, and what can be done with each.
Message listLayouts(const Options &options);

/// The command `detect`: prints which registries a cluster has.
class DetectCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

private:
    void tell(const Detection::Found &found);
};

} // namespace EtcdRegistry::Cli
