// SPDX-License-Identifier: MIT
#include "base/keyvalues.h"
#include "base/ready.h"
#include "fakeserver.h"
#include "gui/page/secretdialog.h"
#include "isolatedtest.h"
#include "recordingrelay.h"
#include "resolver.h"
#include "teamfixture.h"
#include "testmain.h"
#include "testwindow.h"
#include "v2switch.h"

#include <QElapsedTimer>
#include <QLineEdit>
#include <QPushButton>
#include <QSaveFile>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RecoveryTests {

/// A program's own source of the password, as the library's manual shows it.
struct RotatingPassword : Credentials
{
    QFuture<Result<QString>> ask(Secret /*secret*/) override
    {
        return ready(Result<QString>(current));
    }

    QString current;
};

/// A cluster with the user "app", and what its administrator can do to it.
struct Site
{
    Site(const QString &disturbance, QString wireName)
        : wire(std::move(wireName))
        , api(wire == "v2"_L1 || disturbance.startsWith("v2"_L1) ? Api::V2 : Api::V3)
        , etcd({.members = disturbance.contains("members"_L1) ? 3 : 1,
                .v2 = api == Api::V2,
                .tls = disturbance.contains("certificates"_L1),
                .program = v2.program()})
    {
        noRoute.on("/", FakeServer::reply(404, "404 page not found\n", "text/plain"));
    }

    QString connection() const
    {
        // v2 hashes the password of each request, which is slow on a busy machine.
        const QUrl url(etcd.connectionString(api == Api::V2
                                                 ? u"?ttl=15&timeout=5000&deadline=15000"_s
                                                 : u"?ttl=4"_s)
                           .section(u'?', 1)
                           .prepend(u'?'));
        const QUrl host = isProxied ? proxy.url() : etcd.endpoints().constFirst();
        return u"%1://app@%2?%3%4"_s.arg(host.scheme(), host.authority(), url.query(),
                                         wire != "v2"_L1 ? "&wire="_L1 + wire
                                         : host.scheme() == "https"_L1
                                             ? u"&api=v2"_s // see tst_storechoice
                                             : QString());
    }
    QString passwordFile() const { return folder.filePath(u"password"_s); }
    bool setPassword(const QString &text)
    {
        password->current = text;
        QSaveFile file(passwordFile());
        return file.open(QFile::WriteOnly) && file.write(text.toUtf8() + '\n') > 0 && file.commit();
    }
    bool protectV2() { return api != Api::V2 || etcd.enableAuth(Api::V2, user, password->current); }
    bool protect()
    {
        return protectV2() && etcd.enableAuth(Api::V3, user, password->current)
               && etcd.permit(EtcdCluster::Access::ReadWrite, {});
    }
    /// Calls v2's API for users and roles, if the site uses v2.
    bool administerV2(const QByteArray &method, const QString &path, const QJsonObject &object = {})
    {
        return api != Api::V2
               || etcd.request(Api::V2, method, "/v2/auth/"_L1 + path,
                               QJsonDocument(object).toJson())
                          .status
                      == 200;
    }
    bool setRole(const QString &verb) ///< "grant" or "revoke"
    {
        const QString role = u"services"_s;
        return administerV2("PUT", "users/"_L1 + user,
                            {{u"user"_s, user}, {verb, QJsonArray{role}}})
               && etcd.post("/v3/auth/user/"_L1 + verb,
                            {{u"user"_s, user}, {u"name"_s, user}, {u"role"_s, role}})
                          .status
                      == 200;
    }
    /// Raises the raft index, as the life of a real cluster does.
    bool age()
    {
        constexpr int writes = 500;
        for (int i = 0; i < writes; ++i) {
            if (!etcd.put(Api::V3, u"age"_s, "1"))
                return false;
        }
        return true;
    }
    static Layout::Record instance(int port)
    {
        return *nativeLayout().encode({.name = u"web"_s, .hostname = u"10.0.0.1"_s, .port = port});
    }
    bool add(int port) { return etcd.put(api, instance(port).key, instance(port).value, 600); }
    bool isShared(int port)
    {
        return std::ranges::count(sharedEventsIn(etcd, nativeLayout().id(api)),
                                  instance(port).key.toUtf8(), &SharedEvent::key)
               > 0;
    }

