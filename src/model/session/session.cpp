// SPDX-License-Identifier: MIT
#include "model/session/session.h"

#include "base/continuation.h"
#include "layout/layouts.h"
#include "layout/titledlayout.h"
#include "live/livecluster.h"
#include "model/health/rowkeeper.h"
#include "model/history/history.h"
#include "model/history/store/journalfiles.h"
#include "model/journal/journal.h"
#include "model/session/ownrecords.h"
#include "model/session/sessionedits.h"
#include "model/session/sessionteam.h"
#include "model/session/storedname.h"
#include "model/sharing/segmentcache.h"
#include "registryaccess.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto nodesInterval = 5000ms;
constexpr auto tickInterval = 200ms;

/// The object lives in the thread from now on, and as long as that runs.
void moveTo(QThread &thread, QObject &object)
{
    object.moveToThread(&thread);
    QObject::connect(&thread, &QThread::finished, &object, &QObject::deleteLater);
}

} // namespace

Session::Session(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_writeGuard(connection.readOnly)
    , m_live(new LiveCluster(connection))
    , m_keeper(new RowKeeper)
    , m_journal(new Journal)
    , m_historyStore(new HistoryStore)
    , m_registries(connection, *m_live)
    , m_model(connection, m_registries, m_writeGuard)
    , m_edits(std::make_unique<SessionEdits>(*this))
{
    moveTo(m_thread, *m_keeper);
    moveTo(m_thread, *m_live);
    moveTo(m_journalThread, *m_journal);
    moveTo(m_journalThread, *m_historyStore);
    m_history = std::make_unique<History>(connection, *m_live, *m_historyStore);
    m_health = std::make_unique<SessionHealth>(*this, *m_keeper, *m_journal);
    m_team = std::make_unique<SessionTeam>(*this);
    startLiveThread();
    connectModel();
    connectHistory();
    connect(&m_writeGuard, &WriteGuard::aboutToWrite, this, &Session::aboutToWrite);
    connect(&m_writeGuard, &WriteGuard::changed, this, &Session::guardsChanged);
    connect(&registry(), &Registry::clusterReplaced, this, [this] {
        if (m_isIdentifying)
            identifyCluster();
    });

    m_tickTimer.setInterval(tickInterval);
    connect(&m_tickTimer, &QTimer::timeout, this, &Session::tick);
    m_electionTimer.setInterval(1s);
    connect(&m_electionTimer, &QTimer::timeout, this, [this] {
        RegistryAccess::pollNodes(registry());
        if (--m_electionPolls <= 0)
            m_electionTimer.stop();
    });
    connect(m_keeper, &RowKeeper::late, this, [this](const LiveInstance &live) {
        if (live.instance->api == Api::V2)
            lookForElection();
    });
    connect(m_health.get(), &SessionHealth::changed, this, &Session::freshnessChanged);
    connect(&registry(), &Registry::nodesChanged, this, [this] {
        for (const Node &node : nodes())
            Q_EMIT nodeSeen(node);
        m_history->setNodes(nodes());
        Q_EMIT nodesChanged();
    });
}

void Session::startLiveThread()
{
    m_thread.setObjectName("live registry");
    m_journalThread.setObjectName("journal");
    connect(m_live, &LiveCluster::began, m_keeper,
            [this](RegistryId registry, const QList<PackedLiveInstance> &all) {
                m_keeper->begin(all, registry);
            });
    connect(m_live, &LiveCluster::changed, m_keeper, &RowKeeper::apply);
    connect(m_live, &LiveCluster::changed, this,
            [this](const QList<Change> &changes) { m_edits->notice(changes); });
    connect(
        m_live, &LiveCluster::began, this,
        [this](RegistryId, const QList<PackedLiveInstance> &all) { m_edits->noticeListing(all); });
    connect(m_live, &LiveCluster::leftoversChanged, m_edits.get(), &SessionEdits::setLeftovers);
    connect(m_live, &LiveCluster::deadlinesRead, m_keeper,
            [this](RegistryId registry, Clock::time_point at) {
                m_keeper->setDeadlinesRead(at, registry);
            });
    connect(m_live, &LiveCluster::statusChanged, m_keeper,
            [this](RegistryId registry, const LiveStatus &status) {
                m_keeper->setStatus(status, registry);
            });
    connect(&m_registries, &RegistryList::hidden, m_keeper, &RowKeeper::hide);
    connect(m_live, &LiveCluster::observed, m_keeper, &RowKeeper::observe);
    connect(&m_registries, &RegistryList::changed, this, &Session::updateStatus);
    connect(&m_registries, &RegistryList::choicesChanged, this, [this] { setPaused(false); });
    connect(m_keeper, &RowKeeper::updated, m_health.get(), &SessionHealth::noteInstances);
    connect(m_keeper, &RowKeeper::assessed, m_health.get(), &SessionHealth::noteInstances);
    connect(m_keeper, &RowKeeper::updated, this, &Session::apply);
    connect(m_keeper, &RowKeeper::assessed, this, &Session::servicesAssessed);
    connect(m_keeper, &RowKeeper::waiting, this, &Session::setWaiting);

    connect(m_keeper, &RowKeeper::recorded, m_journal, &Journal::recordChanges);
    connect(m_keeper, &RowKeeper::late, m_journal, &Journal::recordLate);
    connect(m_edits.get(), &SessionEdits::overlayChanged, m_keeper, &RowKeeper::setOverlay);
    connect(&m_edits->editor(), &Editor::overwritten, m_journal, [this](const Edit &edit) {
        m_journal->recordOverwritten(edit.instance, edit.isDrain);
    });
    connect(this, &Session::nodeSeen, m_journal, &Journal::recordNode);
    connect(m_journal, &Journal::outagesSeen, m_keeper, [this](const EtcdOutages &outages) {
        for (const EtcdOutage &each : outages)
            m_keeper->changeHealth([&](HealthMonitor &health) { health.recordOutage(each); });
    });
    connect(m_journal, &Journal::recorded, &m_journalModel, &JournalModel::append);
    connect(m_live, &LiveCluster::happened, m_journal,
            [this](RegistryId registry, const LiveEvent &event) {
                m_journal->recordEvent(event, registry);
            });
    connect(m_live, &LiveCluster::happened, this,
            [this](RegistryId registry, const LiveEvent &event) {
                if (event.kind != LiveEvent::Kind::Replaced)
                    return;
                m_rebuilds.insert(registry, QDateTime::currentMSecsSinceEpoch());
                Q_EMIT rebuilt();
            });
    m_journalThread.start();
    m_thread.start();
}

void Session::connectModel()
{
    m_model.setEdits(*m_edits);
    m_model.setTestMarker(m_team->testMarker());
    connect(&m_model, &RegistryModel::updated, &m_journalModel,
            [this] { m_journalModel.setTitles(RegistryTitles(services())); });
    connect(&m_model, &RegistryModel::registrationsChanged, m_keeper, &RowKeeper::updateStates);
    connect(&m_model, &RegistryModel::registrationStatesChanged, m_keeper,
            &RowKeeper::setRegistrations);
    connect(&m_model, &RegistryModel::registrationStatesChanged, m_journal,
            &Journal::recordRegistrations);
    connect(&m_model, &RegistryModel::leftAgain, m_journal, &Journal::recordLeftAgain);
}

void Session::connectHistory()
{
    const auto shareEditLog = [this] {
        const std::shared_ptr<EditLog> log = m_edits->editor().log();
        m_history->setEditLog(log);
        QMetaObject::invokeMethod(m_journal, [this, log] { m_journal->setEditLog(log); });
    };
    connect(&m_edits->editor(), &Editor::logReplaced, this, shareEditLog);
    shareEditLog();
    connect(m_journal, &Journal::recorded, m_historyStore, &HistoryStore::append);
    connect(m_historyStore, &HistoryStore::errorChanged, m_journal, &Journal::recordStoreError);
    connect(m_historyStore, &HistoryStore::entriesLoaded, this,
            [this](QList<JournalEntry> entries) {
                entries.removeIf([this](const JournalEntry &entry) {
                    return !entry.key.isEmpty()
                           && m_registries.isOutside(entry.registry, entry.nameSpace);
                });
                m_journalModel.prepend(entries);
            });
    connect(m_history.get(), &History::statusChanged, this,
            [this] { m_team->advance(m_cacheFolder); });
    connect(m_history.get(), &History::registriesInferred, &m_registries, &RegistryList::confirm);
    connect(m_history.get(), &History::registriesFound, &m_registries, &RegistryList::recall);
    connect(this, &Session::servicesAssessed, this,
            [this](const RowsUpdatePtr &update) { m_history->setVerdict(*update); });
    connect(this, &Session::servicesAssessed, m_journal, [this](const RowsUpdatePtr &update) {
        m_journal->recordLoops(update->causes);
        m_journal->recordSiblings(*update);
    });
}

Session::~Session()
{
    // Never quit a thread from a posted call. It could end, and delete its event dispatcher, while
    // postEvent() is still about to wake that.
    m_history->close(); // after a last dismiss()
    m_thread.quit();
    m_thread.wait();
    // This is queued: the journal first records what the live registry has told.
    QMetaObject::invokeMethod(m_journal, &Journal::flush, Qt::BlockingQueuedConnection);
    m_journalThread.quit();
    m_journalThread.wait();
}

Session::Clock::time_point Session::now() const
{
    return m_paused ? m_pausedAt : status().time(Clock::now());
}

MemberSurvey &Session::memberSurvey()
{
    if (!m_memberSurvey)
        m_memberSurvey = std::make_unique<MemberSurvey>(*this);
    return *m_memberSurvey;
}

bool Session::usesBothApis() const
{
    if (cluster() && cluster()->api == Api::V3
        && !connection().api) // v2 rows are from before it was turned off
        return false;
    return cluster() && std::ranges::any_of(services(), [this](const ServiceCounts &each) {
               return each.registry.api() != cluster()->api;
           });
}

std::optional<QDateTime> Session::silentSince() const
{
    return status().isSilent(Clock::now()) ? std::optional(status().heardAt) : std::nullopt;
}

void Session::tick()
{
    const bool isSilent = silentSince().has_value();
    if (std::exchange(m_isSilent, isSilent) != isSilent)
        Q_EMIT silenceChanged(isSilent);
    Q_EMIT ticked();
}

void Session::storeServicesIn(const QString &folder, ServiceFile::Access access)
{
    m_edits->storeIn(SessionEdits::folderIn(folder));
    m_serviceFile = new ServiceFile(folder, access);
    moveTo(m_journalThread, *m_serviceFile);
    m_health->useFile(*m_serviceFile);
    const auto noteExit = [this](const QString &key, const OwnExit &exit) {
        QMetaObject::invokeMethod(m_serviceFile, [file = m_serviceFile, key, exit] {
            file->addExits({{key, exit}});
        });
    };
    connect(&m_model, &RegistryModel::ended, this, noteExit);
    if (access == ServiceFile::Access::ReadWrite) // a command notes them itself, before it can exit
        connect(&m_edits->editor(), &Editor::moved, this, noteExit);
}

void Session::identifyCluster()
{
    m_isIdentifying = true;
    m_health->awaitAnswers();
    registry().members() | then(this, [this](const Result<QList<Node>> &members) {
        if (!members && members.error().retryable()) // the ID names the file
            QTimer::singleShot(nodesInterval, this, &Session::identifyCluster);
        const ClusterIdentity cluster = ClusterIdentity::of(members);
        if (members || !members.error().retryable()) {
            const QSet<QString> addresses = cluster.addressesVia(connection());
            m_history->setOwner({cluster.id, addresses, journalFileNames(asStored(connection()))});
            m_members = members ? *members : QList<Node>();
            m_history->setNodes(m_members);
            m_cacheFolder = SegmentCache::folderFor(cluster.id, addresses);
            m_team->advance(m_cacheFolder);
        }
        if (!m_serviceFile)
            return;
        m_edits->open(members) | then(this, [this, cluster] {
            QMetaObject::invokeMethod(m_serviceFile,
                                      [file = m_serviceFile, cluster, text = connection()] {
                                          file->open(cluster, text);
                                      });
        });
    });
}

QFuture<void> Session::flush()
{
    // It finishes in this thread, and so behind the update.
    return callIn(m_keeper, [this] { m_keeper->flush(); }) | then(this, [] {});
}

void Session::start(const RegistryList::Choices &choices)
{
    // Nodes can be asked once the connection knows how: by which tunnel, with which key.
    registry().open() | then(this, [this](const Result<Cluster> &) {
        registry().setNodesInterval(nodesInterval);
    });
    m_tickTimer.start();
    if (m_history->isRecording())
        m_team->prepare();
    m_registries.start(choices);
}

void Session::learnSpares()
{
    if (std::exchange(m_learnsSpares, true))
        return;
    QMetaObject::invokeMethod(m_live, &LiveCluster::learnSpares);
    if (freshness() != Freshness::Connecting)
        RegistryAccess::learnSpares(registry());
}

void Session::refresh()
{
    if (!layoutFileErrors().isEmpty())
        reloadLayouts();
    registry().setNodesInterval(nodesInterval); // asks them now
    QMetaObject::invokeMethod(m_live, &LiveCluster::refresh);
}

void Session::apply(const RowsUpdatePtr &update)
{
    const bool hasOtherErrors = m_model.update()->ambiguities != update->ambiguities;
    m_model.apply(update);
    if (hasOtherErrors)
        Q_EMIT freshnessChanged();
    Q_EMIT servicesAssessed(update);
    // The timer fires after all that this update makes the window do, painting included.
    QTimer::singleShot(0, this, [this] { QMetaObject::invokeMethod(m_keeper, &RowKeeper::taken); });
}

void Session::updateStatus()
{
    const bool isTrouble = !std::exchange(m_hasError, status().error.has_value()) && m_hasError;
    if (m_learnsSpares && freshness() != Freshness::Connecting)
        RegistryAccess::learnSpares(registry());
    if (isTrouble && freshness() != Freshness::Connecting)
        registry().setNodesInterval(nodesInterval); // asks them now who is away
    if (freshness() != Freshness::Connecting && !m_isIdentifying
        && (m_serviceFile || m_history->isEnabled()))
        identifyCluster();
    m_history->setRegistries(m_registries.readable());
    m_history->setCutOff(freshness() == Freshness::Stale);
    m_team->advance(m_cacheFolder);
    m_health->advance();
    const bool showsAll = m_registries.isAutomatic() && !connection().api;
    if (freshness() == Freshness::Live && m_registries.isComplete() && rows().isEmpty() && !showsAll
        && !m_lookedElsewhere)
        lookElsewhere();
    Q_EMIT freshnessChanged();
}

/// Done once, when nothing is registered here: it may be in another place.
void Session::lookElsewhere()
{
    m_lookedElsewhere = true;
    registry().elsewhere() | then(this, [this](const QStringList &found) {
        m_elsewhere = found.join(u'\n');
        Q_EMIT freshnessChanged();
    });
}

/// In v2 a key that has missed a heartbeat can expire before the next regular poll of the nodes.
void Session::lookForElection()
{
    constexpr int polls = 3;
    m_electionPolls = polls;
    if (m_electionTimer.isActive())
        return;
    m_electionTimer.start();
    RegistryAccess::pollNodes(registry());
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

void Session::setOnScreen(const QList<InstanceId> &instances)
{
    QMetaObject::invokeMethod(m_live, [this, instances] { m_live->setOnScreen(instances); });
}

void Session::setLeaseBudget(int queriesPerSecond)
{
    QMetaObject::invokeMethod(m_live, [=, this] { m_live->setLeaseBudget(queriesPerSecond); });
}

void Session::setBackground(bool isBackground)
{
    m_tickTimer.setInterval(isBackground ? 1000ms : tickInterval);
    QMetaObject::invokeMethod(m_live, [this, isBackground] {
        m_live->setBackground(isBackground);
        m_keeper->setBackground(isBackground);
    });
    if (!isBackground)
        tick();
}

} // namespace EtcdRegistry
