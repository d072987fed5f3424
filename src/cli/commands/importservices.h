// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/service.h"

#include <QSet>

namespace EtcdRegistry::Cli {

struct ImportedServices
{
    QList<Service> services;
    QStringList warnings; ///< about what was skipped or assumed
    QSet<Api> stores;     ///< that the services name
};

/// The services to register so that the instances of a file (see parseImport()) are there again, in
/// or below the namespace of the connection, which has the TTL for those without one. If `preset`
/// names a layout they are registered in that one, else each as it was. An instance that never
/// expires stays permanent, unless it is converted and that is not normal in both layouts. One that
/// keeps its layout returns to its recorded store if that is among `stores`. The error says which
/// line is wrong, and why.
Result<ImportedServices> importedServices(const QByteArray &text, const Service &preset,
                                          const ConnectionString &connection,
                                          const QSet<Api> &stores = {});

} // namespace EtcdRegistry::Cli
