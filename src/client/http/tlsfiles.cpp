// SPDX-License-Identifier: MIT
#include "http/tlsfiles.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDateTime>
#include <QFile>
#include <QLibrary>
#include <QSslCertificate>
#include <QSslKey>
#include <QSslSocket>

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

Result<QByteArray> read(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return tlsError(TlsFilesText::tr("can't read %1: %2").arg(path, file.errorString()));
    return file.readAll();
}

bool holdsKey(const QByteArray &text)
{
    return text.contains("PRIVATE KEY-----");
}

Result<QList<QSslCertificate>> certificates(const QString &path)
{
    const Result<QByteArray> text = read(path);
    if (!text)
        return text.error();
    QList<QSslCertificate> all = QSslCertificate::fromData(*text, QSsl::Pem);
    if (!all.isEmpty())
        return all;
    return tlsError(holdsKey(*text)
                        ? TlsFilesText::tr("%1 contains a key but no certificate").arg(path)
                        : TlsFilesText::tr("%1 contains no PEM certificate").arg(path));
}

/// Calls functions of OpenSSL that Qt does not offer. They read keys that are neither RSA nor EC,
/// such as Ed25519, and tell what a certificate is for. Like Qt, this class loads OpenSSL when the
/// program runs. Where that fails, or Qt uses another library, only RSA and EC keys can be read,
/// and other faults show in the handshake.
class Crypto
{
    struct Buffer;
    struct Certificate;
    struct Key;
    using Password = int (*)(char *, int, int, void *);

public:
    Crypto()
        : m_library(u"crypto"_s, QSslSocket::sslLibraryVersionNumber() < 0x30000000
                                     ? u"1.1"_s
                                     : QString::number(QSslSocket::sslLibraryVersionNumber() >> 28))
    {
        m_isThere = QSslSocket::activeBackend() == "openssl"_L1 && m_library.load()
                    && resolve(m_newBuffer, "BIO_new_mem_buf") && resolve(m_freeBuffer, "BIO_free")
                    && resolve(m_readKey, "PEM_read_bio_PrivateKey")
                    && resolve(m_freeKey, "EVP_PKEY_free")
                    && resolve(m_isKeyOf, "X509_check_private_key")
                    && resolve(m_uses, "X509_get_extended_key_usage")
                    && resolve(m_clearErrors, "ERR_clear_error");
    }

    /// A key of a kind that Qt has no name for. Null if there is none, or the passphrase is wrong.
    QSslKey opaqueKey(const QByteArray &text, const QByteArray &passphrase) const
    {
        return QSslKey(Qt::HANDLE(read(text, passphrase)));
    }

    bool isKeyOf(const QSslCertificate &certificate, const QByteArray &text,
                 const QByteArray &passphrase) const
    {
        Key *key = read(text, passphrase);
        const bool is = !key || m_isKeyOf(handle(certificate), key) == 1;
        if (key)
            m_freeKey(key);
        if (m_isThere)
            m_clearErrors(); // or Qt would report them with its own next error
        return is;
    }

    bool isForClients(const QSslCertificate &certificate) const
    {
        constexpr quint32 clients = 0x2, anybody = 0x100; // all bits: no use is named
        return !m_isThere || (m_uses(handle(certificate)) & (clients | anybody)) != 0;
    }

private:
    Key *read(const QByteArray &text, const QByteArray &passphrase) const
    {
        if (!m_isThere)
            return nullptr;
        Buffer *buffer = m_newBuffer(text.constData(), int(text.size()));
        // Without this function OpenSSL would ask for a passphrase on the terminal.
        const Password tell = [](char *to, int most, int, void *known) {
            const auto &text = *static_cast<const QByteArray *>(known);
            if (text.isEmpty() || text.size() > most)
                return -1;
            std::ranges::copy(text, to);
            return int(text.size());
        };
        Key *key = m_readKey(buffer, nullptr, tell, const_cast<QByteArray *>(&passphrase));
        m_freeBuffer(buffer);
        m_clearErrors();
        return key;
    }

    template <typename Function>
    bool resolve(Function &function, const char *name)
    {
        function = reinterpret_cast<Function>(m_library.resolve(name));
        return function;
    }

    static Certificate *handle(const QSslCertificate &certificate)
    {
        return reinterpret_cast<Certificate *>(certificate.handle());
    }

