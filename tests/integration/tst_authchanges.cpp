// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "layout/nativelayout.h"
#include "model/session/session.h"
#include "nginx.h"
#include "seen.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "wirerows.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <deque>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace AuthChangesTests {

using Access = EtcdCluster::Access;
using Freshness = LiveStatus::Freshness;

constexpr char document[] = R"({"name":"web","url":"http://h:1"})";

static EtcdCluster::Options optionsFor(Api api, const QString &program = newestEtcd())
{
    return {.arguments = {u"--bcrypt-cost=4"_s}, .program = api == Api::V2 ? QString() : program};
}

static QString asOps(const EtcdCluster &etcd, const QString &options)
{
    return u"ops:secret@%1%2&timeout=10000&deadline=30000"_s.arg(
        etcd.endpoints().constFirst().authority(), options);
}

static Service web()
{
    return {.name = u"web"_s, .hostname = u"h"_s, .port = 1, .ttl = 60s, .heartbeat = 500ms};
}

/// v3: takes a permission on a prefix that ends in a slash from the user of enableAuth().
static bool revoke(EtcdCluster &etcd, const QByteArray &prefix)
{
    const QJsonObject range{
        {u"role"_s, u"services"_s},
        {u"key"_s, QString::fromLatin1(prefix.toBase64())},
        {u"range_end"_s, QString::fromLatin1(QByteArray(prefix.chopped(1) + '0').toBase64())}};
    return etcd.post(u"/v3/auth/role/revoke"_s, range).status == 200;
}

/// v2: how is "grant" or "revoke", and access is "read" or "write".
static bool changeRoleV2(EtcdCluster &etcd, const QString &how, const QString &access,
                         const QJsonArray &keys)
{
    const QJsonObject role{{u"role"_s, u"services"_s},
                           {how, QJsonObject{{u"kv"_s, QJsonObject{{access, keys}}}}}};
    return etcd.request(Api::V2, "PUT", u"/v2/auth/roles/services"_s, QJsonDocument(role).toJson())
               .status
           == 200;
}

/// Enables authentication, with a user who may read only these directories of the registry.
static bool allowOnly(EtcdCluster &etcd, Api api, const QStringList &directories)
{
    const auto allow = [&](const QString &directory) {
        return api == Api::V3 ? etcd.permit(Access::Read, u"services/%1/"_s.arg(directory))
                              : changeRoleV2(etcd, u"grant"_s, u"read"_s,
                                             {u"/services/%1/*"_s.arg(directory)});
    };
    return etcd.enableAuth(api, u"ops"_s, u"secret"_s)
           && (api == Api::V3
                   ? revoke(etcd, "services/")
                   : changeRoleV2(etcd, u"revoke"_s, u"read"_s, {u"/services"_s, u"/services/*"_s}))
           && std::ranges::all_of(directories, allow);
}

static bool fillNamespaces(EtcdCluster &etcd)
{
    return std::ranges::all_of(QStringList{u"a"_s, u"b"_s, u"c"_s}, [&](const QString &name) {
        return etcd.put(Api::V3, u"services/%1/web/1"_s.arg(name), document);
    });
}

class TestAuthChanges : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void survivesDisablingAndEnabling_data() { addV3WireRows(); }
    void survivesDisablingAndEnabling();
    void namesThePrefixOfADeniedHeartbeat_data() { addWireRows(); }
    void namesThePrefixOfADeniedHeartbeat();
    void watchesTheOnlyReadableService_data() { addWireRows(); }
    void watchesTheOnlyReadableService();
    void listsTheReadableNamespaces_data() { addV3WireRows(); }
    void listsTheReadableNamespaces();
    void readsTheRolesOfACertificate();
    void followsChangingRoles_data() { addV3WireRows(); }
    void followsChangingRoles();
    void keepsAPasswordThatCannotBeReadAgain_data();
    void keepsAPasswordThatCannotBeReadAgain();
    void takesAProxysNewPassword_data() { stores(); }
    void takesAProxysNewPassword();
    void aStallCausesFewLogins();
};

