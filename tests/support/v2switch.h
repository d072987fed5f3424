// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"
#include "waiting.h"

#include <QFile>
#include <QTemporaryDir>

namespace EtcdRegistry {

/// A program for EtcdClusterOptions that lets members restart without v2, as etcd 3.6 requires.
class V2Switch
{
public:
    V2Switch()
    {
        QFile script(program());
        if (!script.open(QIODevice::WriteOnly))
            qFatal("Cannot write %s", qPrintable(program()));
        script.write("#!/bin/sh\n"
                     "for each; do\n"
                     "    shift\n"
                     "    [ \"$each\" = --enable-v2 -a -e \"$0.off\" ] || set -- \"$@\" \"$each\"\n"
                     "done\n"
                     "exec \"${ETCD_BINARY:-etcd}\" \"$@\"\n");
        script.setPermissions(script.permissions() | QFile::ExeOwner);
    }

    QString program() const { return m_folder.filePath(QStringLiteral("etcd-switch")); }

    /// Returns when the member is healthy again.
    [[nodiscard]] bool restartWithoutV2(EtcdCluster &etcd, int member) const
    {
        return QFile(program() + QStringLiteral(".off")).open(QIODevice::WriteOnly)
               && etcd.restart(member) && eventually([&] { return etcd.isHealthy(member); });
    }
    [[nodiscard]] bool restartWithV2(EtcdCluster &etcd, int member) const
    {
        QFile::remove(program() + QStringLiteral(".off"));
        return etcd.restart(member) && eventually([&] { return etcd.isHealthy(member); });
    }

private:
    QTemporaryDir m_folder;
};

} // namespace EtcdRegistry
