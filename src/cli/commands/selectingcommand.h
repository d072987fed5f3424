// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/storeddrains.h"
#include "cli/commands/survey.h"

namespace EtcdRegistry::Cli {

/// Base class of the commands that act once on the instances of NAME. It lists the connection's own
/// registry, which takes one request. It searches the cluster only if that finds nothing and
/// searchesOthers(), or if it covers all registries.
class SelectingCommand : public Command
{
    Q_OBJECT
public:
    using Command::Command;
    void start() override;

protected:
    virtual QFuture<Result<Snapshot>> listOwn() { return m_registry.list(m_options.name()); }
    virtual bool hasMatch(const Snapshot &own) const { return !own.instances.isEmpty(); }
    virtual bool accepts(const Instance &found) const { return hasUrl(found, m_options); }
    /// Whether it prints or selects by what a drain can change, and so needs the drained instances.
    virtual bool needsDrains() const { return false; }
    /// Whether NAME needs a survey of other registries. `hasKeys`: one of them has keys of it.
    virtual bool needsSurvey(bool hasKeys) const;
    virtual void selected(const Snapshot &snapshot) = 0; ///< it may be empty

    /// Calls `next` with the TTLs added, unless there are more leases; or fails the command.
    void readTtls(const Snapshot &snapshot, const std::function<void(const Snapshot &)> &next,
                  qsizetype maxLeases = std::numeric_limits<qsizetype>::max());
    Registry &registryOf(RegistryId id);
    void finishWithoutMatch(const QList<Instance> &others); ///< see finishEmpty()
    /// Finishes after saying which registries were skipped or could not be read.
    void finishListing(const QSet<QString> &shownKeys, ExitStatus status = Done);
    bool mentionsOtherStore() const;
    const DrainedAddresses *drainedAddresses() const; ///< null: no address was searched for

    bool m_isOwnListing = true;        ///< the selection is from listOwn()
    ServiceSearch *m_search = nullptr; ///< a child; null: the selection has no states
    QSet<QString> m_deletedKeys;       ///< of selected instances; see Row::isDeleted
    bool m_hasDrainsOfName = false;    ///< in any registry

private:
    QFuture<Result<Snapshot>> withDrains(const Result<Snapshot> &snapshot);
    QList<Instance> takeRows(const Rows &rows);
    void searchByName(const Result<Snapshot> &own);
    void missed(const Result<Snapshot> &own);
    void survey(const Result<Snapshot> &own);
    void surveyed(const Result<Snapshot> &own);
    bool select(Snapshot found);
    void failListing(const Error &error);

    std::unique_ptr<StoredDrains> m_drains;
};

} // namespace EtcdRegistry::Cli
