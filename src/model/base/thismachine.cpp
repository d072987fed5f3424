// SPDX-License-Identifier: MIT
#include "model/base/thismachine.h"

#include <QNetworkInterface>
#include <QSysInfo>

namespace EtcdRegistry {

bool isThisMachine(const QString &host)
{
    static const QList<QHostAddress> addresses = QNetworkInterface::allAddresses();
    static const QString machine = QSysInfo::machineHostName();
    return host == u"localhost" || host == machine
           || addresses.contains(QHostAddress(QString(host).remove(u'[').remove(u']')));
}

} // namespace EtcdRegistry
