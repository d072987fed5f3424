// SPDX-License-Identifier: MIT
#include "layout/layouts.h"
#include "model/sharing/scopesurvey.h"
#include "model/sharing/segmentcache.h"
#include "sharedteam.h"
#include "testmain.h"

#include <QCryptographicHash>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SharedScopeTests {

using namespace EtcdRegistry;
using namespace EtcdRegistry::HistoryRecords;
using namespace EtcdRegistry::SharedTeam;

/// Another registry's intact segments, each of which has this value.
QList<Entry> segmentsOf(RegistryId registry, const QByteArray &value, int count)
{
    const QByteArray hash =
        QCryptographicHash::hash(value, QCryptographicHash::Sha1).toHex().left(16);
    QList<Entry> segments;
    for (int i = 1; i <= count; ++i)
        segments.append({.key = sharedPrefixOf(registry)
                                + u"%1-0-000-"_s.arg(i, 10, 10, QChar(u'0'))
                                + QLatin1StringView(hash),
                         .value = value,
                         .modRevision = i});
    return segments;
}

/// Which shared history applies, and at which times.
class TestSharedScope : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRestartThatIsNotSharedYetContinuesALoop()
    {
        Team team;
        HistoryStep replay{.from = team.revision};
        const auto restart = [&](bool isShared, EpochMs time) {
            if (!team.registered.isEmpty())
                team.end(u"web"_s, u"a"_s);
            team.join(u"web"_s, u"a"_s);
            for (const RecordedChange &each : std::as_const(team.changes))
                replay.changes.append(
                    {each.kind == Change::Kind::Joined ? each.kind : Change::Kind::Gone,
                     each.instance, each.revision});
            if (isShared)
                team.shareAt(time);
        };
        for (int i = 8; i > 0; --i)
            restart(i > 1, ago(4s * i));
        replay.to = team.revision;

        Visit visit(team, {.liveLease = team.etcd.lease}, {replay});
        QVERIFY(visit.service(u"web"_s).reasons.testFlag(Reason::Restarting));
    }

    void aJobIsAJobWhereOnlyItsEndWasSeen_data()
    {
        QTest::addColumn<bool>("isEndShared");
        QTest::newRow("shared") << true;
        QTest::newRow("not shared yet") << false;
    }
    void aJobIsAJobWhereOnlyItsEndWasSeen()
    {
        QFETCH(bool, isEndShared);
        Team team;
        team.join(u"web"_s, u"a"_s);
        team.shareAt(ago(1h));
        team.join(u"backup"_s, u"b"_s);
        team.shareAt(ago(5min));
        HistoryStore own;
        own.open({}, {});
        own.write(source(), team.baseline(), ago(5min), GapReason::Compacted);
        team.end(u"backup"_s, u"b"_s, Change::Kind::Left);
        own.write(source(), {team.recordAt(ago(2min))});
        if (isEndShared)
            team.shareAt(ago(2min));

        team.etcd.readInto(own, {.liveLease = team.etcd.lease});
        const RecentPast past = joinedPast(own, {source()});
        const QList<Lifetime> departures =
            past.registries.last().services.at(serviceNamed(u"backup"_s)).departures;
        QCOMPARE(departures.size(), 1);
        QCOMPARE(departures.first().began.earliest, ago(5min));
        QVERIFY(departures.first().wasObservedHere());
    }

    void anAbandonedHistoryIsNoEvidence_data()
    {
        QTest::addColumn<int>("days");
        QTest::newRow("7 days") << 7;
        QTest::newRow("40 days") << 40;
    }
    void anAbandonedHistoryIsNoEvidence()
    {
        QFETCH(int, days);
        Team team(24h * days);
        team.join(u"web"_s, u"a"_s);
        team.join(u"mail"_s, u"m"_s);
        team.shareAt(team.time + 3000);
        team.end(u"mail"_s, u"m"_s);

        Visit visit(team);
        const bool isAbandoned = days > 8;
        QCOMPARE(visit.state(u"mail"_s), isAbandoned ? u"none"_s : u"question"_s);
        QCOMPARE(visit.events().filter(u"joined"_s).size(), 2);
        const QStringList notes = visit.store.shared().status().notes();
        QCOMPARE(notes.filter(u"recorder on ops-1 has stopped"_s).size(), 1);
        QCOMPARE(notes.first().contains(u"etcdctl del --prefix /etcd-registry-browser/history/v"),
                 isAbandoned);
    }

    void saysWhatIsRecorded()
    {
        const HistorySource kratos{RegistryId(Api::V3, u"kratos"_s), u"/microservices/"_s};
        SharedStatus status{.scopes = {{.registry = source().registry,
                                        .prefix = source(u"prod"_s).prefix,
                                        .recorder = u"ops-1"_s,
                                        .since = ago(1min)}}};
        const auto textFor = [&status](const QList<HistorySource> &sources) {
            status.narrowTo(sources, ago(0s));
            return status.text().remove(u" since "_s + recentTimeText(storedTime(ago(1min))));
        };
        const QString partly = u"Recorded by ops-1, only for etcd-registry below services/prod/"_s;
        QCOMPARE(textFor({source(u"prod/eu"_s)}), u"Recorded by ops-1"_s);
        QCOMPARE(textFor({source(u"staging"_s)}), QString());
        QCOMPARE(textFor({kratos}), QString());
        QCOMPARE(textFor({source()}), partly);
        QCOMPARE(textFor({source(u"prod"_s), kratos}), partly);
        const HistorySource v2{RegistryId(Api::V2, u"native"_s), source().prefix};
        QVERIFY(textFor({source(u"prod"_s), v2}).contains(u"only for etcd-registry (v3) below"));
    }

    void aRecorderReplacesOnlyWhatItCovers()
    {
        const auto conflicts = [](const HistorySource &stored, const HistorySource &own,
                                  std::chrono::hours age = 1h) {
            return !scopeConflict(
                        {{.registry = stored.registry, .prefix = stored.prefix, .until = ago(age)}},
                        {own}, false, ago(0s))
                        .isEmpty();
        };
        const auto patroni = [](const QString &root) {
            return HistorySource{RegistryId(Api::V3, u"patroni"_s, root), root};
        };
        QVERIFY(!conflicts(source(u"prod"_s), source(u"prod"_s)));
        QVERIFY(!conflicts(source(u"prod"_s), source()));
        QVERIFY(!conflicts(source(), patroni(u"/a"_s)));
        QVERIFY(conflicts(source(u"prod"_s), source(u"staging"_s)));
        QVERIFY(conflicts(source(), source(u"prod"_s)));
        QVERIFY(conflicts(source(), {source().registry, source().prefix, u"ann"_s}));
        QVERIFY(conflicts(patroni(u"/a"_s), patroni(u"/b"_s)));
        QVERIFY(!conflicts(source(u"prod"_s), source(u"staging"_s), 9 * 24h));
    }

    void aBatchFromTheFutureMovesNoOther()
    {
        Team team;
        addOutage(team);
        team.shareAt(ago(4min), {.clockAhead = inMs(1h), .isLast = true});
        const Visit visit(team, {.knowsClock = true, .liveLease = team.etcd.lease});
        QCOMPARE(visit.service(u"mail"_s).downSince, storedTime(ago(20min)));
    }

    void survivesAStepOfTheRecordersClock_data()
    {
        QTest::addColumn<qint64>("error");
        QTest::newRow("forward") << -inMs(1h);
        QTest::newRow("backward") << inMs(1h);
    }
    void survivesAStepOfTheRecordersClock()
    {
        QFETCH(qint64, error);
        const auto election = [](EpochMs time, const QString &node) {
            JournalEntry entry{.time = storedTime(time),
                               .kind = JournalEntry::Kind::Node,
                               .what = JournalEntry::What::Leads};
            entry.instance = node;
            return QList{entry};
        };
        Team team(3h - 1ms * error);
        team.join(u"mail"_s, u"m"_s);
        team.recorder.append(election(ago(150min) + error, u"etcd-1"_s));
        team.shareAt(ago(140min) + error, {.clockAhead = -error});

        // It is recorded before the step, and shared after it.
        team.end(u"mail"_s, u"m"_s);
        team.recordAt(ago(140min - 2s) + error);
        team.time = ago(140min - 4s);
        team.shareAt(ago(140min - 5s));
        team.recorder.append(election(ago(130min), u"etcd-2"_s));
        for (const auto age : {120min, 60min, 10min})
            team.shareAt(ago(age));

        Visit visit(team, {.knowsClock = true, .liveLease = team.etcd.lease});
        QVERIFY(std::abs(visit.service(u"mail"_s).lastDeparture.latest - ago(140min - 2s)) <= 5000);
        QList<EpochMs> elections;
        for (const EtcdOutages outages = joinedPast(visit.store, {source()}).outages;
             const EtcdOutage &each : outages)
            elections += each.ended;
        QCOMPARE(elections, (QList{ago(150min), ago(130min)}));
    }

    void aRegistryThatIsTooLargeCostsNoOtherItsHistory()
    {
        Team team;
        addOutage(team);
        QList<Entry> own = team.etcd.keys.values();
        for (Entry &each : own)
            each.modRevision = 1;

        const RegistryId newer(Api::V2, u"native"_s);
        const QList<Entry> large = segmentsOf(
            newer, "\211ERH" + QByteArray(7, '\0') + '\x09' + QByteArray(250'000, 'x'), 125);
        SegmentCache cache;
        cache.mirror(large + own);
        cache.add(large + own);
        QCOMPARE(cache.segments(), own);
        QCOMPARE(cache.oversized(), {newer});
        QCOMPARE(cache.mirror(large + own), QStringList());

        // These are small, but unpack to more than a reader spends.
        SharedBatch bomb{.isBaseline = true};
        bomb.state.append({.value = QByteArray(70 << 20, 'x')});
        for (qint64 sequence = 1; sequence <= 3; ++sequence)
            team.etcd.apply({.puts = encodeBatch(bomb, newer, {.sequence = sequence}).segments});
        Visit visit(team);
        QCOMPARE(visit.state(u"mail"_s), u"down"_s);
        QVERIFY(visit.store.shared().status().warning.contains(u"too large"));

        const QStringList keys = team.etcd.keys.keys();
        team.etcd.restart();
        QCOMPARE(team.shareAt(ago(1min)).warnings.filter(u"too large"_s).size(), 1);
        QVERIFY(std::ranges::all_of(
            keys, [&team](const QString &key) { return team.etcd.keys.contains(key); }));
    }

    void namesAServiceThatIsLeftOut()
    {
        Team team;
        Layout::Record secret = record(u"vault"_s, u"a"_s);
        secret.key += u";token=abcdef0123456789"_s;
        team.put(secret);
        team.join(u"web"_s, u"a"_s);
        const auto verdict = std::make_shared<const RowsUpdate>(updateOf({}, team.rows()));
        const QStringList warnings = team.shareAt(ago(1min), {.verdict = verdict}).warnings;
        QCOMPARE(warnings.size(), 1);
        QVERIFY2(warnings.first().startsWith(u"vault is not shared")
                     && !warnings.first().contains(u"abcdef"),
                 qPrintable(warnings.first()));
    }
};

QTEST_GUILESS_MAIN(TestSharedScope)

} // namespace SharedScopeTests

#include "tst_sharedscope.moc"
