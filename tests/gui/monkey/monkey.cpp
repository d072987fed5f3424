// SPDX-License-Identifier: MIT
#include "monkey.h"

#include "allowlist.h"
#include "gui/document/documentedit.h"
#include "steplog.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QMetaProperty>
#include <QPlainTextEdit>
#include <QPointer>
#include <QTest>
#include <QWindow>

#include <algorithm>
#include <array>
#include <functional>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

QString nameOf(const QWidget &widget)
{
    const auto *button = qobject_cast<const QAbstractButton *>(&widget);
    const QString type = QString::fromLatin1(widget.metaObject()->className()).section(u':', -1);
    return u"%1 %2 %3"_s.arg(type, widget.objectName(), button ? button->text() : QString())
        .simplified();
}

/// The parts of this window that a user could operate and the monkey may.
template <typename Widget>
QList<Widget *> usableIn(const QWidget &window)
{
    QList<Widget *> widgets = window.findChildren<Widget *>();
    widgets.removeIf([&](const QWidget *each) {
        return !each->isVisible() || !each->isEnabled() || each->window() != &window
               || each->size().isEmpty() || !Allowlist::allowsInput(*each);
    });
    return widgets;
}

bool isTextField(const QWidget *widget)
{
    const auto *line = qobject_cast<const QLineEdit *>(widget);
    const auto *text = qobject_cast<const QPlainTextEdit *>(widget);
    return (line && !line->isReadOnly()) || (text && !text->isReadOnly());
}

bool isControl(const QWidget *widget)
{
    constexpr std::array classes{"QAbstractButton",
                                 "QComboBox",
                                 "QTabBar",
                                 "QScrollBar",
                                 "EtcdRegistry::LinkLabel",
                                 "EtcdRegistry::TimelineView"};
    return isTextField(widget) || std::ranges::any_of(classes, [&](const char *name) {
               return widget->inherits(name);
           });
}

/// Texts that make sense in this field, so that dialogs often succeed.
QStringList textsFor(const QWidget &field)
{
    if (field.inherits("EtcdRegistry::FilterField"))
        return {u"web"_s,
                u"!api"_s,
                u"namespace:eu"_s,
                u"/[0-4]$/"_s,
                u"held:yes"_s,
                u"state:late"_s,
                u"load:1"_s,
                u"nowhere"_s,
                u"/(/"_s,
                {},
                {},
                {}};
    if (field.inherits("QPlainTextEdit"))
        return {uR"({"version":"2"})"_s, u"zone=a"_s, u"{"_s, {}};
    if (field.objectName() == "findField"_L1)
        return {u"o"_s, u"port"_s, u"\""_s, u"nowhere"_s, {}};
    if (field.objectName() == "nameField"_L1) // the confirmation in production
        return {u"monkey"_s};
    if (field.objectName() == "name"_L1)
        return {u"web"_s, u"test"_s};
    return {u"1"_s, u"7"_s, u"8080"_s, u"web"_s, u"services/soak/"_s, u"<b>&x"_s, {}};
}

} // namespace

Monkey::Monkey(QWidget &mainWindow, QRandomGenerator &random, StepLog &log)
    : m_mainWindow(mainWindow)
    , m_random(random)
    , m_log(log)
{
    // Qt shows the menu of a button in a nested event loop, which blocks the step that opened it.
    m_blockedTimer.setInterval(100);
    m_blockedTimer.callOnTimeout(&m_blockedTimer, [this] {
        if (QWidget *popup = QApplication::activePopupWidget())
            usePopup(*popup);
    });
}

void Monkey::step()
{
    m_blockedTimer.start();
    takeStep();
    m_blockedTimer.stop();
}

void Monkey::takeStep()
{
    if (QWidget *popup = QApplication::activePopupWidget())
        return usePopup(*popup);
    QWidget &window = chooseWindow();
    if (!Allowlist::allowsWindow(window)) {
        m_log.add(u"close unlisted "_s + nameOf(window));
        window.close();
        return;
    }
    m_usedWindows.insert(window.metaObject()->className());
    if (!window.isActiveWindow()) {
        m_log.add(u"activate "_s + nameOf(window));
        window.activateWindow();
    } else if (chance(8)) {
        turnWheel(window);
    } else if (&window == &m_mainWindow) {
        useMainWindow();
    } else {
        useDialog(window);
    }
}

