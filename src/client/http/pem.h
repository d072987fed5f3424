// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

/// The encodings of certificate and key files. Pure functions.
namespace EtcdRegistry::Pem {

/// The certificates and keys of a file as PEM. The file may be PEM or DER, also base64-encoded
/// as in a Kubernetes secret. Empty: none.
QByteArray normalized(const QByteArray &content);

bool isPkcs12(const QByteArray &content);

} // namespace EtcdRegistry::Pem
