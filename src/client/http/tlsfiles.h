// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"

#include <QSslConfiguration>
#include <QSslError>

namespace EtcdRegistry {

/// The TLS settings of https connections: the authorities that the connection string names, or else
/// the system's, and its client certificate, with a key of any kind that OpenSSL knows. Fails (Tls)
/// if a file can't be read, or a server would refuse the certificate in it. passphrase: of the key;
/// null: none is known. Takes 20 ms.
Result<QSslConfiguration> tlsConfiguration(const ConnectionString &connection,
                                           const QString &passphrase = {});

/// Whether the client certificate's key can be read only with a passphrase.
bool wantsPassphrase(const ConnectionString &connection);

/// Fails (InvalidArgument) if a file exists but is too large or is no certificate file at all, or
/// if the client certificate has no key. tlsConfiguration() reports all other faults.
Result<void> checkTlsFiles(const ConnectionString &connection);

/// Whether the errors of a handshake only say that the chain ends at one of `trusted` instead of
/// at a root. OpenSSL needs a root, while Go and curl accept any certificate as a trust anchor.
bool endsAtTrustAnchor(const QList<QSslError> &errors, const QSslCertificate &peer,
                       const QList<QSslCertificate> &trusted);

} // namespace EtcdRegistry
