// SPDX-License-Identifier: MIT
#include "model/connections/etcdctlvariables.h"
#include "model/connections/profiles.h"
#include "model/connections/sessionsecrets.h"
#include "system.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ProfilesTests {

/// Saved connections: what becomes of their file, and who knows their secrets.
class TestProfiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void savesAndFinds();
    void keepsNoPassword();
    void readsAnIgnoredTlsOptionAsHttps();
    void refusesTheSameName();
    void leavesOddFilesAlone_data();
    void leavesOddFilesAlone();
    void keepsWhatAnotherProgramSaved();
    void goesToAnotherMachine();
    void readsEtcdctlsVariables();
    void asksOnceForAll();
    void asksAgainWhereRefused();

private:
    QString file() const { return m_folder.filePath(u"config/connections.json"_s); }
    void write(const QByteArray &text) const
    {
        QFile file(this->file());
        QVERIFY(file.open(QFile::WriteOnly));
        file.write(text);
    }
    QByteArray content() const
    {
        QFile file(this->file());
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }
    static Profile shop()
    {
        return {.name = u"Shop"_s,
                .folder = u"Europe"_s,
                .color = u"red"_s,
                .environment = Environment::Production,
                .connection = u"https://ops@10.0.0.1:2379/shop?readonly=true"_s};
    }

    QTemporaryDir m_folder;
};

void TestProfiles::savesAndFinds()
{
    Profiles profiles(file());
    QCOMPARE(profiles.load(), QString());
    QVERIFY(profiles.all().isEmpty());
    QCOMPARE(profiles.save(shop()), QString());
    const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    if (!isWindows()) // which has no file modes
        QCOMPARE(QFile::permissions(file()) & others, QFile::Permissions());

    Profiles again(file());
    QCOMPARE(again.load(), QString());
    QCOMPARE(again.find(u"Shop"_s), shop());
    Profile renamed = shop();
    renamed.name = u"Store"_s;
    QCOMPARE(again.save(renamed, u"Shop"_s), QString());
    QCOMPARE(again.all(), QList{renamed});
    QCOMPARE(again.remove(u"Store"_s), QString());
    QVERIFY(again.all().isEmpty());
}

/// Somebody may have written one into the file.
void TestProfiles::keepsNoPassword()
{
    write(R"({"version":1,"profiles":[{"name":"a","connection":"http://ops:hunter2@b:1"}]})");
    Profiles profiles(file());
    QCOMPARE(profiles.load(), QString());
    QCOMPARE(profiles.find(u"a"_s)->connection, u"http://ops@b:1"_s);
    QCOMPARE(profiles.save(shop()), QString());
    QVERIFY(!content().contains("hunter2"));
}

void TestProfiles::readsAnIgnoredTlsOptionAsHttps()
{
    write(R"({"version":1,"profiles":[{"name":"a","connection":"ops@b:1?tls=true&readonly"}]})");
    Profiles profiles(file());
    QCOMPARE(profiles.load(), QString());
    QCOMPARE(profiles.find(u"a"_s)->connection, u"https://ops@b:1?readonly=true"_s);
}

void TestProfiles::refusesTheSameName()
{
    write({});
    QFile::remove(file());
    Profiles profiles(file());
    QCOMPARE(profiles.save(shop()), QString());
    Profile other = shop();
    other.folder.clear();
    QVERIFY(profiles.save(other).contains("already"_L1));
    QCOMPARE(profiles.save(other, u"Shop"_s), QString()); // it is the same one
    other.name = profiles.freeName(u"Shop"_s);
    QCOMPARE(other.name, u"Shop (2)"_s);
    QCOMPARE(profiles.save(other), QString());
    QVERIFY(profiles.save(shop(), u"Shop (2)"_s).contains("already"_L1));
    QCOMPARE(profiles.all().size(), 2);
}

void TestProfiles::leavesOddFilesAlone_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("words");
    QTest::newRow("broken") << QByteArray("{\"version\":1,") << u"at line 1, column 14"_s;
    QTest::newRow("newer") << QByteArray("{\"version\":4,\"profiles\":[]}") << u"newer version"_s;
    QTest::newRow("another program's") << QByteArray("[1]") << u"no saved connections"_s;
    QTest::newRow("no name") << QByteArray(R"({"version":1,"profiles":[{"connection":"a:1"}]})")
                             << u"connection 1 is not valid"_s;
    QTest::newRow("no connection")
        << QByteArray(R"({"version":1,"profiles":[{"name":"a","connection":"ftp://b"}]})")
        << u"connection 1 is not valid"_s;
    QTest::newRow("environment of a newer version") << QByteArray(
        R"({"version":1,"profiles":[{"name":"a","connection":"b:1","environment":"moon"}]})")
                                                    << u"connection 1 is not valid"_s;
}

void TestProfiles::leavesOddFilesAlone()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, words);
    write(text);
    Profiles profiles(file());
    QVERIFY2(profiles.load().contains(words), qPrintable(profiles.load()));
    QVERIFY(profiles.save(shop()).contains(words));
    QVERIFY(profiles.remove(u"a"_s).contains(words));
    QCOMPARE(content(), text);
}

