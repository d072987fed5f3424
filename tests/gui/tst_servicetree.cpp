// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "fill.h"
#include "gui/browser/servicetree.h"
#include "layout/nativelayout.h"
#include "model/session/session.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ServiceTreeTests {

static ServiceCounts service(const QString &name)
{
    return {u"shop"_s, name, {}, nativeLayout().id(Api::V3)};
}

static Scope scopeOf(const QString &name)
{
    return Scope::of(service(name).id());
}

/// A tree under the pointer, whose chosen service "orders" has no row.
struct HoveredTree
{
    HoveredTree()
    {
        tree.populate();
        show({u"cart"_s});
        tree.setScope(scopeOf(u"orders"_s));
        model.setHovered(true);
    }

    void show(const QStringList &sortedNames) const
    {
        RowsUpdate update;
        for (const QString &name : sortedNames)
            update.services += service(name);
        model.apply(std::make_shared<const RowsUpdate>(update));
    }

    Session session{connectionTo(u"127.0.0.1:1"_s)};
    RegistryModel &model = session.model();
    ServiceTree tree{model};
};

class TestServiceTree : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void otherServicesWaitWhileTheChosenOneIsGone()
    {
        const HoveredTree hovered;
        hovered.show({u"billing"_s, u"cart"_s});
        QCOMPARE(hovered.model.waiting(), 1);
        QVERIFY(!hovered.model.find(scopeOf(u"billing"_s)).isValid());
    }

    void chosenServiceReturnsAfterTheModelsSignal()
    {
        const HoveredTree hovered;
        RegistryModel &model = hovered.model;
        const QSignalSpy insertions(&model, &RegistryModel::rowsInserted);
        QList<qsizetype> insertionsAtSignals;
        const QObject context;
        connect(&model, &RegistryModel::treeChanged, &context,
                [&] { insertionsAtSignals += insertions.size(); });
        hovered.show({u"cart"_s, u"orders"_s});
        QCOMPARE(model.scopeOf(hovered.tree.currentIndex()), scopeOf(u"orders"_s));
        // The tree gets the first signal before this test does, and asks for the waiting row.
        QCOMPARE(insertionsAtSignals, QList<qsizetype>({0, 1}));
    }

    /// The registry's label has "(v2)" only while the copy exists.
    void v2ServicesStayWhenTheirCopyInV3Goes()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const ConnectionString connection = connectionTo(etcd.connectionString());
        const Layout::Record record =
            nativeLayout().encode({.name = u"cart"_s, .nameSpace = u"shop"_s}).value();
        QVERIFY(fill(connection, Api::V2, {record}, 600));
        QVERIFY(fill(connection, Api::V3, foreignRecords(Api::V3) << record, 600));
        Session session(connection);
        RegistryModel &model = session.model();
        ServiceTree tree(model);
        tree.populate();
        session.start();
        const Scope running{u"shop"_s, u"cart"_s, nativeLayout().id(Api::V2)};
        const Scope copy = scopeOf(u"cart"_s);
        QTRY_VERIFY(session.isComplete() && model.find(running).isValid()
                    && model.find(copy).isValid());
        const QPersistentModelIndex row = model.find(running);
        QCOMPARE(row.parent().parent().data().toString(), u"etcd-registry (v2)"_s);

        model.setHovered(true); // a row that has gone stays for as long as the pointer does
        QVERIFY(etcd.remove(Api::V3, record.key));
        QTRY_VERIFY(std::ranges::none_of(session.update()->registered, [&](const Row &each) {
            return copy.contains(*each.instance);
        }));
        session.health().forget(copy.serviceId()); // unlike a brief import, it would count as down
        QTRY_COMPARE(model.find(copy).data(ServiceModel::NewsRole).value<ServiceModel::News>(),
                     ServiceModel::News::Gone);
        QCOMPARE(row.data(Qt::AccessibleTextRole).toString(), u"cart: 1 instance"_s);
        QCOMPARE(row.parent().parent().data().toString(), u"etcd-registry"_s);
        QCOMPARE(model.waiting(), 0);
    }
};

QTEST_MAIN(TestServiceTree)

} // namespace ServiceTreeTests

#include "tst_servicetree.moc"
