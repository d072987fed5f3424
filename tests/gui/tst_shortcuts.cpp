// SPDX-License-Identifier: MIT
#include "gui/actions/actions.h"
#include "gui/actions/shortcutsdialog.h"
#include "gui/settings/settingsdialog.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "model/session/settings.h"

#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ShortcutsTests {

/// The dialog that changes keyboard shortcuts, without a mouse.
class TestShortcuts : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void init();
    void cleanup() { m_window.reset(); }

    void hasTheKeysOfTheSettings();
    void givesAndTakes();
    void removes();
    void refusesWhatOthersNeed_data();
    void refusesWhatOthersNeed();
    void isFoundInTheSettings();

private:
    void restart();
    void open() const;
    ShortcutsDialog *dialog() const { return m_window->findChild<ShortcutsDialog *>(); }
    QAction *action(const char *name) const
    {
        return child<QAction>(*m_window, QString::fromLatin1(name));
    }
    QString keysOf(const char *name) const { return Actions::keysOf(*action(name)); }
    static void press(int key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key(key), modifiers);
    }
    /// Finds an action, and goes to the field for its first shortcut.
    void choose(const QString &words) const
    {
        auto *search = dialog()->findChild<QLineEdit *>({}, Qt::FindDirectChildrenOnly);
        search->setFocus();
        search->selectAll();
        QTest::keyClicks(search, words);
        press(Qt::Key_Return);
        press(Qt::Key_Return);
        QVERIFY(qobject_cast<QKeySequenceEdit *>(QApplication::focusWidget()));
    }
    void pressButton(const QString &text) const
    {
        for (int i = 0; i < 10 && QApplication::focusWidget() != button(*dialog(), text); ++i)
            press(Qt::Key_Tab);
        press(Qt::Key_Return);
    }
    bool says(const QString &text) const
    {
        const auto labels = dialog()->findChildren<QLabel *>();
        return std::ranges::any_of(labels, [&](const QLabel *each) {
            return each->isVisible() && each->text().contains(text);
        });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestShortcuts::init()
{
    IsolatedTest::init();
    m_folder = std::make_unique<QTemporaryDir>();
    restart();
}

/// Begins anew with what the file has.
void TestShortcuts::restart()
{
    m_window.reset();
    m_settings.reset();
    m_settings = std::make_unique<Settings>(m_folder->filePath(u"settings.ini"_s));
    startWithInstances(*m_settings);
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
}

void TestShortcuts::open() const
{
    action("shortcutsAction")->trigger();
    dialog()->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(dialog()));
}

/// Actions have the keys that somebody chose, and the list of keys says so.
void TestShortcuts::hasTheKeysOfTheSettings()
{
    QCOMPARE(keysOf("joinAction"), u"Ctrl+J"_s);
    m_settings->setShortcuts(u"join"_s, {u"F8"_s, u"Ctrl+Insert"_s});
    m_settings->setShortcuts(u"refresh"_s, {});
    restart();
    QCOMPARE(action("joinAction")->shortcuts(), (QList<QKeySequence>{{u"F8"_s}, {u"Ctrl+Ins"_s}}));
    QVERIFY(action("refreshAction")->shortcuts().isEmpty());

    open();
    const auto *list = dialog()->findChild<QTreeWidget *>();
    QMap<QString, QString> keys;
    for (int i = 0; i < list->topLevelItemCount(); ++i)
        keys.insert(list->topLevelItem(i)->text(1), list->topLevelItem(i)->text(2));
    QCOMPARE(keys.value(u"Join"_s), u"F8, Ctrl+Ins"_s);
    QCOMPARE(keys.value(u"Refresh"_s, u"missing"_s), QString());
    QCOMPARE(keys.value(u"Keyboard shortcuts"_s), u"F1"_s);
    for (const QAction *each : m_window->findChildren<QAction *>()) {
        if (!each->objectName().isEmpty() && !each->shortcuts().isEmpty())
            QVERIFY2(keys.values().join(u' ').contains(each->shortcut().toString()),
                     qPrintable(each->text()));
    }
}

