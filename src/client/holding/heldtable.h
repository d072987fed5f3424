// SPDX-License-Identifier: MIT
#pragma once

#include "holding/formerowners.h"
#include "holding/heartbeat.h"
#include "holding/registrationstate.h"

#include <QHash>

#include <map>
#include <memory>

namespace EtcdRegistry {

/// A registration that is held, and the heartbeat that keeps it alive.
struct HeldRegistration
{
    Registration registration;
    /// Shared by all registrations on one lease; null until the key is written for the first time.
    std::shared_ptr<Heartbeat> heartbeat;
    /// Set while a paused key moves to a lease of its own: the heartbeat on whose lease it may
    /// still be.
    std::shared_ptr<Heartbeat> former;
    /// A pause was requested in the state Joining, and begins when the key is written.
    bool isPausePending = false;
    FormerOwners formerOwners;

    /// Moves the registration to the state that follows this event (see registrationstate.h).
    /// Returns false, and changes nothing, if the event has no meaning in the current state.
    bool happen(RegistrationEvent what, Registration::Cause cause);
};

/// The registrations that are held, by id and by key. Code that changes one emits changed().
class HeldTable : public QObject
{
    Q_OBJECT
public:
    /// Precondition: no held registration has this key.
    Registration add(const Service &service, const QString &key, const QByteArray &document);
    /// Takes over a registration of another table. Precondition: as for add().
    HeldRegistration &insert(const Registration &registration);
    void erase(qint64 id);                 ///< without removed(): another table takes it over
    void forget(const QList<qint64> &ids); ///< no longer holds them, and emits removed()
    void clear();                          ///< without removed(): the client goes away

    /// Null if the registration is not held (any more). The pointer is valid until forget().
    HeldRegistration *find(qint64 id);
    HeldRegistration *find(const QString &key) { return m_byKey.value(key); }

    bool isEmpty() const { return m_held.empty(); }
    qsizetype size() const { return qsizetype(m_held.size()); }
    bool contains(qint64 id) const { return m_held.contains(id); }
    bool contains(const QString &key) const { return m_byKey.contains(key); }
    QList<Registration> registrations() const;
    std::optional<qint64> idOf(const QString &key) const;
    QList<qint64> ids() const;
    QList<qint64> idsOf(const QString &name) const; ///< all registrations of this service

Q_SIGNALS:
    void changed(const QList<EtcdRegistry::Registration> &registrations);
    void removed(qint64 id);

private:
    std::map<qint64, HeldRegistration> m_held;
    QHash<QString, HeldRegistration *> m_byKey;
};

} // namespace EtcdRegistry
