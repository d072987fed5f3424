// SPDX-License-Identifier: MIT
#include "holding/heartbeat.h"

#include "base/continuation.h"
#include "base/log.h"
#include "base/ready.h"
#include "holding/lastlease.h"

#include <QPointer>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto pauseAfterDenial = 20s; ///< permissions change

Heartbeat::Heartbeat(Store &store, std::chrono::milliseconds ttl,
                     std::chrono::milliseconds interval, Service::WhenTaken whenTaken,
                     const LeaseMark &mark, QObject *parent)
    : QObject(parent)
    , m_store(store)
    , m_interval(interval)
    , m_whenTaken(whenTaken)
    , m_lease(store, ttl, mark)
{}

QFuture<Result<void>> Heartbeat::hold(const QString &key, const Kept &own, WhenThere whenThere)
{
    m_lease.follow(own.lease);
    m_keys.insert(key, own);
    m_keyList.clear();
    m_changed.insert(key);
    return write(key, whenThere);
}

void Heartbeat::holdMissing(const QString &key, const Kept &own)
{
    m_keys.insert(key, own);
    m_keyList.clear();
    m_missing.insert(key);
}

bool Heartbeat::change(const QString &key, const QByteArray &value)
{
    m_keys[key].value = value;
    m_changed.insert(key);
    m_changedInBeat.insert(key);
    return !m_paused && !m_writes.isUnderWay(key);
}

QFuture<Result<Swapped>> Heartbeat::swap(Swap swap)
{
    const QString key = swap.seen.key;
    if (swap.seen.modRevision == 0) // the lease may have changed since the key was deleted
        swap.seen.lease = lease().id;
    // Beats go on meanwhile, and must accept the key as it is both before and after the swap.
    m_changedInBeat.insert(key);
    if (swap.value)
        m_keys[key].sent = *swap.value;
    else
        withhold(key);
    const auto keep = [=, this, self = QPointer(this)](const Result<Swapped> &swapped) {
        if (!self || !m_keys.contains(key))
            return swapped;
        const bool isDone = swapped && swapped->outcome == Swapped::Outcome::Done;
        if (isDone && swap.value) {
            Kept &kept = m_keys[key];
            if (m_writes.isUnderWay(key) || kept.sent != *swap.value) // it wrote the old value
                m_changed.insert(key);
            kept.value = kept.confirmed = *swap.value;
            m_changedInBeat.insert(key);
            m_withheld.remove(key);
            m_drained.remove(key);
        } else if (!isDone && !swap.value) {
            m_withheld.remove(key);
        }
        return swapped;
    };
    return m_store.swap(swap) | then(&m_store, keep);
}

/// again: whether to try once more, with a new lease, if the current one turns out to have gone.
QFuture<Result<void>> Heartbeat::write(const QString &key, WhenThere whenThere, bool again)
{
    const auto send = [=, this, self = QPointer(this)](const Result<void> &granted) {
        // Nothing is sent for a key that was released meanwhile.
        if (!granted || !self || !m_keys.contains(key))
            return ready(granted);
        if (isWithheld(key)) {
            m_changed.remove(key);
            m_missing.remove(key);
            return ready(granted);
        }
        const Kept sent = m_keys.value(key);
        m_keys[key].sent = sent.value;
        const qint64 id = m_writes.nextId();
        const QFuture<Result<void>> written =
            m_store.put(key, sent, lease(), whenThere)
            | then(&m_store, [=, this, since = Clock::now(),
                              lease = lease()](const Result<Written> &put) {
                  if (!self) {
                      return ready(put ? Result<void>() : put.error());
                  }
                  m_writes.ended(
                      key, id, put ? put->applied == Applied::MaybeAgain : put.error().retryable());
                  const Result<void> result = wrote(key, sent, lease, put, since);
                  const bool leaseGone = !put && put.error().code == Error::Code::NotFound;
                  if (!self || !leaseGone || !again)
                      return ready(result);
                  if (m_lease.isGranted() && m_lease.current() == lease) {
                      m_lease.lost();
                      // The next beat will find the new lease alive, and has to put
                      // the other keys there.
                      const QStringList all = keys();
                      m_changed.unite(QSet(all.begin(), all.end()));
                  }
                  return write(key, whenThere, false);
              });
        m_writes.began(key, id, QFuture<void>(written));
        return written;
    };
    // At once where possible: callers rely on m_writes knowing of the write when this returns.
    return m_lease.isGranted() ? send({}) : m_lease.ensure() | then(&m_store, send);
}

