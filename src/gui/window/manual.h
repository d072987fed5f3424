// SPDX-License-Identifier: MIT
#pragma once

class QWidget;

namespace EtcdRegistry {

/// Opens the manual in a window of its own, or tells the user where to find it.
void openManual(QWidget *parent);

} // namespace EtcdRegistry
