// SPDX-License-Identifier: MIT
#include "certificates.h"
#include "http/route.h"
#include "http/tlsfiles.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QSslKey>
#include <QStringConverter>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TlsFilesTests {

/// What is wrong with the files of a client certificate is told before anybody is connected to.
class TestTlsFiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void files_data();
    void files();
    void passphrase_data();
    void passphrase();
    void needsNoPassphrase();
    void renewed();

private:
    void openssl(const QString &command);
    void copy(const QString &from, const QString &to,
              const std::function<QByteArray(QByteArray)> &);

    Certificates m_certificates;
};

/// Names of files in it are relative to their folder.
void TestTlsFiles::openssl(const QString &command)
{
    QProcess process;
    process.setWorkingDirectory(m_certificates.path({}));
    process.start(u"openssl"_s, command.split(u' '));
    QVERIFY(process.waitForFinished());
    QVERIFY2(process.exitCode() == 0, process.readAllStandardError());
}

void TestTlsFiles::copy(const QString &from, const QString &to,
                        const std::function<QByteArray(QByteArray)> &change)
{
    QFile source(m_certificates.path(from)), target(m_certificates.path(to));
    QVERIFY(source.open(QFile::ReadOnly) && target.open(QFile::WriteOnly));
    target.write(change(source.readAll()));
}

void TestTlsFiles::initTestCase()
{
    const QString clients = u"extendedKeyUsage=clientAuth"_s;
    const auto now = QDateTime::currentDateTimeUtc();
    const auto at = [](const QString &time) { return QDateTime::fromString(time, Qt::ISODate); };
    QVERIFY2(
        m_certificates.create() && m_certificates.sign(u"b"_s, clients)
            && m_certificates.sign(u"rsa"_s, clients, u"rsa:2048"_s)
            && m_certificates.sign(u"ed"_s, clients, u"ed25519"_s)
            && m_certificates.sign(u"ed448"_s, clients, u"ed448"_s)
            && m_certificates.sign(u"for-servers"_s, u"extendedKeyUsage=serverAuth"_s)
            && m_certificates.sign(u"for-both"_s, u"extendedKeyUsage=serverAuth,clientAuth"_s)
            && m_certificates.sign(u"for-any"_s, u"extendedKeyUsage=anyExtendedKeyUsage"_s)
            && m_certificates.sign(u"does-not-say"_s, u"subjectAltName=DNS:x"_s)
            && m_certificates.date(u"old"_s, now.addYears(-2), at(u"2026-01-02T03:04:00Z"_s))
            && m_certificates.date(u"early"_s, at(u"2096-01-02T03:04:00Z"_s), now.addYears(99)),
        qPrintable(m_certificates.error()));
    openssl(u"ec -in client.key -out sec1.key"_s);
    openssl(u"rsa -in rsa.key -traditional -out pkcs1.key"_s);
    openssl(u"pkcs8 -topk8 -in client.key -passout pass:x -out locked.key"_s);
    openssl(u"rsa -in rsa.key -traditional -aes128 -passout pass:x -out locked1.key"_s);
    openssl(u"pkcs8 -topk8 -in ed.key -passout pass:x -out locked-ed.key"_s);
    openssl(u"ec -in client.key -outform DER -out der.key"_s);
    openssl(u"pkcs12 -export -in client.pem -inkey client.key -certfile ca.pem -passout pass:x "
            "-out client.p12"_s);
    openssl(u"pkcs12 -export -in client.pem -inkey client.key -passout pass: -out open.p12"_s);
    openssl(u"pkcs12 -export -in ed.pem -inkey ed.key -passout pass: -out ed.p12"_s);
    openssl(u"pkcs12 -export -legacy -in rsa.pem -inkey rsa.key -passout pass:x -out legacy.pfx"_s);
    openssl(u"x509 -in client.pem -outform DER -out der.pem"_s);
    openssl(u"rsa -in rsa.key -traditional -outform DER -out rsa.der"_s);
    openssl(u"pkey -in ed.key -outform DER -out ed.der"_s);
    openssl(u"pkcs8 -topk8 -in client.key -passout pass:x -outform DER -out locked.der"_s);
    openssl(u"crl2pkcs7 -nocrl -certfile ca.pem -outform DER -out bundle.p7b"_s);
    copy(u"open.p12"_s, u"cut.p12"_s, [](const QByteArray &der) { return der.first(99); });
    for (const QString &name : {u"client.pem"_s, u"client.key"_s, u"ed.pem"_s, u"ed.key"_s}) {
        copy(name, u"crlf-"_s + name, [](QByteArray text) { return text.replace("\n", "\r\n"); });
        copy(name, u"open-"_s + name, [](QByteArray text) { return text.trimmed(); });
        copy(name, u"one-line-"_s + name, [](const QByteArray &text) { return text.simplified(); });
        copy(name, u"base64-"_s + name, [](const QByteArray &text) { return text.toBase64(); });
        copy(name, u"utf16-"_s + name, [](const QByteArray &text) -> QByteArray {
            return QStringEncoder(QStringConverter::Utf16LE)(u'\ufeff' + QString::fromLatin1(text));
        });
    }
    const auto with = [this](const QString &file) {
        return [this, file](const QByteArray &text) {
            QFile more(m_certificates.path(file));
            return more.open(QFile::ReadOnly) ? text + more.readAll() : QByteArray();
        };
    };
    copy(u"client.pem"_s, u"chain.pem"_s, with(u"ca.pem"_s));
    copy(u"ca.pem"_s, u"turned-chain.pem"_s, with(u"client.pem"_s));
    copy(u"client.pem"_s, u"both.pem"_s, with(u"client.key"_s));
    copy(u"ed.key"_s, u"ed-both.pem"_s, with(u"ed.pem"_s));
    copy(u"client.pem"_s, u"empty"_s, [](const QByteArray &) { return QByteArray(); });
}

