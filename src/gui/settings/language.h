// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

QString languageName(const QString &language); ///< in that language

} // namespace EtcdRegistry
