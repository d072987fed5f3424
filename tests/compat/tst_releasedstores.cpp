// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect,use-static-qregularexpression
#include "cli.h"
#include "etcd/leaseid.h"
#include "etcdcluster.h"
#include "files.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "model/edit/editlog.h"
#include "model/history/report.h"
#include "model/history/store/historyfile.h"
#include "model/history/store/journaltable.h"
#include "model/history/store/storedevents.h"
#include "model/session/ownrecords.h"
#include "model/session/previousregistrations.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "model/sharing/segmentcache.h"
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
#include <QVersionNumber>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReleasedStoresTests {

/// A missing sample ends the test program, because an empty one would pass most comparisons.
static QString sample(const char *name, const char *release = "1.0.0")
{
    QString path =
        sourcePath("tests/compat/") + QLatin1StringView(release) + u'/' + QLatin1StringView(name);
    if (!QFile::exists(path))
        qFatal("Cannot find %s", qPrintable(path));
    return path;
}

static QJsonArray arrayIn(const QString &path, QStringView field)
{
    return QJsonDocument::fromJson(bytesInFile(path)).object().value(field).toArray();
}

/// A release's etcd store, with the files that belong to it in a new home folder. Verdicts
/// change as a history ages, so while it exists, commands run two days after that history's end.
struct ReleasedHome
{
    ~ReleasedHome() { qunsetenv("TEST_SECONDS_BACK"); }

    /// `member`: options for etcdctl that give the restored node the cluster ID of the sample.
    bool restore(const char *version, const QString &member = {})
    {
        release = version;
        qputenv("XDG_DATA_HOME", home.path().toUtf8());
        const QString script =
            uR"(cd "$0" && zcat "$1" >db && etcdctl snapshot restore db --data-dir etcd )"_s
            + member;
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
        const auto number = QVersionNumber::fromString(QLatin1StringView(release));
        if (number >= QVersionNumber(1, 4))
            install("own-keys.json", u"services/own-keys.json"_s);
        if (release == "1.4.0"_ba)
            install("fleet.json", u"layouts/fleet.json"_s);
        if (number >= QVersionNumber(1, 2) && number < QVersionNumber(1, 5))
            install("acme.json", u"layouts/acme.json"_s);
        if (number >= QVersionNumber(1, 2))
            install("own-exits.json", u"services/own-exits.json"_s);
        history = install("history.sqlite", u"etcd-registry-browser/journal/%1.sqlite"_s.arg(name));
        services = install("services.json", u"services/%1.json"_s.arg(name));
        install("edits.json", u"services/edits/%1.json"_s.arg(name));
        Database database(history, Database::Mode::ReadOnly);
        const QDateTime date = JournalTable().last(database, 1).constLast().time.addDays(2);
        qputenv("TEST_SECONDS_BACK", QByteArray::number(date.secsTo(QDateTime::currentDateTime())));
        qputenv("LD_PRELOAD", programPath("earlierdate.so").toUtf8());
        return true;
    }

    /// Copies a sample into the data folder, and returns the path of the copy.
    QString install(const char *file, const QString &to) const
    {
        QString path = data.filePath(to);
        if (!QDir().mkpath(QFileInfo(path).path()) || !QFile::copy(sample(file, release), path))
            qFatal("Cannot create %s", qPrintable(path));
        return path;
    }

    Edits edits() const
    {
        return *EditLog(data.filePath(u"services/edits"_s), id, {address}).read();
    }

    const char *release = nullptr;
    QTemporaryDir home;
    QDir data{home.filePath(u"etcd-registry-browser"_s)};
    EtcdCluster etcd{{.v2 = false, .arguments = {u"--data-dir"_s, home.filePath(u"etcd"_s)}}};
    quint64 id = 0;
    QString address;
    QString name;
    QString history;
    QString services;
};

static QByteArray run(const EtcdCluster &etcd, const QString &words)
{
    Cli cli(QStringList{u"-e"_s, etcd.connectionString()} + words.split(u' '));
    cli.runAside();
    return cli.output + cli.error;
}

/// The numbers of all events in the history, of each of these kinds, and of those with a time.
static QList<qsizetype> eventCounts(const EtcdCluster &etcd, const QByteArrayList &kinds)
{
    const QByteArray events = run(etcd, u"history --json"_s);
    const QByteArray field = "\"event\":\""; // as raw strings, these two would confuse moc
    QList<qsizetype> counts{events.count(field)};
    for (const QByteArray &kind : kinds)
        counts += events.count(QByteArray(field + kind));
    return counts << events.count("{\"time\":\"");
}

