// SPDX-License-Identifier: MIT
#pragma once

#include "holding/registration.h"

namespace EtcdRegistry {

/// Why a registration is in its state, as a sentence for users; empty where that goes without
/// saying.
QString causeText(const Registration &registration);
/// The warning for a Registration::takenLease. `name` identifies the instance to the user.
QString takenLeaseText(const QString &name, qint64 lease);
/// Says why a key was left unchanged: see Service::restores.
QString skippedText(const Instance &found);

} // namespace EtcdRegistry
