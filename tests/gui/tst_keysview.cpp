// SPDX-License-Identifier: MIT
#include "await.h"
#include "crowdedcluster.h"
#include "files.h"
#include "fill.h"
#include "gui/browser/browser.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/keys/keytree.h"
#include "gui/keys/newkeydialog.h"
#include "gui/keys/removaldialog.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/keys/clusterkeys.h"
#include "model/keys/keylistmodel.h"
#include "model/keys/keysample.h"
#include "model/keys/keytreemodel.h"
#include "model/keys/leasemodel.h"
#include "rawkeys.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"

#include <QClipboard>
#include <QFileDialog>
#include <QLabel>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeysViewTests {

/// The Keys and Leases views in the main window.
class TestKeysView : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void createsEditsAndDeletesAKey();
    void appliesTheLayoutsRules();
    void loadsMoreAsItScrolls();
    void productionNeedsTheName();
    void readOnlyDisablesEveryWrite();
    void hidesAndProtectsKubernetesValues();
    void linksInstanceKeyAndLease();
    void tabsInReadingOrder();
    void filtersShareOnePlace();
    void oneFieldBrowsesAndSearches();
    void leadsToMatchesInTheOtherStore();
    void opensOnTheLargerStore_data();
    void opensOnTheLargerStore();
    void namesWhoUsesEachPrefixAndLease();
};

template <typename T = QWidget>
static T *part(const TestWindow &window, const char *name = "")
{
    return child<T>(*window.operator->(), *name ? QString::fromLatin1(name) : QString());
}

static void enter(const TestWindow &window, const char *field, const QString &text)
{
    part<QLineEdit>(window, field)->setText(text);
    QTest::keyClick(part(window, field), Qt::Key_Return);
}

static void click(const TestWindow &window, const char *button)
{
    QTRY_VERIFY(part(window, button)->isVisible() && part(window, button)->isEnabled());
    part<QAbstractButton>(window, button)->click();
    drainEvents();
}

static QString valueIn(const TestWindow &window)
{
    return part<DocumentView>(window, "value")->toPlainText();
}

/// The title of the visible empty state.
static QString emptyText(const TestWindow &window)
{
    const auto all = window->findChildren<EmptyState *>();
    const auto shown = std::ranges::find_if(all, &QWidget::isVisible);
    return shown == all.end() ? QString() : (*shown)->findChild<QLabel *>()->text();
}

static void save(const TestWindow &window, const QString &value)
{
    child<QPlainTextEdit>(*part<InspectDialog>(window), u"documentText"_s)->setPlainText(value);
    click(window, "saveValue");
}

void TestKeysView::createsEditsAndDeletesAKey()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start());
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    window.trigger("newKey");
    QCOMPARE(window.page().browser()->page(), Browser::Page::Keys);
    part<QLineEdit>(window, "newKey")->setText(u"/registry/a"_s);
    QVERIFY(!part(window, "nextButton")->isEnabled());
    part<QLineEdit>(window, "newKey")->setText(uR"(app/\xff)"_s);
    click(window, "nextButton");
    save(window, u"one"_s);
    QTRY_VERIFY(!window->findChild<InspectDialog *>());
    QCOMPARE(RawKeys::get(etcd, "app/\xff"), "one");
    const QAbstractItemModel *tree = part<KeyTree>(window)->model();
    QTRY_COMPARE(tree->index(0, 0).data(), u"app/"_s);

    enter(window, "keySearch", uR"(app/\xff)"_s);
    QTRY_COMPARE(valueIn(window), u"one"_s);
    window.trigger("editKey");
    QVERIFY(RawKeys::put(etcd, "app/\xff", "theirs"));
    save(window, u"ours"_s);
    QTRY_VERIFY(part(window, "conflict")->isVisible());
    QCOMPARE(RawKeys::get(etcd, "app/\xff"), "theirs");
    save(window, u"ours"_s);
    QTRY_COMPARE(valueIn(window), u"ours"_s);
    QTRY_VERIFY(!window->findChild<InspectDialog *>());

    click(window, "changesMode");
    QTRY_VERIFY(valueIn(window).contains("- theirs"_L1));
    click(window, "hexMode");
    click(window, "earlierButton");
    QTRY_VERIFY(valueIn(window).contains("74 68 65 69 72 73"_L1));

    window.trigger("deleteKeys");
    click(window, "confirmButton");
    QTRY_VERIFY(!window->findChild<RemovalDialog *>());
    QVERIFY(!RawKeys::get(etcd, "app/\xff"));
    QTRY_COMPARE(emptyText(window), uR"(No key starts with app/\xff)"_s);
    QVERIFY(!part<QAction>(window, "deleteKeysAction")->isEnabled());
}

