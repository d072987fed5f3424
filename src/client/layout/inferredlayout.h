// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/keyroles.h"
#include "layout/layoutdescription.h"

namespace EtcdRegistry {

// The name of an inferred layout spells out its key pattern, so it means the same in every program
// and stored file. Any thread.

/// Has only characters that need no quoting in a shell, a URL or a path of a service.
QString inferredNameOf(const KeyRoles &roles);
bool isInferredName(const QString &name);

/// "{service}/{instance}", followed by a space and the field with the service if the key has none.
QString inferredPatternOf(const QString &name);

/// Null if it is not the name of an inferred layout. The result lives as long as the program.
const LayoutDescription *inferredLayout(const QString &name);

/// The fields of a layout file that follow from a KeyRoles.
Json::Fields layoutFieldsFor(const QString &pattern, const QString &nameField);

} // namespace EtcdRegistry