    const QString user = u"app"_s;
    const QString wire;
    const Api api; ///< that a new client chooses
    V2Switch v2;
    EtcdCluster etcd;
    FakeServer noRoute;
    RecordingRelay proxy;
    bool isProxied = false;
    QTemporaryDir folder;
    std::shared_ptr<RotatingPassword> password = std::make_shared<RotatingPassword>();
};

/// One of each kind of client that stays connected.
struct Clients
{
    explicit Clients(Site &cluster)
        : site(cluster)
        , machine(site.connection())
        , join(start(u"join web -h 10.0.0.1 -p 1"_s))
        , watch(start(u"watch web --json"_s))
        , recorder(start(u"watch --record --share --targets targets.json"_s))
        , resolver(withPassword(site), "web")
    {
        window->connectTo(
            site.connection().replace(u"app@"_s, u"app:%1@"_s.arg(site.password->current)), {});
    }

    static ConnectionString withPassword(const Site &site)
    {
        ConnectionString text = *ConnectionString::parse(site.connection());
        text.credentials = site.password;
        return text;
    }
    std::unique_ptr<Cli> start(const QString &line) const
    {
        auto command = machine.command(line + " --password-file "_L1 + site.passwordFile());
        command->start();
        return command;
    }
    static QString sorted(QStringList texts)
    {
        texts.sort();
        return texts.join(u' ');
    }
    static QString nameOf(Api api) { return api == Api::V2 ? u"v2"_s : u"v3"_s; }

    /// What each client has, by its name. `newest`: the port of the latest instance.
    QMap<QString, QString> views(int newest)
    {
        QMap<QString, QString> all;
        QStringList found;
        for (const Api api : {Api::V2, Api::V3}) {
            if (site.etcd.get(api, Site::instance(1).key))
                found += nameOf(api);
        }
        all[u"join"_s] = sorted(std::exchange(found, {}));

        for (const QList<Instance> list = resolver.instances(); const Instance &each : list)
            found += nameOf(each.api) + each.url.section(u':', -1).prepend(u':');
        all[u"resolver"_s] = resolver.isStale() ? u"stale"_s : sorted(found);
        found.clear();

        watch->output += watch->readAllStandardOutput();
        all[u"watch"_s] = watch->output.contains(Site::instance(newest).key.toUtf8())
                              ? u"has the newest"_s
                              : u"lacks the newest"_s;

        QFile targets(machine.home.filePath(u"targets.json"_s));
        const QByteArray text = targets.open(QFile::ReadOnly) ? targets.readAll() : QByteArray();
        for (const QJsonArray groups = QJsonDocument::fromJson(text).array();
             const auto &group : groups)
            found += group[u"targets"][0].toString().section(u':', -1);
        all[u"recorder"_s] = sorted(std::exchange(found, {}));

        const Session *session = window->session();
        for (const Row &row : session ? session->rows() : Rows()) {
            const Instance each = *row.instance;
            found += nameOf(each.api) + each.url.section(u':', -1).prepend(u':');
        }
        for (const auto services = session ? session->services() : QList<ServiceCounts>();
             const ServiceCounts &service : services) {
            if (stateOf(service) != ServiceState::Healthy)
                found +=
                    u"%1:state%2"_s.arg(nameOf(service.registry.api())).arg(int(stateOf(service)));
        }
        const bool isCurrent = session && session->registries().isCurrent();
        all[u"window"_s] = isCurrent ? nameOf(session->registries().own().api()) + u' '
                                           + sorted(found) + session->errors().join(u' ')
                                     : u"not current"_s;
        return all;
    }

    /// Waits until all clients have exactly the instances with these ports. Returns
    /// what differs.
    QString awaitInstances(const QList<int> &ports, bool isLastWatched)
    {
        const Api api = site.api;
        QStringList numbers, instances;
        for (const int port : ports) {
            numbers += QString::number(port);
            instances += u"%1:%2"_s.arg(nameOf(api)).arg(port);
        }
        QMap<QString, QString> truth{{u"join"_s, nameOf(api)},
                                     {u"resolver"_s, sorted(instances)},
                                     {u"recorder"_s, sorted(numbers)},
                                     {u"window"_s, nameOf(api) + u' ' + sorted(instances)}};
        if (isLastWatched)
            truth[u"watch"_s] = u"has the newest"_s;
        QString differences;
        for (const QDeadlineTimer limit(hangLimit); !limit.hasExpired(); QTest::qWait(500)) {
            differences.clear();
            const QMap<QString, QString> seen = views(ports.constLast());
            for (const auto &[name, expected] : keyValues(truth)) {
                if (seen[name] != expected)
                    differences += u"%1: '%2' instead of '%3'. "_s.arg(name, seen[name], expected);
            }
            if (differences.isEmpty())
                return {};
        }
        for (Cli *each : {join.get(), watch.get(), recorder.get()})
            qWarning().noquote() << each->arguments().value(2) << each->errorSoFar();
        return differences;
    }

