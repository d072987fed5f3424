// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/selection.h"

#include <QObject>

class QWidget;

namespace EtcdRegistry {

class Session;

/// The three answers about services, for the Problems view and the Edit menu. An answer that would
/// end an alarm or remove a minimum is confirmed first. The session must outlive it.
class Answers : public QObject
{
    Q_OBJECT
public:
    enum class Kind : quint8 { Accept, Optional, Required };

    Answers(Session &session, QWidget *parent); ///< its dialogs belong to `parent`

    /// Why the answer can't be given, for the user; empty: it can.
    QString refusal(Kind kind, const Selection &selection) const;
    void give(Kind kind, const Selection &selection);

Q_SIGNALS:
    void done(const QString &message);

private:
    QList<const ServiceCounts *> verdictsOf(const Selection &selection) const;
    void askForMinimum(const QList<ServiceId> &services, int initial);

    Session &m_session;
    QWidget *m_window;
};

} // namespace EtcdRegistry
