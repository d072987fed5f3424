// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layoutdescription.h"
#include "layout/registryid.h"

namespace EtcdRegistry {

// Where a layout has its keys. Pure functions; any thread.

/// The registry that an entry fits best.
struct Claim
{
    const LayoutDescription *about = nullptr; ///< null: the native layout
    QString root;                             ///< as users write it; in v2 with a leading slash
    int score = 0;                            ///< how unlikely it is that the entry fits by chance
};

RegistryId registryOf(const Claim &claim, Api api);
QString asDirectory(const QString &root);       ///< with a final slash, or empty
QString rootedKey(const QString &key, Api api); ///< as roots are written
/// The default root of the layout that the key is below; null: none.
const QString *usualRootOf(const LayoutDescription &about, const QString &key);
/// Whether the key is below a default root that no other program would choose, unlike /services.
bool isBelowFrameworkRoot(const QString &key);

} // namespace EtcdRegistry
