// SPDX-License-Identifier: MIT
#include "model/history/history.h"

#include "base/keyvalues.h"
#include "etcd/etcderror.h"
#include "layout/layouts.h"
#include "live/livecluster.h"
#include "model/rows/lostmember.h"
#include "model/rows/registrytitles.h"

#include <QScopeGuard>

namespace EtcdRegistry {

/// The part of a History that lives beside the LiveCluster, and is closed before it.
class History::LiveSide : public QObject
{
public:
    using Listed = Result<QList<Entry>>;

    LiveSide(History &history, LiveCluster &live, HistoryStore &store, QString user)
        : m_history(history)
        , m_live(live)
        , m_store(store)
        , m_user(std::move(user))
    {
        connect(&live, &LiveCluster::observed, this,
                [this](RegistryId registry, const Observation &observation) {
                    if (const auto recorder = m_recorders.find(registry);
                        recorder != m_recorders.end())
                        recorder->second->observe(observation);
                    // So that the quiet registries are known to cover this revision
                    for (const auto &[other, recorder] : m_recorders) {
                        if (other != registry && other.api() == Api::V3 && registry.api() == Api::V3
                            && !observation.changes.isEmpty())
                            recorder->confirm();
                    }
                });
    }

    void record(const QList<RegistryId> &registries)
    {
        std::erase_if(m_recorders,
                      [&](const auto &each) { return !registries.contains(each.first); });
        for (const RegistryId registry : registries) {
            if (std::unique_ptr<Recorder> &recorder = m_recorders[registry]; !recorder) {
                recorder = makeRecorder(registry);
                m_isStoreOpen ? recorder->useStore() : recorder->start();
            }
        }
    }

    void useStore()
    {
        m_isStoreOpen = true;
        for (const auto &each : m_recorders)
            each.second->useStore();
    }

    void close()
    {
        m_recorders.clear();
        qDeleteAll(findChildren<Replay *>());
        deleteLater();
    }

    void flush()
    {
        for (const auto &each : m_recorders)
            each.second->flush();
    }

    void replayAll(RegistryId registry, qint64 approvedBytes)
    {
        if (const auto recorder = m_recorders.find(registry); recorder != m_recorders.end())
            recorder->second->replayAll(approvedBytes);
    }

    void list(RegistryId registry, qint64 revision,
              const std::shared_ptr<QPromise<Listed>> &promise)
    {
        const auto finish = [promise](const Listed &listed) {
            promise->addResult(listed);
            promise->finish();
        };
        Replay *replay = m_live.replay(registry).release();
        if (!replay)
            return finish(Error{.code = Error::Code::NotServed});
        replay->setParent(this);
        // The listing is cancelled if its registry is hidden meanwhile.
        auto unlisted = qScopeGuard([finish] { finish(Error{.code = Error::Code::NotServed}); });
        replay->list(revision)
            | then(replay,
                   [replay, finish, unlisted = std::move(unlisted)](const Listed &listed) mutable {
                       unlisted.dismiss();
                       replay->deleteLater();
                       finish(listed);
                   });
    }

private:
    std::unique_ptr<Recorder> makeRecorder(RegistryId registry)
    {
        auto recorder = std::make_unique<Recorder>(m_live, m_store, registry, m_user);
        History *history = &m_history;
        connect(recorder.get(), &Recorder::written, history, &History::eventsWritten);
        connect(recorder.get(), &Recorder::statusChanged, history,
                [history, registry](const RecorderStatus &status) {
                    history->m_statuses.insert(registry, status);
                    Q_EMIT history->statusChanged();
                });
        return recorder;
    }

