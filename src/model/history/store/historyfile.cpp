// SPDX-License-Identifier: MIT
#include "model/history/store/historyfile.h"

#include "model/base/clusterfile.h"
#include "model/base/savefile.h"
#include "model/history/store/journalfiles.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct HistoryFileText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HistoryFile)
};

constexpr qint32 historyApplicationId = 0x45524248; // "ERBH"
constexpr auto privateFile = QFile::ReadOwner | QFile::WriteOwner;

// Times are milliseconds since the epoch, and 0 means unknown. See also storednumbers.h.
//   addresses  of the cluster
//   eras       a row for each life of the etcd store; restoring a backup starts a new one
//   feeds      a row for each registry in an era, and for each user who may read only some keys
//   spans      the revisions for which the keys with `prefix` are completely recorded;
//              `began` and `ended` are set if they were observed
//   marks      the times at which revisions were reached
//   services   of a feed
//   versions   of a key, valid from `revision` up to, but not including, `until`
//   entries    the journal, in the JSON of its export; `exact` is `difference` unmasked
//   imports    the old journal files that were imported
constexpr std::array historySchema{
    "CREATE TABLE addresses (address TEXT PRIMARY KEY)",
    "CREATE TABLE eras (id INTEGER PRIMARY KEY AUTOINCREMENT, api INTEGER NOT NULL)",
    "CREATE TABLE feeds (id INTEGER PRIMARY KEY AUTOINCREMENT, era INTEGER NOT NULL, registry TEXT "
    "NOT NULL,"
    " viewer TEXT NOT NULL, floor INTEGER NOT NULL DEFAULT 0, UNIQUE (era, registry, viewer))",
    "CREATE TABLE spans (id INTEGER PRIMARY KEY, feed INTEGER NOT NULL, prefix TEXT NOT NULL,"
    " first INTEGER NOT NULL, last INTEGER NOT NULL, began INTEGER NOT NULL, ended INTEGER NOT "
    "NULL, gap INTEGER NOT NULL)",
    "CREATE TABLE marks (feed INTEGER, time INTEGER, revision INTEGER NOT NULL, PRIMARY KEY (feed, "
    "time)) WITHOUT ROWID",
    "CREATE TABLE services (id INTEGER PRIMARY KEY, feed INTEGER NOT NULL, namespace TEXT NOT "
    "NULL, name TEXT NOT NULL,"
    " key BLOB, UNIQUE (feed, namespace, name))",
    "CREATE TABLE versions (id INTEGER PRIMARY KEY, feed INTEGER NOT NULL, service INTEGER NOT "
    "NULL, hash INTEGER NOT NULL,"
    " revision INTEGER NOT NULL, until INTEGER NOT NULL, beginning INTEGER NOT NULL, began INTEGER "
    "NOT NULL,"
    " ending INTEGER NOT NULL, ended INTEGER NOT NULL, created INTEGER NOT NULL, lease INTEGER NOT "
    "NULL, key BLOB, value BLOB)",
    "CREATE INDEX versions_by_key ON versions (hash, revision)",
    "CREATE INDEX versions_by_beginning ON versions (feed, revision)",
    "CREATE INDEX versions_by_end ON versions (feed, until, revision, service, ending)",
    "CREATE INDEX versions_by_service ON versions (service, revision)",
    "CREATE TABLE entries (id INTEGER PRIMARY KEY AUTOINCREMENT, time INTEGER NOT NULL, writer "
    "INTEGER NOT NULL,"
    " note INTEGER NOT NULL, json BLOB NOT NULL)",
    "CREATE INDEX entries_by_time ON entries (time, note)",
    "CREATE TABLE imports (name TEXT PRIMARY KEY, hash BLOB NOT NULL)",
};

// Earlier releases neither create nor read these, so a file that is only read may lack them.
//   ttls       the longest TTL in milliseconds with which an instance of a service has gone
//   key_ttls   the TTL of the key that expired or went at a revision
//   thinned    revisions at which some key has an earlier document, as its changes were deleted
//   checked    the time of the last check for damage
constexpr std::array optionalTables{
    "CREATE TABLE IF NOT EXISTS ttls (feed INTEGER, namespace TEXT, name TEXT, ttl INTEGER NOT "
    "NULL, PRIMARY KEY (feed, namespace, name)) WITHOUT ROWID",
    "CREATE TABLE IF NOT EXISTS thinned (feed INTEGER, last INTEGER, first INTEGER NOT NULL, "
    "PRIMARY KEY (feed, last)) WITHOUT ROWID",
    "CREATE TABLE IF NOT EXISTS key_ttls (feed INTEGER, revision INTEGER, ttl INTEGER NOT NULL, "
    "PRIMARY KEY (feed, revision)) WITHOUT ROWID",
    "CREATE INDEX IF NOT EXISTS spans_by_end ON spans (feed, prefix, ended, last)",
    "CREATE INDEX IF NOT EXISTS own_entries ON entries (id) WHERE instr(json, '\"ours\"')",
    "CREATE TABLE IF NOT EXISTS checked (id INTEGER PRIMARY KEY, time INTEGER NOT NULL)",
};

