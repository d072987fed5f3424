// SPDX-License-Identifier: MIT
#include "http/tunnelprocess.h"

#include "base/address.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QNetworkProxy>
#include <QPointer>
#include <QRegularExpression>
#include <QSslSocket>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

/// Runs `kubectl port-forward`. Each run chooses its own local port, so that no connection goes to
/// a port that another program has taken meanwhile.
class PortForward : public TunnelProcess
{
public:
    explicit PortForward(const ConnectionString &connection)
        : TunnelProcess(connection.kubeName(), Platform::Helper::Detached, 3s)
        , m_endpoint(connection.endpoints.value(0))
    {
        process().setProgram(u"kubectl"_s);
        process().setArguments({u"port-forward"_s, "--context="_L1 + connection.kubeContext,
                                "--namespace="_L1 + connection.kubeNamespace,
                                u"--address=127.0.0.1"_s, u"--pod-running-timeout=2s"_s, u"--"_s,
                                connection.kubeTarget, u":%1"_s.arg(m_endpoint.port())});
        process().setStandardInputFile(QProcess::nullDevice());
        connect(&process(), &QProcess::readyReadStandardOutput, this, &PortForward::readOutput);
        connect(&process(), &QProcess::readyReadStandardError, this, &PortForward::readErrors);
    }

    /// kubectl can keep accepting connections that lead nowhere. Any response shows that they
    /// don't.
    void check(Duration limit) override
    {
        if (port() == 0 || m_check)
            return;
        // The start took several round trips, so it shows how slow the network is.
        limit = std::max(limit, m_startDuration);
        giveUpAfter(limit, QCoreApplication::translate("Transport", "the pod does not respond"));
        auto *secure = usesTls(m_endpoint) ? new QSslSocket(this) : nullptr;
        m_check = secure ? secure : new QTcpSocket(this);
        m_check->setProxy(QNetworkProxy::NoProxy);
        QTimer::singleShot(limit, m_check, &QObject::deleteLater);
        const auto responded = [this] {
            if (port() != 0)
                opened(port());
        };
        connect(m_check, &QTcpSocket::readyRead, this, responded);
        if (secure) {
            connect(secure, &QSslSocket::encrypted, this, responded);
            connect(secure, &QSslSocket::alertReceived, this, responded);
            secure->setPeerVerifyMode(QSslSocket::VerifyNone); // the server gets no secret
            secure->connectToHostEncrypted(u"127.0.0.1"_s, port());
        } else {
            m_check->connectToHost(u"127.0.0.1"_s, port());
        }
        m_check->write("GET /version HTTP/1.0\r\n\r\n");
    }

private:
    void start() override
    {
        delete m_check;
        const auto limit = std::min(m_restartLimit, connectLimit());
        m_restartLimit = 2 * limit; // the user may have to log in again
        giveUpAfter(
            limit,
            QCoreApplication::translate("Transport", "not ready within %1 s").arg(limit.count()));
        m_started.start();
        process().start();
    }

    void readOutput()
    {
        static const QRegularExpression forwarding(uR"(^Forwarding from 127\.0\.0\.1:(\d+) )"_s);
        while (process().canReadLine()) {
            const quint16 local =
                forwarding.match(QString::fromUtf8(process().readLine())).captured(1).toUShort();
            if (local != 0 && isStarting()) {
                m_startDuration = std::min<Duration>(Duration(m_started.elapsed()), 3s);
                m_restartLimit = 3s + std::chrono::floor<std::chrono::seconds>(m_startDuration);
                opened(local);
            }
        }
    }

    void readErrors()
    {
        static const QRegularExpression refused(u"error occurred forwarding.*onnection refused"_s);
        if (QString::fromUtf8(errors()).contains(refused)) {
            giveUp(
                QCoreApplication::translate("Transport", "the pod refuses connections for port %1")
                    .arg(m_endpoint.port()));
        }
    }

    QString reasonIn(const QStringList &lines) const override
    {
        // Log lines precede the error, and hints may follow it.
        static const QRegularExpression error(u"([Ee]rror|Unable).*"_s,
                                              QRegularExpression::DotMatchesEverythingOption);
        QString reason = lines.value(lines.lastIndexOf(error), lines.last()).trimmed();
        if (reason.endsWith("timed out waiting for the condition"_L1))
            return QCoreApplication::translate("Transport", "the service has no running pod");
        return reason.startsWith("error: "_L1) ? reason.section(u' ', 1) : reason;
    }

    const QUrl m_endpoint;
    QPointer<QTcpSocket> m_check;
    QElapsedTimer m_started;
    Duration m_startDuration{0};
    std::chrono::seconds m_restartLimit = std::chrono::seconds::max();
};

} // namespace

TunnelProcess *newPortForward(const ConnectionString &connection)
{
    return new PortForward(connection);
}

} // namespace EtcdRegistry
