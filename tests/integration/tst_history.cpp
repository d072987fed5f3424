// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "await.h"
#include "fill.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "live/livecluster.h"
#include "model/history/history.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QSemaphore>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HistoryTests {

using HistoryRecords::record;
using KeyValues = QMap<QString, QByteArray>;

/// A session with the history and the stored services of a window.
struct Recording : Session
{
    Recording(const QString &connection, const QTemporaryDir &home)
        : Session(*ConnectionString::parse(connection))
    {
        storeServicesIn(home.filePath(u"services"_s), ServiceFile::Access::ReadWrite);
        history().setOptions({home.filePath(u"history"_s)});
        start();
    }

    bool settle()
    {
        return eventually([this] {
            return isComplete() && freshness() == Freshness::Live && history().isSettled();
        });
    }

    HistorySpan span() { return await(history().span({})).value(); }

    QStringList events()
    {
        QStringList texts;
        for (const HistorySpan all = span(); const HistoryEvent &event : all.events)
            texts += eventText(event);
        return texts;
    }

    QList<GapReason> gaps()
    {
        QList<GapReason> reasons;
        for (const HistorySpan all = span(); const HistoryGap &gap : all.gaps)
            reasons += gap.revisions.reason;
        return reasons;
    }

    qsizetype downServices() const
    {
        return std::ranges::count(services(), ServiceState::Down, releasedStateOf);
    }
};

bool put(EtcdCluster &etcd, const Layout::Record &record, Api api = Api::V3)
{
    return etcd.put(api, record.key, record.value);
}

KeyValues keysAt(EtcdCluster &etcd, qint64 revision)
{
    const QJsonObject request{{u"key"_s, RawKeys::encoded("services/")},
                              {u"range_end"_s, RawKeys::encoded("services0")},
                              {u"revision"_s, QString::number(revision)}};
    const QJsonArray found = etcd.post(u"/v3/kv/range"_s, request).json().value(u"kvs").toArray();
    KeyValues keys;
    for (const auto &each : found) {
        const auto decoded = [&each](QStringView name) {
            return QByteArray::fromBase64(each[name].toString().toLatin1());
        };
        keys.insert(QString::fromUtf8(decoded(u"key")),
                    each[u"mod_revision"].toString().toLatin1() + decoded(u"value"));
    }
    return keys;
}

KeyValues keysOf(const PastState &state)
{
    KeyValues keys;
    for (const Instance &each : state.instances)
        keys.insert(each.key, QByteArray::number(each.modRevision) + each.document);
    return keys;
}

