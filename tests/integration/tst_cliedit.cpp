// SPDX-License-Identifier: MIT
// The lambdas end with a local sender or context, before the variables that they capture.
// clazy:excludeall=lambda-in-connect
#include "cli.h"
#include "files.h"
#include "isolatedtest.h"
#include "leasekeeper.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "peer.h"
#include "process/freeport.h"
#include "proxyserver.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "seededrandom.h"
#include "testmain.h"
#include "volume.h"
#include "waiting.h"

#include <QDirIterator>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpSocket>
#include <QThread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliEditTests {

/// The commands edit, weight, drain, undrain and probe.
class TestCliEdit : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void cleanup()
    {
        m_ownData.reset();
        m_owner.reset();
    }
    void onTheReferenceCluster();
    void drainsAndRestores_data();
    void drainsAndRestores();
    void survivesBeingKilled();
    void survivesRandomKills_data();
    void survivesRandomKills();
    void refusesToDrainWithoutStoring();
    void reportsADamagedFile();
    void explainsANegativeWeight();
    void printsHostileTextPlainly();
    void forgetsADeniedDrain();
    void reportsAnEndedDrain();
    void doesNotRestoreAfterTheLeaseEnds();
    void usesTheEditor();
    void reportsThatNpmReverts();
    void changesNothingIfReadOnly();
    void leavesInPlace();
    void probes();
    void probesDrainedInstances();

private:
    QStringList arguments(const QString &line, const QString &options = u"?api=v3"_s) const
    {
        return QStringList{u"-e"_s, m_etcd.connectionString(options)} + line.split(u' ');
    }
    QProcessEnvironment environment() const
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        if (m_ownData)
            variables.insert(u"XDG_DATA_HOME"_s, m_ownData->path());
        return variables;
    }
    QString editsFile() const
    {
        return QDirIterator(m_ownData->path(), {u"*.json"_s}, QDir::Files,
                            QDirIterator::Subdirectories)
            .next();
    }
    int statusOf(const QString &line)
    {
        Cli cli(arguments(line));
        cli.setProcessEnvironment(environment());
        cli.runAside();
        m_output = cli.output;
        m_error = cli.error;
        return cli.status();
    }
    QJsonValue printed(QLatin1StringView field, int index = 0) const
    {
        return QJsonDocument::fromJson(m_output)[index][field];
    }
    /// All v3 keys with their values and leases.
    QJsonArray everything()
    {
        QJsonArray all;
        const QJsonArray keys = range()["kvs"_L1].toArray();
        for (const auto &each : keys)
            all += QJsonArray{each["key"_L1], each["value"_L1], each["lease"_L1]};
        return all;
    }
    QJsonObject range()
    {
        return m_etcd.post(u"/v3/kv/range"_s, {{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}})
            .json();
    }
    bool putKratos(const QString &name, const QString &url = u"grpc://127.0.0.1:9"_s,
                   const QString &id = u"a"_s)
    {
        return m_etcd.put(
            Api::V3, u"/microservices/%1/%2"_s.arg(name, id),
            uR"({"id": "%1", "name": "%2", "endpoints": [ "%3" ]})"_s.arg(id, name, url).toUtf8(),
            900);
    }
    /// Registers an instance whose owner renews its lease until the test ends.
    bool putRunning(const QString &key, const QByteArray &value)
    {
        const qint64 lease = RawKeys::grant(m_etcd, 900);
        m_owner.emplace(m_etcd.endpoints(), QSslConfiguration(), QString(), QString());
        m_owner->keep(lease, std::chrono::seconds(1));
        return RawKeys::put(m_etcd, key.toUtf8(), value, lease);
    }

    EtcdCluster m_etcd;
    std::optional<LeaseKeeper> m_owner;
    std::optional<QTemporaryDir> m_ownData; ///< for a test that needs its own edits file
    QByteArray m_output;
    QByteArray m_error;
};

