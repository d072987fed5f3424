// SPDX-License-Identifier: MIT
#include "demo/recording.h"

#include "demo/demosession.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Behaviour = Scenario::Behaviour;
using Duration = Behaviour::Duration;

static const QString putRight = u"put-right"_s; // the mark of DemoSession::putRight()

// ---- recording

DemoRecorder::DemoRecorder(DemoSession &demo, Registry &registry, QObject *parent)
    : QObject(parent)
    , m_registry(registry)
{
    const QList<Registration> held = registry.registrations();
    for (const Registration &registration : held)
        m_seen.insert({registration.id, {registration, Duration(0)}});
    m_clock.start();
    connect(&demo, &DemoSession::performed, this, &DemoRecorder::mark);
    connect(&demo, &DemoSession::righting, this, [this] { mark(putRight); });
    connect(&registry, &Registry::registrationsChanged, this,
            [this](const QList<Registration> &changed) {
                for (const Registration &registration : changed)
                    see(registration);
            });
}

void DemoRecorder::mark(const QString &effect)
{
    m_marks.append({std::max(now(), Scenario::shortestTime), effect});
}

void DemoRecorder::see(const Registration &registration)
{
    using State = Registration::State;
    Seen &seen = m_seen.try_emplace(registration.id, Seen{registration, now()}).first->second;
    const bool isPaused = registration.state == State::Paused;
    if (isPaused && !seen.paused)
        seen.paused = now();
    if (!isPaused && seen.paused && !seen.resumed)
        seen.resumed = now();
    if ((registration.state == State::Leaving || !registration.isHeld()) && !seen.left)
        seen.left = now();
}

Scenario DemoRecorder::recorded() const
{
    const auto between = [](Duration from, Duration to) {
        return std::max(to - from, Scenario::shortestTime);
    };
    Scenario scenario{.marks = m_marks};
    for (const auto &[id, seen] : m_seen) {
        Scenario::Group group =
            Scenario::of({seen.registration}, m_registry.connection()).groups.first();
        Behaviour &behaviour = group.behaviour;
        if (seen.joined >= Scenario::shortestTime)
            behaviour.joinAfter = seen.joined;
        if (seen.left)
            behaviour.leaveAfter = between(seen.joined, *seen.left);
        if (seen.resumed)
            behaviour.pause = {between(seen.joined, *seen.paused),
                               between(*seen.paused, *seen.resumed)};
        else if (seen.paused)
            behaviour.crashAfter = between(seen.joined, *seen.paused);
        scenario.groups.append(group);
    }
    return scenario;
}

// ---- playing

static Scenario faster(Scenario scenario, int pace)
{
    const auto hurry = [pace](std::optional<Duration> &time) {
        if (time)
            *time /= pace;
    };
    for (Scenario::Group &group : scenario.groups) {
        Behaviour &behaviour = group.behaviour;
        hurry(behaviour.joinAfter);
        hurry(behaviour.crashAfter);
        hurry(behaviour.leaveAfter);
        if (auto &pause = behaviour.pause)
            pause = {pause->after / pace, pause->length / pace};
        if (auto &flap = behaviour.flap)
            flap = {flap->every / pace, flap->length / pace};
        if (behaviour.change)
            behaviour.change->every /= pace;
    }
    for (Scenario::Mark &mark : scenario.marks)
        mark.after /= pace;
    return scenario;
}

/// When it has done what it does once, counted from the beginning.
static Duration endOf(const Behaviour &behaviour)
{
    constexpr Duration never(0);
    const auto &pause = behaviour.pause;
    return behaviour.joinAfter.value_or(never)
           + std::max({behaviour.crashAfter.value_or(never), behaviour.leaveAfter.value_or(never),
                       pause ? pause->after + pause->length : never});
}

DemoPlayer::DemoPlayer(DemoSession &demo, Registry &registry, QObject *parent)
    : QObject(parent)
    , m_demo(demo)
    , m_registry(registry)
{}

QStringList DemoPlayer::effects(const DemoSession &demo)
{
    QStringList ids{putRight};
    const QList<DemoEffect> effects = demo.effects();
    for (const DemoEffect &effect : effects)
        ids.append(effect.id);
    return ids;
}

void DemoPlayer::play(const Scenario &recording, int pace)
{
    if (m_runner)
        m_runner->stop();
    m_runner.reset();
    m_recording = faster(recording, pace);
    std::ranges::stable_sort(m_recording.marks, {}, &Scenario::Mark::after);
    m_next = 0;
    restore(&DemoPlayer::begin);
}

void DemoPlayer::restore(void (DemoPlayer::*next)())
{
    m_goesOn = std::make_unique<QObject>();
    connect(&m_demo, &DemoSession::righted, m_goesOn.get(), [this, next] {
        m_goesOn = std::make_unique<QObject>();
        (this->*next)();
    });
    connect(&m_demo, &DemoSession::noted, m_goesOn.get(), [this] { end(); });
    m_demo.putRight();
}

void DemoPlayer::begin()
{
    m_clock.start();
    m_runner = std::make_unique<ScenarioRunner>(m_registry, m_recording,
                                                ScenarioRunner::OwnedKeys::TakeOver);
    m_runner->start();
    performNext();
}

/// Each mark counts from the one before it, as restoring the first state may take longer than it
/// did.
void DemoPlayer::performNext()
{
    if (m_next == m_recording.marks.size()) {
        Duration last(0);
        for (const Scenario::Group &group : std::as_const(m_recording.groups))
            last = std::max(last, endOf(group.behaviour));
        QTimer::singleShot(std::max(last - Duration(m_clock.elapsed()), Duration(0)),
                           m_goesOn.get(), [this] { end(); });
        return;
    }
    const Scenario::Mark mark = m_recording.marks[m_next];
    const Duration before = m_next > 0 ? m_recording.marks[m_next - 1].after : Duration(0);
    ++m_next;
    QTimer::singleShot(mark.after - before, Qt::PreciseTimer, m_goesOn.get(),
                       [this, effect = mark.effect] {
                           if (effect == putRight)
                               return restore(&DemoPlayer::performNext);
                           m_demo.perform(effect);
                           performNext();
                       });
}

void DemoPlayer::end()
{
    m_goesOn.reset();
    Q_EMIT finished();
}

void DemoPlayer::stop()
{
    if (m_runner)
        m_runner->stop();
    m_runner.reset();
    end();
}

} // namespace EtcdRegistry
