// SPDX-License-Identifier: MIT
#include "model/session/historysharer.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cluster/nodetexts.h"
#include "layout/layouts.h"
#include "model/history/history.h"
#include "model/session/session.h"
#include "model/session/sessionteam.h"
#include "registryaccess.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QSysInfo>
#include <QtEndian>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr auto shareInterval = 5s;
constexpr auto shareLockTtl = 15s;
constexpr auto standbyInterval = 2s;
constexpr auto sharerPoll = 200ms;
constexpr qsizetype minRequestBytes = 64 << 10;

static QFuture<Result<void>> sharingDone(const Result<void> &result = {})
{
    return ready(result);
}

static EpochMs bootedAt()
{
    const HealthClock clock;
    return clock.now
           - inMs(std::chrono::floor<std::chrono::milliseconds>(clock.bootNow.time_since_epoch()));
}

/// What fails is tried again at the next check.
static void deleteOutdatedTestMarks(const Session &session, SharedKeys &keys)
{
    for (const QList<Entry> marks = session.team().outdatedTestMarks(); const Entry &each : marks)
        keys.store().swap({each, std::nullopt});
}

HistorySharer::HistorySharer(Session &session)
    : m_session(session)
    , m_answers(RegistryAccess::connectionTo(session.registry(), {}))
    , m_keys(m_answers.keys())
    , m_survey(m_keys, session.history().store())
    , m_bootedAt(bootedAt())
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &HistorySharer::step);
    connect(&m_renewalTimer, &QTimer::timeout, this, &HistorySharer::renew);
    m_renewalTimer.start(shareLockTtl / 5);
    connect(&session, &Session::freshnessChanged, this, &HistorySharer::isSteady);
    m_timer.start(0ms);
}

bool HistorySharer::isComplete() const
{
    return (m_state == State::Standby || m_state == State::Writing) && m_warnings.isEmpty();
}

QFuture<void> HistorySharer::stop()
{
    if (!m_stopped) {
        m_stopped.emplace().start();
        if (!m_isBusy)
            m_timer.start(0ms);
    }
    return m_stopped->future();
}

void HistorySharer::setState(State state, const QString &news)
{
    // Its reader looks only once a minute while nothing is shared.
    if (std::exchange(m_state, state) != state && state != State::Failing)
        m_session.team().readNow();
    m_hasWorked |= state != State::Failing;
    if (std::exchange(m_news, news) != news)
        Q_EMIT reported(news);
}

void HistorySharer::setWarnings(const QStringList &warnings)
{
    for (const QStringList before = std::exchange(m_warnings, warnings);
         const QString &warning : warnings) {
        if (!before.contains(warning))
            Q_EMIT reported(warning);
    }
}

QString HistorySharer::conflict() const
{
    return scopeConflict(
        m_survey.scopes(), m_session.history().sources(), m_session.registries().isAutomatic(),
        QDateTime::currentMSecsSinceEpoch() + clockAheadOf(m_session.nodes(), m_clockAhead));
}

QString HistorySharer::spaceProblem() const
{
    for (const Node &node : m_session.nodes()) {
        if (std::ranges::any_of(node.troubles, tellsNoSpace))
            return tr("etcd has a space alarm. Compact and defragment it, and disarm the alarm.");
        if (node.reachable && node.limits.quota > 0
            && node.databaseSize > node.limits.quota / 5 * 4)
            return tr("etcd's database is over 80 % of its quota. Compact and defragment it.");
    }
    return {};
}

/// After an interruption, the history first has to find out whether etcd was restored.
bool HistorySharer::isSteady()
{
    if (m_session.freshness() != Session::Freshness::Live)
        m_steadyFrom = QDeadlineTimer::Forever;
    else if (m_steadyFrom.isForever())
        m_steadyFrom.setRemainingTime(m_hasWorked ? shareInterval : 0s);
    return m_steadyFrom.hasExpired();
}

void HistorySharer::step()
{
    const bool isReady = isSteady() && m_session.knowsPast() && m_session.history().isSettled();
    // A recorder that ends at once still shares what it has.
    if (!isReady && (!m_stopped || (!m_hasWorked && !m_session.status().error)))
        return m_timer.start(sharerPoll);
    m_isBusy = true;
    m_isLast = m_stopped.has_value();
    const QString problem = spaceProblem();
    const auto proceed = [this](const Result<std::optional<Entry>> &held) {
        if (!held)
            return sharingDone(held.error());
        m_lock = held->value_or(Entry());
        return *held && m_lock.lease == m_lease.id ? check() : acquire();
    };
    (!isReady             ? sharingDone()
     : !problem.isEmpty() ? sharingDone(sharingProblem(problem))
     : m_hasLock          ? m_keys.store().find(SharedKeys::lockKey()) | then(this, proceed)
                          : acquire())
        | then(this, [this](const Result<void> &result) { conclude(result); });
}

