// SPDX-License-Identifier: MIT
#include "scenario/scenariorunner.h"

#include <algorithm>

namespace EtcdRegistry {

ScenarioRunner::ScenarioRunner(Registry &registry, const Scenario &scenario, OwnedKeys ownedKeys,
                               QObject *parent)
    : QObject(parent)
    , m_registry(registry)
{
    for (const Scenario::Group &group : scenario.groups) {
        for (Service service : group.services(registry.connection())) {
            service.restores = service.isSimulated = ownedKeys == OwnedKeys::Skip;
            if (ownedKeys == OwnedKeys::TakeOver)
                service.whenThere = WhenThere::TakeOver;
            auto instance =
                std::make_unique<ScenarioInstance>(registry, service, group.behaviour, m_report);
            connect(instance.get(), &ScenarioInstance::reported, this, &ScenarioRunner::reported);
            connect(instance.get(), &ScenarioInstance::failed, this, &ScenarioRunner::failed);
            connect(instance.get(), &ScenarioInstance::begun, this, [this] {
                if (--m_pending == 0)
                    Q_EMIT begun();
            });
            connect(instance.get(), &ScenarioInstance::skipped, this,
                    [this, waiting = instance.get()](const Registration &registration) {
                        m_standby->add(registration,
                                       std::bind_front(&ScenarioInstance::takeOver, waiting));
                        Q_EMIT skipped(*registration.found);
                    });
            m_instances.push_back(std::move(instance));
        }
    }
    m_report.instances = m_pending = int(m_instances.size());
}

void ScenarioRunner::start()
{
    for (const auto &instance : m_instances)
        instance->begin();
}

void ScenarioRunner::halt()
{
    m_standby.reset();
    m_instances.clear();
    m_report.away = 0;
}

QFuture<Result<void>> ScenarioRunner::stop()
{
    const QSet<qint64> held = ids();
    halt();
    return m_registry.leave(held.values());
}

int ScenarioRunner::alive() const
{
    const QSet<qint64> ours = ids();
    const QList<Registration> all = m_registry.registrations();
    return int(std::ranges::count_if(all, [&ours](const Registration &each) {
        return each.state == Registration::State::Alive && ours.contains(each.id);
    }));
}

QSet<qint64> ScenarioRunner::ids() const
{
    QSet<qint64> ids;
    for (const auto &instance : m_instances)
        ids.insert(instance->registration());
    return ids;
}

} // namespace EtcdRegistry
