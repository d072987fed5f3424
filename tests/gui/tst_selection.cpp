// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/actions/palette.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/servicetree.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/confirmdialog.h"
#include "gui/edit/instancelist.h"
#include "gui/overview/summaryview.h"
#include "gui/widgets/elidedlabel.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/session/sessionedits.h"
#include "rawkeys.h"
#include "testclock.h"
#include "testmain.h"
#include "testwindow.h"

#include <QMenu>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QRandomGenerator>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTextBrowser>
#include <QTextTable>
#include <QToolBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SelectionTests {

/// The tree, the one selection and the three dialogs, on a real cluster with two registries.
class TestSelection : public IsolatedTest
{
    Q_OBJECT

    using Ports = QSet<int>; ///< each instance has its own

    Session &session() const { return *m_window->page().session(); }
    InstancePanel &panel() const { return *m_window->page().browser()->instances(); }
    ServiceTree &tree() const { return *child<ServiceTree>(m_window->page(), {}); }
    QAction *action(const QString &id) const
    {
        return child<QAction>(*(*m_window)->window(), id + "Action"_L1);
    }
    int pick(qsizetype count) { return m_random.bounded(int(count)); }

    /// "shop/eu/web" in the native registry, or "pay" in Kratos.
    QString put(const QString &path, int port)
    {
        const QString nameSpace = path.contains(u'/') ? path.section(u'/', 0, -2) : QString();
        const auto record =
            layoutOf(RegistryId(Api::V3, nameSpace.isEmpty() ? u"kratos"_s : u"native"_s))
                .encode({.name = path.section(u'/', -1),
                         .nameSpace = nameSpace,
                         .hostname = u"127.0.0.%1"_s.arg(port % 3 + 1),
                         .port = port});
        return m_etcd->put(Api::V3, record->key, record->value, 900) ? record->key : QString();
    }

    void open(const Profile &profile = {})
    {
        QVERIFY(m_window->open(m_etcd->connectionString(), profile));
        QTRY_VERIFY(session().rows().size() == 12 && session().knowsPast());
        activate();
    }

    void activate(QWidget *dialog = nullptr) const
    {
        QWidget *window = dialog ? dialog : (*m_window)->window();
        QVERIFY(eventually([window] { // another window may still have its activation queued
            window->activateWindow();
            drainEvents();
            return QApplication::activeWindow() == window;
        }));
    }

    static void click(QTreeView &view, const QModelIndex &row, Qt::KeyboardModifiers modifiers = {})
    {
        view.scrollTo(row);
        view.setFocus();
        QTest::mouseClick(view.viewport(), Qt::LeftButton, modifiers,
                          view.visualRect(row).center());
    }

    void openService(const QString &nameSpace, const QString &name) const
    {
        const RegistryId registry(Api::V3, nameSpace.isEmpty() ? u"kratos"_s : u"native"_s);
        click(tree(), session().model().find({nameSpace, name, registry}));
    }

    QModelIndex anyTreeRow()
    {
        QModelIndexList rows;
        for (QModelIndex row = tree().model()->index(0, 0); row.isValid();
             row = tree().indexBelow(row))
            rows += row;
        return rows.at(pick(rows.size()));
    }

    void selectAtRandom()
    {
        TableView &table = *panel().currentTable();
        const int rows = table.isVisible() ? table.model()->rowCount() : 0;
        switch (pick(rows > 0 ? 7 : 2)) {
        case 0:
            return click(tree(), anyTreeRow());
        case 1:
            return action(QStringList{u"showServices"_s, u"showInstances"_s, u"showHosts"_s}.at(
                              pick(3)))
                ->trigger();
        case 2:
            return click(table, table.model()->index(pick(rows), 0));
        case 3:
        case 4:
            return click(table, table.model()->index(pick(rows), 0), Qt::ControlModifier);
        case 5: // often by a time, whose order is held while a row is selected
            return table.sortByColumn(&table == panel().table() && pick(2)
                                          ? InstanceModel::LivesOn
                                          : pick(table.model()->columnCount()),
                                      pick(2) ? Qt::AscendingOrder : Qt::DescendingOrder);
        default:
            table.setFocus();
            QTest::keyClick(&table, pick(2) ? Qt::Key_Down : Qt::Key_Up,
                            pick(2) ? Qt::ShiftModifier : Qt::NoModifier);
        }
    }

