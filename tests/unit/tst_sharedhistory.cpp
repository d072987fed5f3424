// SPDX-License-Identifier: MIT
#include "layout/layouts.h"
#include "layout/processidentity.h"
#include "model/history/shared/sharedjoin.h"
#include "model/history/shared/sharedversion.h"
#include "model/history/timeline.h"
#include "model/sharing/segmentcache.h"
#include "sharedteam.h"
#include "testmain.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QtEndian>

using namespace EtcdRegistry;
using namespace EtcdRegistry::HistoryRecords;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SharedHistoryTests {

using namespace EtcdRegistry::SharedTeam;

/// A segment with this payload, under the key that it needs.
Entry forged(const Entry &model, const QByteArray &value)
{
    return {.key = model.key.chopped(16)
                   + QString::fromLatin1(
                       QCryptographicHash::hash(value, QCryptographicHash::Sha1).toHex().left(16)),
            .value = value};
}

QByteArray number(qint64 value)
{
    value = qToBigEndian(value);
    return {reinterpret_cast<const char *>(&value), sizeof value};
}

QList<SharedBatch> batchesOf(const SharedSegments &etcd)
{
    qint64 budget = maxSharedCost;
    QList<SharedBatch> batches;
    for (const auto all = decodeBatches(etcd.keys.values(), 0, budget);
         const DecodedBatch &each : all)
        batches += each.batch;
    return batches;
}

QByteArray randomHex(QRandomGenerator &random, qsizetype digits)
{
    QByteArray text;
    while (text.size() < digits)
        text += QByteArray::number(random.generate64(), 16);
    return text;
}

class TestSharedHistory : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aFirstVisitHasTheOutage()
    {
        Team team;
        addOutage(team);
        Visit visit(team, {.liveLease = team.etcd.lease});
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QCOMPARE(visit.service(u"mail"_s).downSince, storedTime(ago(20min)));
        QCOMPARE(visit.state(u"web"_s), u"degraded"_s);
        QVERIFY(joinedSpan(visit.store, {source()}).gaps.isEmpty());
        const SharedStatus status = visit.store.shared().status();
        QCOMPARE(status.text(),
                 "Recorded by ops-1 since "_L1 + recentTimeText(storedTime(ago(2h))));

        const auto readCounts = [&](Database &database) {
            return visit.store.withShared({source()}, [&](const SharedView &shared) {
                return readTimeline(database, {source()}, {}, shared);
            });
        };
        const Timeline timeline = visit.store.read(readCounts).value();
        QList<int> counts = timeline.series.first().counts;
        counts.resize(std::unique(counts.begin(), counts.end()) - counts.begin());
        QCOMPARE(counts, (QList{0, 1, 0}));
    }

    void aHeartbeatIsNotTheLastChange()
    {
        Team team;
        team.join(u"web"_s, u"a"_s);
        team.shareAt(ago(1h));
        team.join(u"web"_s, u"a"_s);
        team.shareAt(ago(1s), {.isLast = true});
        QCOMPARE(Visit(team).service(u"web"_s).stats.lastChange, (Stamp{2, ago(1h), ago(1h)}));
    }

    void aVisitorHasNotSeenTheMomentOfItsArrival()
    {
        const JournalEntry late{.time = storedTime(1000), .kind = JournalEntry::Kind::Late};
        QCOMPARE(joinedEntries({}, {late}, {{1000, 2000}}, {0, 2000}).size(), 1);
        QCOMPARE(joinedEntries({}, {late}, {{999, 2000}}, {0, 2000}).size(), 0);
    }

    void sharedEvidenceIsNeverStored()
    {
        Team team;
        addOutage(team);
        Visit visit(team);
        const ServiceRecords records = visit.monitor.takeChanges();
        QVERIFY(!records.shortages.empty());
        for (const auto &[id, shortage] : records.shortages)
            QVERIFY(shortage.departures.isEmpty());
        QVERIFY(spanOf(visit.store).events.isEmpty());
        QVERIFY(!stateOf(visit.store, {storedTime(ago(1h))}).unknown.isEmpty());
    }

    void whatFollowsAStoppedRecorderIsAQuestion()
    {
        Team team;
        team.join(u"mail"_s, u"m"_s);
        team.shareAt(ago(1h));
        team.end(u"mail"_s, u"m"_s);
        Visit visit(team);
        QCOMPARE(visit.state(u"mail"_s), u"question"_s);
        QVERIFY(evidenceText(visit.service(u"mail"_s)).contains(u"watch --record --share"));
        QCOMPARE(visit.store.shared().status().until, ago(1h));
        QCOMPARE(joinedSpan(visit.store, {source()}).gaps.size(), 1);

        const Visit tooSoon(team, {.liveLease = team.etcd.lease});
        QVERIFY(!evidenceText(tooSoon.service(u"mail"_s)).contains(u"--share"));

        team.shareAt(ago(1s));
        QVERIFY(team.etcd.readInto(visit.store));
        visit.judge(team);
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QCOMPARE(visit.events(), (QStringList{u"m:80 joined"_s, u"m:80 expired"_s}));
    }

    void aListedRegistryHasTheRecordersReasons()
    {
        const HistorySource v2{nativeLayout().id(Api::V2), nativeLayout().prefix({})};
        Instance mail = *instance(record(u"mail"_s, u"m"_s), 2);
        mail.api = Api::V2;
        mail.registry = v2.registry;
        HistoryStore recorder;
        recorder.open({}, {});
        recorder.write(v2, Baseline{2, {PackedInstancePtr(mail)}}, ago(10min),
                       GapReason::NotReplayable);
        SharedSegments etcd;
        for (qint64 i = 1; i <= 20; ++i) {
            const EpochMs now = ago(10min - i * 3s);
            HistoryStep step{
                .from = 2 + 100 * (i - 1), .to = 2 + 100 * i, .isListing = true, .ended = now};
            if (i == 7) {
                step.changes.append({Change::Kind::Expired, PackedInstancePtr(mail), step.to});
                recorder.append(
                    {JournalEntry::about(mail, JournalEntry::Kind::Expired, storedTime(now))});
            }
            recorder.write(v2, {step});
            etcd.publish(recorder, {v2}, {.isLast = i % 2 == 0, .now = now});
        }
        HistoryStore visitor;
        visitor.open({}, {});
        visitor.write(v2, Baseline{2002}, ago(0s), GapReason::NotReplayable);
        etcd.readInto(visitor);
        const HistorySpan span = joinedSpan(visitor, {v2});
        QCOMPARE(span.events.size(), 1);
        QCOMPARE(span.events.first().kind, Change::Kind::Expired);
        QCOMPARE(span.events.first().when.earliest, storedTime(ago(10min - 21s)));
        QCOMPARE(span.gaps.size(), 1); // before the recorder began
    }

    void aWrongClockChangesNothing_data()
    {
        QTest::addColumn<qint64>("writerBehind");
        QTest::addColumn<bool>("isKnown");
        for (const bool isKnown : {true, false}) {
            QTest::addRow("slow %d", isKnown) << inMs(25h) << isKnown;
            QTest::addRow("fast %d", isKnown) << -inMs(25h) << isKnown;
        }
    }
    void aWrongClockChangesNothing()
    {
        QFETCH(qint64, writerBehind);
        QFETCH(bool, isKnown);
        Team team(2h + 1ms * writerBehind);
        addOutage(team, writerBehind);
        if (!isKnown) { // as if etcd had the writer's clock, and told neither
            team.etcd = {};
            team.etcd.publish(team.recorder, {source()}, {.now = team.time});
        }
        Visit visit(team, {.liveLease = team.etcd.lease});
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QCOMPARE(visit.state(u"web"_s), u"degraded"_s);
        const QDateTime since = visit.service(u"mail"_s).downSince;
        QVERIFY(isKnown ? since == storedTime(ago(20min)) : since > storedTime(ago(20min)));
        QVERIFY(since < QDateTime::currentDateTime());
    }

    void aForgeryOverridesNoObservation()
    {
        Team truth;
        Team forger;
        for (Team *team : {&truth, &forger}) {
            team->join(u"mail"_s, u"m"_s);
            team->shareAt(ago(90min));
        }
        truth.end(u"mail"_s, u"m"_s);
        truth.join(u"web"_s, u"a"_s);
        truth.recordAt(ago(10min));
        forger.end(u"mail"_s, u"m"_s, Change::Kind::Left);
        forger.join(u"ghost"_s, u"g"_s);
        forger.end(u"ghost"_s, u"g"_s);
        forger.shareAt(ago(50min));
        forger.etcd.readInto(truth.recorder);
        const HistorySpan span = joinedSpan(truth.recorder, {source()});
        QCOMPARE(span.events.size(), 3);
        QCOMPARE(span.events[1].kind, Change::Kind::Expired);
        QCOMPARE(span.events[1].when.latest, storedTime(ago(10min)));
        const RecentPast past = joinedPast(truth.recorder, {source()});
        for (const auto &[id, service] : past.registries.first().services)
            QVERIFY(std::ranges::all_of(service.departures, &Lifetime::wasObservedHere));
    }

    void masksSecrets()
    {
        Team team;
        const auto withDocument = [](const QString &name, const QByteArray &document) {
            return *nativeLayout().encode(
                {.name = name, .document = document, .hostname = u"h"_s, .port = 1});
        };
        const Layout::Record db = withDocument(u"db"_s, "{\"password\":\"hunter2\"}");
        team.put(db);
        team.put(withDocument(u"mq"_s, "{\"url\":\"amqp://app:hunter2@h:1\"}"));
        team.put({u"services/x/password%3Dhunter2"_s, "{}"});
        team.put({u"services/x/api_token"_s, "hunter2"});
        team.shareAt(ago(1h));
        team.put(withDocument(u"db"_s, "{\"password\":\"hunter22\",\"zone\":\"b\"}"));
        for (const auto all = std::exchange(team.registered, {}); const InstancePtr &each : all)
            team.changes.append({Change::Kind::Expired, each, ++team.revision});
        team.shareAt(ago(5min));
        QByteArray all;
        for (const auto batches = batchesOf(team.etcd); const SharedBatch &batch : batches) {
            for (const auto events = batch.state + batch.events; const SharedEvent &each : events)
                all += each.key + each.value;
        }
        QVERIFY2(all.contains("\"zone\":\"b\"") && !all.contains("hunter"), all.constData());
        const Visit visit(team);
        QCOMPARE(visit.state(u"db"_s), u"down"_s);
        QCOMPARE(visit.state(u"mq"_s), u"down"_s);
    }

    void stripsValues_data()
    {
        QTest::addColumn<QString>("layout");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("kept");
        const auto add = [](const char *layout, const char *key, QByteArray value,
                            QByteArray kept) {
            QTest::addRow("%s %s", layout, value.constData())
                << QString::fromUtf8(layout) << QString::fromUtf8(key) << value.replace('`', '"')
                << kept.replace('`', '"');
        };
        add("native", "services/a/1", "{`name`:`a`,`host`:`X@h:1`,`url`:`a://u:X X@h/p?X`,`b`:1}",
            "{`name`:`a`,`host`:`h:1`,`url`:`a://h/p`}");
        add("native", "services/a/1", "{`version`:{`a`:1},`zone`:[`X`],`dc`:`{\\`a\\`:1}`}", "{}");
        add("native", "services/a/1", "{`a`:{`Zone`:`token=X`,`b`:1},`url`:`a://h:1;pw=X`}",
            "{`a`:{`Zone`:`token=***`},`url`:`a://h:1`}");
        add("kratos", "/microservices/a/1", "{`id`:`1`,`name`:`a`,`endpoints`:[]}",
            "{`id`:`1`,`name`:`a`,`endpoints`:[]}");
        add("kratos", "/microservices/a/1", "{`id`:`1`,`name`:`a`,`metadata`:{`b`:1}}",
            "{`id`:`1`,`name`:`a`}");
        add("kitex", "kitex/registry-etcd/a/h:1", "{`tags`:`X`}", "{}");
        add("etcd-naming", "a/1", "{`Addr`:`h:1`,`Metadata`:`X`}", "{`Addr`:`h:1`}");
        add("go-zero", "a/1", "h:80,X,i:80", "h:80,i:80");
        add("go-zero", "a/1", "X", "");
        add("rpcx", "/rpcx_test/a/tcp@h:1", "a=X&state=inactive", "state=inactive");
        add("inferred", "a/1", "a=X ip=10.0.0.1 port=80", "10.0.0.1:80");
        add("inferred", "a/10.0.0.1:80", "X", "");
    }
    void stripsValues()
    {
        QFETCH(QString, layout);
        QFETCH(QString, key);
        QFETCH(QByteArray, value);
        const RegistryId registry{Api::V3, layout};
        SharedEvent version{.key = key.toUtf8(), .value = value};
        QVERIFY(stripVersion(registry, AllowList(registry), version));
        QTEST(version.value, "kept");
        const Instance whole = layoutOf(registry).decode({.key = key, .value = value}, Api::V3, {});
        const Instance read = decodeMarked(registry, {.key = key, .value = markedValue(version)});
        QVERIFY(read.isStripped);
        QCOMPARE(read.problem, whole.problem);
        QCOMPARE(read.isDrained, whole.isDrained);
        QCOMPARE(read.service, whole.service);
    }

    void nativeUrlsThatDifferInTheirQueryAreSeveralProcesses()
    {
        const RegistryId registry = source().registry;
        QSet<size_t> processes;
        for (const QByteArray &query : {""_ba, "?shard=1"_ba, "?shard=2"_ba}) {
            const auto [key, value] = *nativeLayout().encode(
                {.name = u"web"_s, .document = "{\"url\":\"http://h:1/" + query + "\"}"});
            SharedEvent version{.key = key.toUtf8(), .value = value};
            QVERIFY(stripVersion(registry, AllowList(registry), version));
            const PackedInstancePtr whole = std::make_shared<const Instance>(
                nativeLayout().decode({.key = key, .value = value}, Api::V3, {}));
            const PackedInstancePtr shared = std::make_shared<const Instance>(
                decodeMarked(registry, {.key = key, .value = markedValue(version)}));
            QVERIFY(isSameAddress(*whole, *shared));
            processes += addressHash(*whole);
        }
        QCOMPARE(processes.size(), 3);
    }

    void aRestartAtAStrippedAddressIsOneProcess()
    {
        Team team;
        const Layout::Record web =
            *nativeLayout().encode({.name = u"web"_s,
                                    .document = "{\"url\":\"http://u:X@h:1/?a=X\"}",
                                    .hostname = u"h"_s});
        for (int minutes = 8; minutes > 2; --minutes) {
            if (const InstancePtr former = team.registered.take(web.key))
                team.changes.append({Change::Kind::Expired, former, ++team.revision});
            team.shareAt(ago(minutes * 1min + 5s));
            team.put(web);
            team.shareAt(ago(minutes * 1min));
        }
        HealthMonitor recorder;
        recorder.setDevelopment(false);
        recorder.setListed(source().registry, true);
        recorder.merge(joinedPast(team.recorder, {source()}), {});
        const ServiceCounts truth = recorder.update({}, team.rows(), {}).services.first();
        QVERIFY(truth.reasons);
        QCOMPARE(Visit(team).service(u"web"_s).reasons, truth.reasons);
    }

    void replacesALargeOutdatedBatch()
    {
        QRandomGenerator random(1);
        SharedBatch batch{.isBaseline = true, .from = 1, .to = 2, .writtenAt = ago(1h)};
        batch.events.append(
            {.beginning = Beginning::Joined,
             .revision = 2,
             .key = "services/a/1",
             .value = "{\"a\":\"X\",\"zone\":\"" + randomHex(random, 1'200'000) + "\"}"});
        SharedSegments outdated;
        outdated.apply(
            {.puts = encodeBatch(batch, source().registry, {.sequence = 1, .level = 9, .format = 1})
                         .segments});
        QCOMPARE(outdated.keys.size(), 3);
        HistoryStore recorder;
        recorder.open({}, {});
        for (int puts = 0; puts <= 3; ++puts) {
            SharedSegments etcd = outdated;
            etcd.apply(etcd.plan(recorder, {}, {}).write, puts);
            HistoryStore visitor;
            etcd.readInto(visitor);
            QCOMPARE(visitor.shared().status().warning, QString());
            etcd.restart();
            etcd.publish(recorder, {});
            QCOMPARE(etcd.keys.size(), 3);
            QVERIFY(batchesOf(etcd).value(0).events.value(0).value.startsWith("{\"zone\""));
        }
    }

    void anUnusableSegmentIsAGap_data()
    {
        QTest::addColumn<QString>("reason");
        for (const char *reason : {"is damaged", "a newer release", "another cluster", "bomb"})
            QTest::newRow(reason) << QString::fromLatin1(reason);
    }
    void anUnusableSegmentIsAGap()
    {
        QFETCH(QString, reason);
        Team team;
        team.join(u"mail"_s, u"m"_s);
        team.join(u"web"_s, u"old"_s);
        team.shareAt(ago(90min));
        team.end(u"web"_s, u"old"_s, Change::Kind::Left);
        team.join(u"web"_s, u"new"_s);
        team.shareAt(ago(50min));
        Entry segment = team.etcd.keys.last();
        team.end(u"mail"_s, u"m"_s);
        team.shareAt(ago(5min));
        team.etcd.keys.remove(segment.key);
        QByteArray value = segment.value;
        if (reason == u"is damaged") {
            segment.value[60] = char(~segment.value.at(60));
        } else if (reason == u"bomb") {
            const QByteArray chunk =
                qCompress(QByteArray(30 << 20, 0)).replace(0, 4, "\0\0\0\1"_ba);
            segment = forged(segment, value.first(44) + (number(chunk.size()) + chunk).repeated(8));
            reason = u"is damaged"_s;
        } else {
            segment = forged(segment,
                             value.replace(reason == u"another cluster" ? 12 : 4, 8, number(99)));
        }
        team.etcd.keys.insert(segment.key, segment);

        Visit visit(team);
        QVERIFY(visit.store.shared().status().warning.contains(reason));
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QCOMPARE(joinedSpan(visit.store, {source()}).gaps.size(), 1);

        team.etcd.restart();
        const Publisher::Plan plan = team.shareAt(ago(1min));
        QCOMPARE(plan.warnings.size(), reason == u"a newer release" ? 1 : 0);
        QCOMPARE(Visit(team).events().size(), plan.warnings.isEmpty() ? 5 : 3);
    }

    void keepsAWeekAndAnOlderOutage()
    {
        Team team(std::chrono::days(12));
        team.join(u"mail"_s, u"m"_s);
        team.recordAt(ago(280h));
        team.end(u"mail"_s, u"m"_s);
        team.shareAt(ago(279h), {.now = ago(279h)});
        HealthMonitor monitor;
        monitor.setListed(source().registry, true);
        monitor.restore({.shortages = {{serviceNamed(u"mail"_s),
                                        {{{.instance = instance(record(u"mail"_s, u"m"_s), 2),
                                           .ended = {3, ago(279h), ago(279h)},
                                           .exit = Exit::Expired}},
                                         1}}}});
        const auto verdict = std::make_shared<const RowsUpdate>(monitor.update({}, {}, {}));
        team.join(u"web"_s, u"278"_s);
        for (int hour = 277; hour >= 0; --hour) {
            team.join(u"web"_s, QString::number(hour));
            team.end(u"web"_s, QString::number(hour + 1), Change::Kind::Left);
            team.shareAt(ago(hour * 1h + 1min), {.verdict = verdict});
            QVERIFY(batchesOf(team.etcd).constFirst().isBaseline);
        }
        QVERIFY2(team.etcd.keys.size() < 50, QByteArray::number(team.etcd.keys.size()));
        Visit visit(team);
        QCOMPARE(visit.service(u"mail"_s).downSince, storedTime(ago(279h)));
        const EpochMs since = visit.store.shared().status().since;
        QVERIFY(since <= ago(7 * 24h) && since >= ago(8 * 24h + 2h));

        // A recorder that has run for a while shares its last week at once.
        team.etcd = {};
        team.shareAt(ago(0s), {.verdict = verdict});
        Visit later(team);
        QCOMPARE(later.state(u"mail"_s), u"down"_s);
        QCOMPARE(later.events().size(), 2 * 7 * 24);
    }

    void waitsBrieflyForAReplay()
    {
        Team team;
        team.join(u"web"_s, u"a"_s);
        team.shareAt(ago(10min));
        team.join(u"web"_s, u"b"_s);
        team.recordAt(ago(9min));
        team.join(u"web"_s, u"unseen"_s);
        team.recorder.write(source(), team.baseline(), ago(8min), GapReason::Pending);
        team.etcd.publish(team.recorder, {source()}, {.now = ago(7min)});
        QCOMPARE(batchesOf(team.etcd).constLast().to, 3);
        team.etcd.publish(team.recorder, {source()}, {.now = ago(5min)});
        QCOMPARE(batchesOf(team.etcd).constLast().to, 4);
    }

    void aQuietClusterIsWrittenOnceAnHour()
    {
        Team team(5h);
        team.join(u"web"_s, u"a"_s);
        for (auto age = 4h + 0min; age > 0min; --age)
            team.shareAt(ago(age));
        QCOMPARE(team.etcd.writes, 4);
        Visit visit(team, {.liveLease = team.etcd.lease});
        QVERIFY(joinedSpan(visit.store, {source()}).gaps.isEmpty());
    }

    void dropsChangedDocumentsFirst()
    {
        Team team;
        QRandomGenerator random(1);
        team.join(u"mail"_s, u"m"_s);
        for (int round = 30; round > 0; --round) {
            for (int i = 0; i < 50; ++i)
                team.put(*nativeLayout().encode(
                    {.name = u"web"_s,
                     .document = "{\"zone\":\"" + randomHex(random, 2000) + "\"}",
                     .hostname = QString::number(i),
                     .port = 1}));
            if (round == 1) {
                team.recorder.append(QList<JournalEntry>(
                    200, JournalEntry::about(*team.registered.value(record(u"mail"_s, u"m"_s).key),
                                             JournalEntry::Kind::Late, storedTime(ago(8s)))));
                team.end(u"mail"_s, u"m"_s);
            }
            team.shareAt(ago(round * 5s));
        }
        QVERIFY2(team.etcd.writtenBytes < 1 << 20, QByteArray::number(team.etcd.writtenBytes));
        Visit visit(team);
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        const HistorySpan span = joinedSpan(visit.store, {source()});
        QCOMPARE(span.gaps.size(), 1);
        QCOMPARE(span.gaps.first().revisions.reason, GapReason::UnsharedChanges);
        const auto countLate = [&visit](Database &) {
            return visit.store.withShared(
                {source()}, [](const SharedView &shared) { return shared.entries.size(); });
        };
        QCOMPARE(visit.store.read(countLate).value(), 200);
    }

    void staysWithinItsLimits()
    {
        Team team;
        QTemporaryDir folder;
        team.recorder.open({.folder = folder.path()}, {});
        team.recorder.write(source(), Baseline{1}, team.time, GapReason::Pending);
        QRandomGenerator random(1);
        const auto churn = [&](qint64 compaction) {
            const Layout::Record big = *nativeLayout().encode(
                {.name = u"job"_s,
                 .document = "{\"zone\":\"" + randomHex(random, 1'400'000) + "\"}",
                 .hostname = u"j"_s,
                 .port = 80});
            team.put(big);
            team.end(u"job"_s, u"j"_s);
            return team.shareAt(team.time + 5000, {.compaction = compaction});
        };
        for (int round = 0; !churn(0).isOverBudget; ++round) {
            QVERIFY(round < 60 && team.etcd.bytes() <= Publisher::maxBytes);
            if (round == 20) // what was written still counts
                team.etcd.restart();
        }
        QVERIFY(team.etcd.writtenBytes <= Publisher::maxWrittenBytes);
        QVERIFY(team.etcd.writtenBytes > Publisher::maxWrittenBytes * 9 / 10);
        QVERIFY(batchesOf(team.etcd).constFirst().isBaseline);
        for (const Entry &each : std::as_const(team.etcd.keys))
            QVERIFY(each.value.size() <= maxSegmentBytes);
        QVERIFY(churn(0).isOverBudget);
        QVERIFY(!churn(100).isOverBudget);
        QCOMPARE(batchesOf(team.etcd).constLast().to, team.revision);

        for (int i = 0; i < 24; ++i)
            team.put({u"services/big/%1"_s.arg(i),
                      "{\"zone\":\"" + randomHex(random, 1'400'000) + "\"}"});
        const Publisher::Plan plan = team.shareAt(team.time + 5000, {.compaction = 200});
        QVERIFY(plan.warnings.value(0).contains(u"does not fit"));
        QVERIFY(team.etcd.keys.isEmpty());
    }

    void cachesSegments()
    {
        Team team;
        addOutage(team);
        QTemporaryDir folder;
        QList<Entry> listed = team.etcd.keys.values();
        for (Entry &each : listed)
            each = {.key = each.key, .modRevision = 5};
        SegmentCache first;
        first.setFolder(folder.path());
        QCOMPARE(first.mirror(listed).size(), 3);
        first.add({team.etcd.keys.value(listed.at(0).key), team.etcd.keys.value(listed.at(1).key)});

        SegmentCache second;
        second.setFolder(folder.path());
        second.prune(listed);
        QCOMPARE(second.mirror(listed), QStringList{listed.last().key});
        second.prune({});
        QVERIFY(QDir(folder.path()).isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestSharedHistory)

} // namespace SharedHistoryTests

#include "tst_sharedhistory.moc"
