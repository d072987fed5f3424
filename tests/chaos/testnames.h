// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArrayList>

namespace EtcdRegistry {

/// Makes a name below ".test" resolve to these IPv4 addresses in this process; none: it is unknown.
/// Any thread.
void setTestName(const QByteArray &name, const QByteArrayList &addresses);

} // namespace EtcdRegistry
