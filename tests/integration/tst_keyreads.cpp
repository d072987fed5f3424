// SPDX-License-Identifier: MIT
#include "etcd/gatewayjson.h"
#include "fill.h"
#include "keysfixture.h"
#include "model/keys/keyhistory.h"
#include "model/keys/keysearch.h"
#include "model/keys/keytext.h"
#include "model/keys/keytreemodel.h"
#include "model/keys/leasemodel.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeyReadsTests {

/// The tree, the search, revisions and the lease list, against real etcd.
class TestKeyReads : public KeysTest
{
    Q_OBJECT
private Q_SLOTS:
    void cleanup()
    {
        close();
        m_etcd.reset();
    }
    void treeShowsLevelsAndFollowsARefresh_data() { wires(); }
    void treeShowsLevelsAndFollowsARefresh();
    void treeLoadsOnlyWhatIsAskedFor_data() { wires(); }
    void treeLoadsOnlyWhatIsAskedFor();
    void pagesStayAtOneRevisionUntilItIsCompacted_data() { wiresV3(); }
    void pagesStayAtOneRevisionUntilItIsCompacted();
    void largeRangesLoseNoKey();
    void binaryKeysKeepTheirBytes_data() { wiresV3(); }
    void binaryKeysKeepTheirBytes();
    void searchFindsKeysAndValuesAndCanBeCancelled_data() { wires(); }
    void searchFindsKeysAndValuesAndCanBeCancelled();
    void historyStepsBackUntilCompaction_data() { wiresV3(); }
    void historyStepsBackUntilCompaction();
    void restrictedUserSeesWhatItMayRead_data() { wires(); }
    void restrictedUserSeesWhatItMayRead();
    void treeIsReadWithoutALeader();
    void leasesAreSortedAndSearchable_data() { wiresV3(); }
    void leasesAreSortedAndSearchable();
    void restrictedUserSeesTheLeasesOfItsKeys();
    void referenceCluster();

private:
    bool fillKeys(Api api, const QString &pattern, int count, int perGroup = 1) const;
};

static QStringList shownNames(const KeyTreeModel &tree, const QModelIndex &parent)
{
    QStringList names;
    for (int row = 0; row < tree.rowCount(parent); ++row)
        names += tree.index(row, 0, parent).data().toString();
    return names;
}

/// Expands the directory, and waits for all of its rows or the first hundred.
static QStringList namesIn(KeyTreeModel &tree, const QPersistentModelIndex &parent = {})
{
    tree.fetchMore(parent);
    const bool isLoaded = eventually([&] {
        const QStringList names = shownNames(tree, parent);
        return names.size() > 100 || (!names.isEmpty() && !names.endsWith("Loading..."_L1));
    });
    return isLoaded ? shownNames(tree, parent) : QStringList{u"still loading"_s};
}

static QStringList allNamesIn(KeyTreeModel &tree, const QPersistentModelIndex &parent = {})
{
    const bool isLoaded = eventually([&] {
        const QStringList names = namesIn(tree, parent);
        const bool hasMore = names.endsWith("Loading..."_L1);
        if (hasMore)
            tree.loadMore(tree.index(int(names.size()) - 1, 0, parent));
        return !hasMore;
    });
    return isLoaded ? shownNames(tree, parent) : QStringList{u"still loading"_s};
}

/// The directory's number in the Count column; -1: it is empty.
static qint64 countOf(const QModelIndex &directory)
{
    const QString text = directory.siblingAtColumn(KeyTreeModel::Count).data().toString();
    return text.isEmpty() ? -1 : QLocale().toLongLong(text);
}

static QStringList keysOf(const KeyListModel &list)
{
    QStringList keys;
    for (const KeyListModel::Item &item : list.items())
        keys += item.key;
    return keys;
}

/// `pattern` has the number of the group as %1, and that of the key as %2.
bool TestKeyReads::fillKeys(Api api, const QString &pattern, int count, int perGroup) const
{
    QList<Layout::Record> records;
    for (int i = 0; i < count; ++i)
        records.append({pattern.arg(i / perGroup, 3, 10, '0'_L1).arg(i, 5, 10, '0'_L1), "x"});
    return fill(*ConnectionString::parse(m_etcd->connectionString()), api, records);
}

