// SPDX-License-Identifier: MIT
#pragma once

class QWidget;

namespace EtcdRegistry {

/// Opens the manual's index in the desktop's viewer, or tells the user where to find it.
void openManual(QWidget *parent);

} // namespace EtcdRegistry
