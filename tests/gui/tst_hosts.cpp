// SPDX-License-Identifier: MIT
#include "crowdedwindow.h"
#include "gui/actions/actions.h"
#include "gui/actions/palette.h"
#include "gui/document/detailspanel.h"
#include "gui/edit/confirmdialog.h"
#include "gui/widgets/noticebar.h"
#include "gui/window/statusline.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/items/tablemodel.h"
#include "testmain.h"

#include <QMenuBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HostsTests {

/// Finding, opening and draining a host whose instances belong to many frameworks.
class TestHosts : public IsolatedTest
{
    Q_OBJECT

    CrowdedCluster m_cluster;
    std::unique_ptr<CrowdedWindow> m_window;

    QWidget &window() const { return *(*m_window)->window(); }
    DetailsPanel &details() const { return *m_window->browser().findChild<DetailsPanel *>(); }
    int countOnHost(const QString &registry = {}) const
    {
        return int(std::ranges::count_if(m_cluster.instances(), [&](const auto &each) {
            return each.host == m_cluster.busiestHost()
                   && (registry.isEmpty() || each.registry == registry);
        }));
    }
    Palette &search(const QString &words) const
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        if (!window().findChild<Palette *>())
            m_window->action(u"find"_s)->trigger();
        auto *palette = window().findChild<Palette *>();
        palette->findChild<QLineEdit *>()->setText(words);
        return *palette;
    }
    QStringList found(const QString &words) const
    {
        QTreeWidget &list = *search(words).findChild<QTreeWidget *>();
        QStringList rows;
        for (int row = 0; row < list.topLevelItemCount(); ++row)
            rows += paintedCell(list, row, 0) + u" | "_s + paintedCell(list, row, 1);
        return rows;
    }
    void goTo(const QString &words) const
    {
        QTest::keyClick(search(words).findChild<QLineEdit *>(), Qt::Key_Return);
    }
    [[nodiscard]] bool openHost() const
    {
        goTo(m_cluster.busiestHost());
        return eventually([&] { return m_window->panel().selectedRows().size() == countOnHost(); });
    }
    static QStringList labelsIn(const QWidget &widget)
    {
        QStringList texts;
        for (const auto labels = widget.findChildren<QLabel *>(); const QLabel *label : labels) {
            if (label->isVisible())
                texts += label->text();
        }
        return texts;
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error())); }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<CrowdedWindow>();
        QVERIFY(m_window->open(m_cluster, {.name = u"staging"_s}));
        QTRY_VERIFY(m_window->session().registries().isComplete());
        window().resize(1024, 700);
    }
    void cleanup() { m_window.reset(); }

    void openingComparesNothing()
    {
        m_window->filter(u"nowhere"_s); // it must not hide what a drain would spare
        QVERIFY(openHost());
        QCOMPARE(details().rows().size(), 0);
        QVERIFY(!details().isVisible());
        QVERIFY(!m_window->action(u"inspect"_s)->isEnabled());
        QVERIFY(child<QLabel>(window(), u"heading"_s)->text().contains(m_cluster.busiestHost()));

        TableView &table = *m_window->panel().table();
        table.setCurrentIndex(table.model()->index(1, 0));
        QCOMPARE(details().rows().size(), 1);
    }

    void aServiceFollowsAHost_data()
    {
        QTest::addColumn<bool>("isOnHost");
        QTest::newRow("on the host") << true;
        QTest::newRow("elsewhere") << false;
    }
    void aServiceFollowsAHost()
    {
        QFETCH(bool, isOnHost);
        QVERIFY(openHost());
        const QList<ServiceId> onHost = m_window->panel().selection().services;
        const QList<ServiceCounts> services = m_window->session().services();
        const ServiceId wanted = std::find_if(services.rbegin(), services.rend(), [&](auto &each) {
                                     return onHost.contains(each.id()) == isOnHost;
                                 })->id();
        m_window->browser().setScope(Scope::of(wanted));
        QTRY_COMPARE(details().rows().size(), 1);
        QCOMPARE(ServiceId::of(*details().rows().constFirst().instance), wanted);
        QVERIFY(details().isVisible());
        const ServiceTree &tree = m_window->tree();
        QTRY_COMPARE(m_window->session().model().scopeOf(tree.currentIndex()), Scope::of(wanted));
        QTRY_VERIFY(
            tree.viewport()->rect().contains(tree.visualRect(tree.currentIndex()).center()));
    }

    void drainSaysWhatStays()
    {
        QVERIFY(openHost());
        m_window->action(u"drain"_s)->trigger();
        auto *dialog = child<ConfirmDialog>(m_window->page(), {});
        auto *button = child<QPushButton>(*dialog, u"confirmButton"_s);
        QTRY_VERIFY(button->isEnabled());
        QCOMPARE(labelsIn(*dialog),
                 (QStringList{
                     u"Drain 2 of the 14 instances on 10.4.1.22 in staging?"_s,
                     u"You can undo this with Ctrl+Z."_s, u"12 instances stay in traffic."_s,
                     u"6 in etcd-registry (v3), 3 in go-zero"_s, u"The framework has no drain."_s,
                     u"3 in /acme/discovery"_s, u"The registry is read-only."_s}));
        QCOMPARE(button->text().remove(u'&'), u"Drain 2 instances"_s);

        const int halfway = dialog->height() + 150; // it may still grow for its last rows
        auto *fold = child<QAbstractButton>(*dialog, u"details"_s);
        fold->click();
        QTRY_VERIFY(dialog->height() > halfway);
        QTRY_COMPARE_LE(dialog->geometry().bottom(),
                        dialog->screen()->availableGeometry().bottom());
        fold->click();
        QTRY_VERIFY(dialog->height() < halfway);

        button->click();
        QTRY_COMPARE(labelsIn(m_window->page()).filter(u"Drained "_s),
                     QStringList{u"Drained 2 of 14 instances. 12 instances stay in traffic."_s});
        // The message of the status line leaves the state in sight.
        QStringList status;
        for (const auto texts = paintedTexts(*window().findChild<StatusLine *>());
             const auto &each : texts)
            status += each.text;
        QVERIFY2(status.join(u' ').contains(QRegularExpression(u"Connected.*Drained"_s)),
                 qPrintable(status.join(u'|')));

        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QTRY_VERIFY(m_window->action(u"undo"_s)->isEnabled());
        m_window->action(u"undo"_s)->trigger();
        QTRY_VERIFY(child<QPushButton>(m_window->page(), u"confirmButton"_s)->isEnabled());
        child<QPushButton>(m_window->page(), u"confirmButton"_s)->click();
        QTRY_COMPARE(m_window->session().counts()[InstanceState::Drained], 0);
    }

    void findsWordsInAnyOrder()
    {
        const QStringList orders = found(u"orders eu"_s);
        QVERIFY2(orders.value(0).startsWith("orders etcd-registry"_L1),
                 qPrintable(orders.join(u'\n')));
        QVERIFY2(orders.value(0).endsWith(" / shop / eu | 2 instances"_L1),
                 qPrintable(orders.value(0)));
        QCOMPARE(found(u"eu orders"_s), orders);
        QCOMPARE(found(u"shop/eu/orders"_s).value(0), orders.value(0));
        const auto *list = search(u"eu orders"_s).findChild<QTreeWidget *>();
        QVERIFY(list->topLevelItem(0)->data(0, TableModel::SignRole).toInt() >= 0);

        QCOMPARE(found(m_cluster.busiestHost()).value(0),
                 u"%1 Host | %2 instances"_s.arg(m_cluster.busiestHost()).arg(countOnHost()));
        QCOMPARE(found(u"doctor"_s), QStringList{u"Problems Go | Ctrl+4"_s});
        for (const QString &synonym : {u"wall"_s, u"full screen"_s}) {
            const QStringList rows = found(synonym);
            QVERIFY2(rows.contains(u"Present View | F5"_s), qPrintable(rows.join(u'\n')));
        }
    }

    void isAsHighAsItsResults()
    {
        const int many = search({}).height();
        const int one = search(u"doctor"_s).height();
        const Palette &empty = search(u"qqq zzz"_s);
        QCOMPARE_LT(one, many / 2);
        QCOMPARE_LT(empty.height(), one);
        QCOMPARE(labelsIn(empty),
                 QStringList{u"Nothing found. Try fewer words, or search in Keys."_s});
    }

    void menusAreShortAndStay()
    {
        const auto shownIn = [](const QWidget &menu) {
            QList<QAction *> actions = menu.actions();
            actions.removeIf(
                [](const QAction *each) { return each->isSeparator() || !each->isVisible(); });
            return actions;
        };
        const QList<QAction *> menus = shownIn(*window().findChild<QMenuBar *>());
        for (const QAction *menu : menus)
            QVERIFY2(shownIn(*menu->menu()).size() <= 12, qPrintable(menu->text()));
        m_window->action(u"showKeys"_s)->trigger();
        QCOMPARE(shownIn(*window().findChild<QMenuBar *>()), menus);

        m_window->action(u"showServices"_s)->trigger();
        ServiceTree &tree = m_window->tree();
        const QModelIndex registry = tree.model()->index(1, 0);
        Q_EMIT tree.customContextMenuRequested(tree.visualRect(registry).center());
        const QList<QAction *> entries = tree.findChild<QMenu *>()->actions();
        QVERIFY(entries.contains(m_window->action(u"hideRegistry"_s)));
        for (const QString &id :
             {u"joinLike"_s, u"openUrl"_s, u"inspect"_s, u"edit"_s, u"showHistory"_s})
            QVERIFY2(!entries.contains(m_window->action(id)), qPrintable(id));

        delete tree.findChild<QMenu *>();
        Q_EMIT tree.customContextMenuRequested(tree.visualRect(tree.model()->index(0, 0)).center());
        QCOMPARE(tree.findChild<QMenu *>()->actions(), QList{m_window->action(u"join"_s)});
    }

    void menusAreInOrder()
    {
        m_window->action(u"showServices"_s)->trigger();
        ServiceTree &tree = m_window->tree();
        const auto entriesAt = [&tree](const QModelIndex &row) {
            delete tree.findChild<QMenu *>();
            tree.scrollTo(row);
            Q_EMIT tree.customContextMenuRequested(tree.visualRect(row).center());
            return tree.findChild<QMenu *>()->actions();
        };
        const QModelIndex service =
            m_window->session().model().find(Scope::of(m_window->idOf(u"shop/orders"_s)));
        QVERIFY(entriesAt(service).contains(m_window->action(u"showHistory"_s)));
        for (const QModelIndex &group : {tree.model()->index(1, 0), service.parent()}) {
            QCOMPARE(entriesAt(group).constFirst(), m_window->action(u"join"_s));
            QCOMPARE(entriesAt(group).constLast(), m_window->action(u"leave"_s));
        }

        const QList<QAction *> views = child<QMenu>(window(), u"goMenu"_s)->actions().first(8);
        for (int i = 0; i < views.size(); ++i)
            QCOMPARE(views.at(i)->shortcut().toString(), u"Ctrl+%1"_s.arg(i + 1));
        delete tree.findChild<QMenu *>();
    }

    void columnsNeedNoMouse()
    {
        m_window->action(u"columns"_s)->trigger();
        const QList<QAction *> entries = m_window->panel().table()->findChild<QMenu *>()->actions();
        const auto port = std::ranges::find(entries, u"Port"_s, &QAction::text);
        QVERIFY(port != entries.end());
        (*port)->trigger();
        QTRY_VERIFY(!m_window->panel().table()->isColumnHidden(InstanceModel::Port));
    }

    /// The last test, as it deletes keys.
    void leaveSparesReadOnlyInstances()
    {
        QVERIFY(openHost());
        QVERIFY(m_window->action(u"leave"_s)->isEnabled());
        m_window->action(u"leave"_s)->trigger();
        auto *dialog = child<ConfirmDialog>(m_window->page(), {});
        const int all = countOnHost(), spared = countOnHost(u"acme"_s);
        const QStringList texts = labelsIn(*dialog);
        QCOMPARE(texts.value(0),
                 u"Deregister %1 of the %2 instances on %3 from staging?"_s.arg(all - spared)
                     .arg(all)
                     .arg(m_cluster.busiestHost()));
        QVERIFY2(texts.contains(u"The registry is read-only."), qPrintable(texts.join(u'|')));

        child<QPushButton>(*dialog, u"confirmButton"_s)->click();
        const auto registeredIn = [this](bool isReadOnly) {
            return std::ranges::count_if(m_window->session().rows(), [&](const Row &row) {
                return row.instance->hostname() == m_cluster.busiestHost()
                       && row.instance->api == Api::V3 // the v2 owners register again
                       && isInferred(row.instance->registry) == isReadOnly;
            });
        };
        QTRY_COMPARE(registeredIn(false), 0);
        QCOMPARE(registeredIn(true), spared);
    }
};

QTEST_MAIN(TestHosts)

} // namespace HostsTests

#include "tst_hosts.moc"
