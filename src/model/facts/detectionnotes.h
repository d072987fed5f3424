// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detection.h"

namespace EtcdRegistry {

/// Lines for users about what else is in the store, and about what was not searched.
QStringList detectionNotes(const Detection::Found &found);

QString unreadStoreText(const Error &refusal); ///< for Detection::Found::refusal

/// For a listing or view that the user's roles limit.
QString partialViewNote();

} // namespace EtcdRegistry