/// Mostly the active one. A dialog that is not modal stays open for a while behind the main window.
QWidget &Monkey::chooseWindow()
{
    if (QWidget *modal = QApplication::activeModalWidget())
        return *modal;
    if (QWidget *active = QApplication::activeWindow(); active && active->isVisible() && chance(92))
        return *active;
    QWidgetList windows = m_mainWindow.findChildren<QWidget *>();
    windows.removeIf([](const QWidget *each) { return !each->isWindow() || !each->isVisible(); });
    return *pick(windows << &m_mainWindow);
}

void Monkey::usePopup(QWidget &popup)
{
    auto *menu = qobject_cast<QMenu *>(&popup);
    if (!menu) // of a combo box or a completer
        return press(popup,
                     pick(std::array{Qt::Key_Down, Qt::Key_Up, Qt::Key_Return, Qt::Key_Escape}));
    QList<QAction *> actions = menu->actions();
    actions.removeIf([](const QAction *each) {
        return each->isSeparator() || !each->isVisible() || !each->isEnabled()
               || !Allowlist::allows(*each);
    });
    if (actions.isEmpty() || chance(15))
        return press(popup, Qt::Key_Escape);
    QAction *action = pick(actions);
    m_log.add(u"choose "_s + action->text());
    menu->setActiveAction(action);
    QTest::keyClick(menu, action->menu() ? Qt::Key_Right : Qt::Key_Return);
}

void Monkey::useDialog(QWidget &dialog)
{
    const int dice = m_random.bounded(100);
    if (dice < 12)
        press(dialog, Qt::Key_Escape);
    else if (dice < 32)
        press(dialog, Qt::Key_Return);
    else if (dice < 42)
        pressAnyKey(dialog);
    else if (dice < 50)
        useAnyView(dialog);
    else if (dice < 70 && !usableIn<DocumentEdit>(dialog).isEmpty())
        useAnyDocument(dialog);
    else
        useAnyControl(dialog);
}

void Monkey::useMainWindow()
{
    const int dice = m_random.bounded(100);
    if (dice < 48) {
        useAnyView(m_mainWindow);
    } else if (dice < 52) {
        useAnyDocument(m_mainWindow);
    } else if (dice < 68) {
        useAnyControl(m_mainWindow);
    } else if (dice < 80) {
        pressAnyKey(m_mainWindow);
    } else if (dice < 93) {
        triggerAnyAction();
    } else if (dice < 99) { // most of the product is in this view
        for (const auto buttons = usableIn<QAbstractButton>(m_mainWindow);
             const QAbstractButton *each : buttons) {
            if (each->objectName() == "servicesPage"_L1)
                return click(*each, each->rect().center(), nameOf(*each));
        }
    } else {
        const QSize size(m_random.bounded(800, 1700), m_random.bounded(500, 1000));
        m_log.add(u"resize to %1 x %2"_s.arg(size.width()).arg(size.height()));
        m_mainWindow.resize(size);
    }
}

void Monkey::useAnyView(const QWidget &window)
{
    const QList<QAbstractItemView *> views = usableIn<QAbstractItemView>(window);
    if (views.isEmpty())
        return;
    QAbstractItemView *view = pick(views);
    if (auto *header = qobject_cast<QHeaderView *>(view))
        useHeader(*header);
    else
        useView(*view);
}

