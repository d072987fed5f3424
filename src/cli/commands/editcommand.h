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

private:
    static CommandFactory parseAction(CommandLine &line, Edit::Action action);
    void surveyed() override;
    bool readFromEditor();
    void makePlan();
    void review(const EditPlan &plan);
    void resume(EditPlan plan);
    void apply(const EditPlan &plan);
    bool confirm(const EditPlan &plan) const;
    void report(const EditPlan &plan);
    void awaitOwners(const EditPlan &plan);
    void keepDraft();

    EditRequest m_request;
    const bool m_isProduction;
    QDeadlineTimer m_ownerLimit;                ///< for the heartbeats that the plan awaits
    QList<EditStep> m_applied;                  ///< as the last round of writes left them
    std::optional<QTemporaryDir> m_draftFolder; ///< of the file that the user's editor has changed
    QString m_draft;
};

} // namespace EtcdRegistry::Cli
