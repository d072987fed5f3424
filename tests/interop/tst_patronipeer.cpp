// SPDX-License-Identifier: MIT
#include "peerfixture.h"
#include "plainhttp.h"
#include "process/freeport.h"
#include "testmain.h"

#include <QDir>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>

#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PatroniPeerTests {

/// Compares our instances with what a Patroni cluster reports of itself, in both stores.
class TestPatroniPeer : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void inV3();
    void inV2();
    void replicasThatCannotStart();

private:
    struct Member
    {
        quint16 apiPort = freePort();
        quint16 port = freePort();
        std::unique_ptr<PeerProgram> patroni;

        PlainHttp::Reply ask(const PlainHttp::Request &request) const
        {
            return PlainHttp(QUrl(u"http://127.0.0.1:%1"_s.arg(apiPort))).ask(request);
        }
        QString url() const { return u"postgres://127.0.0.1:%1/postgres"_s.arg(port); }
    };

    std::unique_ptr<PeerProgram> program(const QStringList &command) const;
    Member startMember(const QString &store, const QString &name) const;
    void examine(const QString &store); ///< Patroni's name of the API

    QString m_scope = u"shopdb"_s;
    QString m_tree;     ///< above usr/
    QString m_postgres; ///< the folder of its programs
};

/// PostgreSQL refuses to run as root.
std::unique_ptr<PeerProgram> TestPatroniPeer::program(const QStringList &command) const
{
    QStringList arguments{u"-i"_s, u"PATH=/usr/bin:/bin"_s, u"HOME="_s + m_folder.path(),
                          u"PYTHONPATH=%1/usr/lib/python3/dist-packages"_s.arg(m_tree)};
    if (geteuid() == 0)
        arguments += u"setpriv --reuid=nobody --regid=nogroup --clear-groups"_s.split(u' ');
    auto process = std::make_unique<PeerProgram>(u"env"_s, arguments + command);
    process->setWorkingDirectory(m_folder.path());
    return process;
}

/// The TTL and the loop keep their defaults, for which the layout declares its heartbeat.
TestPatroniPeer::Member TestPatroniPeer::startMember(const QString &store,
                                                     const QString &name) const
{
    Member member;
    const QString configuration =
        u"scope: %8\n"
        "name: %1\n"
        "log: {level: WARNING}\n"
        "%2: {host: '%3'}\n"
        "restapi: {listen: '127.0.0.1:%4', connect_address: '127.0.0.1:%4'}\n"
        "bootstrap: {dcs: {}, initdb: [no-sync, {auth: trust}]}\n"
        "watchdog: {mode: 'off'}\n"
        "postgresql:\n"
        "  listen: 127.0.0.1:%5\n"
        "  connect_address: 127.0.0.1:%5\n"
        "  data_dir: %6\n"
        "  bin_dir: %7\n"
        "  basebackup: [no-sync, {checkpoint: fast}]\n"
        "  authentication: {superuser: {username: postgres}, replication: {username: copy}}\n"
        "  parameters: {unix_socket_directories: ., fsync: 'off'}\n"_s.arg(
            name, store, etcdAddress(), QString::number(member.apiPort),
            QString::number(member.port), m_folder.filePath(store + name), m_postgres, m_scope);
    member.patroni =
        program({m_tree + u"/usr/bin/patroni"_s, save(name + u".yml"_s, configuration)});
    member.patroni->setProcessChannelMode(QProcess::ForwardedChannels);
    member.patroni->start();
    return member;
}

