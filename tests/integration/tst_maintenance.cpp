// SPDX-License-Identifier: MIT
#include "docpage.h"
#include "etcd/leaseid.h"
#include "leasekeeper.h"
#include "recordingrelay.h"
#include "teamfixture.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace MaintenanceTests {

constexpr auto traefikUrl = "traefik/http/services/web/loadbalancer/servers/0/url";
constexpr auto traefikWeight = "traefik/http/services/web/loadbalancer/servers/0/weight";
constexpr auto kratosKey = "/microservices/cart/1";
constexpr auto dnsKey = "/skydns/test/api/x1";
constexpr auto namingKey = "mail/127.0.4.1:8";

/// A host with an instance of each kind of drain, maintained from several machines.
class TestMaintenance : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_owner.reset(); }
    void guideScript_data();
    void guideScript();
    void undrainsFromElsewhere();
    void ignoresAnOutdatedStoredDrain();
    void ignoresADrainFromBeforeARestart();
    void unknownAddressKeepsGatesClosed();
    void findsTheAddressInTheSharedHistory();
    void deletedKeyCountsUntilItsLeaseEnds();
    void slowOwnerCountsAsRunning();
    void longLeaseKeepsAnUndrainOpen();
    void drainDuringAWaitIsNoExit();
    void unreadablePastKeepsGatesClosed();
    void lastEndpointOfAProtocolIsStillCalled();
    void leavesAHost();
    void leavesNoTraefikWeight();
    void joinAcceptsADrain();
    void joinReturnsAfterAnotherOwnerHasLeft();
    void joinHidesNoDnsRecord();
    void invalidDnsRecordIsAnOutage();

private:
    /// The keys of the host 127.0.4.N, with their values.
    static QMap<QByteArray, QByteArray> keysOf(int host);
    bool startHost(int host);
    bool stopHost(int host);
    bool isServing(int host);
    bool put(const QByteArray &key, const QByteArray &value, qint64 lease = 0)
    {
        return RawKeys::put(*m_etcd, key, value, lease);
    }
    std::optional<QByteArray> get(const QByteArray &key) { return RawKeys::get(*m_etcd, key); }
    bool revoke(qint64 lease) { return revokeLease(*m_etcd, lease); }
    TeamMachine machine() const { return TeamMachine(m_etcd->connectionString()); }

    std::optional<EtcdCluster> m_etcd;
    std::optional<LeaseKeeper> m_owner;
    QMap<int, qint64> m_leases; ///< by host
};

void TestMaintenance::init()
{
    QVERIFY2(m_etcd.emplace(EtcdClusterOptions{.v2 = false}).start(), qPrintable(m_etcd->error()));
    m_owner.emplace(m_etcd->endpoints(), QSslConfiguration(), QString(), QString());
    QVERIFY(startHost(1) && startHost(2));
}

QMap<QByteArray, QByteArray> TestMaintenance::keysOf(int host)
{
    const QByteArray n = QByteArray::number(host), ip = "127.0.4." + n;
    return {
        {"traefik/http/services/web/loadbalancer/servers/" + QByteArray::number(host - 1) + "/url",
         "http://" + ip + ":6"},
        {"/microservices/cart/" + n,
         "{\"id\":\"" + n + "\", \"name\":\"cart\", \"endpoints\":[\"grpc://" + ip + ":9\"]}"},
        {"/skydns/test/api/x" + n, "{\"host\":\"" + ip + "\",\"port\":7}"},
        {"mail/" + ip + ":8", "{\"Op\":0,\"Addr\":\"" + ip + ":8\",\"Metadata\":null}"}};
}

/// Traefik's keys are permanent, as a deployment tool writes them.
bool TestMaintenance::startHost(int host)
{
    const qint64 lease = m_leases[host] = RawKeys::grant(*m_etcd, 120);
    m_owner->keep(lease, 1s);
    const QMap<QByteArray, QByteArray> keys = keysOf(host);
    return std::ranges::all_of(keys.keys(), [&](const QByteArray &key) {
        return put(key, keys[key], key.startsWith("traefik") ? 0 : lease);
    });
}

