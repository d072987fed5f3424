// SPDX-License-Identifier: MIT
#include "base/localaddress.h"

#include <QNetworkInterface>
#include <QNetworkProxy>
#include <QRegularExpression>
#include <QUdpSocket>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

/// Only the name tells it from an uplink that is a bridge too, such as br0, br-lan or vmbr0.
bool isGuestBridge(const QNetworkInterface &interface)
{
    static const QRegularExpression names(
        uR"(^(docker|br-[0-9a-f]{12}$|podman|cni|nerdctl|flannel|cilium_|kube-|virbr|lx[cd]br|)"
        uR"(incusbr|mpqemubr|vboxnet|vmnet|bridge1\d\d$|vEthernet \((WSL|Default Switch|nat\))|)"
        uR"(VMware Network|VirtualBox Host))"_s);
    return interface.humanReadableName().contains(names);
}

/// The source address for a distant host; null: no route. Connecting a UDP socket sends nothing.
QHostAddress routedAddress(const QString &destination)
{
    QUdpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(QHostAddress(destination), 9);
    return socket.localAddress();
}

} // namespace

QString localAddress()
{
    const auto isIpv4 = [](const QHostAddress &address) {
        return address.protocol() == QAbstractSocket::IPv4Protocol;
    };
    QList<QHostAddress> usable, temporary;
    bool isFirstIpv4 = true;
    for (const auto all = QNetworkInterface::allInterfaces(); const auto &interface : all) {
        const auto flags = interface.flags();
        if (flags & QNetworkInterface::IsLoopBack || !(flags & QNetworkInterface::IsRunning))
            continue;
        for (const auto entries = interface.addressEntries(); const auto &entry : entries) {
            const QHostAddress address = entry.ip();
            const bool isNpmsChoice = isIpv4(address) && std::exchange(isFirstIpv4, false);
            if (address.isLinkLocal() || isGuestBridge(interface))
                continue;
            if (isNpmsChoice)
                return address.toString();
            const bool isTemporary =
                !isIpv4(address) && entry.dnsEligibility() == QNetworkAddressEntry::DnsIneligible;
            (isTemporary ? temporary : usable) += address;
        }
    }
    // These are reserved for documentation, so only a default route leads there.
    for (const QString &distant : {u"203.0.113.1"_s, u"3fff::1"_s}) {
        const QHostAddress routed = routedAddress(distant);
        if (temporary.contains(routed)) { // it changes daily, but usually has a lasting sibling
            const auto sibling = std::ranges::find_if(
                usable, [&](const QHostAddress &each) { return each.isInSubnet(routed, 64); });
            return (sibling == usable.end() ? routed : *sibling).toString();
        }
        if (routed.isGlobal()) // as private addresses are too
            return routed.toString();
    }
    std::stable_partition(usable.begin(), usable.end(), isIpv4);
    return (usable + temporary).value(0, QHostAddress::LocalHost).toString();
}

} // namespace EtcdRegistry
