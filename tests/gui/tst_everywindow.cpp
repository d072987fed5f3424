// SPDX-License-Identifier: MIT
#include "everywindow.h"

#include "base/keyvalues.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "layout/layoutdescription.h"
#include "layout/layouts.h"
#include "layoutfaults.h"
#include "paths.h"
#include "process/etcdpackage.h"
#include "scenario/scenario.h"
#include "testmain.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAccessible>
#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QDirIterator>
#include <QFile>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace EveryWindowTests {

namespace {

struct Text
{
    QString where;
    QString text;
};

void addCells(QList<Text> &texts, const QString &where, const QAbstractItemModel &model,
              const QModelIndex &parent = {})
{
    constexpr int enough = 50;
    for (int row = 0; row < std::min(model.rowCount(parent), enough); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            const QModelIndex index = model.index(row, column, parent);
            for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole,
                                   Qt::AccessibleDescriptionRole})
                texts.append({where, index.data(role).toString()});
        }
        addCells(texts, where, model, model.index(row, 0, parent));
    }
}

/// All texts that a user can see or hear, now or as soon as the part that has them is shown.
QList<Text> textsIn(QWidget &window)
{
    QList<Text> texts{{u"title"_s, window.windowTitle()}};
    for (const QAction *action : window.findChildren<QAction *>()) {
        for (const QString &text : {action->text(), action->iconText(), action->toolTip()})
            texts.append({u"action "_s + action->objectName(), text});
    }
    for (QWidget *each : widgetsIn(window)) {
        const QString where = widgetName(*each);
        for (const QString &text :
             {each->toolTip(), each->accessibleName(), each->accessibleDescription()})
            texts.append({where, text});
        if (!qobject_cast<QLineEdit *>(each)) // what it has was typed
            texts.append({where, each->property("text").toString()});
        texts.append({where, each->property("placeholderText").toString()});
        if (const auto *facts = qobject_cast<FactsView *>(each))
            texts.append({where, facts->toPlainText()});
        if (const auto *tabs = qobject_cast<QTabBar *>(each)) {
            for (int tab = 0; tab < tabs->count(); ++tab)
                texts.append({where, tabs->tabText(tab)});
        } else if (const auto *choices = qobject_cast<QComboBox *>(each)) {
            addCells(texts, where, *choices->model());
        } else if (const auto *header = qobject_cast<QHeaderView *>(each)) {
            for (int section = 0; header->model() && section < header->count(); ++section) {
                for (const int role : {Qt::DisplayRole, Qt::ToolTipRole})
                    texts.append(
                        {where,
                         header->model()->headerData(section, Qt::Horizontal, role).toString()});
            }
        } else if (const auto *view = qobject_cast<QAbstractItemView *>(each);
                   view && view->model()) {
            addCells(texts, where, *view->model());
        }
    }
    texts.removeIf([](const Text &each) { return each.text.isEmpty(); });
    return texts;
}

/// Whether a translated piece goes on in another one. Sentences and the parts of a list may stand
/// side by side.
bool isGlued(const QString &text)
{
    static const QRegularExpression separator(
        u"[\\n\\t·,;:/|+›]|&nbsp;|^\\. $"_s); // or tr("%1. %2")
    int depth = 0;
    qsizetype ended = -1;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (text[at] == PseudoLanguage::begin && depth++ == 0 && ended >= 0
            && !text.mid(ended + 1, at - ended - 1).contains(separator)
            && !u".!?:"_s.contains(text[ended - 1]))
            return true;
        if (text[at] == PseudoLanguage::end && --depth == 0)
            ended = at;
    }
    return false;
}

