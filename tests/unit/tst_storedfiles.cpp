// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "base/keyvalues.h"
#include "files.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "model/history/report.h"
#include "model/items/instanceexport.h"
#include "model/rows/instancecolumn.h"
#include "model/session/settings.h"
#include "testmain.h"

#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace StoredFilesTests {

/// Stored files on a full disk, after SIGKILL, and with several writers.
class TestStoredFiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// A process was killed while it removed the lock of another that had been killed.
    void takesOverAbandonedLocks()
    {
        const QString path = m_folder->filePath(u"settings.conf"_s);
        for (const auto suffix : {".lock"_L1, ".lock.rmlock"_L1})
            QCOMPARE(saveFile(path + suffix, {}), QString());
        QCOMPARE(withFileLock(path, [] { return u"changed"_s; }), u"changed"_s);
    }

    void keepsTheNamesOfStoredViews()
    {
        const auto connection = ConnectionString::parse(u"localhost?timeout=1000&deadline=5000"_s);
        QCOMPARE(Settings::viewName(connection.value()), u"http://localhost:4001"_s);
    }
    void init();
    void survivesAFullDisk_data();
    void survivesAFullDisk();
    void survivesAKill_data();
    void survivesAKill();
    void processesKeepEachOthersChanges();
    void windowsKeepEachOthersSettings();
    void windowsKeepEachOthersEdits();
    void qtReadsOurSettings();
    void savesOverAnEmptyFile();
    void refusesMisspeltGuards_data();
    void refusesMisspeltGuards();

private:
    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString store(const QString &name, const QString &text) const;
    static Fork inChild(const std::function<bool()> &succeeds);

    const QString m_cluster = u"http://127.0.0.1:2379"_s;
    std::optional<QTemporaryDir> m_folder;
};

/// Writes a text with the code that the program uses for this kind of file. Returns the error.
QString TestStoredFiles::store(const QString &name, const QString &text) const
{
    const QString file = path(name);
    if (name.startsWith("connections"_L1))
        return Profiles(file).save({.name = text, .connection = m_cluster});
    if (name.startsWith("settings"_L1)) {
        Settings settings(file);
        settings.addRecent(text);
        return settings.store().error();
    }
    if (name.startsWith("table"_L1)) {
        Row row;
        row.instance = PackedInstancePtr(Instance{.service = text});
        return exportInstances(file, {.rows = {row}, .columns = {InstanceColumn::Service}});
    }
    const JournalEntry entry{.time = QDateTime::currentDateTimeUtc(), .service = text, .key = text};
    if (name.startsWith("history"_L1))
        return exportJournal(file, {entry});
    return saveFile(file, text.toUtf8()); // scenarios, recordings, pictures, exported connections
}

Fork TestStoredFiles::inChild(const std::function<bool()> &succeeds)
{
    return Fork([&succeeds](const Fork::Report &) {
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &) {});
        return succeeds();
    });
}

void TestStoredFiles::init()
{
    m_folder.emplace();
}

void TestStoredFiles::survivesAFullDisk_data()
{
    SKIP_ON_WINDOWS("file size limit");
    QTest::addColumn<QString>("name");
    QTest::addColumn<int>("room");
    for (const QString &name : {u"connections.json"_s, u"settings.conf"_s, u"scenario.json"_s,
                                u"table.csv"_s, u"table.tsv"_s, u"table.json"_s, u"history.csv"_s,
                                u"history.txt"_s, u"history.jsonl"_s}) {
        for (const int room : {0, 300}) // 0: not even for a lock file
            QTest::addRow("%s, %d bytes", qPrintable(name), room) << name << room;
    }
}

void TestStoredFiles::survivesAFullDisk()
{
    QFETCH(QString, name);
    QFETCH(int, room);
    QCOMPARE(store(name, u"first"_s), QString());
    const QByteArray before = bytesInFile(path(name));
    for (const int size : {1000, 100'000}) { // within Qt's write buffer, and beyond it
        Fork child = inChild([&] {
            const FullDisk full(room);
            return store(name, QString(size, u'x')).contains(m_folder->path());
        });
        QCOMPARE(child.wait(), Fork::End::Succeeded);
        QCOMPARE(bytesInFile(path(name)), before);
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files), QStringList{name});
    }
    QCOMPARE(store(name, u"second"_s), QString());
    QVERIFY(bytesInFile(path(name)).contains("second"));
}

void TestStoredFiles::survivesAKill_data()
{
    survivesAFullDisk_data();
}

void TestStoredFiles::survivesAKill()
{
    QFETCH(QString, name);
    QFETCH(int, room);
    QCOMPARE(store(name, u"first"_s), QString());
    const QByteArray before = bytesInFile(path(name));
    Fork child = inChild([&] {
        const FullDisk full(room, FullDisk::AtLimit::ProcessIsKilled);
        return store(name, QString(1000, u'x')).isEmpty();
    });
    QCOMPARE(child.wait(), Fork::End::Killed);
    QCOMPARE(bytesInFile(path(name)), before);
    QCOMPARE(store(name, u"second"_s), QString());
}

