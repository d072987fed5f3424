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

QFuture<RowOverlay> StoredDrains::read()
{
    const auto review = [this](const Result<QList<Node>> &members) {
        const ClusterIdentity cluster = ClusterIdentity::of(members);
        m_editor.setLog(std::make_shared<EditLog>(editLogFolder(), cluster.id,
                                                  cluster.addressesVia(m_client.connection())));
        return m_watch.start();
    };
    return m_client.members() | then(this, review)
           | then(this, [this] { return RowOverlay{.drained = m_watch.drained()}; });
}

} // namespace EtcdRegistry::Cli
