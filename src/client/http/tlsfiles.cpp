// SPDX-License-Identifier: MIT
#include "http/tlsfiles.h"

#include "base/userfile.h"
#include "http/crypto.h"
#include "http/pem.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QFileInfo>
#include <QMutex>

#include <algorithm>
#include <optional>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct TlsFilesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::TlsFiles)
};

Error tlsError(const QString &detail)
{
    return {.code = Error::Code::Tls, .detail = detail};
}

/// A pipe, as of `<(command)` in a shell, can be read only once, so its content is kept.
Result<QByteArray> readTlsFile(const QString &path)
{
    if (QFileInfo(expandedPath(path)).isFile())
        return readUserFile(path, FileKind::Certificate);
    static QMutex mutex;
    static QHash<QString, QByteArray> pipes;
    const QMutexLocker lock(&mutex);
    if (pipes.contains(path))
        return pipes.value(path);
    Result<QByteArray> content = readUserFile(path, FileKind::Certificate);
    if (content)
        pipes.insert(path, *content);
    return content;
}

bool holdsKey(const QByteArray &pem)
{
    return pem.contains("PRIVATE KEY-----");
}

bool isEncrypted(const QByteArray &pem)
{
    return pem.contains("ENCRYPTED PRIVATE KEY-----") || pem.contains("4,ENCRYPTED");
}

Error lockedError(const QString &path, const QByteArray &passphrase)
{
    return tlsError(passphrase.isEmpty()
                        ? TlsFilesText::tr("%1 is encrypted, and no passphrase was given").arg(path)
                        : TlsFilesText::tr("wrong passphrase for %1").arg(path));
}

/// The certificates and keys of a file in any supported format.
Result<QByteArray> pemOf(const QString &path, const QByteArray &passphrase)
{
    const Result<QByteArray> content = readTlsFile(path);
    if (!content)
        return tlsError(content.error().detail);
    if (!Pem::isPkcs12(*content))
        return Pem::normalized(*content);
    const auto opened = Crypto::pkcs12ToPem(*content, passphrase);
    if (const auto *pem = std::get_if<QByteArray>(&opened))
        return *pem;
    switch (std::get<Crypto::Pkcs12Fault>(opened)) {
    case Crypto::Pkcs12Fault::WrongPassphrase:
        return lockedError(path, passphrase);
    case Crypto::Pkcs12Fault::Damaged:
        return tlsError(TlsFilesText::tr("%1 is a damaged PKCS#12 file").arg(path));
    case Crypto::Pkcs12Fault::UnsupportedCipher:
        break;
    }
    return tlsError(
        TlsFilesText::tr("%1 uses a cipher that OpenSSL lacks here: export it again with AES")
            .arg(path));
}

Result<QList<QSslCertificate>> certificates(const QString &path, const QByteArray &passphrase)
{
    const Result<QByteArray> pem = pemOf(path, passphrase);
    if (!pem)
        return pem.error();
    QList<QSslCertificate> all = QSslCertificate::fromData(*pem, QSsl::Pem);
    if (!all.isEmpty())
        return all;
    if (pem->contains("BEGIN PKCS7"))
        return tlsError(
            TlsFilesText::tr("%1 is a PKCS#7 bundle: convert it with openssl pkcs7 -print_certs")
                .arg(path));
    return tlsError(holdsKey(*pem)
                        ? TlsFilesText::tr("%1 contains a key but no certificate").arg(path)
                        : TlsFilesText::tr("%1 contains no PEM or DER certificate").arg(path));
}

Result<QSslKey> privateKey(const QString &path, const QByteArray &pem, const QByteArray &passphrase)
{
    for (const auto algorithm : {QSsl::Rsa, QSsl::Ec}) {
        if (const QSslKey key(pem, algorithm, QSsl::Pem, QSsl::PrivateKey, passphrase);
            !key.isNull())
            return key;
    }
    if (const QSslKey key = Crypto::opaqueKey(pem, passphrase); !key.isNull())
        return key;
    if (isEncrypted(pem))
        return lockedError(path, passphrase);
    if (!holdsKey(pem) && pem.contains("CERTIFICATE-----"))
        return tlsError(TlsFilesText::tr("%1 contains a certificate but no key").arg(path));
    return tlsError(TlsFilesText::tr("%1 contains no PEM or DER key").arg(path));
}

