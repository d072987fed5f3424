// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/history/store/historyevent.h"

namespace EtcdRegistry::Cli {

/// What `history --incidents` prints in any format but Markdown: the incidents, changes and gaps of
/// a span, the oldest first.
QByteArray incidentsText(const HistorySpan &span, const Options &options);

} // namespace EtcdRegistry::Cli
