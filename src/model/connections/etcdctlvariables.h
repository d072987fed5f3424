// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QMap>
#include <QStringList>

namespace EtcdRegistry {

/// What etcdctl takes from the environment: its variables ETCDCTL_*, as far as they have a value.
/// Each counts for what a connection string does not say. A value.
class EtcdctlVariables
{
public:
    EtcdctlVariables() = default; ///< none is set
    static EtcdctlVariables ofEnvironment();

    /// The connection that etcdctl would use, without its password; an error if ETCDCTL_ENDPOINTS
    /// is not set, or wrong.
    static Result<ConnectionString> connection();

    /// ETCDCTL_ENDPOINTS, or else ETCDCTL_DISCOVERY_SRV as a connection string; empty: neither.
    QString takeHosts();

    /// Parses a connection string. Where these variables name certificates, hosts without a
    /// protocol are https.
    Result<ConnectionString> parse(const QString &text) const;
    /// Adds the files, for https, and the user, where the connection has none.
    void complete(ConnectionString &connection);
    QString takePassword(); ///< null: there is none

    /// The names of those that were not taken, for warnings. ETCDCTL_ENDPOINTS and ETCDCTL_API
    /// are never among them, as they are often set for etcdctl alone.
    QStringList left() const { return m_left.keys(); }
    static bool isCertificate(const QString &name);

private:
    QMap<QString, QString> m_left;
    QString m_endpoints;
    std::optional<Api> m_api;  ///< ETCDCTL_API, for connection() only
    QString m_passwordOfLogin; ///< in ETCDCTL_USER, as "user:password"
};

} // namespace EtcdRegistry
