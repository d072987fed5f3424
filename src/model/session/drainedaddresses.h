// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "base/workers.h"
#include "live/liveinstance.h"
#include "model/edit/editplan.h"
#include "model/rows/rowoverlay.h"

#include <QDeadlineTimer>

namespace EtcdRegistry {

class InstanceFilter;
class Registry;
class SharedKeys;

/// Finds the addresses that drains have removed, whoever made them: in the key's earlier revisions,
/// or else in the shared history. Lives in the thread of the client, which must outlive it.
class DrainedAddresses : public QObject
{
    Q_OBJECT
public:
    explicit DrainedAddresses(Registry &client);
    ~DrainedAddresses() override;

    /// Takes the current version of any instance, and starts a search if it lacksAddress().
    void note(const Instance &instance);
    void forget(const InstanceId &id);
    bool isSearching() const { return m_running > 0; }
    QFuture<bool> whenFinished(); ///< call it only while isSearching()

    /// The `stored` drains together with what was found. For each key, the latest version counts.
    QList<DrainedInstance> addedTo(QList<DrainedInstance> stored) const;
    QHash<InstanceId, FormerVersion> formerVersions() const; ///< none from the shared history
    /// The rows that the filter may or may not select, because their address is not known. A key
    /// that never had one is on no host.
    Rows undecided(const Rows &rows, const InstanceFilter &filter) const;

Q_SIGNALS:
    void finished(); ///< isSearching() has become false

private:
    struct Search
    {
        Instance drained;
        std::optional<Instance> former{};
        bool hadNoAddress = false;
    };

    Search *currentSearch(const Instance &drained); ///< null: the key has changed since
    bool isOutdated(const Instance &stored) const;
    void schedule();
    void advance();
    void readBefore(const Instance &drained, qint64 revision, int attempts);
    void readShared();

    Registry &m_client;
    std::unique_ptr<SharedKeys> m_sharedKeys;
    QHash<InstanceId, Search> m_searches;
    QList<Instance> m_queue;
    QList<Instance> m_unresolved; ///< etcd's past does not have them
    int m_running = 0;            ///< reads, and a scheduled advance()
    bool m_isScheduled = false;
    QDeadlineTimer m_pause;
    Waiters<bool> m_waiters;
    Workers m_worker{1};
};

} // namespace EtcdRegistry
