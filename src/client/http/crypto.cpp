// SPDX-License-Identifier: MIT
#include "http/crypto.h"

#include "platform/network.h"

#include <QLibrary>
#include <QScopeGuard>
#include <QSslSocket>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Crypto {
namespace {

class OpenSsl
{
    QLibrary m_library{Platform::cryptoLibraryName(),
                       QSslSocket::sslLibraryVersionNumber() < 0x30000000
                           ? u"1.1"_s
                           : QString::number(QSslSocket::sslLibraryVersionNumber() >> 28)};
    bool m_isThere = QSslSocket::activeBackend() == "openssl"_L1 && m_library.load();

    template <typename Function>
    Function *optional(const char *name)
    {
        return m_isThere ? reinterpret_cast<Function *>(m_library.resolve(name)) : nullptr;
    }

    /// Converts to whichever function pointer it initializes.
    struct Symbol
    {
        QFunctionPointer address;

        template <typename Function>
        operator Function *() const
        {
            return reinterpret_cast<Function *>(address);
        }
    };

    Symbol required(const char *name)
    {
        const QFunctionPointer address = optional<void()>(name);
        m_isThere = address;
        return {address};
    }

public:
    struct Bio;
    struct BioMethod;
    struct Certificate;
    struct Key;
    struct Pkcs12;
    struct Provider;
    struct Stack;
    using Password = int (*)(char *, int, int, void *);

    /// Null if the library or one of its functions is missing.
    static const OpenSsl *instance()
    {
        static const OpenSsl library;
        return library.m_isThere ? &library : nullptr;
    }

    Bio *(*newBio)(const BioMethod *) = required("BIO_new");
    const BioMethod *(*inMemory)() = required("BIO_s_mem");
    Bio *(*bioOver)(const void *, int) = required("BIO_new_mem_buf");
    int (*readBio)(Bio *, void *, int) = required("BIO_read");
    int (*freeBio)(Bio *) = required("BIO_free");
    Key *(*readKey)(Bio *, Key **, Password, void *) = required("PEM_read_bio_PrivateKey");
    int (*writeKey)(Bio *, Key *, const void *, const uchar *, int, Password,
                    void *) = required("PEM_write_bio_PrivateKey");
    void (*freeKey)(Key *) = required("EVP_PKEY_free");
    int (*writeCertificate)(Bio *, Certificate *) = required("PEM_write_bio_X509");
    void (*freeCertificate)(Certificate *) = required("X509_free");
    int (*checkKey)(Certificate *, Key *) = required("X509_check_private_key");
    quint32 (*keyUsage)(Certificate *) = required("X509_get_extended_key_usage");
    Pkcs12 *(*readPkcs12)(Pkcs12 **, const char **, long) = required("d2i_PKCS12");
    int (*verifyMac)(Pkcs12 *, const char *, int) = required("PKCS12_verify_mac");
    int (*parsePkcs12)(Pkcs12 *, const char *, Key **, Certificate **,
                       Stack **) = required("PKCS12_parse");
    void (*freePkcs12)(Pkcs12 *) = required("PKCS12_free");
    void *(*shift)(Stack *) = required("OPENSSL_sk_shift");
    void (*freeStack)(Stack *) = required("OPENSSL_sk_free");
    /// Qt would report remaining errors with its own next one.
    void (*clearErrors)() = required("ERR_clear_error");
    // From OpenSSL 3 on
    Provider *(*loadProvider)(void *, const char *, int) =
        optional<Provider *(void *, const char *, int)>("OSSL_PROVIDER_try_load");
    int (*unloadProvider)(Provider *) = optional<int(Provider *)>("OSSL_PROVIDER_unload");
};

OpenSsl::Certificate *handleOf(const QSslCertificate &certificate)
{
    return reinterpret_cast<OpenSsl::Certificate *>(certificate.handle());
}

OpenSsl::Key *keyIn(const OpenSsl &ssl, const QByteArray &pem, const QByteArray &passphrase)
{
    OpenSsl::Bio *bio = ssl.bioOver(pem.constData(), int(pem.size()));
    // Without this function OpenSSL would ask for a passphrase on the terminal.
    const OpenSsl::Password provide = [](char *to, int most, int, void *known) {
        const auto &text = *static_cast<const QByteArray *>(known);
        if (text.isEmpty() || text.size() > most)
            return -1;
        std::ranges::copy(text, to);
        return int(text.size());
    };
    OpenSsl::Key *key = ssl.readKey(bio, nullptr, provide, const_cast<QByteArray *>(&passphrase));
    ssl.freeBio(bio);
    ssl.clearErrors();
    return key;
}

/// No value: the file can't be decrypted.
std::optional<QByteArray> contentOf(const OpenSsl &ssl, OpenSsl::Pkcs12 *file,
                                    const QByteArray &passphrase)
{
    OpenSsl::Key *key = nullptr;
    OpenSsl::Certificate *own = nullptr;
    OpenSsl::Stack *others = nullptr;
    if (ssl.parsePkcs12(file, passphrase.constData(), &key, &own, &others) != 1)
        return {};
    OpenSsl::Bio *bio = ssl.newBio(ssl.inMemory());
    const auto next = [&] {
        return static_cast<OpenSsl::Certificate *>(others ? ssl.shift(others) : nullptr);
    };
    for (OpenSsl::Certificate *each = own ? own : next(); each; each = next()) {
        ssl.writeCertificate(bio, each);
        ssl.freeCertificate(each);
    }
    if (key)
        ssl.writeKey(bio, key, nullptr, nullptr, 0, nullptr, nullptr);
    QByteArray pem;
    char chunk[4096];
    for (int size = 0; (size = ssl.readBio(bio, chunk, sizeof chunk)) > 0;)
        pem.append(chunk, size);
    ssl.freeBio(bio);
    ssl.freeKey(key);
    ssl.freeStack(others);
    return pem;
}

} // namespace

