// SPDX-License-Identifier: MIT
#pragma once

#include <QList>

namespace EtcdRegistry {

class Session;

/// Leaves the registrations of the sessions, and ends the event loop within
/// about 3.5 s, without asking the user or the windows. For signals that end the program. What
/// could not be left by then is reported on standard error.
void leaveAndExit(const QList<Session *> &sessions);

} // namespace EtcdRegistry
