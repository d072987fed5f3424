// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "process/etcdguard.h"

#include "platform/files.h"
#include "platform/helperprocess.h"

#include <QDir>
#include <QLibrary>

#include <windows.h>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// The documented API can suspend only single threads.
static void callWithProcess(const char *ntdllFunction, qint64 pid)
{
    const auto call =
        reinterpret_cast<LONG(NTAPI *)(HANDLE)>(QLibrary::resolve(u"ntdll"_s, ntdllFunction));
    if (const HANDLE process = OpenProcess(PROCESS_SUSPEND_RESUME, FALSE, DWORD(pid))) {
        if (call)
            call(process);
        CloseHandle(process);
    }
}

EtcdGuard::EtcdGuard(const QString &program, const QStringList &arguments,
                     const QProcessEnvironment &environment, const QString &folder)
    : m_folder(folder)
{
    m_process.setProgram(program);
    m_process.setArguments(arguments);
    m_process.setProcessEnvironment(environment);
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.setStandardOutputFile(folder + u"/etcd.log"_s, QIODevice::Append);
    Platform::makeHelper(m_process, Platform::Helper::Detached);
    connect(&m_process, &QProcess::started, this, [this] {
        m_pid = m_process.processId();
        Q_EMIT started(m_pid);
    });
    connect(&m_process, &QProcess::finished, this, &EtcdGuard::ended);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            Q_EMIT failed(m_process.program(), m_process.errorString());
    });
}

EtcdGuard::~EtcdGuard()
{
    m_process.disconnect(this);
    m_process.kill();
    m_process.waitForFinished();
    QDir(m_folder).removeRecursively();
}

void EtcdGuard::launch()
{
    // Queued: on Windows, QProcess emits its signals from start(), and this may be one of them.
    const auto start = [this] {
        if (!QDir().mkpath(m_folder))
            return Q_EMIT folderFailed();
        Platform::restrictToOwner(m_folder);
        m_process.start();
    };
    QMetaObject::invokeMethod(this, start, Qt::QueuedConnection);
}

void EtcdGuard::send(Signal signal)
{
    if (signal == Signal::Suspend)
        callWithProcess("NtSuspendProcess", m_pid);
    else if (signal == Signal::Resume)
        callWithProcess("NtResumeProcess", m_pid);
    else
        m_process.kill();
}

} // namespace EtcdRegistry

#endif
