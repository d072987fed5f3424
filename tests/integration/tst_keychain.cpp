// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "etcdcluster.h"
#include "layout/nativelayout.h"
#include "model/connections/keychain.h"
#include "model/connections/profiles.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeychainTests {

using Secret = Credentials::Secret;

/// Secrets in a real keychain, GNOME's, on a bus of the test's own.
class TestKeychain : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void saysThatThereIsNone();
    void keepsSecrets();
    void isReadAgainAfterARefusal();
    void saysThatItIsLocked();
    void cleanupTestCase();

private:
    static constexpr auto profile = "Schöp/eu 1 (passphrase)"_L1;

    QTemporaryDir m_folder;
    QProcess m_bus, m_keychain;
};

/// First, as a process keeps its bus once it has one. This one starts no keychain by itself.
void TestKeychain::saysThatThereIsNone()
{
    for (const char *folder : {"HOME", "XDG_RUNTIME_DIR", "XDG_DATA_HOME", "XDG_CONFIG_HOME"})
        qputenv(folder, m_folder.path().toLocal8Bit());
    QFile config(m_folder.filePath(u"bus.conf"_s));
    QVERIFY(config.open(QFile::WriteOnly));
    config.write("<busconfig><type>session</type><listen>unix:tmpdir=/tmp</listen>"
                 "<policy context='default'><allow own='*'/><allow eavesdrop='true'/>"
                 "<allow send_destination='*' eavesdrop='true'/></policy></busconfig>");
    config.close();
    m_bus.start(u"dbus-daemon"_s,
                {u"--config-file="_s + config.fileName(), u"--nofork"_s, u"--print-address=1"_s});
    if (!m_bus.waitForStarted())
        QSKIP("There is no dbus-daemon");
    QVERIFY(m_bus.waitForReadyRead());
    qputenv("DBUS_SESSION_BUS_ADDRESS", m_bus.readLine().trimmed());
    const QString problem = await(Keychain::write(profile, Secret::Password, u"tëst:p@ss/1%"_s));
    QVERIFY2(problem.startsWith(u"No system keychain is available. Install"), qPrintable(problem));
    const Result<QString> read = await(Keychain::read(profile, Secret::Password));
    QCOMPARE(read ? QString() : read.error().detail, problem);
}

void TestKeychain::keepsSecrets()
{
    m_keychain.start(u"gnome-keyring-daemon"_s,
                     {u"--foreground"_s, u"--components=secrets"_s, u"--unlock"_s});
    if (!m_keychain.waitForStarted())
        QSKIP("gnome-keyring is not installed");
    m_keychain.write("its own password");
    m_keychain.closeWriteChannel();
    const QString password = u"tëst:p@ss/1%"_s;
    QTRY_COMPARE(await(Keychain::write(profile, Secret::Password, password)), QString());
    QCOMPARE(await(Keychain::write(profile, Secret::Passphrase, u"another"_s)), QString());
    QCOMPARE(await(Keychain::read(profile, Secret::Password)).value(), password);
    QCOMPARE(await(Keychain::read(profile, Secret::Passphrase)).value(), u"another"_s);
    QVERIFY(await(Keychain::read(u"another"_s, Secret::Password)).value().isNull());

    QCOMPARE(await(Keychain::write(profile, Secret::Password, {})), QString());
    QCOMPARE(await(Keychain::write(profile, Secret::Password, {})), QString()); // there is none
    QVERIFY(await(Keychain::read(profile, Secret::Password)).value().isNull());
    QCOMPARE(await(Keychain::read(profile, Secret::Passphrase)).value(), u"another"_s);
}

void TestKeychain::isReadAgainAfterARefusal()
{
    if (m_keychain.state() != QProcess::Running)
        QSKIP("gnome-keyring is not installed");
    EtcdCluster etcd({.v2 = false});
    QVERIFY(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"first"_s));
    const QString connection =
        etcd.connectionString(u"?heartbeat=1"_s).replace(u"://"_s, u"://ops@"_s);
    QCOMPARE(Profiles().save({.name = u"us"_s, .connection = connection}), QString());
    QCOMPARE(await(Keychain::write(u"us"_s, Secret::Password, u"first"_s)), QString());
    const Held held(
        {u"--profile"_s, u"us"_s, u"join"_s, u"web"_s, u"-h"_s, u"h"_s, u"-p"_s, u"1"_s});
    QVERIFY(held.joined);

    const QString key =
        nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1})->key;
    QCOMPARE(await(Keychain::write(u"us"_s, Secret::Password, u"second"_s)), QString());
    QVERIFY(etcd.changePassword(Api::V3, u"ops"_s, u"second"_s) && etcd.remove(Api::V3, key));
    QTRY_VERIFY(etcd.get(Api::V3, key));
}

void TestKeychain::saysThatItIsLocked()
{
    if (m_keychain.state() != QProcess::Running)
        QSKIP("gnome-keyring is not installed");
    EtcdCluster etcd({.v2 = false});
    QVERIFY(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QCOMPARE(
        Profiles().save({.name = u"eu"_s,
                         .connection = etcd.connectionString().replace(u"://"_s, u"://ops@"_s)}),
        QString());
    QCOMPARE(await(Keychain::write(u"eu"_s, Secret::Password, u"secret"_s)), QString());
    m_keychain.terminate();
    QVERIFY(m_keychain.waitForFinished());
    m_keychain.start(u"gnome-keyring-daemon"_s, {u"--foreground"_s, u"--components=secrets"_s});

    Cli cli({u"--profile"_s, u"eu"_s, u"list"_s});
    QTRY_VERIFY2(cli.run().error.contains("keychain is locked. Unlock it"), cli.error);
    QCOMPARE(cli.status(), 3);
    QVERIFY2(cli.error.contains("--password-file") && !cli.error.contains("Check the user"),
             cli.error);
}

void TestKeychain::cleanupTestCase()
{
    for (QProcess *process : {&m_keychain, &m_bus}) {
        process->terminate();
        process->waitForFinished();
    }
}

QTEST_GUILESS_MAIN(TestKeychain)

} // namespace KeychainTests

#include "tst_keychain.moc"