    History &m_history;
    LiveCluster &m_live;
    HistoryStore &m_store;
    const QString m_user;
    bool m_isStoreOpen = false;
    std::map<RegistryId, std::unique_ptr<Recorder>> m_recorders;
};

History::History(ConnectionString connection, LiveCluster &live, HistoryStore &store)
    : m_connection(std::move(connection))
    , m_store(store)
    , m_liveSide(new LiveSide(*this, live, store, m_connection.user))
{
    m_liveSide->moveToThread(live.thread());
    connect(&store, &HistoryStore::errorChanged, this,
            [this](const QString &error, bool isWriteError) {
                m_error = error;
                m_hasWriteFailed = isWriteError;
                Q_EMIT statusChanged();
            });
    connect(&store, &HistoryStore::warned, this,
            [this](const QString &warning) { m_warnings += warning; });
    connect(
        &store, &HistoryStore::opened, this,
        [this](const RegistryMoves &registries, bool isOnDisk, const QList<RegistryId> &inferred) {
            m_isOnDisk = isOnDisk;
            Q_EMIT registriesInferred(inferred);
            Q_EMIT registriesFound(registries);
            m_isOpen = true;
            restartRecorders();
            Q_EMIT statusChanged();
        });
}

void History::close()
{
    QMetaObject::invokeMethod(
        m_liveSide, [side = m_liveSide] { side->close(); }, Qt::BlockingQueuedConnection);
}

void History::record()
{
    if (isRecording())
        QMetaObject::invokeMethod(m_liveSide, [side = m_liveSide, registries = m_isPartial.keys()] {
            side->record(registries);
        });
}

void History::restartRecorders()
{
    if (m_isOpen)
        QMetaObject::invokeMethod(m_liveSide, [side = m_liveSide] { side->useStore(); });
}

void History::setOptions(const HistoryOptions &options)
{
    const std::optional<HistoryOptions> before = std::exchange(m_options, options);
    if (before == options)
        return;
    open();
    record();
    if (before && before->folder == options.folder && before->maxBytes < options.maxBytes)
        restartRecorders(); // a baseline may fit now
}

void History::setOwner(const HistoryOwner &owner)
{
    m_owner = owner;
    open();
}

void History::open()
{
    if (m_options && m_owner)
        QMetaObject::invokeMethod(&m_store, [store = &m_store, options = *m_options,
                                             owner = *m_owner] { store->open(options, owner); });
}

void History::setRegistries(const QMap<RegistryId, bool> &isPartial)
{
    QMap<RegistryId, bool> wanted = m_offered = isPartial;
    if (m_isWanted)
        wanted.removeIf(
            [this](QMap<RegistryId, bool>::iterator each) { return !m_isWanted(each.key()); });
    if (std::exchange(m_isPartial, wanted) == wanted)
        return;
    m_statuses.removeIf([this](QMap<RegistryId, RecorderStatus>::iterator each) {
        return !m_isPartial.contains(each.key());
    });
    record();
    Q_EMIT statusChanged();
}

void History::keepTo(std::function<bool(RegistryId)> isWanted)
{
    m_isWanted = std::move(isWanted);
    setRegistries(m_offered);
}

void History::awaitShared()
{
    m_awaitsShared = true;
}

void History::setShared(const SharedStatus &status, bool hasNews)
{
    const bool hasChanged = std::exchange(m_shared, status) != status;
    const bool isFirst = std::exchange(m_awaitsShared, false);
    if (hasNews && !isFirst) {
        Q_EMIT sharedNews();
        Q_EMIT eventsWritten();
    }
    if (isFirst || hasChanged)
        Q_EMIT statusChanged();
}

SharedStatus History::shared() const
{
    SharedStatus status = m_shared;
    if (!status.scopes.isEmpty())
        status.narrowTo(sources(), QDateTime::currentMSecsSinceEpoch());
    return status;
}

bool History::isSettled() const
{
    using State = RecorderStatus::State;
    return m_isOpen && !m_awaitsShared
           && (m_options->mode == Database::Mode::ReadOnly
               || std::all_of(m_isPartial.keyBegin(), m_isPartial.keyEnd(),
                              [this](RegistryId registry) {
                                  const State state = m_statuses.value(registry).state;
                                  return state != State::Starting && state != State::Backfilling;
                              }));
}

bool History::hasStoreFailed() const
{
    return m_isOpen
           && (!m_isOnDisk || m_hasWriteFailed
               || std::any_of(m_statuses.cbegin(), m_statuses.cend(),
                              [](const RecorderStatus &each) {
                                  return each.state == RecorderStatus::State::TooLarge;
                              }));
}

bool History::hasRecorderFailed() const
{
    return hasStoreFailed()
           || std::ranges::count(m_statuses, RecorderStatus::State::Failed, &RecorderStatus::state)
                  > 0;
}

QStringList History::problems(const std::function<bool(RegistryId)> &isWanted) const
{
    QStringList problems;
    if (!m_error.isEmpty())
        problems.append(m_error);
    const RegistryTitles titles(m_isPartial.keys());
    for (auto status = m_statuses.cbegin(); status != m_statuses.cend(); ++status) {
        if (isWanted && !isWanted(status.key()))
            continue;
        const QString title = titles.registry(status.key());
        if (status->state == RecorderStatus::State::TooLarge && isScratch())
            problems.append(tr("%1 is too large for its past to be read.").arg(title));
        else if (status->state == RecorderStatus::State::TooLarge)
            problems.append(m_isOnDisk ? tr("%1 is not recorded: its instances do not fit into the "
                                            "history. Raise the maximum size in the settings.")
                                             .arg(title)
                                       : tr("%1 is not recorded: its instances are too many for a "
                                            "history in memory. Keep it on disk in the settings.")
                                             .arg(title));
        else if (!status->error.isEmpty() && m_error.isEmpty())
            problems.append(tr("%1: past events could not be read. %2").arg(title, status->error));
    }
    return problems;
}

qint64 History::skippedBytes() const
{
    qint64 bytes = 0;
    for (const RecorderStatus &status : m_statuses)
        bytes = std::max(bytes, status.skippedBytes);
    return bytes;
}

QString History::fullReplayWarning() const
{
    if (skippedBytes() <= 0)
        return {};
    return tr("A full replay makes etcd scan about %1 for each registry, and again for every 1,000 "
              "events. Each scan blocks all writes, for several seconds per gigabyte, so leases of "
              "healthy instances can expire.")
        .arg(QLocale().formattedDataSize(skippedBytes(), 1, QLocale::DataSizeSIFormat));
}

void History::replayAll()
{
    const qint64 approved = std::max(skippedBytes() * 3 / 2, PastBudget::maxReplayBytes);
    for (auto [id, status] : keyValues(m_statuses)) {
        if (status.skippedBytes <= 0)
            continue;
        status = {RecorderStatus::State::Backfilling};
        QMetaObject::invokeMethod(m_liveSide, [side = m_liveSide, registry = id, approved] {
            side->replayAll(registry, approved);
        });
    }
    Q_EMIT statusChanged();
}

QList<HistorySource> History::sources() const
{
    QList<HistorySource> sources;
    for (auto each = m_isPartial.cbegin(); each != m_isPartial.cend(); ++each) {
        sources.append(
            {each.key(),
             layoutOf(each.key()).prefix(connectionFor(each.key(), m_connection).nameSpace),
             Recorder::viewerOf(m_connection.user, *each)});
    }
    return sources;
}

QFuture<void> History::flush()
{
    return callIn(m_liveSide, [side = m_liveSide] { side->flush(); });
}

QFuture<Result<PastState>> History::stateAt(const Moment &moment, PastDocuments documents)
{
    using Listed = LiveSide::Listed;
    QList<RegistryId> asked;
    QList<QFuture<Listed>> listings;
    for (auto each = m_isPartial.keyBegin();
         moment.revision > 0 && moment.era == 0 && each != m_isPartial.keyEnd(); ++each) {
        if (each->api() != Api::V3)
            continue;
        auto promise = std::make_shared<QPromise<Listed>>();
        promise->start();
        asked += *each;
        listings += promise->future();
        QMetaObject::invokeMethod(m_liveSide,
                                  [side = m_liveSide, registry = *each, moment, promise] {
                                      side->list(registry, moment.revision, promise);
                                  });
    }
    return whenAll(listings, this)
           | then(this, [this, moment, documents, asked](const QList<Listed> &listed) {
                 return read([=, error = m_error, store = &m_store](Database &database,
                                                                    QList<HistorySource> sources) {
                     PastState state;
                     for (qsizetype i = 0; i < listed.size(); ++i) {
                         if (listed[i]) {
                             state.instances +=
                                 layoutOf(asked[i]).decodeAll(*listed[i], Api::V3, {});
                             state.known += asked[i];
                         } else if (isFutureRevision(listed[i].error())) {
                             state.unknown = QStringList{
                                 tr("The cluster has not reached %1 yet.").arg(moment.toString())};
                         } else {
                             continue;
                         }
                         sources.removeIf([&](const HistorySource &source) {
                             return source.registry == asked[i];
                         });
                     }
                     // The stores count separately, and a bare revision means that of v3.
                     for (qsizetype i = sources.size() - 1; i >= 0 && !asked.isEmpty(); --i) {
                         if (sources[i].registry.api() == Api::V2)
                             state.unknown +=
                                 tr("%1 is in the v2 store, which has other revisions. Add api=v2 "
                                    "or "
                                    "api=v3 to the connection.")
                                     .arg(RegistryTitles().registry(sources.takeAt(i).registry));
                     }
                     const auto readState = [&](const SharedView &shared) {
                         return HistoryReader(database, sources, shared).stateAt(moment, documents);
                     };
                     const PastState stored = documents == PastDocuments::Exact
                                                  ? readState({})
                                                  : store->withShared(sources, readState);
                     state.instances += stored.instances;
                     state.unknown += stored.unknown.isEmpty() || error.isEmpty()
                                          ? stored.unknown
                                          : QStringList{error};
                     state.known += stored.known;
                     state.hasOlderDocuments = stored.hasOlderDocuments;
                     state.hasSharedDocuments = stored.hasSharedDocuments;
                     if (!asked.isEmpty())
                         std::ranges::stable_sort(state.instances, clusterLess<Instance, Instance>);
                     return state;
                 });
             });
}

QFuture<Result<RecentPast>> History::recentPast()
{
    return read([store = &m_store](Database &, const QList<HistorySource> &sources) {
        return store->recentPast(sources);
    });
}

void History::setVerdict(const RowsUpdate &update)
{
    const HistoryVerdict before = std::exchange(m_verdict, {.incidents = update.incidents,
                                                            .cluster = update.cluster,
                                                            .isDevelopment = update.isDevelopment,
                                                            .rows = update.registered});
    for (const ServiceId &id : update.dormant)
        m_verdict.expectations.insert(id, {.isOptional = true});
    for (ServiceCounts service : update.services) {
        service.counts.unreachable = 0; // what a probe found is no part of the history
        if (service.symptoms.lacksLeader || service.symptoms.lifeless > 0)
            m_verdict.lackingSiblings.insert(service.id());
        if (service.expectation != Expectation())
            m_verdict.expectations.insert(service.id(), service.expectation);
        if (service.counts.downServices + service.counts.shortServices > 0 || isQuestion(service))
            m_verdict.alarms.insert(service.id(), stateOf(service));
    }
    for (const ServiceCounts &service : update.unlisted) {
        if (service.expectation.sharedBy)
            m_verdict.expectations.insert(service.id(), service.expectation);
    }
    for (const auto &[id, dismissal] : keyValues(update.dismissals))
        m_verdict.accepted.insert(id, dismissal.departures);
    for (const auto &[id, answer] : *update.sharedAnswers)
        m_verdict.accepted.insert(id, answer.accepted.value);
    m_titles = RegistryTitles(update.services);
    const auto shapeOf = [](const Cause &cause) {
        return std::tuple(cause.kind, cause.where, cause.members.size(), cause.count,
                          cause.isConfirmed);
    };
    if (before.alarms != m_verdict.alarms || before.expectations != m_verdict.expectations
        || before.isDevelopment != update.isDevelopment
        || !std::ranges::equal(before.incidents, update.incidents, {}, shapeOf, shapeOf))
        Q_EMIT verdictChanged();
}

void History::setNodes(const QList<Node> &nodes)
{
    m_unreachable.clear();
    for (const Node &each : nodes) {
        if (isLostMember(each))
            m_unreachable += each.endpoint.authority();
        if (!each.name.isEmpty())
            m_memberNames.insert(each.endpoint.authority(), each.name);
    }
}

void History::complete(HistoryQuery &query) const
{
    query.verdict = m_verdict;
    query.verdict.isCutOff = m_isCutOff;
    query.verdict.unreachable = m_unreachable;
    query.verdict.memberNames = m_memberNames;
    query.verdict.now = QDateTime::currentMSecsSinceEpoch();
    query.editLog = m_editLog;
}

QFuture<Result<HistorySpan>> History::span(HistoryQuery query)
{
    complete(query);
    return read([query, recordedBy = shared().text(),
                 store = &m_store](Database &database, const QList<HistorySource> &sources) {
        return store->withShared(sources, [&](const SharedView &shared) {
            HistorySpan span =
                HistoryReader(database, sources, shared, query.firstNeeded()).span(query);
            span.recordedBy = recordedBy;
            return span;
        });
    });
}

QFuture<Result<Timeline>> History::timeline(HistoryQuery query)
{
    complete(query);
    return read([query, store = &m_store](Database &database, const QList<HistorySource> &sources) {
        return store->withShared(sources, [&](const SharedView &shared) {
            return readTimeline(database, sources, query, shared);
        });
    });
}

QFuture<std::optional<Instance>> History::lastVersion(const InstanceId &id)
{
    return read([id](Database &database, const QList<HistorySource> &sources) {
               std::optional<Instance> found;
               for (const HistorySource &source : sources) {
                   if (!found && (id.registry.isNull() || id.registry == source.registry))
                       found = FeedWriter(database, source).lastVersion(id.key);
               }
               return found;
           })
           | then(this, [](const Result<std::optional<Instance>> &found) {
                 return found ? *found : std::nullopt;
             });
}

} // namespace EtcdRegistry
