// SPDX-License-Identifier: MIT
#include "model/connections/typedsecrets.h"

#include "base/continuation.h"
#include "model/connections/keychain.h"
#include "model/connections/sessionsecrets.h"

#include <QCoreApplication>

#include <tuple>

namespace EtcdRegistry {

namespace {

struct TypedSecretsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::TypedSecrets)
};

} // namespace

bool TypedSecrets::matches(const ConnectionString &connection) const
{
    const auto recipient = [](const ConnectionString &each) {
        return std::tuple(each.user, each.endpoints, each.discovery, each.path, each.proxy,
                          each.tunnel, each.kubeName(), each.caFile, each.serverName, each.pin,
                          each.certFile, each.keyFile);
    };
    return m_connection.credentials && recipient(connection) == recipient(m_connection);
}

void TypedSecrets::remember(const ConnectionString &connection)
{
    if (!connection.credentials)
        return;
    const auto secrets = secretsFor(connection);
    m_connection = connection;
    m_connection.credentials = secrets;
}

std::shared_ptr<SessionSecrets> TypedSecrets::secretsFor(const ConnectionString &connection,
                                                         const QString &profile) const
{
    auto secrets = std::make_shared<SessionSecrets>(profile);
    if (matches(connection))
        secrets->take(*m_connection.credentials);
    if (connection.credentials)
        secrets->take(*connection.credentials);
    return secrets;
}

ConnectionString TypedSecrets::completed(ConnectionString connection) const
{
    if (matches(connection))
        connection.credentials = secretsFor(connection);
    return connection;
}

QFuture<SecretReport> saveSecret(const QString &profile, Credentials::Secret secret,
                                 const QString &text)
{
    const auto report = [profile, secret](const QString &why) -> SecretReport {
        if (!why.isEmpty())
            return {false, TypedSecretsText::tr("The secret was not saved, so you will be prompted "
                                                "for it in later sessions. %1")
                               .arg(why)};
        const QString saved =
            secret == Credentials::Secret::Password
                ? TypedSecretsText::tr("The password of %1 was saved in the system keychain.")
                : TypedSecretsText::tr(
                    "The key passphrase of %1 was saved in the system keychain.");
        return {true, saved.arg(profile)};
    };
    return Keychain::write(profile, secret, text) | then(qApp, report);
}

} // namespace EtcdRegistry
