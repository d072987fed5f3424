// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/helperprocess.h"

#include "platform/job_win.h"

#include <QProcess>

namespace EtcdRegistry::Platform {

void makeHelper(QProcess &process, Helper)
{
    new Job(process);
}

void stopHelper(QProcess &process, Helper)
{
    process.kill();
}

} // namespace EtcdRegistry::Platform

#endif
