// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/selection.h"
#include "model/session/sessionteam.h"

#include <QObject>

class QWidget;

namespace EtcdRegistry {

class Session;

/// The three answers about services, taking back shared ones, and the monitoring setting. Nothing
/// changes before the user has confirmed it in a dialog. The session must outlive it.
class Answers : public QObject
{
    Q_OBJECT
public:
    enum class Kind : quint8 { Accept, Optional, Required, Withdraw, Monitoring };

    Answers(Session &session, QWidget *parent); ///< its dialogs belong to `parent`

    /// Why the answer can't be given, for the user; empty: it can.
    QString refusal(Kind kind, const Selection &selection) const;
    bool hasSharedAnswer(const Selection &selection) const;
    void give(Kind kind, const Selection &selection);

Q_SIGNALS:
    void done(const QString &message);

private:
    QList<const ServiceCounts *> verdictsOf(const Selection &selection) const;
    QString namesOf(const QList<ServiceId> &services) const;
    void accept(const Selection &selection);
    void withdraw(const Selection &selection);
    void changeMonitoring(Kind kind, const Selection &selection);

    /// The dialog closes if that succeeds, and else shows why not.
    template <typename Dialog>
    void share(Dialog *dialog, const SessionTeam::Request &request, const QString &success);

    Session &m_session;
    QWidget *m_window;
};

} // namespace EtcdRegistry
