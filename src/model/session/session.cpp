// SPDX-License-Identifier: MIT
#include "model/session/session.h"

#include "base/continuation.h"
#include "base/percent.h"
#include "layout/layouts.h"
#include "layout/titledlayout.h"
#include "model/journal/journal.h"
#include "model/rows/rowkeeper.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto nodesInterval = 5000ms;
constexpr auto tickInterval = 200ms;
constexpr qsizetype mostGone = 20'000;

/// The name of the cluster for its journal, the same whoever is logged in. Behind another bastion
/// or proxy the same address may be another cluster's.
QString journalName(ConnectionString connection)
{
    connection.user.clear();
    connection.readOnly = false;
    return connection.toString();
}

/// The name that the first release used: with the user, and fewer escapes in the namespace.
QString legacyJournalName(ConnectionString connection)
{
    connection.readOnly = false;
    const QString nameSpace = std::exchange(connection.nameSpace, {});
    QString name = connection.toString();
    if (!nameSpace.isEmpty())
        name.insert(name.section(u'?', 0, 0).size(), u'/' + Percent::encoded(nameSpace, u"?@"));
    return name;
}

/// The object lives in the thread from now on, and as long as that runs.
void moveTo(QThread &thread, QObject &object)
{
    object.moveToThread(&thread);
    QObject::connect(&thread, &QThread::finished, &object, &QObject::deleteLater);
}

} // namespace

/// A registry that was added to the connection's own.
struct Session::Added
{
    ConnectionString connection;
    LiveRegistry *live = nullptr; ///< null: the registry is hidden
    LiveStatus status{};
    bool isWanted = true; ///< false: the user has hidden it
};

Session::Session(const ConnectionString &connection, const QString &journalFolder, QObject *parent)
    : QObject(parent)
    , m_registry(connection)
    , m_live(new LiveRegistry(connection))
    , m_keeper(new RowKeeper)
    , m_journal(new Journal(journalFolder, journalName(connection)))
{
    m_journal->setLegacyName(legacyJournalName(connection));
    startLiveThread();

    m_registrationsTimer.setSingleShot(true);
    m_registrationsTimer.setInterval(50ms); // many change at once when their lease is renewed
    connect(&m_tickTimer, &QTimer::timeout, this, &Session::tick);
    connect(&m_registrationsTimer, &QTimer::timeout, this, &Session::updateRegistrations);
    const auto later = [this] {
        if (!m_registrationsTimer.isActive())
            m_registrationsTimer.start();
    };
    connect(&m_registry, &Registry::registrationsChanged, this, later);
    connect(&m_registry, &Registry::registrationRemoved, this, later);
    connect(&m_registry, &Registry::nodesChanged, this, [this] {
        for (const Node &node : nodes())
            Q_EMIT nodeSeen(node);
        Q_EMIT nodesChanged();
    });
}

void Session::startLiveThread()
{
    m_thread.setObjectName("live registry");
    m_journalThread.setObjectName("journal");
    moveTo(m_thread, *m_keeper);
    moveTo(m_journalThread, *m_journal);
    follow(m_live);
    connect(m_live, &LiveRegistry::began, m_keeper, &RowKeeper::begin);
    connect(m_live, &LiveRegistry::deadlinesRead, m_keeper,
            [this](Clock::time_point at) { m_keeper->setDeadlinesRead(at); });
    connect(m_live, &LiveRegistry::statusChanged, m_keeper, &RowKeeper::setStatus);
    connect(m_live, &LiveRegistry::statusChanged, this, &Session::setStatus);
    connect(m_keeper, &RowKeeper::updated, this, &Session::apply);
    connect(m_keeper, &RowKeeper::waiting, this, &Session::setWaiting);

    connect(m_live, &LiveRegistry::happened, m_journal, &Journal::recordEvent);
    connect(m_keeper, &RowKeeper::late, m_journal, &Journal::recordLate);
    connect(&m_registry, &Registry::registrationsChanged, m_journal, &Journal::recordRegistrations);
    connect(&m_registry, &Registry::leftAgain, m_journal, &Journal::recordLeftAgain);
    connect(this, &Session::nodeSeen, m_journal, &Journal::recordNode);
    connect(m_journal, &Journal::recorded, &m_journalModel, &JournalModel::append);

    connect(m_live, &LiveRegistry::happened, m_journal,
            [this](const LiveEvent &event) { m_presence.record(event); });
    connect(m_keeper, &RowKeeper::late, m_journal,
            [this](const LiveInstance &live, Clock::time_point at) {
                m_presence.recordLate(live, at);
            });
    m_journalThread.start();
    QMetaObject::invokeMethod(m_journal, &Journal::load);
    m_thread.start();
}