static QJsonArray statusOf(const EtcdCluster &etcd, const QStringList &more = {})
{
    Cli status(QStringList{u"-e"_s, etcd.connectionString(), u"status"_s, u"--json"_s} + more);
    return QJsonDocument::fromJson(status.run().output).array();
}

/// Such as "chat degraded,payment down".
static QString troubled(const EtcdCluster &etcd, const QStringList &more = {})
{
    QStringList found;
    for (const QJsonArray all = statusOf(etcd, more); const auto &each : all) {
        if (each[u"state"] != "healthy"_L1)
            found += each[u"name"].toString() + u' ' + each[u"state"].toString();
    }
    found.sort();
    return found.join(u',');
}

/// What is lost when the entries of a journal export are read and exported again.
static QString journalExportLoss(const char *release)
{
    const QByteArray journal = bytesInFile(sample("journal-export.jsonl", release));
    QList<JournalEntry> entries;
    for (const QByteArrayList lines = journal.trimmed().split('\n'); const QByteArray &line : lines)
        entries += JournalEntry::fromJson(line).value();
    return Released::loss(Released::values(journal),
                          Released::values(journalAs(u"jsonl"_s, entries, Secrets::Shown)));
}

/// Such as "chat degraded 2/3, feed healthy 1/1".
static QString verdictsOf(const EtcdCluster &etcd, const QStringList &more = {})
{
    QStringList found;
    for (const QJsonArray all = statusOf(etcd, more); const auto &each : all)
        found += u"%1 %2 %3/%4"_s.arg(each[u"name"].toString(), each[u"state"].toString())
                     .arg(each[u"instances"].toInt())
                     .arg(each[u"expected"].toInt());
    found.sort();
    return found.join(u", ");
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
    void opensTheVerdictsOfRelease130();
    void keepsTheMetricsDrainsAndLayout_data();
    void keepsTheMetricsDrainsAndLayout();
    void opensTheOtherFiles_data();
    void opensTheOtherFiles();
    void opensTheHistoryAndExitsOfRelease130();
    void opensTheQuietConnectionAndViewOfRelease130();
    void keepsTheScenario_data();
    void keepsTheScenario();
    void opensTheVerdictsOfRelease140();
    void opensTheHistoryAndLayoutsOfRelease140();
    void opensTheNewFormatsOfRelease140();
    void opensTheNewFormatsOfRelease150();
    void opensTheSharedHistoryOfRelease150();
    void opensTheRecordersFilesOfRelease150();
    void importsExportsAndScenarios();
    void opensSettingsAndConnections();
    void keepsEveryOption();
};

