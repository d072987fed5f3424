// SPDX-License-Identifier: MIT
#pragma once

#include "registry.h"
#include "scenario/scenario.h"

namespace EtcdRegistry {

/// What has become of a scenario's instances since it began.
struct ScenarioReport
{
    int instances = 0;
    int joined = 0; ///< instances that joined, whether or not they are still held
    int crashes = 0;
    int pauses = 0;
    int flaps = 0; ///< times that an instance left and joined again
    int away = 0;  ///< instances that have left just now and will join again
    int changes = 0;
    int leaves = 0;   ///< by leaveAfter
    int failures = 0; ///< operations that failed
    int skipped = 0;  ///< instances whose key is left to another owner

    QString text() const; ///< for people: "3 of 3 joined; crashes: 1, flaps: 12"

    bool operator==(const ScenarioReport &) const = default;
};

/// Plays one instance of a scenario: joins it and makes it behave as planned, until it has crashed
/// or left, or something else in this program has left it. The destructor keeps a registration that
/// has joined; one that is still joining is left afterwards.
class ScenarioInstance : public QObject
{
    Q_OBJECT
public:
    /// Counts in the report what happens. The report and the registry must outlive this object.
    ScenarioInstance(Registry &registry, const Service &service,
                     const Scenario::Behaviour &behaviour, ScenarioReport &report,
                     QObject *parent = nullptr);

    void begin();                                ///< joins it in time; begun() follows
    qint64 registration() const { return m_id; } ///< 0: it is away, or could not be joined
    void takeOver(const Result<Registration> &registration);

Q_SIGNALS:
    void begun(); ///< the first attempt to join has succeeded or failed
    void reported();
    /// Its key has another owner. Pass the result of a later join to takeOver().
    void skipped(const EtcdRegistry::Registration &registration);
    void failed(const EtcdRegistry::Error &error);

private:
    using Duration = std::chrono::milliseconds;
    void after(Duration time, void (ScenarioInstance::*what)());
    void count(int &what);
    void fail(const Error &error);
    void expect(QFuture<Result<void>> future, int *counted = nullptr);
    void join();
    void joined(const Result<Registration> &registration);
    void behave();
    void end();
    void crash();
    void leave();
    void pause();
    void resume();
    void flap();
    void returns();
    void change();

    Registry &m_registry;
    Service m_service;
    const Scenario::Behaviour m_behaviour;
    ScenarioReport &m_report;
    qint64 m_id = 0;
    int m_changes = 0;
    bool m_begun = false;
    bool m_hasJoined = false;
    bool m_joining = false;
    bool m_away = false;
    bool m_over = false;
};

} // namespace EtcdRegistry