void TestKeyReads::treeShowsLevelsAndFollowsARefresh()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd());
    for (const QString &key :
         {u"app/a"_s, u"app/db/host"_s, u"app/db/port"_s, u"app/z"_s, u"app-2"_s, u"zone/x"_s})
        QVERIFY(m_etcd->put(api, key, "1"));
    QVERIFY(openRow());
    KeyTreeModel tree(*m_keys);
    tree.open(api);
    QCOMPARE(namesIn(tree), (QStringList{u"app-2"_s, u"app/"_s, u"zone/"_s}));
    const QPersistentModelIndex app = tree.index(1, 0);
    QTRY_COMPARE(countOf(app), api == Api::V3 ? 4 : -1);
    QCOMPARE(tree.rowCount(app), 0);
    QCOMPARE(namesIn(tree, app), (QStringList{u"a"_s, u"db/"_s, u"z"_s}));
    const QPersistentModelIndex db = tree.index(1, 0, app);
    QCOMPARE(namesIn(tree, db), (QStringList{u"host"_s, u"port"_s}));
    const QPersistentModelIndex port = tree.index(1, 0, db);

    QAbstractItemModelTester tester(&tree);
    tester.setUseFetchMore(false); // it would fetch in the middle of an insertion
    QVERIFY(m_etcd->remove(api, u"app/a"_s) && m_etcd->remove(api, u"app/z"_s));
    QVERIFY(m_etcd->put(api, u"app/db/name"_s, "1") && m_etcd->put(api, u"a"_s, "1"));
    tree.refresh();
    QTRY_COMPARE(namesIn(tree, app), QStringList{u"db/"_s});
    QTRY_COMPARE(namesIn(tree, db), (QStringList{u"host"_s, u"name"_s, u"port"_s}));
    QCOMPARE(tree.key(port), u"app/db/port"_s);
    QTRY_COMPARE(app.row(), 2);

    tree.open(api, u"app/db/p"_s);
    QCOMPARE(namesIn(tree, tree.index(0, 0)), QStringList{u"port"_s});
    tree.open(api, u"nothing/"_s);
    QCOMPARE(namesIn(tree, tree.index(0, 0)), QStringList{u"No keys"_s});
}

void TestKeyReads::treeLoadsOnlyWhatIsAskedFor()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd());
    QVERIFY(fillKeys(api, u"flat/%1-%2"_s, 1100, 1100) && m_etcd->put(api, u"last"_s, "1"));
    QVERIFY(openRow());
    KeyTreeModel tree(*m_keys);
    tree.open(api);
    QCOMPARE(namesIn(tree), (QStringList{u"flat/"_s, u"last"_s}));
    const QModelIndex flat = tree.index(0, 0);
    QTRY_COMPARE(countOf(flat), api == Api::V3 ? 1100 : -1);
    QCOMPARE(namesIn(tree, flat).size(), 501);
    QCOMPARE(tree.kind(tree.index(500, 0, flat)), KeyTreeModel::Kind::Placeholder);
    const QStringList all = allNamesIn(tree, flat);
    QCOMPARE(all.size(), 1100);
    QCOMPARE(all.last(), u"000-01099"_s);
    tree.release(flat);
    QCOMPARE(tree.rowCount(flat), 0);
}

void TestKeyReads::pagesStayAtOneRevisionUntilItIsCompacted()
{
    QVERIFY(startEtcd());
    QVERIFY(fillKeys(Api::V3, u"k%1-%2"_s, 1200, 1200));
    QVERIFY(openRow());
    const auto pager = m_keys->v3().list({}, KeyPager::Mode::Children);
    QCOMPARE(await(pager->next())->items.size(), 500);
    QVERIFY(m_etcd->remove(Api::V3, u"k000-00500"_s));
    QCOMPARE(await(pager->next())->items.first().entry.key, u"k000-00500"_s);
    QVERIFY(m_etcd->remove(Api::V3, u"k000-01000"_s) && RawKeys::compact(*m_etcd));
    const Result<KeyPage> last = await(pager->next());
    QVERIFY(last && last->isLast);
    QCOMPARE(last->items.first().entry.key, u"k000-01001"_s);
}

/// From 50,000 keys on, the pager splits its range.
void TestKeyReads::largeRangesLoseNoKey()
{
    constexpr int count = 56'000;
    QVERIFY(startEtcd());
    QVERIFY(fillKeys(Api::V3, u"group-%1/%2"_s, count, 700));
    QVERIFY(open(m_etcd->connectionString(u"/none?api=v3"_s)));
    KeyTreeModel tree(*m_keys);
    tree.open(Api::V3);
    QCOMPARE(allNamesIn(tree).size(), count / 700);
    for (int row = 0; row < tree.rowCount(); ++row)
        QTRY_COMPARE(countOf(tree.index(row, 0)), 700);
    KeySearch search(*m_keys);
    search.start(Api::V3, u"group"_s, false);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(search.searched(), count);
    QCOMPARE(search.matches().rowCount(), KeySearch::maxListed);
    QVERIFY(search.summary().startsWith(QLocale().toString(count) + " matches"_L1));
}

