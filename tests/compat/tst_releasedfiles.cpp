// SPDX-License-Identifier: MIT
#include "layout/nativelayout.h"
#include "model/connections/profiles.h"
#include "model/history/historystore.h"
#include "model/history/report.h"
#include "model/history/store/journalfiles.h"
#include "model/items/instanceexport.h"
#include "model/rows/instancecolumn.h"
#include "model/session/settings.h"
#include "released.h"
#include "scenario/scenario.h"
#include "sharedsegments.h"
#include "testmain.h"

#include <QRegularExpression>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReleasedFilesTests {

/// Stored files and connection strings of the release open whole; exports keep their columns.
class TestReleasedFiles : public QObject
{
    Q_OBJECT

    const QString m_shop = u"http://127.0.0.1:59497/shop"_s;
    QTemporaryDir m_folder;

    /// Opening a file may migrate it, so the sample itself is never opened.
    QString copyOf(const QString &sample, const QString &name) const
    {
        QFile::copy(Released::path(sample), m_folder.filePath(name));
        return m_folder.filePath(name);
    }

    /// The table at the moment when the sample was exported.
    static InstanceTable table(std::chrono::milliseconds seenFor, const QList<int> &remainingMs)
    {
        using namespace InstanceColumn;
        InstanceTable table;
        table.now = BootClock::now();
        table.columns = {InstanceColumn::State,
                         InstanceColumn::Service,
                         Host,
                         Port,
                         Url,
                         UpFor,
                         LivesOn,
                         LastBeat,
                         InstanceColumn::Store};
        for (const int port : {2525, 8101, 8102}) {
            const bool isMail = port == 2525;
            Instance instance;
            instance.nameSpace = u"shop"_s;
            instance.service = isMail ? u"mail"_s : u"orders"_s;
            instance.hostname = isMail ? u"10.0.0.6"_s : u"10.0.0.5"_s;
            instance.port = QString::number(port);
            instance.url = u"http://%1:%2"_s.arg(instance.hostname, instance.port);
            instance.hasTtl = instance.ttlTold = true;
            instance.ttl = isMail ? 10s : 30s;
            instance.expires = table.now + 1ms * remainingMs[table.rows.size()];
            Row row;
            row.instance = std::make_shared<const Instance>(instance);
            row.firstSeen = table.now - seenFor;
            row.state = InstanceState::Alive;
            table.rows.append(row);
        }
        return table;
    }

    static QString lossBetween(const QByteArray &released, const QByteArray &now)
    {
        const QJsonArray before = Released::values(released);
        return before.isEmpty() ? u"the sample is not JSON"_s
                                : Released::loss(before, Released::values(now));
    }

private Q_SLOTS:
    void sharedHistory()
    {
        const HistorySource source{nativeLayout().id(Api::V3), nativeLayout().prefix({})};
        SharedSegments etcd;
        for (const QJsonArray all =
                 Released::values(Released::read(u"../1.5.0/shared-history.jsonl"_s));
             const auto &each : all)
            etcd.keys.insert(each[u"key"].toString(), {.key = each[u"key"].toString(),
                                                       .value = QByteArray::fromBase64(
                                                           each[u"value"].toString().toLatin1())});
        HistoryStore store;
        store.open({}, {});
        // As if it were an hour old, because a history ages
        const EpochMs began = QDateTime::currentMSecsSinceEpoch() - 3'600'000;
        etcd.readInto(store, {.clockAhead = 1'798'700'000'000 - began});
        const SharedStatus status = store.shared().status();
        QCOMPARE(status.recorder + status.warning, u"ops-1"_s);
        QCOMPARE(status.since, began);
        QCOMPARE(status.marks.size(), 2);
        QVERIFY(status.marks.at({source.registry, {}, u"job"_s}).setting.value.isOptional);

        SharedAnswers adopted = Publisher({}, etcd.keys.values()).formerMarks(1'798'700'000'000);
        for (auto &[id, answer] : adopted)
            answer.shiftTimes(began - 1'798'700'000'000);
        QVERIFY(adopted == status.marks);

        const HistorySpan span = joinedSpan(store, {source});
        QStringList events;
        for (const HistoryEvent &each : span.events)
            events += u"%1 %2 %3 %4"_s.arg(each.revision)
                          .arg(each.when.latest.toMSecsSinceEpoch() - status.since)
                          .arg(each.instance->service, kindWord(each.entry().kind));
        QCOMPARE(events, (QStringList{u"7 10000 db expired"_s, u"8 10000 job left"_s,
                                      u"9 15000 web changed"_s, u"10 15000 web joined"_s}));
        QCOMPARE(span.notes.value(0).what, JournalEntry::What::Leads);
        const RecentPast past = joinedPast(store, {source});
        QVERIFY(status.marks.at({source.registry, {}, u"db"_s})
                    .accepted.value.covers({span.events.first().instance}));
        QCOMPARE(past.registries.first()
                     .services.at({source.registry, {}, u"mail"_s})
                     .departures.value(0)
                     .exit,
                 Exit::Expired);
    }

