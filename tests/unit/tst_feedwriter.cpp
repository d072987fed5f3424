// SPDX-License-Identifier: MIT
#include "historyrecords.h"
#include "seededrandom.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace FeedWriterTests {

using namespace HistoryRecords;
using Instances = QMap<QString, PackedInstancePtr>;

constexpr qint64 someTime = 1'000'000;

/// Every revision of a v3 store, and what sessions would write about them.
class ModelStore
{
public:
    qint64 lastRevision() const { return m_states.size() - 1; }

    void put(const Layout::Record &record)
    {
        Instances next = m_states.constLast();
        const PackedInstancePtr before = next.value(record.key);
        next[record.key] = instance(record, m_states.size(), before ? before->createRevision : 0);
        m_states.append(next);
    }

    void remove(const QString &key)
    {
        Instances next = m_states.constLast();
        next.remove(key);
        m_states.append(next);
    }

    Instances at(qint64 revision, const HistorySource &source) const
    {
        Instances instances = m_states.at(revision);
        instances.removeIf(
            [&](Instances::iterator each) { return !each.key().startsWith(source.prefix); });
        return instances;
    }

    HistoryStep listing(const HistorySource &source, qint64 from, qint64 to) const
    {
        return {.from = from,
                .to = to,
                .isListing = true,
                .ended = someTime,
                .changes = difference(source, from, to)};
    }

    HistoryStep replay(const HistorySource &source, qint64 from, qint64 to) const
    {
        HistoryStep step{.from = from, .to = to};
        for (qint64 revision = from; revision < to; ++revision)
            step.changes += difference(source, revision, revision + 1);
        return step;
    }

private:
    QList<RecordedChange> difference(const HistorySource &source, qint64 from, qint64 to) const
    {
        QList<RecordedChange> changes;
        Instances before = at(from, source);
        for (const Instances after = at(to, source); const PackedInstancePtr &each : after) {
            if (before.take(each->key()) != each)
                changes.append({Change::Kind::Changed, each, each->modRevision});
        }
        for (const PackedInstancePtr &each : std::as_const(before))
            changes.append({Change::Kind::Gone, each, to});
        return changes;
    }

    QList<Instances> m_states{{}, {}}; ///< by revision; 1 is the empty store
};

/// The first covered revision at which the history differs from the model; 0: none.
qint64 firstWrongRevision(HistoryStore &store, const ModelStore &model, const HistorySource &source)
{
    const auto find = [&](Database &database) -> qint64 {
        const HistoryReader reader(database, {source});
        for (qint64 revision = 1; revision <= model.lastRevision(); ++revision) {
            const PastState state = reader.stateAt({.revision = revision});
            const Instances expected = model.at(revision, source);
            const auto isExpected = [&](const Instance &each) {
                const PackedInstancePtr known = expected.value(each.key);
                return known && known->modRevision == each.modRevision;
            };
            if (state.unknown.isEmpty()
                && (state.instances.size() != expected.size()
                    || !std::ranges::all_of(state.instances, isExpected)))
                return revision;
        }
        return reader.feeds().size() > 1 ? -1 : 0; // nothing was restored
    };
    return store.read(find).value();
}

/// Sessions, replays and namespaces write in any order, and may stop at any point.
class TestFeedWriter : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// To a listing, a document that has changed and changed back looks like a renewal.
    void replaysAChangeThatWasReverted()
    {
        ModelStore model;
        for (const char *version : {"v1", "v2", "v1"})
            model.put(record(u"web"_s, u"a"_s, version));
        model.put(record(u"db"_s, u"b"_s));
        HistoryStore store;
        store.open({}, {});
        store.write(source(), Baseline{2, model.at(2, source()).values()}, someTime,
                    GapReason::Pending);
        store.write(source(), {model.listing(source(), 2, 5), model.replay(source(), 2, 5)});
        QCOMPARE(firstWrongRevision(store, model, source()), 0);
        QList<qint64> revisions;
        for (const HistorySpan span = spanOf(store); const HistoryEvent &event : span.events)
            revisions += event.revision;
        QCOMPARE(revisions, (QList<qint64>{3, 4, 5}));
    }

    void equalsTheStoreAfterWritesInAnyOrder()
    {
        QRandomGenerator random = seededRandom();
        const std::array sources{source(), source(u"shop"_s)};
        for (int round = 0; round < 300; ++round) {
            const ModelStore model = randomModel(random);
            HistoryStore store;
            store.open({}, {});
            QStringList log;
            for (int write = 0; write < 10; ++write) {
                log += writeSomething(store, model, sources.at(random.bounded(2U)), random);
                for (const HistorySource &each : sources) {
                    const qint64 wrong = firstWrongRevision(store, model, each);
                    QVERIFY2(wrong == 0,
                             qPrintable(u"%1 is wrong at revision %2 after: %3"_s.arg(
                                 each.prefix, QString::number(wrong), log.join(u", "_s))));
                }
            }
        }
    }

private:
    static ModelStore randomModel(QRandomGenerator &random)
    {
        ModelStore model;
        while (model.lastRevision() < 14) {
            const QByteArray version = QByteArray::number(random.bounded(2));
            const Layout::Record some =
                record(u"web"_s, u"a"_s, version, random.bounded(2) == 0 ? u"shop"_s : QString());
            if (random.bounded(3) == 0)
                model.remove(some.key);
            else
                model.put(some);
        }
        return model;
    }

    /// Returns a description of the write.
    static QString writeSomething(HistoryStore &store, const ModelStore &model,
                                  const HistorySource &source, QRandomGenerator &random)
    {
        const auto current = [&](Database &database) { return Feed::current(database, source); };
        const QList<CoveredSpan> spans = store.read(current).value().spans;
        const qint64 last = model.lastRevision();
        const qint64 from = spans.isEmpty() ? last : spans.at(random.bounded(spans.size())).last;
        if (from == last || random.bounded(3) == 0) {
            const qint64 revision = 1 + random.bounded(last);
            store.write(source, Baseline{revision, model.at(revision, source).values()}, someTime,
                        GapReason::Pending);
            return u"%1 baseline %2"_s.arg(source.prefix).arg(revision);
        }
        const qint64 to = from + 1 + random.bounded(last - from);
        const bool isListing = random.bounded(2) == 0;
        store.write(source,
                    {isListing ? model.listing(source, from, to) : model.replay(source, from, to)});
        return u"%1 %2 %3-%4"_s.arg(source.prefix, isListing ? u"listing"_s : u"replay"_s)
            .arg(from)
            .arg(to);
    }
};

QTEST_GUILESS_MAIN(TestFeedWriter)

} // namespace FeedWriterTests

#include "tst_feedwriter.moc"
