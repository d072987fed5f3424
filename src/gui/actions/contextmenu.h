// SPDX-License-Identifier: MIT
#pragma once

#include <QList>

class QAction;

namespace EtcdRegistry {

class Actions;
class SessionPage;

/// The entries and separators of the context menu for the page's selection: at most twelve, and
/// none that the selection's frameworks can never do.
QList<QAction *> contextMenu(const Actions &actions, const SessionPage &page);

/// Drain, or Undrain if only that is possible, or both if both are.
QList<QAction *> drainActions(const Actions &actions);

} // namespace EtcdRegistry