    QLibrary m_library;
    bool m_isThere = false;
    Buffer *(*m_newBuffer)(const void *, int) = nullptr;
    int (*m_freeBuffer)(Buffer *) = nullptr;
    Key *(*m_readKey)(Buffer *, Key **, Password, void *) = nullptr;
    void (*m_freeKey)(Key *) = nullptr;
    int (*m_isKeyOf)(Certificate *, Key *) = nullptr;
    quint32 (*m_uses)(Certificate *) = nullptr;
    void (*m_clearErrors)() = nullptr;
};

bool isEncrypted(const QByteArray &text)
{
    return text.contains("ENCRYPTED");
}

Error lockedError(const QString &path, const QByteArray &passphrase)
{
    return tlsError(passphrase.isEmpty()
                        ? TlsFilesText::tr("%1 is encrypted, and no passphrase was given").arg(path)
                        : TlsFilesText::tr("wrong passphrase for %1").arg(path));
}

Result<QSslKey> privateKey(const QString &path, const QByteArray &text,
                           const QByteArray &passphrase, const Crypto &crypto)
{
    for (const auto algorithm : {QSsl::Rsa, QSsl::Ec}) {
        if (const QSslKey key(text, algorithm, QSsl::Pem, QSsl::PrivateKey, passphrase);
            !key.isNull())
            return key;
    }
    if (const QSslKey key = crypto.opaqueKey(text, passphrase); !key.isNull())
        return key;
    if (isEncrypted(text))
        return lockedError(path, passphrase);
    if (!holdsKey(text) && text.contains("CERTIFICATE-----"))
        return tlsError(TlsFilesText::tr("%1 contains a certificate but no key").arg(path));
    return tlsError(TlsFilesText::tr("%1 contains no PEM key").arg(path));
}

/// Why a server would refuse the certificate, if so. Its own refusal would tell us less.
std::optional<Error> faultOf(const QSslCertificate &certificate, const QString &path,
                             const Crypto &crypto)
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
    if (!crypto.isForClients(certificate))
        return tlsError(
            TlsFilesText::tr("%1 is not a client certificate: it lacks clientAuth").arg(path));
    return {};
}

/// A certificate, with those that vouch for it, and its key.
struct Identity
{
    QList<QSslCertificate> chain;
    QSslKey key;
};

Result<Identity> identityIn(const QString &pkcs12, const QByteArray &passphrase)
{
    auto text = read(pkcs12);
    if (!text)
        return text.error();
    QByteArray content = *text;
    QBuffer buffer(&content);
    buffer.open(QIODevice::ReadOnly);
    QSslCertificate certificate;
    QList<QSslCertificate> authorities;
    QSslKey key;
    if (!QSslCertificate::importPkcs12(&buffer, &key, &certificate, &authorities, passphrase))
        return lockedError(pkcs12, passphrase);
    return Identity{QList{certificate} + authorities, key};
}

Result<Identity> identityOf(const ConnectionString &connection, const QByteArray &passphrase,
                            const Crypto &crypto)
{
    if (connection.keyFile.isEmpty())
        return identityIn(connection.certFile, passphrase);
    const auto chain = certificates(connection.certFile);
    if (!chain)
        return chain.error();
    const auto text = read(connection.keyFile);
    if (!text)
        return text.error();
    const auto key = privateKey(connection.keyFile, *text, passphrase, crypto);
    if (!key)
        return key.error();
    if (!crypto.isKeyOf(chain->first(), *text, passphrase)) {
        return tlsError(TlsFilesText::tr("the key %1 does not match the certificate %2")
                            .arg(connection.keyFile, connection.certFile));
    }
    return Identity{*chain, *key};
}

} // namespace

Result<QSslConfiguration> tlsConfiguration(const ConnectionString &connection,
                                           const QString &passphrase)
{
    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    if (!connection.caFile.isEmpty()) {
        const auto authorities = certificates(connection.caFile);
        if (!authorities)
            return authorities.error();
        tls.setCaCertificates(*authorities);
    }
    if (!connection.certFile.isEmpty()) {
        static const Crypto crypto;
        const auto identity = identityOf(connection, passphrase.toUtf8(), crypto);
        if (!identity)
            return identity.error();
        if (const auto fault = faultOf(identity->chain.first(), connection.certFile, crypto))
            return *fault;
        tls.setLocalCertificateChain(identity->chain);
        tls.setPrivateKey(identity->key);
    }
    return tls;
}

bool wantsPassphrase(const ConnectionString &connection)
{
    if (connection.certFile.isEmpty())
        return false;
    if (connection.keyFile.isEmpty())
        return !identityIn(connection.certFile, {});
    const auto text = read(connection.keyFile);
    return text && isEncrypted(*text);
}

} // namespace EtcdRegistry