void TestCliEdit::onTheReferenceCluster()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const auto target = cluster.instances().at(ReferenceCluster::instancesPerLayout);
    const auto run = [&](const QString &line) {
        Cli cli(QStringList{u"-e"_s, cluster.connectionString(u"?deadline=60000"_s)}
                + line.split(u' '));
        m_output = cli.run().output;
        m_error = cli.error;
        return cli.status();
    };
    const QString one =
        u" %1 --url 127.0.0.1:%2 --yes --json"_s.arg(target.service).arg(target.port);
    const auto value = [&] {
        return cluster.etcd().get(Api::V3, target.key).value_or(QByteArray());
    };
    QCOMPARE(run(u"drain %1 --yes"_s.arg(target.service)), 2); // it is also a native service
    QVERIFY2(m_error.contains("kratos/account, native/account"), m_error);
    QCOMPARE(run(u"drain account.rpc --yes"_s), 2);
    QVERIFY2(m_error.contains("go-zero can't be drained"), m_error);
    QCOMPARE(run(u"drain"_s + one + u" --dry-run"_s), 0);
    QCOMPARE(printed("result"_L1), u"planned"_s);
    QCOMPARE(value(), target.value);

    QCOMPARE(run(u"drain"_s + one), 0);
    QVERIFY(value().contains(R"("endpoints":[])"));
    QCOMPARE(run(u"list --layout kratos --output table "_s + target.service), 0);
    QVERIFY2(m_output.contains(':' + QByteArray::number(target.port)), m_output);
    QCOMPARE(run(u"weight"_s + one + u" 7"_s), 0);
    QCOMPARE(run(u"edit"_s + one + u" --field version=2 --field metadata.zone=x"_s), 0);
    QCOMPARE(run(u"undrain"_s + one), 0);
    const QJsonDocument document = QJsonDocument::fromJson(value());
    QCOMPARE(document["endpoints"_L1], QJsonDocument::fromJson(target.value)["endpoints"_L1]);
    QCOMPARE(document["metadata"_L1]["weight"_L1], u"7"_s);
    QCOMPARE(document["version"_L1], u"2"_s);
    QVERIFY(cluster.stopInstance(ReferenceCluster::instancesPerLayout)); // revokes the first lease
    QCOMPARE(value(), QByteArray());
}

void TestCliEdit::drainsAndRestores_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    const auto row = [](const char *layout, const char *name, const char *key, const char *value) {
        QTest::newRow(layout) << QString::fromLatin1(name) << QString::fromLatin1(key)
                              << QByteArray(value);
    };
    row("kratos", "k", "/microservices/k/a",
        R"({ "id":"a", "name":"k", "endpoints":[ "grpc://127.0.0.1:9" ] })");
    row("rpcx", "r", "/rpcx_test/r/tcp@127.0.0.1:9", "group=a");
    row("skydns", "s.test", "/skydns/test/s/x1", R"({"host": "127.0.0.1", "port": 9})");
    row("traefik", "t", "traefik/http/services/t/loadbalancer/servers/0/url", "http://127.0.0.1:9");
    row("go-micro", "m", "/micro/registry/m/a",
        R"({"name":"m","nodes":[{"id":"a","address":"127.0.0.1:9"}]})");
    row("goframe", "g", "/service/default/default/g/latest/127.0.0.1:9", R"({"protocol":"grpc"})");
    row("etcd-naming", "n", "n/127.0.0.1:9", R"({"Op":0,"Addr":"127.0.0.1:9"})");
}

void TestCliEdit::drainsAndRestores()
{
    QFETCH(QString, name);
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    const QString layout = " --layout "_L1 + QLatin1StringView(QTest::currentDataTag());
    QVERIFY(putRunning(key, value));
    const QJsonArray before = everything();
    QVERIFY2(statusOf(u"drain %1 --yes"_s.arg(name) + layout) == 0, m_error);
    QVERIFY2(m_error.contains("last instance"), m_error);
    QCOMPARE(statusOf(u"lookup "_s + name + layout), 1);
    QCOMPARE(statusOf(u"list %1 --layout all --json"_s.arg(name)), 0);
    QCOMPARE(printed("state"_L1), u"drained"_s);
    QVERIFY2(printed("url"_L1).toString().endsWith("127.0.0.1:9"_L1), m_output);
    QCOMPARE(statusOf(u"drain %1 --yes --json"_s.arg(name)), 0);
    QCOMPARE(printed("result"_L1), u"unchanged"_s);
    QVERIFY2(statusOf(u"undrain %1 --url 127.0.0.1:9 --yes"_s.arg(name)) == 0, m_error);
    QCOMPARE(everything(), before);
}

