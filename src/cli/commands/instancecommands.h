// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/selectingcommand.h"
#include "cli/output/listtext.h"

#include <QElapsedTimer>

namespace EtcdRegistry {
class SharedKeys;
}

namespace EtcdRegistry::Cli {

/// The command `list [NAME]`: prints the instances that are registered.
class ListCommand : public SelectingCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    using SelectingCommand::SelectingCommand;

private:
    QFuture<Result<Snapshot>> listOwn() override;
    bool hasMatch(const Snapshot &own) const override;
    void selected(const Snapshot &snapshot) override;
    bool needsDrains() const override;
    bool needsSurvey(bool hasKeys) const override;
    void printPages();
    void printInstances(const QList<Instance> &all);
    void printRows(const QList<ServiceId> &services);
    void finishUnlisted(const QList<Instance> &all);
    void warnOfUnknownAddresses(const QList<Instance> &all) const;

    std::shared_ptr<ListText> m_pages; ///< null unless the listing is formatted page by page
};

/// The command `lookup NAME`: prints one instance, chosen at random. With --count it makes that
/// many lookups, one after the other, and prints how often each instance was chosen.
class LookupCommand : public SelectingCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    LookupCommand(const Options &options, int count);

private:
    void selected(const Snapshot &snapshot) override;
    void tell(const Instance &instance);
    void tellEmpty(const QList<Instance> &all);

    const int m_count;
    QList<Instance> m_found;     ///< each instance that was chosen, once
    QHash<QString, int> m_times; ///< how often each was chosen, by key
    int m_lookups = 0;
};

/// The command `leave [NAME] [--url URL]`: lists the instances, asks the user, deletes them, and
/// then looks for the time of one heartbeat whether their owners put them back.
class LeaveCommand : public SelectingCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    using SelectingCommand::SelectingCommand;

private:
    bool hasMatch(const Snapshot &own) const override;
    bool accepts(const Instance &found) const override;
    bool needsDrains() const override { return !m_options.url.isEmpty(); }
    void selected(const Snapshot &snapshot) override;
    bool isNamed(const Instance &instance) const;
    bool confirm(const QList<Instance> &instances) const;
    void leave(QList<Instance> instances);
    void leaveNext();
    void noteExits();
    void tellWhatIsGone();
    QFuture<void> remindOfTeam();
    void lookForOwners();

    QList<Instance> m_instances; ///< to be deleted; later those whose owners may put them back
    std::shared_ptr<SharedKeys> m_sharedKeys;
    QList<ServiceId> m_emptied; ///< services that lose their last real instance
    QList<bool> m_isGone;       ///< whether each of them was deleted
    OwnExits m_exits;           ///< the deletions that etcd has confirmed
    QList<QUrl> m_members;      ///< further addresses at which those count
    qsizetype m_next = 0;
    qsizetype m_pending = 0; ///< deletions that have not been answered
    std::optional<Error> m_error;
    QElapsedTimer m_since; ///< started when they were deleted
};

} // namespace EtcdRegistry::Cli
