// SPDX-License-Identifier: MIT
#pragma once

#include "http/dialer.h"

#include <QSslSocket>

#include <type_traits>

namespace EtcdRegistry {

/// A QTcpSocket or QSslSocket that a Dialer can connect. It then emits connected() or
/// errorOccurred(), and starts TLS, as it does after Qt's own calls.
template <typename Socket>
class DialedSocket final : public Socket
{
public:
    using Socket::Socket;

    void dial(const QUrl &endpoint, std::shared_ptr<Addresses> addresses,
              const std::optional<Dialer::LocalPort> &forward)
    {
        const auto adopt = [this](qintptr descriptor) {
            this->setSocketDescriptor(descriptor);
            Q_EMIT this->connected();
            if constexpr (std::is_same_v<Socket, QSslSocket>) {
                if (this->state() == QAbstractSocket::ConnectedState)
                    this->startClientEncryption();
            }
        };
        const auto fail = [this](QAbstractSocket::SocketError error, const QString &why) {
            this->setSocketError(error);
            this->setErrorString(why);
            this->setSocketState(QAbstractSocket::UnconnectedState);
            Q_EMIT this->stateChanged(QAbstractSocket::UnconnectedState);
            Q_EMIT this->errorOccurred(error);
        };
        this->setSocketState(QAbstractSocket::HostLookupState);
        m_dialer = new Dialer(endpoint, std::move(addresses), forward, adopt, fail, this);
    }

    void close() override
    {
        if (m_dialer && this->state() == QAbstractSocket::HostLookupState) {
            delete std::exchange(m_dialer, nullptr);
            this->setSocketState(QAbstractSocket::UnconnectedState);
        }
        Socket::close();
    }

private:
    Dialer *m_dialer = nullptr;
};

} // namespace EtcdRegistry
