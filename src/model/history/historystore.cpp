// SPDX-License-Identifier: MIT
#include "model/history/historystore.h"

#include "layout/layouts.h"
#include "model/history/pastreader.h"
#include "model/history/shared/sharedjoin.h"
#include "model/history/store/feedsuccession.h"
#include "model/history/store/historyfile.h"
#include "model/history/store/retention.h"

#include <QDir>

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr qint64 maxBytesInMemory = 32 << 20;
constexpr qint64 maxLogBytes = 64 << 20;
constexpr qint64 pageBytes = 4096;

HistoryStore::HistoryStore()
    : m_retryTimer(this)
    , m_idleTimer(this)
{
    m_retryTimer.setSingleShot(true);
    connect(&m_retryTimer, &QTimer::timeout, this, &HistoryStore::connectDatabase);
    m_idleTimer.setSingleShot(true);
    connect(&m_idleTimer, &QTimer::timeout, this, [this] {
        std::ignore =
            m_database->withoutTransaction([this] { m_database->run("PRAGMA shrink_memory"); });
    });
}

void HistoryStore::open(const HistoryOptions &options, const HistoryOwner &owner)
{
    const bool isSame = m_database && options.folder == m_options.folder
                        && options.mode == m_options.mode && owner.clusterId == m_owner.clusterId;
    m_options = options;
    m_owner = owner;
    m_agedOn = {};
    if (isSame) {
        transact([] {});
        return;
    }
    m_database.reset();
    connectDatabase();
}

void HistoryStore::connectDatabase()
{
    using Mode = Database::Mode;
    m_retryTimer.stop();
    const QString path =
        m_options.folder.isEmpty()
            ? QString()
            : findHistoryFile(m_options.folder, m_owner.clusterId, m_owner.addresses);
    const bool isAbsent = m_options.mode == Mode::ReadOnly && QFileInfo(path).size() == 0;
    auto database = isAbsent || m_options.isScratch
                        ? openHistory({}, Mode::ReadWrite, {})
                        : openHistory(path, m_options.mode, m_owner.addresses);
    m_openError = database ? QString() : database.error().detail;
    if (!database) {
        m_retryTimer.start(30s);
        if (m_database)
            return setError({});
        database = openHistory({}, Mode::ReadWrite, {});
    }
    setError({});
    m_database = database ? *database : std::make_shared<Database>(QString(), Mode::ReadOnly);
    m_journal.rolledBack();
    if (m_options.isScratch && QFileInfo(path).size() > 0)
        continueFrom(path);
    const bool isOnDisk = !m_database->path().isEmpty();
    if (isOnDisk && m_options.mode == Mode::ReadWrite)
        importJournals();
    loadEntries();
    append({});
    RegistryMoves registries;
    QList<RegistryId> inferred;
    std::ignore = inSnapshot([&] {
        registries = recordedRegistries(*m_database);
        if (std::ranges::any_of(registries,
                                [](const auto &move) { return isInferred(move.first); }))
            inferred = recordedInferences(*m_database);
    });
    Q_EMIT opened(registries, isOnDisk, inferred);
}

void HistoryStore::importJournals()
{
    qint64 imported = 0;
    for (const QString &name : std::as_const(m_owner.journalFiles)) {
        qint64 count = 0;
        if (transact([&] {
                count = JournalTable::import(*m_database, QDir(m_options.folder).filePath(name));
            }))
            imported += count;
        else
            m_openError = std::exchange(m_error, {});
    }
    setError({});
    if (imported == 0)
        return;
    const Result<qint64> kept = read([](Database &database) {
        return database.integer("SELECT count(*) FROM entries WHERE writer = 0");
    });
    if (kept && *kept < imported)
        Q_EMIT warned(tr("Only the latest %1 of %2 old journal entries fit the size and age limits "
                         "of the history. All remain in the .jsonl files in %3.")
                          .arg(QString::number(*kept), QString::number(imported),
                               QDir::toNativeSeparators(m_options.folder)));
}

void HistoryStore::continueFrom(const QString &path)
{
    const auto original = openHistory(path, Database::Mode::ReadOnly, {});
    const Result<void> copied = !original ? original.error() : m_database->write([&] {
        if (const Result<void> read =
                (*original)->read([&] { copyLastState(**original, *m_database); });
            !read)
            m_database->abort(read.error().detail);
    });
    m_original = copied ? *original : nullptr;
    if (!copied)
        m_openError = copied.error().detail;
    setError({});
}

RecentPast HistoryStore::recentPast(const QList<HistorySource> &sources)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    RecentPast past = ownRecentPast(sources, now);
    return withShared(sources, [&](const SharedView &shared) {
        joinRecentPast(past, shared, now);
        return std::move(past);
    });
}

RecentPast HistoryStore::ownRecentPast(const QList<HistorySource> &sources, EpochMs now)
{
    RecentPast past = readRecentPast(*m_database, sources, now);
    if (!m_original)
        return past;
    const QList<RegistryPast> added = past.registries;
    if (const Result<void> read =
            m_original->read([&] { past = readRecentPast(*m_original, sources, now); });
        !read)
        m_database->abort(read.error().detail);
    // Unless the cluster was restored since
    past.registries.removeIf([&](const RegistryPast &each) {
        return std::ranges::count(added, each.era, &RegistryPast::era) == 0;
    });
    past.registries += added;
    return past;
}