void TestTlsFiles::passphrase_data()
{
    QTest::addColumn<QString>("certificate");
    QTest::addColumn<QString>("key");
    for (const auto &[certificate, key] :
         {std::pair(u"client.pem"_s, u"locked.key"_s), std::pair(u"rsa.pem"_s, u"locked1.key"_s),
          std::pair(u"ed.pem"_s, u"locked-ed.key"_s), std::pair(u"client.p12"_s, QString()),
          std::pair(u"legacy.pfx"_s, QString()), std::pair(u"client.pem"_s, u"locked.der"_s)})
        QTest::newRow(qPrintable(certificate + key)) << certificate << key;
}

void TestTlsFiles::passphrase()
{
    QFETCH(QString, certificate);
    QFETCH(QString, key);
    ConnectionString connection;
    connection.certFile = m_certificates.path(certificate);
    connection.keyFile = key.isEmpty() ? key : m_certificates.path(key);
    const QString locked = key.isEmpty() ? connection.certFile : connection.keyFile;
    QVERIFY(wantsPassphrase(connection));
    const auto none = tlsConfiguration(connection);
    QVERIFY(!none);
    QCOMPARE(none.error().detail, locked + u" is encrypted, and no passphrase was given"_s);
    const auto wrong = tlsConfiguration(connection, u"y"_s);
    QVERIFY(!wrong);
    QCOMPARE(wrong.error().detail, u"wrong passphrase for "_s + locked);
    const auto right = tlsConfiguration(connection, u"x"_s);
    QVERIFY2(right, qPrintable(right ? QString() : right.error().message()));
    QVERIFY(!right->privateKey().isNull());
    QVERIFY(!right->localCertificate().isNull());
}

void TestTlsFiles::needsNoPassphrase()
{
    ConnectionString connection;
    QVERIFY(!wantsPassphrase(connection));
    connection.certFile = m_certificates.path(u"open.p12"_s);
    QVERIFY(!wantsPassphrase(connection));
    QVERIFY(tlsConfiguration(connection));
    connection.certFile = m_certificates.path(u"client.pem"_s);
    connection.keyFile = m_certificates.path(u"client.key"_s);
    QVERIFY(!wantsPassphrase(connection));
}

/// A certificate that is renewed is used from the next connection on; while its key is still the
/// old one, the former pair is.
void TestTlsFiles::renewed()
{
    const auto replace = [this](const QString &from, const QString &to) {
        copy(from, to, [](const QByteArray &text) { return text; });
    };
    replace(u"client.pem"_s, u"now.pem"_s);
    replace(u"client.key"_s, u"now.key"_s);
    auto connection = *ConnectionString::parse(u"https://127.0.0.1:1"_s);
    connection.certFile = m_certificates.path(u"now.pem"_s);
    connection.keyFile = m_certificates.path(u"now.key"_s);
    Route route(connection);
    const auto shown = [&] {
        const std::unique_ptr<QTcpSocket> socket(
            route.newSocket(connection.endpoints.first(), nullptr));
        return qobject_cast<QSslSocket *>(socket.get())->localCertificate();
    };
    const QSslCertificate former = shown();
    QVERIFY(!former.isNull());
    replace(u"rsa.pem"_s, u"now.pem"_s);
    advanceClock(std::chrono::milliseconds(1100)); // the files are looked at each second
    QCOMPARE(shown(), former);
    replace(u"rsa.key"_s, u"now.key"_s);
    QTRY_VERIFY(shown() != former);
    QVERIFY(!route.fault());
}