void TestStoredFiles::processesKeepEachOthersChanges()
{
    SKIP_ON_WINDOWS("fork()");
    QList<Fork> children;
    for (int process = 0; process < 3; ++process) {
        children += inChild([&] {
            QString errors;
            for (int i = 0; i < 3; ++i) {
                for (const QString &name : {u"connections"_s, u"settings"_s})
                    errors += store(name, QString::number(10 * process + i));
            }
            return errors.isEmpty();
        });
    }
    for (Fork &child : children)
        QCOMPARE(child.wait(), Fork::End::Succeeded);
    Profiles profiles(path(u"connections"_s));
    QCOMPARE(profiles.load(), QString());
    QCOMPARE(profiles.all().size(), 9);
    QCOMPARE(Settings(path(u"settings"_s)).recent.value().size(), 9);
}

void TestStoredFiles::windowsKeepEachOthersSettings()
{
    const QString file = path(u"settings"_s);
    Settings(file).zoom.set(100);
    {
        Settings a(file), b(file);
        a.zoom.set(150);
        a.addRecent(u"one"_s);
        b.zoom.set(100); // unchanged, as when a window closes
        b.utc.set(true);
        b.addRecent(u"two"_s);
        QCOMPARE(b.recent.value(), (QStringList{u"two"_s, u"one"_s}));
        a.removeRecent(u"one"_s);
    }
    const Settings after(file);
    QCOMPARE(after.recent.value(), QStringList{u"two"_s});
    QCOMPARE(after.zoom.value(), 150);
    QVERIFY(after.utc.value());
}

void TestStoredFiles::windowsKeepEachOthersEdits()
{
    Profiles a(path(u"connections"_s)), b(path(u"connections"_s));
    const Profile before{.name = u"Shop"_s, .connection = m_cluster};
    QCOMPARE(a.save(before), QString());
    Profile ofA = before, ofB = before;
    ofA.environment = Environment::Production;
    ofB.color = u"red"_s;
    QCOMPARE(a.save(ofA, before.name, before), QString());
    QCOMPARE(b.save(ofB, before.name, before), QString());
    ofB.environment = Environment::Staging;
    QVERIFY(b.save(ofB, before.name, before).contains("another window"_L1));
    ofA.color = ofB.color;
    QCOMPARE(a.load(), QString());
    QCOMPARE(a.all(), QList{ofA});
}

void TestStoredFiles::qtReadsOurSettings()
{
    QByteArray bytes;
    for (int i = 0; i < 256; ++i)
        bytes += char(i) + "a1"_ba;
    const QStringList texts{u""_s,   u" a "_s, u"a,b;c=d#"_s,  u"\"\\"_s, u"@Invalid()"_s,
                            u"@@"_s, u"a\n"_s, u"%1\r\n[x]"_s, u"ü€😀"_s};
    QVariantMap values{{u"a/b c/bytes"_s, bytes}, {u"list"_s, texts}};
    for (const QString &text : texts)
        values.insert(u"texts/%1"_s.arg(values.size()), text);
    const QString file = path(u"settings"_s);
    for (const auto &[key, value] : keyValues(values))
        SettingsStore(file).set(key, value);
    const QSettings read(file, QSettings::IniFormat);
    for (const auto &[key, value] : keyValues(values))
        QCOMPARE(read.value(key), value);
    Settings(file).lastView.panels.set({});
    QCOMPARE(Settings(file).lastView.panels.value(), QStringList());
}

void TestStoredFiles::savesOverAnEmptyFile()
{
    QCOMPARE(saveFile(path(u"connections"_s), {}), QString());
    QCOMPARE(store(u"connections"_s, u"Shop"_s), QString());
    QVERIFY(bytesInFile(path(u"connections"_s)).contains("Shop"));
}

void TestStoredFiles::refusesMisspeltGuards_data()
{
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<QString>("named");
    const auto row = [](const char *fields, const QString &named) {
        QTest::newRow(fields) << QByteArray(fields) << named;
    };
    row("'connection':'a:1','readOnly':true", u"readOnly"_s);
    row("'connection':'a:1','production':true", u"production"_s);
    row("'connection':'a:1','enviroment':'production'", u"enviroment"_s);
    row("'connection':'a:1','environment':'prod'", u"environment"_s);
    row("'connection':'a:1','environment':2", u"environment"_s);
    row("'connection':'a:1','environment':['production']", u"environment"_s);
    row("'connection':'a:1','environment':'production','environment':'staging'", u"twice"_s);
    row("'connection':'a:1?production=true'", u"production"_s);
    row("'connection':'a:1'}],'defaults':[{'readonly':true", u"defaults"_s);
}

void TestStoredFiles::refusesMisspeltGuards()
{
    QFETCH(QByteArray, fields);
    QFETCH(QString, named);
    const QByteArray json =
        QByteArray("{'profiles':[{'name':'a'," + fields + "}]}").replace('\'', '"');
    Profiles profiles(path(u"connections"_s));
    QVERIFY(profiles.import(json).contains(named));
    QCOMPARE(saveFile(path(u"connections"_s), json), QString());
    QVERIFY2(profiles.load().contains(named), qPrintable(profiles.load()));
    QVERIFY(profiles.all().isEmpty());
}

QTEST_GUILESS_MAIN(TestStoredFiles)

} // namespace StoredFilesTests

#include "tst_storedfiles.moc"
