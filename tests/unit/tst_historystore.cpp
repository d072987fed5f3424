// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "base/userfile.h"
#include "files.h"
#include "historyrecords.h"
#include "model/base/savefile.h"
#include "model/history/store/historyfile.h"
#include "model/history/store/journalfiles.h"
#include "model/history/store/retentionloss.h"
#include "model/history/timeline.h"
#include "paths.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QThread>

#include <filesystem>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HistoryStoreTests {

using namespace HistoryRecords;
using Outcome = HistoryStore::Outcome;

const HistoryOwner owner{0xabc, {u"node:2379"_s}};
constexpr auto ownerOnly =
    QFile::ReadOwner | QFile::WriteOwner | QFile::ReadUser | QFile::WriteUser;

struct OpenStore : HistoryStore
{
    explicit OpenStore(const HistoryOptions &options, const HistoryOwner &of = owner)
    {
        connect(this, &HistoryStore::errorChanged, this,
                [this](const QString &text) { error = text; });
        connect(this, &HistoryStore::entriesLoaded, this,
                [this](const QList<JournalEntry> &all) { loaded = all; });
        open(options, of);
    }

    Outcome begin(qint64 time = QDateTime::currentMSecsSinceEpoch())
    {
        return write(source(), {.revision = 1}, time, GapReason::Pending);
    }

    qint64 lastRevision()
    {
        return read([](Database &database) {
                   return Feed::current(database, source()).lastRevision();
               })
            .value();
    }

    /// In this stream an instance joins at each even revision, and expires at the next.
    Outcome add(qint64 from, qint64 to, qint64 time = QDateTime::currentMSecsSinceEpoch())
    {
        HistoryStep step{.from = from, .to = to, .ended = time};
        for (qint64 revision = from + 1; revision <= to; ++revision)
            step.changes += (revision % 2 == 0 ? joined : expired)(
                record(u"web"_s, u"h%1"_s.arg(revision / 2)), revision, time);
        return write(source(), {step});
    }

    /// Whether it has exactly the events after `from`, up to lastRevision().
    bool isWhole(qint64 from = 1)
    {
        const QList<HistoryEvent> events =
            spanOf(*this, {.maxEvents = 1'000'000, .withSummaries = false}).events;
        return std::ranges::all_of(
                   events, [&from](const HistoryEvent &event) { return event.revision == ++from; })
               && from == lastRevision();
    }

    QString error;
    QList<JournalEntry> loaded;
};

JournalEntry entryAbout(const QString &instance,
                        const QDateTime &time = QDateTime::currentDateTimeUtc())
{
    return {.time = time, .service = u"web"_s, .key = instance, .instance = instance};
}

QString fileIn(const QTemporaryDir &folder)
{
    return findHistoryFile(folder.path(), owner.clusterId, owner.addresses);
}

/// Without opening the files, which would cancel this process's locks on them.
void backdate(const QString &folder)
{
    for (const QFileInfoList files = QDir(folder).entryInfoList(QDir::Files);
         const QFileInfo &file : files) {
        const std::filesystem::path path = file.filePath().toStdU16String();
        last_write_time(path, last_write_time(path) - 30 * 24h);
    }
}

/// Whether other processes see this one's locks on the history and on the index of its log.
bool isLocked(const QString &path)
{
    return Fork([&path](const Fork::Report &) {
               return hasForeignLock(path) && hasForeignLock(path + "-shm"_L1);
           }).wait()
           == Fork::End::Succeeded;
}

/// A process that records the stream until it is killed, and reports each commit.
struct WriterProcess
{
    explicit WriterProcess(const QString &folder)
        : process([&folder](const Fork::Report &report) { return record(folder, report); })
    {}

    static bool record(const QString &folder, const Fork::Report &report)
    {
        OpenStore store({folder});
        if (store.lastRevision() == 0)
            store.begin();
        for (qint64 revision = store.lastRevision();
             store.error.isEmpty() && store.add(revision, revision + 3) == Outcome::Written;) {
            revision += 3;
            if (!report(revision))
                break;
        }
        qWarning() << store.error;
        return false;
    }