/// Why a server would refuse the certificate, if so. Its own refusal would tell us less.
std::optional<Error> faultOf(const QSslCertificate &certificate, const QString &path)
{
    const auto now = QDateTime::currentDateTimeUtc();
    const auto told = [](const QDateTime &time) {
        return time.toUTC().toString(u"yyyy-MM-dd hh:mm 'UTC'"_s);
    };
    if (certificate.expiryDate() < now)
        return tlsError(
            TlsFilesText::tr("%1 expired on %2").arg(path, told(certificate.expiryDate())));
    if (certificate.effectiveDate() > now) {
        return tlsError(TlsFilesText::tr("%1 is not valid before %2")
                            .arg(path, told(certificate.effectiveDate())));
    }
    if (!Crypto::isForClients(certificate))
        return tlsError(
            TlsFilesText::tr("%1 is not a client certificate: it lacks clientAuth").arg(path));
    return {};
}

const QString &fileWithKey(const ConnectionString &connection)
{
    return connection.keyFile.isEmpty() ? connection.certFile : connection.keyFile;
}

Result<void> addClientCertificate(QSslConfiguration &tls, const ConnectionString &connection,
                                  const QByteArray &passphrase)
{
    const auto chain = certificates(connection.certFile, passphrase);
    if (!chain)
        return chain.error();
    const QString &keyFile = fileWithKey(connection);
    const auto pem = pemOf(keyFile, passphrase);
    if (!pem)
        return pem.error();
    const auto key = privateKey(keyFile, *pem, passphrase);
    if (!key)
        return key.error();
    if (!Crypto::isKeyOf(chain->first(), *pem, passphrase)) {
        return tlsError(TlsFilesText::tr("the key %1 does not match the certificate %2")
                            .arg(keyFile, connection.certFile));
    }
    if (const auto fault = faultOf(chain->first(), connection.certFile))
        return *fault;
    tls.setLocalCertificateChain(*chain);
    tls.setPrivateKey(*key);
    return {};
}

} // namespace

Result<QSslConfiguration> tlsConfiguration(const ConnectionString &connection,
                                           const QString &passphrase)
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    if (!connection.caFile.isEmpty()) {
        const auto authorities = certificates(connection.caFile, passphrase.toUtf8());
        if (!authorities)
            return authorities.error();
        tls.setCaCertificates(*authorities);
    }
    if (!connection.certFile.isEmpty()) {
        if (const auto added = addClientCertificate(tls, connection, passphrase.toUtf8()); !added)
            return added.error();
    }
    return tls;
}

bool wantsPassphrase(const ConnectionString &connection)
{
    if (connection.certFile.isEmpty())
        return false;
    const Result<QByteArray> content = readTlsFile(fileWithKey(connection));
    if (!content)
        return false;
    if (!Pem::isPkcs12(*content))
        return isEncrypted(Pem::normalized(*content));
    const auto opened = Crypto::pkcs12ToPem(*content, {});
    const auto *fault = std::get_if<Crypto::Pkcs12Fault>(&opened);
    return fault && *fault == Crypto::Pkcs12Fault::WrongPassphrase;
}

Result<void> checkTlsFiles(const ConnectionString &connection)
{
    for (const QString &path : {connection.caFile, connection.certFile, connection.keyFile}) {
        if (path.isEmpty() || !QFileInfo(expandedPath(path)).isReadable())
            continue;
        const Result<QByteArray> content = readTlsFile(path);
        if (!content)
            return content.error();
        if (path == connection.certFile && connection.keyFile.isEmpty() && !Pem::isPkcs12(*content)
            && !holdsKey(Pem::normalized(*content))) {
            return Error{.code = Error::Code::InvalidArgument,
                         .detail = TlsFilesText::tr("%1 contains no key. Set both cert and key, or "
                                                    "ETCDCTL_CERT and ETCDCTL_KEY.")
                                       .arg(path)};
        }
    }
    return {};
}

bool endsAtTrustAnchor(const QList<QSslError> &errors, const QSslCertificate &peer,
                       const QList<QSslCertificate> &trusted)
{
    const auto now = QDateTime::currentDateTimeUtc();
    const bool isPeerTrusted =
        trusted.contains(peer) && peer.effectiveDate() <= now && now <= peer.expiryDate();
    return std::ranges::all_of(errors, [&](const QSslError &error) {
        switch (error.error()) {
        // OpenSSL reports this only for a certificate from the trust store, which has no expired
        // ones. A wrong signature, name or date below that certificate is a further error.
        case QSslError::UnableToGetIssuerCertificate:
            return true;
        case QSslError::UnableToGetLocalIssuerCertificate:
        case QSslError::UnableToVerifyFirstCertificate:
        case QSslError::SelfSignedCertificateInChain:
            return isPeerTrusted;
        default:
            return false;
        }
    });
}

} // namespace EtcdRegistry
