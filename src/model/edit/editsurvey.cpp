// SPDX-License-Identifier: MIT
#include "model/edit/editsurvey.h"

#include "etcd/leaseid.h"
#include "etcd/leaserenewal.h"
#include "layout/layouts.h"
#include "live/beattimes.h"
#include "live/liveinstance.h"
#include "model/rows/serviceid.h"

#include <QCryptographicHash>

#include <algorithm>

namespace EtcdRegistry {

static QString entryDigest(const Entry &entry)
{
    const QByteArray all =
        QByteArray::number(entry.modRevision) + ' ' + entry.key.toUtf8() + ' ' + entry.value;
    return QString::fromLatin1(
        QCryptographicHash::hash(all, QCryptographicHash::Sha1).first(6).toBase64());
}

InstanceId serviceKeysOf(const Instance &instance)
{
    const QString prefix = layoutOf(instance.registry).prefix(instance.nameSpace, instance.service);
    return {instance.registry, !prefix.isEmpty() && instance.key.startsWith(prefix)
                                   ? prefix
                                   : instance.key.first(instance.key.lastIndexOf(u'/') + 1)};
}

qint64 pastRevisionOf(const Edit &edit)
{
    return std::max({edit.revision, edit.instance.modRevision, edit.instance.createRevision});
}

static bool isOwnerLate(Instance instance, const LeaseTime &time)
{
    instance.ttl = time.granted;
    instance.expires = time.observed + time.left + leaseTimeResolution;
    return beatDue(LiveInstance{.instance = std::make_shared<const Instance>(instance)})
           < time.observed;
}

void markLease(Edit &edit, const LeaseTime &time)
{
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(
        time.observed + time.left + leaseTimeResolution - BootClock::now());
    edit.expires = QDateTime::currentDateTimeUtc().addMSecs(left.count());
    edit.term = time.term;
}

void EditSurvey::markOrigin(Edit &edit) const
{
    constexpr qsizetype maxDigests = 100; // each drained instance stores them
    const Listing listing = listings.value(serviceKeysOf(edit.instance));
    edit.revision = listing.revision;
    if (listing.entries.size() <= maxDigests)
        std::ranges::transform(listing.entries, std::back_inserter(edit.digests), entryDigest);
}

EditSurvey::Origin EditSurvey::originOf(const Edit &edit) const
{
    const Instance &stored = edit.instance;
    const Listing listing = listings.value(serviceKeysOf(stored));
    const qint64 revision = pastRevisionOf(edit);
    const auto written = entries.constFind({stored.registry, edit.key});
    const bool lacksWrite = edit.state == Edit::State::Done && written != entries.cend()
                            && written->modRevision <= revision && written->value != edit.after;
    if (lacksWrite || (listing.revision > 0 && listing.revision < revision))
        return Origin::OtherCluster;
    if (const auto past = pastKeys.constFind(edit.id); past != pastKeys.cend() && *past) {
        const Entry entry = past->value().entries.value(0);
        const bool isSame = entry.createRevision == stored.createRevision
                            && (stored.modRevision == 0 || entry.value == stored.document);
        return isSame ? Origin::ThisCluster : Origin::OtherCluster;
    }
    // The past is compacted, or this is v2. A key that is older than the edit must be a known one.
    Origin origin = leases.contains(stored.lease) ? Origin::ThisCluster : Origin::Unknown;
    for (const Entry &entry : edit.digests.isEmpty() ? QList<Entry>() : listing.entries) {
        if (entry.modRevision > edit.revision) // that of the digests; a retry can be later
            continue;
        if (!edit.digests.contains(entryDigest(entry)))
            return Origin::OtherCluster;
        origin = Origin::ThisCluster;
    }
    return origin;
}

EditSurvey::Owner EditSurvey::ownerOf(const Edit &edit, const QDateTime &requested) const
{
    if (edit.instance.lease == 0 || !markOf(edit.instance.lease).isRenewed())
        return Owner::Renewing;
    const auto time = leases.constFind(edit.instance.lease);
    if (time == leases.cend())
        return Owner::Awaited;
    if (isOwnerLate(edit.instance, *time))
        return Owner::Late;
    if (!edit.expires.isValid())
        return Owner::Awaited;
    // The stored deadline is in wall-clock time, so both readings are counted from `began`.
    const LeaseTime marked{.left = std::chrono::milliseconds(began.msecsTo(edit.expires))
                                   - leaseTimeResolution,
                           .granted = time->granted,
                           .term = edit.term};
    const LeaseTime current{.left = time->left, .granted = time->granted, .term = time->term};
    const bool isSinceRequest =
        began.addMSecs(time->left.count()) > requested.addMSecs(time->granted.count());
    return isSinceRequest && renewalBetween(marked, current) == LeaseRenewal::Seen ? Owner::Renewing
                                                                                   : Owner::Awaited;
}

bool EditSurvey::isSuperseded(const Edit &edit) const
{
    const Instance &deleted = edit.instance;
    return edit.deletesInstance() && !deleted.host.isEmpty()
           && std::ranges::any_of(byHost.values(deleted.host), [&](const InstanceId &id) {
                  const Instance other = instances.value(id);
                  const auto restoredIt = [&other](const Edit &each) {
                      return !each.before && each.key == other.key
                             && each.instance.lease == other.lease;
                  };
                  return ServiceId::of(other) == ServiceId::of(deleted)
                         && other.createRevision > pastRevisionOf(edit)
                         && std::ranges::none_of(edits, restoredIt);
              });
}

bool EditSurvey::isLeftBehind(const Edit &edit) const
{
    const auto sibling = entries.constFind({edit.instance.registry, edit.key});
    return edit.isDrain && edit.key != edit.instance.key && !instances.contains(edit.instance.id())
           && sibling != entries.cend() && sibling->value == edit.after;
}

} // namespace EtcdRegistry
