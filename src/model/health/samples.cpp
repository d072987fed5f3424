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

namespace {

/// Services whose names differ only in numbers.
class NumberedFamily
{
public:
    static constexpr qint64 never = std::numeric_limits<qint64>::max();

    /// From a service's first start to its last departure.
    struct Life
    {
        ServiceId id{};
        qint64 start = never;
        qint64 end = never;
        int keys = 0;
    };

    explicit NumberedFamily(std::vector<Life> members)
        : m_members(std::move(members))
        , m_firstEnds(m_members.size() + 1, never)
    {
        std::ranges::sort(m_members, {}, &Life::start);
        for (size_t i = m_members.size(); i > 0; --i)
            m_firstEnds[i - 1] = std::min(m_firstEnds[i], m_members[i - 1].end);
    }

    /// None unless the family has a chain. A member that saw a whole chain begin is a standing one.
    QSet<ServiceId> transientMembers() const
    {
        QSet<ServiceId> transient;
        if (!hasChainBetween(std::numeric_limits<qint64>::min(), never))
            return transient;
        for (const Life &each : m_members) {
            if (!hasChainBetween(each.start, each.end))
                transient.insert(each.id);
        }
        return transient;
    }

private:
    /// Whether enough members began in that range, each after the previous one had ended.
    bool hasChainBetween(qint64 after, qint64 before) const
    {
        for (int i = 0; i < HealthRules::minGenerations; ++i) {
            const auto next = std::ranges::upper_bound(m_members, after, {}, &Life::start);
            if (next == m_members.end() || next->start >= before)
                return false;
            after = m_firstEnds[next - m_members.begin()]; // this leaves most room for the rest
        }
        return true;
    }

    std::vector<Life> m_members;     ///< by their start
    std::vector<qint64> m_firstEnds; ///< of the members from each index on
};

} // namespace

QSet<ServiceId> numberedServices(const ClusterEvents &events, const QList<ServiceId> &services)
{
    using Life = NumberedFamily::Life;
    constexpr qint64 never = NumberedFamily::never;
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
    for (std::vector<Life> &family : families)
        numbered += NumberedFamily(std::move(family)).transientMembers();
    return numbered;
}

} // namespace EtcdRegistry