bool TestMaintenance::stopHost(int host)
{
    m_owner->drop(m_leases[host]);
    return revoke(m_leases[host])
           && m_etcd->remove(Api::V3, QString::fromUtf8(keysOf(host).lastKey()));
}

bool TestMaintenance::isServing(int host)
{
    const QMap<QByteArray, QByteArray> keys = keysOf(host);
    return !get(keys.lastKey().chopped(3) + "weight")
           && std::ranges::all_of(keys.keys(),
                                  [&](const QByteArray &key) { return get(key) == keys[key]; });
}

void TestMaintenance::guideScript_data()
{
    QTest::addColumn<bool>("hasNewHomes");
    QTest::newRow("one home") << false;
    QTest::newRow("a new home for each step") << true;
}

/// Its ssh returns at once. A service stops or starts only once a wait for it has run for a while.
void TestMaintenance::guideScript()
{
    QFETCH(bool, hasNewHomes);
    const TeamMachine operators = machine();
    const auto install = [&operators](const char *name, const QString &text) {
        QFile file(operators.home.filePath(QLatin1StringView(name)));
        return file.open(QFile::WriteOnly) && file.write(text.toUtf8()) > 0
               && file.setPermissions(QFile::ReadOwner | QFile::ExeOwner);
    };
    const auto log = [&operators] {
        QFile file(operators.home.filePath(u"log"_s));
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    };
    QVERIFY(install("maintain", DocPage(u"docs/guides/editing.md"_s).code.value(u"shell"_s)));
    QVERIFY(install("ssh", u"#!/bin/sh\necho \"ssh $*\" >>log\n"_s));
    QVERIFY(install("sleep", u"#!/bin/sh\n"_s));
    QVERIFY(install(
        "etcd-registry",
        u"#!/bin/sh\n%1\necho \"begin $1 $2 $3\" >>log\n'%2' \"$@\" || exit\n"
        "echo \"passed $1 $2 $3\" >>log\n"_s.arg(
            hasNewHomes ? u"export XDG_DATA_HOME=$PWD/$$ XDG_CACHE_HOME=$PWD/$$"_s : QString(),
            programPath("etcd-registry"))));
    // A process of its own for each service, so that each wait has to notice its end.
    const QMap<QByteArray, QByteArray> keys = keysOf(1);
    const QList<std::pair<QByteArray, QByteArray>> services{
        {"mail", namingKey}, {"cart", kratosKey}, {"api.test", dnsKey}, {"web", traefikUrl}};
    const std::unique_ptr<Cli> script = operators.command({});
    QProcessEnvironment variables = script->processEnvironment();
    variables.insert(u"PATH"_s, operators.home.path() + u':' + variables.value(u"PATH"_s));
    variables.insert(u"ETCD_REGISTRY"_s, operators.connection);
    script->setProcessEnvironment(variables);
    script->setProgram(operators.home.filePath(u"maintain"_s));
    script->setArguments(u"127.0.4.1 mail cart api.test web"_s.split(u' '));
    QMap<QByteArray, qint64> leases;
    const auto start = [&](const QByteArray &key) {
        if (key != traefikUrl)
            m_owner->keep(leases[key] = RawKeys::grant(*m_etcd, 120), 1s);
        return put(key, keys[key], leases.value(key));
    };
    QVERIFY(std::ranges::all_of(keys.keys(), start));
    script->start();

    QTRY_VERIFY2(log().contains("stop"), script->errorSoFar());
    QCOMPARE(get(traefikWeight), "0"_ba);
    QVERIFY(get(kratosKey)->contains("[]") && get(dnsKey)->contains(R"("host":"")"));
    QVERIFY(!get(namingKey) && isServing(2));
    const auto staysAt = [&](const QByteArray &step) {
        return eventually([&] { return log().endsWith("begin " + step + '\n'); })
               && !QTest::qWaitFor([&] { return log().contains("passed " + step); }, 2500);
    };
    for (const auto &[name, key] : services) {
        QVERIFY2(staysAt("wait " + name + " --gone"), log() + script->errorSoFar());
        m_owner->drop(leases.value(key));
        QVERIFY(key == traefikUrl ? m_etcd->remove(Api::V3, QString::fromUtf8(key))
                                  : revoke(leases[key]));
    }
    for (const auto &[name, key] : services) {
        QVERIFY2(staysAt("wait " + name + " --where"), log() + script->errorSoFar());
        QVERIFY(start(key));
    }
    QTRY_COMPARE(script->state(), QProcess::NotRunning);
    QVERIFY2(script->end().status() == 0, script->error);
    QVERIFY(isServing(1) && isServing(2));
}

