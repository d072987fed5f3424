// SPDX-License-Identifier: MIT
#pragma once

class QProcess;

/// Programs that work for this one in the background, such as ssh.
namespace EtcdRegistry::Platform {

enum class Helper {
    Interactive, ///< may prompt on the terminal, and is asked to end so that it can restore that
    Detached,    ///< has no terminal, and is killed together with its children
};

/// Call once, before start(). The process ignores Ctrl+C, because this program may need it to
/// deregister. If this program is killed, Linux and Windows end the process too; macOS does not.
void makeHelper(QProcess &process, Helper kind);

void stopHelper(QProcess &process, Helper kind);

} // namespace EtcdRegistry::Platform
