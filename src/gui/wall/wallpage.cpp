// SPDX-License-Identifier: MIT
#include "gui/wall/wallpage.h"

#include "model/base/naturalorder.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

namespace {

bool isWell(const ServiceCounts &service)
{
    return service.counts.total() > 0
           && severityOf(service.counts.worst()) <= severityOf(InstanceState::Drained);
}

/// As in the tree, services without a namespace come last.
bool isNamedBefore(const ServiceCounts &a, const ServiceCounts &b)
{
    if (a.registry != b.registry)
        return a.registry < b.registry;
    if (a.nameSpace.isEmpty() != b.nameSpace.isEmpty())
        return b.nameSpace.isEmpty();
    const int order = compareNames(a.nameSpace, b.nameSpace);
    return (order ? order : compareNames(a.service, b.service)) < 0;
}

} // namespace

WallPage wallPage(const QList<ServiceCounts> &services, int page, int room, bool worstFirst)
{
    const int count = int(services.size());
    const int places = count <= room ? std::max(count, 1) : std::max(room, 2) - 1;
    const int pages = std::max((count + places - 1) / places, 1);
    WallPage shown{.number = (page % pages + pages) % pages};
    const int first = shown.number * places;
    const int last = std::min(first + places, count);

    const auto isBefore = [&](int a, int b) {
        if (worstFirst) {
            const Trouble left = troubleOf(services[a].counts),
                          right = troubleOf(services[b].counts);
            if (left != right)
                return left > right;
        }
        return isNamedBefore(services[a], services[b]);
    };
    // Only those up to this page are sorted: there may be 10,000 services, ten times a second.
    std::vector<int> order(count);
    std::iota(order.begin(), order.end(), 0);
    const auto well = std::stable_partition(order.begin(), order.end(),
                                            [&](int i) { return !isWell(services[i]); });
    const auto end = order.begin() + last;
    std::partial_sort(order.begin(), std::min(well, end), well, isBefore);
    if (well < end)
        std::partial_sort(well, end, order.end(), isBefore);
    std::sort(order.begin() + first, end, isBefore);

    for (int i = first; i < last; ++i)
        shown.services.append(services[order[i]]);
    shown.others = count - (last - first);
    const int inTrouble = int(well - order.begin());
    shown.othersInTrouble = inTrouble - std::clamp(inTrouble - first, 0, last - first);
    shown.next = last < inTrouble ? shown.number + 1 : 0;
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
