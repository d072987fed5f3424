// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect,use-static-qregularexpression
#include "cli.h"
#include "etcdcluster.h"
#include "files.h"
#include "model/connections/profiles.h"
#include "model/edit/editlog.h"
#include "model/history/historyfile.h"
#include "model/history/journaltable.h"
#include "model/history/report.h"
#include "model/session/previousregistrations.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "rawkeys.h"
#include "released.h"
#include "scenario/scenario.h"
#include "testmain.h"
#include "waiting.h"

#include <QCryptographicHash>
#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QUuid>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReleasedStoresTests {

static QString sample(const char *name, const char *release = "1.0.0")
{
    return sourcePath("tests/compat/") + QLatin1StringView(release) + u'/'
           + QLatin1StringView(name);
}

/// A release's etcd store, with its history and services file in a new home folder.
struct ReleasedHome
{
    bool restore(const char *release)
    {
        qputenv("XDG_DATA_HOME", home.path().toUtf8());
        const QString script =
            uR"(cd "$0" && zcat "$1" >db && etcdctl snapshot restore db --data-dir etcd)"_s;
        if (QProcess::execute(
                u"sh"_s, {u"-c"_s, script, home.path(), sample("etcd-snapshot.db.gz", release)})
                != 0
            || !etcd.start())
            return false;
        id = RawKeys::range(etcd, "a").value(u"header")[u"cluster_id"].toString().toULongLong();
        address = u"localhost:%1  "_s.arg(etcd.endpoints().constFirst().port());
        name = QString::number(id, 16) + u'-'
               + QString::fromLatin1(
                   QCryptographicHash::hash(address.toUtf8(), QCryptographicHash::Sha1)
                       .toHex()
                       .first(12));
        history = data.filePath(u"etcd-registry-browser/journal/%1.sqlite"_s.arg(name));
        if (QFile::exists(sample("acme.json", release))
            && !(data.mkpath(u"layouts"_s) && data.mkpath(u"services"_s)
                 && QFile::copy(sample("acme.json", release), data.filePath(u"layouts/acme.json"_s))
                 && QFile::copy(sample("own-exits.json", release),
                                data.filePath(u"services/own-exits.json"_s))))
            return false;
        return data.mkpath(u"services/edits"_s) && data.mkpath(u"etcd-registry-browser/journal"_s)
               && QFile::copy(sample("history.sqlite", release), history)
               && QFile::copy(sample("services.json", release),
                              data.filePath(u"services/%1.json"_s.arg(name)));
    }

    QTemporaryDir home;
    QDir data{home.filePath(u"etcd-registry-browser"_s)};
    EtcdCluster etcd{{.v2 = false, .arguments = {u"--data-dir"_s, home.filePath(u"etcd"_s)}}};
    quint64 id = 0;
    QString address;
    QString name;
    QString history;
};

static QByteArray run(const EtcdCluster &etcd, const QString &words)
{
    Cli cli(QStringList{u"-e"_s, etcd.connectionString()} + words.split(u' '));
    cli.runAside();
    return cli.output + cli.error;
}

/// The files of earlier releases open whole, beside the etcd store that they belong to.
class TestReleasedStores : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void opensHistoryServicesAndDrains();
    void opensTheVerdictsOfRelease110();
    void keepsTheMetricsAndDrainsOfRelease110();
    void opensTheExportsOfRelease110();
    void opensTheVerdictsOfRelease120();
    void keepsTheMetricsAndDrainsOfRelease120();
    void opensTheOtherFilesOfRelease120();
    void importsExportsAndScenarios();
    void opensSettingsAndConnections();
    void keepsEveryOption();
};

