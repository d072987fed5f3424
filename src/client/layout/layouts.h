// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/describedlayout.h"
#include "layout/service.h"

#include <memory>

namespace EtcdRegistry {

/// The layout that a connection names, below its root. It lives as long as the program. If there is
/// none of this name, the native one: see checkLayout(). Any thread.
const Layout &layoutOf(const ConnectionString &connection);

/// The description of the connection's layout; null: it is the native one.
const LayoutDescription *descriptionOf(const ConnectionString &connection);

/// Whether there is a layout of the connection's name; the error says which there are, or what is
/// wrong with its file.
Result<void> checkLayout(const ConnectionString &connection);

/// Fails with ReadOnly if the connection is read-only, or its layout is. Connection enforces this;
/// call it to find out in advance.
Result<void> checkWritable(const ConnectionString &connection);

/// The connection, with the API and the TTL of its layout where it says nothing else.
ConnectionString withLayout(ConnectionString connection);

/// The connection to the registry that keeps the service: this one, or another on its cluster,
/// whose namespaces are not the connection's.
ConnectionString connectionFor(const Service &service, const ConnectionString &connection);

/// The same for a registry by its ID. The namespace stays only if it is the connection's own. The
/// result isExclusive, unless the connection names this very registry.
ConnectionString connectionFor(RegistryId registry, const ConnectionString &connection);

const Layout &layoutOf(RegistryId registry);
const LayoutDescription *descriptionOf(RegistryId registry); ///< null: native, or unknown

/// All described layouts: our own, and those in the user's folder `etcd-registry-browser/layouts`
/// below the system's folders for data (~/.local/share), which may replace ours. The list lives as
/// long as the program.
const QList<LayoutDescription> &describedLayouts();
void reloadLayouts();        ///< reads the files again; open connections keep their layout
void reloadChangedLayouts(); ///< the same if one was saved or removed, and is not faulty
QString userLayoutFolder();  ///< may not exist

bool isInferred(RegistryId registry); ///< see inference.h

/// One message for each layout file that cannot be used, with its path, line and column. A layout
/// that such a file would replace is not available either.
QStringList layoutFileErrors();

/// What can be told from the text of such a file.
struct LayoutFault
{
    QStringList names; ///< of the layouts that it may be meant to define, its file's first
    QString prefix;    ///< of its keys, without a leading slash; empty: they may be anywhere

    bool mayHave(QStringView keyPrefix) const;
};
const QList<LayoutFault> &layoutFaults(); ///< lives as long as the program

/// Beginnings of keys that belong to well-known programs and are no registries, by their names.
const QMap<QString, QString> &knownPrefixes();
/// The well-known program that owns the key; empty: none.
QString programOf(const QString &key);
/// The same, except for home-made registrations below /registry/, which Kubernetes uses too.
QString programOf(const Entry &entry);

} // namespace EtcdRegistry