    /// What the rows on the screen stand for; or the tree's `row`, by the names on its path.
    Rows expectedRows(const QModelIndex &row) const
    {
        const TableView &table = *panel().currentTable();
        const auto isMeant = [&](const Instance &instance) {
            if (row.isValid()) {
                QString path;
                for (QModelIndex level = row; level.isValid(); level = level.parent())
                    path.prepend(level.data().toString() + u'/');
                return QString((instance.nameSpace.isEmpty()
                                    ? u"Kratos/"_s
                                    : u"etcd-registry/%1/"_s.arg(instance.nameSpace))
                               + instance.service + u'/')
                    .startsWith(path);
            }
            return table.isVisible()
                   && std::ranges::any_of(
                       table.selectionModel()->selectedRows(), [&](const QModelIndex &index) {
                           if (&table == panel().table())
                               return index.data(InstanceModel::KeyRole) == instance.key
                                      && !index.data(InstanceModel::GoneRole).toBool();
                           const QString name =
                               index.siblingAtColumn(Summary::Name).data().toString();
                           return name
                                  == (&table == panel().hosts() ? instance.hostname
                                                                : instance.service);
                       });
        };
        Rows rows = session().update()->rows;
        const InstanceModel &model = panel().model();
        rows.removeIf([&](const Row &each) {
            const bool isShown =
                model.scope().contains(*each.instance) && model.source().filter().matches(each);
            return !isMeant(*each.instance) || (!row.isValid() && !isShown);
        });
        return rows;
    }

    /// The instances that the open dialogs are about. It closes them.
    Ports takeTargets() const
    {
        Ports ports;
        for (const auto dialogs = m_window->page().findChildren<QDialog *>();
             QDialog * dialog : dialogs) {
            if (dialog->isHidden())
                continue;
            if (const auto *list = dialog->findChild<InstanceList *>()) {
                for (int row = 0; row < list->topLevelItemCount(); ++row)
                    ports += list->topLevelItem(row)->text(1).section(u':', -1).toInt();
            } else if (const auto *details = dialog->findChild<DetailsPanel *>()) {
                for (const Rows rows = details->rows(); const Row &row : rows)
                    ports += row.instance->port().toInt();
            }
            dialog->deleteLater();
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return ports;
    }

    static QMenu *openMenu(QTreeView &view, const QModelIndex &row)
    {
        const QPoint position = view.visualRect(row).center();
        QTest::mousePress(view.viewport(), Qt::RightButton, {}, position);
        Q_EMIT view.customContextMenuRequested(position);
        return qobject_cast<QMenu *>(QApplication::activePopupWidget());
    }

    static void choose(QMenu &menu, QAction *action)
    {
        if (!action->isEnabled() || !menu.actions().contains(action))
            return menu.hide();
        menu.setActiveAction(action);
        QTest::keyClick(&menu, Qt::Key_Return);
    }

    void editOwn(const QString &before, const QString &after) const
    {
        action(u"edit"_s)->trigger();
        const QPointer dialog = child<InspectDialog>(m_window->page(), {});
        auto *editor = child<QPlainTextEdit>(*dialog, u"documentText"_s);
        editor->setPlainText(editor->toPlainText().replace(before, after));
        child<QPushButton>(*dialog, u"saveValue"_s)->click();
        QTRY_VERIFY(!dialog);
    }

    QStringList ourUrls() const
    {
        QStringList urls;
        for (const Row &row : session().rows()) {
            if (row.instance->port().toInt() > 8000)
                urls += row.instance->url();
        }
        return urls;
    }

    std::optional<EtcdCluster> m_etcd;
    std::unique_ptr<TestWindow> m_window;
    QRandomGenerator m_random;
    const QStringList m_paths{u"shop/cart"_s, u"shop/eu/web"_s, u"pay"_s, u"mail"_s};

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        QVERIFY2(m_etcd.emplace(EtcdClusterOptions{.v2 = false}).start(),
                 qPrintable(m_etcd->error()));
        for (int port = 100; port < 112; ++port)
            QVERIFY(!put(m_paths.at(port % 4), port).isEmpty());
        m_window = std::make_unique<TestWindow>();
    }

    void cleanup() { m_window.reset(); }

    void everyWayTargetsTheSelection_data()
    {
        QTest::addColumn<int>("seed");
        const int first = qEnvironmentVariableIntValue("SELECTION_SEED");
        for (const int seed : {first + 1, first + 2})
            QTest::addRow("seed %d", seed) << seed;
    }

