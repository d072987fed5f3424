// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"

namespace EtcdRegistry {

/// What the request means for each of its instances alone, in their order. Pure, but for the clock
/// and random IDs; any thread.
QList<EditStep> planSteps(const EditRequest &request, const EditSurvey &survey);

} // namespace EtcdRegistry