    /// How often each command has said that it uses another API.
    QString announcements() const
    {
        QStringList counts;
        for (Cli *each : {join.get(), watch.get(), recorder.get()})
            counts += QString::number(each->errorSoFar().count("now use v"));
        return counts.join(u' ');
    }
    bool stop() const
    {
        for (Cli *each : {join.get(), recorder.get()})
            each->terminate();
        return eventually([this] { return join->processId() + recorder->processId() == 0; });
    }
    bool isWindowLive() const { return window->session()->freshness() == Session::Freshness::Live; }
    bool signIn() const
    {
        QPushButton *offer = nullptr;
        const auto isOffered = [&] {
            for (const auto all = window->findChildren<QPushButton *>(); QPushButton * each : all) {
                if (each->isVisible() && each->text().remove(u'&').startsWith("Sign in"_L1))
                    offer = each;
            }
            return offer != nullptr;
        };
        if (!eventually(isOffered))
            return false;
        offer->click();
        auto *dialog = window->findChild<SecretDialog *>();
        if (dialog) {
            child<QLineEdit>(*dialog, u"secret"_s)->setText(site.password->current);
            dialog->accept();
        }
        return dialog != nullptr;
    }

    Site &site;
    TeamMachine machine;
    std::unique_ptr<Cli> join;
    std::unique_ptr<Cli> watch;
    std::unique_ptr<Cli> recorder;
    Resolver resolver;
    TestWindow window;
};

bool hasExpired(Site &site)
{
    return eventually([&] { return !site.etcd.get(site.api, Site::instance(1).key); });
}

/// Each returns as soon as the cluster is usable again.
using Disturbance = std::function<bool(Site &, Clients &)>;
std::map<QString, Disturbance> disturbances()
{
    return {
        {u"restore"_s,
         [](Site &site, Clients &) { return site.etcd.restoreSnapshot() && site.protectV2(); }},
        {u"restore with a new ID"_s,
         [](Site &site, Clients &) {
             return site.etcd.restoreSnapshot(u"restored"_s) && site.protectV2();
         }},
        {u"rebuild"_s,
         [](Site &site, Clients &) {
             site.etcd.wipe(0, u"new"_s);
             return site.etcd.restart(0) && site.protect();
         }},
        {u"v2 off and on"_s,
         [](Site &site, Clients &running) {
             const auto hasMoved = [&] {
                 const InstancePtr picked = running.resolver.pick();
                 return picked && picked->api == Api::V3
                        && running.window->session()->registries().own().api() == Api::V3;
             };
             return site.v2.restartWithoutV2(site.etcd, 0) && eventually(hasMoved)
                    && site.v2.restartWithV2(site.etcd, 0);
         }},
        {u"a proxy's 404"_s,
         [](Site &site, Clients &running) {
             site.proxy.setTarget(site.noRoute.url().port());
             // Long enough for each periodic request to meet it
             const bool isNoticed = eventually([&] { return running.resolver.isStale(); })
                                    && hasExpired(site) && site.noRoute.waitForRequests(100);
             site.proxy.setTarget(site.etcd.endpoints().constFirst().port());
             return isNoticed;
         }},
        {u"authentication on"_s, [](Site &site, Clients &) { return site.protect(); }},
        {u"authentication off"_s,
         [](Site &site, Clients &) {
             return site.administerV2("DELETE", u"enable"_s) && site.etcd.setAuthEnabled(false);
         }},
        {u"changed password"_s,
         [](Site &site, Clients &running) {
             const QString next = u"second"_s;
             return (site.api == Api::V3 || site.etcd.changePassword(Api::V2, site.user, next))
                    && site.etcd.changePassword(Api::V3, site.user, next)
                    && site.etcd.remove(site.api, Site::instance(1).key)
                    && eventually([&] { return !running.isWindowLive(); }) && site.setPassword(next)
                    && running.signIn();
         }},
        {u"permission revoked and granted"_s,
         [](Site &site, Clients &running) {
             return site.setRole(u"revoke"_s) && site.etcd.remove(site.api, Site::instance(1).key)
                    && eventually(
                        [&] { return running.resolver.isStale() && !running.isWindowLive(); })
                    && site.setRole(u"grant"_s);
         }},
        {u"replaced certificates"_s,
         [](Site &site, Clients &) { return site.etcd.replaceCertificates(); }},
        {u"all members replaced"_s,
         [](Site &site, Clients &running) {
             // A client cannot follow members that it had no time to learn of.
             const auto replace = [&](int member) {
                 constexpr int learningTime = 15'000;
                 QTest::qWait(learningTime);
                 return site.etcd.replace(member)
                        && eventually([&] { return site.etcd.areAllHealthy(); });
             };
             return replace(2) && replace(1) && replace(0) && running.join->processId() > 0;
         }},
    };
}

