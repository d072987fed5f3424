// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editor.h"
#include "model/edit/editwatch.h"
#include "model/session/drainedaddresses.h"

namespace EtcdRegistry::Cli {

/// The drains that a Session would show, for a command that lists one registry without one. Lives
/// in the thread of the client, which must outlive it.
class StoredDrains : public QObject
{
public:
    explicit StoredDrains(Registry &client);

    static bool mayExist(); ///< on this machine; finding the cluster's file costs a round trip
    /// Call it once. It lacks the stored drains if they can't be read.
    QFuture<RowOverlay> read(const QList<Instance> &listed);
    const DrainedAddresses &addresses() const { return m_addresses; }

private:
    Registry &m_client;
    WriteGuard m_guard{true};
    Editor m_editor{m_client, m_guard};
    EditWatch m_watch{m_editor};
    DrainedAddresses m_addresses{m_client};
};

} // namespace EtcdRegistry::Cli
