// SPDX-License-Identifier: MIT
#include "gui/scenario/scenariodialog.h"

#include "gui/document/documentedit.h"
#include "gui/style/colors.h"
#include "gui/style/theme.h"
#include "gui/widgets/fieldmessage.h"
#include "isolatedtest.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QFile>
#include <QMessageBox>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ScenarioDialogTests {

class TestScenarioDialog : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup() { m_dialog.reset(); }
    void beginsWithACrashAndAFlap();
    void readsWindowsLineEnds();
    void showsWhereItIsWrong();
    void runsAndStops();
    void savesWhatItLoaded();
    void saysThatItCannotRead();
    void asksAboutChanges_data();
    void asksAboutChanges();

private:
    template <typename Widget = QPushButton>
    Widget *the(const char *name) const
    {
        return child<Widget>(*m_dialog, QString::fromLatin1(name));
    }
    DocumentEdit *editor() const { return the<DocumentEdit>("documentText"); }
    QString message() const { return the<FieldMessage>("message")->text(); }
    bool marksAFault() const
    {
        const QImage picture = editor()->viewport()->grab().toImage();
        const QColor tint = Theme::color(Theme::Role::RemovedBase, editor()->palette());
        for (int y = 0; y < picture.height(); ++y) {
            if (picture.pixelColor(picture.width() - 10, y) == tint)
                return true;
        }
        return false;
    }
    QByteArray saved() const
    {
        QFile file(m_path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
    QString m_path;
    std::unique_ptr<ScenarioDialog> m_dialog;
};

static const QByteArray web = "{\"registrations\": [\n  {\"name\": \"web\"} // one\n]}\n";

void TestScenarioDialog::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    m_path = m_folder.filePath(u"web.json"_s);
}

void TestScenarioDialog::init()
{
    IsolatedTest::init();
    QFile file(m_path);
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(web) == web.size());
    m_dialog = std::make_unique<ScenarioDialog>(*ConnectionString::parse(u"127.0.0.1"_s));
    m_dialog->show();
}

void TestScenarioDialog::beginsWithACrashAndAFlap()
{
    QVERIFY(!m_dialog->isUnsaved());
    QVERIFY(the("goButton")->isHidden());
    QVERIFY(the<QLabel>("headline")->isVisible());
    QCOMPARE(m_dialog->windowTitle(), u"New[*] — scenario"_s);
    QCOMPARE(the<FieldMessage>("message")->kind(), FieldMessage::Kind::Help);

    QVERIFY(editor()->find(u"crashAfter"_s));
    QCOMPARE(the<QLabel>("fieldPath")->text(), u"registrations.1.behaviour.crashAfter"_s);
    QVERIFY(editor()->find(uR"("flap")"_s));
    QCOMPARE(the<QLabel>("fieldPath")->text(), u"registrations.2.behaviour.flap"_s);
    const QSignalSpy asked(m_dialog.get(), &ScenarioDialog::runRequested);
    the("runButton")->click();
    QCOMPARE(asked.size(), 1);
    const auto run = asked.constFirst().constFirst().value<Scenario>();
    QCOMPARE(run.groups.size(), 3);
    for (const Scenario::Group &group : run.groups)
        QVERIFY(group.service.name.startsWith("example-"_L1));
    editor()->setPlainText(u" "_s);
    QTRY_VERIFY(!the("runButton")->isEnabled());

    m_dialog->loadExample();
    QVERIFY(editor()->toPlainText().contains(u"orders"));
    QVERIFY(the("runButton")->isEnabled() && !m_dialog->isUnsaved());
}

void TestScenarioDialog::readsWindowsLineEnds()
{
    QCOMPARE(saveFile(m_path, "{\r\n\r\n \"registration\": []}"), QString());
    QVERIFY(m_dialog->load(m_path));
    QVERIFY(!m_dialog->isUnsaved());
    the("goButton")->click();
    QCOMPARE(editor()->textCursor().blockNumber(), 2);
    QCOMPARE(editor()->textCursor().positionInBlock(), 1);
}