void TestKeysView::appliesTheLayoutsRules()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start());
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    const auto says = [&](const QString &value, const char *label, QLatin1StringView text) {
        child<QPlainTextEdit>(*part<InspectDialog>(window), u"documentText"_s)->setPlainText(value);
        return eventually([&] { return part<QLabel>(window, label)->text().contains(text); });
    };
    const QString key = u"/rpcx_test/web/tcp@127.0.0.1:9"_s;
    window.trigger("newKey");
    part<QLineEdit>(window, "newKey")->setText(key);
    click(window, "nextButton");
    QVERIFY(says(u"weight=-5"_s, "fault", "must be an integer"_L1));
    QVERIFY(says(u"weight=10001"_s, "consequences", "exhaust the memory"_L1));
    click(window, "saveValue");
    QTRY_VERIFY(!window->findChild<InspectDialog *>());
    enter(window, "keySearch", key);
    QTRY_COMPARE(valueIn(window), u"weight=10001"_s);
    window.trigger("editKey");
    QVERIFY(says(u"weight=0"_s, "consequences", "selector crash"_L1));
    click(window, "saveValue");
    QTRY_VERIFY(!window->findChild<InspectDialog *>());
}

void TestKeysView::loadsMoreAsItScrolls()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start());
    QList<Layout::Record> records;
    for (int i = 0; i < 1600; ++i)
        records.append({u"flat/%1"_s.arg(1000 + i), "x"});
    QVERIFY(fill(connectionTo(etcd.connectionString()), Api::V3, records));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    window.trigger("showKeys");
    auto *view = part<KeyTree>(window);
    const QAbstractItemModel *tree = view->model();
    QTRY_COMPARE(tree->index(0, 0).data(), u"flat/"_s);
    view->expand(tree->index(0, 0));
    QTRY_COMPARE(tree->rowCount(tree->index(0, 0)), 501);
    view->scrollToBottom();
    QTRY_COMPARE(tree->rowCount(tree->index(0, 0)), 1001);

    window.trigger("filter");
    QCOMPARE(window->focusWidget(), part(window, "keySearch"));
    enter(window, "keySearch", u"2599"_s);
    QTRY_COMPARE(part<TableView>(window, "keyMatches")->model()->index(0, 0).data(),
                 u"flat/2599"_s);
}

void TestKeysView::productionNeedsTheName()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && RawKeys::put(etcd, "app/1", "1") && RawKeys::put(etcd, "app/2", "2"));
    const TestWindow window;
    const QString connection = etcd.connectionString(u"?api=v3"_s);
    QVERIFY(window.open(
        connection,
        {.name = u"prod"_s, .environment = Environment::Production, .connection = connection}));
    window.trigger("showKeys");
    auto *view = part<KeyTree>(window);
    QTRY_COMPARE(view->model()->index(0, 0).data(), u"app/"_s);
    view->setCurrentIndex(view->model()->index(0, 0));
    window.trigger("deleteKeys");
    QTRY_VERIFY(part(window, "nameField")->isVisible());
    QCOMPARE(part<QLabel>(window, "question")->text(),
             u"Delete the prefix app/ on prod (production)? It has 2 keys."_s);
    QVERIFY(!part(window, "confirmButton")->isEnabled());
    part<QLineEdit>(window, "nameField")->setText(u"prod"_s);
    click(window, "confirmButton");
    QTRY_COMPARE(emptyText(window), u"No keys"_s);
}

