// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "cli/options/options.h"
#include "live/liveinstance.h"
#include "model/edit/ownchanges.h"

namespace EtcdRegistry::Cli {

// What `watch` and `history` print alike. `before` is null unless the event is a change.

QString eventWord(Change::Kind kind); ///< empty if it is no news
/// All fields after `time`.
Json::Fields eventFields(const QString &event, const Instance &instance, const Instance *before,
                         OwnChange ownChange, const Options &options);
QStringList eventColumns(const QString &event, const Instance &instance, const Instance *before,
                         OwnChange ownChange, const Options &options);

QByteArray timeJson(const QDateTime &time); ///< local, with its offset; null if it is invalid

} // namespace EtcdRegistry::Cli
