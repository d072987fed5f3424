// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

namespace EtcdRegistry {

class DemoSession;
class Session;

/// Carries out the demo's effects "edit" and "drain" with the session's own editor, so that the
/// user can take them back. The session must outlive `context`.
void performDemoEdits(DemoSession &demo, Session &session, QObject *context);

} // namespace EtcdRegistry
