// SPDX-License-Identifier: MIT
#pragma once

#include "holding/registration.h"
#include "model/edit/editplan.h"
#include "model/session/batch.h"

#include <QFuture>
#include <QPointer>
#include <QTimer>

namespace EtcdRegistry {

class Session;

/// One action of the user: the parts of it that have taken effect and are not undone yet.
struct UserAction
{
    QString obstacle{};                 ///< why it can't be undone, in sentences
    std::function<void()> undoAnswer{}; ///< of Session::answer()
    /// Precedes `undoAnswer`, if that was given for everyone.
    std::function<QFuture<Result<void>>()> undoShared{};
    QList<Instance> pending{};           ///< they leave when the countdown ends
    Consent consent = Consent::Ordinary; ///< given for `pending`
    QPointer<Batch> batch{};             ///< it is still being carried out
    QList<qint64> joined{};              ///< IDs of our registrations, like the next two
    QList<qint64> paused{};
    QList<qint64> resumed{};
    QList<Registration> left{};
    QStringList edits{}; ///< IDs in the EditLog

    // These only describe the parts above.
    QList<ServiceId> answered{};          ///< the services of `undoAnswer`, if they are known
    std::optional<Expectation> setting{}; ///< what `undoAnswer` takes back; none: an acceptance
    std::optional<Instance> movedFrom{};  ///< see UndoStack::move()

    bool isEmpty() const;
};

using UserActionPtr = std::shared_ptr<UserAction>;

/// What the user has changed in a session, in order. The code that makes a change records it here;
/// an undo is never recorded. An action stays the last one until it is undone or skipped. Owned by
/// SessionEdits, and used in the session's thread.
class UndoStack : public QObject
{
    Q_OBJECT
public:
    explicit UndoStack(Session &session);

    UserActionPtr add(UserAction action = {}); ///< the caller may fill in the result later
    void addStep(const EditStep &step);        ///< see Editor::applied()
    UserActionPtr last() const;                ///< null: there is nothing to undo
    void skip(const UserActionPtr &action);    ///< forgets it without undoing it
    QString refusal() const; ///< why the guards forbid undoing last(); empty: they don't
    /// Names last(): "Leave (3 instances)". A plain line; empty if there is nothing to name.
    QString lastTitle() const;

    /// Takes back last(). Ends with undone(), refused() or a request for confirmation.
    void undo();
    void undo(const UserActionPtr &action, Consent consent);

    /// Registers `service` and then deregisters our instance `from`, as one action. Returns the
    /// batch of the first half; the second follows its success, with leaveStarted(). The batch
    /// fails if the new key is taken.
    Batch *move(const Instance &from, const Service &service, Consent consent);

    /// Leaves after five seconds, because clients react at once. It restarts the countdown.
    void leaveSoon(const QList<Instance> &instances, Consent consent);
    QList<Instance> pendingLeaves() const;
    void holdCountdown(bool isHeld); ///< when it is released, it starts again
    void startPendingLeaves();
    void cancelPendingLeaves();

Q_SIGNALS:
    void changed();
    void pendingLeavesChanged();
    void leaveStarted(EtcdRegistry::Batch *batch, const QList<EtcdRegistry::Instance> &instances,
                      EtcdRegistry::Consent consent);
    void undone(const QString &message);
    /// Follows undone() for a move(), and the write that takes back a permanent entry's move.
    void movedBack(const EtcdRegistry::Instance &instance);
    void refused(const EtcdRegistry::UserActionPtr &action, const QString &reason);
    /// Ask, and call undo() again with Consent::Production. Needed in production, and wherever the
    /// undo could silence an alarm or deregister an instance of another client.
    void consentNeeded(const EtcdRegistry::UserActionPtr &action, const QString &question,
                       const EtcdRegistry::EditPlan &plan);
    /// Stored edits are undone through the Editor: confirm and apply SessionEdits::undoRequest().
    void planNeeded(const EtcdRegistry::UserActionPtr &action, const EtcdRegistry::Edit &edit);

private:
    QString registrationsTitle(const QList<qint64> &ids) const;
    QString editsTitle(const QStringList &ids) const;
    QString servicesTitle(const QList<ServiceId> &services) const;
    void undoAnswer(const UserActionPtr &action, Consent consent);
    void undoHeartbeats(const UserActionPtr &action);
    void undoJoin(const UserActionPtr &action, Consent consent);
    void undoLeave(const UserActionPtr &action, Consent consent);
    void undoEdits(const UserActionPtr &action);
    void follow(const UserActionPtr &action, Batch *batch, const std::function<void()> &next);
    void finish(const UserActionPtr &action, const QString &message);

    Session &m_session;
    QList<UserActionPtr> m_actions;
    UserActionPtr m_target; ///< what add() returns while this class itself calls the session
    bool m_isUndoing = false;
    bool m_isCountdownHeld = false;
    QTimer m_countdown;
};

} // namespace EtcdRegistry
