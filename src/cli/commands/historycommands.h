// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"

namespace EtcdRegistry {
struct HistoryQuery;
struct HistorySpan;
struct PastState;
} // namespace EtcdRegistry

namespace EtcdRegistry::Cli {

// These apply the window's history settings. Call one of them before Session::start().
void recordHistory(Session &session); ///< says on stderr if the settings keep it off the disk
void readHistory(Session &session);   ///< it writes nothing
/// For the verdict: reads the history and etcd's past, and adds nothing to the history's file.
void readPast(Session &session, ServiceFile::Access services = ServiceFile::Access::ReadOnly);
void replayPast(Session &session); ///< the same without the stored answers and drains

/// The command `history [NAME] [--since TIME] [--incidents]`.
class HistoryCommand : public SurveyCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    HistoryCommand(const Options &options, bool replaysAll, bool printsIncidents);

private:
    void surveyed() override;
    void surveyFailed(const Error &error) override;
    HistoryQuery query() const;
    void readSpan();
    /// Prints the history file as it is, if there is one.
    bool reportStored();
    ExitStatus report(HistorySpan span);
    ExitStatus reportIncidents(HistorySpan span);
    void reportMissing(const HistorySpan &span);

    const bool m_replaysAll;
    const bool m_printsIncidents;
    bool m_hasCheckedLeases = false;
    /// In the history. A query adds to them in its own thread, before it finishes.
    const std::shared_ptr<QSet<ServiceId>> m_namesakes = std::make_shared<QSet<ServiceId>>();
};

/// The command `list [NAME] --at TIME`.
class ListAtCommand : public SurveyCommand
{
    Q_OBJECT
public:
    explicit ListAtCommand(const Options &options);

protected:
    virtual void report(PastState state);

private:
    void surveyed() override;
    QList<ServiceId> knownServices() const override { return {}; } ///< only past ones count
    void detectPastRegistries();
    virtual bool usesDocuments() const; ///< and not only names, addresses and versions
    virtual QByteArray output(const QList<Instance> &instances) const;

    bool m_hasDetected = false;
};

} // namespace EtcdRegistry::Cli
