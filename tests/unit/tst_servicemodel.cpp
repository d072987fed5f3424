// SPDX-License-Identifier: MIT
#include "model/items/servicemodel.h"
#include "modelfixture.h"
#include "servicerows.h"
#include "testmain.h"

#include <QPersistentModelIndex>
#include <QRandomGenerator>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ServiceModelTests {

namespace {

QList<ServiceCounts> servicesOf(const Rows &rows)
{
    return updateOf({}, rows).services;
}

/// The rows below `parent` as text, without that of all services: "shop 3: cart 1, orders 2".
/// Deeper levels are in brackets.
QStringList treeOf(const ServiceModel &model, const QModelIndex &parent = {})
{
    QStringList lines;
    for (int row = parent.isValid() ? 0 : 1; row < model.rowCount(parent); ++row) {
        const QModelIndex index = model.index(row, 0, parent);
        QString line = u"%1 %2"_s.arg(index.data().toString())
                           .arg(index.data(ServiceModel::CountsRole).value<StateCounts>().total());
        if (model.hasChildren(index))
            line +=
                (parent.isValid() ? u" [%1]"_s : u": %1"_s).arg(treeOf(model, index).join(u", "));
        lines += line;
    }
    return lines;
}

} // namespace

class TestServiceModel : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void showsTheTree();
    void nestsRegistriesAndNamespaces();
    void beginsWithAll();
    void keepsWhatHangsOnItsIndexes();
    void countsStates();
    void tellsOnlyWhatChanged();
    void findsItsRows();
    void keepsLabelsLast();
    void putsTheWorstFirst();
    void holdsStill();
    void keepsWhatVanishesForAWhile();
    void letsNewOnesWait();
    void mergesWhateverComes_data();
    void mergesWhateverComes();
};

void TestServiceModel::showsTheTree()
{
    ServiceRows model;
    ModelWatch watch(model);
    model.setServices(servicesOf(makeRows({u"page/1"_s, u"shop/orders/1"_s, u"shop/orders/2"_s,
                                           u"shop/cart/1"_s, u"shop/eu/cart/1"_s})));
    QCOMPARE(treeOf(model),
             (QStringList{u"shop 4: eu 1 [cart 1], cart 1, orders 2"_s, u"page 1"_s}));
    model.setServices(servicesOf(
        makeRows({u"eu10/web/1"_s, u"eu9/web10/1"_s, u"eu9/web10a/1"_s, u"eu9/web9/1"_s})));
    QCOMPARE(treeOf(model),
             (QStringList{u"eu9 3: web9 1, web10 1, web10a 1"_s, u"eu10 1: web 1"_s}));
    model.setServices(servicesOf({}));
    QCOMPARE(model.rowCount(), 0);
    QCOMPARE(watch.resets, 0);
}

void TestServiceModel::nestsRegistriesAndNamespaces()
{
    const RegistryId native(Api::V3, u"native"_s);
    const RegistryId kratos(Api::V3, u"kratos"_s);
    const auto service = [](RegistryId registry, const QString &nameSpace, const QString &name) {
        ServiceCounts counts{nameSpace, name, {}, registry};
        counts.counts.add(InstanceState::Alive);
        return counts;
    };
    QList<ServiceCounts> services{service(native, u"shop"_s, u"eu"_s),
                                  service(native, u"shop/eu/a"_s, u"web"_s)};
    ServiceRows model;
    model.setLinger(1h);
    const ModelWatch watch(model);
    model.setServices(services);
    const QString shop = u"eu/ 1 [a 1 [web 1]], eu 1"_s; // namesakes read differently
    QCOMPARE(treeOf(model), QStringList{"shop 2: "_L1 + shop});
    QCOMPARE(model.find({u""_s, {}, native}), model.index(0, 0));

    services.prepend(service(kratos, u""_s, u"pay"_s));
    services[0].counts.downServices = 1;
    model.setPaused({{native, u""_s, u"mine"_s}});
    model.setServices(services);
    QCOMPARE(treeOf(model), (QStringList{u"etcd-registry 2: shop 2 [%1], mine 0"_s.arg(shop),
                                         u"Kratos 1: pay 1"_s}));
    const auto signAt = [&](const Scope &scope) {
        return model.find(scope).data(ServiceModel::SignRole).value<InstanceState>();
    };
    QCOMPARE(signAt({u""_s, {}, kratos}), InstanceState::Down);
    QCOMPARE(signAt({u""_s, u"mine"_s, native}), InstanceState::Paused);
    const Scope deep{u"shop/eu/a"_s, u"web"_s, native};
    QCOMPARE(model.scopeOf(model.find(deep)), deep);

    for (const QString &odd : {u"/a"_s, u"a/"_s, u"a//b"_s, u"x/"_s.repeated(5000)}) {
        model.setServices({service(native, odd, u"web"_s)});
        QVERIFY(model.find({odd, u"web"_s, native}).isValid());
    }
    QCOMPARE(watch.resets, 0);
}

