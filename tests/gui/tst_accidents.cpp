// SPDX-License-Identifier: MIT
#include "gui/actions/palette.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/confirmdialog.h"
#include "gui/widgets/noticebar.h"
#include "isolatedtest.h"
#include "model/session/sessionedits.h"
#include "rawkeys.h"
#include "testmain.h"
#include "testwindow.h"

#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QWindow>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace AccidentsTests {

/// Typing, Enter and double clicks write nothing that the user has not seen. The oracles are
/// etcd's revision and, for writes that would still be on their way, the write guard.
class TestAccidents : public IsolatedTest
{
    Q_OBJECT

    EtcdCluster m_etcd{{.v2 = false}};
    std::unique_ptr<TestWindow> m_window;
    std::unique_ptr<QSignalSpy> m_writes;
    qint64 m_revision = 0;
    int m_tests = 0;

    QWidget &window() const { return *(*m_window)->window(); }
    Session &session() const { return *m_window->page().session(); }
    ConfirmDialog *dialog() const { return window().findChild<ConfirmDialog *>(); }
    QString openService() const
    {
        return m_window->page().browser()->instances()->model().scope().service;
    }
    Service service(const QString &name) const
    {
        return {.name = name,
                .nameSpace = session().connection().nameSpace,
                .hostname = u"127.0.0.1"_s,
                .port = 80,
                .ttl = 900s,
                .heartbeat = 400s};
    }
    [[nodiscard]] bool join(const QString &name) const
    {
        const qsizetype count = session().rows().size();
        return QSignalSpy(session().model().join({service(name)}), &Batch::finished).wait(hangLimit)
               && eventually([&] { return session().rows().size() > count; });
    }
    [[nodiscard]] bool select(const QString &name) const
    {
        enter(name);
        return eventually([this] { return m_window->page().selection().rows.size() == 1; });
    }
    void enter(const QString &text) const
    {
        m_window->trigger("find");
        const QPointer palette = child<Palette>(window(), {});
        QTest::keyClicks(child(*palette, {}), text);
        QTest::keyClick(child(*palette, {}), Qt::Key_Return);
        palette->close();
        drainEvents();
    }
    /// As the window system sends it. `time` is in milliseconds.
    static void pressEnter(const QWidget &widget, quint64 time, bool isHeld = false)
    {
        QKeyEvent press(QEvent::KeyPress, Qt::Key_Return, {}, u"\r"_s, isHeld);
        press.setTimestamp(time);
        QCoreApplication::sendEvent(widget.window()->windowHandle(), &press);
    }
    static QPoint centerOf(const QWidget &widget)
    {
        return widget.mapToGlobal(widget.rect().center());
    }
    /// At a point of the screen. Two at one point make a double click, even in different windows.
    static void click(const QWidget &widget, QPoint pointer, bool isFirstOfTwo = false)
    {
        const int time = QTest::lastMouseTimestamp;
        QTest::mouseClick(widget.window()->windowHandle(), Qt::LeftButton, {},
                          widget.window()->mapFromGlobal(pointer));
        if (isFirstOfTwo) // Qt Test adds a pause after each click
            QTest::lastMouseTimestamp = time + 10;
    }
    static void doubleClick(const QWidget &widget)
    {
        const QPoint pointer = centerOf(widget);
        click(widget, pointer, true);
        click(widget, pointer);
    }
    void watchWrites()
    {
        m_writes = std::make_unique<QSignalSpy>(&session().writeGuard(), &WriteGuard::aboutToWrite);
        m_revision = RawKeys::revision(m_etcd);
    }
    bool hasWritten() { return !m_writes->isEmpty() || RawKeys::revision(m_etcd) != m_revision; }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<TestWindow>();
        // Not testNamespace(), whose words the palette would find.
        QVERIFY(m_window->open(m_etcd.connectionString(u"/n%1?api=v3"_s.arg(++m_tests))));
        QTRY_VERIFY(session().accessRefusal().isEmpty() && session().knowsPast());
    }
    void cleanup()
    {
        m_writes.reset();
        m_window.reset();
    }

    void findsNoActionByItsTarget()
    {
        QVERIFY(join(u"thumbnails"_s));
        QVERIFY(QSignalSpy(session().model().leave(instancesOf(session().rows())), &Batch::finished)
                    .wait(hangLimit));
        QTRY_VERIFY(session().rows().isEmpty());
        QTRY_VERIFY(child<QAction>(window(), u"undoAction"_s)->text().contains(u"thumbnails"));
        watchWrites();
        for (const QString &text : {u"thumbnails"_s, u"127.0.0.1:80"_s, u"thmbn"_s}) {
            enter(text);
            QVERIFY2(!dialog() && !hasWritten(), qPrintable(text));
        }

        enter(u"undo"_s);
        QVERIFY(dialog() && !hasWritten());
        QVERIFY(textIn(dialog()).contains(u"thumbnails at 127.0.0.1:80"));
        QTest::keyClick(dialog(), Qt::Key_Return);
        QTRY_COMPARE_GT(RawKeys::revision(m_etcd), m_revision);
    }

    void aPlaceComesBeforeAnActionThatWrites()
    {
        const QStringList names{u"undo-log"_s,   u"sick-leave"_s,   u"pause-heartbeat-job"_s,
                                u"duplicates"_s, u"join-service"_s, u"mosquitto"_s};
        for (const QString &name : names)
            QVERIFY(join(name));
        m_window->settings().confirmLeaving.set(false);
        m_window->settings().confirmClosing.set(false);
        QVERIFY(select(names.last()));
        watchWrites();
        const QStringList typed{u"undo"_s,      u"leave"_s, u"pause heartbeat"_s,
                                u"duplicate"_s, u"join"_s,  u"quit"_s};
        for (qsizetype i = 0; i < names.size(); ++i) {
            enter(typed[i]);
            QVERIFY2(!hasWritten(), qPrintable(typed[i]));
            QCOMPARE(openService(), names[i]);
        }
    }

    void asksAlthoughConfirmationsAreOff_data()
    {
        QTest::addColumn<QString>("question");
        QTest::newRow("undo") << u"Undo Join (...web at 127.0.0.1:80"_s;
        QTest::newRow("leave") << u"Deregister ...web at 127.0.0.1:80"_s;
        QTest::newRow("pause heartbeat") << u"Pause the heartbeat of ...web at 127.0.0.1:80"_s;
        QTest::newRow("resume") << u"Resume the heartbeat of ...web at 127.0.0.1:80"_s;
        QTest::newRow("close tab") << u"Deregister your instances"_s;
        QTest::newRow("quit") << u"Deregister your instances"_s;
    }

    /// Each word could be the name of a service that has just gone.
    void asksAlthoughConfirmationsAreOff()
    {
        QFETCH(QString, question);
        const QString typed = QString::fromLatin1(QTest::currentDataTag());
        m_window->settings().confirmLeaving.set(false);
        m_window->settings().confirmClosing.set(false);
        QVERIFY(join(u"web"_s) && select(u"web"_s));
        if (typed == u"resume") {
            m_window->trigger("beat");
            QTRY_VERIFY(child<QAction>(window(), u"beatAction"_s)->text().startsWith(u"Resume"));
        }
        watchWrites();
        enter(typed);
        QVERIFY(!hasWritten() && dialog());
        for (const QStringList parts = question.split(u"..."_s); const QString &part : parts)
            QVERIFY2(textIn(dialog()).contains(part), qPrintable(textIn(dialog())));
        QTest::keyClick(dialog(), Qt::Key_Return);
        QTRY_VERIFY(hasWritten());
    }

    void repeatedInputConfirmsNothing_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::newRow("confirmation") << u"leave"_s;
        QTest::newRow("form") << u"duplicate"_s;
    }

    void repeatedInputConfirmsNothing()
    {
        QFETCH(QString, typed);
        QVERIFY(join(u"web"_s) && select(u"web"_s));
        watchWrites();
        m_window->trigger("find");
        QLineEdit *field = child(*child<Palette>(window(), {}), {});
        QTRY_VERIFY(field->hasFocus());
        field->setText(typed);
        const QPoint pointer = centerOf(*field);
        click(*field, pointer, true);
        pressEnter(*field, 1000);
        QWidget *opened = QApplication::activeModalWidget();
        QVERIFY(opened);
        QTRY_COMPARE(QApplication::activeWindow(), opened);

        pressEnter(*opened, 2000, true);
        QVERIFY2(!hasWritten(), "Enter was held");
        pressEnter(*opened, 2150);
        QVERIFY2(!hasWritten(), "Enter was pressed twice");
        const auto buttons = opened->findChildren<QPushButton *>();
        const QPushButton &confirm = **std::ranges::find_if(buttons, &QPushButton::isDefault);
        opened->move(opened->pos() + pointer - centerOf(confirm));
        QTRY_VERIFY(confirm.rect().contains(confirm.mapFromGlobal(pointer)));
        click(confirm, pointer);
        QVERIFY2(!hasWritten(), "a double click ended on the button");
        pressEnter(*opened, 4000);
        QTRY_VERIFY(hasWritten());
    }

    void aDoubleClickDoesNotAnswerTheNextNotice()
    {
        NoticeBar bar(nullptr, {});
        int answers = 0;
        bar.show(u"First"_s, u"Skip it"_s,
                 [&] { bar.show(u"Second"_s, u"Join it"_s, [&] { ++answers; }); });
        QVERIFY(QTest::qWaitForWindowExposed(&bar));
        const QPushButton &next = *button(bar, u"Skip it"_s);
        doubleClick(next);
        QCOMPARE(answers, 0);
        click(next, centerOf(next));
        QCOMPARE(answers, 1);
    }

    void repeatedInputStillEditsAndSteps()
    {
        QDialog form;
        auto *editor = new QPlainTextEdit(&form);
        auto *step = new QPushButton(u"Earlier"_s, &form);
        const QSignalSpy steps(step, &QPushButton::clicked);
        form.show();
        editor->setFocus();
        QTRY_VERIFY(editor->hasFocus());
        pressEnter(form, 100'000);
        pressEnter(form, 100'050);
        pressEnter(form, 100'100, true);
        QCOMPARE(editor->toPlainText(), u"\n\n\n"_s);
        doubleClick(*step);
        QCOMPARE(steps.size(), 2);
    }

    void aHeldShortcutWritesOnce()
    {
        QVERIFY(join(u"web"_s) && select(u"web"_s));
        m_window->trigger("edit");
        QList<QAction *> actions = child<InspectDialog>(window(), {})->actions();
        for (const QString &id : {u"undo"_s, u"leave"_s, u"beat"_s, u"disconnect"_s})
            actions += child<QAction>(window(), id + u"Action"_s);
        for (const QAction *action : std::as_const(actions))
            QVERIFY2(!action->autoRepeat(), qPrintable(action->text()));
    }

    void enterDoesNotTakeOver()
    {
        m_window->trigger("join");
        auto *form = child<JoinDialog>(window(), {});
        form->taken(u"The key is taken."_s, 0);
        QVERIFY(form->focusWidget() != button(*form, u"Take over"_s));
    }
};

QTEST_MAIN(TestAccidents)

} // namespace AccidentsTests

#include "tst_accidents.moc"