void TestMaintenance::undrainsFromElsewhere()
{
    TeamMachine first = machine(), second = machine();
    COMPARE_STATUS(first, "drain --where host=127.0.4.1 --yes", 0);
    COMPARE_STATUS(first, "edit cart --url 127.0.4.1:9 --field version=2 --yes", 0);
    for (const char *line :
         {"list cart --where host=127.0.4.1", "list --layout skydns --where host=127.0.4.1",
          "list --layout all --where host=127.0.4.1 --where layout=skydns",
          "leave cart --url 127.0.4.1:9 --layout kratos --dry-run"})
        QVERIFY2(second.run(QLatin1StringView(line)) == 0, line + second.printed);
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.1 --for 0", 1);
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.3 --for 0", 0);
    COMPARE_STATUS(second, "wait crat --gone --where host=127.0.4.1 --for 0", 2);
    COMPARE_STATUS(second, "wait cart --gone --where host=root@127.0.4.1 --for 0", 2);

    COMPARE_STATUS(second, "undrain --where host=127.0.4.1 --yes", 3);
    QVERIFY2(second.printed.contains("drain on another machine"), second.printed);
    QCOMPARE(get(dnsKey), keysOf(1).value(dnsKey));
    QVERIFY(get(kratosKey)->contains("[\"grpc://127.0.4.1:9\"]"));
    QVERIFY(get(kratosKey)->contains(R"("version":"2")"));
    QVERIFY(!get(traefikWeight) && !get(namingKey));

    COMPARE_STATUS(first, "undrain --where host=127.0.4.1 --yes", 0);
    QVERIFY2(first.printed.contains("mail: 1 -> 2 in traffic"), first.printed);
    COMPARE_STATUS(second, "undrain --where host=127.0.4.1 --yes", 0);
}

void TestMaintenance::ignoresAnOutdatedStoredDrain()
{
    TeamMachine first = machine(), second = machine();
    COMPARE_STATUS(first, "drain api.test --url 127.0.4.1:7 --yes", 0);
    const QByteArray moved = R"({"host":"127.0.4.3","port":7})";
    QVERIFY(put(dnsKey, moved, m_leases[1]));
    COMPARE_STATUS(second, "drain api.test --url 127.0.4.3:7 --yes", 0);
    COMPARE_STATUS(first, "wait api.test --gone --where host=127.0.4.3 --for 0", 1);
    COMPARE_STATUS(first, "undrain api.test --yes", 0);
    QCOMPARE(get(dnsKey), moved);
}

void TestMaintenance::ignoresADrainFromBeforeARestart()
{
    TeamMachine first = machine(), second = machine();
    COMPARE_STATUS(first, "drain cart --url 127.0.4.1:9 --yes", 0);
    const qint64 lease = RawKeys::grant(*m_etcd, 120);
    m_owner->keep(lease, 1s);
    QVERIFY(put(kratosKey, keysOf(1).value(kratosKey).replace(".4.1:", ".4.3:"), lease));
    COMPARE_STATUS(second, "drain cart --url 127.0.4.3:9 --yes", 0);
    QVERIFY(RawKeys::compact(*m_etcd));
    const std::optional<QByteArray> drained = get(kratosKey);
    COMPARE_STATUS(first, "wait cart --gone --where host=127.0.4.3 --for 0", 1);
    COMPARE_STATUS(first, "undrain cart --yes", 2);
    QCOMPARE(get(kratosKey), drained);
    COMPARE_STATUS(second, "undrain cart --yes", 0);
    QVERIFY(get(kratosKey)->contains("127.0.4.3:9"));
}

