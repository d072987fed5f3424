// SPDX-License-Identifier: MIT
#include "live/lister.h"

#include "base/bootclock.h"
#include "base/continuation.h"
#include "base/duration.h"
#include "layout/layouts.h"

#include <QPointer>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

Lister::Lister(Connection &connection, KeyScope &scope, LiveTable &table)
    : m_connection(connection)
    , m_scope(scope)
    , m_table(table)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &Lister::list);
    m_lateTimer.setSingleShot(true);
    connect(&m_lateTimer, &QTimer::timeout, this, &Lister::late);
}

void Lister::listAfterPause()
{
    m_timer.start(std::max<std::chrono::milliseconds>(2 * m_took, 400ms));
}

void Lister::list()
{
    if (m_isListing) {
        m_isWantedAgain = true;
        return;
    }
    m_isListing = true;
    m_began = Clock::now();
    m_isWantedAgain = false;
    m_lateTimer.start(2s + m_took);
    m_revisionBefore = m_table.revision();
    if (m_connection.cluster().api == Api::V3) // v3 listings never lag behind
        m_table.forgetRemoved();
    if (!m_table.hasBegun()) {
        const auto report = [self = QPointer(this)](const LoadProgress &progress) {
            if (self) // the store, and with it the listing, may outlive this object
                Q_EMIT self->progressed(progress);
        };
        m_first = std::make_shared<FirstListing>(layoutOf(m_connection.text()),
                                                 m_connection.cluster().api, report);
    }
    m_scope.list(m_first) | then(this, [this](const Result<Listing> &listing) {
        m_isListing = false;
        m_lateTimer.stop();
        // A listing that had to wait for a hung node tells little about the next ones.
        m_took = std::min(since(m_began), std::max<std::chrono::milliseconds>(2 * m_took, 100ms));
        const auto sinceLast = since(std::exchange(m_ended, Clock::now()));
        Q_EMIT listed(listing, sinceLast);
    });
}

} // namespace EtcdRegistry
