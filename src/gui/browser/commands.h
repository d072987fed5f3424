// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "layout/service.h"
#include "model/edit/writeguard.h"
#include "model/items/instanceexport.h"
#include "model/rows/row.h"

#include <QObject>

#include <functional>

class QWidget;

namespace EtcdRegistry {

struct Error;
class Batch;
class EditCommands;
class JoinDialog;
class NoticeBar;
struct CopyFormat;
class Session;
class Settings;
class UndoStack;

/// Joins, leaves and copies instances of a session. Opens the dialogs that this takes,
/// and shows its errors.
class Commands : public QObject
{
    Q_OBJECT
public:
    /// `notice` shows errors for which no dialog is open.
    Commands(Session &session, const Settings &settings, NoticeBar *notice, QWidget *window);

    void setDefaultHostname(const QString &hostname) { m_hostname = hostname; } ///< for join()
    EditCommands *edits() const { return m_edits; }

    /// `place` has the name and namespace to start from. The host and fields are those of the
    /// user's last registration there.
    void join(const Service &place, RegistryId registry = {});
    void joinLike(const Instance &instance); ///< on a free port
    /// Whether one of them has only a part of its document. A notice then says so.
    bool refuseStripped(const QList<Instance> &instances);
    void copyAs(const CopyFormat &format, const QList<Row> &rows); ///< to the clipboard
    void openUrls(const QList<Row> &rows);                         ///< in a browser: see webUrls()
    /// Asks first, unless the settings say no. `groupName`, `hiddenInstances`: see Selection.
    void leave(const QList<Instance> &instances, const QString &groupName = {},
               int hiddenInstances = 0, bool asksAlways = false);
    /// Writes the table to a file that the user chooses. `name`: see exportName().
    void exportTable(const InstanceTable &table, const QString &name);
    void exportTo(const QString &path, const InstanceTable &table); ///< returns at once

    /// Whether keys of others are still to be deleted, or are being deleted.
    bool isLeaving() const;
    /// Calls `next` once that is over: the user chooses whether they are deleted first, or kept.
    void whenLeft(const std::function<void()> &next);

Q_SIGNALS:
    void done(const QString &message);                   ///< something without a dialog has worked
    void joined(const EtcdRegistry::Instance &instance); ///< the last one that the user joined
    void leavingEnded(bool isDone);                      ///< false: not all could be deleted

private:
    JoinDialog *makeJoinDialog(Service prefilled, RegistryId registry, int port);
    void confirmJoin(JoinDialog *dialog, RegistryId registry, const QList<Service> &services,
                     bool takeOver);
    void join(JoinDialog *dialog, RegistryId registry, const QList<Service> &services,
              bool takeOver);
    void taken(JoinDialog *dialog, RegistryId registry, const Service &service, const Error &error);
    void startLeave(const QList<Instance> &selected, const QString &groupName, int hiddenInstances,
                    bool asksAlways);
    void showCountdown();
    void followLeave(Batch *batch, const QList<Instance> &instances, Consent consent);
    void keepTheRest();
    void holdDeletions(bool isHeld);
    void ask(const QString &title, const QString &question, const QString &details,
             const std::function<void()> &open);

    Session &m_session;
    const Settings &m_settings;
    UndoStack &m_stack;
    QString m_hostname;
    QList<Instance> m_joined; ///< the last one of each service, oldest first; they may have left
    NoticeBar *m_notice;
    QWidget *m_window;
    NoticeBar *m_undo; ///< of its own, so that no other notice takes the button away
    EditCommands *m_edits;
    QList<Batch *> m_leaving;
    Workers m_workers;
};

} // namespace EtcdRegistry
