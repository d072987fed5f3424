// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "doccommands.h"
#include "docpage.h"
#include "leasekeeper.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LoopGateTests {

/// That the deploy gate tells a restart loop from a deploy in place.
class TestLoopGate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judgesRestarts_data();
    void judgesRestarts();
    void passesAfterAShortLife();
    void abandonedLeasesAreALoop();
};

/// Services of one process each, at one address.
class Site
{
public:
    Site(CommandFixture &fixture, QString options)
        : m_fixture(fixture)
        , m_options(std::move(options))
        , m_keeper(fixture.etcd.endpoints(), {}, {}, {})
    {}

    QString connection() const { return m_fixture.etcd.connectionString(m_options); }

    /// A digit starts that version, or none for 0; with an s, it won't live to send a heartbeat.
    /// k kills the process, and t makes it deregister.
    bool play(const QByteArray &name, const QByteArray &steps)
    {
        return std::ranges::all_of(steps.split(' '), [&](const QByteArray &step) {
            return step.isEmpty()
                   || (m_options.contains("kratos"_L1) ? asKratos(name, step) : asNpm(name, step));
        });
    }

    /// The gate of the manual for version 2; or else a plain wait.
    std::unique_ptr<Cli> startGate(const QByteArray &name, const QString &timeout,
                                   bool wantsVersion = true) const
    {
        QString script = wantsVersion
                             ? DocCommands::shownIn(DocPage(u"docs/guides/automation.md"_s))
                                   .filter(u"$SERVICE"_s)
                                   .value(0)
                             : u"etcd-registry -e 10.0.0.1:2379 wait $SERVICE --renewed"_s;
        script.replace(u"10.0.0.1:2379"_s, u'\'' + connection() + u'\'');
        auto gate = m_fixture.command({});
        QProcessEnvironment variables = gate->processEnvironment();
        variables.insert(u"PATH"_s, programPath("") + u':' + variables.value(u"PATH"_s));
        variables.insert(u"SERVICE"_s, QString::fromUtf8(name));
        variables.insert(u"VERSION"_s, u"2"_s);
        variables.insert(u"REPLICAS"_s, u"1"_s);
        variables.insert(u"TIMEOUT"_s, timeout);
        gate->setProcessEnvironment(variables);
        gate->start(u"sh"_s, {u"-c"_s, script});
        return gate;
    }

    /// By then, the gates that were started before are watching.
    bool awaitHeartbeat() const { return startGate("steady", {}, false)->end().status() == 0; }

private:
    bool asNpm(const QByteArray &name, const QByteArray &step)
    {
        std::unique_ptr<Held> &process = m_processes[name];
        if (step == "k" || step == "t")
            return process->end(step == "k" ? SIGKILL : SIGTERM) <= 0;
        QStringList words =
            u"join %1 -h app.test -p 80 -e %2&ttl=600&heartbeat=%3"_s
                .arg(QString::fromUtf8(name), connection(), step.endsWith('s') ? u"300"_s : u"2"_s)
                .split(u' ');
        if (step[0] != '0')
            words << u"--field"_s << "version="_L1 + QLatin1Char(step[0]);
        process = std::make_unique<Held>(words);
        return process->joined;
    }

    /// Each process has a key of its own.
    bool asKratos(const QByteArray &name, const QByteArray &step)
    {
        qint64 &lease = m_leases[name];
        const auto key = [&] { return "/microservices/" + name + '/' + QByteArray::number(lease); };
        m_keeper.drop(lease);
        if (step == "k" || step == "t")
            return step == "k" || m_fixture.etcd.remove(Api::V3, QString::fromUtf8(key()));
        lease = RawKeys::grant(m_fixture.etcd, step.endsWith('s') ? 60 : 15);
        if (!step.endsWith('s'))
            m_keeper.keep(lease, 6s);
        QByteArray document = "{'id':'" + QByteArray::number(lease) + "','name':'" + name
                              + "','version':'" + step.first(1).replace("0", "")
                              + "','metadata':{},'endpoints':['grpc://app.test:80']}";
        return m_fixture.put(key(), document.replace('\'', '"'), lease);
    }

    CommandFixture &m_fixture;
    const QString m_options;
    LeaseKeeper m_keeper;
    std::map<QByteArray, std::unique_ptr<Held>> m_processes;
    QHash<QByteArray, qint64> m_leases;
};

static bool expectNothing(const CommandFixture &f)
{
    return saveFile(f.data.filePath(u"services.json"_s), R"({"version":1,"services":[]})")
        .isEmpty();
}

