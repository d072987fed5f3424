// SPDX-License-Identifier: MIT
#pragma once

#include "gui/tour/tourstep.h"

#include <QDateTime>
#include <QWidget>

namespace EtcdRegistry {

class SessionPage;

/// The names of the conditions that the steps of a tour can have:
///
///   there     an instance matches this filter
///   chosen    a chosen instance does
///   outage    (true) a service is down, and all instances of its cause have expired
///   pressed   the demo's effect with this id has begun
///   visible   the widget of this object name is seen
///   checked   the button of this object name is checked
///   recorded  the journal has an entry with these fields, as in its files, since the step began
QStringList tourConditions();

/// Whether all of them hold. `since`: when the step began.
bool hold(const QList<TourStep::Condition> &conditions, const SessionPage &page,
          const QDateTime &since);

/// The first row in the table of instances that matches the filter; -1: none of the first thousands
/// does.
int tourRow(const SessionPage &page, const QString &filter);

/// The widgets with this object name that belong to the page, not to another tab.
QList<QWidget *> tourWidgets(const SessionPage &page, const QString &name);

} // namespace EtcdRegistry
