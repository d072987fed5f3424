// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "layout/instance.h"
#include "layout/keyroles.h"

namespace EtcdRegistry {

/// How a layout writes instances like a sample, with placeholders for what differs.
struct WrittenForm
{
    KeyRoles roles;      ///< with the parts that a new key needs
    Json::Fields fields; ///< of the layout file
};

/// `portField`: a JSON pointer; may be empty. A pure function; any thread.
WrittenForm writtenFormOf(const KeyRoles &roles, const Instance &sample, const QString &portField);

} // namespace EtcdRegistry
