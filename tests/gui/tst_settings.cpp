// SPDX-License-Identifier: MIT
#include "gui/browser/joindialog.h"
#include "gui/connections/startpage.h"
#include "gui/document/documentview.h"
#include "gui/settings/appearance.h"
#include "gui/settings/settingsdialog.h"
#include "gui/settings/windowplace.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "model/base/timetext.h"
#include "model/session/settings.h"

#include "isolatedtest.h"
#include "model/base/translation.h"
#include "model/history/store/historyfile.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QFontInfo>
#include <QHeaderView>
#include <QLabel>
#include <QLayout>
#include <QMessageBox>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QTranslator>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SettingsTests {

/// The settings dialog, and what the settings do to the window.
class TestSettings : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void init();
    void cleanup();

    void appliesAndKeepsEach();
    void speaksTheLanguagesThatAreThere();
    void growsAsIfMadeAnew();
    void shrinksAgain();
    void outlivesWidgetsThatGo();
    void schemeOutlivesWidgetsThatGo();
    void findsEachSetting();
    void needsNoScrolling();
    void ignoresTheWheelWithoutTheFocus();
    void asksBeforeItDeletesHistory();
    void escapeDiscardsATypedLimit();
    void reportsAnInvalidLimitUntilItIsFixed();
    void survivesABrokenFile_data();
    void survivesABrokenFile();
    void staysOnTheScreen();
    void keepsItsSize();
    void fitsSmallScreens();
    void keepsViewsApart();

