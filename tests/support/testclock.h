// SPDX-License-Identifier: MIT
#pragma once

#include <chrono>

namespace EtcdRegistry {

/// Moves BootClock forward for the rest of this process, as suspending the machine would. Qt's
/// timers and etcd do not notice. Any thread.
void advanceBootClock(std::chrono::seconds time);

} // namespace EtcdRegistry
