// SPDX-License-Identifier: MIT
#pragma once

#include <QStringView>

namespace EtcdRegistry {

/// How well a text fits what a user types to find it; 0: not at all. The best begin with it, then
/// come those that have it at the beginning of a word, those that have it anywhere, and those that
/// have its characters in this order. Of equals the shorter one fits better. Both are in lower
/// case.
int fuzzyScore(QStringView wanted, QStringView text);

} // namespace EtcdRegistry
