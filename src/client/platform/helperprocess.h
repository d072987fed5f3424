// SPDX-License-Identifier: MIT
#pragma once

class QProcess;

/// Programs that work for this one in the background, such as ssh.
namespace EtcdRegistry::Platform {

/// Call once, before start(). The process ignores Ctrl+C, because this program may need it to
/// deregister. If this program is killed, Linux and Windows end the process too; macOS does not.
void makeHelper(QProcess &process);

/// Ends the process: gracefully where the system can ask a console program to end.
void stopHelper(QProcess &process);

} // namespace EtcdRegistry::Platform
