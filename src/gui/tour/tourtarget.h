// SPDX-License-Identifier: MIT
#pragma once

#include "gui/tour/tourstep.h"

#include <QRect>

class QWidget;

namespace EtcdRegistry {

class SessionPage;

/// What the tour points at: a part of a widget that can be used at this moment. A value.
struct TourTarget
{
    QWidget *widget = nullptr; ///< null: there is nothing to point at
    QRect rect;                ///< in the widget

    explicit operator bool() const { return widget; }

    /// The target of a place. Of an action it is the button in the tool bar, or else its menu.
    static TourTarget of(const TourStep::Place &place, const SessionPage &page);
};

} // namespace EtcdRegistry
