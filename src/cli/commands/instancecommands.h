// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

#include <QElapsedTimer>

namespace EtcdRegistry::Cli {

/// The command `list [NAME]`: prints the instances that are registered.
class ListCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

private:
    void printTable();
    void finishListing(const QSet<QString> &shownKeys);
    bool mentionsOtherStore() const;
    QFuture<Result<Snapshot>> withDrainedAddresses(const Result<Snapshot> &snapshot);
};

/// The command `lookup NAME`: prints one instance, chosen at random. With --count it makes that
/// many lookups, one after the other, and prints how often each instance was chosen.
class LookupCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

private:
    void tell(const Instance &instance);
    void lookUpAgain();
    void tellEmpty();

    QList<Instance> m_found;     ///< each instance that was chosen, once
    QHash<QString, int> m_times; ///< how often each was chosen, by key
    int m_lookups = 0;
};

/// The command `leave [NAME] [--url URL]`: lists the instances, asks the user, deletes them, and
/// then looks for the time of one heartbeat whether their owners put them back.
class LeaveCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

private:
    Registry &registryOf(RegistryId id);
    QFuture<Result<Snapshot>> listCovered();
    bool confirm(const QList<Instance> &instances) const;
    void leave(QList<Instance> instances);
    void leaveNext();
    void tellWhatIsGone();
    void lookForOwners();

    QList<Instance> m_instances; ///< to be deleted; later those whose owners may put them back
    QList<bool> m_isGone;        ///< whether each of them was deleted
    qsizetype m_next = 0;
    qsizetype m_pending = 0; ///< deletions that have not been answered
    std::optional<Error> m_error;
    QElapsedTimer m_since; ///< started when they were deleted
};

} // namespace EtcdRegistry::Cli
