// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

class Actions;
class Settings;

/// Makes all windows as large and as dense as the settings say, and shows times and motion as they
/// say. The colours are up to Theme::apply().
void applyAppearance(const Settings &settings);

/// Makes the window's actions for colour schemes an exclusive group that applies and keeps them.
void setUpSchemes(const Actions &actions, Settings &settings);

} // namespace EtcdRegistry
