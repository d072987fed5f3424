// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/keyvalues.h"
#include "commandtest.h"
#include "conditions.h"
#include "etcd/leaseid.h"
#include "rawkeys.h"
#include "registry.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QJsonDocument>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace RestoreTests {

constexpr char webKey[] = "/rpcx_test/web/tcp@10.0.0.1:80";
constexpr char webLine[] =
    R"({"layout":"rpcx","key":"/rpcx_test/web/tcp@10.0.0.1:80","ttl":4,"document":"a=1"})";
constexpr char scenario[] =
    R"({"registrations":[{"name":"web","hostname":"h","port":80,"ttl":4}]})";

/// `import` and `apply` restore what is missing, and leave other owners' keys alone.
class TestRestore : public CommandTest
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void survivorsKeepTheirLeases_data() { addWireRows(); }
    void survivorsKeepTheirLeases();
    void leavesARunningOwner_data() { addWireRows(); }
    void leavesARunningOwner();
    void restartHoldsItsKeys_data() { addWireRows(); }
    void restartHoldsItsKeys();
    void yieldsToAReturningOwner_data() { addWireRows(); }
    void yieldsToAReturningOwner();
    void writeOnlyRefreshesItsKeys_data() { addWireRows(); }
    void writeOnlyRefreshesItsKeys();
    void overlappingRestart();
    void restoresOnlyWhatWasAbandoned();
    void restoresAfterAnElection();
    void keepsAnEditedKeyWhenItMoves();
    void exportsAPastRevision();
    void failsUnlessTheDocumentIsInPlace();
    void worksWithoutReadPermission();
    void joinWarnsOfTheLease();
    void marksLeases();

private:
    /// Returns when the command has printed its instances, or has failed.
    Process hold(const QString &line, const QByteArray &input = {}) const
    {
        Process cli = start(line, input);
        cli->waitForReadyRead(hangLimit);
        return cli;
    }
    /// The key's lease; in v2, the index that created it. 0: permanent; -1: absent.
    qint64 ownerOf(const QByteArray &key)
    {
        if (m_api == Api::V3) {
            const QJsonArray found = RawKeys::range(*m_etcd, key).value(u"kvs").toArray();
            return found.isEmpty() ? -1 : found.first()[u"lease"].toString().toLongLong();
        }
        const QJsonObject node =
            m_etcd->request(Api::V2, "GET", u"/v2/keys/"_s + QString::fromUtf8(key))
                .json()
                .value(u"node")
                .toObject();
        return node.isEmpty() ? -1 : node.contains(u"ttl") ? node[u"createdIndex"].toInteger() : 0;
    }

    std::optional<EtcdCluster> m_etcd;
    Api m_api = Api::V3;
    QByteArray m_key;  ///< of the scenario's instance
    QByteArray m_line; ///< its export
};

void TestRestore::init()
{
    ApiTest::init();
    QVERIFY(m_etcd.emplace().start());
    m_api = Api::V3;
    m_connection = m_etcd->connectionString(u"?api=v3"_s);
    if (QTest::currentDataTag()) {
        QFETCH(Api, api);
        QFETCH(QString, options);
        m_api = api;
        m_connection = m_etcd->connectionString(options);
    }
    m_line = run(u"apply - --dry-run"_s, scenario)->output;
    m_key = QJsonDocument::fromJson(m_line)[u"key"].toString().toUtf8();
}

