// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "model/connections/profiles.h"
#include "paths.h"
#include "testmain.h"

#include <QDirIterator>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SecretsTests {

/// Wherever a password comes from, it gets to etcd and to nobody else: it is in no output, log or
/// file, and no program that is started gets it.
class TestSecrets : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void isNowhere_data();
    void isNowhere();
    void isNotInherited();
    void oursBeatsEtcdctls();
    void comesFromAFile();
    void warnsWhereOthersSeeIt();
    void savedConnection();

private:
    /// The command's output and errors, with the log switched on.
    QByteArray said(const QStringList &arguments, const QByteArray &variable,
                    const QByteArray &input = {}) const;
    QString connection(const QString &user = u"ops@"_s) const
    {
        return m_etcd.connectionString(u"/safe?api=v3"_s).replace(u"://"_s, u"://"_s + user);
    }

    const QString m_password = u"tëst:p@ss/1%"_s;
    QTemporaryDir m_home;
    EtcdCluster m_etcd;
};

/// In any encoding that it may have taken.
static QByteArray secretIn(const QByteArray &text, const QString &password)
{
    const QByteArray bytes = password.toUtf8(), encoded = bytes.toPercentEncoding();
    QByteArray escaped;
    for (const QChar c : password)
        escaped += c.unicode() < 128
                       ? QByteArray(1, c.toLatin1())
                       : "\\u" + QByteArray::number(c.unicode(), 16).rightJustified(4, '0');
    const QByteArray login = "ops:" + bytes;
    for (const QByteArray &form : {bytes, encoded, encoded.toLower(), bytes.toBase64(),
                                   login.toBase64(), escaped, bytes.toHex(), password.toLatin1()}) {
        if (text.contains(form))
            return form;
    }
    return {};
}

void TestSecrets::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    QVERIFY(m_etcd.enableAuth(Api::V3, u"ops"_s, m_password));
    for (const char *name : {"HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"})
        qputenv(name, m_home.path().toLocal8Bit());
}

QByteArray TestSecrets::said(const QStringList &arguments, const QByteArray &variable,
                             const QByteArray &input) const
{
    Cli cli(arguments);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"QT_LOGGING_RULES"_s, u"etcdregistry.*=true"_s);
    environment.insert(QString::fromLatin1(variable), m_password);
    cli.setProcessEnvironment(environment);
    cli.run(input);
    return cli.output + cli.error;
}

void TestSecrets::isNowhere_data()
{
    QTest::addColumn<QByteArray>("variable");
    QTest::newRow("ours") << QByteArray("ETCD_REGISTRY_PASSWORD");
    QTest::newRow("etcdctl's") << QByteArray("ETCDCTL_PASSWORD");
}

void TestSecrets::isNowhere()
{
    QFETCH(QByteArray, variable);
    const QString text = connection();
    QVERIFY(m_etcd.put(Api::V3, u"services/safe/web/1"_s,
                       R"({"name":"web","hostname":"10.0.0.1","port":80,"url":"10.0.0.1:80"})"));
    QByteArray all;
    const auto run = [&](const QStringList &arguments) {
        const QByteArray told = said(QStringList{u"-e"_s, text} + arguments, variable);
        all += told;
        return told;
    };
    QVERIFY(run({u"list"_s}).contains("web"));
    run({u"export"_s});
    run({u"copy-as"_s, u"curl"_s, u"web"_s});
    run({u"copy-as"_s, u"etcdctl"_s, u"web"_s});
    run({u"doctor"_s, u"--verbose"_s});
    run({u"members"_s});
    run({u"watch"_s, u"--for"_s, u"1s"_s});
    QVERIFY(run({u"join"_s, u"own"_s, u"--"_s, u"env"_s}).contains("SERVICE_NAME=own"));
    const QByteArray found = secretIn(all, m_password);
    QVERIFY2(found.isEmpty(), found + " is in " + all.mid(all.indexOf(found) - 200, 400));

    QDirIterator files(m_home.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        QVERIFY(file.open(QFile::ReadOnly));
        QVERIFY2(secretIn(file.readAll(), m_password).isEmpty(), qPrintable(file.fileName()));
    }
}

