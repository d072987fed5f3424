// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cli/commands/deletedkeys.h"
#include "cli/commands/renewalcheck.h"
#include "model/session/session.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace EtcdRegistry::Cli {

/// The command `wait NAME`: ends when the service's instances meet a condition.
class WaitCommand : public Command
{
    Q_OBJECT
public:
    struct Condition
    {
        int minimum = 1;          ///< matching processes in traffic
        bool isExclusive = false; ///< --only
        bool isGone = false;
        bool needsRenewal = false;
        std::optional<std::chrono::milliseconds> timeLimit;
    };

    static CommandFactory parse(CommandLine &line);
    WaitCommand(const Options &options, const Condition &condition);
    void start() override;

private:
    void update();
    QFuture<void> readNewDrains(); ///< the rows are up to date afterwards
    void select();
    void explainAbsence();
    void count();
    void holdBackRestarts(Rows &candidates);
    bool needsDeletedKeys() const;
    QStringList unreadPast() const; ///< see DeletedKeys; empty if that is not needed
    void findDeletedKeys();
    bool awaitsPast() const; ///< which may show a restart loop
    bool isCurrent() const;
    bool isMet() const;
    bool checkDecidable();     ///< ends the command if not
    QString goneDoubt() const; ///< why the name or filter may be misread; empty: no reason
    bool hasResult();          ///< calls checkDecidable()
    void decide();
    void searchAfter(std::chrono::seconds pause);
    void timeOut();
    QString summary() const;
    void report(ExitStatus status);
    void abandon(ExitStatus status, const QString &reason);
    bool printResult(bool isMet, const QString &message) const;

    const Condition m_condition;
    Session m_session;
    RenewalCheck m_renewals{m_session.registry()};
    NameFit m_bestFit =
        NameFit::None; ///< so far: a service that leaves is not replaced by another layout's
    QList<ServiceId> m_services;              ///< that NAME fits
    std::optional<NearMisses> m_misses;       ///< searched if NAME is absent at first
    Rows m_rows;                              ///< theirs
    Rows m_others;                            ///< those that the filter rejects
    Rows m_unplaced;                          ///< see DrainedAddresses::undecided()
    std::optional<DeletedKeys> m_deletedKeys; ///< with --gone and --where
    std::optional<Rows> m_deleted;            ///< its last result
    QSet<InstanceId> m_seen;                  ///< with --gone, in layouts that drain by deletion
    bool m_isFindingDeleted = false;
    qsizetype m_matching = 0;    ///< processes in traffic; with --gone, instances
    qsizetype m_unproven = 0;    ///< matching instances in traffic that are not known to be alive
    QSet<size_t> m_restarting;   ///< see restartingAddresses()
    bool m_hasVersion = false;   ///< a matching instance in v3 had one
    bool m_hasUnchecked = false; ///< the result may depend on a lease that is not checked yet
    bool m_wasSeen = false;
    bool m_isSearching = false; ///< for m_misses
    bool m_isInBothStores = false;
    bool m_hasMatched = false;
    bool m_isLastLook = false; ///< the time is up, and the next complete view decides
    QElapsedTimer m_elapsed;
    const EpochMs m_start = QDateTime::currentMSecsSinceEpoch();
};

} // namespace EtcdRegistry::Cli
