// SPDX-License-Identifier: MIT
#include "await.h"
#include "demo/demosession.h"
#include "seededrandom.h"
#include "seen.h"
#include "testmain.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace DemoEffectsTests {

namespace {

constexpr int patience = 30000;

/// A demo session, and somebody else who looks at it.
struct Show
{
    explicit Show(Api api)
        : demo({.api = api})
        , readies(&demo, &DemoSession::ready)
        , failures(&demo, &DemoSession::failed)
        , notes(&demo, &DemoSession::noted)
        , rights(&demo, &DemoSession::righted)
    {}

    bool begin()
    {
        demo.start();
        if (!readies.wait(patience))
            return false;
        const QString connection = readies[0][0].toString();
        registry = std::make_unique<Registry>(*ConnectionString::parse(connection));
        seen = std::make_unique<Seen>(connection);
        if (!seen->start())
            return false;
        first = listing();
        return true;
    }

    /// Documents by keys, and whether they expire, as the store has them.
    QMap<QString, std::pair<QByteArray, bool>> listing()
    {
        QMap<QString, std::pair<QByteArray, bool>> all;
        const Result<Snapshot> listed = await(registry->list());
        if (listed) {
            for (const Instance &each : listed->instances)
                all.insert(each.key, {each.document, each.hasTtl});
        }
        return all;
    }

    /// Of this service, as a window shows them.
    QList<Instance> instances(const QString &service) const
    {
        QList<Instance> list;
        for (const auto &[key, live] : seen->now) {
            if (live.instance->nameSpace + u'/' + live.instance->service == service)
                list += *live.instance;
        }
        return list;
    }

    qsizetype with(const QString &service, const QByteArray &text) const
    {
        const QList<Instance> all = instances(service);
        return std::ranges::count_if(
            all, [&](const Instance &each) { return each.document.contains(text); });
    }

    /// Number of nodes that are so.
    qsizetype nodes(const std::function<bool(const Node &)> &are)
    {
        const Result<QList<Node>> members = await(registry->members());
        return members ? std::ranges::count_if(*members, are) : -1;
    }
    qsizetype answering()
    {
        return nodes([](const Node &node) { return node.reachable; });
    }
    QString leader()
    {
        QString name;
        nodes([&name](const Node &node) {
            if (node.leader)
                name = node.name;
            return node.leader;
        });
        return name;
    }

    DemoSession demo;
    QSignalSpy readies;
    QSignalSpy failures;
    QSignalSpy notes;
    QSignalSpy rights;
    std::unique_ptr<Registry> registry;
    std::unique_ptr<Seen> seen;
    QMap<QString, std::pair<QByteArray, bool>> first;
};

} // namespace