void TestKeysView::readOnlyDisablesEveryWrite()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && etcd.put(Api::V3, u"key"_s, "1", 600));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3&readonly=true"_s)));
    const auto checkDisabled = [&](std::initializer_list<const char *> names) {
        for (const char *name : names) {
            const QObject *control = part<QObject>(window, name);
            QVERIFY2(!control->property("enabled").toBool(), name);
            QCOMPARE(control->property("toolTip"), u"This connection is read-only."_s);
        }
    };
    window.trigger("showKeys");
    enter(window, "keySearch", u"key"_s);
    QTRY_COMPARE(valueIn(window), u"1"_s);
    checkDisabled({"newKeyAction", "editKeyAction", "deleteKeysAction"});
    click(window, "showLeaseButton");
    QTRY_VERIFY(part(window, "leaseKeys")->isVisible());
    checkDisabled({"revokeLeaseAction"});
}

void TestKeysView::hidesAndProtectsKubernetesValues()
{
    const QByteArray key = "/tenant/secrets/default/db";
    const QByteArray secret = "k8s\0\n\x0c\n\x02v1\x12\x06Secret\x12\x13\n\x08password\x12\x07"_ba;
    EtcdCluster etcd;
    QVERIFY(etcd.start() && RawKeys::put(etcd, key, secret + "hunter1")
            && RawKeys::put(etcd, key, secret + "hunter2")
            && RawKeys::put(etcd, "/microservices/web/1", secret + "hunter2"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?layout=kratos"_s)));
    QCOMPARE(window->session()->rows().size(), 0); // or Leave could delete it
    const auto isProtected = [&] {
        return !part<QAction>(window, "editKeyAction")->isEnabled()
               && !part(window, "editValueButton")->isEnabled();
    };
    window.trigger("showKeys");
    enter(window, "keySearch", QString::fromLatin1(key));
    QTRY_VERIFY(part(window, "earlierButton")->isVisible()
                && part(window, "earlierButton")->isEnabled());
    QVERIFY(isProtected() && !part<QAction>(window, "deleteKeysAction")->isEnabled()
            && !part(window, "restoreButton")->isEnabled());
    for (const char *mode : {"jsonMode", "hexMode", "changesMode", "textMode"}) {
        click(window, mode);
        QVERIFY2(valueIn(window).contains(u"are hidden"), qPrintable(valueIn(window)));
    }
    click(window, "copyValueButton");
    QCOMPARE(QGuiApplication::clipboard()->text(), u"***"_s);
    child<QPushButton>(*part(window, "value"), u"revealButton"_s)->click();
    QVERIFY(valueIn(window).contains(u"hunter2"));

    // The editor masks nothing, so neither a conflict nor an earlier revision may lead there.
    window.trigger("newKey");
    part<QLineEdit>(window, "newKey")->setText(QString::fromLatin1(key));
    click(window, "nextButton");
    save(window, u"mine"_s);
    QTRY_VERIFY(textIn(part<InspectDialog>(window)).contains(u"Kubernetes are read-only"));
    QVERIFY(!part(window, "conflict")->isVisible());
    delete part<InspectDialog>(window);
    QVERIFY(RawKeys::put(etcd, key, "plain"));
    window.trigger("refresh");
    QTRY_COMPARE(valueIn(window), u"plain"_s);
    QVERIFY(!isProtected());
    click(window, "earlierButton");
    QVERIFY(isProtected() && !part(window, "restoreButton")->isEnabled());

    QVERIFY(RawKeys::put(etcd, "note", "hunter2"));
    enter(window, "keySearch", u"hunter2"_s);
    QTRY_COMPARE(emptyText(window), u"No key contains hunter2"_s);
    click(window, "valuesSearch");
    QTRY_VERIFY(textIn(&window.page()).contains(u"1 match · 3 keys searched · without Kubernetes"));

    ClusterKeys keys(*window->session());
    QVERIFY(!await(sampleKeys({&keys.v3()}, u"/microservices/"_s, &keys)));
}

void TestKeysView::linksInstanceKeyAndLease()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const auto instance = cluster.instances().at(ReferenceCluster::instancesPerLayout);
    const TestWindow window;
    QVERIFY(window.open(cluster.connectionString()));
    window.trigger("showLeases");
    auto *leases = part<TableView>(window, "leases");
    QTRY_COMPARE(leases->model()->rowCount(), cluster.instances().size());
    enter(window, "leaseSearch", QString::number(instance.lease));
    QCOMPARE(leases->model()->rowCount(), 1);
    leases->setCurrentIndex(leases->model()->index(0, 0));
    QCOMPARE(leases->currentIndex().data(TableModel::ShownRole), u"account"_s);
    QTRY_COMPARE(part<QLabel>(window, "listHeadline")->text(), u"Kratos / account"_s);
    click(window, "showLeaseKeyButton");
    QTRY_VERIFY(valueIn(window).contains(u":%1"_s.arg(instance.port)));
    click(window, "showInstanceButton");
    QCOMPARE(window.page().browser()->page(), Browser::Page::Services);
    QTRY_COMPARE(window.page().selection().rows.size(), 1);
    QCOMPARE(window.page().selection().rows.constFirst().instance->key(), instance.key);

    window.trigger("showKey");
    click(window, "showLeaseButton");
    QTRY_VERIFY(part<QAction>(window, "revokeLeaseAction")->isEnabled());
    window.trigger("revokeLease");
    const QAbstractItemModel *removed = part<TableView>(window, "removedKeys")->model();
    QTRY_COMPARE(removed->index(0, 1).data(), u"Kratos/account"_s);
    QCOMPARE(removed->index(0, 1).data(TableModel::ShownRole), u"Kratos / account"_s);
    click(window, "confirmButton");
    QTRY_COMPARE(leases->model()->rowCount(), 0);
    QVERIFY(!cluster.etcd().get(Api::V3, instance.key));
}

void TestKeysView::tabsInReadingOrder()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && etcd.put(Api::V3, u"app"_s, "1", 900));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window.operator->()));
    /// Those of `names` that a full round of the key reaches, beginning at the first.
    const auto round = [&](const QStringList &names, Qt::Key key) {
        QStringList reached;
        part(window, qPrintable(names.first()))->setFocus();
        for (int i = 0; i < 100; ++i) {
            const QString name = window->focusWidget()->objectName();
            if (i > 0 && name == names.first())
                break;
            if (names.contains(name))
                reached += name;
            QTest::keyClick(window->focusWidget(), key);
        }
        return reached;
    };
    for (
        const auto &[action, list, controls] :
        {std::tuple(
             "showKeys", "keyTree",
             u"keySearch keyTree closeListDetails copyValueButton jsonMode documentText showLeaseButton"_s),
         {"showLeases", "leases", u"leaseSearch leases leaseKeys"_s}}) {
        window.trigger(action);
        auto *view = part<QTreeView>(window, list);
        QCOMPARE(window->focusWidget(), view);
        QStringList names = (u"clusterTabs "_s + controls).split(u' ');
        const QString last = controls.section(u' ', -1);
        QVERIFY(eventually([&] {
            view->setCurrentIndex(view->model()->index(0, 0));
            return part(window, qPrintable(last))->isVisible();
        }));
        QCOMPARE(round(names, Qt::Key_Tab), names);
        std::reverse(names.begin() + 1, names.end());
        QCOMPARE(round(names, Qt::Key_Backtab), names);
    }
}

