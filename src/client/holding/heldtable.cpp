// SPDX-License-Identifier: MIT
#include "holding/heldtable.h"

#include "base/log.h"
#include "holding/registrationtexts.h"

#include <atomic>

namespace EtcdRegistry {

bool HeldRegistration::happen(RegistrationEvent what, Registration::Cause cause)
{
    const auto next = stateAfter(registration.state, what);
    if (!next)
        return false;
    registration.cause = cause;
    if (*next != registration.state) {
        qCDebug(logRegistry) << registration.key << "from" << int(registration.state) << "to"
                             << int(*next) << causeText(registration);
    }
    registration.state = *next;
    return true;
}

Registration HeldTable::add(const Service &service, const QString &key, const QByteArray &document)
{
    static std::atomic<qint64> lastId = 0; // of all tables: a window may show several registries
    return insert({.id = ++lastId, .service = service, .key = key, .document = document})
        .registration;
}

HeldRegistration &HeldTable::insert(const Registration &registration)
{
    HeldRegistration &added = m_held[registration.id];
    added.registration = registration;
    m_byKey.insert(registration.key, &added);
    return added;
}

void HeldTable::erase(qint64 id)
{
    m_byKey.remove(find(id)->registration.key);
    m_held.erase(id);
}

void HeldTable::forget(const QList<qint64> &ids)
{
    for (const qint64 id : ids) {
        if (!contains(id))
            continue;
        erase(id);
        Q_EMIT removed(id);
    }
}

void HeldTable::clear()
{
    m_held.clear();
    m_byKey.clear();
}

HeldRegistration *HeldTable::find(qint64 id)
{
    const auto found = m_held.find(id);
    return found == m_held.end() ? nullptr : &found->second;
}

QList<Registration> HeldTable::registrations() const
{
    QList<Registration> all;
    for (const auto &[id, held] : m_held)
        all.append(held.registration);
    return all;
}

std::optional<qint64> HeldTable::idOf(const QString &key) const
{
    const HeldRegistration *known = m_byKey.value(key);
    return known ? std::optional(known->registration.id) : std::nullopt;
}

QList<qint64> HeldTable::ids() const
{
    QList<qint64> ids;
    for (const auto &[id, held] : m_held)
        ids.append(id);
    return ids;
}

QList<qint64> HeldTable::idsOf(const QString &name) const
{
    QList<qint64> ids;
    for (const auto &[id, held] : m_held) {
        if (held.registration.service.name == name)
            ids.append(id);
    }
    return ids;
}

} // namespace EtcdRegistry