/// etcd 3.4 rejects tokens once authentication is disabled; later versions ignore them.
void TestAuthChanges::survivesDisablingAndEnabling()
{
    QFETCH(QString, options);
    EtcdCluster etcd(optionsFor(Api::V3, {}));
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    Registry registry(*ConnectionString::parse(asOps(etcd, options)));
    const auto joined = await(registry.join(web()));
    QVERIFY(joined);
    SilencingRelay relay(etcd.endpoints().constFirst());
    Seen seen(u"ops:secret@"_s + relay.host() + options);
    QVERIFY(seen.start());

    for (const bool isEnabled : {false, true, false}) {
        QVERIFY(etcd.setAuthEnabled(isEnabled));
        relay.setBlocked(true); // a running watch needs no token
        relay.setBlocked(false);
        QVERIFY(etcd.remove(Api::V3, joined->key));
        QTRY_VERIFY(etcd.get(Api::V3, joined->key));
        const QString key = u"services/mail/1"_s;
        QVERIFY(etcd.put(Api::V3, key, document));
        QTRY_VERIFY(seen.now.contains(key) && seen.status.freshness == Freshness::Live);
        QVERIFY(etcd.remove(Api::V3, key));
        QTRY_VERIFY(!seen.now.contains(key));
    }
    QVERIFY(await(registry.leaveAll()));
    QVERIFY(!etcd.get(Api::V3, joined->key));
}

void TestAuthChanges::namesThePrefixOfADeniedHeartbeat()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd(optionsFor(api));
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(api, u"ops"_s, u"secret"_s));
    Registry registry(*ConnectionString::parse(asOps(etcd, options)));
    const auto joined = await(registry.join(web()));
    QVERIFY(joined);
    QVERIFY(api == Api::V3
                ? etcd.permit(Access::Read, u"services/"_s)
                : changeRoleV2(etcd, u"revoke"_s, u"write"_s, {u"/services"_s, u"/services/*"_s}));
    QVERIFY(etcd.remove(api, joined->key)); // older versions renew any lease
    const auto lastError = [&] {
        return registry.registrations().value(0).lastError.value_or(Error()).message();
    };
    QTRY_VERIFY2(lastError().contains(u"key prefix services/"), qPrintable(lastError()));
    const auto left = await(registry.leaveAll());
    const QString why = left ? QString() : left.error().message();
    QVERIFY2(left || why.contains(u"key prefix services/"), qPrintable(why));
}

void TestAuthChanges::watchesTheOnlyReadableService()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd(optionsFor(api));
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(api, u"services/web/1"_s, document));
    QVERIFY(allowOnly(etcd, api, {u"web"_s}));
    Cli watch({u"-e"_s, asOps(etcd, options), u"watch"_s, u"web"_s, u"--until"_s, u"left"_s,
               u"--verbose"_s});
    watch.start();
    QTRY_VERIFY(watch.errorSoFar().contains("Watching") || watch.state() == QProcess::NotRunning);
    QVERIFY(etcd.remove(api, u"services/web/1"_s));
    QVERIFY2(watch.end().status() == 0, watch.error);
    QVERIFY2(watch.output.contains("left"), watch.output);
}

