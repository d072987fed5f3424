// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// The absolute path of a file in the checkout, such as "docs/reference/layouts.md".
QString sourcePath(const char *relative);
/// The absolute path of the build folder.
QString buildPath();
/// The absolute path of a program of this build, such as "etcd-registry".
QString programPath(const char *name);

} // namespace EtcdRegistry