void TestReleasedStores::opensHistoryServicesAndDrains()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.0.0"), qPrintable(etcd.error()));
    const QDir &data = released.data;
    QVERIFY(QFile::copy(sample("edits.json"),
                        data.filePath(u"services/edits/%1.json"_s.arg(released.name))));

    Database database(released.history, Database::Mode::ReadOnly);
    const QList<JournalEntry> entries = JournalTable().last(database, 1000);
    QCOMPARE(entries.size(), 199);
    QCOMPARE(
        Released::loss(Released::values(bytesInFile(sample("journal-export.jsonl"))) << u"<more>"_s,
                       Released::values(journalAs(u"jsonl"_s, entries))),
        QString());
    const Edits edits =
        *EditLog(data.filePath(u"services/edits"_s), released.id, {released.address}).read();
    QCOMPARE(edits.size(), 8);
    QCOMPARE(std::ranges::count_if(edits, &Edit::isOpenDrain), 3);

    const QByteArray events = run(etcd, u"history --json"_s);
    const auto count = [&events](const QByteArray &word) {
        return events.count(R"("event":")" + word);
    };
    QCOMPARE((QList{count(""), count("joined"), count("left"), count("changed"), count("gone"),
                    events.count(R"({"time":")")}),
             (QList<qsizetype>{230, 107, 92, 27, 4, 184}));
    QVERIFY2(events.count("Gap ") == 1 && events.contains("revisions 197 to 201"),
             events.right(900));
    QCOMPARE(run(etcd, u"list --layout kratos --at rev:100"_s).simplified(),
             "mail payment payment payment web web web");
    QCOMPARE(run(etcd, u"list --layout all --at 2026-12-27T04:33:29Z"_s).count('\n'), 14);
    const QString status = QString::fromUtf8(run(etcd, u"status"_s));
    for (const QString &row : {u"down .* mail .*was 1"_s, u"down .* payment .*was 3"_s,
                               u"degraded .* web .*minimum 3"_s})
        QVERIFY2(status.contains(QRegularExpression(row)), qPrintable(status));

    // A deleted key is restored only while its owner is running.
    QTimer heartbeat;
    connect(&heartbeat, &QTimer::timeout, this, [&etcd, edits] {
        for (const Edit &edit : edits) {
            if (edit.isOpenDrain() && edit.deletesInstance())
                etcd.post(u"/v3/lease/keepalive"_s,
                          {{u"ID"_s, QString::number(edit.instance.lease)}});
        }
    });
    heartbeat.start(3000);
    for (const QString &service : {u"web"_s, u"greeter"_s, u"front"_s}) {
        const QByteArray result = run(etcd, u"undrain --yes --json "_s + service);
        QVERIFY2(result.count(R"("result":"done")") == 1, result);
    }
    const QByteArray exported = run(etcd, u"export --layout all"_s);
    QVERIFY2(exported.contains("grpc://10.0.3.92:9000") && exported.contains("10.0.2.1:80"),
             exported);
}

void TestReleasedStores::opensTheVerdictsOfRelease110()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.1.0"), qPrintable(etcd.error()));
    const QByteArray events = run(etcd, u"history --json"_s);
    const auto count = [&events](const QByteArray &word) {
        return events.count(R"("event":")" + word);
    };
    QCOMPARE((QList{count(""), count("joined"), count("changed"), count("expired"), count("left"),
                    events.count(R"({"time":")")}),
             (QList<qsizetype>{25, 14, 5, 4, 2, 11}));
    QCOMPARE(run(etcd, u"list --layout all --at rev:15"_s).count('\n'), 14);
    for (const QString &words :
         {u"status"_s, u"status --expect "_s + sample("expectations.json", "1.1.0")}) {
        const QString status = QString::fromUtf8(run(etcd, words));
        for (const QString &row :
             {u"down .* payment .*Down for .*, was 2"_s, u"degraded .* web .*minimum 3"_s})
            QVERIFY2(status.contains(QRegularExpression(row)), qPrintable(status));
        QVERIFY2(!status.contains(u"legacy")
                     && !status.contains(QRegularExpression(u"down .* report-job"_s)),
                 qPrintable(status));
    }
}

static void compareMetrics(const ReleasedHome &released, const char *release, const char *endpoint,
                           qsizetype lineCount)
{
    const EtcdCluster &etcd = released.etcd;
    QVERIFY(QFile::copy(sample("edits.json", release),
                        released.data.filePath(u"services/edits/%1.json"_s.arg(released.name))));
    const QString metrics = released.home.filePath(u"m.prom"_s);
    const QString targets = released.home.filePath(u"t.json"_s);
    Cli watch({u"-e"_s, etcd.connectionString(), u"watch"_s, u"--metrics"_s, metrics,
               u"--targets"_s, targets});
    watch.start();
    const QByteArrayList lines =
        bytesInFile(sample("metrics.prom", release))
            .replace(endpoint, etcd.endpoints().constFirst().authority().toUtf8())
            .trimmed()
            .split('\n');
    QCOMPARE(lines.size(), lineCount);
    for (const QByteArray &line : lines) {
        // Many values depend on the time since the sample was made.
        const QByteArray kept = line.startsWith("# TYPE") || line.contains("in_traffic{")
                                    ? line
                                    : line.left(line.lastIndexOf(' '));
        QTRY_VERIFY2(line.startsWith("# HELP") || bytesInFile(metrics).contains(kept), line);
    }
    QTRY_COMPARE(Released::loss(Released::values(bytesInFile(sample("targets.json", release))),
                                Released::values(bytesInFile(targets))),
                 QString());
}

void TestReleasedStores::keepsTheMetricsAndDrainsOfRelease110()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.1.0"), qPrintable(etcd.error()));
    compareMetrics(released, "1.1.0", "127.0.0.1:55019", 2 * 9 + 57);
    for (const QString &service : {u"web"_s, u"front"_s, u"greeter --url 127.9.3.1:80"_s}) {
        const QByteArray result = run(etcd, u"undrain --yes --json "_s + service);
        QVERIFY2(result.count(R"("result":"done")") == 1, result);
    }
}

void TestReleasedStores::opensTheExportsOfRelease110()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (const auto &[name, count] :
         {std::pair("export-all.jsonl", 6), std::pair("list-all.json", 8)}) {
        Cli cli({u"import"_s, sample(name, "1.1.0"), u"--write-only"_s, u"-e"_s,
                 etcd.connectionString()});
        QCOMPARE(cli.run().status(), 0);
        QCOMPARE(cli.output.count('\n'), count);
    }
    const QByteArray journal = bytesInFile(sample("journal-export.jsonl", "1.1.0"));
    QList<JournalEntry> entries;
    for (const QByteArrayList lines = journal.trimmed().split('\n'); const QByteArray &line : lines)
        entries += JournalEntry::fromJson(line).value();
    QCOMPARE(
        Released::loss(Released::values(journal), Released::values(journalAs(u"jsonl"_s, entries))),
        QString());
}

