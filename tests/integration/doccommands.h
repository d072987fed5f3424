// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

#include <QMap>
#include <QTemporaryDir>

namespace EtcdRegistry {

struct DocPage;

/// Runs the documentation's commands in bash, with the files and services that they mention.
/// Addresses such as 10.0.0.1:2379 are replaced by that of a private etcd. All calls block.
class DocCommands
{
public:
    /// The lines of the page's shell blocks, and its inline commands that have an address.
    static QStringList shownIn(const DocPage &page);
    /// The commands that a test cannot run, as prefixes, each with its reason.
    static QMap<QString, QString> exemptions();

    /// Returns an error, or an empty text.
    QString start();
    /// Returns an empty text if the command exits with 0, otherwise the reason. A command that
    /// stays registered gets SIGTERM after its first output; the window exits after a screenshot.
    QString run(QString command);

private:
    bool writeFiles();

    EtcdCluster m_plain{{.v2 = false}};
    EtcdCluster m_secure{
        {.v2 = false, .tls = true, .arguments = {QStringLiteral("--bcrypt-cost=4")}}};
    QTemporaryDir m_folder;
};

} // namespace EtcdRegistry