/// The first item is that of all services, also where others have no name, and counts what passes a
/// filter, as they do.
void TestServiceModel::beginsWithAll()
{
    const auto services = servicesOf(
        makeRows({u"page/1"_s, u"shop/cart/1"_s, u"shop/orders/1"_s, u"shop/orders/2"_s}));
    ServiceRows model;
    model.setWorstFirst(true);
    model.setServices(services);
    const QModelIndex all = model.index(0, 0);
    QCOMPARE(all.data().toString(), u"All services"_s);
    QCOMPARE(all.data(ServiceModel::CountsRole).value<StateCounts>().total(), 4);
    for (const int role : {Qt::AccessibleTextRole, Qt::ToolTipRole})
        QCOMPARE(all.data(role).toString(), u"All services: 4 instances"_s);
    QCOMPARE(model.scopeOf(all), Scope());
    QVERIFY(!all.data(ServiceModel::MatchingRole).isValid());
    QVERIFY(!model.hasChildren(all));
    QCOMPARE(model.find({u""_s, u"page"_s}).data().toString(), u"page"_s);

    ModelWatch watch(model);
    model.setServices(services, {0, 1, 2});
    const auto matching = [](const QModelIndex &index) {
        return index.data(ServiceModel::MatchingRole).toInt();
    };
    QCOMPARE(matching(model.index(0, 0)), 3);
    QCOMPARE(matching(model.find({u"shop"_s, {}})), 3);
    QCOMPARE(matching(model.find({u"shop"_s, u"orders"_s})), 2);
    QCOMPARE(matching(model.find({u""_s, u"page"_s})), 0);
    QVERIFY(watch.changes > 0);
    QCOMPARE(watch.insertions + watch.removals, 0);
}

void TestServiceModel::keepsWhatHangsOnItsIndexes()
{
    ServiceRows model;
    ModelWatch watch(model);
    model.setServices(servicesOf(makeRows({u"b/y/1"_s, u"d/z/1"_s, u"page/1"_s})));
    const QPersistentModelIndex y = model.find({u"b"_s, u"y"_s});
    const QPersistentModelIndex d = model.find({u"d"_s, {}});
    const QPersistentModelIndex none = model.find({u""_s, u"page"_s});
    model.setServices(
        servicesOf(makeRows({u"a/x/1"_s, u"b/x/1"_s, u"b/y/1"_s, u"c/x/1"_s, u"page/1"_s})));
    QCOMPARE(y.data().toString(), u"y"_s);
    QCOMPARE(y.row(), 1);
    QCOMPARE(y.parent().row(), 2);
    QVERIFY(!d.isValid());
    QCOMPARE(none.row(), 4);
    QCOMPARE(watch.resets, 0);
}

