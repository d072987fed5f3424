// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <optional>

namespace EtcdRegistry::Cli {

/// The options of the command line that say which connection to use; nothing: not given.
struct ConnectionOptions
{
    std::optional<QString> etcd{};
    std::optional<QString> profile{};
    std::optional<QString> passwordFile{};
    QString etcdName = QStringLiteral("--etcd"); ///< what errors call `etcd`
    bool keepsSecrets = false; ///< in the environment, because another connection is to be read
};

/// Returns the connection to use. The cluster is named by --etcd or --profile, else by the variable
/// ETCD_REGISTRY, which is a connection string too, else by ETCDCTL_ENDPOINTS or
/// ETCDCTL_DISCOVERY_SRV; without any of them it is etcd on this machine. Certificates and login
/// that are missing there come from etcdctl's ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY,
/// ETCDCTL_USER and ETCDCTL_PASSWORD. A password that the connection string lacks is looked for in
/// --password-file, ETCD_REGISTRY_PASSWORD, etcdctl's variable and the keychain, and then asked for
/// on a terminal, and so is the passphrase of a key, but for the file. The connection's warnings
/// name the variables of etcdctl that are set and not used. An error names the option or variable
/// that is wrong.
Result<ConnectionString> connectionFrom(const ConnectionOptions &options);

/// So that no program that this one starts has them. connectionFrom() does it unless
/// `keepsSecrets`.
void removeSecretsFromEnvironment();

} // namespace EtcdRegistry::Cli