    bool readCommit()
    {
        const std::optional<qint64> revision = process.nextReport();
        committed = revision.value_or(committed);
        return revision.has_value();
    }

    /// False: it had failed before.
    bool kill()
    {
        process.kill();
        while (readCommit()) {
        }
        return process.wait() == Fork::End::Killed;
    }

    Fork process;
    qint64 committed = 0;
};

/// The history database: its files, limits and faults.
class TestHistoryStore : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void givesUpTheLogOnANetworkFileSystem()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"history.sqlite"_s);
        const auto database = openHistory(path, Database::Mode::ReadWrite, owner.addresses).value();
        const auto write = [&] { database->run("INSERT INTO eras (api) VALUES (1)"); };
        QVERIFY(database->write(write) && QFile::exists(path + "-wal"_L1));
        QVERIFY(setJournalMode(*database, true) && database->write(write));
        QVERIFY(!QFile::exists(path + "-wal"_L1) && !QFile::exists(path + "-shm"_L1));
        QVERIFY(
            database->read([&] { QCOMPARE(database->integer("SELECT count(*) FROM eras"), 2); }));
    }

    void keepsEntriesForLaterSessions()
    {
        const QTemporaryDir folder;
        const auto run = [&folder](const HistoryOwner &of) {
            OpenStore store({folder.filePath(u"a/b"_s)}, of);
            QList<JournalEntry> entries;
            const QDateTime time =
                store.loaded.value(store.loaded.size() - 1, entryAbout({})).time.addSecs(60);
            for (int i = 0; i < 800; ++i)
                entries += entryAbout(u"h%1"_s.arg(i), time);
            store.append(entries);
            return store.loaded;
        };
        QCOMPARE(run(owner).size(), 0);
        QCOMPARE(run(owner).value(799).instance, u"h799"_s);
        const QList<JournalEntry> loaded =
            run({owner.clusterId, {u"other:2379"_s, u"node:2379"_s}});
        QCOMPARE(loaded.size(), 1000);
        QCOMPARE(loaded.first().instance, u"h600"_s);
        QCOMPARE(run({owner.clusterId, {u"twin:2379"_s}}).size(), 0);
        QCOMPARE(run({owner.clusterId + 1, owner.addresses}).size(), 0);
    }

    void twoSessionsStoreAnEntryOnce()
    {
        const QTemporaryDir folder;
        OpenStore first({folder.path()});
        OpenStore second({folder.path()});
        first.append({entryAbout(u"a"_s), entryAbout(u"a"_s)});
        second.append({entryAbout(u"a"_s), entryAbout(u"b"_s)});
        second.append({entryAbout(u"a"_s), entryAbout(u"a"_s)});
        first.append({entryAbout(u"b"_s)});
        QCOMPARE(OpenStore({folder.path()}).loaded.size(), 4);
    }

    void importsJournalsOnce_data()
    {
        QTest::addColumn<QString>("connection");
        QTest::addColumn<QString>("name");
        QTest::newRow("user") << "root:secret@127.0.0.1:59059?api=v3"
                              << "http_root_127.0.0.1_59059_api_v3-439cac5112.jsonl";
        QTest::newRow("namespace")
            << "127.0.0.1:1/a%2Cb?api=v3" << journalFileName(u"http://127.0.0.1:1/a,b?api=v3"_s);
    }

    void importsJournalsOnce()
    {
        QFETCH(QString, connection);
        QFETCH(QString, name);
        const QTemporaryDir folder;
        HistoryOwner withFiles = owner;
        withFiles.journalFiles = journalFileNames(*ConnectionString::parse(connection));
        const QByteArray lines = bytesInFile(sourcePath("tests/compat/e0fda4f/journal.jsonl"));
        const QString current = folder.filePath(withFiles.journalFiles.last());
        for (const QString &file :
             {folder.filePath(name), folder.filePath(name + u".1"_s), current})
            QCOMPARE(saveFile(file, lines + lines.first(30)), QString());
        for (int run = 0; run < 2; ++run)
            QCOMPARE(OpenStore({folder.path()}, withFiles).loaded.size(), 3 * lines.count('\n'));
        QCOMPARE(saveFile(current, lines + entryAbout(u"late"_s).toJson()), QString());
        QCOMPARE(OpenStore({folder.path()}, withFiles).loaded.size(), 3 * lines.count('\n') + 1);
    }

    void isPrivate()
    {
        SKIP_ON_WINDOWS("file modes");
        const QTemporaryDir parent;
        const QDir folder(parent.filePath(u"a/journal"_s));
        const QString former = folder.filePath(journalFileName(u"http://other:2379"_s));
        QVERIFY(QDir().mkpath(folder.path()));
        QCOMPARE(saveFile(former, entryAbout(u"a"_s).toJson()), QString());
        QVERIFY(QFile::setPermissions(former, QFile::Permissions(0x7755)));
        OpenStore store({folder.path()});
        QCOMPARE(store.begin(), Outcome::Written);
        const QFileInfoList files = folder.entryInfoList(QDir::Files);
        QCOMPARE(files.size(), 4);
        for (const QFileInfo &file : files)
            QCOMPARE(file.permissions(), ownerOnly);
        QCOMPARE(QFile::permissions(folder.path()), ownerOnly | QFile::ExeOwner | QFile::ExeUser);
    }

    void followsTheFolderSetting()
    {
        const QTemporaryDir before;
        const QTemporaryDir after;
        OpenStore store({before.path()});
        for (const QString &next : {after.path(), QString(), QString()}) {
            store.append({entryAbout(u"a"_s)});
            store.open({next}, owner);
        }
        QCOMPARE(OpenStore({before.path()}).loaded.size(), 1);
        QCOMPARE(OpenStore({after.path()}).loaded.size(), 1);
        const QTemporaryDir unused;
        QCOMPARE(OpenStore({.folder = unused.path(), .mode = Database::Mode::ReadOnly}).begin(),
                 Outcome::Failed);
        QVERIFY(QDir(unused.path()).isEmpty());
    }

    void leavesUnusableFilesAlone_data()
    {
        QTest::addColumn<QByteArray>("damage");
        QTest::addColumn<QString>("message");
        QTest::newRow("garbage") << QByteArray() << "is damaged";
        QTest::newRow("last page") << "."_ba
                                   << "is damaged";
        QTest::newRow("newer") << "PRAGMA user_version = 2"_ba
                               << "A newer release";
        QTest::newRow("foreign") << "PRAGMA application_id = 7"_ba
                                 << "is not a history";
        QTest::newRow("table missing") << "DROP TABLE addresses"_ba
                                       << "is damaged";
    }

    void leavesUnusableFilesAlone()
    {
        QFETCH(QByteArray, damage);
        QFETCH(QString, message);
        const QTemporaryDir folder;
        QCOMPARE(OpenStore({folder.path()}).begin(), Outcome::Written);
        const QString path = fileIn(folder);
        if (damage.isEmpty()) {
            QVERIFY(QFile::remove(path));
            QCOMPARE(saveFile(path, "garbage"_ba.repeated(1000)), QString());
        } else if (damage == ".") {
            const QByteArray damaged = bytesInFile(path).chopped(4096) + damage.repeated(4096);
            QVERIFY(QFile::remove(path));
            QCOMPARE(saveFile(path, damaged), QString());
        } else {
            Database database(path, Database::Mode::ReadWrite);
            QVERIFY(database.write([&] { database.run(damage.constData()); }));
        }
        const QByteArray before = bytesInFile(path);
        {
            OpenStore store({folder.path()});
            QVERIFY2(store.error.contains(message)
                         && store.error.contains(QDir::toNativeSeparators(path)),
                     qPrintable(store.error));
            QCOMPARE(store.begin(), Outcome::Written); // in memory
            QVERIFY(!store.error.isEmpty());
        }
        QCOMPARE(bytesInFile(path), before);
    }

    void checksALargeFileForDamageOnceAnHour()
    {
        const QTemporaryDir folder;
        QCOMPARE(OpenStore({folder.path()}).begin(), Outcome::Written);
        const QString path = fileIn(folder);
        const auto run = [&path](const char *statement) {
            Database database(path, Database::Mode::ReadWrite);
            return bool(database.write([&] { database.run(statement); }));
        };
        QVERIFY(run("INSERT INTO imports VALUES ('large', zeroblob(3000000))"));
        constexpr qsizetype page = 4096;
        QByteArray bytes = bytesInFile(path);
        bytes.replace(bytes.size() - 9 * page, page, QByteArray(page, '.'));
        QVERIFY(QFile::remove(path));
        QCOMPARE(saveFile(path, bytes), QString());
        QCOMPARE(OpenStore({folder.path()}).error, QString());
        QVERIFY(run("UPDATE checked SET time = time - 3600000"));
        QVERIFY(OpenStore({folder.path()}).error.contains("is damaged"_L1));
    }

    void reportsAnUnusableFolder()
    {
        const QTemporaryDir folder;
        const QString blocked = folder.filePath(u"journal"_s);
        QCOMPARE(saveFile(blocked, {}), QString());
        QVERIFY(OpenStore({blocked}).error.contains(QDir::toNativeSeparators(blocked)));
    }

    void staysWithinItsSize()
    {
        constexpr qint64 limit = 1 << 20;
        const QTemporaryDir folder;
        OpenStore store({folder.path(), limit});
        const Layout::Record lasting = record(u"db"_s, u"old"_s);
        QCOMPARE(store.write(source(), {1, {instance(lasting, 1)}}, 1000, GapReason::Pending),
                 Outcome::Written);
        for (qint64 revision = 1; revision < 10'000; revision += 50) {
            QCOMPARE(store.add(revision, revision + 50), Outcome::Written);
            store.append(QList<JournalEntry>(20, entryAbout(u"a"_s)));
        }
        QVERIFY2(QFileInfo(fileIn(folder)).size() <= limit,
                 QByteArray::number(QFileInfo(fileIn(folder)).size()));
        const HistorySpan span = spanOf(store);
        QVERIFY(span.events.size() > 1000 && span.events.size() < 10'000);
        QVERIFY(store.isWhole(span.events.first().revision - 1));
        QCOMPARE(span.gaps.value(0).revisions.reason, GapReason::Deleted);
        QCOMPARE(stateOf(store, {.revision = 9001}).instances.value(0).key, lasting.key);
        QCOMPARE(stateOf(store, {.revision = 2}).unknown.size(), 1);

        const Baseline large{20'000, PackedInstances(5000, instance(lasting, 1))};
        QCOMPARE(store.write(source(), large, 2000, GapReason::Pending), Outcome::TooLarge);
    }

    void refusesTheRegistryThatWouldDisplaceAnother()
    {
        const QTemporaryDir folder;
        OpenStore store({folder.path(), 1 << 20});
        Baseline baseline{.revision = 2};
        for (int i = 0; i < 1200; ++i) // each alone fits
            baseline.instances += instance(record(u"web"_s, u"h%1"_s.arg(i)), 2);
        const auto write = [&](const QString &viewer, qint64 time) {
            HistorySource viewed = source();
            viewed.viewer = viewer;
            return store.write(viewed, baseline, time, GapReason::Pending);
        };
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        QCOMPARE(write(u"abandoned"_s, now - 7'200'000), Outcome::Written);
        QCOMPARE(write({}, now), Outcome::Written);
        QCOMPARE(write(u"second"_s, now), Outcome::TooLarge);
        QCOMPARE(write(u"third"_s, now), Outcome::TooLarge);
        QCOMPARE(write({}, now + 1), Outcome::Written); // it does not count against itself
        QCOMPARE(stateOf(store, {.revision = 2}).instances.size(), baseline.instances.size());
    }

    void reportsACompactionBeforeTheFirstVisitOnceAndWithoutATime()
    {
        OpenStore store({});
        const QList<HistorySource> sources{source(), {{Api::V3, u"kratos"_s, u"/apps"_s}}};
        constexpr qint64 began = 1'000'000;
        for (const HistorySource &each : sources) {
            QCOMPARE(store.write(each, {.revision = 9}, began, GapReason::Compacted),
                     Outcome::Written);
            const HistoryStep idle{.from = 9, .to = 9, .began = began, .ended = began + 5000};
            QCOMPARE(store.write(each, QList{idle}), Outcome::Written);
        }
        const auto span = store.read(
            [&](Database &database) { return HistoryReader(database, sources).span({}); });
        QCOMPARE(span->gaps.size(), 1);
        QCOMPARE(span->gaps.first().text(),
                 u"etcd-registry, Kratos (/apps): events up to revision 9 are "
                 "missing: etcd has compacted them."_s);
        const auto timeline =
            store.read([&](Database &database) { return readTimeline(database, sources, {}); });
        QCOMPARE(std::ranges::count_if(timeline->columns, &Timeline::Column::hasGap), 1);
        QVERIFY(timeline->columns.first().hasGap && !timeline->columns.first().when.isExact());
    }

    void timelineNeverGoesBackForARegistryThatWasSeenLater()
    {
        OpenStore store({});
        const QList<HistorySource> sources{source(), {{Api::V3, u"kratos"_s, u"/apps"_s}}};
        const auto visit = [&](const HistorySource &each, qint64 from, qint64 to, qint64 time) {
            const HistoryStep replayed{.from = from, .to = to};
            const HistoryStep idle{.from = to, .to = to, .began = time, .ended = time + 5000};
            return store.write(each, QList{replayed, idle}) == Outcome::Written;
        };
        for (const HistorySource &each : sources)
            QCOMPARE(store.write(each, {.revision = 1}, 0, GapReason::Pending), Outcome::Written);
        QVERIFY(visit(sources[0], 1, 9, 1'000'000));
        QVERIFY(visit(sources[0], 9, 12, 5'000'000));
        QVERIFY(visit(sources[1], 1, 12, 5'000'000));
        const auto timeline =
            store.read([&](Database &database) { return readTimeline(database, sources, {}); });
        QList<qint64> revisions;
        for (const Timeline::Column &column : timeline->columns) {
            if (!column.when.isExact())
                revisions += column.end.revision;
        }
        QCOMPARE(revisions, (QList<qint64>{2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}));
    }

    void forgetsWhatIsOld()
    {
        const QTemporaryDir folder;
        const auto ago = [](int days) { return QDateTime::currentDateTimeUtc().addDays(-days); };
        OpenStore store({folder.path()});
        store.begin(ago(10).toMSecsSinceEpoch());
        store.add(1, 5, ago(9).toMSecsSinceEpoch());
        store.add(5, 9, ago(6).toMSecsSinceEpoch());
        store.append({entryAbout(u"a"_s, ago(9)), entryAbout(u"b"_s, ago(6))});
        const HistoryOwner other{7, {u"other:2379"_s}};
        OpenStore({folder.path()}, other).begin();
        const QStringList ours{findHistoryFile(folder.path(), other.clusterId, other.addresses),
                               folder.filePath(journalFileName(u"https://other:2379"_s))};
        const QStringList foreign{folder.filePath(u"backup.jsonl"_s),
                                  folder.filePath(u"1-0123456789ab.sqlite"_s),
                                  folder.filePath(u"backup-2026010112.jsonl.1"_s)};
        for (const QString &path : ours + foreign) {
            QFile file(path);
            QVERIFY(file.exists() || saveFile(path, entryAbout(u"a"_s).toJson()).isEmpty());
            QVERIFY(file.open(QFile::ReadOnly)
                    && file.setFileTime(ago(8), QFile::FileModificationTime));
        }
        store.open({.folder = folder.path(), .maxDays = 7}, owner);
        QVERIFY(store.isWhole(5));
        QCOMPARE(OpenStore({folder.path()}).loaded.size(), 1);
        for (const QString &path : ours + foreign)
            QCOMPARE(QFile::exists(path), foreign.contains(path));
    }

    void keepsItsLocks()
    {
        SKIP_ON_WINDOWS("fork()");
        const QTemporaryDir folder;
        OpenStore store({folder.path()});
        store.begin();
        const QString path = fileIn(folder);
        QVERIFY(isLocked(path));
        QCOMPARE(lossBySize(folder.path(), 1).size(), 1);
        QCOMPARE(lossByAge(folder.path(), 1).size(), 0);
        QCOMPARE(historyFilesAt(folder.path(), owner.addresses), QStringList{path});
        removeOldHistories(folder.path(), QDateTime::currentDateTime().addDays(1));
        QVERIFY(isLocked(path));
    }

    void isNotReadOrReplacedAsAnotherFile_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::newRow("database") << QString();
        QTest::newRow("log") << u"-wal"_s;
        QTest::newRow("index") << u"-shm"_s;
    }

    void isNotReadOrReplacedAsAnotherFile()
    {
        SKIP_ON_WINDOWS("fork()");
        QFETCH(QString, suffix);
        const QTemporaryDir folder;
        OpenStore store({folder.path()});
        store.begin();
        const QString path = fileIn(folder) + suffix;
        const QString symbolic = folder.filePath(u"symbolic.json"_s);
        const QString hard = folder.filePath(u"hard.json"_s);
        QVERIFY(QFile::link(path, symbolic));
        std::filesystem::create_hard_link(path.toStdU16String(), hard.toStdU16String());
        for (const QString &name : {path, symbolic, hard}) {
            const Result<QByteArray> read = readUserFile(name, FileKind::Certificate);
            QVERIFY2(isLocked(fileIn(folder)), qPrintable(name));
            QVERIFY(!read && read.error().detail.contains("database"_L1));
            QVERIFY(saveFile(name, "export").contains("database"_L1));
            QVERIFY(savePublicFile(name, "metrics").contains("database"_L1));
        }
        QVERIFY(store.add(1, 5) == Outcome::Written && OpenStore({folder.path()}).isWhole());
    }

    void ageLimitSparesAnOpenHistory_data()
    {
        QTest::addColumn<bool>("isOnNetwork");
        QTest::addColumn<bool>("isReader");
        QTest::newRow("writer") << false << false;
        QTest::newRow("reader") << false << true;
        QTest::newRow("writer on a network") << true << false;
        QTest::newRow("reader on a network") << true << true;
    }

    void ageLimitSparesAnOpenHistory()
    {
        SKIP_ON_WINDOWS("fork()");
        QFETCH(bool, isOnNetwork);
        QFETCH(bool, isReader);
        const QTemporaryDir folder;
        const QString path = fileIn(folder);
        const auto open = [&] {
            auto database = openHistory(path, Database::Mode::ReadWrite, owner.addresses).value();
            std::ignore = setJournalMode(*database, isOnNetwork);
            if (!isReader)
                return database;
            database.reset();
            return openHistory(path, Database::Mode::ReadOnly, {}).value();
        };
        const auto survives = [&] {
            backdate(folder.path());
            removeOldHistories(folder.path(), QDateTime::currentDateTime().addDays(-7));
            return QFile::exists(path);
        };
        {
            const auto own = open();
            QVERIFY(survives());
        }
        Fork other([&](const Fork::Report &report) {
            const auto database = open();
            report(0);
            QThread::msleep(hangLimit);
            return false;
        });
        const bool hasSurvived = other.nextReport() && survives();
        other.kill();
        QVERIFY(other.wait() == Fork::End::Killed && hasSurvived);
        QVERIFY(!survives());
        QCOMPARE(QDir(folder.path()).entryList(QDir::Files), QStringList());
    }

    void twoWritersSurviveFiftyKills()
    {
        SKIP_ON_WINDOWS("fork()");
        const QTemporaryDir folder;
        QRandomGenerator random = seededRandom();
        for (int round = 0; round < 25; ++round) {
            std::array writers{WriterProcess(folder.path()), WriterProcess(folder.path())};
            // In some rounds they are still opening, or recovering from the last kill.
            bool hasCommitted = true;
            for (int commits = random.bounded(-2, 10); commits > 0; --commits)
                hasCommitted = hasCommitted && writers[0].readCommit();
            QThread::usleep(random.bounded(3000));
            const bool wasFirstRunning = writers[0].kill();
            QThread::usleep(random.bounded(3000));
            QVERIFY(writers[1].kill() && wasFirstRunning && hasCommitted);
            OpenStore store({folder.path()});
            QCOMPARE(store.error, QString());
            QVERIFY(store.lastRevision() >= std::max(writers[0].committed, writers[1].committed));
            QVERIFY(store.lastRevision() == 0 || store.isWhole());
        }
        OpenStore store({folder.path()});
        QCOMPARE(store
                     .read([](Database &database) {
                         return database.integer(
                             "SELECT integrity_check = 'ok' FROM pragma_integrity_check");
                     })
                     .value(),
                 1);
    }

    void writesBesideAWriterThatNeverRests()
    {
        SKIP_ON_WINDOWS("fork()");
        const QTemporaryDir folder;
        Fork busy([&folder](const Fork::Report &report) {
            OpenStore store({folder.path()});
            const auto holdLock = [&report](const FeedWriter &) {
                const bool isReported = report(0);
                QThread::msleep(200);
                return isReported ? Outcome::Written : Outcome::Failed;
            };
            while (store.write(source(), holdLock) == Outcome::Written) {
            }
            return false;
        });
        const bool hasLock = busy.nextReport().has_value();
        OpenStore store({folder.path()});
        const Outcome outcome = store.begin();
        busy.kill();
        QVERIFY(busy.wait() == Fork::End::Killed && hasLock);
        QCOMPARE(store.error, QString());
        QCOMPARE(outcome, Outcome::Written);
        QCOMPARE(OpenStore({folder.path()}).lastRevision(), 1);
    }

    void survivesAFullDisk()
    {
        SKIP_ON_WINDOWS("file size limit");
        const QTemporaryDir folder;
        OpenStore store({folder.path()});
        store.begin();
        qint64 committed = 1;
        {
            const FullDisk full(400'000);
            while (store.add(committed, committed + 10) == Outcome::Written)
                committed += 10;
            store.append(QList<JournalEntry>(1000, entryAbout(u"waiting"_s)));
        }
        QVERIFY2(store.error.contains(u"free disk space"), qPrintable(store.error));
        QCOMPARE(store.lastRevision(), committed);
        QCOMPARE(store.add(committed + 10, committed + 20), Outcome::NeedsBaseline);
        QCOMPARE(store.add(committed, committed + 20), Outcome::Written);
        QVERIFY(store.error.isEmpty() && store.isWhole());
        store.append({});
        QCOMPARE(OpenStore({folder.path()}).loaded.size(), 1000);
    }

    void answersForTimesOnlyIfObserved()
    {
        OpenStore store({});
        store.begin(1000);
        const Layout::Record web = record(u"web"_s, u"a"_s);
        store.write(
            source(),
            {{.from = 1, .to = 2, .began = 1000, .ended = 3000, .changes = {joined(web, 2, 2000)}},
             {.from = 2, .to = 5, .ended = 9000, .changes = {expired(web, 4)}}});
        const auto at = [&store](qint64 time) { return stateOf(store, {storedTime(time)}); };
        QVERIFY(at(1999).instances.isEmpty() && at(1999).unknown.isEmpty());
        QCOMPARE(at(2000).instances.size(), 1);
        QVERIFY2(at(5000).unknown.value(0).contains(u"from revision 2 to 5"),
                 qPrintable(at(5000).unknown.value(0)));
        QVERIFY(at(500).unknown.size() == 1 && at(9001).unknown.size() == 1);
        const QList<HistoryEvent> events = spanOf(store, {.from = {storedTime(8000)}}).events;
        QCOMPARE(events.size(), 1);
        QVERIFY(events[0].when == (TimeBounds{storedTime(3000), storedTime(9000)}));
    }
};

QTEST_GUILESS_MAIN(TestHistoryStore)

} // namespace HistoryStoreTests

#include "tst_historystore.moc"