/// A relay kills the command at each of its requests in turn, and once at the write itself.
void TestCliEdit::survivesBeingKilled()
{
    QVERIFY(putRunning(u"/micro/registry/killed/a"_s,
                       R"({"name":"killed","nodes":[{"id":"a","address":"127.0.0.1:9"}]})"));
    const QJsonArray before = everything();
    int untouched = 0, drained = 0;
    bool hasFinished = false;
    for (int responses = 1; !hasFinished; ++responses) {
        QTcpServer relay;
        QVERIFY(relay.listen(QHostAddress::LocalHost));
        Cli cli(
            u"-e 127.0.0.1:%1?api=v3 --layout go-micro drain killed --yes"_s.arg(relay.serverPort())
                .split(u' '));
        int left = responses;
        bool hasWritten = false;
        connect(&relay, &QTcpServer::newConnection, &cli, [&] {
            QTcpSocket *client = relay.nextPendingConnection();
            auto *server = new QTcpSocket(client);
            server->connectToHost(QHostAddress::LocalHost,
                                  quint16(m_etcd.endpoints().constFirst().port()));
            connect(client, &QTcpSocket::readyRead, server, [&, client, server] {
                const QByteArray bytes = client->readAll();
                // Reads name the key once, and the test of restoring has the value.
                const bool isWrite =
                    (bytes.count("/micro/registry/killed/a") == 3 && !bytes.contains("nodes"))
                    || bytes.contains("request_delete_range");
                if (--left == 0 || (isWrite && !std::exchange(hasWritten, true) && drained == 0))
                    cli.kill();
                server->write(bytes);
            });
            connect(server, &QTcpSocket::readyRead, client,
                    [client, server] { client->write(server->readAll()); });
        });
        hasFinished = cli.runAside().status() >= 0;
        if (hasWritten)
            QTRY_VERIFY(everything() != before);
        ++(everything() == before ? untouched : drained);
        const QString address = u"127.0.0.1:%1?api=v3"_s.arg(relay.serverPort());
        left = -1;
        Cli undrain(u"-e %1 --layout go-micro undrain killed --yes"_s.arg(address).split(u' '));
        QVERIFY2(undrain.runAside().status() == 0, undrain.error);
        QCOMPARE(everything(), before);
    }
    QVERIFY(untouched > 0 && drained > 1);
}

void TestCliEdit::survivesRandomKills_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("fields");
    QTest::newRow("kratos") << u"/microservices/random/a"_s
                            << R"("id":"a","endpoints":["grpc://127.0.0.1:9"])"_ba;
    QTest::newRow("go-micro") << u"/micro/registry/random/a"_s
                              << R"("nodes":[{"id":"a","address":"127.0.0.1:9"}])"_ba;
}

/// Half of the kills are spread over the whole command. The others are aimed at the edits file,
/// and are repeated until several have hit a write, which shows in the lock that is left behind.
void TestCliEdit::survivesRandomKills()
{
    QFETCH(QString, key);
    QFETCH(QByteArray, fields);
    const int minKills = volume(4, 12), minKillsInWrite = volume(1, 4);
    constexpr int maxMicrosecondsInWrite = 3000;
    m_ownData.emplace();
    QRandomGenerator random = seededRandom();
    const QByteArray padding(10'000, 'x'); // makes the write last
    QVERIFY(putRunning(key, R"({"name":"random","version":")" + padding + "\"," + fields + '}'));
    const QJsonArray before = everything();
    const QString target =
        " random --yes --layout "_L1 + QLatin1StringView(QTest::currentDataTag());
    QElapsedTimer clock;
    clock.start();
    QVERIFY2(statusOf(u"drain"_s + target) == 0, m_error);
    const int microseconds = int(clock.nsecsElapsed() / 1000);
    QVERIFY2(statusOf(u"undrain"_s + target) == 0, m_error);
    const QString lock = editsFile() + ".lock"_L1;

    for (int kills = 0, killsInWrite = 0; kills < minKills || killsInWrite < minKillsInWrite;
         ++kills) {
        QVERIFY2(kills < 40 * minKills, "no kill hits a write");
        QFile::remove(lock); // stale, if an undrain had nothing to write
        Cli drain(arguments(u"drain"_s + target));
        drain.setProcessEnvironment(environment());
        drain.start();
        QVERIFY(drain.waitForStarted());
        const bool aimsAtFile = kills % 2 == 0;
        // The file is written twice: before the write to etcd, and after it.
        for (int flips = aimsAtFile ? 1 + 2 * random.bounded(2) : 0; flips > 0; --flips) {
            while (QFile::exists(lock) == (flips == 2) && drain.state() != QProcess::NotRunning) {
                drain.waitForFinished(0);
                QThread::usleep(100);
            }
        }
        QThread::usleep(ulong(random.bounded(aimsAtFile ? maxMicrosecondsInWrite : microseconds)));
        drain.kill();
        drain.end();
        killsInWrite += int(QFile::exists(lock));

        QVERIFY2(statusOf(u"undrain"_s + target) == 0, m_error);
        QJsonArray after = everything();
        if (after != before) { // etcd may apply the killed command's request only now
            QVERIFY2(statusOf(u"undrain"_s + target) == 0, m_error);
            after = everything();
        }
        QCOMPARE(after, before);
    }
}