/// Without what is the same in every language.
QString withoutData(QString text)
{
    static const QStringList data = [] {
        // What EveryWindow adds, the name of the demo's node and that of a language
        QStringList names{u"ops: demo"_s, u"local"_s, u"Shop EU"_s,
                          u"Shop"_s,      u"Dubbo"_s, u"English"_s};
        for (const LayoutDescription &layout : describedLayouts())
            names += {layout.title, u'/' + layout.name + u'/'};
        names += {u"/config/gateway"_s, commandToInstallEtcd()};
        for (const QString &file : {u":/demo/cast.json"_s, u":/demo/frameworks.json"_s}) {
            QFile demo(file); // names in the registry
            [[maybe_unused]] const bool isOpen = demo.open(QFile::ReadOnly);
            const auto cast = std::get<Scenario>(Scenario::parse(demo.readAll()));
            for (const Scenario::Group &group : cast.groups)
                names += {group.service.name, group.service.nameSpace,
                          QString(group.service.nameSpace).replace(u'/', u" / "_s)};
        }
        names.removeAll(QString());
        std::ranges::sort(names, std::greater(), &QString::size);
        return names;
    }();
    static const QRegularExpression formats(
        u"<[a-z/][^>]*>|&nbsp;|&|"                             // markup and mnemonics
        "\\w+://[^\\s<]+|[\\d.,:]+/[^\\s<]+|services(/\\S+)?|" // addresses and keys
        "^[0-9a-f]{8}-[0-9a-f-]{27}$|"                         // the last segment of a key
        "https?$|^version=\\S+\\nweight=\\d+$|" // examples of what can be typed into a
                                                // field
        "version, |, version|node\\d|held:yes|(service|namespace):|state, store, key, port|"
        "etcd-registry|\\d (UTC|[KMG]iB)|" // the names of a format and of a time zone
        "metadata\\.(zone|weight)|^version$|\\b(Version|Zone|Weight)\\b|eu-central-1\\w|-beta|-"
        "rc1|"                                                            // default columns
        "^eu($|:)|, eu,|(/microservices|geo)/\\S*|\\b[0-9a-f]{12,40}\\b|" // keys and lease IDs
        "\\b[a-z.]+/[0-9a-f-]{36}|" // the key of an instance that was late on a busy machine
        "^endpoints(?= \\[)|"       // the field that a drain changes
        "/microservices|/[0-9a-f-]+…[0-9a-f-]+|(?<= "
        ")(id|name|version|metadata\\.\\w+|endpoints\\.0|\\d): "
        "[^⟧]+|^(id|name|metadata(\\.\\w+)?|endpoints)$|" // the segments and fields of a sample key
        // Journal entries that an earlier visit recorded in its language
        "no\\sresponse\\swithin\\s\\d+\\sm?s|the HTTP/2 handshake timed out"_s);
    text.remove(QLocale().toString(QDate::currentDate(), QLocale::LongFormat)).remove(formats);
    for (const QString &name : data)
        text.remove(name);
    return text;
}

} // namespace

/// The window is right for everybody: in every language, with large fonts, on small screens, and by
/// keyboard and screen reader.
class TestEveryWindow : public QObject
{
    Q_OBJECT
public:
    static void initMain() { EveryWindow::useLargeScreen(); }

private Q_SLOTS:
    void initTestCase() { QVERIFY(m_windows.start()); }
    void pseudoLanguageKeepsCode_data();
    void pseudoLanguageKeepsCode();
    void changesWithTheLanguage();
    void hasRoom_data();
    void hasRoom();
    void comesToRest();
    void canBeHeard();
    void tabReachesEveryControl();
    void highlightsWhatEnterPresses();
    void sharesNoMnemonic();
    void isEveryWindow();

private:
    /// What one visit in the default look has found, for all functions that check this look.
    struct Survey
    {
        QStringList restless, unheard, unreached, misleading, sharedMnemonics, classes;
    };
    const Survey &survey();

    EveryWindow m_windows;
    std::optional<Survey> m_survey;
};

void TestEveryWindow::pseudoLanguageKeepsCode_data()
{
    QTest::addColumn<QString>("source");
    QTest::addColumn<QString>("text");
    QTest::newRow("placeholders") << u"%1 of %n on %L2"_s << u"⟦%1 öƒ %n ööñ %L2⟧"_s;
    QTest::newRow("tags") << u"<b>new</b>&nbsp;<p>"_s << u"⟦<b>ñéŵŵ</b>&nbsp;<p>⟧"_s;
    QTest::newRow("mnemonic") << u"Re&try R&&D"_s << u"⟦Ŕé&tŕŕý Ŕ&&Đđ⟧"_s;
    QTest::newRow("menu") << u"&Join..."_s << u"⟦&Jöíññ⟧..."_s;
    QTest::newRow("files") << u"Text (*.txt *.md)"_s << u"⟦Ţéẋẋţ⟧ (*.txt *.md)"_s;
    QTest::newRow("no words") << u"%1: %2, "_s << u"%1: %2, "_s;
}

