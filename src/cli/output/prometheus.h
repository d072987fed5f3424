// SPDX-License-Identifier: MIT
#pragma once

#include "cli/output/servicestatus.h"

namespace EtcdRegistry::Cli {

/// The services and the state of the connection in Prometheus's text format 0.0.4.
QByteArray prometheusMetrics(const std::vector<ServiceStatus> &services, const Session &session,
                             const Options &options);

/// The selected processes in traffic as a file_sd list. Secrets are masked.
QByteArray prometheusTargets(const Rows &rows, const Options &options);

} // namespace EtcdRegistry::Cli
