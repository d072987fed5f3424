// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/deletedkeys.h"
#include "cli/commands/editcommand.h"

namespace EtcdRegistry::Cli {

/// How long `leave` looks whether an owner registers its instance again.
std::chrono::milliseconds ownerReturnTime(const Options &options);

/// The commands `drain`, `undrain` and `leave` with --where. Like the window, and unlike its base
/// class, it covers several services and registries, and changes those instances that allow it. Its
/// exit status is 0 only if the whole selection is in the wanted state afterwards.
class FilteredWriteCommand : public EditCommand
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
    FilteredWriteCommand(const Options &options, Edit::Action action, bool isProduction,
                         QString host);

private:
    static CommandFactory parseAction(CommandLine &line, Edit::Action action);
    void surveyed() override;
    void select();
    bool applyFilter();
    void planSelection();
    void review(const EditPlan &plan) override;
    void report(const EditPlan &plan) override;
    void verify(const EditPlan &plan);
    void noteExits(const QList<EditStep> &steps, bool haveOwnersReturned);
    void conclude(const EditPlan &plan, ExitStatus statusIfComplete = Done);
    QString listedName(const Instance &instance) const override;
    bool needsTypedName(const EditPlan &plan) const override;
    bool isDrain() const { return m_request.action == Edit::Action::Drain; }
    bool isUndrain() const { return m_request.action == Edit::Action::Undrain; }

    const QString m_host;
    DeletedKeys m_deletedKeys{m_session};
    Rows m_deleted;            ///< its candidates, until their leases are checked
    bool m_hasSeenAll = false; ///< no registry or key that could match was unreadable
    Rows m_rows;               ///< that the filter has chosen from
    /// Why instances that are not in the plan may be in another state than the wanted one.
    QStringList m_doubts;
    QList<QUrl> m_members;               ///< further addresses at which our deletions count
    std::optional<EditPlan> m_confirmed; ///< at the prompt; to be compared with a later plan
};

} // namespace EtcdRegistry::Cli