void TestReleasedStores::opensHistoryServicesAndDrains()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.0.0"), qPrintable(etcd.error()));
    Database database(released.history, Database::Mode::ReadOnly);
    const QList<JournalEntry> entries = JournalTable().last(database, 1000);
    QCOMPARE(entries.size(), 199);
    QCOMPARE(
        Released::loss(Released::values(bytesInFile(sample("journal-export.jsonl"))) << u"<more>"_s,
                       Released::values(journalAs(u"jsonl"_s, entries))),
        QString());
    const Edits edits = released.edits();
    QCOMPARE(edits.size(), 8);
    QCOMPARE(std::ranges::count_if(edits, &Edit::isOpenDrain), 3);

    QCOMPARE(eventCounts(etcd, {"joined", "left", "changed", "gone"}),
             (QList<qsizetype>{230, 107, 92, 27, 4, 184}));
    const QByteArray events = run(etcd, u"history --json"_s);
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
    QCOMPARE(eventCounts(etcd, {"joined", "changed", "expired", "left"}),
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

/// `finished`: services whose series remain only in a watch that saw them end.
static void compareMetrics(const ReleasedHome &released, const QByteArray &endpoint,
                           qsizetype lineCount, const QByteArrayList &finished = {},
                           const QStringList &more = {})
{
    const EtcdCluster &etcd = released.etcd;
    const char *release = released.release;
    const QString metrics = released.home.filePath(u"m.prom"_s);
    const QString targets = released.home.filePath(u"t.json"_s);
    QStringList labels; // which these releases wrote unasked
    for (const char *field : {"id", "metadata", "metadata.load", "ports.tcp", "tags", "token"})
        labels << u"--label"_s << QString::fromLatin1(field);
    Cli watch(QStringList{u"-e"_s, etcd.connectionString(), u"watch"_s, u"--metrics"_s, metrics,
                          u"--targets"_s, targets}
              + labels + more);
    watch.start();
    const QByteArrayList lines =
        bytesInFile(sample("metrics.prom", release))
            .replace(endpoint, etcd.endpoints().constFirst().authority().toUtf8())
            .trimmed()
            .split('\n');
    QCOMPARE(lines.size(), lineCount);
    for (const QByteArray &line : lines) {
        const auto isAbout = [&line](const QByteArray &service) {
            return line.contains(QByteArray("service=\"" + service + '"'));
        };
        if (std::ranges::any_of(finished, isAbout))
            continue;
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
    compareMetrics(released, "127.0.0.1:55019", 2 * 9 + 57);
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
    QCOMPARE(journalExportLoss("1.1.0"), QString());
}

void TestReleasedStores::opensTheVerdictsOfRelease120()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.2.0"), qPrintable(etcd.error()));
    Database database(released.history, Database::Mode::ReadOnly);
    QCOMPARE(JournalTable().last(database, 1000).size(), 19);
    QCOMPARE(eventCounts(etcd, {"joined", "left", "changed", "gone", "expired"}),
             (QList<qsizetype>{30, 18, 5, 3, 2, 2, 16}));
    QCOMPARE(run(etcd, u"list --layout all --at rev:15"_s).count('\n'), 14);
    for (int i = 0; i < 2; ++i) {
        QCOMPARE(troubled(etcd), u"chat degraded,payment down"_s);
        QCOMPARE(troubled(etcd, {u"--expect"_s, sample("expectations.json", "1.2.0")}),
                 u"chat degraded,payment down"_s);
        QCOMPARE(troubled(etcd, {u"--expect"_s, sample("expectations-patterns.json", "1.2.0")}),
                 u"chat degraded,orders degraded"_s);
        QVERIFY(run(etcd, u"history payment --json"_s).contains(":09.7")); // in any time zone
        run(etcd, u"detect /corp/ --save corp"_s); // which changes none of that
    }
    QVERIFY(run(etcd, u"status chat --json"_s).contains(R"("corp")"));
    run(etcd, u"dismiss legacy --undo"_s);
    QCOMPARE(troubled(etcd), u"chat degraded,legacy down,payment down"_s);
}

void TestReleasedStores::opensTheVerdictsOfRelease130()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.3.0"), qPrintable(etcd.error()));
    QCOMPARE(verdictsOf(etcd), u"chat degraded 2/3, feed healthy 1/1, orders healthy 1/1, "
                               "payment down 0/2, stock healthy 2/2, web healthy 2/2"_s);
    const QString expectations = sample("expectations.json", "1.3.0");
    QCOMPARE(verdictsOf(etcd, {u"--expect"_s, expectations}),
             u"chat degraded 2/3, feed healthy 1/1, orders healthy 1/1, "
             "payment down 0/1, stock healthy 2/2, web healthy 2/1"_s);
    Cli print({u"-e"_s, etcd.connectionString(), u"expect"_s, u"--print"_s});
    QCOMPARE(Released::loss(Released::values(bytesInFile(expectations)),
                            Released::values(print.run().output)),
             QString());

    // Rewriting the services file keeps every entry, with all its fields.
    const QJsonArray entries = arrayIn(sample("services.json", "1.3.0"), u"services");
    QCOMPARE(entries.size(), 7);
    run(etcd, u"expect web --min 1"_s);
    const QJsonArray rewritten = arrayIn(released.services, u"services");
    QCOMPARE(rewritten.size(), 8);
    QCOMPARE(Released::loss(QJsonArray(entries) << u"<more>"_s, rewritten), QString());

    // Two services end alike, but one fits the stored pattern of optional ones.
    for (const QString &name : {u"pr-new"_s, u"search"_s}) {
        const QString key = u"/microservices/%1/1"_s.arg(name);
        const QString value = uR"({"id":"1","name":"%1","endpoints":["grpc://127.9.0.9:1"]})"_s;
        QVERIFY(etcd.put(Api::V3, key, value.arg(name).toUtf8(), 600) && etcd.remove(Api::V3, key));
    }
    QCOMPARE(troubled(etcd), u"chat degraded,payment down,search down"_s);
    run(etcd, u"dismiss legacy --undo"_s);
    QCOMPARE(troubled(etcd), u"chat degraded,legacy down,payment down,search down"_s);
}

