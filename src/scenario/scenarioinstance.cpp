// SPDX-License-Identifier: MIT
#include "scenario/scenarioinstance.h"

#include "base/continuation.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QPointer>
#include <QTimer>

#include <utility>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct ScenarioReportText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ScenarioReport)
};

} // namespace

QString ScenarioReport::text() const
{
    QStringList counts;
    for (const auto &[count, what] :
         {std::pair(crashes, ScenarioReportText::tr("crashes: %1")),
          std::pair(pauses, ScenarioReportText::tr("pauses: %1")),
          std::pair(flaps, ScenarioReportText::tr("flaps: %1")),
          std::pair(changes, ScenarioReportText::tr("changes: %1")),
          std::pair(leaves, ScenarioReportText::tr("graceful shutdowns: %1")),
          std::pair(skipped, ScenarioReportText::tr("left to another owner: %1")),
          std::pair(failures, ScenarioReportText::tr("failures: %1"))}) {
        if (count > 0)
            counts += what.arg(count);
    }
    const QString begin = ScenarioReportText::tr("%1 of %2 joined").arg(joined).arg(instances);
    return counts.isEmpty() ? begin : begin + u"; "_s + counts.join(u", "_s);
}

ScenarioInstance::ScenarioInstance(Registry &registry, const Service &service,
                                   const Scenario::Behaviour &behaviour, ScenarioReport &report,
                                   QObject *parent)
    : QObject(parent)
    , m_registry(registry)
    , m_service(service)
    , m_behaviour(behaviour)
    , m_report(report)
{}

void ScenarioInstance::after(Duration time, void (ScenarioInstance::*what)())
{
    QTimer::singleShot(time, Qt::PreciseTimer, this, [this, what] {
        if (!m_over)
            (this->*what)();
    });
}

void ScenarioInstance::count(int &what)
{
    ++what;
    Q_EMIT reported();
}

void ScenarioInstance::fail(const Error &error)
{
    Q_EMIT failed(error);
    count(m_report.failures);
}

// The registry is the context of each | then(), as this object may be deleted before the answer.

void ScenarioInstance::expect(QFuture<Result<void>> future, int *counted)
{
    future | then(&m_registry, [self = QPointer(this), counted](const Result<void> &done) {
        if (!self)
            return;
        if (!done
            && (done.error().code == Error::Code::NotFound
                || done.error().code == Error::Code::Taken))
            self->end(); // something else in this program has left it, or it has another owner
        else if (!done)
            self->fail(done.error());
        else if (counted)
            self->count(*counted);
    });
}

void ScenarioInstance::begin()
{
    if (m_behaviour.joinAfter)
        after(*m_behaviour.joinAfter, &ScenarioInstance::join);
    else
        join();
}

void ScenarioInstance::join()
{
    m_joining = true;
    m_registry.join(m_service)
        | then(&m_registry, [self = QPointer(this),
                             registry = &m_registry](const Result<Registration> &registration) {
              if (self && !self->m_over)
                  self->joined(registration);
              else if (registration) // it joined too late
                  registry->leave(registration->id);
          });
}

void ScenarioInstance::joined(const Result<Registration> &registration)
{
    m_joining = registration && !registration->isHeld();
    if (!registration) {
        fail(registration.error());
    } else if (m_joining) {
        Q_EMIT skipped(*registration);
        count(m_report.skipped);
    } else {
        m_id = registration->id;
        const bool first = !std::exchange(m_hasJoined, true);
        if (first)
            behave();
        count(first ? m_report.joined : m_report.flaps);
    }
    if (!std::exchange(m_begun, true))
        Q_EMIT begun();
}

void ScenarioInstance::takeOver(const Result<Registration> &registration)
{
    --m_report.skipped;
    if (!m_over)
        joined(registration);
    else if (registration)
        m_registry.leave(registration->id);
}

void ScenarioInstance::behave()
{
    if (m_behaviour.crashAfter)
        after(*m_behaviour.crashAfter, &ScenarioInstance::crash);
    if (m_behaviour.leaveAfter)
        after(*m_behaviour.leaveAfter, &ScenarioInstance::leave);
    if (m_behaviour.pause)
        after(m_behaviour.pause->after, &ScenarioInstance::pause);
    if (m_behaviour.flap)
        after(m_behaviour.flap->every, &ScenarioInstance::flap);
    if (m_behaviour.change)
        after(m_behaviour.change->every, &ScenarioInstance::change);
}

// ---- how it ends

void ScenarioInstance::end()
{
    m_over = true;
    m_report.away -= std::exchange(m_away, false);
    Q_EMIT reported();
}

void ScenarioInstance::crash()
{
    m_registry.pause(m_id);
    ++m_report.crashes;
    end();
}

void ScenarioInstance::leave()
{
    expect(m_registry.leave(std::exchange(m_id, 0)));
    ++m_report.leaves;
    end();
}

// ---- what may happen before

void ScenarioInstance::pause()
{
    m_registry.pause(m_id);
    count(m_report.pauses);
    after(m_behaviour.pause->length, &ScenarioInstance::resume);
}

void ScenarioInstance::resume()
{
    m_registry.resume(m_id);
}

void ScenarioInstance::flap()
{
    after(m_behaviour.flap->every, &ScenarioInstance::flap);
    if (m_id == 0) {
        if (!m_away && !m_joining) // the last attempt to join has failed
            join();
        return;
    }
    m_away = true;
    count(m_report.away);
    // The registry refuses to join a key that it is still leaving.
    const QDeadlineTimer due(m_behaviour.flap->length, Qt::PreciseTimer);
    const auto scheduleReturn = [self = QPointer(this), due](const Result<void> &left) {
        if (self)
            self->after(Duration(due.remainingTime()), &ScenarioInstance::returns);
        return left;
    };
    expect(m_registry.leave(std::exchange(m_id, 0)) | then(&m_registry, scheduleReturn));
}

void ScenarioInstance::returns()
{
    m_report.away -= std::exchange(m_away, false);
    join();
}

void ScenarioInstance::change()
{
    after(m_behaviour.change->every, &ScenarioInstance::change);
    if (m_id == 0)
        return;
    m_service.document = m_behaviour.change->applied(m_service.document, ++m_changes);
    expect(m_registry.change(m_id, m_service.document), &m_report.changes);
}

} // namespace EtcdRegistry
