// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/job_win.h"

#include <QProcess>

#include <vector>

#include <windows.h>

namespace EtcdRegistry::Platform {

struct Job::Native
{
    HANDLE job = CreateJobObjectW(nullptr, nullptr);
    std::vector<std::byte> attributes;
    STARTUPINFOEXW startup{};
};

Job::Job(QProcess &process)
    : QObject(&process)
    , m_native(std::make_unique<Native>())
{
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
    SetInformationJobObject(m_native->job, JobObjectExtendedLimitInformation, &limits,
                            sizeof limits);

    // A process that is created inside the job can start nothing outside it.
    constexpr DWORD_PTR jobList = 0x2000d; // PROC_THREAD_ATTRIBUTE_JOB_LIST, which MinGW lacks
    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    m_native->attributes.resize(size);
    auto *list = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(m_native->attributes.data());
    InitializeProcThreadAttributeList(list, 1, 0, &size);
    UpdateProcThreadAttribute(list, 0, jobList, &m_native->job, sizeof(HANDLE), nullptr, nullptr);
    m_native->startup.lpAttributeList = list;

    process.setCreateProcessArgumentsModifier([this](QProcess::CreateProcessArguments *arguments) {
        STARTUPINFOW &startup = m_native->startup.StartupInfo;
        startup = *arguments->startupInfo;
        startup.cb = sizeof(STARTUPINFOEXW);
        arguments->startupInfo = &startup;
        arguments->flags |= EXTENDED_STARTUPINFO_PRESENT | CREATE_NEW_PROCESS_GROUP;
    });
}

Job::~Job()
{
    DeleteProcThreadAttributeList(m_native->startup.lpAttributeList);
    CloseHandle(m_native->job);
}

void Job::terminate(int exitCode)
{
    TerminateJobObject(m_native->job, UINT(exitCode));
}

} // namespace EtcdRegistry::Platform

#endif
