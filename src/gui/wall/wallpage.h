// SPDX-License-Identifier: MIT
// Which services the wall shows, and how their tiles are laid out. Pure functions.
#pragma once

#include "model/rows/row.h"

#include <QSize>

namespace EtcdRegistry {

/// The services that have a tile at one moment, and what is said of the others.
struct WallPage
{
    QList<ServiceCounts> services; ///< in the order of their tiles
    int number = 0;                ///< of the page, from 0 on
    int others = 0;                ///< services on other pages; they take one tile together
    int othersInTrouble = 0;       ///< those of them in which an instance is not alive
    int next = 0; ///< the page after this one, or the first, that has services in trouble

    bool operator==(const WallPage &) const = default;
};

/// The page with this number, where there is room for so many tiles, two at least; after the last
/// page comes the first. The services in trouble are on the first pages. On its page a service
/// stands where the tree would have it: by its name, or the worst first.
WallPage wallPage(const QList<ServiceCounts> &services, int page, int room, bool worstFirst);

/// Columns (width) and rows (height) of tiles for so many services: as few as there must be, so
/// that the tiles are large, and none smaller than `least`.
QSize tileGrid(const QSize &area, const QSize &least, int count);

} // namespace EtcdRegistry
