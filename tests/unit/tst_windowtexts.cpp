// SPDX-License-Identifier: MIT
#include "model/base/savefile.h"
#include "model/base/timetext.h"
#include "model/facts/instancefacts.h"
#include "model/facts/statustext.h"
#include "model/history/report.h"
#include "model/items/instanceexport.h"
#include "model/items/nodemodel.h"
#include "model/journal/journalmodel.h"
#include "model/rows/instancecolumn.h"
#include "model/rows/registrytitles.h"
#include "model/rows/scope.h"
#include "system.h"
#include "testmain.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace WindowTextsTests {

namespace {

const Instance::Clock::time_point start = Instance::Clock::time_point(24h);
const QDateTime noon(QDate(2026, 1, 2), QTime(12, 0));

QString factOf(const QList<Fact> &facts, const QString &label)
{
    for (const Fact &fact : facts) {
        if (fact.first == label)
            return fact.second;
    }
    return {};
}

Row rowOf(const Instance &instance)
{
    Row row;
    row.instance = std::make_shared<const Instance>(instance);
    row.firstSeen = start - 1min;
    return row;
}

} // namespace

/// The sentences and facts that windows show, and the files that they save.
class TestWindowTexts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tellsHowFreshItIs_data();
    void tellsHowFreshItIs();
    void tellsSilence();
    void tellsWhoAnswers();
    void tellsAlarmsThatMatter();
    void tellsWhoIsAway();
    void tellsTimes();
    void tellsTimesInUtc();
    void readsRowsOut();
    void tellsBeats_data();
    void tellsBeats();
    void saysTheSameOfALease_data();
    void saysTheSameOfALease();
    void tellsWhereOneBelonged();
    void savesForItsOwner();
    void saysWhyItCannotSave();
    void exportsATable();
    void namesAnExport();
};

void TestWindowTexts::tellsHowFreshItIs_data()
{
    using Freshness = LiveStatus::Freshness;
    using Means = LiveStatus::Means;
    using Sign = std::optional<InstanceState>;
    QTest::addColumn<LiveStatus::Freshness>("freshness");
    QTest::addColumn<LiveStatus::Means>("means");
    QTest::addColumn<bool>("isFaulty");
    QTest::addColumn<bool>("isPaused");
    QTest::addColumn<std::optional<InstanceState>>("sign");
    QTest::addColumn<QString>("text");
    constexpr bool shown = false;
    const auto row = [&](const char *name, Freshness freshness, Means means, bool isFaulty,
                         bool isPaused, Sign sign, const QString &text) {
        QTest::newRow(name) << freshness << means << isFaulty << isPaused << sign << text;
    };
    row("connecting", Freshness::Connecting, Means::Watch, false, shown, {}, u"Connecting..."_s);
    row("live", Freshness::Live, Means::Watch, false, shown, InstanceState::Alive,
        u"Connected, updated 1.5 s ago"_s);
    row("stream", Freshness::Live, Means::Stream, false, shown, InstanceState::Alive,
        u"Connected, updated 1.5 s ago"_s);
    row("listings", Freshness::Live, Means::Listings, false, shown, InstanceState::Alive,
        u"Polling, updated 1.5 s ago"_s);
    row("looks", Freshness::Live, Means::Polls, false, shown, InstanceState::Alive,
        u"Polling every 2 s: watch events are delayed, possibly by a buffering proxy"_s);
    row("paused", Freshness::Live, Means::Watch, false, true, InstanceState::Paused, u"Paused"_s);
    row("catching up", Freshness::CatchingUp, Means::Watch, false, shown, InstanceState::Expiring,
        u"Catching up..."_s);
    row("catching up after a failure", Freshness::CatchingUp, Means::Watch, true, shown,
        InstanceState::Expiring, u"Catching up: %1"_s);
    row("stale", Freshness::Stale, Means::Watch, true, shown, InstanceState::Late,
        u"Stale since 2026-01-02 12:00:00: %1"_s);
    row("stale while paused", Freshness::Stale, Means::Watch, true, true, InstanceState::Late,
        u"Stale since 2026-01-02 12:00:00: %1"_s);
}