private:
    void restart();
    SettingsDialog *openDialog() const
    {
        m_window->findChild<QAction *>(u"settingsAction"_s)->trigger();
        return m_window->findChild<SettingsDialog *>();
    }
    /// The field with this label.
    template <typename Field>
    static Field *field(const QWidget *dialog, const QString &label)
    {
        const auto labels = dialog->findChildren<QLabel *>();
        for (const QLabel *each : labels) {
            if (withoutMnemonic(each->text()) == label)
                return qobject_cast<Field *>(each->buddy());
        }
        return nullptr;
    }
    static QCheckBox *box(const QWidget *dialog, const QString &text)
    {
        const auto boxes = dialog->findChildren<QCheckBox *>();
        for (QCheckBox *each : boxes) {
            if (withoutMnemonic(each->text()) == text)
                return each;
        }
        return nullptr;
    }
    static void choose(QComboBox *choices, const QString &text)
    {
        choices->setCurrentText(text);
        Q_EMIT choices->activated(choices->currentIndex());
    }
    QString file() const { return m_folder->filePath(u"settings.ini"_s); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

void TestSettings::init()
{
    IsolatedTest::init();
    m_folder = std::make_unique<QTemporaryDir>();
    restart();
}

/// Begins anew with what the file has.
void TestSettings::restart()
{
    m_window.reset();
    m_settings.reset();
    m_settings = std::make_unique<Settings>(file());
    applyAppearance(*m_settings);
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
}

void TestSettings::cleanup()
{
    m_window.reset();
    QFile::remove(file());
    applyAppearance(Settings(file()));
}

void TestSettings::appliesAndKeepsEach()
{
    const double size = QFontInfo(QApplication::font()).pointSizeF();
    const int row = Measures::rowHeight();
    const QDateTime time = QDateTime::currentDateTimeUtc();
    SettingsDialog *dialog = openDialog();
    choose(field<QComboBox>(dialog, u"Colour scheme"_s), u"Dark"_s);
    QVERIFY(Theme::isDark(QApplication::palette()));
    box(dialog, u"Compact rows"_s)->setChecked(true);
    QVERIFY(Measures::rowHeight() < row);
    choose(field<QComboBox>(dialog, u"Zoom"_s), u"200 %"_s);
    QCOMPARE(QFontInfo(QApplication::font()).pointSizeF(), 2 * size);
    choose(field<QComboBox>(dialog, u"Show times in"_s), u"UTC"_s);
    QCOMPARE(clockText(time), time.toString(u"HH:mm:ss"_s));
    box(dialog, u"Flash changes"_s)->setChecked(false);
    QVERIFY(!m_window->findChild<QAction *>(u"flashAction"_s)->isChecked());
    box(dialog, u"Keep the journal and history on disk"_s)->setChecked(false);
    field<QSpinBox>(dialog, u"Maximum size"_s)->setValue(25);
    choose(field<QComboBox>(dialog, u"Delete entries"_s), u"After a month"_s);
    button(*child<QMessageBox>(*dialog, {}), u"Delete"_s)->click();
    choose(field<QComboBox>(dialog, u"Motion"_s), u"Off"_s);
    QVERIFY(Motion::isOff());
    box(dialog, u"Ask before instances leave"_s)->setChecked(false);
    box(dialog, u"Ask before closing a connection"_s)->setChecked(false);

    restart();
    QCOMPARE(QFontInfo(QApplication::font()).pointSizeF(), 2 * size);
    dialog = openDialog();
    QCOMPARE(field<QComboBox>(dialog, u"Colour scheme"_s)->currentText(), u"Dark"_s);
    QVERIFY(box(dialog, u"Compact rows"_s)->isChecked());
    QCOMPARE(field<QComboBox>(dialog, u"Zoom"_s)->currentText(), u"200 %"_s);
    QCOMPARE(field<QComboBox>(dialog, u"Show times in"_s)->currentText(), u"UTC"_s);
    QVERIFY(!box(dialog, u"Flash changes"_s)->isChecked());
    QVERIFY(!box(dialog, u"Keep the journal and history on disk"_s)->isChecked());
    QCOMPARE(field<QSpinBox>(dialog, u"Maximum size"_s)->value(), 25);
    QCOMPARE(field<QComboBox>(dialog, u"Delete entries"_s)->currentText(), u"After a month"_s);
    QCOMPARE(m_settings->journalDays.value(), 30);
    QCOMPARE(field<QComboBox>(dialog, u"Motion"_s)->currentText(), u"Off"_s);
    QVERIFY(Motion::isOff());
    QVERIFY(!box(dialog, u"Ask before instances leave"_s)->isChecked());
    QVERIFY(!m_settings->confirmLeaving.value());
    QVERIFY(!box(dialog, u"Ask before closing a connection"_s)->isChecked());
    QVERIFY(!m_settings->confirmClosing.value());
    Theme::apply(*qApp, Theme::Scheme::Light);
}

/// A translation as lrelease writes it, of one text.
static QByteArray translationOf(const QByteArray &context, const QByteArray &text,
                                const QString &translated)
{
    QByteArray messages;
    QDataStream message(&messages, QIODevice::WriteOnly);
    message << quint8(3) << translated << quint8(6) << text << quint8(7) << context << quint8(1);
    quint32 hash = 0; // that of ELF
    for (const char c : text) {
        hash = (hash << 4) + quint8(c);
        hash ^= (hash & 0xf0000000) >> 24;
        hash &= 0x0fffffff;
    }
    QByteArray file = QByteArray::fromHex("3cb86418caef9c95cd211cbf60a1bddd");
    QDataStream sections(&file, QIODevice::Append);
    sections << quint8(0x42) << quint32(8) << hash << quint32(0) << quint8(0x69) << messages;
    return file;
}

void TestSettings::speaksTheLanguagesThatAreThere()
{
    const QDir folder(m_folder->filePath(u"etcd-registry-browser/translations"_s));
    QVERIFY(folder.mkpath(u"."_s));
    QFile file(folder.filePath(u"etcd-registry-browser_nl.qm"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(translationOf("EtcdRegistry::SettingsDialog", "Settings", u"Instellingen"_s));
    file.close();
    const QByteArray before = qgetenv("XDG_DATA_HOME");
    qputenv("XDG_DATA_HOME", m_folder->path().toLocal8Bit());
    choose(field<QComboBox>(openDialog(), u"Language"_s), u"Nederlands"_s);
    QCOMPARE(SettingsDialog::tr("Settings"), u"Settings"_s); // until the next start
    restart();
    QCOMPARE(m_settings->language.value(), u"nl"_s);
    useLanguage(u"en"_s);
    QCOMPARE(SettingsDialog::tr("Settings"), u"Settings"_s);
    useLanguage(m_settings->language.value());
    QCOMPARE(SettingsDialog::tr("Settings"), u"Instellingen"_s);
    const auto translators = qApp->findChildren<QTranslator *>();
    qDeleteAll(translators);
    qputenv("XDG_DATA_HOME", before);
}

/// A window that is open has the sizes then that a new one would have.
void TestSettings::growsAsIfMadeAnew()
{
    const auto sizes = [this] {
        QList<int> heights;
        for (const QString &name : {u"statusLine"_s, u"saved"_s, u"column"_s, u"startPage"_s}) {
            const auto *widget = child<QWidget>(*m_window, name);
            heights += {widget->minimumWidth(), widget->minimumHeight(),
                        QFontMetrics(widget->font()).height()};
            if (widget->layout())
                heights +=
                    {widget->layout()->contentsMargins().left(), widget->layout()->spacing()};
        }
        return heights;
    };
    const QList<int> before = sizes();
    choose(field<QComboBox>(openDialog(), u"Zoom"_s), u"150 %"_s);
    const QList<int> grown = sizes();
    QVERIFY(grown != before);
    restart();
    const QList<int> anew = sizes();
    for (int i = 0; i < grown.size(); ++i)
        QVERIFY2(std::abs(grown[i] - anew[i]) <= 2,
                 qPrintable(u"%1: %2, %3"_s.arg(i).arg(grown[i]).arg(anew[i])));
}

void TestSettings::shrinksAgain()
{
    TableView table(m_window.get());
    table.show();
    DocumentView document(m_window.get());
    QToolButton tool(m_window.get());
    tool.setFont(Theme::smallFont(tool.font()));
    const auto sizes = [&] {
        return QList{table.header()->font().pointSizeF(),
                     table.header()->viewport()->font().pointSizeF(), document.font().pointSizeF(),
                     tool.font().pointSizeF(), double(table.header()->height())};
    };
    const QList<double> before = sizes();
    for (const QString &zoom : {u"200 %"_s, u"150 %"_s, u"100 %"_s}) {
        choose(field<QComboBox>(openDialog(), u"Zoom"_s), zoom);
        QCOMPARE(sizes()[1], sizes()[0]);
    }
    QCOMPARE(sizes(), before);
}

/// Some widgets delete others when their font changes.
void TestSettings::outlivesWidgetsThatGo()
{
    class Parent : public QWidget
    {
    public:
        using QWidget::QWidget;
        void changeEvent(QEvent *event) override
        {
            if (event->type() == QEvent::FontChange || event->type() == QEvent::LocaleChange)
                delete findChild<QLabel *>();
        }
    };
    Parent parent(m_window.get());
    new QLabel(&parent);
    choose(field<QComboBox>(openDialog(), u"Zoom"_s), u"200 %"_s);
    QVERIFY(!parent.findChild<QLabel *>());
    new QLabel(&parent);
    applyAppearance(*m_settings);
    QVERIFY(!parent.findChild<QLabel *>());
}

void TestSettings::schemeOutlivesWidgetsThatGo()
{
    class Parent : public QWidget
    {
    public:
        using QWidget::QWidget;
        void changeEvent(QEvent *event) override
        {
            if (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange)
                qDeleteAll(findChildren<QLabel *>());
        }
    };
    Parent parent(m_window.get());
    parent.show();
    for (const Theme::Scheme scheme : {Theme::Scheme::Dark, Theme::Scheme::Light}) {
        for (int i = 0; i < 200; ++i) // Qt visits them in an arbitrary order
            (new QLabel(&parent))->show();
        Theme::apply(*qApp, scheme);
        QVERIFY(!parent.findChild<QLabel *>());
        QCOMPARE(Theme::isDark(m_window->palette()), scheme == Theme::Scheme::Dark);
    }
}

void TestSettings::findsEachSetting()
{
    SettingsDialog *dialog = openDialog();
    const QStringList names = dialog->names();
    QSet<const QWidget *> found;
    for (const QString &name : names) {
        dialog->find(name);
        found.insert(dialog->focusWidget());
    }
    QCOMPARE(found.size(), 15);
    dialog->find(u"Show times in"_s);
    QCOMPARE(dialog->focusWidget(), field<QComboBox>(dialog, u"Show times in"_s));
}

void TestSettings::needsNoScrolling()
{
    const SettingsDialog *dialog = openDialog();
    drainEvents();
    QCOMPARE_LT(dialog->height(), 668); // with a title bar
    QCOMPARE(dialog->findChild<QScrollArea *>()->verticalScrollBar()->maximum(), 0);
}

void TestSettings::ignoresTheWheelWithoutTheFocus()
{
    const SettingsDialog *dialog = openDialog();
    const auto turnWheel = [](QWidget *input) {
        const QPointF place = input->rect().center();
        QWheelEvent event(place, input->mapToGlobal(place), {}, {0, -120}, Qt::NoButton,
                          Qt::NoModifier, Qt::NoScrollPhase, false);
        QApplication::sendEvent(input, &event);
    };
    auto *age = field<QComboBox>(dialog, u"Delete entries"_s);
    auto *budget = field<QSpinBox>(dialog, u"Queries per second"_s);
    const int queries = budget->value();
    turnWheel(age);
    turnWheel(budget);
    QCOMPARE(age->currentIndex(), 0);
    QCOMPARE(budget->value(), queries);
    QCOMPARE(age->focusPolicy(), Qt::StrongFocus);
    budget->setFocus();
    QTRY_VERIFY(budget->hasFocus());
    turnWheel(budget);
    QCOMPARE(budget->value(), queries - 1);
}

void TestSettings::asksBeforeItDeletesHistory()
{
    const QString folder = m_folder->filePath(u"etcd-registry-journal"_s);
    m_settings->journalFolder.set(folder);
    const QDateTime old = QDateTime::currentDateTime().addDays(-10);
    const QString unused = findHistoryFile(folder, 1, {u"a:1"_s});
    const QString used = findHistoryFile(folder, 2, {u"b:1"_s});
    for (const QString &path : {unused, used}) {
        const auto history = openHistory(path, Database::Mode::ReadWrite, {path});
        QVERIFY(history && (*history)->write([&] {
            (*history)->run("INSERT INTO entries VALUES (1, ?, 0, 0, zeroblob(2000000))",
                            {old.toMSecsSinceEpoch()});
        }));
    }
    QFile file(unused);
    QVERIFY(file.open(QFile::ReadWrite) && file.setFileTime(old, QFile::FileModificationTime));

    const SettingsDialog *dialog = openDialog();
    const auto answer = [dialog](const QString &choice) {
        const QPointer box = child<QMessageBox>(*dialog, {});
        QString text = box->text();
        button(*box, choice)->click();
        return eventually([&] { return !box; }) ? text : QString();
    };
    auto *age = field<QComboBox>(dialog, u"Delete entries"_s);
    choose(age, u"After a week"_s);
    QCOMPARE(m_settings->journalDays.value(), 0);
    const QString question = answer(u"Cancel"_s);
    QVERIFY2(question.contains(u"entirely: 1, with 2") && question.contains(u": 1, with 1 journal"),
             qPrintable(question));
    QTRY_COMPARE(age->currentIndex(), 0);
    QCOMPARE(m_settings->journalDays.value(), 0);
    choose(age, u"After a week"_s);
    answer(u"Delete"_s);
    QCOMPARE(m_settings->journalDays.value(), 7);
    choose(age, u"After a year"_s);
    QCOMPARE(m_settings->journalDays.value(), 365);

    auto *size = field<QSpinBox>(dialog, u"Maximum size"_s);
    size->setValue(50);
    size->setValue(1);
    QVERIFY(answer(u"Cancel"_s).contains(u"oldest events: 2, about 2"));
    QTRY_COMPARE(size->value(), 50);
    QCOMPARE(m_settings->journalSize.value(), 50);

    // A stray click on the arrow, and Escape
    m_settings->journalSize.set(3);
    size->setValue(3);
    size->stepDown();
    QTest::keyClick(child<QMessageBox>(*dialog, {}), Qt::Key_Escape);
    QTRY_VERIFY(!dialog->findChild<QMessageBox *>() && size->value() == 3);
    QCOMPARE(m_settings->journalSize.value(), 3);

    // The limits would apply to the histories in another folder.
    m_settings->journalFolder.set(m_folder->filePath(u"empty"_s));
    m_settings->journalDays.set(7);
    button(*dialog, u"Change..."_s)->click();
    auto *files = child<QFileDialog>(*dialog, {});
    Q_EMIT files->fileSelected(folder);
    files->close();
    QVERIFY(answer(u"Cancel"_s).contains(u"entirely: 1, with 2"));
    QCOMPARE(m_settings->journalFolder.value(), m_folder->filePath(u"empty"_s));
}

void TestSettings::escapeDiscardsATypedLimit()
{
    auto *size = field<QSpinBox>(openDialog(), u"Maximum size"_s);
    size->setFocus();
    size->selectAll();
    QTest::keyClicks(size, u"2"_s);
    QTest::keyClick(size, Qt::Key_Escape);
    QTRY_VERIFY(!m_window->findChild<SettingsDialog *>());
    QCOMPARE(m_settings->journalSize.value(), 500);
}

void TestSettings::reportsAnInvalidLimitUntilItIsFixed()
{
    m_settings->journalSize.set(0);
    restart();
    const auto isReported = [this] {
        return textIn(m_window.get()).contains("megabytes must be a whole number from 1 to"_L1);
    };
    QTRY_VERIFY(isReported());
    auto *size = field<QSpinBox>(openDialog(), u"Maximum size"_s);
    QCOMPARE(size->value(), 10'000);
    size->setValue(500);
    QTRY_VERIFY(!isReported());
}

void TestSettings::survivesABrokenFile_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<bool>("isReadable");
    QTest::newRow("noise") << QByteArray("\0\xff[[[=\n]\x01%%%\n=\n\"", 17) << false;
    QTest::newRow("other types") << QByteArray(
        "[view]\nzoom=large\ncompact=@Invalid()\nutc=@Variant(x)\n[journal]\n"
        "megabytes=many\n[window]\ngeometry=1\n[views]\nkept=,,\n")
                                 << true;
    QTest::newRow("out of range") << QByteArray("[view]\nzoom=-5000000\n[journal]\nmegabytes=-1\n")
                                  << true;
}

/// The window opens, and keeps what is set from then on unless that would overwrite a file that it
/// could not read. Other files are left alone.
void TestSettings::survivesABrokenFile()
{
    QFETCH(QByteArray, content);
    QFETCH(bool, isReadable);
    m_window.reset();
    m_settings.reset();
    const auto write = [](const QString &path, const QByteArray &text) {
        QFile file(path);
        return file.open(QIODevice::WriteOnly) && file.write(text) == text.size();
    };
    const QString other = m_folder->filePath(u"connections.json"_s);
    QVERIFY(write(file(), content));
    QVERIFY(write(other, "{}"));
    restart();
    QVERIFY(Measures::rowHeight() > 10);
    choose(field<QComboBox>(openDialog(), u"Zoom"_s), u"110 %"_s);
    restart();
    QCOMPARE(m_settings->zoom.value(), isReadable ? 110 : 100);
    QVERIFY(isReadable || QFileInfo(file()).size() == content.size());
    QCOMPARE(QFileInfo(other).size(), 2);
}

void TestSettings::staysOnTheScreen()
{
    const QRect room = m_window->screen()->availableGeometry();
    QWidget before;
    before.setGeometry(room.right() - 100, room.bottom() - 100, 400, 300);
    QWidget after;
    restorePlace(after, before.saveGeometry());
    QVERIFY(room.contains(after.geometry()));
    QCOMPARE(after.size(), QSize(400, 300));
    after.setGeometry(-50, -50, 10'000, 10'000);
    keepOnScreen(after);
    QVERIFY(room.contains(after.geometry()));
}

/// Also where a signal has ended the program, so that the window was never closed.
void TestSettings::keepsItsSize()
{
    const QSize size(Measures::units(800), Measures::units(560));
    m_window->resize(size);
    restart();
    QCOMPARE(m_window->size(), size);
}

/// What is too high for the screen scrolls, and the buttons can be reached.
void TestSettings::fitsSmallScreens()
{
    choose(field<QComboBox>(openDialog(), u"Zoom"_s), u"200 %"_s);
    const QSize screen(1280, 700);
    const JoinDialog join(*ConnectionString::parse(u"localhost"_s));
    const StartPage start;
    for (const QWidget *widget : std::initializer_list<const QWidget *>{&join, &start}) {
        const QSize least = widget->minimumSizeHint();
        QVERIFY2(least.boundedTo(screen) == least,
                 qPrintable(u"%1 x %2"_s.arg(least.width()).arg(least.height())));
    }
}

/// A new connection is shown as the last one was; one that is known is as it was left.
void TestSettings::keepsViewsApart()
{
    const QStringList fields{u"zone"_s};
    m_settings->lastView.instanceFields.set(fields);
    ViewSettings view = m_settings->view(u"a"_s);
    QCOMPARE(view.instanceFields.value(), fields);
    view.columns.set("as they were");
    view.instanceFields.set({});
    QCOMPARE(m_settings->view(u"a"_s).instanceFields.value(), QStringList());
    for (int i = 0; i < 50; ++i)
        m_settings->view(QString::number(i)).columns.set("others");
    QCOMPARE(m_settings->view(u"a"_s).instanceFields.value(), fields); // that was forgotten
}

QTEST_MAIN(TestSettings)

} // namespace SettingsTests

#include "tst_settings.moc"