/// Random keys go through each output and each mode of import, with some deleted in between.
void TestRestore::survivorsKeepTheirLeases()
{
    QRandomGenerator random = seededRandom();
    m_connection += "&ttl=600"_L1;
    QMap<QString, QByteArray> values;
    for (int i = 1; i <= 3; ++i) {
        const auto add = [&](const QString &key, const QString &value) {
            values.insert(key.arg(i), value.arg(i).toUtf8());
        };
        add(u"services/web/%1"_s, uR"({"name":"web","url":"http://10.0.0.%1"})"_s);
        add(u"/skydns/test/shop/db%1"_s.mid(m_api == Api::V2), uR"({"host":"10.0.0.%1"})"_s);
        if (m_api == Api::V3) {
            add(u"/microservices/pay/%1"_s,
                uR"({"id":"%1","name":"pay","endpoints":["grpc://10.0.0.%1:90"]})"_s);
            add(u"/rpcx_test/mail/tcp@10.0.0.%1:80"_s, u"weight=%1"_s);
        }
    }
    QStringList outputs{u"export"_s, u"list --json"_s, u"list --output jsonl"_s};
    if (m_api == Api::V3)
        outputs += {u"export --at rev:N"_s, u"list --json --at rev:N"_s};
    for (const QString &output : std::as_const(outputs)) {
        for (const QString &mode : {u""_s, u" --let-go"_s, u" --no-take-over"_s, u" --write-only"_s,
                                    u" --write-only --no-take-over"_s}) {
            QMap<QString, qint64> before;
            for (const auto &[key, value] : keyValues(values)) {
                QVERIFY(m_etcd->put(m_api, key, value, random.bounded(2) * 3600));
                before.insert(key, ownerOf(key.toUtf8()));
            }
            const QString revision = QString::number(RawKeys::revision(*m_etcd));
            const Process backup =
                run(QString(output).replace(u'N', revision) + " --layout all"_L1);
            QVERIFY2(backup->status() == 0, backup->error);
            QStringList deleted = values.keys();
            std::shuffle(deleted.begin(), deleted.end(), random);
            deleted.resize(random.bounded(deleted.size() + 1));
            for (const QString &key : std::as_const(deleted))
                QVERIFY(m_etcd->remove(m_api, key));

            const bool isHeld = !mode.contains("write-only"_L1);
            const QString line = "import -"_L1 + mode;
            const Process cli = isHeld ? hold(line, backup->output) : run(line, backup->output);
            for (const auto &[key, value] : keyValues(values))
                QVERIFY2(m_etcd->get(m_api, key) == value,
                         key.toUtf8() + '\n' + backup->output + cli->error);
            QCOMPARE(isHeld ? stop(cli) : cli->status(), 0);
            for (const auto &[key, owner] : keyValues(before)) {
                const qint64 now = ownerOf(key.toUtf8());
                const bool isKept = owner == 0 || !deleted.contains(key);
                const QByteArray context = u"%1 | %2: %3"_s.arg(output, line, key).toUtf8();
                QVERIFY2(isKept ? now == owner : isHeld ? now == -1 : now > 0, context);
                QVERIFY2(!isKept || owner == 0 || remainingTtl(*m_etcd, m_api, key) > 600s,
                         context);
            }
        }
    }
}

void TestRestore::leavesARunningOwner()
{
    m_connection += "&ttl=4"_L1;
    for (const QString &command : {u"join web -h h -p 80"_s, u"import -"_s}) {
        const Process owner = hold(command, m_line);
        const qint64 lease = ownerOf(m_key);
        QVERIFY(lease > 0);
        const std::array guests{hold(u"import -"_s, m_line), hold(u"apply -"_s, scenario)};
        QCOMPARE(run(u"import - --write-only"_s, m_line)->status(), 0);
        QVERIFY(waitForTtl(*m_etcd, m_api, 5s));
        for (const Process &guest : guests) {
            QCOMPARE(stop(guest), 0);
            QVERIFY2(guest->error.contains("Skipped " + m_key), guest->error);
        }
        QCOMPARE(ownerOf(m_key), lease);
        QCOMPARE(stop(owner), 0);
        QCOMPARE(ownerOf(m_key), -1);
    }
}

void TestRestore::restartHoldsItsKeys()
{
    for (const auto &[command, input] :
         {std::pair(u"import -"_s, m_line), std::pair(u"apply -"_s, QByteArray(scenario))}) {
        hold(command, input).reset(); // killed
        const Process again = hold(command, input);
        QVERIFY(waitForTtl(*m_etcd, m_api, 5s));
        QTRY_VERIFY(ownerOf(m_key) > 0);
        QCOMPARE(stop(again), 0);
        QCOMPARE(ownerOf(m_key), -1);
    }
}

void TestRestore::yieldsToAReturningOwner()
{
    const QString key = QString::fromUtf8(m_key);
    for (const bool isNoticed : {false, true}) {
        const Process cli = hold(u"import -"_s, m_line);
        QVERIFY(m_etcd->put(m_api, key, m_etcd->get(m_api, key).value(), 600));
        const qint64 lease = ownerOf(m_key);
        QTRY_VERIFY(!isNoticed || cli->errorSoFar().contains("will not be re-registered"));
        QCOMPARE(stop(cli), 0);
        QCOMPARE(ownerOf(m_key), lease);
        QVERIFY(m_etcd->remove(m_api, key));
    }
}

void TestRestore::writeOnlyRefreshesItsKeys()
{
    for (const char *ttl : {R"("ttl":600)", R"("ttl":3600)"}) {
        const Process cli =
            run(u"import - --write-only"_s, QByteArray(m_line).replace(R"("ttl":4)", ttl));
        QCOMPARE(cli->output, m_key + '\n');
        QVERIFY2(cli->error.count('\n') == 1 && cli->error.contains("will expire"), cli->error);
    }
    QVERIFY(remainingTtl(*m_etcd, m_api, QString::fromUtf8(m_key)) > 600s);

    QVERIFY(m_etcd->put(m_api, QString::fromUtf8(m_key), "{}"));
    const qsizetype leases = RawKeys::leaseCount(*m_etcd);
    const Process cli = run(u"import - --write-only"_s, m_line);
    QVERIFY2(cli->output.isEmpty() && cli->error.contains("stays permanent"), cli->error);
    QCOMPARE(ownerOf(m_key), 0);
    QCOMPARE(RawKeys::leaseCount(*m_etcd), leases);
}

/// Neither successor waits for the TTL of an hour.
void TestRestore::overlappingRestart()
{
    m_connection += "&heartbeat=1s"_L1;
    m_line.replace(R"("ttl":4)", R"("ttl":3600)");
    Process first = hold(u"import -"_s, m_line);
    for (const bool isKilled : {false, true}) {
        Process second = hold(u"import -"_s, m_line);
        isKilled ? first->kill() : first->terminate();
        QTRY_VERIFY(second->errorSoFar().contains("now kept alive by this command"));
        QVERIFY(ownerOf(m_key) > 0);
        first = std::move(second);
    }
    QCOMPARE(stop(first), 0);
    QCOMPARE(ownerOf(m_key), -1);
}

void TestRestore::restoresOnlyWhatWasAbandoned()
{
    m_connection += "&ttl=4"_L1;
    const Process owner = hold(u"join web -h h -p 80"_s);
    const qint64 abandoned = RawKeys::grant(*m_etcd, 6);
    QVERIFY(RawKeys::put(*m_etcd, webKey, "a=2", abandoned));
    const Process cli = hold(u"import -"_s, m_line + webLine);
    QTRY_VERIFY(RawKeys::get(*m_etcd, webKey) == "a=1");
    QCOMPARE(stop(owner), 0);
    QVERIFY(waitForTtl(*m_etcd, m_api, 5s));
    QCOMPARE(ownerOf(m_key), -1);
}

/// Pausing moves the key to a new lease, as a leader change does.
void TestRestore::keepsAnEditedKeyWhenItMoves()
{
    Registry registry(*ConnectionString::parse(m_connection));
    const auto joined = await(registry.join({.name = u"web"_s, .ttl = 1h, .restores = true}));
    QVERIFY(joined && RawKeys::put(*m_etcd, joined->key.toUtf8(), "{}", joined->lease));
    registry.pause(joined->id);
    QTRY_VERIFY(registry.registrations().constFirst().lease != joined->lease);
    QCOMPARE(ownerOf(joined->key.toUtf8()), registry.registrations().constFirst().lease);
    QCOMPARE(registry.registrations().constFirst().takenLease, 0);
}

void TestRestore::exportsAPastRevision()
{
    const QString key = u"/dns/test/shop/db"_s, line = u"export --layout skydns --root /dns"_s;
    QVERIFY(m_etcd->put(m_api, key, R"({"host":"10.0.0.1"})"));
    QVERIFY(m_etcd->put(m_api, key + u'2', R"({"host":"10.0.0.2"})", 777));
    const QByteArray backup = run(line)->output;
    const QString past = line + u" --at rev:%1"_s.arg(RawKeys::revision(*m_etcd));
    QVERIFY(m_etcd->remove(m_api, key) && m_etcd->remove(m_api, key + u'2'));
    QCOMPARE(run(past)->output, backup);
    QCOMPARE(run(past + " other"_L1)->status(), 1);
    QCOMPARE(run(u"import - --write-only"_s, backup)->status(), 0);
    QCOMPARE(run(line)->output, backup);
    QVERIFY(RawKeys::compact(*m_etcd));
    QCOMPARE(run(past)->status(), 3);
}

void TestRestore::failsUnlessTheDocumentIsInPlace()
{
    m_connection += "&ttl=600"_L1;
    QCOMPARE(run(u"join web -h h -p 80 --field version=v1 --write-only"_s)->status(), 0);
    const QByteArray first = run(u"export web"_s)->output;
    const QByteArray second = QByteArray(first).replace("v1", "v2");
    QCOMPARE(run(u"import - --write-only"_s, second)->status(), 0);
    QCOMPARE(run(u"export web"_s)->output, second);

    const QByteArray owned = RawKeys::get(*m_etcd, m_key).value().replace(",", ", ");
    const qint64 lease = RawKeys::grant(*m_etcd, 600);
    QVERIFY(RawKeys::put(*m_etcd, m_key, owned, lease));
    const Process same = run(u"import - --write-only"_s, second);
    QCOMPARE(same->status(), 0);
    QCOMPARE(same->output, m_key + '\n');
    const Process other = run(u"import - --write-only"_s, first + webLine);
    QCOMPARE(other->status(), 3);
    QCOMPARE(other->output.trimmed(), webKey);
    QCOMPARE(stop(hold(u"import -"_s, first)), 3);
    QCOMPARE(stop(hold(u"apply -"_s, scenario)), 3);
    QCOMPARE(RawKeys::get(*m_etcd, m_key), owned);
    QCOMPARE(ownerOf(m_key), lease);
}

/// The new leader extends the dead owner's lease, which is no renewal.
void TestRestore::restoresAfterAnElection()
{
    QVERIFY(m_etcd.emplace(EtcdClusterOptions{.members = 3}).start());
    m_connection = m_etcd->connectionString(u"?api=v3"_s);
    const qint64 lease = RawKeys::grant(*m_etcd, 12);
    QVERIFY(RawKeys::put(*m_etcd, m_key, "{}", lease));
    const Process cli = start(u"import -"_s, m_line);
    QTRY_VERIFY(cli->errorSoFar().contains("Skipped "));
    const auto timeLeft = [&] {
        const QJsonObject id{{u"ID"_s, QString::number(lease)}};
        return m_etcd->post(u"/v3/lease/timetolive"_s, id).json().value(u"TTL").toString().toInt();
    };
    const int first = timeLeft();
    QTRY_VERIFY(timeLeft() <= first - 3);
    const int leader = m_etcd->waitForLeader();
    QVERIFY(leader >= 0 && m_etcd->moveLeader(leader, (leader + 1) % 3));
    QTRY_VERIFY(ownerOf(m_key) > 0 && ownerOf(m_key) != lease);
    stop(cli);
}

void TestRestore::worksWithoutReadPermission()
{
    QVERIFY(m_etcd->put(m_api, QString::fromUtf8(m_key), "{}", 600));
    const qint64 lease = ownerOf(m_key);
    QVERIFY(m_etcd->enableAuth(m_api, u"app"_s, u"secret"_s));
    m_connection = u"app:secret@%1?api=v3"_s.arg(m_etcd->endpoints().constFirst().authority());
    QCOMPARE(run(u"import - --write-only"_s, m_line)->status(), 3);
    QCOMPARE(run(u"import - --no-take-over"_s, m_line)->status(), 3);
    QVERIFY(m_etcd->permit(EtcdCluster::Access::Write, u"services/"_s));
    const Process cli = run(u"import - --write-only"_s, m_line);
    QVERIFY2(cli->status() == 3 && cli->error.contains("read permission"), cli->error);
    QCOMPARE(stop(hold(u"apply -"_s, scenario)), 3);
    QCOMPARE(ownerOf(m_key), lease);
    QCOMPARE(RawKeys::get(*m_etcd, m_key), "{}");

    QVERIFY(m_etcd->remove(m_api, QString::fromUtf8(m_key)));
    const Process held = hold(u"apply -"_s, scenario);
    QVERIFY2(ownerOf(m_key) > 0, held->errorSoFar());
    QCOMPARE(stop(held), 0);
    QCOMPARE(run(u"import - --write-only"_s, m_line)->output, m_key + '\n');

    // Of two keys on one lease, the one whose owner has returned is not deleted.
    Registry registry(*ConnectionString::parse(m_connection));
    const auto taken = await(registry.join({.name = u"a"_s, .ttl = 1h, .restores = true}));
    QVERIFY(taken && await(registry.join({.name = u"b"_s, .ttl = 1h, .restores = true})));
    QVERIFY(RawKeys::put(*m_etcd, taken->key.toUtf8(), "{}", lease));
    std::ignore = await(registry.leave(taken->id));
    QCOMPARE(ownerOf(taken->key.toUtf8()), lease);
}

void TestRestore::joinWarnsOfTheLease()
{
    m_connection += "&ttl=600"_L1;
    const QString join = u"join web -h h -p 80"_s, once = join + " --write-only"_L1;
    QCOMPARE(run(once)->status(), 0);
    QVERIFY(!run(once)->error.contains("lease"));
    const QByteArray value = RawKeys::get(*m_etcd, m_key).value();
    const qint64 lease = RawKeys::grant(*m_etcd, 600, 0xabc);
    for (const QString &line : {join, once}) {
        QVERIFY(RawKeys::put(*m_etcd, m_key, value, lease));
        const Process cli = line == once ? run(line) : hold(line);
        QVERIFY(ownerOf(m_key) != lease);
        QCOMPARE(line == once ? cli->status() : stop(cli), 0);
        QCOMPARE(cli->error.count("taken from another client's lease, abc."), 1);
    }
}

void TestRestore::marksLeases()
{
    QCOMPARE(newLeaseId({WriteMode::Restore, 5s}) >> 37, 0x657208a000000000 >> 37);
    QCOMPARE(markOf(newLeaseId({WriteMode::Restore, 31s})).interval, 31s);
    QCOMPARE(markOf(newLeaseId({WriteMode::Restore, 33s})).interval, 0s);
    QCOMPARE(markOf(newLeaseId({})).mode, WriteMode::Join);
    constexpr qint64 joinOfFormat3 = 0x123458b286789abd;
    QVERIFY(isJoinLease(joinOfFormat3) && !isJoinLease(joinOfFormat3 + 1));
    QVERIFY(isJoinLease(newLeaseId({})) && isJoinLease(newLeaseId({.predecessor = 0xabc})));
    QCOMPARE(markOf(RawKeys::grant(*m_etcd, 60)).mode, WriteMode::Join);
}

QTEST_GUILESS_MAIN(TestRestore)

} // namespace RestoreTests

#include "tst_restore.moc"
