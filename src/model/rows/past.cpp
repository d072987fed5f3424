// SPDX-License-Identifier: MIT
#include "model/rows/past.h"

#include "base/keyvalues.h"
#include "etcd/leaseid.h"
#include "layout/allowlist.h"
#include "layout/usability.h"

#include <QCryptographicHash>

namespace EtcdRegistry {

Stamp Stamp::of(qint64 revision, const TimeBounds &when)
{
    const auto msOf = [](const QDateTime &time) {
        return time.isValid() ? time.toMSecsSinceEpoch() : 0;
    };
    return {revision, msOf(when.earliest), msOf(when.latest)};
}

TimeBounds Stamp::bounds() const
{
    return {storedTime(earliest), storedTime(latest)};
}

static bool canExpire(const PackedInstance &instance)
{
    return instance.hasTtl || instance.api == Api::V2; // its TTL is not stored
}

Exit exitOf(Change::Kind kind, const PackedInstance &instance)
{
    if (isExpectedToEnd(instance))
        return Exit::Clean;
    if (instance.failure != FailureReason::None)
        return Exit::Failed;
    if (kind == Change::Kind::Expired)
        return Exit::Expired;
    return kind == Change::Kind::Gone && canExpire(instance) ? Exit::Unknown : Exit::Clean;
}

Lifetime Lifetime::endedBy(Change::Kind kind, const PackedInstancePtr &last, Stamp began,
                           const Stamp &ended)
{
    if (last->api == Api::V3) // in v2 each heartbeat may create the key again
        began.revision = last->createRevision;
    return {.instance = last,
            .began = began,
            .ended = ended,
            .exit = exitOf(kind, *last),
            .isDeletedAfterDrain = isExpectedToEnd(*last)
                                   && (kind == Change::Kind::Left
                                       || (kind == Change::Kind::Gone && !canExpire(*last)))};
}

Exit Lifetime::keyExit() const
{
    return exit == Exit::Clean && !isDeletedAfterDrain && isExpectedToEnd(*instance) ? Exit::Unknown
                                                                                     : exit;
}

OwnExit OwnExit::of(const Instance &deleted, EpochMs time)
{
    return {.lease = deleted.lease,
            .time = time,
            .deletion = Deletion{deleted.api, deleted.createRevision}};
}

bool KeyClaim::covers(qint64 keyLease, qint64 keyCreateRevision) const
{
    if (lease == 0 || keyLease == 0)
        return lease == keyLease && createRevision != 0 && createRevision == keyCreateRevision;
    return keyLease == lease
           || (isSuccessor(keyLease, lease) && markOf(keyLease).mode == markOf(lease).mode);
}

static QString fingerprintOf(const QString &key, qint64 lease)
{
    const QByteArray identity = key.toUtf8() + ' ' + QByteArray::number(lease);
    return QString::fromLatin1(
        QCryptographicHash::hash(identity, QCryptographicHash::Sha1).first(6).toHex());
}

QString Lifetime::fingerprint() const
{
    return fingerprintOf(publicKey(instance->key(), instance->api, instance->createRevision),
                         instance->lease);
}

AcceptedDeparture AcceptedDeparture::of(const Lifetime &departure)
{
    constexpr EpochMs margin = 10'000; // by which the times of two observers can differ
    const PackedInstance &instance = *departure.instance;
    return {.fingerprint = departure.fingerprint(),
            .createRevision = instance.api == Api::V3 ? instance.createRevision : 0,
            .revision = std::max(departure.ended.revision, instance.modRevision + 1),
            .time = departure.ended.latest == 0 ? 0 : departure.ended.latest + margin};
}

bool AcceptedDeparture::operator<(const AcceptedDeparture &other) const
{
    return std::tie(fingerprint, createRevision, revision, time, isApproximate)
           < std::tie(other.fingerprint, other.createRevision, other.revision, other.time,
                      other.isApproximate);
}

static auto withFingerprint(auto &sorted, const QString &fingerprint)
{
    return std::equal_range(
        sorted.begin(), sorted.end(), AcceptedDeparture{fingerprint},
        [](const auto &a, const auto &b) { return a.fingerprint < b.fingerprint; });
}

bool AcceptedDepartures::covers(const Lifetime &departure) const
{
    const PackedInstance &instance = *departure.instance;
    const auto fits = [&](const AcceptedDeparture &each) {
        return (each.createRevision == 0 || each.createRevision == instance.createRevision)
               && instance.modRevision < each.revision
               && (each.isApproximate || departure.lastSeen < each.revision)
               && (each.time == 0 || departure.ended.earliest <= each.time);
    };
    const auto hasFitting = [&](const QString &fingerprint) {
        const auto [first, last] = withFingerprint(m_sorted, fingerprint);
        return std::any_of(first, last, fits);
    };
    // Up to 1.5.0, stored fingerprints were of the whole key.
    return !isEmpty()
           && (hasFitting(departure.fingerprint())
               || hasFitting(fingerprintOf(instance.key(), instance.lease)));
}

/// Whether `wider` covers every departure that `narrower` does.
static bool includes(const AcceptedDeparture &wider, const AcceptedDeparture &narrower)
{
    return wider.createRevision == narrower.createRevision && wider.revision >= narrower.revision
           && wider.isApproximate == narrower.isApproximate
           && (wider.time == 0 || (narrower.time != 0 && wider.time >= narrower.time));
}

void AcceptedDepartures::add(const AcceptedDeparture &accepted)
{
    const auto [first, last] = withFingerprint(m_sorted, accepted.fingerprint);
    if (std::any_of(first, last, [&](const auto &each) { return includes(each, accepted); }))
        return;
    const auto kept =
        std::remove_if(first, last, [&](const auto &each) { return includes(accepted, each); });
    m_sorted.remove(kept - m_sorted.begin(), last - kept);
    m_sorted.insert(std::ranges::upper_bound(std::as_const(m_sorted), accepted, std::less()),
                    accepted);
}

void AcceptedDepartures::keepLatest(qsizetype count)
{
    if (m_sorted.size() <= count)
        return;
    std::ranges::sort(m_sorted, std::greater(), &AcceptedDeparture::revision);
    m_sorted.resize(count);
    std::ranges::sort(m_sorted, std::less());
}

void AcceptedDepartures::shiftTimes(qint64 ms)
{
    for (AcceptedDeparture &each : m_sorted)
        each.time = each.time == 0 ? 0 : std::max<EpochMs>(each.time + ms, 1);
}

/// The latest revision at which its key is known to have existed; negative: before a restore.
static qint64 lastKnownRevision(const Lifetime &life)
{
    const PackedInstance &key = *life.instance;
    if (life.began.revision < 0)
        return life.began.revision;
    return key.api == Api::V3
               ? key.modRevision
               : std::min(std::max({life.began.revision, key.modRevision, key.createRevision}),
                          life.ended.revision - 1);
}

/// In v2 the key may have changed hands since `known` last saw it.
static qint64 finalCreateRevision(const Lifetime &known, const Lifetime &added)
{
    const bool knowsMore = !known.ended.isExact() && added.ended.isExact()
                           && added.began.revision <= lastKnownRevision(known);
    return (knowsMore ? added : known).createRevision();
}

/// Listings of v2 take several lives of a key for one. That then stands for the last of them.
static void beginAfter(Lifetime &life, const Lifetime &other)
{
    if (const qint64 end = other.ended.revision; life.instance->api == Api::V2
                                                 && life.began.revision < end
                                                 && end <= lastKnownRevision(life))
        life.began = {end, other.ended.earliest, life.ended.latest};
}

void ServicePast::merge(const ServicePast &other)
{
    QMultiHash<QString, qsizetype> byKey;
    for (qsizetype i = 0; i < departures.size(); ++i)
        byKey.insert(departures.at(i).instance->key(), i);
    for (const Lifetime &added : other.departures) {
        const auto [first, last] = std::as_const(byKey).equal_range(added.instance->key());
        const auto same = std::find_if(first, last, [&](qsizetype i) {
            const Lifetime &known = departures.at(i);
            return lastKnownRevision(known) < added.ended.revision
                   && lastKnownRevision(added) < known.ended.revision
                   && (known.instance->api == Api::V2
                       || known.instance->createRevision == added.instance->createRevision);
        });
        if (same == last) {
            departures.append(added);
            for (auto each = first; each != last; ++each) {
                beginAfter(departures[*each], added);
                beginAfter(departures.last(), departures.at(*each));
            }
            continue;
        }
        Lifetime &known = departures[*same];
        const qint64 created = finalCreateRevision(known, added);
        if (known.instance->isStripped && !added.instance->isStripped)
            known.instance = added.instance;
        known.recreatedAt = created == known.instance->createRevision ? 0 : created;
        if (!known.began.isExact() && added.began.latest != 0)
            known.began = added.began;
        const bool hasFailed = known.exit == Exit::Failed || added.exit == Exit::Failed;
        if (hasFailed) // a listing or a replay may have missed the report
            known.exit = Exit::Failed;
        if (added.isShared && known.wasObservedHere())
            continue;
        if (known.ended.isExact() ? known.isShared && added.wasObservedHere()
                                  : added.ended.isExact()) {
            known.ended = added.ended;
            known.exit = hasFailed ? Exit::Failed : added.exit;
            known.isShared = added.isShared;
        }
        if (added.lastSeen == 0) {
            known.ended.revision = added.ended.revision;
            known.lastSeen = 0;
        }
        known.checkpoint = std::max(known.checkpoint, added.checkpoint);
    }
    for (const auto &[key, start] : keyValues(other.starts)) {
        if (Stamp &known = starts[key];
            known.revision < start.revision
            || (known.revision == start.revision && !known.isExact() && start.isExact()))
            known = start;
    }
    if (other.lastChange.revision > lastChange.revision)
        lastChange = other.lastChange;
    ttl = std::max(ttl, other.ttl);
}

} // namespace EtcdRegistry