void TestEveryWindow::pseudoLanguageKeepsCode()
{
    QFETCH(QString, source);
    const PseudoLanguage language;
    QTEST(language.translate("", source.toUtf8().constData(), nullptr, -1), "text");
}

/// Adds what is not translated, or glued from pieces, in a window that speaks the pseudo-language.
static void addPlain(QStringList &found, const QString &name, QWidget &window)
{
    static const QRegularExpression words(u"[A-Za-z]{2,}"_s);
    static QSet<QString> checked; // most texts are in every scene
    for (const Text &each : textsIn(window)) {
        if (checked.contains(each.text))
            continue;
        checked.insert(each.text);
        const bool isPlain = withoutData(each.text).contains(words);
        if (isPlain || isGlued(each.text))
            found.append(
                u"%1: %2: %3"_s.arg(isPlain ? name : name + u" (glued)"_s, each.where, each.text));
    }
}

void TestEveryWindow::changesWithTheLanguage()
{
    QStringList found;
    m_windows.visit({.isPseudo = true}, [&](const QString &name, QWidget &window) {
        addPlain(found, name, window);
        for (const auto *button : window.findChildren<QAbstractButton *>()) {
            if (QKeySequence::mnemonic(button->text())[0].key() > Qt::Key_AsciiTilde)
                found.append(u"%1: no keyboard has the mnemonic of %2"_s.arg(name, button->text()));
        }
    });
    QVERIFY2(found.isEmpty(), report(found));
}

void TestEveryWindow::hasRoom_data()
{
    QTest::addColumn<EveryWindow::Look>("look");
    for (const QSize room : {QSize(1024, 700), QSize(800, 500)}) {
        for (const int percent : {100, 200}) {
            if (qEnvironmentVariableIsSet("EVERY_WINDOW_CHINESE")) { // by tests/pictures.sh
                const EveryWindow::Look look{.percent = percent, .room = room, .isChinese = true};
                QTest::newRow(qPrintable(look.name())) << look;
                continue;
            }
            for (const bool isPseudo : {false, true}) {
                const EveryWindow::Look look{false, percent, isPseudo, room};
                QTest::newRow(qPrintable(look.name())) << look;
            }
        }
    }
}

void TestEveryWindow::hasRoom()
{
    QFETCH(EveryWindow::Look, look);
    QStringList found;
    m_windows.visit(look, [&](const QString &name, QWidget &window) {
        for (const QStringList cuts = cutWidgetsIn(window); const QString &cut : cuts)
            found += u"%1: %2"_s.arg(name, cut);
        if (look.room.height() >= 700 && (name == u"settings" || name.startsWith(u"profile"))
            && window.findChild<QScrollArea *>()->verticalScrollBar()->maximum() > 0)
            found.append(u"%1 scrolls"_s.arg(name));
        const QSize room(Measures::units(look.room.width()), Measures::units(look.room.height()));
        if (window.width() > room.width() || window.height() > room.height())
            found.append(u"%1 needs %2x%3"_s.arg(name).arg(window.width()).arg(window.height()));
    });
    QVERIFY2(found.isEmpty(), report(found));
}

/// A widget whose painting asks for another repaint keeps a core busy for as long as it is shown.
static void addRestless(QStringList &found, const QString &name, QWidget &window)
{
    struct PaintCounter : QObject
    {
        QHash<QString, QHash<const QObject *, int>> paints; // by name

        bool eventFilter(QObject *watched, QEvent *event) override
        {
            if (event->type() == QEvent::Paint)
                ++paints[widgetName(*qobject_cast<QWidget *>(watched))][watched];
            return false;
        }
    };
    constexpr int turns = 60;
    PaintCounter counter;
    for (QWidget *each : widgetsIn(window))
        each->installEventFilter(&counter);
    window.update();
    for (int turn = 0; turn < turns; ++turn)
        QCoreApplication::sendPostedEvents(); // no timers, so no animations
    for (const auto &[widget, counts] : keyValues(counter.paints)) {
        if (std::ranges::max(counts) >= turns / 3) // such a repaint takes two turns
            found.append(u"%1: %2"_s.arg(name, widget));
    }
}

void TestEveryWindow::comesToRest()
{
    QVERIFY2(survey().restless.isEmpty(), report(survey().restless));
}