void TestServiceModel::countsStates()
{
    Rows rows = makeRows({u"shop/orders/1"_s, u"shop/orders/2"_s, u"shop/cart/1"_s});
    rows[0].state = InstanceState::Late; // of cart: it sorts first
    rows[2].state = InstanceState::Broken;
    ServiceRows model;
    model.setServices(servicesOf(rows));
    const auto counts = [&](const QModelIndex &index) {
        return index.data(ServiceModel::CountsRole).value<StateCounts>();
    };
    const StateCounts shop = counts(model.find({u"shop"_s, {}}));
    QCOMPARE(shop[InstanceState::Late], 1);
    QCOMPARE(shop[InstanceState::Broken], 1);
    QCOMPARE(shop[InstanceState::Alive], 1);
    QCOMPARE(counts(model.find({u"shop"_s, u"orders"_s}))[InstanceState::Late], 0);
    QCOMPARE(counts(model.find({u"shop"_s, u"orders"_s}))[InstanceState::Broken], 1);
}

void TestServiceModel::tellsOnlyWhatChanged()
{
    const QStringList paths{u"a/x/1"_s, u"b/y/1"_s};
    ServiceRows model;
    model.setServices(servicesOf(makeRows(paths)));
    ModelWatch watch(model);
    model.setServices(servicesOf(makeRows(paths)));
    QCOMPARE(watch.changes + watch.insertions + watch.removals, 0);
    model.setServices(servicesOf(makeRows({u"a/x/1"_s, u"b/y/1"_s, u"b/y/2"_s})));
    QCOMPARE(watch.changes, 3); // y, b, and all
    QCOMPARE(watch.insertions + watch.removals, 0);
}

void TestServiceModel::findsItsRows()
{
    ServiceRows model;
    model.setServices(servicesOf(makeRows({u"a/x/1"_s})));
    QCOMPARE(model.find({u"a"_s, u"x"_s}).parent().data().toString(), u"a"_s);
    QCOMPARE(model.scopeOf(model.find({u"a"_s, {}})), (Scope{u"a"_s, {}}));
    QVERIFY(!model.find({u"a"_s, u"y"_s}).isValid());
    QVERIFY(!model.find({u"b"_s, {}}).isValid());
}

void TestServiceModel::keepsLabelsLast()
{
    const QString text = u"Kubernetes: 4,112 keys, not a service registry"_s;
    ServiceRows model;
    ModelWatch watch(model);
    model.setLabels({text});
    const QPersistentModelIndex label = model.index(0, 0);
    model.setServices(servicesOf(makeRows({u"zoo/web/1"_s, u"eu/web/1"_s})));
    QCOMPARE(label.row(), 3);
    model.setWorstFirst(true);
    Rows rows = makeRows({u"zoo/web/1"_s, u"eu/web/1"_s});
    rows.last().state = InstanceState::Broken;
    model.setServices(servicesOf(rows));
    QCOMPARE(label.row(), 3);
    QCOMPARE(label.data().toString(), text);
    QVERIFY(!label.flags().testFlag(Qt::ItemIsSelectable));
    QVERIFY(!label.data(ServiceModel::CountsRole).isValid());
    model.setLabels({});
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(watch.resets, 0);
}

