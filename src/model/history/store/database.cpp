// SPDX-License-Identifier: MIT
#include "model/history/store/database.h"

#include "model/history/store/storednumbers.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QLockFile>
#include <QSqlError>
#include <QUrl>
#include <QUuid>

#include <thread>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct DatabaseText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Database)
};

Database::Cursor::~Cursor()
{
    if (m_query)
        m_query->finish();
}

bool Database::Cursor::next()
{
    if (!m_query || m_query->next())
        return m_query != nullptr;
    if (m_query->lastError().isValid())
        m_database.fail(m_query->lastError());
    return false;
}

Database::Database(const QString &path, Mode mode)
    : m_path(path)
    , m_name(QString::number(quintptr(this), 16))
{
    if (!QSqlDatabase::isDriverAvailable(u"QSQLITE"_s)) {
        m_openError = DatabaseText::tr("The history is not available, because Qt's SQLite driver "
                                       "is missing. Install it (Debian: libqt6sql6-sqlite).");
        return;
    }
    m_database = QSqlDatabase::addDatabase(u"QSQLITE"_s, m_name);
    m_database.setDatabaseName(path.isEmpty() ? u":memory:"_s : path);
    m_database.setConnectOptions(mode == Mode::ReadOnly
                                     ? u"QSQLITE_BUSY_TIMEOUT=10000;QSQLITE_OPEN_READONLY"_s
                                     : u"QSQLITE_BUSY_TIMEOUT=10000"_s);
    // Even a reader creates the index of a write-ahead log, unless the file is declared immutable.
    if (mode == Mode::ReadOnly && !path.isEmpty() && !QFileInfo(QFileInfo(path).path()).isWritable()
        && QFileInfo(path + "-wal"_L1).size() == 0) {
        m_database.setDatabaseName(QUrl::fromLocalFile(path).toString(QUrl::FullyEncoded)
                                   + "?immutable=1"_L1);
        m_database.setConnectOptions(u"QSQLITE_OPEN_READONLY;QSQLITE_OPEN_URI"_s);
    }
    if (!m_database.open())
        fail(m_database.lastError());
    m_openError = m_error;
}

Database::~Database()
{
    m_statements.clear();
    m_database = {};
    QSqlDatabase::removeDatabase(m_name);
}

bool Database::showPresence()
{
    integer("SELECT count(*) FROM sqlite_master"); // only a read opens the log
    if (auto mode = query("PRAGMA journal_mode");
        m_path.isEmpty() || !mode.next() || mode.text(0) == "wal"_L1)
        return true;
    m_presence = std::make_unique<QLockFile>(
        u"%1.%2.lock"_s.arg(m_path, QUuid::createUuid().toString(QUuid::Id128)));
    return m_presence->tryLock(0);
}

bool Database::hasPresence(const QString &path)
{
    const QFileInfo file(path);
    bool isPresent = false;
    // Qt removes a lock file only if nobody holds its native lock, also on another host.
    for (const QFileInfoList locks =
             file.dir().entryInfoList({file.fileName() + ".*.lock"_L1}, QDir::Files);
         const QFileInfo &lock : locks)
        isPresent |= !QLockFile(lock.filePath()).removeStaleLockFile();
    return isPresent;
}

void Database::fail(const QSqlError &error)
{
    enum { Busy = 5, Corrupt = 11, NotADatabase = 26, SqlError = 1 };
    const QString file = QDir::toNativeSeparators(m_path);
    switch (error.nativeErrorCode().toInt() & 0xff) {
    case Corrupt:
    case NotADatabase:
    case SqlError: // a table or column is missing
        return failAsDamaged(error.databaseText());
    case Busy:
        return abort(
            DatabaseText::tr("The history in %1 is locked by another program. Close that program.")
                .arg(file));
    default:
        return abort(DatabaseText::tr("The history in %1 can't be used: %2. Check the free disk "
                                      "space and the permissions.")
                         .arg(file, error.databaseText()));
    }
}

void Database::failAsDamaged(const QString &reason)
{
    abort(DatabaseText::tr("The history in %1 is damaged (%2) and was left as it is. "
                           "Move the file away to start a new history.")
              .arg(QDir::toNativeSeparators(m_path), reason));
    m_openError = m_error;
}