    void everyWayTargetsTheSelection()
    {
        QFETCH(int, seed);
        m_random.seed(seed);
        open();
        QStringList added;
        int started = 0;
        for (int step = 0; step < 100; ++step) {
            selectAtRandom();
            if (pick(3) == 0) {
                if (added.size() > 2)
                    QVERIFY(m_etcd->remove(Api::V3, added.takeAt(pick(added.size()))));
                added += put(m_paths.at(pick(4)), 200 + step);
                QTRY_COMPARE(session().rows().size(), 12 + added.size());
            }
            drainEvents();
            activate();

            enum Way : quint8 { ToolBar, Shortcut, InPalette, TableMenu, TreeMenu };
            const QString id =
                QStringList{u"leave"_s, u"drain"_s, u"edit"_s, u"inspect"_s}.at(pick(4));
            TableView &table = *panel().currentTable();
            auto way = Way(pick(5));
            if (way == TableMenu && (!table.isVisible() || table.model()->rowCount() == 0))
                way = ToolBar;
            const QModelIndex treeRow = way == TreeMenu ? anyTreeRow() : QModelIndex();
            QMenu *menu = nullptr;
            if (way == TreeMenu) {
                menu = openMenu(tree(), treeRow);
            } else if (way == TableMenu) {
                const QModelIndex row = table.model()->index(pick(table.model()->rowCount()), 0);
                table.scrollTo(row);
                menu = openMenu(table, row);
                QVERIFY(table.selectionModel()->isSelected(row));
            }

            Rows rows = expectedRows(treeRow);
            // Only opening a host sets a filter here. All of its instances stand for the host.
            const bool isHost =
                &table == panel().hosts()
                || (&table == panel().table() && !panel().model().source().filter().isEmpty()
                    && rows.size() > 1
                    && table.selectionModel()->selectedRows().size() == table.model()->rowCount());
            rows.removeIf([&](const Row &row) {
                return id != "inspect"_L1 && row.state == InstanceState::Down;
            });
            const bool canDrain = std::ranges::any_of(
                rows, [](const Row &row) { return row.instance->nameSpace.isEmpty(); });
            const bool isGroup = treeRow.isValid() && tree().model()->hasChildren(treeRow);
            // The menu of a host or a namespace omits what is meant for one instance or service.
            const bool isOmitted = menu && (id == "edit"_L1 || id == "inspect"_L1)
                                   && (treeRow.isValid() ? isGroup : isHost);
            Ports expected;
            if ((id != "edit"_L1 || rows.size() == 1) && (id != "drain"_L1 || canDrain)
                && !isOmitted
                && (id != "inspect"_L1 || !Selection{.rows = rows}.hasSeveralServices())) {
                for (const Row &row : std::as_const(rows))
                    expected += row.instance->port().toInt();
            }
            QVERIFY(action(id)->isEnabled()
                    || action(id)->toolTip().section(u'\n', 0, 0).endsWith(u'.')); // it says why

            if (menu) {
                choose(*menu, action(id));
            } else if (way == ToolBar) {
                QTest::mouseClick(child<QToolBar>(*(*m_window)->window(), u"toolBar"_s)
                                      ->widgetForAction(action(id)),
                                  Qt::LeftButton);
            } else if (way == Shortcut) {
                const bool enterOpensRow = id == "inspect"_L1 && &table != panel().table();
                (enterOpensRow || !table.isVisible() || pick(2) ? static_cast<QWidget &>(tree())
                                                                : table)
                    .setFocus();
                QTest::keySequence((*m_window)->window(), action(id)->shortcut());
            } else {
                action(u"find"_s)->trigger();
                auto *palette = (*m_window)->findChild<Palette *>();
                Q_EMIT palette->chosen(action(id));
                delete palette;
            }
            if (const auto *dialog = m_window->page().findChild<ConfirmDialog *>())
                QCOMPARE(child(*dialog, u"nameField"_s)->isVisible(), isGroup);
            const Ports targets = takeTargets();
            QVERIFY2(targets == expected,
                     qPrintable(
                         u"step %1, %2, way %3: %4 instead of %5"_s.arg(step).arg(id).arg(way).arg(
                             QDebug::toString(targets), QDebug::toString(expected))));
            started += !targets.isEmpty();
        }
        QVERIFY2(started > 30, qPrintable(QString::number(started)));
    }

