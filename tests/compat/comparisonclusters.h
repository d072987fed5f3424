// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

#include <QJsonObject>

/// The clusters on which two releases are compared. They are filled without our client.
namespace EtcdRegistry::Comparison {

/// The port of every instance. It is reserved for this process, and nothing listens on it.
quint16 closedPort();

enum class Kind { NativeV2, NativeV3, Mixed, HomeMade };

/// Runs web, cart and db, after several deploys; db also runs in the native namespace "staging".
/// Payment starts last. Keys have long TTLs, so none is late. Functions return false if etcd fails.
class SampleCluster
{
public:
    explicit SampleCluster(Kind kind);

    bool start();
    bool killPaymentAndDb(); ///< except the db in staging

    QString connection() const;
    QString address() const; ///< host and port

private:
    Api api() const { return m_kind == Kind::NativeV2 ? Api::V2 : Api::V3; }
    bool add(const QString &service, int number, const QString &nameSpace = {});
    bool remove(const QString &service, int number);
    std::pair<QString, QByteArray> entry(const QString &service, int number,
                                         const QString &nameSpace) const;

    Kind m_kind;
    EtcdCluster m_etcd;
};

} // namespace EtcdRegistry::Comparison
