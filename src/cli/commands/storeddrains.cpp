// SPDX-License-Identifier: MIT
#include "cli/commands/storeddrains.h"

#include "base/continuation.h"
#include "model/session/servicefile.h"
#include "model/session/sessionedits.h"
#include "registry.h"

#include <QFile>

namespace EtcdRegistry::Cli {

static QString editLogFolder()
{
    return SessionEdits::folderIn(ServiceFile::defaultFolder());
}

StoredDrains::StoredDrains(Registry &client)
    : m_client(client)
{}

bool StoredDrains::mayExist()
{
    return QFile::exists(editLogFolder());
}

QFuture<RowOverlay> StoredDrains::read(const QList<Instance> &listed)
{
    for (const Instance &each : listed)
        m_addresses.note(each);
    QList<QFuture<void>> parts;
    if (m_addresses.isSearching())
        parts += QFuture<void>(m_addresses.whenFinished());
    const auto review = [this](const Result<QList<Node>> &members) {
        const ClusterIdentity cluster = ClusterIdentity::of(members);
        m_editor.setLog(std::make_shared<EditLog>(editLogFolder(), cluster.id,
                                                  cluster.addressesVia(m_client.connection())));
        return m_watch.start();
    };
    if (mayExist())
        parts += m_client.members() | then(this, review);
    return whenAll(parts, this) | then(this, [this] {
               return RowOverlay{.drained = m_addresses.addedTo(m_watch.drained())};
           });
}

} // namespace EtcdRegistry::Cli
