// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"
#include "layout/layout.h"

#include <QTimer>

namespace EtcdRegistry {

/// A process that registers as the Go frameworks do: it writes its key once and then only renews
/// its lease, so edits and deletions last. go-zero also restores a deleted key. All register again
/// after losing their lease, and retry after any error. The v3 store must outlive it.
class FrameworkOwner : public QObject
{
    Q_OBJECT
public:
    FrameworkOwner(Store &store, Service service, Layout::Record record);

    const Service &service() const { return m_service; }
    const Layout::Record &record() const { return m_record; }
    bool isRunning() const { return m_timer.isActive(); }

    void start(); ///< writes the original value, also if it is running
    void crash() { m_timer.stop(); }

Q_SIGNALS:
    void registered();

private:
    void tick();
    void write();

    Store &m_store;
    const Service m_service;
    const Layout::Record m_record;
    Lease m_lease;
    QTimer m_timer;
    int m_ticks = 0; ///< since the last renewal
    bool m_isWritten = false;
    bool m_isBusy = false; ///< with a request other than a renewal
};

} // namespace EtcdRegistry
