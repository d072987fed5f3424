// SPDX-License-Identifier: MIT
#include "historyrecords.h"
#include "layout/layouts.h"
#include "model/history/incidentreport.h"
#include "model/history/retention.h"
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

constexpr auto outage = "1 instance of Patroni/orders expired"_L1;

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
            u"1 instance of Patroni/busy went out of traffic; Patroni/busy went down and came back after 50 s"_s);
    }

    void aPeriodThatIsCutShortIsNotCalm()
    {
        NoisyHistory history;
        const HistorySpan span = history.span({.maxEvents = 1});
        QVERIFY(span.summaries.isEmpty() && span.isIncomplete());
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
        history.change(field, 8000);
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

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestHistoryNoise)

} // namespace HistoryNoiseTests

#include "tst_historynoise.moc"