/// What another action has is taken from it only when that was answered.
void TestShortcuts::givesAndTakes()
{
    open();
    choose(u"view refresh"_s);
    press(Qt::Key_J, Qt::ControlModifier);
    QVERIFY(says(u"Join (Ctrl+J)"_s));
    QCOMPARE(keysOf("joinAction"), u"Ctrl+J"_s);
    QCOMPARE(keysOf("refreshAction"), u"Ctrl+R"_s);
    pressButton(u"Reassign shortcut"_s);
    QCOMPARE(keysOf("joinAction"), QString());
    QCOMPARE(keysOf("refreshAction"), u"Ctrl+J"_s);
    QCOMPARE(action("refreshAction")->toolTip().section(u'\n', -1), u"Ctrl+J"_s);
    QVERIFY(!action("joinAction")->toolTip().contains(u"Ctrl"_s));

    choose(u"ctrl+j"_s); // Refresh, by its keys
    press(Qt::Key_F8);   // which nobody has
    QCOMPARE(keysOf("refreshAction"), u"F8"_s);
    choose(u"filter"_s);
    press(Qt::Key_Tab); // to its second shortcut
    press(Qt::Key_F9, Qt::ShiftModifier);
    QCOMPARE(keysOf("filterAction"), u"/, Shift+F9"_s);
    restart();
    QCOMPARE(keysOf("joinAction"), QString());
    QCOMPARE(keysOf("refreshAction"), u"F8"_s);
    QCOMPARE(keysOf("filterAction"), u"/, Shift+F9"_s);

    open();
    choose(u"view refresh"_s);
    pressButton(u"Default"_s);
    QCOMPARE(keysOf("refreshAction"), u"Ctrl+R"_s);
    QVERIFY(!button(*dialog(), u"Default"_s)->isEnabled());
    pressButton(u"All defaults"_s);
    QCOMPARE(keysOf("joinAction"), QString());
    pressButton(u"Reset all"_s);
    QCOMPARE(keysOf("joinAction"), u"Ctrl+J"_s);
    QCOMPARE(keysOf("filterAction"), u"/, Ctrl+F"_s);
    QVERIFY(!button(*dialog(), u"All defaults"_s)->isEnabled());
    press(Qt::Key_Escape);
    QTRY_VERIFY(!dialog());
}

void TestShortcuts::removes()
{
    open();
    choose(u"view refresh"_s);
    press(Qt::Key_Backspace);
    QCOMPARE(keysOf("refreshAction"), QString());
    restart();
    QCOMPARE(keysOf("refreshAction"), QString());
}

void TestShortcuts::refusesWhatOthersNeed_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("keys");
    QTest::addColumn<QString>("refusal");
    QTest::newRow("opens menus") << u"refreshAction"_s << u"Alt+V"_s << u"Alt with a letter"_s;
    QTest::newRow("moves") << u"refreshAction"_s << u"Down"_s << u"Down is reserved"_s;
    QTest::newRow("copies") << u"refreshAction"_s << u"Ctrl+C"_s << u"Ctrl+C is reserved"_s;
    QTest::newRow("selects all") << u"refreshAction"_s << u"Ctrl+A"_s << u"Ctrl+A is reserved"_s;
    QTest::newRow("presses buttons")
        << u"refreshAction"_s << u"Return"_s << u"Return is reserved"_s;
    QTest::newRow("in the table only") << u"openUrlAction"_s << u"Shift+Del"_s << QString();
    QTest::newRow("types") << u"refreshAction"_s << u"R"_s
                           << QString(); // in text fields it still does
}

/// Menus, buttons, tables and text fields keep their keys.
void TestShortcuts::refusesWhatOthersNeed()
{
    QFETCH(QString, name);
    QFETCH(QString, keys);
    QFETCH(QString, refusal);
    open();
    const auto *action = child<QAction>(*m_window, name);
    choose(Actions::nameOf(*action));
    const QKeyCombination pressed = QKeySequence(keys)[0];
    press(pressed.key(), pressed.keyboardModifiers());
    QCOMPARE(Actions::keysOf(*action) == keys, refusal.isEmpty());
    QVERIFY(refusal.isEmpty() || says(refusal));
}

void TestShortcuts::isFoundInTheSettings()
{
    action("settingsAction")->trigger();
    auto *settings = m_window->findChild<SettingsDialog *>();
    settings->find(u"Keyboard shortcuts..."_s);
    QPushButton *shortcuts = button(*settings, u"Keyboard shortcuts..."_s);
    QVERIFY(shortcuts->isVisible());
    shortcuts->click();
    QVERIFY(dialog()->isVisible());
}

QTEST_MAIN(TestShortcuts)

} // namespace ShortcutsTests

#include "tst_shortcuts.moc"
