// SPDX-License-Identifier: MIT
#include "holding/heartbeatlease.h"

#include "base/continuation.h"
#include "base/ready.h"

#include <QPointer>

namespace EtcdRegistry {

HeartbeatLease::HeartbeatLease(Store &store, std::chrono::milliseconds ttl, const LeaseMark &mark)
    : m_store(store)
    , m_ttl(ttl)
    , m_mark(mark)
{}

QFuture<Result<void>> HeartbeatLease::ensure()
{
    if (m_isGranted)
        return ready(Result<void>());
    return m_waiters.wait([this] {
        if (m_current.id != 0)
            m_mark.predecessor = m_current.id;
        m_store.grant(m_ttl, m_mark)
            | then(&m_store,
                   [self = QPointer(this), sent = Clock::now()](const Result<Lease> &lease) {
                       if (!self)
                           return;
                       if (lease) {
                           self->m_isGranted = true;
                           self->m_current = *lease;
                           self->m_renewed = sent;
                       }
                       self->m_waiters.tell(lease ? Result<void>() : lease.error());
                   });
    });
}

void HeartbeatLease::moveOn()
{
    m_isGranted = false;
    m_former = m_current;
}

void HeartbeatLease::revokeFormer()
{
    if (m_former && m_former != m_current)
        m_store.revoke(*std::exchange(m_former, {}));
}

} // namespace EtcdRegistry
