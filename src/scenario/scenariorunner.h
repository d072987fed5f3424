// SPDX-License-Identifier: MIT
#pragma once

#include "scenario/scenarioinstance.h"
#include "scenario/standby.h"

#include <vector>

namespace EtcdRegistry {

/// Plays a scenario on a registry: joins all instances and makes them behave as planned. They are
/// registrations of the registry like any others. Lives in the thread of the registry, which must
/// outlive it. The destructor leaves none of the registrations: call stop() first.
class ScenarioRunner : public QObject
{
    Q_OBJECT
public:
    /// What to do if a key has another owner. Only the demo takes it, to stage a write conflict.
    enum class OwnedKeys { Skip, TakeOver };

    ScenarioRunner(Registry &registry, const Scenario &scenario,
                   OwnedKeys ownedKeys = OwnedKeys::Skip, QObject *parent = nullptr);

    void start();
    /// Stops playing; registrations are still held.
    void halt();
    /// Stops playing and leaves all registrations of the scenario. Returns the first error, if any.
    QFuture<Result<void>> stop();

    const ScenarioReport &report() const { return m_report; }
    int alive() const; ///< number of instances that are alive at this moment

Q_SIGNALS:
    void begun();    ///< each instance has joined, or could not
    void reported(); ///< the report has changed; often
    void failed(const EtcdRegistry::Error &error);
    void skipped(const EtcdRegistry::Instance &found); ///< see Service::restores

private:
    QSet<qint64> ids() const;

    Registry &m_registry;
    ScenarioReport m_report;
    std::vector<std::unique_ptr<ScenarioInstance>> m_instances;
    std::optional<Standby> m_standby{std::in_place, m_registry}; ///< until halt()
    int m_pending = 0;                                           ///< instances that have not begun
};

} // namespace EtcdRegistry
