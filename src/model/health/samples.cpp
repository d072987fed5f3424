// SPDX-License-Identifier: MIT
#include "model/health/samples.h"

#include "model/health/rules.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QList<qint64> startSamples(const ClusterEvents &events)
{
    QList<qint64> samples;
    QSet<std::pair<int, size_t>> departed;
    int previous = -1;
    bool followsStart = false;
    for (const auto &[revision, isStart, service, address] : events) {
        const bool isMassReturn =
            std::exchange(followsStart, isStart) && departed.contains({service, address});
        if (!isStart)
            departed.insert({service, address});
        else if (!departed.isEmpty() && std::exchange(previous, service) != service
                 && !isMassReturn)
            samples += revision;
    }
    return samples;
}

QList<qint64> deploySamples(const ClusterEvents &events)
{
    struct State
    {
        int keys = 0;
        bool hasShrunk = false;
    };
    QList<qint64> samples;
    QHash<int, State> states;
    for (const ClusterEvent &event : events) {
        State &state = states[event.service];
        if (std::exchange(state.hasShrunk, !event.isStart) && event.isStart && state.keys > 0)
            samples += event.revision;
        state.keys += event.isStart ? 1 : -1;
    }
    return samples;
}

QSet<ServiceId> numberedServices(const ClusterEvents &events, const QList<ServiceId> &services)
{
    constexpr qint64 never = std::numeric_limits<qint64>::max();
    struct Life
    {
        ServiceId id{};
        qint64 start = never;
        qint64 end = never;
        int keys = 0;
    };
    std::vector<Life> lives(services.size());
    for (const ClusterEvent &event : events) {
        Life &life = lives.at(event.service);
        life.start = std::min(life.start, event.revision);
        life.keys += event.isStart ? 1 : -1;
        life.end = life.keys > 0 ? never : event.revision;
    }
    // A version, such as -v2 or v1.3, is kept as it is.
    static const QRegularExpression number(uR"((?i)(?<![a-z])v\d+(?:\.\d+)*(*SKIP)(*FAIL)|\d+)"_s);
    QHash<ServiceId, std::vector<Life>> families;
    for (qsizetype i = 0; i < services.size(); ++i) {
        ServiceId family = lives[i].id = services[i];
        family.nameSpace.replace(number, u"0"_s);
        family.name.replace(number, u"0"_s);
        if (lives[i].start != never)
            families[family].push_back(lives[i]);
    }
    QSet<ServiceId> numbered;
    for (std::vector<Life> &family : families) {
        // The longest chain always continues with the member that ends first.
        std::ranges::sort(family, {}, &Life::end);
        int generations = 0;
        qint64 end = std::numeric_limits<qint64>::min();
        for (const Life &each : family) {
            if (each.start > end) {
                end = each.end;
                ++generations;
            }
        }
        if (generations < HealthRules::minGenerations)
            continue;
        for (const Life &each : family)
            numbered.insert(each.id);
    }
    return numbered;
}

} // namespace EtcdRegistry