void TestServiceModel::putsTheWorstFirst()
{
    Rows rows = makeRows({u"a/x/1"_s, u"a/y/1"_s, u"b/x/1"_s, u"b/x/2"_s, u"page/1"_s});
    ServiceRows model;
    ModelWatch watch(model);
    model.setServices(servicesOf(rows));
    const QPersistentModelIndex b = model.find({u"b"_s, {}}), y = model.find({u"a"_s, u"y"_s});
    const QPersistentModelIndex page = model.find({u""_s, u"page"_s});
    const auto stateOfY = [&](InstanceState state) {
        rows[2].state = state; // those without a namespace come first there
        return servicesOf(rows);
    };

    model.setWorstFirst(true);
    rows[3].state = InstanceState::Late;
    model.setServices(stateOfY(InstanceState::Alive));
    QCOMPARE(treeOf(model), (QStringList{u"b 2: x 2"_s, u"a 2: x 1, y 1"_s, u"page 1"_s}));
    model.setServices(stateOfY(InstanceState::Broken)); // worse than any number that is late
    rows[4].state = InstanceState::Late;
    model.setServices(stateOfY(InstanceState::Broken));
    QCOMPARE(treeOf(model), (QStringList{u"a 2: y 1, x 1"_s, u"b 2: x 2"_s, u"page 1"_s}));
    QCOMPARE(b.row(), 2);
    QCOMPARE(y.row(), 0);
    QCOMPARE(y.data().toString(), u"y"_s);
    QCOMPARE(y.parent().data().toString(), u"a"_s);
    QCOMPARE(page.row(), 3);
    model.setServices(stateOfY(InstanceState::Late)); // two are more than one
    QCOMPARE(b.row(), 1);

    model.setWorstFirst(false);
    model.setServices(servicesOf(rows));
    QCOMPARE(treeOf(model), (QStringList{u"a 2: x 1, y 1"_s, u"b 2: x 2"_s, u"page 1"_s}));
    QCOMPARE(b.row(), 2);
    QCOMPARE(y.row(), 1);
    QCOMPARE(watch.resets, 0);
    QCOMPARE(watch.insertions, 1); // that of the beginning
    QCOMPARE(watch.removals, 0);
}

void TestServiceModel::holdsStill()
{
    Rows rows = makeRows({u"a/x/1"_s, u"b/x/1"_s});
    ServiceRows model;
    ModelWatch watch(model);
    model.setWorstFirst(true);
    rows[1].state = InstanceState::Late;
    model.setServices(servicesOf(rows));
    QCOMPARE(treeOf(model), (QStringList{u"b 1: x 1"_s, u"a 1: x 1"_s}));
    rows[0].state = InstanceState::Broken;
    rows += makeRows({u"c/x/1"_s});
    rows[2].state = InstanceState::Broken;
    model.setServices(servicesOf(rows), {}, true);
    QCOMPARE(treeOf(model), (QStringList{u"c 1: x 1"_s, u"b 1: x 1"_s, u"a 1: x 1"_s}));
    QCOMPARE(model.find({u"a"_s, {}}).data(ServiceModel::CountsRole).value<StateCounts>(),
             servicesOf(rows)[0].counts);
    model.setServices(servicesOf(rows));
    QCOMPARE(treeOf(model), (QStringList{u"a 1: x 1"_s, u"c 1: x 1"_s, u"b 1: x 1"_s}));
}

void TestServiceModel::keepsWhatVanishesForAWhile()
{
    using News = ServiceModel::News;
    ServiceRows model;
    const auto news = [&](const QModelIndex &index) {
        return index.data(ServiceModel::NewsRole).value<News>();
    };
    model.setLinger(1h);
    model.setServices(servicesOf(makeRows({u"a/x/1"_s, u"b/x/1"_s, u"b/y/1"_s, u"c/x/1"_s})));
    QVERIFY(!model.hasNews()); // all is new, and so nothing is
    ModelWatch watch(model);
    const auto fewer = servicesOf(makeRows({u"b/x/1"_s, u"b/z/1"_s}));
    model.setServices(fewer);
    const QStringList lingering{u"a 0: x 0"_s, u"b 2: x 1, y 0, z 1"_s, u"c 0: x 0"_s};
    QCOMPARE(treeOf(model), lingering);
    QCOMPARE(news(model.find({u"a"_s, {}})), News::Gone);
    QCOMPARE(news(model.find({u"a"_s, u"x"_s})), News::Gone);
    QCOMPARE(news(model.find({u"b"_s, {}})), News::None);
    QCOMPARE(news(model.find({u"b"_s, u"z"_s})), News::Come);
    QCOMPARE(model.find({u"a"_s, {}}).data(Qt::AccessibleTextRole).toString(), u"a: removed"_s);
    QVERIFY(model.hasNews());
    QCOMPARE(watch.removals, 0);

    model.setServices(servicesOf(makeRows({u"b/x/1"_s, u"b/z/1"_s, u"c/x/1"_s})));
    QCOMPARE(news(model.find({u"c"_s, {}})), News::None); // it is back
    QCOMPARE(watch.insertions, 1);                        // that of z

    model.setLinger({});
    model.setServices(fewer);
    QCOMPARE(treeOf(model), QStringList(u"b 2: x 1, z 1"_s));
    QCOMPARE(watch.removals, 3); // ranges: a, y, c
}

