// SPDX-License-Identifier: MIT
#include "base/keyvalues.h"
#include "files.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "paths.h"
#include "sharedsegments.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QDirIterator>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReleasedSegmentsTests {

/// A recorder replaces the shared history that release 1.5.0 wrote.
class TestReleasedSegments : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        // With the cluster ID that the segments name
        const QString script =
            uR"(cd "$0" && zcat "$1" >db && etcdctl snapshot restore db --data-dir etcd --name n0 )"
            "--initial-cluster n0=$2 --initial-advertise-peer-urls $2"_s;
        QCOMPARE(
            QProcess::execute(u"sh"_s, {u"-c"_s, script, m_folder.path(),
                                        sourcePath("tests/compat/1.5.0-team/etcd-snapshot.db.gz"),
                                        u"http://127.0.0.1:55309"_s}),
            0);
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
        m_released = sharedKeysIn(m_etcd);
        QCOMPARE(m_released.size(), 22);
    }

    /// At the time of the release, and with a crash after each operation.
    void losesNoEvent()
    {
        const auto eventsIn = [](const SharedSegments &etcd) {
            HistoryStore store;
            store.open({}, {});
            store.shared().update(etcd.keys.values(), {});
            const SharedStatus status = store.shared().status();
            QList<HistorySource> sources;
            for (const RegistryId each : status.registries)
                sources.append({each, layoutOf(each).prefix({})});
            QStringList lines = status.warnings();
            for (const HistorySpan span = joinedSpan(store, sources);
                 const HistoryEvent &each : span.events)
                lines += u"%1 %2 %3 %4 %5"_s.arg(each.revision)
                             .arg(int(each.kind))
                             .arg(int(each.instance->problem))
                             .arg(each.instance->url, each.when.text());
            return lines;
        };
        SharedSegments etcd;
        for (const Entry &each : std::as_const(m_released))
            etcd.keys.insert(each.key, each);
        const QStringList events = eventsIn(etcd);
        QCOMPARE(events.size(), 74);
        HistoryStore recorder;
        recorder.open({}, {});
        const auto plan = [&](SharedSegments &to) {
            return to.plan(recorder, {}, {.now = recordedUntil});
        };
        const auto restart = [](SharedSegments &to) {
            to.publisher.emplace(Publisher::Identity{}, to.keys.values());
        };
        restart(etcd);
        for (Publisher::Plan next; (next = plan(etcd)).hasMore;) {
            QList<SharedWrite> operations;
            for (const KeyRange &each : std::as_const(next.write.deletions))
                operations.append({.deletions = {each}});
            for (const Entry &each : std::as_const(next.write.puts))
                operations.append({.puts = {each}});
            for (const SharedWrite &each : std::as_const(operations)) {
                etcd.apply(each);
                QCOMPARE(eventsIn(etcd), events);
                SharedSegments successor{.keys = etcd.keys};
                restart(successor);
                successor.publish(recorder, {}, {.now = recordedUntil});
                QCOMPARE(successor.keys.size(), 22);
                QCOMPARE(outdatedIn(successor.keys.values()), 0);
                QCOMPARE(eventsIn(successor), events);
            }
        }
        QCOMPARE(outdatedIn(etcd.keys.values()), 0);
    }

    void aRecorderReplacesThem()
    {
        // A recorder deletes what is older than a week.
        const qint64 shift = QDateTime::currentMSecsSinceEpoch() - recordedUntil;
        QMap<RegistryId, QList<Entry>> byRegistry;
        for (const Entry &each : std::as_const(m_released)) {
            byRegistry[registryOfSegment(each.key)] += each;
            QVERIFY(m_etcd.remove(Api::V3, each.key));
        }
        for (const auto &[registry, segments] : keyValues(byRegistry)) {
            qint64 budget = maxSharedCost;
            for (auto batches = decodeBatches(segments, 0, budget); DecodedBatch & each : batches) {
                each.batch.shiftTimes(shift);
                const Entry moved = encodeBatch(each.batch, registry, each.place).segments.first();
                QVERIFY(RawKeys::put(m_etcd, moved.key.toUtf8(), moved.value));
            }
        }
        QCOMPARE(outdatedIn(sharedKeysIn(m_etcd)), 22);
        TeamMachine laptop(m_etcd.connectionString());
        const QStringList events = laptop.events();
        QCOMPARE(events.size(), 74);
        QVERIFY(laptop.output.contains("shelf") && !laptop.output.contains("stripped"));
        const QByteArray troubled = laptop.troubled();
        QVERIFY(troubled.contains("payment"));
        const auto answers = [&laptop] {
            laptop.run(u"status -v"_s);
            return QString::fromUtf8(laptop.printed).split(u'\n').filter(u", for everyone."_s);
        };
        const QStringList marks = answers();
        QCOMPARE(marks.filter(u"Accepted by vm"_s).size(), 4);
        COMPARE_STATUS(laptop, "dismiss legacy --undo --share", 3);
        // The cache of a visit by another address
        const QDir cache(
            laptop.home.filePath(u"XDG_CACHE_HOME/etcd-registry-browser/shared-history"_s));
        QVERIFY(cache.mkdir(u"other"_s));
        QCOMPARE(saveFile(cache.filePath(u"other/a.segment"_s), m_released.first().value),
                 QString());
        const auto cached = [&cache] {
            QList<Entry> segments;
            for (QDirIterator files(cache.path(), QDir::Files, QDirIterator::Subdirectories);
                 files.hasNext();)
                segments.append({.value = bytesInFile(files.next())});
            return segments;
        };
        QCOMPARE(outdatedIn(cached()), 23);

        QVERIFY(TeamMachine(laptop.connection).shareOnce());
        QCOMPARE(outdatedIn(sharedKeysIn(m_etcd)), 0);
        QCOMPARE(laptop.events().mid(0, 74), events);
        QVERIFY2(!laptop.output.contains("shelf") && !laptop.output.contains("token"),
                 laptop.output.constData());
        QCOMPARE(outdatedIn(cached()), 0);
        QCOMPARE(laptop.troubled().split('\n'), troubled.split('\n'));
        QCOMPARE(answers(), marks);

        // They can be taken back, and no later recorder shares them again.
        COMPARE_STATUS(laptop, "dismiss legacy --undo --share", 0);
        QVERIFY(TeamMachine(laptop.connection).shareOnce());
        QVERIFY2(laptop.troubled().contains("legacy"), laptop.printed.constData());
    }

    void allowedLabelsStay()
    {
        const auto labelsIn = [](const QString &path) {
            QStringList labels;
            for (const QJsonArray all = QJsonDocument::fromJson(bytesInFile(path)).array();
                 const auto &target : all) {
                const QVariantMap own = target[u"labels"].toObject().toVariantMap();
                for (const auto &[name, value] : keyValues(own))
                    labels += target[u"targets"][0].toString() + name + u'=' + value.toString();
            }
            return labels;
        };
        QStringList released = labelsIn(sourcePath("tests/compat/1.5.0-team/targets.json"));
        released.removeIf([](const QString &each) {
            return each.contains(u"field_metadata=") || each.contains(u"field_metadata_index")
                   || each.contains(u"field_token");
        });
        TeamMachine server(m_etcd.connectionString());
        const auto watch =
            server.command(u"watch --targets t.json --label metadata.hits --label metadata"_s);
        watch->start();
        QTRY_COMPARE(labelsIn(server.home.filePath(u"t.json"_s)), released);
        QCOMPARE(server.run(u"watch --label metadata.hits"_s), 2);
    }

private:
    static constexpr EpochMs recordedUntil = 1'799'103'600'000; ///< 2027-01-04, 23:00

    static qsizetype outdatedIn(const QList<Entry> &segments)
    {
        return std::ranges::count_if(segments, isOutdatedSegment, &Entry::value);
    }

    QTemporaryDir m_folder;
    EtcdCluster m_etcd{{.v2 = false, .arguments = {u"--data-dir"_s, m_folder.filePath(u"etcd"_s)}}};
    QList<Entry> m_released;
};

QTEST_GUILESS_MAIN(TestReleasedSegments)

} // namespace ReleasedSegmentsTests

#include "tst_releasedsegments.moc"