void TestWindowTexts::tellsHowFreshItIs()
{
    QFETCH(LiveStatus::Freshness, freshness);
    QFETCH(LiveStatus::Means, means);
    QFETCH(bool, isFaulty);
    QFETCH(bool, isPaused);
    QFETCH(std::optional<InstanceState>, sign);
    QFETCH(QString, text);
    LiveStatus status{.freshness = freshness, .means = means};
    status.heard = start;
    status.heardAt = noon;
    if (isFaulty) {
        status.error = Error{};
        text = text.arg(status.error->message());
    }
    const StatusText told = statusText(status, isPaused, start + 1500ms);
    QCOMPARE(told.text, text);
    QVERIFY(told.sign == sign);
}

/// While nodes hang, it takes a while until all were tried.
void TestWindowTexts::tellsSilence()
{
    LiveStatus status{.freshness = LiveStatus::Freshness::Live, .endpoint = u"http://a:2379"_s};
    status.heard = start;
    status.heardAt = noon;
    QCOMPARE(statusText(status, false, start + 500ms).text, u"Connected, updated just now"_s);
    QCOMPARE(statusText(status, false, start + 5s).text,
             u"No response since 2026-01-02 12:00:00"_s);
    status.freshness = LiveStatus::Freshness::CatchingUp;
    status.error = Error{.code = Error::Code::Timeout};
    QVERIFY(statusText(status, false, start + 1s).text.startsWith("Catching up: "_L1));
    QVERIFY(statusText(status, false, start + 5s)
                .text.startsWith("Stale since 2026-01-02 12:00:00: "_L1));
    QCOMPARE(clusterText(status, QList<Node>(3), start + 5s),
             u"Last response from a:2379 · 3 nodes"_s);
    QCOMPARE(farText(status, {}, false, 0, start + 5s).text,
             u"Connection lost: showing data from 2026-01-02 12:00:00"_s);
}

void TestWindowTexts::tellsWhoAnswers()
{
    LiveStatus status;
    status.heard = start;
    QCOMPARE(clusterText(status, QList<Node>(1), start), u"1 node"_s);
    status.endpoint = u"http://node1:2379"_s;
    QCOMPARE(clusterText(status, QList<Node>(3), start), u"Endpoint node1:2379 · 3 nodes"_s);
    status.freshness = LiveStatus::Freshness::Stale;
    status.cluster = Cluster{.api = Api::V3, .version = u"3.5.9"_s};
    QCOMPARE(clusterText(status, QList<Node>(3), start),
             u"Last response from node1:2379 · 3 nodes · etcd 3.5.9 · v3 API"_s);
}

/// The v2 store is never full; another alarm may stand behind that one.
void TestWindowTexts::tellsAlarmsThatMatter()
{
    Node node{.endpoint = QUrl(u"http://node1:2379"_s), .reachable = true};
    node.troubles = QStringList{u"memberID:7 alarm:NOSPACE"_s};
    LiveStatus v2, v3;
    v2.cluster = Cluster{.api = Api::V2, .version = u"3.4.23"_s};
    v3.cluster = Cluster{.api = Api::V3, .version = u"3.4.23"_s};
    QCOMPARE(troubleText(v2, {node}), QString());
    QVERIFY(troubleText(v3, {node}).contains(u"Storage quota exceeded on node1:2379"_s));
    node.troubles += u"memberID:7 alarm:CORRUPT"_s;
    QVERIFY(troubleText(v2, {node}).contains(u"CORRUPT"_s));
}

