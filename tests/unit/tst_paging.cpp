// SPDX-License-Identifier: MIT
#include "cli/output/listtext.h"
#include "cli/output/output.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/pagecursor.h"
#include "fill.h"
#include "live/firstlisting.h"
#include "live/instanceindex.h"
#include "seededrandom.h"
#include "testmain.h"
#include "volume.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PagingTests {

/// What it costs an etcd with these keys to be listed through a PageCursor.
struct Walk
{
    QByteArrayList received;
    qint64 visited = 0;
    int requests = 0;
    qint64 receivedAhead = 0; ///< keys in pages that were announced by rangeAhead()

    Walk(const QByteArrayList &keys, const QList<KeyRange> &ranges, qint64 limit, qint64 probe = 0)
    {
        std::optional<KeyRange> ahead;
        for (PageCursor cursor(ranges); !cursor.atEnd(); ++requests) {
            const KeyRange range = cursor.range();
            const bool wasAhead = ahead && ahead->begin == range.begin && ahead->end == range.end;
            ahead = cursor.rangeAhead();
            QVERIFY(!ahead || (range.end <= ahead->begin && ahead->begin < ahead->end));
            const bool isOpen = range.end == "\0"_ba;
            QVERIFY(isOpen || range.begin <= range.end);
            const auto first = std::lower_bound(keys.begin(), keys.end(), range.begin);
            const qint64 count =
                (isOpen ? keys.end() : std::lower_bound(first, keys.end(), range.end)) - first;
            const bool isProbe = probe > 0 && requests == 0;
            const QByteArrayList page(first, first + std::min(count, isProbe ? probe : limit));
            received += page;
            visited += count;
            receivedAhead += wasAhead ? page.size() : 0;
            QVERIFY(cursor.advance({page.value(0), page.value(page.size() - 1), page.size(), count,
                                    count > page.size(), isProbe ? limit : 0}));
            QCOMPARE(cursor.received(), received.size());
        }
    }
};

QByteArrayList sortedSet(QByteArrayList keys)
{
    std::ranges::sort(keys);
    const auto end = std::unique(keys.begin(), keys.end());
    keys.resize(end - keys.begin());
    return keys;
}

/// In etcd's order, which is not ours: the names "a b" and "a.b" share the key prefix "a-b", "a-b/"
/// comes before "a/", and bytes do not sort like UTF-16. Some values are broken.
QList<Entry> trickyEntries()
{
    QMap<QByteArray, QByteArray> values;
    const QByteArrayList ends{"0", "z", "\x80", "\xff", "é", "\uff21", "\U0001f600", "é0", "~"};
    const QList<std::pair<QByteArray, QByteArray>> services{
        {"a", "a"}, {"a-b", "a b"}, {"a-b", "a.b"}, {"a/a", "a"}, {"é", "é"}, {"z", "z"}};
    int number = 0;
    for (const auto &[place, name] : services) {
        for (const QByteArray &end : ends) {
            const QByteArray id = QByteArray::number(++number);
            QByteArray document = "{'name': '" + name + "','url':'http://é:" + id + "'}";
            values["services/" + place + '/' + end + id] =
                number % 7 == 0 ? "broken"_ba : document.replace('\'', '"');
        }
    }
    QList<Entry> entries;
    for (auto each = values.cbegin(); each != values.cend(); ++each)
        entries.append({.key = GatewayJson::keyFrom(each.key()), .value = *each});
    return entries;
}

QList<Instance> decoded(const QList<Entry> &entries)
{
    return nativeLayout().decodeAll(entries, Api::V3, {});
}

LiveInstance liveOf(const QString &key, int beats)
{
    return {.instance = std::make_shared<const Instance>(Instance{.key = key}), .beats = beats};
}

