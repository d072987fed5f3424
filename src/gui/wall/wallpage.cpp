// SPDX-License-Identifier: MIT
#include "gui/wall/wallpage.h"

#include "model/base/naturalorder.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

WallPage wallPage(const QList<ServiceCounts> &services, int page, int room)
{
    const int count = int(services.size());
    const int places = count <= room ? std::max(count, 1) : std::max(room, 2) - 1;
    const int pages = std::max((count + places - 1) / places, 1);
    WallPage shown{.number = (page % pages + pages) % pages};
    const int first = shown.number * places;
    const int last = std::min(first + places, count);

    std::vector<qint64> urgency(count);
    std::ranges::transform(services, urgency.begin(), &urgencyOf);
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

QSize tileGrid(const QSize &area, const QSize &least, int count)
{
    const int mostColumns = std::max(area.width() / least.width(), 1);
    const int mostRows = std::max(area.height() / least.height(), 1);
    QSize best(mostColumns, mostRows);
    double bestSize = 0; // of a tile, as so many times the least
    for (int columns = 1; columns <= mostColumns; ++columns) {
        const int rows = (std::max(count, 1) - 1) / columns + 1;
        const double size = std::min(double(area.width()) / columns / least.width(),
                                     double(area.height()) / rows / least.height());
        if (rows <= mostRows && size > bestSize) {
            best = {columns, rows};
            bestSize = size;
        }
    }
    return best;
}

} // namespace EtcdRegistry
