// SPDX-License-Identifier: MIT
#include "platform/helperprocess.h"

#include <QProcess>

#include <csignal>
#include <unistd.h>

#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

namespace EtcdRegistry::Platform {

void makeHelper(QProcess &process, Helper kind)
{
    process.setChildProcessModifier([kind] {
        if (kind == Helper::Detached) // kubectl handles SIGINT even if it was ignored
            setsid();
        std::signal(SIGINT, SIG_IGN);
        std::signal(SIGHUP, SIG_IGN);
#ifdef Q_OS_LINUX
        // Sent when the thread that started the process ends
        prctl(PR_SET_PDEATHSIG, kind == Helper::Detached ? SIGKILL : SIGTERM);
#endif
    });
}

void stopHelper(QProcess &process, Helper kind)
{
    if (kind == Helper::Interactive)
        return process.terminate();
    if (process.processId() > 0)
        ::kill(-pid_t(process.processId()), SIGKILL);
    process.kill(); // it may have no group yet
}

} // namespace EtcdRegistry::Platform
