// SPDX-License-Identifier: MIT
#include "model/history/recorder.h"

#include "etcd/etcderror.h"
#include "layout/layouts.h"
#include "live/livecluster.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr auto changesFlushDelay = 200ms;
constexpr auto idleFlushDelay = 5s;
constexpr auto recorderRetryDelay = 10s;
/// If the disk is this far behind, a new baseline and a backfill need less memory.
constexpr qsizetype maxWaitingChanges = 500'000;

Recorder::Recorder(LiveCluster &live, HistoryStore &store, RegistryId registry, QString user)
    : m_live(live)
    , m_store(store)
    , m_user(std::move(user))
    , m_source{registry}
    , m_attempt(std::make_unique<QObject>())
{
    m_flushTimer.setSingleShot(true);
    connect(&m_flushTimer, &QTimer::timeout, this, &Recorder::flush);
}

Recorder::~Recorder()
{
    m_isFlushing = false;
    flush();
}

QString Recorder::viewerOf(const QString &user, bool isPartial)
{
    return isPartial ? "user:"_L1 + user : QString();
}

void Recorder::useStore()
{
    if (!std::exchange(m_isStoreOpen, true) && m_baseline)
        probe();
    else
        start();
}

void Recorder::start()
{
    stop({});
    m_nextBaseline = {};
    takeBaseline();
}

void Recorder::stop(const RecorderStatus &status)
{
    m_phase = Phase::Idle;
    m_attempt = std::make_unique<QObject>();
    m_baseline.reset();
    m_backfill.reset();
    m_steps.clear();
    m_waitingChanges = 0;
    m_isFlushing = false;
    m_nextBaseline = status.state == RecorderStatus::State::TooLarge
                         ? QDeadlineTimer(10min)
                         : QDeadlineTimer(recorderRetryDelay);
    setStatus(status);
}

void Recorder::takeBaseline()
{
    m_baseline = m_live.baseline(m_source.registry);
    if (!m_baseline)
        return;
    m_phase = Phase::Probing;
    m_unchanged = {
        .from = m_baseline->revision, .revision = m_baseline->revision, .isCurrent = true};
    m_source.prefix = m_baseline->prefix;
    m_source.viewer = viewerOf(m_user, m_baseline->isPartial);
    m_instances = m_baseline->instances.size();
    m_baselineTime = m_observedAt = QDateTime::currentMSecsSinceEpoch();
    if (m_isStoreOpen)
        probe();
}

void Recorder::probe()
{
    const auto readProbe = [source = m_source](HistoryStore &store) { return store.probe(source); };
    const auto compare = [this](const Result<HistoryProbe> &stored) {
        return stored ? restoredEra(*stored) : ready(Result<qint64>(stored.error()));
    };
    const auto write = [this](const Result<qint64> &era) {
        if (era)
            writeBaseline(*std::exchange(m_baseline, std::nullopt), m_baselineTime, *era);
        else
            stop({RecorderStatus::State::Failed, era.error().message()});
    };
    m_store.run(readProbe) | then(m_attempt.get(), compare) | then(m_attempt.get(), write);
}

/// A restored cluster reuses revisions, so it is asked whether it remembers our last one as we do.
QFuture<Result<qint64>> Recorder::restoredEra(const HistoryProbe &probe)
{
    m_prober = probe.revision > 0 ? m_live.replay(m_source.registry) : nullptr;
    if (!m_prober)
        return ready(Result<qint64>(0));
    return m_prober->get(probe.key, probe.revision)
           | then(m_attempt.get(),
                  [probe, registry = m_source.registry](
                      const Result<QList<Entry>> &found) -> Result<qint64> {
                      if (!found && found.error().retryable())
                          return found.error();
                      if (!found)
                          return isFutureRevision(found.error()) ? probe.era : 0;
                      const Entry entry = found->value(0);
                      const bool isSame = probe.modRevision == 0
                                              ? found->isEmpty() || !layoutOf(registry).owns(entry)
                                              : entry.modRevision == probe.modRevision
                                                    && entry.value == probe.value;
                      return isSame ? 0 : probe.era;
                  });
}

void Recorder::writeBaseline(const Baseline &baseline, qint64 time, qint64 restoredEra)
{
    m_phase = Phase::Writing;
    m_isFlushing = true;
    const GapReason gap =
        m_source.registry.api() == Api::V2 ? GapReason::NotReplayable : GapReason::Pending;
    m_store.run([=, source = m_source](HistoryStore &store) {
        return store.write(source, baseline, time, gap, restoredEra);
    }) | then(m_attempt.get(), [this](Outcome outcome) {
        using State = RecorderStatus::State;
        if (outcome != Outcome::Written)
            return stop({outcome == Outcome::TooLarge ? State::TooLarge : State::Failed});
        m_isFlushing = false;
        flush();
        Q_EMIT written();
        backfill();
    });
}