void TestScenarioDialog::showsWhereItIsWrong()
{
    QVERIFY(m_dialog->load(m_path));
    editor()->setPlainText(u"{\n \"registration\": []}"_s);
    QTRY_COMPARE(message(), u"Line 2, column 2: unknown field registration; expected one of "
                            "$schema, registrations, marks."_s);
    QVERIFY(marksAFault());
    QVERIFY(the("goButton")->isVisible());
    editor()->moveCursor(QTextCursor::Start);
    QTest::mouseClick(the("goButton"), Qt::LeftButton);
    QCOMPARE(editor()->textCursor().blockNumber(), 1);
    QCOMPARE(editor()->textCursor().positionInBlock(), 1);
    QVERIFY(editor()->hasFocus());

    QSignalSpy asked(m_dialog.get(), &ScenarioDialog::runRequested);
    editor()->moveCursor(QTextCursor::Start);
    QTest::mouseClick(the("runButton"), Qt::LeftButton);
    QCOMPARE(asked.size(), 0);
    QCOMPARE(editor()->textCursor().blockNumber(), 1);

    editor()->setPlainText(QString::fromUtf8(web));
    QTRY_VERIFY(the("goButton")->isHidden());
    QVERIFY(!marksAFault());
}

void TestScenarioDialog::runsAndStops()
{
    QVERIFY(m_dialog->load(m_path));
    Scenario run;
    connect(m_dialog.get(), &ScenarioDialog::runRequested, this,
            [&run](const Scenario &scenario) { run = scenario; });
    QSignalSpy stopped(m_dialog.get(), &ScenarioDialog::stopRequested);
    QTest::mouseClick(the("runButton"), Qt::LeftButton);
    QCOMPARE(run.groups.size(), 1);
    QCOMPARE(run.groups[0].service.name, u"web"_s);
    m_dialog->showState(ScenarioDialog::State::Running, u"1 alive now."_s);
    QVERIFY(the("runButton")->text().contains(u"Stop"_s));
    QTest::mouseClick(the("runButton"), Qt::LeftButton);
    QCOMPARE(stopped.size(), 1);
    m_dialog->showState(ScenarioDialog::State::Stopping, u"Deregistering..."_s);
    QVERIFY(!the("runButton")->isEnabled());
    m_dialog->showState(ScenarioDialog::State::Idle, u"Stopped."_s);
    QVERIFY(the("runButton")->isEnabled()
            && the("runButton")->text().contains(u"Run on 127.0.0.1"_s));
}

void TestScenarioDialog::savesWhatItLoaded()
{
    QVERIFY(m_dialog->load(m_path));
    QCOMPARE(m_dialog->windowTitle(), u"web.json[*] — scenario"_s);
    QTest::keyClick(editor(), Qt::Key_End, Qt::ControlModifier);
    editor()->insertPlainText(u"// ä"_s);
    QVERIFY(m_dialog->isUnsaved() && m_dialog->isWindowModified());
    QTest::mouseClick(the("saveButton"), Qt::LeftButton);
    QVERIFY(!m_dialog->isUnsaved());
    QCOMPARE(saved(), web + "// ä");
}

void TestScenarioDialog::saysThatItCannotRead()
{
    QVERIFY(m_dialog->load(m_path));
    QVERIFY(!m_dialog->load(u"/does/not/exist.json"_s));
    QVERIFY2(message().contains(u"Can't read /does/not/exist.json"_s), qPrintable(message()));
    QCOMPARE(editor()->toPlainText().toUtf8(), web);
}

void TestScenarioDialog::asksAboutChanges_data()
{
    QTest::addColumn<int>("answer");
    QTest::addColumn<bool>("closes");
    QTest::addColumn<QByteArray>("file");
    QTest::newRow("save") << int(QMessageBox::Save) << true << '\n' + web;
    QTest::newRow("discard") << int(QMessageBox::Discard) << true << web;
    QTest::newRow("cancel") << int(QMessageBox::Cancel) << false << web;
}

void TestScenarioDialog::asksAboutChanges()
{
    QFETCH(int, answer);
    QFETCH(bool, closes);
    QVERIFY(m_dialog->load(m_path));
    editor()->insertPlainText(u"\n"_s);
    QTest::mouseClick(the("closeButton"), Qt::LeftButton);
    QVERIFY(m_dialog->isVisible());
    auto *box = m_dialog->findChild<QMessageBox *>();
    QVERIFY(box && box->text().contains(u"web.json"_s));
    QTest::mouseClick(box->button(QMessageBox::StandardButton(answer)), Qt::LeftButton);
    QTRY_COMPARE(m_dialog->isHidden(), closes);
    QTEST(saved(), "file");
    QCOMPARE(m_dialog->isUnsaved(), !closes);
    if (closes) // what it shows is what the file has
        QCOMPARE(editor()->toPlainText().toUtf8(), saved());
}

QTEST_MAIN(TestScenarioDialog)

} // namespace ScenarioDialogTests

#include "tst_scenariodialog.moc"
