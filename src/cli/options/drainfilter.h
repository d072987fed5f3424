// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/commandline.h"

// The rules that keep the --where of drain and undrain from matching too much.

namespace EtcdRegistry::Cli {

/// Reads --where into the options, more strictly than for a listing. Without NAME, the filter must
/// name a host, which is returned; with NAME, the result is empty.
QString readDrainFilter(CommandLine &line);

/// InstanceFilter::review() for a command that writes, with texts that are ready to print. Write
/// nothing if there is a refusal. `rows` are all that the filter chooses from.
FilterReview reviewBeforeWrite(const InstanceFilter &filter, const Rows &rows);

/// Why the instances that the filter has matched may not be changed: host=web also matches web-2,
/// and host=10.0.4 a whole network. Empty if each has an endpoint on that host, or `host` is empty.
QString otherHostsRefusal(const QString &host, const QList<Instance> &matches);

} // namespace EtcdRegistry::Cli
