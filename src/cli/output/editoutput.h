// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/edit/editplan.h"

namespace EtcdRegistry::Cli {

/// The result of edit, weight, drain or undrain: a row for each step, in the format of --output.
QByteArray stepsText(const EditPlan &plan, const Options &options);

/// The plan with notes and warnings that say what the window shows as a table: EditPlan::traffic.
EditPlan withTrafficTexts(EditPlan plan, const RegistryTitles &titles);

/// For DrainedAddresses::undecided(); empty if there are none.
QString unknownAddressText(const Rows &undecided, const Options &options);

} // namespace EtcdRegistry::Cli
