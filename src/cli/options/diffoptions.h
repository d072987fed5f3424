// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/compare/comparison.h"
#include "model/history/store/moment.h"

class QCommandLineParser;

namespace EtcdRegistry::Cli {

/// One argument of `diff`.
struct DiffSide
{
    QString file{};                ///< empty: it is a cluster
    ConnectionString connection{}; ///< of a file: the layout to try for records that name none
    QString title{};               ///< of a cluster
    Moment moment{};               ///< null: now
    CompareScope scope{};          ///< from the options
};

struct DiffRequest
{
    PerSide<DiffSide> sides{};
    CompareOptions options{};
    QStringList warnings{};
};

/// Reads the two arguments and the options of `diff`. Uses no network, but may ask for passwords.
Result<DiffRequest> diffRequestOf(const QStringList &arguments, const QCommandLineParser &parser);

} // namespace EtcdRegistry::Cli