class TestPaging : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void boundsTheServersWork_data()
    {
        QTest::addColumn<QByteArrayList>("keys");
        constexpr int count = 20'000;
        for (const int services : {1, 20, 5000}) {
            QByteArrayList keys;
            for (const Layout::Record &record : loadRecords(count, services))
                keys += record.key.toUtf8();
            QTest::addRow("%d services", services) << sortedSet(keys);
        }
        QByteArrayList numbered;
        for (int i = 0; i < count; ++i)
            numbered += "orders.rpc/" + QByteArray::number(7587869753155339000 + 4LL * i);
        QTest::newRow("lease IDs") << sortedSet(numbered);
    }

    /// A hundred pages that all end with the range would visit each key fifty times.
    void boundsTheServersWork()
    {
        QFETCH(QByteArrayList, keys);
        const Walk walk(keys, {rangeOf({})}, 200);
        QVERIFY(walk.received == keys);
        QVERIFY2(walk.visited <= 12 * keys.size(), QByteArray::number(walk.visited));
        QVERIFY2(walk.requests <= 250, QByteArray::number(walk.requests));
    }

    void knowsPagesInAdvance_data() { boundsTheServersWork_data(); }

    /// The longest listing has twenty pages by gRPC.
    void knowsPagesInAdvance()
    {
        QFETCH(QByteArrayList, keys);
        const Walk walk(keys, {rangeOf({})}, keys.size() / 20);
        QVERIFY(walk.received == keys);
        QVERIFY2(walk.receivedAhead >= keys.size() / 5, QByteArray::number(walk.receivedAhead));
    }

    /// Counters and hashes are extrapolated in their own bases, so only the first page counts all.
    void followsNumbersAndHashes()
    {
        for (const int services : {1, 20, 100}) {
            QByteArrayList keys;
            for (const Layout::Record &record : loadRecords(20'000, services))
                keys += record.key.toUtf8();
            keys = sortedSet(keys);
            const Walk probed(keys, {rangeOf({})}, keys.size() / 20, 32);
            QVERIFY(probed.received == keys);
            QVERIFY2(probed.visited <= keys.size() * 5 / 2, QByteArray::number(probed.visited));
            const Walk walk(keys, {rangeOf({})}, keys.size() / 20);
            QVERIFY2(walk.visited <= keys.size() * 5 / 2, QByteArray::number(walk.visited));
            QVERIFY2(walk.receivedAhead >= keys.size() * 2 / 3,
                     QByteArray::number(walk.receivedAhead));
        }
    }

    void asksOnceForAShortListing()
    {
        const QByteArrayList keys{"a", "b", "c", "d", "e", "f"};
        QCOMPARE(Walk(keys, {rangeOf({})}, 6).requests, 1);
        QCOMPARE(Walk(keys, {rangeOf({})}, 2).requests, 3);
    }

    void coversAnyKeysExactlyOnce()
    {
        QRandomGenerator random = seededRandom();
        const QByteArray alphabet = "\0\1/ab\xfe\xff"_ba;
        for (int round = 0; round < volume(50, 500); ++round) {
            QByteArrayList keys{"a"};
            for (int i = random.bounded(300); i > 0; --i) {
                QByteArray key = keys[random.bounded(keys.size())].left(random.bounded(14));
                for (int added = random.bounded(1, 6); added > 0; --added)
                    key += alphabet[random.bounded(alphabet.size())];
                keys += key;
            }
            keys = sortedSet(keys);
            const int limit = random.bounded(1, 12);
            const Walk all(keys, {rangeOf({})}, limit);
            QCOMPARE(all.received, keys);
            QCOMPARE(Walk(keys, {rangeOf({})}, limit, 2).received, keys);
            QVERIFY(all.requests <= 10 * (keys.size() / limit + 1));

            const Walk some(keys, subtracted({rangeOf({})}, rangeOf(u"a/"_s)), limit);
            keys.removeIf([](const QByteArray &key) { return key.startsWith("a/"); });
            QCOMPARE(some.received, keys);
        }
    }

    void refusesAPageThatGoesBack()
    {
        PageCursor cursor({rangeOf({})});
        const PageCursor::Page page{"a", "b", 2, 100, true};
        QVERIFY(cursor.advance(page));
        QCOMPARE(cursor.total(), 100);
        QVERIFY(!cursor.advance(page));
    }

    void printsPagesLikeTheWhole_data()
    {
        using enum Cli::Options::Output;
        QTest::addColumn<int>("output");
        QTest::addColumn<bool>("isFancy");
        for (const auto output : {Default, Names, Json, JsonLines}) {
            QTest::addRow("%d", int(output)) << int(output) << false;
            QTest::addRow("%d, verbose, in colour and for shells", int(output))
                << int(output) << true;
        }
    }

    void printsPagesLikeTheWhole()
    {
        QFETCH(int, output);
        QFETCH(bool, isFancy);
        Cli::Options options;
        options.output = Cli::Options::Output(output);
        options.verbose = options.color = options.forShells = isFancy;
        QList<Entry> large;
        for (const Layout::Record &record : loadRecords(1500, 2))
            large.append({.key = record.key, .value = record.value});
        std::ranges::sort(large, {}, &Entry::key);

        for (const QList<Entry> &entries : {trickyEntries(), large, QList<Entry>()}) {
            QList<Instance> sound = decoded(entries);
            const qsizetype broken = sound.removeIf([](const Instance &each) {
                return each.problem == Instance::Problem::NotAnObject;
            });
            for (const qsizetype size : {1, 2, 3, 5, 11, 1000}) {
                Cli::ListText text(options, true);
                text.add(decoded(trickyEntries())); // of a listing that then begins again
                text.clear();
                for (qsizetype at = 0; at < entries.size(); at += size)
                    text.add(decoded(entries.mid(at, size)));
                QByteArray written;
                text.writeTo([&](const QByteArray &part) {
                    written += part;
                    return true;
                });
                QCOMPARE(written, Cli::text(sound, options, Cli::Options::Output::Names));
                QCOMPARE(text.broken().size(), broken);
                QCOMPARE(text.keys().size(), entries.size());
            }
        }
    }

    void decodesPagesLikeTheWhole()
    {
        const QList<Entry> entries = trickyEntries();
        FirstListing first(nativeLayout(), Api::V3);
        first.read({.entries = {{.key = u"services/void/1"_s}}}, 1);
        first.restart();
        for (qsizetype at = 0; at < entries.size(); at += 4)
            first.read({.entries = entries.mid(at, 4)}, entries.size());
        QList<Instance> instances;
        for (const PackedLiveInstance &live : first.takeInstances())
            instances += *live.instance;
        QVERIFY(instances == decoded(entries));
    }

    void indexesLikeAHash()
    {
        QRandomGenerator random = seededRandom();
        for (const int keys : {1, 5, 40, 700}) {
            QList<PackedLiveInstance> listed;
            QHash<QString, int> expected;
            for (int i = 0; i < keys; ++i) { // with duplicates
                listed += liveOf(QString::number(random.bounded(keys)), i);
                expected[listed.last().instance->key()] = i;
            }
            InstanceIndex index(listed);
            for (int step = 0; step < 20'000; ++step) {
                const QString key = QString::number(random.bounded(3 * keys));
                const PackedLiveInstance *found = index.find(key);
                QCOMPARE(found ? found->beats : -1, expected.value(key, -1));
                if (found)
                    QCOMPARE(index.take(key).beats, expected.take(key));
                else
                    index.insert(liveOf(key, expected[key] = step));
                QCOMPARE(index.size(), expected.size());
            }
            for (const PackedLiveInstance &live : std::as_const(index))
                QCOMPARE(live.beats, expected.value(live.instance->key(), -1));
        }
    }
};

QTEST_GUILESS_MAIN(TestPaging)

} // namespace PagingTests

#include "tst_paging.moc"
