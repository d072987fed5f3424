// SPDX-License-Identifier: MIT
#pragma once

class QMainWindow;
class QWidget;

namespace EtcdRegistry {

namespace Ui {
class MainWindow;
}

/// Fits the tool bars to the width of the window, in which the state chips and the filter are
/// always shown: first they take the place of buttons that are in the menus too; where that is not
/// enough, they get a line of their own.
void fitToolBars(QMainWindow &window, const Ui::MainWindow &ui, QWidget &tabBar);

} // namespace EtcdRegistry
