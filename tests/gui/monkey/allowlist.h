// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

class QAction;
class QWidget;

/// What the monkey may use. Nothing here probes an instance, opens a URL, starts a program, writes
/// a chosen file or connects to a typed address. A new action or dialog is left alone until it is
/// listed.
namespace EtcdRegistry::Allowlist {

const QStringList &actionNames(); ///< object names in the main window
bool allows(const QAction &action);
bool allowsWindow(const QWidget &window); ///< any other is closed at once
bool allowsInput(const QWidget &widget);

} // namespace EtcdRegistry::Allowlist
