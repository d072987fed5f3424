// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"

#include <functional>
#include <optional>

class QWidget;

namespace EtcdRegistry {

class Session;

enum class StoreQuestion : quint8 {
    Either,
    OnlyV2, ///< the change is about keys that are in v2
};

/// Calls `next` with the registry to write to: `registry`, unless its store has to be chosen first
/// (see StoreChoice) and the user chooses v3. No value: the user has cancelled. The choice of v2
/// holds for the session. `next` may be called at once, and is not called once `parent` is gone.
void chooseStore(Session &session, RegistryId registry, StoreQuestion question, QWidget *parent,
                 const std::function<void(std::optional<RegistryId>)> &next);

} // namespace EtcdRegistry
