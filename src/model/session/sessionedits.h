// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"
#include "model/edit/editor.h"
#include "model/edit/editpreview.h"
#include "model/edit/editwatch.h"
#include "model/session/drainedaddresses.h"
#include "model/session/reachability.h"
#include "model/session/undostack.h"

namespace EtcdRegistry {

struct JournalEntry;
class Session;

/// The part of a Session that changes and checks the instances of other clients: its Editor under
/// the session's guards, and what the rows show of drains and probes.
class SessionEdits : public QObject
{
    Q_OBJECT
public:
    explicit SessionEdits(Session &session);

    static QString folderIn(const QString &servicesFolder);

    Editor &editor() { return m_editor; }
    UndoStack &undoStack() { return m_undoStack; }
    Reachability &reachability() { return m_reachability; }
    /// Stores edits in a folder instead of in memory, once open() has identified the cluster.
    void storeIn(const QString &folder);
    QFuture<void>
    open(const Result<QList<Node>> &members); ///< finishes when overlay() has the drains
    void notice(const QList<Change> &changes);
    void noticeListing(const QList<PackedLiveInstance> &instances);
    void setLeftovers(RegistryId registry, QList<Instance> leftovers);
    /// Also those that fail no request, and so are no concern of the verdict. Call it first.
    void showAllLeftovers() { m_showsAllLeftovers = true; }
    const DrainedAddresses &addresses() const { return m_addresses; }
    /// Whether the rows have the leftovers, and all addresses that can be found.
    bool isSettled() const { return !m_addresses.isSearching() && m_unpublished == 0; }
    const QString &error() const { return m_watch.error(); }

    /// Why the action is not available for any of the rows, for the user; empty: it is.
    QString refusal(Edit::Action action, const Rows &rows) const;
    RegistryTitles titles() const; ///< for the registries that are shown
    /// Adds what only the session knows: its registrations, pending leaves and titles(). It also
    /// gives the request the window's tolerance for heartbeats.
    EditRequest completed(EditRequest request) const;
    /// What saving this value would do, as far as the rows show. It sends no request, and takes any
    /// text, also invalid JSON.
    EditPreview preview(const Instance &seen, const QByteArray &value) const;
    /// Set only if the value moves a registration of ours: pass it to UndoStack::move(). Any other
    /// value is saved through the editor().
    std::optional<Service> movedService(const Instance &seen, const QByteArray &value) const;
    /// Whether a row or a registration of ours has the instance's key.
    bool isKeyTaken(const Instance &instance) const;
    EditPlan
    leavePlan(const QList<Instance> &instances) const; ///< planLeave() for the current rows
    std::optional<Edit> lastEdit() const; ///< that could be undone, and is not itself an undo
    EditRequest undoRequest(const Edit &edit) const; ///< for the whole action that it belongs to
    /// The stored edit that caused this entry; no value: there is none that could be undone.
    std::optional<Edit> editOf(const JournalEntry &entry) const;

Q_SIGNALS:
    void overlayChanged(const EtcdRegistry::RowOverlay &overlay);
    void settled(); ///< isSettled() may have become true

private:
    bool isBeingRewritten(const Instance &instance) const; ///< by another client, of late
    void publish();
    void publishAndSettle();

    Session &m_session;
    Editor m_editor;
    EditWatch m_watch;
    DrainedAddresses m_addresses;
    UndoStack m_undoStack;
    Reachability m_reachability;
    QHash<RegistryId, QList<Instance>> m_leftovers;
    int m_unpublished = 0; ///< overlays that the rows do not have yet
    QString m_folder;
    bool m_hasOverlay = false;
    bool m_showsAllLeftovers = false;
};

} // namespace EtcdRegistry