static Error takenBy(const Entry &entry)
{
    return {.code = Error::Code::Taken, .detail = QString::fromUtf8(entry.value.left(1000))};
}

Result<void> Heartbeat::wrote(const QString &key, const Kept &sent, const Lease &lease,
                              const Result<Written> &put, Clock::time_point since)
{
    const auto result = !put           ? Result<void>(put.error())
                        : put->refused ? Result<void>(takenBy(*put->found))
                                       : Result<void>();
    if (result && m_lease.current().id == 0)
        m_lease.renewed(std::max(since, put->sent));
    m_wasThere = result && put->wasThere;
    const auto kept = m_keys.find(key);
    if (put && put->refused && kept != m_keys.end()) { // each beat tries again
        kept->revision = 0;
        m_changed.remove(key);
        m_missing.insert(key);
    } else if (result && kept != m_keys.end()) {
        kept->revision = put->revision;
        kept->lease = lease.id;
        kept->createRevision = put->createRevision;
        kept->confirmed = sent.value;
        m_missing.remove(key);
        if (kept->value == sent.value && m_lease.isGranted() && m_lease.current() == lease) {
            m_changed.remove(key);
            if (m_changed.isEmpty())
                m_changed.clear(); // frees its memory: 5,000 heartbeats have such a set each
        }
    }
    // Last, as a receiver may delete this heartbeat.
    if (put && (put->found || put->displaced))
        Q_EMIT found(key, *put);
    return result;
}

QStringList Heartbeat::keys() const
{
    if (m_keyList.isEmpty())
        m_keyList = m_keys.keys();
    return m_keyList;
}

bool Heartbeat::isDrained(const QString &key) const
{
    return m_drained.value(key, -1) == lease().id && m_lease.isGranted();
}

void Heartbeat::release(const QString &key)
{
    m_hasLeftDrained |= isDrained(key);
    m_drained.remove(key);
    m_keys.remove(key);
    m_keyList.clear();
    m_writes.forget(key);
    m_withheld.remove(key);
    m_changed.remove(key);
    m_missing.remove(key);
}

bool Heartbeat::moveOn()
{
    if (formerLease())
        return false;
    m_lease.moveOn();
    m_hasLeftDrained = false;
    const QStringList all = keys();
    m_changed.unite(QSet(all.begin(), all.end()));
    return true;
}

void Heartbeat::beat()
{
    if (m_beating || m_keys.isEmpty())
        return;
    m_beating = true;
    // v2 keys that may have expired and are to be put again in any case are put at once: with a
    // refresh first, 1,000 of them would take twice as long to be back after the cluster had lost
    // its majority.
    if (m_lease.isV2() && Clock::now() > expires() && m_whenTaken == Service::WhenTaken::Rejoin
        && !m_paused)
        return putExpired();
    m_changedInBeat = m_changed;
    if (!hasLease())
        return putAgain(m_missing.values());
    // Some keys are on the former lease as long as they can't be written, for want of room, say.
    if (const auto former = formerLease(); former && !m_changed.isEmpty() && *former != lease())
        m_store.keepAlive(*former, {}, [](const auto &) {});
    m_store.keepAlive(lease(), m_keys,
                      [self = QPointer(this), sent = Clock::now()](const auto &renewal) {
                          if (self)
                              self->beaten(sent, renewal);
                      });
}

/// Only the write shows whether the key had gone: without a leader nothing expires.
void Heartbeat::putExpired()
{
    const QString key = m_keys.firstKey();
    m_keys.first().revision = 0;
    write(key) | then(&m_store, [self = QPointer(this), key](const Result<void> &put) {
        if (!self)
            return;
        if (!put && put.error().code == Error::Code::Taken) // reported by found()
            return self->end({});
        if (!put)
            return self->end(put.error(), {key});
        if (self->m_wasThere) {
            Q_EMIT self->gotThrough();
        } else {
            Q_EMIT self->keysGone({key}, Registration::Cause::Expired);
            if (self)
                Q_EMIT self->rejoined({key});
        }
        if (self)
            self->end({});
    });
}

