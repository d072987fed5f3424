// SPDX-License-Identifier: MIT
#include "gui/wall/wallpage.h"

#include "model/base/naturalorder.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

bool hasLargeTile(const ServiceCounts &service)
{
    return stateOf(service) >= ServiceState::Degraded
           || summarySignOf(service) == InstanceState::Question;
}

WallPage wallPage(const QList<ServiceCounts> &services, int page,
                  const std::function<int(int)> &room)
{
    const int count = int(services.size());
    const int large = int(std::ranges::count_if(services, hasLargeTile));
    std::vector<int> starts{0};
    do {
        starts.push_back(starts.back() + std::max(room(std::max(large - starts.back(), 0)), 1));
    } while (starts.back() < count);
    const int pages = int(starts.size()) - 1;
    WallPage shown{.number = (page % pages + pages) % pages};
    const int first = starts[shown.number];
    const int last = std::min(starts[shown.number + 1], count);

    std::vector<qint64> urgency(count);
    std::ranges::transform(services, urgency.begin(), [](const ServiceCounts &service) {
        return hasLargeTile(service) ? urgencyOf(service) : qint64(stateOf(service));
    });
    const auto isBefore = [&](int a, int b) {
        if (urgency[a] != urgency[b])
            return urgency[a] > urgency[b];
        const int byName = compareNames(services[a].service, services[b].service);
        return byName != 0 ? byName < 0 : a < b;
    };
    // Only those up to this page are sorted: there may be 10,000 services, ten times a second.
    std::vector<int> order(count);
    std::iota(order.begin(), order.end(), 0);
    std::partial_sort(order.begin(), order.begin() + last, order.end(), isBefore);

    shown.others = count - (last - first);
    for (int i = 0; i < count; ++i) {
        const ServiceCounts &service = services[order[i]];
        if (i >= first && i < last) {
            shown.services.append(service);
        } else if (const ServiceState state = stateOf(service); state > ServiceState::Healthy) {
            ++shown.othersInTrouble;
            shown.worstOther = std::max(shown.worstOther, state);
            shown.next = i >= last ? shown.number + 1 : 0;
        }
    }
    return shown;
}

QList<QRect> TileGrid::place(const QList<int> &widths, int top, int maxSpan) const
{
    const int count = columns();
    const auto leftOf = [&](int column) { return column * (width + gap) / count; };
    QList<QRect> tiles;
    int column = 0;
    for (const int needed : widths) {
        const int span = std::min({(needed + gap - 1) / leftOf(1) + 1, count, maxSpan});
        if (column + span > count) {
            column = 0;
            top += rowStep();
        }
        tiles += QRect(leftOf(column), top, leftOf(column + span) - leftOf(column) - gap,
                       least.height());
        column += span;
    }
    return tiles;
}

} // namespace EtcdRegistry
