// SPDX-License-Identifier: MIT
// The members of Session that change the cluster, and the guards that they check.
#include "base/continuation.h"
#include "base/ready.h"
#include "layout/editrules.h"
#include "model/journal/journal.h"
#include "model/session/batch.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

namespace {

template <typename T>
Result<void> withoutValue(const Result<T> &result)
{
    return result ? Result<void>() : Result<void>(result.error());
}

} // namespace

void Session::setGuards(const Guards &guards)
{
    if (std::exchange(m_guards, guards) == guards)
        return;
    Q_EMIT guardsChanged();
    updateRegistrations();
}

bool Session::isReadOnly() const
{
    return connection().readOnly || m_guards.access == Guards::Access::ReadOnly;
}

QString Session::accessRefusal() const
{
    if (isReadOnly())
        return tr("This connection is read-only.");
    if (m_guards.access == Guards::Access::Undecided)
        return tr("Changes are blocked until it is known whether this cluster is saved as "
                  "production or read-only.");
    return {};
}

QString Session::writeRefusal(RegistryId registry) const
{
    const QString ofLayout =
        editRefusal(registry.isNull() ? RegistryId(Api::V3, connection().layout) : registry);
    return isReadOnly() || ofLayout.isEmpty() ? accessRefusal() : ofLayout;
}

Result<void> Session::checkWrite(RegistryId registry)
{
    Q_EMIT aboutToWrite();
    if (const QString refusal = writeRefusal(registry); !refusal.isEmpty())
        return Error{.code = Error::Code::InvalidArgument, .detail = refusal};
    return {};
}

void Session::toggleBeats(const QList<InstanceId> &ids)
{
    Q_EMIT aboutToWrite();
    if (isReadOnly())
        return;
    const bool isPaused = isAnyBeatPaused(ids);
    for (const InstanceId &each : ids) {
        if (const auto id = m_ours.constFind(each); id != m_ours.cend())
            isPaused ? m_registry.resume(*id) : m_registry.pause(*id);
    }
}

Batch *Session::join(QList<Service> services, RegistryId registry, Upkeep upkeep)
{
    const bool isOwn = registry.isNull() || registry == m_registries.own();
    if (!isOwn) {
        for (Service &service : services)
            assignRegistry(service, registry);
    }
    Registry &client = isOwn ? m_registry : m_registry.beside(connectionOf(registry));
    const auto step = [this, services, registry, upkeep, &client](int i) {
        if (const Result<void> allowed = checkWrite(registry); !allowed)
            return ready(allowed);
        if (upkeep == Upkeep::None)
            return client.write(services[i]) | then(this, &withoutValue<Registry::WrittenOnce>);
        return client.join(services[i]) | then(this, &withoutValue<Registration>);
    };
    return new Batch(int(services.size()), step, this);
}

Batch *Session::leave(const QList<Instance> &instances)
{
    const auto remove = [this](const Instance &instance) {
        if (const Result<void> allowed = checkWrite(instance.registry); !allowed)
            return ready(allowed);
        QMetaObject::invokeMethod(
            m_journal, [journal = m_journal, id = instance.id()] { journal->expectLeave(id); });
        return m_registry.remove(instance) | then(this, &withoutValue<bool>);
    };
    const auto step = [this, instances, remove](int i) {
        QList<Instance> others = i == 0 ? instances : QList<Instance>();
        others.removeIf([this](const Instance &each) {
            return m_ours.contains(each.id()) || !writeRefusal(each.registry).isEmpty();
        });
        if (others.isEmpty())
            return remove(instances[i]);
        return m_edits->editor().recordDeletes(others)
               | then(this, [this, remove, first = instances[i]](const Result<void> &stored) {
                     if (!stored)
                         Q_EMIT cannotUndo(stored.error().message());
                     return remove(first);
                 });
    };
    return new Batch(int(instances.size()), step, this);
}

void Session::leaveAll()
{
    Q_EMIT leaving();
    Q_EMIT aboutToWrite();
    if (isReadOnly())
        return QTimer::singleShot(0, this, &Session::leftAll);
    m_registry.shutDownFully() | then(this, [this](const QList<Registration> &notLeft) {
        if (notLeft.isEmpty()) {
            Q_EMIT leftAll();
            return;
        }
        QStringList names;
        for (const Registration &registration : notLeft)
            names.append(registration.service.name);
        names.removeDuplicates();
        const std::optional<Error> &error = notLeft.first().lastError;
        Q_EMIT leavingFailed(
            tr("Could not deregister %1. %2 Remaining registrations will expire after their TTL.")
                .arg(names.join(tr(", ")),
                     error ? error->message() : tr("The request timed out.")));
    });
}

} // namespace EtcdRegistry