void HistoryStore::loadEntries()
{
    constexpr int maxLoaded = 1000;
    if (std::exchange(m_hasLoaded, true))
        return;
    const auto entries =
        read([this](Database &database) { return m_journal.last(database, maxLoaded); });
    if (entries && !entries->isEmpty())
        Q_EMIT entriesLoaded(*entries);
}

qint64 HistoryStore::maxBytes() const
{
    if (m_database->path().isEmpty())
        return (m_options.isScratch ? 4 : 1) * maxBytesInMemory;
    return m_options.maxBytes - std::min(m_options.maxBytes / 8, maxLogBytes);
}

Result<void> HistoryStore::inSnapshot(const std::function<void()> &work)
{
    if (!m_database)
        return Error{
            .code = Error::Code::InvalidArgument,
            .detail = tr("The history is not open yet. Try again when the cluster is connected.")};
    if (!m_idleTimer.isActive())
        m_idleTimer.start(10s);
    return m_database->read(work);
}

bool HistoryStore::transact(const std::function<void()> &work)
{
    if (!m_database || m_options.mode == Database::Mode::ReadOnly)
        return false;
    const Result<void> written = m_database->write([&] {
        work();
        applyLimits();
        shrinkTo(*m_database, maxBytes());
    });
    if (!written)
        m_journal.rolledBack();
    if (!m_idleTimer.isActive())
        m_idleTimer.start(10s);
    setError(written ? QString() : written.error().detail);
    return written.has_value();
}

void HistoryStore::applyLimits()
{
    if (std::exchange(m_agedOn, QDate::currentDate()) == QDate::currentDate())
        return;
    // The write-ahead log counts towards the size limit.
    const qint64 logBytes = m_options.maxBytes - maxBytes();
    m_database->setPragma("wal_autocheckpoint", std::max<qint64>(1, logBytes / 2 / pageBytes));
    m_database->setPragma("journal_size_limit", logBytes / 2);
    m_database->setPragma("cache_size",
                          -16'000); // KiB, of which the idle timer frees what is unused
    if (m_options.maxDays <= 0)
        return;
    const QDateTime oldest = QDateTime::currentDateTime().addDays(-m_options.maxDays);
    forgetBefore(*m_database, oldest.toMSecsSinceEpoch());
    if (!m_database->path().isEmpty())
        removeOldHistories(m_options.folder, oldest);
}

void HistoryStore::append(const QList<JournalEntry> &entries)
{
    constexpr qsizetype maxUnwritten = 20'000;
    m_unwritten += entries;
    if (m_unwritten.isEmpty() || transact([this] { m_journal.append(*m_database, m_unwritten); }))
        m_unwritten.clear();
    else if (m_unwritten.size() > maxUnwritten)
        m_unwritten.remove(0, m_unwritten.size() - maxUnwritten);
}

Result<HistoryProbe> HistoryStore::probe(const HistorySource &source)
{
    if (const LayoutDescription *about = descriptionOf(source.registry); about && !about->isBuiltIn)
        transact([&] { adoptFeed(*m_database, source); });
    return read([&](Database &database) { return FeedWriter(database, source).probe(); });
}

HistoryStore::Outcome HistoryStore::write(const HistorySource &source,
                                          const std::function<Outcome(FeedWriter &)> &work)
{
    Outcome outcome = Outcome::Failed;
    const bool isWritten = transact([&] {
        FeedWriter writer(*m_database, source);
        outcome = work(writer);
    });
    return isWritten ? outcome : Outcome::Failed;
}

HistoryStore::Outcome HistoryStore::write(const HistorySource &source, const Baseline &baseline,
                                          qint64 time, GapReason gap, qint64 restoredEra)
{
    return write(source, [&](FeedWriter &writer) {
        // The other half is for events.
        if (!baselineFits(*m_database, source, baseline, maxBytes() / 2))
            return Outcome::TooLarge;
        const bool isRestored = restoredEra != 0 && restoredEra == writer.feed().era;
        if (time != 0 && (isRestored || writer.contradicts(baseline, time)))
            writer.beginEra();
        writer.write(baseline, time, gap);
        return Outcome::Written;
    });
}

HistoryStore::Outcome HistoryStore::write(const HistorySource &source,
                                          const QList<HistoryStep> &steps)
{
    return write(source, [&](FeedWriter &writer) {
        const bool isWritten =
            std::ranges::all_of(steps, [&](const HistoryStep &step) { return writer.write(step); });
        return isWritten ? Outcome::Written : Outcome::NeedsBaseline;
    });
}

void HistoryStore::setError(const QString &error)
{
    const QString shown = error.isEmpty() ? m_openError : error;
    if (std::exchange(m_error, shown) != shown)
        Q_EMIT errorChanged(shown, !error.isEmpty());
}

} // namespace EtcdRegistry