void TestAuthChanges::listsTheReadableNamespaces()
{
    QFETCH(QString, options);
    EtcdCluster etcd(optionsFor(Api::V3));
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(fillNamespaces(etcd) && allowOnly(etcd, Api::V3, {u"a"_s, u"c"_s}));
    const QString text = asOps(etcd, options);
    const QByteArray warning = "Only keys you have permission to read";

    Cli list({u"-e"_s, text, u"list"_s, u"--json"_s});
    QVERIFY2(list.run().status() == 0, list.error);
    QCOMPARE(list.output.count("http://h:1"), 2);
    QVERIFY2(list.error.contains(warning), list.error);

    Cli backup({u"-e"_s, text, u"export"_s}); // a script must not take it for complete
    QCOMPARE(backup.run().status(), 3);
    QCOMPARE(backup.output.count('\n'), 2);
    QVERIFY2(backup.error.contains(warning), backup.error);

    Cli watch({u"-e"_s, text, u"watch"_s});
    watch.start();
    QTRY_VERIFY(watch.errorSoFar().contains(warning));

    Cli goZero({u"-e"_s, text + u"&layout=go-zero"_s, u"list"_s, u"cart.rpc"_s});
    QCOMPARE(goZero.run().status(), 3);
    QVERIFY2(goZero.error.contains("key prefix cart.rpc/"), goZero.error);

    Session session(*ConnectionString::parse(text));
    session.start();
    QTRY_VERIFY(session.isComplete() && session.rows().size() == 2);
    QCOMPARE(session.registries().notes().size(), 1);

    // Status 1 would say that nothing is registered.
    QVERIFY(etcd.remove(Api::V3, u"services/a/web/1"_s));
    QVERIFY(etcd.remove(Api::V3, u"services/c/web/1"_s));
    for (const QString &line : {u"list"_s, u"export"_s, u"export web"_s, u"list --layout all"_s,
                                u"lookup web --layout all"_s}) {
        Cli nothing(QStringList{u"-e"_s, text} + line.split(u' '));
        QVERIFY2(nothing.run().status() == 3, qPrintable(line));
        QVERIFY2(nothing.error.contains("Nothing found in the keys that you may"), nothing.error);
    }

    // The whole registry is enough, although other keys are hidden.
    QVERIFY(etcd.permit(Access::Read, u"services/"_s));
    Cli whole({u"-e"_s, text, u"export"_s});
    QVERIFY2(whole.run().status() == 0, whole.error);
    QCOMPARE(whole.output.count('\n'), 1);
}

void TestAuthChanges::readsTheRolesOfACertificate()
{
    EtcdCluster::Options options = optionsFor(Api::V3);
    options.tls = true;
    EtcdCluster etcd(options);
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.certificates().sign(u"ops"_s, u"extendedKeyUsage=clientAuth"_s, {}, u"/CN=ops"_s));
    QVERIFY(fillNamespaces(etcd) && allowOnly(etcd, Api::V3, {u"a"_s, u"c"_s}));
    const auto text =
        ConnectionString::parse(etcd.connectionString(u"?api=v3&wire=grpc&timeout=10000"_s)
                                    .replace(u"client."_s, u"ops."_s));
    if (!text)
        QSKIP("This is built without gRPC");
    Registry registry(*text);
    const auto listed = await(registry.list());
    QVERIFY(listed && listed->isPartial);
    QCOMPARE(listed->instances.size(), 2);
}

void TestAuthChanges::followsChangingRoles()
{
    QFETCH(QString, options);
    EtcdCluster etcd(optionsFor(Api::V3));
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(fillNamespaces(etcd) && allowOnly(etcd, Api::V3, {u"a"_s}));
    Seen seen(asOps(etcd, options));
    QVERIFY(seen.start());
    QCOMPARE(seen.keys(), QStringList{u"services/a/web/1"_s});

    QVERIFY(etcd.permit(Access::Read, u"services/"_s));
    QTRY_COMPARE(seen.keys().size(), 3);
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);

    seen.changes.clear();
    QVERIFY(revoke(etcd, "services/"));
    QTRY_COMPARE(seen.keys(), QStringList{u"services/a/web/1"_s});
    QVERIFY(seen.changes.isEmpty()); // the others have not left
    QVERIFY(etcd.put(Api::V3, u"services/a/web/2"_s, document));
    QTRY_COMPARE(seen.keys().size(), 2);
}

static bool writeText(const QString &path, const QByteArray &text)
{
    QFile file(path);
    return file.open(QFile::WriteOnly) && file.write(text) == text.size();
}

void TestAuthChanges::keepsAPasswordThatCannotBeReadAgain_data()
{
    QTest::addColumn<QString>("fate");
    for (const char *fate : {"empty", "deleted", "pipe"})
        QTest::newRow(fate) << QString::fromLatin1(fate);
}

