// SPDX-License-Identifier: MIT
// The members of RegistryModel that track our own registrations.
#include "layout/layouts.h"
#include "model/session/registrylist.h"
#include "model/session/registrymodel.h"

#include <algorithm>

namespace EtcdRegistry {

void RegistryModel::connectClient()
{
    m_registrationsTimer.setSingleShot(true);
    // Many change at once when their lease is renewed.
    m_registrationsTimer.setInterval(std::chrono::milliseconds(50));
    connect(&m_registrationsTimer, &QTimer::timeout, this, &RegistryModel::updateRegistrations);
    connect(&m_writeGuard, &WriteGuard::changed, this, &RegistryModel::updateRegistrations);
    const auto updateSoon = [this] {
        if (!m_registrationsTimer.isActive())
            m_registrationsTimer.start();
    };
    connect(&m_client, &Registry::registrationRemoved, this, updateSoon);
    connect(&m_client, &Registry::registrationsChanged, this, updateSoon);
    connect(&m_client, &Registry::registrationsChanged, this,
            [this](const QList<Registration> &changed) {
                const QList<Registration> ours = withRegistries(changed);
                // Not left to the timer: a row offers its actions as soon as it is claimed.
                for (const Registration &each : ours) {
                    if (each.state == Registration::State::Joining)
                        m_registered.insert(idOf(each));
                    else if (each.state == Registration::State::Failed)
                        m_registered.remove(idOf(each));
                }
                Q_EMIT registrationStatesChanged(ours);
            });
    connect(&m_client, &Registry::leftAgain, this, [this](const Registration &registration) {
        Q_EMIT leftAgain(withRegistries({registration}).constFirst());
    });
}

void RegistryModel::updateRegistrations()
{
    m_registered.clear();
    const QList<Registration> all = registrations();
    for (const Registration &each : all) {
        m_registered.insert(idOf(each));
        if (m_writeGuard.isReadOnly() && each.state != Registration::State::Paused)
            m_client.pause(each.id);
    }
    Q_EMIT registrationsChanged(all);
}

RegistryId RegistryModel::registryOf(const Service &service) const
{
    if (service.api && !service.layout.isEmpty())
        return layoutOf(RegistryId(*service.api, service.layout, service.root)).id(*service.api);
    const ConnectionString its = connectionFor(service, m_client.connection());
    return layoutOf(its).id(its.api.value_or(m_registries.own().api()));
}

QList<Registration> RegistryModel::withRegistries(QList<Registration> registrations) const
{
    for (Registration &each : registrations)
        assignRegistry(each.service, registryOf(each.service));
    return registrations;
}

QList<Registration> RegistryModel::registrations() const
{
    return withRegistries(m_client.registrations());
}

bool RegistryModel::isAnyBeatPaused(const QList<InstanceId> &ids) const
{
    if (ids.isEmpty()) // the usual case, and there may be thousands of registrations
        return false;
    const QSet<InstanceId> wanted(ids.begin(), ids.end());
    return std::ranges::any_of(registrations(), [&](const Registration &each) {
        return each.state == Registration::State::Paused && wanted.contains(idOf(each));
    });
}

Instance RegistryModel::instanceOf(const Registration &registration) const
{
    const Entry entry{.key = registration.key,
                      .value = registration.document,
                      .createRevision = registration.createRevision,
                      .lease = registration.lease,
                      .hasTtl = true};
    const RegistryId registry = registryOf(registration.service);
    return layoutOf(registry).decode(entry, registry.api(), Instance::Clock::now());
}

} // namespace EtcdRegistry