void TestWindowTexts::tellsWhoIsAway()
{
    const auto node = [](const QString &host, bool isReachable) {
        const QUrl endpoint(u"http://%1:2379"_s.arg(host));
        const Error refused{.code = Error::Code::Unreachable, .detail = u"refused"_s};
        return Node{
            .endpoint = endpoint, .asked = true, .reachable = isReachable, .lastError = refused};
    };
    const LiveStatus status{.heardAt = noon};
    QCOMPARE(troubleText(status, {}), QString());
    QCOMPARE(troubleText(status, {node(u"a"_s, true)}), QString()); // it was away once
    QCOMPARE(troubleText(status, {node(u"a"_s, false), node(u"b"_s, true)}),
             u"a:2379 is unreachable (refused). Other nodes are responding."_s);
    QCOMPARE(troubleText(status, {node(u"a"_s, false), node(u"b"_s, false), node(u"c"_s, true)}),
             u"a:2379, b:2379 are unreachable. Other nodes are responding."_s);
    Node silent = node(u"c"_s, false);
    silent.lastError = Error{.code = Error::Code::Timeout};
    const QList<Node> allAway{node(u"a"_s, false), node(u"b"_s, false), silent};
    QVERIFY(isNoneThere(allAway));
    QCOMPARE(
        troubleText(status, allAway),
        u"No node is reachable. Can't connect to a:2379, b:2379 (refused). Check the address and port, and that etcd is running. Timed out waiting for c:2379. Check the node and the network. If they are slow, raise timeout= and deadline= in the connection string. Showing data from 2026-01-02 12:00:00."_s);
    QVERIFY(!isNoneThere({node(u"a"_s, false), node(u"b"_s, true)}));
    Node stranger = node(u"b"_s, true);
    stranger.lastError->code = Error::Code::OtherCluster;
    QVERIFY(troubleText(status, {node(u"a"_s, false), stranger}).startsWith("No node"_L1));
}

void TestWindowTexts::tellsTimes()
{
    const QDateTime now = QDateTime::currentDateTime();
    QCOMPARE(withoutToday(u"%1 to %2"_s.arg(dateTimeText(noon), dateTimeText(now))),
             u"2026-01-02 12:00:00 to "_s + recentTimeText(now));
    Row row = rowOf({});
    SeenTimes times = seenTimes(row, start, noon);
    QCOMPARE(times.first, u"2026-01-02 11:59:00"_s);
    QCOMPARE(times.changed, u"not since it joined"_s);
    row.older = true;
    times = seenTimes(row, start, noon);
    QCOMPARE(times.first, u"2026-01-02 11:59:00, when this app connected"_s);
    QCOMPARE(times.changed, u"not since this app connected"_s);
    row.changed = start - 10s;
    QCOMPARE(seenTimes(row, start, noon).changed, u"2026-01-02 11:59:50"_s);
    row.firstSeen = start - 13h; // it was yesterday
    QVERIFY(seenTimes(row, start, noon).first.startsWith("2026-01-01 23:00:00"_L1));
}

void TestWindowTexts::readsRowsOut()
{
    Row row = rowOf({.service = u"orders"_s, .host = u"10.0.0.5:8080"_s});
    row.state = InstanceState::Late;
    QCOMPARE(spokenRow(row, start), u"orders, 10.0.0.5:8080, Late"_s);
    Instance instance = *row.instance;
    instance.expires = start + 2400ms;
    row.instance = std::make_shared<const Instance>(instance);
    QCOMPARE(spokenRow(row, start), u"orders, 10.0.0.5:8080, Late, expires in 2.4 seconds"_s);
    row.ours = true;
    QCOMPARE(spokenRow(row, start - 2min),
             u"orders, 10.0.0.5:8080, Late, registered by this app, expires in 2 min"_s);
    QCOMPARE(
        spokenRow(row, start, noon),
        u"orders, 10.0.0.5:8080, unknown since 2026-01-02 12:00:00, last seen: Late, registered by this app"_s);
    QCOMPARE(stateSentence(row, start, noon),
             u"Unknown since 2026-01-02 12:00:00. Last seen: Late."_s);
}

void TestWindowTexts::tellsBeats_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<bool>("hasTtl");
    QTest::addColumn<bool>("hasCadence");
    QTest::addColumn<QString>("text");
    QTest::newRow("no TTL") << Api::V2 << false << false << u"none (no TTL)"_s;
    QTest::newRow("not yet") << Api::V2 << true << false << u"not known yet"_s;
    QTest::newRow("v2") << Api::V2 << true << true << u"12 per minute, every 5.0 s"_s;
    QTest::newRow("v3") << Api::V3 << true << true << u"12 per minute, every 5.0 s"_s;
}

