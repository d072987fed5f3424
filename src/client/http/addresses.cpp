// SPDX-License-Identifier: MIT
#include "http/addresses.h"

#include "base/address.h"
#include "base/connectionstring.h"
#include "platform/network.h"

#include <QCoreApplication>
#include <QPromise>

#include <thread>

namespace EtcdRegistry {

quint16 portOf(const QUrl &endpoint)
{
    return quint16(endpoint.port(usesTls(endpoint) ? 443 : 80));
}

static Addresses::Found resolveName(const QByteArray &name, const QString &notFound)
{
    const Platform::HostLookup lookup = Platform::lookUpHost(name);
    if (!lookup.error.isEmpty()) {
        return Error{.code = Error::Code::Unreachable,
                     .detail = lookup.isUnknown ? notFound : lookup.error};
    }
    QList<QHostAddress> found;
    for (const QHostAddress &address : lookup.addresses) {
        if (!found.contains(address))
            found.append(address);
    }
    return found;
}

QFuture<Addresses::Found> Addresses::lookUp(const QString &name)
{
    if (!m_lookup.isFinished())
        return m_lookup;
    QPromise<Found> promise;
    promise.start();
    m_lookup = promise.future();
    const QString notFound =
        QCoreApplication::translate("Transport", "Host %1 not found").arg(name);
    // Detached: a lookup can't be cancelled, and a dead name server must not delay the exit.
    std::thread([promise = std::move(promise), ace = QUrl::toAce(name), notFound]() mutable {
        promise.addResult(resolveName(ace, notFound));
        promise.finish();
    }).detach();
    return m_lookup;
}

void Addresses::update(const QList<QHostAddress> &found)
{
    m_order.removeIf([&](const QHostAddress &known) { return !found.contains(known); });
    for (const QHostAddress &address : found) {
        if (!m_order.contains(address))
            m_order.append(address);
    }
    if (m_order.removeOne(m_failed))
        m_order.append(m_failed);
}

void Addresses::prefer(const QHostAddress &address)
{
    if (m_order.removeOne(address))
        m_order.prepend(address);
    if (address == m_failed)
        m_failed.clear();
}

void Addresses::rotate()
{
    if (m_order.isEmpty())
        return;
    m_failed = m_order.takeFirst();
    m_order.append(m_failed);
}

} // namespace EtcdRegistry