    void comparisonAllowsAdditionsOnly()
    {
        const QByteArray released = R"({"a":1,"b":"<number>","c":[2,"<more>"]})";
        QCOMPARE(lossBetween(released, R"({"a":1,"b":7,"c":[3,2],"d":0})"), QString());
        QCOMPARE(lossBetween(released, R"({"b":7,"c":[2]})"), u"$[0].a is missing"_s);
        QCOMPARE(lossBetween(released, R"({"a":1,"b":"7","c":[2]})"), u"$[0].b has changed"_s);
        QCOMPARE(lossBetween(released, R"({"a":1,"b":7,"c":[]})"), u"$[0].c[0] is missing"_s);
        QCOMPARE(lossBetween(released, "text"), u"$ has 0 elements"_s);
    }

    void connections()
    {
        const QList<Profile> expected{{.name = u"Shop test"_s,
                                       .environment = Environment::Development,
                                       .connection = m_shop + u"?api=v3&ttl=30"_s},
                                      {.name = u"Shop live"_s,
                                       .folder = u"Europe"_s,
                                       .color = u"red"_s,
                                       .environment = Environment::Production,
                                       .connection = m_shop + u"?readonly=true"_s}};
        Profiles opened(copyOf(u"connections.json"_s, u"opened.json"_s));
        QCOMPARE(opened.load(), QString());
        QCOMPARE(opened.all(), expected);
        Profiles imported(m_folder.filePath(u"imported.json"_s));
        QCOMPARE(imported.import(Released::read(u"connections.json"_s)), QString());
        QCOMPARE(imported.all(), expected);
    }

    void connectionOptions()
    {
        const auto parsed = ConnectionString::parse(
            u"https://ops:word@a:1, b/shop/eu?api=v3&wire=gateway&refresh=true&cache=7&ca=ca.pem"
            "&cert=me.pem&key=me.key&servername=etcd&proxy=socks5://p:1080&readonly=true"
            "&timeout=200&deadline=900&ttl=4.5&heartbeat=0.5&pin="_s
            + u"ab"_s.repeated(32));
        QVERIFY2(parsed, qPrintable(parsed ? QString() : parsed.error().message()));
        QCOMPARE(parsed->endpoints.first(2),
                 (QList{QUrl(u"https://a:1"_s), QUrl(u"https://b:4001"_s)}));
        QCOMPARE(parsed->user, u"ops"_s);
        QCOMPARE(parsed->credentials->ask(Credentials::Secret::Password).result().value(),
                 u"word"_s);
        QCOMPARE(parsed->nameSpace, u"shop/eu"_s);
        QCOMPARE(parsed->api, Api::V3);
        QCOMPARE(parsed->wire, Wire::Gateway);
        QVERIFY(parsed->refresh && parsed->readOnly);
        QCOMPARE(parsed->cache, 7);
        QCOMPARE(parsed->caFile, u"ca.pem"_s);
        QCOMPARE(parsed->certFile, u"me.pem"_s);
        QCOMPARE(parsed->keyFile, u"me.key"_s);
        QCOMPARE(parsed->serverName, u"etcd"_s);
        QCOMPARE(parsed->pin, QByteArray(32, '\xab'));
        QCOMPARE(parsed->proxy, u"socks5://p:1080"_s);
        QCOMPARE(parsed->timeout, 200ms);
        QCOMPARE(parsed->deadline, 900ms);
        QCOMPARE(parsed->ttl, 4500ms);
        QCOMPARE(parsed->heartbeat, 500ms);

        const auto other = ConnectionString::parse(u"a?layout=kratos&root=/mine&tunnel=ops@jump"_s);
        QVERIFY(other);
        QCOMPARE(other->layout, u"kratos"_s);
        QCOMPARE(other->root, u"/mine"_s);
        QCOMPARE(other->tunnel, u"ops@jump"_s);
        QCOMPARE(other->timeout, 1s);
        QCOMPARE(other->deadline, 5s);
        QCOMPARE(other->ttl, 10s);
        QCOMPARE(other->heartbeat, 5s);

        for (const char *text :
             {"a?api=auto&wire=auto&refresh=false&readonly=false", "a?api=v2", "a?wire=grpc",
              "a?proxy=system", "a?proxy=http://p:3128", "https://a?cert=me.p12",
              "http://a:1/,http://[::1]:2/", "srv://example.com", "https://discovery.etcd.io/token",
              "discovery+https://a/token"}) {
            const auto form = ConnectionString::parse(QString::fromLatin1(text));
            QVERIFY2(form && form->warnings.isEmpty(), text);
        }
    }

