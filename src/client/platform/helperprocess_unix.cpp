// SPDX-License-Identifier: MIT
#include "platform/helperprocess.h"

#include <QProcess>

#include <csignal>

#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

namespace EtcdRegistry::Platform {

void makeHelper(QProcess &process)
{
    process.setChildProcessModifier([] {
        std::signal(SIGINT, SIG_IGN);
        std::signal(SIGHUP, SIG_IGN);
#ifdef Q_OS_LINUX
        prctl(PR_SET_PDEATHSIG, SIGTERM); // when the thread that started it ends
#endif
    });
}

void stopHelper(QProcess &process)
{
    process.terminate();
}

} // namespace EtcdRegistry::Platform