void TestMaintenance::unknownAddressKeepsGatesClosed()
{
    TeamMachine first = machine(), second = machine();
    QVERIFY(put("/microservices/cart/3", R"({"id":"3","name":"cart","endpoints":[]})"));
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.3 --for 0", 0); // never drained
    COMPARE_STATUS(first, "drain cart --url 127.0.4.1:9 --yes", 0);
    COMPARE_STATUS(first, "drain web --url 127.0.4.1:6 --yes", 0);
    QVERIFY(RawKeys::compact(*m_etcd));
    const char *reason = "neither this machine nor etcd still has their addresses";

    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.3 --for 0", 1);
    QVERIFY2(second.printed.contains(reason), second.printed);
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.3 --where id=2 --for 0", 0);
    COMPARE_STATUS(second, "wait cart --gone --where 127.0.4.1:9 --for 0", 1);
    COMPARE_STATUS(second, "undrain --where host=127.0.4.1 --yes", 3);
    QVERIFY2(second.printed.contains(reason), second.printed);
    QVERIFY(!get(traefikWeight));
    COMPARE_STATUS(second, "leave cart --where host!=127.0.4.1 --yes", 3);
    QVERIFY(get(kratosKey) && !get("/microservices/cart/2"));

    COMPARE_STATUS(first, "wait cart --gone --where host=127.0.4.3 --for 0", 0);
    COMPARE_STATUS(first, "undrain --where host=127.0.4.1 --yes", 0);
    QVERIFY(isServing(1));
}

void TestMaintenance::findsTheAddressInTheSharedHistory()
{
    TeamMachine server = machine(), first = machine(), second = machine();
    QVERIFY(server.shareOnce());
    COMPARE_STATUS(first, "drain cart --url 127.0.4.1:9 --yes", 0);
    QVERIFY(server.shareOnce() && RawKeys::compact(*m_etcd));
    const std::optional<QByteArray> drained = get(kratosKey);
    COMPARE_STATUS(second, "list cart --where host=127.0.4.1", 0);
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.1 --for 0", 1);
    COMPARE_STATUS(second, "wait cart --gone --where host=127.0.4.3 --for 0", 0);
    COMPARE_STATUS(second, "undrain --where host=127.0.4.1 --yes", 3); // its text may be masked
    QCOMPARE(get(kratosKey), drained);
}

void TestMaintenance::deletedKeyCountsUntilItsLeaseEnds()
{
    TeamMachine first = machine();
    QVERIFY(put("mail/127.0.4.3:8", R"({"Op":0,"Addr":"127.0.4.3:8","Metadata":null})"));
    COMPARE_STATUS(first, "drain mail --yes", 0);
    COMPARE_STATUS(first, "wait mail --gone --where host=127.0.4.3 --for 0", 3);
    QVERIFY2(first.printed.contains("permanent key"), first.printed);
    COMPARE_STATUS(first, "undrain mail --url 127.0.4.3:8 --yes", 0);
    QVERIFY2(first.printed.contains("Do not undrain a server that is retired"), first.printed);
    QVERIFY(m_etcd->remove(Api::V3, u"mail/127.0.4.3:8"_s));

    TeamMachine second = machine(); // the registry has no key now
    COMPARE_STATUS(second, "wait mail --gone --where host=127.0.4.1 --for 0", 1);
    QVERIFY(stopHost(1));
    for (TeamMachine *each : {&first, &second})
        COMPARE_STATUS(*each, "wait mail --gone --where host=127.0.4.1 --for 0", 0);
    COMPARE_STATUS(first, "wait mail --gone --for 0", 1);
}

/// An owner may renew its lease at the last moment.
void TestMaintenance::slowOwnerCountsAsRunning()
{
    const qint64 lease = RawKeys::grant(*m_etcd, 15);
    const QByteArray key = "mail/127.0.4.3:8";
    QVERIFY(put(key, keysOf(3).value(key), lease));
    QVERIFY(m_etcd->remove(Api::V3, QString::fromUtf8(key)));
    TeamMachine second = machine();
    COMPARE_STATUS(second, "wait mail --gone --where host=127.0.4.3 --for 1m", 0);
    QVERIFY2(!revoke(lease), "the lease was still alive");
}