void TestKeyReads::binaryKeysKeepTheirBytes()
{
    QVERIFY(startEtcd());
    const QByteArrayList keys{"\0\1"_ba,          "/",        "a\\b\n",
                              "\xef\xbb\xbfmark", "\xff\xff", "\xff\xff\xff"};
    for (const QByteArray &key : keys)
        QVERIFY(RawKeys::put(*m_etcd, key, key));
    QVERIFY(openRow());
    KeyTreeModel tree(*m_keys);
    tree.open(Api::V3);
    const QStringList names = namesIn(tree);
    QCOMPARE(names,
             (QStringList{uR"(\x00\x01)"_s, u"/"_s, uR"(a\\b\x0a)"_s, uR"(\xef\xbb\xbfmark)"_s,
                          uR"(\xff\xff)"_s, uR"(\xff\xff\xff)"_s}));
    for (int row = 0; row < keys.size(); ++row) {
        QCOMPARE(keyFromText(names[row]), tree.key(tree.index(row, 0)));
        QCOMPARE(read(Api::V3, tree.key(tree.index(row, 0))).value, keys[row]);
    }
    QCOMPARE(await(m_keys->v3().count(*keyFromText(uR"(\xff)"_s))).value(), 2);
    KeySearch search(*m_keys);
    search.start(Api::V3, uR"(\xff\xff\xff)"_s, false);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(keysOf(search.matches()), QStringList{GatewayJson::keyFrom(keys.last())});
}

void TestKeyReads::searchFindsKeysAndValuesAndCanBeCancelled()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd());
    QVERIFY(fillKeys(api, u"data/%1/%2"_s, 600, 100));
    QVERIFY(m_etcd->put(api, u"z/deep/Needle"_s, "1") && m_etcd->put(api, u"z/hay"_s, "a NEEDLE"));
    QVERIFY(openRow());
    KeySearch search(*m_keys);
    search.start(api, u"needle"_s, false);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(keysOf(search.matches()), QStringList{u"z/deep/Needle"_s});
    QCOMPARE(search.summary(), u"1 match · 602 keys searched"_s);
    search.start(api, u"needle"_s, true);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(keysOf(search.matches()), (QStringList{u"z/deep/Needle"_s, u"z/hay"_s}));

    connect(&search, &KeySearch::progressed, &search, [&] {
        if (search.isRunning() && search.searched() > 0)
            search.stop();
    });
    search.start(api, u"needle"_s, true);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(search.total(), 602);
    QVERIFY(search.searched() < 602);
    QVERIFY(search.summary().contains("stopped after"_L1));
}

void TestKeyReads::historyStepsBackUntilCompaction()
{
    QVERIFY(startEtcd());
    for (const char *value : {"one", "two", "three"})
        QVERIFY(RawKeys::put(*m_etcd, "key", value) && RawKeys::put(*m_etcd, "other", value));
    QVERIFY(openRow());
    KeyHistory history(*m_keys);
    history.open(Api::V3, u"key"_s);
    QTRY_VERIFY(history.previous());
    QTRY_VERIFY(history.facts().at(1).second.endsWith("version 3 of 3"_L1));
    QCOMPARE(history.previous()->value, "two");
    history.step(-1);
    QTRY_VERIFY(history.previous());
    history.step(-1);
    QCOMPARE(history.shown()->value, "one");
    QCOMPARE(history.whyNoPrevious(), u"The key was created with this value."_s);
    history.step(1);
    QCOMPARE(history.shown()->value, "two");

    QVERIFY(RawKeys::compact(*m_etcd));
    history.open(Api::V3, u"key"_s);
    QTRY_COMPARE(history.whyNoPrevious(), u"Earlier revisions have been compacted."_s);
    QVERIFY(m_etcd->remove(Api::V3, u"key"_s));
    history.refresh();
    QTRY_VERIFY(history.status().contains("no longer exists"_L1));
}

