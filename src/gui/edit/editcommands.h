// SPDX-License-Identifier: MIT
#pragma once

#include "model/session/undostack.h"

#include <QObject>

namespace EtcdRegistry {

class InspectDialog;
class NoticeBar;
class PlanDialog;
class Session;
struct Service;

/// Opens the dialogs that inspect, edit, weight, drain and restore instances of a session,
/// and reports what becomes of the changes.
class EditCommands : public QObject
{
    Q_OBJECT
public:
    /// The dialogs are children of `window`. The session must outlive them.
    EditCommands(Session &session, NoticeBar *notice, QWidget *window);
    ~EditCommands() override; ///< deletes its Inspect windows

    /// One window for all of them. If one shows exactly these already, it is raised.
    void inspect(const Rows &rows);
    InspectDialog *unsavedEdit() const; ///< null: closing the session would lose nothing typed

    /// Edit takes only the first instance. `groupName`, `hiddenInstances`: see Selection.
    void run(Edit::Action action, const QList<Instance> &instances, const QString &groupName = {},
             int hiddenInstances = 0);
    /// The menu entry for undoLast(), with its mnemonic. `session` is null without a connection.
    static QString undoText(const Session *session);
    void undoLast();
    PlanDialog *undo(const Edit &edit);

Q_SIGNALS:
    void done(const QString &message);
    void moved(const EtcdRegistry::Instance &instance); ///< at its new address
    void opened(EtcdRegistry::InspectDialog *dialog);

private:
    InspectDialog *dialogFor(const Rows &rows);
    void edit(const Instance &instance);
    void startEditing(InspectDialog *dialog, const Instance &instance);
    void save(InspectDialog *dialog, const std::shared_ptr<Instance> &seen,
              const QByteArray &value);
    void move(InspectDialog *dialog, const Instance &from, const Service &service, Consent consent);
    void finishMove(InspectDialog *dialog, const Instance &to);
    void showResult(InspectDialog *dialog, const EditPlan &result,
                    const std::shared_ptr<Instance> &seen, const QByteArray &value);
    PlanDialog *confirm(const EditRequest &request, const QString &question);
    void undoEdits(const UserActionPtr &action, const Edit &edit);
    void explain(const UserActionPtr &action, const QString &reason);
    void report(Edit::Action action, const EditPlan &result);
    void warn(const QString &message);

    Session &m_session;
    NoticeBar *m_notice;
    QWidget *m_window;
    QList<QPointer<InspectDialog>> m_dialogs;
};

} // namespace EtcdRegistry
