// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

/// The encodings of certificate and key files. Pure functions.
namespace EtcdRegistry::Pem {

/// The certificates and keys of a file as clean PEM. The file may be DER, or PEM that is indented,
/// on one line, a JSON string, or base64-encoded again as in a Kubernetes secret. Empty: none.
QByteArray normalized(const QByteArray &content);

bool isPkcs12(const QByteArray &content);

} // namespace EtcdRegistry::Pem