void TestPatroniPeer::initTestCase()
{
    m_tree = QFileInfo(QStandardPaths::findExecutable(u"patroni"_s))
                 .canonicalFilePath()
                 .section(u'/', 0, -4);
    const QStringList versions =
        QDir(m_tree + u"/usr/lib/postgresql"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    if (!isInstalled("patroni") || versions.isEmpty())
        QSKIP("Patroni or PostgreSQL is not installed");
    if (geteuid() == 0) {
        QCOMPARE(QProcess::execute(u"chown"_s, {u"nobody"_s, m_folder.path()}), 0);
        if (!m_tree.isEmpty()) { // root's cache is private
            QCOMPARE(QProcess::execute(u"cp"_s, {u"-a"_s, m_tree + u"/usr"_s, m_folder.path()}), 0);
            m_tree = m_folder.path();
        }
    }
    m_postgres = u"%1/usr/lib/postgresql/%2/bin"_s.arg(m_tree, versions.last());
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestPatroniPeer::inV3()
{
    examine(u"etcd3"_s);
}

void TestPatroniPeer::inV2()
{
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    QTRY_COMPARE(output(u"--layout patroni list"_s), QString()); // the former members expire
    examine(u"etcd"_s);
}

void TestPatroniPeer::replicasThatCannotStart()
{
    m_scope = u"faultydb"_s;
    const QString store = u"etcd3"_s;
    const Member primary = startMember(store, u"a"_s);
    QTRY_COMPARE(primary.ask({"GET", "/primary"}).status, 200);
    const std::array replicas{startMember(store, u"b"_s), startMember(store, u"c"_s)};
    QTRY_COMPARE(lookedUp(u"patroni"_s, m_scope).size(), 3);
    for (const QString &name : {u"b"_s, u"c"_s}) {
        QVERIFY(!save(store + name + u"/postgresql.auto.conf"_s,
                      u"shared_preload_libraries = 'missing'\n"_s)
                     .isEmpty());
        QCOMPARE(program({m_postgres + u"/pg_ctl"_s, u"stop"_s, u"-mimmediate"_s, u"-D"_s,
                          m_folder.filePath(store + name)})
                     ->run()
                     .status(),
                 0);
    }
    const QString quote = u"1 of 3 up (state is start failed)"_s;
    QString text;
    QTRY_VERIFY2(
        (text = output(u"--layout patroni status faultydb"_s)).contains(quote + u", 2 failed"_s),
        qPrintable(text));
    QVERIFY2(text.contains(u"degraded"_s), qPrintable(text));
    QTRY_VERIFY2((text = output(u"--layout patroni doctor"_s)).contains(quote), qPrintable(text));
    text = output(u"--layout patroni history faultydb --incidents"_s);
    // Patroni may report "crashed" before its first attempt to start.
    static const QRegularExpression incident(
        u"2 instances of Patroni/faultydb reported: state is (crashed|start failed)\\b"_s);
    QVERIFY2(text.contains(incident), qPrintable(text));
}

void TestPatroniPeer::examine(const QString &store)
{
    const Member primary = startMember(store, u"pg1"_s);
    QTRY_COMPARE(primary.ask({"GET", "/primary"}).status, 200);
    const Member replica = startMember(store, u"pg2"_s);
    QTRY_COMPARE(replica.ask({"GET", "/replica"}).status, 200);
    const auto table = [this] {
        return output(u"--layout patroni list --output table"_s).simplified();
    };
    for (const Member *member : {&primary, &replica}) {
        // PlainHttp needs a Content-Length, which Patroni does not send.
        const auto curl =
            program({u"curl"_s, u"http://127.0.0.1:%1/patroni"_s.arg(member->apiPort)});
        const auto status = QJsonDocument::fromJson(curl->run().output);
        const QString columns = u"pg%1 %2 running 1"_s.arg(member == &primary ? 1 : 2)
                                    .arg(status["role"_L1].toString());
        QTRY_VERIFY2(table().contains(columns), qPrintable(table()));
    }
    QCOMPARE(lookedUp(u"patroni"_s, u"shopdb"_s), sortedSet({primary.url(), replica.url()}));
    QVERIFY(Cli(ours(u"--layout patroni leave shopdb --yes"_s)).run().status() > 0);

    const auto write = [&] {
        QCOMPARE(program({m_postgres + u"/psql"_s, u"-Upostgres"_s, u"-c"_s,
                          u"create table t(); drop table t"_s, primary.url()})
                     ->run()
                     .status(),
                 0);
    };
    QCOMPARE(findingsInTwoMinutes(u"patroni"_s, write), QByteArray());

    // A paused Patroni neither restarts PostgreSQL nor stops it at its own end.
    const auto stop = [&](const QString &name) {
        return program(
                   {m_postgres + u"/pg_ctl"_s, u"stop"_s, u"-D"_s, m_folder.filePath(store + name)})
            ->run()
            .status();
    };
    const auto stopAll = qScopeGuard([&] {
        stop(u"pg2"_s);
        stop(u"pg1"_s);
    });
    QCOMPARE(primary.ask({"PATCH", "/config", R"({"pause":true})"}).status, 200);
    QTRY_COMPARE(output(u"--layout patroni list --json"_s).count(u"\"pause\""_s), 2);
    QCOMPARE(stop(u"pg2"_s), 0);
    QTRY_VERIFY(table().contains(u"stopped"_s));
    QCOMPARE(replica.ask({"GET", "/replica"}).status, 503);
    QCOMPARE(lookedUp(u"patroni"_s, u"shopdb"_s), QStringList{primary.url()});
}

QTEST_GUILESS_MAIN(TestPatroniPeer)

} // namespace PatroniPeerTests

#include "tst_patronipeer.moc"