/// Recording and backfill against real etcd.
class TestHistory : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void showsWhatHappenedWhileClosed()
    {
        ReferenceCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        EtcdCluster &etcd = cluster.etcd();
        for (int i = 0; i < 3; ++i)
            QVERIFY(put(etcd, record(u"checkout"_s, u"old%1"_s.arg(i), "v1.41.3")));
        const QTemporaryDir known;
        QVERIFY(Recording(cluster.connectionString(), known).settle());

        QSet<QByteArray> documents;
        for (qsizetype i = 0; i < cluster.instances().size(); ++i) {
            if (const auto &each = cluster.instances().at(i);
                each.layout == "kratos"_L1 && each.service == "payment"_L1) {
                documents += each.value;
                QVERIFY(cluster.stopInstance(i));
            }
        }
        for (int i = 0; i < 3; ++i) {
            QVERIFY(put(etcd, record(u"checkout"_s, u"new%1"_s.arg(i), "v1.42.0")));
            QVERIFY(etcd.remove(Api::V3, record(u"checkout"_s, u"old%1"_s.arg(i)).key));
        }

        const QTemporaryDir empty;
        for (const QTemporaryDir *home : {&known, &empty}) {
            Recording session(cluster.connectionString(), *home);
            QVERIFY(session.settle());
            QTRY_COMPARE(session.downServices(), 1);
            const ServiceCounts down =
                *std::ranges::find(session.services(), ServiceState::Down, releasedStateOf);
            QSet<QByteArray> last;
            for (const Lifetime &each : down.missing)
                last += each.instance->document();
            QCOMPARE(last, documents);
            QVERIFY(down.wentDown && down.wentDown->earliest.isValid() == (home == &known));
            QCOMPARE(shortageText(down), u"Gone, was 10"_s);

            const HistorySpan span = session.span();
            QCOMPARE(std::ranges::count_if(span.summaries, &HistorySummary::isIncident), 1);
            const QList<HistorySummary> latest = span.summaries.last(2);
            QCOMPARE(latest[0].text,
                     u"10 instances of Kratos/payment left or expired on 127.0.0.1; "
                     "Kratos/payment went down"_s);
            QCOMPARE(latest[1].text, u"checkout went from v1.41.3 to v1.42.0, on 3 instances"_s);
            QVERIFY(span.gaps.isEmpty() && !span.events.last().when.isExact());
            session.health().answer({down.id()});
        }
        Recording again(cluster.connectionString(), known);
        QVERIFY(again.settle());
        QTRY_VERIFY(again.knowsPast());
        QCOMPARE(again.downServices(), 0);
    }

    void answersIfARegistryIsHiddenMeanwhile()
    {
        ReferenceCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        const QTemporaryDir home;
        Recording session(cluster.connectionString(), home);
        QVERIFY(session.settle());
        // go-zero has no root, so its keys are searched before they are listed.
        const QList<RegistryId> shown = session.registries().shown();
        const auto rootless = std::ranges::find(shown, u"go-zero"_s, &RegistryId::layout);
        QVERIFY(rootless != shown.end());

        QSemaphore queued; // the live thread gets both requests at once
        QMetaObject::invokeMethod(&session.live(), [&queued] { queued.acquire(); });
        const auto state = session.history().stateAt({.revision = 10});
        session.registries().setShown(*rootless, false);
        queued.release();
        QTRY_VERIFY(state.isFinished());
        QVERIFY(!state.isCanceled());
        QVERIFY(state.result() && !state.result()->known.contains(*rootless));
    }

    void marksGaps_data()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("gRPC") << "?api=v3";
        QTest::newRow("gateway") << "?api=v3&wire=gateway";
    }

    void marksGaps()
    {
        QFETCH(QString, options);
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QTemporaryDir home;
        const QString connection = etcd.connectionString(options);
        QVERIFY(put(etcd, record(u"web"_s, u"a"_s)));
        QVERIFY(Recording(connection, home).settle());

        QVERIFY(etcd.remove(Api::V3, record(u"web"_s, u"a"_s).key)
                && put(etcd, record(u"db"_s, u"b"_s)) && RawKeys::compact(etcd));
        QVERIFY(put(etcd, record(u"db"_s, u"c"_s))
                && etcd.remove(Api::V3, record(u"db"_s, u"c"_s).key));
        QStringList events{u"a:80 joined with version v1"_s, u"a:80 left or expired"_s,
                           u"b:80 joined with version v1"_s, u"c:80 joined with version v1"_s,
                           u"c:80 left or expired"_s};
        {
            Recording session(connection, home);
            QVERIFY(session.settle());
            QCOMPARE(session.gaps(), QList{GapReason::Compacted});
            QCOMPARE(session.events(), events);
            QTRY_COMPARE(session.downServices(), 1);
            QCOMPARE(await(session.history().stateAt({.revision = 3}))->unknown.size(), 1);
            QCOMPARE(await(session.history().stateAt({.revision = 2}))->instances.size(), 1);
            QVERIFY(std::ranges::any_of(await(session.history().timeline({}))->columns,
                                        &Timeline::Column::hasGap));
        }

        // It has the same ID, and passes our last revision with other events.
        etcd.wipe(0, u"new"_s);
        QVERIFY(etcd.restart(0));
        for (int i = 0; i < 7; ++i) {
            QVERIFY(put(etcd, record(u"mail"_s, u"m%1"_s.arg(i))));
            events += u"m%1:80 joined with version v1"_s.arg(i);
        }
        Recording session(connection, home);
        QVERIFY(session.settle());
        QCOMPARE(session.gaps(), (QList{GapReason::Compacted, GapReason::Restored}));
        QCOMPARE(session.events(), events);
    }

    void v2HasOnlyTheNetEffectOfAGap()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Api api = etcd.api();
        const QTemporaryDir home;
        QVERIFY(put(etcd, record(u"web"_s, u"a"_s), api));
        {
            Recording session(etcd.connectionString(), home);
            QVERIFY(session.settle());
            for (const QByteArray &version : {"v1"_ba, "v1"_ba, "v2"_ba})
                QVERIFY(put(etcd, record(u"db"_s, u"b"_s, version), api));
            QTRY_VERIFY(session.events().endsWith(u"b:80 changed: version \"v1\" → \"v2\""_s));
            QVERIFY(session.span().events.constLast().when.isExact());
        }
        QVERIFY(etcd.remove(api, record(u"web"_s, u"a"_s).key)
                && put(etcd, record(u"db"_s, u"b"_s, "v2"), api));
        Recording session(etcd.connectionString(), home);
        QVERIFY(session.settle());
        const QStringList events = session.events();
        QCOMPARE(events.last(3), (QStringList{u"b:80 joined with version v1"_s,
                                              u"b:80 changed: version \"v1\" → \"v2\""_s,
                                              u"a:80 left or expired"_s}));
        QCOMPARE(session.gaps().contains(GapReason::NotReplayable), api == Api::V2);
        QTRY_COMPARE(session.downServices(), 1);
    }

    void replaysManyRevisions()
    {
        constexpr int count = 4500;
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(fill(*ConnectionString::parse(etcd.connectionString()), Api::V3, loadRecords(count),
                     0, 1));
        const QTemporaryDir home;
        Recording session(etcd.connectionString(), home);
        QVERIFY(session.settle());
        const HistorySpan span = session.span();
        QCOMPARE(span.events.size(), count);
        QVERIFY(span.gaps.isEmpty() && span.events.last().revision == count + 1);
    }

    void equalsEtcdAtEveryCoveredRevision()
    {
        QRandomGenerator random = seededRandom();
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QTemporaryDir home;
        std::array<std::unique_ptr<Recording>, 2> sessions;
        std::map<qint64, KeyValues> truth{{1, {}}};
        qint64 compacted = 1;
        for (int step = 0; step < 400; ++step) {
            const Layout::Record some =
                record(u"s%1"_s.arg(random.bounded(3)), u"h%1"_s.arg(random.bounded(4)),
                       QByteArray::number(random.bounded(3)),
                       random.bounded(2) == 0 ? u"shop"_s : QString());
            const int dice = random.bounded(400);
            auto &session = sessions.at(random.bounded(2U));
            if (dice < 200) {
                QVERIFY(put(etcd, some));
            } else if (dice < 320) {
                etcd.remove(Api::V3, some.key);
            } else if (dice < 330) {
                etcd.post(u"/v3/kv/deleterange"_s,
                          {{u"key"_s, RawKeys::encoded("services/s1/")},
                           {u"range_end"_s, RawKeys::encoded("services/s3")}});
            } else if (dice < 350) {
                QVERIFY(etcd.put(Api::V3, u"unrelated"_s, "x"));
            } else if (dice < 375) {
                session.reset(session ? nullptr
                                      : new Recording(
                                          etcd.connectionString(dice % 3 == 0   ? u"/shop"_s
                                                                : dice % 3 == 1 ? u"?wire=gateway"_s
                                                                                : QString()),
                                          home));
                QVERIFY(!session || dice % 2 == 0 || session->settle());
            } else if (dice < 392 && session) {
                session->refresh();
            } else if (dice >= 392 && dice < 397 && RawKeys::compact(etcd)) {
                compacted = truth.rbegin()->first;
            } else if (dice >= 397) {
                QVERIFY(etcd.kill(0) && etcd.restart(0));
            }
            const qint64 revision = RawKeys::revision(etcd);
            truth[revision] = keysAt(etcd, revision);
        }
        sessions = {};
        Recording last(etcd.connectionString(), home);
        QVERIFY(last.settle());
        QVERIFY(!last.gaps().contains(GapReason::Restored));
        for (const auto &[revision, keys] : truth) {
            const PastState state =
                await(last.history().stateAt({.revision = revision, .era = 1})).value();
            QVERIFY2(revision < compacted || state.unknown.isEmpty(),
                     qPrintable(state.unknown.join(u' ')));
            QVERIFY2(!state.unknown.isEmpty()
                         || (keysOf(state) == keys && state.instances.size() == keys.size()),
                     QByteArray::number(revision));
        }
        QSet<std::pair<qint64, QString>> events;
        for (const HistorySpan span = last.span(); const HistoryEvent &event : span.events) {
            QVERIFY(!events.contains({event.revision, event.instance->key}));
            events.insert({event.revision, event.instance->key});
        }
    }
};

QTEST_GUILESS_MAIN(TestHistory)

} // namespace HistoryTests

#include "tst_history.moc"
