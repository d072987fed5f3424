// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QVariant>

#include <chrono>
#include <functional>
#include <map>
#include <memory>

class QLockFile;

namespace EtcdRegistry {

/// Qt binds a null string as NULL, which equals nothing.
inline QString notNull(const QString &text)
{
    return text.isNull() ? QStringLiteral("") : text;
}

/// One SQLite connection, for the thread that made it. The first error stops all further
/// statements until the transaction ends, so callers check once. Waits for the disk.
class Database
{
    Q_DISABLE_COPY_MOVE(Database)
public:
    enum class Mode { ReadOnly, ReadWrite };

    /// The result of a statement. Only one may exist at a time for the same SQL text.
    class Cursor
    {
        Q_DISABLE_COPY_MOVE(Cursor)
    public:
        Cursor(Database &database, QSqlQuery *query)
            : m_database(database)
            , m_query(query)
        {}
        ~Cursor();

        bool next();
        qint64 integer(int column) const
        {
            return m_query->value(column).toLongLong();
        } ///< 0: NULL
        QString text(int column) const { return m_query->value(column).toString(); }
        QByteArray bytes(int column) const { return m_query->value(column).toByteArray(); }

    private:
        Database &m_database;
        QSqlQuery *m_query;
    };
    using Values = std::initializer_list<QVariant>;

    Database(const QString &path, Mode mode); ///< an empty path: in memory
    ~Database();

    const QString &path() const { return m_path; }

    /// Lets other processes see that this connection is open, even while it is idle: by its
    /// write-ahead log, or else by a lock file. False: that can't be created. Call it like run().
    bool showPresence();
    /// Whether any process has such a lock file. It deletes those that killed processes have left.
    static bool hasPresence(const QString &path);

    // `sql` must be a string literal: its address identifies the prepared statement. It may name
    // stored numbers; see withStoredNumbers().
    Cursor query(const char *sql, Values values = {});
    void run(const char *sql, Values values = {}) { execute(sql, values); }
    qint64 integer(const char *sql, Values values = {}); ///< of the first row; 0: none
    qint64 insert(const char *sql, Values values);       ///< returns the row ID
    qint64 update(const char *sql, Values values);       ///< returns the number of changed rows
    bool hasTable(const char *name);
    void setPragma(const char *name, qint64 value);

    /// Commits all that `work` does, or nothing. Errors name the file and what to do.
    /// After a long run of writes, it first pauses so that other processes get their turn.
    Result<void> write(const std::function<void()> &work);
    Result<void> read(const std::function<void()> &work);   ///< on one snapshot
    Result<void> dryRun(const std::function<void()> &work); ///< rolls back what it writes
    Result<void> withoutTransaction(const std::function<void()> &work);
    void abort(const QString &message);        ///< fails the current transaction
    void failAsDamaged(const QString &reason); ///< and all later transactions
    bool hasFailed() const { return !m_error.isEmpty(); }

private:
    using Clock = std::chrono::steady_clock;

    QSqlQuery *execute(const char *sql, Values values);
    Result<void> transaction(const char *begin, const std::function<void()> &work);
    void fail(const QSqlError &error);

    const QString m_path;
    const QString m_name;
    std::unique_ptr<QLockFile> m_presence;
    QSqlDatabase m_database;
    std::map<const char *, QSqlQuery> m_statements;
    QString m_error;
    QString m_openError;
    Clock::time_point m_unlockedAt; ///< the end of the last write()
    Clock::duration m_lockTime{};   ///< spent in write() since the last pause
};

} // namespace EtcdRegistry