void TestCliEdit::reportsADamagedFile()
{
    m_ownData.emplace();
    QVERIFY(putKratos(u"damaged"_s) && putKratos(u"intact"_s));
    for (const char *id : {"1", "2"}) {
        const QByteArray node = R"({"id":"a","address":"127.0.0.1:)"_ba + id + "\"}";
        QVERIFY(m_etcd.put(Api::V3, "/micro/registry/halved/"_L1 + QLatin1StringView(id),
                           R"({"name":"halved","nodes":[)" + node + "]}", 900));
    }
    QCOMPARE(statusOf(u"drain damaged --yes"_s), 0);
    QCOMPARE(statusOf(u"drain halved --url 127.0.0.1:1 --yes"_s), 0);
    const QString path = editsFile();
    const QByteArray content = bytesInFile(path);
    QCOMPARE(saveFile(path, '\xff' + content), QString());
    const QJsonArray drained = everything();
    for (const char *line : {"drain intact", "undrain damaged", "undrain halved",
                             "undrain halved --url 127.0.0.1:1"}) {
        for (const char *option : {" --dry-run", " --yes"}) {
            QVERIFY2(statusOf(QString::fromLatin1(line) + QLatin1StringView(option)) == 3, line);
            QVERIFY2(m_error.count(path.toUtf8()) == 1, m_error);
        }
    }
    QCOMPARE(everything(), drained);
    for (const char *option : {" --dry-run", " --yes"}) {
        QCOMPARE(statusOf("weight intact 3"_L1 + QLatin1StringView(option)), 0);
        QVERIFY2(m_error.count("can't be undone") == 1, m_error);
    }
    QVERIFY(RawKeys::compact(m_etcd)); // so that only the file has its address
    QCOMPARE(statusOf(u"probe damaged"_s), 1);
    QVERIFY2(m_error.contains(path.toUtf8()) && m_output.contains("Not checked"), m_error);
    QCOMPARE(saveFile(path, content), QString());
    QCOMPARE(statusOf(u"undrain damaged --yes"_s), 0);
}

void TestCliEdit::explainsANegativeWeight()
{
    for (const char *weight : {"-1", "-20", "-1.5", "-.5", "-- -1", "x"}) {
        QCOMPARE(statusOf("weight web --yes "_L1 + QLatin1StringView(weight)), 2);
        QVERIFY2(m_error.contains("The weight must be an integer from 0"), m_error);
    }
    QCOMPARE(statusOf(u"weight web 1 --yes -x"_s), 2);
    QVERIFY2(m_error.contains("Unknown option"), m_error);
}

void TestCliEdit::printsHostileTextPlainly()
{
    m_ownData.emplace();
    const QString name = u"=<b>\x1b[31m\u202ehostile"_s;
    const QString quoted = uR"(=<b>\u001b[31m\u202ehostile)"_s;
    QVERIFY(m_etcd.put(
        Api::V3, u"/microservices/%1/a"_s.arg(name),
        uR"({"id":"a","name":"%1","version":"%1","endpoints":["unix://%1"]})"_s.arg(quoted)
            .toUtf8(),
        900));
    int count = 0;
    for (const char *output : {"table", "json", "names"}) {
        const QString number = QString::number(++count);
        for (const QString &line :
             {u"edit %1 --yes --field version=%1"_s + number, u"weight %1 --yes "_s + number,
              u"drain %1 --yes"_s, u"probe %1"_s, u"undrain %1 --yes"_s}) {
            const int status = statusOf(QString(line).replace("%1"_L1, name) + " --output "_L1
                                        + QLatin1StringView(output));
            QVERIFY2(status == (line.startsWith("probe"_L1) ? 1 : 0), m_error);
            const QString shown = QString::fromUtf8(m_output + m_error);
            QVERIFY(shown.contains("hostile"_L1));
            QVERIFY2(!shown.contains(u'\x1b') && !shown.contains(u'\u202e'), qPrintable(line));
        }
    }
}

