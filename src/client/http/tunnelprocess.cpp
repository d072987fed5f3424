// SPDX-License-Identifier: MIT
#include "http/tunnelprocess.h"

#include "base/log.h"
#include "base/ready.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

TunnelProcess::TunnelProcess(QString destination, Platform::Helper kind, Duration maxPause)
    : m_destination(std::move(destination))
    , m_kind(kind)
    , m_maxPause(maxPause)
{
    Platform::makeHelper(m_process, kind);
    connect(&m_process, &QProcess::finished, this, &TunnelProcess::ended);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) {
            m_reason = QCoreApplication::translate("Transport", "the program can't be started: %1")
                           .arg(m_process.errorString());
            ended();
        }
    });
    connect(&m_process, &QProcess::readyReadStandardError, this, [this] {
        constexpr qsizetype kept = 4096;
        m_errors = (m_errors + m_process.readAllStandardError()).right(kept);
    });
    connect(&m_limitTimer, &QTimer::timeout, this, [this] {
        const QString last = QString::fromUtf8(m_errors).trimmed().section(u'\n', -1);
        giveUp(isStarting() && !last.isEmpty() ? QString(m_limitReason + ": "_L1 + last)
                                               : m_limitReason);
    });
    m_restartTimer.setSingleShot(true);
    connect(&m_restartTimer, &QTimer::timeout, this, [this] { start(); });
}

TunnelProcess::~TunnelProcess()
{
    m_process.disconnect(this);
    Platform::stopHelper(m_process, m_kind);
    m_process.waitForFinished(1000);
}

QFuture<Result<quint16>> TunnelProcess::open(Duration limit, bool retriesNow)
{
    m_connectLimit = std::chrono::ceil<std::chrono::seconds>(limit);
    if (m_port != 0) // the caller may have noticed a failure before this thread has
        m_process.waitForFinished(0);
    if (m_port != 0 || (m_failure && !retriesNow))
        return ready(m_port != 0 ? Result<quint16>(m_port) : *m_failure);
    return m_waiters.wait([this, retriesNow] {
        if (m_process.state() == QProcess::NotRunning && (retriesNow || !m_restartTimer.isActive()))
            m_restartTimer.start(0ms);
    });
}

void TunnelProcess::opened(quint16 port)
{
    m_limitTimer.stop();
    m_port = port;
    m_failure.reset();
    m_nextPause = 250ms;
    m_waiters.tell(port);
}

void TunnelProcess::giveUpAfter(Duration limit, const QString &reason)
{
    m_limitReason = reason;
    m_limitTimer.start(limit);
}

void TunnelProcess::giveUp(const QString &reason)
{
    m_reason = reason;
    m_port = 0;
    m_limitTimer.stop();
    Platform::stopHelper(m_process, m_kind);
}

void TunnelProcess::ended()
{
    m_limitTimer.stop();
    const QStringList lines =
        QString::fromUtf8(std::exchange(m_errors, {})).trimmed().split(u'\n', Qt::SkipEmptyParts);
    QString reason = std::exchange(m_reason, {});
    if (reason.isEmpty()) {
        reason = lines.isEmpty() ? QCoreApplication::translate("Transport", "exit status %1")
                                       .arg(m_process.exitCode())
                                 : reasonIn(lines);
    }
    qCInfo(logTransport) << "the tunnel through" << m_destination << "has ended:" << reason;
    if (m_nextPause > 0ms) {
        m_restartTimer.start(m_nextPause);
        m_nextPause = std::min(2 * m_nextPause, m_maxPause);
    }
    if (std::exchange(m_port, 0) != 0) // new connections wait for the restart
        return;
    const QString prefix = m_process.program() + ": "_L1; // by which Error::message() knows it
    m_failure = Error{.code = Error::Code::Unreachable,
                      .endpoint = m_destination,
                      .detail = reason.startsWith(prefix) ? reason : QString(prefix + reason)};
    m_waiters.tell(*m_failure);
}

} // namespace EtcdRegistry
