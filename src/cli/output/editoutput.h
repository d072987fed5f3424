// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/edit/editplan.h"

namespace EtcdRegistry::Cli {

/// The result of edit, weight, drain or undrain: a row for each step, in the format of --output.
QByteArray stepsText(const EditPlan &plan, const Options &options);

} // namespace EtcdRegistry::Cli