void Monkey::useView(QAbstractItemView &view)
{
    const QWidget &viewport = *view.viewport();
    QPoint position = anyPointIn(viewport);
    for (int tries = 0; tries < 4 && !view.indexAt(position).isValid(); ++tries)
        position.setY(m_random.bounded(position.y() + 1));
    const QString what = u"%1, row %2 \"%3\""_s.arg(nameOf(view))
                             .arg(view.indexAt(position).row())
                             .arg(view.indexAt(position).data().toString());
    const int dice = m_random.bounded(100);
    if (dice < 66) {
        click(viewport, position, what);
    } else if (dice < 76) {
        click(viewport, position, what, Qt::LeftButton,
              chance(50) ? Qt::ControlModifier : Qt::ShiftModifier);
    } else if (dice < 84) {
        click(viewport, position, what, Qt::RightButton);
    } else if (dice < 88) {
        const QWidget *window = view.window();
        const QPoint inWindow = viewport.mapTo(window, position);
        if (pointAt(viewport, position, u"double-click "_s + what))
            QTest::mouseDClick(window->windowHandle(), Qt::LeftButton, {}, inWindow);
    } else {
        pointAt(viewport, position, u"point at "_s + what);
    }
}

void Monkey::useHeader(QHeaderView &header)
{
    const QWidget &viewport = *header.viewport();
    const QPoint position = anyPointIn(viewport);
    const int column = header.logicalIndexAt(position);
    const QString title =
        column < 0 ? QString() : header.model()->headerData(column, Qt::Horizontal).toString();
    const QString what = u"header \"%1\" of %2"_s.arg(title, nameOf(*header.parentWidget()));
    if (chance(88))
        return click(viewport, position, what, chance(88) ? Qt::LeftButton : Qt::RightButton);
    QWindow *window = header.window()->windowHandle();
    const QPoint from = viewport.mapTo(header.window(), position);
    const QPoint to = viewport.mapTo(header.window(), anyPointIn(viewport));
    if (!pointAt(viewport, position, u"drag "_s + what))
        return;
    QTest::mousePress(window, Qt::LeftButton, {}, from);
    QTest::mouseMove(window, (from + to) / 2);
    QTest::mouseMove(window, to);
    QTest::mouseRelease(window, Qt::LeftButton, {}, to);
}

void Monkey::useAnyDocument(QWidget &window)
{
    const QList<DocumentEdit *> documents = usableIn<DocumentEdit>(window);
    if (documents.isEmpty())
        return;
    DocumentEdit *document = pick(documents);
    const int dice = m_random.bounded(100);
    if (dice < 50) {
        const QWidget *part =
            dice < 20 ? document->findChild<QWidget *>(u"gutter"_s) : document->viewport();
        return click(*part, anyPointIn(*part), nameOf(*part),
                     dice < 44 ? Qt::LeftButton : Qt::RightButton);
    }
    static const QStringList keys =
        u"Ctrl+F Ctrl+F F3 Shift+F3 Ctrl+[ Ctrl+] Ctrl+C Ctrl+S Ctrl+S 7 7 7 Backspace"_s.split(
            u' ');
    document->setFocus();
    press(window, QKeySequence(pick(keys))[0]);
}

void Monkey::useAnyControl(const QWidget &window)
{
    QWidgetList controls = usableIn<QWidget>(window);
    controls.removeIf(std::not_fn(isControl));
    if (controls.isEmpty())
        return;
    QWidget *control = pick(controls);
    if (isTextField(control))
        return typeInto(*control);
    // A check box reacts only near its text.
    const bool isButton = control->inherits("QAbstractButton");
    const QPoint nearLeft(std::min(control->width(), control->height()) / 2, control->height() / 2);
    click(*control, isButton ? nearLeft : anyPointIn(*control), nameOf(*control));
}

