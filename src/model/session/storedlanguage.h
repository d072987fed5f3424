// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// Settings::language, for the command line and for the time before the window has its settings.
/// Unlike Settings, it never writes to the file. Waits for the disk.
QString storedLanguage();

} // namespace EtcdRegistry