void TestKeysView::filtersShareOnePlace()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start());
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(window.operator->()));
    for (const int width : {1024, 1920}) {
        window->resize(width, 700);
        for (const auto &[action, name] : {std::pair("showServices", "filter"),
                                           {"showHistory", "historySearch"},
                                           {"showKeys", "keySearch"},
                                           {"showLeases", "leaseSearch"}}) {
            window.trigger(action);
            window.trigger("filter");
            const QWidget *field = part(window, name);
            QCOMPARE(window->focusWidget(), field);
            QTRY_COMPARE(field->width(), width / 3);
            QTRY_COMPARE(field->geometry(),
                         part(window, "filter")
                             ->geometry()
                             .translated(field->parentWidget()->width() - 1
                                             - part(window, "filter")->geometry().right(),
                                         0));
            QCOMPARE(field->parentWidget(), window.page().tools());
        }
    }
}

void TestKeysView::oneFieldBrowsesAndSearches()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && RawKeys::put(etcd, "app/db", "needle")
            && RawKeys::put(etcd, "x/app/y", "1"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString(u"?api=v3"_s)));
    window.trigger("searchKeys");
    const QAbstractItemModel *tree = part<KeyTree>(window)->model();
    const QAbstractItemModel *matches = part<TableView>(window, "keyMatches")->model();

    enter(window, "keySearch", u"app/"_s);
    QTRY_COMPARE(tree->index(0, 0, tree->index(0, 0)).data(), u"db"_s);
    QCOMPARE(matches->rowCount(), 0);
    click(window, "keysSearch");
    QTRY_COMPARE(matches->rowCount(), 2);

    enter(window, "keySearch", u"/db"_s); // a path is not searched for unasked
    QTRY_COMPARE(emptyText(window), u"No key starts with /db"_s);
    click(window, "noKeysButton");
    QTRY_COMPARE(matches->rowCount(), 1);

    enter(window, "keySearch", u"needle"_s);
    QTRY_COMPARE(emptyText(window), u"No key contains needle"_s);
    click(window, "noKeysButton");
    QTRY_COMPARE(matches->index(0, 0).data(), u"app/db"_s);

    enter(window, "keySearch", u"nowhere"_s);
    QTRY_COMPARE(emptyText(window), u"No key or value contains nowhere"_s);
    QTest::keyClick(part(window, "noKeysButton"), Qt::Key_Escape);
    QTRY_COMPARE(tree->index(1, 0).data(), u"x/"_s);
    QVERIFY(part<KeyTree>(window)->isVisible());

    enter(window, "keySearch", u"/db"_s);
    window.trigger("clearFilter");
    QCOMPARE(part<QLineEdit>(window, "keySearch")->text(), QString());
}

