// SPDX-License-Identifier: MIT
#include "model/session/batch.h"

#include "base/continuation.h"

namespace EtcdRegistry {

Batch::Batch(int count, Step step, QObject *parent)
    : QObject(parent)
    , m_count(count)
    , m_step(std::move(step))
{
    QMetaObject::invokeMethod(this, &Batch::next, Qt::QueuedConnection);
}

void Batch::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    if (!isPaused && std::exchange(m_isWaiting, false))
        QMetaObject::invokeMethod(this, &Batch::next, Qt::QueuedConnection);
}

void Batch::next()
{
    if (m_done == m_count || m_isStopped) {
        Q_EMIT finished();
        deleteLater();
        return;
    }
    m_isWaiting = m_isPaused;
    if (m_isWaiting)
        return;
    m_step(m_done) | then(this, [this](const Result<void> &result) {
        if (result) {
            Q_EMIT progressed(++m_done, m_count);
            next();
        } else {
            Q_EMIT failed(result.error(), m_done);
            deleteLater();
        }
    });
}

} // namespace EtcdRegistry
