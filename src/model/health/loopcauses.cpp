// SPDX-License-Identifier: MIT
#include "model/health/loopcauses.h"

#include "layout/semantics.h"

#include <map>

namespace EtcdRegistry {

Cause restartCause(const Processes &processes, int restarts)
{
    Cause cause{.kind = Cause::Kind::Restarts, .count = restarts};
    QSet<QString> versions;
    for (const Process &each : processes) {
        if (each.isLooping) {
            cause.members.append(each);
            versions.insert(versionOf(*each.instance));
        }
    }
    if (versions.size() == 1)
        cause.where = *versions.cbegin();
    return cause;
}

QList<Cause> mergeLoops(const QList<Cause> &loops)
{
    struct Loop
    {
        const Cause *cause = nullptr;
        EpochMs lastEnd = 0;
        int dropouts = 0;
    };
    QList<Cause> merged;
    std::map<QString, std::vector<Loop>> byHost;
    for (const Cause &cause : loops) {
        Loop loop{&cause};
        QSet<QString> hosts;
        QHash<size_t, int> ends;
        for (const Lifetime &each : cause.members) {
            hosts.insert(each.instance->hostname());
            loop.lastEnd = std::max(loop.lastEnd, each.ended.latest);
            if (each.hasFailed())
                loop.dropouts = std::max(loop.dropouts, ++ends[addressHash(*each.instance)]);
        }
        if (cause.isConfirmed && loop.dropouts > 1 && hosts.size() == 1
            && !hosts.contains(QString()))
            byHost[*hosts.cbegin()].push_back(loop);
        else
            merged += cause;
    }
    for (const auto &[host, own] : byHost) {
        const Loop latest = std::ranges::max(own, {}, &Loop::lastEnd);
        const auto isTogether = [&](const Loop &each) {
            return latest.lastEnd - each.lastEnd
                       <= inMs(HealthRules::together + HealthRules::assumedTtl)
                   && std::abs(latest.dropouts - each.dropouts) <= 1;
        };
        const bool isShared =
            std::ranges::count_if(own, isTogether) >= HealthRules::minCauseServices;
        Cause shared{.kind = Cause::Kind::Host, .where = host, .count = latest.dropouts};
        for (const Loop &each : own) {
            if (isShared && isTogether(each))
                shared.members += each.cause->members;
            else
                merged += *each.cause;
        }
        if (isShared)
            merged.prepend(shared);
    }
    return merged;
}

} // namespace EtcdRegistry
