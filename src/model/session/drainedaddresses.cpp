// SPDX-License-Identifier: MIT
#include "model/session/drainedaddresses.h"

#include "base/ready.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "layout/editrules.h"
#include "layout/semantics.h"
#include "model/history/shared/segments.h"
#include "model/history/shared/sharedversion.h"
#include "model/rows/instancefilter.h"
#include "model/sharing/sharedkeys.h"
#include "registryaccess.h"

#include <QTimer>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

constexpr int maxConcurrentReads = 16;
constexpr int maxRevisionsRead = 32; ///< of one key; each edit of a drained instance adds one
constexpr auto searchRetryDelay = 5s;
constexpr auto searchInterval = 250ms; ///< each result makes a session assess all services again

/// For each instance, the last version before its current one that had an address.
QHash<InstanceId, Instance> sharedVersionsOf(const QList<Instance> &drained, QList<Entry> segments,
                                             quint64 clusterId)
{
    std::ranges::sort(segments, {}, &Entry::key);
    QMap<RegistryId, QList<Entry>> byRegistry;
    for (const Entry &each : std::as_const(segments))
        byRegistry[registryOfSegment(each.key)] += each;
    QHash<std::pair<QByteArray, qint64>, const Instance *> wanted;
    for (const Instance &each : drained) {
        const qint64 created = each.createRevision;
        wanted.insert(
            {strippedKey(each.registry, GatewayJson::bytesOf(each.key), created), created}, &each);
    }
    QHash<InstanceId, Instance> found;
    const auto take = [&](const SharedEvent &event) {
        const Instance *current = wanted.value({event.key, event.created});
        if (!current || event.isEnd() || event.revision >= current->modRevision
            || event.revision < found.value(current->id()).modRevision)
            return;
        Instance version = decodeMarked(
            current->registry, {current->key, markedValue(event), event.created, event.revision});
        version.isStripped = true; // an older format has masks instead
        if (!version.hostname.isEmpty())
            found.insert(current->id(), version);
    };
    qint64 budget = maxSharedCost;
    for (const QList<Entry> &ofRegistry : std::as_const(byRegistry)) {
        for (const auto all = decodeBatches(ofRegistry, clusterId, budget);
             const DecodedBatch &each : all) {
            if (each.fault == DecodedBatch::Fault::None)
                std::ranges::for_each(each.batch.state + each.batch.events, take);
        }
    }
    return found;
}

} // namespace

DrainedAddresses::DrainedAddresses(Registry &client)
    : m_client(client)
{}

DrainedAddresses::~DrainedAddresses() = default;

void DrainedAddresses::note(const Instance &instance)
{
    if (!lacksAddress(instance) || instance.modRevision == instance.createRevision)
        return forget(instance.id());
    if (currentSearch(instance))
        return;
    m_searches.insert(instance.id(), {instance});
    m_queue += instance;
    schedule();
}

void DrainedAddresses::forget(const InstanceId &id)
{
    if (m_searches.remove(id))
        schedule();
}

QFuture<bool> DrainedAddresses::whenFinished()
{
    return m_waiters.wait([] {});
}

void DrainedAddresses::schedule()
{
    if (std::exchange(m_isScheduled, true))
        return;
    ++m_running;
    QTimer::singleShot(int(m_pause.remainingTime()), this, [this] {
        m_isScheduled = false;
        --m_running;
        advance();
    });
}

DrainedAddresses::Search *DrainedAddresses::currentSearch(const Instance &drained)
{
    const auto search = m_searches.find(drained.id());
    return search != m_searches.end() && search->drained.modRevision == drained.modRevision
               ? &*search
               : nullptr;
}

void DrainedAddresses::advance()
{
    while (m_running < maxConcurrentReads && !m_queue.isEmpty()) {
        const Instance drained = m_queue.takeLast();
        if (drained.api == Api::V2) {
            m_unresolved += drained;
        } else if (currentSearch(drained)) {
            ++m_running;
            readBefore(drained, drained.modRevision, maxRevisionsRead);
        }
    }
    if (isSearching())
        return;
    if (m_unresolved.isEmpty() || m_client.connection().hasLocalHistory) {
        m_unresolved.clear();
        m_pause.setRemainingTime(searchInterval);
        Q_EMIT finished();
        m_waiters.tell(true);
    } else {
        readShared();
    }
}

