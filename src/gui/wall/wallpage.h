// SPDX-License-Identifier: MIT
// Which services the wall shows, and how their tiles are laid out. Pure functions.
#pragma once

#include "model/rows/servicestate.h"

#include <QSize>

namespace EtcdRegistry {

/// The services that have a tile at one moment, and what is said of the others.
struct WallPage
{
    QList<ServiceCounts> services; ///< in the order of their tiles
    int number = 0;                ///< of the page, from 0 on
    int others = 0;                ///< services on other pages; they take one tile together
    int othersInTrouble = 0;       ///< those of them that are down, degraded or unknown
    int next = 0; ///< the page after this one, or the first, that has services in trouble
    ServiceState worstOther = ServiceState::Healthy;

    bool operator==(const WallPage &) const = default;
};

/// The page with this number, where there is room for so many tiles, two at least; after the last
/// page comes the first. The order is that of the overview: the worst first.
WallPage wallPage(const QList<ServiceCounts> &services, int page, int room);

/// Columns (width) and rows (height) of tiles for so many services: as few as there must be, so
/// that the tiles are large, and none smaller than `least`.
QSize tileGrid(const QSize &area, const QSize &least, int count);

} // namespace EtcdRegistry
