// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/history/store/historyevent.h"

namespace EtcdRegistry::Cli {

/// The events of instances as `history` prints them, those of an imported journal first. No value:
/// there is none.
std::optional<QByteArray> historyText(const HistorySpan &span, Options options);

} // namespace EtcdRegistry::Cli
