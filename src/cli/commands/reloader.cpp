// SPDX-License-Identifier: MIT
#include "cli/commands/reloader.h"

#include "cli/output/output.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

Reloader::Reloader(const QStringList &command)
    : m_process(command)
{
    m_process.setInputChannelMode(QProcess::ManagedInputChannel);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_next.setSingleShot(true);
    m_limit.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &Reloader::run);
    connect(&m_limit, &QTimer::timeout, this, [this] {
        complain(tr("%1 has not ended within a minute, and is killed.").arg(m_process.program()));
        m_process.killGroup();
    });
    connect(&m_process, &QProcess::started, this, [this] { m_hasStarted = true; });
    connect(&m_process, &QProcess::finished, this, &Reloader::ended);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            ended();
    });
}

Reloader::~Reloader()
{
    constexpr int graceMs = 2000;
    m_process.disconnect(this);
    if (!m_process.waitForStarted())
        return;
    m_process.requestStop();
    m_process.waitForFinished(graceMs);
    m_process.killGroup();
    m_process.waitForFinished();
}

void Reloader::request()
{
    m_isRequested = true;
    if (m_process.state() == QProcess::NotRunning)
        m_next.start(0ms); // the new file may be the remedy for a failure
}

void Reloader::finish()
{
    m_isFinishing = true;
    if (m_isRequested || m_process.state() != QProcess::NotRunning)
        return;
    m_next.stop();
    Q_EMIT finished(m_retryDelay == 0s ? Done : Failed);
}

void Reloader::run()
{
    m_isRequested = false;
    m_limit.start(1min);
    m_process.start();
}

void Reloader::ended()
{
    m_limit.stop();
    const int status = m_process.status();
    if (m_process.error() == QProcess::FailedToStart)
        complain(m_process.startError());
    else if (status != 0)
        complain(
            tr("%1 failed with exit status %2.").arg(m_process.program(), QString::number(status)));
    if (!m_hasStarted) { // later, the program may be missing only while it is upgraded
        Q_EMIT finished(ExitStatus(status));
        return;
    }
    m_retryDelay = status == 0 ? 0s : std::clamp(2 * m_retryDelay, 1s, 30s);
    if (m_isRequested)
        m_next.start(0ms);
    else if (m_isFinishing)
        finish();
    else if (status != 0)
        m_next.start(m_retryDelay);
}

} // namespace EtcdRegistry::Cli
