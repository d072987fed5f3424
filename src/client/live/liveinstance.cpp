// SPDX-License-Identifier: MIT
#include "live/liveinstance.h"

#include "live/beattimes.h"
#include "live/changekinds.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

namespace {

/// A v3 deadline that moves by less may be the same one, rounded differently and told late.
constexpr auto moved = 1300ms;

/// TTLs that people usually choose.
constexpr std::chrono::seconds usualTtls[]{1s,   2s,  3s,   5s,   10s,  15s,   20s,   30s,   45s,
                                           1min, 90s, 2min, 3min, 5min, 10min, 15min, 20min, 30min,
                                           1h,   2h,  6h,   12h,  24h,  48h,   168h};

/// Works out the TTL of a v2 instance, of which a listing says only what is left. The TTL that is
/// known stays if it is no less than what is left, and not too long for a key that was written
/// after the last look. A write of another document may grant another TTL.
void deduceTtl(LiveInstance &live, Instance &instance, const Continuation &how)
{
    if (instance.api != Api::V2 || !instance.ttl || !instance.expires)
        return;
    const Instance *before = live.instance.get();
    const milliseconds seen = std::chrono::ceil<std::chrono::seconds>(*instance.ttl);
    const bool written = !before || instance.modRevision != before->modRevision;
    if (instance.ttlTold) {
        live.ttlAtLeast = seen;
        // An edit writes only the time that was left, so the known TTL is the better guess.
        if (before && before->ttl > seen && before->document != instance.document) {
            instance.ttl = before->ttl;
            instance.ttlTold = false;
        }
        return;
    }
    const auto own = *instance.expires + instance.cutShort;
    const bool bounded = before && written && how.looked > Instance::Clock::time_point();
    const auto most = bounded ? own - how.looked + 1s : Instance::Clock::duration::max();
    const bool agrees = before && before->ttl && before->document == instance.document
                        && seen <= *before->ttl && (!written || *before->ttl <= most);
    // With each beat the lower bound is less certain, as the owner may have lowered the TTL.
    const milliseconds sure = written ? live.ttlAtLeast * 9 / 10 : live.ttlAtLeast;
    live.ttlAtLeast = std::max<milliseconds>(seen, std::chrono::ceil<std::chrono::seconds>(sure));
    if (live.ttlAtLeast > most)
        live.ttlAtLeast = seen;
    if (agrees) {
        instance.ttl = before->ttl;
        instance.ttlTold = before->ttlTold;
    } else if (seen <= 0ms) { // still listed, although its time is up
        instance.ttl.reset();
    } else {
        instance.ttl = grantedTtl(instance, {}, bounded ? std::optional(how.looked) : std::nullopt);
    }
}

/// Keeps the known v3 deadline if the new one may be the same: etcd tells it in whole seconds,
/// rounded down, so that it would jitter. A put does not tell the deadline at all.
void keepDeadline(Instance &instance, const Instance &before)
{
    if (instance.api != Api::V3 || instance.lease == 0 || instance.lease != before.lease)
        return;
    if (!instance.expires) {
        instance.expires = before.expires;
        instance.ttl = before.ttl;
        instance.observed = before.observed;
        return;
    }
    // With a short TTL, a renewal can move the deadline by less than the rounding does.
    const bool mayBeRenewed = instance.ttl && *instance.ttl < 8s
                              && *instance.expires + 500ms >= before.observed + *instance.ttl;
    if (before.expires && !mayBeRenewed
        && std::chrono::abs(*instance.expires - *before.expires) < moved) {
        instance.expires =
            std::clamp(*before.expires, *instance.expires - 500ms, *instance.expires + 500ms);
    }
}

/// In v2 each beat is a write; in v3 it shows only as a deadline that has moved.
bool hasBeaten(const Instance &before, const Instance &now)
{
    if (now.api == Api::V2)
        return now.modRevision != before.modRevision;
    return before.expires && now.expires && now.lease == before.lease
           && *now.expires - *before.expires >= moved;
}

void countBeat(LiveInstance &live, const Instance &before, Instance::Clock::time_point wellSince)
{
    const Instance &now = *live.instance;
    if (!hasBeaten(before, now) || !before.expires || !now.expires)
        return;
    // Around an outage beats come when the cluster lets them, and a new leader moves all deadlines.
    if (const auto last = lastBeat(before); last && *last < wellSince)
        return;
    // Between two v3 readings that are far apart, there may have been any number of renewals.
    if (now.api == Api::V3
        && now.observed - before.observed
               > std::max<milliseconds>(3500ms, now.ttl.value_or(0ms) / 10)) {
        if (live.beats < 2) {
            live.beats = 0;
            live.cadence = 0ms;
        }
        return;
    }
    ++live.beats;
    // A beat moves the deadline by the time since the last beat, whatever the TTL is.
    const auto gap = duration_cast<milliseconds>(*now.expires + now.cutShort - *before.expires
                                                 - before.cutShort);
    if (gap < 100ms) // the clocks of nodes differ
        return;
    // An early write may be a change and no beat, so it hardly shortens the cadence. After a much
    // longer gap some beats were missed, or the instance was looked at too seldom.
    const bool firstWasStall = now.api == Api::V3 && live.beats == 2 && gap * 8 < live.cadence * 5;
    if (live.cadence == 0ms || firstWasStall)
        live.cadence = gap;
    else if (gap < live.cadence)
        live.cadence = (7 * live.cadence + gap) / 8;
    else
        live.cadence = gap * 5 < live.cadence * 8 ? gap : (live.cadence + gap) / 2;
}

} // namespace

std::optional<milliseconds> grantedTtl(const Instance &instance, milliseconds atLeast,
                                       std::optional<Instance::Clock::time_point> writtenAfter)
{
    if (!instance.ttl || instance.api == Api::V3 || instance.ttlTold)
        return instance.ttl;
    const milliseconds left =
        std::max<milliseconds>(std::chrono::ceil<std::chrono::seconds>(*instance.ttl), 1s);
    if (left <= atLeast)
        return atLeast;
    const auto usual = std::ranges::lower_bound(usualTtls, left);
    const bool fits = usual != std::end(usualTtls)
                      && (!writtenAfter || !instance.expires
                          || *writtenAfter + *usual <= *instance.expires + instance.cutShort + 1s);
    return fits ? *usual : left;
}

LiveInstance continued(const LiveInstance &before, Instance instance,
                       Instance::Clock::time_point now, bool older, const Continuation &how)
{
    LiveInstance live = before;
    deduceTtl(live, instance, how);
    if (before.instance)
        keepDeadline(instance, *before.instance);
    const bool same = before.instance && before.instance->document == instance.document;
    if (!before.instance) {
        live.firstSeen = now;
        live.older = older;
    }
    if (!before.instance || before.instance->lease != instance.lease)
        live.isUnchecked = instance.lease != 0 && !instance.expires;
    if (!same && !older)
        live.changed = now;
    live.instance = std::make_shared<const Instance>(std::move(instance));
    if (before.instance)
        countBeat(live, *before.instance, how.wellSince);
    return live;
}

int newsIn(const QList<Change> &changes)
{
    return int(
        std::ranges::count_if(changes, [](const Change &change) { return isNews(change.kind); }));
}

} // namespace EtcdRegistry