void TestLoopGate::judgesRestarts_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("npm") << u"?api=v3"_s;
    QTest::newRow("v2") << u"?api=v2"_s;
    QTest::newRow("kratos") << u"?api=v3&layout=kratos"_s;
}

void TestLoopGate::judgesRestarts()
{
    struct Story
    {
        QByteArray name;
        bool isSound;
        QByteArray before; ///< the gate starts
        QByteArray during;
    };
    QFETCH(QString, options);
    QList<Story> stories{{"leaves", false, "2s", "t 2"},
                         {"starts-and-leaves", false, "1", "t 2s t 2"},
                         {"deployed", true, "1", "t 2"},
                         {"deployed-by-kill", true, "1", "k 2"},
                         {"fixed", true, "1 k 1 k 1 k 1 t 1", "k 2"},
                         {"restarted-twice", true, "1 t 2 t 2 t 2", ""},
                         {"unversioned", true, "0 t 0 t 0 t 0s", "t 0"}};
    const bool isV2 = options.contains("v2"_L1);
    if (!isV2) // it has no past, and a new process on the same key looks like a heartbeat
        stories += {{"is-killed", false, "2s", "k 2"},
                    {"was-killed", false, "1 t 2 k 2 k 2 k 2", ""},
                    {"has-left", false, "1 t 2 t 2 t 2 t 2", ""}};
    CommandFixture f{.etcd = EtcdCluster({.v2 = isV2, .program = isV2 ? QString() : newestEtcd()})};
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    if (isV2 && !f.etcd.servesV2())
        QSKIP("This etcd has no v2 API.");
    Site site(f, options);
    QVERIFY(expectNothing(f) && site.play("steady", "1"));
    for (const Story &each : std::as_const(stories))
        QVERIFY2(site.play(each.name, each.before), each.name);
    std::vector<std::unique_ptr<Cli>> gates;
    for (const Story &each : std::as_const(stories))
        gates.push_back(site.startGate(each.name, each.isSound ? u"100s"_s : u"20s"_s,
                                       each.name != "unversioned"));
    QVERIFY(site.awaitHeartbeat());
    for (const Story &each : std::as_const(stories))
        QVERIFY2(site.play(each.name, each.during), each.name);
    for (qsizetype i = 0; i < stories.size(); ++i) {
        const Cli &gate = gates[i]->end();
        const QByteArray said = stories[i].name + ": " + gate.output + gate.error;
        QVERIFY2(stories[i].isSound ? gate.status() == 0
                                    : gate.status() == 1 && said.contains("because of restarts"),
                 said);
    }
}

void TestLoopGate::passesAfterAShortLife()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    Site site(f, u"?api=v3"_s);
    QVERIFY(expectNothing(f) && site.play("steady", "1") && site.play("pay", "2 t 2 t 2 t 2"));
    const auto gate = site.startGate("pay", u"10m"_s);
    QVERIFY(site.awaitHeartbeat() && site.awaitHeartbeat() && !gate->waitForFinished(0));
    QVERIFY(gate->waitForFinished(120'000 + hangLimit));
    QVERIFY2(gate->end().status() == 0, gate->output + gate->error);
}

void TestLoopGate::abandonedLeasesAreALoop()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    LeaseKeeper keeper(f.etcd.endpoints(), {}, {}, {});
    // Each version takes over the key. Only the last keeps its lease, unless they are workers.
    const auto start = [&](const QByteArray &name, const QByteArray &versions) {
        for (qsizetype i = 0; i < versions.size(); ++i) {
            const qint64 lease = RawKeys::grant(f.etcd, 30);
            if (i == versions.size() - 1 || name == "workers")
                keeper.keep(lease, 30s);
            QByteArray document = "{'id':'a','name':'" + name + "','version':'" + versions[i]
                                  + "','metadata':{},'endpoints':['grpc://" + name + ".test:80']}";
            if (!f.put("/microservices/" + name + "/a", document.replace('\'', '"'), lease))
                return false;
        }
        return true;
    };
    QVERIFY(start("workers", "1111") && start("twice", "1222") && start("fixed", "11112")
            && start("looping", "1111"));
    QTRY_VERIFY2(f.run("status") == 1, f.printed);
    QVERIFY2(f.printed.count("healthy") == 3 && f.printed.count("Restarting") == 1, f.printed);
    QVERIFY2(f.run("status looping") == 1, f.printed);
}

QTEST_GUILESS_MAIN(TestLoopGate)

} // namespace LoopGateTests

#include "tst_loopgate.moc"
