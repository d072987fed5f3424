// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveregistry.h"
#include "model/edit/writeguard.h"
#include "model/items/servicemodel.h"
#include "model/rows/filteredrows.h"
#include "model/rows/past.h"
#include "registry.h"

#include <QHash>
#include <QTimer>

namespace EtcdRegistry {

class Batch;
class RegistryList;
class SessionEdits;
class TestMarker;

/// The registry model: it has the client and the current rows, offers join and leave, and is the
/// item model of the tree of namespaces and services. The table's InstanceModel reads its
/// filteredRows(). A view's request takes effect when the current change has finished; see
/// ChangeQueue.
///
/// A Session owns it, and supplies the rows from its threads. Use it in the session's thread.
class RegistryModel : public ServiceModel
{
    Q_OBJECT
public:
    enum class Upkeep : quint8 { Heartbeats, None }; ///< None: written once, and left in place

    /// `registries` and `writeGuard` must outlive it.
    RegistryModel(const ConnectionString &connection, RegistryList &registries,
                  WriteGuard &writeGuard);
    /// Where join() and leave() record what Undo needs. Call it before them.
    void setEdits(SessionEdits &edits) { m_edits = &edits; }
    void setTestMarker(TestMarker &marker); ///< call it before join() too

    // The client

    Registry &client() { return m_client; }
    const Registry &client() const { return m_client; }
    ConnectionString connectionOf(RegistryId registry) const; ///< null: the connection's own
    /// The registry that new instances belong in by default: the writable one with the most
    /// instances, else the connection's own.
    RegistryId mainRegistry() const;

    // The rows

    void apply(const RowsUpdatePtr &update); ///< it must follow the previous one
    const RowsUpdatePtr &update() const { return m_rows.update(); }
    FilteredRows &filteredRows() { return m_rows; }
    /// The current row of a registered instance; no value: it has gone.
    std::optional<Row> row(const Instance &instance) const;
    /// How the instance went last; no value: it has not gone, or too long ago.
    std::optional<Exit> howItWent(const Instance &instance) const;

    // The tree

    void enableTree(); ///< until then it has no rows, so that commands do not pay for them
    /// Whether the services with the worst state come first. They move at most once a second.
    void sortWorstFirst(bool isWorstFirst);
    /// While the pointer is over the tree, no row moves or goes, and new services are waiting().
    /// Registries, filters and services in trouble take effect at once.
    void setHovered(bool isHovered);
    void showWaiting();

    // Our registrations

    /// Those of client(), each of whose services names its layout, root and store.
    QList<Registration> registrations() const;
    /// Their keys. Row::ours says whether the instance at such a key is still ours.
    const QSet<InstanceId> &ourInstances() const { return m_registered; }
    /// Our registration as a listing would show it, whether or not its key is there at this moment.
    Instance instanceOf(const Registration &registration) const;
    bool isAnyBeatPaused(const QList<InstanceId> &ids) const; ///< of our registrations among them
    /// Resumes the heartbeats of our registrations among these if one is paused, else pauses them.
    void toggleBeats(const QList<InstanceId> &ids);

    // Join and leave. Each Batch reports its errors, and deletes itself.

    /// Why the registry (null: the connection's own) can't be changed, for the user; empty: it can.
    QString writeRefusal(RegistryId registry = {}) const;
    QString layoutRefusal(RegistryId registry = {}) const; ///< the same by its layout alone
    /// With WhenThere::Refuse, no other client's key is taken; see Service::yieldsToOwner.
    /// What has a TTL is a test, unless it takes the place of a real instance.
    Batch *join(QList<Service> services, RegistryId registry = {},
                Upkeep upkeep = Upkeep::Heartbeats, Consent consent = Consent::Ordinary);
    /// Deregisters those instances that are our registrations, and deletes the others by
    /// deregister(), after storing what is needed to undo that.
    Batch *leave(const QList<Instance> &instances, Consent consent = Consent::Ordinary);
    /// Deregisters all our registrations, unless it is read-only. Emits leftAll(), or
    /// leavingFailed() at the latest when the cluster has confirmed nothing for three seconds.
    void leaveAll();

Q_SIGNALS:
    // These two follow a finished change, so a view may respond with requests.
    void updated(const EtcdRegistry::RowsUpdatePtr &update);
    void treeChanged(); ///< requests take effect after its last receiver has returned

    /// At most every 50 ms, with all registrations().
    void registrationsChanged(const QList<EtcdRegistry::Registration> &all);
    /// At once, with those whose state has changed.
    void registrationStatesChanged(const QList<EtcdRegistry::Registration> &changed);
    void leftAgain(const EtcdRegistry::Registration &registration); ///< see Registry

    /// Another client's key, which leave() or a takeover has ended.
    void ended(const QString &key, const EtcdRegistry::OwnExit &exit);
    void cannotUndo(const QString &reason); ///< of a leave(), which goes on
    void tookOver(const QString &warning);  ///< join() moved a key from another client's lease
    void notMarkedAsTest(const QString &warning); ///< colleagues will take a join() for a real one
    void leaving();                               ///< leaveAll() begins: join nothing from now on
    void leftAll();
    void leavingFailed(const QString &message); ///< which services remain, and what becomes of them

private:
    void announceChange();
    void updateTree();
    bool isUrgent(const QList<ServiceCounts> &services) const;
    void showServices(bool isHeld, bool isSteady);
    void releaseTree();
    void showNotes();
    void showPausedServices(const QList<Registration> &all);

    void connectClient();
    void updateRegistrations();
    RegistryId registryOf(const Service &service) const;
    QList<Registration> withRegistries(QList<Registration> registrations) const;

    Registry m_client;
    RegistryList &m_registries;
    WriteGuard &m_writeGuard;
    SessionEdits *m_edits = nullptr;
    TestMarker *m_testMarker = nullptr;
    FilteredRows m_rows;
    bool m_hasNewRows = false; ///< updated() is due

    bool m_hasTree = false;
    bool m_hasTreeChanged = false; ///< treeChanged() is due
    bool m_isHovered = false;
    bool m_isOrderHeld = false; ///< the services still have to be sorted
    QList<ServiceCounts> m_treeServices;
    std::vector<int> m_matchCounts;
    QTimer m_newsTimer;  ///< runs until new services are old, and vanished ones may go
    QTimer m_orderPause; ///< runs after sorting, until services may move again

    QSet<InstanceId> m_registered;
    QTimer m_registrationsTimer;
};

} // namespace EtcdRegistry