void TestReleasedStores::keepsTheMetricsDrainsAndLayout_data()
{
    QTest::addColumn<QByteArray>("endpoint");
    QTest::addColumn<int>("series");
    QTest::addColumn<QByteArrayList>("finished");
    QTest::addColumn<int>("editCount");
    QTest::addColumn<QByteArray>("written"); // the end of a document in the saved layout
    QTest::newRow("1.2.0") << "127.0.0.1:60845"_ba << 63 << QByteArrayList() << 2
                           << R"({"ip":"127.9.7.9","port":81,"zone":"b"})"_ba;
    QTest::newRow("1.3.0") << "127.0.0.1:43265"_ba << 93
                           << QByteArrayList{"billing", "pr-17", "scratch"} << 3
                           << R"(","ip":"127.9.7.9","port":81,"zone":"c"})"_ba;
    QTest::newRow("1.4.0") << "127.0.0.1:59217"_ba << 103 << QByteArrayList() << 3
                           << R"(","ip":"127.9.7.9","port":81,"zone":"b"})"_ba;
}

void TestReleasedStores::keepsTheMetricsDrainsAndLayout()
{
    QFETCH(QByteArray, endpoint);
    QFETCH(int, series);
    QFETCH(QByteArrayList, finished);
    QFETCH(int, editCount);
    QFETCH(QByteArray, written);
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore(QTest::currentDataTag()), qPrintable(etcd.error()));
    const Edits edits = released.edits();
    QCOMPARE(edits.size(), editCount);
    QCOMPARE(std::ranges::count_if(edits, &Edit::isOpenDrain), 1);
    compareMetrics(released, endpoint, 2 * 10 + series, finished);
    const QByteArray result = run(etcd, u"undrain --yes --json web"_s);
    QVERIFY2(result.count(R"("result":"done")") == 1, result);
    run(etcd, u"join x -h 127.9.7.9 -p 81 --layout acme --write-only"_s);
    const QByteArray exported = run(etcd, u"export --layout all"_s);
    QVERIFY2(exported.contains("grpc://127.9.0.2:9000") && exported.contains(written), exported);
}

void TestReleasedStores::opensTheOtherFiles_data()
{
    QTest::addColumn<int>("imported");
    QTest::addColumn<bool>("isQuiet");
    QTest::newRow("1.2.0") << 6 << false;
    QTest::newRow("1.3.0") << 5 << true;
    QTest::newRow("1.4.0") << 10 << false;
}

void TestReleasedStores::opensTheOtherFiles()
{
    QFETCH(int, imported);
    QFETCH(bool, isQuiet);
    const char *release = QTest::currentDataTag();
    ReleasedHome released;
    QVERIFY2(released.restore(release), qPrintable(released.etcd.error()));
    EtcdCluster empty({.v2 = false});
    QVERIFY2(empty.start(), qPrintable(empty.error()));
    const QString exportFile = sample("export-all.jsonl", release);
    Cli import({u"import"_s, exportFile, u"--write-only"_s, u"-e"_s, empty.connectionString()});
    QCOMPARE(import.run().status(), 0);
    QCOMPARE(import.output.count('\n'), imported);
    const QByteArray exported = run(empty, u"export --layout all"_s);
    for (const QByteArrayList all = bytesInFile(exportFile).trimmed().split('\n');
         const QByteArray &line : all)
        QVERIFY2(exported.contains(line.chopped(1)) != line.contains("inferred"),
                 line); // read-only
    QCOMPARE(journalExportLoss(release), QString());

    Profiles profiles(released.install("connections.json", u"connections.json"_s));
    QCOMPARE(profiles.load(), QString());
    QCOMPARE(profiles.find(u"Shop"_s).value().isQuiet, isQuiet);
    const Settings settings(released.install("etcd-registry-browser.conf", u"settings.conf"_s));
    QCOMPARE(settings.problems(), QStringList());
    QCOMPARE(settings.tabs.value(), QStringList{u"profile:Shop"_s});

    const QString id = QUuid::createUuidV5(QUuid(), released.address + u'/').toString(QUuid::Id128);
    released.install("registrations.json", u"services/registrations/%1.json"_s.arg(id));
    Session session(*ConnectionString::parse(released.etcd.connectionString()));
    PreviousRegistrations previous(session, released.data.filePath(u"services"_s), nullptr);
    QTRY_VERIFY2(previous.names().contains(u"127.9.2.1:8080")
                     && previous.names().contains(u"127.9.2.2:2525"),
                 qPrintable(previous.text()));
    QVERIFY(session.model().registrations().isEmpty());
    session.start();
    previous.restore(Consent::Ordinary);
    const QJsonArray records = arrayIn(sample("registrations.json", release), u"registrations");
    QCOMPARE(records.size(), 2);
    for (const auto &record : records)
        QTRY_COMPARE(released.etcd.get(Api::V3, record[u"key"].toString()).value_or(QByteArray()),
                     record[u"value"].toString().toUtf8());
}