void TestReleasedStores::opensTheVerdictsOfRelease120()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.2.0"), qPrintable(etcd.error()));
    Database database(released.history, Database::Mode::ReadOnly);
    QCOMPARE(JournalTable().last(database, 1000).size(), 19);
    const QByteArray events = run(etcd, u"history --json"_s);
    const auto count = [&events](const QByteArray &word) {
        return events.count(R"("event":")" + word);
    };
    QCOMPARE((QList{count(""), count("joined"), count("left"), count("changed"), count("gone"),
                    count("expired"), events.count(R"({"time":")")}),
             (QList<qsizetype>{30, 18, 5, 3, 2, 2, 16}));
    QCOMPARE(run(etcd, u"list --layout all --at rev:15"_s).count('\n'), 14);
    const auto troubled = [&etcd](const QString &more) {
        Cli status(QStringList{u"-e"_s, etcd.connectionString(), u"status"_s, u"--json"_s}
                   + more.split(u' ', Qt::SkipEmptyParts));
        QStringList found;
        for (const auto all = QJsonDocument::fromJson(status.run().output).array();
             const auto &each : all) {
            if (each[u"state"] != "healthy"_L1)
                found += each[u"name"].toString() + u' ' + each[u"state"].toString();
        }
        found.sort();
        return found.join(u',');
    };
    for (int i = 0; i < 2; ++i) {
        QCOMPARE(troubled({}), u"chat degraded,payment down"_s);
        QCOMPARE(troubled("--expect "_L1 + sample("expectations.json", "1.2.0")),
                 u"chat degraded,payment down"_s);
        QCOMPARE(troubled("--expect "_L1 + sample("expectations-patterns.json", "1.2.0")),
                 u"chat degraded,orders degraded"_s);
        QVERIFY(run(etcd, u"history payment --json"_s).contains(":09.7")); // in any time zone
        run(etcd, u"detect /corp/ --save corp"_s); // which changes none of that
    }
    QVERIFY(run(etcd, u"status chat --json"_s).contains(R"("corp")"));
    run(etcd, u"dismiss legacy --undo"_s);
    QCOMPARE(troubled({}), u"chat degraded,legacy down,payment down"_s);
}

void TestReleasedStores::keepsTheMetricsAndDrainsOfRelease120()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.2.0"), qPrintable(etcd.error()));
    compareMetrics(released, "1.2.0", "127.0.0.1:60845", 2 * 10 + 63);
    const QByteArray result = run(etcd, u"undrain --yes --json web"_s);
    QVERIFY2(result.count(R"("result":"done")") == 1, result);
    run(etcd, u"join x -h 127.9.7.9 -p 81 --layout acme --write-only"_s);
    const QByteArray exported = run(etcd, u"export --layout all"_s);
    QVERIFY2(exported.contains("grpc://127.9.0.2:9000")
                 && exported.contains(R"({"ip":"127.9.7.9","port":81,"zone":"b"})"),
             exported);
}

