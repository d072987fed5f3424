// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "model/session/session.h"

#include <QDeadlineTimer>
#include <QPromise>

namespace EtcdRegistry::Cli {

/// Base class of the commands that take one look at what the window would show.
class SurveyCommand : public Command
{
    Q_OBJECT
public:
    explicit SurveyCommand(const Options &options);
    void start() override;

protected:
    using RowTest = std::function<bool(const Row &)>;

    virtual void surveyed() = 0; ///< all registries are listed, and an enabled history is ready
    virtual void surveyFailed(const Error &error); ///< none could be; fails the command
    void surveyAgain(); ///< calls surveyed() when the registries that were added since are listed

    virtual QList<ServiceId> knownServices() const; ///< among which NAME is resolved
    /// Decides what NAME selects. Returns false if it is ambiguous, which ends the command.
    bool resolveAmong(QList<ServiceId> services, const QList<ServiceId> &running);
    Rows selectedRows() const;
    /// Calls `next` when the leases of these rows are checked, by default of all selected rows; or
    /// when checking makes no progress within the connection's deadline, or has taken a minute.
    void checkLeases(std::function<void()> next, RowTest needsCheck = {});
    /// Reports on stderr what is missing or out of date. Returns false if that is due to an error.
    bool reportGaps() const;
    /// See reportMiss(). `headline` replaces the usual one.
    QFuture<ExitStatus> reportNothingFound(const std::optional<QString> &headline = {});
    void finishWithoutMatch(bool hasService); ///< for NAME, or else for --url

    Session m_session;

private:
    void awaitListing();
    void awaitLeases();

    bool m_isListed = false;
    std::function<void()> m_afterLeases;
    RowTest m_needsCheck;
    qsizetype m_fewestUnchecked = 0;
    QDeadlineTimer m_progressLimit;
    QDeadlineTimer m_totalLimit;
    QDeadlineTimer m_historyLimit;
};

/// A survey on behalf of another command, which does not always need one.
class ServiceSearch : public SurveyCommand
{
public:
    ServiceSearch(const Options &options, QObject *parent);

    /// Call it once. If NAME is refused, finished() is emitted and the future never finishes.
    QFuture<Result<void>> run();
    const Options &options() const { return m_options; } ///< with NAME resolved
    Session &session() { return m_session; }
    using SurveyCommand::checkLeases, SurveyCommand::reportGaps, SurveyCommand::reportNothingFound,
        SurveyCommand::selectedRows;

private:
    void surveyed() override { conclude({}); }
    void surveyFailed(const Error &error) override { conclude(error); }
    void conclude(const Result<void> &result);

    QPromise<Result<void>> m_promise;
};

} // namespace EtcdRegistry::Cli