void TestReleasedStores::opensTheHistoryAndExitsOfRelease130()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.3.0"), qPrintable(etcd.error()));
    QVERIFY(RawKeys::compact(etcd)); // so that only the file has the past
    Database database(released.history, Database::Mode::ReadOnly);
    const QList<JournalEntry> entries = JournalTable().last(database, 1000);
    QCOMPARE(entries.size(), 18);
    QCOMPARE(eventCounts(etcd, {"joined", "left", "changed", "gone", "expired"}),
             (QList<qsizetype>{27, 16, 4, 3, 2, 2, 14}));
    const QByteArray past = run(etcd, u"list --layout all --at rev:15"_s).simplified();
    QVERIFY2(past.startsWith("billing stock stock chat chat feed payment web web orders"), past);
    QVERIFY(run(etcd, u"history payment --json"_s).contains(":57.603")); // in any time zone

    const Result<OwnExits> exits = readOwnExits(released.data.filePath(u"services"_s), {});
    QVERIFY(exits);
    QCOMPARE(exits->size(), 2);
    QCOMPARE(exits->value(u"/acme/svc/billing/pod-3"_s),
             (OwnExit{4646767906631168006, 1798695592653, false}));
    QCOMPARE(exits->value(u"services/scratch/a70cb8bed88eb0f1f21e340d9f6673078cb5a540"_s),
             (OwnExit{6018944994214570777, 1798695592548, true}));
}

void TestReleasedStores::opensTheQuietConnectionAndViewOfRelease130()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.3.0"), qPrintable(etcd.error()));
    const QString original = u"http://127.0.0.1:43265"_s;
    QByteArray connections = bytesInFile(sample("connections.json", "1.3.0"));
    connections.replace(original.toUtf8(), etcd.connectionString().toUtf8());
    const QString config = released.home.filePath(u"config"_s);
    const QDir folder(config + "/etcd-registry-browser"_L1);
    QVERIFY(folder.mkpath(u"."_s));
    QCOMPARE(saveFile(folder.filePath(u"connections.json"_s), connections), QString());
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"XDG_CONFIG_HOME"_s, config);
    Cli quiet({u"--profile"_s, u"Shop"_s, u"status"_s, u"payment"_s, u"--json"_s});
    quiet.setProcessEnvironment(environment);
    QVERIFY2(quiet.run().output.contains(R"("confirmed":false)"), quiet.output + quiet.error);
    QVERIFY(run(etcd, u"status payment --json"_s).contains(R"("confirmed":true)"));

    Settings settings(released.install("etcd-registry-browser.conf", u"settings.conf"_s));
    QCOMPARE(settings.recent.value(), QStringList{original});
    QCOMPARE(settings.currentTab.value(), u"profile:Shop"_s);
    const ViewSettings view = settings.view(Settings::viewName(*ConnectionString::parse(original)));
    QCOMPARE(view.collapsed.value(), QStringList{u"v3:native shop"_s});
    QCOMPARE(view.expanded.value(), QStringList());
    QCOMPARE(view.panels.value().join(u' '), u"services details tabs tabsOpen"_s);
    QCOMPARE(view.instanceFields.value().join(u' '), u"version zone"_s);
    for (const auto &saved :
         {settings.windowGeometry, view.columns, view.side, view.stack, view.instanceColumns})
        QVERIFY(!saved.value().isEmpty());
}