void TestReleasedStores::opensTheOtherFilesOfRelease120()
{
    ReleasedHome released;
    QVERIFY2(released.restore("1.2.0"), qPrintable(released.etcd.error()));
    EtcdCluster empty({.v2 = false});
    QVERIFY2(empty.start(), qPrintable(empty.error()));
    Cli import({u"import"_s, sample("export-all.jsonl", "1.2.0"), u"--write-only"_s, u"-e"_s,
                empty.connectionString()});
    QCOMPARE(import.run().status(), 0);
    QCOMPARE(import.output.count('\n'), 6);
    const QByteArrayList lines =
        bytesInFile(sample("journal-export.jsonl", "1.2.0")).trimmed().split('\n');
    QCOMPARE(std::ranges::count_if(
                 lines, [](const auto &line) { return JournalEntry::fromJson(line).has_value(); }),
             16);
    const auto copyOf = [&released](const char *name, const QString &to) {
        QString path = released.data.filePath(to);
        QDir().mkpath(QFileInfo(path).path());
        QFile::copy(sample(name, "1.2.0"), path);
        return path;
    };
    Profiles profiles(copyOf("connections.json", u"connections.json"_s));
    QCOMPARE(profiles.load(), QString());
    QVERIFY(!profiles.find(u"Shop"_s)->isQuiet);
    const Settings settings(copyOf("etcd-registry-browser.conf", u"settings.conf"_s));
    QCOMPARE(settings.problems(), QStringList());
    QCOMPARE(settings.tabs.value(), QStringList{u"profile:Shop"_s});

    const QString id = QUuid::createUuidV5(QUuid(), released.address + u'/').toString(QUuid::Id128);
    copyOf("registrations.json", u"services/registrations/%1.json"_s.arg(id));
    Session session(*ConnectionString::parse(released.etcd.connectionString()));
    const PreviousRegistrations previous(session, released.data.filePath(u"services"_s), nullptr);
    QTRY_VERIFY2(previous.names().contains(u"127.9.2.1:8080")
                     && previous.names().contains(u"127.9.2.2:2525"),
                 qPrintable(previous.text()));
    QVERIFY(session.model().registrations().isEmpty());
}