void TestKeyReads::restrictedUserSeesWhatItMayRead()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    QVERIFY(startEtcd({.arguments = {u"--bcrypt-cost=4"_s}}));
    for (const QString &key :
         {u"config/a/1"_s, u"config/b/1"_s, u"config/c/1"_s, u"secret"_s, u"services/web/1"_s})
        QVERIFY(m_etcd->put(api, key, "1"));
    QVERIFY(m_etcd->enableAuth(api, u"ops"_s, u"pw"_s));
    const bool isV3 = api == Api::V3;
    for (const QString &prefix : isV3 ? QStringList{u"config/a/"_s, u"config/c/"_s} : QStringList())
        QVERIFY(m_etcd->permit(EtcdCluster::Access::ReadWrite, prefix));
    QVERIFY(open(m_etcd->connectionString(options + u"&timeout=20000&deadline=40000"_s)
                     .insert(7, "ops:pw@"_L1)));

    KeyTreeModel tree(*m_keys);
    tree.open(api);
    QCOMPARE(namesIn(tree),
             (isV3 ? QStringList{u"config/"_s, u"services/"_s} : QStringList{u"services/"_s}));
    QVERIFY(tree.summary().contains("only keys that this user may read"_L1));
    QCOMPARE(namesIn(tree, tree.index(0, 0)),
             (isV3 ? QStringList{u"a/"_s, u"c/"_s} : QStringList{u"web/"_s}));
    QTRY_COMPARE(countOf(tree.index(0, 0)), isV3 ? 2 : -1);
    KeySearch search(*m_keys);
    search.start(api, u"1"_s, true);
    QTRY_VERIFY(!search.isRunning());
    QCOMPARE(search.matches().rowCount(), isV3 ? 3 : 1);

    const QSignalSpy failed(&tree, &KeyTreeModel::failed);
    tree.open(api, u"config/b/"_s);
    QCOMPARE(namesIn(tree, tree.index(0, 0)), QStringList{u"Could not be read"_s});
    QCOMPARE(failed.size(), 1);
    Removal removal(*m_keys, {Removal::Kind::Prefix, api, {.key = u"config/"_s}});
    QCOMPARE(committed(removal), Removal::State::Refused);
    QVERIFY(m_etcd->get(api, u"config/a/1"_s));
}

void TestKeyReads::treeIsReadWithoutALeader()
{
    QVERIFY(startEtcd({.members = 2}));
    QVERIFY(m_etcd->put(Api::V3, u"key"_s, "1"));
    QVERIFY(open(m_etcd->endpoints().first().toString() + "?api=v3"_L1));
    QCOMPARE(read(Api::V3, u"key"_s).value, "1");
    QVERIFY(m_etcd->kill(1));
    QTRY_COMPARE(m_etcd->leaderIndex(), -1);
    KeyTreeModel tree(*m_keys);
    tree.open(Api::V3);
    QCOMPARE(namesIn(tree), QStringList{u"key"_s});
    QVERIFY(tree.summary().contains("no leader"_L1));
}

static QList<qint64> idsIn(const LeaseModel &model)
{
    QList<qint64> ids;
    for (int row = 0; row < model.rowCount(); ++row)
        ids += model.idAt(row);
    return ids;
}

void TestKeyReads::leasesAreSortedAndSearchable()
{
    QVERIFY(startEtcd());
    const qint64 longest = RawKeys::grant(*m_etcd, 9000, 0xabc123);
    const qint64 shortest = RawKeys::grant(*m_etcd, 1000, -77);
    const qint64 middle = RawKeys::grant(*m_etcd, 5000, 987654321987);
    const Layout::Record web =
        *nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1});
    QVERIFY(RawKeys::put(*m_etcd, web.key.toUtf8(), web.value, middle));
    QVERIFY(RawKeys::put(*m_etcd, "\xff", "", middle)
            && RawKeys::put(*m_etcd, "lock", "", longest));
    QVERIFY(openRow());
    LeaseModel model(*m_keys, 200);
    const QAbstractItemModelTester tester(&model);
    model.setActive(true);
    QTRY_VERIFY(!model.isReading());
    QCOMPARE(idsIn(model), (QList{shortest, middle, longest}));
    QCOMPARE(model.index(1, LeaseModel::UsedBy).data(), u"web"_s);
    QCOMPARE(model.index(2, LeaseModel::UsedBy).data(), u"lock"_s);
    QCOMPARE(model.attachedKeys(middle),
             (QList<KeyListModel::Item>{{web.key, u"web"_s, u"web"_s},
                                        {GatewayJson::keyFrom("\xff"), {}}}));

    const QList<std::pair<QString, qint64>> searches{{u"ABC123"_s, longest},
                                                     {u"0xabc123"_s, longest},
                                                     {u"0000000000abc123"_s, longest},
                                                     {u"11256099"_s, longest},
                                                     {u" 987654321 "_s, middle},
                                                     {u"-77"_s, shortest},
                                                     {u"ffffffffffffffb3"_s, shortest},
                                                     {u"WEB"_s, middle},
                                                     {u"lock"_s, longest}};
    for (const auto &[text, id] : searches) {
        model.setFilter(text);
        QCOMPARE(idsIn(model), QList{id});
    }
    model.setFilter({});

    model.setFrozen(true);
    const qint64 added = RawKeys::grant(*m_etcd, 500);
    model.refresh();
    QTRY_VERIFY(model.details(added));
    QCOMPARE(model.rowCount(), 3);
    model.setFrozen(false);
    QTRY_COMPARE(idsIn(model), (QList{added, shortest, middle, longest}));
}