    void joinsMovesLeavesAndUndoes()
    {
        open();
        openService(u"shop/eu"_s, u"web"_s); // one click, without expanding anything
        QCOMPARE(panel().model().rowCount(), 3);
        QVERIFY(
            child<QPlainTextEdit>(*m_window->page().findChild<DetailsPanel *>(), u"documentText"_s)
                ->isVisible());

        action(u"join"_s)->trigger();
        const QPointer dialog = child<JoinDialog>(m_window->page(), {});
        activate(dialog);
        child(*dialog, u"hostname"_s)->setText(u"127.0.0.9"_s);
        QTest::keyClicks(dialog->focusWidget(), u"8001"_s);
        QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(!dialog);
        QTRY_VERIFY(panel().currentRow() && panel().currentRow()->ours);
        QCOMPARE(panel().model().rowCount(), 4);

        editOwn(u"\"port\": 8001"_s, u"\"port\": 8002"_s);
        QTRY_COMPARE(ourUrls(), QStringList{u"http://127.0.0.9:8002"_s});
        QTRY_VERIFY(panel().currentRow() && panel().currentRow()->instance->port() == "8002"_L1);
        editOwn(u"http://127.0.0.9:8002"_s, u"http://127.0.0.8:8003"_s);
        QTRY_COMPARE(ourUrls(), QStringList{u"http://127.0.0.8:8003"_s});
        QCOMPARE(session().model().instanceOf(session().model().registrations().constLast()).host,
                 u"127.0.0.8:8003"_s);

        activate();
        child(*(*m_window)->window(), u"filter"_s)->setFocus(); // a text field keeps Ctrl+Z
        const QSignalSpy undone(action(u"undo"_s), &QAction::triggered);
        QTest::keySequence(QApplication::focusWidget(), QKeySequence::Undo);
        QCOMPARE(undone.size(), 0);
        tree().setFocus();
        for (const QString &url : {u"http://127.0.0.9:8002"_s, u"http://127.0.0.9:8001"_s}) {
            QTRY_VERIFY(!session().edits().undoStack().last()->batch);
            QTRY_VERIFY(action(u"undo"_s)->text().startsWith(u"&Undo address change ("));
            const QSignalSpy done(m_window->page().commands(), &Commands::done);
            QTest::keySequence((*m_window)->window(), QKeySequence::Undo);
            QTRY_COMPARE(ourUrls(), QStringList{url});
            QTRY_VERIFY(!done.isEmpty());
            QVERIFY(done.constLast().at(0).toString().startsWith(u"Undid the address change"));
            QTRY_VERIFY(panel().currentRow()
                        && url.endsWith(panel().currentRow()->instance->port()));
        }
    }

    void theTreeRemembersAndNoInstanceTakesOver()
    {
        open();
        openService(u""_s, u"pay"_s);
        QVERIFY(m_etcd->remove(Api::V3, panel().currentRow().value().instance->key()));
        QTRY_COMPARE(session().rows().size(), 11);
        QVERIFY(!action(u"leave"_s)->isEnabled());

        const Scope shop{u"shop"_s, {}, RegistryId(Api::V3, u"native"_s)};
        tree().collapse(session().model().find(shop));
        m_window->restart();
        QVERIFY(m_window->open(m_etcd->connectionString()));
        QTRY_VERIFY(session().model().hasRegistryLevel());
        QVERIFY(!tree().isExpanded(session().model().find(shop)));
        QVERIFY(tree().isExpanded(session().model().find(shop.parent())));
    }

    void deletesNothingWhileItAsks()
    {
        open({.name = u"prod"_s, .environment = Environment::Production});
        QTRY_VERIFY(session().accessRefusal().isEmpty());
        openService(u""_s, u"pay"_s);
        const qint64 revision = RawKeys::revision(*m_etcd);
        action(u"leave"_s)->trigger();
        child<QPushButton>(m_window->page(), u"confirmButton"_s)->click();
        bool isAnswered = false;
        m_window->page().commands()->whenLeft([&] { isAnswered = true; });
        const QSignalSpy started(&session().edits().undoStack(), &UndoStack::leaveStarted);
        advanceClock(6s);
        button(*child<QMessageBox>(m_window->page(), {}), u"Keep them"_s)->click();
        QVERIFY(isAnswered && started.isEmpty());
        QCOMPARE(RawKeys::revision(*m_etcd), revision);
    }

    void opensTheManual()
    {
        action(u"manual"_s)->trigger();
        auto *view = (*m_window)->findChild<QTextBrowser *>();
        QVERIFY(view && view->toPlainText().contains(u"Troubleshooting"));
        Q_EMIT view->anchorClicked(QUrl(u"start/tutorial.md"_s));
        static const QRegularExpression picture(u"<img src=\"([^\"]+)\""_s);
        const QUrl name(picture.match(view->toHtml()).captured(1));
        QVERIFY(!view->loadResource(QTextDocument::ImageResource, name).value<QImage>().isNull());
        Q_EMIT view->anchorClicked(QUrl(u"../reference/cli.md#wait"_s));
        QTRY_VERIFY(view->verticalScrollBar()->value() > 0);
        const auto *table =
            qobject_cast<QTextTable *>(view->document()->rootFrame()->childFrames().value(0));
        QVERIFY(table && table->format().borderCollapse());
        view->backward();
        QCOMPARE(view->source().fileName(), u"tutorial.md"_s);
        Q_EMIT view->anchorClicked(QUrl(u"../guides/connect.md"_s)); // it has a long command
        QVERIFY(view->toPlainText().contains(u"password.txt status"));
        QCOMPARE_LE(view->document()->size().width(), qreal(view->viewport()->width()));
    }
};

QTEST_MAIN(TestSelection)

} // namespace SelectionTests

#include "tst_selection.moc"
