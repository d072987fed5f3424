// SPDX-License-Identifier: MIT
#include "files.h"
#include "gui/app/savepicture.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancecolumns.h"
#include "gui/browser/instancepanel.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "isolatedtest.h"
#include "model/base/savefile.h"
#include "model/journal/journalentry.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "paths.h"
#include "testmain.h"
#include "widgets.h"

#include <QClipboard>
#include <QHeaderView>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QSettings>
#include <QStringConverter>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace WindowFilesTests {

/// What the window does with its files, including those of the first release.
class TestWindowFiles : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void reportsUnsavedSettings();
    void keepsAScenarioFile();
    void readsAnyEncoding();
    void keepsAPicture();
    void copiesNoFormulaFromAnyView();
    void migratesTheFirstReleasesView();

private:
    QString path(const QString &name) const { return m_folder->filePath(name); }
    static bool shows(const QWidget &widget, const QString &text)
    {
        return std::ranges::any_of(widget.findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->text().contains(text);
        });
    }

    std::optional<QTemporaryDir> m_folder;
};

void TestWindowFiles::init()
{
    IsolatedTest::init();
    m_folder.emplace();
}

void TestWindowFiles::reportsUnsavedSettings()
{
    const QString file = path(u"settings"_s);
    Settings settings(file);
    MainWindow window(settings);
    window.show();
    settings.utc.set(true);
    {
        const FullDisk full(0);
        settings.store().save();
    }
    QVERIFY(shows(window, u"Settings were not saved. "_s + file));
    button(window, u"Save again"_s)->click();
    QVERIFY(Settings(file).utc.value());
    QTRY_VERIFY(!window.findChild<NoticeBar *>());

    const FullDisk full(0);
    QVERIFY(!window.close());
    button(window, u"Quit anyway"_s)->click();
    QVERIFY(!window.isVisible());
}

void TestWindowFiles::keepsAScenarioFile()
{
    const QString file = path(u"scenario.json"_s);
    QCOMPARE(saveFile(file, "{}"), QString());
    ScenarioDialog dialog(connectionTo(u"127.0.0.1:1"_s));
    QVERIFY(dialog.load(file));
    dialog.findChild<QPlainTextEdit *>()->insertPlainText(u" "_s);
    {
        const FullDisk full(0);
        button(dialog, u"Save"_s)->click();
    }
    QVERIFY(shows(dialog, u"can't be written"_s));
    QCOMPARE(bytesInFile(file), "{}");
    QCOMPARE(saveFile(file, "[]"), QString());
    button(dialog, u"Save"_s)->click();
    QVERIFY(shows(dialog, u"another window"_s));
    QCOMPARE(bytesInFile(file), "[]");
    QVERIFY(dialog.isUnsaved());
}

void TestWindowFiles::readsAnyEncoding()
{
    const auto utf16 = [](const QString &text) -> QByteArray {
        return QStringEncoder(QStringConverter::Utf16LE, QStringConverter::Flag::WriteBom)(text);
    };
    const QString file = path(u"file"_s), scenario = uR"({"registrations":[{"name":"grün"}]})"_s;
    ScenarioDialog dialog(connectionTo(u"127.0.0.1:1"_s));
    QCOMPARE(saveFile(file, utf16(scenario)), QString());
    QVERIFY(dialog.load(file));
    QCOMPARE(dialog.findChild<QPlainTextEdit *>()->toPlainText(), scenario);
    QCOMPARE(saveFile(file, scenario.toLatin1()), QString());
    QVERIFY(!dialog.load(file));
    QVERIFY(shows(dialog, u"line 1, column 30 is not UTF-8"_s));
    QVERIFY(!dialog.load(u"/dev/zero"_s));

    QCOMPARE(saveFile(file, utf16(u"[view]\r\nzoom=125\r\n"_s)), QString());
    QCOMPARE(Settings(file).zoom.value(), 125);
    QVERIFY(QFile::resize(file, 3LL << 30));
    Settings settings(file);
    QVERIFY(shows(MainWindow(settings), u"exceeds the size limit"_s));
}

void TestWindowFiles::keepsAPicture()
{
    const QString file = path(u"window.png"_s);
    QPixmap picture(9, 9);
    picture.fill();
    QCOMPARE(savePicture(file, picture), QString());
    const FullDisk full(10);
    QVERIFY(savePicture(file, picture).contains("can't be written"_L1));
    QCOMPARE(QImage(file).size(), picture.size());
}

void TestWindowFiles::copiesNoFormulaFromAnyView()
{
    Settings settings(path(u"settings"_s));
    MainWindow window(settings);
    QListWidget list(&window);
    list.addItem(u"=1+1"_s);
    list.setCurrentRow(0);
    QTest::keySequence(&list, QKeySequence::Copy);
    QCOMPARE(QGuiApplication::clipboard()->text(), u"'=1+1"_s);
}

void TestWindowFiles::migratesTheFirstReleasesView()
{
    const QString sample = sourcePath("tests/compat/e0fda4f/settings.conf");
    const QString file = path(u"settings"_s);
    QCOMPARE(saveFile(file, bytesInFile(sample)), QString());
    const QSettings old(sample, QSettings::IniFormat);
    {
        Settings settings(file);
        QCOMPARE(settings.recent.value().size(), 2);
        const ViewSettings view = settings.view(u"any"_s);
        QCOMPARE(view.columns.value(), old.value("browser/columns"_L1).toByteArray());
        QCOMPARE(view.stack.value(), old.value("browser/stack"_L1).toByteArray());
        Session session(connectionTo(u"127.0.0.1:1"_s));
        startWithInstances(settings);
        Browser browser(session, settings, u"any"_s);
        browser.resize(2400, 800);
        browser.show();
        QCOMPARE(browser.instances()->model().fields(), QStringList{u"version"_s});
        browser.instances()->columns()->toggle(InstanceModel::Host);
        QVERIFY(!browser.instances()->table()->isColumnHidden(InstanceModel::Host));
        browser.instances()->columns()->setFields({});
    }
    QCOMPARE(Settings(file).lastView.instanceFields.value(), QStringList()); // migrated only once
}

QTEST_MAIN(TestWindowFiles)

} // namespace WindowFilesTests

#include "tst_windowfiles.moc"