void Heartbeat::beaten(Clock::time_point sent, const Result<Renewal> &renewal)
{
    using Cause = Registration::Cause;
    const bool expired = Clock::now() > expires();
    if (!renewal) {
        if (renewal.error().code != Error::Code::NotFound)
            return end(renewal.error());
        m_lease.lost();
        return gone(keys(), expired ? Cause::Expired : Cause::LeaseGone);
    }
    const bool isOurChange = // the beat found a key whose value we were changing
        !renewal->lost.isEmpty() && m_changedInBeat.contains(renewal->lost.first());
    if (isOurChange && m_changed.isEmpty() && !m_paused && !isEmpty()) {
        m_beating = false; // no write follows that would renew the key
        return beat();
    }
    if (!renewal->lost.isEmpty() && !isOurChange && m_withheld.isEmpty()) { // v2
        return gone(renewal->lost, renewal->directoryGone ? Cause::DirectoryGone
                                   : expired              ? Cause::Expired
                                                          : Cause::KeyGone);
    }
    if (!isOurChange && !renewal->needsNewLease)
        m_lease.renewed(std::max(sent, renewal->sent));
    if (renewal->revision > 0 && m_keys.size() == 1) {
        m_keys.first().revision = renewal->revision;
        if (renewal->hadOtherIndex)
            m_keys.first().renewedByOther = sent;
    }
    const QPointer self(this);
    Q_EMIT gotThrough();
    if (!self)
        return;
    m_changedInBeat.unite(m_changed); // a key that is just being joined has not been taken
    const bool mayLook = lease().id != 0 && m_noLook.hasExpired();
    const bool looksForDrains = m_acceptsDrains && mayLook && !renewal->needsNewLease;
    const bool shouldMove = renewal->needsNewLease || m_hasLeftDrained
                            || (lease().term > 0 && renewal->term > lease().term);
    if (shouldMove && !m_paused && !looksForDrains)
        moveOn();
    if (!mayLook)
        return putAgain({});
    // The renewal says whether the lease lives, not whether somebody deleted a key.
    m_store.lost(lease(), keys()) | then(&m_store, [=](const Result<QStringList> &lost) {
        if (!self)
            return;
        if (lost)
            self->m_drained.removeIf([&](auto each) { return !lost->contains(each.key()); });
        QStringList taken = lost ? *lost : QStringList();
        taken.removeIf([&](const QString &key) {
            return self->m_changedInBeat.contains(key) || self->isWithheld(key);
        });
        if (!lost) {
            qCInfo(logRegistry) << "could not check the keys:" << lost.error().detail;
            if (lost.error().code == Error::Code::PermissionDenied)
                self->m_noLook.setRemainingTime(pauseAfterDenial);
        }
        if (lost && looksForDrains)
            self->findDrained(taken, shouldMove);
        else
            self->gone(taken, Cause::KeyGone);
    });
}

/// A key that is not on our lease was either deleted, which is a drain, or overwritten.
void Heartbeat::findDrained(const QStringList &taken, bool shouldMove)
{
    using Found = Result<std::optional<Entry>>;
    const auto conclude = [=, this, self = QPointer(this),
                           id = lease().id](const QList<Found> &all) {
        if (!self)
            return;
        QStringList others;
        for (qsizetype i = 0; i < all.size(); ++i) {
            const QString &key = taken.at(i);
            if (m_missing.contains(key) || (all.at(i) && *all.at(i)))
                others += key;
            else if (!all.at(i))
                return end({}); // the next beat looks again
            else if (m_keys.contains(key))
                acceptDrain(key, id);
        }
        const bool hasDrained = std::ranges::count(std::as_const(m_drained), lease().id) > 0;
        if (shouldMove && !m_paused && !hasDrained)
            moveOn();
        gone(others, Registration::Cause::KeyGone);
    };
    QList<QFuture<Found>> reads;
    for (const QString &key : taken)
        reads += m_store.find(key);
    if (reads.isEmpty())
        return conclude({});
    whenAll(reads, &m_store) | then(&m_store, conclude);
}

