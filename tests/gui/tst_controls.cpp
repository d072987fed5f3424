// SPDX-License-Identifier: MIT
#include "gui/style/colors.h"
#include "gui/style/icons.h"
#include "gui/style/theme.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/linkbutton.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/viewswitch.h"
#include "isolatedtest.h"
#include "testmain.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QToolBar>
#include <QToolButton>
#include <QTreeWidget>
#include <QVBoxLayout>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ControlsTests {

using Theme::Role;

/// The bounds of the pixels that have this colour.
static QRect areaOf(Role role, QWidget &widget, const QRect &part = {0, 0, -1, -1})
{
    const QImage image = widget.grab(part).toImage();
    const QRgb wanted = Theme::color(role, QApplication::palette()).rgb();
    QRect area;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            if (image.pixel(x, y) == wanted)
                area |= QRect(x, y, 1, 1);
        }
    }
    return area;
}

static bool activate(QWidget &window)
{
    window.show();
    window.activateWindow();
    return QTest::qWaitForWindowActive(&window);
}

/// How the style paints controls, in both themes.
class TestControls : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<Theme::Scheme>("scheme");
        QTest::newRow("light") << Theme::Scheme::Light;
        QTest::newRow("dark") << Theme::Scheme::Dark;
    }

    void init()
    {
        IsolatedTest::init();
        QFETCH_GLOBAL(const Theme::Scheme, scheme);
        Theme::apply(*qApp, scheme);
    }

    void fillsThePrimaryToolButton()
    {
        QToolBar bar;
        bar.setObjectName(u"toolBar"_s);
        bar.setIconSize({48, 48}); // so that its lines cover whole pixels
        QWidget *button = bar.widgetForAction(bar.addAction(Theme::icon("keys"_L1), QString()));
        button->setProperty("primary", true);
        button->style()->polish(button);
        bar.show();
        QCOMPARE(areaOf(Role::Accent, *button), button->rect());
        QVERIFY(!areaOf(Role::Base, *button).isEmpty());
        QCOMPARE(areaOf(Role::Text, *button), QRect());
    }

    void fillsOnlyTheSelectedView()
    {
        for (const Qt::Orientation orientation : {Qt::Vertical, Qt::Horizontal}) {
            ViewSwitch views(orientation);
            views.add(u"selected"_s, u"Services"_s);
            views.add(u"hovered"_s, u"Keys"_s);
            views.show();
            QWidget &hovered = *views.button(1);
            const QImage before = hovered.grab().toImage();
            hovered.setAttribute(Qt::WA_UnderMouse);
            QVERIFY(hovered.grab().toImage() != before);
            QVERIFY(areaOf(Role::Selection, *views.button(0)).width() > hovered.width() / 2);
            QVERIFY(hovered.grab().toImage().pixel(4, hovered.height() / 2)
                    != Theme::color(Role::Selection, QApplication::palette()).rgb());
        }
    }

    void keepsRoomBesideAnIcon()
    {
        QCOMPARE(Theme::icon("keys"_L1).pixmap(QSize(22, 16), 1.0).size(), QSize(22, 16));
    }

    void hasAGreyNeutralBanner()
    {
        NoticeBar bar(nullptr);
        bar.inform(u"A note"_s, {}, {});
        QCOMPARE(areaOf(Role::Selection, bar), QRect());
        QCOMPARE(areaOf(Role::Window, bar).width(), bar.width());
        QVERIFY(bar.findChild<QLabel *>()->indent() > 0);
    }

    void marksTheFocusOnceAndOnlyForTheKeyboard()
    {
        QWidget window;
        auto *table = new QTreeWidget;
        table->setAllColumnsShowFocus(true);
        table->setItemDelegate(new RowDelegate(table));
        table->addTopLevelItems({new QTreeWidgetItem({u"a"_s}), new QTreeWidgetItem({u"b"_s})});
        auto *button = new QToolButton;
        auto *field = new QLineEdit;
        auto *layout = new QVBoxLayout(&window);
        for (QWidget *each : QList<QWidget *>{table, button, field})
            layout->addWidget(each);
        QVERIFY(activate(window));
        const QRect row = table->visualItemRect(table->topLevelItem(0));

        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, row.center());
        QVERIFY(table->hasFocus());
        QCOMPARE(areaOf(Role::Accent, window), QRect());
        QTest::keyClick(table, Qt::Key_Shift);
        QCOMPARE(areaOf(Role::Accent, window), QRect());
        QTest::keyClick(table, Qt::Key_Down);
        QCOMPARE(areaOf(Role::Accent, window).height(), row.height());
        QTest::keyClick(table, Qt::Key_Tab);
        QCOMPARE(areaOf(Role::Accent, window), button->geometry());
        QTest::mouseClick(button, Qt::LeftButton);
        QCOMPARE(areaOf(Role::Accent, window), QRect());
        QTest::mouseClick(field, Qt::LeftButton);
        QCOMPARE(areaOf(Role::Accent, window), field->geometry());
    }

    void keepsTheSelectionWhenTheMarkAppears()
    {
        FactsView view;
        view.setFacts({{u"Key"_s, u"value"_s}});
        QVERIFY(activate(view));
        QTest::mouseClick(view.viewport(), Qt::LeftButton);
        view.moveCursor(QTextCursor::Start);
        QVERIFY(view.find(u"value"_s));
        QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(view.textCursor().selectedText(), u"value"_s);
    }

    void underlinesShortcutsOnlyForTheKeyboard()
    {
        QWidget window;
        const QMenu menu;
        QVERIFY(activate(window));
        const auto underlines = [](const QWidget &widget) {
            return widget.style()->styleHint(QStyle::SH_UnderlineShortcut, nullptr, &widget) != 0;
        };
        QTest::mouseClick(&window, Qt::LeftButton);
        QVERIFY(!underlines(window) && !underlines(menu));
        QTest::keyPress(&window, Qt::Key_Alt);
        QVERIFY(underlines(window) && underlines(menu));
        QTest::keyRelease(&window, Qt::Key_Alt);
        QVERIFY(!underlines(window) && underlines(menu));

        QTest::keyPress(&window, Qt::Key_Alt);
        QEvent switchedAway(QEvent::ApplicationDeactivate);
        QCoreApplication::sendEvent(qApp, &switchedAway);
        QVERIFY(!underlines(window));
    }

    void makesNoShortcutOfALink()
    {
        LinkButton link;
        link.setPlainText(u"r&d"_s);
        QCOMPARE(link.shortcut(), QKeySequence());
        QCOMPARE(link.toolTip(), u"r&d"_s);
    }
};

QTEST_MAIN(TestControls)

} // namespace ControlsTests

#include "tst_controls.moc"