/// The password is refused for a while, and then valid again.
void TestAuthChanges::keepsAPasswordThatCannotBeReadAgain()
{
    QFETCH(QString, fate);
    EtcdCluster etcd({.v2 = false, .arguments = {u"--bcrypt-cost=4"_s}});
    QVERIFY2(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s),
             qPrintable(etcd.error()));
    const QTemporaryDir folder;
    const QString file = fate == "pipe"_L1 ? u"/dev/stdin"_s : folder.filePath(u"password"_s);
    QVERIFY(fate == "pipe"_L1 || writeText(file, "secret\n"));
    Cli join({u"-e"_s, u"ops@%1?heartbeat=1"_s.arg(etcd.endpoints().constFirst().authority()),
              u"--password-file"_s, file, u"join"_s, u"web"_s, u"-h"_s, u"h"_s, u"-p"_s, u"1"_s});
    join.start();
    join.write("secret\n"); // the pipe stays open, so another read would block
    const QString key = nativeLayout().encode(web())->key;
    QTRY_VERIFY(etcd.get(Api::V3, key));

    QVERIFY(fate == "empty"_L1 ? writeText(file, {}) : fate == "pipe"_L1 || QFile::remove(file));
    QVERIFY(etcd.changePassword(Api::V3, u"ops"_s, u"other"_s) && etcd.remove(Api::V3, key));
    QTRY_VERIFY(join.errorSoFar().contains("Authentication failed"));
    QVERIFY(etcd.changePassword(Api::V3, u"ops"_s, u"secret"_s));
    QTRY_VERIFY(etcd.get(Api::V3, key));
}

void TestAuthChanges::takesAProxysNewPassword()
{
    QFETCH(Api, api);
    EtcdCluster etcd({.v2 = api == Api::V2});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QTemporaryDir folder;
    const QString users = folder.filePath(u"users"_s), file = folder.filePath(u"password"_s);
    const auto setPassword = [&](const QByteArray &password) {
        return writeText(users, "ops:{PLAIN}" + password + '\n') && writeText(file, password);
    };
    QVERIFY(setPassword("first"));
    QVERIFY(
        QFile::setPermissions(folder.path(), QFile::permissions(folder.path()) | QFile::ExeOther));
    Nginx nginx(etcd.endpoints().constFirst(), {},
                u"proxy_pass http://%1; proxy_buffering off; proxy_set_header Authorization \"\";"
                "auth_basic etcd; auth_basic_user_file "_s
                    + users + u';');
    QVERIFY(nginx.start());
    const Held held({u"-e"_s, "ops@"_L1 + nginx.host() + "?heartbeat=1"_L1, u"--password-file"_s,
                     file, u"join"_s, u"web"_s, u"-h"_s, u"h"_s, u"-p"_s, u"1"_s});
    const QString key = nativeLayout().encode(web())->key;
    QVERIFY(held.joined && setPassword("second") && etcd.remove(api, key));
    QTRY_VERIFY(etcd.get(api, key));
}

/// Timeouts alone must not make a fleet log in again: each login costs etcd a password hash.
void TestAuthChanges::aStallCausesFewLogins()
{
    constexpr int clientCount = 200;
    EtcdCluster etcd(optionsFor(Api::V3));
    QVERIFY2(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s),
             qPrintable(etcd.error()));
    std::deque<Registry> clients;
    for (int port = 1; port <= clientCount; ++port) {
        clients.emplace_back("ops:secret@"_L1 + etcd.endpoints().constFirst().authority()
                             + "?api=v3"_L1);
        QVERIFY(await(clients.back().join("web", {{u"port"_s, port}})));
    }
    const int before = callsOf(etcd, "Authenticate");
    etcd.suspend(0);
    QTest::qWait(20'000);
    etcd.resume(0);
    const QDateTime resumed = QDateTime::currentDateTimeUtc();
    QTRY_VERIFY(std::ranges::all_of(clients, [&](const Registry &each) {
        return each.registrations().constFirst().lastBeat > resumed.addSecs(5);
    }));
    QTRY_COMPARE(await(clients.front().list())->instances.size(), clientCount);
    qInfo("%d logins", callsOf(etcd, "Authenticate") - before);
    QCOMPARE_LE(callsOf(etcd, "Authenticate") - before, clientCount);
}

QTEST_GUILESS_MAIN(TestAuthChanges)

} // namespace AuthChangesTests

#include "tst_authchanges.moc"