void TestProfiles::keepsWhatAnotherProgramSaved()
{
    QFile::remove(file());
    Profiles one(file()), another(file());
    QCOMPARE(one.load(), QString());
    QCOMPARE(another.save(shop()), QString());
    Profile second = shop();
    second.name = u"second"_s;
    QCOMPARE(one.save(second), QString());
    QCOMPARE(one.all().size(), 2);
}

void TestProfiles::goesToAnotherMachine()
{
    QFile::remove(file());
    Profiles profiles(file());
    QCOMPARE(profiles.save(shop()), QString());
    const QByteArray exported = Profiles::exported(profiles.all());
    QCOMPARE(profiles.import(exported), QString());
    QCOMPARE(profiles.import(exported), QString());
    QStringList names;
    for (const Profile &profile : profiles.all())
        names.append(profile.name);
    QCOMPARE(names, (QStringList{u"Shop"_s, u"Shop (2)"_s, u"Shop (3)"_s}));
    QVERIFY(profiles.import("{}").contains("Nothing was imported"_L1));
}

void TestProfiles::readsEtcdctlsVariables()
{
    QVERIFY(!EtcdctlVariables::connection());
    qputenv("ETCDCTL_ENDPOINTS", "a:2379,b:2379");
    qputenv("ETCDCTL_CACERT", "/ca.pem");
    qputenv("ETCDCTL_USER", "ops:hunter2");
    const auto connection = EtcdctlVariables::connection();
    qputenv("ETCDCTL_ENDPOINTS", "http://a:2379");
    QVERIFY(!EtcdctlVariables::connection()); // a CA certificate never ends in plain http
    for (const char *name : {"ETCDCTL_ENDPOINTS", "ETCDCTL_CACERT", "ETCDCTL_USER"})
        qunsetenv(name);
    QVERIFY(connection);
    QCOMPARE(connection->toString(), u"https://ops@a:2379,b:2379?ca=/ca.pem"_s);
}

/// Several connections of a session need the password at the same time.
void TestProfiles::asksOnceForAll()
{
    using Secret = Credentials::Secret;
    SessionSecrets secrets({});
    QSignalSpy wanted(&secrets, &SessionSecrets::wanted);
    auto first = secrets.ask(Secret::Password), second = secrets.ask(Secret::Password);
    QTRY_COMPARE(wanted.size(), 1);
    secrets.answer(Secret::Password, u"x"_s);
    QTRY_VERIFY(first.isFinished() && second.isFinished());
    QCOMPARE(*second.result(), u"x"_s);
    auto later = secrets.ask(Secret::Password);
    QTRY_VERIFY(later.isFinished());
    QCOMPARE(wanted.size(), 1);

    auto cancelled = secrets.ask(Secret::Passphrase);
    QTRY_COMPARE(wanted.size(), 2);
    secrets.answer(Secret::Passphrase, {});
    QTRY_VERIFY(cancelled.isFinished());
    QVERIFY(cancelled.result().error().message().contains("passphrase"_L1));
}

void TestProfiles::asksAgainWhereRefused()
{
    using Secret = Credentials::Secret;
    SessionSecrets secrets({});
    QSignalSpy wanted(&secrets, &SessionSecrets::wanted);
    QVERIFY(!secrets.refuse(Secret::Password)); // nobody was asked
    auto answer = secrets.ask(Secret::Password);
    QTRY_COMPARE(wanted.size(), 1);
    secrets.answer(Secret::Password, u"x"_s);
    QTRY_VERIFY(answer.isFinished());
    QVERIFY(secrets.refuse(Secret::Password));
    answer = secrets.ask(Secret::Password);
    QTRY_COMPARE(wanted.size(), 2);
}

QTEST_GUILESS_MAIN(TestProfiles)

} // namespace ProfilesTests

#include "tst_profiles.moc"
