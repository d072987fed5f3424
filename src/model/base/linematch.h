// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QStringView>

#include <vector>

namespace EtcdRegistry {

/// For each line of `before`, the index of the same line in `after`; -1: it was changed or removed.
/// The indexes ascend. If thousands of lines differ, only lines at the same position are matched.
/// Pure; any thread.
std::vector<int> matchLines(const QList<QStringView> &before, const QList<QStringView> &after);

} // namespace EtcdRegistry
