// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/editcommand.h"

namespace EtcdRegistry::Cli {

/// The commands `drain` and `undrain` with --where. Like the window, and unlike its base class, it
/// covers several services and registries, and changes those instances that allow it. Its exit
/// status says whether any other is left.
class FilteredDrainCommand : public EditCommand
{
    Q_OBJECT
public:
    template <Edit::Action action>
    static CommandFactory parse(CommandLine &line)
    {
        return line.isSet(QStringLiteral("where")) ? parseAction(line, action)
                                                   : EditCommand::parse<action>(line);
    }
    /// `host`: see readDrainFilter().
    FilteredDrainCommand(const Options &options, Edit::Action action, bool isProduction,
                         QString host);

private:
    static CommandFactory parseAction(CommandLine &line, Edit::Action action);
    void surveyed() override;
    void select();
    bool applyFilter();
    bool keepDrained();
    QList<Instance> lastInstancesIn(const EditPlan &plan) const;
    void review(const EditPlan &plan) override;
    void report(const EditPlan &plan) override;
    void conclude(const EditPlan &plan, ExitStatus statusIfComplete = Done);
    QString listedName(const Instance &instance) const override;
    bool needsTypedName(const EditPlan &plan) const override;
    bool isDrain() const { return m_request.action == Edit::Action::Drain; }

    const QString m_host;
    bool m_hasSeenAll = false; ///< no registry or key that could match was unreadable
    QList<Instance> m_lastInstances;
    std::optional<EditPlan> m_confirmed; ///< at the prompt; to be compared with a later plan
};

} // namespace EtcdRegistry::Cli