class TestRecovery : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void agreesWithFreshClients_data()
    {
        QTest::addColumn<QString>("disturbance");
        QTest::addColumn<QString>("wire");
        for (const auto &[name, disturb] : disturbances()) {
            for (const QString &wire : {u"grpc"_s, u"gateway"_s, u"v2"_s}) {
                if (wire == "v2"_L1 ? !name.startsWith(wire)
                                    : ConnectionString::parse("host?wire="_L1 + wire).has_value())
                    QTest::newRow(qPrintable(name + ", "_L1 + wire)) << name << wire;
            }
        }
    }
    void agreesWithFreshClients()
    {
        QFETCH(QString, disturbance);
        QFETCH(QString, wire);
        Site site(disturbance, wire);
        QVERIFY2(site.etcd.start(), qPrintable(site.etcd.error()));
        if (site.api == Api::V2 && !site.etcd.servesV2())
            QSKIP("This etcd has no v2.");
        site.proxy.setTarget(site.etcd.endpoints().constFirst().port());
        site.isProxied = disturbance.contains("proxy"_L1);
        QVERIFY(site.setPassword(u"first"_s) && site.age());
        QVERIFY(disturbance == "authentication on"_L1 || site.protect());
        QVERIFY(!disturbance.startsWith("restore"_L1) || site.etcd.saveSnapshot());

        std::optional<Clients> running(std::in_place, site);
        QCOMPARE(running->awaitInstances({1}, false), QString());
        QTRY_VERIFY2(running->recorder->errorSoFar().contains(sharingLog),
                     running->recorder->errorSoFar().constData());
        QVERIFY(disturbances().at(disturbance)(site, *running));

        QElapsedTimer timer;
        timer.start();
        QVERIFY(site.add(2));
        QCOMPARE(running->awaitInstances({1, 2}, true), QString());
        qInfo("Current after %.1f s", double(timer.elapsed()) / 1000);
        QVERIFY(site.add(3));
        QTRY_VERIFY2(site.isShared(3), running->recorder->errorSoFar().constData());
        qInfo("Sharing after %.1f s", double(timer.elapsed()) / 1000);
        QCOMPARE(running->awaitInstances({1, 2, 3}, true), QString());
        const QMap<QString, QString> reached = running->views(3);
        QCOMPARE(running->announcements(),
                 disturbance.startsWith("v2"_L1) ? u"2 2 2"_s : u"0 0 0"_s);

        QVERIFY2(
            TeamMachine(site.connection()).run("status --password-file "_L1 + site.passwordFile())
                == 0,
            "A first visit finds a problem");

        QVERIFY(running->stop());
        running.reset();
        QVERIFY(site.etcd.remove(site.api, Site::instance(3).key));
        Clients fresh(site);
        QCOMPARE(fresh.awaitInstances({1, 2}, false), QString());
        QVERIFY(site.add(3));
        QCOMPARE(fresh.awaitInstances({1, 2, 3}, true), QString());
        QCOMPARE(fresh.views(3), reached);
    }
};

QTEST_MAIN(TestRecovery)

} // namespace RecoveryTests

#include "tst_recovery.moc"