void Database::abort(const QString &message)
{
    if (m_error.isEmpty())
        m_error = message;
}

/// Qt makes up a name for a value each time that it is bound by position, which is slow.
static QString placeholder(qsizetype position)
{
    static const QStringList names = [] {
        QStringList all;
        for (char letter = 'a'; letter <= 'z'; ++letter)
            all += u":"_s + QLatin1Char(letter);
        return all;
    }();
    return names.at(position);
}

static QString withPlaceholders(QString sql)
{
    for (qsizetype position = 0, at = sql.indexOf(u'?'); at >= 0; at = sql.indexOf(u'?', at))
        sql.replace(at, 1, placeholder(position++));
    return sql;
}

QSqlQuery *Database::execute(const char *sql, Values values)
{
    if (hasFailed())
        return nullptr;
    const auto [statement, isNew] = m_statements.try_emplace(sql, m_database);
    QSqlQuery &query = statement->second;
    if (isNew) {
        query.setForwardOnly(true);
        if (!query.prepare(withPlaceholders(withStoredNumbers(QLatin1StringView(sql))))) {
            fail(query.lastError());
            m_statements.erase(statement);
            return nullptr;
        }
    }
    int position = 0;
    for (const QVariant &value : values)
        query.bindValue(placeholder(position++), value);
    if (query.exec())
        return &query;
    fail(query.lastError());
    return nullptr;
}

Database::Cursor Database::query(const char *sql, Values values)
{
    return {*this, execute(sql, values)};
}

qint64 Database::integer(const char *sql, Values values)
{
    Cursor row = query(sql, values);
    return row.next() ? row.integer(0) : 0;
}

qint64 Database::update(const char *sql, Values values)
{
    const QSqlQuery *query = execute(sql, values);
    return query ? query->numRowsAffected() : 0;
}

qint64 Database::insert(const char *sql, Values values)
{
    const QSqlQuery *query = execute(sql, values);
    return query ? query->lastInsertId().toLongLong() : 0;
}

bool Database::hasTable(const char *name)
{
    return integer("SELECT 1 FROM sqlite_master WHERE name = ?", {QString::fromLatin1(name)}) != 0;
}

void Database::setPragma(const char *name, qint64 value)
{
    if (hasFailed())
        return;
    if (QSqlQuery query(m_database);
        !query.exec(u"PRAGMA %1 = %2"_s.arg(QLatin1StringView(name)).arg(value)))
        fail(query.lastError());
}

Result<void> Database::withoutTransaction(const std::function<void()> &work)
{
    m_error = m_openError;
    if (!hasFailed())
        work();
    if (hasFailed())
        return Error{.code = Error::Code::InvalidArgument, .detail = m_error};
    return {};
}

Result<void> Database::transaction(const char *begin, const std::function<void()> &work)
{
    return withoutTransaction([&] {
        run(begin);
        if (!hasFailed())
            work();
        run("COMMIT");
        if (hasFailed())
            m_database.rollback();
    });
}

Result<void> Database::write(const std::function<void()> &work)
{
    // SQLite does not queue writers. One that waits retries every 100 ms and gives up after 10 s,
    // so it needs a longer pause between our transactions to find the lock free.
    constexpr auto maxLockTime = 2s;
    constexpr auto pause = 150ms;
    if (m_lockTime >= maxLockTime && !m_path.isEmpty())
        std::this_thread::sleep_until(m_unlockedAt + pause);

    Clock::time_point lockedAt = Clock::now();
    Result<void> written = transaction("BEGIN IMMEDIATE", [&] {
        lockedAt = Clock::now();
        work();
    });
    if (lockedAt - m_unlockedAt >= pause)
        m_lockTime = {};
    m_unlockedAt = Clock::now();
    m_lockTime += m_unlockedAt - lockedAt;
    return written;
}

Result<void> Database::read(const std::function<void()> &work)
{
    return transaction("BEGIN", work);
}

Result<void> Database::dryRun(const std::function<void()> &work)
{
    return transaction("BEGIN", [&] {
        run("SAVEPOINT unchanged");
        work();
        run("ROLLBACK TO unchanged");
    });
}

} // namespace EtcdRegistry
