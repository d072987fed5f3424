// SPDX-License-Identifier: MIT
#pragma once

#include <QSslCertificate>
#include <QSslKey>

#include <variant>

/// Functions of OpenSSL that Qt does not offer. Like Qt, they load OpenSSL when the program runs.
/// Where that fails, or Qt uses another library, only RSA and EC keys in PEM or DER files can be
/// read, and other faults show in the handshake. Any thread.
namespace EtcdRegistry::Crypto {

/// A key of a kind that Qt has no name for, such as Ed25519. Null if there is none, or the
/// passphrase is wrong.
QSslKey opaqueKey(const QByteArray &pem, const QByteArray &passphrase);

bool isKeyOf(const QSslCertificate &certificate, const QByteArray &pem,
             const QByteArray &passphrase);
bool isForClients(const QSslCertificate &certificate);

enum class Pkcs12Fault { WrongPassphrase, Damaged, UnsupportedCipher };
/// The certificates, the own one first, and the unencrypted key of a PKCS#12 file. Qt's importer
/// logs each wrong passphrase, and reads neither legacy ciphers nor Ed25519 keys.
std::variant<QByteArray, Pkcs12Fault> pkcs12ToPem(const QByteArray &der,
                                                  const QByteArray &passphrase);

} // namespace EtcdRegistry::Crypto