void TestServiceModel::letsNewOnesWait()
{
    ServiceRows model;
    ModelWatch watch(model);
    model.setSteady(true);
    model.setServices(servicesOf(makeRows({u"b/x/1"_s, u"b/y/1"_s})));
    QCOMPARE(treeOf(model), QStringList(u"b 2: x 1, y 1"_s)); // there was nothing that could move
    const auto later =
        servicesOf(makeRows({u"a/x/1"_s, u"a/y/1"_s, u"b/w/1"_s, u"b/x/1"_s, u"b/x/2"_s}));
    model.setServices(later);
    QCOMPARE(treeOf(model), QStringList(u"b 3: x 2, y 0"_s));
    QCOMPARE(model.waiting(), 3);
    QCOMPARE(watch.insertions, 1);
    QCOMPARE(watch.removals, 0);
    model.setSteady(false);
    model.setServices(later);
    QCOMPARE(treeOf(model), (QStringList{u"a 2: x 1, y 1"_s, u"b 3: w 1, x 2"_s}));
    QCOMPARE(model.waiting(), 0);
}

void TestServiceModel::mergesWhateverComes_data()
{
    QTest::addColumn<bool>("worstFirst");
    QTest::newRow("by name") << false;
    QTest::newRow("worst first") << true;
}

void TestServiceModel::mergesWhateverComes()
{
    QFETCH(bool, worstFirst);
    QRandomGenerator random(7);
    ServiceRows model;
    model.setWorstFirst(worstFirst);
    ModelWatch watch(model);
    for (int round = 0; round < 300; ++round) {
        QStringList paths;
        for (int i = random.bounded(25); i > 0; --i) {
            const QString nameSpace =
                QStringList{u""_s, u"a/"_s, u"a/b/"_s, u"c/"_s}.at(random.bounded(4));
            paths.append(u"%1s%2/%3"_s.arg(nameSpace).arg(random.bounded(5)).arg(i));
        }
        Rows rows = makeRows(paths);
        for (Row &row : rows)
            row.state = InstanceState(random.bounded(6));
        if (worstFirst && round % 3 == 0) {
            model.setServices(servicesOf(rows), {}, true);
            continue;
        }
        QHash<QString, QPersistentModelIndex> held;
        for (int row = 0; row < model.rowCount(); ++row) {
            const QModelIndex parent = model.index(row, 0);
            held.insert(parent.data().toString(), parent);
            for (int i = 0; i < model.rowCount(parent); ++i) {
                const QModelIndex child = model.index(i, 0, parent);
                held.insert(parent.data().toString() + u'|' + child.data().toString(), child);
            }
        }
        ServiceRows fresh;
        fresh.setWorstFirst(worstFirst);
        fresh.setServices(servicesOf(rows));
        model.setServices(servicesOf(rows));
        QCOMPARE(treeOf(model), treeOf(fresh));
        for (auto it = held.begin(); it != held.end(); ++it) {
            if (!it->isValid())
                continue;
            const QString parent = it->parent().data().toString();
            QCOMPARE(parent.isEmpty() ? it->data().toString()
                                      : parent + u'|' + it->data().toString(),
                     it.key());
        }
    }
    QCOMPARE(watch.resets, 0);
}

QTEST_GUILESS_MAIN(TestServiceModel)

} // namespace ServiceModelTests

#include "tst_servicemodel.moc"