void TestCliEdit::refusesToDrainWithoutStoring()
{
    QVERIFY(putKratos(u"unstored"_s));
    const QJsonArray before = everything();
    const QTemporaryDir folder;
    QCOMPARE(saveFile(folder.filePath(u"file"_s), "x"), QString());
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"XDG_DATA_HOME"_s, folder.filePath(u"file"_s));
    Cli drain(arguments(u"drain unstored --yes"_s)),
        weight(arguments(u"weight unstored 3 --yes"_s));
    drain.setProcessEnvironment(environment);
    weight.setProcessEnvironment(environment);
    QCOMPARE(drain.run().status(), 3);
    QVERIFY2(drain.error.contains("Nothing was drained"), drain.error);
    QCOMPARE(everything(), before);
    QCOMPARE(weight.run().status(), 0);
    QVERIFY2(weight.error.contains("can't be undone"), weight.error);
}

/// Or undrain would bring back a key that somebody else has deleted since.
void TestCliEdit::forgetsADeniedDrain()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto run = [&](const QString &login, const QString &line) {
        const QString text = login + etcd.endpoints().constFirst().authority() + "?api=v3"_L1;
        return Cli(QStringList{u"-e"_s, text} + line.split(u' ')).run().status();
    };
    QCOMPARE(run({}, u"--layout go-micro join denied -h 127.0.0.1 -p 9 --write-only --no-ttl"_s),
             0);
    QVERIFY(etcd.enableAuth(Api::V3, u"viewer"_s, u"secret"_s, true));
    QVERIFY(etcd.permit(EtcdCluster::Access::Read, {}));
    QCOMPARE(run(u"viewer:secret@"_s, u"drain denied --yes"_s), 3);
    QVERIFY(etcd.setAuthEnabled(false));
    const QJsonObject all{{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}};
    etcd.post(u"/v3/kv/deleterange"_s, all);
    QCOMPARE(run({}, u"undrain denied --yes"_s), 1);
}

void TestCliEdit::reportsAnEndedDrain()
{
    QVERIFY(putKratos(u"returning"_s));
    QCOMPARE(statusOf(u"drain returning --yes"_s), 0);
    QVERIFY(putKratos(u"returning"_s, u"grpc://127.0.0.1:10"_s));
    const QJsonArray registered = everything();
    QCOMPARE(statusOf(u"undrain returning --yes"_s), 0);
    QVERIFY2(m_output.contains("its owner has registered it again"), m_output);
    QCOMPARE(everything(), registered);
}

void TestCliEdit::doesNotRestoreAfterTheLeaseEnds()
{
    const QByteArray key = "/micro/registry/stopped/a";
    QVERIFY(m_etcd.put(Api::V3, QString::fromLatin1(key),
                       R"({"name":"stopped","nodes":[{"id":"a","address":"127.0.0.1:9"}]})", 900));
    const QJsonDocument found(
        m_etcd.post(u"/v3/kv/range"_s, {{u"key"_s, QString::fromLatin1(key.toBase64())}}).json());
    QCOMPARE(statusOf(u"drain stopped --yes"_s), 0);
    QCOMPARE(m_etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, found["kvs"_L1][0]["lease"_L1]}}).status,
             200);
    QCOMPARE(statusOf(u"list stopped --layout all --json"_s), 1);
    QCOMPARE(statusOf(u"undrain stopped --yes"_s), 1);
    QCOMPARE(statusOf(u"list stopped --layout go-micro"_s), 1);
}