void TestKeysView::leadsToMatchesInTheOtherStore()
{
    EtcdCluster etcd;
    QVERIFY(etcd.start() && etcd.put(Api::V3, u"app/new"_s, "1") && etcd.put(Api::V3, u"b"_s, "1")
            && etcd.put(Api::V2, u"app/old"_s, "needle"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    window.trigger("showKeys");
    const QAbstractItemModel *tree = part<KeyTree>(window)->model();
    const QAbstractItemModel *matches = part<TableView>(window, "keyMatches")->model();
    const auto *link = part<QPushButton>(window, "otherStoreLink");
    const auto *next = part<QPushButton>(window, "noKeysButton");
    QTRY_COMPARE(tree->index(1, 0).data(), u"b"_s);
    QVERIFY(!link->isVisible());

    enter(window, "keySearch", u"app/"_s);
    QTRY_VERIFY(link->isVisible());
    QCOMPARE(link->text(), u"v2 has matches too"_s);
    click(window, "otherStoreLink");
    QTRY_COMPARE(tree->index(0, 0, tree->index(0, 0)).data(), u"old"_s);

    enter(window, "keySearch", u"new"_s);
    QTRY_VERIFY(next->isVisible() && next->text() == u"Show matches in v3");
    click(window, "noKeysButton");
    QTRY_COMPARE(matches->index(0, 0).data(), u"app/new"_s);
    QVERIFY(!link->isVisible());

    enter(window, "keySearch", u"needle"_s);
    click(window, "valuesSearch");
    QTRY_VERIFY(next->isVisible() && next->text() == u"Show matches in v2");
    click(window, "noKeysButton");
    QTRY_COMPARE(matches->index(0, 0).data(), u"app/old"_s);
}

void TestKeysView::opensOnTheLargerStore_data()
{
    QTest::addColumn<Api>("larger");
    QTest::newRow("v2") << Api::V2;
    QTest::newRow("v3") << Api::V3;
}

void TestKeysView::opensOnTheLargerStore()
{
    QFETCH(const Api, larger);
    EtcdCluster etcd;
    const Layout::Record web =
        *nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1});
    QVERIFY(etcd.start()
            && etcd.put(larger == Api::V2 ? Api::V3 : Api::V2, web.key, web.value, 600));
    QVERIFY(etcd.put(larger, u"a"_s, "1") && etcd.put(larger, u"b"_s, "1"));
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    QTRY_COMPARE(window->session()->rows().size(), 1);
    window.trigger("showKeys");
    QTRY_COMPARE(part<KeyTree>(window)->model()->index(0, 0).data(), u"a"_s);
}