void TestTlsFiles::files_data()
{
    QTest::addColumn<QString>("certificate");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("fault"); // with %1 for the certificate's file, and %2 for the key's
    const auto row = [](const QString &certificate, const QString &key, const QString &fault = {}) {
        QTest::addRow("%s, %s", qPrintable(certificate), qPrintable(key))
            << certificate << key << fault;
    };
    row(u"client.pem"_s, u"client.key"_s);
    row(u"client.pem"_s, u"sec1.key"_s);
    row(u"rsa.pem"_s, u"rsa.key"_s);
    row(u"rsa.pem"_s, u"pkcs1.key"_s);
    row(u"ed.pem"_s, u"ed.key"_s);
    row(u"ed448.pem"_s, u"ed448.key"_s);
    for (const QString &way : {u"crlf-"_s, u"open-"_s}) {
        row(way + u"client.pem"_s, way + u"client.key"_s);
        row(way + u"ed.pem"_s, way + u"ed.key"_s);
    }
    for (const QString &way : {u"base64-"_s, u"utf16-"_s}) {
        row(way + u"client.pem"_s, way + u"client.key"_s);
        row(way + u"ed.pem"_s, way + u"ed.key"_s);
    }
    row(u"der.pem"_s, u"der.key"_s);
    row(u"rsa.pem"_s, u"rsa.der"_s);
    row(u"ed.pem"_s, u"ed.der"_s);
    row(u"both.pem"_s, {});
    row(u"ed-both.pem"_s, {});
    row(u"ed.p12"_s, {});
    row(u"chain.pem"_s, u"client.key"_s);
    row(u"both.pem"_s, u"both.pem"_s);
    row(u"ed-both.pem"_s, u"ed-both.pem"_s);
    row(u"for-both.pem"_s, u"for-both.key"_s);
    row(u"for-any.pem"_s, u"for-any.key"_s);
    row(u"does-not-say.pem"_s, u"does-not-say.key"_s);

    for (const QString &other : {u"b.key"_s, u"rsa.key"_s, u"ed.key"_s})
        row(u"client.pem"_s, other, u"the key %2 does not match the certificate %1"_s);
    row(u"rsa.pem"_s, u"client.key"_s, u"the key %2 does not match the certificate %1"_s);
    row(u"ed.pem"_s, u"ed448.key"_s, u"the key %2 does not match the certificate %1"_s);
    row(u"turned-chain.pem"_s, u"client.key"_s, u"the key %2 does not match the certificate %1"_s);
    row(u"old.pem"_s, u"client.key"_s, u"%1 expired on 2026-01-02 03:04 UTC"_s);
    row(u"early.pem"_s, u"client.key"_s, u"%1 is not valid before 2096-01-02 03:04 UTC"_s);
    row(u"for-servers.pem"_s, u"for-servers.key"_s, u"%1 is not a client certificate"_s);
    row(u"client.pem"_s, u"locked.key"_s, u"%2 is encrypted"_s);
    row(u"rsa.pem"_s, u"locked1.key"_s, u"%2 is encrypted"_s);
    row(u"ed.pem"_s, u"locked-ed.key"_s, u"%2 is encrypted"_s);
    row(u"client.key"_s, u"client.pem"_s, u"%1 contains a key but no certificate"_s);
    row(u"client.pem"_s, u"client.pem"_s, u"%2 contains a certificate but no key"_s);
    row(u"bundle.p7b"_s, u"client.key"_s, u"%1 is a PKCS#7 bundle"_s);
    row(u"cut.p12"_s, u"client.key"_s, u"%1 is a damaged PKCS#12 file"_s);
    row(u"one-line-client.pem"_s, u"client.key"_s, u"%1 contains no PEM or DER certificate"_s);
    row(u"client.pem"_s, u"one-line-client.key"_s, u"%2 contains no PEM or DER key"_s);
    row(u"client.pem"_s, u"empty"_s, u"%2 contains no PEM or DER key"_s);
    row(u"empty"_s, u"client.key"_s, u"%1 contains no PEM or DER certificate"_s);
    row(u"client.pem"_s, u"missing"_s, u"Can't read %2"_s);
}

void TestTlsFiles::files()
{
    QFETCH(QString, certificate);
    QFETCH(QString, key);
    QFETCH(QString, fault);
    ConnectionString connection;
    connection.caFile = m_certificates.path(u"ca.pem"_s);
    connection.certFile = m_certificates.path(certificate);
    connection.keyFile = key.isEmpty() ? key : m_certificates.path(key);
    const auto tls = tlsConfiguration(connection);
    if (fault.isEmpty()) {
        QVERIFY2(tls, qPrintable(tls ? QString() : tls.error().message()));
        QVERIFY(!tls->privateKey().isNull());
        return;
    }
    QVERIFY(!tls);
    QCOMPARE(tls.error().code, Error::Code::Tls);
    fault.replace(u"%1"_s, connection.certFile).replace(u"%2"_s, connection.keyFile);
    const QString message = tls.error().message();
    QVERIFY2(QDir::fromNativeSeparators(message).contains(fault), qPrintable(message));
}

QTEST_GUILESS_MAIN(TestTlsFiles)

} // namespace TlsFilesTests

#include "tst_tlsfiles.moc"