Error historyError(const QString &message, const QString &path)
{
    return {.code = Error::Code::InvalidArgument,
            .detail = message.arg(QDir::toNativeSeparators(path))};
}

/// By its name alone, as SQLite would create files beside it, and nothing else may open it.
bool isHistoryFile(const QFileInfo &info)
{
    static const QRegularExpression name(uR"(^[0-9a-f]{1,16}-[0-9a-f]{12}\.sqlite$)"_s);
    return info.isFile() && !info.isSymLink() && name.match(info.fileName()).hasMatch();
}

Error creationError(const QString &path)
{
    return historyError(
        HistoryFileText::tr(
            "The history %1 can't be created. Check the free disk space and the permissions."),
        path);
}

/// The folder is made private too, unless it has files of other programs.
Result<void> createPrivately(const QString &path)
{
    const QDir folder = QFileInfo(path).absoluteDir();
    if (!folder.exists() && !QDir().mkpath(folder.path()))
        return historyError(
            HistoryFileText::tr(
                "The history folder %1 can't be created. Select another folder in the settings."),
            folder.path());
    bool isShared = false;
    const QFileInfoList entries = folder.entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot);
    for (const QFileInfo &entry : entries) {
        if (isJournalFile(entry))
            Platform::restrictToOwner(entry.filePath());
        else if (!entry.suffix().startsWith("sqlite"_L1) && !entry.suffix().endsWith("lock"_L1))
            isShared = true;
    }
    if (!isShared && QFileInfo(folder.path()).permission(QFile::WriteOwner))
        Platform::restrictToOwner(folder.path());
    // SQLite gives its other files the permissions of this one. It is closed before it gets its
    // name, because another thread could lock it at once.
    if (QFile file(path + "-new"_L1);
        !QFile::exists(path) && !(file.open(QIODevice::WriteOnly, privateFile) && file.rename(path))
        && !QFile::exists(path))
        return creationError(path);
    return {};
}

/// Returns whether the database is empty. Fails the transaction if it is not ours to use.
bool checkHistory(Database &database)
{
    const QString path = QDir::toNativeSeparators(database.path());
    if (database.integer("SELECT count(*) FROM sqlite_master") == 0)
        return true;
    if (database.integer("PRAGMA application_id") != historyApplicationId)
        database.abort(
            HistoryFileText::tr(
                "%1 is not a history of this program and was left as it is. Move the file away.")
                .arg(path));
    else if (database.integer("PRAGMA user_version") > historySchemaVersion)
        database.abort(
            HistoryFileText::tr("A newer release wrote the history in %1, which was left as it is. "
                                "Upgrade this program, or move the file away.")
                .arg(path));
    // SQLite reads the missing end of a page as zeros, unless its log has that page.
    else if (!path.isEmpty() && QFileInfo(path + "-wal"_L1).size() == 0
             && QFileInfo(path).size() % std::max<qint64>(database.integer("PRAGMA page_size"), 1)
                    != 0)
        database.failAsDamaged(HistoryFileText::tr("its end is missing"));
    return false;
}

/// The check reads the whole file, which a run every minute cannot afford. In a very large file it
/// would delay the recording, so there damage shows when it is reached.
bool isCheckDue(Database &database, qint64 now)
{
    constexpr qint64 alwaysCheckedPages = 512;
    constexpr qint64 maxCheckedPages = 16'384;
    constexpr qint64 intervalMs = 3'600'000;
    const qint64 pages = database.integer("PRAGMA page_count");
    if (pages <= alwaysCheckedPages || pages > maxCheckedPages)
        return pages <= maxCheckedPages;
    return !database.hasTable("checked")
           || std::abs(now - database.integer("SELECT max(time) FROM checked")) >= intervalMs;
}

Result<void> prepareForWriting(Database &database, const QSet<QString> &addresses)
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    bool isChecked = false;
    Result<void> created = database.withoutTransaction([&] {
        if (checkHistory(database))
            database.run("PRAGMA auto_vacuum = INCREMENTAL");
        isChecked = isCheckDue(database, now);
        if (!isChecked)
            return;
        if (auto row = database.query("PRAGMA quick_check(1)");
            row.next() && row.text(0) != "ok"_L1)
            database.failAsDamaged(row.text(0).simplified());
    });
    if (!created)
        return created;
    created = database.write([&] {
        if (checkHistory(database)) {
            for (const char *statement : historySchema)
                database.run(statement);
            database.setPragma("application_id", historyApplicationId);
            database.setPragma("user_version", historySchemaVersion);
        }
        for (const char *statement : optionalTables)
            database.run(statement);
        if (isChecked)
            database.run("REPLACE INTO checked VALUES (1, ?)", {now});
        for (const QString &address : addresses)
            database.run("INSERT OR IGNORE INTO addresses VALUES (?)", {address});
    });
    if (!created)
        return created;
    return setJournalMode(database,
                          !database.path().isEmpty() && Platform::isOnNetwork(database.path()));
}