void TestReleasedStores::keepsTheScenario_data()
{
    QTest::addColumn<QByteArray>("release");
    for (const char *release : {"1.3.0", "1.4.0"})
        QTest::newRow(release) << QByteArray(release);
}

void TestReleasedStores::keepsTheScenario()
{
    QFETCH(QByteArray, release);
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore(release), qPrintable(etcd.error()));
    const QJsonArray records = arrayIn(sample("registrations.json", release), u"registrations");
    QCOMPARE(records.size(), 2);
    Cli apply({u"-e"_s, etcd.connectionString(), u"apply"_s, sample("scenario-saved.json", release),
               u"--dry-run"_s});
    QCOMPARE(apply.run().output.count('\n'), records.size());
    for (const auto &record : records)
        QVERIFY2(apply.output.contains(record[u"key"].toString().toUtf8())
                     && apply.output.contains(record[u"value"].toString().toUtf8()),
                 apply.output);
}

void TestReleasedStores::opensTheVerdictsOfRelease140()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.4.0"), qPrintable(etcd.error()));
    // Without the history, only own-keys.json and own-exits.json say what was ours.
    QVERIFY(QFile::remove(released.history));
    QCOMPARE(verdictsOf(etcd),
             u"cache healthy 1/1, chat degraded 2/3, db healthy 1/1, feed healthy 1/1, "
             "orders healthy 1/1, payment down 0/2, routes healthy 1/1, stock healthy 2/2, "
             "trucks healthy 2/2, web healthy 2/2"_s);
    QCOMPARE(troubled(etcd, {u"--expect"_s, sample("expectations.json", "1.4.0")}),
             u"chat degraded,payment down"_s);
    const QByteArray move = run(etcd, u"status db"_s);
    QVERIFY2(!move.contains("was 2") && !move.contains("without TTL"), move);
    run(etcd, u"dismiss db --undo"_s);
    QVERIFY(run(etcd, u"status db"_s).contains("1 without TTL"));

    const QString services = released.data.filePath(u"services"_s);
    QVERIFY(QFile::remove(services + "/own-exits.json"_L1));
    QVERIFY(QFile::remove(services + "/own-keys.json"_L1));
    QVERIFY2(troubled(etcd).startsWith(u"cart down,chat degraded,"), qPrintable(troubled(etcd)));
}

void TestReleasedStores::opensTheHistoryAndLayoutsOfRelease140()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.4.0"), qPrintable(etcd.error()));
    QVERIFY(RawKeys::compact(etcd)); // so that only the file has the past
    Database database(released.history, Database::Mode::ReadOnly);
    QCOMPARE(JournalTable().last(database, 1000).size(), 24);
    QCOMPARE(eventCounts(etcd, {"joined", "expired", "left", "changed"}),
             (QList<qsizetype>{27, 19, 4, 2, 2, 16}));
    QCOMPARE(run(etcd, u"list --layout all --at rev:15 --output jsonl"_s).count("\"document\""),
             14);
    run(etcd, u"join x -h 127.9.6.9 -p 81 --layout fleet --write-only"_s);
    const QByteArray exported = run(etcd, u"export x --layout fleet"_s);
    QVERIFY2(
        exported.contains(R"({"meta":{"app":"x"},"net":{"ip":"127.9.6.9"},"ports":{"tcp":[81,)"),
        exported);

    Profiles profiles(released.install("connections.json", u"connections.json"_s));
    QCOMPARE(profiles.load(), QString());
    const QString connection = profiles.find(u"Shop"_s).value().connection;
    QCOMPARE(connection, u"http://127.0.0.1:59217?refresh=false&proxy=none"_s);
    Settings settings(released.install("etcd-registry-browser.conf", u"settings.conf"_s));
    QCOMPARE(settings.view(Settings::viewName(*ConnectionString::parse(connection)))
                 .columnWidths.value(),
             (QStringList{u"1"_s, u"overview 302 4"_s}));
}

