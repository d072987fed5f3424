// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

namespace EtcdRegistry {

/// A layout's `write` template in which every field that identifies an instance differs between
/// instances. A pure function; any thread.
QByteArray withOwnIds(const QByteArray &written);

} // namespace EtcdRegistry
