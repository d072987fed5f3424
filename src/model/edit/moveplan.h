// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"

namespace EtcdRegistry {

// Plans the steps that give a permanent entry another key. They complete a step whose `edit` is a
// newEdit() for the registered instance, or end it. Pure, like planEdits(); any thread.

/// `moved`: the instance with its new key and value.
void planMove(EditStep &step, const Instance &moved, const EditSurvey &survey);

/// Moves the instance back to where it came from. `arrival` is the second record of that move.
void planMoveBack(EditStep &step, const Edit &arrival, const EditSurvey &survey);

/// Refuses all planned moves that have the same new key as another one.
void refuseCollidingMoves(QList<EditStep> &steps);

} // namespace EtcdRegistry