namespace {

/// Adds what a screen reader could not name. A part that is made of others needs no name.
void addNameless(QStringList &found, const QString &name, QAccessibleInterface &face)
{
    static const QSet<QAccessible::Role> composed{
        QAccessible::Client,     QAccessible::Pane,         QAccessible::Splitter,
        QAccessible::ScrollBar,  QAccessible::Border,       QAccessible::LayeredPane,
        QAccessible::ToolBar,    QAccessible::PageTabList,  QAccessible::StatusBar,
        QAccessible::MenuBar,    QAccessible::Separator,    QAccessible::Grouping,
        QAccessible::StaticText, QAccessible::Cell,         QAccessible::TreeItem,
        QAccessible::ListItem,   QAccessible::ColumnHeader, QAccessible::RowHeader,
        QAccessible::Grip,       QAccessible::NoRole,       QAccessible::Window,
        QAccessible::Indicator};
    const QAccessible::State state = face.state();
    const auto *widget = qobject_cast<QWidget *>(face.object());
    const bool isClearButton = widget && widget->inherits("QLineEditIconButton"); // as Escape does
    if (state.invisible || isClearButton)
        return;
    if (!composed.contains(face.role()) && face.text(QAccessible::Name).isEmpty())
        found.append(
            u"%1: %2 (%3)"_s.arg(name, widget ? widgetName(*widget) : QString()).arg(face.role()));
    const bool hasCells = face.tableInterface();
    for (int i = 0; i < (hasCells ? 0 : face.childCount()); ++i) {
        if (QAccessibleInterface *child = face.child(i))
            addNameless(found, name, *child);
    }
}

} // namespace

/// Each control has a name, and each row of a table says what it is about.
static void addUnheard(QStringList &found, const QString &name, QWidget &window)
{
    addNameless(found, name, *QAccessible::queryAccessibleInterface(&window));
    for (const TableView *table : window.findChildren<TableView *>()) {
        const QModelIndex first = table->model()->index(0, 0);
        const QString spoken = first.data(Qt::AccessibleDescriptionRole).toString();
        const bool isSentence = table->isFirstColumnSpanned(0, {}); // such as "No incidents"
        if (table->isVisible() && first.isValid()
            && (isSentence ? spoken.isEmpty() : spoken.count(u',') < 2))
            found.append(u"%1: a row of %2"_s.arg(name, table->accessibleName()));
    }
}

void TestEveryWindow::canBeHeard()
{
    QVERIFY2(survey().unheard.isEmpty(), report(survey().unheard));
}

static void addUnreached(QStringList &found, const QString &name, QWidget &window)
{
    constexpr int most = 80; // controls in a window
    window.activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window));
    QSet<const QWidget *> reached;
    for (int i = 0; i < most; ++i) {
        QWidget *focus = QApplication::focusWidget();
        reached.insert(focus);
        QTest::keyClick(focus ? focus : &window, Qt::Key_Tab);
    }
    for (const QWidget *each : widgetsIn(window)) {
        const bool isControl =
            (each->focusPolicy() & Qt::TabFocus) || qobject_cast<const QAbstractButton *>(each);
        const auto *button = qobject_cast<const QAbstractButton *>(each);
        const bool isReachedByArrows = button && button->group() && !button->isChecked();
        const bool isPartOfControl = each->focusProxy() || each->objectName().startsWith("qt_"_L1)
                                     || each->objectName() == "closeTab"_L1
                                     || qobject_cast<const QTabBar *>(each->parentWidget())
                                     || qobject_cast<const QLineEdit *>(each->parentWidget());
        if (isControl && !isPartOfControl && !isReachedByArrows && each->isVisible()
            && each->isEnabled() && !reached.contains(each))
            found.append(u"%1: %2"_s.arg(name, widgetName(*each)));
    }
}

void TestEveryWindow::tabReachesEveryControl()
{
    QVERIFY2(survey().unreached.isEmpty(), report(survey().unreached));
}