void TestReleasedStores::importsExportsAndScenarios()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QByteArray lines = bytesInFile(sample("export-all.jsonl"));
    QCOMPARE(Cli({u"import"_s, u"-"_s, u"--write-only"_s, u"-e"_s, etcd.connectionString()})
                 .run(lines)
                 .status(),
             0);
    const QByteArray exported = run(etcd, u"export --layout all"_s);
    for (const QByteArrayList all = lines.trimmed().split('\n'); const QByteArray &line : all)
        QVERIFY2(exported.contains(line) != line.contains("traefik"), line); // a read-only layout
    for (const char *name : {"scenario-saved.json", "recording.json"}) {
        const QByteArray text = bytesInFile(sample(name));
        const auto parsed = Scenario::parse(text);
        QVERIFY2(std::holds_alternative<Scenario>(parsed), name);
        QCOMPARE(Released::loss(Released::values(text),
                                Released::values(std::get<Scenario>(parsed).toText())),
                 QString());
    }
}

void TestReleasedStores::opensSettingsAndConnections()
{
    const QTemporaryDir folder;
    const auto copyOf = [&folder](const char *name) {
        QString path = folder.filePath(QString::fromLatin1(name).remove(u'/'));
        QFile::copy(sample(name), path);
        return path;
    };
    Profiles profiles(copyOf("connections.json"));
    QCOMPARE(profiles.load(), QString());
    QCOMPARE(profiles.find(u"Shop live"_s)->environment, Environment::Production);
    const Profile staging = *profiles.find(u"Shop staging"_s);
    QCOMPARE(staging.folder + staging.color, u"Europeorange"_s);
    QVERIFY(!staging.isQuiet);
    Profiles later(copyOf("../1.1.0/connections.json"));
    QCOMPARE(later.load(), QString());
    QVERIFY(later.find(u"Shop test"_s)->expectationsPath().endsWith(u"expectations.json"));
    QVERIFY(later.find(u"Shop in Kubernetes"_s)->connection.contains(u"kubecontext=sample"));
    Settings settings(copyOf("etcd-registry-browser.conf"));
    QCOMPARE(settings.problems(), QStringList());
    QVERIFY(settings.compact.value() && settings.utc.value() && settings.journalIsKept.value());
    QCOMPARE(settings.journalSize.value(), 200);
    QCOMPARE(settings.leaseBudget.value(), 150);
    QCOMPARE(settings.recent.value().size(), 1);
    QCOMPARE(settings.tabs.value(), QStringList{u"profile:Shop staging"_s});
    const ConnectionString connection = *ConnectionString::parse(staging.connection);
    QCOMPARE(settings.registries(staging.name, connection).key(false).layout(), u"go-zero"_s);
    QCOMPARE(settings.alerts(staging.name, connection).filter(u"web"_s).size(), 1);
    for (const char *older : {"../e0fda4f/settings.conf", "../056c473/etcd-registry-browser.conf"})
        QCOMPARE(Settings(copyOf(older)).problems(), QStringList());
}

/// Each line of the sample is a command and its options.
void TestReleasedStores::keepsEveryOption()
{
    const QByteArrayList lines = bytesInFile(sample("options.txt"))
                                     .append(bytesInFile(sample("options.txt", "1.1.0")))
                                     .trimmed()
                                     .split('\n');
    QVERIFY(lines.size() > 20);
    for (const QByteArray &line : lines) {
        QByteArrayList words = line.split(' ');
        Cli help({u"help"_s, QString::fromLatin1(words.takeFirst())});
        QVERIFY2(help.run().status() == 0, line);
        const QByteArrayList printed = help.output.replace(',', ' ').simplified().split(' ');
        for (const QByteArray &option : std::as_const(words))
            QVERIFY2(printed.contains(option), QByteArray(option + " of " + line));
    }
}

QTEST_GUILESS_MAIN(TestReleasedStores)

} // namespace ReleasedStoresTests

#include "tst_releasedstores.moc"