void TestReleasedStores::opensTheNewFormatsOfRelease140()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.4.0-nested"), qPrintable(etcd.error()));
    QVERIFY(RawKeys::compact(etcd)); // so that only the files have the past
    const QString services = released.data.filePath(u"services"_s);
    const QString before = u"services/db/3e65d255b8b8cab582446283aaecb58c4bef3fd0"_s;
    const QString after = u"services/db/8a79721f829f1b965a6cf424cf4470537f127e6b"_s;

    const Result<KeyClaims> claims = readClaims(services);
    QVERIFY(claims);
    QCOMPARE(*claims, (KeyClaims{{u"services/scratch/eb7efd3ecea0321c3d0040b87eac01712b15cab9"_s,
                                  {6305588018289965173, 0, 1798814492019, KeyClaim::Kind::Join}}}));
    const Result<OwnExits> exits = readOwnExits(services, {});
    QVERIFY(exits);
    QCOMPARE(*exits, (OwnExits{{before, {0, 1798814498013, false, after}}}));
    QCOMPARE(released.edits().size(), 2); // the halves of that move
    QCOMPARE(eventCounts(etcd, {"joined", "left"}), (QList<qsizetype>{6, 5, 1, 4}));

    // The moved entry is accepted as permanent.
    QCOMPARE(statusOf(etcd).size(), 3);
    QCOMPARE(troubled(etcd), QString());
    QVERIFY(!run(etcd, u"doctor --json"_s).contains(R"("ttl")"));
    run(etcd, u"dismiss db --undo"_s);
    QVERIFY(run(etcd, u"doctor --json"_s).contains(R"("ttl")"));

    // The layout reads and writes the service, the host and the port in nested fields.
    const QByteArray listed = run(etcd, u"list cart --layout all --json"_s);
    QVERIFY2(listed.contains("127.9.5.1:8081") && listed.contains("127.9.5.2:8082"), listed);
    run(etcd, u"join pay -h 127.9.5.9 -p 81 --layout acme --write-only"_s);
    const QByteArray exported = run(etcd, u"export pay --layout acme"_s);
    QVERIFY2(exported.contains(
                 R"({"meta":{"app":"pay"},"net":{"ip":"127.9.5.9"},"ports":{"tcp":[81]},)"),
             exported);
}

void TestReleasedStores::opensTheNewFormatsOfRelease150()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.5.0"), qPrintable(etcd.error())); // its store is compacted
    const QString services = released.data.filePath(u"services"_s);
    QCOMPARE(troubled(etcd), u"db down,payment down"_s); // db was deleted at another address
    const QString exitsFile = services + "/own-exits.json"_L1;
    QCOMPARE(saveFile(exitsFile, bytesInFile(exitsFile).replace("localhost:42150  ",
                                                                released.address.toUtf8())),
             QString());
    QCOMPARE(
        verdictsOf(etcd),
        u"cache healthy 1/1, feed healthy 1/1, payment down 0/1, trial healthy 1/1, web healthy 2/1"_s);
    QCOMPARE(eventCounts(etcd, {"joined", "left", "expired"}),
             (QList<qsizetype>{107, 10, 4, 1, 99}));

    // The size limit has deleted the earlier documents of feed, but not the instance.
    QVERIFY(run(etcd, u"list --layout kratos --at rev:50"_s).contains("feed\n"));
    Cli thinned({u"-e"_s, etcd.connectionString(), u"export"_s, u"--layout"_s, u"kratos"_s,
                 u"--at"_s, u"rev:50"_s});
    QCOMPARE(thinned.run().status(), 3);
    QVERIFY(run(etcd, u"export --layout kratos --at rev:150"_s).contains(R"("load":"137")"));
    Database database(released.history, Database::Mode::ReadOnly);
    const HistorySource kratos{RegistryId(Api::V3, u"kratos"_s), u"/microservices/"_s};
    QCOMPARE(storedTtls(Feed::current(database, kratos)).value({kratos.registry, {}, u"payment"_s}),
             std::chrono::seconds(4));

    const Result<OwnExits> exits = readOwnExits(services, {released.id, {released.address}});
    QVERIFY(exits);
    QCOMPARE(exits->size(), 4);
    const OwnExit cart = exits->value(u"/microservices/cart/3"_s);
    QCOMPARE(cart.lease, 7587900025538781452);
    QCOMPARE(cart.deletion, (OwnExit::Deletion{Api::V3, 4, false}));
    QCOMPARE(readOwnExits(services, {released.id + 1, {}})->size(), 0);
    QVERIFY(
        markOf(exits->value(u"services/rehearsal/b8529f370bcc60df380ff6bd96a03168d4e1f2c4"_s).lease)
            .isSimulated);

    compareMetrics(released, "127.0.0.1:42150", 119, {"cart", "db", "rehearsal", "trial2"},
                   {u"--record"_s, u"--share"_s});
    const QByteArray result = run(etcd, u"undrain --yes --json --where host=127.9.0.2"_s);
    QVERIFY2(result.count(R"("result":"done")") == 1, result);
}

