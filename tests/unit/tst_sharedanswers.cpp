// SPDX-License-Identifier: MIT
#include "etcd/leaseid.h"
#include "files.h"
#include "model/health/ownership.h"
#include "model/session/sessionteam.h"
#include "model/sharing/answercache.h"
#include "model/sharing/answerwriter.h"
#include "paths.h"
#include "sharedteam.h"
#include "testmain.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SharedAnswersTests {

using namespace EtcdRegistry;
using namespace EtcdRegistry::HistoryRecords;
using namespace EtcdRegistry::SharedTeam;

Attribution ann(const QString &comment = {})
{
    return {u"ann@desk-7"_s, ago(1min), comment};
}

/// Of one v2 key, which has the same name and value in every life.
Lifetime v2Life(qint64 written, qint64 ended, EpochMs time, const QString &host = u"a"_s)
{
    const Layout::Record web = record(u"web"_s, host);
    const Entry entry{.key = web.key,
                      .value = web.value,
                      .createRevision = written,
                      .modRevision = written,
                      .hasTtl = true};
    return {.instance = PackedInstancePtr(nativeLayout().decode(entry, Api::V2, {})),
            .ended = {ended, time, time},
            .exit = Exit::Expired};
}

/// The format of shared answers, and what they do to a verdict.
class TestSharedAnswers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void coversNoLaterDeparture()
    {
        AcceptedDepartures accepted;
        accepted.add(AcceptedDeparture::of(v2Life(50, 60, ago(10min))));
        QVERIFY(accepted.covers(v2Life(55, 60, ago(10min - 2s))));
        QVERIFY(!accepted.covers(v2Life(55, 60, ago(10min), u"b"_s)));

        // Another instance's later departure does not widen it.
        accepted.add(AcceptedDeparture::of(v2Life(10, 90, ago(1min), u"b"_s)));
        QVERIFY(!accepted.covers(v2Life(70, 80, ago(10min - 5s))));

        // The key returned unchanged between two listings.
        Lifetime listed = v2Life(50, 90, ago(10min - 5s));
        listed.lastSeen = 70;
        QVERIFY(!accepted.covers(listed));

        // A restored v2 store uses its indexes again.
        QVERIFY(!accepted.covers(v2Life(50, 60, ago(5min))));
    }

    void actsLikeALocalAnswerAndLeavesANote()
    {
        Team team;
        addOutage(team);
        Visit visit(team);
        TeamRecords records;
        for (const QString &name : {u"mail"_s, u"web"_s})
            records.answers[serviceNamed(name)].accept(
                departuresToAccept(visit.verdict, serviceNamed(name)), ann(u"retired"_s));
        visit.monitor.setTeamRecords(records);
        visit.judge(team);
        for (const QString &name : {u"mail"_s, u"web"_s}) {
            QCOMPARE(visit.state(name), u"calm"_s);
            QCOMPARE(answerTexts(visit.service(name)),
                     {u"Accepted by ann@desk-7 (%1): \"retired\""_s.arg(
                         recentTimeText(storedTime(ago(1min))))});
        }
        QCOMPARE(changesOf(visit.verdict).size(), 2);
        QVERIFY(visit.monitor.takeChanges().dismissals.empty());

        visit.monitor.setTeamRecords({});
        visit.judge(team);
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QCOMPARE(visit.state(u"web"_s), u"degraded"_s);
    }

    void aFileWinsAndThenALocalMinimum()
    {
        Team team;
        addOutage(team);
        Visit visit(team);
        const ServiceId mail = serviceNamed(u"mail"_s);
        const auto stateWith = [&](const Expectation &shared, const Expectation &local) {
            TeamRecords records;
            records.answers[serviceNamed(shared.isPattern ? u"m*"_s : u"mail"_s)].expect(shared,
                                                                                         ann());
            visit.monitor.setTeamRecords(records);
            visit.monitor.expect(mail, local);
            visit.judge(team);
            return visit.state(u"mail"_s)
                   + QString::number(visit.service(u"mail"_s).answers.size());
        };
        QCOMPARE(stateWith({.isOptional = true}, {}), u"calm1"_s);
        QCOMPARE(stateWith({.isOptional = true, .isPattern = true}, {}), u"calm1"_s);
        QCOMPARE(stateWith({.isOptional = true}, {.minimum = 1}), u"down0"_s);
        QCOMPARE(stateWith({.minimum = 1}, {.isOptional = true}), u"down1"_s);
        visit.monitor.setExpected({{.name = u"mail"_s,
                                    .layout = u"native"_s,
                                    .expectation = {.minimum = 1, .isFromFile = true},
                                    .home = mail.registry}});
        QCOMPARE(stateWith({.isOptional = true}, {}), u"down0"_s);
    }

    void anUndoSparesLaterChanges()
    {
        SharedAnswer accepted;
        accepted.accept({v2Life(1, 2, ago(2min))}, ann());
        SharedAnswer now = accepted;
        now.expect({.minimum = 2}, {u"bob@laptop"_s, ago(1s)});
        SharedAnswer undone = now;
        QVERIFY(undone.revert({}, accepted));
        QVERIFY(undone == SharedAnswer{.setting = now.setting});

        now.accept({v2Life(3, 4, ago(1s))}, {u"bob@laptop"_s, ago(1s)});
        undone = now;
        QVERIFY(!undone.revert({}, accepted));
        QVERIFY(undone == now);
    }

    void readsTheSample()
    {
        QList<Entry> keys;
        for (const auto lines = bytesInFile(sourcePath("tests/compat/2.0.0-answers/answers.jsonl"))
                                    .trimmed()
                                    .split('\n');
             const QByteArray &line : lines) {
            const QJsonObject json = QJsonDocument::fromJson(line).object();
            keys.append(
                {.key = json[u"key"].toString(), .value = json[u"value"].toString().toUtf8()});
        }
        AnswerCache cache;
        cache.add(keys);
        const AnswerCache::Contents contents = cache.contents(0);
        QCOMPARE(contents.notices, QStringList());
        QStringList lines;
        for (const auto &[id, answer] : contents.records.answers) {
            for (const QList<AnswerNote> notes = answer.notes(); const AnswerNote &each : notes)
                lines += u"%1 %2/%3 %4"_s
                             .arg(id.registry.toString(), id.nameSpace, id.name,
                                  each.text().section(u" ("_s, 0, 0) + u' ' + each.by.comment)
                             .trimmed();
        }
        lines.sort();
        QCOMPARE(lines,
                 (QStringList{u"v2:native /job-* Marked optional by ann@desk-7"_s,
                              u"v2:native /legacy Accepted as permanent by ann@desk-7"_s,
                              u"v2:native shop/eu/mail Accepted by ann@desk-7 retired"_s,
                              u"v3:kratos /pay Accepted by ann@desk-7"_s,
                              u"v3:kratos /pay Minimum of 2 set by bob@desk-7 for the sale"_s}));
        QCOMPARE(contents.records.tests.size(), 1);
    }

    void ignoresWhatIsDamagedOrNewer_data()
    {
        const QByteArray by = R"("by":"a@b","time":"2027-01-09T10:00:00Z")";
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("notice");
        const auto row = [](const char *name, const QByteArray &fields) {
            QTest::newRow(name) << QByteArray("{\"format\":1," + fields + '}') << u"damaged"_s;
        };
        QTest::newRow("empty") << QByteArray() << u"damaged"_s;
        QTest::newRow("newer") << QByteArray("{\"format\":2,\"optional\":{" + by + "}}")
                               << u"newer release"_s;
        row("no author", "\"optional\":{\"time\":\"2027-01-09T10:00:00Z\"}");
        row("no time", "\"optional\":{\"by\":\"a@b\"}");
        row("long comment",
            "\"optional\":{" + by + ",\"comment\":\"" + QByteArray(201, 'x') + "\"}");
        row("one bad kind", "\"optional\":{" + by + "},\"minimum\":{" + by + ",\"count\":-1}");
        row("bad departure", "\"accepted\":{" + by + ",\"departures\":[[\"ab\",0,1e300,0]]}");
        row("too large",
            "\"optional\":{" + by + "},\"x\":\"" + QByteArray(maxAnswerBytes, 'x') + '"');
    }
    void ignoresWhatIsDamagedOrNewer()
    {
        QFETCH(QByteArray, value);
        QFETCH(QString, notice);
        AnswerCache cache;
        for (const QString &name : {u"mail"_s, u"web"_s})
            cache.add({{.key = answerKeyOf(serviceNamed(name)), .value = value}});
        const AnswerCache::Contents contents = cache.contents(0);
        QVERIFY(contents.records == TeamRecords());
        QCOMPARE(contents.notices.size(), 1);
        QVERIFY2(contents.notices.first().contains(notice), qPrintable(contents.notices.first()));

        const auto rewritten = editAnswer(serviceNamed(u"mail"_s), value, [](SharedAnswer &answer) {
            answer.expect({.minimum = 1}, ann());
            return QString();
        });
        QCOMPARE(rewritten.has_value(), notice == u"damaged");
    }

    void boundsWhatItKeeps()
    {
        SharedAnswer large;
        for (int i = 0; i < 3000; ++i)
            large.acceptPermanent({QString::number(i)}, ann());
        SharedAnswer pattern;
        pattern.expect({.isOptional = true, .isPattern = true}, ann());
        for (const auto &[answer, kept] :
             {std::pair(large, AnswerCache::maxBytes / encodeAnswer(large).size()),
              {pattern, AnswerCache::maxPatterns}}) {
            AnswerCache cache;
            const QByteArray value = encodeAnswer(answer);
            for (int i = 0; i < 400; ++i)
                cache.add({{.key = answerKeyOf(serviceNamed(u"*%1"_s.arg(i))), .value = value}});
            QCOMPARE(std::ssize(cache.contents(0).records.answers), kept);
            QCOMPARE(cache.contents(0).notices.size(), 1);
        }
    }

    void anyNameHasItsOwnKey()
    {
        SharedAnswer answer;
        answer.expect({.minimum = 3}, ann(u"=1+1\n<b>x</b>"_s));
        QSet<QString> keys;
        for (const auto &[nameSpace, name] : {std::pair(u""_s, u"a/b"_s),
                                              {u"a"_s, u"b"_s},
                                              {u"a/b"_s, u"c d%"_s},
                                              {u""_s, u"支付"_s},
                                              {u""_s, u""_s}}) {
            const ServiceId id{RegistryId(Api::V3, u"patroni"_s, u"/db"_s), nameSpace, name};
            const DecodedAnswer decoded =
                decodeAnswer(*keys.insert(answerKeyOf(id)), encodeAnswer(answer));
            QVERIFY(decoded.service == id && decoded.answer == answer);
        }
        QCOMPARE(keys.size(), 5);
        QVERIFY(answer.notes().constFirst().text().endsWith(u": \"=1+1 <b>x</b>\""));
    }

    void aLeaseMarksATest()
    {
        for (const WriteMode mode : {WriteMode::Join, WriteMode::JoinOnce, WriteMode::Restore}) {
            const LeaseMark test = markOf(newLeaseId({.mode = mode, .isTest = true}));
            QVERIFY(test.isTest && test.mode == mode && !test.isHandedOver && !test.isSimulated);
            QVERIFY(!markOf(newLeaseId({.mode = mode, .interval = 31s})).isTest);
        }
        const qint64 first = newLeaseId({.isTest = true});
        QVERIFY(isSuccessor(newLeaseId({.predecessor = first, .isTest = true}), first));
        QVERIFY(!isSuccessor(newLeaseId({.isTest = true}), first));
    }

    void aV2MarkExcusesOnlyItsOwnKey()
    {
        const Lifetime test = v2Life(40, 50, ago(1min));
        const ClusterPast cluster{
            .sharedTests = {{test.instance->key(), {.createRevision = 40, .time = ago(5min)}}}};
        QVERIFY(ownershipOf(test, cluster).isOthersTest);
        QVERIFY(!ownershipOf(v2Life(45, 50, ago(1min)), cluster).isTest);

        Lifetime continued = test; // nobody saw its owner die before the test began
        continued.began.revision = 10;
        QVERIFY(!ownershipOf(continued, cluster).isTest);

        Lifetime afterRestore = test;
        afterRestore.began = {40, ago(2min), ago(2min)};
        QVERIFY(!ownershipOf(afterRestore, cluster).isTest);
    }

    /// This machine only listed the key now and then, and a recorder saw each end.
    void aRecorderKnowsWhoHeldAV2KeyLast()
    {
        const QString key = v2Life(1, 2, 0).instance->key();
        const ClusterPast cluster{
            .sharedTests = {{key, {.createRevision = 40, .time = ago(9min)}},
                            {key, {.createRevision = 60, .time = ago(5min)}}}};
        const auto life = [](qint64 written, qint64 created, qint64 ended, bool isRecorded) {
            const EpochMs end = ago(ended < 60 ? 6min : 2min);
            const EpochMs start = ago(written < 60 ? 9min : 5min);
            Lifetime each = v2Life(written, ended, end);
            Instance last = *each.instance;
            last.createRevision = created;
            each.instance = PackedInstancePtr(last);
            each.isShared = isRecorded;
            if (isRecorded)
                each.began = {written, start, start};
            else
                each.ended.earliest = start;
            return each;
        };
        const auto realEnds = [&cluster](const Lifetime &listed, const QList<Lifetime> &recorded) {
            ServicePast past{{listed}};
            past.merge({recorded});
            QList<qint64> ends;
            for (const Lifetime &each : std::as_const(past.departures)) {
                if (!ownershipOf(each, cluster).isTest)
                    ends += each.ended.revision;
            }
            return ends;
        };
        // A real owner took the test's key.
        QCOMPARE(realEnds(life(40, 40, 90, false), {life(40, 45, 50, true)}), {50});
        // One test followed another.
        QCOMPARE(
            realEnds(life(40, 60, 90, false), {life(40, 40, 50, true), life(60, 60, 70, true)}),
            QList<qint64>());
        // A real owner came after the recorder's last event.
        QCOMPARE(realEnds(life(75, 75, 90, false), {life(40, 40, 50, true)}), {90});

        // Its two lives do not overlap, which would make one the successor of the other.
        ServicePast past{{life(40, 60, 90, false)}};
        past.departures[0].began = {40, ago(9min), ago(9min)};
        past.merge({{life(40, 40, 50, true)}});
        QCOMPARE(past.departures.size(), 2);
        QCOMPARE(past.departures.constFirst().began.revision, 50);
    }

    void aV2TestClosesNoStoredLoss_data()
    {
        QTest::addColumn<bool>("isMarkLate");
        QTest::newRow("mark first") << false;
        QTest::newRow("key first") << true;
    }
    void aV2TestClosesNoStoredLoss()
    {
        QFETCH(bool, isMarkLate);
        Lifetime loss = v2Life(40, 50, ago(1min));
        loss.checkpoint = 50;
        const ServiceId web = ServiceId::of(*loss.instance);
        const PackedInstancePtr test = v2Life(70, 0, 0).instance;
        const Rows rows = sortedRows({*test});
        HealthMonitor monitor;
        monitor.setDevelopment(false);
        monitor.setListed(web.registry, true);
        monitor.restore({.shortages = {{web, {{loss}, 1}}}});
        RowsUpdate verdict;
        if (isMarkLate) {
            verdict = monitor.update({}, rows, {});
            QCOMPARE(verdict.services.constFirst().lost, 0);
        }
        monitor.setTeamRecords({.tests = {{test->key(), {.createRevision = 70, .time = ago(5s)}}}});
        verdict = monitor.update(verdict.rows, rows, {});
        QCOMPARE(stateWord(stateOf(verdict.services.constFirst())), u"down"_s);

        // The next run must find it too.
        ServiceRecords changes = monitor.takeChanges();
        QCOMPARE(changes.shortages.contains(web), isMarkLate);
        QVERIFY(!isMarkLate || changes.shortages[web].isAbsence());
    }
};

QTEST_GUILESS_MAIN(TestSharedAnswers)

} // namespace SharedAnswersTests

#include "tst_sharedanswers.moc"
