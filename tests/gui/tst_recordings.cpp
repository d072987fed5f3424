// SPDX-License-Identifier: MIT
#include "demo/demosession.h"
#include "gui/page/sessionpage.h"
#include "gui/style/theme.h"
#include "gui/widgets/noticebar.h"
#include "gui/window/mainwindow.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RecordingsTests {

/// The menu Demo of the window, in a demo session.
class TestRecordings : public IsolatedTest
{
    Q_OBJECT

    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;

    QAction *action(const char *name) const
    {
        return child<QAction>(*m_window, QString::fromLatin1(name));
    }
    /// In the file dialog that the action opens.
    void choose(const char *name, const QString &file)
    {
        action(name)->trigger();
        auto *files = m_window->findChild<QFileDialog *>();
        QVERIFY(files);
        Q_EMIT files->fileSelected(file);
        files->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

private Q_SLOTS:
    void initTestCase()
    {
        Theme::apply(*qApp, Theme::Scheme::Light);
        m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
        m_window = std::make_unique<MainWindow>(*m_settings);
        m_window->show();
        QVERIFY(!action("recordDemoAction")->isEnabled() && !action("playDemoAction")->isEnabled());
        QSignalSpy connected(m_window.get(), &MainWindow::connected);
        m_window->startDemo();
        QVERIFY(connected.wait(hangLimit));
    }

    void cleanupTestCase() { m_window.reset(); }

    void recordsAndPlays()
    {
        const QString file = m_folder.filePath(u"demo.json"_s);
        Registry &registry = m_window->session()->registry();
        QVERIFY(!action("saveDemoAction")->isEnabled());
        action("recordDemoAction")->trigger();
        QVERIFY(action("saveDemoAction")->isEnabled());
        m_window->session()->model().join({{.name = u"mine"_s, .hostname = u"h"_s, .port = 80}});
        QTRY_COMPARE(m_window->session()->model().ourInstances().size(), 1);
        choose("saveDemoAction", file);
        QVERIFY(!action("saveDemoAction")->isEnabled());
        QVERIFY(QFile::exists(file));
        registry.leaveAll();
        QTRY_VERIFY(registry.registrations().isEmpty());

        choose("playDemoTenfoldAction", file);
        QVERIFY(action("stopDemoAction")->isEnabled());
        QTRY_COMPARE(registry.registrations().size(), 1);
        QTRY_VERIFY(!action("stopDemoAction")->isEnabled());
    }

    void saysWhatIsWrongWithAFile()
    {
        QFile file(m_folder.filePath(u"broken.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{\"marks\": [\n{\"after\": 1, \"effect\": \"explode\"}]}");
        file.close();
        choose("playDemoAction", file.fileName());
        QVERIFY(!action("stopDemoAction")->isEnabled());
        QStringList texts;
        for (const QLabel *label : m_window->findChildren<QLabel *>())
            texts += label->text();
        const QString all = texts.join(u'\n');
        QVERIFY2(all.contains(u"broken.json can't be played. Line 2, column 24: unknown effect "
                              "explode"_s),
                 qPrintable(all));
    }
};

QTEST_MAIN(TestRecordings)

} // namespace RecordingsTests

#include "tst_recordings.moc"
