// SPDX-License-Identifier: MIT
#include "historyrecords.h"
#include "layout/layouts.h"
#include "model/history/incidentreport.h"
#include "model/history/store/retention.h"
#include "testmain.h"
#include "volume.h"

#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HistoryNoiseTests {

using namespace HistoryRecords;

/// A Patroni cluster of one member that crashes and returns, and one whose member keeps changing.
class NoisyHistory
{
public:
    explicit NoisyHistory(const HistoryOptions &options = {})
    {
        store.open(options, {});
        store.write(
            patroni,
            Baseline{.revision = 1, .instances = {member("orders", 1, {}), member("busy", 1, {})}},
            time, GapReason::Pending);
        write({Change::Kind::Expired, member("orders", 1, {})}, 60'000);
        write({Change::Kind::Joined, member("orders", revision + 1, {}, revision + 1)}, 120'000);
        flush();
    }

    InstancePtr member(const QByteArray &cluster, qint64 modified, const QByteArray &fields,
                       qint64 created = 1) const
    {
        const Entry entry{.key = u"/service/%1/members/a"_s.arg(QString::fromLatin1(cluster)),
                          .value = '{' + fields + R"("conn_url":"postgres://)" + cluster
                                   + R"(:5432/postgres","api_url":"http://a:8008","state":")"
                                   + state + "\"}",
                          .createRevision = created,
                          .modRevision = modified,
                          .lease = 7,
                          .hasTtl = true};
        return std::make_shared<const Instance>(
            layoutOf(patroni.registry).decode(entry, Api::V3, {}));
    }

    void change(const QByteArray &field, int count)
    {
        for (int i = 0; i < count; ++i) {
            const QByteArray fields = '"' + field + "\":" + QByteArray::number(time) + ',';
            const InstancePtr before = member("busy", revision, {});
            write({Change::Kind::Changed, member("busy", revision + 1, fields)}, 100);
            if (field != "xlog_location")
                m_entries.emplaceBack(
                    JournalEntry::about(*before, JournalEntry::Kind::Changed, storedTime(time)));
            if (m_step.changes.size() == 1000)
                flush();
        }
        flush();
    }

    HistorySpan span(const HistoryQuery &query)
    {
        return store
            .read(
                [&](Database &database) { return HistoryReader(database, {patroni}).span(query); })
            .value();
    }

    PastState stateAt(const Moment &moment, PastDocuments documents)
    {
        return store
            .read([&](Database &database) {
                return HistoryReader(database, {patroni}).stateAt(moment, documents);
            })
            .value();
    }

    const HistorySource patroni{{Api::V3, u"patroni"_s}, u"/service/"_s};
    HistoryStore store;
    QByteArray state = "running";
    qint64 revision = 1;
    qint64 time = QDateTime::currentDateTime().addDays(-1).toMSecsSinceEpoch();

private:
    void write(RecordedChange change, qint64 pause)
    {
        if (m_step.changes.isEmpty())
            m_step = {.from = revision, .began = time};
        m_step.to = change.revision = ++revision;
        m_step.ended = change.time = time += pause;
        m_step.changes += change;
    }

    void flush()
    {
        if (!m_step.changes.isEmpty()
            && store.write(patroni, {std::exchange(m_step, {})}) != HistoryStore::Outcome::Written)
            qFatal("the changes were not written");
        store.append(std::exchange(m_entries, {}));
    }

    HistoryStep m_step;
    QList<JournalEntry> m_entries;
};

/// Native instances that come and go, beside one whose document changes.
class Stream
{
public:
    Stream(HistoryStore &store, HistorySource source, Baseline baseline)
        : revision(baseline.revision)
        , m_store(store)
        , m_source(std::move(source))
        , m_created(revision)
    {
        baseline.instances += instance(record(u"busy"_s, u"a"_s), revision);
        m_store.write(m_source, baseline, m_time, GapReason::Pending);
    }

    void restart(int host)
    {
        const Layout::Record web = record(u"web"_s, u"new%1"_s.arg(host));
        m_changes += joined(web, ++revision, m_time);
        m_changes += expired(web, ++revision, m_time);
    }

    /// Writes it together with the restarts before it.
    void change(qsizetype bytes)
    {
        Layout::Record busy = record(u"busy"_s, u"a"_s);
        busy.value.insert(1, "\"load\":\"" + QByteArray(bytes, 'x') + QByteArray::number(++revision)
                                 + "\",");
        m_changes += {Change::Kind::Changed, instance(busy, revision, m_created), revision, m_time};
        const HistoryStep step{.from = revision - m_changes.size(),
                               .to = revision,
                               .began = m_time,
                               .ended = ++m_time,
                               .changes = std::exchange(m_changes, {})};
        if (m_store.write(m_source, {step}) != HistoryStore::Outcome::Written)
            qFatal("the changes were not written");
    }

    qint64 revision;

private:
    HistoryStore &m_store;
    const HistorySource m_source;
    const qint64 m_created;
    qint64 m_time = QDateTime::currentMSecsSinceEpoch();
    QList<RecordedChange> m_changes;
};

constexpr auto outage = "1 instance of Patroni/orders expired on orders"_L1;

/// Changed documents never displace an incident.
class TestHistoryNoise : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void outageStaysFirst()
    {
        const int count = volume(2000, 200'000);
        const HistoryQuery query{.maxEvents = count / 10, .foldsChanges = true};
        NoisyHistory history({.folder = m_folder.filePath(u"first"_s)});
        for (const auto &[field, events] : {std::pair("xlog_location", 2), {"seen_at", 4}}) {
            history.change(field, count);
            const HistorySpan span = history.span(query);
            QCOMPARE(span.summaries.size(), 1);
            QCOMPARE(span.summaries.first().title, outage);
            QCOMPARE(span.summaries.first().lastedText(), u"2 min"_s);
            QCOMPARE(span.events.size(), events); // the field was added, and then changed
            QVERIFY(!span.hasMore && !span.isIncomplete());
            const QStringList report = markdownReport(span, u"c"_s, u"p"_s).split(u'\n');
            QVERIFY2(report.value(4) == "## Incidents"_L1 && report.value(8).contains(outage)
                         && report.size() < 30,
                     qPrintable(report.mid(0, 30).join(u'\n')));
        }
        QCOMPARE(history.span(query).events.last().repeats, count - 2);

        // `history` prints the latest changes of each weight, beside all joins and departures.
        const HistorySpan printed = history.span({.maxEvents = 100});
        QCOMPARE(printed.events.size(), 202);
        QCOMPARE(printed.events.first().kind, Change::Kind::Expired);
        QCOMPARE(printed.omittedChanges, 2 * count - 200);
    }

    void anOutageAmidNoiseIsFound()
    {
        NoisyHistory history;
        history.change("xlog_location", 500);
        history.state = "crashed";
        history.change("xlog_location", 500);
        history.state = "running";
        history.change("xlog_location", 500);
        const HistorySpan span = history.span({.maxEvents = 10, .foldsChanges = true});
        QCOMPARE(span.summaries.size(), 2);
        QCOMPARE(
            span.summaries.last().text,
            u"1 instance of Patroni/busy reported: state is crashed; Patroni/busy went down and came back after 50 s"_s);
    }

    void aPeriodThatIsCutShortIsNotCalm()
    {
        NoisyHistory history;
        const HistorySpan span = history.span({.maxEvents = 1});
        QVERIFY(std::ranges::none_of(span.summaries, &HistorySummary::isIncident)
                && span.isIncomplete());
        const QString report = markdownReport(span, {}, {});
        QVERIFY2(!report.contains("No incidents"_L1) && report.contains("too many events"_L1),
                 qPrintable(report));
    }

    void sizeLimitDeletesChangesFirst_data()
    {
        QTest::addColumn<QByteArray>("field");
        QTest::newRow("noise") << "xlog_location"_ba;
        QTest::newRow("time stamp") << "seen_at"_ba;
    }

    void sizeLimitDeletesChangesFirst()
    {
        QFETCH(QByteArray, field);
        constexpr qint64 limit = 1 << 20;
        NoisyHistory history(
            {.folder = m_folder.filePath(QString::fromLatin1(field)), .maxBytes = limit});
        const Moment before{.time = storedTime(history.time - 60'000)};
        history.change(field, volume(8000, 200'000));
        QVERIFY(history.store.read(usedBytes).value() <= limit);
        const HistorySpan span = history.span({.foldsChanges = true});
        QCOMPARE(span.summaries.value(0).title, outage);
        QCOMPARE(span.gaps.size(), 1);
        QVERIFY(span.gaps.first().text().contains("no join or departure"_L1)
                && !span.isIncomplete());

        // An older document must not pass for that of the moment, as it could be exported.
        const Moment thinned{.revision = 100};
        QVERIFY(history.stateAt(thinned, PastDocuments::Exact).instances.isEmpty());
        QCOMPARE(history.stateAt(thinned, PastDocuments::Exact).unknown.size(), 1);
        QVERIFY(history.stateAt(thinned, PastDocuments::Nearest).hasOlderDocuments);
        QCOMPARE(history.stateAt(thinned, PastDocuments::Nearest).instances.size(), 2);
        QCOMPARE(history.stateAt(before, PastDocuments::Exact).instances.size(), 1);

        // A second recorder that lags behind writes a deleted change again.
        const RecordedChange late{Change::Kind::Changed,
                                  history.member("busy", 100, R"("late":1,)"), 100};
        QCOMPARE(history.store.write(history.patroni, {{.from = 99, .to = 100, .changes = {late}}}),
                 HistoryStore::Outcome::Written);
        const PastState last =
            history.stateAt({.revision = history.revision}, PastDocuments::Exact);
        QCOMPARE(last.instances.size(), 2);
        QCOMPARE(last.instances.first().modRevision, history.revision);
    }

    /// Instances that stay, and the size of the changing documents, must not count against it.
    void outageOutlivesNoiseInAFullRegistry()
    {
        HistoryStore store;
        store.open({.folder = m_folder.filePath(u"full"_s), .maxBytes = 1 << 20}, {});
        Baseline baseline{.revision = 1};
        for (int i = 0; i < 1100; ++i)
            baseline.instances += instance(record(u"web"_s, u"h%1"_s.arg(i)), 1);
        Stream stream(store, source(), baseline);
        for (int i = 0; i < 100; ++i)
            stream.restart(i);
        for (int i = 0; i < 1000; ++i)
            stream.change(5000);
        QCOMPARE(
            std::ranges::count(spanOf(store).events, Change::Kind::Expired, &HistoryEvent::kind),
            100);
    }

    void newestThirdCanBeExportedAfterDeploys()
    {
        HistoryStore store;
        store.open({.folder = m_folder.filePath(u"deploys"_s), .maxBytes = 1 << 20}, {});
        Stream stream(store, source(), {.revision = 1});
        double smallest = 1;
        for (int deploy = 0; deploy < 1500; ++deploy) {
            for (int i = 0; i < 4; ++i)
                stream.restart(4 * deploy + i);
            stream.change(10);
            const auto feed =
                store.read([](Database &database) { return Feed::current(database, source()); });
            const qint64 first = std::max(feed->floor, feed->thinned) + 1;
            smallest = std::min(smallest, double(stream.revision - first + 1)
                                              / double(stream.revision - feed->floor));
            if (deploy % 100 < 99)
                continue;
            const qint64 third = (stream.revision - feed->floor) / 3;
            for (qint64 back = 0; back <= third; back += third / 20)
                QCOMPARE(stateOf(store, {.revision = stream.revision - back}).unknown,
                         QStringList());
        }
        qInfo("At least the newest %.0f %% could be exported", 100 * smallest);
        QVERIFY(smallest > 1.0 / 3 && smallest < 1);
    }

    void deploysSpareTheRecentEventsOfAQuietRegistry_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }

    void deploysSpareTheRecentEventsOfAQuietRegistry()
    {
        QFETCH(bool, isV2);
        const QTemporaryDir folder;
        HistoryStore store;
        store.open({.folder = folder.path(), .maxBytes = 1 << 20}, {});
        const HistorySource other{nativeLayout().id(isV2 ? Api::V2 : Api::V3), source().prefix,
                                  u"other"_s};
        const auto floorOf = [&store](const HistorySource &each) {
            return store.read([&](Database &database) { return Feed::current(database, each); })
                ->floor;
        };
        Stream busy(store, source(), {.revision = 1});
        const auto deploy = [&busy](int from, int to) {
            for (int i = from; i < to; ++i) {
                busy.restart(i);
                if (i % 50 == 49)
                    busy.change(10);
            }
        };
        deploy(0, 3000);
        Stream quiet(store, other, {.revision = busy.revision});
        quiet.restart(0);
        quiet.change(10);
        const qint64 before = floorOf(source());
        deploy(3000, 3800);
        QVERIFY(floorOf(source()) > before);
        QCOMPARE(floorOf(other), 0);
    }

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestHistoryNoise)

} // namespace HistoryNoiseTests

#include "tst_historynoise.moc"
