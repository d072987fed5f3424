// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/finding.h"

namespace EtcdRegistry {

class Session;

/// What is wrong or unknown about a session's nodes and connection. Sends no requests and reads no
/// rows. Never empty unless the session is live and complete.
Findings clusterFindings(const Session &session);

} // namespace EtcdRegistry
