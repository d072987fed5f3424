// SPDX-License-Identifier: MIT
#include "demo/frameworkowner.h"

#include "base/continuation.h"

#include <QPointer>

namespace EtcdRegistry {

constexpr std::chrono::seconds ownerTick{1};

FrameworkOwner::FrameworkOwner(Store &store, Service service, Layout::Record record)
    : m_store(store)
    , m_service(std::move(service))
    , m_record(std::move(record))
{
    connect(&m_timer, &QTimer::timeout, this, &FrameworkOwner::tick);
}

void FrameworkOwner::start()
{
    m_isWritten = false;
    m_ticks = int(m_service.ttl / ownerTick); // its lease may be about to expire
    m_timer.start(ownerTick);
    tick();
}

void FrameworkOwner::tick()
{
    if (m_lease.id != 0 && ++m_ticks >= m_service.ttl / 3 / ownerTick) {
        m_ticks = 0;
        m_store.keepAlive(m_lease, {},
                          [self = QPointer(this), lease = m_lease](const Result<Renewal> &renewal) {
                              if (self && self->m_lease == lease && !renewal
                                  && renewal.error().code == Error::Code::NotFound)
                                  self->m_lease = {};
                          });
    }
    if (std::exchange(m_isBusy, true))
        return;
    if (m_lease.id == 0) {
        m_store.grant(m_service.ttl) | then(this, [this](const Result<Lease> &lease) {
            m_isBusy = lease.has_value();
            if (lease) {
                m_lease = *lease;
                m_ticks = 0;
                write();
            }
        });
    } else if (!m_isWritten) {
        write();
    } else if (m_service.layout == u"go-zero") {
        m_store.list(m_record.key) | then(this, [this](const Result<Listing> &found) {
            m_isBusy = found && found->entries.isEmpty();
            if (m_isBusy)
                write();
        });
    } else {
        m_isBusy = false;
    }
}

void FrameworkOwner::write()
{
    m_store.put(m_record.key, {.value = m_record.value, .takesOver = true}, m_lease)
        | then(this, [this](const Result<Written> &written) {
              m_isBusy = false;
              m_isWritten = written.has_value();
              if (written)
                  Q_EMIT registered();
          });
}

} // namespace EtcdRegistry
