// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QFuture>
#include <QHostAddress>
#include <QUrl>

namespace EtcdRegistry {

quint16 portOf(const QUrl &endpoint); ///< its own, or that of its scheme

/// The IP addresses of one host name, in the order in which to try them. Lives in the thread that
/// made it.
class Addresses
{
public:
    using Found = Result<QList<QHostAddress>>;

    /// Resolves the name, bypassing Qt's cache, which would hide a change for a minute. Callers
    /// share a lookup that is still running. Pass the result to update().
    QFuture<Found> lookUp(const QString &name);
    /// Addresses that are still valid keep their order.
    void update(const QList<QHostAddress> &found);
    const QList<QHostAddress> &order() const { return m_order; }

    /// This address accepted a connection, and further connections go there too.
    void prefer(const QHostAddress &address);
    /// The server at the preferred address has failed: all others are tried before it.
    void rotate();

private:
    QFuture<Found> m_lookup;
    QList<QHostAddress> m_order;
    QHostAddress m_failed;
};

} // namespace EtcdRegistry