    void settings()
    {
        const QString sample = u"etcd-registry-browser.conf"_s;
        const QSettings raw(copyOf(sample, u"raw.conf"_s), QSettings::IniFormat);
        Settings settings(copyOf(sample, sample));
        const QString two = u"http://127.0.0.1:59497/two"_s;
        QCOMPARE(settings.recent.value(), (QStringList{m_shop, two}));
        QCOMPARE(settings.windowGeometry.value(), raw.value("window/geometry").toByteArray());
        const auto compare = [&raw](const ViewSettings &view, const QString &group) {
            const auto stored = [&](const char *key) {
                return raw.value(u"views/%1/%2"_s.arg(group, QLatin1StringView(key)));
            };
            QVERIFY(view.instanceColumns.isSet()); // and not inherited from the last view
            QCOMPARE(view.instanceColumns.value(), stored("instanceColumns").toByteArray());
            QCOMPARE(view.columns.value(), stored("columns").toByteArray());
            QCOMPARE(view.side.value(), stored("side").toByteArray());
            QCOMPARE(view.stack.value(), stored("stack").toByteArray());
            QCOMPARE(view.panels.value(), stored("panels").toStringList());
            QCOMPARE(view.columnUnit.value(), 1.0);
            // The sample has their default values.
            QVERIFY(view.hiddenColumns.isSet() && view.instanceFields.isSet());
            QCOMPARE(view.filter.isSet() && view.scope.isSet() && view.state.isSet()
                         && view.tab.isSet(),
                     group != "last"_L1);
        };
        compare(settings.view(m_shop), u"68ef6ee7d01f"_s);
        compare(settings.view(two), u"939a440f7d84"_s);
        compare(settings.lastView, u"last"_s);
    }

    void journal()
    {
        copyOf(u"journal.jsonl"_s, u"http_127.0.0.1_59497_shop-68ef6ee7d0.jsonl"_s);
        QList<JournalEntry> entries;
        HistoryStore store;
        connect(&store, &HistoryStore::entriesLoaded, &store,
                [&entries](const QList<JournalEntry> &loaded) { entries += loaded; });
        store.open({m_folder.path()},
                   {.journalFiles = journalFileNames(*ConnectionString::parse(m_shop))});
        QCOMPARE(lossBetween(Released::read(u"journal.jsonl"_s), journalAs(u"jsonl"_s, entries)),
                 QString());

        entries.resize(8); // when the exports were made
        QCOMPARE(
            lossBetween(Released::read(u"journal-export.jsonl"_s), journalAs(u"jsonl"_s, entries)),
            QString());
        // The last column is a sentence for people, and may be reworded.
        const auto columns = [](const QByteArray &text) {
            // Date, hour and minute depend on the time zone.
            static const QRegularExpression line(
                uR"((?m)^\d{4}-\d\d-\d\d \d\d:\d\d:(\S+) +(\S+) +(\S+) +.+$)"_s);
            return QString::fromUtf8(text).replace(line, uR"(\1 \2 \3)"_s);
        };
        QCOMPARE(columns(journalAs(u"txt"_s, entries)),
                 columns(Released::read(u"journal-export.txt"_s)));
    }

    void scenarios()
    {
        for (const QString &name : {u"scenario-saved.json"_s, u"recording.json"_s}) {
            const auto parsed = Scenario::parse(Released::read(name));
            QVERIFY2(std::holds_alternative<Scenario>(parsed), qPrintable(name));
            QCOMPARE(lossBetween(Released::read(name), std::get<Scenario>(parsed).toText()),
                     QString());
        }
    }

    void tableExports()
    {
        QCOMPARE(lossBetween(Released::read(u"table.json"_s),
                             instancesAs(u"json"_s, table(51400ms, {6700, 21400, 27100}))),
                 QString());
    }
};

QTEST_GUILESS_MAIN(TestReleasedFiles)

} // namespace ReleasedFilesTests

#include "tst_releasedfiles.moc"
