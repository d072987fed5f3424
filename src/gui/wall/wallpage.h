// SPDX-License-Identifier: MIT
// Which services the wall shows, and where their tiles are. Pure functions.
#pragma once

#include "model/rows/servicestate.h"

#include <QRect>

#include <functional>

namespace EtcdRegistry {

/// The services that have a tile at one moment, and what is said of the others.
struct WallPage
{
    QList<ServiceCounts> services; ///< in the order of their tiles
    int number = 0;                ///< of the page, from 0 on
    int others = 0;                ///< services on other pages
    int othersInTrouble = 0;       ///< those of them that are down, degraded or unknown
    int next = 0; ///< the page after this one, or the first, that has services in trouble
    ServiceState worstOther = ServiceState::Healthy;

    bool operator==(const WallPage &) const = default;
};

bool hasLargeTile(const ServiceCounts &service); ///< it is down, degraded or a question

/// The page with this number; after the last page comes the first. The worst services come first.
/// `room` returns how many tiles fit on a page if that many large ones are left to show.
WallPage wallPage(const QList<ServiceCounts> &services, int page,
                  const std::function<int(int large)> &room);

/// Equal columns for the tiles of one kind. All lengths are in pixels.
struct TileGrid
{
    int width = 0;
    QSize least; ///< of a tile
    int gap = 0;

    int columns() const { return std::max((width + gap) / (least.width() + gap), 1); }
    int rowStep() const { return least.height() + gap; }
    /// Places tiles in rows from `top` on. Each takes the columns that its width needs, up to
    /// `maxSpan`.
    QList<QRect> place(const QList<int> &widths, int top, int maxSpan) const;
};

} // namespace EtcdRegistry