void DrainedAddresses::readBefore(const Instance &drained, qint64 revision, int attempts)
{
    using Found = std::optional<Entry>;
    const auto take = [=, this](const Result<Found> &found) {
        Search *search = currentSearch(drained);
        if (search && !found && found.error().retryable() && !isCompacted(found.error())) {
            QTimer::singleShot(searchRetryDelay, this, [this, drained] {
                if (currentSearch(drained) && m_searches.remove(drained.id()))
                    note(drained);
            });
        } else if (search && (!found || attempts == 0)) {
            m_unresolved += drained;
        } else if (search && (!*found || isRestart(drained, (*found)->lease))) {
            search->hadNoAddress = true; // its process has registered it so
        } else if (search) {
            const Instance version = withEntry(drained, **found);
            if (version.hostname.isEmpty() && version.url.isEmpty())
                return readBefore(drained, version.modRevision, attempts - 1);
            search->former = version;
        }
        --m_running;
        advance();
    };
    if (revision == drained.createRevision)
        return take(Found());
    Connection &target = RegistryAccess::connectionTo(m_client, drained.registry);
    target.withStore<Found>([&target, key = drained.key, revision] {
        return target.store().find(key, revision - 1);
    }) | then(this, take);
}

void DrainedAddresses::readShared()
{
    using Entries = Result<QList<Entry>>;
    if (!m_sharedKeys)
        m_sharedKeys = std::make_unique<SharedKeys>(RegistryAccess::connectionTo(m_client, {}),
                                                    SharedKeys::Access::Read);
    const QList<Instance> drained = std::exchange(m_unresolved, {});
    QSet<RegistryId> registries;
    for (const Instance &each : drained)
        registries += each.registry;
    const auto fetch = [this, registries](const Result<SharedListing> &listed) {
        QStringList keys;
        for (const QList<Entry> all = listed ? listed->segments : QList<Entry>();
             const Entry &each : all) {
            if (registries.contains(registryOfSegment(each.key)))
                keys += each.key;
        }
        return m_sharedKeys->fetch(keys);
    };
    const auto decode = [this, drained](const Entries &segments) {
        return m_worker.run([drained, segments, clusterId = m_sharedKeys->clusterId()] {
            return sharedVersionsOf(drained, segments ? *segments : QList<Entry>(), clusterId);
        });
    };
    ++m_running;
    m_sharedKeys->list(registries.values()) | then(this, fetch) | then(this, decode)
        | then(this, [this, drained](const QHash<InstanceId, Instance> &found) {
              for (const Instance &each : drained) {
                  if (Search *search = currentSearch(each); search && found.contains(each.id()))
                      search->former = found.value(each.id());
              }
              --m_running;
              advance();
          });
}

/// Whether the key has had another address since a stored drain, or may have had one.
bool DrainedAddresses::isOutdated(const Instance &stored) const
{
    const auto search = m_searches.constFind(stored.id());
    if (search == m_searches.cend())
        return false;
    if (search->former)
        return search->former->modRevision > stored.modRevision;
    const Instance &now = search->drained;
    const bool isRecreated = now.api == Api::V3 && now.createRevision > stored.modRevision;
    return (isRecreated || isRestart(now, stored.lease)) && !search->hadNoAddress
           && !RegistryAccess::holds(m_client, now.id());
}

QList<DrainedInstance> DrainedAddresses::addedTo(QList<DrainedInstance> stored) const
{
    QSet<InstanceId> current; // of the stored ones
    stored.removeIf([&](const DrainedInstance &each) {
        if (isOutdated(*each.original))
            return true;
        current += each.original->id();
        return false;
    });
    for (const Search &each : m_searches) {
        if (each.former && !current.contains(each.drained.id()))
            stored.append({std::make_shared<const Instance>(*each.former)});
    }
    return stored;
}

QHash<InstanceId, FormerVersion> DrainedAddresses::formerVersions() const
{
    QHash<InstanceId, FormerVersion> versions;
    for (const Search &each : m_searches) {
        if (each.former && !each.former->isStripped)
            versions.insert(each.drained.id(), {*each.former, each.drained.modRevision});
    }
    return versions;
}

Rows DrainedAddresses::undecided(const Rows &rows, const InstanceFilter &filter) const
{
    Rows found;
    std::ranges::copy_if(rows, std::back_inserter(found), [&](const Row &row) {
        const PackedInstance &instance = *row.instance;
        return lacksAddress(instance) && !row.isDeleted
               && instance.modRevision != instance.createRevision
               && !m_searches.value(instance.id()).hadNoAddress && filter.dependsOnAddress(row);
    });
    return found;
}

} // namespace EtcdRegistry