void TestMaintenance::longLeaseKeepsAnUndrainOpen()
{
    TeamMachine first = machine(), second = machine();
    const qint64 lease = RawKeys::grant(*m_etcd, 600);
    const QByteArray key = "mail/127.0.4.3:8";
    QVERIFY(put(key, keysOf(3).value(key), lease));
    QVERIFY(put("/microservices/cart/3", keysOf(3).value("/microservices/cart/3")));
    COMPARE_STATUS(first, "drain --where host=127.0.4.3 --yes", 0);
    COMPARE_STATUS(second, "undrain --where host=127.0.4.3 --yes", 3);
    QVERIFY2(second.printed.contains("drain on another machine"), second.printed);
    QVERIFY(revoke(lease));
    COMPARE_STATUS(second, "undrain --where host=127.0.4.3 --yes", 0);
}

void TestMaintenance::drainDuringAWaitIsNoExit()
{
    TeamMachine first = machine();
    const std::array waits{first.command(u"wait mail --gone --for 1m"_s),
                           first.command(u"wait mail --gone --where host=127.0.4.1 --for 1m"_s)};
    const auto hasOneEnded = [&waits] {
        return std::ranges::any_of(
            waits, [](const auto &each) { return each->state() == QProcess::NotRunning; });
    };
    for (const auto &each : waits)
        each->start();
    QVERIFY(!QTest::qWaitFor(hasOneEnded, 2500));
    COMPARE_STATUS(first, "drain mail --yes", 0);
    QVERIFY(!QTest::qWaitFor(hasOneEnded, 2500));
    QVERIFY(stopHost(1) && stopHost(2));
    for (const auto &each : waits)
        QVERIFY2(each->end().status() == 0, each->error);
}

void TestMaintenance::unreadablePastKeepsGatesClosed()
{
    RecordingRelay relay;
    relay.setTarget(m_etcd->endpoints().constFirst().port());
    // Any request for a revision from before the drain becomes invalid.
    relay.rewrite([](QByteArray &bytes) {
        static const QRegularExpression past(uR"((?<=revision":")[1-8](?="))"_s);
        bytes = QString::fromLatin1(bytes).replace(past, u"x"_s).toLatin1();
    });
    TeamMachine first = machine(),
                second(relay.url().toString() + u"?wire=gateway&refresh=false"_s);
    COMPARE_STATUS(first, "drain --where host=127.0.4.1 --yes", 0);
    for (const char *line : {"wait mail --gone --where host=127.0.4.1 --for 0",
                             "undrain mail --where host=127.0.4.1 --yes"}) {
        QVERIFY2(second.run(QLatin1StringView(line)) == 3, line + second.printed);
        QVERIFY2(second.printed.contains("past events could not be read"), second.printed);
    }
    COMPARE_STATUS(second, "wait web --gone --where host=127.0.4.3 --for 0", 0);
    COMPARE_STATUS(second, "undrain web --where host=127.0.4.2 --yes", 0);
}

void TestMaintenance::lastEndpointOfAProtocolIsStillCalled()
{
    TeamMachine first = machine(), second = machine();
    QVERIFY(put(kratosKey, "{\"id\":\"1\",\"name\":\"cart\",\"endpoints\":[\"grpc://"
                           "127.0.4.1:9\",\"http://127.0.4.1:80\"]}"));
    for (TeamMachine *each : {&first, &first, &second}) {
        COMPARE_STATUS(*each, "drain cart --where host=127.0.4.1 --yes", 3);
        QVERIFY2(each->printed.contains("keep calling the last instances"), each->printed);
    }
    COMPARE_STATUS(first, "undrain cart --yes", 0);
    COMPARE_STATUS(first, "drain cart --where host=127.0.4.2 --yes", 0);
}

