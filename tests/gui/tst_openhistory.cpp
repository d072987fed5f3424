// SPDX-License-Identifier: MIT
#include "gui/compare/comparewindow.h"
#include "gui/settings/settingsdialog.h"
#include "model/connections/profiles.h"
#include "model/history/store/historyfile.h"

#include "cli.h"
#include "etcdcluster.h"
#include "historyrecords.h"
#include "isolatedtest.h"
#include "system.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QMessageBox>
#include <QScrollArea>
#include <QSpinBox>

#include <iostream>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace OpenHistoryTests {

constexpr auto connectionVariable = "WINDOW_CONNECTION";
constexpr auto dataVariable = "WINDOW_DATA_HOME";

QString historyIn(const QString &folder)
{
    return QDir(folder).entryInfoList({u"*.sqlite"_s}).value(0).filePath();
}

/// Runs in a process of its own. After each step it prints "STEP name", and waits for a line.
class WindowUser
{
public:
    void run()
    {
        const QString connection = qEnvironmentVariable(connectionVariable);
        QCOMPARE(Profiles().save({.name = u"saved"_s, .connection = connection}), QString());
        m_window.restart();
        m_window.settings().journalFolder.set(m_folder);
        QVERIFY(m_window.open(connection));
        report(u"connect"_s);
        m_window.trigger("settings");
        useSettings(*m_window->findChild<SettingsDialog *>());
        for (const char *view : {"showServices", "showInstances", "showHosts", "showProblems",
                                 "showNodes", "showLeases", "showHistory"}) {
            m_window.trigger(view);
            m_window.trigger("exportView");
            answerDialogs(QString::fromLatin1(view));
        }
        m_window.trigger("journal");
        useFileControls(*m_window.operator->());
        for (const char *dialog : {"compare", "saveConnection", "editScenario", "openScenario"}) {
            m_window.trigger(dialog);
            answerDialogs(QString::fromLatin1(dialog));
        }
        report(u"end"_s);
        QCoreApplication::exec();
    }

private:
    static void report(const QString &step)
    {
        drainEvents();
        std::cout << "\nSTEP " << qPrintable(step) << std::endl;
        if (std::string line; !std::getline(std::cin, line))
            std::_Exit(EXIT_FAILURE);
    }

    /// Changes each control, and changes it back.
    void useSettings(SettingsDialog &dialog)
    {
        m_answered += &dialog;
        auto controls = dialog.findChildren<QWidget *>();
        controls.removeIf([](const QWidget *each) {
            return each->focusPolicy() == Qt::NoFocus || !each->isVisible()
                   || qobject_cast<const QScrollArea *>(each) || qobject_cast<const QLabel *>(each)
                   || qobject_cast<const QSpinBox *>(each->parent());
        });
        controls.removeOne(child<QWidget>(dialog, u"closeButton"_s));
        for (QWidget *control : std::as_const(controls)) {
            const auto press = [&](Qt::Key key) {
                QTest::keyClick(control, key);
                answerDialogs();
            };
            if (qobject_cast<QComboBox *>(control) || qobject_cast<QSpinBox *>(control)) {
                press(Qt::Key_Down);
                press(Qt::Key_Up);
            } else if (qobject_cast<QAbstractButton *>(control)) {
                press(Qt::Key_Space);
                press(Qt::Key_Space);
            } else {
                QVERIFY2(control->property("readOnly").toBool(), qPrintable(control->objectName()));
            }
            report("setting "_L1 + control->objectName());
        }
        QTest::keyClick(&dialog, Qt::Key_Escape);
    }

    /// Uses each action and button that leads to a file.
    void useFileControls(const QWidget &parent)
    {
        static const QRegularExpression file(
            uR"(^(Export|Import from a file|Browse|Open|Save as).*\.\.\.$)"_s);
        const auto children = parent.findChildren<QObject *>();
        // Backwards, as a comparison can be exported only before Browse has spoilt its source.
        for (const QList<QPointer<QObject>> all(children.rbegin(), children.rend());
             const QPointer<QObject> &each : all) {
            const auto *action = qobject_cast<QAction *>(each);
            if (!action && !qobject_cast<QPushButton *>(each))
                continue;
            const QString text = withoutMnemonic(each->property("text").toString());
            if (text.contains(file) && each->property("enabled").toBool()) {
                const QString step = text + u' ' + each->parent()->objectName();
                QMetaObject::invokeMethod(each, action ? "trigger" : "click");
                answerDialogs(step);
            }
        }
    }

    /// Shows the history's folder, and chooses each file in it.
    void chooseHistory(QFileDialog &dialog)
    {
        dialog.setNameFilter(u"*"_s);
        dialog.setDirectory(m_folder);
        const auto *view = child<QAbstractItemView>(dialog, u"listView"_s);
        QTRY_VERIFY(view->model()->rowCount(view->rootIndex()) >= 3);
        dialog.grab();
        if (dialog.fileMode() == QFileDialog::Directory)
            return Q_EMIT dialog.fileSelected(m_folder);
        for (const auto suffix : {""_L1, "-wal"_L1, "-shm"_L1})
            Q_EMIT dialog.fileSelected(historyIn(m_folder) + suffix);
        if (dialog.acceptMode() == QFileDialog::AcceptSave) {
            const QTemporaryDir other;
            const QString path = other.filePath("export."_L1 + dialog.defaultSuffix());
            Q_EMIT dialog.fileSelected(path);
            QTRY_VERIFY(QFile::exists(path));
        }
    }