static QString teamMember()
{
    return u"--name n0 --initial-cluster n0=http://127.0.0.1:55309 "
           "--initial-advertise-peer-urls http://127.0.0.1:55309"_s;
}

void TestReleasedStores::opensTheSharedHistoryOfRelease150()
{
    ReleasedHome released;
    const EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.5.0-team", teamMember()), qPrintable(etcd.error()));
    QVERIFY(QDir(released.data).removeRecursively());
    const QTemporaryDir cache;
    qputenv("XDG_CACHE_HOME", cache.path().toUtf8());
    for (int visit = 0; visit < 2; ++visit) { // the second one reads the cache
        QCOMPARE(eventCounts(etcd, {"joined", "changed", "left", "expired"}),
                 (QList<qsizetype>{74, 19, 44, 6, 5, 60}));
    }
    const QByteArray history = run(etcd, u"history"_s);
    QVERIFY2(history.contains("3 instances on 127.9.5.7 expired"), history);

    const QDir cached(SegmentCache::folderFor(released.id, {released.address}));
    const QDir samples(sample("cache", released.release));
    QCOMPARE(cached.entryList(QDir::Files), samples.entryList(QDir::Files));
    for (const QStringList names = samples.entryList(QDir::Files); const QString &name : names)
        QCOMPARE(bytesInFile(cached.filePath(name)), bytesInFile(samples.filePath(name)));
}

void TestReleasedStores::opensTheRecordersFilesOfRelease150()
{
    ReleasedHome released;
    EtcdCluster &etcd = released.etcd;
    QVERIFY2(released.restore("1.5.0-team", teamMember()), qPrintable(etcd.error()));
    Database database(released.history, Database::Mode::ReadOnly);
    QCOMPARE(JournalTable().last(database, 1000).size(), 58);
    // Without the shared history, which would answer for the files
    const QJsonObject range{{u"key"_s, RawKeys::encoded("/etcd-registry-browser/")},
                            {u"range_end"_s, RawKeys::encoded("/etcd-registry-browser0")}};
    QCOMPARE(etcd.post(u"/v3/kv/deleterange"_s, range).json().value(u"deleted"), "22"_L1);
    const QString exitsFile = released.data.filePath(u"services/own-exits.json"_s);
    QCOMPARE(saveFile(exitsFile, bytesInFile(exitsFile).replace("localhost:49085  ",
                                                                released.address.toUtf8())),
             QString());
    // The partial loss of search was an alarm for only a day.
    QCOMPARE(troubled(etcd).remove(u"search degraded,"_s),
             u"echo down,payment down,web degraded"_s);
    QCOMPARE(eventCounts(etcd, {"joined", "changed", "left", "expired"}),
             (QList<qsizetype>{56, 19, 26, 6, 5, 42}));
    QCOMPARE(run(etcd, u"list --layout all --at rev:60 --output jsonl"_s).count(R"("hits":"36")"),
             1);
    const QByteArray result = run(etcd, u"undrain --yes --json web"_s);
    QVERIFY2(result.count(R"("result":"done")") == 1, result);
    QVERIFY(run(etcd, u"export --layout all"_s).contains("grpc://127.9.0.2:9001"));

    Profiles profiles(released.install("connections.json", u"connections.json"_s));
    QCOMPARE(profiles.load(), QString());
    QVERIFY(ConnectionString::parse(profiles.find(u"Shop local"_s)->connection)->hasLocalHistory);
    Settings settings(released.install("etcd-registry-browser.conf", u"settings.conf"_s));
    QCOMPARE(settings.problems(), QStringList());
    QCOMPARE(settings.tabs.value(), QStringList{u"profile:Shop"_s});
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
        QVERIFY2(exported.contains(line.chopped(1)) != line.contains("traefik"), line); // read-only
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
    const QByteArrayList lines = bytesInFile(sample("options.txt", "1.5.0")).trimmed().split('\n');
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