void HistorySharer::conclude(const Result<void> &result)
{
    // etcd does not report its --max-request-bytes.
    const bool shrinks =
        !result && result.error().code == Error::Code::TooLarge && m_requestBytes > minRequestBytes;
    if (shrinks) {
        m_requestBytes /= 4;
        m_isLast = false;
    } else if (!result) {
        const Error &error = result.error();
        const QString reason =
            isAccessError(error)
                ? tr("%1 Grant the user read and write access to the v3 prefix %2.")
                      .arg(error.message(), sharedHistoryPrefix)
            : error.code == Error::Code::NotServed
                ? tr("%1 A shared history needs etcd's v3 API.").arg(error.message())
                : error.message();
        const QString news = tr("The history is not being shared. %1").arg(reason);
        if (!m_hasWorked && (isAccessError(error) || error.code == Error::Code::NotServed)) {
            Q_EMIT refused(news);
            return;
        }
        if (error.code != Error::Code::Conflict) // the next step shows who has the lock
            setState(State::Failing, news);
    }
    // A timeout has taken its pause already.
    const bool hasTimedOut = !result && result.error().code == Error::Code::Timeout;
    // With another lease, a write that etcd carries out late fails.
    (result && !m_isLast ? sharingDone() : release()) | then(this, [=, this](const Result<void> &) {
        m_isBusy = false;
        if (m_isLast)
            m_stopped->finish();
        else
            m_timer.start(m_stopped                   ? 0s
                          : hasTimedOut || shrinks    ? sharerPoll
                          : m_state == State::Standby ? standbyInterval
                                                      : shareInterval);
    });
}

HistorySharer::Step HistorySharer::release()
{
    m_hasLock = false;
    m_publisher.reset();
    if (m_lease.id == 0)
        return sharingDone();
    return m_keys.store().revoke(m_lease) | then(this, [this](const Result<void> &revoked) {
               if (!revoked && revoked.error().code != Error::Code::NotFound)
                   return revoked;
               m_lease = {};
               return Result<void>();
           });
}

void HistorySharer::renew()
{
    if (!m_hasLock)
        return;
    m_keys.store().keepAlive(
        m_lease, {}, [self = QPointer(this), lease = m_lease](const Result<Renewal> &renewal) {
            const bool isLost =
                renewal ? renewal->needsNewLease : renewal.error().code == Error::Code::NotFound;
            if (self && isLost && self->m_lease == lease)
                self->m_hasLock = false;
        });
}

/// Continues with `next` unless the step has failed.
static auto andThen(QObject *context, auto next)
{
    return then(context, [next](const auto &result) {
        return result ? next() : sharingDone(result.error());
    });
}

HistorySharer::Step HistorySharer::acquire()
{
    const auto compare = [this](const Result<qint64> &compaction) {
        if (!compaction)
            return sharingDone(compaction.error());
        m_compaction = *compaction;
        if (m_exhaustedAt != m_compaction)
            return lock();
        return sharingDone(sharingProblem(
            tr("32 MiB were written since etcd's last compaction, and only a compaction frees "
               "them. Run etcdctl compact, or start etcd with --auto-compaction-retention.")));
    };
    const auto waitOrLock = [this, compare](const Result<std::optional<Entry>> &held,
                                            bool hasSurveyed) {
        if (!held || !*held)
            return held ? m_keys.compaction() | then(this, compare) : sharingDone(held.error());
        if ((*held)->lease == 0)
            return sharingDone(sharingProblem(
                tr("The key %1 has no lease. Delete it.").arg(SharedKeys::lockKey())));
        standBy(**held, hasSurveyed);
        return sharingDone();
    };
    const auto findLock = [this, waitOrLock](const Result<bool> &hasSurveyed) {
        if (!hasSurveyed)
            return sharingDone(hasSurveyed.error());
        if (const QString problem = conflict(); !problem.isEmpty())
            return sharingDone(sharingProblem(problem));
        return m_keys.find(SharedKeys::lockKey())
               | then(this, [=](const Result<std::optional<Entry>> &held) {
                     return waitOrLock(held, *hasSurveyed);
                 });
    };
    const Step permitted = m_hasWorked
                               ? release()
                               : release() | andThen(this, [this] {
                                     return m_keys.list() | andThen(this, [this] {
                                                return m_keys.store().mayWrite(sharedHistoryPrefix);
                                            });
                                 });
    return permitted
           | andThen(this, [this, findLock] { return m_survey.refresh() | then(this, findLock); });
}

