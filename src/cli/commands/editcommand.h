// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "model/edit/editplan.h"

#include <QTemporaryDir>

namespace EtcdRegistry::Cli {

/// The commands `edit`, `weight`, `drain` and `undrain`: plan the change, ask the user, write it.
class EditCommand : public SurveyCommand
{
    Q_OBJECT
public:
    template <Edit::Action action>
    static CommandFactory parse(CommandLine &line)
    {
        return parseAction(line, action);
    }
    /// `request` has no instances. `isProduction`: by the saved connection.
    EditCommand(const Options &options, EditRequest request, bool isProduction);

protected:
    /// Fails the line if nobody can confirm. Returns whether the saved connection is production.
    static bool readGuards(CommandLine &line);

    // The stages, in their order. Those that return false have ended the command.
    bool selectByName(); ///< and by --url
    bool checkAccess();
    void makePlan();
    virtual void review(const EditPlan &plan);
    bool offer(const EditPlan &plan); ///< shows it, and asks unless --yes is given
    void carryOut(const EditPlan &plan);
    virtual void report(const EditPlan &plan);
    /// Calls `next`, which must end the command, once an overwritten change would have shown.
    void awaitOwners(const EditPlan &plan, const std::function<void()> &next);

    virtual QString listedName(const Instance &instance) const { return instance.service; }
    virtual bool needsTypedName(const EditPlan &plan) const; ///< in production

    EditRequest m_request;

private:
    static CommandFactory parseAction(CommandLine &line, Edit::Action action);
    void surveyed() override;
    bool readFromEditor();
    void resume(EditPlan plan);
    void apply(const EditPlan &plan);
    bool confirm(const EditPlan &plan) const;
    void keepDraft();

    const bool m_isProduction;
    QDeadlineTimer m_ownerLimit;                ///< for the heartbeats that the plan awaits
    QList<EditStep> m_applied;                  ///< as the last round of writes left them
    std::optional<QTemporaryDir> m_draftFolder; ///< of the file that the user's editor has changed
    QString m_draft;
};

} // namespace EtcdRegistry::Cli
