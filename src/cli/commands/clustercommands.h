// SPDX-License-Identifier: MIT
// The forms of list, lookup and export for --layout all.
#pragma once

#include "cli/commands/survey.h"

namespace EtcdRegistry::Cli {

class ListAllCommand : public SurveyCommand
{
    Q_OBJECT
public:
    explicit ListAllCommand(const Options &options);

private:
    void surveyed() override;
    void report();
};

class LookupAllCommand : public SurveyCommand
{
    Q_OBJECT
public:
    using SurveyCommand::SurveyCommand;

private:
    void surveyed() override;
    void reportCounts(const QList<Instance> &candidates);
};

class ExportAllCommand : public SurveyCommand
{
    Q_OBJECT
public:
    using SurveyCommand::SurveyCommand;

private:
    void surveyed() override;
};

} // namespace EtcdRegistry::Cli