void TestWindowTexts::tellsBeats()
{
    QFETCH(Api, api);
    QFETCH(bool, hasTtl);
    QFETCH(bool, hasCadence);
    Row row = rowOf({.api = api, .hasTtl = hasTtl});
    if (hasCadence) {
        row.cadence = 5s;
        row.beats = 3;
    }
    QTEST(factOf(moreFacts(row, {}, start), u"Heartbeats"_s), "text");
}

void TestWindowTexts::saysTheSameOfALease_data()
{
    QTest::addColumn<Instance>("instance");
    QTest::addColumn<QString>("text");
    QTest::newRow("v2") << Instance{.api = Api::V2, .hasTtl = true}
                        << u"none (v2 sets a TTL per key)"_s;
    QTest::newRow("v2 without a TTL") << Instance{.api = Api::V2} << u"none"_s;
    QTest::newRow("v3") << Instance{.api = Api::V3, .lease = 26, .hasTtl = true}
                        << u"26 (1a in etcdctl)"_s;
    QTest::newRow("v3 without a lease") << Instance{.api = Api::V3} << u"none"_s;
}

void TestWindowTexts::saysTheSameOfALease()
{
    QFETCH(Instance, instance);
    QTEST(factOf(moreFacts(rowOf(instance), {}, start), u"Lease ID"_s), "text");
}

void TestWindowTexts::tellsWhereOneBelonged()
{
    const QList<Fact> facts = placeFacts({.service = u"web"_s, .key = u"services/web/1"_s}, {});
    QCOMPARE(facts, (QList<Fact>{{u"Service"_s, u"web"_s}, {u"Key"_s, u"services/web/1"_s}}));
}

void TestWindowTexts::savesForItsOwner()
{
    SKIP_ON_WINDOWS("file modes");
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"scenario.json"_s);
    QCOMPARE(saveFile(path, "one"), QString());
    constexpr auto others = QFile::ReadGroup | QFile::ReadOther;
    QVERIFY(!(QFile::permissions(path) & others));
    QVERIFY(QFile::setPermissions(path, QFile::permissions(path) | others));
    QCOMPARE(saveFile(path, "two"), QString());
    QVERIFY(QFile::permissions(path) & others); // as its owner has said
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), "two");
}

void TestWindowTexts::saysWhyItCannotSave()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"none/scenario.json"_s);
    const QString why = saveFile(path, "one");
    QVERIFY2(why.startsWith(QDir::toNativeSeparators(path) + u" can't be written: "_s),
             qPrintable(why));
    QVERIFY(why.endsWith(u"the free space."));
}

