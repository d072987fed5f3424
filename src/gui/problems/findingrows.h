// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/problems.h"

namespace EtcdRegistry {

class RegistryTitles;

/// A finding as a row of Problems. Pure; any thread.
Problem findingRow(const ListedFinding &listed, const RegistryTitles &titles);

/// The findings of one check are one trouble. `parts` are their rows, at least one. Pure; any
/// thread.
Problem checkRow(Finding::Check check, std::vector<Problem> parts);

} // namespace EtcdRegistry