/// Leaves a file that is open in any process, or that is damaged, foreign or newer.
void removeUnusedHistory(const QString &path)
{
    if (!QFile::exists(path) || Database::hasPresence(path))
        return;
    if (Database database(path, Database::Mode::ReadWrite);
        !database.read([&] { checkHistory(database); }))
        return;
    if (!QFile::exists(path + "-wal"_L1)) // the last connection deletes it when it closes
        QFile::remove(path);
}

} // namespace

Result<void> setJournalMode(Database &database, bool isOnNetwork)
{
    // A commit survives the process. A power cut may lose the last ones, but damages nothing.
    return database.withoutTransaction([&] {
        database.integer(isOnNetwork ? "PRAGMA journal_mode = DELETE"
                                     : "PRAGMA journal_mode = WAL");
        database.run(isOnNetwork ? "PRAGMA synchronous = FULL" : "PRAGMA synchronous = NORMAL");
        if (!database.showPresence())
            database.abort(creationError(database.path()).detail);
    });
}

static std::optional<QSet<QString>> storedAddresses(const QString &path)
{
    QSet<QString> known;
    Database database(path, Database::Mode::ReadOnly);
    const Result<void> read = database.read([&] {
        if (database.integer("SELECT count(*) FROM sqlite_master") == 0)
            return;
        for (auto row = database.query("SELECT address FROM addresses"); row.next();)
            known.insert(row.text(0));
    });
    return read ? std::optional(known) : std::nullopt;
}

QString findHistoryFile(const QString &folder, quint64 clusterId, const QSet<QString> &addresses)
{
    return findClusterFile(folder, clusterId, addresses, ".sqlite"_L1, storedAddresses);
}

QStringList historyFilesAt(const QString &folder, const QSet<QString> &addresses)
{
    QStringList paths;
    const QFileInfoList files = QDir(folder).entryInfoList(QDir::Files, QDir::Time);
    for (const QFileInfo &file : files) {
        if (isHistoryFile(file)
            && storedAddresses(file.filePath()).value_or(QSet<QString>()).intersects(addresses))
            paths += file.filePath();
    }
    return paths;
}

Result<std::shared_ptr<Database>> openHistory(const QString &path, Database::Mode mode,
                                              const QSet<QString> &addresses)
{
    std::shared_ptr<Database> database;
    const auto open = [&]() -> Result<void> {
        database = std::make_shared<Database>(path, mode);
        if (mode == Database::Mode::ReadWrite)
            return prepareForWriting(*database, addresses);
        return database->read([&] {
            checkHistory(*database);
            database->showPresence(); // it may have no right to create files
        });
    };
    Result<void> opened;
    if (path.isEmpty() || mode == Database::Mode::ReadOnly) {
        opened = open();
    } else {
        // SQLite does not wait for a lock when it switches the journal mode. This lock also keeps
        // removeOldHistories() away.
        const QString error = withFileLock(path, [&] {
            Database::hasPresence(path); // tidies up after killed processes
            Result<void> prepared = createPrivately(path);
            if (prepared)
                prepared = open();
            return prepared ? QString() : prepared.error().detail;
        });
        if (!error.isEmpty())
            opened = Error{.code = Error::Code::InvalidArgument, .detail = error};
    }
    if (!opened)
        return opened.error();
    return database;
}

QFileInfoList historyFilesIn(const QString &folder)
{
    QFileInfoList files = QDir(folder).entryInfoList(QDir::Files);
    files.removeIf([](const QFileInfo &file) { return !isHistoryFile(file); });
    return files;
}

QFileInfoList oldHistories(const QString &folder, const QDateTime &oldest)
{
    QFileInfoList files = QDir(folder).entryInfoList(QDir::Files);
    files.removeIf([&oldest](const QFileInfo &file) {
        const QFileInfo log(file.filePath() + "-wal"_L1);
        return file.lastModified() >= oldest || (log.exists() && log.lastModified() >= oldest)
               || !(isJournalFile(file) || isHistoryFile(file));
    });
    return files;
}

void removeOldHistories(const QString &folder, const QDateTime &oldest)
{
    for (const QFileInfoList files = oldHistories(folder, oldest); const QFileInfo &file : files) {
        std::ignore = withFileLock(file.filePath(), [&file] {
            if (isHistoryFile(file))
                removeUnusedHistory(file.filePath());
            else
                QFile::remove(file.filePath());
            return QString();
        });
    }
}

} // namespace EtcdRegistry