/// Enter presses the focused button, or else the default one. No other may be painted as filled.
static void addMisleading(QStringList &found, const QString &name, QWidget &window)
{
    if (!qobject_cast<QDialog *>(&window))
        return;
    QList<QWidget *> controls = widgetsIn(window);
    controls.removeIf([](const QWidget *each) {
        return !each->isVisible() || !each->isEnabled() || !(each->focusPolicy() & Qt::TabFocus);
    });
    const QList<QColor> fills{Theme::color(Theme::Role::Accent, window.palette()),
                              Theme::color(Theme::Role::Error, window.palette())};
    for (QWidget *focused : std::as_const(controls)) {
        focused->setFocus(Qt::TabFocusReason);
        const bool isOnButton = qobject_cast<QPushButton *>(focused) != nullptr;
        for (QWidget *each : std::as_const(controls)) {
            auto *button = qobject_cast<QPushButton *>(each);
            if (!button)
                continue;
            const QImage picture = button->grab().toImage();
            const bool isFilled = fills.contains(picture.pixelColor(4, picture.height() / 2));
            const bool isMain = button->property("primary").toBool();
            if (isFilled != button->isDefault()
                || (isOnButton ? isFilled && button != focused : isMain && !isFilled))
                found.append(u"%1: %2, from %3"_s.arg(name, button->text(), widgetName(*focused)));
        }
    }
}

void TestEveryWindow::highlightsWhatEnterPresses()
{
    QVERIFY2(survey().misleading.isEmpty(), report(survey().misleading));
}

/// Alt and a letter do one thing in a window, and a letter does in a menu.
static void addSharedMnemonics(QStringList &found, const QString &name, QWidget &window)
{
    QHash<QString, QString> taken; // by place and key
    const auto take = [&](const QString &place, const QString &text) {
        const QString key = QKeySequence::mnemonic(text).toString();
        if (key.isEmpty())
            return;
        const QString before = taken.value(place + key);
        if (!before.isEmpty() && before != text)
            found.append(u"%1: %2 of %3 and %4"_s.arg(name, key, before, text));
        taken.insert(place + key, text);
    };
    for (QWidget *each : widgetsIn(window)) {
        const auto *label = qobject_cast<QLabel *>(each);
        if (const auto *tabs = qobject_cast<QTabBar *>(each); tabs && each->isVisible()) {
            for (int tab = 0; tab < tabs->count(); ++tab)
                take({}, tabs->tabText(tab));
        } else if (each->isVisible()
                   && (qobject_cast<QAbstractButton *>(each) || (label && label->buddy()))) {
            take({}, each->property("text").toString());
        }
    }
    for (const QMenu *menu : window.findChildren<QMenu *>()) {
        if (menu->menuAction()->associatedObjects().contains(window.findChild<QMenuBar *>())
            && menu->menuAction()->isVisible())
            take({}, menu->title());
        for (const QAction *action : menu->actions())
            take(QString::number(quintptr(menu), 16) + u' ', action->text());
    }
}

void TestEveryWindow::sharesNoMnemonic()
{
    QVERIFY2(survey().sharedMnemonics.isEmpty(), report(survey().sharedMnemonics));
}

const TestEveryWindow::Survey &TestEveryWindow::survey()
{
    if (!m_survey) {
        m_survey = Survey();
        m_windows.visit({}, [this](const QString &name, QWidget &window) {
            for (const QMetaObject *type = window.metaObject(); type; type = type->superClass())
                m_survey->classes += QString::fromLatin1(type->className());
            addRestless(m_survey->restless, name, window);
            addUnheard(m_survey->unheard, name, window);
            addSharedMnemonics(m_survey->sharedMnemonics, name, window);
            addUnreached(m_survey->unreached, name, window);
            addMisleading(m_survey->misleading, name, window);
        });
    }
    return *m_survey;
}

/// A dialog that the list lacks is one that nobody has looked at.
void TestEveryWindow::isEveryWindow()
{
    QStringList missing;
    static const QRegularExpression dialog(u"class (\\w+) : public (Q|Confirm)Dialog"_s);
    QDirIterator headers(sourcePath("src/gui"), {u"*.h"_s}, QDir::Files,
                         QDirIterator::Subdirectories);
    while (headers.hasNext()) {
        QFile header(headers.next());
        QVERIFY(header.open(QFile::ReadOnly));
        const auto match = dialog.match(QString::fromUtf8(header.readAll()));
        if (match.hasMatch())
            missing.append(u"EtcdRegistry::"_s + match.captured(1));
    }
    QVERIFY(missing.size() > 10);
    for (const QString &shown : survey().classes)
        missing.removeAll(shown);
    QVERIFY2(missing.isEmpty(), report(missing));
}

QTEST_MAIN(TestEveryWindow)

} // namespace EveryWindowTests

#include "tst_everywindow.moc"