void TestKeysView::namesWhoUsesEachPrefixAndLease()
{
    CrowdedCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const TestWindow window;
    QVERIFY(window.open(cluster.connectionString()));
    QTRY_COMPARE(window->session()->rows().size(), cluster.instances().size());
    window.trigger("showKeys");
    const auto users = [tree = part<KeyTree>(window)->model()] {
        QStringList all;
        for (int row = 0; row < tree->rowCount(); ++row)
            all += tree->index(row, KeyTreeModel::UsedBy).data().toString();
        all.removeDuplicates();
        return all.join(u'|');
    };
    QTRY_COMPARE(users(), u"/acme/discovery, read-only|Kratos|go-zero|etcd-registry"_s);
    click(window, "v2Store");
    QTRY_COMPARE(users(), u"etcd-registry"_s);

    window.trigger("showLeases");
    auto *table = part<TableView>(window, "leases");
    const QAbstractItemModel *leases = table->model();
    QTRY_VERIFY(leases->rowCount() > 100);
    QSet<QString> texts;
    for (int row = 0; row < leases->rowCount(); ++row) {
        const QModelIndex name = leases->index(row, LeaseModel::UsedBy);
        texts += QStringList{name.data(TableModel::ShownRole).toString(),
                             name.data(TableModel::PlaceRole).toString(),
                             name.siblingAtColumn(LeaseModel::Address).data().toString()}
                     .join(u'|');
    }
    QCOMPARE(texts.size(), leases->rowCount());
    QVERIFY(texts.contains(u"user.rpc|go-zero|10.4.9.9:8430"_s));

    enter(window, "leaseSearch", u"10.4.9.9:8430"_s);
    QCOMPARE(leases->rowCount(), 1);
    const QTemporaryDir folder;
    table->exportRows();
    Q_EMIT part<QFileDialog>(window)->fileSelected(folder.filePath(u"leases.csv"_s));
    const QByteArray exported =
        bytesInFile(folder.filePath(u"leases.csv"_s)).simplified().replace('"', "");
    QVERIFY2(exported.startsWith("Used by,Address,Remaining,TTL,Keys,Lease "
                                 "go-zero/user.rpc,10.4.9.9:8430,"),
             exported.constData());
}

QTEST_MAIN(TestKeysView)

} // namespace KeysViewTests

#include "tst_keysview.moc"
