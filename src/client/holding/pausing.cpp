// SPDX-License-Identifier: MIT
#include "holding/pausing.h"

#include "base/continuation.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

using Cause = Registration::Cause;

static bool isMoving(const HeldRegistration *held, const std::shared_ptr<Heartbeat> &to)
{
    return held && held->heartbeat == to && held->former;
}

Pausing::Pausing(Connection &connection, HeldTable &table, KeepAlive &keepAlive)
    : m_connection(connection)
    , m_table(table)
    , m_keepAlive(keepAlive)
{}

void Pausing::pause(qint64 id)
{
    HeldRegistration *held = m_table.find(id);
    if (!held)
        return;
    // A watch can show the key before the write's response arrives, so users do get here.
    held->isPausePending = held->registration.state == Registration::State::Joining;
    if (!held->happen(RegistrationEvent::Pause, Cause::Asked))
        return;
    stopBeats(*held);
    Q_EMIT m_table.changed({held->registration});
}

void Pausing::applyPendingPause(qint64 id)
{
    if (const HeldRegistration *held = m_table.find(id); held && held->isPausePending)
        pause(id);
}

void Pausing::stopBeats(HeldRegistration &held)
{
    const qint64 id = held.registration.id;
    const QString &key = held.registration.key;
    const std::shared_ptr<Heartbeat> before = held.heartbeat;
    if (!m_keepAlive.isShared(before)) {
        before->setPaused(true);
        m_keepAlive.end(*before);
        return;
    }
    // A write that the move overtook would put the key on the shared lease again.
    if (const QList<QFuture<void>> writes = before->writesUnderWay(key); !writes.isEmpty()) {
        whenAll(writes, this) | then(this, [this, id] {
            HeldRegistration *waiting = m_table.find(id);
            if (waiting && waiting->registration.state == Registration::State::Paused)
                stopBeats(*waiting);
        });
        return;
    }
    const Kept kept = before->kept(key);
    const bool isWithheld = before->isWithheld(key);
    m_keepAlive.release(held);
    held.former = before;
    held.heartbeat = m_keepAlive.newHeartbeat(held.registration.service);
    held.heartbeat->setPaused(true);
    if (isWithheld)
        held.heartbeat->withhold(key);
    moveAway(id, held.heartbeat->hold(key, kept));
}

/// Waits until the key is put on its own lease, and tries that again until it succeeds: on the
/// shared lease the key would live as long as the others.
void Pausing::moveAway(qint64 id, QFuture<Result<void>> put)
{
    put | then(this, [this, id, to = m_table.find(id)->heartbeat](const Result<void> &result) {
        HeldRegistration *held = m_table.find(id);
        if (!isMoving(held, to))
            return;
        if (result) {
            held->registration.lease = to->lease().id;
            const std::shared_ptr<Heartbeat> former = std::exchange(held->former, {});
            if (former->isEmpty())
                m_connection.store().revoke(former->lease());
        } else if (result.error().code != Error::Code::Taken) { // else it has another owner now
            held->registration.lastError = result.error();
            QTimer::singleShot(1s, this, [this, id, to] {
                const HeldRegistration *waiting = m_table.find(id);
                if (!isMoving(waiting, to)
                    || waiting->registration.state != Registration::State::Paused)
                    return;
                const QString key = waiting->registration.key;
                moveAway(id, to->hold(key, to->kept(key)));
            });
        }
        Q_EMIT m_table.changed({held->registration});
    });
}

void Pausing::resume(qint64 id)
{
    HeldRegistration *held = m_table.find(id);
    if (!held)
        return;
    held->isPausePending = false;
    if (!held->happen(RegistrationEvent::Resume, Cause::Asked))
        return;
    held->heartbeat->setPaused(false);
    Q_EMIT m_table.changed({held->registration});
    m_keepAlive.begin(*held->heartbeat);
    m_keepAlive.beatNow(*held->heartbeat);
}

} // namespace EtcdRegistry