/// Nor by a connection string: the program that is registered knows who it is, and no password.
void TestSecrets::isNotInherited()
{
    const QString login =
        u"ops:"_s + QString::fromLatin1(m_password.toUtf8().toPercentEncoding()) + u'@';
    Cli cli({u"join"_s, u"own"_s, u"--"_s, u"env"_s});
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ETCD_REGISTRY"_s, connection(login));
    environment.insert(u"ETCDCTL_ENDPOINTS"_s, u"http://a:1,http://"_s + login + u"b:2"_s);
    cli.setProcessEnvironment(environment);
    cli.run();
    QVERIFY2(cli.output.contains("ops@127.0.0.1")
                 && cli.output.contains("http://a:1,http://ops@b:2"),
             cli.output);
    QCOMPARE(secretIn(cli.output + cli.error, m_password), QByteArray());
}

/// Where a shell has etcdctl's login of another cluster, too.
void TestSecrets::oursBeatsEtcdctls()
{
    Cli cli({u"list"_s});
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ETCD_REGISTRY"_s, connection({}));
    environment.insert(u"ETCDCTL_USER"_s, u"ops:of another cluster"_s);
    environment.insert(u"ETCD_REGISTRY_PASSWORD"_s, m_password);
    cli.setProcessEnvironment(environment);
    cli.run();
    QVERIFY2(cli.exitCode() < 2, cli.error);
}

void TestSecrets::comesFromAFile()
{
    QFile file(m_home.filePath(u"password"_s));
    QVERIFY(file.open(QFile::WriteOnly));
    file.write(m_password.toUtf8() + "\n");
    file.close();
    Cli cli({u"-e"_s, connection({}), u"--password-file"_s, file.fileName(), u"list"_s});
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"ETCDCTL_USER"_s, u"ops:of another cluster"_s);
    cli.setProcessEnvironment(environment);
    cli.run();
    QVERIFY2(cli.exitCode() < 2, cli.error);
    QVERIFY2(!cli.error.contains("ETCDCTL_PASSWORD"), cli.error); // which is not set
    Cli missing({u"-e"_s, connection(), u"--password-file"_s, u"/nowhere"_s, u"list"_s});
    missing.run();
    QCOMPARE(missing.exitCode(), 2);
    QVERIFY2(missing.error.contains("/nowhere"), missing.error);
    QVERIFY(file.remove());
}

void TestSecrets::warnsWhereOthersSeeIt()
{
    const QString login =
        u"ops:"_s + QString::fromLatin1(m_password.toUtf8().toPercentEncoding()) + u'@';
    QProcess terminal;
    terminal.start(u"script"_s,
                   {u"-qec"_s,
                    u"'%1' -e '%2' list"_s.arg(programPath("etcd-registry"), connection(login)),
                    QProcess::nullDevice()});
    QVERIFY(terminal.waitForFinished());
    const QByteArray shown = terminal.readAll();
    QVERIFY2(shown.contains("The password is visible in the process list."), shown);
}

void TestSecrets::savedConnection()
{
    Cli none({u"profiles"_s});
    none.run();
    QCOMPARE(none.exitCode(), 1);
    QCOMPARE(Profiles().save({.name = u"Safe"_s, .connection = connection()}), QString());
    Cli all({u"profiles"_s, u"--output"_s, u"names"_s});
    QCOMPARE(all.run().output, "Safe\n");
    QVERIFY(said({u"--profile"_s, u"Safe"_s, u"list"_s}, "ETCD_REGISTRY_PASSWORD").contains("web"));
    Cli other({u"--profile"_s, u"Unsafe"_s, u"list"_s});
    other.run();
    QCOMPARE(other.exitCode(), 2);
    QVERIFY2(other.error.contains("No saved connection is named Unsafe. Saved connections: Safe."),
             other.error);
}

QTEST_GUILESS_MAIN(TestSecrets)

} // namespace SecretsTests

#include "tst_secrets.moc"