void TestMaintenance::leavesAHost()
{
    TeamMachine first = machine();
    COMPARE_STATUS(first, "leave --where host:127.0.4 --yes", 2);
    COMPARE_STATUS(first, "leave --where host=127.0.4.1", 2); // nobody can confirm
    COMPARE_STATUS(first, "leave --where host=127.0.4.1 --where service!=crat --yes", 2);
    COMPARE_STATUS(first, "leave --where host=127.0.4.3 --yes", 1);
    COMPARE_STATUS(first, "leave --where host=127.0.4.1 --where layout!=traefik --dry-run", 0);
    QVERIFY(isServing(1));
    COMPARE_STATUS(first, "leave --where host=127.0.4.1 --yes", 3); // Traefik is read-only
    QVERIFY(get(traefikUrl) && !get(kratosKey) && !get(dnsKey) && !get(namingKey));
    QVERIFY(isServing(2));
    COMPARE_STATUS(first, "leave cart --where host=127.0.4.2 --yes", 0);
    QCOMPARE(first.troubled(), QByteArray());

    const auto owner = first.command(u"join npm -h 127.0.4.3 -p 5"_s);
    QVERIFY(owner->startAndRead(1));
    COMPARE_STATUS(first, "leave --where host=127.0.4.3 --yes", 3);
    QVERIFY2(first.printed.contains("registered it again"), first.printed);
}

void TestMaintenance::leavesNoTraefikWeight()
{
    TeamMachine first = machine(), second = machine();
    const auto restart = [this] { return stopHost(1) && startHost(1); };
    COMPARE_STATUS(first, "drain web --url 127.0.4.1:6 --yes", 0);
    QVERIFY(restart());
    COMPARE_STATUS(first, "undrain web --yes", 0);
    QVERIFY(isServing(1));

    COMPARE_STATUS(first, "weight web 4 --url 127.0.4.1:6 --yes", 0);
    QVERIFY2(first.printed.contains("Warning: The weight is a permanent key"), first.printed);
    COMPARE_STATUS(first, "drain web --url 127.0.4.1:6 --yes", 0);
    QVERIFY(restart());
    COMPARE_STATUS(first, "undrain web --yes", 0);
    QCOMPARE(get(traefikWeight), "4"_ba);
    COMPARE_STATUS(first, "drain web --url 127.0.4.1:6 --yes", 0);
    COMPARE_STATUS(second, "undrain web --yes", 0);
    QCOMPARE(get(traefikWeight), "4"_ba);
    COMPARE_STATUS(second, "status web", 0);

    QVERIFY(stopHost(1));
    COMPARE_STATUS(second, "status web", 1);
    QVERIFY2(second.output.contains("degraded"), second.printed);
    QVERIFY2(second.printed.contains("1 weight without a server"), second.printed);
    COMPARE_STATUS(second, "doctor --layout traefik --json", 1);
    QVERIFY2(second.output.contains(R"("error")") && second.output.contains(traefikWeight),
             second.printed);
    COMPARE_STATUS(second, "export", 0);
    QVERIFY2(!second.output.contains(traefikUrl), second.output);
    COMPARE_STATUS(second, "wait web --gone --where host=127.0.4.1 --for 0", 0);
    COMPARE_STATUS(second, "undrain web --where host=127.0.4.1 --yes", 0);
    QVERIFY(!get(traefikWeight));
    COMPARE_STATUS(second, "status web", 0);

    QVERIFY(startHost(1));
    COMPARE_STATUS(first, "drain web --url 127.0.4.1:6 --yes", 0);
    QVERIFY(stopHost(1));
    COMPARE_STATUS(second, "status web", 0);
    COMPARE_STATUS(second, "undrain web --where host=127.0.4.1 --yes", 0);
    QVERIFY(!get(traefikWeight));
}