/// Fails the test if that changes an input without the focus.
void Monkey::turnWheel(const QWidget &window)
{
    QWidgetList targets = usableIn<QWidget>(window);
    targets.removeIf([](const QWidget *each) {
        return !isControl(each) && !each->inherits("QAbstractSpinBox")
               && each->objectName() != "qt_scrollarea_viewport"_L1;
    });
    if (targets.isEmpty())
        return;
    const QPointer<const QWidget> target = pick(targets);
    const QPoint position = anyPointIn(*target);
    const QPoint notches(0,
                         QWheelEvent::DefaultDeltasPerStep * pick(std::array{-20, -3, -1, 1, 3}));
    const QString what = u"turn the wheel by %1 over %2"_s.arg(notches.y()).arg(nameOf(*target));
    if (!pointAt(*target, position, what))
        return;
    const auto valueOf = [&target] {
        const QWidget *input = target;
        while (input && !input->inherits("QComboBox") && !input->inherits("QAbstractSpinBox"))
            input = input->parentWidget();
        return input && !input->hasFocus() ? input->metaObject()->userProperty().read(input)
                                           : QVariant();
    };
    const QVariant before = valueOf();
    QWheelEvent turn(target->mapTo(&window, position), target->mapToGlobal(position), {}, notches,
                     Qt::NoButton, chance(85) ? Qt::NoModifier : Qt::ShiftModifier,
                     Qt::NoScrollPhase, false);
    QSpontaneKeyEvent::setSpontaneous(&turn); // or it would not reach a parent
    QCoreApplication::instance()->notify(window.windowHandle(), &turn);
    ++m_wheelTurns;
    if (target)
        QCOMPARE(valueOf(), before);
}

void Monkey::typeInto(QWidget &field)
{
    const QString text = pick(textsFor(field));
    m_log.add(u"type \"%1\" into %2"_s.arg(text, nameOf(field)));
    field.setFocus();
    QTest::keyClick(&field, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(&field, Qt::Key_Backspace);
    QTest::keyClicks(&field, text);
}

void Monkey::pressAnyKey(QWidget &window)
{
    const QWidget *focus = QApplication::focusWidget();
    if (!focus || !Allowlist::allowsInput(*focus))
        return press(window, Qt::Key_Tab);
    static const QStringList keys =
        u"Up Down Down Left Right Home End PgUp PgDown Tab Backtab Space Return Esc Del Shift+Down "
        "Ctrl+A Ctrl+Z Ctrl+Z Alt+1 Alt+2 Alt+4 Alt+6"_s.split(u' ');
    press(window, QKeySequence(pick(keys))[0]);
}

void Monkey::triggerAnyAction()
{
    auto *action = m_mainWindow.findChild<QAction *>(pick(Allowlist::actionNames()));
    if (!action->isEnabled())
        return;
    if (!action->shortcut().isEmpty() && action->shortcutContext() == Qt::WindowShortcut)
        return press(m_mainWindow, action->shortcut()[0]);
    m_log.add(u"trigger "_s + action->objectName());
    action->trigger();
}

/// Moves the pointer. Returns false if something else is there, before the move or after it.
bool Monkey::pointAt(const QWidget &widget, QPoint position, const QString &step)
{
    const QPointer<const QWidget> target(&widget);
    const QWidget *window = widget.window();
    const QPoint inWindow = widget.mapTo(window, position);
    if (window->childAt(inWindow) != target)
        return false;
    m_log.add(step);
    QTest::mouseMove(window->windowHandle(), inWindow);
    return target && window->childAt(inWindow) == target;
}

void Monkey::click(const QWidget &widget, QPoint position, const QString &what,
                   Qt::MouseButton button, Qt::KeyboardModifiers modifiers)
{
    const QWidget *window = widget.window();
    const QPoint inWindow = widget.mapTo(window, position);
    const QString verb = button == Qt::RightButton ? u"right-click "_s
                         : modifiers               ? u"extend to "_s
                                                   : u"click "_s;
    if (pointAt(widget, position, verb + what))
        QTest::mouseClick(window->windowHandle(), button, modifiers, inWindow);
}

void Monkey::press(QWidget &window, QKeyCombination keys)
{
    const QWidget *focus = window.focusWidget();
    m_log.add(
        u"press %1 in %2"_s.arg(QKeySequence(keys).toString(), nameOf(focus ? *focus : window)));
    QTest::keyClick(window.windowHandle(), keys.key(), keys.keyboardModifiers());
}

/// Not (0, 0), which Qt Test takes for the centre of the window.
QPoint Monkey::anyPointIn(const QWidget &widget)
{
    return {m_random.bounded(1, std::max(widget.width(), 2)),
            m_random.bounded(1, std::max(widget.height(), 2))};
}

} // namespace EtcdRegistry