/// What a live registry tells of its instances, whichever it is.
void Session::follow(LiveRegistry *live)
{
    moveTo(m_thread, *live);
    connect(live, &LiveRegistry::changed, m_keeper, &RowKeeper::apply);
    connect(live, &LiveRegistry::changed, this, &Session::remember);
    connect(live, &LiveRegistry::changed, m_journal, &Journal::recordChanges);
    // m_presence may be used by several threads, and outlives them.
    connect(live, &LiveRegistry::changed, m_journal,
            [this](const QList<Change> &changes) { m_presence.record(changes); });
}

Session::~Session()
{
    m_thread.quit();
    m_thread.wait();
    // This is queued: the journal first records what the live registry has told.
    QMetaObject::invokeMethod(m_journal, [this] { m_journalThread.quit(); });
    m_journalThread.wait();
}

void Session::moveJournal(const QString &folder, qint64 limit, int days)
{
    QMetaObject::invokeMethod(
        m_journal, [this, folder, limit, days] { m_journal->moveTo(folder, limit, days); });
}

Session::Clock::time_point Session::now() const
{
    return m_paused ? m_pausedAt : m_status.time(Clock::now());
}

std::optional<QDateTime> Session::silentSince() const
{
    return m_status.isSilent(Clock::now()) ? std::optional(m_status.heardAt) : std::nullopt;
}

void Session::tick()
{
    const bool isSilent = silentSince().has_value();
    if (std::exchange(m_isSilent, isSilent) != isSilent)
        Q_EMIT silenceChanged(isSilent);
    Q_EMIT ticked();
}

std::optional<Row> Session::row(const Instance &instance) const
{
    const auto found = std::lower_bound(
        rows().begin(), rows().end(), instance,
        [](const Row &row, const Instance &i) { return instanceLess(*row.instance, i); });
    return found == rows().end() || instanceLess(instance, *found->instance)
               ? std::nullopt
               : std::optional(*found);
}

// ---- the registries that were added

Session::Added *Session::addedWith(const QString &title) const
{
    const auto found = std::ranges::find(m_added, title,
                                         [](const auto &added) { return added->connection.title; });
    return found == m_added.end() ? nullptr : found->get();
}

void Session::add(ConnectionString registry)
{
    const auto isTaken = [&registry](const Row &row) {
        return isBelow(row.instance->nameSpace, registry.title);
    };
    if (!addedWith(registry.title) && std::ranges::any_of(rows(), isTaken)) // by our own namespace
        registry.title = tr("%1 registry").arg(registry.title);
    Added *added = addedWith(registry.title);
    if (!added) {
        added = m_added.emplace_back(std::make_unique<Added>(Added{registry})).get();
        QMetaObject::invokeMethod(m_journal, [this, registry] { m_journal->add(registry); });
    }
    added->isWanted = true;
    if (added->live)
        return;
    setPaused(false); // else nothing would happen
    added->status = {};
    added->live = new LiveRegistry(registry);
    follow(added->live);
    connect(added->live, &LiveRegistry::began, m_keeper, &RowKeeper::add);
    connect(added->live, &LiveRegistry::deadlinesRead, m_keeper,
            [this, title = registry.title](Clock::time_point at) {
                m_keeper->setDeadlinesRead(at, title);
            });
    connect(added->live, &LiveRegistry::statusChanged, this,
            [this, added, live = added->live](const LiveStatus &status) {
                if (added->live == live) // else it was hidden meanwhile
                    follow(*added, status);
            });
    QMetaObject::invokeMethod(added->live, &LiveRegistry::start);
}

void Session::follow(Added &added, const LiveStatus &status)
{
    added.status = status;
    if (status.freshness == Freshness::Connecting && status.error) {
        hide(added.connection.title);
        added.isWanted = true;
        Q_EMIT addingFailed(added.connection, status.error->message());
    }
    Q_EMIT freshnessChanged();
}

void Session::hide(const QString &title)
{
    Added *added = addedWith(title);
    if (!added || !added->live)
        return;
    added->isWanted = false;
    setPaused(false);
    QMetaObject::invokeMethod(m_keeper, [=, live = std::exchange(added->live, nullptr), this] {
        delete live;
        m_keeper->hide(title);
    });
}

bool Session::isHidden(const QString &nameSpace) const
{
    const Added *added = addedWith(connectionOf(nameSpace).title);
    return added && !added->live;
}

QList<ConnectionString> Session::shown() const
{
    QList<ConnectionString> shown{connection()};
    for (const auto &added : m_added) {
        if (added->live)
            shown.append(added->connection);
    }
    return shown;
}

QList<ConnectionString> Session::added() const
{
    QList<ConnectionString> wanted;
    for (const auto &added : m_added) {
        if (added->isWanted)
            wanted.append(added->connection);
    }
    return wanted;
}

const ConnectionString &Session::connectionOf(const QString &nameSpace) const
{
    for (const auto &added : m_added) {
        if (isBelow(nameSpace, added->connection.title))
            return added->connection;
    }
    return connection();
}

ConnectionString Session::connectionOf(const Service &service) const
{
    for (const auto &added : m_added) {
        if (added->connection.layout == service.layout && added->connection.root == service.root
            && added->connection.api == service.api)
            return added->connection;
    }
    return connectionFor(service, connection());
}