/// A key that another process had taken ends with that process, which is no drain. The search for
/// that runs beside the beats, so that it cannot delay them.
void Heartbeat::acceptDrain(const QString &key, qint64 ownLease)
{
    m_drained.insert(key, ownLease);
    const Kept written = m_keys.value(key);
    const auto wasDrained = [=, this](qint64 last) {
        const bool isOurs = last == ownLease || last == written.lease;
        if (isOurs || !isJoinLease(last))
            return ready(isOurs);
        // A join that leaves revokes its lease.
        return m_store.timeToLive(last) | then(this, [](const Result<LeaseTime> &time) {
                   return time || time.error().code != Error::Code::NotFound;
               });
    };
    lastLeaseOf(m_store, key, written, this) | then(this, wasDrained)
        | then(this, [this, key](bool isDrain) {
              if (!isDrain && isDrained(key))
                  putBack(key);
          });
}

/// Between two beats. If the write fails, the next beat repeats it.
void Heartbeat::putBack(const QString &key)
{
    m_drained.remove(key);
    m_keys[key].revision = 0;
    m_missing.insert(key);
    if (m_paused)
        return;
    write(key) | then(this, [this, key](const Result<void> &put) {
        if (put)
            Q_EMIT rejoined({key});
    });
    Q_EMIT keysGone({key}, Registration::Cause::KeyGone);
}

void Heartbeat::gone(const QStringList &keys, Registration::Cause cause)
{
    QStringList news;
    for (const QString &key : keys) {
        const auto kept = m_keys.find(key);
        if (kept == m_keys.end())
            continue;
        kept->revision = 0;
        if (!m_paused && !m_missing.contains(key))
            news.append(key);
    }
    if (!news.isEmpty()) {
        m_missing.unite(QSet(news.begin(), news.end()));
        const QPointer self(this);
        Q_EMIT keysGone(news, cause);
        if (!self)
            return;
    }
    putAgain(keys);
}

void Heartbeat::putAgain(const QStringList &gone)
{
    if (gone.isEmpty() && m_changed.isEmpty() && m_missing.isEmpty()) // as after nearly every beat
        return end({});
    QSet<QString> again = m_changed;
    again.removeIf([this](const QString &key) { return m_writes.isUnderWay(key); });
    again.unite(QSet(gone.begin(), gone.end()));
    again.unite(m_missing);
    // Who may not see whether a missing key is taken puts it all the same. What is there while a
    // value changes may be an older one of ours.
    const bool lets = m_whenTaken == Service::WhenTaken::LetGo && m_noLook.hasExpired();
    QStringList keys;
    QList<QFuture<Result<void>>> puts;
    for (const QString &key : std::as_const(again)) {
        if (m_keys.contains(key) && !m_paused) {
            keys.append(key);
            puts.append(
                write(key, lets && isMissing(key) ? WhenThere::Refuse : WhenThere::Replace));
        }
    }
    if (puts.isEmpty())
        return end({});
    qCInfo(logRegistry) << "putting" << puts.size() << "keys again";
    whenAll(puts, &m_store)
        | then(&m_store, [self = QPointer(this), keys, gone](const QList<Result<void>> &done) {
              if (!self)
                  return;
              std::optional<Error> error;
              QStringList failed, taken;
              for (qsizetype i = 0; i < done.size(); ++i) {
                  const Result<void> &result = done[i];
                  if (result)
                      continue;
                  const bool isTaken = result.error().code == Error::Code::Taken;
                  (isTaken ? taken : failed).append(keys[i]);
                  if (!isTaken)
                      error = result.error();
              }
              QStringList back = gone;
              back.removeIf(
                  [&](const QString &key) { return failed.contains(key) || taken.contains(key); });
              if (!back.isEmpty())
                  Q_EMIT self->rejoined(back);
              if (self && error && error->code == Error::Code::PermissionDenied)
                  self->m_noLook.setRemainingTime(pauseAfterDenial);
              if (self && !taken.isEmpty())
                  Q_EMIT self->keysGone(taken, Registration::Cause::KeyGone);
              if (self)
                  self->end(error, failed);
          });
}

void Heartbeat::end(const std::optional<Error> &error, const QStringList &keys)
{
    m_beating = false;
    m_ended = Clock::now();
    if (!error && m_changed.isEmpty()) // all keys are on the current lease
        m_lease.revokeFormer();
    Q_EMIT ended(error, keys);
}

} // namespace EtcdRegistry