/// A standby is no cover for what the writer does not record.
void HistorySharer::standBy(const Entry &lock, bool hasSurveyed)
{
    const QString holder =
        plainText(QJsonDocument::fromJson(lock.value)["recorder"_L1].toString(), 64);
    if (m_state != State::Standby)
        m_warnings = m_uncovered = {};
    setState(State::Standby,
             tr("A recorder on %1 is sharing the history. This one takes over when it stops.")
                 .arg(holder));
    if (!hasSurveyed)
        return;
    QStringList uncovered;
    for (const QList<HistorySource> all = m_session.history().sources();
         const HistorySource &source : all) {
        const auto covers = [&](const SharedScope &each) {
            return each.lease == lock.lease && each.covers(source);
        };
        if (std::ranges::count(m_session.services(), source.registry, &ServiceCounts::registry) > 0
            && std::ranges::none_of(m_survey.scopes(), covers))
            uncovered += tr("%1 is not shared, because the recorder on %2 does not share all of "
                            "it. Check that recorder's log, or stop it.")
                             .arg(scopeTitle(source.registry, source.prefix), holder);
    }
    // Only at the second sight, as a writer needs a moment for a new registry.
    const QStringList before = std::exchange(m_uncovered, uncovered);
    uncovered.removeIf([&before](const QString &each) { return !before.contains(each); });
    setWarnings(uncovered);
}

HistorySharer::Step HistorySharer::lock()
{
    const auto confirm = [this](const Result<std::optional<Entry>> &held) {
        m_lock = held ? held->value_or(Entry()) : Entry();
        m_hasLock = m_lock.lease == m_lease.id;
        return m_hasLock ? resume()
                         : sharingDone(held ? Error{.code = Error::Code::Conflict} : held.error());
    };
    return m_keys.store().grant(shareLockTtl)
           | then(this, [this, confirm](const Result<Lease> &lease) {
                 if (!lease)
                     return sharingDone(lease.error());
                 m_lease = *lease;
                 const QByteArray value =
                     Json::object({{u"format"_s, QByteArray::number(segmentFormatVersion)},
                                   {u"recorder"_s, Json::quoted(QSysInfo::machineHostName())}});
                 // The value does not show whose the key is, as two recorders can share a machine.
                 return m_keys.store().swap(
                            {{.key = SharedKeys::lockKey(), .lease = lease->id}, value})
                        | andThen(this, [this, confirm] {
                              return m_keys.store().find(SharedKeys::lockKey())
                                     | then(this, confirm);
                          });
             });
}

HistorySharer::Step HistorySharer::resume()
{
    const auto decode = [this](const SharedListing &listed, const Result<QList<Entry>> &fetched) {
        if (!fetched)
            return sharingDone(fetched.error());
        QList<Entry> segments = *fetched;
        std::ranges::sort(segments, {}, &Entry::key);
        QSet<RegistryId> unread = oversizedIn(segments);
        for (const Entry &each : listed.segments) {
            if (!std::ranges::binary_search(segments, each.key, {}, &Entry::key))
                unread += registryOfSegment(each.key);
        }
        for (const QString &prefix : listed.truncated)
            unread += registryOfSegment(prefix);
        unread.remove({});
        const Publisher::Identity identity{.recorder = QSysInfo::machineHostName(),
                                           .clusterId = m_keys.clusterId(),
                                           .lease = m_lease.id,
                                           .segmentBytes = m_requestBytes / 4};
        return m_session.history().store().run([=](HistoryStore &) {
            return std::make_shared<Publisher>(identity, segments, unread);
        }) | then(this, [this](const std::shared_ptr<Publisher> &publisher) {
                   m_publisher = publisher;
                   m_survey.setScopes(publisher->scopes());
                   deleteOutdatedTestMarks(m_session, m_keys);
                   m_nextCheck.setRemainingTime(1min);
                   m_wouldExpose.clear();
                   return shareFormerMarks() | andThen(this, [this] { return checkLogins(); });
               });
    };
    return m_keys.list() | then(this, [this, decode](const Result<SharedListing> &listed) {
               if (!listed)
                   return sharingDone(listed.error());
               QStringList keys;
               for (const auto all = listed->segmentKeys(); const QStringList &each : all)
                   keys += each;
               return m_keys.fetch(keys) | then(this, [=](const Result<QList<Entry>> &fetched) {
                          return decode(*listed, fetched);
                      });
           });
}