void TestCliEdit::usesTheEditor()
{
    QVERIFY(putKratos(u"typed"_s));
    const auto value = [this] {
        return m_etcd.get(Api::V3, u"/microservices/typed/a"_s).value_or(QByteArray());
    };
    const QByteArray before = value();
    const QTemporaryDir temporary;
    const auto edit = [&](const QString &editor) {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.remove(u"VISUAL"_s);
        environment.insert(u"EDITOR"_s, editor);
        environment.insert(u"TMPDIR"_s, temporary.path());
        Cli cli(arguments(u"edit typed --yes"_s));
        cli.setProcessEnvironment(environment);
        m_error = cli.run().error;
        return cli.status();
    };
    QCOMPARE(edit(u"false"_s), 1);
    QCOMPARE(edit(u"sed -i s/typed/other/"_s), 2);
    QVERIFY2(m_error.contains("Line 3, column 11: name must match")
                 && m_error.contains("is kept in"),
             m_error);
    QCOMPARE(value(), before);
    QCOMPARE(edit(u"sed -i s/:9/:10/"_s), 0);
    QCOMPARE(value(), QByteArray(before).replace(":9", ":10"));
    const QString rival = programPath("etcd-registry") + u" '"_s
                          + arguments(u"weight typed 3 --yes"_s).join("' '"_L1) + u'\'';
    QCOMPARE(edit(rival + u" && sed -i s/:10/:11/"_s), 3);
    QVERIFY2(m_error.contains(R"(+     "weight": "3")") && m_error.contains("is kept in"), m_error);
    QVERIFY(value().contains(":10") && value().contains("weight"));
}

void TestCliEdit::reportsThatNpmReverts()
{
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    if (const QString reason = NpmPeer::whyNot(); !reason.isEmpty())
        QSKIP(qPrintable(reason));
    NpmPeer owner(m_etcd.connectionString());
    QVERIFY(owner
                .ask({u"join"_s, u"npm"_s,
                      QJsonObject{{u"hostname"_s, u"127.0.0.1"_s}, {u"port"_s, 9}, {u"n"_s, 1}}})
                .isObject());
    Cli edit(arguments(u"edit npm --field n=2 --yes --json"_s, u"?api=v2"_s));
    QCOMPARE(edit.run().status(), 0);
    QVERIFY2(edit.output.contains(R"(\"n\":2)"), edit.output);
    QVERIFY2(edit.error.contains("next heartbeat overwrites")
                 && edit.error.contains("lost its edit"),
             edit.error);
    QCOMPARE(owner.ask({u"lookup"_s, u"npm"_s})["n"_L1], 1);
}

void TestCliEdit::changesNothingIfReadOnly()
{
    QVERIFY(putKratos(u"guarded"_s));
    QVERIFY(m_etcd.put(Api::V3, u"traefik/http/services/proxied/loadbalancer/servers/0/url"_s,
                       "http://127.0.0.1:9"));
    QCOMPARE(Profiles().save(
                 {.name = u"safe"_s, .connection = m_etcd.connectionString(u"?readonly=true"_s)}),
             QString());
    const QJsonObject before = range();
    for (const char *line :
         {"edit %1 --field version=2", "weight %1 3", "drain %1", "undrain %1"}) {
        for (const char *name : {"guarded", "proxied"}) {
            const QString words =
                QString::fromLatin1(line).arg(QLatin1StringView(name)) + " --yes --profile safe"_L1;
            QCOMPARE(Cli(words.split(u' ')).run().status(), 3);
        }
    }
    QCOMPARE(statusOf(u"edit proxied --field a=b --yes"_s), 3); // Traefik takes only weights
    QCOMPARE(statusOf(u"drain guarded"_s), 2);                  // nobody can confirm
    QCOMPARE(range(), before);
}

void TestCliEdit::leavesInPlace()
{
    QCOMPARE(statusOf(u"join lasting -h 127.0.0.1 -p 1 --write-only"_s), 0);
    QCOMPARE(statusOf(u"copy-as etcdctl lasting"_s), 0);
    QVERIFY2(m_error.contains("off its owner's lease"), m_error);
    QCOMPARE(statusOf(u"join permanent -h 127.0.0.1 -p 1 --no-ttl"_s), 0);
    QCOMPARE(statusOf(u"export permanent"_s), 0);
    QVERIFY2(m_output.contains(R"("ttl":null)"), m_output);
    QCOMPARE(statusOf(u"copy-as etcdctl permanent"_s), 0);
    QCOMPARE(m_error, QByteArray());
}