/// Each effect does what its sentence promises, on three real nodes, and can be taken back.
class TestDemoEffects : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<Api>("api");
        QTest::newRow("v2") << Api::V2;
        QTest::newRow("v3") << Api::V3;
    }

    void init()
    {
        QFETCH_GLOBAL(Api, api);
        std::unique_ptr<Show> &show = m_shows[api];
        if (!show) {
            show = std::make_unique<Show>(api);
            if (!show->begin() && show->failures.value(0).value(0).toString().contains("v2 API"_L1))
                QSKIP("This etcd has no v2 API");
        }
        QVERIFY(!show->first.isEmpty());
        m_show = show.get();
        m_show->seen->changes.clear();
        m_show->seen->events.clear();
        m_show->notes.clear();
        m_show->rights.clear();
    }

    void cleanup()
    {
        m_show->demo.putRight();
        QVERIFY(m_show->rights.wait(patience));
        QCOMPARE(m_show->listing(), m_show->first);
        QCOMPARE(m_show->answering(), 3);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->seen->now.size(), size_t(m_show->first.size()), patience);
        QCOMPARE(m_show->failures.count(), 0);
        m_show = nullptr;
    }

    void cleanupTestCase() { m_shows.clear(); }

    void crash()
    {
        m_show->demo.perform(u"crash"_s);
        QCOMPARE(count(u"shop/payments"_s), 3); // its TTL has to run out
        QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/payments"_s), 2, patience);
    }

    void leave()
    {
        m_show->demo.perform(u"leave"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/cart"_s), 2, patience);
    }

    void scale()
    {
        m_show->demo.perform(u"scale"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/catalog"_s), 20, patience);
    }

    void rollOut()
    {
        QVERIFY(m_show->with(u"shop/orders"_s, "\"2.15.0\"") == 0);
        m_show->demo.perform(u"roll-out"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->with(u"shop/orders"_s, "\"2.15.0\""), 4, patience);
        QCOMPARE(count(u"shop/orders"_s), 4);
    }

    void flap()
    {
        m_show->demo.perform(u"flap"_s);
        for (const int there : {2, 1, 2, 1})
            QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/recommendations"_s), there, patience);
    }

    void putBack()
    {
        m_show->demo.perform(u"put-back"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"platform/auth"_s), 2, patience);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"platform/auth"_s), 3, patience);
    }

    void fight()
    {
        m_show->demo.perform(u"fight"_s);
        for (const int theirs : {1, 0, 1})
            QTRY_COMPARE_WITH_TIMEOUT(m_show->with(u"platform/gateway"_s, "\"1.28.0\""), theirs,
                                      patience);
    }

    void zombie()
    {
        m_show->demo.perform(u"zombie"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/promotions"_s), 1, patience);
        QVERIFY(!m_show->instances(u"shop/promotions"_s)[0].hasTtl);
    }

    void broken()
    {
        m_show->demo.perform(u"broken"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(u"shop/search"_s), 3, patience);
        const QList<Instance> all = m_show->instances(u"shop/search"_s);
        QCOMPARE(std::ranges::count(all, Instance::Problem::NotAnObject, &Instance::problem), 1);
    }

    void hostile()
    {
        const auto before = m_show->seen->now.size();
        m_show->demo.perform(u"hostile"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->seen->now.size(), before + 1, patience);
        const QString name = m_show->seen->changes[0].live.instance->service;
        QVERIFY(name.contains("<img"_L1) && name.contains(QChar(0x202e)));
    }

    void nodesComeAndGo_data()
    {
        QTest::addColumn<QString>("effect");
        QTest::newRow("kill") << u"kill-node"_s;
        QTest::newRow("hang") << u"hang-node"_s;
    }

    void nodesComeAndGo()
    {
        QFETCH(QString, effect);
        const QString leader = m_show->leader();
        m_show->demo.perform(effect);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->answering(), 2, patience);
        QCOMPARE(m_show->leader(), leader);
        m_show->demo.perform(effect); // would take the majority away, which nobody asked for
        QTRY_COMPARE(m_show->notes.count(), 1);
        QTest::qWait(12000); // longer than a TTL
        m_show->demo.perform(u"restart-node"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->answering(), 3, patience);
        QVERIFY(nothingHasGone());
    }

    void leaderIsKilled()
    {
        const QString leader = m_show->leader();
        m_show->demo.perform(u"kill-leader"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!QStringList({QString(), leader}).contains(m_show->leader()),
                                 patience);
        QCOMPARE(m_show->answering(), 2);
        QTest::qWait(12000);
        QVERIFY(nothingHasGone());
    }

    void majority()
    {
        QFETCH_GLOBAL(Api, api);
        m_show->demo.perform(u"no-majority"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_show->nodes([](const Node &node) {
            return node.reachable && !node.hasLeader.value_or(true);
        }) == 1,
                                 patience);
        QTRY_VERIFY_WITH_TIMEOUT(m_show->seen->events.contains(LiveEvent::Kind::NoLeader),
                                 patience);
        QTest::qWait(12000); // longer than a TTL
        m_show->demo.perform(u"majority"_s);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->answering(), 3, patience);
        QTRY_VERIFY_WITH_TIMEOUT(m_show->seen->status.freshness == LiveStatus::Freshness::Live,
                                 patience);
        QTRY_COMPARE_WITH_TIMEOUT(m_show->listing(), m_show->first, patience);
        if (api == Api::V3) // v2 lets all expire whose time ran out meanwhile
            QVERIFY(nothingHasGone());
    }

    void full()
    {
        QFETCH_GLOBAL(Api, api);
        m_show->demo.perform(u"full"_s);
        const auto isFull = [](const Node &node) {
            return std::ranges::any_of(node.troubles, tellsNoSpace);
        };
        QTRY_VERIFY_WITH_TIMEOUT(m_show->nodes(isFull) > 0, patience);
        const Result<Registration> joined = await(m_show->registry->join({.name = u"late"_s}));
        QCOMPARE(joined.has_value(), api == Api::V2); // which has a store of its own
        if (joined)
            QVERIFY(await(m_show->registry->leave(joined->id)));
        QTest::qWait(12000);
        QVERIFY(nothingHasGone());
        m_show->demo.putRight();
        QVERIFY(m_show->rights.wait(patience));
        QCOMPARE(m_show->nodes(isFull), 0);
    }

    void compaction()
    {
        QFETCH_GLOBAL(Api, api);
        const QList<DemoEffect> effects = m_show->demo.effects();
        QCOMPARE(std::ranges::count(effects, u"compaction"_s, &DemoEffect::id), api == Api::V3);
        if (api == Api::V2)
            return;
        m_show->demo.perform(u"compaction"_s);
        QTRY_VERIFY_WITH_TIMEOUT(m_show->with(u"/legacy-billing"_s, "\"0.5\""), patience);
        QVERIFY(m_show->seen->events.contains(LiveEvent::Kind::Resynchronised));
        QTRY_COMPARE_WITH_TIMEOUT(m_show->answering(), 3, patience);
        QVERIFY(nothingHasGone());
    }

    void allAtOnce()
    {
        const QList<DemoEffect> effects = m_show->demo.effects();
        for (const DemoEffect &effect : effects)
            m_show->demo.perform(effect.id);
        QTest::qWait(3000);
    }

    /// What is held meanwhile is still there in the end.
    void anyOrder()
    {
        const QList<DemoEffect> effects = m_show->demo.effects();
        const auto held = await(m_show->registry->join({.name = u"held"_s}));
        QVERIFY(held);
        QRandomGenerator random = seededRandom();
        for (const QDeadlineTimer end(1min); !end.hasExpired();
             QTest::qWait(random.bounded(3000))) {
            const qsizetype next = random.bounded(effects.size() + 1);
            if (next < effects.size())
                m_show->demo.perform(effects[next].id);
            else
                m_show->demo.putRight();
        }
        m_show->demo.putRight();
        QVERIFY(m_show->rights.wait(patience));
        QTRY_COMPARE(m_show->listing().size(), m_show->first.size() + 1);
        QVERIFY(await(m_show->registry->leave(held->id)));
    }

private:
    qsizetype count(const QString &service) const { return m_show->instances(service).size(); }

    bool nothingHasGone() const
    {
        return std::ranges::none_of(m_show->seen->changes, [](const Change &change) {
            return isGone(change.kind) && change.live.instance->service != "late"_L1;
        });
    }

    std::map<Api, std::unique_ptr<Show>> m_shows; ///< two at once, which must not meet
    Show *m_show = nullptr;
};

QTEST_GUILESS_MAIN(TestDemoEffects)

} // namespace DemoEffectsTests

#include "tst_demoeffects.moc"