QSslKey opaqueKey(const QByteArray &pem, const QByteArray &passphrase)
{
    const OpenSsl *ssl = OpenSsl::instance();
    return ssl ? QSslKey(Qt::HANDLE(keyIn(*ssl, pem, passphrase))) : QSslKey();
}

bool isKeyOf(const QSslCertificate &certificate, const QByteArray &pem,
             const QByteArray &passphrase)
{
    const OpenSsl *ssl = OpenSsl::instance();
    OpenSsl::Key *key = ssl ? keyIn(*ssl, pem, passphrase) : nullptr;
    if (!key)
        return true;
    const bool matches = ssl->checkKey(handleOf(certificate), key) == 1;
    ssl->freeKey(key);
    ssl->clearErrors();
    return matches;
}

bool isForClients(const QSslCertificate &certificate)
{
    constexpr quint32 clients = 0x2, anybody = 0x100; // all bits: no use is named
    const OpenSsl *ssl = OpenSsl::instance();
    return !ssl || (ssl->keyUsage(handleOf(certificate)) & (clients | anybody)) != 0;
}

std::variant<QByteArray, Pkcs12Fault> pkcs12ToPem(const QByteArray &der,
                                                  const QByteArray &passphrase)
{
    const OpenSsl *ssl = OpenSsl::instance();
    if (!ssl)
        return Pkcs12Fault::UnsupportedCipher;
    const char *start = der.constData();
    OpenSsl::Pkcs12 *file = ssl->readPkcs12(nullptr, &start, long(der.size()));
    const auto cleanUp = qScopeGuard([&] {
        ssl->freePkcs12(file);
        ssl->clearErrors();
    });
    if (!file)
        return Pkcs12Fault::Damaged;
    if (const auto pem = contentOf(*ssl, file, passphrase))
        return *pem;
    // An empty passphrase has two encodings.
    if (ssl->verifyMac(file, passphrase.constData(), -1) != 1
        && !(passphrase.isEmpty() && ssl->verifyMac(file, nullptr, 0) == 1))
        return Pkcs12Fault::WrongPassphrase;
    // Windows and older tools encrypt with RC2, which OpenSSL 3 only has in this provider.
    OpenSsl::Provider *legacy =
        ssl->loadProvider ? ssl->loadProvider(nullptr, "legacy", 1) : nullptr;
    if (!legacy)
        return Pkcs12Fault::UnsupportedCipher;
    const auto pem = contentOf(*ssl, file, passphrase);
    ssl->unloadProvider(legacy);
    if (!pem)
        return Pkcs12Fault::UnsupportedCipher;
    return *pem;
}

} // namespace EtcdRegistry::Crypto