void Recorder::observe(const Observation &observation)
{
    if (observation.source == Observation::Source::Reset || m_waitingChanges > maxWaitingChanges) {
        m_isFlushing = false;
        flush();
        stop({});
        m_nextBaseline = {};
    }
    if (m_phase == Phase::Idle) {
        if (observation.isCurrent && m_nextBaseline.hasExpired())
            takeBaseline();
        return;
    }
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    HistoryStep step{.from = observation.from,
                     .to = observation.revision,
                     .storeRevision = observation.storeRevision};
    step.isListing = observation.source == Observation::Source::Listing && step.to > step.from;
    step.ended = observation.isCurrent ? now : 0;
    if (observation.isCurrent && !step.isListing && m_observedAt <= now
        && now - m_observedAt < Observation::maxPauseMs)
        step.began = m_observedAt;
    m_observedAt = step.ended;
    m_unchanged = {.from = step.to,
                   .revision = step.to,
                   .isCurrent = true,
                   .storeRevision = step.storeRevision};
    for (const Change &change : observation.changes) {
        if (change.revision > 0 && isWorthStoring(change))
            step.changes.append(
                {change.kind, change.live.instance, change.revision, step.began != 0 ? now : 0});
    }
    m_waitingChanges += step.changes.size();
    if (!m_steps.isEmpty() && step.began != 0 && m_steps.last().began != 0) {
        m_steps.last().to = step.to;
        m_steps.last().ended = step.ended;
        m_steps.last().storeRevision = step.storeRevision;
        m_steps.last().changes += step.changes;
    } else {
        m_steps.append(step);
    }
    flushWithin(m_waitingChanges > 0 || step.isListing ? changesFlushDelay : idleFlushDelay);
}

/// Of the heartbeats in v2, only the first that creates its key again.
bool Recorder::isWorthStoring(const Change &change)
{
    if (m_source.registry.api() != Api::V2)
        return true;
    const size_t key = qHash(change.live.instance->key);
    if (change.kind != Change::Kind::Renewed) {
        m_recreatedKeys.erase(key);
        return true;
    }
    return change.before && change.before->createRevision != change.live.instance->createRevision
           && m_recreatedKeys.insert(key).second;
}

void Recorder::confirm()
{
    if (m_phase == Phase::Idle || m_observedAt == 0 || !m_live.isCurrent(m_source.registry))
        return;
    observe(Observation(m_unchanged));
    flushWithin(changesFlushDelay);
}

void Recorder::flushWithin(std::chrono::milliseconds delay)
{
    if (!m_flushTimer.isActive() || m_flushTimer.remainingTimeAsDuration() > delay)
        m_flushTimer.start(delay);
}

void Recorder::flush()
{
    if (m_phase != Phase::Writing || m_isFlushing || m_steps.isEmpty())
        return;
    m_isFlushing = true;
    m_hasGap |= std::ranges::any_of(m_steps, &HistoryStep::isListing);
    m_store.run([source = m_source, steps = std::exchange(m_steps, {})](HistoryStore &store) {
        return store.write(source, steps);
    })
        | then(m_attempt.get(),
               [this, changes = std::exchange(m_waitingChanges, 0)](Outcome outcome) {
                   m_isFlushing = false;
                   if (outcome == Outcome::NeedsBaseline)
                       return start();
                   if (outcome != Outcome::Written)
                       return stop({RecorderStatus::State::Failed});
                   if (changes > 0)
                       Q_EMIT written();
                   if (!m_steps.isEmpty() && !m_flushTimer.isActive())
                       m_flushTimer.start(changesFlushDelay);
                   if (m_hasGap && !m_backfill && m_nextBackfill.hasExpired())
                       backfill();
               });
}

void Recorder::replayAll(qint64 approvedBytes)
{
    if (m_phase == Phase::Writing && !m_backfill)
        backfill(approvedBytes);
    else
        Q_EMIT statusChanged(m_status);
}

void Recorder::backfill(qint64 approvedBytes)
{
    m_hasGap = false;
    std::unique_ptr<Replay> replay = m_live.replay(m_source.registry);
    if (!replay)
        return endBackfill({});
    setStatus({RecorderStatus::State::Backfilling});
    m_backfill = std::make_unique<Backfill>(m_store, m_source, std::move(replay), m_instances,
                                            approvedBytes);
    connect(m_backfill.get(), &Backfill::progressed, this, &Recorder::written);
    connect(
        m_backfill.get(), &Backfill::finished, m_attempt.get(),
        [this](const QString &error) { endBackfill(error); }, Qt::QueuedConnection);
    m_backfill->start();
}

void Recorder::endBackfill(const QString &error)
{
    const RecorderStatus status{RecorderStatus::State::Recording, error,
                                m_backfill ? m_backfill->skippedBytes() : 0};
    m_backfill.reset();
    m_hasGap |= !error.isEmpty();
    m_nextBackfill = QDeadlineTimer(error.isEmpty() ? 0s : 6 * recorderRetryDelay);
    Q_EMIT written();
    setStatus(status);
}

void Recorder::setStatus(const RecorderStatus &status)
{
    if (std::exchange(m_status, status) != status)
        Q_EMIT statusChanged(status);
}

} // namespace EtcdRegistry
