// SPDX-License-Identifier: MIT
#include "http/dialer.h"

#include "base/connectionstring.h"
#include "base/continuation.h"

#include <QFile>
#include <QNetworkProxy>
#include <QTcpSocket>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace std::chrono_literals;

namespace EtcdRegistry {

Dialer::Dialer(const QUrl &endpoint, std::shared_ptr<Addresses> addresses, Connected connected,
               Failed failed, QObject *parent)
    : QObject(parent)
    , m_endpoint(endpoint)
    , m_addresses(std::move(addresses))
    , m_connected(std::move(connected))
    , m_failed(std::move(failed))
{
    if (isUnixSocket(endpoint)) {
        QMetaObject::invokeMethod(
            this, [this] { dialPath(); }, Qt::QueuedConnection);
        return;
    }
    connect(&m_stagger, &QTimer::timeout, this, &Dialer::dialNext);
    m_stagger.start(250ms);
    m_addresses->lookUp(endpoint.host())
        | then(this, [this](const Addresses::Found &found) { resolved(found); });
}

void Dialer::dialPath()
{
    const QByteArray path = QFile::encodeName(m_endpoint.path());
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (size_t(path.size()) >= sizeof address.sun_path)
        return fail(QAbstractSocket::HostNotFoundError, qt_error_string(ENAMETOOLONG));
    std::memcpy(address.sun_path, path.constData(), size_t(path.size()));
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (descriptor >= 0
        && ::connect(descriptor, reinterpret_cast<sockaddr *>(&address), sizeof address) == 0)
        return succeed(descriptor);
    const QString why = qt_error_string(errno);
    if (descriptor >= 0)
        ::close(descriptor);
    fail(QAbstractSocket::ConnectionRefusedError, why);
}

void Dialer::resolved(const Addresses::Found &found)
{
    m_isResolved = true;
    if (found)
        m_addresses->update(*found);
    else if (m_addresses->order().isEmpty())
        return fail(QAbstractSocket::HostNotFoundError, found.error().detail);
    dialNext();
    if (m_running == 0) // the former addresses have failed already, and there is no other
        fail(QAbstractSocket::ConnectionRefusedError, qt_error_string(ECONNREFUSED));
}

void Dialer::dialNext()
{
    const QList<QHostAddress> &order = m_addresses->order();
    const auto next = std::ranges::find_if(
        order, [this](const QHostAddress &address) { return !m_tried.contains(address); });
    if (m_isOver || next == order.end())
        return;
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): connecting may reorder the list
    const QHostAddress address = *next;
    m_tried.append(address);
    ++m_running;
    m_stagger.start();

    auto *socket = new QTcpSocket(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    connect(socket, &QTcpSocket::connected, this, [this, socket, address] {
        if (m_isOver)
            return;
        const int descriptor = ::fcntl(int(socket->socketDescriptor()), F_DUPFD_CLOEXEC, 0);
        if (descriptor < 0)
            return fail(QAbstractSocket::SocketResourceError, qt_error_string(errno));
        m_addresses->prefer(address);
        succeed(descriptor);
    });
    const auto failed = [this, socket] {
        --m_running;
        dialNext();
        if (m_running == 0 && m_isResolved)
            fail(socket->error(), socket->errorString());
    };
    connect(socket, &QTcpSocket::errorOccurred, this, failed, Qt::QueuedConnection);
    socket->connectToHost(address, quint16(m_endpoint.port(usesTls(m_endpoint) ? 443 : 80)));
}

void Dialer::succeed(int descriptor)
{
    m_isOver = true;
    m_stagger.stop();
    const QList<QTcpSocket *> sockets = findChildren<QTcpSocket *>();
    for (QTcpSocket *socket : sockets)
        socket->abort();
    m_connected(descriptor);
}

void Dialer::fail(QAbstractSocket::SocketError error, const QString &why)
{
    m_stagger.stop();
    if (!std::exchange(m_isOver, true))
        m_failed(error, why);
}

} // namespace EtcdRegistry