void TestCliEdit::probes()
{
    QTcpServer listener;
    QVERIFY(listener.listen(QHostAddress::LocalHost));
    QByteArray requests;
    QList<QTcpSocket *> waiting;
    qsizetype mostWaiting = 0;
    int connections = 0;
    connect(&listener, &QTcpServer::newConnection, this, [&] {
        ++connections;
        QTcpSocket *socket = listener.nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, socket, [&, socket] {
            const QByteArray request = socket->readAll();
            requests += request;
            if (!request.startsWith("GET /slow")) {
                socket->write(request.startsWith("GET /moved")
                                  ? "HTTP/1.1 302 Found\r\nLocation: /next\r\n\r\n"
                                  : "HTTP/1.1 503 Unavailable\r\n\r\n");
                return;
            }
            waiting.removeIf([](QTcpSocket *each) {
                each->waitForReadyRead(0); // notices that it was closed
                return each->state() != QAbstractSocket::ConnectedState;
            });
            waiting += socket;
            mostWaiting = std::max(mostWaiting, waiting.size());
        });
    });
    const QString open = u"http://user:secret@127.0.0.1:%1/x"_s.arg(listener.serverPort());
    QVERIFY(putKratos(u"probed"_s, open));
    QCOMPARE(statusOf(u"probe probed"_s), 0);
    QCOMPARE(statusOf(u"probe probed --path /moved"_s), 0);
    QCOMPARE(statusOf(u"probe probed --path /health --json"_s), 1);
    QCOMPARE(printed("status"_L1), 503);
    QVERIFY2(!requests.contains("/next") && !requests.toLower().contains("authorization"),
             requests);
    QCOMPARE(statusOf(u"probe probed --path @elsewhere"_s), 2);

    QCOMPARE(statusOf(u"probe probed --grpc --path /a"_s), 2);
    QCOMPARE(statusOf(u"probe probed --grpc"_s), 1);
    QVERIFY(putKratos(u"etcd"_s, "grpc://"_L1 + m_etcd.endpoints().constFirst().authority()));
    const bool hasGrpc = ConnectionString::parse(u"a?wire=grpc"_s).has_value();
    QCOMPARE(statusOf(u"probe etcd --grpc --json"_s), hasGrpc ? 0 : 1);
    QCOMPARE(printed("grpc"_L1), hasGrpc ? QJsonValue(u"serving"_s) : QJsonValue());

    const ProxyServer proxy(ProxyServer::Kind::Socks5);
    QVERIFY(putKratos(u"behind"_s, u"grpc://localhost:%1"_s.arg(listener.serverPort())));
    QCOMPARE(Cli(arguments(u"probe behind"_s, u"?api=v3&proxy="_s + proxy.address()))
                 .runAside()
                 .status(),
             0);
    QVERIFY(proxy.asked().contains("localhost"_L1));

    QVERIFY(putKratos(u"probed"_s, u"grpc://127.0.0.1:%1"_s.arg(freePort()), u"b"_s));
    QVERIFY(putKratos(u"probed"_s, u"unix:///run/x"_s, u"c"_s));
    QCOMPARE(statusOf(u"probe probed --json"_s), 1);
    QCOMPARE(QJsonArray({printed("reachable"_L1, 0), printed("reachable"_L1, 1),
                         printed("reachable"_L1, 2)}),
             QJsonArray({true, false, QJsonValue()}));

    for (int i = 0; i < 25; ++i)
        QVERIFY(putKratos(u"many"_s, open, QString::number(i)));
    connections = 0;
    QCOMPARE(statusOf(u"probe many --path /slow"_s), 1);
    QCOMPARE(connections, 25);
    QVERIFY2(mostWaiting > 1 && mostWaiting <= 20, QByteArray::number(mostWaiting));
}

void TestCliEdit::probesDrainedInstances()
{
    QTcpServer listener;
    QVERIFY(listener.listen(QHostAddress::LocalHost));
    const QString address = u"127.0.0.1:%1"_s.arg(listener.serverPort());
    QVERIFY(putKratos(u"emptied"_s, "grpc://"_L1 + address));
    QVERIFY(m_etcd.put(
        Api::V3, u"/micro/registry/deleted/a"_s,
        uR"({"name":"deleted","nodes":[{"id":"a","address":"%1"}]})"_s.arg(address).toUtf8(), 900));
    for (const QString &name : {u"emptied"_s, u"deleted"_s}) {
        QCOMPARE(statusOf(u"drain %1 --yes"_s.arg(name)), 0);
        QVERIFY2(statusOf(u"probe %1 --json"_s.arg(name)) == 0, m_output + m_error);
        QCOMPARE(printed("reachable"_L1), true);
        QCOMPARE(statusOf(u"probe %1 --url %2"_s.arg(name, printed("url"_L1).toString())), 0);
    }
}

QTEST_GUILESS_MAIN(TestCliEdit)

} // namespace CliEditTests

#include "base/connectionstring.h"
#include "tst_cliedit.moc"