void TestKeyReads::restrictedUserSeesTheLeasesOfItsKeys()
{
    QVERIFY(startEtcd({.v2 = false, .arguments = {u"--bcrypt-cost=4"_s}, .program = newestEtcd()}));
    const qint64 ours = RawKeys::grant(*m_etcd, 1000), shared = RawKeys::grant(*m_etcd, 2000);
    QVERIFY(RawKeys::put(*m_etcd, "services/a", "1", ours));
    QVERIFY(RawKeys::put(*m_etcd, "services/b", "1", shared));
    QVERIFY(RawKeys::put(*m_etcd, "secret", "1", shared));
    QVERIFY(m_etcd->enableAuth(Api::V3, u"ops"_s, u"pw"_s));
    QVERIFY(open(m_etcd->connectionString().insert(7, "ops:pw@"_L1)));
    LeaseModel model(*m_keys, 200);
    model.setActive(true);
    QTRY_VERIFY(!model.isReading());
    QCOMPARE(idsIn(model), (QList{ours, shared}));
    Removal removal(*m_keys, {Removal::Kind::Lease, Api::V3, {.lease = shared}});
    QCOMPARE(settled(removal), Removal::State::Refused);
}

void TestKeyReads::referenceCluster()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    QVERIFY(open(cluster.connectionString()));
    QCOMPARE(m_keys->apis(), QList{Api::V3});
    KeyTreeModel tree(*m_keys);
    tree.open(Api::V3);
    QCOMPARE(namesIn(tree).mid(0, 3),
             (QStringList{u"/config/"_s, u"/microservices/"_s, u"/registry/"_s}));
    QCOMPARE(tree.index(1, KeyTreeModel::UsedBy).data(), u"Kratos"_s);
    QCOMPARE(tree.index(2, KeyTreeModel::UsedBy).data(), u"Kubernetes, read-only"_s);

    LeaseModel leases(*m_keys, 200);
    leases.setActive(true);
    QTRY_VERIFY(!leases.isReading());
    QCOMPARE(leases.rowCount(), cluster.instances().size());
    for (int layout = 0; layout < 3; ++layout) {
        const auto &instance =
            cluster.instances().at(layout * ReferenceCluster::instancesPerLayout);
        QVERIFY(leases.attachedKeys(instance.lease).value(0).usedBy.endsWith(instance.service));
        const Entry entry = read(Api::V3, instance.key);
        QVERIFY(m_keys->shownInstance(Api::V3, entry.key));
        QVERIFY(m_keys->checkValue(Api::V3, entry, "{ no"));
        Removal removal(*m_keys, {Removal::Kind::Lease, Api::V3, {.lease = instance.lease}});
        QCOMPARE(committed(removal), Removal::State::Done);
        QVERIFY(!cluster.etcd().get(Api::V3, instance.key));
    }

    const Entry features = read(Api::V3, u"/config/shop/features"_s);
    const Result<Swapped> denied = await(m_keys->write(Api::V3, features, "{}", Consent::Ordinary));
    QCOMPARE(denied.error().code, Error::Code::PermissionDenied);
    Removal removal(*m_keys, {Removal::Kind::Prefix, Api::V3, {.key = u"/microservices/cart/"_s}});
    QCOMPARE(committed(removal), Removal::State::Done);
    QCOMPARE(removal.message(), u"Deleted 10 keys."_s);
}

QTEST_GUILESS_MAIN(TestKeyReads)

} // namespace KeyReadsTests

#include "tst_keyreads.moc"
