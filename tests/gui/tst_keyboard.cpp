// SPDX-License-Identifier: MIT
#include "gui/browser/commands.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/instancepanel.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "layout/nativelayout.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include "etcdcluster.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

#include <QApplication>
#include <QCheckBox>
#include <QDialog>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeyboardTests {

/// A day with the window and without a mouse. Every key goes to where the focus is.
class TestKeyboard : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void walksTheWindow();

private:
    static QWidget *focus()
    {
        QWidget *popup = QApplication::activePopupWidget();
        return popup                         ? popup
               : QApplication::focusWidget() ? QApplication::focusWidget()
                                             : QApplication::activeWindow();
    }
    static void press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(focus(), Qt::Key(key), modifiers);
    }
    static void type(const QString &text) { QTest::keyClicks(focus(), text); }
    /// Types over what a field has.
    static void fill(const QString &text)
    {
        press(Qt::Key_A, Qt::ControlModifier);
        type(text);
    }
    /// Presses Tab until the focus is where this is true.
    template <typename Widget, typename Is>
    static bool tabTo(Is is)
    {
        for (int i = 0; i < 60; ++i) {
            const auto *widget = qobject_cast<Widget *>(focus());
            if (widget && is(widget))
                return true;
            press(Qt::Key_Tab);
        }
        return false;
    }
    static bool tabTo(const QString &name)
    {
        return tabTo<QWidget>([&](const QWidget *each) { return each->objectName() == name; });
    }
    static bool tabToButton(const QString &text)
    {
        return tabTo<QAbstractButton>([&](const QAbstractButton *each) {
            return each->text().remove(u'&').startsWith(text);
        });
    }
    const TableView *table() const { return m_window->findChild<InstancePanel *>()->table(); }
    QString rows() const ///< the services in the table
    {
        QStringList services;
        const InstanceModel &model = m_window->findChild<InstancePanel *>()->model();
        for (int row = 0; row < model.rowCount(); ++row)
            services.append(model.row(row).instance->service);
        services.sort();
        return services.join(u' ');
    }
    bool isInDialog() const
    {
        const QWidget *active = QApplication::activeWindow();
        return active && active != m_window.get();
    }
    bool isBack() const ///< in the window, which a desktop would have activated
    {
        if (!std::ranges::none_of(m_window->findChildren<QDialog *>(), &QWidget::isVisible))
            return false;
        m_window->activateWindow();
        return QApplication::activeWindow() == m_window.get(); // and not a dialog that is hidden
    }

    EtcdCluster m_cluster;
    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestKeyboard::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    QVERIFY(m_cluster.put(Api::V3, u"services/shop/cart/1"_s, "not JSON"));
    for (const QString &name : {u"orders"_s, u"search"_s}) {
        const Service service{.name = name, .nameSpace = u"shop"_s, .hostname = u"h"_s, .port = 1};
        const Layout::Record record = nativeLayout().encode(service).value();
        QVERIFY(m_cluster.put(Api::V3, record.key, record.value));
    }
    m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
    m_settings->journalFolder.set(m_folder.filePath(u"journal"_s));
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->resize(1280, 800);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