/// The columns in the order of the table, with words and numbers that are the same everywhere.
void TestWindowTexts::exportsATable()
{
    Instance instance{.nameSpace = u"shop"_s,
                      .service = u"or,\"ders"_s,
                      .hostname = u"10.0.0.5"_s,
                      .host = u"10.0.0.5:8080"_s,
                      .port = u"8080"_s,
                      .document = R"({"zone":"=1+1","weight":1.0,"tags":["a"]})"};
    InstanceTable table{.rows = {rowOf(instance)},
                        .columns = {InstanceColumn::Port, InstanceColumn::State,
                                    InstanceColumn::Service, InstanceColumn::UpFor,
                                    InstanceColumn::LivesOn, InstanceColumn::count(),
                                    InstanceColumn::count() + 1, InstanceColumn::count() + 2},
                        .fields = {u"weight"_s, u"zone"_s, u"none"_s},
                        .now = start};
    instance.hasTtl = true;
    instance.expires = start + 2500ms;
    table.rows.append(rowOf(instance));
    table.rows.last().state = InstanceState::NoTtl;
    const QLocale before;
    QLocale::setDefault(QLocale(QLocale::German));
    QCOMPARE(instancesAs(u"tsv"_s, table),
             "port\tstate\tnamespace\tservice\tseenForSeconds\texpiresInSeconds\tweight\tzone\t"
             "none\n"
             "8080\talive\tshop\tor,\"ders\t60.0\tnever\t1.0\t'=1+1\t\n"
             "8080\tno TTL\tshop\tor,\"ders\t60.0\t2.5\t1.0\t'=1+1\t\n");
    QCOMPARE(instancesAs(u"JSON"_s, table),
             R"([
{"port":8080,"state":"alive","namespace":"shop","service":"or,\"ders","seenForSeconds":60.0,)"
             R"("expiresInSeconds":"never","weight":1.0,"zone":"=1+1","none":null},
{"port":8080,"state":"no TTL","namespace":"shop","service":"or,\"ders","seenForSeconds":60.0,)"
             R"("expiresInSeconds":2.5,"weight":1.0,"zone":"=1+1","none":null}
]
)");
    QLocale::setDefault(before);
    table.columns = {InstanceColumn::Service};
    table.rows.resize(1);
    QCOMPARE(instancesAs(u"csv"_s, table),
             "\"namespace\",\"service\"\r\n\"shop\",\"or,\"\"ders\"\r\n");
    // The same name in two registries, and a document's field that is named like a column.
    instance.service = u"web"_s;
    instance.document = R"({"root":1})";
    table.rows.clear();
    for (const RegistryId registry :
         {RegistryId(Api::V3, u"native"_s), RegistryId(Api::V3, u"kratos"_s, u"/eu"_s)}) {
        instance.registry = registry;
        table.rows.append(rowOf(instance));
    }
    table.columns = {InstanceColumn::Service, InstanceColumn::count()};
    table.fields = {u"root"_s};
    QCOMPARE(instancesAs(u"tsv"_s, table), "namespace\tservice\troot\tlayout\troot_\n"
                                           "shop\tweb\t1\tnative\t\n"
                                           "shop\tweb\t1\tkratos\t/eu\n");
    table.rows.clear();
    QCOMPARE(instancesAs(u"json"_s, table), "[\n]\n");
}

void TestWindowTexts::namesAnExport()
{
    QCOMPARE(exportName({}), u"instances"_s);
    QCOMPARE(exportName({u"shop/eu"_s, u"orders"_s}), u"instances-shop-eu-orders"_s);
    QCOMPARE(exportName({u""_s, u"../../é"_s}), u"instances-..-..-é"_s);
}

/// All places that tell a time follow the one setting.
void TestWindowTexts::tellsTimesInUtc()
{
    SKIP_ON_WINDOWS("time zone that a test can set");
    const QByteArray before = qgetenv("TZ");
    qputenv("TZ", "Asia/Tokyo"); // 9 hours ahead of UTC, all year
    const QDateTime time = QDateTime::fromString(u"2026-01-02T20:30:00Z"_s, Qt::ISODate);
    LiveStatus status{.freshness = LiveStatus::Freshness::Stale};
    status.heardAt = time;
    status.error = Error{.code = Error::Code::NoLeader};
    JournalModel journal(10);
    journal.append({{.time = time, .kind = JournalEntry::Kind::Joined}});
    Node node{.lastError = Error{}};
    node.lastErrorAt = time;
    NodeModel nodes;
    nodes.setNodes({node});
    const auto texts = [&] {
        return QStringList{clockText(time),
                           statusText(status, false, start).text,
                           troubleText(status, {}),
                           seenTimes(rowOf({}), start, time.addSecs(60)).first,
                           journal.index(0, JournalModel::Time).data().toString(),
                           nodes.index(0, NodeModel::LastError).data().toString(),
                           QString::fromUtf8(journalAs(u"txt"_s, journal.shown()))};
    };
    for (const QString &text : texts())
        QVERIFY2(text.contains(u"5:30"_s) && !text.contains(u"20:30"_s), qPrintable(text));
    showTimesInUtc(true);
    for (const QString &text : texts())
        QVERIFY2(text.contains(u"20:30"_s), qPrintable(text));
    showTimesInUtc(false);
    before.isNull() ? qunsetenv("TZ") : qputenv("TZ", before);
}

QTEST_GUILESS_MAIN(TestWindowTexts)

} // namespace WindowTextsTests

#include "tst_windowtexts.moc"