/// Those that 1.5.0 kept in its segments. An answer that somebody has shared since stays.
HistorySharer::Step HistorySharer::shareFormerMarks()
{
    const EpochMs now =
        QDateTime::currentMSecsSinceEpoch() + clockAheadOf(m_session.nodes(), m_clockAhead);
    QList<QFuture<Result<AnswerChange>>> changes;
    for (const SharedAnswers marks = m_publisher->formerMarks(now); const auto &each : marks) {
        const AnswerEdit adopt = [marks = each.second](SharedAnswer &answer) {
            answer.complete(marks);
            answer.accepted.value.keepLatest(SharedAnswer::maxDepartures);
            return QString();
        };
        if (editAnswer(each.first, {}, adopt)) // else it would stop the sharing for good
            changes += m_answers.change(each.first, adopt);
    }
    return whenAll(changes, this) | then(this, [](const QList<Result<AnswerChange>> &all) {
               const auto failed =
                   std::ranges::find_if(all, [](const auto &each) { return !each; });
               return failed == all.end() ? Result<void>() : failed->error();
           });
}

/// Once a minute: whether etcd was compacted, and whether somebody has changed the segments.
HistorySharer::Step HistorySharer::check()
{
    if (!m_nextCheck.hasExpired())
        return checkLogins();
    m_nextCheck.setRemainingTime(1min);
    m_wouldExpose.clear();
    deleteOutdatedTestMarks(m_session, m_keys);
    const auto compare = [this](const Result<SharedListing> &listed) {
        if (!listed)
            return sharingDone(listed.error());
        QStringList keys;
        for (const Entry &each : listed->segments) {
            if (const RegistryId registry = registryOfSegment(each.key);
                !registry.isNull() && !m_publisher->leavesAlone(registry))
                keys += each.modRevision == each.createRevision ? each.key : QString();
        }
        return keys == m_publisher->keys() ? checkLogins() : resume();
    };
    return m_keys.compaction() | then(this, [this, compare](const Result<qint64> &compaction) {
               m_compaction = compaction ? *compaction : m_compaction;
               return m_keys.list() | then(this, compare);
           });
}

HistorySharer::Step HistorySharer::checkLogins()
{
    for (const QList<RegistryId> all = m_session.registries().readable().keys();
         const RegistryId registry : all) {
        if (registry.api() != Api::V2 || m_wouldExpose.contains(registry))
            continue;
        return m_keys.wouldExpose(layoutOf(registry).prefix(m_session.connection().nameSpace))
               | then(this, [this, registry](const Result<bool> &wouldExpose) {
                     if (!wouldExpose)
                         return sharingDone(wouldExpose.error());
                     m_wouldExpose.insert(registry, *wouldExpose);
                     return checkLogins();
                 });
    }
    return publish();
}

HistorySharer::Step HistorySharer::measureClock()
{
    return m_session.registry().members()
           | then(this, [this, booted = bootedAt()](const Result<QList<Node>> &members) {
                 if (!members)
                     return sharingDone(members.error());
                 m_bootedAt = booted;
                 m_clockAhead = clockAheadOf(*members, 0);
                 m_nodesOutdated.setRemainingTime(30s);
                 return publish();
             });
}

HistorySharer::Step HistorySharer::publish()
{
    if (const QString problem = conflict(); !problem.isEmpty())
        return sharingDone(sharingProblem(problem));
    if (std::abs(bootedAt() - m_bootedAt) > inMs(2s))
        return measureClock();
    if (m_nodesOutdated.hasExpired())
        m_clockAhead = clockAheadOf(m_session.nodes(), m_clockAhead);
    const QList<RegistryId> exposed = m_wouldExpose.keys(true);
    const Publisher::Round round{.verdict = m_session.update(),
                                 .withheld = {exposed.begin(), exposed.end()},
                                 .compaction = m_compaction,
                                 .clockAhead = m_clockAhead,
                                 .isLast = m_isLast};
    const auto plan = [publisher = m_publisher, round,
                       checked = m_wouldExpose](Database &database, QList<HistorySource> sources) {
        sources.removeIf([&checked](const HistorySource &each) {
            return each.registry.api() == Api::V2 && !checked.contains(each.registry);
        });
        return publisher->next(database, sources, round);
    };
    const auto write = [this, exposed](const Result<Publisher::Plan> &planned) {
        if (!planned)
            return sharingDone(planned.error());
        if (planned->isOverBudget) {
            m_exhaustedAt = m_compaction;
            return acquire();
        }
        QStringList warnings = planned->warnings;
        for (const RegistryId registry : exposed)
            warnings += tr("%1 is not shared, because it needs a login in v2, and v3 needs none. "
                           "Enable authentication in v3.")
                            .arg(RegistryTitles().registry(registry));
        return m_keys.write(planned->write, m_lock, planned->anchor, m_requestBytes)
               | andThen(this, [this, warnings, hasMore = planned->hasMore] {
                     if (hasMore)
                         return publish();
                     setState(
                         State::Writing,
                         tr("Sharing the history in etcd, below %1.").arg(sharedHistoryPrefix));
                     setWarnings(warnings);
                     return sharingDone();
                 });
    };
    return m_session.history().read(plan) | then(this, write);
}

} // namespace EtcdRegistry