void TestMaintenance::joinAcceptsADrain()
{
    m_owner.reset();
    QVERIFY(m_etcd.emplace(EtcdClusterOptions{.members = 3, .v2 = false}).start());
    TeamMachine first = machine(), server(m_etcd->connectionString(u"?ttl=20&heartbeat=1"_s));
    const auto owner = server.command(u"--layout etcd-naming join mail -h 127.0.4.1 -p 8"_s);
    QVERIFY(owner->startAndRead(1));
    const auto keys = [this] {
        const QJsonObject all{{u"key"_s, RawKeys::encoded("mail/")},
                              {u"range_end"_s, RawKeys::encoded("mail0")}};
        return m_etcd->post(u"/v3/kv/range"_s, all).json().value(u"kvs").toArray();
    };
    const auto lease = [&keys] { return keys().at(0)[u"lease"].toString().toLongLong(); };
    const qint64 original = lease();

    COMPARE_STATUS(first, "drain mail --yes", 0);
    QTRY_VERIFY2(owner->errorSoFar().contains("is drained"), owner->errorSoFar());
    const int leader = m_etcd->leaderIndex();
    QVERIFY(m_etcd->moveLeader(leader, (leader + 1) % 3));
    QVERIFY(!QTest::qWaitFor([&keys] { return !keys().isEmpty(); }, 3000));
    COMPARE_STATUS(first, "undrain mail --yes", 0);
    QTRY_VERIFY(lease() != 0 && lease() != original); // it makes up for the election
    QTRY_VERIFY2(owner->errorSoFar().contains("is registered now"), owner->errorSoFar());

    const qint64 moved = lease();
    COMPARE_STATUS(first, "drain mail --yes", 0);
    QTRY_COMPARE(owner->errorSoFar().count("is drained"), 2);
    QVERIFY(revoke(moved));
    QTRY_COMPARE(keys().size(), 1);
}

void TestMaintenance::joinReturnsAfterAnotherOwnerHasLeft()
{
    const TeamMachine server(m_etcd->connectionString(u"?ttl=20&heartbeat=2"_s));
    const auto owner = server.command(u"--layout etcd-naming join news -h 127.0.4.1 -p 8"_s);
    QVERIFY(owner->startAndRead(1));
    const QJsonObject all{{u"key"_s, RawKeys::encoded("news/")},
                          {u"range_end"_s, RawKeys::encoded("news0")}};
    const QByteArray key = QByteArray::fromBase64(
        m_etcd->post(u"/v3/kv/range"_s, all).json()[u"kvs"][0][u"key"].toString().toLatin1());
    const qint64 other = RawKeys::grant(*m_etcd, 120);
    QVERIFY(put(key, get(key).value_or(""), other) && revoke(other));
    QTRY_VERIFY2(get(key), owner->errorSoFar());
    QVERIFY2(!owner->errorSoFar().contains("is drained"), owner->errorSoFar());

    // While the other join runs, the deletion is a drain of both.
    const qint64 running = RawKeys::grant(*m_etcd, 120, newLeaseId({}));
    QVERIFY(put(key, get(key).value_or(""), running));
    QVERIFY(m_etcd->remove(Api::V3, QString::fromUtf8(key)));
    QTRY_VERIFY2(owner->errorSoFar().contains("is drained"), owner->errorSoFar());
    QVERIFY(!get(key));
}

void TestMaintenance::joinHidesNoDnsRecord()
{
    TeamMachine first = machine();
    QVERIFY(put("/skydns/test/db", R"({"host":"127.0.4.5"})"));
    const qint64 before = RawKeys::revision(*m_etcd);
    for (const char *options : {"", " --no-ttl", " -p 1 -- true"}) {
        QCOMPARE(
            first.run("--layout skydns join db.test -h 127.0.4.6"_L1 + QLatin1StringView(options)),
            3);
        QVERIFY2(first.printed.contains("hides the record"), first.printed);
    }
    QCOMPARE(RawKeys::revision(*m_etcd), before);
    COMPARE_STATUS(first, "--layout skydns join db.test -h 127.0.4.6 --no-ttl --take-over", 0);
}

void TestMaintenance::invalidDnsRecordIsAnOutage()
{
    TeamMachine first = machine();
    QVERIFY(put("/skydns/test/db/x1", R"({"host":"127.0.4.5"})"));
    QVERIFY(put("/skydns/test/api/blue/x1", R"({"host":"127.0.4.5"})"));
    QVERIFY(put("/skydns/test/api/blue/x2", R"({"host":"127.0.4.6","port":"80"})"));
    const QByteArray troubled = first.troubled();
    QVERIFY2(troubled.count(R"("state":"down")") == 2 && !troubled.contains("db.test"), troubled);
}

QTEST_GUILESS_MAIN(TestMaintenance)

} // namespace MaintenanceTests

#include "tst_maintenance.moc"