    static void compareWithItself(CompareWindow &window)
    {
        for (const auto boxes = window.findChildren<QComboBox *>(u"source"_s); auto *box : boxes) {
            box->setCurrentIndex(box->findText(u"now"_s, Qt::MatchEndsWith));
            Q_EMIT box->activated(box->currentIndex());
        }
        QTRY_VERIFY(window.comparison());
    }

    QDialog *nextDialog() const
    {
        drainEvents();
        for (const QWidgetList all = QApplication::topLevelWidgets(); QWidget * each : all) {
            if (auto *dialog = qobject_cast<QDialog *>(each);
                dialog && dialog->isVisible() && !m_answered.contains(dialog))
                return dialog;
        }
        return nullptr;
    }

    void answerDialogs(const QString &step = {})
    {
        while (const QPointer dialog = nextDialog()) {
            m_answered += dialog;
            if (auto *files = qobject_cast<QFileDialog *>(dialog)) {
                chooseHistory(*files);
            } else if (const auto *box = qobject_cast<QMessageBox *>(dialog)) {
                for (const auto buttons = box->buttons(); QAbstractButton * each : buttons) {
                    if (each->text().contains(QRegularExpression(u"Discard|Replay|Remove"_s)))
                        each->click();
                }
            } else {
                if (auto *compare = qobject_cast<CompareWindow *>(dialog))
                    compareWithItself(*compare);
                useFileControls(*dialog);
            }
            if (dialog && dialog->isVisible())
                dialog->reject();
            m_answered.removeLast();
        }
        if (!step.isEmpty())
            report(step);
    }

    const QString m_folder = Settings::defaultJournalFolder();
    TestWindow m_window;
    QList<QPointer<QDialog>> m_answered; ///< those that are in use
};

/// Nothing that the user does in the window harms the history that it shares with commands.
class TestOpenHistory : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void survivesTheWindow()
    {
        SKIP_ON_WINDOWS("SIGKILL");
        if (qEnvironmentVariableIsSet(connectionVariable)) {
            qputenv("XDG_DATA_HOME", qgetenv(dataVariable));
            return WindowUser().run();
        }
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        int joins = 0;
        const auto join = [&] {
            const auto record = HistoryRecords::record(u"web"_s, u"h%1"_s.arg(++joins));
            return etcd.put(Api::V3, record.key, record.value, 3600);
        };
        QVERIFY(join());

        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(QLatin1StringView(connectionVariable), etcd.connectionString());
        variables.insert(QLatin1StringView(dataVariable), qEnvironmentVariable("XDG_DATA_HOME"));
        Cli window({u"tst_openhistory"_s});
        window.setProgram(QCoreApplication::applicationFilePath());
        window.setProcessEnvironment(variables);
        window.start();

        QByteArrayList steps;
        while (!steps.endsWith("end")) {
            Cli command({u"-e"_s, etcd.connectionString(), u"history"_s});
            command.start();
            QVERIFY(join());
            steps += nextStep(window);
            QVERIFY2(!steps.last().isEmpty() && !window.output.contains("FAIL!"), window.output);
            QVERIFY2(command.end().status() == 0, steps.last() + ": " + command.error);
            // The last connection deletes the log, as do others if the window has lost its locks.
            QTRY_VERIFY2(storedJoins() > 0 && QFile::exists(history() + "-wal"_L1), steps.last());
            window.write("\n");
            QVERIFY(window.waitForBytesWritten(hangLimit));
        }
        const QByteArray all = steps.join('\n');
        QVERIFY2(all.count("setting ") >= 16 && all.count("Export") >= 16
                     && all.contains("without secrets") && all.count("Browse") >= 6,
                 all);

        for (int i = 0; i < 20; ++i) // only the window records these
            QVERIFY(join());
        QTRY_COMPARE(storedJoins(), joins);
        window.kill();
        QCOMPARE(window.end().status(), -SIGKILL);
        QCOMPARE(storedJoins(), joins);
        QCOMPARE(number("SELECT integrity_check = 'ok' FROM pragma_integrity_check"), 1);
    }

private:
    /// Empty if the window has ended or hangs.
    static QByteArray nextStep(Cli &window)
    {
        while (window.canReadLine() || window.waitForReadyRead(2 * hangLimit)) {
            if (!window.canReadLine())
                continue;
            const QByteArray line = window.readLine();
            window.output += line;
            if (line.startsWith("STEP "))
                return line.sliced(5).trimmed();
        }
        return {};
    }

    static QString history() { return historyIn(Settings::defaultJournalFolder()); }

    static qint64 number(const char *sql)
    {
        Database database(history(), Database::Mode::ReadWrite);
        qint64 result = 0;
        return database.read([&] { result = database.integer(sql); }) ? result : -1;
    }

    static qint64 storedJoins()
    {
        return number("SELECT count(DISTINCT key) FROM versions WHERE beginning = 1");
    }
};

QTEST_MAIN(TestOpenHistory)

} // namespace OpenHistoryTests

#include "tst_openhistory.moc"