QString Session::addedTrouble() const
{
    if (freshness() != Freshness::Live) // then all are in trouble
        return {};
    for (const auto &added : m_added) {
        if (added->live && added->status.error && added->status.freshness == Freshness::Stale)
            return tr("%1 is not up to date. %2")
                .arg(added->connection.title, added->status.error->message());
    }
    return {};
}

// ---- what we hold

QSet<QString> Session::ourKeys() const
{
    return QSet(m_ours.keyBegin(), m_ours.keyEnd());
}

bool Session::isAnyBeatPaused(const QStringList &keys) const
{
    if (keys.isEmpty()) // as mostly: there may be thousands of registrations
        return false;
    const QSet<QString> wanted(keys.begin(), keys.end());
    const QList<Registration> all = m_registry.registrations();
    return std::ranges::any_of(all, [&](const Registration &each) {
        return each.state == Registration::State::Paused && wanted.contains(each.key);
    });
}

Instance Session::instanceOf(const Registration &registration) const
{
    const Entry entry{.key = registration.key,
                      .value = registration.document,
                      .lease = registration.lease,
                      .hasTtl = true};
    const ConnectionString its = connectionOf(registration.service);
    const Api api = its.api.value_or(cluster() ? cluster()->api : Api::V2);
    return layoutOf(its).decode(entry, api, now());
}

void Session::start()
{
    // Nodes can be asked once the connection knows how: by which tunnel, with which key.
    m_registry.open() | then(this, [this](const Result<Cluster> &) {
        m_registry.setNodesInterval(nodesInterval);
    });
    m_tickTimer.start(tickInterval);
    QMetaObject::invokeMethod(m_live, &LiveRegistry::start);
}

void Session::refresh()
{
    m_registry.setNodesInterval(nodesInterval); // asks them now
    QMetaObject::invokeMethod(m_live, &LiveRegistry::refresh);
    for (const auto &added : m_added) {
        if (added->live)
            QMetaObject::invokeMethod(added->live, &LiveRegistry::refresh);
    }
}

void Session::apply(const RowsUpdatePtr &update)
{
    m_update = update;
    Q_EMIT updated(update);
    // The timer fires after all that this update makes the window do, painting included.
    QTimer::singleShot(0, this, [this] { QMetaObject::invokeMethod(m_keeper, &RowKeeper::taken); });
}

void Session::remember(const QList<Change> &changes)
{
    for (const Change &change : changes) {
        if (!isGone(change.kind))
            continue;
        if (m_gone.size() >= mostGone)
            m_gone.clear();
        m_gone.insert(change.live.instance->key, change.kind);
    }
}

std::optional<Change::Kind> Session::howItWent(const QString &key) const
{
    const auto gone = m_gone.constFind(key);
    return gone == m_gone.cend() ? std::nullopt : std::optional(*gone);
}

void Session::setStatus(const LiveStatus &status)
{
    const bool isTrouble = status.error && !m_status.error;
    m_status = status;
    if (isTrouble && freshness() != Freshness::Connecting)
        m_registry.setNodesInterval(nodesInterval); // asks them now who is away
    if (freshness() == Freshness::Live && rows().isEmpty() && !m_lookedElsewhere)
        lookElsewhere();
    Q_EMIT freshnessChanged();
}

/// Done once, when nothing is registered here: it may be in another place.
void Session::lookElsewhere()
{
    m_lookedElsewhere = true;
    m_registry.elsewhere() | then(this, [this](const QStringList &found) {
        m_elsewhere = found.join(u'\n');
        Q_EMIT freshnessChanged();
    });
}

void Session::setWaiting(int changes)
{
    if (!m_paused || m_waitingChanges == changes)
        return;
    m_waitingChanges = changes;
    Q_EMIT freshnessChanged();
}

void Session::setPaused(bool paused)
{
    if (m_paused == paused)
        return;
    m_pausedAt = now();
    m_paused = paused;
    m_waitingChanges = 0;
    QMetaObject::invokeMethod(m_keeper, [this, paused] { m_keeper->setPaused(paused); });
    Q_EMIT freshnessChanged();
}

void Session::updateRegistrations()
{
    m_ours.clear();
    const QList<Registration> all = m_registry.registrations();
    for (const Registration &registration : all) {
        m_ours.insert(registration.key, registration.id);
        if (isReadOnly() && registration.state != Registration::State::Paused)
            m_registry.pause(registration.id);
    }
    QMetaObject::invokeMethod(m_keeper, [this, all] { m_keeper->setOurs(all); });
    Q_EMIT registrationsChanged();
}

void Session::setVisibleKeys(const QStringList &keys)
{
    const auto tell = [&keys](LiveRegistry *live) {
        QMetaObject::invokeMethod(live, [live, keys] { live->setOnScreen(keys); });
    };
    tell(m_live);
    for (const auto &added : m_added) {
        if (added->live)
            tell(added->live);
    }
}

} // namespace EtcdRegistry
