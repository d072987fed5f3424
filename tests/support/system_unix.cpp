// SPDX-License-Identifier: MIT
#include "system.h"

#include <QFile>

#include <array>
#include <csignal>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

namespace EtcdRegistry {

bool isWindows()
{
    return false;
}

void isolateUserFiles(const QString &home)
{
    qputenv("XDG_CONFIG_HOME", QFile::encodeName(home) + "/config");
    qputenv("XDG_DATA_HOME", QFile::encodeName(home) + "/data");
}

void resetOnClose(qintptr socket)
{
    const linger now{1, 0};
    ::setsockopt(int(socket), SOL_SOCKET, SO_LINGER, &now, sizeof now);
}

FullDisk::FullDisk(qint64 bytes, AtLimit atLimit)
{
    void (*const die)(int) = [](int) { std::raise(SIGKILL); };
    const auto handler = std::signal(SIGXFSZ, atLimit == AtLimit::WriteFails ? SIG_IGN : die);
    rlimit before{};
    getrlimit(RLIMIT_FSIZE, &before);
    const rlimit limit{rlim_t(bytes), before.rlim_max};
    setrlimit(RLIMIT_FSIZE, &limit);
    m_restore = [handler, before] {
        setrlimit(RLIMIT_FSIZE, &before);
        std::signal(SIGXFSZ, handler);
    };
}

bool hasForeignLock(const QString &path)
{
    QFile file(path);
    struct flock lock = {};
    lock.l_type = F_WRLCK;
    return file.open(QFile::ReadOnly) && fcntl(file.handle(), F_GETLK, &lock) == 0
           && lock.l_type != F_UNLCK;
}

Fork::Fork(const std::function<bool(const Report &)> &succeeds)
{
    std::array<int, 2> ends{};
    if (pipe(ends.data()) != 0)
        qFatal("Cannot create a pipe");
    m_reports = ends[0];
    m_pid = fork();
    if (m_pid < 0)
        qFatal("Cannot fork");
    if (m_pid == 0) {
        const Report report = [&ends](qint64 number) {
            return ::write(ends[1], &number, sizeof number) == sizeof number;
        };
        _exit(succeeds(report) ? 0 : 1);
    }
    ::close(ends[1]);
}

std::optional<qint64> Fork::nextReport()
{
    qint64 number = 0;
    if (::read(m_reports, &number, sizeof number) != sizeof number)
        return {};
    return number;
}

void Fork::kill()
{
    ::kill(m_pid, SIGKILL);
}

Fork::End Fork::wait()
{
    int status = -1;
    waitpid(m_pid, &status, 0);
    ::close(m_reports);
    if (WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL)
        return End::Killed;
    return status == 0 ? End::Succeeded : End::Failed;
}

} // namespace EtcdRegistry