void TestKeyboard::walksTheWindow()
{
    // Connect
    QCOMPARE(focus()->objectName(), u"connectionField"_s);
    type(m_cluster.connectionString(u"/shop?api=v3"_s));
    press(Qt::Key_Return);
    QTRY_COMPARE(focus()->objectName(), u"overview"_s);

    // Open the worst service, and visit each page
    QTRY_COMPARE(qobject_cast<TableView *>(focus())->model()->rowCount(), 3);
    press(Qt::Key_Home);
    press(Qt::Key_Return);
    QCOMPARE(rows(), u"cart"_s);
    QCOMPARE(focus(), table());
    for (const auto &[key, name] : {std::pair(Qt::Key_3, u"hosts"_s),
                                    {Qt::Key_4, u"problems"_s},
                                    {Qt::Key_5, u"nodes"_s},
                                    {Qt::Key_1, u"overview"_s},
                                    {Qt::Key_2, u"instances"_s}}) {
        const auto goTo = [key = key] {
            press(key, Qt::ControlModifier);
            return focus()->objectName();
        };
        QTRY_COMPARE(goTo(), name);
    }
    press(Qt::Key_T, Qt::ControlModifier);
    QCOMPARE(focus()->objectName(), u"connectionField"_s);
    press(Qt::Key_Tab, Qt::ControlModifier);
    QCOMPARE(focus(), table());
    press(Qt::Key_PageDown, Qt::ControlModifier);
    press(Qt::Key_Escape); // closes the new tab
    QCOMPARE(focus(), table());
    QTRY_COMPARE(rows(), u"cart orders search"_s);

    // Go round by Tab, as one reads
    const QStringList read{u"clusterTabs"_s,
                           u"&Join..."_s,
                           u"filter"_s,
                           u"servicesPage"_s,
                           u"EtcdRegistry::ServiceTree"_s,
                           u"instancesMode"_s,
                           u"instances"_s,
                           u"documentText"_s,
                           u"qt_tabwidget_tabbar"_s};
    QStringList reached;
    press(Qt::Key_Down); // chooses a row, so that there are details
    QVERIFY(tabTo(read.first()));
    do {
        const auto *button = qobject_cast<QAbstractButton *>(focus());
        const QString name = focus()->objectName();
        reached += !name.isEmpty() ? name
                   : button        ? button->text()
                                   : QString::fromLatin1(focus()->metaObject()->className());
        press(Qt::Key_Tab);
    } while (focus()->objectName() != read.first() && reached.size() < 60);
    reached.removeIf([&](const QString &each) { return !read.contains(each); });
    QCOMPARE(reached, read);

    // Find what is broken, and look at it
    press(Qt::Key_Slash);
    type(u"state:broken"_s);
    press(Qt::Key_Down);
    QTRY_COMPARE(rows(), u"cart"_s);
    QVERIFY(table()->hasFocus() && table()->selectionModel()->hasSelection());
    press(Qt::Key_Return);
    QTRY_VERIFY(isInDialog());
    press(Qt::Key_Escape);
    QTRY_VERIFY(isBack());
    press(Qt::Key_Slash);
    press(Qt::Key_Escape);
    QTRY_COMPARE(rows(), u"cart orders search"_s);

    // Join three
    press(Qt::Key_J, Qt::ControlModifier);
    QTRY_VERIFY(isInDialog());
    QVERIFY(tabTo(u"name"_s));
    fill(u"mine"_s);
    QVERIFY(tabTo(u"port"_s));
    fill(u"8080"_s);
    QVERIFY(tabTo(u"options"_s));
    press(Qt::Key_Space);
    QVERIFY(tabTo(u"ttl"_s));
    fill(u"2"_s);
    QVERIFY(tabTo(u"count"_s));
    fill(u"3"_s);
    QVERIFY(tabToButton(u"Join (3"_s));
    press(Qt::Key_Return);
    QTRY_VERIFY(isBack());
    QTRY_COMPARE(rows(), u"cart mine mine mine orders search"_s);

    // Pause the one that is chosen, from its menu, and see it expire
    QVERIFY(tabTo<QWidget>([this](const QWidget *each) { return each == table(); }));
    const auto *panel = m_window->findChild<InstancePanel *>();
    QTRY_VERIFY(std::ranges::any_of(panel->selectedRows(), &Row::ours));
    const InstanceId chosen = panel->currentRow().value().instance->id();
    press(Qt::Key_E, Qt::AltModifier);
    QTRY_VERIFY(QApplication::activePopupWidget());
    press(Qt::Key_B);
    QTRY_VERIFY(m_window->session()->model().isAnyBeatPaused({chosen}));
    QTRY_VERIFY(isBack());
    QTRY_COMPARE(panel->model().expiredCount(), 1); // it keeps its row

    // Filter, and leave what is found
    press(Qt::Key_Slash);
    type(u"port:8081"_s);
    press(Qt::Key_Return);
    QTRY_COMPARE(rows(), u"mine"_s);
    press(Qt::Key_Delete);
    QTRY_VERIFY(isInDialog());
    QVERIFY(tabToButton(u"Leave"_s));
    press(Qt::Key_Return);
    QTRY_VERIFY(isBack());
    QTRY_COMPARE(rows(), QString());
    // The watch may be ahead of the reply, and disconnecting would ask about the pending deletion.
    QTRY_VERIFY(!m_window->findChild<Commands *>()->isLeaving());
    press(Qt::Key_F, Qt::ControlModifier | Qt::ShiftModifier);
    QTRY_COMPARE(rows(), u"cart mine mine orders search"_s);

    // Export
    press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(isInDialog());
    const QString file = m_folder.filePath(u"mine.json"_s);
    fill(file);
    press(Qt::Key_Return);
    QTRY_VERIFY(isBack());
    QTRY_VERIFY(QFile::exists(file));

    // Change a setting
    press(Qt::Key_Comma, Qt::ControlModifier);
    QTRY_VERIFY(isInDialog());
    type(u"compact"_s);
    QVERIFY(tabTo<QCheckBox>([](const QCheckBox *) { return true; }));
    press(Qt::Key_Space);
    QVERIFY(m_settings->compact.value());
    press(Qt::Key_Escape);
    QTRY_VERIFY(isBack());

    // Disconnect: the next connection can be typed at once
    press(Qt::Key_D, Qt::ControlModifier);
    QTRY_VERIFY(isInDialog());
    QVERIFY(tabToButton(u"Leave"_s));
    press(Qt::Key_Return);
    QTRY_VERIFY(!m_window->session() && isBack());
    QCOMPARE(focus()->objectName(), u"connectionField"_s);
}

QTEST_MAIN(TestKeyboard)

} // namespace KeyboardTests

#include "tst_keyboard.moc"
